//! Stored state for reaching a contact without a relay.

use core::fmt;
use core::net::SocketAddr;

use tortalk_model::UnixMillis;

/// What a node keeps about one contact for delivery without a relay.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct OffGridState {
    /// The card drops that they have handed to us.
    pub drops: Vec<HeldDrop>,
    /// When they did, by our clock.
    pub drops_at: Option<UnixMillis>,
    /// When our card with a new sealing key last went to them.
    pub key_sent_at: Option<UnixMillis>,
    /// The address at which our last dial reached them.
    pub address: Option<SocketAddr>,
    /// The id of the networks on which it did; `None` if the user entered the address.
    pub network: Option<[u8; 32]>,
}

/// A contact's card drop.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct HeldDrop {
    /// What a reader has to present.
    pub token: [u8; 32],
    /// The sequence of the card inside.
    pub seq: u64,
    /// The sealed card, 1 to 8,192 bytes.
    pub blob: Vec<u8>,
    /// The signature of the drop's mailbox, which only readers verify.
    pub signature: [u8; 64],
}

impl HeldDrop {
    /// Creates the record.
    pub const fn new(token: [u8; 32], seq: u64, blob: Vec<u8>, signature: [u8; 64]) -> Self {
        Self { token, seq, blob, signature }
    }
}

impl fmt::Debug for OffGridState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("OffGridState").field("drops", &self.drops.len()).finish_non_exhaustive()
    }
}
