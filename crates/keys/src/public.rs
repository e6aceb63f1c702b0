//! Public keys that come from outside.

use tortalk_model::{IdentityKey, MailboxKey, RelayKey};

use crate::KeyError;
use crate::crypto::check_key;

/// Checks an identity key from outside (IDN-01).
///
/// # Errors
/// The first of [`KeyError`]'s variants that applies.
pub fn identity_from_bytes(bytes: [u8; 32]) -> Result<IdentityKey, KeyError> {
    // req: IDN-01
    check_key(&bytes)?;
    Ok(IdentityKey::from_bytes(bytes))
}

/// Checks a mailbox key from outside (IDN-01).
///
/// # Errors
/// As [`identity_from_bytes`].
pub fn mailbox_from_bytes(bytes: [u8; 32]) -> Result<MailboxKey, KeyError> {
    // req: IDN-01
    check_key(&bytes)?;
    Ok(MailboxKey::from_bytes(bytes))
}

/// Checks a relay key from outside (IDN-01).
///
/// # Errors
/// As [`identity_from_bytes`].
pub fn relay_from_bytes(bytes: [u8; 32]) -> Result<RelayKey, KeyError> {
    // req: IDN-01
    check_key(&bytes)?;
    Ok(RelayKey::from_bytes(bytes))
}
