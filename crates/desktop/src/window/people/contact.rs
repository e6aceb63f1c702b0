//! Contact dialogs: verify, rename, remove and block.

use eframe::egui::{Align, Layout, Rect, Role, Sense, Ui, WidgetInfo, pos2, vec2};
use tortalk_node::control::protocol::Text;
use tortalk_node::textnorm;

use super::parts::{buttons, icon_list, inline_notice, name_error_id, paragraph};
use crate::design::{
    icons::Icon,
    theme::{self, Typography},
    widgets::{
        Anchor, ButtonKind, Field, avatar, choice_row, close_button, dialog, dialog_title,
        enter_pressed, is_stray_click, label, line, select_all,
    },
};
use crate::state::{Action, ConversationAction, NoticeScope, PersonId, PlatformCommand};
use crate::tr;
use crate::window::ViewContext;

/// Width of a group of five digits with its padding.
const GROUP: f32 = 84.0;

/// State of these dialogs.
#[derive(Default)]
pub(super) struct ContactDialogState {
    /// True if the user reported that the numbers differ.
    differ: bool,
    /// The edited name, initialised from the current one.
    name: Option<String>,
    /// The name field has had the focus.
    has_focused: bool,
    /// True if removing the contact also deletes the conversation.
    deletes_history: bool,
}

/// Renders the dialog for comparing safety numbers.
pub(super) fn verify(
    ui: &Ui,
    who: &PersonId,
    scene: ViewContext<'_>,
    memory: &mut ContactDialogState,
    out: &mut Vec<Action>,
) {
    let name = scene.state.name_of(who);
    let title = tr!(scene.words, "people-verify-title", name = name);
    let close = dialog(ui, &title, 464.0, |ui| {
        centred(ui, |ui| {
            if memory.differ {
                mismatch_advice(ui, who, name, scene, memory, out);
                return;
            }
            avatar_pair(ui, who, name, scene);
            dialog_title(ui, &title, 4.0);
            paragraph(ui, Typography::Body, true, &scene.words.tr("people-verify-text"), 20.0);
            let number = scene.state.views.safety_number.as_ref().filter(|(of, _)| of == who);
            numbers(ui, number.map(|(_, number)| number.as_str()), scene);
            ui.add_space(20.0);
            notice(ui, scene);
            let known = scene.state.people.get(who);
            let done = known.is_some_and(|person| person.verified);
            let (same, other) =
                (scene.words.tr("people-verify-same"), scene.words.tr("people-verify-differ"));
            let pressed = ui.add_enabled_ui(number.is_some(), |ui| {
                let same = (ButtonKind::Primary, Some(Icon::BadgeCheck), &*same);
                buttons(ui, &[same, (ButtonKind::Danger, None, &other)])
            });
            match pressed.inner {
                Some(0) => out.push(Action::Verify(who.clone(), true)),
                Some(_) => {
                    memory.differ = true;
                    if done {
                        out.push(Action::Verify(who.clone(), false));
                    }
                }
                None => {}
            }
            ui.add_space(8.0);
            let copy = (ButtonKind::Secondary, Some(Icon::Copy), &*scene.words.tr("edit-copy"));
            if let (Some(_), Some((_, number))) = (buttons(ui, &[copy]), number) {
                out.push(Action::Platform(PlatformCommand::Copy(number.clone())));
            }
            ui.add_space(12.0);
            let why = if done {
                scene.words.tr("people-verify-done").into_owned()
            } else {
                tr!(scene.words, "people-verify-why", name = name)
            };
            paragraph(ui, Typography::Small, true, &why, 0.0);
        });
        if close_button(ui, &scene.words.tr("close")) {
            out.push(Action::CloseDialog);
        }
    });
    if close {
        out.push(Action::CloseDialog);
    }
}

fn avatar_pair(ui: &mut Ui, who: &PersonId, name: &str, scene: ViewContext<'_>) {
    // In a short window, the numbers and their explanation take priority.
    if ui.ctx().content_rect().height() < 560.0 {
        return;
    }
    let t = theme::of(ui);
    let (rect, _) = ui.allocate_exact_size(vec2(ui.available_width(), 56.0), Sense::hover());
    let (me, aside) = (&scene.state.me, vec2(22.0, 0.0));
    let mine = scene.face(&me.id, &me.name);
    avatar(ui, rect.center() - aside, 56.0, &mine);
    ui.painter().circle_filled(rect.center() + aside, 31.0, t.raised);
    avatar(ui, rect.center() + aside, 56.0, &scene.face(who, name));
    ui.add_space(16.0);
}

