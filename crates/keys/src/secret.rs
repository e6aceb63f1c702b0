//! The secret half of keys.

use core::fmt;

use ed25519_dalek::{SigningKey, VerifyingKey};
use tortalk_model::{IdentityKey, MailboxKey, RecoveryKey, RelayKey};
use zeroize::Zeroizing;

use crate::{Signature, crypto};

/// Defines a secret key whose public half is `$public`.
macro_rules! secret_key {
    ($(#[$doc:meta])* $name:ident, $public:ident) => {
        $(#[$doc])*
        ///
        /// Erased from memory when dropped. `Debug` shows the public half only.
        #[derive(Clone)]
        pub struct $name(SigningKey);

        impl $name {
            /// The key of a seed: 32 bytes of randomness, the secret key of RFC
            /// 8032 section 5.1.5.
            pub fn from_seed(seed: [u8; 32]) -> Self {
                Self(SigningKey::from_bytes(&seed))
            }

            /// The seed, for storing it.
            pub fn seed(&self) -> &[u8; 32] {
                self.0.as_bytes()
            }

            /// The public half.
            pub fn public(&self) -> $public {
                $public::from_bytes(self.0.verifying_key().to_bytes())
            }

            /// Signs a label and what follows it.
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
    /// The secret half of an identity: whoever has it is the person.
    IdentitySecret, IdentityKey
);

impl IdentitySecret {
    /// X25519 with somebody's identity key, both taken to the other form of the curve.
    pub(crate) fn agree(&self, other: &VerifyingKey) -> Zeroizing<[u8; 32]> {
        let secret = Zeroizing::new(self.0.to_scalar_bytes());
        Zeroizing::new(other.to_montgomery().mul_clamped(*secret).to_bytes())
    }
}

secret_key!(
    /// The secret half of a mailbox.
    MailboxSecret, MailboxKey
);
secret_key!(
    /// The secret half of a relay's key.
    RelaySecret, RelayKey
);
secret_key!(
    /// The secret half of a recovery key: made of the code on the paper when it is needed, and
    /// kept nowhere.
    RecoverySecret, RecoveryKey
);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_secret_shows_its_public_half_and_keeps_its_seed() {
        let secret = IdentitySecret::from_seed([7; 32]);
        assert_eq!(secret.seed(), &[7; 32]);
        assert_eq!(format!("{secret:?}"), format!("IdentitySecret({:?})", secret.public()));
        assert!(!format!("{secret:?}").contains("0707"));
    }
}
