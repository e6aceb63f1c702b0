//! Deleted messages are gone from the files, even for someone who has the profile key.

use std::collections::BTreeSet;

use rusqlite::Connection;
use tortalk_model::entropy::Entropy as _;
use tortalk_model::{ChainId, UnixMillis};
use tortalk_records::{IncomingMessage, OutgoingMessage, Placement, Read as _, Write};
use tortalk_seal::Body;
use tortalk_store::vault::ProfileKey;
use tortalk_store::{Change, Rows, Store, salvage};
use tortalk_testkit::{Seeded, contains_bytes};

use crate::schema4::{nullable, numbers};
use crate::world::{
    World, action, delete, edit, entropy, files_of, incoming, key, message_id, numbered_id,
    outgoing, person,
};

const SECRET: &str = "the key is under the mat";

fn text(n: u32, from: u8, text: String) -> Write {
    let base = incoming(1, from, Body::Text(text));
    let (message_id, counter) = (numbered_id(n), n.into());
    Write::PutIncoming(Box::new(IncomingMessage { message_id, counter, ..base }))
}

/// Returns the nonces of the rows that decrypt to something with the secret in it. Without its
/// nonce, no copy of a row can be decrypted.
fn nonces_of_secret(world: &World) -> BTreeSet<Vec<u8>> {
    let copy = tortalk_testkit::folder_in_memory();
    for name in ["store.sqlite", "store.sqlite-wal"] {
        std::fs::copy(world.dir.path().join(name), copy.path().join(name)).expect("a copy");
    }
    let db = Connection::open(copy.path().join("store.sqlite")).expect("the copy");
    let query = "SELECT id, conversation, direction, shown, number, bytes, sealed
        FROM message JOIN nonce ON nonce.message = id";
    let mut query = db.prepare(query).expect("a query");
    let secret = query.query_map([], |row| {
        let head = numbers(&[0, 1, 2, 3].map(|at| row.get_unwrap(at)));
        let (context, nonce) = ([head, nullable(row.get(4)?)].concat(), row.get::<_, Vec<u8>>(5)?);
        let sealed = [nonce.clone(), row.get(6)?].concat();
        let plaintext = key().open("store/message", &context, &sealed).expect("the profile key");
        Ok(contains_bytes(&plaintext, SECRET.as_bytes()).then_some(nonce))
    });
    secret.expect("rows").filter_map(|nonce| nonce.expect("a row")).collect()
}

/// Applies `writes`, and checks the files of the open database for the rows that held the secret.
#[track_caller]
fn assert_erases(world: &mut World, writes: &[Write]) {
    let nonces = nonces_of_secret(world);
    let left = |world: &World| {
        let files = files_of(world.dir.path());
        files.windows(24).filter(|window| nonces.contains(*window)).count()
    };
    assert!(!nonces.is_empty() && left(world) >= nonces.len(), "the scan finds them beforehand");
    world.write(writes);
    world.finish_work();
    assert_eq!(left(world), 0, "a nonce is left in the files");
    assert_eq!(nonces_of_secret(world), BTreeSet::new());
    assert_eq!(world.store.search(SECRET, None, Rows::ALL, 9), Ok(Vec::new()));
}

// req: ACT-10
#[test]
fn each_way_of_deleting_erases_the_text_and_its_edits() {
    let received =
        |text: &str| Write::PutIncoming(Box::new(incoming(1, 0, Body::Text(text.into()))));
    let for_me = Write::DeleteMessage(message_id(1));
    for deletion in [for_me, action(11, 0, delete(), 1), Write::ClearConversation(person(0))] {
        for edited in [false, true] {
            let mut world = World::new();
            world.write(&[received(if edited { "harmless" } else { SECRET })]);
            if edited {
                world.write(&[action(10, 0, edit(1, SECRET), 1)]);
            }
            assert_erases(&mut world, core::slice::from_ref(&deletion));
        }
    }
    let mut world = World::new();
    world.write(&[Write::PutOutgoing(Box::new(outgoing(1, 0, SECRET)))]);
    assert_erases(&mut world, &[Write::DeleteMessage(message_id(1))]);
}

