//! The dialog that chooses the recipients of forwarded messages.

use std::collections::BTreeSet;

use eframe::egui::{Role, ScrollArea, Sense, Ui, WidgetInfo, vec2};

use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{
    ButtonKind, Field, MenuIcon, check_mark, dialog, enter_pressed, focus_by_default, galley,
    is_stray_click, label, menu_row, wrapped_label,
};
use crate::state::{Action, MessageAction, Person, PersonId, State};
use crate::tr;
use crate::window::ViewContext;
use crate::window::matching::{fold, match_quality};
use crate::window::people::{buttons, paragraph};

const ROW_HEIGHT: f32 = 36.0;
const LIST_HEIGHT: f32 = 6.0 * ROW_HEIGHT;

/// The dialog's input.
#[derive(Default)]
pub(super) struct ForwardState {
    query: String,
    recipients: Vec<PersonId>,
    /// The chats in the order in which they were first listed, so that no row moves under a click.
    order: Vec<PersonId>,
    has_focused: bool,
}

impl ForwardState {
    /// Appends the chats that are not listed yet.
    fn update_order(&mut self, state: &State) {
        let listed: BTreeSet<_> = self.order.iter().collect();
        let all = state
            .all_chats()
            .into_iter()
            .filter(|person| can_write(person))
            .map(|person| &person.id);
        let new: Vec<_> = all.filter(|who| !listed.contains(who)).cloned().collect();
        self.order.extend(new);
    }

    fn toggle(&mut self, who: &PersonId) {
        match self.recipients.iter().position(|other| other == who) {
            Some(index) => drop(self.recipients.remove(index)),
            None => self.recipients.push(who.clone()),
        }
    }
}

/// Replaces former identities with their successors, which may be listed already.
fn follow_key_changes(state: &State, chats: &mut Vec<PersonId>) {
    let mut seen = BTreeSet::new();
    chats.retain_mut(|who| {
        state.follow_successor(who);
        seen.insert(who.clone())
    });
}

pub(super) fn show(
    ui: &Ui,
    ids: &[String],
    scene: ViewContext<'_>,
    memory: &mut ForwardState,
    out: &mut Vec<Action>,
) {
    let (state, words) = (scene.state, scene.words);
    let Some(from) = state.open_chat() else { return out.push(Action::CloseDialog) };
    follow_key_changes(state, &mut memory.order);
    follow_key_changes(state, &mut memory.recipients);
    memory.update_order(state);
    memory.recipients.retain(|who| is_available(state, who));
    let title = tr!(words, "chat-forward-title", count = ids.len());
    let mut pressed = None;
    let close = dialog(ui, &title, 420.0, |ui| {
        paragraph(ui, Typography::Title, false, &title, 12.0);
        let hint = words.tr("chat-forward-search");
        let field = Field::new(&mut memory.query, &hint).icon(Icon::Search).show(ui);
        // A dialog is measured invisibly first, and cannot take the focus then.
        if ui.is_visible() && !std::mem::replace(&mut memory.has_focused, true) {
            field.request_focus();
        } else if ui.is_visible() {
            focus_by_default(&field);
        }
        let query = fold(&memory.query);
        let quality = |who: &PersonId| match_quality(&fold(&scene.title_of(who)), &query);
        let mut chats = memory.order.clone();
        if !query.is_empty() {
            chats.retain(|who| quality(who).is_some());
            // Enter takes the first, which must be the best match.
            chats.sort_by_cached_key(quality);
        }
        if enter_pressed(ui, &field) {
            if query.is_empty() {
                pressed = Some(1);
            } else if let Some(best) = chats.iter().find(|who| is_available(state, who)) {
                memory.toggle(best);
                memory.query.clear();
            }
            field.request_focus();
        }
        ui.add_space(8.0);
        list(ui, &chats, scene, memory);
        ui.add_space(8.0);
        // The search can hide recipients who were chosen before.
        let names: Vec<_> =
            memory.recipients.iter().map(|who| scene.distinct_title_of(who)).collect();
        let summary = match &names[..] {
            [] => words.tr("chat-forward-nobody").into_owned(),
            _ => tr!(words, "chat-forward-to", names = &names.join(", ")),
        };
        paragraph(ui, Typography::Small, true, &summary, 12.0);
        location_note(ui, ids, scene);
        let (cancel, go) = (words.tr("cancel"), words.tr("chat-forward-go"));
        let kind = if names.is_empty() { ButtonKind::Secondary } else { ButtonKind::Primary };
        let all = [(ButtonKind::Secondary, None, &*cancel), (kind, Some(Icon::Forward), &*go)];
        pressed = buttons(ui, &all).or(pressed);
    });
    if close && !is_stray_click(ui, !memory.recipients.is_empty()) || pressed == Some(0) {
        out.push(Action::CloseDialog);
    } else if pressed.is_some() && !memory.recipients.is_empty() {
        let action = MessageAction::Forward(ids.to_vec(), memory.recipients.clone());
        out.push(Action::Message(from.clone(), action));
    }
}

