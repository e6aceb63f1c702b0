//! The plaintext copies that other programs are given: an opened attachment, or a page to print.
//!
//! ```text
//! <temporary folder>/tortalk-open-<id>/   the copy, and `lock`, which is held while it is in use
//! <profile>/.opened-<id>                  the path of that temporary folder
//! ```
//!
//! The record lets another process find the copy, although its environment names other temporary
//! folders. It is written before the copy and removed after it.

use std::fs::{self, DirBuilder, File, Metadata, TryLockError};
use std::path::{Path, PathBuf};
use std::{env, io};

use data_encoding::HEXLOWER;
use tortalk_model::entropy::Entropy as _;

use crate::entropy::OsEntropy;
use crate::erasure::{erase_file, ignore_missing};
use crate::files::{self, FileError};

const FOLDER_PREFIX: &str = "tortalk-open-";
/// Earlier versions gave a printed page's folder this name.
const PRINT_PREFIX: &str = "tortalk-print-";
const RECORD_PREFIX: &str = ".opened-";
const RECORD_BYTES_MAX: usize = 32 * 1024;
/// The system releases the lock after a crash.
const LOCK_FILE: &str = "lock";
/// The runtime directory is small, and the whole session needs its space.
const IN_MEMORY_BYTES_MAX: u64 = 64 << 20;

/// A folder for one copy that only the user can read. Dropping it erases it, which blocks while the
/// copy is overwritten.
#[derive(Debug)]
pub struct CopyFolder {
    path: PathBuf,
    record: Option<PathBuf>,
    lock: Option<File>,
}

impl CopyFolder {
    /// Creates the folder for a copy of `size` bytes from the profile in `dir`, if there is one.
    ///
    /// # Errors
    ///
    /// If the temporary folder is not writable, or the profile is being deleted.
    pub fn create(dir: Option<&Path>, size: u64) -> io::Result<Self> {
        let in_memory = runtime_folder().filter(|_| size <= IN_MEMORY_BYTES_MAX);
        Self::create_in(&in_memory.unwrap_or_else(env::temp_dir), dir)
    }

    /// Returns the folder.
    pub fn path(&self) -> &Path {
        &self.path
    }

    pub(crate) fn create_in(parent: &Path, dir: Option<&Path>) -> io::Result<Self> {
        let id = HEXLOWER.encode(&OsEntropy.bytes::<8>());
        let parent = std::path::absolute(parent)?;
        let path = parent.join(format!("{FOLDER_PREFIX}{id}"));
        create_private_folder(&path)?;
        let mut folder = Self { path, record: None, lock: None };
        // Under its own name, it would mark the folder as abandoned until it is locked.
        let unnamed = folder.path.join(&id);
        let lock = folder.lock.insert(File::create_new(&unnamed)?);
        let _unsupported = lock.lock();
        fs::rename(unnamed, folder.path.join(LOCK_FILE))?;
        if let Some(dir) = dir {
            let record = folder.record.insert(dir.join(format!("{RECORD_PREFIX}{id}")));
            // With a full disk, the copy is still found in the usual temporary folders.
            if let Err(error) = files::write_new(record, parent.as_os_str().as_encoded_bytes())
                .and_then(|()| files::sync_folder_of(record))
            {
                tracing::warn!(%error, "cannot record an opened copy in the profile");
            }
            if crate::is_being_deleted(dir) {
                return Err(io::Error::other("the profile is being deleted"));
            }
        }
        Ok(folder)
    }
}

impl Drop for CopyFolder {
    fn drop(&mut self) {
        // Windows does not remove a folder with an open file.
        self.lock = None;
        if let Err(error) = erase(&self.path, self.record.as_deref()) {
            tracing::warn!("an opened copy is left until the next start: {error}");
        }
    }
}

/// Erases all copies from the profile in `dir`, even those in use, and the abandoned copies of any
/// profile. It needs neither the passphrase nor the profile's lock, and blocks while it overwrites.
///
/// # Errors
///
/// The first copy that is left, as on Windows while a program has it open. All were attempted.
// req: ATT-30
pub fn erase_opened_copies(dir: &Path) -> Result<(), FileError> {
    let recorded = erase_recorded(dir, |_| true);
    let abandoned = erase_abandoned_in(&temporary_folders());
    recorded.and(abandoned)
}

/// Erases the copies that a crash has left: those from the profile in `dir`, and all in the usual
/// temporary folders. Blocks while it overwrites.
///
/// # Errors
///
/// See [`erase_opened_copies`].
// req: ATT-30
pub fn erase_abandoned_copies(dir: Option<&Path>) -> Result<(), FileError> {
    let recorded = dir.map_or(Ok(()), |dir| erase_recorded(dir, |folder| !is_in_use(folder)));
    let abandoned = erase_abandoned_in(&temporary_folders());
    recorded.and(abandoned)
}

