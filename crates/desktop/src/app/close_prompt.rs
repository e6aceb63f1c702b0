//! The prompt shown when the window is closed on a desktop without a tray.

use eframe::egui::Ui;

use crate::design::theme::{self, Typography};
use crate::design::widgets::{ButtonKind, button, dialog, focus_by_default, label};
use crate::i18n::Translator;
use crate::state::{ProfileStage, State};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CloseChoice {
    KeepRunning,
    Quit,
    Cancel,
}

pub(super) fn show(ui: &Ui, words: &Translator, state: &State) -> Option<CloseChoice> {
    let text = match state.stage {
        ProfileStage::Open if state.node_is_shared => "system-close-shared",
        ProfileStage::Open => "system-close-text",
        _ if state.is_open_elsewhere => "system-close-shared",
        _ => "system-close-locked",
    };
    let title = words.tr("system-close-title");
    let mut answer = None;
    let dismissed = dialog(ui, &title, 420.0, |ui| {
        let colors = theme::of(ui);
        label(ui, Typography::Heading, colors.text, &title);
        ui.add_space(8.0);
        label(ui, Typography::Body, colors.soft, &words.tr(text));
        ui.add_space(12.0);
        for (kind, text, meaning) in [
            (ButtonKind::Primary, words.tr("system-close-keep"), CloseChoice::KeepRunning),
            (ButtonKind::Secondary, words.tr("tray-quit"), CloseChoice::Quit),
            (ButtonKind::Secondary, words.tr("cancel"), CloseChoice::Cancel),
        ] {
            ui.add_space(8.0);
            let response = button(ui, kind, None, &text, Some(ui.available_width()));
            if kind == ButtonKind::Primary {
                focus_by_default(&response);
            }
            if response.clicked() {
                answer = Some(meaning);
            }
        }
    });
    answer.or_else(|| dismissed.then_some(CloseChoice::Cancel))
}
