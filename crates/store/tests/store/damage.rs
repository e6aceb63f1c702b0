//! Rows that were modified or moved outside the store.

use rusqlite::Connection;
use tortalk_model::{ChainId, UnixMillis};
use tortalk_records::{
    Contact, ContactStatus, DeliveryState, Evidence, OwnCardBytes, PeerChain, Purpose, Read as _,
    Retirement, Write,
};
use tortalk_seal::{Body, ReceiptKind};
use tortalk_store::{Count, Rows, Salvaged, Store, StoreError, salvage};

use crate::world::{
    World, contact, entropy, envelope, held, incoming, key, message_id, outgoing, person,
    purge_key, request,
};

/// Returns a store with two rows in every table.
fn filled() -> World {
    let mut world = World::new();
    for n in [1, 2] {
        let evidence = Evidence::Handed { peer: person(n), at: UnixMillis(1) };
        world.write(&[
            Write::PutOwnCards(OwnCardBytes { intro: vec![1], contact: vec![2] }),
            Write::PutContact(Box::new(contact(n, "someone"))),
            Write::PutRequest(Box::new(request(n, n, "text"))),
            Write::PutOutgoing(Box::new(outgoing(n, n, "text"))),
            Write::AddEvidence { message_id: message_id(n), evidence },
            Write::PutEnvelope(Box::new(held(n, n, Purpose::Receipt))),
            Write::Seen {
                envelope_id: envelope(n).id(),
                until: UnixMillis(n.into()),
                purge_key: Some(purge_key(n)),
            },
            Write::PutIncoming(Box::new(incoming(n + 2, n, Body::Text("text".into())))),
            Write::PutUnopened { envelope: Box::new(envelope(n)), until: UnixMillis(9) },
        ]);
    }
    // A user who is not a contact.
    world.write(&[Write::PutOutgoing(Box::new(outgoing(9, 3, "text")))]);
    world
}

/// Runs every query that reads the second row of a table.
fn read_all(store: &Store) -> Result<(), StoreError> {
    store.contacts()?;
    store.requests()?;
    store.own_cards()?;
    store.outgoing(&message_id(2))?;
    store.incoming(&message_id(4))?;
    store.envelope(&envelope(2).id())?;
    store.purge_key(&envelope(2).id())?;
    store.unopened_envelope(&envelope(2).id())?;
    store.history(None, Rows::ALL, 9)?;
    store.unread()?;
    store.search("text", None, Rows::ALL, 9)?;
    Ok(())
}

/// Runs `sql` on the closed file and returns the result of reading it.
fn after(sql: &str) -> Result<(), StoreError> {
    after_change(|connection| connection.execute_batch(sql).expect("a change"))
}

fn after_change(change: impl FnOnce(&Connection)) -> Result<(), StoreError> {
    let world = filled();
    let path = world.path();
    read_all(&world.store).expect("all is well so far");
    let dir = world.dir;
    drop(world.store);
    change(&Connection::open(&path).expect("the file"));
    let outcome = Store::open(&path, key(), entropy()).and_then(|store| read_all(&store));
    drop(dir);
    outcome
}

fn assert_damaged(table: &str, outcome: Result<(), StoreError>) {
    match outcome {
        Err(error @ StoreError::Damaged { table: found, .. }) => {
            assert_eq!(found, table);
            let line = error.to_string();
            assert!(line.contains(table) && !line.contains('\n') && line.contains(": "), "{line}");
        }
        other => panic!("{table}: {other:?}"),
    }
}

const SEALED: [(&str, &str); 11] = [
    ("meta", "name = 'cards'"),
    ("person", "id = 2"),
    ("contact", "id = 2"),
    ("request", "id = 2"),
    ("message", "id = 3"),
    ("delivery", "message = 3"),
    ("incoming", "message = 4"),
    ("evidence", "id = 2"),
    ("envelope", "id = 2"),
    ("seen", "until = 2"),
    ("unopened", "id = 2"),
];

#[test]
fn changed_bytes_are_damage_of_that_table() {
    let changes: [fn(&mut Vec<u8>); 6] = [
        |sealed| sealed[0] ^= 1,
        |sealed| sealed[24] ^= 1,
        |sealed| *sealed.last_mut().expect("not empty") ^= 0x80,
        |sealed| sealed.truncate(39),
        |sealed| sealed.push(0),
        Vec::clear,
    ];
    for (table, row) in SEALED {
        for change in changes {
            let outcome = after_change(|connection| {
                let query = format!("SELECT sealed FROM {table} WHERE {row}");
                let mut sealed =
                    connection.query_row(&query, [], |row| row.get(0)).expect("the row");
                change(&mut sealed);
                let update = format!("UPDATE {table} SET sealed = ?1 WHERE {row}");
                assert_eq!(connection.execute(&update, [sealed]), Ok(1));
            });
            assert_damaged(table, outcome);
        }
    }
}