/// Renders the digit groups left to right in every language, because the two users may use
/// different languages.
fn numbers(ui: &mut Ui, number: Option<&str>, scene: ViewContext<'_>) {
    let t = theme::of(ui);
    let groups: Vec<&str> = number.unwrap_or_default().split_whitespace().collect();
    let width = ui.available_width();
    let columns = [4, 3, 2].into_iter().find(|n| *n as f32 * GROUP <= width - 16.0).unwrap_or(1);
    let rows = groups.len().div_ceil(columns).max(3);
    let size = vec2(width, 36.0 * rows as f32 + 24.0);
    let (rect, response) = ui.allocate_exact_size(size, Sense::hover());
    let wait = scene.words.tr("people-verify-wait");
    let said = number.unwrap_or(&wait);
    response.widget_info(|| WidgetInfo::labeled(Role::Label, true, said));
    ui.painter().rect_filled(rect, 12, t.field);
    if groups.is_empty() {
        line(ui, rect.center(), Anchor::Middle, Typography::Body, t.soft, said, width - 32.0);
    }
    let each = (width - 32.0) / columns as f32;
    for (at, group) in groups.iter().enumerate() {
        let (column, row) = (at % columns, at / columns);
        let x = rect.left() + 16.0 + each * (column as f32 + 0.5);
        let at = pos2(x, rect.top() + 30.0 + 36.0 * row as f32);
        line(ui, at, Anchor::Middle, Typography::Digits, t.text, group, each);
    }
}

/// Renders the advice for mismatched numbers.
fn mismatch_advice(
    ui: &mut Ui,
    who: &PersonId,
    name: &str,
    scene: ViewContext<'_>,
    memory: &mut ContactDialogState,
    out: &mut Vec<Action>,
) {
    dialog_title(ui, &scene.words.tr("people-differ-title"), 4.0);
    paragraph(ui, Typography::Body, true, &scene.words.tr("people-differ-text"), 16.0);
    let then = tr!(scene.words, "people-differ-then", name = name);
    let do_this = scene.words.tr("people-differ-do").into_owned();
    icon_list(ui, &[(Icon::TriangleAlert, then), (Icon::UserRoundPlus, do_this)]);
    ui.add_space(20.0);
    notice(ui, scene);
    let (again, block) =
        (scene.words.tr("people-differ-again"), scene.words.tr("people-differ-block"));
    match buttons(
        ui,
        &[(ButtonKind::Secondary, None, &again), (ButtonKind::Danger, Some(Icon::Ban), &block)],
    ) {
        Some(0) => memory.differ = false,
        Some(_) => out.push(Action::Block(who.clone())),
        None => {}
    }
}

/// Renders the rename dialog.
pub(super) fn rename(
    ui: &Ui,
    who: &PersonId,
    scene: ViewContext<'_>,
    memory: &mut ContactDialogState,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    let old = scene.state.name_of(who);
    let title = tr!(scene.words, "people-rename-title", name = old);
    let close = dialog(ui, &title, 400.0, |ui| {
        paragraph(ui, Typography::Title, false, &title, 4.0);
        paragraph(ui, Typography::Body, true, &tr("people-rename-text"), 16.0);
        // A dialog is measured invisibly first, and cannot take the focus then.
        let begins = ui.is_visible() && !std::mem::replace(&mut memory.has_focused, true);
        let name = memory.name.get_or_insert_with(|| old.to_owned());
        let fault =
            if name.trim().is_empty() { Some("people-rename-empty") } else { name_error_id(name) };
        let (error, label_of) = (fault.map(tr), tr("people-rename-field"));
        let field = Field::new(name, &label_of).error(error.as_deref()).show(ui);
        if begins {
            select_all(ui, &field, name);
        }
        let name = name.trim();
        let alike = textnorm::name(name);
        let mut others = scene.state.people.values().filter(|person| person.id != *who);
        if others.any(|person| textnorm::name(&person.name) == alike) {
            ui.add_space(4.0);
            label(ui, Typography::Small, theme::of(ui).warn, &tr("people-rename-twice"));
        }
        ui.add_space(16.0);
        notice(ui, scene);
        let (cancel, go) = (tr("cancel"), tr("people-rename-go"));
        let pressed = buttons(
            ui,
            &[(ButtonKind::Secondary, None, &cancel), (ButtonKind::Primary, None, &go)],
        );
        let is_valid = !name.is_empty() && name_error_id(name).is_none();
        if pressed == Some(0) {
            out.push(Action::CloseDialog);
        } else if is_valid && (pressed.is_some() || enter_pressed(ui, &field)) {
            let same = name == old;
            let rename = Action::Rename(who.clone(), name.to_owned());
            out.push(if same { Action::CloseDialog } else { rename });
        } else if enter_pressed(ui, &field) {
            field.request_focus();
        }
    });
    if close && !is_stray_click(ui, memory.name.as_ref().is_some_and(|name| name != old)) {
        out.push(Action::CloseDialog);
    }
}

