//! Folders for tests that commit thousands of times and ask nothing about the disk.

use tempfile::TempDir;

/// A temporary folder in memory, where a sync costs nothing; an ordinary one where the system has
/// no such place or, as in many containers, only a small one.
///
/// # Panics
/// Where no folder can be made at all.
pub fn folder_in_memory() -> TempDir {
    #[cfg(target_os = "linux")]
    {
        const MEMORY: &str = "/dev/shm";
        const FREE_BYTES_MIN: u64 = 1 << 30;
        if let Ok(room) = rustix::fs::statvfs(MEMORY)
            && room.f_bavail.saturating_mul(room.f_frsize) >= FREE_BYTES_MIN
            && let Ok(folder) = TempDir::with_prefix_in("tortalk-", MEMORY)
        {
            return folder;
        }
    }
    TempDir::with_prefix("tortalk-").expect("a temporary folder")
}
