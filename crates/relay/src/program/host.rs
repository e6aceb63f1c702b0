//! The resources that a relay needs from its host: file descriptors, and disk space for a start.

use std::fs::{self, OpenOptions};
use std::io::Write as _;
use std::path::Path;

use crate::store::sqlite::disk::free_and_size;

/// Descriptors for everything but served connections: stores, attachments and refused connections.
const SPARE_DESCRIPTORS: u64 = 512;
const AMPLE_CONNECTIONS: u64 = 16_384;
/// A file that is deleted when the relay has to start on a full disk.
const RESERVE_FILE: &str = "relay.reserve";
/// Its size: enough for SQLite's shared memory and the log of a few transactions.
const RESERVE_BYTES: u64 = 1024 * 1024;

/// Raises the limit on open files as far as allowed, and returns the connections that fit in it.
pub(super) fn connections_within_file_limit(wanted: usize) -> usize {
    let Some(limit) = raise_file_limit() else { return wanted };
    let possible = limit.saturating_sub(SPARE_DESCRIPTORS).max(limit / 2);
    if wanted as u64 <= possible {
        return wanted;
    }
    // Many hosts allow fewer files than the default, and still enough for thousands of people.
    if wanted == super::CONNECTIONS && possible >= AMPLE_CONNECTIONS {
        return possible as usize;
    }
    let needed = wanted as u64 + SPARE_DESCRIPTORS;
    tracing::warn!(
        "the limit on open files is {limit}, so --connections is reduced from {wanted} to \
         {possible}: raise it to {needed} with `ulimit -Hn` or systemd's LimitNOFILE"
    );
    possible as usize
}

#[cfg(unix)]
fn raise_file_limit() -> Option<u64> {
    use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
    let maximum = getrlimit(Resource::Nofile).maximum;
    // macOS refuses an unlimited value.
    let _refused = setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum })
        .or_else(|_| setrlimit(Resource::Nofile, Rlimit { current: Some(10_240), maximum }));
    getrlimit(Resource::Nofile).current
}

#[cfg(not(unix))]
const fn raise_file_limit() -> Option<u64> {
    None
}

/// Gives up the reserve on a full disk, where the database could not be opened otherwise.
pub(super) fn release_reserve_if_full(folder: &Path) {
    if free_and_size(folder).is_some_and(|(free, _)| free < RESERVE_BYTES) {
        let _missing = fs::remove_file(folder.join(RESERVE_FILE));
    }
}

/// Creates the reserve if it is missing and the disk has room for it.
pub(super) fn keep_reserve(folder: &Path) {
    if free_and_size(folder).is_none_or(|(free, _)| free < 4 * RESERVE_BYTES) {
        return;
    }
    let mut options = OpenOptions::new();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    if let Ok(mut file) = options.write(true).create_new(true).open(folder.join(RESERVE_FILE)) {
        // Random, because a compressing file system would store no zeros.
        let mut bytes = vec![0; RESERVE_BYTES as usize];
        tortalk_model::entropy::Entropy::fill(&mut crate::env::OsEntropy, &mut bytes);
        let _smaller = file.write_all(&bytes);
    }
}

/// Gives the files that root has just created to the data directory's owner, which is the user that
/// the relay runs as.
#[cfg(unix)]
pub(super) fn return_to_owner(folder: &Path) -> std::io::Result<()> {
    use std::os::unix::fs::{MetadataExt as _, lchown};
    let owner = fs::metadata(folder)?;
    if !rustix::process::geteuid().is_root() || owner.uid() == 0 {
        return Ok(());
    }
    for entry in fs::read_dir(folder)? {
        let (path, metadata) = entry.and_then(|entry| Ok((entry.path(), entry.metadata()?)))?;
        // A hard link could lead to any file of root's.
        if metadata.uid() == 0 && (metadata.is_dir() || metadata.nlink() == 1) {
            lchown(&path, Some(owner.uid()), Some(owner.gid()))?;
            if metadata.is_dir() && !path.ends_with("lost+found") {
                return_to_owner(&path)?;
            }
        }
    }
    Ok(())
}

#[cfg(not(unix))]
pub(super) const fn return_to_owner(_: &Path) -> std::io::Result<()> {
    Ok(())
}
