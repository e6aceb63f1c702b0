//! The user's requests to close the window or to quit.

use eframe::egui::{Context, Ui, ViewportCommand};

use super::App;
use super::close_prompt::{self, CloseChoice};
use super::visibility::Question;
use crate::state::ProfileStage;

impl App {
    /// Quits, unless that would lose something that the user may want to keep.
    pub(super) fn request_quit(&mut self, ctx: &Context) {
        if self.state.refuse_to_close() {
            self.visibility.keep_open(ctx, None);
        } else if self.state.has_unsaved_text() {
            // Now, because a node that responds ends the question.
            let write = self.state.write_notes();
            self.execute(ctx, write.into_iter().collect());
            self.visibility.keep_open(ctx, Some(Question::QuitUnsaved));
        } else {
            self.visibility.quit(ctx);
        }
    }

    /// Returns true if the close button has sent the app to the tray.
    pub(super) fn handle_close_button(&mut self, ctx: &Context) -> bool {
        let is_requested = self.visibility.is_close_requested(ctx);
        if self.held.is_holding {
            if is_requested {
                ctx.send_viewport_cmd(ViewportCommand::CancelClose);
                self.held.close = true;
            }
            return false;
        }
        let was_held = std::mem::take(&mut self.held.close) && self.visibility.is_open();
        if !is_requested && !was_held {
            return false;
        }
        // The list of profiles has nothing to run, and one of them may be running already.
        let is_choosing = matches!(self.state.stage, ProfileStage::Choosing(_));
        if !self.state.prefs.background || is_choosing {
            self.request_quit(ctx);
        } else if self.state.refuse_to_close() {
            self.visibility.keep_open(ctx, None);
        } else if self.state.own_call().is_some() {
            // Without a window, nothing would show that the microphone is open.
            self.visibility.minimize(ctx);
        } else if self.platform.has_tray() {
            self.visibility.hide_in_tray(ctx);
            return true;
        } else {
            self.visibility.keep_open(ctx, Some(Question::KeepRunning));
        }
        false
    }

    pub(super) fn show_close_prompt(&mut self, ui: &Ui) {
        let Some(question) = self.visibility.question else { return };
        let is_saved_now = self.state.stage == ProfileStage::Open && !self.state.has_unsaved_text();
        let answer = if question == Question::QuitUnsaved && is_saved_now {
            Some(CloseChoice::Quit)
        } else {
            close_prompt::show(ui, &self.words, &self.state, question)
        };
        let Some(answer) = answer else { return };
        self.visibility.question = None;
        match (answer, question) {
            (CloseChoice::KeepRunning, _) => self.visibility.close(ui.ctx()),
            (CloseChoice::Quit, Question::KeepRunning) => self.request_quit(ui.ctx()),
            (CloseChoice::Quit, Question::QuitUnsaved) => self.visibility.quit(ui.ctx()),
            (CloseChoice::Cancel, _) => {}
        }
        ui.ctx().request_repaint();
    }
}
