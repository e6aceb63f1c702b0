//! The control channel: a Unix socket for one client at a time.

use std::os::unix::net::UnixListener;
use std::path::Path;

use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::UnixStream;

use crate::Failure;
use crate::protocol::{self, ControlError, ControlRequest, ControlResult};

/// Maximum length of a request line; real requests are far shorter.
const LINE_BYTES_MAX: u64 = 1024 * 1024;

/// A handler for control requests.
pub(crate) trait Target {
    /// Executes a request.
    async fn handle_request(&mut self, ask: ControlRequest) -> ControlResult;
}

/// Listens at `path`, replacing any stale socket. A target calls this before it accepts network
/// connections, which the client takes as the sign of readiness.
///
/// # Errors
///
/// If the socket cannot be bound.
pub(crate) fn listen(path: &Path) -> Result<UnixListener, Failure> {
    let failed = |error| format!("{}: {error}", path.display());
    match std::fs::remove_file(path) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => Err(failed(error))?,
        _ => {}
    }
    let listener = UnixListener::bind(path).map_err(failed)?;
    listener.set_nonblocking(true)?;
    Ok(listener)
}

/// Serves clients one at a time until the future is dropped.
///
/// # Errors
///
/// If accepting a connection fails.
pub(crate) async fn serve(listener: UnixListener, target: &mut impl Target) -> Result<(), Failure> {
    let listener = tokio::net::UnixListener::from_std(listener)?;
    loop {
        let (client, _) = listener.accept().await?;
        // If a client disconnects, serve the next one.
        let _gone = serve_client(client, target).await;
    }
}

async fn serve_client(client: UnixStream, target: &mut impl Target) -> std::io::Result<()> {
    let (read, mut write) = client.into_split();
    let mut read = BufReader::new(read);
    loop {
        let mut line = Vec::new();
        let length = (&mut read).take(LINE_BYTES_MAX).read_until(b'\n', &mut line).await?;
        if length == 0 {
            return Ok(());
        }
        if line.last() != Some(&b'\n') {
            let refused = Err(ControlError::Refused("the line is not terminated".to_owned()));
            return write.write_all(&protocol::response_line(&Value::Null, &refused)).await;
        }
        let answered = match protocol::parse_request(&line) {
            Ok((id, ControlRequest::Unknown)) => (json!(id), Err(ControlError::Unsupported)),
            Ok((id, ask)) => (json!(id), target.handle_request(ask).await),
            Err((id, refusal)) => (id, Err(refusal)),
        };
        write.write_all(&protocol::response_line(&answered.0, &answered.1)).await?;
    }
}
