//! The private directory that holds a recovery sheet while it is printed.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::{env, io};

use tempfile::TempDir;

const PREFIX: &str = "tortalk-print-";
/// Locked while the directory is in use. The system releases the lock after a crash.
const LOCK_FILE: &str = "lock";

/// A directory that is deleted on drop, or else by [`remove_abandoned`].
pub(crate) struct PrintFolder {
    /// Dropped first, because Windows does not delete a directory with an open file.
    _lock: File,
    dir: TempDir,
}

impl PrintFolder {
    pub(crate) fn create() -> io::Result<Self> {
        let mut builder = tempfile::Builder::new();
        builder.prefix(PREFIX);
        // On Windows the temporary directory is the user's own.
        #[cfg(unix)]
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
        let dir = builder.tempdir_in(parent())?;
        let lock = File::create(dir.path().join(LOCK_FILE))?;
        // Without locks, `remove_abandoned` leaves the directory alone.
        let _unsupported = lock.lock();
        Ok(Self { _lock: lock, dir })
    }

    pub(crate) fn path(&self) -> &Path {
        self.dir.path()
    }
}

/// Deletes the directories that crashed instances have left, in the background.
pub(crate) fn remove_abandoned() {
    super::spawn_named("print-cleanup", || {
        for entry in fs::read_dir(parent()).into_iter().flatten().flatten() {
            if entry.file_name().to_string_lossy().starts_with(PREFIX)
                && File::open(entry.path().join(LOCK_FILE))
                    .is_ok_and(|lock| lock.try_lock().is_ok())
                && let Err(error) = fs::remove_dir_all(entry.path())
            {
                tracing::warn!("cannot delete an unconfirmed recovery sheet: {error}");
            }
        }
    });
}

/// Returns the session's runtime directory, which is in memory, or else the temporary one.
fn parent() -> PathBuf {
    let runtime = env::var_os("XDG_RUNTIME_DIR").map(PathBuf::from);
    runtime.filter(|dir| dir.is_dir()).unwrap_or_else(env::temp_dir)
}
