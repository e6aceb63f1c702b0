//! Opening a database file.

use std::fs::{self, File, OpenOptions};
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use rusqlite::config::DbConfig;
use rusqlite::{Connection, OpenFlags, TransactionBehavior};

use crate::schema::Sharing;
use crate::{Erasure, Migration, Schema, SqliteError};

/// False in a browser, where files exist only inside SQLite's virtual file system.
const HAS_FILE_SYSTEM: bool = cfg!(not(all(target_family = "wasm", target_os = "unknown")));
/// Timeout for a statement waiting on another process's lock.
pub const BUSY_TIMEOUT: Duration = Duration::from_secs(5);
/// WAL size in pages that triggers a checkpoint (4 MiB).
const CHECKPOINT_PAGES: i64 = 1_000;
/// At a checkpoint the WAL is reused from the start, and truncated only if one transaction grew it
/// beyond this size. Closing removes it. (Preallocating it with zeros was measured and gains
/// nothing.)
const WAL_SIZE_LIMIT: i64 = 64 * 1024 * 1024;
/// Files of up to this many pages (32 MiB, some tens of milliseconds) are fully checked on open. In
/// larger ones only the start of each table is checked.
const CHECKED_PAGES_MAX: i64 = 8_192;
/// Size of the page cache. With a million messages it holds the interior pages of all B-trees, so a
/// lookup reads only its leaf pages.
const CACHE_KIB: i64 = 16 * 1024;
/// The minimum SQLite page size.
const PAGE_BYTES_MIN: u64 = 512;
/// Capacity of the prepared statement cache. It exceeds the number of statements in any of our
/// binaries, since an evicted one would be recompiled on each use.
const STATEMENT_CACHE_CAPACITY: usize = 256;

/// Error from opening a database. Nothing was changed, except that migrations before a failed one
/// stay applied.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum OpenError {
    /// The database was written by a newer version.
    #[error(
        "the {what} was written by a newer torTalk (schema {found}; this version supports \
         {known}): update torTalk"
    )]
    Newer {
        /// The database's name in messages.
        what: &'static str,
        /// The schema version in the file.
        found: u32,
        /// The newest schema version supported.
        known: u32,
    },
    /// The file belongs to another application, or is a different kind of torTalk database.
    #[error("{}: not a {what} database: choose another path", path.display())]
    Foreign {
        /// The file.
        path: PathBuf,
        /// The database's name in messages.
        what: &'static str,
    },
    /// A storage error.
    #[error("{}: {fault}", path.display())]
    Fault {
        /// The file.
        path: PathBuf,
        /// The underlying error.
        fault: SqliteError,
    },
    /// A migration failed, which is a bug in torTalk. The file stays at the previous version.
    #[error("{}: migration {number} failed ({reason}): please report this", path.display())]
    Migration {
        /// The file.
        path: PathBuf,
        /// The migration's number.
        number: u32,
        /// SQLite's error message.
        reason: String,
    },
}

/// Opens the database at `path`, creating it if needed, and applies the pending migrations.
///
/// New and existing files are made readable only by their owner, regardless of the umask. Commits
/// on the connection are durable when they return.
///
/// # Errors
///
/// See [`OpenError`]. The file is identified as ours before any byte of it is changed.
pub fn open(path: &Path, schema: &Schema) -> Result<Connection, OpenError> {
    open_converting(path, schema, |_, _| Ok(()))
}

/// Like [`open`], for a schema with a migration that SQL alone cannot do. `convert` is called with
/// the number of each pending migration before that is applied. It manages its own transactions,
/// and is called again after a crash, so it must be able to resume.
///
/// # Errors
///
/// Those of [`open`] and of `convert`.
pub fn open_converting<E: From<OpenError>>(
    path: &Path,
    schema: &Schema,
    mut convert: impl FnMut(&Connection, u32) -> Result<(), E>,
) -> Result<Connection, E> {
    let refined = |error| match error {
        OpenError::Fault { path, fault } => {
            OpenError::Fault { fault: fault.refine_by_probing_disk(&path), path }
        }
        error => error,
    };
    let (mut connection, found) = open_file(path, schema).map_err(refined)?;
    for migration in schema.migrations.iter().filter(|migration| migration.number > found) {
        let failed = |error| refined(migration_error(path, migration, &error));
        // Rebuilding a table drops the old one, which must not cascade. Foreign keys are checked
        // before each commit instead.
        connection.pragma_update(None, "foreign_keys", false).map_err(failed)?;
        convert(&connection, migration.number)?;
        apply(&mut connection, schema, migration).map_err(failed)?;
    }
    connection.pragma_update(None, "foreign_keys", true).map_err(|error| OpenError::Fault {
        path: path.to_owned(),
        fault: at_open(SqliteError::of(&error)),
    })?;
    Ok(connection)
}

