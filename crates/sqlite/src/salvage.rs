//! Salvage of the readable parts of a damaged database, which is never modified.

use std::fs;
use std::io::{ErrorKind, Read as _, Seek as _, SeekFrom, Write as _};
use std::path::{Path, PathBuf};

use rusqlite::types::Value;
use rusqlite::{Connection, ErrorCode, OpenFlags, Row, Statement, params_from_iter};

use crate::open::{OpenError, open};
use crate::{Schema, SqliteError};

/// A table is abandoned after this many row ids without a readable row. A damaged leaf page hides
/// about a hundred rows, and an interior page some ten thousand.
const GAP_MAX: i64 = 1_000_000;
/// The skip size grows with the gap, so up to 1/N of a long gap's length may be lost after it.
const GAP_STEPS: i64 = 32;
/// The magic string at the start of every SQLite file.
const MAGIC: &[u8; 16] = b"SQLite format 3\0";
/// Header offsets of the page size, the change counter, the schema version, and the change counter
/// for which the page count is valid.
const PAGE_SIZE_AT: usize = 16;
const CHANGES_AT: usize = 24;
const VERSION_AT: usize = 60;
const VALID_FOR_AT: usize = 92;
const HEADER_BYTES: usize = 100;

/// A damaged database.
#[derive(Debug)]
pub struct DamagedDb {
    connection: Connection,
    version: u32,
    /// A copy with a rebuilt header and schema, if the original's are lost.
    copy: Option<Scratch>,
}

impl DamagedDb {
    /// Opens the damaged database at `path`. `scratch` is a non-existent path on a disk with room
    /// for a copy; that file is removed on drop.
    ///
    /// # Errors
    ///
    /// [`OpenError::Newer`] if the database is from a newer version, [`OpenError::Fault`] if
    /// nothing can be read.
    pub fn open(path: &Path, schema: &Schema, scratch: &Path) -> Result<Self, OpenError> {
        let fault = |fault| OpenError::Fault { path: path.to_owned(), fault };
        if let Ok((connection, version)) = open_read_only(path) {
            if version > schema.version() {
                return Err(OpenError::Newer {
                    what: schema.what,
                    found: version,
                    known: schema.version(),
                });
            }
            if version > 0 && has_tables(&connection, &schema.up_to(version), scratch)? {
                return Ok(Self { connection, version, copy: None });
            }
        }
        let version = version_in_header(path).filter(|version| *version <= schema.version());
        let version = version.unwrap_or_else(|| schema.version());
        let copy = Scratch(scratch.to_owned());
        rebuild_header(path, &copy.0, &schema.up_to(version))?;
        let (connection, _) = open_read_only(&copy.0).map_err(|_| fault(SqliteError::Damaged))?;
        Ok(Self { connection, version, copy: Some(copy) })
    }

    /// Returns the schema version, as far as it can be determined.
    pub const fn version(&self) -> u32 {
        self.version
    }

    /// Returns true if the whole file passes the integrity check.
    pub fn is_sound(&self) -> bool {
        let verdict = "PRAGMA integrity_check(1)";
        let verdict = self.connection.query_row(verdict, [], |row| row.get::<_, String>(0));
        self.copy.is_none() && verdict.is_ok_and(|verdict| verdict == "ok")
    }

    /// Runs a query for a single number. Returns `None` if it hits damage.
    pub fn number(&self, query: &str) -> Option<i64> {
        self.connection.query_row(query, [], |row| row.get(0)).ok()
    }

    /// Copies every readable row into an empty database of the same schema. Rows that violate a
    /// constraint other than a foreign key are skipped.
    ///
    /// # Errors
    ///
    /// If the target database cannot be written.
    pub fn copy_into(&self, fresh: &Connection) -> Result<(), SqliteError> {
        fresh.pragma_update(None, "foreign_keys", false)?;
        fresh.execute_batch("BEGIN IMMEDIATE")?;
        let copied = tables(fresh)?.iter().try_for_each(|table| self.copy_table(table, fresh));
        if copied.is_ok() {
            fresh.execute_batch("COMMIT")?;
        }
        copied
    }

