/// Whether `part` is somewhere in `bytes`: for tests that look for a secret in many files.
///
/// # Panics
/// When `part` is empty, as that would be everywhere.
#[track_caller]
pub fn holds(bytes: &[u8], part: &[u8]) -> bool {
    assert!(!part.is_empty(), "nothing is looked for");
    memchr::memmem::find(bytes, part).is_some()
}