#[test]
fn swapped_values_are_damage() {
    for (table, row) in SEALED {
        let id = row.split_once(' ').expect("a column and its value").0;
        let swap = format!(
            "CREATE TEMP TABLE kept AS SELECT {id} AS id, sealed FROM {table};
             UPDATE {table} SET sealed =
                (SELECT sealed FROM kept WHERE kept.id != {table}.{id} ORDER BY kept.id LIMIT 1)"
        );
        match after(&swap) {
            // The first of the two swapped rows is read first.
            Err(StoreError::WrongKey { .. }) => assert_eq!(table, "meta"),
            outcome => assert_damaged(table, outcome),
        }
    }
}

#[test]
fn columns_in_clear_are_bound_to_what_is_sealed() {
    for (table, sql) in [
        ("person", "UPDATE person SET tag = zeroblob(16) WHERE id = 2"),
        ("contact", "UPDATE contact SET id = 9 WHERE id = 2"),
        ("contact", "UPDATE contact SET person = 3 WHERE id = 2"),
        ("request", "UPDATE request SET person = 3 WHERE id = 2"),
        ("message", "UPDATE message SET conversation = 1 WHERE id = 3"),
        ("message", "UPDATE message SET number = 9 WHERE id = 3"),
        ("message", "UPDATE nonce SET bytes = zeroblob(24) WHERE message = 3"),
        ("message", "UPDATE message_id SET message = 1 WHERE message = 3"),
        ("delivery", "UPDATE delivery SET retry_at = 5 WHERE message = 3"),
        ("delivery", "UPDATE delivery SET recipient = 1 WHERE message = 3"),
        ("incoming", "UPDATE incoming SET unread_from = 1 WHERE message = 4"),
        ("evidence", "UPDATE evidence SET tag = zeroblob(16) WHERE id = 2"),
        ("envelope", "UPDATE envelope SET person = 1 WHERE id = 2"),
        ("envelope", "UPDATE envelope SET carried = 1 WHERE id = 2"),
        ("envelope", "UPDATE envelope SET spreads = 0 WHERE id = 2"),
        ("envelope", "UPDATE envelope SET size = 1 WHERE id = 2"),
        ("envelope", "UPDATE envelope SET mailbox = zeroblob(16) WHERE id = 2"),
        ("envelope", "UPDATE envelope SET purge = zeroblob(16) WHERE id = 2"),
        ("envelope", "UPDATE envelope SET forget_at = NULL WHERE id = 2"),
        ("unopened", "UPDATE unopened SET forget_at = 8 WHERE id = 2"),
    ] {
        assert_damaged(table, after(sql));
    }
}

#[test]
fn missing_required_rows_are_damage() {
    let gone = "DELETE FROM evidence; DELETE FROM delivery WHERE message = 3";
    assert_damaged("delivery", after(gone));
    assert_damaged("incoming", after("DELETE FROM incoming WHERE message = 4"));
}

#[test]
fn a_file_that_is_no_database_is_refused_in_one_line() {
    let dir = tortalk_testkit::folder_in_memory();
    let path = dir.path().join("store.sqlite");
    std::fs::write(&path, [b'x'; 8192]).expect("a file");
    let opened = Store::open(&path, key(), entropy()).map(drop);
    let error = opened.expect_err("not a database");
    assert!(matches!(error, StoreError::Open(_)), "{error:?}");
    assert!(!error.to_string().contains('\n'), "{error}");
}

/// Modifies a database, salvages it, and returns the summary and the opened result.
pub(crate) fn salvaged(mut world: World, change: impl FnOnce(&Connection)) -> (Salvaged, World) {
    let place = |name: &str| world.dir.path().join(name);
    let (path, fresh, scratch) = (world.path(), place("fresh"), place("scratch"));
    drop(world.store);
    change(&Connection::open(&path).expect("the file"));
    let before = std::fs::read(&path).expect("the file");
    let found = salvage(&path, &fresh, &scratch, key(), entropy()).expect("a new database");
    assert!(std::fs::read(&path).expect("the file") == before, "what is damaged stays");
    assert!(!scratch.exists());
    world.store = Store::open(&fresh, key(), entropy()).expect("it opens");
    (found, world)
}

pub(crate) fn flip(connection: &Connection, table: &str, row: &str) {
    let query = format!("SELECT sealed FROM {table} WHERE {row}");
    let mut sealed: Vec<u8> = connection.query_row(&query, [], |row| row.get(0)).expect("a row");
    sealed[30] ^= 1;
    let update = format!("UPDATE {table} SET sealed = ?1 WHERE {row}");
    connection.execute(&update, [sealed]).expect("a change");
}

