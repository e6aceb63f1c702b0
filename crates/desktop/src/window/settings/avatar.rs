//! The rows that change the picture of the user or of a group.

use eframe::egui::Ui;

use super::SettingsContext;
use crate::design::widgets::row_button;
use crate::state::files::{FileAction, FileCommand};
use crate::state::{Action, PersonId};

/// "Note to self" stands for the user.
pub(super) fn rows(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, of: &PersonId) {
    let words = desk.scene.words;
    let means = if of.is_note_to_self() { "files-avatar-own" } else { "files-avatar-group" };
    if row_button(ui, &words.tr("files-avatar-choose"), &words.tr(means)).clicked() {
        desk.out.push(FileCommand::ChooseAvatar(of.clone()).into());
    }
    if desk.scene.state.avatar_of(of).1.is_some()
        && row_button(ui, &words.tr("files-avatar-remove"), "").clicked()
    {
        desk.out.push(Action::File(of.clone(), FileAction::SetAvatar(None)));
    }
}
