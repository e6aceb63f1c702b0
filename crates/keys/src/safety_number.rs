//! Safety numbers, which two users compare to rule out a man in the middle.

use core::fmt::Write as _;

use tortalk_model::IdentityKey;
use tortalk_model::hash::{self, label};

/// Computes the safety number of two identities: 12 space-separated groups of 5 decimal digits,
/// independent of argument order (IDN-10).
///
/// With `low` and `high` the two keys in byte order,
/// `h = H(0x00 ‖ low ‖ high) ‖ H(0x01 ‖ low ‖ high)`, where `H` is BLAKE2b-256 with the label
/// SAFETY_NUMBER. Group `i` is the 40-bit big-endian number at `h[5·i]`, modulo 100,000.
pub fn safety_number(a: &IdentityKey, b: &IdentityKey) -> String {
    // req: IDN-10
    let (low, high) = if a <= b { (a, b) } else { (b, a) };
    let half =
        |i: u8| hash::labelled(label::SAFETY_NUMBER, &[&[i], low.as_bytes(), high.as_bytes()]);
    let hash = [half(0), half(1)].concat();
    let mut text = String::with_capacity(71);
    for (i, group) in hash.as_chunks::<5>().0.iter().take(12).enumerate() {
        let number = group.iter().fold(0u64, |number, &byte| number << 8 | u64::from(byte));
        let gap = if i == 0 { "" } else { " " };
        write!(text, "{gap}{:05}", number % 100_000).expect("a String grows");
    }
    text
}
