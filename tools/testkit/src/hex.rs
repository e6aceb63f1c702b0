//! Lower-case hex encoding, for vectors and assertions.

use data_encoding::HEXLOWER;

/// Encodes `bytes` as lower-case hex.
pub fn encode(bytes: impl AsRef<[u8]>) -> String {
    HEXLOWER.encode(bytes.as_ref())
}

/// Decodes lower-case hex.
///
/// # Panics
///
/// If `text` is not lower-case hex, which is a bug in the test.
pub fn decode(text: &str) -> Vec<u8> {
    HEXLOWER
        .decode(text.as_bytes())
        .unwrap_or_else(|error| panic!("`{text}` is not lower-case hexadecimal: {error}"))
}

/// Decodes lower-case hex into `N` bytes.
///
/// # Panics
///
/// As [`decode`], and if the result is not exactly `N` bytes long.
pub fn array<const N: usize>(text: &str) -> [u8; N] {
    let bytes = decode(text);
    let len = bytes.len();
    bytes.try_into().unwrap_or_else(|_| panic!("`{text}` is {len} bytes, not {N}"))
}
