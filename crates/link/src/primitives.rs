//! Key agreement and cipher primitives for Noise.

use orion::hazardous::aead::chacha20poly1305::{ChaCha20Poly1305, Nonce, SecretKey};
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

/// Encrypts into `out`, which must be as long as the plaintext plus a tag.
pub(crate) fn encrypt(
    key: &[u8; 32],
    counter: u64,
    authtext: &[u8],
    plaintext: &[u8],
    out: &mut [u8],
) {
    ChaCha20Poly1305::seal(&SecretKey::from(*key), &nonce(counter), plaintext, Some(authtext), out)
        .expect("Noise messages are far below the limits of the cipher");
}

/// Decrypts into `out`, which must be as long as the ciphertext minus its tag.
pub(crate) fn decrypt(
    key: &[u8; 32],
    counter: u64,
    authtext: &[u8],
    ciphertext: &[u8],
    out: &mut [u8],
) -> Result<(), Error> {
    ChaCha20Poly1305::open(&SecretKey::from(*key), &nonce(counter), ciphertext, Some(authtext), out)
        .map_err(|_| Error::Decrypt)
}

/// Builds the Noise nonce: four zero bytes and the little-endian counter.
fn nonce(counter: u64) -> Nonce {
    let mut nonce = [0; 12];
    nonce[4..].copy_from_slice(&counter.to_le_bytes());
    Nonce::from(nonce)
}
