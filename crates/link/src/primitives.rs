//! Key agreement and cipher primitives for Noise.

use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, Nonce, UnboundKey};
use snow::Error;
use x25519_dalek::{PublicKey, StaticSecret};

use crate::x25519::x25519_public;

/// Returns the public key share of an ephemeral key.
pub(crate) fn share_of(ephemeral: &[u8; 32]) -> [u8; 32] {
    x25519_public(ephemeral)
}

/// Computes the 32-byte shared secret. Fails if the peer's share is non-contributory.
pub(crate) fn agree(secret: &StaticSecret, theirs: [u8; 32], out: &mut [u8]) -> Result<(), Error> {
    let shared = secret.diffie_hellman(&PublicKey::from(theirs));
    // req: LNK-18
    if !shared.was_contributory() {
        return Err(Error::Dh);
    }
    out.copy_from_slice(shared.as_bytes());
    Ok(())
}

/// Encrypts `text` in place and returns its tag.
pub(crate) fn encrypt(key: &[u8; 32], counter: u64, authtext: &[u8], text: &mut [u8]) -> [u8; 16] {
    let tag = cipher(key).seal_in_place_separate_tag(nonce(counter), Aad::from(authtext), text);
    let tag = tag.expect("Noise messages are far below the limits of the cipher");
    tag.as_ref().try_into().expect("Poly1305 gives 16 bytes")
}

/// Decrypts a ciphertext with its tag in place, and returns the plaintext.
pub(crate) fn decrypt<'a>(
    key: &[u8; 32],
    counter: u64,
    authtext: &[u8],
    sealed: &'a mut [u8],
) -> Result<&'a mut [u8], Error> {
    cipher(key)
        .open_in_place(nonce(counter), Aad::from(authtext), sealed)
        .map_err(|_| Error::Decrypt)
}

/// ring does not zeroise its keys, so one lives only on the stack, for one call. ChaCha20 has no
/// key schedule to repeat.
fn cipher(key: &[u8; 32]) -> LessSafeKey {
    LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, key).expect("the key has 32 bytes"))
}

/// Builds the Noise nonce: four zero bytes and the little-endian counter.
fn nonce(counter: u64) -> Nonce {
    let mut nonce = [0; 12];
    nonce[4..].copy_from_slice(&counter.to_le_bytes());
    Nonce::assume_unique_for_key(nonce)
}
