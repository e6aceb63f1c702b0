//! No earlier state of the key chains can be decrypted from the files.

use std::collections::BTreeSet;

use rusqlite::Connection;
use tortalk_model::UnixMillis;
use tortalk_records::{KeyChainWrite, KeyChains, Read as _, Write};
use tortalk_testkit::Seeded;

use crate::world::{World, files_of, message_id, outgoing, person};

/// More people than one page has nonces.
const PEOPLE: u8 = 200;

/// Gives everybody a new prekey, and returns the nonces of the new rows.
fn renew(world: &mut World, seed: u64) -> BTreeSet<Vec<u8>> {
    let mut chains = KeyChains::default();
    chains.receiving.ensure_prekey(UnixMillis(0), &mut Seeded::new(seed));
    let put = |number| KeyChainWrite::Put(person(number), chains.clone()).into();
    world.write(&Vec::from_iter((0..PEOPLE).map(put)));
    let stored = world.store.key_chains().expect("readable");
    assert!(stored.iter().all(|(_, it)| it.receiving.prekey() == chains.receiving.prekey()));
    let copy = tortalk_testkit::folder_in_memory();
    for name in ["store.sqlite", "store.sqlite-wal"] {
        std::fs::copy(world.dir.path().join(name), copy.path().join(name)).expect("a copy");
    }
    let db = Connection::open(copy.path().join("store.sqlite")).expect("the copy");
    let mut query = db.prepare("SELECT bytes FROM key_chain_nonce").expect("a query");
    query.query_map([], |row| row.get(0)).and_then(Iterator::collect).expect("the nonces")
}

fn left(world: &World, nonces: &BTreeSet<Vec<u8>>) -> usize {
    let files = files_of(world.dir.path());
    BTreeSet::from_iter(files.windows(24).filter(|window| nonces.contains(*window))).len()
}

// req: KCH-17
#[test]
fn a_deletion_leaves_only_the_current_state() {
    let mut world = World::new();
    let old = renew(&mut world, 1);
    world.write(&[Write::PutOutgoing(Box::new(outgoing(1, 0, "secret")))]);
    let new = renew(&mut world, 2);
    assert_eq!(left(&world, &old), usize::from(PEOPLE), "the log has them");
    world.write(&[Write::DeleteMessage(message_id(1))]);
    assert_eq!([left(&world, &old), left(&world, &new)], [0, usize::from(PEOPLE)]);
}

// req: KCH-18
#[test]
fn a_removal_a_succession_and_a_backup_erase_them() {
    let mut world = World::new();
    let nonces = renew(&mut world, 1);
    let counts =
        |world: &World| [left(world, &nonces), world.store.key_chains().expect("readable").len()];
    world.write(&[Write::DropContact(person(0))]);
    assert_eq!(counts(&world), [199; 2]);
    world.write(&[Write::TakePlace { heir: person(1), of: person(2) }]);
    assert_eq!(counts(&world), [197; 2]);
    world.store.delete_timed_messages().expect("a write");
    assert_eq!(counts(&world), [0; 2]);
}
