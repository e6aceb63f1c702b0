//! Checks for data that closing the window or quitting would lose.

use super::{Dialog, NoticeScope, ProfileStage, State};
use crate::notice_text::NoticeText;

impl State {
    /// True if quitting now may lose drafts or sent texts.
    pub(crate) fn has_unsaved_text(&self) -> bool {
        let is_pending = self.pending.texts > 0 || self.are_notes_pending();
        let awaits_node = self.node.is_stalled || self.node.is_shared && is_pending;
        self.stage == ProfileStage::Open && (awaits_node || self.notes_storage.error.is_some())
    }

    /// Returns true, and tells the user, if the window must stay open. Closing it would void a
    /// recovery sheet of which the user may have made copies.
    pub(crate) fn refuse_to_close(&mut self) -> bool {
        let has_sheet = self.dialog == Some(Dialog::Sheet);
        if has_sheet {
            self.show_error(NoticeScope::Dialog, NoticeText::Message("system-close-sheet"));
        }
        has_sheet
    }
}
