//! Store errors.

use std::path::PathBuf;

use tortalk_sqlite::{OpenError, SqliteError};

/// Error from the store. Each prints as one line.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum StoreError {
    /// The file could not be opened as a profile's database.
    #[error("{}", describe_open_error(.0))]
    Open(#[from] OpenError),
    /// There is no database at this path, or it was never written to.
    #[error(
        "{}: the database of contacts and messages is missing: restore the file or a backup, or \
         continue without it with `tortalk repair`",
        path.display()
    )]
    NotThere {
        /// The file.
        path: PathBuf,
    },
    /// [`crate::Store::create`] was called on an existing database.
    #[error("{}: the database already exists", path.display())]
    AlreadyThere {
        /// The file.
        path: PathBuf,
    },
    /// The database belongs to another profile, or its first row is damaged.
    #[error(
        "{}: cannot be decrypted with this profile's key: restore this profile's own database, or \
         continue without it with `tortalk repair`",
        path.display()
    )]
    WrongKey {
        /// The file.
        path: PathBuf,
    },
    /// A row fails to decrypt or is invalid, so it was modified or moved.
    #[error("the database is damaged ({table} {row}): {REPAIR_HINT}")]
    Damaged {
        /// The table.
        table: &'static str,
        /// The row id; 0 for tables without one.
        row: i64,
    },
    /// A disk or file error.
    #[error("{}", describe_sqlite_error(.0))]
    Fault(#[from] SqliteError),
    /// A message body cannot be encoded, which is a bug in torTalk.
    #[error("a message of {0} bytes cannot be stored: please report this")]
    Unstorable(usize),
    /// A write, commit or rollback without [`crate::Store::begin`].
    #[error("no transaction is open: please report this")]
    NoTransaction,
    /// [`crate::Store::begin`] was called twice.
    #[error("a transaction is already open: please report this")]
    InTransaction,
    /// A commit after a failed write. The whole transaction was discarded.
    #[error("an earlier write failed, so nothing was saved")]
    Incomplete,
}

/// Advice appended to errors about damage.
const REPAIR_HINT: &str = "recover what is readable with `tortalk repair`, or restore a backup";

impl StoreError {
    /// Returns true if [`crate::salvage`] can help: the problem is in the file, not the disk, and
    /// the file was not written by a newer version.
    pub const fn is_damage(&self) -> bool {
        match self {
            Self::NotThere { .. } | Self::WrongKey { .. } | Self::Damaged { .. } => true,
            Self::Open(OpenError::Fault { fault, .. }) | Self::Fault(fault) => {
                matches!(fault, SqliteError::Damaged)
            }
            _ => false,
        }
    }
}

fn describe_open_error(error: &OpenError) -> String {
    match error {
        OpenError::Fault { path, fault: SqliteError::Damaged } => {
            format!("{}: {}", path.display(), describe_sqlite_error(&SqliteError::Damaged))
        }
        error => error.to_string(),
    }
}

fn describe_sqlite_error(fault: &SqliteError) -> String {
    match fault {
        SqliteError::Damaged => format!("the database is damaged: {REPAIR_HINT}"),
        fault => fault.to_string(),
    }
}

/// Converts a statement's error. Not a `From` impl, so that rusqlite stays out of the public API.
pub(crate) fn sql(error: rusqlite::Error) -> StoreError {
    StoreError::Fault(SqliteError::of(&error))
}
