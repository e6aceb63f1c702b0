//! Making a backup, and restoring one.

use std::path::PathBuf;

use tortalk_node::profile::backup::{Existing, Outbox, Step, Unsent};

use super::{
    Effect, Notes, NoticeScope, Page, ProfileStage, RecoveryOutcome, Reminder, Secret, State,
};
use crate::notice_text::NoticeText;

/// State of the backup and restore forms.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Backup {
    /// The state of the last backup or restore.
    pub status: BackupStatus,
    /// The file that the user last chose in a file dialog.
    pub picked: Option<PathBuf>,
    /// True while the restore form replaces the start screen.
    pub shows_restore: bool,
    /// The user's answer about the device that made the backup.
    pub origin: Option<BackupOrigin>,
}

/// The fate of the device whose backup is restored at a first start.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BackupOrigin {
    /// It is no longer used.
    Retired,
    /// It is a phone, which is linked to this device next.
    Phone,
}

/// The state of a backup or restore.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum BackupStatus {
    /// None was started.
    #[default]
    Idle,
    /// It is at this step and percentage, or has not reached its first step.
    Running(Option<(Step, u8)>),
    /// A backup was saved to this file and verified.
    Saved(PathBuf),
    /// It failed and changed nothing, or the saved backup lacks files.
    Failed(BackupFailure),
    /// The restore waits until the user has chosen which of these are sent.
    Unreviewed(Vec<Unsent>),
}

/// A failed backup or restore.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BackupFailure {
    /// The input that the user has to change.
    pub cause: FailureCause,
    /// The cause and the remedy.
    pub line: NoticeText,
}

/// The input that made a backup or restore fail.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FailureCause {
    /// The profile's passphrase is wrong or missing.
    ProfilePassphrase,
    /// The backup's passphrase is wrong.
    BackupPassphrase,
    /// An earlier backup has the same name.
    NameTaken,
    /// The backup holds a key that the present profile has replaced.
    IdentityReplaced,
    /// The file, or anything else.
    Other,
}

/// A backup or restore for the backend to run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BackupJob {
    /// The direction.
    pub kind: JobKind,
    /// The backup file.
    pub file: PathBuf,
    /// The backup's passphrase.
    pub passphrase: Secret,
    /// The treatment of an earlier backup or of the present profile.
    pub existing: Existing,
}

/// The direction of a [`BackupJob`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum JobKind {
    /// Back up the open profile, which has this passphrase; empty for none.
    Save(Secret),
    /// Restore into the profile's folder, and open the profile.
    Restore,
    /// The same, after the user has reviewed the outbox.
    RestoreReviewed(Outbox),
}

/// A user action on the backup and restore forms.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum BackupAction {
    /// Start a job.
    Start(BackupJob),
    /// Cancel the running job.
    Cancel,
    /// Open the restore form, after closing the profile if it is open.
    OpenRestore,
    /// Answer the question about the device that made the backup.
    SetOrigin(BackupOrigin),
    /// Forget the last result, and close the restore form.
    Reset,
}

/// An event about a backup or restore.
#[derive(Debug)]
pub enum BackupEvent {
    /// The job has a new status.
    Status(BackupStatus),
    /// The user has chosen a file in a dialog.
    Picked(PathBuf),
    /// The profile was restored, and is being opened. Holds the notice for the user.
    Restored(NoticeText),
}

impl Backup {
    /// True while a job runs.
    pub const fn is_running(&self) -> bool {
        matches!(self.status, BackupStatus::Running(_))
    }

    /// Returns the failure of the last job.
    pub const fn failure(&self) -> Option<&BackupFailure> {
        match &self.status {
            BackupStatus::Failed(failure) => Some(failure),
            _ => None,
        }
    }
}

impl State {
    pub(super) fn handle_backup_action(&mut self, action: BackupAction) -> Vec<Effect> {
        match action {
            BackupAction::Cancel => return vec![Effect::CancelBackup],
            _ if self.backup.is_running() => {}
            BackupAction::Start(job) => {
                self.backup.status = BackupStatus::Running(None);
                return self.after_saving_notes(Effect::Backup(job));
            }
            BackupAction::OpenRestore => return self.open_restore_form(),
            BackupAction::SetOrigin(origin) => self.backup.origin = Some(origin),
            BackupAction::Reset => {
                self.backup = Backup::default();
                if self.stage == ProfileStage::Closed {
                    self.stage = ProfileStage::Opening;
                    // The form looks like the lock screen, so leaving it needs the passphrase.
                    return vec![Effect::Open(PathBuf::new(), None)];
                }
            }
        }
        Vec::new()
    }

    /// True if the open profile can be closed for a restore.
    pub const fn can_close_for_restore(&self) -> bool {
        !self.node.is_shared && !self.is_reopening() && !self.backup.is_running()
    }

    fn open_restore_form(&mut self) -> Vec<Effect> {
        let mut effects = Vec::new();
        if self.stage == ProfileStage::Open {
            effects = self.close_profile(Effect::Close, ProfileStage::Closed);
        }
        self.backup = Backup { shows_restore: true, ..Backup::default() };
        effects
    }

    pub(super) fn on_backup_event(&mut self, event: BackupEvent) -> Vec<Effect> {
        match event {
            BackupEvent::Status(status) => {
                // The user may have left the settings, and must not assume that there is a backup.
                if let BackupStatus::Failed(failure) = &status
                    && self.stage == ProfileStage::Open
                    && self.page != Page::Settings
                {
                    self.show_error(NoticeScope::App, failure.line.clone());
                }
                // This outcome only asks for a new backup.
                if matches!(status, BackupStatus::Saved(_)) {
                    self.recovery.outcome.take_if(|shown| *shown == RecoveryOutcome::CodeCreated);
                    self.dismiss_reminder(&Reminder::BackupCancelled);
                }
                self.backup.status = status;
            }
            BackupEvent::Picked(file) => self.backup.picked = Some(file),
            BackupEvent::Restored(line) => {
                self.devices.links_next = self.backup.origin == Some(BackupOrigin::Phone);
                (self.backup, self.stage) = (Backup::default(), ProfileStage::Opening);
                (self.notes, self.notes_storage.is_loaded) = (Notes::default(), false);
                // What was reported about the replaced profile does not apply to this one.
                self.recovery.outcome.take_if(|shown| *shown != RecoveryOutcome::SheetVoid);
                (self.notice, self.reminders) = (None, vec![Reminder::Restored(line)]);
            }
        }
        Vec::new()
    }
}
