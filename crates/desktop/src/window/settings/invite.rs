//! "Replace your invite": the row in the settings and its confirmation.

use eframe::egui::Ui;

use super::{SettingId, SettingsContext};
use crate::design::icons::Icon;
use crate::design::widgets::row_button;
use crate::state::{Action, Dialog};
use crate::window::ViewContext;
use crate::window::people::confirm_dialog;

/// Renders the confirmation for replacing the invite.
pub fn confirm_new_invite(ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let words = scene.words;
    let says = [
        (Icon::QrCode, "settings-invite-old"),
        (Icon::Users, "settings-invite-contacts"),
        (Icon::Info, "settings-invite-nearby"),
    ];
    let says = says.map(|(glyph, id)| (glyph, words.tr(id).into_owned()));
    let (title, go) = (words.tr("settings-invite"), words.tr("settings-invite-go"));
    if confirm_dialog(ui, &title, &says, (Icon::RotateCcw, &go), scene, out) {
        out.push(Action::RenewInvite);
    }
}

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let words = desk.scene.words;
    let title = words.tr(SettingId::NewInvite.title());
    if row_button(ui, &title, &words.tr("settings-invite-means")).clicked() {
        desk.out.push(Action::OpenDialog(Dialog::RenewInvite));
    }
}
