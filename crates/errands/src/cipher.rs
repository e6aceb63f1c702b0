//! The encryption of a wrapper under a read key (spec/wrappers.md, section 1).

use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, Nonce, UnboundKey};
use tortalk_model::UnixMillis;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::hash::{self, label};
use tortalk_model::wrapper::{Head, Wrapper};
use zeroize::Zeroizing;

/// The kind of a wrapper that holds an errand.
pub const KIND_ERRAND: u8 = 4;
/// The kind of a wrapper that holds an answer.
pub const KIND_ANSWER: u8 = 5;

const MAC_BYTES: usize = 16;

/// Wraps a payload, with a trailer of zeros. Returns `None` if it fits no wrapper.
// req: WRP-02
pub fn wrap(
    read_key: &[u8; 32],
    (kind, payload): (u8, &[u8]),
    expires_at: UnixMillis,
    nonce: [u8; 16],
) -> Option<Wrapper> {
    let head = Head::new(5 + payload.len() + MAC_BYTES, expires_at, nonce, tag(read_key, &nonce))?;
    let writer = Writer::with_capacity(head.size()).u8(kind).bytes32(payload);
    let mut plain = Zeroizing::new(writer.into_vec());
    plain.resize(head.size() - Head::LEN - MAC_BYTES - Wrapper::TRAILER_LEN, 0);
    encrypt(&cipher_key(read_key, &head), head.as_bytes(), &mut plain);
    Wrapper::parse([head.as_bytes(), &plain, &[0; Wrapper::TRAILER_LEN]].concat()).ok()
}

/// Returns true if the wrapper with this head was made with this key. It costs one hash.
pub fn recognises(read_key: &[u8; 32], head: &Head) -> bool {
    let differences = tag(read_key, head.nonce()).into_iter().zip(head.tag()).map(|(a, b)| a ^ b);
    differences.fold(0, |all, one| all | one) == 0
}

/// Returns the kind and the payload, or `None` if the wrapper is for another key or malformed.
pub fn open(read_key: &[u8; 32], wrapper: &Wrapper) -> Option<(u8, Zeroizing<Vec<u8>>)> {
    let head = wrapper.head();
    // req: WRP-03
    if !recognises(read_key, head) {
        return None;
    }
    let plain = decrypt(&cipher_key(read_key, head), head.as_bytes(), wrapper.ciphertext())?;
    let mut reader = Reader::new(&plain);
    let kind = reader.u8("kind").ok()?;
    let payload = reader.bytes32("payload", Wrapper::LEN_MAX).ok()?;
    // req: WRP-03
    if reader.rest().iter().any(|byte| *byte != 0) {
        return None;
    }
    Some((kind, Zeroizing::new(payload.to_vec())))
}

/// The nonce is zero, so each key may encrypt only one plaintext.
pub(crate) fn encrypt(key: &[u8; 32], aad: &[u8], plain: &mut Vec<u8>) {
    let nonce = Nonce::assume_unique_for_key([0; 12]);
    let sealed = aead(key).seal_in_place_append_tag(nonce, Aad::from(aad), plain);
    sealed.expect("a wrapper is far below the cipher's limit");
}

pub(crate) fn decrypt(key: &[u8; 32], aad: &[u8], sealed: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
    let (nonce, mut plain) =
        (Nonce::assume_unique_for_key([0; 12]), Zeroizing::new(sealed.to_vec()));
    let len = aead(key).open_in_place(nonce, Aad::from(aad), &mut plain).ok()?.len();
    plain.truncate(len);
    Some(plain)
}

fn aead(key: &[u8; 32]) -> LessSafeKey {
    LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, key).expect("the key has 32 bytes"))
}

fn tag(read_key: &[u8; 32], nonce: &[u8]) -> [u8; 16] {
    *hash::keyed(read_key, label::WRAP_TAG, &[nonce]).first_chunk().expect("16 of 32")
}

fn cipher_key(read_key: &[u8; 32], head: &Head) -> Zeroizing<[u8; 32]> {
    Zeroizing::new(hash::keyed(read_key, label::WRAP_KEY, &[head.nonce()]))
}
