//! Small mounted file systems. If mounting is not permitted, the tests report a skip on stderr, or
//! fail if `CI=true`.

use std::env;
use std::fs::OpenOptions;
use std::io::{self, Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// A small file system that is unmounted on drop.
pub(crate) struct Disk(tempfile::TempDir);

impl Disk {
    pub(crate) fn new(test: &str, size: &str) -> Option<Self> {
        let dir = tempfile::tempdir().expect("a folder");
        let mut mount = Command::new("mount");
        mount.args(["-t", "tmpfs", "-o", size, "tortalk-test"]).arg(dir.path());
        if mount.stderr(Stdio::null()).status().is_ok_and(|status| status.success()) {
            return Some(Self(dir));
        }
        let why = "mounting a tmpfs is not permitted here";
        assert_ne!(env::var("CI").as_deref(), Ok("true"), "{test}: {why}");
        // The test harness would capture the output of the print macros.
        writeln!(io::stderr(), "SKIPPED: {test}: {why}").expect("stderr is open");
        None
    }

    pub(crate) fn path(&self) -> &Path {
        self.0.path()
    }

    /// Fills the disk with a ballast file until `left` bytes remain. Returns the file's path.
    pub(crate) fn fill(&self, left: u64) -> PathBuf {
        let path = self.path().join("ballast");
        let file = OpenOptions::new().create(true).append(true).open(&path);
        let mut file = file.expect("our own disk");
        loop {
            let disk = rustix::fs::statvfs(self.path()).expect("our own disk");
            let more = (disk.f_bavail * disk.f_frsize).saturating_sub(left).min(65_536);
            let written = io::copy(&mut io::repeat(1).take(more), &mut file);
            if more == 0 || written.is_err() {
                return path;
            }
        }
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        // Unmount lazily: a failed test may have left its store open.
        let _gone = Command::new("umount").arg("-l").arg(self.path()).status();
    }
}
