//! The test groups of `.config/nextest.toml`.

/// Fails a test that nextest runs outside the group that limits its resource. Groups select tests
/// by name, so a new or renamed test could otherwise leave its group unnoticed.
#[track_caller]
pub(crate) fn assert_member(group: &str) {
    if let Ok(actual) = std::env::var("NEXTEST_TEST_GROUP") {
        assert_eq!(actual, group, "add this test to its group in .config/nextest.toml");
    }
}
