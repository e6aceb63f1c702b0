/// Returns true if `bytes` contains `part`. For tests that search many files for a secret.
///
/// # Panics
///
/// If `part` is empty, because it would always match.
#[track_caller]
pub fn contains_bytes(bytes: &[u8], part: &[u8]) -> bool {
    assert!(!part.is_empty(), "nothing is looked for");
    memchr::memmem::find(bytes, part).is_some()
}
