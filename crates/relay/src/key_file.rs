//! The relay's key file, readable only by its owner.
//!
//! `layout u8 = 1 ‖ seed 32`. Anyone with the key can impersonate the relay. Losing it invalidates
//! every client's pin of this relay.

use std::fs::{self, File, OpenOptions};
use std::io::{self, ErrorKind, Read as _, Write as _};
use std::path::{Path, PathBuf};

use tortalk_keys::RelaySecret;
use tortalk_model::entropy::{self, Entropy};
use tortalk_sqlite::{DirLock, LOCK_FILE, LockError, SqliteError};
use zeroize::Zeroizing;

use crate::program::admin::CONFIG_FILE;
use crate::store::sqlite::STORE_FILE;

/// Name of the key file in a relay's directory.
pub const KEY_FILE: &str = "relay.key";

/// Temporary name for writing the key atomically.
const TEMP_FILE: &str = "relay.key.new";

const LAYOUT: u8 = 1;
const BYTES: usize = 33;

/// An error creating or reading the key.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum KeyFileError {
    /// The file does not exist.
    #[error("{}: no relay key found", path.display())]
    Missing {
        /// The file.
        path: PathBuf,
    },
    /// A key already exists.
    #[error("{}: a relay key already exists: choose another directory", path.display())]
    Exists {
        /// The file.
        path: PathBuf,
    },
    /// The file is readable by other users.
    #[error("{}: the key is readable by other users: chmod 600 it, or create a new \
             one", path.display())]
    Open {
        /// The file.
        path: PathBuf,
    },
    /// The file has an unknown format.
    #[error("{}: not a relay key that this version can read: restore the file", path.display())]
    Damaged {
        /// The file.
        path: PathBuf,
    },
    /// Another process has locked the directory.
    #[error("{0}")]
    Locked(#[from] LockError),
    /// An I/O error.
    #[error("{}: {reason}", path.display())]
    Io {
        /// The file.
        path: PathBuf,
        /// The OS error.
        reason: String,
    },
}

/// Generates a new key in `folder`, creating the directory if necessary.
///
/// An empty file left by an earlier attempt does not count as a key, unless the relay has been used
/// since.
///
/// # Errors
///
/// [`KeyFileError::Exists`] if there is a key. It is never overwritten.
pub fn create(folder: &Path, entropy: &mut dyn Entropy) -> Result<RelaySecret, KeyFileError> {
    let path = folder.join(KEY_FILE);
    let failed = |error: io::Error| io_error(&path, &error);
    make_folder(folder).map_err(failed)?;
    let is_free = || match read(folder) {
        Err(KeyFileError::Missing { .. }) => Ok(()),
        Ok(_) => Err(KeyFileError::Exists { path: path.clone() }),
        Err(error) => Err(error),
    };
    is_free()?;
    // Another process may have created one between the check and the lock.
    let _lock = DirLock::acquire(folder)?;
    is_free()?;
    let mut bytes = Zeroizing::new([0; BYTES]);
    let seed = Zeroizing::new(entropy::array::<32>(entropy));
    bytes[0] = LAYOUT;
    bytes[1..].copy_from_slice(&seed[..]);
    write_atomically(folder, KEY_FILE, &bytes[..]).map_err(failed)?;
    Ok(RelaySecret::from_seed(*seed))
}

/// Returns true if no relay has used `folder`, so that a new key replaces none that clients know.
pub(crate) fn is_unused(folder: &Path) -> bool {
    let harmless = [CONFIG_FILE, KEY_FILE, TEMP_FILE, LOCK_FILE, "lost+found"];
    match fs::read_dir(folder) {
        Ok(mut entries) => entries.all(|entry| {
            entry.is_ok_and(|entry| harmless.iter().any(|name| entry.file_name() == *name))
        }),
        Err(error) => error.kind() == ErrorKind::NotFound,
    }
}

/// Durably creates or replaces a file that only its owner can read.
pub(crate) fn write_atomically(folder: &Path, name: &str, bytes: &[u8]) -> io::Result<()> {
    let beside = folder.join(format!("{name}.new"));
    // A leftover from an earlier attempt may have other permissions. Usually there is none.
    let _gone = fs::remove_file(&beside);
    let written = write(&beside, bytes).and_then(|()| fs::rename(&beside, folder.join(name)));
    if written.is_err() {
        // The file may not even have been created.
        let _gone = fs::remove_file(&beside);
    }
    written?;
    if cfg!(unix) {
        // A rename is durable only after its directory is fsynced.
        File::open(folder)?.sync_all()?;
    }
    Ok(())
}

