//! Reading the `pool` file of a bundle.

use tortalk_model::UnixMillis;
use tortalk_model::wrapper::{Head, PackReader, Wrapper, pack_head};

const WORK_MIN: u64 = 512;

// req: WRP-42
#[test]
fn a_wrapper_without_the_least_work_is_skipped() {
    let [first, last] = [1, 3].map(|seed| mined(seed, 100));
    let mut damaged = mined(2, 3000).as_bytes().to_vec();
    damaged[3000] ^= 1;
    let with_checksum = wrapper(2, 100).with_checksum();
    for weak in [&damaged[..], with_checksum.as_bytes()] {
        let found = read(WORK_MIN, &[first.as_bytes(), weak, last.as_bytes()]);
        assert!(found == (vec![first.clone(), last.clone()], false));
    }
}

// req: WRP-42
#[test]
fn exactly_the_least_work_is_enough() {
    let one = mined(1, 3000);
    assert!(read(one.work(), &[one.as_bytes()]) == (vec![one.clone()], true));
    assert!(read(one.work() + 1, &[one.as_bytes()]) == (Vec::new(), false));
}

fn wrapper(seed: u8, ciphertext_len: usize) -> Wrapper {
    let head = Head::new(ciphertext_len, UnixMillis(0), [seed; 16], [seed; 16]).expect("it fits");
    let mut bytes = head.as_bytes().to_vec();
    bytes.resize(head.size(), 0);
    Wrapper::parse(bytes).expect("it has its size")
}

fn mined(seed: u8, ciphertext_len: usize) -> Wrapper {
    let mut wrapper = wrapper(seed, ciphertext_len);
    assert!(wrapper.mine(WORK_MIN, u64::MAX));
    wrapper
}

/// Returns the wrappers that are found, and whether the file is whole.
fn read(work_min: u64, wrappers: &[&[u8]]) -> (Vec<Wrapper>, bool) {
    let body = wrappers.concat();
    let file = [&pack_head(24 + body.len() as u64)[..], &body].concat();
    let mut reader = PackReader::of_pool(work_min);
    let mut found = Vec::from_iter(file.chunks(999).flat_map(|bytes| reader.push(bytes)));
    found.extend(reader.finish());
    (found, reader.is_whole())
}
