//! One attempt to fetch the missing pieces from one source.

mod sink;

use core::ops::Range;
use core::time::Duration;
use std::collections::VecDeque;
use std::sync::{Arc, Mutex};

use tokio::sync::{Notify, mpsc};
use tokio::task::JoinSet;
use tokio::time::interval;
use tortalk_engine::files::scheduler::{Failure, Feedback, Source};
use tortalk_files::PieceCipher;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::limits::files::WANT_RANGES_MAX;
use tortalk_net::blobs::BlobId;

use crate::context::lock;
use crate::disk::{self, DiskError};
use crate::link::{Answer, Fetcher};
use crate::task::{Task, relay_failure};
pub(crate) use sink::part_path;
use sink::{Holding, Sink, target_folder};

/// A link makes progress if it brings this many bytes in this time, which is 1 kbit/s.
const PROGRESS_BYTES_MIN: u64 = 4096;
const PROGRESS_INTERVAL: Duration = Duration::from_secs(30);

/// The scheduler's instructions for a running attempt.
#[derive(Default)]
pub(crate) struct Signals {
    pub(crate) stop: Notify,
    pub(crate) rename: Notify,
    pub(crate) end: Notify,
    pub(crate) wants_sync: Mutex<bool>,
    /// Locked while files are created or erased, so that none is created afterwards.
    pub(crate) is_erased: Mutex<bool>,
}

pub(crate) async fn run(
    task: Task,
    source: Option<Source>,
    signals: Arc<Signals>,
) -> Result<Feedback, Failure> {
    let (folder, job) = (task.context().folder.clone(), Arc::clone(&task.job));
    let guard = Arc::clone(&signals);
    let open = move || match *lock(&guard.is_erased) {
        true => Err(DiskError::Cancelled),
        false => Sink::open(&folder, &job),
    };
    let sink = task.context().blocking(open).await?;
    let (holding, sink) = (sink.holding, Arc::new(Mutex::new(sink)));
    let mut attempt = Attempt { task, signals: &signals, sink, holding, syncing: JoinSet::new() };
    let failure = tokio::select! {
        biased;
        () = signals.stop.notified() => Failure::Interrupted,
        ended = attempt.fetch(source) => ended.unwrap_or_else(|failure| failure),
    };
    attempt.await_sync().await?;
    // A write may have outlived the fetch.
    attempt.holding = attempt.with_sink(|sink| sink.holding).await;
    if attempt.is_complete() {
        return Ok(attempt.complete().await.map(|()| Feedback::Done)?);
    }
    if attempt.holding.prefix != attempt.task.job.record.held {
        attempt.start_sync();
        attempt.await_sync().await?;
    }
    Err(failure)
}

struct Attempt<'a> {
    task: Task,
    signals: &'a Signals,
    sink: Arc<Mutex<Sink>>,
    holding: Holding,
    /// The checkpoint in progress, which runs beside the transfer.
    syncing: JoinSet<Result<(), DiskError>>,
}