fn write(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut options = OpenOptions::new();
    options.write(true).create(true).truncate(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let mut file = options.open(path)?;
    file.write_all(bytes)?;
    file.sync_all()
}

fn io_error(path: &Path, error: &io::Error) -> KeyFileError {
    let reason = match SqliteError::of_io(error) {
        fault @ (SqliteError::Full | SqliteError::ReadOnly) => fault.to_string(),
        _ => error.to_string(),
    };
    KeyFileError::Io { path: path.to_owned(), reason }
}

/// Reads the key in `folder`.
///
/// # Errors
///
/// [`KeyFileError`] if it is missing, damaged or readable by others.
pub fn read(folder: &Path) -> Result<RelaySecret, KeyFileError> {
    let path = folder.join(KEY_FILE);
    let failed = |error: io::Error| match error.kind() {
        ErrorKind::NotFound => KeyFileError::Missing { path: path.clone() },
        _ => io_error(&path, &error),
    };
    let file = File::open(&path).map_err(failed)?;
    let metadata = file.metadata().map_err(failed)?;
    if is_open_to_others(&metadata) {
        return Err(KeyFileError::Open { path });
    }
    let mut bytes = Zeroizing::new(Vec::with_capacity(BYTES + 1));
    file.take(BYTES as u64 + 1).read_to_end(&mut bytes).map_err(failed)?;
    match bytes.split_first() {
        Some((&LAYOUT, seed)) if seed.len() == 32 => {
            let seed = Zeroizing::new(<[u8; 32]>::try_from(seed).expect("32 bytes"));
            Ok(RelaySecret::from_seed(*seed))
        }
        // The remains of a key that was never used, after a full disk or a crash.
        _ if bytes.iter().all(|byte| *byte == 0) && !folder.join(STORE_FILE).exists() => {
            Err(KeyFileError::Missing { path })
        }
        _ => Err(KeyFileError::Damaged { path }),
    }
}

pub(crate) fn make_folder(folder: &Path) -> io::Result<()> {
    let mut builder = fs::DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.create(folder)
}

#[cfg(unix)]
fn is_open_to_others(metadata: &fs::Metadata) -> bool {
    use std::os::unix::fs::PermissionsExt as _;
    metadata.permissions().mode() & 0o077 != 0
}

#[cfg(not(unix))]
fn is_open_to_others(_: &fs::Metadata) -> bool {
    false
}

#[cfg(test)]
mod tests {
    use tortalk_testkit::Seeded;

    use super::*;

    #[test]
    fn a_key_is_made_once_and_read_again() {
        let folder = tempfile::tempdir().expect("a folder");
        let place = folder.path().join("relay");
        let made = create(&place, &mut Seeded::new(1)).expect("an empty folder");
        assert_eq!(read(&place).expect("the file that was made").seed(), made.seed());
        let path = place.join(KEY_FILE);
        assert_eq!(
            create(&place, &mut Seeded::new(2)).map(|_| ()),
            Err(KeyFileError::Exists { path })
        );
        assert_eq!(read(&place).expect("still the first one").seed(), made.seed());
    }

    #[cfg(unix)]
    #[test]
    fn a_key_that_others_may_read_is_refused() {
        use std::os::unix::fs::PermissionsExt as _;
        let folder = tempfile::tempdir().expect("a folder");
        create(folder.path(), &mut Seeded::new(1)).expect("an empty folder");
        let path = folder.path().join(KEY_FILE);
        let mode = fs::metadata(&path).expect("the file").permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
        fs::set_permissions(&path, fs::Permissions::from_mode(0o640)).expect("our own file");
        assert_eq!(read(folder.path()).map(|_| ()), Err(KeyFileError::Open { path }));
    }

    #[test]
    fn missing_and_damaged_files_are_distinguished() {
        let folder = tempfile::tempdir().expect("a folder");
        let path = folder.path().join(KEY_FILE);
        let missing = KeyFileError::Missing { path: path.clone() };
        assert_eq!(read(folder.path()).map(|_| ()), Err(missing));
        for bytes in [&[1; 32][..], &[1; 34], &[2; 33]] {
            create(folder.path(), &mut Seeded::new(1)).expect("no file yet");
            fs::write(&path, bytes).expect("our own file");
            let damaged = KeyFileError::Damaged { path: path.clone() };
            assert_eq!(read(folder.path()).map(|_| ()), Err(damaged), "{} bytes", bytes.len());
            fs::remove_file(&path).expect("our own file");
        }
    }

    #[test]
    fn an_empty_file_is_a_key_only_where_the_relay_was_in_use() {
        for bytes in [&[][..], &[0; 33]] {
            let folder = tempfile::tempdir().expect("a folder");
            let path = folder.path().join(KEY_FILE);
            // As left by a full disk or a power failure.
            write(&path, bytes).expect("our own folder");
            fs::write(folder.path().join(TEMP_FILE), [7; 99]).expect("our own folder");
            let missing = KeyFileError::Missing { path: path.clone() };
            assert_eq!(read(folder.path()).map(|_| ()), Err(missing));
            let made = create(folder.path(), &mut Seeded::new(1)).expect("nobody has used it");
            assert_eq!(read(folder.path()).expect("whole").seed(), made.seed());
            assert!(!folder.path().join(TEMP_FILE).exists());

            fs::write(folder.path().join(STORE_FILE), []).expect("our own folder");
            write(&path, bytes).expect("our own file");
            let damaged = Err(KeyFileError::Damaged { path: path.clone() });
            assert_eq!(read(folder.path()).map(|_| ()), damaged);
            assert_eq!(create(folder.path(), &mut Seeded::new(2)).map(|_| ()), damaged);
        }
    }
}
