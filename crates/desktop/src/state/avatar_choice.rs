//! A new picture for the user or a group, from its file until it is positioned.

use super::{Dialog, Effect, GroupDialog, NoticeScope, PersonId, State};
use crate::notice_text::NoticeText;
use crate::picture::Frames;

#[derive(Debug, Default)]
pub(super) struct AvatarChoice {
    /// True if the file chooser was opened for a group's picture, and not for the user's own.
    pub(super) is_for_group: bool,
    /// The whole picture, while the user positions it.
    pub(super) whole: Option<Frames>,
}

impl State {
    /// Returns the picture that the user positions. That takes the place of the open dialog.
    pub const fn picture_to_position(&self) -> Option<&Frames> {
        self.avatar_choice.whole.as_ref()
    }

    pub(super) fn on_avatar_file(&mut self, frames: Option<Frames>) {
        let is_own = !self.avatar_choice.is_for_group;
        let is_awaited = match &self.dialog {
            None | Some(Dialog::OwnPicture) => is_own,
            Some(Dialog::Group(GroupDialog::Create | GroupDialog::Edit(_))) => !is_own,
            Some(_) => false,
        };
        if !is_awaited {
            return;
        }
        let scope = if self.dialog.is_some() { NoticeScope::Dialog } else { NoticeScope::App };
        if frames.is_none() {
            return self.show_error(scope, NoticeText::Message("files-undecodable"));
        }
        self.drop_notice(&NoticeScope::Dialog);
        self.dialog.get_or_insert(Dialog::OwnPicture);
        self.avatar_choice.whole = frames;
    }

    /// Sets the user's own picture at once, and a group's when its dialog is submitted.
    pub(super) fn finish_positioning(&mut self, square: Option<Frames>) -> Option<Effect> {
        self.avatar_choice.whole.take()?;
        if self.dialog.take_if(|dialog| *dialog == Dialog::OwnPicture).is_some() {
            return square.map(|square| Effect::SetAvatar(PersonId::note_to_self(), square));
        }
        square.into_iter().for_each(|square| self.keep_group_picture(square));
        None
    }
}
