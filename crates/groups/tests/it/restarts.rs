//! Runs that follow each other quickly, as the commands of a script do.

use std::collections::BTreeMap;

use tortalk_groups::Packet;

use crate::hostile::write;
use crate::node::{Node, item};

const DAY_MS: u64 = 86_400_000;

#[test]
fn a_bundle_gets_the_last_text_however_soon_the_node_restarts() {
    for pause_ms in [0, 100, 5000, -5000] {
        let mut node = Node::new();
        node.host.held = Some(BTreeMap::new());
        // This packet is made after the clock was last stored.
        node.host.advance(500);
        write(&mut node).unwrap();
        node.wait(0);
        let last = item(&write(&mut node).unwrap());
        node.wait(0);

        node.restart(pause_ms);
        node.groups.stop_gathering();
        node.wait(0);
        let packets = node.host.held.iter().flatten().map(|(_, one)| Packet::parse(one).unwrap());
        let readers = packets.filter(|packet| packet.items.contains(&last)).count();
        assert_eq!(readers, 2, "after {pause_ms} ms");
    }
}

// req: GRP-35
#[test]
fn a_member_is_asked_after_twelve_days_without_a_run() {
    for (days, expected) in [(5, 0), (12, 1)] {
        let mut node = Node::synchronised();
        // The routine exchanges end within this time.
        for _ in 0..10 {
            node.wait(DAY_MS);
            node.items_for(1);
        }
        (node.host.outbox, node.host.held) = (None, Some(BTreeMap::new()));
        node.restart((days * DAY_MS).cast_signed());
        node.wait(60_000);
        assert_eq!(node.asks_sent(), expected, "{days}");
    }
}