/// Returns the configured connection and the file's schema version.
fn open_file(path: &Path, schema: &Schema) -> Result<(Connection, u32), OpenError> {
    let fault =
        |fault: SqliteError| OpenError::Fault { path: path.to_owned(), fault: at_open(fault) };
    let sql = |error: rusqlite::Error| fault(SqliteError::of(&error));

    // An absolute path cannot be mistaken for a `file:` URI.
    let absolute = if HAS_FILE_SYSTEM { std::path::absolute(path) } else { Ok(path.to_owned()) };
    let path = &absolute.map_err(|error| fault(SqliteError::of_io(&error)))?;
    if HAS_FILE_SYSTEM {
        prepare_file(path).map_err(fault)?;
    }
    let flags = OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    let connection = Connection::open_with_flags(path, flags).map_err(sql)?;
    // SQLite silently falls back to read-only mode.
    if connection.is_readonly("main").map_err(sql)? {
        return Err(fault(SqliteError::ReadOnly));
    }

    if schema.sharing == Sharing::Exclusive {
        // Must precede the first read, which would create the shared memory.
        let mode = Some("EXCLUSIVE");
        connection.pragma_update_and_check(None, "locking_mode", mode, |_| Ok(())).map_err(sql)?;
    }
    harden(&connection).map_err(sql)?;
    let found = recognise(&connection, path, schema)?;
    if HAS_FILE_SYSTEM {
        restrict_existing(path).map_err(|error| fault(SqliteError::of_io(&error)))?;
    }
    configure(&connection, schema.erasure).map_err(sql)?;
    check_cheaply(&connection).map_err(fault)?;
    Ok((connection, found))
}

/// Checks the integrity of the whole database. Takes about a second per gigabyte.
///
/// # Errors
///
/// [`SqliteError::Damaged`] if the check fails.
pub fn check(connection: &Connection) -> Result<(), SqliteError> {
    let verdict: String = connection
        .query_row("PRAGMA quick_check(1)", [], |row| row.get(0))
        .map_err(|error| SqliteError::of(&error))?;
    if verdict == "ok" { Ok(()) } else { Err(SqliteError::Damaged) }
}

/// Creates an empty file, or checks that the existing one could be a database.
fn prepare_file(path: &Path) -> Result<(), SqliteError> {
    let io = |error: io::Error| SqliteError::of_io(&error);
    let mut options = OpenOptions::new();
    options.write(true).create_new(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    match options.open(path) {
        Ok(file) => {
            // The umask may also have removed the owner's permissions.
            let metadata = file.metadata().map_err(io)?;
            restrict_mode(&metadata, |mode| file.set_permissions(mode)).map_err(io)?;
            file.sync_all().and_then(|()| sync_dir(path)).map_err(io)
        }
        // Do not open it here: closing a second descriptor would drop the locks that SQLite holds
        // on the file in this process.
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            let metadata = fs::metadata(path).map_err(io)?;
            // SQLite would treat a partial header as an empty file and overwrite it.
            if metadata.len() > 0 && metadata.len() < PAGE_BYTES_MIN {
                return Err(SqliteError::Damaged);
            }
            Ok(())
        }
        Err(error) => Err(io(error)),
    }
}

/// Removes group and other permissions from a database known to be ours, and from its auxiliary
/// files.
fn restrict_existing(path: &Path) -> io::Result<()> {
    for suffix in ["", "-wal", "-shm"] {
        let mut name = path.as_os_str().to_owned();
        name.push(suffix);
        match fs::metadata(&name) {
            Ok(metadata) => restrict_mode(&metadata, |mode| fs::set_permissions(&name, mode))?,
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => return Err(error),
        }
    }
    Ok(())
}

