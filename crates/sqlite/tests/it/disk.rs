//! Full and read-only disks. These are real mounts, because root ignores permission bits.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use crate::common::{SCHEMA, count, insert};
use tortalk_sqlite::{DirLock, LockError, OpenError, Schema, SqliteError, open};

/// A small file system that is unmounted on drop.
struct Mount(tempfile::TempDir);

impl Mount {
    fn new(size: &str) -> Self {
        let dir = tempfile::tempdir().unwrap();
        assert!(
            mount(&["-t", "tmpfs", "-o", size, "tortalk-test"], dir.path()),
            "mounting needs root"
        );
        Self(dir)
    }

    fn path(&self) -> &Path {
        self.0.path()
    }

    /// Remounts, with retries. A remount fails while a file is open for writing, even in a child
    /// process that another test is spawning.
    fn remount(&self, options: &str) {
        let until = Instant::now() + Duration::from_secs(10);
        while !mount(&["-o", &format!("remount,{options}")], self.path()) {
            assert!(Instant::now() < until, "remount {options}");
        }
    }
}

impl Drop for Mount {
    fn drop(&mut self) {
        // Unmount lazily, since a failed test's connection may still be open.
        let _gone = Command::new("umount").arg("-l").arg(self.path()).status();
    }
}

fn mount(arguments: &[&str], dir: &Path) -> bool {
    Command::new("mount")
        .args(arguments)
        .arg(dir)
        .stderr(Stdio::null())
        .status()
        .is_ok_and(|status| status.success())
}

/// Fills the remaining space, in decreasing steps down to one byte.
fn fill(path: &Path) {
    use std::io::Write as _;
    let mut file = std::fs::File::create(path).unwrap();
    for step in [65_536, 4096, 1] {
        while file.write_all(&vec![1; step]).is_ok() {}
    }
}

