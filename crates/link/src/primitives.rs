//! Key agreement and cipher under Noise.

use orion::hazardous::aead::chacha20poly1305::{ChaCha20Poly1305, Nonce, SecretKey};
use snow::Error;
use x25519_dalek::{PublicKey, StaticSecret};

use crate::x25519::x25519_public;

/// The share that belongs to an ephemeral key.
pub(crate) fn share_of(ephemeral: &[u8; 32]) -> [u8; 32] {
    x25519_public(ephemeral)
}

/// The 32 bytes that both ends come to, unless the peer did not contribute to them.
pub(crate) fn agree(secret: &StaticSecret, theirs: [u8; 32], out: &mut [u8]) -> Result<(), Error> {
    let shared = secret.diffie_hellman(&PublicKey::from(theirs));
    // req: LNK-18
    if !shared.was_contributory() {
        return Err(Error::Dh);
    }
    out.copy_from_slice(shared.as_bytes());
    Ok(())
}

/// `out` is as long as the plaintext and a tag.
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

/// `out` is as long as the ciphertext without its tag.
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

/// Four zero bytes and then the counter in little-endian order, as Noise has it.
fn nonce(counter: u64) -> Nonce {
    let mut nonce = [0; 12];
    nonce[4..].copy_from_slice(&counter.to_le_bytes());
    Nonce::from(nonce)
}
