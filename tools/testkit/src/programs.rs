//! Handling of optional external programs, and process memory usage.

use std::io::{self, ErrorKind, Write as _};
use std::{env, fs, thread};

/// Unwraps the result of starting `program`. If the program is missing, reports the calling test as
/// skipped and returns `None`; the test should then return.
///
/// # Panics
///
/// If the program exists but fails to start, or is missing on Linux while `CI=true`.
#[track_caller]
pub fn skip_if_missing<T>(program: &str, outcome: io::Result<T>) -> Option<T> {
    match outcome {
        Err(error) if error.kind() == ErrorKind::NotFound => {
            skip_test(&format!("{program} is missing: install it"));
            None
        }
        outcome => Some(outcome.unwrap_or_else(|error| panic!("{program}: {error}"))),
    }
}

/// Returns a process's resident memory, if the system reports it.
pub fn resident_bytes(process: u32) -> Option<u64> {
    let status = fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
    Some(line.split_whitespace().next()?.parse::<u64>().ok()? * 1024)
}

/// Reports the current test as skipped, with the reason.
#[track_caller]
pub(crate) fn skip_test(why: &str) {
    // The programs exist only for Linux.
    assert!(cfg!(not(target_os = "linux")) || env::var("CI").as_deref() != Ok("true"), "{why}");
    let test = thread::current().name().unwrap_or("a test").to_owned();
    // The test harness would capture the output of the print macros.
    writeln!(io::stderr(), "skipped {test}: {why}").expect("stderr is open");
}
