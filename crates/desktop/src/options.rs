//! Start-up options.

use std::path::PathBuf;

/// What the program was started with.
#[derive(Debug, Clone, Default)]
pub struct Options {
    /// The profile's folder; without it the one that there is.
    pub profile: Option<PathBuf>,
    /// A `mesh:` address to add.
    pub invite: Option<String>,
    /// Start in the background.
    pub hidden: bool,
    /// Where profiles and [`Prefs`](crate::prefs::Prefs) are; without it the platform's own folder.
    pub folder: Option<PathBuf>,
}
