//! Makes child programs print UTF-8 in a locale with another character set.
//!
//! The fallback file dialog, zenity, prints the chosen path in the locale's character set. In the
//! C locale, each non-ASCII letter becomes `?`, so the app would open or overwrite another file.

use std::env;
use std::os::unix::process::CommandExt as _;
use std::process::Command;

/// Overrides the locale's character set in programs that use GLib.
const VARIABLE: &str = "CHARSET";
const UTF_8: &str = "UTF-8";

/// Restarts the process with [`VARIABLE`] set, if the locale needs it. `rfd` cannot set it for
/// zenity, and changing this process's environment is unsafe. Call this early.
pub(crate) fn restart_if_not_utf8() {
    if env::var_os(VARIABLE).is_some_and(|value| value == UTF_8) {
        return;
    }
    // The variables do not tell: a locale that is not installed falls back to C.
    let charmap = Command::new("locale").arg("charmap").output();
    let is_other = charmap.is_ok_and(|out| out.stdout.trim_ascii() != UTF_8.as_bytes());
    let mut args = env::args_os();
    if is_other && let (Ok(program), Some(name)) = (env::current_exe(), args.next()) {
        let error = Command::new(program).arg0(name).args(args).env(VARIABLE, UTF_8).exec();
        tracing::warn!(%error, "the file dialog may return wrong non-ASCII names");
    }
}
