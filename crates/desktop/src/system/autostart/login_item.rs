//! A value in the user's `Run` key on Windows, or a launch agent on macOS.

use std::ffi::{OsStr, OsString};
use std::io;

use auto_launch::{AutoLaunch, AutoLaunchBuilder, MacOSLaunchMode, WindowsEnableMode};

use super::HIDDEN;
use crate::system::{APP_ID, Unsupported};

/// The autostart entry for this executable.
#[derive(Debug, Clone)]
pub struct Autostart(AutoLaunch);

impl Autostart {
    /// Prepares an entry that starts this executable with [`HIDDEN`] and `arguments`.
    ///
    /// # Errors
    ///
    /// If the executable's path is unknown, or a path is not text.
    pub fn for_current_exe(arguments: &[OsString]) -> Result<Self, Unsupported> {
        let program = escape(std::env::current_exe().map_err(|_| Unsupported)?.as_os_str())?;
        let arguments: Vec<_> =
            arguments.iter().map(|one| escape(one)).collect::<Result<_, _>>()?;
        let name = match &arguments[..] {
            [] => APP_ID.to_owned(),
            all => format!("{APP_ID}-{:08x}", crc32fast::hash(all.concat().as_bytes())),
        };
        let entry = AutoLaunchBuilder::new()
            .set_app_name(&name)
            .set_app_path(&program)
            .set_args(&[&[HIDDEN.to_owned()], &arguments[..]].concat())
            .set_windows_enable_mode(WindowsEnableMode::CurrentUser)
            .set_macos_launch_mode(MacOSLaunchMode::LaunchAgent)
            .build();
        entry.map(Self).map_err(|_| Unsupported)
    }

    /// True if autostart is enabled.
    pub fn is_on(&self) -> bool {
        self.0.is_enabled().unwrap_or(false)
    }

    /// Enables autostart.
    ///
    /// # Errors
    ///
    /// If the entry cannot be written.
    pub fn turn_on(&self) -> io::Result<()> {
        self.0.enable().map_err(io::Error::other)
    }

    /// Disables autostart.
    ///
    /// # Errors
    ///
    /// If the entry cannot be removed.
    pub fn turn_off(&self) -> io::Result<()> {
        if self.is_on() { self.0.disable().map_err(io::Error::other) } else { Ok(()) }
    }

    /// Points an enabled entry at this executable. Call at each start.
    ///
    /// # Errors
    ///
    /// If the entry cannot be written.
    pub fn repair_if_moved(&self) -> io::Result<()> {
        if self.is_on() { self.turn_on() } else { Ok(()) }
    }
}

/// Escapes an argument, which the library copies into a command line or a property list as it is.
fn escape(argument: &OsStr) -> Result<String, Unsupported> {
    let text = argument.to_str().ok_or(Unsupported)?;
    if cfg!(windows) {
        // A path has no quotes. Backslashes before the closing one would escape it.
        let trailing = &text[text.trim_end_matches('\\').len()..];
        Ok(format!("\"{text}{trailing}\""))
    } else {
        Ok(text.replace('&', "&amp;").replace('<', "&lt;"))
    }
}
