//! Free space and the reserve on the store's disk.

use std::path::Path;

/// Maximum reserve: the space for two large transactions, each in both the WAL and the file.
const RESERVE_BYTES_MAX: u64 = 64 * 1024 * 1024;
/// On a small disk, the reserve is its size divided by this.
const RESERVE_SHARE: u64 = 8;

/// A disk's free space and reserve.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Disk {
    free: u64,
    reserve: u64,
}

impl Disk {
    /// A disk of unknown size, which is used until it is full.
    const UNKNOWN: Self = Self { free: u64::MAX, reserve: 0 };

    /// Queries the disk that holds this file.
    pub(super) fn below(path: &Path) -> Self {
        free_and_size(path).map_or(Self::UNKNOWN, |(free, size)| Self {
            free,
            reserve: RESERVE_BYTES_MAX.min(size / RESERVE_SHARE),
        })
    }

    /// Returns the usable bytes above the reserve, given `in_file` free bytes inside the database
    /// file.
    pub(super) const fn above_reserve(self, in_file: u64) -> u64 {
        self.free.saturating_add(in_file).saturating_sub(self.reserve)
    }
}

/// Returns the free and the total bytes of the disk that holds this file, if they are known.
#[cfg(unix)]
pub(crate) fn free_and_size(path: &Path) -> Option<(u64, u64)> {
    // Some file systems do not report their size.
    let disk = rustix::fs::statvfs(path).ok().filter(|disk| disk.f_blocks > 0)?;
    Some((disk.f_bavail.saturating_mul(disk.f_frsize), disk.f_blocks.saturating_mul(disk.f_frsize)))
}

/// Returns `None`, because this system's disks are not queried.
#[cfg(not(unix))]
pub(crate) const fn free_and_size(_: &Path) -> Option<(u64, u64)> {
    None
}
