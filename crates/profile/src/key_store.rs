//! Storage for key files: the [`KeyStore`] trait and its two implementations.

mod directory;
mod memory;

use std::panic::RefUnwindSafe;
use std::path::PathBuf;

use zeroize::Zeroizing;

use crate::files::FileError;
pub(crate) use directory::DirectoryKeyStore;
pub use memory::MemoryKeyStore;

/// A flat collection of small, named files. A change is durable when its call returns.
pub trait KeyStore: Send + Sync + RefUnwindSafe {
    /// The path that identifies the file `name` in error messages.
    fn path(&self, name: &str) -> PathBuf;

    /// Lists the names of all files in sorted order.
    ///
    /// # Errors
    /// If the storage cannot be read.
    fn names(&self) -> Result<Vec<String>, FileError>;

    /// Reads at most `limit + 1` bytes of a file. Returns `None` if it does not exist.
    ///
    /// # Errors
    /// If the file exists and cannot be read.
    fn read(&self, name: &str, limit: usize) -> Result<Option<Zeroizing<Vec<u8>>>, FileError>;

    /// Creates or replaces a file atomically: a crash leaves the old content or the new one.
    ///
    /// # Errors
    /// If the file cannot be written.
    fn replace(&self, name: &str, bytes: &[u8]) -> Result<(), FileError>;

    /// Like [`Self::replace`], and then overwrites the old content as far as the medium allows.
    ///
    /// # Errors
    /// If the file cannot be written.
    fn replace_and_wipe(&self, name: &str, bytes: &[u8]) -> Result<(), FileError>;

    /// Removes a file and overwrites its content. A missing file is not an error.
    ///
    /// # Errors
    /// See [`EraseError`].
    fn erase(&self, name: &str) -> Result<(), EraseError>;

    /// Completes erasures that a crash or an error interrupted.
    ///
    /// # Errors
    /// The first failure; the remaining files are still attempted.
    fn finish_erasing(&self) -> Result<(), FileError>;
}

/// A failed [`KeyStore::erase`].
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum EraseError {
    /// The file could not be removed, so it still counts as a key.
    #[error(transparent)]
    NotRemoved(FileError),
    /// The name is gone, but the content remains until [`KeyStore::finish_erasing`] succeeds.
    #[error(transparent)]
    NotWiped(FileError),
}

impl From<EraseError> for FileError {
    fn from(error: EraseError) -> Self {
        let (EraseError::NotRemoved(error) | EraseError::NotWiped(error)) = error;
        error
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_stores_replace_list_and_erase_alike() {
        let folder = tortalk_testkit::folder_in_memory();
        let directory = DirectoryKeyStore::new(folder.path().to_owned());
        for store in [&directory as &dyn KeyStore, &MemoryKeyStore::default()] {
            let read = |name, limit| store.read(name, limit).unwrap().map(|bytes| bytes.to_vec());
            assert_eq!(read("b", 9), None);
            store.replace("b", b"first").unwrap();
            store.replace("a", b"other").unwrap();
            store.replace_and_wipe("b", b"second").unwrap();
            assert_eq!(store.names().unwrap(), ["a", "b"]);
            assert_eq!(read("b", 9).unwrap(), b"second");
            assert_eq!(read("b", 2).unwrap(), b"sec");
            store.erase("b").unwrap();
            store.erase("b").unwrap();
            store.finish_erasing().unwrap();
            assert_eq!((read("b", 9), store.names().unwrap()), (None, vec!["a".to_owned()]));
        }
    }
}