    fn copy_table(&self, table: &Table, fresh: &Connection) -> Result<(), SqliteError> {
        let columns = table.columns.join(", ");
        let places = vec!["?"; table.columns.len()].join(", ");
        let name = &table.name;
        let mut insert = fresh
            .prepare(&format!("INSERT OR IGNORE INTO {name} ({columns}) VALUES ({places})"))?;
        if table.has_rowid {
            let from = format!(
                "SELECT rowid, {columns} FROM {name} NOT INDEXED WHERE rowid > ?1 ORDER BY rowid"
            );
            return self.copy_by_rowid(&from, &mut insert);
        }
        // Copy from both ends up to the damage. Duplicates are ignored.
        let backwards = table.key.join(" DESC, ") + " DESC";
        for order in [table.key.join(", "), backwards] {
            let from = format!("SELECT 0, {columns} FROM {name} WHERE ?1 = 0 ORDER BY {order}");
            if self.copy_rows(&from, &mut 0, &mut insert)? == CopyOutcome::All {
                break;
            }
        }
        Ok(())
    }

    /// Copies a table by row id, skipping past each unreadable range.
    fn copy_by_rowid(&self, from: &str, insert: &mut Statement<'_>) -> Result<(), SqliteError> {
        let (mut after, mut last) = (0, 0);
        while after - last < GAP_MAX {
            let before = after;
            if self.copy_rows(from, &mut after, insert)? == CopyOutcome::All {
                break;
            }
            if after > before {
                last = after;
            }
            after += 1 + (after - last) / GAP_STEPS;
        }
        Ok(())
    }

    /// Copies rows until one is unreadable, and sets `after` to the last row id copied.
    fn copy_rows(
        &self,
        from: &str,
        after: &mut i64,
        insert: &mut Statement<'_>,
    ) -> Result<CopyOutcome, SqliteError> {
        let Ok(mut statement) = self.connection.prepare_cached(from) else {
            return Ok(CopyOutcome::Partial);
        };
        let Ok(mut rows) = statement.query([*after]) else { return Ok(CopyOutcome::Partial) };
        loop {
            let (number, values) = match rows.next().and_then(|row| row.map(values).transpose()) {
                Ok(Some(row)) => row,
                Ok(None) => return Ok(CopyOutcome::All),
                Err(_) => return Ok(CopyOutcome::Partial),
            };
            *after = number;
            match insert.execute(params_from_iter(values)) {
                Ok(_) => {}
                Err(rusqlite::Error::SqliteFailure(failure, _))
                    if failure.code == ErrorCode::ConstraintViolation => {}
                Err(error) => return Err(error.into()),
            }
        }
    }
}

/// The extent to which a query's rows were readable.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum CopyOutcome {
    All,
    Partial,
}

/// Returns a row's id and its columns.
fn values(row: &Row<'_>) -> rusqlite::Result<(i64, Vec<Value>)> {
    let count = row.as_ref().column_count();
    let columns = (1..count).map(|column| row.get(column)).collect::<Result<_, _>>()?;
    Ok((row.get(0)?, columns))
}

/// A table of an intact database, with quoted names.
struct Table {
    name: String,
    columns: Vec<String>,
    /// The columns of its primary key.
    key: Vec<String>,
    has_rowid: bool,
}

fn tables(connection: &Connection) -> rusqlite::Result<Vec<Table>> {
    let mut names = connection.prepare(
        "SELECT name, wr FROM pragma_table_list
         WHERE schema = 'main' AND type = 'table' AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\'",
    )?;
    let names =
        names.query_map([], |row| Ok((row.get::<_, String>(0)?, row.get::<_, bool>(1)?)))?;
    let mut tables = Vec::new();
    for named in names {
        let (name, without_rowid) = named?;
        let mut columns = connection.prepare("SELECT name, pk FROM pragma_table_info(?1)")?;
        let columns = columns
            .query_map([&name], |row| Ok((quoted(&row.get::<_, String>(0)?), row.get(1)?)))?
            .collect::<rusqlite::Result<Vec<(String, i64)>>>()?;
        let mut key: Vec<_> = columns.iter().filter(|(_, place)| *place > 0).cloned().collect();
        key.sort_by_key(|(_, place)| *place);
        tables.push(Table {
            name: quoted(&name),
            columns: columns.into_iter().map(|(name, _)| name).collect(),
            key: key.into_iter().map(|(name, _)| name).collect(),
            has_rowid: !without_rowid,
        });
    }
    Ok(tables)
}

fn quoted(name: &str) -> String {
    format!("\"{}\"", name.replace('"', "\"\""))
}

