//! The dialog with a new recovery sheet. The code takes effect only when the user confirms it.

use eframe::egui::Ui;

use super::contact::notice;
use super::parts::{buttons, says};
use crate::look::icons::Icon;
use crate::look::theme::{self, Type};
use crate::look::widgets::{Kind, dialog, label};
use crate::state::{Action, Export, Machine};
use crate::window::Scene;

const EXPORTS: [(Export, Icon, &str); 3] = [
    (Export::Print, Icon::Printer, "people-code-print"),
    (Export::Save, Icon::Save, "settings-save"),
    (Export::Copy, Icon::Copy, "edit-copy"),
];

pub(super) fn show(ui: &Ui, scene: Scene<'_>, out: &mut Vec<Action>) {
    let Some(sheet) = &scene.state.recovery.sheet else { return };
    let say = |id| scene.words.say(id);
    let title = say("people-sheet-title");
    // Only Cancel closes it: after a stray click the user would keep a code that never applies.
    let _stays_open = dialog(ui, &title, 520.0, |ui| {
        says(ui, Type::Title, false, &title, 4.0);
        says(ui, Type::Body, true, &say("people-sheet-text"), 16.0);
        // In lower case the font draws an x between digits as a multiplication sign.
        let address = sheet.address.to_ascii_uppercase();
        for (name, text, ty) in [
            ("settings-recovery-code", sheet.code.as_str(), Type::Digits),
            ("settings-recovery-address", &address, Type::Body),
        ] {
            says(ui, Type::Small, true, &say(name), 0.0);
            says(ui, ty, false, text, 12.0);
        }
        let labels = EXPORTS.map(|(_, icon, id)| (icon, say(id)));
        let row = labels.each_ref().map(|(icon, text)| (Kind::Quiet, Some(*icon), &**text));
        if let Some(index) = buttons(ui, &row) {
            out.push(Action::Machine(Machine::ExportSheet(EXPORTS[index].0, sheet.clone())));
        }
        ui.add_space(12.0);
        notice(ui, scene);
        label(ui, Type::Strong, theme::of(ui).warn, &say("people-sheet-pending"));
        ui.add_space(16.0);
        let (cancel, confirm) = (say("cancel"), say("people-sheet-confirm"));
        match buttons(ui, &[(Kind::Quiet, None, &cancel), (Kind::Main, None, &confirm)]) {
            Some(0) => out.push(Action::Close),
            Some(_) => out.push(Action::ConfirmSheet),
            None => {}
        }
    });
}
