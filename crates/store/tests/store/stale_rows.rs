//! The copies that SQLite leaves when it moves rows that hold their own nonce.

use std::collections::BTreeSet;

use rusqlite::Connection;
use tortalk_model::UnixMillis;
use tortalk_model::entropy::Entropy as _;
use tortalk_records::{Contact, GroupWrite, Write};
use tortalk_store::ChatState;
use tortalk_testkit::Seeded;

use crate::world::{World, contact, files_of, person, request};

const TABLES: [&str; 4] = ["meta", "contact", "request", "group_record"];

/// Sets the text of one row of a table, or deletes the row if the text is empty.
fn put(world: &mut World, table: &str, n: u8, text: String) {
    let write = match (table, text.is_empty()) {
        ("meta", _) => {
            let mut state = ChatState::default();
            state.draft = text;
            return world.store.put_chat_state(&person(n), &state).expect("a draft");
        }
        ("contact", false) => {
            Write::PutContact(Box::new(Contact { asking: Some(text), ..contact(n, "name") }))
        }
        ("contact", true) => Write::DropContact(person(n)),
        ("request", false) => Write::PutRequest(Box::new(request(n, n, &text))),
        ("request", true) => Write::DropRequest(person(n)),
        _ => Write::Group(Box::new(GroupWrite::Record(vec![3, n], text.into_bytes()))),
    };
    world.store.apply(&[write]).expect("a write");
}

fn nonces(world: &World, table: &str) -> BTreeSet<Vec<u8>> {
    let copy = tortalk_testkit::folder_in_memory();
    for name in ["store.sqlite", "store.sqlite-wal"] {
        std::fs::copy(world.dir.path().join(name), copy.path().join(name)).expect("a copy");
    }
    let db = Connection::open(copy.path().join("store.sqlite")).expect("the copy");
    let rows = if table == "meta" { "meta WHERE name GLOB 'chat *'" } else { table };
    let mut query = db.prepare(&format!("SELECT substr(sealed, 1, 24) FROM {rows}")).expect("SQL");
    query.query_map([], |row| row.get(0)).and_then(Iterator::collect).expect("nonces")
}

fn count_left(world: &World, nonces: &BTreeSet<Vec<u8>>) -> usize {
    files_of(world.dir.path()).windows(24).filter(|window| nonces.contains(*window)).count()
}

/// Fills a table with rows of mixed sizes, and deletes a third at random. Returns their nonces.
fn fill_and_thin_out(world: &mut World, table: &str, rows: u8, seed: u64) -> BTreeSet<Vec<u8>> {
    let mut random = Seeded::new(seed);
    let mut draw = |below: u16| usize::from(u16::from_be_bytes(random.bytes()) % below);
    // Growing rows make SQLite move their neighbours.
    let mut lengths = vec![0; rows.into()];
    world.store.begin().expect("a transaction");
    for n in (0..4).flat_map(|_| 0..rows) {
        lengths[usize::from(n)] += 1 + draw(250);
        put(world, table, n, "x".repeat(lengths[usize::from(n)]));
    }
    world.store.commit().expect("a commit");
    let before = nonces(world, table);
    world.store.begin().expect("a transaction");
    (0..rows).filter(|_| draw(3) == 0).for_each(|n| put(world, table, n, String::new()));
    world.store.commit().expect("a commit");
    let after = nonces(world, table);
    assert!(!after.is_empty() && after.len() < before.len() && after.is_subset(&before));
    &before - &after
}

#[test]
fn a_small_table_keeps_no_copy_of_a_deleted_row() {
    for (table, seed) in TABLES.into_iter().flat_map(|table| [1, 2, 3].map(|seed| (table, seed))) {
        let mut world = World::new();
        let deleted = fill_and_thin_out(&mut world, table, 150, seed);
        assert_eq!(count_left(&world, &deleted), 0, "{table}");
    }
}

#[test]
fn a_large_table_loses_its_copies_at_the_next_expiry_even_after_a_restart() {
    let mut left_by_sqlite = 0;
    for table in TABLES {
        let mut world = World::new();
        world.store.begin().expect("a transaction");
        // The padding keeps the table large, whatever is deleted.
        let mut state = ChatState::default();
        state.draft = "p".repeat(200_000);
        world.store.put_chat_state(&person(255), &state).expect("a draft");
        let record = GroupWrite::Record(vec![3], state.draft.into_bytes());
        let card = vec![1; 4000];
        let mut padding = vec![Write::Group(Box::new(record))];
        for n in 210..250 {
            let (mut asking, card) = (request(n, n, ""), card.clone());
            asking.card.clone_from(&card);
            padding.push(Write::PutRequest(Box::new(asking)));
            padding
                .push(Write::PutContact(Box::new(Contact { card: Some(card), ..contact(n, "p") })));
        }
        world.store.apply(&padding).and_then(|()| world.store.commit()).expect("the padding");

        let deleted = fill_and_thin_out(&mut world, table, 200, 1);
        left_by_sqlite += count_left(&world, &deleted);
        let mut world = world.reopen();
        world.write(&[Write::Expire { before: UnixMillis(1) }]);
        world.finish_work();
        assert_eq!(count_left(&world, &deleted), 0, "{table}");
    }
    assert!(left_by_sqlite > 0, "the scan finds copies before the tables are rewritten");
}
