//! Stamps, which prove to a relay that an envelope came from a contact.

use subtle::ConstantTimeEq;
use tortalk_model::EnvelopeId;
use tortalk_model::hash::{self, label};

/// Length of a stamp of version 1.
pub const STAMP_BYTES: usize = 16;

/// Computes an envelope's stamp: the first 16 bytes of keyed BLAKE2b-256(deposit_key, STAMP ‖
/// envelope_id) (IDN-07).
///
/// A carrier cannot reuse a stamp, because the id is the hash of the envelope it accompanies.
pub fn stamp(deposit_key: &[u8; 32], envelope: &EnvelopeId) -> [u8; STAMP_BYTES] {
    // req: IDN-07
    let hash = hash::keyed(deposit_key, label::STAMP, &[envelope.as_bytes()]);
    *hash.first_chunk().expect("16 bytes of 32")
}

/// Checks in constant time that `found` is the envelope's stamp (IDN-08, IDN-09).
pub fn stamp_matches(deposit_key: &[u8; 32], envelope: &EnvelopeId, found: &[u8]) -> bool {
    // req: IDN-08, IDN-09
    bool::from(stamp(deposit_key, envelope).ct_eq(found))
}
