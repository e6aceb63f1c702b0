//! Backups and restores, which run on a thread of their own so that chatting goes on.

use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use tokio::task::JoinHandle;
use tortalk_client::profiles::{OpenProfileError, Passphrase};
use tortalk_node::profile::backup::{
    BackupError, BackupReader, BackupSource, FormatError, LostFile, Observer, Outbox, Progress,
    Restored, list_lost_files,
};
use tortalk_node::profile::{Argon2Cost, FileError};
use tortalk_node::{Clock, SqliteError};

use super::protection::{current_secret, uses_key_store};
use super::{BackendLoop, EventSender, Task, to_passphrase};
use crate::notice_text::NoticeText;
use crate::state::{
    BackendEvent, BackupEvent, BackupFailure, BackupJob, BackupStatus, FailureCause, JobKind,
};

/// The backups and restores that were started since the profile was opened.
#[derive(Default)]
pub(super) struct BackupJobs {
    /// Cancels the latest job. The UI starts one at a time.
    cancelled: Arc<AtomicBool>,
    /// A backup's source has to outlive the node: dropping it would unlock the node's database.
    threads: Vec<JoinHandle<Option<BackupSource>>>,
}

impl BackupJobs {
    pub(super) fn cancel(&self) {
        self.cancelled.store(true, Ordering::Relaxed);
    }

    pub(super) fn is_busy(&self) -> bool {
        self.threads.iter().any(|thread| !thread.is_finished())
    }

    /// Cancels the running job and waits for it. Drop the result after the node has stopped.
    pub(super) async fn finish(&mut self) -> Vec<BackupSource> {
        self.cancel();
        let mut sources = Vec::new();
        for thread in self.threads.drain(..) {
            sources.extend(thread.await.ok().flatten());
        }
        sources
    }
}

impl BackendLoop {
    pub(super) fn start_backup_job(&mut self, job: BackupJob) {
        let (dir, sender, to_self) = (self.dir.clone(), self.sender.clone(), self.to_self.clone());
        let current = self.passphrase.as_ref().and_then(to_passphrase);
        self.backups.cancelled = Arc::default();
        let mut observer = observer(sender.clone(), Arc::clone(&self.backups.cancelled));
        self.backups.threads.push(tokio::task::spawn_blocking(move || {
            let status = |status| sender.send(BackendEvent::Backup(BackupEvent::Status(status)));
            let failed = |error| {
                status(match error {
                    BackupError::Unreviewed(unsent) => BackupStatus::Unreviewed(unsent),
                    error => BackupStatus::Failed(to_failure(error)),
                })
            };
            // The forms do not submit an empty passphrase, which no backup can have.
            let Some(passphrase) = to_passphrase(&job.passphrase) else {
                failed(BackupError::Format { path: job.file, fault: FormatError::WrongPassphrase });
                return None;
            };
            let current = current_secret(&dir, current);
            let JobKind::Save(own) = &job.kind else {
                let restored = restore(&job, &passphrase, (&dir, current), &mut observer)
                    .map_err(failed)
                    .ok()?;
                let is_protected = restored.has_passphrase;
                let is_old_key = restored.is_identity_replaced;
                let ids = [
                    Some(if is_old_key { "backup-restored-old-key" } else { "backup-restored" }),
                    Some("backup-restored-undone"),
                    Some("backup-restored-timers"),
                    Some("backup-restored-sheet"),
                    is_protected.then_some("backup-restored-passphrase"),
                    restored.safety_kept.then_some("backup-safety-on"),
                ];
                let ids = ids.into_iter().flatten();
                let line = NoticeText::Several(
                    ids.map(NoticeText::Message)
                        .chain(losses("backup-lacks-files", &restored.summary.lost))
                        .collect(),
                );
                sender.send(BackendEvent::Backup(BackupEvent::Restored(line)));
                let _closing = to_self.send(Task::Restored(is_protected.then_some(job.passphrase)));
                return None;
            };
            let own = if uses_key_store(&dir) { current } else { to_passphrase(own) };
            let source = BackupSource::open(&dir, own.as_ref()).map_err(failed).ok()?;
            let (key, now) = ((&passphrase, Argon2Cost::DEFAULT), Clock::system().wall());
            match source.write(&job.file, job.existing, key, now, &mut observer) {
                Ok(summary) => status(match losses("backup-saved-with-losses", &summary.lost) {
                    Some(line) => {
                        BackupStatus::Failed(BackupFailure { cause: FailureCause::Other, line })
                    }
                    None => BackupStatus::Saved(job.file),
                }),
                Err(error) => failed(error),
            }
            Some(source)
        }));
    }
}

