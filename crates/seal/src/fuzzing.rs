//! Fake seal for fuzzing builds only. The plaintext is left in the clear, and a hash replaces the
//! tag.

use tortalk_keys::fuzzing::is_any;
use tortalk_model::hash;
use tortalk_model::limits::{SUITE_1_ENC_BYTES, SUITE_1_TAG_BYTES};
use tortalk_model::{Envelope, EnvelopeHeader};
use zeroize::Zeroizing;

use crate::hpke::{ESEED_BYTES, HpkeError};
use crate::key::{SealingPublic, SealingSecret};
use crate::sealing::info;

/// Builds the sealed part for any header and plaintext, as a malicious sender could.
pub fn seal_plaintext(key: &SealingSecret, header: &EnvelopeHeader, plaintext: &[u8]) -> Vec<u8> {
    let shared = Shared { enc: Box::new([0; SUITE_1_ENC_BYTES]), secret: secret(key.public()) };
    seal(shared, &info(&header.to_bytes()), plaintext).expect("nothing in it fails")
}

/// Returns the plaintext of an envelope that [`crate::open`] has opened.
pub fn plaintext_of(envelope: &Envelope) -> &[u8] {
    let sealed = envelope.sealed();
    &sealed[SUITE_1_ENC_BYTES..sealed.len() - SUITE_1_TAG_BYTES]
}

pub(crate) struct Shared {
    enc: Box<[u8; SUITE_1_ENC_BYTES]>,
    secret: [u8; 32],
}

pub(crate) fn encapsulate(
    to: &SealingPublic,
    eseed: &[u8; ESEED_BYTES],
) -> Result<Shared, HpkeError> {
    let mut enc = Box::new([0; SUITE_1_ENC_BYTES]);
    enc[..ESEED_BYTES].copy_from_slice(eseed);
    Ok(Shared { enc, secret: secret(to) })
}

pub(crate) fn seal(
    Shared { enc, secret }: Shared,
    info: &[u8],
    plaintext: &[u8],
) -> Result<Vec<u8>, HpkeError> {
    Ok([&enc[..], plaintext, &tag(&secret, info, &enc[..], plaintext)].concat())
}

pub(crate) fn open(
    key: &SealingSecret,
    info: &[u8],
    sealed: &[u8],
) -> Result<Zeroizing<Vec<u8>>, HpkeError> {
    let (enc, rest) = sealed.split_at_checked(SUITE_1_ENC_BYTES).ok_or(HpkeError)?;
    let (plaintext, found) = rest.split_last_chunk().ok_or(HpkeError)?;
    let good = is_any() || tag(&secret(key.public()), info, enc, plaintext) == *found;
    good.then(|| Zeroizing::new(plaintext.to_vec())).ok_or(HpkeError)
}

/// Returns a stand-in for the KEM shared secret.
fn secret(key: &SealingPublic) -> [u8; 32] {
    hash::labelled(b"fuzzing", &[key.as_bytes()])
}

fn tag(key: &[u8], info: &[u8], enc: &[u8], plaintext: &[u8]) -> [u8; SUITE_1_TAG_BYTES] {
    let hash = hash::labelled(b"fuzzing", &[key, info, enc, plaintext]);
    *hash.first_chunk().expect("16 bytes of 32")
}
