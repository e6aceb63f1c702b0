//! Scaling: what may grow with contacts and messages, and what must not.

use rusqlite::Connection;
use tortalk_model::{MessageId, RelayKey, UnixMillis};
use tortalk_records::{Evidence, OutgoingMessage, Read as _, Write};
use tortalk_seal::{Body, ReceiptKind};
use tortalk_store::{Rows, Store, StoreError};

use crate::world::{World, entropy, incoming, key, message_id, outgoing, person};

fn id(n: u32) -> MessageId {
    MessageId::from_bytes(tortalk_model::hash::labelled(b"size", &[&n.to_be_bytes()]))
}

/// Returns a text with a scheduled retry.
fn text(n: u32, to: u8) -> Write {
    let (message_id, next_try) = (id(n), Some(UnixMillis(n.into())));
    Write::PutOutgoing(Box::new(OutgoingMessage {
        message_id,
        next_try,
        ..outgoing(0, to, "text")
    }))
}

fn delivered(n: u32, proof: &[u8]) -> Write {
    let (kind, at) = (ReceiptKind::Delivered, UnixMillis(9));
    let evidence = Evidence::Receipt { kind, at, proof: proof.into() };
    Write::AddEvidence { message_id: id(n), evidence }
}

/// Returns relay evidence: the envelope id followed by the shared receipt.
fn at_relay(n: u32, word: &[u8]) -> Write {
    let (relay, at) = (RelayKey::from_bytes([8; 32]), UnixMillis(8));
    let proof = [id(n).as_bytes(), word].concat().into();
    let evidence = Evidence::AtRelay { relay, at, store_until: at, proof };
    Write::AddEvidence { message_id: id(n), evidence }
}

fn evidence(store: &Store, n: u32) -> Vec<Evidence> {
    store.outgoing(&id(n)).expect("readable").expect("a message").evidence
}

/// Returns the number of stored proofs, and the reopened store.
fn proofs(world: World) -> (i64, World) {
    let (path, dir) = (world.path(), world.dir);
    drop(world.store);
    let connection = Connection::open(&path).expect("the file");
    let count = "SELECT count(*) FROM proof";
    let count = connection.query_row(count, [], |row| row.get(0)).expect("a number");
    drop(connection);
    let store = Store::open(&path, key(), entropy()).expect("the same database");
    (count, World { dir, store })
}

#[test]
fn a_receipt_is_stored_once_however_many_messages_it_names() {
    const MESSAGES: u32 = 200;
    let (receipt, word) = (vec![7; 30_000], vec![8; 30_000]);
    let mut world = World::new();
    world.write(&(0..MESSAGES).map(|n| text(n, 0)).collect::<Vec<_>>());
    world.write(&(0..MESSAGES).map(|n| at_relay(n, &word)).collect::<Vec<_>>());
    world.write(&(0..MESSAGES).map(|n| delivered(n, &receipt)).collect::<Vec<_>>());
    let world = world.reopen();
    for n in 0..MESSAGES {
        let found = evidence(&world.store, n);
        let [Evidence::AtRelay { proof: stored, .. }, Evidence::Receipt { proof, .. }] = &found[..]
        else {
            panic!("{found:?}")
        };
        assert_eq!(proof[..], receipt[..]);
        assert_eq!(stored[..], [id(n).as_bytes(), &word[..]].concat()[..]);
    }
    let (stored, world) = proofs(world);
    assert_eq!(stored, 2);
    let size = std::fs::metadata(world.path()).expect("a file").len();
    assert!(size < 1_000_000, "{size} bytes");
}

#[test]
fn storage_receipt_is_deleted_with_its_last_evidence() {
    let mut world = World::new();
    world.write(&[text(1, 0), text(2, 0), text(3, 0)]);
    let word = vec![8; 3_000];
    world.write(&[at_relay(1, &word), at_relay(2, &word), delivered(3, &[7; 3_000])]);
    let relay = RelayKey::from_bytes([8; 32]);
    for (n, left) in [(1, 2), (2, 1), (3, 1)] {
        world.write(&[Write::NotAtRelay { message_id: id(n), relay }]);
        let (stored, reopened) = proofs(world);
        assert_eq!(stored, left, "{n}");
        world = reopened;
    }
    // The deleted proof's row id can be reused.
    world.write(&[at_relay(1, &[9; 3_000])]);
    assert_eq!(evidence(&world.store, 1).len(), 1);
    assert_eq!(evidence(&world.store, 3).len(), 1);
}

