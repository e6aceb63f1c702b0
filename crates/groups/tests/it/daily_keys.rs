//! Retransmissions and asks triggered by daily keys (spec/group-keys.md).

use tortalk_groups::{Host as _, Operation};
use tortalk_model::bytes::Writer;
use tortalk_seal::SealingSecret;

use crate::hostile::write;
use crate::node::{Node, item};

const DAY_MS: u64 = 86_400_000;

impl Node {
    fn with_daily_key() -> Self {
        let mut node = Self::synchronised();
        node.host.daily_key = Some((node.host.now().wall, SealingSecret::from_seed([9; 32])));
        node
    }

    /// Has member 1 send the key from this seed, which has been in use for `age_ms`.
    fn receive_daily_key(&mut self, seed: u8, age_ms: u64, is_wanted: bool) {
        let key = Writer::new().u64(self.host.now().wall.0 - age_ms).raw(&[0; 8]);
        let secret = SealingSecret::from_seed([seed; 32]);
        let key = key.u8(is_wanted.into()).raw(secret.public().as_bytes());
        let packet = Writer::new().raw(self.id.as_bytes()).u8(91).bytes16(key.as_slice());
        self.receive_bytes(1, packet.as_slice());
    }
}

// req: GKY-11
#[test]
fn a_new_key_brings_a_timed_text_again_only_if_the_last_was_old() {
    for (age_ms, is_repeated) in [(0, false), (10 * DAY_MS, true)] {
        let mut node = Node::with_daily_key();
        node.change(Operation::Timer(3600));
        node.receive_daily_key(1, age_ms, false);
        let text = item(&write(&mut node).unwrap());
        assert!(node.items_for(1).contains(&text));
        node.receive_daily_key(2, 0, false);
        assert_eq!(node.items_for(1).contains(&text), is_repeated);
    }
}

// req: GKY-17
#[test]
fn another_member_is_asked_while_one_still_wants_our_key() {
    for is_wanted in [false, true] {
        let mut node = Node::with_daily_key();
        node.receive_daily_key(1, 0, is_wanted);
        assert!(!node.asks(2));
        node.wait(5000);
        assert_eq!(node.asks(2), is_wanted);
    }
}
