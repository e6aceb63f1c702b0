//! Executables that a test creates and then runs.
//!
//! Linux refuses to run a file that any process has open for writing (`ETXTBSY`, "Text file
//! busy"). A child that another test thread forks inherits this process's descriptors until it
//! calls `exec`, so closing the file here is not enough. These functions let a child process write
//! the file: the test process never has it open.

use std::ffi::OsStr;
use std::path::Path;
use std::process::Command;

/// Copies the executable `from` to `to`, with mode 755.
///
/// # Panics
/// If the copy fails.
#[track_caller]
pub fn copy(from: &Path, to: &Path) {
    create(to, r#"cat < "$2" > "$1""#, from.as_os_str());
}

/// Writes `script`, which starts with its `#!` line, to `path`, with mode 755.
///
/// # Panics
/// If the file cannot be written.
#[track_caller]
pub fn write_script(path: &Path, script: &str) {
    create(path, r#"printf %s "$2" > "$1""#, script.as_ref());
}

/// Runs the shell command `write` with `path` as `$1` and `source` as `$2`.
#[track_caller]
fn create(path: &Path, write: &str, source: &OsStr) {
    // An earlier file of this name may still be running, so it is unlinked and not overwritten.
    let script = format!(r#"rm -f -- "$1"; {write}; chmod 755 -- "$1""#);
    let output = Command::new("sh").args(["-ec", &script, "sh"]).arg(path).arg(source).output();
    let output = output.expect("sh starts");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "cannot create {}: {errors}", path.display());
}

#[cfg(all(test, unix))]
mod tests {
    use std::thread;

    use super::*;

    /// With `fs::write` and `fs::copy` in place of the helpers, some of these starts fail.
    #[test]
    fn new_executables_start_while_other_threads_fork() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let create_and_run = |thread: usize| {
            let script = folder.path().join(format!("script {thread}"));
            let copied = folder.path().join(format!("copy {thread}"));
            for round in 0..25 {
                write_script(&script, &format!("#!/bin/sh\nprintf '%s\\n' \"{round}\"\n"));
                let written = Command::new(&script).output().expect("the script starts");
                copy(&script, &copied);
                let again = Command::new(&copied).output().expect("the copy starts");
                assert_eq!(written.stdout, format!("{round}\n").as_bytes());
                assert_eq!(again.stdout, written.stdout);
            }
        };
        thread::scope(|scope| {
            for thread in 0..8 {
                scope.spawn(move || create_and_run(thread));
            }
        });
    }
}
