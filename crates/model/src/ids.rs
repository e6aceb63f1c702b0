//! Fixed-length identifiers.
//!
//! Each is a distinct newtype, so a mailbox key cannot be passed as an identity key. The types
//! imply no validation: keys are checked only in `tortalk-keys`.

use core::fmt;

use zeroize::{Zeroize, ZeroizeOnDrop};

/// Writes `bytes` as hex. Writes in chunks instead of digit by digit, because ids are formatted in
/// bulk.
fn write_hex(bytes: &[u8], f: &mut fmt::Formatter<'_>) -> fmt::Result {
    const DIGITS: &[u8; 16] = b"0123456789abcdef";
    for part in bytes.chunks(32) {
        let mut text = [0; 64];
        for (pair, byte) in text.as_chunks_mut::<2>().0.iter_mut().zip(part) {
            pair[0] = DIGITS[usize::from(byte >> 4)];
            pair[1] = DIGITS[usize::from(byte & 15)];
        }
        f.write_str(core::str::from_utf8(&text[..2 * part.len()]).expect("digits"))?;
    }
    Ok(())
}

/// Defines a public byte-array newtype with hexadecimal `Debug` and `Display`.
macro_rules! byte_id {
    ($(#[$doc:meta])* $name:ident, $len:literal) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name([u8; $len]);

        impl $name {
            /// Length in bytes.
            pub const LEN: usize = $len;

            /// Wraps the bytes without validation.
            pub const fn from_bytes(bytes: [u8; $len]) -> Self {
                Self(bytes)
            }

            /// Returns the raw bytes.
            pub const fn as_bytes(&self) -> &[u8; $len] {
                &self.0
            }
        }

        impl TryFrom<&[u8]> for $name {
            type Error = core::array::TryFromSliceError;

            fn try_from(bytes: &[u8]) -> Result<Self, Self::Error> {
                Ok(Self(bytes.try_into()?))
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write_hex(&self.0, f)
            }
        }

        impl fmt::Debug for $name {
            /// Prints the first four bytes, enough to distinguish ids in a log.
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}(", stringify!($name))?;
                write_hex(&self.0[..4], f)?;
                f.write_str("…)")
            }
        }
    };
}

byte_id!(
    /// The Ed25519 public key that identifies a user (spec/identity.md).
    IdentityKey,
    32
);
byte_id!(
    /// The Ed25519 public key that identifies a mailbox. It is the only recipient identifier
    /// visible in envelopes and to relays (spec/identity.md).
    MailboxKey,
    32
);
byte_id!(
    /// The Ed25519 public key that identifies a relay (spec/identity.md).
    RelayKey,
    32
);
byte_id!(
    /// Random id of one of a user's devices, generated with the profile.
    DeviceId,
    8
);
byte_id!(
    /// Random id of one run of a node. Never stored.
    InstanceId,
    16
);
byte_id!(
    /// Id of a node's database. A new id means that the previous contents are lost.
    StoreId,
    16
);
byte_id!(
    /// Epoch of a relay's database. Sequence numbers are scoped to one epoch.
    Epoch,
    16
);
byte_id!(
    /// The first eight bytes of the hash of a sealing key (ENV-05).
    KeyId,
    8
);
byte_id!(
    /// The hash of an envelope's bytes, recomputed at every hop (ENV-07).
    EnvelopeId,
    32
);
byte_id!(
    /// The id of a message, stable across resealing (SEA-11).
    MessageId,
    32
);
byte_id!(
    /// The hash of a message's signed bytes, as carried in receipts (DLV-06).
    SignedHash,
    32
);
byte_id!(
    /// The commitment to a [`PurgeKey`] in an envelope's header (ENV-06).
    PurgeHash,
    32
);
byte_id!(
    /// Nonce that distinguishes two messages with the same text.
    Nonce,
    16
);
byte_id!(
    /// Id of a numbered sequence of messages from one device to one contact.
    ChainId,
    8
);
byte_id!(
    /// Random id of one attempt at a direct link (spec/nat.md).
    SessionId,
    16
);
byte_id!(
    /// The id of an attachment, derived from its key and its hashes (spec/attachments.md).
    FileId,
    32
);

byte_id!(
    /// An Ed25519 public key whose secret exists only on the recovery sheet. It signs statements
    /// about a lost identity (spec/recovery.md).
    RecoveryKey,
    32
);
byte_id!(
    /// The hash of a [`RecoveryKey`], which commits to the key before it is used.
    RecoveryHash,
    32
);

/// The key that, once published, lets holders delete an envelope (ENV-06).
///
/// It is secret until then, so it has no `Display` and its `Debug` is redacted.
#[derive(Clone, PartialEq, Eq, Zeroize, ZeroizeOnDrop)]
pub struct PurgeKey([u8; 32]);

impl PurgeKey {
    /// Length in bytes.
    pub const LEN: usize = 32;

    /// Wraps the bytes without validation.
    pub const fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    /// Returns the raw bytes.
    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }
}

impl TryFrom<&[u8]> for PurgeKey {
    type Error = core::array::TryFromSliceError;

    fn try_from(bytes: &[u8]) -> Result<Self, Self::Error> {
        Ok(Self(bytes.try_into()?))
    }
}

impl fmt::Debug for PurgeKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("PurgeKey(…)")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn debug_redacts_secret_ids_and_abbreviates_public_ones() {
        assert_eq!(format!("{:?}", PurgeKey::from_bytes([7; 32])), "PurgeKey(…)");
        assert_eq!(format!("{:?}", KeyId::from_bytes([0xab; 8])), "KeyId(abababab…)");
        assert_eq!(KeyId::from_bytes([1; 8]).to_string(), "0101010101010101");
    }

    #[test]
    fn a_wrong_length_is_not_an_id() {
        assert!(StoreId::try_from(&[0u8; 15][..]).is_err());
        assert!(StoreId::try_from(&[0u8; 16][..]).is_ok());
    }
}
