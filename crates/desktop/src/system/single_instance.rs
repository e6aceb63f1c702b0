//! Ensures a single app instance per profile.
//!
//! The first instance holds a lock in the profile directory and listens on a socket next to it. A
//! later one forwards its request over that socket and exits.

use std::fs::{self, File, OpenOptions, Permissions, TryLockError};
use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::os::unix::fs::{OpenOptionsExt as _, PermissionsExt as _};
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use tortalk_node::control::path::SocketPath;

use super::spawn_named;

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
/// Forwarding blocks for up to a few seconds, which is acceptable because no window exists yet.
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
    fs::set_permissions(dir, Permissions::from_mode(0o700)).map_err(at(dir.into()))?;
    let lock_path = dir.join(LOCK_FILE);
    let mut options = OpenOptions::new();
    options.write(true).create(true).truncate(false).mode(0o600);
    let lock = options.open(&lock_path).map_err(at(lock_path.clone()))?;
    let began = Instant::now();
    loop {
        match lock.try_lock() {
            Ok(()) => {
                let first = InstanceGuard::listen(dir, lock, on_call);
                return first.map(InstanceRole::Primary).map_err(at(dir.join(SOCKET_FILE)));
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

/// Marks this process as the primary instance of a profile until dropped.
pub struct InstanceGuard {
    socket: SocketPath,
    ended: Arc<AtomicBool>,
    _lock: File,
}

impl InstanceGuard {
    /// Starts listening. The caller holds the lock, so an existing socket is stale, left by a
    /// killed process.
    fn listen(
        dir: &Path,
        lock: File,
        on_call: impl Fn(InstanceRequest, Option<String>) + Send + 'static,
    ) -> io::Result<Self> {
        let socket = SocketPath::in_folder(dir, SOCKET_FILE)?;
        match fs::remove_file(socket.path()) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
        let listener = UnixListener::bind(socket.path())?;
        fs::set_permissions(socket.path(), Permissions::from_mode(0o600))?;
        let ended = Arc::new(AtomicBool::new(false));
        let over = Arc::clone(&ended);
        spawn_named("calls", move || {
            for caller in listener.incoming() {
                if over.load(Ordering::Acquire) {
                    break;
                }
                match caller.and_then(|caller| read_request(&caller)) {
                    Ok((call, token)) => on_call(call, token),
                    Err(error) => {
                        tracing::debug!(%error, "invalid request from another instance");
                        // Possibly a transient error, such as too many open files.
                        thread::sleep(RETRY_INTERVAL);
                    }
                }
            }
        });
        Ok(Self { socket, ended, _lock: lock })
    }
}

impl Drop for InstanceGuard {
    fn drop(&mut self) {
        self.ended.store(true, Ordering::Release);
        // Connect once to unblock the listener thread.
        let _woken = UnixStream::connect(self.socket.path());
        // The next start replaces a leftover file.
        let _gone = fs::remove_file(self.socket.path());
    }
}

/// Reads one request and acknowledges it.
fn read_request(caller: &UnixStream) -> io::Result<(InstanceRequest, Option<String>)> {
    caller.set_read_timeout(Some(RESPONSE_TIMEOUT))?;
    let mut line = String::new();
    let mut reader = BufReader::new(caller.take(CALL_BYTES_MAX));
    reader.read_line(&mut line)?;
    let call = InstanceRequest::parse(&line).ok_or(io::ErrorKind::InvalidData)?;
    // The token is optional, so only what arrived together with the call is considered.
    let rest = str::from_utf8(reader.buffer()).unwrap_or_default();
    let token = rest.strip_prefix("token ").and_then(|rest| rest.strip_suffix('\n'));
    let mut caller = caller;
    caller.write_all(ACK)?;
    Ok((call, token.map(str::to_owned)))
}

fn forward_request(dir: &Path, call: &InstanceRequest, token: Option<&str>) -> io::Result<()> {
    let socket = SocketPath::in_folder(dir, SOCKET_FILE)?;
    let mut window = UnixStream::connect(socket.path())?;
    window.set_read_timeout(Some(RESPONSE_TIMEOUT))?;
    // A second line, which earlier versions ignore.
    let token = token.map(|token| format!("token {token}\n")).unwrap_or_default();
    window.write_all((call.line() + &token).as_bytes())?;
    let mut answer = [0; ACK.len()];
    window.read_exact(&mut answer)?;
    if answer == *ACK { Ok(()) } else { Err(io::ErrorKind::InvalidData.into()) }
}

/// The acknowledgement of a valid request.
const ACK: &[u8; 6] = b"taken\n";

impl InstanceRequest {
    fn line(&self) -> String {
        match self {
            Self::Show => "show\n".to_owned(),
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

#[cfg(test)]
mod tests;
