use tortalk_keys::IdentitySecret;
use tortalk_model::limits::key_chains::{KEY_CHAINS_MAX, SKIP_DISTANCE_MAX, SKIPPED_KEYS_MAX};
use tortalk_model::{ChainId, DeviceId, UnixMillis};
use tortalk_testkit::Seeded;

use super::*;
use crate::{Body, Draft};

struct Pair {
    sending: SendingChain,
    receiving: ReceivingChains,
    message: SignedMessage,
    random: Seeded,
}

impl Pair {
    fn new() -> Self {
        let draft = Draft {
            audience: IdentitySecret::from_seed([2; 32]).public(),
            device_id: DeviceId::from_bytes([3; 8]),
            nonce: tortalk_model::Nonce::from_bytes([4; 16]),
            sent_at: UnixMillis(5),
            chain_id: ChainId::from_bytes([6; 8]),
            counter: 1,
            body: Body::Text("hello".into()),
        };
        let message =
            SignedMessage::sign(&IdentitySecret::from_seed([1; 32]), draft).expect("valid");
        let (sending, receiving) = Default::default();
        Self { sending, receiving, message, random: Seeded::new(1) }
    }

    /// Takes keys, from a new chain if the prekey was used.
    fn keys(&mut self, count: usize) -> Vec<MessageKey> {
        self.sending.adopt(self.receiving.ensure_prekey(UnixMillis(0), &mut self.random), &[]);
        (0..count)
            .map(|_| self.sending.take_key(&self.message, &mut self.random).expect("a chain"))
            .collect()
    }

    fn opens(&mut self, key: &MessageKey) -> bool {
        let stored = self.receiving.write(Writer::new()).into_vec();
        assert!(stored.len() <= self.receiving.stored_len());
        self.receiving = ReceivingChains::read(&mut Reader::new(&stored)).expect("within limits");
        let fields = self.message.fields();
        self.receiving
            .decrypt((&fields.sender, &fields.audience), key.slot(), &key.encrypt(b"x"))
            .is_some()
    }
}

// req: KCH-05, KCH-12, KCH-32
#[test]
fn only_the_newest_skipped_seeds_are_kept_and_each_opens_once() {
    let mut pair = Pair::new();
    let keys = pair.keys(SKIPPED_KEYS_MAX + 2);
    let last = keys.len() - 1;
    assert_eq!(
        [last, last, 0, 1, 1].map(|at| pair.opens(&keys[at])),
        [true, false, false, true, false]
    );
}

// req: KCH-31
#[test]
fn only_the_chains_that_were_used_last_are_kept() {
    let (mut pair, mut late) = (Pair::new(), Vec::new());
    for _ in 0..=KEY_CHAINS_MAX {
        let keys = pair.keys(2);
        assert!(pair.opens(&keys[0]));
        late.push(keys[1].clone());
    }
    assert!(!pair.opens(&late[0]) && late[1..].iter().all(|key| pair.opens(key)));
}

// req: KCH-13
#[test]
fn a_message_that_skips_too_far_ends_its_chain() {
    let mut pair = Pair::new();
    let keys = pair.keys(SKIP_DISTANCE_MAX as usize + 3);
    assert_eq!([0, keys.len() - 1, 1].map(|at| pair.opens(&keys[at])), [true, false, false]);
}

// req: KCH-06
#[test]
fn a_prekey_of_small_order_starts_no_chain() {
    let mut pair = Pair::new();
    pair.sending.adopt(Prekey { public: [0; 32], number: 1 }, &[]);
    assert!(pair.sending.take_key(&pair.message, &mut pair.random).is_none());
    assert!(!pair.sending.is_ready());
}
