//! The private working folders of backups and restores.
//!
//! ```text
//! .store.sqlite.backup/   beside the database: its snapshot, while a backup runs
//! .restoring/             in the profile directory: the new profile, until it is installed
//! ```
//!
//! Each has its own lock, so a folder whose lock is free is the leftover of a crash.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use tortalk_sqlite::{DirLock, LOCK_FILE, LockError};

use super::BackupError;
use crate::{files, identity_file, secure_delete};

/// The working folder of a restore, in the profile directory.
pub(crate) const RESTORE_FOLDER: &str = ".restoring";

/// An empty, locked, owner-only folder that is removed on drop.
pub(super) struct Scratch {
    path: PathBuf,
    lock: Option<DirLock>,
}

impl Scratch {
    /// The folder for a snapshot. It is beside the database, which may be on a larger or an
    /// encrypted disk.
    pub(super) fn for_snapshot(store: &Path) -> Result<Self, BackupError> {
        Self::new(snapshot_folder(store))
    }

    pub(super) fn for_restore(dir: &Path) -> Result<Self, BackupError> {
        Self::new(dir.join(RESTORE_FOLDER))
    }

    fn new(path: PathBuf) -> Result<Self, BackupError> {
        if path.is_symlink() {
            files::remove_quietly(&path);
        }
        files::private_folder(&path)?;
        let lock = DirLock::acquire(&path).map_err(|error| match error {
            LockError::InUse { .. } | LockError::NoFolder { .. } => BackupError::Concurrent,
            error => error.into(),
        })?;
        clear(&path).map_err(|error| BackupError::unwritable(&path, &error))?;
        Ok(Self { path, lock: Some(lock) })
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        let removed = clear(&self.path).and_then(|()| fs::remove_dir_all(&self.path));
        // Windows may keep the name of the lock's file until it is closed.
        self.lock.take();
        match removed.or_else(|_| fs::remove_dir(&self.path)) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                tracing::debug!(path = %self.path.display(), %error, "cannot remove a folder");
            }
            _ => {}
        }
    }
}

/// Removes the working folders that a crash has left.
pub(crate) fn remove_stale(dir: &Path, store: &Path) {
    for path in [snapshot_folder(store), dir.join(RESTORE_FOLDER)] {
        // A folder without data may have been created a moment ago, and not be locked yet.
        let has_data = files::names_in(&path).is_ok_and(|all| all.iter().any(|n| n != LOCK_FILE));
        if has_data && !path.is_symlink() {
            drop(Scratch::new(path));
        }
    }
}

pub(crate) fn snapshot_folder(store: &Path) -> PathBuf {
    files::hidden_sibling(&files::resolve(store), ".backup")
}

/// Removes everything but the lock.
fn clear(folder: &Path) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let kind = entry.file_type()?;
        if kind.is_dir() {
            fs::remove_dir_all(entry.path())?;
        } else if kind.is_file() && entry.file_name() == identity_file::NAME {
            secure_delete::wipe_quietly(&entry.path());
        } else if entry.file_name() != LOCK_FILE {
            fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}
