//! The pending deletions for a contact who was blocked or removed.

use tortalk_model::EnvelopeId;

/// The deletions that were under way when a contact was blocked or removed.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Parting {
    /// Their contact card, which names their relays and onion service.
    pub card: Vec<u8>,
    /// The only envelopes that may be sent to them.
    pub envelopes: Vec<EnvelopeId>,
}

impl Parting {
    /// Creates the record.
    pub const fn new(card: Vec<u8>, envelopes: Vec<EnvelopeId>) -> Self {
        Self { card, envelopes }
    }
}

/// Omits the card, which holds secrets.
impl core::fmt::Debug for Parting {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "Parting({} envelopes)", self.envelopes.len())
    }
}