#[cfg(unix)]
fn restrict_mode(
    metadata: &fs::Metadata,
    set: impl FnOnce(fs::Permissions) -> io::Result<()>,
) -> io::Result<()> {
    use std::os::unix::fs::PermissionsExt as _;
    if metadata.permissions().mode() & 0o777 == 0o600 {
        return Ok(());
    }
    set(fs::Permissions::from_mode(0o600))
}

#[cfg(not(unix))]
fn restrict_mode(
    _: &fs::Metadata,
    _: impl FnOnce(fs::Permissions) -> io::Result<()>,
) -> io::Result<()> {
    Ok(())
}

/// Fsyncs the parent directory, which makes a new file name durable.
fn sync_dir(path: &Path) -> io::Result<()> {
    match path.parent() {
        Some(dir) if cfg!(unix) => File::open(dir)?.sync_all(),
        _ => Ok(()),
    }
}

/// Hardens the connection against untrusted files. Does not modify the file.
pub(crate) fn harden(connection: &Connection) -> rusqlite::Result<()> {
    connection.busy_timeout(BUSY_TIMEOUT)?;
    for (setting, on) in [
        (DbConfig::SQLITE_DBCONFIG_DEFENSIVE, true),
        (DbConfig::SQLITE_DBCONFIG_TRUSTED_SCHEMA, false),
        // Make a misspelt double-quoted column an error instead of a string.
        (DbConfig::SQLITE_DBCONFIG_DQS_DML, false),
        (DbConfig::SQLITE_DBCONFIG_DQS_DDL, false),
        // Otherwise a statement whose parameters could affect the choice of index is recompiled on
        // each use.
        (DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true),
    ] {
        connection.set_db_config(setting, on)?;
    }
    connection.pragma_update(None, "cell_size_check", true)?;
    // With mmap, a failed read raises a signal instead of returning an error.
    connection.pragma_update_and_check(None, "mmap_size", 0, |_| Ok(())).or_else(no_rows)?;
    connection.set_prepared_statement_cache_capacity(STATEMENT_CACHE_CAPACITY);
    Ok(())
}

/// Maps an internal error during opening to damage. The steps are the same for every file, so a
/// failure not caused by the disk or another process is the file's.
const fn at_open(fault: SqliteError) -> SqliteError {
    match fault {
        SqliteError::Internal => SqliteError::Damaged,
        fault => fault,
    }
}

/// Checks that the file is ours and returns its schema version. Read-only.
fn recognise(connection: &Connection, path: &Path, schema: &Schema) -> Result<u32, OpenError> {
    let fault =
        |fault: SqliteError| OpenError::Fault { path: path.to_owned(), fault: at_open(fault) };
    let number = |sql: &str| -> Result<i64, OpenError> {
        connection.query_row(sql, [], |row| row.get(0)).map_err(|error| fault((&error).into()))
    };
    let objects = number("SELECT count(*) FROM sqlite_schema")?;
    let mark = number("PRAGMA application_id")?;
    let version = number("PRAGMA user_version")?;
    let empty = objects == 0 && mark == 0 && version == 0;
    if !empty && mark != i64::from(schema.application_id) {
        return Err(OpenError::Foreign { path: path.to_owned(), what: schema.what });
    }
    let found = u32::try_from(version).map_err(|_| fault(SqliteError::Damaged))?;
    if found > schema.version() {
        return Err(OpenError::Newer { what: schema.what, found, known: schema.version() });
    }
    Ok(found)
}