/// Renders the confirmation for removing a contact.
pub(super) fn remove(
    ui: &Ui,
    who: &PersonId,
    scene: ViewContext<'_>,
    memory: &mut ContactDialogState,
    out: &mut Vec<Action>,
) {
    let name = scene.state.name_of(who);
    let words = scene.words;
    let is_revoked = scene.state.person(who).is_some_and(|person| scene.state.is_revoked(person));
    let mut says = Vec::new();
    if scene.state.person(who).is_some_and(|person| scene.state.is_blocked_by_user(person)) {
        says.push((Icon::TriangleAlert, tr!(words, "people-remove-unblocks", name = name)));
    }
    if !is_revoked {
        says.extend([
            (Icon::MessageSquare, tr!(words, "people-remove-talk", name = name)),
            (Icon::Clock, words.tr("people-remove-waiting").into_owned()),
            (Icon::BellOff, words.tr("people-remove-told").into_owned()),
            (Icon::BadgeCheck, words.tr("people-remove-forgets").into_owned()),
        ]);
    }
    says.push(if memory.deletes_history {
        let id = scene.state.devices.deletion_text("chat-remove-history-means");
        (Icon::Trash, words.text(&Text::new(id).with("name", name)))
    } else if is_revoked {
        (Icon::History, words.tr("people-remove-revoked").into_owned())
    } else {
        (Icon::History, tr!(words, "people-remove-kept", name = name))
    });
    if scene.state.has_draft(who) {
        says.push((Icon::MessageSquare, words.tr("people-remove-draft").into_owned()));
    }
    let title = tr!(words, "people-remove-title", name = name);
    let go = tr!(words, "people-remove-go", name = name);
    let option = |ui: &mut Ui| {
        let (name, on) = (words.tr("chat-remove-history"), memory.deletes_history);
        ui.add_space(8.0);
        memory.deletes_history ^= choice_row(ui, Role::CheckBox, &name, on).clicked();
    };
    if confirm_with_option(ui, &title, &says, option, (Icon::UserRoundMinus, &go), scene, out) {
        out.push(if memory.deletes_history {
            Action::Conversation(who.clone(), ConversationAction::RemoveContactAndDelete)
        } else {
            Action::Remove(who.clone())
        });
    }
}

/// Renders the confirmation for blocking a contact.
pub(super) fn block(ui: &Ui, who: &PersonId, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let name = scene.state.name_of(who);
    let words = scene.words;
    let says = [
        (Icon::MessageSquare, tr!(words, "people-block-in", name = name)),
        (Icon::BellOff, words.tr("people-block-told").into_owned()),
        (Icon::Lock, tr!(words, "people-block-sent", name = name)),
        (Icon::Clock, words.tr("people-block-waiting").into_owned()),
        (Icon::History, tr!(words, "people-block-kept", name = name)),
    ];
    let title = tr!(words, "people-block-title", name = name);
    let go = tr!(words, "people-block-go", name = name);
    if confirm_dialog(ui, &title, &says, (Icon::Ban, &go), scene, out) {
        out.push(Action::Block(who.clone()));
    }
}

/// Renders a confirmation dialog that lists the consequences. Keyboard focus starts on Cancel.
pub(in crate::window) fn confirm_dialog(
    ui: &Ui,
    title: &str,
    follows: &[(Icon, String)],
    go: (Icon, &str),
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) -> bool {
    confirm_with_option(ui, title, follows, |_| {}, go, scene, out)
}

fn confirm_with_option(
    ui: &Ui,
    title: &str,
    follows: &[(Icon, String)],
    option: impl FnOnce(&mut Ui),
    (glyph, go): (Icon, &str),
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) -> bool {
    let mut pressed = None;
    let close = dialog(ui, title, 464.0, |ui| {
        paragraph(ui, Typography::Title, false, title, 12.0);
        icon_list(ui, follows);
        option(ui);
        ui.add_space(20.0);
        notice(ui, scene);
        let cancel = scene.words.tr("cancel");
        pressed = buttons(
            ui,
            &[(ButtonKind::Secondary, None, &cancel), (ButtonKind::Danger, Some(glyph), go)],
        );
    });
    if close || pressed == Some(0) {
        out.push(Action::CloseDialog);
    }
    pressed == Some(1)
}

/// Shows the dialog's notice, if any.
pub(in crate::window) fn notice(ui: &mut Ui, scene: ViewContext<'_>) {
    if let Some(notice) = scene.state.notice.as_ref().filter(|n| n.scope == NoticeScope::Dialog) {
        inline_notice(ui, notice.tone, &notice.line.localize(scene.words));
        ui.add_space(12.0);
    }
}

fn centred(ui: &mut Ui, content: impl FnOnce(&mut Ui)) {
    let top = ui.cursor().top();
    let place = Rect::from_x_y_ranges(ui.max_rect().x_range(), top..=top);
    let builder = eframe::egui::UiBuilder::new().max_rect(place);
    ui.scope_builder(builder.layout(Layout::top_down(Align::Center)), content);
}
