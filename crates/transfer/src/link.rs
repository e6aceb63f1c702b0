//! The transfer of pieces on one link (spec/attachments.md, section 4).

mod fetcher;
mod server;

use std::sync::Arc;

use tokio::sync::mpsc;
use tortalk_net::links::FilePort;
use tortalk_wire::FileFrame;

pub(crate) use fetcher::{Answer, Fetcher};
pub(crate) use server::Server;

/// Batches of pieces that are read ahead of the socket.
const READ_AHEAD_BATCHES: usize = 1;

/// Connects a new link. `on_close` runs when the connection drops its port.
pub(crate) fn connect(
    on_close: impl FnOnce() + Send + 'static,
) -> (FilePort, Arc<Fetcher>, Server) {
    let (requests, requests_out) = mpsc::unbounded_channel();
    let (answers, answers_out) = mpsc::channel(READ_AHEAD_BATCHES);
    // The link bounds the requests that a peer can have outstanding.
    let (wants_in, wants) = mpsc::unbounded_channel();
    let fetcher = Arc::new(Fetcher::new(requests));
    let guard = CloseGuard { fetcher: Arc::clone(&fetcher), on_close: Some(Box::new(on_close)) };
    let deliver = move |frames: Vec<FileFrame>, partial_bytes| {
        for frame in frames {
            match frame {
                // The server ends only with the node.
                FileFrame::Want(want) => drop(wants_in.send(want)),
                FileFrame::Piece { index, data, .. } => guard.fetcher().on_piece(index, data),
                FileFrame::Stop { reason, .. } => guard.fetcher().on_stop(reason),
            }
        }
        guard.fetcher().on_partial_piece(partial_bytes);
    };
    (FilePort::new(deliver, requests_out, answers_out), fetcher, Server::new(wants, answers))
}

struct CloseGuard {
    fetcher: Arc<Fetcher>,
    on_close: Option<Box<dyn FnOnce() + Send>>,
}

impl CloseGuard {
    /// A closure that named the field would capture only that, and drop the guard at once.
    fn fetcher(&self) -> &Arc<Fetcher> {
        &self.fetcher
    }
}

impl Drop for CloseGuard {
    fn drop(&mut self) {
        if let Some(on_close) = self.on_close.take() {
            on_close();
        }
        self.fetcher.close();
    }
}