#[test]
fn a_search_finds_everything_before_all_is_read_and_afterwards() {
    const MESSAGES: u32 = 600;
    let mut world = World::new();
    let writes: Vec<_> = (0..MESSAGES).map(|n| text(n, u8::from(n % 3 == 0))).collect();
    world.write(&writes);
    let found = |store: &Store, limit| {
        let all = store.search("text", None, Rows::ALL, limit).expect("readable").len();
        (all, store.search("text", Some(&person(1)), Rows::ALL, limit).expect("readable").len())
    };
    let mut world = world.reopen();
    let mut parts = 0;
    while world.store.has_work() {
        assert_eq!(found(&world.store, usize::MAX), (600, 200));
        assert_eq!(found(&world.store, 3), (3, 3));
        world.store.work().expect("a part of it");
        parts += 1;
    }
    assert!(parts > 2, "it is done in parts");
    world.write(&[text(MESSAGES, 0)]);
    assert_eq!(found(&world.store, usize::MAX), (601, 200));
    let newest = world.store.search("text", None, Rows::ALL, 1).expect("readable");
    assert_eq!(newest[0].message_id, id(MESSAGES));
}

/// Opening a store reads no messages, so its time does not depend on their number.
#[test]
fn what_is_damaged_in_one_message_hides_no_other() {
    let mut world = World::new();
    world.write(&[text(1, 0), text(2, 1)]);
    let (path, _dir) = (world.path(), world.dir);
    drop(world.store);
    let damage = "UPDATE message SET sealed = zeroblob(99) WHERE id = 1";
    Connection::open(&path).expect("the file").execute_batch(damage).expect("a change");
    let mut store = Store::open(&path, key(), entropy()).expect("the rest of it");
    let damaged = |found: Result<usize, StoreError>| {
        assert!(
            matches!(found, Err(StoreError::Damaged { table: "message", row: 1 })),
            "{found:?}"
        );
    };
    let history = |store: &Store, n| {
        store.history(Some(&person(n)), Rows::ALL, 9).map(|entries| entries.len())
    };
    assert_eq!(history(&store, 1), Ok(1));
    damaged(history(&store, 0));
    while store.has_work() {
        let _damage_is_told_once = store.work();
    }
    damaged(store.search("text", None, Rows::ALL, 9).map(|entries| entries.len()));
}

#[test]
fn what_is_due_to_one_person_is_found_among_that_of_all() {
    let mut world = World::new();
    world.write(&[text(1, 0), text(2, 1), text(3, 0), text(4, 1)]);
    world.write(&[delivered(3, &[1]), Write::NextTry { message_id: id(4), attempts: 1, at: None }]);
    let world = world.reopen();
    let unfinished =
        |with: Option<u8>| world.store.unfinished(with.map(person).as_ref()).expect("readable");
    assert_eq!(unfinished(None), [id(1), id(2)]);
    assert_eq!(unfinished(Some(0)), [id(1)]);
    assert_eq!(unfinished(Some(1)), [id(2)]);
    assert_eq!(unfinished(Some(2)), []);
}

/// Downgrades a closed database to the second schema.
pub(crate) fn to_schema_2(path: &std::path::Path) -> Connection {
    let connection = crate::schema4::to_schema_4(path);
    let back = "DROP INDEX evidence_proof; DROP INDEX evidence_long;
        ALTER TABLE evidence DROP COLUMN proof; DROP TABLE proof;
        DROP INDEX outgoing_due_to; ALTER TABLE outgoing DROP COLUMN due_to;
        DROP TABLE unread; DROP INDEX envelope_here; PRAGMA user_version = 2";
    connection.execute_batch(back).expect("the schema before");
    connection
}

#[test]
fn migration_backfills_the_counts() {
    let mut world = World::new();
    let from = |n, who| Write::PutIncoming(Box::new(incoming(n, who, Body::Text("text".into()))));
    world.write(&[text(1, 0), text(2, 1), from(3, 0), from(4, 0), from(5, 1), from(6, 2)]);
    world.write(&[Write::MarkRead(message_id(6))]);
    let (path, dir) = (world.path(), world.dir);
    drop(world.store);
    drop(to_schema_2(&path));
    let store = Store::open(&path, key(), entropy()).expect("the same database");
    let mut world = World { dir, store };
    let unread = |world: &World| [0, 1, 2].map(|n| world.store.unread_from(&person(n)));
    assert_eq!(unread(&world), [Ok(2), Ok(1), Ok(0)]);
    assert_eq!(world.store.unfinished(Some(&person(1))), Ok(vec![id(2)]));
    world.write(&[Write::MarkRead(message_id(3)), Write::MarkRead(message_id(3)), from(7, 2)]);
    assert_eq!(unread(&world), [Ok(1), Ok(1), Ok(1)]);
}