fn erase_recorded(dir: &Path, is_due: impl Fn(&Path) -> bool) -> Result<(), FileError> {
    let mut result = Ok(());
    for name in files::names_in(dir)? {
        if files::is_hex_between(&name, RECORD_PREFIX, "") {
            let folder = name.replacen(RECORD_PREFIX, FOLDER_PREFIX, 1);
            let record = dir.join(name);
            let erased = recorded_parent(&record).and_then(|parent| match parent {
                Some(parent) if !is_due(&parent.join(&folder)) => Ok(()),
                Some(parent) => erase(&parent.join(&folder), Some(&record)),
                None => erase_file(&record).map_err(|error| FileError::unwritable(&record, &error)),
            });
            result = result.and(erased);
        }
    }
    result
}

/// Returns `None` for a record that a crash has cut short.
fn recorded_parent(record: &Path) -> Result<Option<PathBuf>, FileError> {
    let bytes = if record.is_file() { files::read(record, RECORD_BYTES_MAX)? } else { None };
    Ok(bytes.and_then(|bytes| path_of(&bytes)).filter(|parent| parent.is_absolute()))
}

pub(crate) fn erase_abandoned_in(parents: &[PathBuf]) -> Result<(), FileError> {
    let mut result = Ok(());
    for entry in parents.iter().flat_map(fs::read_dir).flatten().flatten() {
        let (name, folder) = (entry.file_name(), entry.path());
        let starts_with = |prefix: &str| name.as_encoded_bytes().starts_with(prefix.as_bytes());
        if (starts_with(FOLDER_PREFIX) || starts_with(PRINT_PREFIX))
            && try_lock(&folder).is_some_and(|locked| locked.is_ok())
        {
            let erased = erase(&folder, None);
            result = result.and(erased);
        }
    }
    result
}

fn is_in_use(folder: &Path) -> bool {
    matches!(try_lock(folder), Some(Err(TryLockError::WouldBlock)))
}

/// Returns `None` unless this is the user's folder with a lock file. Another user's could be a pipe
/// that never opens.
fn try_lock(folder: &Path) -> Option<Result<(), TryLockError>> {
    let lock = folder.join(LOCK_FILE);
    let is_safe = is_own_folder(&folder.symlink_metadata().ok()?) && lock.is_file();
    Some(is_safe.then(|| File::open(lock))?.ok()?.try_lock())
}

/// Erases a folder, and then its record. Anyone can take the name of a folder that is gone.
fn erase(folder: &Path, record: Option<&Path>) -> Result<(), FileError> {
    if folder.symlink_metadata().is_ok_and(|found| is_own_folder(&found)) {
        erase_tree(folder)?;
    }
    record.map_or(Ok(()), |record| {
        erase_file(record).map_err(|error| FileError::unwritable(record, &error))
    })
}

/// A viewer may have added files and folders. Links are not followed.
fn erase_tree(folder: &Path) -> Result<(), FileError> {
    let checked = |path: &Path, result| {
        ignore_missing(result).map_err(|error| FileError::unwritable(path, &error))
    };
    let entries = match fs::read_dir(folder) {
        Ok(entries) => entries,
        Err(error) => return checked(folder, Err(error)),
    };
    let mut result = Ok(());
    for entry in entries.flatten() {
        let path = entry.path();
        let erased = if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            erase_tree(&path)
        } else if entry.file_name() == LOCK_FILE {
            continue;
        } else {
            checked(&path, erase_file(&path))
        };
        result = result.and(erased);
    }
    // The lock stays as long as any copy, because it marks the folder for the next attempt.
    result?;
    checked(folder, erase_file(&folder.join(LOCK_FILE)))?;
    checked(folder, fs::remove_dir(folder))
}

/// Returns the session's runtime directory, which is in memory.
fn runtime_folder() -> Option<PathBuf> {
    env::var_os("XDG_RUNTIME_DIR").map(PathBuf::from).filter(|folder| folder.is_dir())
}

fn temporary_folders() -> Vec<PathBuf> {
    runtime_folder().into_iter().chain([env::temp_dir()]).collect()
}

fn create_private_folder(path: &Path) -> io::Result<()> {
    let builder = &mut DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(builder, 0o700);
    builder.create(path)?;
    crate::access::restrict_folder(path)
}

/// True for a folder of this user, but not for a link to one.
#[cfg(unix)]
fn is_own_folder(found: &Metadata) -> bool {
    use std::os::unix::fs::MetadataExt as _;
    found.is_dir() && found.uid() == rustix::process::geteuid().as_raw()
}

/// The temporary folder is the user's own here.
#[cfg(not(unix))]
fn is_own_folder(found: &Metadata) -> bool {
    found.is_dir()
}

fn path_of(bytes: &[u8]) -> Option<PathBuf> {
    #[cfg(unix)]
    let path = Some(<std::ffi::OsStr as std::os::unix::ffi::OsStrExt>::from_bytes(bytes));
    #[cfg(not(unix))]
    let path = str::from_utf8(bytes).ok();
    path.map(PathBuf::from)
}
