//! Profile backup and restore.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use tortalk_model::entropy::Entropy as _;
use tortalk_profile::MemoryKeyStore;
use tortalk_store::vault::ProfileKey;

use super::{Device, Disk, internal_error};
use crate::violation::CheckFailure;

/// Suffixes of SQLite's sidecar files.
const SIDECAR_SUFFIXES: [&str; 2] = ["-wal", "-shm"];

impl Device {
    /// Backs up the profile. The process must be stopped.
    pub(crate) fn back_up(&mut self) -> Result<(), CheckFailure> {
        replace(&self.path, &self.backup_path()).map_err(|e| internal_error(&e))?;
        self.keys_copied = Some((MemoryKeyStore::clone(&self.key_files), self.key.clone()));
        Ok(())
    }

    /// Restores the backup, or returns false if there is none. The process must be stopped.
    pub(crate) fn restore_backup(&mut self) -> Result<bool, CheckFailure> {
        let Some((keys, key)) = self.keys_copied.clone() else { return Ok(false) };
        self.key = key;
        replace(&self.backup_path(), &self.path).map_err(|e| internal_error(&e))?;
        self.key_files = Arc::new(keys);
        self.restores += 1;
        Ok(true)
    }

    /// Replaces the store with a copy under a new key, unless the disk is full. The process
    /// has to be off.
    pub(crate) fn change_storage_key(&mut self) -> Result<(), CheckFailure> {
        if self.disk == Disk::Full {
            return Ok(());
        }
        let key = ProfileKey::from_bytes(self.dice.bytes());
        let staged = self.path.with_extension("rekey");
        let copied = self.open_store()?.copy_with_key(&staged, key.clone(), &mut |_, _| {});
        copied.map_err(|e| internal_error(&e))?;
        std::fs::rename(&staged, &self.path).map_err(|e| internal_error(&e))?;
        self.key = key;
        Ok(())
    }

    fn backup_path(&self) -> PathBuf {
        self.path.with_extension("copy")
    }
}

/// Copies a closed database.
fn replace(from: &Path, to: &Path) -> io::Result<()> {
    for end in SIDECAR_SUFFIXES {
        let (from, to) = (with_suffix(from, end), with_suffix(to, end));
        if to.exists() {
            std::fs::remove_file(&to)?;
        }
        if from.exists() {
            std::fs::copy(&from, &to)?;
        }
    }
    std::fs::copy(from, to).map(|_| ())
}

fn with_suffix(path: &Path, end: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(end);
    name.into()
}
