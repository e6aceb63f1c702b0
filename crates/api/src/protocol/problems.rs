//! Contacts whom messages may not reach until a user acts.

use serde::{Deserialize, Serialize};

/// A contact whom messages may not reach.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ContactProblem {
    /// The contact's identity.
    pub identity: String,
    /// The contact's local name.
    pub name: String,
    /// The most specific reason that applies.
    pub kind: ProblemKind,
    /// The strangers who ask to be a contact and claim, without proof, to be their new key.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub claimed_by: Vec<String>,
}

impl ContactProblem {
    /// Creates the entry for one contact.
    pub const fn new(identity: String, name: String, kind: ProblemKind) -> Self {
        Self { identity, name, kind, claimed_by: Vec::new() }
    }
}

/// A reason why messages may not reach a contact.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ProblemKind {
    /// Their key has revoked itself, and no successor has been proved with their recovery code.
    KeyDisowned,
    /// A stranger who asks to be a contact claims to be their new key, without a valid proof.
    UnprovedSuccessor,
    /// They are linked and treat this node as a stranger, although they once accepted it.
    NotAccepted,
    /// They are not linked, and the last attempt to connect has failed at each of their relays.
    RelaysUnreachable,
    /// They have not answered since this profile's key was replaced.
    NewKeyUnconfirmed,
    /// A message is waiting, because no valid key of theirs is known.
    NoKey,
    /// A message, request or card has had no receipt for a day.
    Unanswered,
    /// Safety is on, they are not linked, and their card names neither an onion service nor a
    /// usable relay.
    NoOnionAddress,
    /// Their key is revoked or replaced, and only their conversation is left. No action is needed.
    KeyRevoked,
    /// A value unknown to this version.
    #[serde(other)]
    Other,
}

impl ProblemKind {
    /// True if the contact's key has ended. They are listed as blocked, and cannot be unblocked.
    pub const fn is_revocation(self) -> bool {
        matches!(self, Self::KeyDisowned | Self::KeyRevoked)
    }
}
