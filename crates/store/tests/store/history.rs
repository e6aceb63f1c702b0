//! User queries.

use tortalk_model::UnixMillis;
use tortalk_records::{DeliveryState, Evidence, Write};
use tortalk_seal::{Body, BodyType, ReceiptKind};
use tortalk_store::{Direction, HistoryEntry, Rows};

use crate::world::{World, envelope, incoming, message_id, outgoing, person};

fn from(n: u8, who: u8, body: Body) -> Write {
    Write::PutIncoming(Box::new(incoming(n, who, body)))
}

fn to(n: u8, who: u8, text: &str) -> Write {
    Write::PutOutgoing(Box::new(outgoing(n, who, text)))
}

fn ids(entries: &[HistoryEntry]) -> Vec<u8> {
    let number = |entry: &HistoryEntry| (0..100).find(|n| message_id(*n) == entry.message_id);
    entries.iter().map(|entry| number(entry).expect("one of ours")).collect()
}

fn conversation() -> World {
    let mut world = World::new();
    world.write(&[
        to(1, 0, "Shall we meet at the harbour?"),
        from(2, 0, Body::Text("Yes, at the old HARBOUR.".into())),
        from(3, 1, Body::ContactRequest { card: vec![1], text: "Met you at the harbour".into() }),
        from(4, 0, Body::Card { card: vec![1] }),
        from(5, 0, Body::Unknown { body_type: BodyType(99), bytes: vec![1] }),
        to(6, 1, "Who are you?"),
    ]);
    world
}

#[test]
fn an_optional_row_selects_the_same_pages_as_rows() {
    let store = &conversation().store;
    let newest = store.history(None, None, 2).expect("a read");
    assert_eq!(ids(&newest), [6, 5]);
    let before = newest[1].row;
    assert_eq!(ids(&store.history(None, Some(before), 2).expect("a read")), [3, 2]);
    let hits = store.search("harbour", None, None, 9).expect("a read");
    assert_eq!(ids(&hits), [3, 2, 1]);
    let older = store.search("harbour", None, Some(hits[0].row), 9).expect("a read");
    assert_eq!(ids(&older), [2, 1]);
}

#[test]
fn pages_go_back_in_time_and_leave_out_what_nobody_sees() {
    let world = conversation();
    let all = world.store.history(None, Rows::ALL, 10).expect("a read");
    assert_eq!(ids(&all), [6, 5, 3, 2, 1]);
    let page = world.store.history(None, Rows::ALL, 2).expect("a read");
    assert_eq!(ids(&page), [6, 5]);
    let page = world.store.history(None, Rows::before(page[1].row), 2).expect("a read");
    assert_eq!(ids(&page), [3, 2]);
    assert_eq!(ids(&world.store.history(Some(&person(0)), Rows::ALL, 2).expect("a read")), [5, 2]);
    assert_eq!(ids(&world.store.history(Some(&person(1)), Rows::ALL, 9).expect("a read")), [6, 3]);
    assert_eq!(world.store.history(Some(&person(2)), Rows::ALL, 9), Ok(Vec::new()));
}

#[test]
fn pages_go_forward_in_time_from_a_row() {
    let world = conversation();
    let rows = |with: Option<u8>, rows, limit| {
        let with = with.map(person);
        ids(&world.store.history(with.as_ref(), rows, limit).expect("a read"))
    };
    let row = |n| {
        let entry = world.store.message(&message_id(n)).expect("a read").expect("a message");
        entry.row
    };
    assert_eq!(rows(None, Rows::after(row(1)), 2), [3, 2]);
    assert_eq!(rows(None, Rows::after(row(3)), 9), [6, 5]);
    assert_eq!(rows(Some(0), Rows::after(row(1)), 1), [2]);
    let between = Rows { after: Some(row(1)), ..Rows::before(row(6)) };
    assert_eq!(rows(None, between, 9), [5, 3, 2]);
    assert_eq!(rows(None, between, 1), [2]);
    assert_eq!(rows(None, Rows::after(row(6)), 9), [0u8; 0]);
    assert_eq!(rows(None, Rows::after(u64::MAX), 9), [0u8; 0]);
    let found = |rows, limit| ids(&world.store.search("harb", None, rows, limit).expect("a read"));
    assert_eq!(found(Rows::after(row(1)), 9), [3, 2]);
    assert_eq!(found(Rows::after(row(1)), 1), [2]);
    assert_eq!(found(Rows { after: Some(row(1)), ..Rows::before(row(3)) }, 9), [2]);
    assert_eq!(found(Rows::after(u64::MAX), 9), [0u8; 0]);
}

