//! Programs that not every machine has, and what one takes that runs.

use std::io::{self, ErrorKind, Write as _};
use std::{env, fs, thread};

/// What came of starting `program`; `None` where it is missing: the test that asked is named as
/// skipped, and returns.
///
/// # Panics
/// When it is there and does not start, and where it is missing and every test has to run
/// (`CI=true`).
#[track_caller]
pub fn started<T>(program: &str, outcome: io::Result<T>) -> Option<T> {
    match outcome {
        Err(error) if error.kind() == ErrorKind::NotFound => {
            pass_over(&format!("{program} is missing: install it"));
            None
        }
        outcome => Some(outcome.unwrap_or_else(|error| panic!("{program}: {error}"))),
    }
}

/// The memory that a process has in use, where the system tells.
pub fn resident_bytes(process: u32) -> Option<u64> {
    let status = fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
    Some(line.split_whitespace().next()?.parse::<u64>().ok()? * 1024)
}

/// Says that the test that runs here cannot, and why.
#[track_caller]
pub(crate) fn pass_over(why: &str) {
    assert_ne!(env::var("CI").as_deref(), Ok("true"), "{why}");
    let test = thread::current().name().unwrap_or("a test").to_owned();
    // The harness would keep what the print macros write.
    writeln!(io::stderr(), "skipped {test}: {why}").expect("stderr is open");
}
