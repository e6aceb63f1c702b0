//! Consistent copies of a database that another connection has open in exclusive mode.
//!
//! SQLite's backup API needs a connection, which the exclusive lock rules out, so the files are
//! copied instead: first the database, then its write-ahead log. In WAL mode only checkpoints write
//! to the database, and they write only pages that are committed in the log. The log keeps those
//! pages until it is restarted, which changes the salt in its header. If the header is the same
//! before and after copying, replaying the copied log therefore overwrites every page that changed
//! meanwhile, exactly as after a crash. Otherwise the copy is discarded.

use std::fs::{self, File, Metadata, OpenOptions};
use std::io::{self, Read as _, Seek as _, Write as _};
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use rusqlite::{Connection, OpenFlags};

use crate::SqliteError;

/// Bytes copied between two progress reports.
const BLOCK_BYTES: usize = 1024 * 1024;
/// The length of a write-ahead log's header.
const LOG_HEADER_BYTES: u64 = 32;

/// A read-only handle to a database file that may be in use.
///
/// Closing any descriptor of a file releases the POSIX locks that the process holds on it. If this
/// process has a connection to the database, drop the handle only after closing that connection.
#[derive(Debug)]
pub struct LiveDatabase {
    path: PathBuf,
    file: File,
}

/// A failed [`LiveDatabase::copy_to`]. The caller removes the incomplete copy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CopyError {
    /// The writer restarted, created or removed the log. Another attempt can succeed.
    #[error("the database changed while it was copied")]
    Changed,
    /// Another file has taken the database's name.
    #[error("the database was replaced while it was copied")]
    Replaced,
    /// The progress callback asked to stop.
    #[error("copying was cancelled")]
    Cancelled,
    /// The original cannot be read.
    #[error("cannot read the database ({0})")]
    Read(io::ErrorKind),
    /// The copy cannot be written.
    #[error(transparent)]
    Write(SqliteError),
}

/// The state that has to stay the same during a copy.
#[derive(PartialEq, Eq)]
enum Generation {
    /// The header of the log.
    Log(Vec<u8>),
    /// The length and modification time of a database that has no log.
    Idle(u64, Option<SystemTime>),
}

impl LiveDatabase {
    /// Opens the file at `path` for reading, without taking a lock.
    ///
    /// # Errors
    ///
    /// If the file is missing or unreadable.
    pub fn open(path: &Path) -> io::Result<Self> {
        // SQLite keeps the log beside the target of a symbolic link.
        let path = fs::canonicalize(path)?;
        Ok(Self { file: File::open(&path)?, path })
    }

    /// Copies the database and its log to `target`, replacing an earlier copy. The copy holds every
    /// transaction that was committed before the call. `progress` receives the bytes copied and the
    /// total.
    ///
    /// # Errors
    ///
    /// See [`CopyError`].
    pub fn copy_to(
        &self,
        target: &Path,
        progress: &mut dyn FnMut(u64, u64) -> ControlFlow<()>,
    ) -> Result<(), CopyError> {
        let before = self.generation()?;
        let unchanged =
            || if self.generation()? == before { Ok(()) } else { Err(CopyError::Changed) };
        copy(&self.file, target, &mut |done, total| {
            if progress(done, total).is_break() { Err(CopyError::Cancelled) } else { unchanged() }
        })?;
        match self.open_log()? {
            Some(log) => copy(&log, &log_of(target), &mut |_, _| Ok(()))?,
            None => drop(create(&log_of(target))?),
        }
        unchanged()
    }

    /// Returns true if the path no longer names the file that was opened.
    pub fn is_replaced(&self) -> bool {
        match (fs::metadata(&self.path), self.file.metadata()) {
            (Ok(named), Ok(opened)) => !is_same_file(&named, &opened),
            _ => true,
        }
    }

    fn generation(&self) -> Result<Generation, CopyError> {
        let mut header = Vec::new();
        if let Some(log) = self.open_log()? {
            log.take(LOG_HEADER_BYTES).read_to_end(&mut header).map_err(unreadable)?;
        }
        if self.is_replaced() {
            return Err(CopyError::Replaced);
        }
        let opened = self.file.metadata().map_err(unreadable)?;
        Ok(if header.is_empty() {
            Generation::Idle(opened.len(), opened.modified().ok())
        } else {
            Generation::Log(header)
        })
    }

    fn open_log(&self) -> Result<Option<File>, CopyError> {
        match File::open(log_of(&self.path)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            log => log.map(Some).map_err(unreadable),
        }
    }
}

/// Merges the log of a closed database into its main file, and checks the integrity of all pages.
///
/// # Errors
///
/// [`SqliteError::Damaged`] if the check fails, or a disk error.
pub fn consolidate(path: &Path) -> Result<(), SqliteError> {
    // An absolute path cannot be mistaken for a `file:` URI.
    let path = std::path::absolute(path).map_err(|error| SqliteError::of_io(&error))?;
    let flags = OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    let connection = Connection::open_with_flags(path, flags)?;
    connection.pragma_update_and_check(None, "locking_mode", "EXCLUSIVE", |_| Ok(()))?;
    crate::open::harden(&connection)?;
    // Closing also checkpoints, but does not report a failure.
    let blocked: bool = connection
        .query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |row| row.get(0))
        .map_err(|error| SqliteError::on(&connection, &error))?;
    if blocked {
        return Err(SqliteError::Busy);
    }
    crate::check(&connection)
}

/// Copies as many bytes as `source` has at the start.
fn copy(
    mut source: &File,
    target: &Path,
    after_block: &mut dyn FnMut(u64, u64) -> Result<(), CopyError>,
) -> Result<(), CopyError> {
    let total = source.metadata().map_err(unreadable)?.len();
    source.rewind().map_err(unreadable)?;
    let (mut source, mut target) = (source.take(total), create(target)?);
    let mut block = vec![0; BLOCK_BYTES];
    loop {
        match source.read(&mut block) {
            Ok(0) => return Ok(()),
            Ok(length) => target.write_all(&block[..length]).map_err(unwritable)?,
            Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
            Err(error) => return Err(unreadable(error)),
        }
        after_block(total - source.limit(), total)?;
    }
}

fn create(path: &Path) -> Result<File, CopyError> {
    let mut options = OpenOptions::new();
    options.write(true).create(true).truncate(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.open(path).map_err(unwritable)
}

fn log_of(database: &Path) -> PathBuf {
    let mut name = database.as_os_str().to_owned();
    name.push("-wal");
    name.into()
}

#[cfg(unix)]
fn is_same_file(a: &Metadata, b: &Metadata) -> bool {
    use std::os::unix::fs::MetadataExt as _;
    (a.dev(), a.ino()) == (b.dev(), b.ino())
}

#[cfg(not(unix))]
fn is_same_file(a: &Metadata, b: &Metadata) -> bool {
    a.created().ok() == b.created().ok()
}

fn unreadable(error: io::Error) -> CopyError {
    CopyError::Read(error.kind())
}

fn unwritable(error: io::Error) -> CopyError {
    CopyError::Write(SqliteError::of_io(&error))
}
