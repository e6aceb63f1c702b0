//! The message composer.

use eframe::egui::text::{CCursor, CCursorRange};
use eframe::egui::text_edit::TextEditState;
use eframe::egui::{Id, Rect, Response, TextBuffer as _, Ui, pos2, vec2};
use tortalk_node::TEXT_BYTES_MAX;
use tortalk_node::control::protocol::MessageAction as Offered;

use super::emoji_picker::{Picker, PickerOutcome};
use super::mention_picker::MentionPicker;
use super::view_state::column;
use super::{ChatContext, compose_extras, emoji_completion, invitation, outbox, recorder};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::text::selection::{select, selection};
use crate::design::theme;
use crate::design::widgets::{
    ButtonKind, Field, button, click_area, enter_pressed, focus_ring, hover, icon_button,
    is_first_click, mix, tooltip,
};
use crate::state::files::{FileAction, OutboxAction};
use crate::state::{Action, ConversationAction, LoadState, MessageAction, PlatformCommand, Unsent};
use crate::tr;
use crate::window::commands::Command;
use crate::window::keyboard::{self, TypingTarget};

/// Maximum number of visible lines. Longer text scrolls.
const LINES_MAX: usize = 6;
/// The longest draft. It exceeds a message by enough to shorten a text in place. Layout time and
/// memory grow with the text, so a longer paste is refused.
const DRAFT_BYTES_MAX: usize = 80 * 1024;
/// Padding around the field.
const PADDING: f32 = 12.0;

/// The composer's state between frames.
#[derive(Default)]
pub(super) struct ComposerState {
    /// True if the field should take the focus.
    pub(super) focus: bool,
    /// True if the text was set programmatically, so the caret moves to its end.
    to_end: bool,
    /// The length of the text as the field left it in the last frame.
    length: usize,
    /// The field's widget id.
    id: Option<Id>,
    /// The emoji picker, while it is open.
    picker: Option<Picker>,
    /// True if emoji were offered for a typed name in the last frame.
    is_completing: bool,
    mentions: MentionPicker,
    /// The ids of the messages that were being edited and replied to in the last frame.
    targets: (Option<String>, Option<String>),
}

impl ComposerState {
    /// Moves a rejected message back into the composer, in front of any existing draft.
    pub(super) fn edit_unsent(
        &mut self,
        talk: &ChatContext<'_>,
        unsent: &Unsent,
        out: &mut Vec<Action>,
    ) {
        if talk.edit().is_some() {
            out.push(talk.action(MessageAction::CancelComposing));
        }
        let begun = talk.scene.state.notes.draft(talk.who);
        let text = if begun.is_empty() {
            unsent.text.clone()
        } else {
            format!("{}\n{begun}", unsent.text)
        };
        out.push(Action::DiscardUnsent(unsent.clone()));
        let reply = unsent.reply_to.clone().filter(|_| talk.reply().is_none());
        out.extend(reply.map(|id| talk.action(MessageAction::StartReply(id))));
        out.push(Action::Draft(talk.who.clone(), text));
        (self.focus, self.to_end) = (true, true);
    }

    /// Closes the emoji picker. Returns true if it was open.
    pub(super) fn close_picker(&mut self) -> bool {
        self.picker.take().is_some()
    }

    /// Takes the focus when an edit or a reply begins or ends.
    fn follow_targets(&mut self, ui: &Ui, talk: &ChatContext<'_>) {
        let edited = talk.edit().map(|edit| edit.message_id.clone());
        let targets = (edited, talk.reply().map(|reply| reply.message_id.clone()));
        self.to_end |= targets.0 != self.targets.0;
        // A reply also ends when its target is deleted, perhaps while the user types elsewhere.
        let has_only_lost_reply = targets.0 == self.targets.0 && targets.1.is_none();
        let is_busy = talk.scene.state.dialog.is_some()
            || has_only_lost_reply && ui.ctx().text_edit_focused();
        self.focus |= targets != self.targets && !is_busy;
        self.targets = targets;
    }
}

/// Returns the composer's height, including padding.
pub(super) fn height(ui: &Ui, rect: Rect, talk: &ChatContext<'_>) -> f32 {
    compose_extras::height(ui, column(rect), talk) + field_height(ui, column(rect), talk)
}

/// Returns the height of the field, including padding.
fn field_height(ui: &Ui, column: Rect, talk: &ChatContext<'_>) -> f32 {
    if let Some(group) = talk.scene.state.group(talk.who).filter(|_| !talk.person.can_write) {
        return invitation::height(ui, column.width(), talk, group) + 2.0 * PADDING;
    }
    let mut text = if talk.person.is_blocked() { "" } else { talk.draft() }.to_owned();
    field(talk, &mut text, "").height(ui, column.width()).max(44.0) + 2.0 * PADDING
}

fn field<'a>(talk: &ChatContext<'_>, text: &'a mut String, name: &'a str) -> Field<'a> {
    let mentions = talk.scene.state.mentions.as_ref().map(|known| known.ranges_in(text));
    Field::new(text, name)
        .highlights(mentions.unwrap_or_default())
        .rows(1, LINES_MAX)
        .enter_submits()
        .end_space(recorder::buttons_width(talk))
        .limit(DRAFT_BYTES_MAX)
}

