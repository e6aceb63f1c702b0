//! Wrappers, and the files of a bundle that hold them (`spec/wrappers.md`).

use orion::hazardous::hash::blake2::blake2b::Hasher;

use super::bytes::{Reader, join};
use super::crypto::{aead_open, aead_seal, hash, keyed, label};
use super::{StackResult, decode, seal_error};

/// The kind of a wrapped envelope.
pub const ENVELOPE: u8 = 1;
/// The kind of a wrapped card.
pub const CARD: u8 = 2;
/// The least work in a pool.
pub const WORK_MIN: u64 = 1 << 20;
/// The size of each class.
pub const SIZES: [usize; 7] = [2048, 4096, 6144, 10_240, 18_432, 34_816, 67_584];
/// The bytes of a wrapper besides its plaintext.
pub const OVERHEAD: usize = 38 + 16 + 8;
const MAGIC: &[u8] = b"torTalk bundle\n\x01";

/// Returns the plaintext of a wrapper, without its padding.
#[must_use]
pub fn plain(kind: u8, payload: &[u8]) -> Vec<u8> {
    join(&[&[kind], &(payload.len() as u32).to_be_bytes(), payload])
}

/// Wraps a plaintext, with a trailer of zeros.
#[must_use]
pub fn wrap(read_key: &[u8; 32], nonce: &[u8; 16], expiry_hours: u32, plain: &[u8]) -> Vec<u8> {
    let class = SIZES.iter().position(|size| plain.len() + OVERHEAD <= *size).unwrap_or(6);
    let tag = keyed(read_key, &[&label("wrap-tag"), nonce]);
    let head = join(&[&[1, class as u8], &expiry_hours.to_be_bytes(), nonce, &tag[..16]]);
    let mut padded = plain.to_vec();
    padded.resize(SIZES[class] - OVERHEAD, 0);
    let key = keyed(read_key, &[&label("wrap-key"), nonce]);
    join(&[&head, &aead_seal(&key, &[0; 12], &head, &padded), &[0; 8]])
}

/// Returns the kind and the payload (WRP-01, WRP-03).
///
/// # Errors
///
/// `decode` or `seal`.
pub fn open(read_key: &[u8; 32], wrapper: &[u8]) -> StackResult<(u8, Vec<u8>)> {
    if size(wrapper) != Some(wrapper.len()) {
        return Err(decode("WRP-01: the layout or the length"));
    }
    let (head, nonce) = (&wrapper[..38], &wrapper[6..22]);
    if keyed(read_key, &[&label("wrap-tag"), nonce])[..16] != head[22..] {
        return Err(seal_error("WRP-03: another tag"));
    }
    let key = keyed(read_key, &[&label("wrap-key"), nonce]);
    let plain = aead_open(&key, &[0; 12], head, &wrapper[38..wrapper.len() - 8])?;
    let mut reader = Reader::new(&plain);
    let (kind, length) = (reader.u8()?, reader.u32()?);
    match reader.rest().split_at_checked(length as usize) {
        Some((payload, padding)) if padding.iter().all(|byte| *byte == 0) => {
            Ok((kind, payload.to_vec()))
        }
        _ => Err(seal_error("WRP-03: the length or the padding")),
    }
}

/// Returns a wrapper's id.
#[must_use]
pub fn id(wrapper: &[u8]) -> Vec<u8> {
    proof(wrapper)[24..].to_vec()
}

/// Returns the work that its trailer proves.
#[must_use]
pub fn work(wrapper: &[u8]) -> u64 {
    work_of(&proof(wrapper), wrapper.len())
}

/// Finds a trailer with the least work.
#[must_use]
pub fn mined(wrapper: &[u8]) -> Vec<u8> {
    let mut input = join(&[&label("wrap-work"), &digest(wrapper), &[0; 8]]);
    let at = input.len() - 8;
    for trailer in 0_u64.. {
        input[at..].copy_from_slice(&trailer.to_be_bytes());
        // This hash is not generic, so it is fast in a debug build too.
        let proof = Hasher::Blake2b256.digest(&input).expect("any input has a hash");
        if work_of(proof.as_ref(), wrapper.len()) >= WORK_MIN {
            break;
        }
    }
    join(&[&wrapper[..wrapper.len() - 8], &input[at..]])
}

/// Returns a `messages` file with these wrappers.
#[must_use]
pub fn pack(wrappers: &[Vec<u8>]) -> Vec<u8> {
    let checked = |one: &Vec<u8>| join(&[&one[..one.len() - 8], &digest(one)[..8]]);
    pack_unchanged(&Vec::from_iter(wrappers.iter().map(checked)))
}

/// Returns a `pool` file, whose wrappers keep their trailers.
#[must_use]
pub fn pack_unchanged(wrappers: &[Vec<u8>]) -> Vec<u8> {
    let all = wrappers.concat();
    join(&[MAGIC, &(24 + all.len() as u64).to_be_bytes(), &all])
}

/// Returns the intact wrappers of a `messages` file, and true if it is whole (WRP-26).
#[must_use]
pub fn read_pack(file: &[u8]) -> (Vec<Vec<u8>>, bool) {
    let mut whole = file.starts_with(&join(&[MAGIC, &(file.len() as u64).to_be_bytes()]));
    let (mut found, mut at) = (Vec::new(), 24);
    while at < file.len() {
        let next = size(&file[at..]).and_then(|size| file.get(at..at + size));
        let next = next.filter(|one| one.ends_with(&digest(one)[..8]));
        whole &= next.is_some();
        at += next.map_or(SIZES[0], <[u8]>::len);
        found.extend(next.map(<[u8]>::to_vec));
    }
    (found, whole)
}

fn size(bytes: &[u8]) -> Option<usize> {
    match bytes {
        [1, class, ..] => SIZES.get(usize::from(*class)).copied(),
        _ => None,
    }
}

pub(super) fn digest(wrapper: &[u8]) -> [u8; 32] {
    hash("wrap-digest", &[&wrapper[..wrapper.len() - 8]])
}

fn proof(wrapper: &[u8]) -> [u8; 32] {
    hash("wrap-work", &[&digest(wrapper), &wrapper[wrapper.len() - 8..]])
}

fn work_of(proof: &[u8], len: usize) -> u64 {
    let value = u64::from_be_bytes(*proof.first_chunk().expect("a hash has 32 bytes"));
    u64::MAX / value.max(1) / (len as u64 / 1024)
}