/// Rows of mixed sizes that are edited and deleted at random make SQLite move them between pages.
#[test]
fn nothing_is_left_of_rows_that_were_moved_between_pages() {
    const MESSAGES: u32 = 3_000;
    let (mut world, mut random) = (World::new(), Seeded::new(7));
    let mut draw = |below: u32| u32::from_be_bytes(random.bytes()) % below;
    let texts: Vec<_> = (0..MESSAGES)
        .map(|n| {
            let word = if n % 3 == 0 { SECRET } else { "harmless" };
            text(n, 0, format!("{word} {}", "x".repeat(draw(900) as usize)))
        })
        .collect();
    world.write(&texts);
    let harmless = (0..MESSAGES).map(|_| draw(MESSAGES)).filter(|n| n % 3 != 0);
    world.write(&harmless.map(|n| Write::DeleteMessage(numbered_id(n))).collect::<Vec<_>>());
    let secret = (0..MESSAGES).step_by(3).map(|n| Write::DeleteMessage(numbered_id(n)));
    assert_erases(&mut world, &secret.collect::<Vec<_>>());
}

// req: ACT-13
#[test]
fn a_deleted_message_stays_deleted_through_key_changes_and_repairs() {
    let mut world = World::new();
    world.write(&[text(1, 0, "one".into()), text(2, 0, "two".into())]);
    world.write(&[Write::DeleteMessage(numbered_id(2))]);
    assert_eq!(world.store.take_changes(), [Change::Deleted(person(0), numbered_id(2))]);
    assert_eq!(world.store.unread_from(&person(0)), Ok(1));

    let place = |name: &str| world.dir.path().join(name);
    let (copy, fresh, other) = (place("copy"), place("fresh"), || ProfileKey::from_bytes([9; 32]));
    world.store.copy_with_key(&copy, other(), &mut |_, _| {}).expect("a copy");
    let found = salvage(&copy, &fresh, &place("scratch"), other(), entropy()).expect("a repair");
    assert!(found.is_sound);
    world.store = Store::open(&fresh, other(), entropy()).expect("it opens");

    world.write(&[text(2, 0, "two".into()), text(3, 0, "three".into())]);
    let history = world.store.history(None, Rows::ALL, 9).expect("readable");
    let rows: Vec<_> = history.iter().map(|entry| (entry.row, entry.message_id)).collect();
    assert_eq!(rows, [(3, numbered_id(3)), (1, numbered_id(1))], "rows are not used again");
    let heard = world.store.heard(&person(0), &ChainId::from_bytes([1; 8])).expect("readable");
    assert!(heard.contains(&2), "it does not count as missing");
}

#[test]
fn clearing_resumes_after_a_restart_and_spares_what_arrives_meanwhile() {
    const MESSAGES: u32 = 9_000;
    let mut world = World::new();
    let due = OutgoingMessage { next_try: Some(UnixMillis(1)), ..outgoing(1, 0, "under way") };
    world.write(&[Write::PutOutgoing(Box::new(due)), text(0, 1, "elsewhere".into())]);
    world.write(&(1..=MESSAGES).map(|n| text(n, 0, "old".into())).collect::<Vec<_>>());
    let placement = Write::SetPlacement { contact: person(0), placement: Placement::Deleted };
    world.write(&[Write::ClearConversation(person(0)), placement]);
    assert_eq!(world.store.is_clearing(&person(0)), Ok(true));

    let mut world = world.reopen();
    world.write(&[text(MESSAGES + 1, 0, "new".into())]);
    assert_eq!(world.finish_work(), [Change::Cleared(person(0))]);
    let entries = world.store.timeline(None, Rows::ALL, 9).expect("readable");
    let texts: Vec<_> = entries.iter().filter_map(|entry| entry.content.text()).collect();
    assert_eq!(texts, ["new", "elsewhere", "under way"]);
    assert_eq!(world.store.unread_from(&person(0)), Ok(1));
    assert_eq!(world.store.conversation(&person(0)).map(|it| it.placement), Ok(Placement::Listed));
}

#[test]
fn a_backup_omits_disappearing_messages() {
    let mut world = World::new();
    let timed = Body::Timed { seconds: 30, inner: Box::new(Body::Text(SECRET.into())) };
    world.write(&[Write::PutIncoming(Box::new(incoming(1, 0, timed))), text(2, 0, "kept".into())]);
    assert_eq!(nonces_of_secret(&world).len(), 1);
    world.store.delete_timed_messages().expect("a write");
    assert_eq!(nonces_of_secret(&world).len(), 0);
    assert_eq!(world.store.history(None, Rows::ALL, 9).map(|all| all.len()), Ok(1));
}
