//! The conversion of a database of schema 4.

use std::path::{Path, PathBuf};
use std::time::Duration;

use rusqlite::Connection;
use tempfile::TempDir;
use tortalk_model::{MessageId, UnixMillis};
use tortalk_records::{Evidence, IncomingMessage, OutgoingMessage, Read as _, Write};
use tortalk_seal::{Body, BodyType, Content, ReceiptKind};
use tortalk_store::vault::ProfileKey;
use tortalk_store::{HistoryEntry, Rows, Store, StoreError, salvage};
use tortalk_testkit::contains_bytes;

use crate::schema4::{numbers, seal, to_schema_4};
use crate::world::{
    World, entropy, envelope, file, files_of, incoming, key, message_id, numbered_id, outgoing,
    person, purge_key,
};

/// More than two batches of the conversion.
const MESSAGES: u32 = 9_000;

fn message(n: u32) -> Write {
    let (message_id, with, text) = (numbered_id(n), (n % 5) as u8, format!("text {n}"));
    if n.is_multiple_of(2) {
        let (counter, read) = (n.into(), n.is_multiple_of(4));
        let base = incoming(1, with, Body::Text(text));
        return Write::PutIncoming(Box::new(IncomingMessage { message_id, counter, read, ..base }));
    }
    let (kind, at) = (ReceiptKind::Delivered, UnixMillis(1));
    let is_due = n.is_multiple_of(101);
    let receipt = Evidence::Receipt { kind, at, proof: [7; 9].into() };
    Write::PutOutgoing(Box::new(OutgoingMessage {
        message_id,
        counter: n.into(),
        next_try: is_due.then_some(UnixMillis(n.into())),
        evidence: if is_due { Vec::new() } else { vec![receipt] },
        ..outgoing(1, with, &text)
    }))
}

type Everything = (Vec<Vec<HistoryEntry>>, Vec<MessageId>, Vec<u64>);

fn everything(store: &Store) -> Everything {
    let history = |n| store.history(Some(&person(n)), Rows::ALL, usize::MAX).expect("readable");
    let unread = |n| store.unread_from(&person(n)).expect("readable");
    let due = store.due(UnixMillis(u64::MAX), usize::MAX).expect("readable");
    ((0..5).map(history).collect(), due, (0..5).map(unread).collect())
}

/// Returns a database of schema 4 with what `writes` stored.
fn released(writes: &[Write]) -> (TempDir, PathBuf, Connection, Everything) {
    let mut world = World::new();
    world.write(writes);
    let (path, before) = (world.path(), everything(&world.store));
    drop(world.store);
    let connection = to_schema_4(&path);
    (world.dir, path, connection, before)
}

fn copy_files(path: &Path) -> TempDir {
    let copy = tortalk_testkit::folder_in_memory();
    for name in ["store.sqlite", "store.sqlite-wal"] {
        std::fs::copy(path.with_file_name(name), copy.path().join(name)).expect("a copy");
    }
    copy
}

#[test]
fn an_upgrade_keeps_everything_wherever_it_is_interrupted() {
    let (_dir, path, connection, before) =
        released(&(1..=MESSAGES).map(message).collect::<Vec<_>>());
    drop(connection);
    let (mut reports, mut images) = (Vec::new(), Vec::new());
    let mut progress = |done, total| {
        // The last part repeats its report. One of those is enough for a crash image.
        if reports.iter().filter(|report| **report == (done, total)).count() < 2 {
            reports.push((done, total));
            images.push(copy_files(&path));
        }
    };
    let store = Store::open_with_progress(&path, key(), entropy(), &mut progress).expect("opens");
    assert_eq!(reports[0], (0, 0), "before any slow work");
    assert_eq!(reports[1..], [4_096, 8_192, 8_999, 8_999, 9_000].map(|done| (done, 9_000)));
    assert!(everything(&store) == before);
    for n in [1, 4_097, MESSAGES] {
        assert!(store.message(&numbered_id(n)).expect("readable").is_some(), "{n} by its id");
    }

    // A log that is cut short is what a kill during any of its transactions leaves.
    for image in images {
        let log = std::fs::read(image.path().join("store.sqlite-wal")).expect("a log");
        for kept in [log.len(), log.len() * 2 / 3] {
            let cut = copy_files(&image.path().join("store.sqlite"));
            let path = cut.path().join("store.sqlite");
            // Frames that were checkpointed cannot be lost, so only a pending tail is cut.
            if kept < log.len() && log.len() > 1_000 * 4_096 {
                continue;
            }
            std::fs::write(cut.path().join("store.sqlite-wal"), &log[..kept]).expect("a write");
            let store = Store::open(&path, key(), entropy()).expect("the upgrade resumes");
            assert!(everything(&store) == before);
        }
    }
}

