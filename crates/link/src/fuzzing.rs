//! Fake link primitives for fuzzing builds only. Key shares equal their secrets, records are
//! unencrypted, and tags are not checked.

use snow::Error;
use x25519_dalek::StaticSecret;

use crate::versions;

/// Parses a handshake payload and returns its versions and their re-encoding.
pub fn versions(payload: &[u8]) -> Option<(Vec<u16>, Vec<u8>)> {
    let versions = versions::parse(payload).ok()?;
    let again = versions::payload(&versions);
    Some((versions, again))
}

/// Returns the secret, made canonical, as its own key share.
pub(crate) const fn share_of(&(mut secret): &[u8; 32]) -> [u8; 32] {
    secret[31] &= 0x3f;
    secret
}

/// Computes a fake shared secret.
pub(crate) fn agree(secret: &StaticSecret, theirs: [u8; 32], out: &mut [u8]) -> Result<(), Error> {
    let ours = share_of(secret.as_bytes());
    out.copy_from_slice(&core::array::from_fn::<u8, 32, _>(|at| ours[at] ^ theirs[at]));
    Ok(())
}

/// Leaves the plaintext and returns an all-zero tag.
pub(crate) const fn encrypt(_: &[u8; 32], _: u64, _: &[u8], _: &mut [u8]) -> [u8; 16] {
    [0; 16]
}

/// Drops the tag.
pub(crate) fn decrypt<'a>(
    _: &[u8; 32],
    _: u64,
    _: &[u8],
    sealed: &'a mut [u8],
) -> Result<&'a mut [u8], Error> {
    Ok(sealed.split_last_chunk_mut::<16>().ok_or(Error::Decrypt)?.0)
}
