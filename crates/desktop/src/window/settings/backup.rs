//! The form that makes a backup, and the row that leads to a restore.

use std::path::PathBuf;

use eframe::egui::{Align, Ui, vec2};
use tortalk_node::control::protocol::DeviceRole;
use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile::backup::Existing;
use tortalk_node::profile::strength::{self, Strength};
use zeroize::Zeroizing;

use super::controls::{button_row, group_content};
use super::{SettingId, SettingsContext};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, ButtonKind, Field};
use crate::state::{
    Action, BackupAction, BackupJob, BackupStatus, FailureCause, JobKind, PlatformCommand, Secret,
};
use crate::tr;
use crate::window::backup::{self, FileInput};
use crate::window::commands::Command;
use crate::window::form::{Confirmation, FieldSequence, keep_focus, reveal_button, strength_meter};

/// The form while it is open.
#[derive(Default)]
pub(super) struct BackupForm {
    file: FileInput,
    /// The profile's passphrase.
    own: Zeroizing<String>,
    new: Zeroizing<String>,
    again: Confirmation,
    /// True once the profile has turned out to have a passphrase that the app did not need.
    needs_own: bool,
    /// The file of the last attempt.
    submitted: Option<PathBuf>,
    /// True once a field has had the focus since the form was opened or submitted.
    has_focused: bool,
    /// True while the passphrases are readable.
    shown: bool,
    cancelled: bool,
}

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (scene, words) = (desk.scene, desk.scene.words);
    let status = &scene.state.backup.status;
    let is_main = scene.state.devices.role() == DeviceRole::Main;
    let means = words.tr(if is_main { "backup-means" } else { "devices-backup-means" });
    let title = words.tr(SettingId::Backup.title());
    if button_row(ui, &title, &means, &words.tr("backup-begin")) {
        let open = desk.memory.backup.take();
        desk.memory.backup = open.is_none().then(|| new_form(scene.now));
        desk.out.push(Action::Backup(BackupAction::Reset));
        return;
    }
    match status {
        BackupStatus::Running(_) => group_content(ui, |ui| backup::progress(ui, scene, desk.out)),
        BackupStatus::Saved(file) => {
            desk.memory.backup = None;
            let line = tr!(words, "backup-saved", file = &file.display().to_string());
            group_content(ui, |ui| {
                widgets::result_label(ui, Typography::Small, theme::of(ui).good, &line);
                let omitted = words.tr("backup-omitted");
                widgets::label(ui, Typography::Small, theme::of(ui).soft, &omitted);
            });
        }
        BackupStatus::Idle | BackupStatus::Failed(_) | BackupStatus::Unreviewed(_) => {
            match desk.memory.backup.take() {
                Some(_) if Command::Cancel.take(ui, scene.state) => {
                    desk.out.push(Action::Backup(BackupAction::Reset));
                }
                Some(mut form) => {
                    group_content(ui, |ui| form_fields(ui, desk, &mut form));
                    if form.cancelled {
                        desk.out.push(Action::Backup(BackupAction::Reset));
                    } else {
                        desk.memory.backup = Some(form);
                    }
                }
                None if *status == BackupStatus::Idle => {}
                None => group_content(ui, |ui| backup::failure(ui, scene)),
            }
        }
    }
}

pub(super) fn restore_row(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (state, tr) = (desk.scene.state, |id| desk.scene.words.tr(id));
    let title = tr(SettingId::Restore.title());
    if state.node.is_shared {
        widgets::row(ui, &title, &tr("settings-recovery-other"), 0.0);
        return;
    }
    let row = |ui: &mut Ui| {
        button_row(ui, &title, &tr("backup-restore-means"), &tr("backup-restore-begin"))
    };
    if ui.add_enabled_ui(state.can_close_for_restore(), row).inner {
        desk.out.push(Action::Backup(BackupAction::OpenRestore));
    }
}

/// Suggests a file in the home folder that is named after the day of `now`.
fn new_form(now: u64) -> BackupForm {
    let now = jiff::Timestamp::from_millisecond(now.cast_signed()).unwrap_or_default();
    let day = now.to_zoned_datetime(jiff::tz::TimeZone::system()).date();
    let mut form = BackupForm::default();
    form.file.text = format!("~/backup-{day}.tortalk");
    form
}

