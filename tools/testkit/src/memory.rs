//! Directories for tests that commit thousands of times and do not test the disk.

use tempfile::TempDir;

/// Creates a temporary directory in memory, where fsync is free. Falls back to an ordinary one if
/// the system has no tmpfs or, as in many containers, only a small one.
///
/// # Panics
///
/// If no directory can be created.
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
