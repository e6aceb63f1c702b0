//! Conversation order, on disk and after a restart.

use rusqlite::Connection;
use tortalk_model::{MessageId, UnixMillis};
use tortalk_records::{Evidence, IncomingMessage, OutgoingMessage, Write};
use tortalk_seal::{Body, ReceiptKind};
use tortalk_store::{HistoryEntry, Rows, Store, StoreError};

use crate::size::to_schema_2;
use crate::world::{World, entropy, incoming, key, outgoing, person};

const MINUTE: u64 = 60_000;

fn id(n: u64) -> MessageId {
    MessageId::from_bytes(tortalk_model::hash::labelled(b"order", &[&n.to_be_bytes()]))
}

/// Returns incoming text `n` from the first user, with the minutes at which it was written and
/// received.
fn theirs(n: u64, written: u64, came: u64) -> Write {
    Write::PutIncoming(Box::new(IncomingMessage {
        message_id: id(n),
        counter: n,
        sent_at: UnixMillis(written * MINUTE),
        received_at: UnixMillis(came * MINUTE),
        ..incoming(0, 0, Body::Text(n.to_string()))
    }))
}

/// Returns outgoing text `n` to that user, written in this minute.
fn ours(n: u64, written: u64) -> Write {
    let written_at = UnixMillis(written * MINUTE);
    Write::PutOutgoing(Box::new(OutgoingMessage {
        message_id: id(n),
        written_at,
        ..outgoing(0, 0, &n.to_string())
    }))
}

/// Returns the texts in display order.
fn texts(entries: &[HistoryEntry]) -> Vec<String> {
    let text = |entry: &HistoryEntry| match &entry.body {
        Body::Text(text) => text.clone(),
        other => panic!("{other:?}"),
    };
    entries.iter().rev().map(text).collect()
}

fn read(store: &Store, rows: Rows) -> Vec<String> {
    texts(&store.history(Some(&person(0)), rows, 100).expect("readable"))
}

// req: DLV-24
#[test]
fn late_message_keeps_its_position_permanently() {
    let mut world = World::new();
    world.write(&[theirs(1, 1, 1), ours(100, 2), theirs(4, 6, 6), ours(101, 7)]);
    let order = ["1", "100", "2", "3", "4", "101"];
    // Written before and after our message in the fourth minute, which they had not seen.
    world.write(&[theirs(3, 5, 20)]);
    world.write(&[theirs(2, 4, 21)]);
    assert_eq!(read(&world.store, Rows::ALL), order);
    let world = world.reopen();
    assert_eq!(read(&world.store, Rows::ALL), order);
    // Row ids are not positions: row 5 is displayed above row 3.
    assert_eq!(read(&world.store, Rows::before(5)), ["1", "100", "2"]);
    assert_eq!(read(&world.store, Rows::below(5)), ["4", "101"]);
    assert_eq!(read(&world.store, Rows::after(4)), ["3", "2"], "as they came");
    let came = store_after(&world.store, 0);
    let under: Vec<_> = came
        .iter()
        .rev()
        .map(|entry| world.store.predecessor_of(entry).expect("readable"))
        .collect();
    assert_eq!(under, [None, Some(1), Some(2), Some(3), Some(2), Some(2)]);
    assert_eq!(came.iter().rev().map(|entry| entry.late).collect::<Vec<_>>(), {
        [false, false, false, false, true, true]
    });
}

#[test]
fn a_row_of_somebody_else_bounds_what_was_stored_before_it() {
    let mut world = World::new();
    world.write(&[theirs(1, 1, 1), theirs(3, 3, 3)]);
    world.write(&[Write::PutOutgoing(Box::new(outgoing(9, 1, "to another one")))]);
    world.write(&[theirs(2, 2, 9)]);
    let store = &world.store;
    for (rows, all) in [
        (Rows::before(3), &["1", "3"][..]),
        (Rows::below(3), &["2"]),
        (Rows::before(u64::MAX), &["1", "2", "3"]),
        (Rows::before(2), &["1", "2"]),
        (Rows::below(1), &["2", "3"]),
    ] {
        assert_eq!(read(store, rows), all, "{rows:?}");
        for word in ["1", "2", "3"] {
            let found = store.search(word, Some(&person(0)), rows, 9).expect("readable");
            let expected: Vec<&str> = all.iter().copied().filter(|text| *text == word).collect();
            assert_eq!(texts(&found), expected, "{word} {rows:?}");
        }
    }
}

fn store_after(store: &Store, row: u64) -> Vec<HistoryEntry> {
    store.history(Some(&person(0)), Rows::after(row), 100).expect("readable")
}

// req: DLV-27
#[test]
fn a_receipt_that_is_stored_bounds_what_comes_later() {
    let mut world = World::new();
    world.write(&[ours(100, 10), ours(101, 20)]);
    // The receipts show that their clock is 9 minutes behind.
    for (n, made_at, came_at) in [(100, 1, 10), (101, 11, 20)] {
        let mut proof = vec![1; 200];
        proof[90..98].copy_from_slice(&u64::to_be_bytes(made_at * MINUTE));
        let (kind, at) = (ReceiptKind::Delivered, UnixMillis(came_at * MINUTE));
        let evidence = Evidence::Receipt { kind, at, proof: proof.into() };
        world.write(&[Write::AddEvidence { message_id: id(n), evidence }]);
    }
    let mut world = world.reopen();
    world.write(&[theirs(2, 12, 21), theirs(1, 2, 21)]);
    assert_eq!(read(&world.store, Rows::ALL), ["100", "1", "101", "2"]);
}

