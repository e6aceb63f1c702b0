//! The context menu of a message.

use eframe::egui::{Frame, Margin, Ui};
use tortalk_node::control::protocol::MessageAction as Offered;
use tortalk_node::control::protocol::{ContentKind, Request, TimelineItem};

use super::attachment::{FileMessage, controls};
use super::list::{ChatEntry, MessageList};
use super::reaction_picker::ReactionPicker;
use super::view_state::MessageViewState;
use super::{ChatContext, selection_input};
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{MenuIcon, label, menu, menu_row, menu_separator};
use crate::state::files::{AlbumUse, FileAction};
use crate::state::{Action, DeleteScope, Dialog, MessageAction, PlatformCommand};

/// Renders the open menu, if any.
pub(super) fn show(
    ui: &Ui,
    talk: &ChatContext<'_>,
    list: &MessageList<'_>,
    memory: &mut MessageViewState,
    out: &mut Vec<Action>,
) {
    let Some((key, from)) = memory.menu else { return };
    // If the message is deleted meanwhile, the menu must not pass to its neighbour.
    let Some(entry) = list.entry(key) else {
        memory.menu = None;
        return;
    };
    let marked = memory.selection.filter(|marked| !marked.is_empty());
    let marked = marked.map(|marked| selection_input::clipboard_text(&marked, list, talk));
    let album = entry.item().and_then(|item| list.album_of(item));
    let is_for_album =
        !memory.is_menu_on_tile && album.is_some() && list.items(list.find(key)).count() > 1;
    let mut rows = Rows {
        talk,
        album,
        is_for_album,
        takes_focus: memory.menu_takes_focus,
        reason: None,
        choice: None,
    };
    let close = menu(ui, "talk message", from, |ui| rows.show(ui, entry, marked));
    memory.menu_takes_focus = rows.takes_focus;
    if close || rows.choice.is_some() {
        memory.menu = None;
    }
    match rows.choice {
        Some(Choice::React) => memory.reaction_picker = Some(ReactionPicker::new(key, from)),
        Some(Choice::Action(action)) => {
            match &*action {
                Action::ShowDeliveryDetails(_) => memory.open_details = Some((key, from)),
                Action::Message(_, MessageAction::ToggleSelected(_)) => {
                    memory.last_toggled = Some(key)
                }
                Action::Message(..) => memory.focus_composer = true,
                _ => {}
            }
            out.push(*action);
        }
        None => {}
    }
}

enum Choice {
    /// Opens the choice of reactions.
    React,
    Action(Box<Action>),
}

impl From<Action> for Choice {
    fn from(action: Action) -> Self {
        Self::Action(Box::new(action))
    }
}

/// The menu's rows in one frame.
struct Rows<'a, 'b> {
    talk: &'b ChatContext<'a>,
    /// The messages of the entry's album.
    album: Option<Vec<String>>,
    /// True for the menu of an album's bubble, which forwards and deletes all of it.
    is_for_album: bool,
    /// True if the next enabled row takes the keyboard focus.
    takes_focus: bool,
    /// The reason that rows are disabled.
    reason: Option<String>,
    choice: Option<Choice>,
}

impl Rows<'_, '_> {
    fn show(&mut self, ui: &mut Ui, entry: ChatEntry<'_>, marked: Option<String>) {
        if let Some(item) = entry.item() {
            self.respond_rows(ui, item);
        }
        let copy = |text| Action::Platform(PlatformCommand::Copy(text));
        if let Some(text) = marked {
            self.row(ui, Icon::Copy, "talk-copy-marked", copy(text));
        }
        if !entry.text().is_empty() {
            self.row(ui, Icon::Copy, "talk-copy", copy(entry.text().to_owned()));
        }
        // With several links, the row could not say which one it copies.
        let styled = entry.styled();
        if let [link] = &styled.links[..] {
            let link = styled.text[link.range.clone()].to_owned();
            self.row(ui, Icon::Copy, "talk-copy-link", copy(link));
        }
        match entry {
            ChatEntry::Message(item) => {
                for control in
                    FileMessage::of(item).iter().flat_map(|file| controls::menu(self.talk, *file))
                {
                    self.row(ui, control.icon, control.name, control.action);
                }
                if let Some(ids) = self.album.take() {
                    let save = self.album_action(item, AlbumUse::Save);
                    self.row(ui, Icon::Save, "files-save-all", save);
                    let select = self.talk.action(MessageAction::Select(ids));
                    self.row(ui, Icon::Images, "files-select-album", select);
                }
                self.delivery_rows(ui, item);
                self.delete_rows(ui, item);
            }
            ChatEntry::Unsent(unsent) => {
                let again = Action::RetryUnsent(unsent.clone(), unsent.text.clone());
                self.row(ui, Icon::RotateCcw, "talk-again", again);
                self.row(ui, Icon::Trash, "talk-forget", Action::DiscardUnsent(unsent.clone()));
            }
        }
        if let Some(reason) = self.reason.take() {
            menu_separator(ui);
            Frame::new().inner_margin(Margin::symmetric(12, 4)).show(ui, |ui| {
                label(ui, Typography::Small, theme::of(ui).soft, &reason);
            });
        }
    }

