//! Atomic, owner-only file operations.

use std::fs::{self, DirBuilder, File, OpenOptions};
use std::io::{self, Read as _, Write as _};
use std::path::{Path, PathBuf};

use tortalk_sqlite::SqliteError;
use zeroize::Zeroizing;

/// Suffix of a file that [`replace`] is writing.
pub(crate) const NEW_SUFFIX: &str = ".new";
/// Suffix of a file that a key change has staged.
pub(crate) const STAGED_SUFFIX: &str = ".rekey";

/// An error reading or writing a file. Each prints as one line.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum FileError {
    /// It cannot be read.
    #[error("{}: cannot read the file ({reason}): check its permissions", path.display())]
    Unreadable {
        /// The file.
        path: PathBuf,
        /// The OS error.
        reason: io::ErrorKind,
    },
    /// It cannot be written.
    #[error("{}: {fault}", path.display())]
    Unwritable {
        /// The file.
        path: PathBuf,
        /// The cause.
        fault: SqliteError,
    },
}

impl FileError {
    pub(crate) fn unwritable(path: &Path, error: &io::Error) -> Self {
        Self::Unwritable { path: path.to_owned(), fault: SqliteError::of_io(error) }
    }
}

/// Reads at most `limit` + 1 bytes of a file. Returns `None` if it does not exist.
pub(crate) fn read(path: &Path, limit: usize) -> Result<Option<Zeroizing<Vec<u8>>>, FileError> {
    let unreadable =
        |error: io::Error| FileError::Unreadable { path: path.to_owned(), reason: error.kind() };
    let file = match File::open(path) {
        Ok(file) => file,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(unreadable(error)),
    };
    // Allocate once, so that reallocation leaves no copy of a secret in memory.
    let mut bytes = Zeroizing::new(Vec::with_capacity(limit + 1));
    file.take(limit as u64 + 1).read_to_end(&mut bytes).map_err(unreadable)?;
    Ok(Some(bytes))
}

/// Replaces a file atomically: writes a temporary file, fsyncs it, renames it and fsyncs the
/// directory. A crash leaves either the old or the new file.
///
/// The caller holds the profile lock, so there is no concurrent writer.
pub(crate) fn replace(path: &Path, bytes: &[u8]) -> Result<(), FileError> {
    // Preserve a symlink and replace its target.
    let target = resolve(path);
    let beside = hidden_sibling(&target, NEW_SUFFIX);
    let replaced = write_new(&beside, bytes)
        .and_then(|()| fs::rename(&beside, &target))
        .and_then(|()| sync_folder_of(&target));
    replaced.map_err(|error| {
        super::secure_delete::wipe_quietly(&beside);
        FileError::unwritable(path, &error)
    })
}

/// Runs `replace`, which renames another file over `path`. Returns the replaced file, open for
/// overwriting, if there was one.
///
/// An open file can be replaced only with POSIX semantics, which FAT, some network drives and Wine
/// lack. There the file is replaced without being returned.
pub(crate) fn replace_keeping_old<E>(
    path: &Path,
    replace: impl Fn() -> Result<(), E>,
) -> Result<Option<File>, E> {
    let old = OpenOptions::new().write(true).open(path).ok();
    match replace() {
        Ok(()) => Ok(old),
        Err(_) if cfg!(windows) && old.is_some() => {
            drop(old);
            replace().map(|()| None)
        }
        Err(error) => Err(error),
    }
}

/// The number of names that an open file has.
pub(crate) fn link_count(file: &File) -> io::Result<u64> {
    #[cfg(unix)]
    return Ok(std::os::unix::fs::MetadataExt::nlink(&file.metadata()?));
    #[cfg(windows)]
    return Ok(winapi_util::file::information(file)?.number_of_links());
    #[cfg(not(any(unix, windows)))]
    file.metadata().map(|_| 0)
}