#[test]
fn the_newest_with_each_person_is_what_people_see() {
    let mut world = World::new();
    assert_eq!(world.store.newest(), Ok(Vec::new()));
    drop(world);
    world = conversation();
    assert_eq!(ids(&world.store.newest().expect("a read")), [6, 5]);
    world.write(&[from(7, 0, Body::Card { card: vec![1] }), to(8, 0, "later")]);
    assert_eq!(ids(&world.store.newest().expect("a read")), [8, 6]);
}

#[test]
fn search_narrows_by_person_and_row() {
    let world = conversation().reopen();
    let found = |words, with: Option<u8>, before| {
        let with = with.map(person);
        let rows = Rows { before, ..Rows::ALL };
        ids(&world.store.search(words, with.as_ref(), rows, 9).expect("a read"))
    };
    assert_eq!(found("harb", None, None), [3, 2, 1]);
    assert_eq!(found("harbour meet", None, None), [1]);
    assert_eq!(found("harb", Some(0), None), [2, 1]);
    assert_eq!(found("harb", None, Some(3)), [2, 1]);
    assert_eq!(found("harb", Some(2), None), [0u8; 0]);
    assert_eq!(ids(&world.store.search("harb", None, Rows::ALL, 1).expect("a read")), [3]);
}

#[test]
fn an_entry_shows_what_its_evidence_allows() {
    let mut world = conversation();
    let state = |world: &World| {
        let entry = world.store.message(&message_id(1)).expect("a read").expect("a message");
        assert_eq!(entry.direction, Direction::Outgoing);
        entry.state
    };
    assert_eq!(state(&world), Some(DeliveryState::WaitingForKey));
    let (message_id, at) = (message_id(1), UnixMillis(5));
    world.write(&[Write::SealedIn { message_id, envelope_id: envelope(1).id() }]);
    assert_eq!(state(&world), Some(DeliveryState::Queued));
    for n in [1, 2, 2] {
        let evidence = Evidence::Handed { peer: person(n), at: UnixMillis(u64::from(n)) };
        world.write(&[Write::AddEvidence { message_id, evidence }]);
    }
    assert_eq!(state(&world), Some(DeliveryState::Handed { peers: 2 }));
    let kind = ReceiptKind::Delivered;
    let evidence = Evidence::Receipt { kind, at, proof: [7; 200].into() };
    world.write(&[Write::AddEvidence { message_id, evidence }]);
    let world = world.reopen();
    assert_eq!(state(&world), Some(DeliveryState::Delivered));
    let entry = world.store.message(&message_id).expect("a read").expect("a message");
    assert_eq!(entry.evidence.len(), 3);
    assert_eq!(entry.evidence[2], Evidence::Receipt { kind, at, proof: [].into() });
}

#[test]
fn unread_counts_what_people_see_until_it_is_read() {
    let mut world = conversation();
    let mut unread = world.store.unread().expect("a read");
    unread.sort_by_key(|(_, count)| *count);
    assert_eq!(unread, [(person(1), 1), (person(0), 2)]);
    world.write(&[Write::MarkRead(message_id(2)), Write::MarkRead(message_id(3))]);
    let world = world.reopen();
    assert_eq!(world.store.unread(), Ok(vec![(person(0), 1)]));
    let entry = world.store.message(&message_id(2)).expect("a read").expect("a message");
    assert!(entry.read);
}
