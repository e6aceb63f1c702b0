//! HPKE (RFC 9180) in base mode with the protocol's only suite: KEM 0x647a MLKEM768-X25519, KDF
//! 0x0001 HKDF-SHA256, AEAD 0x0003 ChaCha20Poly1305.
//!
//! Single-shot: each context seals one plaintext at sequence 0. `aad` is always empty because not
//! every HPKE library supports it; all bound data goes in `info` (SEA-02).

use orion::errors::UnknownCryptoError;
use orion::hazardous::aead::chacha20poly1305::{ChaCha20Poly1305, Nonce, SecretKey};
use orion::hazardous::kdf::hkdf::{Hkdf, SHA256};
use orion::hazardous::kem::xwing;
use tortalk_model::limits::{SUITE_1_ENC_BYTES, SUITE_1_TAG_BYTES};
use zeroize::Zeroizing;

use crate::key::{SealingPublic, SealingSecret};

/// Length of the randomness of one encapsulation: 32 bytes for ML-KEM, then 32
/// for X25519.
pub(crate) const ESEED_BYTES: usize = 64;

/// An HPKE failure. Deliberately opaque, so that neither a peer nor a log learns which step failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct HpkeError;

/// A KEM shared secret and its encapsulation `enc`.
pub(crate) struct Shared {
    enc: Box<[u8; SUITE_1_ENC_BYTES]>,
    secret: Zeroizing<[u8; 32]>,
}

/// Runs the KEM, the part of sealing that is independent of the plaintext.
///
/// # Errors
///
/// If the X25519 part of `to` has low order (SEA-05).
pub(crate) fn encapsulate(
    to: &SealingPublic,
    eseed: &Zeroizing<[u8; ESEED_BYTES]>,
) -> Result<Shared, HpkeError> {
    let (mut enc, mut secret) = (Box::new([0; SUITE_1_ENC_BYTES]), Zeroizing::new([0; 32]));
    // req: SEA-05
    let (shared, ciphertext) = to
        .encapsulation_key()
        .encap_deterministic(&xwing::Eseed::from(**eseed))
        .map_err(|_| HpkeError)?;
    enc.copy_from_slice(ciphertext.as_ref());
    secret.copy_from_slice(shared.unprotected_as_ref());
    Ok(Shared { enc, secret })
}

/// Seals `plaintext`. Returns the 1,120-byte encapsulation, the ciphertext and a 16-byte tag.
///
/// # Errors
///
/// None in practice: no plaintext comes near the AEAD's documented limits.
pub(crate) fn seal(
    Shared { enc, secret }: Shared,
    info: &[u8],
    plaintext: &[u8],
) -> Result<Vec<u8>, HpkeError> {
    let (key, nonce) = key_schedule(&secret[..], info).map_err(|_| HpkeError)?;
    let mut sealed = vec![0; SUITE_1_ENC_BYTES + plaintext.len() + SUITE_1_TAG_BYTES];
    let (head, ciphertext) = sealed.split_at_mut(SUITE_1_ENC_BYTES);
    head.copy_from_slice(&enc[..]);
    ChaCha20Poly1305::seal(&key, &nonce, plaintext, None, ciphertext).map_err(|_| HpkeError)?;
    Ok(sealed)
}

/// Opens the output of [`seal`].
///
/// # Errors
///
/// If the encapsulation has a low-order X25519 share (SEA-05), if `info` or `sealed` was altered,
/// or if it was sealed to a different key.
pub(crate) fn open(
    key: &SealingSecret,
    info: &[u8],
    sealed: &[u8],
) -> Result<Zeroizing<Vec<u8>>, HpkeError> {
    let (enc, ciphertext) = sealed.split_at_checked(SUITE_1_ENC_BYTES).ok_or(HpkeError)?;
    let len = ciphertext.len().checked_sub(SUITE_1_TAG_BYTES).ok_or(HpkeError)?;
    let enc = xwing::Ciphertext::try_from(enc).map_err(|_| HpkeError)?;
    // req: SEA-05
    let shared = key.pair().decap(&enc).map_err(|_| HpkeError)?;
    let (key, nonce) = key_schedule(shared.unprotected_as_ref(), info).map_err(|_| HpkeError)?;
    let mut plaintext = Zeroizing::new(vec![0; len]);
    ChaCha20Poly1305::open(&key, &nonce, ciphertext, None, &mut plaintext)
        .map_err(|_| HpkeError)?;
    Ok(plaintext)
}

/// Runs the base mode key schedule (RFC 9180, section 5.1) and returns the key and nonce for the
/// first message.
///
/// orion's own HPKE is not used: its recipient re-expands the key seed on every open, and its
/// sender cannot start before the plaintext is known.
// req: SEA-01
fn key_schedule(shared: &[u8], info: &[u8]) -> Result<(SecretKey, Nonce), UnknownCryptoError> {
    const VERSION: &[u8] = b"HPKE-v1";
    const SUITE: &[u8] = b"HPKE\x64\x7a\x00\x01\x00\x03";
    let extract = |salt: &[u8], label: &[u8], ikm: &[u8]| {
        Hkdf::<SHA256>::extract(salt, &[VERSION, SUITE, label, ikm].concat())
    };
    let (psk_id_hash, info_hash) =
        (extract(b"", b"psk_id_hash", b"")?, extract(b"", b"info_hash", info)?);
    let context = [&[0], psk_id_hash.unprotected_as_ref(), info_hash.unprotected_as_ref()].concat();
    let secret = extract(shared, b"secret", b"")?;
    let expand = |label: &[u8], out: &mut [u8]| {
        let length = [0, u8::try_from(out.len()).expect("a key or a nonce")];
        let info = [&length, VERSION, SUITE, label, &context].concat();
        Hkdf::<SHA256>::expand(&secret, Some(&info), out)
    };
    let (mut key, mut nonce) = (Zeroizing::new([0; 32]), [0; 12]);
    expand(b"key", &mut *key)?;
    expand(b"base_nonce", &mut nonce)?;
    Ok((SecretKey::from(*key), Nonce::from(nonce)))
}

#[cfg(test)]
mod tests;
