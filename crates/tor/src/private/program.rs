//! Locates the binaries that a private Tor needs.

use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use super::bundled;

/// The environment variable that overrides the `tor` binary.
const TOR_BINARY: &str = "TOR_BINARY";

/// The known transports and the binaries that provide each, newest first.
const TRANSPORTS: &[(&str, &[&str])] = &[
    ("obfs4", &["lyrebird", "obfs4proxy"]),
    ("meek_lite", &["lyrebird", "obfs4proxy"]),
    ("snowflake", &["snowflake-client", "lyrebird"]),
    ("webtunnel", &["lyrebird", "webtunnel-client"]),
];

/// The search path for binaries.
#[derive(Debug, Clone, Default)]
pub(crate) struct Programs {
    /// An explicitly chosen `tor` binary.
    pub(crate) tor: Option<PathBuf>,
    /// The directories to search, in order.
    pub(crate) folders: Vec<PathBuf>,
}

impl Programs {
    /// Returns this system's search path.
    pub(crate) fn of_system() -> Self {
        let set = |name: &str| env::var_os(name).filter(|value: &OsString| !value.is_empty());
        let path = set("PATH").unwrap_or_default();
        let home = set(if cfg!(windows) { "USERPROFILE" } else { "HOME" }).map(PathBuf::from);
        let mut folders = bundled::folders();
        folders.extend(env::split_paths(&path));
        folders.extend(usual_folders(home.as_deref(), |name| set(name).map(PathBuf::from)));
        Self { tor: set(TOR_BINARY).map(PathBuf::from), folders }
    }

    /// Returns the `tor` binary. If an explicitly chosen one is missing, there is no fallback.
    pub(crate) fn tor(&self) -> Option<PathBuf> {
        match &self.tor {
            Some(named) => Some(named.clone()).filter(|path| is_program(path)),
            None => self.find("tor"),
        }
    }

    /// Returns the system's Tor in place of the packaged one if it is newer, since it then has
    /// fixes that the package lacks.
    pub(crate) async fn prefer_newer(&self, found: PathBuf) -> PathBuf {
        if self.tor.is_some() || !bundled::contains(&found) {
            return found;
        }
        let others = self.folders.iter().filter(|folder| found.parent() != Some(folder));
        match (Self { tor: None, folders: others.cloned().collect() }).tor() {
            Some(other) if bundled::version(&other).await > bundled::version(&found).await => other,
            _ => found,
        }
    }

    /// Returns the binary that provides this transport.
    pub(crate) fn transport(&self, name: &str) -> Option<PathBuf> {
        let (_, programs) = TRANSPORTS.iter().find(|(known, _)| *known == name)?;
        programs.iter().find_map(|program| self.find(program))
    }

    fn find(&self, name: &str) -> Option<PathBuf> {
        let file = format!("{name}{}", env::consts::EXE_SUFFIX);
        // Skip relative PATH entries, so that binaries in the current directory are never run.
        let folders = self.folders.iter().filter(|folder| folder.is_absolute());
        folders.map(|folder| folder.join(&file)).find(|path| is_program(path))
    }
}

/// Returns directories that often hold `tor` or a transport but are rarely in PATH.
fn usual_folders(home: Option<&Path>, set: impl Fn(&str) -> Option<PathBuf>) -> Vec<PathBuf> {
    let own = |below: &str| home.map(|home| home.join(below));
    let (folders, bundles): (&[&str], Vec<Option<PathBuf>>) = if cfg!(windows) {
        let below = Path::new("Tor Browser").join("Browser").join("TorBrowser").join("Tor");
        // The installer defaults to the desktop, which OneDrive may have moved.
        let synced = set("OneDrive").map(|folder| folder.join("Desktop"));
        let places = [set("LOCALAPPDATA"), set("ProgramFiles"), own("Desktop"), synced];
        (&[], places.map(|place| place.map(|place| place.join(&below))).into())
    } else if cfg!(target_os = "macos") {
        let below = "Applications/Tor Browser.app/Contents/MacOS/Tor";
        let folders = &["/opt/homebrew/bin", "/usr/local/bin", "/opt/local/bin"];
        (folders, vec![Some(Path::new("/").join(below)), own(below)])
    } else {
        let folders = &["/usr/sbin", "/usr/local/sbin", "/sbin", "/usr/bin", "/usr/local/bin"];
        let fetched = ".local/share/torbrowser/tbb/x86_64/tor-browser/Browser/TorBrowser/Tor";
        (folders, vec![own(fetched), own("tor-browser/Browser/TorBrowser/Tor")])
    };
    let bundles = bundles.into_iter().flatten();
    let bundles = bundles.flat_map(|tor| [tor.join("PluggableTransports"), tor]);
    folders.iter().map(PathBuf::from).chain(bundles).collect()
}

