//! The form that restores a backup, in place of a start screen.

use std::path::PathBuf;

use eframe::egui::Ui;
use tortalk_node::profile::backup::{Existing, Outbox, Unsent};
use zeroize::{Zeroize as _, Zeroizing};

use super::parts::{buttons, paragraph};
use super::protection::card;
use super::startup::in_column;
use crate::design::icons::Icon;
use crate::design::theme::Typography;
use crate::design::widgets::{ButtonKind, Field, is_first_click};
use crate::state::{
    Action, BackupAction, BackupJob, BackupOrigin, BackupStatus, DeviceAction, FailureCause,
    JobKind, PlatformCommand, ProfileStage, Secret,
};
use crate::window::ViewContext;
use crate::window::backup::{self, FileInput};
use crate::window::commands::Command;
use crate::window::form::{FieldSequence, keep_focus, reveal_button};

/// The input of the form.
#[derive(Default)]
pub(super) struct RestoreForm {
    file: FileInput,
    passphrase: Zeroizing<String>,
    /// True while the passphrase is readable.
    shown: bool,
    /// True once a field has had the focus since the form was opened or submitted.
    has_focused: bool,
    /// The file of the last attempt in this window.
    submitted: Option<PathBuf>,
    /// That attempt, which is repeated after a review of the outbox.
    job: Option<BackupJob>,
    /// For each message under review, true if it is to be sent.
    chosen: Vec<bool>,
}

/// Renders the button that opens the form.
pub(super) fn offer(ui: &mut Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    if buttons(ui, &[(ButtonKind::Secondary, None, &scene.words.tr("backup-restore"))]).is_some() {
        out.push(Action::Backup(BackupAction::OpenRestore));
    }
}

pub(super) fn show(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    form: &mut RestoreForm,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    let is_first_start = matches!(scene.state.stage, ProfileStage::Welcome { .. });
    // A restore over a profile is taken to be on the device that made the backup.
    if is_first_start && scene.state.backup.origin.is_none() {
        return ask_origin(ui, scene, out);
    }
    let existing = if is_first_start { Existing::Keep } else { Existing::Replace };
    paragraph(ui, Typography::Title, false, &tr("backup-restore"), 8.0);
    // Only the unlocked profile that has replaced the key can confirm this.
    paragraph(ui, Typography::Body, true, &tr("backup-restore-key"), 8.0);
    if !is_first_start {
        paragraph(ui, Typography::Body, true, &tr("backup-restore-aside"), 8.0);
    }
    let is_move = scene.state.backup.origin == Some(BackupOrigin::Phone);
    let advice = if is_move { "devices-move-text" } else { "backup-restore-text" };
    paragraph(ui, Typography::Body, true, &tr(advice), 28.0);
    if scene.state.backup.is_running() {
        return backup::progress(ui, scene, out);
    }
    if Command::Cancel.take(ui, scene.state) {
        out.push(Action::Backup(BackupAction::Reset));
    }
    if let (BackupStatus::Unreviewed(unsent), Some(_)) = (&scene.state.backup.status, &form.job) {
        return review(ui, scene, (form, unsent), out);
    }
    let cause = scene.state.backup.failure().map(|failure| failure.cause);
    let fresh = !std::mem::replace(&mut form.has_focused, true);
    let was_wrong = cause == Some(FailureCause::BackupPassphrase);
    let has_old_key = cause == Some(FailureCause::IdentityReplaced);
    // After that warning, the passphrase is needed once more.
    if fresh && !has_old_key {
        form.passphrase.zeroize();
    }
    let enter = in_column(ui, |ui| {
        let (file, choose) = form.file.show(ui, scene);
        if choose {
            out.push(Action::Platform(PlatformCommand::ChooseBackupSource));
        }
        let name = tr("backup-passphrase");
        let secret = Field::new(&mut form.passphrase, &name);
        let secret = if form.shown { secret.secret() } else { secret.password() }.show(ui);
        ui.add_space(12.0);
        if form.submitted.as_ref().is_none_or(|submitted| *submitted == form.file.path()) {
            backup::failure(ui, scene);
        }
        let enter = keep_focus(ui, &file, fresh && !was_wrong);
        let mut sequence = FieldSequence::new(fresh && was_wrong, enter);
        sequence.add(ui, &secret, form.passphrase.is_empty());
        sequence.enter
    });
    let ready = !form.file.text.trim().is_empty() && !form.passphrase.is_empty();
    let is_warned = has_old_key && form.submitted == Some(form.file.path());
    let (existing, kind, go) = if is_warned {
        (Existing::Force, ButtonKind::Danger, "backup-restore-anyway")
    } else {
        (existing, ButtonKind::Primary, "backup-restore-now")
    };
    let pressed = ui.add_enabled_ui(ready, |ui| buttons(ui, &[(kind, None, &tr(go))])).inner;
    if pressed.is_some() || enter && ready && !is_warned {
        (form.has_focused, form.submitted) = (false, Some(form.file.path()));
        let passphrase = Secret::new(String::clone(&form.passphrase));
        let job =
            BackupJob { kind: JobKind::Restore, file: form.file.path(), passphrase, existing };
        (form.job, form.chosen) = (Some(job.clone()), Vec::new());
        out.push(Action::Backup(BackupAction::Start(job)));
    }
    ui.add_space(8.0);
    let ((glyph, reveal), kind) = (reveal_button(form.shown), ButtonKind::Secondary);
    match buttons(ui, &[(kind, None, &tr("back")), (kind, Some(glyph), &tr(reveal))]) {
        Some(0) => out.push(Action::Backup(BackupAction::Reset)),
        Some(_) => form.shown = !form.shown,
        None => {}
    }
}

