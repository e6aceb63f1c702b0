//! Tests of the writes with which a node regains contact.

use tortalk_model::MailboxKey;
use tortalk_records::{OutgoingMessage, Read, RepairState, Write};

use crate::world::{World, contact, message_id, outgoing, person};

fn with_contact() -> World {
    let mut world = World::new();
    world.write(&[Write::PutContact(Box::new(contact(1, "Bob")))]);
    world
}

#[test]
fn repair_state_is_stored_until_it_is_the_default() {
    let mut world = with_contact();
    let mut state = RepairState::default();
    (state.former_cards, state.unchecked) = (vec![vec![1; 300], vec![2; 200]], true);
    let mailbox = MailboxKey::from_bytes([3; 32]);
    let put = |state| Write::PutRepairState { contact: person(1), state };
    world.write(&[put(state.clone()), Write::MailboxExposed(mailbox)]);
    let mut world = world.reopen();
    assert_eq!(world.store.repair_states().unwrap(), [(person(1), state)]);
    assert_eq!(world.store.exposed_mailbox().unwrap(), Some(mailbox));
    world.write(&[put(RepairState::default())]);
    assert_eq!(world.store.repair_states().unwrap(), []);
}

#[test]
fn a_replaced_message_keeps_its_id_and_position() {
    let mut world = with_contact();
    let [first, second] = [1, 2].map(|n| outgoing(n, 1, "text"));
    world.write(&[first.clone(), second].map(|one| Write::PutOutgoing(Box::new(one))));
    let replaced = OutgoingMessage { signed: vec![9; 200], counter: 7, ..first };
    world.write(&[Write::ReplaceOutgoing(Box::new(replaced.clone()))]);
    let world = world.reopen();
    assert_eq!(world.store.outgoing(&message_id(1)).unwrap(), Some(replaced));
    let latest = world.store.latest_written(&person(1), 9).unwrap();
    assert_eq!(latest, [message_id(2), message_id(1)]);
}
