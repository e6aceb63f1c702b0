//! Tags by which contacts recognise a responder (`spec/discovery.md`, section 4).

use ed25519_dalek::SigningKey;

use super::StackResult;
use super::crypto::{hash, keyed, label, public, valid_key, x25519};

/// Number of tags in message 2.
pub const COUNT: usize = 48;
/// Size of a tag.
pub const BYTES: usize = 8;

/// Computes `pair`, the secret that the owner of an identity seed shares with another identity.
///
/// # Errors
///
/// `rule` if the other key is invalid.
pub fn pair(seed: &[u8; 32], other: &[u8; 32]) -> StackResult<[u8; 32]> {
    let theirs = valid_key(other)?.to_montgomery().to_bytes();
    let shared = x25519(&SigningKey::from_bytes(seed).to_scalar_bytes(), &theirs);
    let own = public(seed);
    let (low, high) = if own < *other { (&own, other) } else { (other, &own) };
    Ok(hash("link-pair", &[&shared, low, high]))
}

/// Computes `tag` for the link with these shares, the initiator's first.
#[must_use]
pub fn tag(pair: &[u8; 32], shares: [&[u8; 32]; 2]) -> [u8; BYTES] {
    let hash = keyed(pair, &[&label("link-tag"), shares[0], shares[1]]);
    hash[..BYTES].try_into().expect("8 of 32")
}

/// Returns true if the payload of a message 2 contains this tag.
#[must_use]
pub fn is_in(payload: &[u8], tag: &[u8; BYTES]) -> bool {
    let list = payload.first().map_or(0, |count| 1 + 2 * usize::from(*count));
    let tags = payload.get(list..list + COUNT * BYTES);
    tags.is_some_and(|tags| tags.as_chunks::<BYTES>().0.iter().any(|found| found == tag))
}
