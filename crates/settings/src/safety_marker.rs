//! Remembers outside `settings.toml` that Safety is on. An editor, a full disk or a redirection can
//! empty that file, and the default is off.

use std::fs::{self, File};
use std::io;
use std::path::Path;

use crate::document::table;
use crate::{Settings, SettingsError};

/// The name of the empty file that is beside the settings while Safety is on.
pub const SAFETY_MARKER_FILE: &str = "safety-on";

impl Settings {
    /// Records whether these settings, which are those in `file`, have Safety on.
    ///
    /// # Errors
    /// If the marker cannot be created or removed.
    pub fn record_safety(&self, file: &Path) -> io::Result<()> {
        let marker = file.with_file_name(SAFETY_MARKER_FILE);
        match (self.server.safety_mode, marker.exists()) {
            (true, false) => {
                let mut options = File::options();
                #[cfg(unix)]
                std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
                options.append(true).create(true).open(marker)?.sync_all()
            }
            (false, true) => fs::remove_file(marker),
            _ => Ok(()),
        }
    }
}

/// Refuses a text of `file` that has lost its settings while Safety was on. The user's name comes
/// first, so a truncated file may still have that. Any other value shows a deliberate edit.
pub(crate) fn check(file: &Path, text: &str) -> Result<(), SettingsError> {
    if !file.with_file_name(SAFETY_MARKER_FILE).exists() {
        return Ok(());
    }
    let document = table(text)?;
    let mut sections = document.iter().filter(|(name, _)| name.get_ref() != "user");
    let stated = sections
        .find(|(_, section)| section.get_ref().as_table().is_none_or(|keys| !keys.is_empty()));
    stated.map(drop).ok_or_else(|| SettingsError::SafetyLost { path: file.to_owned() })
}
