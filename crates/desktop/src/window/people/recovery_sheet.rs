//! The dialog with a new recovery sheet. The code takes effect only when the user confirms it.

use eframe::egui::Ui;

use super::contact::notice;
use super::parts::{buttons, paragraph};
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{ButtonKind, dialog, label};
use crate::state::{Action, Export, PlatformCommand};
use crate::window::ViewContext;

const EXPORTS: [(Export, Icon, &str); 3] = [
    (Export::Print, Icon::Printer, "people-code-print"),
    (Export::Save, Icon::Save, "settings-save"),
    (Export::Copy, Icon::Copy, "edit-copy"),
];

pub(super) fn show(ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let Some(sheet) = &scene.state.recovery.sheet else { return };
    let tr = |id| scene.words.tr(id);
    let title = tr("people-sheet-title");
    // Only Cancel closes it: after a stray click the user would keep a code that never applies.
    let _stays_open = dialog(ui, &title, 520.0, |ui| {
        paragraph(ui, Typography::Title, false, &title, 4.0);
        paragraph(ui, Typography::Body, true, &tr("people-sheet-text"), 16.0);
        if scene.state.sheet_opens_profile() {
            paragraph(ui, Typography::Body, false, &tr("protect-sheet-text"), 16.0);
        }
        // In lower case the font draws an x between digits as a multiplication sign.
        let address = sheet.address.to_ascii_uppercase();
        for (name, text, ty) in [
            ("settings-recovery-code", sheet.code.as_str(), Typography::Digits),
            ("settings-recovery-address", &address, Typography::Body),
        ] {
            paragraph(ui, Typography::Small, true, &tr(name), 0.0);
            paragraph(ui, ty, false, text, 12.0);
        }
        let labels = EXPORTS.map(|(_, icon, id)| (icon, tr(id)));
        let row =
            labels.each_ref().map(|(icon, text)| (ButtonKind::Secondary, Some(*icon), &**text));
        if let Some(index) = buttons(ui, &row) {
            out.push(Action::Platform(PlatformCommand::ExportSheet(
                EXPORTS[index].0,
                sheet.clone(),
            )));
        }
        ui.add_space(12.0);
        notice(ui, scene);
        label(ui, Typography::Strong, theme::of(ui).warn, &tr("people-sheet-pending"));
        ui.add_space(16.0);
        let (cancel, confirm) = (tr("cancel"), tr("people-sheet-confirm"));
        match buttons(
            ui,
            &[(ButtonKind::Secondary, None, &cancel), (ButtonKind::Primary, None, &confirm)],
        ) {
            Some(0) => out.push(Action::CloseDialog),
            Some(_) => out.push(Action::ConfirmSheet),
            None => {}
        }
    });
}
