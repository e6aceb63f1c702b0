//! Delivery states, and helpers for the evidence behind them (spec/delivery.md).

use std::sync::Arc;
use tortalk_model::UnixMillis;
use tortalk_model::limits::ENVELOPE_LIFE_MAX;
use tortalk_seal::OpenedMessage;

use crate::store_write::{Evidence, OutgoingMessage};

pub use tortalk_records::DeliveryState;

/// The reason a message is re-evaluated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum RetryCause {
    /// New information: a card, a clock reading or a contact's acceptance.
    Change,
    /// The recipient has a new store and has since presented a card.
    NewStore,
    /// The recipient may have discarded the envelope, or no longer fetches from where it is.
    Resync,
    /// The recipient rejected the envelope because of its key.
    Refused,
    /// The recipient is linked but has not proved the envelope's mailbox.
    Unproved,
    /// A retry is due.
    Time,
    /// The recipient's program has lost a feature that the envelope may need.
    Downgraded,
    /// This profile is a copy. The other copy may have delivered the same envelope.
    Copied,
}

/// Returns true if a peer or relay has acknowledged storing the message.
pub(crate) fn is_acknowledged(message: &OutgoingMessage) -> bool {
    let stored = |evidence: &Evidence| {
        matches!(evidence, Evidence::Handed { .. } | Evidence::AtRelay { .. })
    };
    message.evidence.iter().any(stored)
}

/// Returns a received message's signed bytes and signature, to keep as proof.
pub(crate) fn proof_of(opened: &OpenedMessage) -> Arc<[u8]> {
    [opened.bytes(), opened.signature().as_bytes()].concat().into()
}

/// Returns how long to remember a seen envelope. Holders add their tolerance.
pub(crate) fn remember_until(expires_at: UnixMillis, now: UnixMillis) -> UnixMillis {
    // A sender with a wrong clock may claim any expiry, so cap it at the maximum envelope lifetime.
    let longest = now.saturating_add(ENVELOPE_LIFE_MAX);
    expires_at.clamp(now, longest)
}
