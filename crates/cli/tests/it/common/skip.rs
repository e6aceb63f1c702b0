//! Reporting of test cases that cannot run on this host.

use std::env;
use std::io::{self, Write as _};
use std::sync::atomic::{AtomicUsize, Ordering};

static SKIPPED: AtomicUsize = AtomicUsize::new(0);

/// Reports a skipped case and the running count. With `CI=true` every case must run, so this fails
/// instead.
pub(crate) fn skipped(what: &str, why: &str) {
    assert_ne!(env::var("CI").as_deref(), Ok("true"), "{what}: {why}");
    let count = SKIPPED.fetch_add(1, Ordering::Relaxed) + 1;
    // The test harness would capture the output of the print macros.
    writeln!(io::stderr(), "SKIPPED ({count}): {what}: {why}").expect("stderr is open");
}