#[test]
fn no_id_is_left_in_clear() {
    let (dir, path, connection, _) = released(&(1..=20).map(message).collect::<Vec<_>>());
    let (seen, owed) = (envelope(1).id(), envelope(2).id());
    for id in [seen, owed] {
        let context = [&numbers(&[0])[..], id.as_bytes()].concat();
        let sealed = seal("store/seen", &context, &[&[1][..], purge_key(1).as_bytes()].concat());
        connection
            .execute("INSERT INTO seen VALUES (?, 9, ?)", (id.as_bytes(), sealed))
            .expect("a row");
    }
    connection.execute("INSERT INTO owed VALUES (1, ?)", [owed.as_bytes()]).expect("a row");
    let declined = message_id(7);
    connection.execute("INSERT INTO declined VALUES (?, 9)", [declined.as_bytes()]).expect("a row");
    drop(connection);
    let ids = [*numbered_id(1).as_bytes(), *declined.as_bytes(), *seen.as_bytes()];
    let in_files = || ids.map(|id| contains_bytes(&files_of(dir.path()), &id));
    assert_eq!(in_files(), [true; 3]);

    let store = Store::open(&path, key(), entropy()).expect("it opens");
    assert_eq!(in_files(), [false; 3]);
    assert_eq!((store.declined(&declined), store.seen(&seen)), (Ok(true), Ok(true)));
    assert!(store.purge_key(&seen) == Ok(Some(purge_key(1))));
    assert!(store.owed_purges(&person(1), 9) == Ok(vec![(owed, purge_key(1))]));
}

#[test]
fn another_key_converts_nothing() {
    let (_dir, path, connection, before) = released(&(1..=20).map(message).collect::<Vec<_>>());
    drop(connection);
    let opened = Store::open(&path, ProfileKey::from_bytes([1; 32]), entropy()).map(drop);
    assert_eq!(opened, Err(StoreError::WrongKey { path: path.clone() }));
    let version = Connection::open(&path)
        .and_then(|db| db.pragma_query_value(None, "user_version", |row| row.get(0)));
    assert_eq!(version, Ok(4));
    assert!(everything(&Store::open(&path, key(), entropy()).expect("it opens")) == before);
}

#[test]
fn damage_survives_the_upgrade_as_damage_and_can_be_repaired() {
    let (dir, path, connection, _) = released(&(1..=20).map(message).collect::<Vec<_>>());
    let damage = "UPDATE message SET sealed = zeroblob(90) WHERE id = 3;
        DELETE FROM message WHERE id = 5";
    connection.execute_batch(damage).expect("damage");
    drop(connection);
    let repaired = |name: &str| {
        let (fresh, scratch) = (dir.path().join(name), dir.path().join("scratch"));
        let found = salvage(&path, &fresh, &scratch, key(), entropy()).expect("a repair");
        let store = Store::open(&fresh, key(), entropy()).expect("it opens");
        // A lost message is not taken for a deleted one.
        assert_eq!(store.is_known(&numbered_id(3)), Ok(false));
        (found.messages.saved, found.messages.lost)
    };
    assert_eq!(repaired("before"), (18, Some(1)));
    let store = Store::open(&path, key(), entropy()).expect("it opens");
    let read = store.message(&numbered_id(3));
    assert_eq!(read, Err(StoreError::Damaged { table: "message", row: 3 }));
    drop(store);
    assert_eq!(repaired("after"), (18, Some(1)));
}

