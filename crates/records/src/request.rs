//! Pending contact requests.

use core::fmt;
use core::net::IpAddr;

use tortalk_model::limits::reach::REQUESTS_PER_CARRIER_MAX;
use tortalk_model::limits::{REQUESTS_PER_ADDRESS_MAX, REQUESTS_PER_RELAY_MAX};
use tortalk_model::{IdentityKey, MessageId, RelayKey, SignedHash, UnixMillis};

/// A contact request awaiting the user's decision.
#[derive(Clone, PartialEq, Eq)]
pub struct ContactRequest {
    /// The requester, authenticated by the message's signature.
    pub identity: IdentityKey,
    /// The self-chosen name. It may be empty and may impersonate anyone.
    pub name: String,
    /// The requester's validated contact card.
    pub card: Vec<u8>,
    /// The accompanying text: at most 1,024 bytes, may be empty.
    pub text: String,
    /// The message's id.
    pub message_id: MessageId,
    /// The hash of the message's signed bytes.
    pub signed_hash: SignedHash,
    /// When it was written, by the sender's clock.
    pub sent_at: UnixMillis,
    /// When it was stored here, by our clock.
    pub received_at: UnixMillis,
    /// The source of the request.
    pub source: RequestSource,
}

impl fmt::Debug for ContactRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Omit the card, which holds contact-only secrets, and the private text.
        f.debug_struct("ContactRequest")
            .field("identity", &self.identity)
            .field("message_id", &self.message_id)
            .field("source", &self.source)
            .finish_non_exhaustive()
    }
}

/// The source of a request. Each source has its own limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestSource {
    /// A link with a peer at this address.
    Address(IpAddr),
    /// A relay.
    Relay(RelayKey),
    /// The onion service of any of our Tor invites.
    Invite,
    /// A contact who carried it.
    Carrier(IdentityKey),
    /// A wrapper, from a pool or a bundle.
    Wrapper,
}

impl RequestSource {
    /// Returns the maximum number of pending requests from this source.
    pub fn limit(self) -> usize {
        match self {
            // req: REQ-18
            Self::Address(_) => REQUESTS_PER_ADDRESS_MAX,
            Self::Relay(_) | Self::Invite | Self::Wrapper => REQUESTS_PER_RELAY_MAX,
            Self::Carrier(_) => REQUESTS_PER_CARRIER_MAX,
        }
    }
}
