//! Wrappers, and the files of a bundle that hold them.

use orion::hazardous::aead::chacha20poly1305::{ChaCha20Poly1305, Nonce, SecretKey};
use tortalk_model::hash::{self, label};
use tortalk_model::wrapper::{PackReader, Wrapper};
use tortalk_seal::wrapping::{Contents, ReadKey};

/// The key of `wrapper.json`, so that its wrappers are authentic seeds.
const READ_KEY: [u8; 32] = [0x21; 32];
/// About half of the smallest wrappers prove this much work, so mutations find both outcomes.
const WORK_MIN: u64 = 1;

/// Checks the input as a wrapper, and as the plaintext of one.
pub fn wrapper(bytes: &[u8]) {
    let key = ReadKey::new(&READ_KEY);
    if let Ok(wrapper) = Wrapper::parse(bytes.to_vec()) {
        assert!(key.open(&wrapper).is_none() || key.recognises(wrapper.head()));
        assert!(wrapper.with_checksum().has_checksum());
    }
    // No mutation of a ciphertext opens, so the inner layout is reached by sealing the input.
    let tag = hash::keyed(&READ_KEY, label::WRAP_TAG, &[&[0; 16]]);
    let head = [&[1, 1][..], &[0; 20], &tag[..16]].concat();
    let (mut plain, mut sealed) = (bytes.to_vec(), vec![0; 4096 - 46]);
    plain.resize(4096 - 62, 0);
    let cipher_key = SecretKey::from(hash::keyed(&READ_KEY, label::WRAP_KEY, &[&[0; 16]]));
    ChaCha20Poly1305::seal(&cipher_key, &Nonce::from([0; 12]), &plain, Some(&head), &mut sealed)
        .expect("it fits");
    let wrapper = Wrapper::parse([head, sealed, vec![0; 8]].concat()).expect("it has its size");
    if let Some(Contents::Envelope(envelope)) = key.open(&wrapper).map(|one| one.contents) {
        let (payload, padding) = plain[5..].split_at(envelope.as_bytes().len());
        assert!(payload == envelope.as_bytes() && padding.iter().all(|byte| *byte == 0));
    }
}

/// Reads a `messages` file at once and in parts, whose size is the first byte.
pub fn bundle(bytes: &[u8]) {
    read_pack(bytes, PackReader::default, Wrapper::has_checksum);
}

/// Reads a `pool` file in the same way.
pub fn pool_file(bytes: &[u8]) {
    read_pack(bytes, || PackReader::of_pool(WORK_MIN), |wrapper| wrapper.work() >= WORK_MIN);
}

fn read_pack(bytes: &[u8], new_reader: fn() -> PackReader, is_intact: fn(&Wrapper) -> bool) {
    let Some((part, file)) = bytes.split_first() else { return };
    let read = |part| {
        let mut reader = new_reader();
        let mut found = Vec::from_iter(file.chunks(part).flat_map(|bytes| reader.push(bytes)));
        found.extend(reader.finish());
        (found, reader.is_whole())
    };
    let (found, is_whole) = read(usize::MAX);
    let len = 24 + found.iter().map(|one| one.as_bytes().len()).sum::<usize>();
    assert!(found.iter().all(is_intact) && (!is_whole || len == file.len()));
    assert!(read(1 + 37 * usize::from(*part)) == (found, is_whole));
}
