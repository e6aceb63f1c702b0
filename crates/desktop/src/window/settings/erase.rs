//! "Delete everything": the row in the settings and its confirmation.

use eframe::egui::Ui;

use super::{SettingId, SettingsContext, guard};
use crate::design::icons::Icon;
use crate::design::widgets::{group, row_button};
use crate::state::{Action, Dialog, ProfileStage};
use crate::tr;
use crate::window::ViewContext;
use crate::window::people::confirm_dialog;

/// Renders the confirmation for erasing the profile.
pub fn confirm_erase(ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let (state, words) = (scene.state, scene.words);
    let plain = |glyph, id| (glyph, words.tr(id).into_owned());
    let mut says = vec![
        plain(Icon::Trash, "settings-erase-what"),
        plain(Icon::Users, "settings-erase-contacts"),
        plain(Icon::HardDrive, "settings-erase-backups"),
    ];
    let owned = Vec::from_iter(state.groups_needing_user().map(|group| &*group.name)).join(", ");
    if !owned.is_empty() {
        says.push((Icon::Crown, tr!(words, "view-group-erase-owned", title = &owned)));
    }
    if state.stage != ProfileStage::Open {
        let lost = words.tr("settings-lost");
        says.insert(0, (Icon::Info, tr!(words, "settings-erase-forgot", lost = &*lost)));
    }
    if let Some(folder) = &state.profile.folder {
        let name = folder.display().to_string();
        says.insert(0, (Icon::Folder, tr!(words, "people-lock-profile", name = &name)));
    }
    for copy in &state.profile.replaced {
        let folder = copy.display().to_string();
        says.push((Icon::Folder, tr!(words, "settings-erase-copy", folder = &folder)));
    }
    if state.node.is_shared || state.profile.is_open_elsewhere {
        says.push(plain(Icon::Power, "settings-erase-shared"));
    }
    let (title, go) = (words.tr("settings-erase-title"), words.tr("settings-erase"));
    if confirm_dialog(ui, &title, &says, (Icon::Trash, &go), scene, out) {
        out.push(Action::Erase);
    }
}

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let words = desk.scene.words;
    group(ui, "", |ui| {
        desk.show_setting(ui, SettingId::EraseAtOnce, guard::erase_at_once);
        desk.show_setting(ui, SettingId::Erase, |ui, desk| {
            if row_button(ui, &words.tr("settings-erase"), &words.tr("settings-erase-means"))
                .clicked()
            {
                desk.out.push(Action::OpenDialog(Dialog::Erase));
            }
        });
    });
}
