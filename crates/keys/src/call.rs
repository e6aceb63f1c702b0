//! The signature of a call's join, and the stamp of its bridge (spec/calls.md).

use subtle::ConstantTimeEq;
use tortalk_model::hash::{self, label};
use tortalk_model::{IdentityKey, RelayKey};

use crate::{IdentitySecret, STAMP_BYTES, Signature, SignatureError, crypto};

/// Signs the encapsulation with which a device joins a call.
pub fn sign_join(device: &IdentitySecret, call_id: &[u8; 32], enc: &[u8]) -> Signature {
    device.sign(label::SIGN_CALL_JOIN, &[call_id, enc].concat())
}

/// Verifies the signature of a join.
///
/// # Errors
///
/// [`SignatureError`] if the device did not sign this encapsulation for this call.
pub fn verify_join(
    device: &IdentityKey,
    call_id: &[u8; 32],
    enc: &[u8],
    signature: &Signature,
) -> Result<(), SignatureError> {
    crypto::verify(device.as_bytes(), label::SIGN_CALL_JOIN, &[call_id, enc].concat(), signature)
}

/// Computes the stamp which proves to a relay that a mailbox's owner or a contact opens a bridge.
pub fn bridge_stamp(
    deposit_key: &[u8; 32],
    relay: &RelayKey,
    token: &[u8; 32],
) -> [u8; STAMP_BYTES] {
    let hash = hash::keyed(deposit_key, label::CALL_STAMP, &[relay.as_bytes(), token]);
    *hash.first_chunk().expect("16 bytes of 32")
}

/// Checks in constant time that `found` is the stamp of a bridge.
pub fn bridge_stamp_matches(
    deposit_key: &[u8; 32],
    relay: &RelayKey,
    token: &[u8; 32],
    found: &[u8],
) -> bool {
    bool::from(bridge_stamp(deposit_key, relay, token).ct_eq(found))
}
