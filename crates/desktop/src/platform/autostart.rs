//! The autostart entries that open one profile, whether or not they name it.

use std::ffi::OsString;
use std::io;
use std::path::Path;

use tortalk_client::profiles;

use crate::options::DEFAULT_PROFILE;
use crate::system::autostart::Autostart;

/// The entries that would open a profile at login. The first is the one to create.
pub(super) struct ProfileAutostart(Vec<Autostart>);

impl ProfileAutostart {
    /// Finds the entries for the profile in `dir`, and repairs those whose executable has moved.
    pub(super) fn new(dir: Option<&Path>) -> Self {
        let is_default = |dir| profiles::folder(DEFAULT_PROFILE).is_ok_and(|own| own == dir);
        let is_only = |dir| profiles::all().is_ok_and(|all| all.len() == 1 && all[0].dir == dir);
        let named = |dir: &Path| vec![OsString::from("--profile"), dir.into()];
        // An entry that names no profile opens the default one, or else the only one.
        let arguments = match dir {
            None => vec![Vec::new()],
            Some(dir) if is_default(dir) => vec![Vec::new(), named(dir)],
            Some(dir) if is_only(dir) => vec![named(dir), Vec::new()],
            Some(dir) => vec![named(dir)],
        };
        let entries = arguments.iter().filter_map(|one| Autostart::for_current_exe(one).ok());
        let entries: Vec<_> = entries.collect();
        if let Err(error) = entries.iter().try_for_each(Autostart::repair_if_moved) {
            tracing::warn!(%error, "could not update the autostart file");
        }
        Self(entries)
    }

    /// True if the profile opens at login; `None` if this system has no autostart.
    pub(super) fn is_on(&self) -> Option<bool> {
        (!self.0.is_empty()).then(|| self.0.iter().any(Autostart::is_on))
    }

    pub(super) fn set(&self, on: bool) -> io::Result<()> {
        if on {
            self.0.first().map_or(Ok(()), Autostart::turn_on)
        } else {
            self.0.iter().try_for_each(Autostart::turn_off)
        }
    }
}
