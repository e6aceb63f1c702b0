//! Start-up options.

use std::path::PathBuf;

/// Startup options.
#[derive(Debug, Clone, Default)]
pub struct Options {
    /// The profile directory. Defaults to the only existing profile.
    pub profile: Option<PathBuf>,
    /// A `mesh:` address to add.
    pub invite: Option<String>,
    /// Starts in the background.
    pub hidden: bool,
    /// Where profiles and [`Prefs`](crate::prefs::Prefs) are; without it the platform's own folder.
    pub folder: Option<PathBuf>,
}
