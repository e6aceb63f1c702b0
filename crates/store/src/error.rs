//! What can go wrong with the store.

use std::path::PathBuf;

use tortalk_sqlite::{OpenError, StoreFault};

/// Why the store did not do what it was asked to. Each prints as one line.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum StoreError {
    /// The file could not be opened as a profile's database.
    #[error("{}", opening(.0))]
    Open(#[from] OpenError),
    /// No database at this path, or one that nothing was ever written to.
    #[error(
        "{}: the database of contacts and messages is missing: restore the file or a backup, or \
         continue without it with `tortalk repair`",
        path.display()
    )]
    NotThere {
        /// The file.
        path: PathBuf,
    },
    /// [`crate::Store::create`] on a database that is in use already.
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
    /// A row does not open, or says what cannot be: it was changed or moved.
    #[error("the database is damaged ({table} {row}): {MEND}")]
    Damaged {
        /// The table.
        table: &'static str,
        /// The row's number; 0 where rows have none.
        row: i64,
    },
    /// The disk or the file is at fault.
    #[error("{}", fault(.0))]
    Fault(#[from] StoreFault),
    /// A message body that cannot be written down: a mistake in torTalk.
    #[error("a message of {0} bytes cannot be stored: please report this")]
    Unstorable(usize),
    /// A write, commit or rollback without [`crate::Store::begin`].
    #[error("no transaction is open: please report this")]
    NoTransaction,
    /// [`crate::Store::begin`] twice.
    #[error("a transaction is already open: please report this")]
    InTransaction,
    /// A commit after a write that failed: nothing of it was kept.
    #[error("an earlier write failed, so nothing was saved")]
    Incomplete,
}

/// What helps against damage.
const MEND: &str = "recover what is readable with `tortalk repair`, or restore a backup";

impl StoreError {
    /// Whether [`crate::salvage`] can help: something is wrong with the file and not with
    /// the disk, and no newer program has written it.
    pub const fn is_damage(&self) -> bool {
        match self {
            Self::NotThere { .. } | Self::WrongKey { .. } | Self::Damaged { .. } => true,
            Self::Open(OpenError::Fault { fault, .. }) | Self::Fault(fault) => {
                matches!(fault, StoreFault::Damaged)
            }
            _ => false,
        }
    }
}

fn opening(error: &OpenError) -> String {
    match error {
        OpenError::Fault { path, fault: StoreFault::Damaged } => {
            format!("{}: {}", path.display(), fault(&StoreFault::Damaged))
        }
        error => error.to_string(),
    }
}

fn fault(fault: &StoreFault) -> String {
    match fault {
        StoreFault::Damaged => format!("the database is damaged: {MEND}"),
        fault => fault.to_string(),
    }
}

/// An error of a statement; not a `From`, so that no caller sees rusqlite.
pub(crate) fn sql(error: rusqlite::Error) -> StoreError {
    StoreError::Fault(StoreFault::of(&error))
}