    fn respond_rows(&mut self, ui: &mut Ui, item: &TimelineItem) {
        let (talk, id) = (self.talk, || item.message.message_id.clone());
        let forward = match self.is_for_album {
            true => self.album_action(item, AlbumUse::Forward),
            false => Action::OpenDialog(Dialog::Forward(vec![id()])),
        };
        for (action, glyph, name, choice) in [
            (
                Offered::Reply,
                Icon::Reply,
                "chat-reply",
                talk.action(MessageAction::StartReply(id())).into(),
            ),
            (Offered::React, Icon::Smile, "chat-react", Choice::React),
            (
                Offered::Edit,
                Icon::Pencil,
                "chat-edit",
                talk.action(MessageAction::StartEdit(id())).into(),
            ),
            (Offered::Forward, Icon::Forward, "chat-forward", forward.into()),
        ] {
            let loses_edit = action == Offered::Edit && talk.scene.state.has_changed_edit(talk.who);
            if let Some(offer) = talk.offer(item, action).filter(|_| !loses_edit) {
                self.add(ui, MenuIcon::Icon(glyph), name, offer, choice);
            }
        }
        for (action, glyph, name) in [
            (Offered::Pin, Icon::Pin, "view-group-pin"),
            (Offered::Unpin, Icon::PinOff, "view-group-unpin"),
        ] {
            if let Some(offer) = talk.offer(item, action) {
                let request =
                    Request::GroupPin { message_id: id(), pinned: action == Offered::Pin };
                self.add(ui, MenuIcon::Icon(glyph), name, offer, Action::Group(request).into());
            }
        }
        self.row(
            ui,
            Icon::CircleCheck,
            "chat-select",
            talk.action(MessageAction::ToggleSelected(id())),
        );
    }

    fn delivery_rows(&mut self, ui: &mut Ui, item: &TimelineItem) {
        if item.view().delivery.is_none() || item.kind == ContentKind::Timer {
            return;
        }
        let id = || item.message.message_id.clone();
        self.row(ui, Icon::MapPin, "talk-where-short", Action::ShowDeliveryDetails(id()));
        if self.talk.permits(item, Offered::Cancel) {
            self.row(ui, Icon::Ban, "talk-stop", Action::Cancel(id()));
        }
        // The delivery details have room for the warning about the timer.
        if self.talk.permits(item, Offered::Resend)
            && !self.talk.resend_lasts_longer(&item.message)
            && let Some(again) = self.talk.resend(&item.message)
        {
            self.row(ui, Icon::RotateCcw, "talk-again", again);
        }
    }

    fn delete_rows(&mut self, ui: &mut Ui, item: &TimelineItem) {
        let (talk, trash) = (self.talk, MenuIcon::Danger(Icon::Trash));
        let [for_me, for_everyone] = [DeleteScope::Me, DeleteScope::Everyone].map(|scope| {
            let ids = vec![item.message.message_id.clone()];
            Choice::from(match self.is_for_album {
                true => self.album_action(item, AlbumUse::Delete(scope)),
                false => Action::OpenDialog(Dialog::DeleteMessages(talk.who.clone(), ids, scope)),
            })
        });
        menu_separator(ui);
        self.add(
            ui,
            trash,
            "chat-delete-me",
            talk.offer(item, Offered::Delete).unwrap_or(Ok(())),
            for_me,
        );
        if let Some(offer) = talk.offer(item, Offered::DeleteForEveryone) {
            self.add(ui, trash, "chat-delete-everyone", offer, for_everyone);
        }
    }

    fn album_action(&self, item: &TimelineItem, purpose: AlbumUse) -> Action {
        self.talk.file_action(FileAction::Album(item.message.message_id.clone(), purpose))
    }

    fn row(&mut self, ui: &mut Ui, glyph: Icon, id: &str, action: Action) {
        self.add(ui, MenuIcon::Icon(glyph), id, Ok(()), action.into());
    }

    fn add(
        &mut self,
        ui: &mut Ui,
        lead: MenuIcon<'_>,
        id: &str,
        offer: Result<(), String>,
        choice: Choice,
    ) {
        let is_enabled = offer.is_ok();
        let words = self.talk.scene.words.tr(id);
        let row = ui.add_enabled_ui(is_enabled, |ui| menu_row(ui, lead, &words, "", false)).inner;
        self.reason = self.reason.take().or_else(|| offer.err());
        // A popup is measured invisibly first, and cannot take the focus then.
        if is_enabled && ui.is_visible() && std::mem::take(&mut self.takes_focus) {
            row.request_focus();
        }
        if row.clicked() {
            self.choice = Some(choice);
        }
    }
}
