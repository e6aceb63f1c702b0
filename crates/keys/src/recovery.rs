//! Recovery from a lost or stolen identity key (spec/recovery.md).
//!
//! A recovery key is derived from the [`Code`] on the recovery sheet. The profile stores only the
//! hash of the public key, which cards publish; the key itself exists only while the user enters
//! the code. It signs a [`Statement`] that either names an identity's successor or revokes the
//! identity.

use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::hash::{self, label};
use tortalk_model::limits::{EARLIER_MAX, STATEMENT_BYTES};
use tortalk_model::{IdentityKey, RecoveryHash, RecoveryKey};

use crate::{IdentitySecret, KeyError, RecoverySecret, Signature, crypto, identity_from_bytes};

mod code;

pub use code::{Code, CodeError};

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::Heir;

const LAYOUT: u8 = 1;
/// Placeholder for an absent successor.
const NO_SUCCESSOR: [u8; 32] = [0; 32];

/// Computes the hash by which contacts know a recovery key before it is used.
pub fn hash_of(key: &RecoveryKey) -> RecoveryHash {
    RecoveryHash::from_bytes(hash::labelled(label::RECOVERY_HASH, &[key.as_bytes()]))
}

/// The successor of an identity.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Successor {
    /// The new identity.
    pub identity: IdentityKey,
    /// The hash of the new identity's recovery key.
    pub recovery: RecoveryHash,
}

/// A succession or revocation statement, signed by an identity's recovery key.
///
/// ```text
/// layout u8 = 1 ‖ identity 32 ‖ heir 32 ‖ heir's recovery hash 32 ‖ recovery key 32
///   ‖ signature 64 over SIGN_RECOVERY and all before
/// ```
///
/// In a revocation, the successor (`heir`) and its hash are zero.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Statement {
    /// The identity being retired.
    pub identity: IdentityKey,
    /// The successor, or `None` for a revocation.
    pub heir: Option<Successor>,
    /// The recovery key that signed the statement.
    key: RecoveryKey,
    signature: Signature,
}

/// Error from parsing a statement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum StatementError {
    /// The bytes do not match the layout.
    #[error("malformed statement: {0}")]
    Layout(#[from] LayoutError),
    /// The layout number is unknown to this version.
    #[error("unknown statement layout {0}")]
    UnknownLayout(u8),
    /// An identity key is invalid.
    #[error("invalid identity in the statement: {0}")]
    Key(#[from] KeyError),
    /// The identity is named as its own successor.
    #[error("the statement names an identity as its own successor")]
    Itself,
    /// There is a recovery hash but no successor.
    #[error("the statement has a recovery hash but no successor")]
    HashOfNobody,
}

impl Statement {
    /// Signs a statement about `identity` with its recovery key.
    pub fn sign(secret: &RecoverySecret, identity: IdentityKey, heir: Option<Successor>) -> Self {
        let key = secret.public();
        let signature = secret.sign(label::SIGN_RECOVERY, &signed(&identity, heir, &key));
        Self { identity, heir, key, signature }
    }

    /// Signs a revocation with the identity key itself. Unlike a recovery key, that key
    /// cannot name a successor, because a thief may have it.
    pub fn self_revocation(secret: &IdentitySecret) -> Self {
        Self::sign(&RecoverySecret::from_seed(*secret.seed()), secret.public(), None)
    }

    /// Returns true if the statement is signed by the identity that it is about.
    pub fn is_self_signed(&self) -> bool {
        self.is_signed_by(&hash_of(&RecoveryKey::from_bytes(*self.identity.as_bytes())))
    }

    /// Parses a statement without verifying its signature.
    ///
    /// # Errors
    ///
    /// See [`StatementError`].
    pub fn parse(bytes: &[u8]) -> Result<Self, StatementError> {
        let mut reader = Reader::new(bytes);
        let layout = reader.u8("layout")?;
        // req: IDN-57
        if layout != LAYOUT {
            return Err(StatementError::UnknownLayout(layout));
        }
        let [identity, heir, recovery, key] = [
            reader.array("identity")?,
            reader.array("heir")?,
            reader.array("recovery")?,
            reader.array("key")?,
        ];
        let signature = Signature::from_bytes(reader.array("signature")?);
        reader.finish()?;
        let identity = identity_from_bytes(identity)?;
        let heir = if heir == NO_SUCCESSOR {
            // req: IDN-57
            if recovery != NO_SUCCESSOR {
                return Err(StatementError::HashOfNobody);
            }
            None
        } else {
            let recovery = RecoveryHash::from_bytes(recovery);
            Some(Successor { identity: identity_from_bytes(heir)?, recovery })
        };
        // req: IDN-57
        if heir.is_some_and(|heir| heir.identity == identity) {
            return Err(StatementError::Itself);
        }
        Ok(Self { identity, heir, key: RecoveryKey::from_bytes(key), signature })
    }

    /// Parses the concatenated statements that lead to `identity`, oldest first, without verifying
    /// their signatures. Returns an empty list if the chain is broken.
    // req: IDN-59
    pub fn parse_chain(value: &[u8], identity: &IdentityKey) -> Vec<Self> {
        if value.len() > EARLIER_MAX * STATEMENT_BYTES {
            return Vec::new();
        }
        let statements: Option<Vec<_>> =
            value.chunks(STATEMENT_BYTES).map(|bytes| Self::parse(bytes).ok()).collect();
        let statements = statements.unwrap_or_default();
        let next = statements.iter().skip(1).map(|statement| &statement.identity).chain([identity]);
        let leads = |(statement, next): (&Self, &IdentityKey)| {
            statement.heir.is_some_and(|heir| heir.identity == *next)
        };
        if statements.iter().zip(next).all(leads) {
            return statements;
        }
        Vec::new()
    }

    /// Verifies a chain from [`Self::parse_chain`], given the recovery hash of its first identity.
    /// Returns the recovery hash of its last successor.
    pub fn verify_chain(statements: &[Self], recovery: &RecoveryHash) -> Option<RecoveryHash> {
        statements.iter().try_fold(*recovery, |recovery, statement| {
            let heir = statement.heir.filter(|_| statement.is_signed_by(&recovery))?;
            Some(heir.recovery)
        })
    }

    /// Encodes the statement for [`Self::parse`].
    pub fn to_bytes(&self) -> [u8; STATEMENT_BYTES] {
        let signed = signed(&self.identity, self.heir, &self.key);
        let bytes = [&signed[..], self.signature.as_bytes()].concat();
        bytes.try_into().expect("all fields have a fixed length")
    }

    /// Returns true if the statement is signed by the recovery key with this hash.
    pub fn is_signed_by(&self, recovery: &RecoveryHash) -> bool {
        // Do the cheap check first, since anyone can present statements.
        // req: IDN-58
        if hash_of(&self.key) != *recovery {
            return false;
        }
        let signed = signed(&self.identity, self.heir, &self.key);
        let key = self.key.as_bytes();
        crypto::verify(key, label::SIGN_RECOVERY, &signed, &self.signature).is_ok()
    }
}

fn signed(identity: &IdentityKey, heir: Option<Successor>, key: &RecoveryKey) -> Vec<u8> {
    let (heir, recovery) = heir.map_or((NO_SUCCESSOR, NO_SUCCESSOR), |heir| {
        (*heir.identity.as_bytes(), *heir.recovery.as_bytes())
    });
    Writer::with_capacity(STATEMENT_BYTES)
        .u8(LAYOUT)
        .raw(identity.as_bytes())
        .raw(&heir)
        .raw(&recovery)
        .raw(key.as_bytes())
        .into_vec()
}

#[cfg(test)]
mod tests;
