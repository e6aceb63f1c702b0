//! Disk failure injection. `strace` makes one thread's system calls fail, so that the code under
//! test, including SQLite, sees the error as it would in the field.

use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};

/// The kind of disk failure.
#[derive(Debug, Clone, Copy)]
pub enum DiskFailure {
    /// Database writes fail with `ENOSPC`.
    Full,
    /// Database writes fail with `EIO`.
    Broken,
    /// This many syncs of files and directories succeed, and all later ones fail.
    SyncsLeft(u32),
}

/// Makes the disk fail for the creating thread until dropped.
#[derive(Debug)]
pub struct FailureGuard(Child);

/// Injects a disk failure.
///
/// # Panics
///
/// If `strace` is missing or this process cannot be traced.
#[track_caller]
#[must_use]
pub fn inject_failure(fault: DiskFailure) -> FailureGuard {
    let (call, how) = match fault {
        DiskFailure::Full => ("pwrite64", "ENOSPC".to_owned()),
        DiskFailure::Broken => ("pwrite64", "EIO".to_owned()),
        DiskFailure::SyncsLeft(left) => ("fsync", format!("EIO:when={}+", left + 1)),
    };
    let strace = traceable_thread().and_then(|thread| {
        Command::new("strace")
            .args(["-o", "/dev/null", "-p", &thread])
            .args([format!("--trace={call}"), format!("--inject={call}:error={how}")])
            .stderr(Stdio::piped())
            .spawn()
    });
    let mut failing = FailureGuard(strace.expect("strace is installed"));
    let mut said = String::new();
    let stderr = failing.0.stderr.as_mut().expect("it was asked for");
    BufReader::new(stderr).read_line(&mut said).expect("strace speaks");
    assert!(said.trim_end().ends_with("attached"), "{said}");
    failing
}

impl Drop for FailureGuard {
    fn drop(&mut self) {
        let _ended = self.0.kill();
        let _reaped = self.0.wait();
    }
}

/// Allows this process's children to trace it, and returns the current thread id.
#[cfg(target_os = "linux")]
fn traceable_thread() -> std::io::Result<String> {
    use rustix::process::{PTracer, getpid, set_ptracer};
    // Only kernels with Yama need this call; others reject it.
    let _without_yama = set_ptracer(PTracer::ProcessID(getpid()));
    let path = std::fs::read_link("/proc/thread-self")?;
    Ok(path.file_name().unwrap_or_default().to_string_lossy().into_owned())
}

#[cfg(not(target_os = "linux"))]
fn traceable_thread() -> std::io::Result<String> {
    Err(std::io::ErrorKind::NotFound.into())
}
