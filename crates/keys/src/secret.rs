//! Secret signing keys.

use core::fmt;

use ed25519_dalek::{SigningKey, VerifyingKey};
use tortalk_model::{IdentityKey, MailboxKey, RecoveryKey, RelayKey};
use zeroize::Zeroizing;

use crate::{Signature, crypto};

/// Defines a secret key type whose public key type is `$public`.
macro_rules! secret_key {
    ($(#[$doc:meta])* $name:ident, $public:ident) => {
        $(#[$doc])*
        ///
        /// Erased from memory when dropped. `Debug` shows the public half only.
        #[derive(Clone)]
        pub struct $name(SigningKey);

        impl $name {
            /// Derives the key from a random 32-byte seed (the secret key of RFC 8032 section
            /// 5.1.5).
            pub fn from_seed(seed: [u8; 32]) -> Self {
                Self(SigningKey::from_bytes(&seed))
            }

            /// Returns the seed, for storage.
            pub fn seed(&self) -> &[u8; 32] {
                self.0.as_bytes()
            }

            /// Returns the public key.
            pub fn public(&self) -> $public {
                $public::from_bytes(self.0.verifying_key().to_bytes())
            }

            /// Signs `label` followed by `bytes`.
            pub(crate) fn sign(&self, label: &[u8], bytes: &[u8]) -> Signature {
                crypto::sign(&self.0, label, bytes)
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}({:?})", stringify!($name), self.public())
            }
        }
    };
}

secret_key!(
    /// A secret identity key. Anyone who holds it can act as the user.
    IdentitySecret,
    IdentityKey
);

impl IdentitySecret {
    /// Performs X25519 with another identity key, converting both keys to Montgomery form.
    pub(crate) fn agree(&self, other: &VerifyingKey) -> Zeroizing<[u8; 32]> {
        agree(&self.0, other)
    }
}

impl RelaySecret {
    pub(crate) fn agree(&self, other: &VerifyingKey) -> Zeroizing<[u8; 32]> {
        agree(&self.0, other)
    }
}

fn agree(own: &SigningKey, other: &VerifyingKey) -> Zeroizing<[u8; 32]> {
    let secret = Zeroizing::new(own.to_scalar_bytes());
    Zeroizing::new(other.to_montgomery().mul_clamped(*secret).to_bytes())
}

secret_key!(
    /// A secret mailbox key.
    MailboxSecret,
    MailboxKey
);
secret_key!(
    /// A relay's secret key.
    RelaySecret,
    RelayKey
);
secret_key!(
    /// A secret recovery key. Derived from the recovery code on demand and never stored.
    RecoverySecret,
    RecoveryKey
);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn debug_prints_only_the_public_key() {
        let secret = IdentitySecret::from_seed([7; 32]);
        assert_eq!(secret.seed(), &[7; 32]);
        assert_eq!(format!("{secret:?}"), format!("IdentitySecret({:?})", secret.public()));
        assert!(!format!("{secret:?}").contains("0707"));
    }
}
