//! File dialogs for backups.

use std::path::Path;

use super::{home, titled};
use crate::backend::EventSender;
use crate::i18n::Translator;
use crate::notice_text::NoticeText;
use crate::state::{BackendEvent, BackupEvent, BackupFailure, BackupStatus, FailureCause};
use crate::system::files::{self, Picked};

/// Asks where to save a backup, starting at `suggested`.
pub(super) fn choose_target(suggested: &Path, words: &Translator, sender: &EventSender) {
    let name = suggested.file_name().unwrap_or_default().to_string_lossy();
    let folder = suggested.parent().map_or_else(home, Path::to_owned);
    let dialog = titled(words, "backup-now").set_directory(folder).set_file_name(name);
    files::save(dialog, report(sender.clone()));
}

/// Asks for a backup to restore. Any name is allowed, because the file's content identifies it.
pub(super) fn choose_source(words: &Translator, sender: &EventSender) {
    files::open(titled(words, "backup-restore"), report(sender.clone()));
}

fn report(sender: EventSender) -> impl FnOnce(Picked) {
    move |picked| {
        sender.send(BackendEvent::Backup(match picked {
            Picked::Cancelled => return,
            Picked::File(file) => BackupEvent::Picked(file),
            Picked::Unsupported => BackupEvent::Status(BackupStatus::Failed(BackupFailure {
                cause: FailureCause::Other,
                line: NoticeText::Message("backup-no-dialog"),
            })),
        }));
    }
}
