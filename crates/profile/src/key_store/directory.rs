//! Key files in a directory of the file system.

use std::path::PathBuf;

use zeroize::Zeroizing;

use super::{EraseError, KeyStore};
use crate::files::{self, FileError};
use crate::{key_files, secure_delete};

/// The `keys/` directory of a profile.
pub(crate) struct DirectoryKeyStore {
    folder: PathBuf,
}

impl DirectoryKeyStore {
    pub(crate) const fn new(folder: PathBuf) -> Self {
        Self { folder }
    }
}

impl KeyStore for DirectoryKeyStore {
    fn path(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }

    fn names(&self) -> Result<Vec<String>, FileError> {
        files::names_in(&self.folder)
    }

    fn read(&self, name: &str, limit: usize) -> Result<Option<Zeroizing<Vec<u8>>>, FileError> {
        files::read(&self.path(name), limit)
    }

    fn replace(&self, name: &str, bytes: &[u8]) -> Result<(), FileError> {
        files::replace(&self.path(name), bytes)
    }

    fn replace_and_wipe(&self, name: &str, bytes: &[u8]) -> Result<(), FileError> {
        let path = self.path(name);
        let old = files::replace_keeping_old(&path, || files::replace(&path, bytes))?;
        // The old file is already unlinked, so a crash here leaves its blocks unwiped.
        if let Some(Err(error)) = old.as_ref().map(secure_delete::overwrite) {
            tracing::debug!(path = %path.display(), %error, "the old key was not overwritten");
        }
        Ok(())
    }

    fn erase(&self, name: &str) -> Result<(), EraseError> {
        let marked = secure_delete::mark(&self.path(name)).map_err(EraseError::NotRemoved)?;
        marked.erase().map_err(EraseError::NotWiped)
    }

    fn finish_erasing(&self) -> Result<(), FileError> {
        secure_delete::finish(&self.folder, key_files::is_ours)
    }
}
