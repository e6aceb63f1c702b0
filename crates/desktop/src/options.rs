//! Start-up options.

use std::path::PathBuf;

/// The name of the profile that is used if none is named.
pub(crate) const DEFAULT_PROFILE: &str = "default";

/// The reason why a fresh process does not simply open its profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Resume {
    /// It was locked.
    Locked,
    /// Its keys were destroyed.
    Erased {
        /// One of them has another hard link.
        is_key_linked: bool,
    },
}

/// Startup options.
#[derive(Debug, Clone, Default)]
pub struct Options {
    /// The profile directory. Defaults to the only existing profile.
    pub profile: Option<PathBuf>,
    /// The profile to open if `profile` is `None`. Unlike that, it is not named at login.
    pub implied_profile: Option<PathBuf>,
    /// A `mesh:` address to add.
    pub invite: Option<String>,
    /// Starts in the background.
    pub hidden: bool,
    /// The previous process's last action on the profile.
    pub resume: Option<Resume>,
    /// The directory for profiles and [`Prefs`](crate::prefs::Prefs). Defaults to the platform's.
    pub folder: Option<PathBuf>,
    /// The process that decodes pictures and sound. Defaults to this executable, whose `main` must
    /// then call [`tortalk_media::serve_if_worker`].
    pub worker: tortalk_media::Worker,
}
