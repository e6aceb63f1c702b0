//! A disk that fails: `strace` has system calls of one thread end with an error, so that the code
//! under test, SQLite included, meets the fault as it would at somebody's home.

use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};

use crate::programs::started;

/// What is wrong with the disk.
#[derive(Debug, Clone, Copy)]
pub enum Fault {
    /// A database finds no room for what it writes.
    Full,
    /// What a database writes ends with an error of the device.
    Broken,
    /// So many files and folders are synced, and none after them.
    SyncsLeft(u32),
}

/// The disk fails for the thread that made this, until it is dropped.
#[derive(Debug)]
pub struct Failing(Child);

/// Lets the disk fail. `None` without `strace`, as with [`started`].
///
/// # Panics
/// Where this process may not be traced.
#[track_caller]
#[must_use]
pub fn failing(fault: Fault) -> Option<Failing> {
    let (call, how) = match fault {
        Fault::Full => ("pwrite64", "ENOSPC".to_owned()),
        Fault::Broken => ("pwrite64", "EIO".to_owned()),
        Fault::SyncsLeft(left) => ("fsync", format!("EIO:when={}+", left + 1)),
    };
    let strace = traceable_thread().and_then(|thread| {
        Command::new("strace")
            .args(["-o", "/dev/null", "-p", &thread])
            .args([format!("--trace={call}"), format!("--inject={call}:error={how}")])
            .stderr(Stdio::piped())
            .spawn()
    });
    let mut failing = Failing(started("strace", strace)?);
    let mut said = String::new();
    let stderr = failing.0.stderr.as_mut().expect("it was asked for");
    BufReader::new(stderr).read_line(&mut said).expect("strace speaks");
    assert!(said.trim_end().ends_with("attached"), "{said}");
    Some(failing)
}

impl Drop for Failing {
    fn drop(&mut self) {
        let _ended = self.0.kill();
        let _reaped = self.0.wait();
    }
}

/// The number of this thread, which the children of this process may trace from now on.
#[cfg(target_os = "linux")]
fn traceable_thread() -> std::io::Result<String> {
    use rustix::process::{PTracer, getpid, set_ptracer};
    // Only a kernel with Yama wants to be told, and others refuse the call.
    let _without_yama = set_ptracer(PTracer::ProcessID(getpid()));
    let path = std::fs::read_link("/proc/thread-self")?;
    Ok(path.file_name().unwrap_or_default().to_string_lossy().into_owned())
}

#[cfg(not(target_os = "linux"))]
fn traceable_thread() -> std::io::Result<String> {
    Err(std::io::ErrorKind::NotFound.into())
}
