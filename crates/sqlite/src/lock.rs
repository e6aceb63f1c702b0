//! A lock that restricts a directory to one process.

use std::fs::{File, OpenOptions, TryLockError};
use std::io::{self, Read as _, Seek as _, Write as _};
use std::path::{Path, PathBuf};

use crate::SqliteError;

/// The name of the lock file inside the directory.
pub const LOCK_FILE: &str = "lock";

/// An exclusive lock on a directory, held until it is dropped or the process ends for any reason.
/// The kernel holds the lock, and the file is never removed.
///
/// While the lock is held, the file contains the process id for a second process's error message. A
/// clean exit empties it.
#[derive(Debug)]
#[must_use = "the lock is released when this value is dropped"]
pub struct DirLock {
    file: File,
    /// False if the file holds something other than a process id; it is then never written.
    is_ours: bool,
}

/// Error from locking a directory.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum LockError {
    /// Another process holds the lock.
    #[error("{} is in use by {}: close that program first", dir.display(), holder(*pid))]
    InUse {
        /// The directory.
        dir: PathBuf,
        /// The holder's process id, if it could be read.
        pid: Option<u32>,
    },
    /// The directory does not exist.
    #[error("{}: no such folder", dir.display())]
    NoFolder {
        /// The directory.
        dir: PathBuf,
    },
    /// A storage error prevented locking.
    #[error("{}: {fault}", dir.display())]
    Fault {
        /// The directory.
        dir: PathBuf,
        /// The underlying error.
        fault: SqliteError,
    },
}

impl DirLock {
    /// Locks `dir` without blocking.
    ///
    /// # Errors
    ///
    /// [`LockError::InUse`] if the lock is already held, even by this process.
    pub fn acquire(dir: &Path) -> Result<Self, LockError> {
        let fault = |error: io::Error| LockError::Fault {
            dir: dir.to_owned(),
            fault: SqliteError::of_io(&error),
        };
        let mut options = OpenOptions::new();
        // Do not truncate yet: another process may hold the lock.
        options.read(true).write(true).create(true).truncate(false);
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        let mut file = match options.open(dir.join(LOCK_FILE)) {
            Ok(file) => file,
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                return Err(LockError::NoFolder { dir: dir.to_owned() });
            }
            Err(error) => return Err(fault(error)),
        };
        match file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => {
                return Err(LockError::InUse { dir: dir.to_owned(), pid: read_pid(&mut file) });
            }
            Err(TryLockError::Error(error)) => return Err(fault(error)),
        }
        // The id is only informational. A full disk must not prevent reading the profile.
        let is_ours = holds_only_a_pid(&mut file);
        if is_ours && file.set_len(0).and_then(|()| file.rewind()).is_ok() {
            let _unwritten = write!(file, "{}", std::process::id());
        }
        Ok(Self { file, is_ours })
    }
}

impl Drop for DirLock {
    fn drop(&mut self) {
        if self.is_ours {
            let _stale = self.file.set_len(0);
        }
        // Closing is not enough while a freshly forked child holds a copy of the descriptor.
        let _released_when_closed = self.file.unlock();
    }
}

/// Returns true if the file is empty or holds only a process id. A crash can leave zero bytes in
/// place of the digits.
fn holds_only_a_pid(file: &mut File) -> bool {
    let mut bytes = Vec::new();
    file.take(16).read_to_end(&mut bytes).is_ok_and(|length| length < 16)
        && bytes.iter().all(|byte| matches!(byte, b'0'..=b'9' | b'\n' | 0))
}

fn read_pid(file: &mut File) -> Option<u32> {
    let mut text = String::new();
    // Bound the read: no process id is longer, and the file could contain anything.
    file.take(16).read_to_string(&mut text).ok()?;
    text.trim().parse().ok()
}

fn holder(pid: Option<u32>) -> String {
    pid.map_or_else(|| "another process".to_owned(), |pid| format!("process {pid}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lock_is_released_despite_a_duplicated_descriptor() {
        let dir = tempfile::tempdir().expect("a temporary folder");
        let lock = DirLock::acquire(dir.path()).expect("nobody has it");
        let _copy = lock.file.try_clone().expect("as a fork makes one");
        drop(lock);
        assert!(DirLock::acquire(dir.path()).is_ok());
    }
}
