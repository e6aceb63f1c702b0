//! The user's Tor invites whose onion services run.

use core::fmt;

use tortalk_keys::IdentitySecret;
use tortalk_model::{MailboxKey, UnixMillis};
use zeroize::Zeroizing;

/// An open Tor invite (spec/invites.md).
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct OpenInvite {
    /// The Ed25519 seed of its onion service.
    pub seed: Zeroizing<[u8; 32]>,
    /// The public key of that service.
    pub public: [u8; 32],
    /// The intro mailbox that it names. It ends when that is replaced.
    pub mailbox: MailboxKey,
    /// When it ends, by our clock.
    pub expires_at: UnixMillis,
}

impl OpenInvite {
    /// Creates the record and derives the service's public key.
    pub fn new(seed: [u8; 32], mailbox: MailboxKey, expires_at: UnixMillis) -> Self {
        let public = *IdentitySecret::from_seed(seed).public().as_bytes();
        Self { seed: Zeroizing::new(seed), public, mailbox, expires_at }
    }
}

impl fmt::Debug for OpenInvite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("OpenInvite").field("expires_at", &self.expires_at).finish_non_exhaustive()
    }
}
