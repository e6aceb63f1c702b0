//! Releasing what the app holds because of a message or a chat that is gone.
//!
//! Texts vanish with the views that contain them. Decoded pictures, decrypted copies, dialogs and
//! the composer are not views, so the node's events end them.

use super::{Dialog, Page, PersonId, State};

impl State {
    /// Returns a count that changes whenever a message of this chat is deleted.
    pub fn deletions_in(&self, who: &PersonId) -> u64 {
        self.deletions.get(who).copied().unwrap_or(0)
    }

    /// Ends whatever needs the content of a message that no longer has any.
    pub(super) fn release_message(&mut self, who: &PersonId, id: &str) {
        *self.deletions.entry(who.clone()).or_default() += 1;
        self.files.forget_message(id);
        self.close_file_dialog(id);
        if let Some(composing) = self.composing.get_mut(who) {
            composing.reply.take_if(|reply| reply.message_id == id);
            let was_edited = composing.edit.take_if(|edit| edit.message_id == id).is_some();
            if was_edited && self.open_chat() == Some(who) {
                self.dialog.get_or_insert(Dialog::Interrupted("chat-interrupted-message"));
            }
        }
        if let Some(Dialog::Forward(ids) | Dialog::DeleteMessages(_, ids, _)) = &mut self.dialog {
            ids.retain(|other| other != id);
            if ids.is_empty() {
                self.dialog = Some(Dialog::Interrupted("chat-interrupted-message"));
            }
        }
    }

    /// Does the same for all messages of a conversation.
    pub(super) fn release_messages(&mut self, who: &PersonId) {
        *self.deletions.entry(who.clone()).or_default() += 1;
        self.files.forget_messages(who);
        let was_editing = self.composing.remove(who).is_some_and(|ended| ended.edit.is_some());
        if self.open_chat() == Some(who) {
            self.selection = None;
            let is_about_messages =
                |open: &mut Dialog| matches!(open, Dialog::Forward(_) | Dialog::DeleteMessages(..));
            if self.dialog.take_if(is_about_messages).is_some() || was_editing {
                self.dialog.get_or_insert(Dialog::Interrupted("chat-interrupted-message"));
            }
        }
    }

    /// Ends whatever belongs to a contact or group that the chat list no longer has.
    pub(super) fn release_chat(&mut self, who: &PersonId) {
        self.direct_links.remove(who);
        self.files.forget_conversation(who);
        self.composing.remove(who);
        self.notes.forget(who);
        let is_theirs = |page: &Page| match page {
            Page::Chat(of) | Page::Contact(of) | Page::Media(of) => of == who,
            _ => false,
        };
        self.back_stack.retain(|page| !is_theirs(page));
        // A key change removes the old identity too, whose safety number must not stay on screen.
        if let Some(
            Dialog::Verify(of)
            | Dialog::Rename(of)
            | Dialog::Remove(of)
            | Dialog::Block(of)
            | Dialog::Timer(of),
        ) = &self.dialog
            && of == who
        {
            let reason = match self.dialog {
                Some(Dialog::Rename(_)) => Some("chat-interrupted-contact"),
                _ if self.has_successor(who) => Some("chat-interrupted-key"),
                // The list can precede the response to the user's own removal.
                Some(Dialog::Remove(_)) => None,
                _ => Some("chat-interrupted-removed"),
            };
            self.dialog = reason.map(Dialog::Interrupted);
        }
        if is_theirs(&self.page) {
            self.page = Page::Empty;
        }
    }
}