#[test]
fn a_repair_leaves_out_what_does_not_open_and_nothing_else() {
    let all = Salvaged {
        contacts: Count { saved: 2, lost: Some(0) },
        messages: Count { saved: 5, lost: Some(0) },
        is_sound: true,
    };
    assert_eq!(salvaged(filled(), |_| {}).0, all);
    for (table, row) in SEALED {
        let (found, world) = salvaged(filled(), |connection| flip(connection, table, row));
        let (contacts, messages) = match table {
            // Losing a `person` row loses everything that references it.
            "person" => (1, 3),
            "contact" => (1, 5),
            "message" => (2, 4),
            _ => (2, 5),
        };
        let count = |saved, of| Count { saved, lost: Some(of - saved) };
        let expected = Salvaged {
            contacts: count(contacts, 2),
            messages: count(messages, 5),
            is_sound: false,
        };
        assert_eq!(found, expected, "{table}");
        read_all(&world.store).expect(table);
        assert!(world.store.location().expect("a read").is_some(), "it is known as a copy");
    }
}

#[test]
fn a_tombstone_is_neither_a_saved_nor_a_lost_contact() {
    let moved = || {
        let (mut tombstone, mut successor) = (contact(1, "before"), contact(2, "now"));
        tombstone.standing = ContactStatus::Unwanted;
        tombstone.recovery.ended = Some(Retirement::Moved(person(2)));
        successor.recovery.before = Some(person(1));
        let mut world = World::new();
        world.write(&[tombstone, successor].map(|one| Write::PutContact(Box::new(one))));
        world
    };
    assert_eq!(salvaged(moved(), |_| {}).0.contacts, Count { saved: 1, lost: Some(0) });
    for (row, saved, lost) in [("id = 1", 1, 0), ("id = 2", 0, 1)] {
        let (found, _) = salvaged(moved(), |connection| flip(connection, "contact", row));
        assert_eq!(found.contacts, Count { saved, lost: Some(lost) }, "{row}");
    }
}

#[test]
fn contacts_are_asked_for_what_they_wrote_and_was_lost() {
    let chain_of = |store: &Store| {
        let chain = store.contacts().expect("a read").remove(0).their_chain.expect("a chain");
        let ranges = chain.missing.iter().map(|range| (range.from, range.to));
        (chain.next, ranges.collect::<Vec<_>>())
    };
    let mut world = World::new();
    let chain_id = ChainId::from_bytes([1; 8]);
    let (missing, earlier) = (Vec::new(), Vec::new());
    let their_chain =
        Some(PeerChain { chain_id, next: 10, missing, asked: None, asked_at: None, earlier });
    world.write(&[Write::PutContact(Box::new(Contact { their_chain, ..contact(1, "someone") }))]);
    for n in 1..10 {
        world.write(&[Write::PutIncoming(Box::new(incoming(n, 1, Body::Text("text".into()))))]);
    }
    assert_eq!(chain_of(&world.store), (10, Vec::new()));
    let (found, world) = salvaged(world, |connection| {
        for id in [3, 4, 9] {
            flip(connection, "message", &format!("id = {id}"));
        }
    });
    assert_eq!(found.messages, Count { saved: 6, lost: Some(3) });
    assert_eq!(chain_of(&world.store), (9, vec![(3, 4)]));
}

#[test]
fn repair_drops_damaged_proofs_and_recounts_unread() {
    let mut world = filled();
    let (kind, at) = (ReceiptKind::Delivered, UnixMillis(1));
    let evidence = Evidence::Receipt { kind, at, proof: [7; 2_000].into() };
    world.write(&[Write::AddEvidence { message_id: message_id(1), evidence }]);
    assert_eq!(world.store.unread_from(&person(2)), Ok(1));
    let (_, world) = salvaged(world, |connection| {
        flip(connection, "proof", "id = 1");
        flip(connection, "message", "id = 4");
    });
    let message = world.store.outgoing(&message_id(1)).expect("a read").expect("a message");
    assert!(matches!(message.evidence[..], [Evidence::Handed { .. }]), "{:?}", message.evidence);
    assert_eq!(world.store.unread_from(&person(2)), Ok(0));
    let unfinished = world.store.unfinished(None).expect("a read");
    assert!(unfinished.contains(&message_id(1)), "a retry gets a new receipt");
}

#[test]
fn a_cancelled_message_stays_cancelled_if_either_record_of_that_is_lost() {
    for table in ["evidence", "delivery"] {
        let (mut world, mut waiting) = (World::new(), outgoing(2, 1, "waiting"));
        waiting.next_try = Some(UnixMillis(50));
        let evidence = Evidence::Cancelled { at: UnixMillis(15) };
        world.write(&[
            Write::PutOutgoing(Box::new(outgoing(1, 1, "cancelled"))),
            Write::AddEvidence { message_id: message_id(1), evidence },
            Write::PutOutgoing(Box::new(waiting)),
        ]);
        let (_, world) = salvaged(world, |connection| flip(connection, table, "message = 1"));
        let messages = [1, 2].map(|n| world.store.outgoing(&message_id(n)).expect("a read"));
        let states = messages.map(|message| DeliveryState::of(&message.expect("it is saved")));
        assert_eq!(states, [DeliveryState::Cancelled, DeliveryState::WaitingForKey], "{table}");
    }
}
