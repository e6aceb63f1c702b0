//! Widgets that the backup form and the restore form share.

use std::path::PathBuf;

use eframe::egui::{Response, Sense, Ui, vec2};
use tortalk_node::profile::backup::Step;

use super::ViewContext;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, ButtonKind, Field};
use crate::state::{Action, BackupAction, BackupStatus};

/// The backup file's path: typed, or chosen in a dialog.
#[derive(Default)]
pub(super) struct FileInput {
    pub(super) text: String,
    /// The last choice in a dialog. Unlike `text`, it need not be UTF-8.
    picked: Option<PathBuf>,
}

impl FileInput {
    /// Renders the field and its button. Returns the field, and true if the button was clicked.
    pub(super) fn show(&mut self, ui: &mut Ui, scene: ViewContext<'_>) -> (Response, bool) {
        if self.picked != scene.state.backup.picked {
            self.picked.clone_from(&scene.state.backup.picked);
            if let Some(picked) = &self.picked {
                self.text = picked.display().to_string();
            }
        }
        let field = Field::new(&mut self.text, &scene.words.tr("backup-file")).show(ui);
        ui.add_space(8.0);
        let choose = scene.words.tr("backup-choose");
        let clicked = widgets::button(ui, ButtonKind::Secondary, None, &choose, None).clicked();
        ui.add_space(12.0);
        (field, clicked)
    }

    /// Returns the path from the dialog, unless the user has edited it since.
    pub(super) fn picked(&self) -> Option<&PathBuf> {
        self.picked.as_ref().filter(|picked| picked.display().to_string() == self.text)
    }

    /// Returns the path. A relative one, with or without `~/`, is in the home folder.
    pub(super) fn path(&self) -> PathBuf {
        let typed = self.text.trim().trim_matches('"');
        let typed = typed.strip_prefix("~/").unwrap_or(typed);
        let home = std::env::home_dir().unwrap_or_default();
        self.picked().cloned().unwrap_or_else(|| home.join(typed))
    }
}

/// Renders the step and progress of the running job, with a button that cancels it.
pub(super) fn progress(ui: &mut Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let BackupStatus::Running(progress) = scene.state.backup.status else { return };
    let line = scene.words.tr(match progress {
        None | Some((Step::Copying, _)) => "backup-preparing",
        Some((Step::Writing, _)) => "backup-writing",
        Some((Step::Restoring, _)) => "backup-restoring",
        Some(_) => "backup-checking",
    });
    widgets::label(ui, Typography::Body, theme::of(ui).text, &line);
    ui.add_space(8.0);
    let (bar, _) = ui.allocate_exact_size(vec2(ui.available_width(), 4.0), Sense::hover());
    widgets::progress(ui, bar, progress.map_or(0.0, |(_, done)| f32::from(done) / 100.0), &line);
    ui.add_space(12.0);
    let cancel = scene.words.tr("cancel");
    if widgets::button(ui, ButtonKind::Secondary, None, &cancel, None).clicked() {
        out.push(Action::Backup(BackupAction::Cancel));
    }
}

/// Renders the error of the last job.
pub(super) fn failure(ui: &mut Ui, scene: ViewContext<'_>) {
    if let Some(failure) = scene.state.backup.failure() {
        widgets::result_label(
            ui,
            Typography::Small,
            theme::of(ui).bad,
            &failure.line.localize(scene.words),
        );
        ui.add_space(12.0);
    }
}
