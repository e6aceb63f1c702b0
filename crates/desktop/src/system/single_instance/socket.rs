//! The transport on Unix: a socket in the profile directory.

use std::fs::{self, Permissions};
use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

use tortalk_node::control::path::SocketPath;

use super::{
    ACK, CALL_BYTES_MAX, InstanceRequest, RESPONSE_TIMEOUT, RETRY_INTERVAL, SOCKET_FILE, parse_call,
};
use crate::system::spawn_named;

/// Accepts requests until dropped.
pub(super) struct Listener {
    socket: SocketPath,
    ended: Arc<AtomicBool>,
}

impl Listener {
    /// The caller holds the lock, so an existing socket is stale, left by a killed process.
    pub(super) fn start(
        dir: &Path,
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
        Ok(Self { socket, ended })
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        self.ended.store(true, Ordering::Release);
        // Connect once to unblock the listener thread.
        let _woken = UnixStream::connect(self.socket.path());
        // The next start replaces a leftover file.
        let _gone = fs::remove_file(self.socket.path());
    }
}

/// Sends a request to the primary instance and returns its answer.
pub(super) fn exchange(dir: &Path, request: &[u8]) -> io::Result<[u8; ACK.len()]> {
    let socket = SocketPath::in_folder(dir, SOCKET_FILE)?;
    let mut window = UnixStream::connect(socket.path())?;
    window.set_read_timeout(Some(RESPONSE_TIMEOUT))?;
    window.write_all(request)?;
    let mut answer = [0; ACK.len()];
    window.read_exact(&mut answer).map(|()| answer)
}

/// Reads one request and acknowledges it.
fn read_request(mut caller: &UnixStream) -> io::Result<(InstanceRequest, Option<String>)> {
    caller.set_read_timeout(Some(RESPONSE_TIMEOUT))?;
    let (mut reader, mut bytes) = (BufReader::new(caller.take(CALL_BYTES_MAX)), Vec::new());
    reader.read_until(b'\n', &mut bytes)?;
    // The token is optional, so only what arrived together with the call is considered.
    bytes.extend(reader.buffer());
    let call = parse_call(&bytes).ok_or(io::ErrorKind::InvalidData)?;
    caller.write_all(ACK).map(|()| call)
}
