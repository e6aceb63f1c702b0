//! Classification of storage errors.

use std::fs::{self, File};
use std::io::Write as _;
use std::path::Path;

use rusqlite::{Connection, Error, ErrorCode, ffi};

/// A storage error. Each prints as one line that says what to do.
///
/// [`SqliteError::of`] is total: anything not caused by the disk or the file is
/// [`SqliteError::Internal`], a bug in torTalk.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, thiserror::Error)]
#[non_exhaustive]
pub enum SqliteError {
    /// The disk is full. Committed data is intact.
    #[error("the disk is full: free some space and try again")]
    Full,
    /// The file system is read-only, or the file belongs to someone else.
    #[error("the disk or file is read-only: make it writable and try again")]
    ReadOnly,
    /// The file is not a database, or is corrupt.
    #[error("the database is damaged: move the file away, or restore it from a backup")]
    Damaged,
    /// Another process holds the database.
    #[error("the database is in use by another program: close it and try again")]
    Busy,
    /// The disk reported an I/O error.
    #[error("the disk reported an error: check the system log and back up the folder")]
    Io,
    /// A bug in torTalk: the statement is wrong, not the store.
    #[error("internal error: please report it, with the steps that led to it")]
    Internal,
}

impl SqliteError {
    /// Classifies a `rusqlite` error.
    ///
    /// A value with a type or range that the `STRICT` schema and torTalk could not have written
    /// counts as damage. So does a statement that does not fit the file's tables, since every
    /// statement fits the tables that torTalk creates. A constraint violation is the caller's bug
    /// and gives [`SqliteError::Internal`].
    pub fn of(error: &Error) -> Self {
        match error {
            Error::SqliteFailure(failure, Some(text))
                if failure.code == ErrorCode::Unknown && text.starts_with("no such ") =>
            {
                Self::Damaged
            }
            Error::SqliteFailure(failure, _) => Self::of_failure(failure),
            Error::SqlInputError { .. }
            | Error::FromSqlConversionFailure(..)
            | Error::IntegralValueOutOfRange(..)
            | Error::InvalidColumnType(..)
            | Error::Utf8Error(..) => Self::Damaged,
            _ => Self::Internal,
        }
    }

    /// Like [`SqliteError::of`], but probes the disk after an I/O error. SQLite reports an
    /// exhausted quota as a generic I/O error, while to the user it is a full disk.
    pub fn on(connection: &Connection, error: &Error) -> Self {
        let fault = Self::of(error);
        connection.path().map_or(fault, |path| fault.refine_by_probing_disk(Path::new(path)))
    }

    pub(crate) fn refine_by_probing_disk(self, database: &Path) -> Self {
        match self {
            Self::Io if !has_room(database) => Self::Full,
            fault => fault,
        }
    }

    /// Classifies a file system error.
    pub fn of_io(error: &std::io::Error) -> Self {
        use std::io::ErrorKind;
        match error.kind() {
            ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge => {
                Self::Full
            }
            ErrorKind::ReadOnlyFilesystem | ErrorKind::PermissionDenied => Self::ReadOnly,
            ErrorKind::WouldBlock | ErrorKind::ResourceBusy => Self::Busy,
            _ => Self::Io,
        }
    }

    fn of_failure(failure: &ffi::Error) -> Self {
        match failure.extended_code {
            // A full disk shows first when the shared-memory file grows.
            ffi::SQLITE_IOERR_SHMSIZE => return Self::Full,
            ffi::SQLITE_IOERR_SHORT_READ | ffi::SQLITE_IOERR_CORRUPTFS | ffi::SQLITE_IOERR_DATA => {
                return Self::Damaged;
            }
            ffi::SQLITE_IOERR_NOMEM => return Self::Internal,
            // The file was moved or removed while it was open.
            ffi::SQLITE_READONLY_DBMOVED => return Self::Io,
            _ => {}
        }
        match failure.code {
            ErrorCode::DiskFull => Self::Full,
            ErrorCode::ReadOnly | ErrorCode::PermissionDenied => Self::ReadOnly,
            ErrorCode::DatabaseCorrupt | ErrorCode::NotADatabase => Self::Damaged,
            ErrorCode::DatabaseBusy
            | ErrorCode::DatabaseLocked
            | ErrorCode::FileLockingProtocolFailed => Self::Busy,
            ErrorCode::SystemIoFailure | ErrorCode::CannotOpen | ErrorCode::NoLargeFileSupport => {
                Self::Io
            }
            _ => Self::Internal,
        }
    }
}

/// Returns true if the disk has room for a small transaction.
fn has_room(database: &Path) -> bool {
    const BYTES: usize = 64 * 1024;
    let mut name = database.as_os_str().to_owned();
    name.push(format!(".room-{}", std::process::id()));
    // An existing file is not ours, so it is neither overwritten nor removed.
    let written = File::create_new(&name).and_then(|mut file| {
        let written = file.write_all(&[0; BYTES]).and_then(|()| file.sync_data());
        drop(file);
        let _gone = fs::remove_file(&name);
        written
    });
    !written.is_err_and(|error| SqliteError::of_io(&error) == SqliteError::Full)
}

impl From<&Error> for SqliteError {
    fn from(error: &Error) -> Self {
        Self::of(error)
    }
}

impl From<Error> for SqliteError {
    fn from(error: Error) -> Self {
        Self::of(&error)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failure(code: i32) -> SqliteError {
        SqliteError::of(&Error::SqliteFailure(ffi::Error::new(code), None))
    }

    #[test]
    fn sqlite_codes_are_classified() {
        for (code, fault) in [
            (ffi::SQLITE_FULL, SqliteError::Full),
            (ffi::SQLITE_IOERR_SHMSIZE, SqliteError::Full),
            (ffi::SQLITE_READONLY, SqliteError::ReadOnly),
            (ffi::SQLITE_READONLY_DIRECTORY, SqliteError::ReadOnly),
            (ffi::SQLITE_READONLY_DBMOVED, SqliteError::Io),
            (ffi::SQLITE_CORRUPT, SqliteError::Damaged),
            (ffi::SQLITE_CORRUPT_INDEX, SqliteError::Damaged),
            (ffi::SQLITE_NOTADB, SqliteError::Damaged),
            (ffi::SQLITE_IOERR_SHORT_READ, SqliteError::Damaged),
            (ffi::SQLITE_BUSY, SqliteError::Busy),
            (ffi::SQLITE_BUSY_SNAPSHOT, SqliteError::Busy),
            (ffi::SQLITE_LOCKED, SqliteError::Busy),
            (ffi::SQLITE_IOERR_FSYNC, SqliteError::Io),
            (ffi::SQLITE_CANTOPEN, SqliteError::Io),
            (ffi::SQLITE_CONSTRAINT_UNIQUE, SqliteError::Internal),
            (ffi::SQLITE_NOMEM, SqliteError::Internal),
        ] {
            assert_eq!(failure(code), fault, "code {code}");
        }
    }

    #[test]
    fn every_error_is_one_line() {
        for fault in [
            SqliteError::Full,
            SqliteError::ReadOnly,
            SqliteError::Damaged,
            SqliteError::Busy,
            SqliteError::Io,
            SqliteError::Internal,
        ] {
            let line = fault.to_string();
            assert!(!line.contains('\n') && line.contains(": "), "{line}");
        }
    }
}
