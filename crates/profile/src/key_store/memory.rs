//! Key files in memory.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, PoisonError};

use zeroize::Zeroizing;

use super::{EraseError, KeyStore};
use crate::files::FileError;

type Files = BTreeMap<String, Zeroizing<Vec<u8>>>;

/// A [`KeyStore`] for hosts without a file system. A clone is an independent snapshot.
#[derive(Default)]
pub struct MemoryKeyStore(Mutex<Files>);

impl MemoryKeyStore {
    fn files(&self) -> MutexGuard<'_, Files> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Clone for MemoryKeyStore {
    fn clone(&self) -> Self {
        Self(Mutex::new(self.files().clone()))
    }
}

impl KeyStore for MemoryKeyStore {
    fn path(&self, name: &str) -> PathBuf {
        name.into()
    }

    fn names(&self) -> Result<Vec<String>, FileError> {
        Ok(self.files().keys().cloned().collect())
    }

    fn read(&self, name: &str, limit: usize) -> Result<Option<Zeroizing<Vec<u8>>>, FileError> {
        let length = limit.saturating_add(1);
        Ok(self.files().get(name).map(|bytes| bytes[..bytes.len().min(length)].to_vec().into()))
    }

    fn replace(&self, name: &str, bytes: &[u8]) -> Result<(), FileError> {
        self.files().insert(name.to_owned(), bytes.to_vec().into());
        Ok(())
    }

    /// Dropping the old content zeroises it.
    fn replace_and_wipe(&self, name: &str, bytes: &[u8]) -> Result<(), FileError> {
        self.replace(name, bytes)
    }

    fn erase(&self, name: &str) -> Result<(), EraseError> {
        self.files().remove(name);
        Ok(())
    }

    /// Erasing from memory is never interrupted.
    fn finish_erasing(&self) -> Result<(), FileError> {
        Ok(())
    }
}
