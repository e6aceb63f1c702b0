//! A profile's precautions against seizure. They are stored in its folder, unencrypted, because
//! they apply while it is locked, and must not arm the window of another profile.

use std::fs;
use std::io::{self, Write as _};
use std::path::Path;
use std::time::Duration;

use serde::{Deserialize, Serialize};

/// The choices for [`Guard::lock_after_minutes`].
pub const LOCK_MINUTES: [u16; 5] = [0, 1, 5, 15, 60];

/// Deleting a profile knows these names.
const FILE: &str = "window.guard";
const NEW_FILE: &str = ".window.guard.new";

/// The settings of the idle lock and of "Erase at once".
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Guard {
    /// The time without input after which the app locks. Unless it is 0, the app also locks on
    /// suspend and with the screen.
    pub lock_after_minutes: u16,
    /// True if the shortcut and the gesture erase the profile.
    pub erase_at_once: bool,
}

impl Guard {
    /// Reads the settings of the profile in `dir`, if it has any. A damaged file locks early and
    /// erases nothing.
    pub fn load(dir: &Path) -> Option<Self> {
        let text = fs::read(dir.join(FILE)).ok()?;
        let damaged = Self { lock_after_minutes: LOCK_MINUTES[1], erase_at_once: false };
        Some(toml::from_slice(&text).unwrap_or(damaged))
    }

    /// Replaces them atomically.
    ///
    /// # Errors
    ///
    /// If the directory is not writable.
    pub fn save(self, dir: &Path) -> io::Result<()> {
        let mut file = fs::File::create(dir.join(NEW_FILE))?;
        file.write_all(toml::to_string(&self).map_err(io::Error::other)?.as_bytes())?;
        file.sync_all()?;
        drop(file);
        fs::rename(dir.join(NEW_FILE), dir.join(FILE))
    }

    pub(crate) fn lock_after(self) -> Option<Duration> {
        let minutes = u64::from(self.lock_after_minutes);
        (minutes > 0).then(|| Duration::from_secs(60 * minutes))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_damaged_file_locks_early_and_erases_nothing() {
        let dir = tempfile::tempdir().expect("a folder");
        assert_eq!(Guard::load(dir.path()), None);
        let guard = Guard { lock_after_minutes: 15, erase_at_once: true };
        guard.save(dir.path()).expect("a disk");
        assert_eq!(Guard::load(dir.path()), Some(guard));
        fs::write(dir.path().join(FILE), "erase_at_once = true\nlock_aft").expect("a disk");
        let careful = Guard { lock_after_minutes: 1, erase_at_once: false };
        assert_eq!(Guard::load(dir.path()), Some(careful));
    }
}
