//! Generates and runs the vectors of spec/groups.md.

mod examples;
mod formats;
mod limits;
mod membership;
mod objects;
mod permissions;
mod script;
mod settings;

use tortalk_groups::Stamp;
use tortalk_keys::IdentitySecret;
use tortalk_model::{IdentityKey, Nonce, SignedHash, UnixMillis};

const NO_GROUP: IdentityKey = IdentityKey::from_bytes([0; 32]);

fn person(number: u8) -> IdentitySecret {
    IdentitySecret::from_seed([number + 1; 32])
}

const fn stamp(group: IdentityKey, heads: Vec<SignedHash>, number: u8) -> Stamp {
    Stamp::new(group, heads, Nonce::from_bytes([number; 16]), UnixMillis(0))
}
