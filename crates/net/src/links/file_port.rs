//! The path on which the frames of file transfers bypass the engine.

use tokio::sync::mpsc;
use tortalk_wire::FileFrame;

/// A connection's end of the channels to the transfer service. It is dropped with the link.
pub struct FilePort {
    deliver: Box<dyn FnMut(Vec<FileFrame>, usize) + Send>,
    requests: mpsc::UnboundedReceiver<FileFrame>,
    answers: mpsc::Receiver<Vec<FileFrame>>,
}

impl FilePort {
    /// Creates a port. `deliver` gets the peer's frames and the number of bytes that have arrived
    /// of the next piece, and must not block. `requests` are sent at once, and `answers` only when
    /// no other frame is waiting.
    pub fn new(
        deliver: impl FnMut(Vec<FileFrame>, usize) + Send + 'static,
        requests: mpsc::UnboundedReceiver<FileFrame>,
        answers: mpsc::Receiver<Vec<FileFrame>>,
    ) -> Self {
        Self { deliver: Box::new(deliver), requests, answers }
    }

    pub(super) fn deliver(&mut self, frames: Vec<FileFrame>, partial_bytes: usize) {
        (self.deliver)(frames, partial_bytes);
    }
}

impl core::fmt::Debug for FilePort {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.debug_struct("FilePort").finish_non_exhaustive()
    }
}

/// Waits for the next frames to send. Stays pending without a port. Cancel safe.
pub(super) async fn next_frames(port: &mut Option<FilePort>, is_idle: bool) -> Vec<FileFrame> {
    if let Some(FilePort { requests, answers, .. }) = port {
        tokio::select! {
            biased;
            Some(request) = requests.recv() => return vec![request],
            Some(frames) = answers.recv(), if is_idle => return frames,
            else => {}
        }
    }
    core::future::pending().await
}