/// Gives the stored unknown body of row `id` the type that a later version has assigned.
fn assign_type(connection: &Connection, id: i64, body_type: BodyType) {
    let query = "SELECT message_id, sealed FROM message WHERE id = ?";
    let (message_id, sealed): (Vec<u8>, Vec<u8>) =
        connection.query_row(query, [id], |row| row.try_into()).expect("a row");
    let context = [numbers(&[id, 1, 0, 1]), message_id, vec![0]].concat();
    let mut fixed = key().open("store/message", &context, &sealed).expect("its key");
    fixed[65..67].copy_from_slice(&body_type.0.to_be_bytes());
    let sealed = seal("store/message", &context, &fixed);
    connection.execute("UPDATE message SET sealed = ? WHERE id = ?", (sealed, id)).expect("a row");
}

// req: VER-03
#[test]
fn bodies_that_were_unknown_are_displayed_or_stay_unsupported() {
    let timed = Body::Timed { seconds: 60, inner: Box::new(Body::Text("soon gone".into())) };
    let stored = |n, bytes| {
        let body = Body::Unknown { body_type: BodyType(0x7f00), bytes };
        Write::PutIncoming(Box::new(IncomingMessage { read: true, ..incoming(n, 0, body) }))
    };
    let writes = [stored(1, vec![1, 2, 3]), stored(2, timed.to_bytes().expect("valid"))];
    let (dir, path, connection, _) = released(&writes);
    assign_type(&connection, 1, BodyType::REPLY);
    assign_type(&connection, 2, BodyType::TIMED);
    drop(connection);

    let mut world = World { dir, store: Store::open(&path, key(), entropy()).expect("it opens") };
    let entries = world.store.timeline(None, Rows::ALL, 9).expect("no damage");
    let contents: Vec<_> = entries.into_iter().map(|entry| entry.content).collect();
    let text = Content::Text { text: "soon gone".into(), reply_to: None };
    assert_eq!(contents, [text, Content::Unsupported]);
    world.write(&[Write::CorrectTimers { by: Duration::ZERO, now: UnixMillis(1_000) }]);
    assert_eq!(world.store.next_expiry(), Ok(Some(UnixMillis(61_000))));
}

// req: VER-03
#[test]
fn a_manifest_that_was_unknown_is_displayed_and_gets_a_record_when_it_is_claimed() {
    let stored = |n, bytes| {
        let body = Body::Unknown { body_type: BodyType(0x7f00), bytes };
        Write::PutIncoming(Box::new(incoming(n, 0, body)))
    };
    let writes = [stored(1, file(1).to_bytes().expect("valid")), stored(2, vec![0xff])];
    let (dir, path, connection, _) = released(&writes);
    assign_type(&connection, 1, BodyType::FILE);
    assign_type(&connection, 2, BodyType::FILE);
    drop(connection);

    let mut world = World { dir, store: Store::open(&path, key(), entropy()).expect("it opens") };
    let entries = world.store.timeline(None, Rows::ALL, 9).expect("no damage");
    let (malformed, valid) = (&entries[0], &entries[1]);
    assert_eq!(malformed.content, Content::Unsupported);
    assert_eq!((Some(&valid.content), &valid.attachment), (file(1).content().as_ref(), &None));
    assert_eq!(world.store.pending_files(), Ok(Vec::new()), "it is not fetched unasked");

    world.store.begin().expect("a transaction");
    let mut claim = |id| world.store.claim_file(id).expect("a write");
    assert_eq!(claim(&malformed.message.message_id), None);
    let claimed = claim(&valid.message.message_id).expect("a file");
    assert_eq!(claim(&valid.message.message_id).as_ref(), Some(&claimed));
    world.store.commit().expect("a commit");
    assert_eq!(world.reopen().store.pending_files(), Ok(vec![claimed.record.name]));
}
