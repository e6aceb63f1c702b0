//! Small mounted file systems.

use std::fs::OpenOptions;
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};
use std::process::Command;

/// A small file system that is unmounted on drop.
pub(crate) struct Disk(tempfile::TempDir);

impl Disk {
    pub(crate) fn new(size: &str) -> Self {
        let dir = tempfile::tempdir().expect("a folder");
        let mut mount = Command::new("mount");
        mount.args(["-t", "tmpfs", "-o", size, "tortalk-test"]).arg(dir.path());
        assert!(mount.status().is_ok_and(|status| status.success()), "mounting needs root");
        Self(dir)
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