/// Returns true if `path` is an executable file.
pub(crate) fn is_program(path: &Path) -> bool {
    let Ok(metadata) = path.metadata() else { return false };
    #[cfg(unix)]
    let may_start = std::os::unix::fs::PermissionsExt::mode(&metadata.permissions()) & 0o111 != 0;
    #[cfg(not(unix))]
    let may_start = true;
    metadata.is_file() && may_start
}

#[cfg(all(test, unix))]
mod tests {
    use std::fs::{self, Permissions};
    use std::os::unix::fs::PermissionsExt as _;

    use super::*;

    fn program(folder: &Path, name: &str, mode: u32) -> PathBuf {
        fs::create_dir_all(folder).expect("a folder of the test's own");
        let path = folder.join(name);
        fs::write(&path, "").expect("the folder is there");
        fs::set_permissions(&path, Permissions::from_mode(mode)).expect("it is ours");
        path
    }

    #[test]
    fn the_named_one_is_taken_then_the_first_that_can_be_started() {
        let root = tempfile::tempdir().expect("a temporary folder");
        let [one, two] = ["one", "two"].map(|name| root.path().join(name));
        program(&one, "tor", 0o600);
        let in_two = program(&two, "tor", 0o700);
        let named = program(root.path(), "my-tor", 0o700);
        let folders = vec![PathBuf::from("."), one, two];
        let mut programs = Programs { tor: None, folders };
        assert_eq!(programs.tor(), Some(in_two));
        programs.tor = Some(named.clone());
        assert_eq!(programs.tor(), Some(named));
        programs.tor = Some(root.path().join("gone"));
        assert_eq!(programs.tor(), None);
    }

    #[tokio::test]
    async fn the_packaged_tor_yields_only_to_a_newer_one() {
        let root = tempfile::tempdir().unwrap();
        let folders = ["tortalk-tor", "bin"].map(|name| root.path().join(name));
        let programs = Programs { tor: None, folders: folders.to_vec() };
        for (system, chosen) in [("0.4.8.9", 0), ("0.4.8.16", 0), ("0.4.10.1-alpha", 1), ("", 0)] {
            for (folder, version) in folders.iter().zip(["0.4.8.16", system]) {
                // A script that this process wrote could still be open in another test's child.
                let write = r#"mkdir -p "$0" && printf %s "$1" >"$0/tor" && chmod +x "$0/tor""#;
                let script = format!("#!/bin/sh\necho Tor version {version}.");
                let mut shell = std::process::Command::new("sh");
                assert!(
                    shell.args(["-c", write]).arg(folder).arg(script).status().unwrap().success()
                );
            }
            let found = programs.prefer_newer(programs.tor().unwrap()).await;
            assert_eq!(found, folders[chosen].join("tor"), "{system}");
        }
    }

    #[test]
    fn a_transport_is_found_under_any_of_its_programs() {
        let root = tempfile::tempdir().expect("a temporary folder");
        let programs = Programs { tor: None, folders: vec![root.path().into()] };
        assert_eq!(programs.transport("obfs4"), None);
        let old = program(root.path(), "obfs4proxy", 0o700);
        assert_eq!(programs.transport("obfs4"), Some(old));
        let new = program(root.path(), "lyrebird", 0o700);
        assert_eq!(programs.transport("obfs4"), Some(new.clone()));
        assert_eq!(programs.transport("snowflake"), Some(new));
        assert_eq!(programs.transport("unheard_of"), None);
    }

    #[test]
    fn a_bundle_is_looked_into_after_the_system() {
        let folders = usual_folders(Some(Path::new("/somebody")), |_| None);
        assert!(folders.iter().any(|folder| folder.ends_with("PluggableTransports")));
        assert!(folders[0].starts_with("/usr") || folders[0].starts_with("/opt"));
    }
}
