//! One window for each profile.
//!
//! The first start holds a lock in the profile's folder and listens on a socket
//! beside it. A later one hands over what it was started for, and ends.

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

use super::aside;

const LOCK_FILE: &str = "window.lock";
const SOCKET_FILE: &str = "window.sock";

/// The longest call; an address has a few hundred bytes.
const CALL_BYTES_MAX: u64 = 64 * 1024;
/// The other program is taken to be stuck when it does not answer for this long.
const ANSWER_MAX: Duration = Duration::from_secs(5);
/// Between two looks for a socket that the other program is about to make.
const LOOK_AGAIN: Duration = Duration::from_millis(20);

/// What the window is called for.
#[derive(Clone, PartialEq, Eq)]
pub enum Call {
    /// To be seen.
    Show,
    /// To be seen, with an address that somebody clicked on.
    Link(String),
}

/// What a start of the program turned out to be.
pub enum Start {
    /// The first one, as long as the guard is held.
    First(First),
    /// A later one: the window that is there has taken the call.
    Handed,
}

/// Why a program cannot know whether it is the first.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum OnceError {
    /// Another program has the window and says nothing.
    #[error("torTalk is already running but not responding: quit it and try again")]
    Silent,
    /// The system does not let the lock or the socket be made.
    #[error("{}: {error}: check the folder's permissions", path.display())]
    Io {
        /// The file.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
}

/// Takes the window of the profile in `dir`, or hands `call` to the program that
/// has it. That waits for an answer, a few seconds at most: it comes before there
/// is a window.
///
/// `token` is this start's activation token, with which the other window may take the focus.
/// `on_call` is called on another thread.
///
/// # Errors
///
/// [`OnceError`]
pub fn start(
    dir: &Path,
    call: &Call,
    token: Option<&str>,
    on_call: impl Fn(Call, Option<String>) + Send + 'static,
) -> Result<Start, OnceError> {
    let at = |path: PathBuf| move |error| OnceError::Io { path, error };
    fs::create_dir_all(dir).map_err(at(dir.into()))?;
    // The folder is closed to others before anything is in it.
    fs::set_permissions(dir, Permissions::from_mode(0o700)).map_err(at(dir.into()))?;
    let lock_path = dir.join(LOCK_FILE);
    let mut options = OpenOptions::new();
    options.write(true).create(true).truncate(false).mode(0o600);
    let lock = options.open(&lock_path).map_err(at(lock_path.clone()))?;
    let began = Instant::now();
    loop {
        match lock.try_lock() {
            Ok(()) => {
                let first = First::listen(dir, lock, on_call);
                return first.map(Start::First).map_err(at(dir.join(SOCKET_FILE)));
            }
            Err(TryLockError::Error(error)) => return Err(at(lock_path)(error)),
            Err(TryLockError::WouldBlock) => {}
        }
        match hand_over(dir, call, token) {
            Ok(()) => return Ok(Start::Handed),
            // It has only just begun, or is about to end.
            Err(_) if began.elapsed() < ANSWER_MAX => thread::sleep(LOOK_AGAIN),
            Err(_) => return Err(OnceError::Silent),
        }
    }
}

/// The right to be the window of a profile, given back when it is dropped.
pub struct First {
    socket: SocketPath,
    ended: Arc<AtomicBool>,
    _lock: File,
}

impl First {
    /// The caller holds the lock: a socket that is already there was left behind
    /// by a program that was killed.
    fn listen(
        dir: &Path,
        lock: File,
        on_call: impl Fn(Call, Option<String>) + Send + 'static,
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
        aside("calls", move || {
            for caller in listener.incoming() {
                if over.load(Ordering::Acquire) {
                    break;
                }
                match caller.and_then(|caller| take(&caller)) {
                    Ok((call, token)) => on_call(call, token),
                    Err(error) => {
                        tracing::debug!(%error, "invalid request from another instance");
                        // Too many open files, perhaps: that ends by itself.
                        thread::sleep(LOOK_AGAIN);
                    }
                }
            }
        });
        Ok(Self { socket, ended, _lock: lock })
    }
}

impl Drop for First {
    fn drop(&mut self) {
        self.ended.store(true, Ordering::Release);
        // A last caller, so that the thread looks up.
        let _woken = UnixStream::connect(self.socket.path());
        // A file that stays is replaced by the next start.
        let _gone = fs::remove_file(self.socket.path());
    }
}

/// Takes one call, and says so.
fn take(caller: &UnixStream) -> io::Result<(Call, Option<String>)> {
    caller.set_read_timeout(Some(ANSWER_MAX))?;
    let mut line = String::new();
    let mut reader = BufReader::new(caller.take(CALL_BYTES_MAX));
    reader.read_line(&mut line)?;
    let call = Call::parse(&line).ok_or(io::ErrorKind::InvalidData)?;
    // The token is optional, so only what arrived together with the call is considered.
    let rest = str::from_utf8(reader.buffer()).unwrap_or_default();
    let token = rest.strip_prefix("token ").and_then(|rest| rest.strip_suffix('\n'));
    let mut caller = caller;
    caller.write_all(TAKEN)?;
    Ok((call, token.map(str::to_owned)))
}

fn hand_over(dir: &Path, call: &Call, token: Option<&str>) -> io::Result<()> {
    let socket = SocketPath::in_folder(dir, SOCKET_FILE)?;
    let mut window = UnixStream::connect(socket.path())?;
    window.set_read_timeout(Some(ANSWER_MAX))?;
    // A second line, which earlier versions ignore.
    let token = token.map(|token| format!("token {token}\n")).unwrap_or_default();
    window.write_all((call.line() + &token).as_bytes())?;
    let mut answer = [0; TAKEN.len()];
    window.read_exact(&mut answer)?;
    if answer == *TAKEN { Ok(()) } else { Err(io::ErrorKind::InvalidData.into()) }
}

/// What the window answers when it has understood.
const TAKEN: &[u8; 6] = b"taken\n";

impl Call {
    fn line(&self) -> String {
        match self {
            Self::Show => "show\n".to_owned(),
            // An address has one line; of more, the first is it.
            Self::Link(link) => format!("link {}\n", link.lines().next().unwrap_or_default()),
        }
    }

    fn parse(line: &str) -> Option<Self> {
        // Without its end it was cut.
        match line.strip_suffix('\n')? {
            "show" => Some(Self::Show),
            other => Some(Self::Link(other.strip_prefix("link ")?.to_owned())),
        }
    }
}

#[cfg(test)]
mod tests;
