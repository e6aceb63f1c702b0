//! Salvage of damaged files.

use std::fs;
use std::path::Path;

use rusqlite::Connection;
use tempfile::TempDir;
use tortalk_sqlite::{DamagedDb, Erasure, Migration, OpenError, Schema, open};

use crate::common::{APPLICATION_ID, snapshot};

const PAGE: usize = 4096;
const NOTES: i64 = 2_000;

const SCHEMA: Schema = Schema::new(
    "profile",
    APPLICATION_ID,
    Erasure::Pages,
    &[
        Migration {
            number: 1,
            sql: "CREATE TABLE note (id INTEGER PRIMARY KEY, body BLOB NOT NULL UNIQUE) STRICT;
                  CREATE TABLE word (name TEXT PRIMARY KEY, note INTEGER REFERENCES note)
                      STRICT, WITHOUT ROWID;",
        },
        Migration { number: 2, sql: "ALTER TABLE note ADD COLUMN tag TEXT" },
    ],
);

struct Sample {
    dir: TempDir,
    bytes: Vec<u8>,
}

impl Sample {
    fn new(schema: &Schema) -> Self {
        let dir = tortalk_testkit::folder_in_memory();
        let path = dir.path().join("a.sqlite");
        let connection = open(&path, schema).unwrap();
        connection.execute_batch("BEGIN").unwrap();
        for id in 1..=NOTES {
            let long = if id % 100 == 0 { 20_000 } else { 300 };
            connection
                .execute("INSERT INTO note (id, body) VALUES (?1, randomblob(?2))", (id, long))
                .unwrap();
            connection
                .execute(
                    "INSERT INTO word VALUES (printf('%05d%s', ?1, hex(randomblob(9))), ?1)",
                    [id],
                )
                .unwrap();
        }
        connection.execute_batch("COMMIT").unwrap();
        drop(connection);
        let bytes = fs::read(&path).unwrap();
        Self { dir, bytes }
    }

    /// Applies `damage`, returns the numbers of notes and words salvaged, and checks that the file
    /// is unchanged.
    fn saved(&self, damage: impl FnOnce(&mut Vec<u8>)) -> (i64, i64) {
        let path = self.dir.path().join("a.sqlite");
        let mut bytes = self.bytes.clone();
        damage(&mut bytes);
        fs::write(&path, &bytes).unwrap();
        let fresh = self.dir.path().join("fresh.sqlite");
        let wreck = DamagedDb::open(&path, &SCHEMA, &self.dir.path().join("scratch")).unwrap();
        let connection = open(&fresh, &SCHEMA.up_to(wreck.version())).unwrap();
        wreck.copy_into(&connection).unwrap();
        let count = |table: &str| -> i64 {
            let count = format!("SELECT count(*) FROM {table}");
            connection.query_row(&count, [], |row| row.get(0)).unwrap()
        };
        let counts = (count("note"), count("word"));
        drop((connection, wreck));
        open(&fresh, &SCHEMA).unwrap();
        fs::remove_file(fresh).unwrap();
        assert!(fs::read(&path).unwrap() == bytes, "the file has changed");
        let left = snapshot(self.dir.path());
        assert!(left.iter().all(|(name, _)| name.starts_with("a.sqlite")), "{left:?}");
        counts
    }

    /// Returns a table's root page.
    fn root(&self, table: &str) -> usize {
        let path = self.dir.path().join("a.sqlite");
        fs::write(&path, &self.bytes).unwrap();
        let query = "SELECT rootpage FROM sqlite_schema WHERE name = ?1";
        let root: u32 =
            Connection::open(path).unwrap().query_row(query, [table], |row| row.get(0)).unwrap();
        root as usize - 1
    }
}

fn wipe(bytes: &mut [u8], page: usize) {
    bytes[page * PAGE..(page + 1) * PAGE].fill(0);
}

#[test]
fn all_but_what_is_damaged_is_read() {
    let sample = Sample::new(&SCHEMA);
    assert_eq!(sample.saved(|_| {}), (NOTES, NOTES));
    let pages = sample.bytes.len() / PAGE;
    let mut lost = 0;
    for page in (1..pages).step_by(41) {
        let (notes, words) = sample.saved(|bytes| wipe(bytes, page));
        let roots = [sample.root("note"), sample.root("word")];
        // A leaf page has about twenty rows. Losing a root page loses more.
        if !roots.contains(&page) {
            assert!(notes + words >= 2 * NOTES - 150, "page {page}: {notes} and {words}");
        }
        lost += 2 * NOTES - notes - words;
    }
    assert!(lost > 0, "some of it was damage");
    assert_eq!(sample.saved(|bytes| wipe(bytes, sample.root("note"))), (0, NOTES));
}

#[test]
fn a_file_that_has_lost_its_beginning_or_its_end_is_read() {
    let sample = Sample::new(&SCHEMA);
    assert_eq!(sample.saved(|bytes| wipe(bytes, 0)), (NOTES, NOTES));
    assert_eq!(sample.saved(|bytes| bytes[..16].fill(b'x')), (NOTES, NOTES));
    let (notes, _) = sample.saved(|bytes| bytes.truncate(bytes.len() / 2));
    assert!((NOTES / 4..NOTES).contains(&notes), "{notes}");
}

#[test]
fn non_database_yields_nothing_and_newer_one_is_untouched() {
    let sample = Sample::new(&SCHEMA);
    for text in [&b""[..], b"These are not the pages you look for.", &[0x5a; 3 * PAGE]] {
        assert_eq!(sample.saved(|bytes| *bytes = text.to_vec()), (0, 0));
    }
    let path = sample.dir.path().join("a.sqlite");
    let mut bytes = sample.bytes.clone();
    bytes[60..64].copy_from_slice(&9_u32.to_be_bytes());
    fs::write(&path, bytes).unwrap();
    let refused = DamagedDb::open(&path, &SCHEMA, Path::new("/never/made")).map(drop);
    assert_eq!(refused, Err(OpenError::Newer { what: "profile", found: 9, known: 2 }));
}

#[test]
fn an_older_database_is_read_as_it_is_and_brought_up_to_date() {
    let sample = Sample::new(&SCHEMA.up_to(1));
    assert_eq!(sample.saved(|_| {}), (NOTES, NOTES));
    assert_eq!(sample.saved(|bytes| wipe(bytes, 0)), (NOTES, NOTES));
}

#[test]
fn what_was_written_last_is_read_from_the_log() {
    let sample = Sample::new(&SCHEMA);
    let path = sample.dir.path().join("a.sqlite");
    let connection = open(&path, &SCHEMA).unwrap();
    connection.execute("INSERT INTO note (body) VALUES (x'00')", []).unwrap();
    // Copy the files as a killed process would leave them.
    let killed = tortalk_testkit::folder_in_memory();
    for (name, bytes) in snapshot(sample.dir.path()) {
        fs::write(killed.path().join(name), bytes).unwrap();
    }
    let file = killed.path().join("a.sqlite");
    let notes = || {
        let wreck = DamagedDb::open(&file, &SCHEMA, &killed.path().join("scratch"));
        wreck.unwrap().number("SELECT count(*) FROM note")
    };
    assert_eq!(notes(), Some(NOTES + 1));
    let mut bytes = fs::read(&file).unwrap();
    wipe(&mut bytes, 0);
    fs::write(&file, bytes).unwrap();
    assert_eq!(notes(), Some(NOTES + 1), "it has lost its beginning, too");
}
