//! The private directories that hold a secret while another program needs it as a file: a
//! recovery sheet that is printed, or an attachment that is opened.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::{env, io};

use tempfile::TempDir;

const PRINT_PREFIX: &str = "tortalk-print-";
const OPEN_PREFIX: &str = "tortalk-open-";
/// The runtime directory is small, and the whole session needs its space.
const IN_MEMORY_BYTES_MAX: u64 = 64 << 20;
/// Locked while the directory is in use. The system releases the lock after a crash.
const LOCK_FILE: &str = "lock";

/// A directory that is deleted on drop, or else by [`remove_abandoned`].
pub(crate) struct PrivateFolder {
    /// Dropped first, because Windows does not delete a directory with an open file.
    _lock: File,
    dir: TempDir,
}

impl PrivateFolder {
    pub(crate) fn for_printing() -> io::Result<Self> {
        Self::create(&parent(), PRINT_PREFIX)
    }

    /// Creates the directory for an attachment of this size.
    pub(crate) fn for_bytes(size: u64) -> io::Result<Self> {
        let parent = if size <= IN_MEMORY_BYTES_MAX { parent() } else { env::temp_dir() };
        Self::create(&parent, OPEN_PREFIX)
    }

    fn create(parent: &Path, prefix: &str) -> io::Result<Self> {
        let mut builder = tempfile::Builder::new();
        builder.prefix(prefix);
        // On Windows the temporary directory is the user's own.
        #[cfg(unix)]
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
        let dir = builder.tempdir_in(parent)?;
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
    super::spawn_named("cleanup", || {
        let parents = [parent(), env::temp_dir()];
        for entry in parents.iter().flat_map(fs::read_dir).flatten().flatten() {
            let name = entry.file_name();
            if [PRINT_PREFIX, OPEN_PREFIX]
                .iter()
                .any(|start| name.to_string_lossy().starts_with(start))
                && File::open(entry.path().join(LOCK_FILE))
                    .is_ok_and(|lock| lock.try_lock().is_ok())
                && let Err(error) = fs::remove_dir_all(entry.path())
            {
                tracing::warn!("cannot delete an abandoned private copy: {error}");
            }
        }
    });
}

/// Returns the session's runtime directory, which is in memory, or else the temporary one.
fn parent() -> PathBuf {
    let runtime = env::var_os("XDG_RUNTIME_DIR").map(PathBuf::from);
    runtime.filter(|dir| dir.is_dir()).unwrap_or_else(env::temp_dir)
}
