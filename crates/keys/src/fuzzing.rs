//! Fake signatures for fuzzing builds only. A hash replaces the signature, and verification can be
//! turned off. A fuzzer cannot forge signatures, so it would otherwise never get past one.

use core::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use ed25519_dalek::{SigningKey, VerifyingKey};
use tortalk_model::hash;

use crate::{KeyError, Signature, SignatureError, ed25519};

/// Capacity of the key validation cache.
const KEYS_MAX: usize = 4096;

type Keys = BTreeMap<[u8; 32], Result<VerifyingKey, KeyError>>;

thread_local! {
    static ANY: Cell<bool> = const { Cell::new(false) };
    static KEYS: RefCell<Keys> = const { RefCell::new(Keys::new()) };
}

/// Runs `during` with every signature by a valid key accepted on this thread.
pub fn with_any_signature<T>(during: impl FnOnce() -> T) -> T {
    let before = ANY.replace(true);
    let result = during();
    ANY.set(before);
    result
}

/// Returns true if verification is currently off on this thread.
pub fn is_any() -> bool {
    ANY.get()
}

/// Runs the real key validation and caches the result, because the same few keys recur.
pub(crate) fn check_key(bytes: &[u8; 32]) -> Result<VerifyingKey, KeyError> {
    KEYS.with_borrow_mut(|keys| {
        if keys.len() > KEYS_MAX {
            keys.clear();
        }
        *keys.entry(*bytes).or_insert_with(|| ed25519::check_key(bytes))
    })
}

pub(crate) fn sign(key: &SigningKey, label: &[u8], bytes: &[u8]) -> Signature {
    hashed(key.verifying_key().as_bytes(), label, bytes)
}

fn hashed(key: &[u8; 32], label: &[u8], bytes: &[u8]) -> Signature {
    let half = hash::labelled(b"fuzzing", &[key, label, bytes]);
    let mut signature = [0; 64];
    signature[..32].copy_from_slice(&half);
    signature[32..].copy_from_slice(&half);
    Signature::from_bytes(signature)
}

pub(crate) fn verify(
    key: &[u8; 32],
    label: &[u8],
    bytes: &[u8],
    signature: &Signature,
) -> Result<(), SignatureError> {
    check_key(key)?;
    let good = is_any() || hashed(key, label, bytes) == *signature;
    if good { Ok(()) } else { Err(SignatureError::Invalid) }
}