impl Attempt<'_> {
    fn is_complete(&self) -> bool {
        self.holding.count == self.task.job.record.layout.pieces()
    }

    /// Once the source has nothing more, returns the failure that applies if pieces are missing.
    async fn fetch(&mut self, source: Option<Source>) -> Result<Failure, Failure> {
        if self.is_complete() {
            return Ok(Failure::Interrupted);
        }
        let missing =
            self.with_sink(|sink| sink.check_space().map(|()| sink.missing(WANT_RANGES_MAX)));
        let missing = missing.await?;
        self.task.report(Feedback::Opened(missing.clone().into()));
        match source {
            Some(Source::Link(link)) if let Some(link) = self.task.service.fetcher(link) => {
                self.over_link(&link, missing).await.map(|()| Failure::Interrupted)
            }
            Some(Source::Relay(relay, id)) => {
                self.through_relay(&relay, id, missing).await.map(|()| Failure::Incomplete)
            }
            Some(Source::Drive) => self.out_of_bundle(missing).await.map(|()| Failure::Incomplete),
            _ => Ok(Failure::Interrupted),
        }
    }

    async fn over_link(
        &mut self,
        link: &Fetcher,
        mut missing: VecDeque<Range<u32>>,
    ) -> Result<(), Failure> {
        let (answers, mut answered) = mpsc::unbounded_channel::<Answer>();
        let (file_id, mut outstanding) = (self.task.job.contents.file_id(), 0_u32);
        let (mut checks, mut received) = (interval(PROGRESS_INTERVAL), link.received_bytes());
        while outstanding > 0 || !missing.is_empty() {
            let want = (file_id, missing.front().cloned().unwrap_or_default(), self.holding.prefix);
            tokio::select! {
                biased;
                end = link.request(want, &answers), if !missing.is_empty() => match end {
                    Some(end) => {
                        missing[0].start = end;
                        missing.pop_front_if(|first| first.start == first.end);
                        outstanding += 1;
                    }
                    // The pieces that have arrived are still written.
                    None => missing.clear(),
                },
                Some(mut answer) = answered.recv(), if outstanding > 0 => {
                    outstanding -= 1;
                    let pieces = core::mem::take(&mut answer.pieces);
                    if !pieces.is_empty() {
                        self.write(move || Ok(pieces)).await?;
                    }
                    if let Some(reason) = answer.stop {
                        return Err(Failure::Stopped(reason));
                    }
                }
                // On a slow link, one piece can take longer than the scheduler waits for progress.
                _ = checks.tick() => {
                    let before = core::mem::replace(&mut received, link.received_bytes());
                    if received >= before + PROGRESS_BYTES_MIN {
                        self.task.report(Feedback::Moved(self.holding.count));
                    }
                }
            }
        }
        Ok(())
    }

    async fn through_relay(
        &mut self,
        relay: &RelayAddress,
        id: [u8; 32],
        missing: VecDeque<Range<u32>>,
    ) -> Result<(), Failure> {
        let cipher =
            Arc::new(PieceCipher::new(self.task.job.contents.key().blob_key(&relay.key())));
        let pieces = self.task.blobs()?.get(relay, BlobId::from_bytes(id), missing.into());
        let mut pieces = pieces.await.map_err(relay_failure)?;
        while let Some((index, sealed)) = pieces.next().await.map_err(relay_failure)? {
            let cipher = Arc::clone(&cipher);
            let open = move || cipher.open(index, sealed.into()).ok_or(DiskError::BadPiece);
            self.write(move || Ok(vec![(index, open()?)])).await?;
        }
        Ok(())
    }

    /// A piece that is damaged or absent is skipped, and a later bundle can bring it.
    async fn out_of_bundle(&mut self, missing: VecDeque<Range<u32>>) -> Result<(), Failure> {
        let Some(folder) = self.task.service.bundles.current() else { return Ok(()) };
        for index in missing.into_iter().flatten() {
            let (folder, job) = (Arc::clone(&folder), Arc::clone(&self.task.job));
            let read = move || {
                Ok(Vec::from_iter(folder.piece(&job.contents, index).map(|piece| (index, piece))))
            };
            match self.write(read).await {
                Ok(()) | Err(DiskError::BadPiece) => {}
                Err(error) => return Err(error.into()),
            }
        }
        Ok(())
    }

    /// Makes a complete download durable, and gives it its name.
    // req: ATT-13
    async fn complete(self) -> Result<(), DiskError> {
        let (task, signals) = (self.task.clone(), self.signals);
        let (context, job) = (task.context(), &task.job);
        let sealed = context.folder.path(job.record.name);
        let syncing = self.with_sink(move |sink| {
            sink.store.sync(sink.holding.prefix)?;
            disk::sync_entry(&sealed)?;
            Ok::<_, DiskError>(sink.is_renamed)
        });
        let mut is_renamed = syncing.await?;
        drop(self);
        while let Some((folder, part)) =
            target_folder(job).zip(part_path(job)).filter(|_| !is_renamed)
        {
            let (folder, name) = (folder.to_owned(), job.file_name.clone());
            let path = context.blocking(move || disk::free_path(&folder, &name)).await;
            task.report(Feedback::Renaming(path.display().to_string()));
            signals.rename.notified().await;
            is_renamed = context.blocking(move || disk::rename_new(&part, &path)).await?;
        }
        if job.record.path.is_some() {
            let (folder, name) = (context.folder.clone(), job.record.name);
            context.blocking(move || folder.forget_part(name)).await;
        }
        Ok(())
    }

    /// Writes the pieces that `pieces` returns on a blocking thread.
    async fn write(
        &mut self,
        pieces: impl FnOnce() -> Result<Vec<(u32, Vec<u8>)>, DiskError> + Send + 'static,
    ) -> Result<(), DiskError> {
        let before = self.holding.count;
        self.holding = self.with_sink(move |sink| sink.write(pieces()?)).await?;
        if let Some(Ok(result)) = self.syncing.try_join_next() {
            result?;
        }
        if self.holding.count > before {
            self.task.report(Feedback::Moved(self.holding.count));
        }
        if self.syncing.is_empty() && core::mem::take(&mut *lock(&self.signals.wants_sync)) {
            self.start_sync();
        }
        Ok(())
    }

    /// No write is in progress when this is called, so the lock is free.
    fn start_sync(&mut self) {
        let (store, prefix) = (Arc::clone(&lock(&self.sink).store), self.holding.prefix);
        let task = self.task.clone();
        self.syncing.spawn(async move {
            task.context().blocking(move || store.sync(prefix)).await?;
            task.report(Feedback::Synced(prefix));
            Ok(())
        });
    }

    async fn await_sync(&mut self) -> Result<(), DiskError> {
        let ended = self.syncing.join_next().await;
        ended.map_or(Ok(()), |ended| ended.unwrap_or(Err(DiskError::Cancelled)))
    }

    async fn with_sink<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Sink) -> T + Send + 'static,
    ) -> T {
        let sink = Arc::clone(&self.sink);
        self.task.context().blocking(move || work(&mut lock(&sink))).await
    }
}
