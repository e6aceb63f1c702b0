//! The "New" dialog, which leads to a new contact, a new group or a contact's chat.

use eframe::egui::{EventFilter, Key, Modifiers, Rect, Role, ScrollArea, Sense, Ui, WidgetInfo};

use super::ViewContext;
use super::groups::parts::{allocate_row, disc, paint_at, takes_focus};
use super::matching::{fold, match_quality};
use super::people::portrait::{NameTag, Portrait};
use super::people::{invite_error_id, paragraph};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, R_ROW, Typography};
use crate::design::widgets::{
    self, Field, close_button, dialog, dialog_title, enter_pressed, galley,
};
use crate::state::{Action, Dialog, GroupDialog, Page, Person};

const CHOICE_HEIGHT: f32 = 64.0;
const CONTACT_HEIGHT: f32 = 48.0;
/// Typing brings up the others.
const CONTACTS_MAX: usize = 100;
/// The number of contacts in view.
const CONTACT_ROWS: usize = 5;
const CHOICES: [(Icon, &str, &str, Dialog); 2] = [
    (Icon::UserRoundPlus, "side-add", "side-new-contact-hint", Dialog::Add),
    (Icon::Users, "view-group-new", "view-group-new-hint", Dialog::Group(GroupDialog::Create)),
];

/// The dialog's input.
#[derive(Default)]
pub(super) struct NewDialogState {
    query: String,
    /// The row that Enter chooses.
    selected: usize,
    has_focused: bool,
}

/// Renders the dialog if it is open.
pub(super) fn show(
    ui: &Ui,
    scene: ViewContext<'_>,
    memory: &mut NewDialogState,
    out: &mut Vec<Action>,
) {
    if scene.state.dialog != Some(Dialog::New) {
        *memory = NewDialogState::default();
        return;
    }
    let title = scene.words.tr("side-new");
    let close = dialog(ui, &title, 464.0, |ui| {
        dialog_title(ui, &title, 16.0);
        content(ui, scene, memory, out);
        out.extend(close_button(ui, &scene.words.tr("close")).then_some(Action::CloseDialog));
    });
    out.extend(close.then_some(Action::CloseDialog));
}

fn content(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    memory: &mut NewDialogState,
    out: &mut Vec<Action>,
) {
    let take = |key| ui.input_mut(|input| input.count_and_consume_key(Modifiers::NONE, key));
    let (down, up) = (take(Key::ArrowDown), take(Key::ArrowUp));
    let name = scene.words.tr("side-new-search");
    let field = Field::new(&mut memory.query, &name).icon(Icon::Search).show(ui);
    let enter = enter_pressed(ui, &field);
    if takes_focus(ui, &mut memory.has_focused) || enter {
        field.request_focus();
    }
    let keys =
        EventFilter { horizontal_arrows: true, vertical_arrows: true, ..EventFilter::default() };
    ui.memory_mut(|all| all.set_focus_lock_filter(field.id, keys));
    ui.add_space(16.0);
    let Some(advice) = invite_error_id(&memory.query) else {
        return out.push(Action::Invite(memory.query.clone()));
    };
    let query = fold(&memory.query);
    let (choices, contacts) =
        (if query.is_empty() { &CHOICES[..] } else { &[] }, contacts(scene, &query));
    let selected = if field.changed() { 0 } else { (memory.selected + down).saturating_sub(up) };
    memory.selected = selected.min((choices.len() + contacts.len()).saturating_sub(1));
    let mut chosen = enter.then_some(memory.selected);
    let mut row = |ui: &mut Ui, index, height, name: &str| {
        let rect = allocate_row(ui, height);
        if index == memory.selected && down + up > 0 {
            ui.scroll_to_rect(rect, None);
        }
        chosen =
            chosen.or_else(|| interact(ui, rect, name, index == memory.selected).then_some(index));
        rect
    };
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    for (index, (glyph, title, hint, _)) in choices.iter().enumerate() {
        let (title, room) = (scene.words.tr(title), ui.available_width() - 72.0);
        let rect = row(ui, index, CHOICE_HEIGHT, &title);
        disc(ui, side.start(rect, 30.0), 44.0, *glyph);
        paint_at(ui, rect, (64.0, 14.0), galley(ui, Typography::Strong, t.text, &title, room, 1));
        paint_at(
            ui,
            rect,
            (64.0, 34.0),
            galley(ui, Typography::Small, t.soft, &scene.words.tr(hint), room, 1),
        );
    }
    if !choices.is_empty() && !contacts.is_empty() {
        ui.add_space(12.0);
        paragraph(ui, Typography::Label, true, &scene.words.tr("side-new-contacts"), 4.0);
    }
    let height = CONTACT_HEIGHT
        * if query.is_empty() { contacts.len().min(CONTACT_ROWS) } else { CONTACT_ROWS } as f32;
    ScrollArea::vertical().max_height(height).min_scrolled_height(height).auto_shrink(false).show(
        ui,
        |ui| {
            if contacts.is_empty() && !query.is_empty() {
                let id = if advice == "people-invite-none" { "side-nobody-found" } else { advice };
                paragraph(ui, Typography::Body, true, &scene.words.tr(id), 0.0);
            }
            for (index, contact) in contacts.iter().enumerate() {
                let person = Portrait::new(scene, contact.id.as_str(), &contact.name, None);
                let rect = row(ui, choices.len() + index, CONTACT_HEIGHT, &person.label());
                person.paint(ui, scene, side.start(rect, 24.0), 32.0, t.raised);
                NameTag::in_row(ui, &person, rect.width() - 60.0).paint_in(ui, rect, 52.0);
            }
        },
    );
    let Some(index) = chosen else { return };
    if let Some((.., dialog)) = choices.get(index) {
        out.push(Action::OpenDialog(dialog.clone()));
    } else if let Some(contact) = contacts.get(index - choices.len()) {
        out.extend([Action::CloseDialog, Action::Navigate(Page::Chat(contact.id.clone()))]);
    }
}

/// Returns the contacts that match, the best first, and otherwise by name.
fn contacts<'a>(scene: ViewContext<'a>, query: &str) -> Vec<&'a Person> {
    let all = scene.state.people.values().filter(|person| !person.is_group && !person.is_blocked());
    let ranked = all.map(|person| {
        let name = fold(&person.name);
        ((match_quality(&name, query).filter(|_| !query.is_empty()), name), person)
    });
    let mut ranked =
        Vec::from_iter(ranked.filter(|((quality, _), _)| query.is_empty() || quality.is_some()));
    ranked.sort_by(|(one, _), (other, _)| one.cmp(other));
    ranked.into_iter().take(CONTACTS_MAX).map(|(_, person)| person).collect()
}

/// The rows are no tab stops, because the arrow keys move among them.
fn interact(ui: &Ui, rect: Rect, name: &str, is_selected: bool) -> bool {
    let response = ui.interact(rect, ui.scope_id().with(name), Sense::CLICK);
    response.widget_info(|| WidgetInfo::selected(Role::ListBoxOption, true, is_selected, name));
    let share = if is_selected { 1.0 } else { 0.6 * widgets::hover(ui, &response) };
    ui.painter().rect_filled(rect, R_ROW, theme::of(ui).field.gamma_multiply(share));
    response.clicked()
}