/// Returns the number of characters by which a text exceeds the message limit.
pub(super) fn excess_chars(text: &str) -> usize {
    let mut bytes = text.len();
    let letters = text.chars().rev().take_while(|letter| {
        let over = bytes > TEXT_BYTES_MAX;
        bytes -= letter.len_utf8();
        over
    });
    letters.count()
}

/// Renders the composer, or an unblock button if the contact is blocked.
pub(super) fn show(
    ui: &mut Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    memory: &mut ComposerState,
    out: &mut Vec<Action>,
) -> Sent {
    let (side, tr) = (LayoutDirection::of(ui), talk.scene.words);
    let column = column(rect);
    let top = (rect.bottom() - field_height(ui, column, talk)).max(rect.top());
    memory.focus |= compose_extras::show(ui, column.with_max_y(top), talk, out);
    let begun = talk.draft();
    let place = column.with_min_y(top + PADDING - 4.0).with_max_y(rect.bottom() - PADDING - 4.0);
    if let Some(group) = talk.scene.state.group(talk.who).filter(|_| !talk.person.can_write) {
        invitation::show(ui, place, talk, group, out);
        return Sent::No;
    }
    if talk.person.is_blocked() {
        blocked(ui, place, talk, out);
        return Sent::No;
    }

    if let Some(recording) =
        talk.scene.state.files.recording.as_ref().filter(|one| one.who == *talk.who)
    {
        // The field takes the focus when it returns.
        memory.focus = true;
        return if recorder::bar(ui, place, talk, recording, out) { Sent::Yes } else { Sent::No };
    }
    let has_files = outbox::has_items(talk);
    // A dialog blocks the keyboard only once it has been shown, and an event can open one.
    let is_covered = talk.scene.state.dialog.is_some();
    if let Some(id) = memory.id.filter(|_| is_covered) {
        ui.memory_mut(|memory| memory.surrender_focus(id));
    }
    keyboard::route_typing(
        ui,
        talk.scene.state,
        memory.id,
        TypingTarget::Composer { has_draft: !begun.is_empty() },
    );
    memory.follow_targets(ui, talk);
    let name = match talk.edit() {
        Some(_) => tr.tr("chat-editing").into_owned(),
        None if has_files => tr.tr("files-caption").into_owned(),
        None if talk.who.is_note_to_self() => tr.tr("chat-notes-write").into_owned(),
        None => tr!(tr, "talk-write-to", name = talk.short_name),
    };
    // An edit has its own undo history, which ends with it.
    let key = talk.edit().map_or("draft", |edit| &edit.message_id);
    let mut text = begun.to_owned();
    memory.mentions.take_keys(ui);
    let has_tab = emoji_completion::take_tab(ui, memory.is_completing);
    let response = field(talk, &mut text, &name).key(key).show_in(ui, place);
    // Text that was moved here from elsewhere must not end up behind the caret.
    memory.to_end |= memory.id == Some(response.id) && memory.length != begun.len();
    memory.id = Some(response.id);
    // Read before the focus can move here: Enter in another field must not send the draft.
    let enter = !is_covered && enter_pressed(ui, &response);
    if std::mem::take(&mut memory.focus) {
        response.request_focus();
    }
    if std::mem::take(&mut memory.to_end) {
        select(ui, response.id, Some(CCursorRange::one(CCursor::new(text.chars().count()))));
    }
    memory.focus |= recorder::buttons(ui, place, talk, out);
    if let Some(emoji) = pick_emoji(ui, place, talk, memory, out) {
        let end = CCursorRange::one(CCursor::new(text.chars().count()));
        let mut caret = text.delete_selected(&selection(ui, response.id).unwrap_or(end));
        text.insert_text_at(&mut caret, emoji, usize::MAX);
        select(ui, response.id, Some(CCursorRange::one(caret)));
    }
    memory.is_completing = !is_covered
        && emoji_completion::show(ui, tr, (&response, &mut text), (memory.is_completing, has_tab));
    memory.mentions.show(ui, talk, (&response, &mut text), place, out);
    memory.length = text.len();
    let is_idle = text.is_empty() && begun.is_empty() && response.has_focus();
    if is_idle
        && ui.input(|input| input.modifiers.is_none())
        && Command::EditLast.take(ui, talk.scene.state)
    {
        edit_last(talk, memory, out);
        return Sent::No;
    }

    let ready = outbox::is_ready(talk, &text)
        .unwrap_or_else(|| !text.trim().is_empty() && excess_chars(begun) == 0);
    let button = send_button(ui, pos2(side.end(place, 24.0).x, place.bottom() - 22.0), talk, ready);
    // The first click may have saved an edit, which brings back the draft that it has hidden.
    if (enter || is_first_click(&button)) && ready {
        response.request_focus();
        if talk.edit().is_some() {
            out.push(talk.action(MessageAction::SaveEdit(text)));
            return Sent::No;
        }
        // Otherwise undo would bring the text back after the message is deleted or disappears.
        if let Some(mut state) = TextEditState::load(ui.ctx(), response.id) {
            state.clear_undoer();
        }
        out.push(if has_files {
            talk.file_action(FileAction::Outbox(OutboxAction::Send(text)))
        } else {
            Action::Send(talk.who.clone(), text)
        });
        return Sent::Yes;
    }
    if text != begun {
        out.push(match talk.edit() {
            Some(_) => talk.action(MessageAction::SetEditText(text)),
            None => Action::Draft(talk.who.clone(), text),
        });
    }
    Sent::No
}

