//! A link's primitives under the fuzzer, and in no other build: shares are
//! secrets, records are in clear, and their tags are not looked at.

use snow::Error;
use x25519_dalek::StaticSecret;

use crate::versions;

/// What a handshake payload is read as, and how that is written.
pub fn versions(payload: &[u8]) -> Option<(Vec<u16>, Vec<u8>)> {
    let versions = versions::parse(payload).ok()?;
    let again = versions::payload(&versions);
    Some((versions, again))
}

/// The share of a secret: the secret, made canonical.
pub(crate) const fn share_of(&(mut secret): &[u8; 32]) -> [u8; 32] {
    secret[31] &= 0x3f;
    secret
}

/// What two ends have in common.
pub(crate) fn agree(secret: &StaticSecret, theirs: [u8; 32], out: &mut [u8]) -> Result<(), Error> {
    let ours = share_of(secret.as_bytes());
    out.copy_from_slice(&core::array::from_fn::<u8, 32, _>(|at| ours[at] ^ theirs[at]));
    Ok(())
}

/// The plaintext with a tag of zeros behind it.
pub(crate) fn encrypt(_: &[u8; 32], _: u64, _: &[u8], plaintext: &[u8], out: &mut [u8]) {
    let (text, tag) = out.split_at_mut(plaintext.len());
    text.copy_from_slice(plaintext);
    tag.fill(0);
}

/// The plaintext without its tag.
pub(crate) fn decrypt(
    _: &[u8; 32],
    _: u64,
    _: &[u8],
    ciphertext: &[u8],
    out: &mut [u8],
) -> Result<(), Error> {
    out.copy_from_slice(&ciphertext[..out.len()]);
    Ok(())
}
