//! Opens a panel of the system's settings, on the desktops whose settings app is known.

/// A panel of the system's settings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Panel {
    /// The network connections.
    Network,
    /// The date and the time.
    Clock,
}

/// True if [`open`] knows this desktop.
pub fn is_available() -> bool {
    launcher::is_available()
}

/// Opens a panel, and calls `on_failure` if that does not work.
pub fn open(panel: Panel, on_failure: impl FnOnce() + Send + 'static) {
    super::spawn_named("system settings", move || {
        if !launcher::open(panel) {
            on_failure();
        }
    });
}

#[cfg(target_os = "linux")]
mod launcher {
    use std::env;
    use std::ffi::OsStr;
    use std::path::PathBuf;
    use std::process::{Command, Stdio};
    use std::sync::LazyLock;

    use super::Panel;

    /// Each desktop's name, its settings app, and that app's panels for the network and the clock.
    const APPS: [(&str, &str, [&str; 2]); 2] = [
        ("GNOME", "gnome-control-center", ["network", "datetime"]),
        ("KDE", "systemsettings", ["kcm_networkmanagement", "kcm_clock"]),
    ];

    static APP: LazyLock<Option<(PathBuf, [&str; 2])>> =
        LazyLock::new(|| find(&env::var("XDG_CURRENT_DESKTOP").ok()?, &env::var_os("PATH")?));

    pub(super) fn is_available() -> bool {
        APP.is_some()
    }

    pub(super) fn open(panel: Panel) -> bool {
        let Some((program, panels)) = &*APP else { return false };
        let mut command = Command::new(program);
        command.arg(panels[panel as usize]);
        command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
        command.status().is_ok_and(|status| status.success())
    }

    /// A settings app may be installed beside another desktop, where it refuses to start.
    fn find(desktops: &str, path: &OsStr) -> Option<(PathBuf, [&'static str; 2])> {
        let is_running = |name: &str| desktops.split(':').any(|desktop| desktop == name);
        let (_, name, panels) = APPS.into_iter().find(|(desktop, ..)| is_running(desktop))?;
        let mut places = env::split_paths(path).map(|folder| folder.join(name));
        Some((places.find(|file| file.is_absolute() && file.is_file())?, panels))
    }

    #[cfg(test)]
    mod tests {
        #[test]
        fn only_the_installed_app_of_the_running_desktop_is_found() {
            let folder = tempfile::tempdir().expect("a folder");
            std::fs::write(folder.path().join("gnome-control-center"), "").expect("a file");
            let finds = |desktop| super::find(desktop, folder.path().as_os_str()).is_some();
            assert_eq!(["ubuntu:GNOME", "KDE", "sway"].map(finds), [true, false, false]);
        }
    }
}

#[cfg(not(target_os = "linux"))]
mod launcher {
    use super::Panel;

    pub(super) const fn is_available() -> bool {
        cfg!(any(windows, target_os = "macos"))
    }

    pub(super) fn open(panel: Panel) -> bool {
        let url = match (cfg!(windows), panel) {
            (true, Panel::Network) => "ms-settings:network-status",
            (true, Panel::Clock) => "ms-settings:dateandtime",
            (false, Panel::Network) => "x-apple.systempreferences:com.apple.preference.network",
            (false, Panel::Clock) => "x-apple.systempreferences:com.apple.preference.datetime",
        };
        crate::system::default_app::open(url.as_ref())
    }
}
