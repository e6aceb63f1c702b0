//! Copies of a database whose exclusive connection writes during the copy.

use std::ops::ControlFlow;
use std::path::{Path, PathBuf};

use rusqlite::Connection;
use tortalk_sqlite::{CopyError, Erasure, LiveDatabase, Migration, Schema, consolidate, open};

const TABLE: &[Migration] = &[Migration {
    number: 1,
    sql: "CREATE TABLE item (version INTEGER NOT NULL, filler BLOB NOT NULL) STRICT;",
}];
const SCHEMA: Schema = Schema::new("test", 7, Erasure::Pages, TABLE).for_one_connection();

/// A database of three megabytes, so that it is copied in several blocks, and a path for its copy.
fn filled(dir: &Path) -> (Connection, LiveDatabase, PathBuf) {
    let path = dir.join("live");
    let fill = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 750)
                INSERT INTO item SELECT 0, zeroblob(3500) FROM n";
    open(&path, &SCHEMA).unwrap().execute(fill, []).unwrap();
    (open(&path, &SCHEMA).unwrap(), LiveDatabase::open(&path).unwrap(), dir.join("copy"))
}

/// Changes the first and the last row in one transaction.
fn update_both_ends(writer: &Connection) {
    writer.execute("UPDATE item SET version = version + 1 WHERE rowid IN (1, 750)", []).unwrap();
}

fn checkpoint(writer: &Connection) {
    writer.query_row("PRAGMA wal_checkpoint(PASSIVE)", [], |_| Ok(())).unwrap();
}

fn ends(copy: &Path) -> (i64, i64) {
    consolidate(copy).unwrap();
    let version = |row: i64| {
        let sql = "SELECT version FROM item WHERE rowid = ?1";
        open(copy, &SCHEMA).unwrap().query_row(sql, [row], |row| row.get(0)).unwrap()
    };
    (version(1), version(750))
}

/// Copies the database and runs `meanwhile` after the first block.
fn copy(live: &LiveDatabase, target: &Path, meanwhile: impl FnOnce()) -> Result<(), CopyError> {
    let mut meanwhile = Some(meanwhile);
    live.copy_to(target, &mut |_, _| {
        meanwhile.take().into_iter().for_each(|work| work());
        ControlFlow::Continue(())
    })
}

#[test]
fn a_checkpoint_during_the_copy_is_repaired_by_the_log() {
    let dir = tempfile::tempdir().unwrap();
    let (writer, live, target) = filled(dir.path());
    update_both_ends(&writer);
    let copied = copy(&live, &target, || {
        update_both_ends(&writer);
        checkpoint(&writer);
    });
    assert_eq!((copied, ends(&target)), (Ok(()), (2, 2)));
}

#[test]
fn a_restarted_log_invalidates_the_copy_and_the_next_one_is_whole() {
    let dir = tempfile::tempdir().unwrap();
    let (writer, live, target) = filled(dir.path());
    update_both_ends(&writer);
    let copied = copy(&live, &target, || {
        checkpoint(&writer);
        writer.execute("UPDATE item SET version = 9 WHERE rowid = 400", []).unwrap();
    });
    assert_eq!(copied, Err(CopyError::Changed));
    assert_eq!((copy(&live, &target, || {}), ends(&target)), (Ok(()), (1, 1)));
}

#[test]
fn a_writer_that_comes_and_goes_invalidates_the_copy() {
    let dir = tempfile::tempdir().unwrap();
    let (writer, live, target) = filled(dir.path());
    let copied = copy(&live, &target, || {
        update_both_ends(&writer);
        writer.execute("INSERT INTO item VALUES (0, zeroblob(9000))", []).unwrap();
        drop(writer);
    });
    assert_eq!(copied, Err(CopyError::Changed));
}

#[cfg(unix)]
#[test]
fn a_replaced_database_is_not_copied() {
    let dir = tempfile::tempdir().unwrap();
    let (_writer, live, target) = filled(dir.path());
    let other = dir.path().join("other");
    std::fs::write(&other, "other").unwrap();
    let copied = copy(&live, &target, || std::fs::rename(other, dir.path().join("live")).unwrap());
    assert_eq!(copied, Err(CopyError::Replaced));
}
