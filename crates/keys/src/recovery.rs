//! What somebody has on paper for the day on which their key is lost or stolen
//! (spec/identity.md, section 7).
//!
//! A [`Code`] stands for a recovery key. The profile keeps the hash of its public half, and cards
//! show that; the key itself is there only while somebody types the code. With it a
//! [`Statement`] is signed: which identity takes an earlier one's place, or that there is none.

use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::hash::{self, label};
use tortalk_model::limits::STATEMENT_BYTES;
use tortalk_model::{IdentityKey, RecoveryHash, RecoveryKey};

use crate::{KeyError, RecoverySecret, Signature, crypto, identity_from_bytes};

mod code;

pub use code::{Code, CodeError};

const LAYOUT: u8 = 1;
/// Stands where an identity would.
const NOBODY: [u8; 32] = [0; 32];

/// What contacts know of a recovery key before it is used.
pub fn hash_of(key: &RecoveryKey) -> RecoveryHash {
    RecoveryHash::from_bytes(hash::labelled(label::RECOVERY_HASH, &[key.as_bytes()]))
}

/// Who takes the place of an identity.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Heir {
    /// The identity from now on.
    pub identity: IdentityKey,
    /// The hash of its own recovery key.
    pub recovery: RecoveryHash,
}

/// What a recovery key says of the identity that it was made for.
///
/// ```text
/// layout u8 = 1 ‖ identity 32 ‖ heir 32 ‖ heir's recovery hash 32 ‖ recovery key 32
///   ‖ signature 64 over SIGN_RECOVERY and all before
/// ```
///
/// Heir and hash are zeros where there is none.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Statement {
    /// The identity that is nobody's any more.
    pub identity: IdentityKey,
    /// Who takes its place; nobody, where it is only given up.
    pub heir: Option<Heir>,
    /// Who says so.
    key: RecoveryKey,
    signature: Signature,
}

/// Why bytes are no statement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum StatementError {
    /// The bytes are not the layout.
    #[error("malformed statement: {0}")]
    Layout(#[from] LayoutError),
    /// A layout number that this version does not know.
    #[error("unknown statement layout {0}")]
    UnknownLayout(u8),
    /// An identity in it is none.
    #[error("invalid identity in the statement: {0}")]
    Key(#[from] KeyError),
    /// An identity cannot take its own place.
    #[error("the statement names an identity as its own successor")]
    Itself,
    /// A recovery hash, and nobody whose it is.
    #[error("the statement has a recovery hash but no successor")]
    HashOfNobody,
}

impl Statement {
    /// Says with the recovery key of `identity` what becomes of it.
    pub fn sign(secret: &RecoverySecret, identity: IdentityKey, heir: Option<Heir>) -> Self {
        let key = secret.public();
        let signature = secret.sign(label::SIGN_RECOVERY, &signed(&identity, heir, &key));
        Self { identity, heir, key, signature }
    }

    /// Reads one. Whether it holds is another question.
    ///
    /// # Errors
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
        let heir = if heir == NOBODY {
            // req: IDN-57
            if recovery != NOBODY {
                return Err(StatementError::HashOfNobody);
            }
            None
        } else {
            let recovery = RecoveryHash::from_bytes(recovery);
            Some(Heir { identity: identity_from_bytes(heir)?, recovery })
        };
        // req: IDN-57
        if heir.is_some_and(|heir| heir.identity == identity) {
            return Err(StatementError::Itself);
        }
        Ok(Self { identity, heir, key: RecoveryKey::from_bytes(key), signature })
    }

    /// The bytes that [`Self::parse`] reads.
    pub fn to_bytes(&self) -> [u8; STATEMENT_BYTES] {
        let signed = signed(&self.identity, self.heir, &self.key);
        let bytes = [&signed[..], self.signature.as_bytes()].concat();
        bytes.try_into().expect("all fields have a fixed length")
    }

    /// Whether it was said by the key with this hash.
    pub fn holds(&self, recovery: &RecoveryHash) -> bool {
        // First what costs nothing: anybody can show statements.
        // req: IDN-58
        if hash_of(&self.key) != *recovery {
            return false;
        }
        let signed = signed(&self.identity, self.heir, &self.key);
        let key = self.key.as_bytes();
        crypto::verify(key, label::SIGN_RECOVERY, &signed, &self.signature).is_ok()
    }
}

fn signed(identity: &IdentityKey, heir: Option<Heir>, key: &RecoveryKey) -> Vec<u8> {
    let (heir, recovery) = heir
        .map_or((NOBODY, NOBODY), |heir| (*heir.identity.as_bytes(), *heir.recovery.as_bytes()));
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
