//! The rows that change the picture of the user.

use eframe::egui::Ui;

use super::SettingsContext;
use crate::design::widgets::row_button;
use crate::state::files::{FileAction, FileCommand};
use crate::state::{Action, PersonId};

pub(super) fn rows(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (words, of) = (desk.scene.words, PersonId::note_to_self());
    if row_button(ui, &words.tr("files-avatar-choose"), &words.tr("files-avatar-own")).clicked() {
        desk.out.push(FileCommand::ChooseAvatar(of.clone()).into());
    }
    if desk.scene.state.avatar_of(&of).1.is_some()
        && row_button(ui, &words.tr("files-avatar-remove"), "").clicked()
    {
        desk.out.push(Action::File(of, FileAction::RemoveAvatar));
    }
}
