//! The pictures of contacts.

use tortalk_records::{ContactStatus, Retirement, Write};
use tortalk_seal::{Avatar, Body};
use tortalk_store::ChatState;

use crate::world::{World, contact, incoming, person};

fn jpeg(side: u16) -> Vec<u8> {
    let [high, low] = side.to_be_bytes();
    vec![0xff, 0xd8, 0xff, 0xc0, 0, 7, 8, high, low, high, low, 0xff, 0xd9]
}

fn receive(world: &mut World, (n, from): (u8, u8), revision: u64, side: u16) {
    let body = Body::Avatar(Avatar::new(revision, jpeg(side)));
    world.write(&[Write::PutIncoming(Box::new(incoming(n, from, body)))]);
}

fn shown(world: &World, of: u8) -> Vec<u8> {
    world.store.avatar(&person(of)).expect("readable").unwrap_or_default().picture
}

// req: AVT-03, AVT-04
#[test]
fn the_highest_revision_stays_even_if_its_picture_is_invalid() {
    let mut world = World::new();
    let steps = [
        (5, 8, jpeg(8)),
        (4, 7, jpeg(8)),
        (5, 6, jpeg(8)),
        (7, 513, Vec::new()),
        (6, 5, Vec::new()),
        (8, 4, jpeg(4)),
    ];
    for (n, (revision, side, expected)) in (1..).zip(steps) {
        receive(&mut world, (n, 0), revision, side);
        assert_eq!(shown(&world, 0), expected, "step {n}");
    }
    assert_eq!(shown(&world.reopen(), 0), jpeg(4));
}

// req: AVT-05
#[test]
fn a_picture_ends_with_its_key_or_its_contact() {
    let mut world = World::new();
    world.write(&[Write::PutContact(Box::new(contact(0, "Bob")))]);
    receive(&mut world, (1, 0), u64::MAX, 8);
    world.write(&[Write::TakePlace { heir: person(1), of: person(0) }]);
    assert!(shown(&world, 1).is_empty());
    receive(&mut world, (2, 1), 1, 7);
    assert_eq!(shown(&world, 1), jpeg(7));
    world.write(&[Write::DropContact(person(1))]);
    assert_eq!(world.store.avatar_revisions().expect("readable"), []);
}

#[test]
fn a_removed_contact_whose_key_was_revoked_leaves_no_picture_or_draft() {
    let mut world = World::new();
    world.write(&[Write::PutContact(Box::new(contact(0, "Bob")))]);
    receive(&mut world, (1, 0), 1, 8);
    let mut state = ChatState::default();
    state.draft = "unsent".into();
    world.store.begin().expect("a transaction");
    world.store.put_chat_state(&person(0), &state).expect("a draft");
    world.store.commit().expect("a commit");

    let mut removed = contact(0, "");
    removed.standing = ContactStatus::Unwanted;
    removed.recovery.ended = Some(Retirement::Revoked);
    world.write(&[Write::PutContact(Box::new(removed))]);
    assert!(shown(&world, 0).is_empty());
    assert_eq!(world.store.chat_state(&person(0)).expect("readable").draft, "");
}