// req: DLV-44
#[test]
fn messages_of_a_successor_go_below_those_of_the_old_key() {
    let mut world = World::new();
    // A thief has used a later number and time than the owner will.
    world.write(&[theirs(1, 1, 1), theirs(90, 50, 2)]);
    world.write(&[Write::TakePlace { heir: person(1), of: person(0) }]);
    let successor = |n, written| match theirs(n, written, 9) {
        Write::PutIncoming(message) => {
            Write::PutIncoming(Box::new(IncomingMessage { contact: person(1), ..*message }))
        }
        other => other,
    };
    world.write(&[successor(4, 4)]);
    let mut world = world.reopen();
    world.write(&[successor(2, 2), successor(3, 3)]);
    let all = world.store.history(Some(&person(1)), Rows::ALL, 100).expect("readable");
    assert_eq!(texts(&all), ["1", "90", "2", "3", "4"]);
}

#[test]
fn there_is_always_room_between_two_messages() {
    let mut world = World::new();
    world.write(&[theirs(1, 1, 1), theirs(900, 2, 2), theirs(901, 3, 3)]);
    // Insert from both ends towards the middle, which exhausts any gap.
    let pairs = (0..200).flat_map(|n| [899 - n, 2 + n]);
    world.write(&pairs.map(|n| theirs(n, 2, 9)).collect::<Vec<_>>());
    let numbers = (1..=201).chain(700..=901).map(|n: u64| n.to_string());
    let expected: Vec<_> = numbers.collect();
    let all = |store: &Store| store.history(Some(&person(0)), Rows::ALL, 1_000).expect("readable");
    assert_eq!(texts(&all(&world.store)), expected);
    assert_eq!(texts(&all(&world.reopen().store)), expected);
}

#[test]
fn rolled_back_message_has_no_position() {
    let mut world = World::new();
    world.write(&[theirs(1, 1, 1)]);
    world.store.begin().expect("a transaction");
    world.store.apply(&[theirs(9, 2, 2), ours(100, 3)]).expect("writes apply");
    world.store.rollback().expect("taken back");
    world.write(&[theirs(2, 4, 4), ours(101, 5)]);
    assert_eq!(read(&world.store, Rows::ALL), ["1", "2", "101"]);
}

/// Downgrades the database to the first schema.
fn to_schema_1(path: &std::path::Path) -> Connection {
    let connection = to_schema_2(path);
    let back = "DROP INDEX message_place; ALTER TABLE message DROP COLUMN place;
        PRAGMA user_version = 1";
    connection.execute_batch(back).expect("the first schema");
    connection
}

#[test]
fn conversations_of_the_first_schema_keep_their_order() {
    let mut world = World::new();
    world.write(&[theirs(1, 1, 1), ours(100, 2), theirs(3, 3, 3), ours(101, 4)]);
    let before = store_after(&world.store, 0);
    let (path, dir) = (world.path(), world.dir);
    drop(world.store);
    drop(to_schema_1(&path));
    let store = Store::open(&path, key(), entropy()).expect("the same database");
    let mut world = World { dir, store };
    assert_eq!(world.store.history(Some(&person(0)), Rows::ALL, 9), Ok(before));
    world.write(&[theirs(2, 2, 9), theirs(4, 10, 10)]);
    assert_eq!(read(&world.store, Rows::ALL), ["1", "100", "2", "3", "101", "4"]);
}

#[test]
fn crash_during_position_migration_changes_nothing() {
    const MESSAGES: u64 = 600;
    let mut world = World::new();
    world.write(&(1..=MESSAGES).map(|n| theirs(n, n, n)).collect::<Vec<_>>());
    let all = |store: &Store| {
        store.history(Some(&person(0)), Rows::ALL, MESSAGES as usize).expect("readable")
    };
    let before = all(&world.store);
    let (path, _dir) = (world.path(), world.dir);
    drop(world.store);
    let connection = to_schema_1(&path);
    connection.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(())).expect("a short log");
    // A tiny cache forces pages to spill to disk before the commit.
    connection.execute_batch("PRAGMA cache_size = 2; BEGIN IMMEDIATE").expect("a transaction");
    connection.execute_batch(include_str!("../../migrations/0002_order.sql")).expect("places");
    let copy = tempfile::tempdir().expect("a folder");
    for name in ["store.sqlite", "store.sqlite-wal"] {
        let bytes = std::fs::read(path.with_file_name(name)).expect("a file");
        assert!(!bytes.is_empty(), "nothing was written to {name}");
        std::fs::write(copy.path().join(name), bytes).expect("a copy");
    }
    let store = Store::open(&copy.path().join("store.sqlite"), key(), entropy()).expect("sound");
    assert_eq!(all(&store), before);
}

#[test]
fn message_without_a_position_is_damage() {
    let mut world = World::new();
    world.write(&[theirs(1, 1, 1)]);
    let (path, _dir) = (world.path(), world.dir);
    drop(world.store);
    let lose = "UPDATE message SET place = NULL";
    Connection::open(&path).expect("the file").execute_batch(lose).expect("a change");
    let store = Store::open(&path, key(), entropy()).expect("the rest of it");
    let read = store.history(None, Rows::ALL, 9);
    assert!(matches!(read, Err(StoreError::Damaged { table: "message", row: 1 })), "{read:?}");
}