/// Sets the pragmas for durability and erasure.
fn configure(connection: &Connection, erasure: Erasure) -> rusqlite::Result<()> {
    // A browser stores all changed pages in one transaction, so a log would only double the writes.
    let wanted = if HAS_FILE_SYSTEM { "wal" } else { "memory" };
    let mode: String =
        connection.pragma_update_and_check(None, "journal_mode", wanted, |row| row.get(0))?;
    if mode != wanted {
        // The file system does not support shared memory between processes.
        return Err(rusqlite::Error::SqliteFailure(
            rusqlite::ffi::Error::new(rusqlite::ffi::SQLITE_CANTOPEN),
            None,
        ));
    }
    connection.pragma_update(None, "synchronous", "FULL")?;
    // These two matter only on macOS, where plain fsync does not reach the disk.
    connection.pragma_update(None, "fullfsync", true)?;
    connection.pragma_update(None, "checkpoint_fullfsync", true)?;
    // Sorts must never spill rows to a file.
    connection.pragma_update(None, "temp_store", "MEMORY")?;
    let erase = match erasure {
        Erasure::Pages => "ON",
        Erasure::Cells => "FAST",
    };
    connection.pragma_update(None, "cache_size", -CACHE_KIB)?;
    for (pragma, value) in [
        ("secure_delete", erase.to_owned()),
        ("wal_autocheckpoint", CHECKPOINT_PAGES.to_string()),
        ("journal_size_limit", WAL_SIZE_LIMIT.to_string()),
    ] {
        connection.pragma_update_and_check(None, pragma, value, |_| Ok(()))?;
    }
    Ok(())
}

fn check_cheaply(connection: &Connection) -> Result<(), SqliteError> {
    let sql = |error: rusqlite::Error| SqliteError::of(&error);
    let pages: i64 =
        connection.query_row("PRAGMA page_count", [], |row| row.get(0)).map_err(sql)?;
    if pages <= CHECKED_PAGES_MAX {
        return check(connection);
    }
    let mut names = connection
        .prepare("SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage > 0")
        .map_err(sql)?;
    let names = names
        .query_map([], |row| row.get::<_, String>(0))
        .and_then(Iterator::collect::<rusqlite::Result<Vec<_>>>)
        .map_err(sql)?;
    for name in names {
        let quoted = name.replace('"', "\"\"");
        // Bypass indexes, which SQLite would read instead of the table.
        let first = format!("SELECT 1 FROM \"{quoted}\" NOT INDEXED LIMIT 1");
        connection.prepare(&first).and_then(|mut first| first.exists([])).map_err(sql)?;
    }
    Ok(())
}

fn migration_error(path: &Path, migration: &Migration, error: &rusqlite::Error) -> OpenError {
    match SqliteError::of(error) {
        // The file has just passed its check, so treat a migration that does not fit it as a bug.
        SqliteError::Internal | SqliteError::Damaged => OpenError::Migration {
            path: path.to_owned(),
            number: migration.number,
            reason: one_line(error),
        },
        fault => OpenError::Fault { path: path.to_owned(), fault },
    }
}

fn apply(
    connection: &mut Connection,
    schema: &Schema,
    migration: &Migration,
) -> rusqlite::Result<()> {
    let transaction = connection.transaction_with_behavior(TransactionBehavior::Immediate)?;
    // Another process may have applied it already.
    let version: i64 = transaction.query_row("PRAGMA user_version", [], |row| row.get(0))?;
    if version >= i64::from(migration.number) {
        return transaction.rollback();
    }
    transaction.execute_batch(migration.sql)?;
    if transaction.is_autocommit() {
        return Err(rusqlite::Error::InvalidQuery); // it ended its own transaction
    }
    if schema.checks_references && transaction.prepare("PRAGMA foreign_key_check")?.exists([])? {
        return Err(rusqlite::Error::SqliteFailure(
            rusqlite::ffi::Error::new(rusqlite::ffi::SQLITE_CONSTRAINT_FOREIGNKEY),
            Some("a reference to a missing row".to_owned()),
        ));
    }
    transaction.pragma_update(None, "application_id", schema.application_id)?;
    transaction.pragma_update(None, "user_version", migration.number)?;
    transaction.commit()
}

fn one_line(error: &rusqlite::Error) -> String {
    match error {
        // Its `Display` repeats the whole SQL.
        rusqlite::Error::SqlInputError { msg, .. } => msg.clone(),
        error => error.to_string().replace(['\n', '\r'], " "),
    }
}

/// Ignores a missing result row. Some pragmas return one only if the build supports them.
fn no_rows(error: rusqlite::Error) -> rusqlite::Result<()> {
    match error {
        rusqlite::Error::QueryReturnedNoRows => Ok(()),
        error => Err(error),
    }
}
