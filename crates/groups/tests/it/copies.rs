//! Packets from the devices of members.

use tortalk_groups::{Item, Operation, Packet, Reception};

use crate::node::{Node, card, key};

// req: DEV-28
#[test]
fn a_card_that_overtakes_its_owners_admission_is_kept_for_later() {
    let mut node = Node::new();
    let packet = Packet::new(node.id, vec![Item::Card(card(3).as_bytes().to_vec())]);
    let receive = |node: &mut Node| {
        let reception = node.groups.receive_copies(&mut node.host, Some(key(3)), &packet);
        (reception, node.groups.cards().contains_key(&key(3)))
    };
    assert_eq!(receive(&mut node), (Reception::Early, false));
    node.change(Operation::Admit(key(3)));
    assert_eq!(receive(&mut node), (Reception::Done, true));
}
