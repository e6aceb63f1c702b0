//! The prompt shown when the window is closed on a desktop without a tray.

use eframe::egui::Ui;

use crate::look::theme::{self, Type};
use crate::look::widgets::{Kind, button, dialog, label};
use crate::words::Words;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Answer {
    KeepRunning,
    Quit,
    Cancel,
}

pub(super) fn show(ui: &Ui, words: &Words) -> Option<Answer> {
    let title = words.say("system-close-title");
    let mut answer = None;
    let dismissed = dialog(ui, &title, 420.0, |ui| {
        let colors = theme::of(ui);
        label(ui, Type::Heading, colors.text, &title);
        ui.add_space(8.0);
        label(ui, Type::Body, colors.soft, &words.say("system-close-text"));
        ui.add_space(12.0);
        for (kind, text, meaning) in [
            (Kind::Main, words.say("system-close-keep"), Answer::KeepRunning),
            (Kind::Quiet, words.say("tray-quit"), Answer::Quit),
            (Kind::Quiet, words.say("cancel"), Answer::Cancel),
        ] {
            ui.add_space(8.0);
            let response = button(ui, kind, None, &text, Some(ui.available_width()));
            if kind == Kind::Main && ui.memory(|memory| memory.focused().is_none()) {
                response.request_focus();
            }
            if response.clicked() {
                answer = Some(meaning);
            }
        }
    });
    answer.or_else(|| dismissed.then_some(Answer::Cancel))
}