/// Edits the last rejected message, or else the user's last message that can be edited.
fn edit_last(talk: &ChatContext<'_>, memory: &mut ComposerState, out: &mut Vec<Action>) {
    let state = talk.scene.state;
    if talk.edit().is_some() || talk.reply().is_some() || state.is_storing(talk.who) {
        return;
    }
    if let Some(unsent) = state.notes.unsent_to(talk.who).last() {
        return memory.edit_unsent(talk, unsent, out);
    }
    let thread = state.thread_of(talk.who).filter(|thread| thread.newer == LoadState::Complete);
    let own = thread.iter().flat_map(|thread| thread.messages.iter());
    let last = own.filter(|item| item.is_mine()).rfind(|item| item.message.text.is_some());
    if let Some(last) = last.filter(|last| talk.permits(last, Offered::Edit)) {
        out.push(talk.action(MessageAction::StartEdit(last.message.message_id.clone())));
    }
}

/// Paints the emoji button and the picker. Returns the emoji that was picked.
fn pick_emoji(
    ui: &Ui,
    field: Rect,
    talk: &ChatContext<'_>,
    memory: &mut ComposerState,
    out: &mut Vec<Action>,
) -> Option<&'static str> {
    let center = pos2(LayoutDirection::of(ui).end(field, 60.0).x, field.bottom() - 22.0);
    let button = icon_button(ui, center, Icon::Smile, &talk.scene.words.tr("talk-emoji"));
    let shortcut = Command::Emoji.take(ui, talk.scene.state);
    let outcome = match (button.clicked() || shortcut, &mut memory.picker) {
        (false, None) => return None,
        (true, Some(_)) => PickerOutcome::Closed,
        (_, picker) => picker.get_or_insert_default().show(ui, button.rect, talk, out),
    };
    let picked = match outcome {
        PickerOutcome::Open => return None,
        PickerOutcome::Closed => None,
        PickerOutcome::Picked(emoji) => Some(emoji),
    };
    (memory.picker, memory.focus) = (None, true);
    ui.ctx().request_repaint();
    picked
}

/// Indicates whether a message was sent in this frame.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Sent {
    /// A message was sent.
    Yes,
    /// No message was sent.
    No,
}

fn send_button(
    ui: &Ui,
    center: eframe::egui::Pos2,
    talk: &ChatContext<'_>,
    ready: bool,
) -> Response {
    let t = theme::of(ui);
    let (glyph, id) = match talk.edit() {
        Some(_) => (Icon::Check, "chat-edit-save"),
        None => (Icon::ArrowUp, "talk-send"),
    };
    let name = talk.scene.words.tr(id);
    let send = click_area(ui, Rect::from_center_size(center, vec2(36.0, 36.0)), "send", &name);
    let share = theme::animate(ui, send.id.with("ready"), ready, 0.12);
    let fill = mix(t.accent_fill, t.accent_hover, hover(ui, &send));
    ui.painter().circle_filled(center, 16.0, mix(t.field, fill, share));
    icon(ui, center, 18.0, glyph, mix(t.soft, t.on_accent, share));
    focus_ring(ui, &send, Rect::from_center_size(center, vec2(38.0, 38.0)), 19);
    tooltip(send, &name)
}

fn blocked(ui: &mut Ui, place: Rect, talk: &ChatContext<'_>, out: &mut Vec<Action>) {
    let tr = talk.scene.words;
    let inside =
        eframe::egui::UiBuilder::new().max_rect(place).layout(LayoutDirection::of(ui).row());
    ui.scope_builder(inside, |ui| {
        ui.spacing_mut().item_spacing.x = 8.0;
        let (label, action) = if talk.scene.state.is_revoked(talk.person) {
            let is_archived = talk.person.chat.archived;
            let toggle = ConversationAction::Archive(!is_archived);
            let label = if is_archived { "chat-unarchive" } else { "chat-archive" };
            (label, Action::Conversation(talk.who.clone(), toggle))
        } else {
            ("talk-unblock", Action::Unblock(talk.who.clone()))
        };
        if button(ui, ButtonKind::Secondary, None, &tr.tr(label), None).clicked() {
            out.push(action);
        }
        // The composer is hidden, so this is the only way to reach its text.
        let draft = talk.scene.state.notes.draft(talk.who);
        if !draft.trim().is_empty()
            && button(ui, ButtonKind::Secondary, None, &tr.tr("chat-copy-draft"), None).clicked()
        {
            out.push(Action::Platform(PlatformCommand::Copy(draft.to_owned())));
        }
    });
}
