//! Tests of the writes with which a node regains contact.

use tortalk_model::envelope::key_id;
use tortalk_model::{ChainId, MailboxKey, UnixMillis};
use tortalk_records::{OutgoingMessage, Read, RepairState, ResentMessage, Write};
use tortalk_seal::ResendRequest;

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
    let chain_id = ChainId::from_bytes([4; 8]);
    state.open_resend = Some(ResendRequest { chain_id, from: 5, to: u64::MAX });
    state.last_resent = Some(ResentMessage::new(message_id(6), mailbox, key_id(&[7])));
    state.owed_receipts = vec![message_id(9), message_id(10)];
    let put = |state| Write::PutRepairState { contact: person(1), state };
    let restored = Write::RestoredAt(UnixMillis(8));
    world.write(&[put(state.clone()), Write::MailboxExposed(mailbox), restored]);
    let mut world = world.reopen();
    assert_eq!(world.store.restored_at().unwrap(), Some(UnixMillis(8)));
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
