//! Opens a file, a folder or a URL in its default application.

use std::path::Path;

/// Returns true if an application has taken `target`. It may block until that one exits.
#[cfg(target_os = "linux")]
pub(super) fn open(target: &Path) -> bool {
    open_with("xdg-open", target)
}

#[cfg(target_os = "linux")]
fn open_with(opener: &str, target: &Path) -> bool {
    use std::process::{Command, Stdio};
    let mut command = Command::new(opener);
    command.arg(target).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    command.status().is_ok_and(|status| status.success())
}

/// Returns true if an application has taken `target`.
#[cfg(not(target_os = "linux"))]
pub(super) fn open(target: &Path) -> bool {
    opener::open(target).is_ok()
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    #[test]
    fn an_opener_that_fails_or_is_missing_has_opened_nothing() {
        let open = |opener| super::open_with(opener, "page.pdf".as_ref());
        assert_eq!(["true", "false", "/nothing/here"].map(open), [true, false, false]);
    }
}
