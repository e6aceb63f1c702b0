//! One byte stream between a phone and a node.

use std::sync::Arc;
use std::sync::atomic::{AtomicU8, Ordering::Relaxed};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore, mpsc};
use tokio::time::timeout;
use tortalk_model::limits::AUTH_TIMEOUT;
use tortalk_wire::gateway::GatewayMessage;

const READ_BYTES: usize = 32 * 1024;
/// A node that reads nothing for this long is gone.
const STALL_TIMEOUT: Duration = Duration::from_secs(30);
/// A handshake is over when the node speaks in this turn: message 1, message 2, `Auth`, `Auth`.
const HANDSHAKE_TURNS: u8 = 4;

/// Bytes from the phone, with their share of its buffer.
pub(crate) type Chunk = (Vec<u8>, OwnedSemaphorePermit);

/// The phone's end of a stream.
pub(crate) struct Stream {
    pub(crate) id: u32,
    pub(crate) from_phone: mpsc::UnboundedReceiver<Chunk>,
    pub(crate) to_phone: mpsc::Sender<Vec<u8>>,
    /// One permit for each byte that the phone has room for.
    pub(crate) credit: Arc<Semaphore>,
}

impl Stream {
    /// Copies in both directions until either side ends. `handshake` is held until the link's
    /// handshake is over.
    pub(crate) async fn run(
        mut self,
        node: impl AsyncRead + AsyncWrite,
        handshake: Option<OwnedSemaphorePermit>,
    ) {
        let (mut reader, mut writer) = tokio::io::split(node);
        // The content is opaque, but the changes of direction show the handshake's progress.
        let (turns, is_through) = (AtomicU8::new(0), Notify::new());
        let record_turn = |parity| {
            let turn = turns.load(Relaxed);
            if turn % 2 == parity && turn < HANDSHAKE_TURNS {
                turns.store(turn + 1, Relaxed);
            }
            if turns.load(Relaxed) == HANDSHAKE_TURNS {
                is_through.notify_one();
            }
        };
        let to_node = async {
            while let Some((bytes, _room)) = self.from_phone.recv().await {
                record_turn(0);
                timeout(STALL_TIMEOUT, writer.write_all(&bytes)).await.ok()?.ok()?;
            }
            Some(())
        };
        let to_phone = async {
            let mut buffer = vec![0; READ_BYTES];
            while let len @ 1.. = reader.read(&mut buffer).await.ok()? {
                record_turn(1);
                // req: WEB-10
                let credit = self.credit.acquire_many(len as u32).await.ok()?;
                let message = GatewayMessage::Data(self.id, &buffer[..len]).to_bytes();
                self.to_phone.send(message).await.ok()?;
                credit.forget();
            }
            Some(())
        };
        let release = async {
            let _over = timeout(AUTH_TIMEOUT, is_through.notified()).await;
            drop(handshake);
            std::future::pending().await
        };
        tokio::select! {
            _ = to_node => {}
            _ = to_phone => {}
            () = release => {}
        }
    }
}
