//! Small or read-only disks. These are mounts, because root ignores permission bits.

use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Instant;

use super::{Home, ISOLATED_SETTINGS, Profile};

/// A small file system, unmounted on drop.
pub(crate) struct Disk(tempfile::TempDir);

impl Disk {
    pub(crate) fn new(size: &str) -> Self {
        let dir = tempfile::tempdir().unwrap();
        assert!(
            mount(&["-t", "tmpfs", "-o", size, "tortalk-test"], dir.path()),
            "mounting needs root"
        );
        Self(dir)
    }

    pub(crate) fn path(&self) -> &Path {
        self.0.path()
    }

    pub(crate) fn profile<'h>(&self, home: &'h Home) -> Profile<'h> {
        let profile = Profile::of(home, self.0.path().join("p"));
        fs::create_dir(&profile.dir).unwrap();
        fs::write(profile.dir.join("settings.toml"), ISOLATED_SETTINGS).unwrap();
        profile
    }

    /// Remounts with retries, because this fails while any file is open for writing, even in a
    /// process that another test is spawning.
    pub(crate) fn remount(&self, options: &str) {
        let until = Instant::now() + super::TIMEOUT;
        while !mount(&["-o", &format!("remount,{options}")], self.0.path()) {
            assert!(Instant::now() < until, "{options}");
        }
    }

    /// Fills all remaining space.
    pub(crate) fn fill(&self) -> PathBuf {
        let path = self.0.path().join("ballast");
        let mut file = fs::File::create(&path).unwrap();
        for step in [65_536, 4096, 1] {
            while file.write_all(&vec![1; step]).is_ok() {}
        }
        path
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        // Unmount lazily: a process of a failed test may still be running.
        let _gone = Command::new("umount").arg("-l").arg(self.0.path()).status();
    }
}

fn mount(arguments: &[&str], dir: &Path) -> bool {
    let mut command = Command::new("mount");
    command.args(arguments).arg(dir).stderr(Stdio::null());
    command.status().is_ok_and(|status| status.success())
}

impl Disk {
    /// Returns another profile directory on the same disk, without settings if the disk is full.
    pub(crate) fn profile_beside<'h>(&self, home: &'h Home) -> Profile<'h> {
        let profile = Profile::of(home, self.0.path().join("beside"));
        fs::create_dir(&profile.dir).unwrap();
        profile
    }
}
