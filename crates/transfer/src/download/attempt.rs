//! One attempt to fetch the missing pieces on one route.

use core::ops::Range;
use std::collections::VecDeque;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::Instant;
use tortalk_api::protocol::FileRoute;
use tortalk_engine::files::TransferEvent;
use tortalk_files::PieceCipher;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::limits::files::WANT_RANGES_MAX;
use tortalk_net::blobs::{BlobError, BlobId};
use tortalk_wire::FileStopReason;

use super::sink::{Holding, Sink, part_path, target_folder};
use crate::context::lock;
use crate::disk::{self, DiskError};
use crate::link::{Answer, Fetcher};
use crate::meter::Meter;
use crate::task::Task;

/// Written pieces are made durable after this many (64 MiB), or after the interval.
const CHECKPOINT_PIECES: u32 = 1024;
const CHECKPOINT_INTERVAL: Duration = Duration::from_secs(5);
/// A peer that answers no request for this long is treated as not offering the file.
const STALL_TIMEOUT: Duration = Duration::from_secs(120);

/// The reason that an attempt ends with pieces missing.
#[derive(Debug, thiserror::Error)]
pub(super) enum Failure {
    #[error("the link has closed")]
    LinkClosed,
    #[error("the sender does not send the pieces")]
    Stopped(FileStopReason),
    #[error("the relay lacks pieces")]
    Incomplete,
    #[error(transparent)]
    Relay(#[from] BlobError),
    #[error(transparent)]
    Disk(#[from] DiskError),
}

/// An open download.
pub(super) struct Attempt {
    sink: Arc<Mutex<Sink>>,
    pub(super) holding: Holding,
    /// The prefix and the time of the last checkpoint.
    checkpoint: (u32, Instant),
    /// The checkpoint in progress, which runs beside the transfer.
    syncing: JoinSet<Result<(), DiskError>>,
}

impl Attempt {
    pub(super) fn new(sink: Sink, stored_prefix: u32) -> Self {
        let (holding, checkpoint) = (sink.holding, (stored_prefix, Instant::now()));
        Self { sink: Arc::new(Mutex::new(sink)), holding, checkpoint, syncing: JoinSet::new() }
    }

    pub(super) async fn check_space(&self, task: &Task) -> Result<(), DiskError> {
        self.with_sink(task, |sink| sink.check_space()).await
    }

    /// Returns the missing pieces, in few enough ranges for a report.
    pub(super) async fn missing(&self, task: &Task) -> VecDeque<Range<u32>> {
        self.with_sink(task, |sink| sink.missing(WANT_RANGES_MAX)).await
    }

    pub(super) async fn over_link(
        &mut self,
        task: &mut Task,
        link: &Fetcher,
    ) -> Result<(), Failure> {
        let (file_id, mut missing) = (task.orders.job.contents.file_id(), self.missing(task).await);
        let (answers, mut answered) = mpsc::unbounded_channel::<Answer>();
        let (mut outstanding, mut meter, mut heard_at) = (0_u32, None, Instant::now());
        while outstanding > 0 || !missing.is_empty() {
            let most = missing.front().map_or(0, |range| range.end - range.start);
            tokio::select! {
                biased;
                room = link.reserve(most.max(1)), if most > 0 => match room {
                    Some(room) => {
                        let pieces = take_front(&mut missing, room.num_permits() as u32);
                        link.request((file_id, pieces, self.holding.prefix), room, answers.clone());
                        outstanding += 1;
                    }
                    // The pieces that have arrived are still written.
                    None => missing.clear(),
                },
                Some(Answer { pieces, stop, room }) = answered.recv(), if outstanding > 0 => {
                    (outstanding, heard_at) = (outstanding - 1, Instant::now());
                    if !pieces.is_empty() {
                        self.write(task, move || Ok(pieces)).await?;
                        self.show(task, &mut meter, FileRoute::Link).await;
                    }
                    drop(room);
                    if let Some(reason) = stop {
                        return Err(Failure::Stopped(reason));
                    }
                }
                () = tokio::time::sleep_until(heard_at + STALL_TIMEOUT) => {
                    return Err(Failure::Stopped(FileStopReason::Unavailable));
                }
            }
        }
        self.check_complete(task, Failure::LinkClosed)
    }

    pub(super) async fn through_relay(
        &mut self,
        task: &mut Task,
        relay: &RelayAddress,
        blob_id: [u8; 32],
    ) -> Result<(), Failure> {
        let blobs = task.context.blobs.get().cloned().ok_or(BlobError::NotAllowed)?;
        let key = task.orders.job.contents.key().blob_key(&relay.key());
        let (cipher, missing) = (Arc::new(PieceCipher::new(key)), self.missing(task).await);
        let mut pieces = blobs.get(relay, BlobId::from_bytes(blob_id), missing.into()).await?;
        let mut meter = None;
        while let Some((index, sealed)) = pieces.next().await? {
            let cipher = Arc::clone(&cipher);
            let open = move || cipher.open(index, sealed.into()).ok_or(DiskError::BadPiece);
            self.write(task, move || Ok(vec![(index, open()?)])).await?;
            self.show(task, &mut meter, FileRoute::Relay).await;
        }
        self.check_complete(task, Failure::Incomplete)
    }

    /// Makes a complete download durable, gives it its name, and stores that it is complete.
    // req: ATT-13
    pub(super) async fn complete(mut self, task: &Task) -> Result<(), DiskError> {
        self.await_checkpoint().await?;
        let (context, job) = (&task.context, Arc::clone(&task.orders.job));
        let sealed = context.folder.path(job.record.name);
        let syncing = self.with_sink(task, move |sink| {
            sink.store.sync(sink.holding.prefix)?;
            disk::sync_entry(&sealed)?;
            Ok::<_, DiskError>(sink.is_renamed)
        });
        let mut is_renamed = syncing.await?;
        drop(self);
        while let Some((folder, part)) =
            target_folder(&job).zip(part_path(&job)).filter(|_| !is_renamed)
        {
            let (folder, name) = (folder.to_owned(), job.file_name.clone());
            let path = context.blocking(move || disk::free_path(&folder, &name)).await;
            task.commit(TransferEvent::Renaming(path.display().to_string())).await;
            is_renamed = context.blocking(move || disk::rename_new(&part, &path)).await?;
        }
        if job.record.path.is_some() {
            let (folder, name) = (context.folder.clone(), job.record.name);
            context.blocking(move || folder.forget_part(name)).await;
        }
        task.commit(TransferEvent::Completed).await;
        Ok(())
    }

    /// Stores how far an unfinished download has come.
    pub(super) async fn suspend(mut self, task: &Task) -> Result<(), DiskError> {
        self.await_checkpoint().await?;
        // A write may have outlived the attempt.
        self.holding = self.with_sink(task, |sink| sink.holding).await;
        if self.holding.prefix != self.checkpoint.0 {
            self.start_checkpoint(task);
        }
        self.await_checkpoint().await
    }

    fn check_complete(&self, task: &Task, otherwise: Failure) -> Result<(), Failure> {
        let is_complete = self.holding.count == task.orders.job.record.layout.pieces();
        if is_complete { Ok(()) } else { Err(otherwise) }
    }

    /// Writes the pieces that `pieces` returns on a blocking thread.
    async fn write(
        &mut self,
        task: &Task,
        pieces: impl FnOnce() -> Result<Vec<(u32, Vec<u8>)>, DiskError> + Send + 'static,
    ) -> Result<(), DiskError> {
        self.holding = self.with_sink(task, move |sink| sink.write(pieces()?)).await?;
        if let Some(Ok(result)) = self.syncing.try_join_next() {
            result?;
        }
        let (prefix, at) = self.checkpoint;
        let is_due = self.holding.prefix >= prefix + CHECKPOINT_PIECES
            || at.elapsed() >= CHECKPOINT_INTERVAL;
        if is_due && self.syncing.is_empty() {
            self.start_checkpoint(task);
        }
        Ok(())
    }

    async fn show(&self, task: &mut Task, meter: &mut Option<Meter>, route: FileRoute) {
        let progress = match meter {
            Some(meter) => meter.update(self.holding.count),
            None => {
                let (new, first) = Meter::start(route, self.holding.count);
                *meter = Some(new);
                Some(first)
            }
        };
        if let Some(progress) = progress {
            task.show(progress).await;
        }
    }

    /// No write is in progress when this is called, so the lock is free.
    fn start_checkpoint(&mut self, task: &Task) {
        let (context, name) = (Arc::clone(&task.context), task.orders.job.record.name);
        let (store, prefix) = (Arc::clone(&lock(&self.sink).store), self.holding.prefix);
        self.checkpoint = (prefix, Instant::now());
        self.syncing.spawn(async move {
            context.blocking(move || store.sync(prefix)).await?;
            context.commit(name, TransferEvent::Checkpoint(prefix)).await;
            Ok(())
        });
    }

    async fn await_checkpoint(&mut self) -> Result<(), DiskError> {
        self.syncing
            .join_next()
            .await
            .map_or(Ok(()), |ended| ended.unwrap_or(Err(DiskError::Cancelled)))
    }

    async fn with_sink<T: Send + 'static>(
        &self,
        task: &Task,
        work: impl FnOnce(&mut Sink) -> T + Send + 'static,
    ) -> T {
        let sink = Arc::clone(&self.sink);
        task.context.blocking(move || work(&mut lock(&sink))).await
    }
}

/// Removes `count` pieces from the first range, which has at least that many.
fn take_front(ranges: &mut VecDeque<Range<u32>>, count: u32) -> Range<u32> {
    let first = &mut ranges[0];
    let taken = first.start..first.start + count;
    first.start = taken.end;
    ranges.pop_front_if(|first| first.start == first.end);
    taken
}
