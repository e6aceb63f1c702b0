//! Stored state for recovery from a lost or stolen key.

use core::fmt;
use tortalk_keys::card::Items;
use tortalk_keys::recovery::Statement;

use tortalk_model::{IdentityKey, RecoveryHash};

/// A contact's recovery state.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Recovery {
    /// The hash of their recovery key, pinned on first use.
    pub hash: Option<RecoveryHash>,
    /// The retirement of their identity, if that key has declared one.
    pub ended: Option<Retirement>,
    /// The identity that theirs succeeded.
    pub before: Option<IdentityKey>,
    /// Their contact card from when they knew us by an earlier identity. Used to send them a
    /// contact request until they accept our new one.
    pub ask_by: Option<Vec<u8>>,
}

impl fmt::Debug for Recovery {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Omit the card, which holds contact-only secrets.
        f.debug_struct("Recovery")
            .field("hash", &self.hash)
            .field("ended", &self.ended)
            .field("before", &self.before)
            .finish_non_exhaustive()
    }
}

/// The reason an identity was retired.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Retirement {
    /// It was succeeded by this identity.
    Moved(IdentityKey),
    /// It was revoked.
    Revoked,
}

/// The recovery data published in our own cards.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct OwnRecovery {
    /// The hash of our recovery key, once there is one.
    pub hash: Option<RecoveryHash>,
    /// The succession statements of our earlier identities, oldest first.
    pub earlier: Vec<Statement>,
    /// Our recovery key's statement that retires this identity, if any.
    pub end: Option<Statement>,
    /// Text of the contact requests sent to the contacts of an earlier identity.
    pub greeting: String,
}

impl OwnRecovery {
    /// Returns `ext` with the recovery items added.
    pub fn added_to(&self, ext: &[u8]) -> Vec<u8> {
        let items = Items::of(ext).earlier(&self.earlier);
        let items = self.hash.iter().fold(items, |items, hash| items.recovery(hash));
        self.end.iter().fold(items, |items, end| items.end(end)).to_ext()
    }
}
