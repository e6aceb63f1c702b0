//! Ensures a single app instance per profile.
//!
//! The first instance holds a lock in the profile directory and listens on a socket next to it, or
//! on Windows on a named pipe. A later one forwards its request there and exits.

#[cfg_attr(unix, path = "single_instance/socket.rs")]
#[cfg_attr(windows, path = "single_instance/pipe.rs")]
mod transport;

use std::fs::{self, File, OpenOptions, TryLockError};
use std::io;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, Instant};

use super::private_file;

const LOCK_FILE: &str = "window.lock";
const SOCKET_FILE: &str = "window.sock";

/// Maximum size of a request. An invite takes a few hundred bytes.
const CALL_BYTES_MAX: u64 = 64 * 1024;
/// Time after which an unresponsive instance counts as hung.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(5);
/// Retry interval while waiting for the other instance to create its socket.
const RETRY_INTERVAL: Duration = Duration::from_millis(20);

/// A request to the running instance.
#[derive(Clone, PartialEq, Eq)]
pub enum InstanceRequest {
    /// Show the window.
    Show,
    /// Show the window and open an invite link that the user clicked.
    Link(String),
    /// Leave the window as it is.
    Ping,
}

/// The role of this process.
pub enum InstanceRole {
    /// The primary instance, for as long as the guard is held.
    Primary(InstanceGuard),
    /// A later instance, whose request the primary one has accepted.
    Forwarded,
}

/// A failure to determine whether this is the primary instance.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum InstanceError {
    /// Another instance holds the lock and does not respond.
    #[error("torTalk is already running but not responding: quit it and try again")]
    Unresponsive,
    /// The lock or the socket could not be created.
    #[error("{}: {error}: check the folder's permissions", path.display())]
    Io {
        /// The file.
        path: PathBuf,
        /// The OS error.
        error: io::Error,
    },
}

/// Becomes the primary instance for the profile in `dir`, or forwards `call` to the existing one.
/// Forwarding blocks for up to a few seconds, which is acceptable because no profile is open yet.
///
/// `token` is this process's activation token, which lets the other window take the focus.
/// `on_call` is called on another thread.
///
/// # Errors
///
/// [`InstanceError`]
pub fn start(
    dir: &Path,
    call: &InstanceRequest,
    token: Option<&str>,
    on_call: impl Fn(InstanceRequest, Option<String>) + Send + 'static,
) -> Result<InstanceRole, InstanceError> {
    let at = |path: PathBuf| move |error| InstanceError::Io { path, error };
    fs::create_dir_all(dir).map_err(at(dir.into()))?;
    // Restrict the directory before anything is put in it.
    private_file::restrict_folder(dir).map_err(at(dir.into()))?;
    let lock_path = dir.join(LOCK_FILE);
    let mut options = OpenOptions::new();
    let lock = private_file::open(&lock_path, options.create(true).truncate(false))
        .map_err(at(lock_path.clone()))?;
    let began = Instant::now();
    loop {
        match lock.try_lock() {
            Ok(()) => {
                let listener = transport::Listener::start(dir, on_call);
                let _listener = listener.map_err(at(dir.join(SOCKET_FILE)))?;
                return Ok(InstanceRole::Primary(InstanceGuard { _listener, _lock: lock }));
            }
            Err(TryLockError::Error(error)) => return Err(at(lock_path)(error)),
            Err(TryLockError::WouldBlock) => {}
        }
        match forward_request(dir, call, token) {
            Ok(()) => return Ok(InstanceRole::Forwarded),
            // The other instance has only just started, or is about to exit.
            Err(_) if began.elapsed() < RESPONSE_TIMEOUT => thread::sleep(RETRY_INTERVAL),
            Err(_) => return Err(InstanceError::Unresponsive),
        }
    }
}

/// Waits briefly for the process that this one replaces to give up the profile in `dir`.
pub(crate) fn wait_for_predecessor(dir: &Path) {
    let Ok(lock) = File::open(dir.join(LOCK_FILE)) else { return };
    let began = Instant::now();
    while matches!(lock.try_lock(), Err(TryLockError::WouldBlock))
        && began.elapsed() < RESPONSE_TIMEOUT
    {
        thread::sleep(RETRY_INTERVAL);
    }
}

/// Marks this process as the primary instance of a profile until dropped.
pub struct InstanceGuard {
    // Dropped first, so that it cannot remove the socket of the next instance.
    _listener: transport::Listener,
    _lock: File,
}

/// Parses a request and the optional token on its second line.
fn parse_call(bytes: &[u8]) -> Option<(InstanceRequest, Option<String>)> {
    let mut lines = str::from_utf8(bytes).ok()?.split_inclusive('\n');
    let call = InstanceRequest::parse(lines.next()?)?;
    let second = lines.next();
    if second == Some("hidden\n") {
        return Some((InstanceRequest::Ping, None));
    }
    let token = second.and_then(|line| line.strip_prefix("token ")?.strip_suffix('\n'));
    Some((call, token.map(str::to_owned)))
}

fn forward_request(dir: &Path, call: &InstanceRequest, token: Option<&str>) -> io::Result<()> {
    // A second line, which earlier versions ignore.
    let token = token.map(|token| format!("token {token}\n")).unwrap_or_default();
    let answer = transport::exchange(dir, (call.line() + &token).as_bytes())?;
    if answer == *ACK { Ok(()) } else { Err(io::ErrorKind::InvalidData.into()) }
}

/// The acknowledgement of a valid request.
const ACK: &[u8; 6] = b"taken\n";

impl InstanceRequest {
    fn line(&self) -> String {
        match self {
            Self::Show => "show\n".to_owned(),
            // Earlier versions would refuse a new first line.
            Self::Ping => "show\nhidden\n".to_owned(),
            // An invite is one line, so any further lines are ignored.
            Self::Link(link) => format!("link {}\n", link.lines().next().unwrap_or_default()),
        }
    }

    fn parse(line: &str) -> Option<Self> {
        // Without its newline the request was truncated.
        match line.strip_suffix('\n')? {
            "show" => Some(Self::Show),
            other => Some(Self::Link(other.strip_prefix("link ")?.to_owned())),
        }
    }
}

#[cfg(all(test, unix))]
mod tests;
