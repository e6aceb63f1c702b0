//! Commands that install Tor and pluggable transports on this system.

use std::fs;
use std::sync::OnceLock;

/// The download page, for systems without a known install command.
pub const TOR_PAGE: &str = "https://www.torproject.org/download/tor/";

/// A system whose packages are known.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum System {
    /// Debian, Ubuntu and their derivatives.
    Debian,
    Fedora,
    Arch,
    Alpine,
    /// macOS, with Homebrew.
    MacOs,
}

/// Returns the command that installs Tor on this system, if known.
pub fn tor() -> Option<&'static str> {
    Some(match current_system()? {
        System::Debian => "sudo apt install tor",
        System::Fedora => "sudo dnf install tor",
        System::Arch => "sudo pacman -S tor",
        System::Alpine => "sudo apk add tor",
        System::MacOs => "brew install tor",
    })
}

/// Returns the command that installs a pluggable transport, if known.
pub fn transport(name: &str) -> Option<&'static str> {
    match (current_system()?, name) {
        (System::Debian, "obfs4") => Some("sudo apt install obfs4proxy"),
        (System::Debian, "snowflake") => Some("sudo apt install snowflake-client"),
        (System::MacOs, "obfs4") => Some("brew install obfs4proxy"),
        _ => None,
    }
}

fn current_system() -> Option<System> {
    static HERE: OnceLock<Option<System>> = OnceLock::new();
    *HERE.get_or_init(detect_system)
}

fn detect_system() -> Option<System> {
    if cfg!(target_os = "macos") {
        return Some(System::MacOs);
    }
    // Any `\etc\os-release` there belongs to another system.
    if cfg!(windows) {
        return None;
    }
    let files = ["/etc/os-release", "/usr/lib/os-release"];
    let text = files.iter().find_map(|file| fs::read_to_string(file).ok())?;
    by_release(&text)
}

/// Identifies the system, or the one it derives from, by its `os-release` file.
fn by_release(text: &str) -> Option<System> {
    let value = |key: &str| {
        let mut lines = text.lines().filter_map(|line| line.trim().split_once('='));
        let (_, value) = lines.find(|(name, _)| *name == key)?;
        Some(value.trim_matches(['"', '\'']))
    };
    let names = [value("ID"), value("ID_LIKE")];
    names.into_iter().flatten().flat_map(str::split_whitespace).find_map(|name| match name {
        "debian" | "ubuntu" => Some(System::Debian),
        "fedora" | "rhel" => Some(System::Fedora),
        "arch" => Some(System::Arch),
        "alpine" => Some(System::Alpine),
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_system_is_known_by_its_name_or_by_what_it_is_like() {
        for (text, system) in [
            ("NAME=x\nID=debian\n", Some(System::Debian)),
            ("ID=linuxmint\nID_LIKE=\"ubuntu debian\"", Some(System::Debian)),
            ("ID=\"fedora\"", Some(System::Fedora)),
            ("ID=manjaro\nID_LIKE=arch", Some(System::Arch)),
            ("VERSION_ID=debian\nID=nixos", None),
            ("rubbish", None),
        ] {
            assert_eq!(by_release(text), system, "{text}");
        }
    }
}
