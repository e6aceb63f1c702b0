//! Closes direct connections without leaving them to the kernel.
//!
//! A kernel keeps retransmitting the last bytes of a closed socket for minutes, beyond the reach of
//! Safety. A connection therefore keeps a socket and a lease until its peer has acknowledged the
//! end, and is reset if that takes too long or the rules change.

use std::net::Shutdown;
use std::time::Duration;

use socket2::{SockRef, Socket};
use tokio::io::AsyncReadExt as _;
use tokio::net::TcpStream;
use tokio::runtime::Handle;
use tokio::sync::Semaphore;

use super::direct::set_abortive_close;
use super::leases::{Endpoints, Lease};

/// The time for the last bytes to cross a slow link.
const CLOSING_MAX: Duration = Duration::from_secs(60);
/// No event tells that a socket has reached the state CLOSED.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// The sockets that strangers can make this process keep. Further ones are reset.
static SLOTS: Semaphore = Semaphore::const_new(128);

impl Lease {
    /// Starts to close this lease's socket, which the caller then drops.
    // req: TOR-08
    pub(crate) fn close(&self, socket: &SockRef<'_>) {
        if let Endpoints::Addresses { remote, .. } = self.endpoints()
            && remote.ip().is_loopback()
        {
            return;
        }
        match (self.renew(), SLOTS.try_acquire(), socket.try_clone(), Handle::try_current()) {
            (Some(lease), Ok(slot), Ok(kept), Ok(runtime)) => {
                let _already_ended = kept.shutdown(Shutdown::Write);
                runtime.spawn(async move {
                    finish(kept, &lease).await;
                    drop((lease, slot));
                });
            }
            _ => set_abortive_close(socket),
        }
    }
}

async fn finish(socket: Socket, lease: &Lease) {
    // On Windows, a duplicate does not inherit this mode.
    let stream = socket.set_nonblocking(true).and_then(|()| TcpStream::from_std(socket.into()));
    let Ok(mut stream) = stream else { return };
    let ended = async {
        // Further data gets a reset, as it would from the kernel.
        if let Ok(0) = stream.read(&mut [0]).await {
            while stream.peer_addr().is_ok() {
                tokio::time::sleep(POLL_INTERVAL).await;
            }
        }
    };
    tokio::select! {
        () = lease.revoked() => {}
        _ = tokio::time::timeout(CLOSING_MAX, ended) => {}
    }
    // This sends nothing if the connection has ended.
    set_abortive_close(&SockRef::from(&stream));
}