/// Says that files keep their location data. The height is the same once some has been found, so
/// that nothing moves under a click.
fn location_note(ui: &mut Ui, ids: &[String], scene: ViewContext<'_>) {
    if scene.state.with_files(ids).next().is_none() {
        return;
    }
    let (t, width) = (theme::of(ui), ui.available_width());
    let notes = [("chat-forward-unchanged", t.soft), ("chat-forward-location", t.warn)]
        .map(|(id, ink)| (scene.words.tr(id), ink));
    let heights = notes
        .iter()
        .map(|(text, ink)| galley(ui, Typography::Small, *ink, text, width, usize::MAX).size().y);
    let size = vec2(width, heights.fold(0.0, f32::max) + 12.0);
    let (place, _) = ui.allocate_exact_size(size, Sense::hover());
    let is_found = scene.state.files.located.as_ref().is_some_and(|id| ids.contains(id));
    let (text, ink) = &notes[usize::from(is_found)];
    wrapped_label(ui, place, Typography::Small, *ink, text);
}

/// False for a contact who was removed or blocked while the dialog was open.
fn is_available(state: &State, who: &PersonId) -> bool {
    state.person(who).is_some_and(|person| !state.is_blocked_by_user(person) && can_write(person))
}

/// "Note to self" can be written to before a list has named it.
fn can_write(person: &Person) -> bool {
    person.can_write || person.id.is_note_to_self()
}

/// Lays out only the visible rows, because there may be thousands.
fn list(ui: &mut Ui, chats: &[PersonId], scene: ViewContext<'_>, memory: &mut ForwardState) {
    let area = ScrollArea::vertical().max_height(LIST_HEIGHT).min_scrolled_height(LIST_HEIGHT);
    area.auto_shrink(false).show_rows(ui, ROW_HEIGHT, chats.len(), |ui, rows| {
        if chats.is_empty() {
            label(ui, Typography::Body, theme::of(ui).soft, &scene.words.tr("side-nobody-found"));
        }
        for who in chats.iter().take(rows.end).skip(rows.start) {
            if !is_available(scene.state, who) {
                ui.add_space(ROW_HEIGHT);
                continue;
            }
            let (name, is_on) = (scene.distinct_title_of(who), memory.recipients.contains(who));
            let face = MenuIcon::Avatar(scene.face(who, &name));
            // Spaces in place of a shortcut keep a long name clear of the mark.
            let row = ui.push_id(who, |ui| menu_row(ui, face, &name, "       ", false)).inner;
            row.widget_info(|| WidgetInfo::selected(Role::CheckBox, true, is_on, &name));
            check_mark(ui, LayoutDirection::of(ui).end(row.rect, 20.0), is_on);
            if row.clicked() {
                memory.toggle(who);
            }
        }
    });
}