/// Offers linking first, because two copies of a profile would each get only some messages.
fn ask_origin(ui: &mut Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let tr = |id| scene.words.tr(id);
    paragraph(ui, Typography::Title, false, &tr("devices-restore-title"), 8.0);
    paragraph(ui, Typography::Body, true, &tr("devices-restore-text"), 20.0);
    let restore = |origin| Action::Backup(BackupAction::SetOrigin(origin));
    let link = Action::Devices(DeviceAction::ShowForm(true));
    for (glyph, title, means, action) in [
        (Icon::Link, "devices-restore-link", "devices-restore-link-means", link),
        (Icon::Smartphone, "devices-move", "devices-move-means", restore(BackupOrigin::Phone)),
        (
            Icon::History,
            "devices-restore-go",
            "devices-restore-go-means",
            restore(BackupOrigin::Retired),
        ),
    ] {
        let response = card(ui, glyph, (&tr(title), &tr(means)), false);
        out.extend(is_first_click(&response).then_some(action));
        ui.add_space(8.0);
    }
    ui.add_space(8.0);
    let is_left = buttons(ui, &[(ButtonKind::Secondary, None, &tr("back"))]).is_some();
    if is_left || Command::Cancel.take(ui, scene.state) {
        out.push(Action::Backup(BackupAction::Reset));
    }
}

/// Renders a switch for each undelivered message, and the button that completes the restore.
fn review(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    (form, unsent): (&mut RestoreForm, &[Unsent]),
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    paragraph(ui, Typography::Body, false, &tr("backup-review"), 12.0);
    form.chosen.resize(unsent.len(), false);
    in_column(ui, |ui| {
        for (index, (one, is_chosen)) in unsent.iter().zip(&mut form.chosen).enumerate() {
            let summary = tortalk_client::text::one_line(&one.summary);
            ui.push_id(index, |ui| {
                crate::design::widgets::switch_row(ui, &summary, &one.to, is_chosen)
            });
        }
    });
    ui.add_space(12.0);
    match buttons(
        ui,
        &[
            (ButtonKind::Primary, None, &tr("backup-restore-now")),
            (ButtonKind::Secondary, None, &tr("back")),
        ],
    ) {
        Some(0) => {
            let chosen = unsent.iter().zip(&form.chosen).filter(|(_, is_chosen)| **is_chosen);
            let kind = JobKind::RestoreReviewed(Outbox::SendOnly(
                chosen.map(|(one, _)| one.message_id).collect(),
            ));
            out.extend(
                form.job
                    .take()
                    .map(|job| Action::Backup(BackupAction::Start(BackupJob { kind, ..job }))),
            );
        }
        Some(_) => out.push(Action::Backup(BackupAction::Reset)),
        None => {}
    }
}
