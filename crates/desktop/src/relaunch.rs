//! Replaces the process by a fresh one.
//!
//! Zeroising cannot reach the copies of keys and texts in the toolkit, the allocator, the graphics
//! driver or the workers. Only the end of the process removes them all.

use std::env;
use std::io;
use std::path::PathBuf;
use std::process::Command;
use std::sync::Mutex;

use serde::{Deserialize, Serialize};

/// Variables that were meant for the first process only, or that lead to a secret.
const DROPPED_VARIABLES: [&str; 3] =
    ["DESKTOP_STARTUP_ID", "XDG_ACTIVATION_TOKEN", "TORTALK_PASSPHRASE_FILE"];

/// The fresh process's argument. Other users can read it in the list of processes, and a session
/// manager may repeat it, so it holds no secret and orders no erasure.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Handover {
    pub(crate) window: Presence,
    /// The profile's keys were destroyed.
    pub(crate) is_erased: bool,
    /// One of them has another hard link.
    pub(crate) is_key_linked: bool,
    pub(crate) is_paused: bool,
    /// Locking has cancelled an export or the saving of a file.
    pub(crate) is_save_cancelled: bool,
}

/// Where the window is.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Presence {
    #[default]
    Shown,
    Minimized,
    InTray,
    /// Closed on a desktop without a tray.
    Closed,
}

impl Handover {
    pub(crate) fn parse(text: &str) -> Result<Self, serde_json::Error> {
        serde_json::from_str(text)
    }
}

/// The start of a fresh process for a profile.
#[derive(Debug, Clone)]
pub(crate) struct Relaunch {
    pub(crate) profile: PathBuf,
    pub(crate) handover: Handover,
}

impl Relaunch {
    /// Ends this process, even if no other can be started. No destructor runs.
    pub(crate) fn run(&self) -> ! {
        // The UI thread and the sentinel may both get here.
        static RUNNING: Mutex<()> = Mutex::new(());
        let _only_one = RUNNING.lock();
        match self.start() {
            Ok(()) => std::process::exit(0),
            Err(error) => {
                tracing::error!(%error, "could not restart after locking");
                std::process::exit(1)
            }
        }
    }

    fn start(&self) -> io::Result<()> {
        let mut command = Command::new(program()?);
        command.arg("--profile").arg(&self.profile);
        command.arg("--relaunched").arg(serde_json::to_string(&self.handover)?);
        for name in DROPPED_VARIABLES {
            command.env_remove(name);
        }
        replace_process(&mut command)
    }
}

/// Keeps the process id, so that a service manager does not take the lock for the app's end.
#[cfg(target_os = "linux")]
fn replace_process(command: &mut Command) -> io::Result<()> {
    use std::os::unix::process::CommandExt as _;
    Err(command.arg0(env::args_os().next().unwrap_or_default()).exec())
}

#[cfg(not(target_os = "linux"))]
fn replace_process(command: &mut Command) -> io::Result<()> {
    // launchd ends the process group of a login item that exits.
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(command, 0);
    command.spawn().map(drop)
}

/// Linux reports a path that does not exist once an update has replaced the program. The link still
/// leads to the running version, but would name the process "exe".
fn program() -> io::Result<PathBuf> {
    match env::current_exe() {
        Ok(path) if path.exists() => Ok(path),
        _ if cfg!(target_os = "linux") => Ok("/proc/self/exe".into()),
        other => other,
    }
}
