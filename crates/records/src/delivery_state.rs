//! Delivery state of an outgoing message, derived from its evidence (spec/delivery.md).

use tortalk_seal::{BodyType, ReceiptKind};

use crate::NOTE_TO_SELF;
use crate::store_write::{Evidence, OutgoingMessage};

/// The delivery state of an outgoing message.
///
/// It is computed from the stored evidence and never stored itself, so it cannot claim more than
/// the evidence shows (DLV-01).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeliveryState {
    /// Stored locally.
    Queued,
    /// Stored locally; the recipient's key is not known yet.
    WaitingForKey,
    /// Peers have acknowledged storing it.
    Handed {
        /// The number of peers.
        peers: u32,
    },
    /// One of the recipient's relays has signed a storage receipt.
    AtRelay,
    /// The recipient's signed delivery receipt has arrived.
    Delivered,
    /// The recipient's read receipt has arrived.
    Read,
    /// All attempts ended without a receipt.
    NotConfirmed,
    /// The user cancelled it.
    Cancelled,
    /// A note to self, which is never sent.
    Saved,
}

impl DeliveryState {
    /// Returns the strongest state that a message's evidence supports (DLV-02).
    pub fn of(message: &OutgoingMessage) -> Self {
        let has = |wanted: ReceiptKind| {
            message.evidence.iter().any(
                |evidence| matches!(evidence, Evidence::Receipt { kind, .. } if *kind == wanted),
            )
        };
        let peers =
            message.evidence.iter().filter(|e| matches!(e, Evidence::Handed { .. })).count();
        if message.contact == NOTE_TO_SELF {
            Self::Saved
        } else if has(ReceiptKind::Read) {
            Self::Read
        } else if has(ReceiptKind::Delivered) {
            Self::Delivered
        } else if message.evidence.iter().any(|e| matches!(e, Evidence::Cancelled { .. })) {
            Self::Cancelled
        } else if message.evidence.iter().any(|e| matches!(e, Evidence::GaveUp { .. })) {
            Self::NotConfirmed
        } else if message.envelope_id.is_none() && !is_request_with_recipient(message) {
            Self::WaitingForKey
        } else if message.evidence.iter().any(|e| matches!(e, Evidence::AtRelay { .. })) {
            // req: DLV-15
            Self::AtRelay
        } else if peers > 0 {
            Self::Handed { peers: u32::try_from(peers).unwrap_or(u32::MAX) }
        } else {
            Self::Queued
        }
    }

    /// Returns true if no further delivery attempts will be made.
    pub const fn is_final(self) -> bool {
        matches!(
            self,
            Self::Delivered | Self::Read | Self::NotConfirmed | Self::Cancelled | Self::Saved
        )
    }

    /// Returns the state's name in the spec, control protocol and user interface.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Queued => "queued",
            Self::WaitingForKey => "waiting for key",
            Self::Handed { .. } => "handed",
            Self::AtRelay => "at relay",
            Self::Delivered => "delivered",
            Self::Read => "read",
            Self::NotConfirmed => "not confirmed",
            Self::Cancelled => "cancelled",
            Self::Saved => "saved",
        }
    }
}

/// True for a request that the recipient has stored. It has no envelope while an updated version
/// waits for our relay (REQ-30), but the recipient can answer the earlier one.
fn is_request_with_recipient(message: &OutgoingMessage) -> bool {
    let is_recipient =
        |one: &Evidence| matches!(one, Evidence::Handed { peer, .. } if *peer == message.contact);
    message.body_type == BodyType::CONTACT_REQUEST && message.evidence.iter().any(is_recipient)
}