fn restore(
    job: &BackupJob,
    passphrase: &Passphrase,
    (dir, current): (&Path, Option<Passphrase>),
    observer: Observer<'_>,
) -> Result<Restored, BackupError> {
    let reader = BackupReader::open(&job.file)?.with_existing_passphrase(current);
    let key = reader.unlock(passphrase)?;
    let outbox = match &job.kind {
        JobKind::RestoreReviewed(chosen) => chosen.clone(),
        _ => Outbox::Review,
    };
    reader.with_outbox(outbox).restore(&key, (dir, job.existing), None, observer)
}

/// Reports each new step and percentage, and stops the job once `cancelled` is set.
fn observer(
    sender: EventSender,
    cancelled: Arc<AtomicBool>,
) -> impl FnMut(Progress) -> ControlFlow<()> {
    let mut last = None;
    move |progress| {
        let now = Some((progress.step, progress.percent()));
        if std::mem::replace(&mut last, now) != now {
            sender.send(BackendEvent::Backup(BackupEvent::Status(BackupStatus::Running(now))));
        }
        if cancelled.load(Ordering::Relaxed) {
            ControlFlow::Break(())
        } else {
            ControlFlow::Continue(())
        }
    }
}

fn losses(id: &'static str, lost: &[LostFile]) -> Option<NoticeText> {
    (!lost.is_empty()).then(|| NoticeText::detailed(id, list_lost_files(lost)))
}

fn to_failure(error: BackupError) -> BackupFailure {
    let failure = |cause, line| BackupFailure { cause, line };
    let at = |id, path: PathBuf| NoticeText::detailed(id, path.display());
    let line = match error {
        BackupError::Profile(error) => match OpenProfileError::from(*error) {
            OpenProfileError::NeedsPassphrase { .. } => {
                let line = NoticeText::Message("backup-needs-passphrase");
                return failure(FailureCause::ProfilePassphrase, line);
            }
            error @ OpenProfileError::WrongPassphrase { .. } => {
                return failure(FailureCause::ProfilePassphrase, error.into());
            }
            error => error.into(),
        },
        BackupError::Format { fault: FormatError::WrongPassphrase, .. } => {
            let line = NoticeText::Message("backup-wrong-passphrase");
            return failure(FailureCause::BackupPassphrase, line);
        }
        BackupError::BackupExists { .. } => {
            return failure(FailureCause::NameTaken, NoticeText::Message("backup-exists"));
        }
        BackupError::IdentityReplaced => {
            return failure(FailureCause::IdentityReplaced, NoticeText::Message("backup-old-key"));
        }
        BackupError::Format { fault, .. } => NoticeText::Message(match fault {
            FormatError::Newer => "backup-newer",
            FormatError::Truncated => "backup-truncated",
            FormatError::Damaged => "backup-damaged",
            _ => "backup-not-one",
        }),
        BackupError::NotFound { path } => at("backup-not-found", path),
        BackupError::IsFolder { .. }
        | BackupError::OtherFileExists { .. }
        | BackupError::InsideProfile { .. } => NoticeText::detailed("backup-other-name", error),
        BackupError::ProfileExists { dir } | BackupError::NotEmpty { dir } => {
            at("error-folder-not-empty", dir)
        }
        BackupError::File(FileError::Unwritable { path, fault: SqliteError::Full }) => {
            at("error-disk-full", path)
        }
        BackupError::FilesLost(lost) => NoticeText::detailed("backup-kept", list_lost_files(&lost)),
        BackupError::Cancelled => NoticeText::Message("backup-cancelled"),
        error => NoticeText::detailed("backup-failed", error),
    };
    failure(FailureCause::Other, line)
}
