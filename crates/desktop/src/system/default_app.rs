//! Opens a file, a folder or a URL in its default application.

use std::path::Path;

/// Returns true if an application has taken `target`. It may block until that one exits.
#[cfg(target_os = "linux")]
pub(super) fn open(target: &Path) -> bool {
    use std::process::{Command, Stdio};
    let mut command = Command::new("xdg-open");
    command.arg(target).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    command.status().is_ok_and(|status| status.success())
}

/// Returns true if an application has taken `target`.
#[cfg(not(target_os = "linux"))]
pub(super) fn open(target: &Path) -> bool {
    opener::open(target).is_ok()
}
