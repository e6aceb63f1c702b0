//! Validation of untrusted public keys.

use tortalk_model::{IdentityKey, MailboxKey, RelayKey};

use crate::KeyError;
use crate::crypto::check_key;

/// Validates an untrusted identity key (IDN-01).
///
/// # Errors
///
/// The first of [`KeyError`]'s variants that applies.
pub fn identity_from_bytes(bytes: [u8; 32]) -> Result<IdentityKey, KeyError> {
    // req: IDN-01
    check_key(&bytes)?;
    Ok(IdentityKey::from_bytes(bytes))
}

/// Validates an untrusted mailbox key (IDN-01).
///
/// # Errors
///
/// See [`identity_from_bytes`].
pub fn mailbox_from_bytes(bytes: [u8; 32]) -> Result<MailboxKey, KeyError> {
    // req: IDN-01
    check_key(&bytes)?;
    Ok(MailboxKey::from_bytes(bytes))
}

/// Validates an untrusted relay key (IDN-01).
///
/// # Errors
///
/// See [`identity_from_bytes`].
pub fn relay_from_bytes(bytes: [u8; 32]) -> Result<RelayKey, KeyError> {
    // req: IDN-01
    check_key(&bytes)?;
    Ok(RelayKey::from_bytes(bytes))
}
