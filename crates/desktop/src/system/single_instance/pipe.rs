//! The transport on Windows: a named pipe, whose name is in the profile directory.

use std::io;
use std::path::Path;

use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::runtime::Builder;
use tokio::sync::oneshot;
use tokio::time::{sleep, timeout};
use tortalk_node::control::pipe::{self, PipeListener};

use super::{
    ACK, CALL_BYTES_MAX, InstanceRequest, RESPONSE_TIMEOUT, RETRY_INTERVAL, SOCKET_FILE, parse_call,
};
use crate::system::spawn_named;

/// Accepts requests until dropped.
pub(super) struct Listener {
    _stop: oneshot::Sender<()>,
}

impl Listener {
    pub(super) fn start(
        dir: &Path,
        on_call: impl Fn(InstanceRequest, Option<String>) + Send + 'static,
    ) -> io::Result<Self> {
        let runtime = Builder::new_current_thread().enable_all().build()?;
        let mut listener = runtime.block_on(async { PipeListener::bind(dir.join(SOCKET_FILE)) })?;
        let (_stop, stopped) = oneshot::channel();
        let serve = async move {
            loop {
                match read_request(&mut listener).await {
                    Ok((call, token)) => on_call(call, token),
                    Err(error) => {
                        tracing::debug!(%error, "invalid request from another instance");
                        sleep(RETRY_INTERVAL).await;
                    }
                }
            }
        };
        spawn_named("calls", move || {
            runtime.block_on(async {
                tokio::select! {
                    _ = serve => {}
                    _ = stopped => {}
                }
            });
        });
        Ok(Self { _stop })
    }
}

/// Sends a request to the primary instance and returns its answer.
pub(super) fn exchange(dir: &Path, request: &[u8]) -> io::Result<[u8; ACK.len()]> {
    let exchange = async {
        let mut window = pipe::connect(&dir.join(SOCKET_FILE)).await?;
        window.write_all(request).await?;
        let mut answer = [0; ACK.len()];
        window.read_exact(&mut answer).await.map(|_| answer)
    };
    let runtime = Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(async { timeout(RESPONSE_TIMEOUT, exchange).await? })
}

/// Accepts one request and acknowledges it.
async fn read_request(
    listener: &mut PipeListener,
) -> io::Result<(InstanceRequest, Option<String>)> {
    let mut caller = BufReader::new(listener.accept().await?.take(CALL_BYTES_MAX));
    let mut bytes = Vec::new();
    timeout(RESPONSE_TIMEOUT, caller.read_until(b'\n', &mut bytes)).await??;
    let call = parse_call(&bytes).ok_or(io::ErrorKind::InvalidData)?;
    caller.get_mut().get_mut().write_all(ACK).await.map(|()| call)
}
