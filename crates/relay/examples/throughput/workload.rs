//! The envelopes of the benchmark, and the operations of a queue.

use std::time::Duration;

use tortalk_keys::{MailboxSecret, stamp};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::limits::{SUITE_1, SUITE_1_ENC_BYTES, SUITE_1_TAG_BYTES};
use tortalk_model::{Envelope, EnvelopeHeader, KeyId, MailboxKey, PurgeHash};
use tortalk_relay::env::{Clock, OsEntropy};

use crate::Failure;

pub(crate) const MAILBOXES: usize = 16;
pub(crate) const DEPOSIT_KEY: [u8; 32] = [5; 32];

/// An envelope of the smallest size, with its stamp.
pub(crate) struct Item {
    pub(crate) envelope: Envelope,
    pub(crate) stamp: [u8; 16],
}

/// A durable queue. Connecting is not timed.
pub(crate) trait Queue {
    type Sender;
    type Receiver;

    async fn sender(&self) -> Result<Self::Sender, Failure>;

    async fn receiver(&self) -> Result<Self::Receiver, Failure>;

    /// Returns when all items are durable. At most `window` are unconfirmed at a time.
    async fn send(
        &self,
        sender: &mut Self::Sender,
        items: Vec<&Item>,
        window: usize,
    ) -> Result<(), Failure>;

    /// Returns when `count` envelopes of this owner are fetched and durably acknowledged.
    async fn fetch(
        &self,
        receiver: Self::Receiver,
        owner: usize,
        count: usize,
    ) -> Result<(), Failure>;
}

pub(crate) fn secret(owner: usize) -> MailboxSecret {
    let mut seed = [0; 32];
    seed[..8].copy_from_slice(&(owner as u64).to_be_bytes());
    MailboxSecret::from_seed(seed)
}

pub(crate) fn mailboxes() -> Vec<MailboxKey> {
    (0..MAILBOXES).map(|owner| secret(owner).public()).collect()
}

/// Generates distinct envelopes for these mailboxes in turn. They are random, like ciphertext.
pub(crate) fn items(count: usize, mailboxes: &[MailboxKey]) -> Vec<Item> {
    let week = Duration::from_secs(7 * 24 * 3600);
    let expires_at = Clock::system().now().wall.saturating_add(week).ceil_to_hour();
    let item = |mailbox: &MailboxKey| {
        let mut sealed = [0; SUITE_1_ENC_BYTES + 256 + SUITE_1_TAG_BYTES];
        OsEntropy.fill(&mut sealed);
        let header = EnvelopeHeader {
            suite: SUITE_1,
            mailbox: *mailbox,
            key_id: KeyId::from_bytes([7; 8]),
            expires_at,
            purge_hash: PurgeHash::from_bytes(*sealed.first_chunk().expect("enough bytes")),
            ext: Vec::new(),
        };
        let envelope = Envelope::build(&header, &sealed).expect("a well-formed envelope");
        Item { stamp: stamp(&DEPOSIT_KEY, &envelope.id()), envelope }
    };
    mailboxes.iter().cycle().take(count).map(item).collect()
}