/// Creates an owner-only directory, or restricts an existing one.
pub(crate) fn private_folder(path: &Path) -> Result<Created, FileError> {
    let made = || -> io::Result<Created> {
        let mut builder = DirBuilder::new();
        #[cfg(unix)]
        std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
        if let Some(parent) = path.parent().filter(|parent| !parent.as_os_str().is_empty()) {
            builder.recursive(true).create(parent)?;
            builder.recursive(false);
        }
        match builder.create(path) {
            Ok(()) => {
                #[cfg(windows)]
                crate::access::restrict_folder(path)?;
                sync_folder_of(path)?;
                Ok(Created::Now)
            }
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists && path.is_dir() => {
                crate::access::restrict_folder(path)?;
                Ok(Created::Before)
            }
            Err(error) => Err(error),
        }
    };
    made().map_err(|error| FileError::unwritable(path, &error))
}

/// Indicates if a directory was newly created.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Created {
    Now,
    Before,
}

/// Removes an unneeded file of ours. Failure is harmless.
pub(crate) fn remove_quietly(path: &Path) {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => {
            tracing::debug!(path = %path.display(), %error, "cannot remove a file");
        }
        _ => {}
    }
}

/// The target of `path` if that exists, with all symbolic links followed; else `path`.
pub(crate) fn resolve(path: &Path) -> PathBuf {
    dunce::canonicalize(path).unwrap_or_else(|_| path.to_owned())
}

/// The names in a folder, sorted; none if it does not exist. Subfolders and names that are
/// not UTF-8 are left out, because a profile has neither in `keys/` or `notes/`.
pub(crate) fn names_in(folder: &Path) -> Result<Vec<String>, FileError> {
    let unreadable =
        |error: io::Error| FileError::Unreadable { path: folder.to_owned(), reason: error.kind() };
    let entries = match fs::read_dir(folder) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries.map_err(unreadable)?,
    };
    let mut names = Vec::new();
    for entry in entries {
        let entry = entry.map_err(unreadable)?;
        if !entry.path().is_dir() {
            names.extend(entry.file_name().into_string());
        }
    }
    names.sort();
    Ok(names)
}

/// True if `name` is `start`, lower-case hexadecimal digits and `end`.
pub(crate) fn is_hex_between(name: &str, start: &str, end: &str) -> bool {
    let id = name.strip_prefix(start).and_then(|rest| rest.strip_suffix(end)).unwrap_or_default();
    !id.is_empty() && id.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
}

pub(crate) fn with_suffix(path: &Path, end: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(end);
    name.into()
}

/// `.<name><end>` in the folder of `path`. The name is the same each time, so a leftover of
/// a crash is replaced.
pub(crate) fn hidden_sibling(path: &Path, end: &str) -> PathBuf {
    let mut name = std::ffi::OsString::from(".");
    name.push(path.file_name().unwrap_or_default());
    name.push(end);
    path.with_file_name(name)
}

/// The inverse of [`hidden_sibling`], for a file name.
pub(crate) fn unhide<'a>(name: &'a str, end: &str) -> Option<&'a str> {
    name.strip_prefix('.')?.strip_suffix(end)
}

/// The name of the file that the temporary file `name` is to replace, if it is one.
pub(crate) fn temporary_for(name: &str) -> Option<&str> {
    unhide(name, NEW_SUFFIX).or_else(|| unhide(name, STAGED_SUFFIX))
}

/// Creates an owner-only file. Fails if the name is taken.
pub(crate) fn create_private(path: &Path) -> io::Result<File> {
    let mut options = OpenOptions::new();
    options.write(true).create_new(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.open(path)
}

pub(crate) fn write_new(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut file = match create_private(path) {
        // Left by a crash. Remove it rather than open it, since it could be a symlink.
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            fs::remove_file(path)?;
            create_private(path)?
        }
        other => other?,
    };
    file.write_all(bytes)?;
    file.sync_all()
}

/// Fsyncs the parent directory, making creations, renames and removals in it durable.
///
/// # Errors
/// If the directory cannot be opened or synced.
pub fn sync_folder_of(path: &Path) -> io::Result<()> {
    // Other platforms cannot open a directory and do not need to sync it.
    if cfg!(unix) {
        let folder = path.parent().filter(|parent| !parent.as_os_str().is_empty());
        File::open(folder.unwrap_or_else(|| Path::new(".")))?.sync_all()?;
    }
    Ok(())
}
