//! The questions that are asked before the window closes.

use eframe::egui::Ui;

use super::visibility::Question;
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

pub(super) fn show(
    ui: &Ui,
    words: &Translator,
    state: &State,
    question: Question,
) -> Option<CloseChoice> {
    let (quit, cancel) = (("tray-quit", CloseChoice::Quit), ("cancel", CloseChoice::Cancel));
    // The first choice is the default.
    let (title, text, choices) = match question {
        Question::KeepRunning => {
            let keep = ("system-close-keep", CloseChoice::KeepRunning);
            ("system-close-title", effect_of_closing(state), vec![keep, quit, cancel])
        }
        Question::QuitUnsaved => {
            ("system-unsaved-title", "system-unsaved-text", vec![cancel, quit])
        }
    };
    let title = words.tr(title);
    let mut answer = None;
    let dismissed = dialog(ui, &title, 420.0, |ui| {
        let colors = theme::of(ui);
        label(ui, Typography::Heading, colors.text, &title);
        ui.add_space(8.0);
        label(ui, Typography::Body, colors.soft, &words.tr(text));
        ui.add_space(12.0);
        for (index, (text, meaning)) in choices.into_iter().enumerate() {
            let kind = if index == 0 { ButtonKind::Primary } else { ButtonKind::Secondary };
            ui.add_space(8.0);
            let response = button(ui, kind, None, &words.tr(text), Some(ui.available_width()));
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

fn effect_of_closing(state: &State) -> &'static str {
    match state.stage {
        ProfileStage::Open if state.node.is_shared => "system-close-shared",
        ProfileStage::Open => "system-close-text",
        _ if state.profile.is_open_elsewhere => "system-close-shared",
        _ => "system-close-locked",
    }
}
