//! Random bytes from the operating system.

/// Returns `N` random bytes.
///
/// # Panics
/// If the operating system's generator fails.
pub(crate) fn bytes<const N: usize>() -> [u8; N] {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes).expect("the operating system provides randomness");
    bytes
}
