//! torTalk's SQLite setup: pragmas, migrations, a directory lock and actionable errors.
//!
//! Every torTalk guarantee ("stored", "accepted", "delivered") rests on a commit that this crate's
//! settings make durable: WAL with `synchronous=FULL`. The crate defines no tables; the caller
//! supplies a [`Schema`] and gets a [`rusqlite::Connection`].
//!
//! - [`open`]: creates or opens a file, rejects foreign, newer and damaged ones, and migrates older
//!   ones
//! - [`Schema`], [`Migration`]: numbered SQL files, each applied in its own transaction
//! - [`SqliteError`]: classification of any [`rusqlite::Error`], with a one-line message that says
//!   what to do
//! - [`DamagedDb`]: salvage of the readable parts of a damaged database
//! - [`LiveDatabase`]: consistent copies of a database that is in use
//! - [`DirLock`]: one process per profile; released by the kernel
//!
//! By convention tables are `STRICT`, so a value of the wrong type is an error on write and
//! indicates damage on read.
//!
//! This crate never deletes or modifies a damaged database, never inspects a row and never logs.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod compat;
mod error;
mod lock;
mod open;
mod salvage;
mod schema;
mod snapshot;

pub use error::SqliteError;
pub use lock::{DirLock, LOCK_FILE, LockError};
pub use open::{BUSY_TIMEOUT, OpenError, check, open, open_converting};
pub use salvage::DamagedDb;
pub use schema::{Erasure, Migration, Schema};
pub use snapshot::{CopyError, LiveDatabase, consolidate};

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::{StoreFault, Wreck};