/// Opens a file read-only and reads its schema version.
fn open_read_only(path: &Path) -> rusqlite::Result<(Connection, u32)> {
    let flags = OpenFlags::SQLITE_OPEN_READ_ONLY | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    let connection = Connection::open_with_flags(path, flags)?;
    // One damaged schema entry must not prevent reading the other tables.
    connection.pragma_update(None, "writable_schema", true)?;
    let version = connection.query_row("PRAGMA user_version", [], |row| row.get(0))?;
    Ok((connection, version))
}

/// Returns true if the database has all tables of `schema`.
fn has_tables(connection: &Connection, schema: &Schema, scratch: &Path) -> Result<bool, OpenError> {
    let sound = Scratch(scratch.to_owned());
    let model = open(&sound.0, schema)?;
    let tables = tables(&model).map_err(|error| OpenError::Fault {
        path: scratch.to_owned(),
        fault: SqliteError::of(&error),
    })?;
    // Preparing the statement reads no rows.
    let is_there = |table: &Table| {
        let all = table.columns.join(", ");
        connection.prepare(&format!("SELECT {all} FROM {}", table.name)).is_ok()
    };
    Ok(tables.iter().all(is_there))
}

fn version_in_header(path: &Path) -> Option<u32> {
    let mut header = [0; HEADER_BYTES];
    fs::File::open(path).ok()?.read_exact(&mut header).ok()?;
    let version = header[VERSION_AT..].first_chunk().map(|bytes| u32::from_be_bytes(*bytes));
    version.filter(|version| *version > 0 && header.starts_with(MAGIC))
}

/// Copies a damaged file and gives the copy the header and schema pages of a new database. A
/// database created by the same migrations has its tables at the same pages; anything else found
/// there is not one of their rows.
fn rebuild_header(damaged: &Path, copy: &Path, schema: &Schema) -> Result<(), OpenError> {
    let io = |error: std::io::Error| OpenError::Fault {
        path: copy.to_owned(),
        fault: SqliteError::of_io(&error),
    };
    let sql = |error: rusqlite::Error| OpenError::Fault {
        path: copy.to_owned(),
        fault: SqliteError::of(&error),
    };
    let model = open(copy, schema)?;
    let pages: Vec<u64> = model
        .prepare("SELECT pageno FROM dbstat WHERE name = 'sqlite_schema'")
        .and_then(|mut pages| {
            pages.query_map([], |row| row.get::<_, u32>(0).map(u64::from))?.collect()
        })
        .map_err(sql)?;
    // Closing checkpoints the WAL into the file.
    model.close().map_err(|(_, error)| sql(error))?;
    let sound = fs::read(copy).map_err(io)?;
    let size = u64::from(u16::from_be_bytes([sound[PAGE_SIZE_AT], sound[PAGE_SIZE_AT + 1]]));
    fs::copy(damaged, copy).map_err(io)?;
    let mut file = fs::OpenOptions::new().write(true).open(copy).map_err(io)?;
    for page in pages {
        let at = (page - 1) * size;
        let (from, to) = (usize_of(at), usize_of(at + size));
        file.seek(SeekFrom::Start(at)).map_err(io)?;
        file.write_all(&sound[from..to]).map_err(io)?;
    }
    // Invalidate the header's page count, so that SQLite recomputes it.
    let mut valid_for = sound[CHANGES_AT..CHANGES_AT + 4].to_vec();
    valid_for[3] ^= 1;
    file.seek(SeekFrom::Start(VALID_FOR_AT as u64)).map_err(io)?;
    file.write_all(&valid_for).map_err(io)?;
    // The latest writes may exist only in the WAL.
    match fs::copy(wal_path(damaged), wal_path(copy)) {
        Err(error) if error.kind() != ErrorKind::NotFound => Err(io(error)),
        _ => Ok(()),
    }
}

/// Returns the path of a database's WAL.
fn wal_path(path: &Path) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push("-wal");
    name.into()
}

/// Converts an offset into a file that is held in memory.
fn usize_of(at: u64) -> usize {
    usize::try_from(at).unwrap_or(usize::MAX)
}

/// A temporary database that is deleted on drop.
#[derive(Debug)]
struct Scratch(PathBuf);

impl Drop for Scratch {
    fn drop(&mut self) {
        for end in ["", "-wal", "-shm", "-journal"] {
            let mut name = self.0.clone().into_os_string();
            name.push(end);
            // The next attempt replaces anything left behind.
            let _gone = fs::remove_file(name);
        }
    }
}
