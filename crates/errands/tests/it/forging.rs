//! Builds errands from the formulas of the specification, so that they can break its rules.

use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, Nonce, UnboundKey};
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_keys::relay_proof::{card_drop, errand};
use tortalk_keys::{MailboxSecret, RelaySecret};
use tortalk_model::UnixMillis;
use tortalk_model::hash::{self, label};

pub(crate) const RELAY_SEED: [u8; 32] = [0x31; 32];
pub(crate) const REPLY_KEY: [u8; 32] = [0x32; 32];
pub(crate) const MAILBOX_SEED: [u8; 32] = [0x33; 32];
pub(crate) const EPHEMERAL_SEED: [u8; 32] = [0x34; 32];
pub(crate) const HOUR: u32 = 500_000;
pub(crate) const EXPIRY: u32 = HOUR + 72;

pub(crate) const fn at(hour: u32) -> UnixMillis {
    UnixMillis(hour as u64 * 3_600_000)
}

pub(crate) fn relay_of(seed: [u8; 32]) -> RelayAddress {
    let key = RelaySecret::from_seed(seed).public();
    RelayAddress::new(RelayHost::Name("relay.example".into()), 443, key).expect("it is valid")
}

pub(crate) fn mailbox() -> [u8; 32] {
    *MailboxSecret::from_seed(MAILBOX_SEED).public().as_bytes()
}

/// Returns an envelope of an unknown suite, which can have any length.
pub(crate) fn envelope(len: usize) -> Vec<u8> {
    let mut head = [0; 85];
    head[..3].copy_from_slice(&[1, 0xff, 0]);
    let sealed = len - head.len() - 4;
    [&head[..], &(sealed as u32).to_be_bytes(), &vec![0x5e; sealed]].concat()
}

pub(crate) fn bytes8(bytes: &[u8]) -> Vec<u8> {
    [&[bytes.len() as u8], bytes].concat()
}

pub(crate) fn signed_drop(seq: u64, blob: &[u8]) -> Vec<u8> {
    let signature = card_drop::sign(&MailboxSecret::from_seed(MAILBOX_SEED), seq, blob);
    [&seq.to_be_bytes()[..], signature.as_bytes(), blob].concat()
}

/// Returns a fetch with these fields, signed for an errand with that relay, expiry and reply key.
pub(crate) fn fetch(
    fields: &[u8],
    (relay_seed, expiry, key): ([u8; 32], u32, [u8; 32]),
) -> Vec<u8> {
    let relay = relay_of(relay_seed).key();
    let claim = [&relay.as_bytes()[..], &expiry.to_be_bytes(), &key, fields].concat();
    let signature = errand::sign(&MailboxSecret::from_seed(MAILBOX_SEED), &claim);
    [&[4], fields, signature.as_bytes()].concat()
}

/// Returns an errand that names `address`, and is encrypted to the usual relay in any case.
pub(crate) fn seal_as(address: &[u8], expiry: u32, request: &[u8]) -> Vec<u8> {
    let (ephemeral, shared) = agree();
    encrypt((address, expiry, &ephemeral), &shared, request)
}

pub(crate) fn seal(request: &[u8]) -> Vec<u8> {
    seal_as(&relay_of(RELAY_SEED).to_bytes(), EXPIRY, request)
}

pub(crate) fn encrypt(
    (address, expiry, ephemeral): (&[u8], u32, &[u8; 32]),
    shared: &[u8; 32],
    request: &[u8],
) -> Vec<u8> {
    let clear = [&bytes8(address)[..], &expiry.to_be_bytes(), ephemeral].concat();
    let (mut sealed, nonce) =
        ([&REPLY_KEY, request].concat(), Nonce::assume_unique_for_key([0; 12]));
    aead(shared, &clear)
        .seal_in_place_append_tag(nonce, Aad::empty(), &mut sealed)
        .expect("it is short");
    [clear, sealed].concat()
}

/// Returns the plaintext of an errand that has the usual keys.
pub(crate) fn decrypt(errand: &[u8]) -> Vec<u8> {
    let (clear, sealed) = errand.split_at(1 + usize::from(errand[0]) + 4 + 32);
    let (mut sealed, nonce) = (sealed.to_vec(), Nonce::assume_unique_for_key([0; 12]));
    let plain = aead(&agree().1, clear).open_in_place(nonce, Aad::empty(), &mut sealed);
    plain.expect("it has these keys").to_vec()
}

fn agree() -> ([u8; 32], [u8; 32]) {
    let agreed = errand::agree_with_relay(EPHEMERAL_SEED, &relay_of(RELAY_SEED).key());
    agreed.map(|(ephemeral, shared)| (ephemeral, *shared)).expect("the key is valid")
}

fn aead(shared: &[u8; 32], clear: &[u8]) -> LessSafeKey {
    let key = hash::labelled(label::ERRAND_KEY, &[shared, clear]);
    LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, &key).expect("32 bytes"))
}
