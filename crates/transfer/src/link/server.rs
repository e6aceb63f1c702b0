//! Answers a peer's requests for pieces.

use core::ops::Range;
use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;
use tortalk_engine::files::scheduler::Feedback;

use tokio::sync::mpsc;
use tortalk_engine::files::FileJob;
use tortalk_model::{FileId, IdentityKey};
use tortalk_records::StorageName;
use tortalk_wire::{FileFrame, FileStopReason, FileWant};

use crate::Transfers;
use crate::context::Context;
use crate::disk::{DiskError, PieceStore};

/// Pieces that are read together. A text can wait behind one such batch.
const BATCH_PIECES: u32 = 16;
/// Maximum open files per link: as many as a recipient fetches at once.
const OPEN_FILES_MAX: usize = 4;
/// Files are closed after this long without a request, so that their space can be freed.
const CLOSE_FILES_AFTER: Duration = Duration::from_secs(2);

pub(crate) struct Server {
    wants: mpsc::UnboundedReceiver<FileWant>,
    answers: mpsc::Sender<Vec<FileFrame>>,
    open: VecDeque<(StorageName, Arc<PieceStore>)>,
}

impl Server {
    pub(super) const fn new(
        wants: mpsc::UnboundedReceiver<FileWant>,
        answers: mpsc::Sender<Vec<FileFrame>>,
    ) -> Self {
        Self { wants, answers, open: VecDeque::new() }
    }

    /// Serves `peer` until the link closes.
    // req: ATT-15
    pub(crate) async fn run(mut self, service: Transfers, peer: IdentityKey) {
        while let Some(want) = self.next_want().await {
            let file_id = want.file_id();
            if let Err(reason) = self.answer(&service, peer, &want).await {
                let _closed = self.answers.send(vec![FileFrame::Stop { file_id, reason }]).await;
            }
            if self.answers.is_closed() {
                return;
            }
        }
    }

    async fn next_want(&mut self) -> Option<FileWant> {
        if !self.open.is_empty() {
            match tokio::time::timeout(CLOSE_FILES_AFTER, self.wants.recv()).await {
                Ok(want) => return want,
                Err(_) => self.open.clear(),
            }
        }
        self.wants.recv().await
    }

    async fn answer(
        &mut self,
        service: &Transfers,
        peer: IdentityKey,
        want: &FileWant,
    ) -> Result<(), FileStopReason> {
        let ((id, job), pieces) = (service.offer(peer, want)?, want.pieces());
        let context = &service.context;
        for first in pieces.clone().step_by(BATCH_PIECES as usize) {
            let batch = first..pieces.end.min(first + BATCH_PIECES);
            let frames =
                self.read(context, &job, want.file_id(), batch).await.map_err(|error| {
                    // A file that is put back is a different one to the system.
                    self.open.clear();
                    service.report(id, Feedback::Served(Err(error.into())));
                    FileStopReason::Unavailable
                })?;
            self.answers.send(frames).await.map_err(|_| FileStopReason::Unavailable)?;
        }
        service.report(id, Feedback::Served(Ok(want.held())));
        Ok(())
    }

    async fn read(
        &mut self,
        context: &Context,
        job: &Arc<FileJob>,
        file_id: FileId,
        batch: Range<u32>,
    ) -> Result<Vec<FileFrame>, DiskError> {
        let store = self.store(context, job).await?;
        let piece = move |index| {
            let data = store.read(index)?.try_into().expect("a piece has the size of a piece");
            Ok(FileFrame::Piece { file_id, index, data })
        };
        context.blocking(move || batch.map(piece).collect()).await
    }

    async fn store(
        &mut self,
        context: &Context,
        job: &Arc<FileJob>,
    ) -> Result<Arc<PieceStore>, DiskError> {
        let name = job.record.name;
        if let Some((_, store)) = self.open.iter().find(|(open, _)| *open == name) {
            return Ok(Arc::clone(store));
        }
        let (folder, job) = (context.folder.clone(), Arc::clone(job));
        let opening =
            context.blocking(move || PieceStore::open(&folder, &job.contents, &job.record));
        let store = Arc::new(opening.await?);
        self.open.truncate(OPEN_FILES_MAX - 1);
        self.open.push_front((name, Arc::clone(&store)));
        Ok(store)
    }
}