/// Frees a file's space by truncating it. Removal may be delayed, because a child process that
/// another test is spawning briefly holds all our open files.
fn free(path: &Path) {
    std::fs::write(path, []).unwrap();
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn a_full_disk_is_reported_and_loses_nothing() {
    let disk = Mount::new("size=1m");
    let ballast = disk.path().join("ballast");
    std::fs::write(&ballast, vec![1; 128 * 1024]).unwrap();
    let path = disk.path().join("a.sqlite");
    let connection = open(&path, &SCHEMA).unwrap();
    let mut stored = 0;
    let fault = loop {
        match insert(&connection, 10_000) {
            Ok(()) => stored += 1,
            Err(error) => break SqliteError::of(&error),
        }
        assert!(stored < 1_000, "the disk never became full");
    };
    assert_eq!(fault, SqliteError::Full);
    assert!(stored > 0);
    assert_eq!(count(&connection), stored);

    free(&ballast);
    insert(&connection, 1_000).unwrap();
    drop(connection);
    assert_eq!(count(&open(&path, &SCHEMA).unwrap()), stored + 1);
}

/// Returns a directory with a quota, on a disk that has free space.
fn with_quota() -> (Mount, PathBuf) {
    let runs = |program: &str, arguments: &[&str]| {
        let mut command = Command::new(program);
        command.args(arguments).stdout(Stdio::null()).stderr(Stdio::null());
        command.status().is_ok_and(|status| status.success())
    };
    let image = tempfile::NamedTempFile::new().unwrap();
    image.as_file().set_len(128 * 1024 * 1024).unwrap();
    let image = image.path().to_str().unwrap();
    let dir = tempfile::tempdir().unwrap();
    let folder = dir.path().join("limited");
    let name = folder.to_str().unwrap().to_owned();
    let done = runs("mkfs.btrfs", &["-q", image]) && mount(&["-o", "loop", image], dir.path());
    let disk = Mount(dir);
    let done = done
        && runs("btrfs", &["quota", "enable", disk.path().to_str().unwrap()])
        && runs("btrfs", &["subvolume", "create", &name])
        && runs("btrfs", &["qgroup", "limit", "2M", &name]);
    assert!(done, "cannot mount a btrfs with quotas");
    (disk, folder)
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn a_used_up_quota_is_a_full_disk() {
    const SINGLE_CONNECTION: Schema = SCHEMA.for_one_connection();
    let (_disk, folder) = with_quota();
    let path = folder.join("a.sqlite");
    let connection = open(&path, &SINGLE_CONNECTION).unwrap();
    let fault = (0..1_000).find_map(|_| {
        let error = insert(&connection, 10_000).err()?;
        Some(SqliteError::on(&connection, &error))
    });
    assert_eq!(fault, Some(SqliteError::Full));
    let other = folder.join("b.sqlite");
    assert_eq!(
        open(&other, &SINGLE_CONNECTION).unwrap_err(),
        OpenError::Fault { path: other, fault: SqliteError::Full }
    );
    assert!(!folder.join("a.sqlite.room").exists());
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn nothing_is_made_on_a_full_disk() {
    let disk = Mount::new("size=256k");
    fill(&disk.path().join("ballast"));
    let path = disk.path().join("a.sqlite");
    let error = open(&path, &SCHEMA).unwrap_err();
    assert_eq!(error, OpenError::Fault { path, fault: SqliteError::Full });
    // The lock needs no space, so a profile on a full disk can still be read.
    drop(DirLock::acquire(disk.path()).unwrap());
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn intact_profile_on_a_full_disk_reports_full_and_is_unchanged() {
    let disk = Mount::new("size=1m");
    let path = disk.path().join("a.sqlite");
    // Create it elsewhere, since its WAL's space might be freed only after the disk was filled (see
    // `free`).
    let elsewhere = tempfile::tempdir().unwrap();
    let made = elsewhere.path().join("a.sqlite");
    insert(&open(&made, &SCHEMA).unwrap(), 10_000).unwrap();
    std::fs::copy(made, &path).unwrap();
    let ballast = disk.path().join("ballast");
    fill(&ballast);
    let before = std::fs::read(&path).unwrap();
    match open(&path, &SCHEMA) {
        Ok(connection) => {
            let error = insert(&connection, 10_000).unwrap_err();
            assert_eq!(SqliteError::of(&error), SqliteError::Full);
        }
        Err(error) => {
            let path = path.clone();
            assert_eq!(error, OpenError::Fault { path, fault: SqliteError::Full });
        }
    }
    assert!(before == std::fs::read(&path).unwrap());
    free(&ballast);
    assert_eq!(count(&open(&path, &SCHEMA).unwrap()), 1);
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn a_read_only_disk_is_reported() {
    let disk = Mount::new("size=1m");
    let path = disk.path().join("a.sqlite");
    drop(open(&path, &SCHEMA).unwrap());
    disk.remount("ro");
    let error = open(&path, &SCHEMA).unwrap_err();
    assert_eq!(
        error.to_string(),
        format!(
            "{}: the disk or file is read-only: make it writable and try again",
            path.display()
        )
    );
    let missing = disk.path().join("b.sqlite");
    assert_eq!(
        open(&missing, &SCHEMA).unwrap_err(),
        OpenError::Fault { path: missing, fault: SqliteError::ReadOnly }
    );
    let dir = disk.path().to_owned();
    assert_eq!(
        DirLock::acquire(&dir).unwrap_err(),
        LockError::Fault { dir, fault: SqliteError::ReadOnly }
    );
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn a_disk_that_becomes_read_only_is_reported() {
    // A remount fails while a file is open for writing, but a bind mount of the same disk can be
    // read-only.
    let disk = Mount::new("size=1m");
    let path = disk.path().join("a.sqlite");
    let connection = open(&path, &SCHEMA).unwrap();
    insert(&connection, 100).unwrap();
    let view = tempfile::tempdir().unwrap();
    let source = disk.path().to_str().unwrap().to_owned();
    assert!(mount(&["--bind", &source], view.path()));
    let view = Mount(view);
    view.remount("bind,ro");
    let seen = view.path().join("a.sqlite");
    assert_eq!(
        open(&seen, &SCHEMA).unwrap_err(),
        OpenError::Fault { path: seen, fault: SqliteError::ReadOnly }
    );
    // The existing connection keeps working.
    insert(&connection, 100).unwrap();
    assert_eq!(count(&connection), 2);
}