fn form_fields(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, form: &mut BackupForm) {
    let scene = desk.scene;
    let tr = |id| scene.words.tr(id);
    let cause = scene.state.backup.failure().map(|failure| failure.cause);
    form.needs_own |=
        scene.state.profile.passphrase.is_set || cause == Some(FailureCause::ProfilePassphrase);
    let fresh = !std::mem::replace(&mut form.has_focused, true);
    let file_is_first = matches!(cause, Some(FailureCause::NameTaken | FailureCause::Other));

    let (field, choose) = form.file.show(ui, scene);
    let enter = keep_focus(ui, &field, fresh && file_is_first);
    if file_is_first {
        backup::failure(ui, scene);
        if fresh {
            // From the top, so that the button at the end of the form is in view too.
            ui.scroll_to_rect(field.rect.expand(8.0), Some(Align::Min));
        }
    }
    let mut fields = FieldSequence::new(fresh && !file_is_first, enter);
    let shown = form.shown;
    let mut secret = |ui: &mut Ui, text: &mut String, id, wrong: Option<&str>| {
        let name = tr(id);
        let field = Field::new(text, &name).error(wrong);
        let field = if shown { field.secret() } else { field.password() }.show(ui);
        fields.add(ui, &field, text.is_empty());
        ui.add_space(8.0);
        field
    };
    if form.needs_own {
        secret(ui, &mut form.own, "backup-profile-passphrase", None);
    }
    secret(ui, &mut form.new, "backup-passphrase", None);
    let differs = form.again.differs_from(&form.new).then(|| tr("settings-passphrase-differs"));
    let again = secret(ui, &mut form.again.text, "settings-passphrase-again", differs.as_deref());
    form.again.track(ui, &again, fields.enter);
    strength_meter(ui, scene.words, &form.new);
    if !form.new.is_empty() && strength::estimate(&form.new) == Strength::Weak {
        if widgets::button(ui, ButtonKind::Secondary, None, &tr("backup-generate"), None).clicked()
        {
            // It is shown, and typing it again proves that it was written down.
            (form.new, form.again, form.shown) =
                (strength::generate(&mut OsEntropy), Confirmation::default(), true);
        }
        ui.add_space(8.0);
    }
    widgets::label(ui, Typography::Small, theme::of(ui).soft, &tr("backup-keep"));
    ui.add_space(12.0);
    if !file_is_first {
        backup::failure(ui, scene);
    }

    let file = form.file.path();
    // The user has seen that the name is taken, either here or in the file dialog.
    let is_taken = cause == Some(FailureCause::NameTaken) && form.submitted.as_ref() == Some(&file);
    let replaces = is_taken || form.file.picked().is_some();
    let ready =
        !form.file.text.trim().is_empty() && !form.new.is_empty() && form.new == form.again.text;
    let (kind, id) = if is_taken {
        (ButtonKind::Danger, "backup-replace")
    } else {
        (ButtonKind::Primary, "backup-now")
    };
    let button = |ui: &mut Ui| widgets::button(ui, kind, None, &tr(id), None).clicked();
    let buttons = ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing = vec2(8.0, 8.0);
        let clicked = ui.add_enabled_ui(ready, button).inner;
        let (glyph, id) = reveal_button(shown);
        form.shown ^=
            widgets::button(ui, ButtonKind::Secondary, Some(glyph), &tr(id), None).clicked();
        form.cancelled =
            widgets::button(ui, ButtonKind::Secondary, None, &tr("cancel"), None).clicked();
        clicked
    });
    if buttons.inner || fields.enter && ready && !is_taken {
        (form.submitted, form.has_focused) = (Some(file.clone()), false);
        desk.out.push(Action::Backup(BackupAction::Start(BackupJob {
            kind: JobKind::Save(Secret::new(String::clone(&form.own))),
            file,
            passphrase: Secret::new(String::clone(&form.new)),
            existing: if replaces { Existing::Replace } else { Existing::Keep },
        })));
    } else if choose {
        desk.out.push(Action::Platform(PlatformCommand::ChooseBackupTarget(file)));
    }
}
