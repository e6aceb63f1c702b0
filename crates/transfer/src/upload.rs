//! The sender's task: it follows a transfer on a link, and uploads to a relay without one.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::Instant;
use tortalk_api::protocol::{FileRoute, FileWait};
use tortalk_engine::files::{Progress, Support, TransferEvent, blob_expiry};
use tortalk_files::{Layout, PieceCipher, ReportState};
use tortalk_keys::relay::RelayAddress;
use tortalk_model::Backoff;
use tortalk_net::blobs::{BlobError, DropToken, Upload, WriteToken};
use tortalk_records::FileStatus;

use crate::disk::{DiskError, PieceStore};
use crate::link::Served;
use crate::meter::Meter;
use crate::task::{Retry, Task};

/// The time without a link after which the upload starts.
const UPLOAD_AFTER: Duration = Duration::from_secs(10);
/// The interval at which the recipient's progress on a link is stored.
const CHECKPOINT_INTERVAL: Duration = Duration::from_secs(5);
/// A transfer on a link is shown as waiting after this long without a request.
const IDLE_AFTER: Duration = Duration::from_secs(15);
/// Pieces that are read and encrypted together.
const BATCH_PIECES: usize = 4;
/// A recipient can make us upload a file this many times before each upload is delayed.
const UPLOADS_WITHOUT_DELAY: u64 = 4;
const REPEAT_DELAY: Duration = Duration::from_secs(3600);
const UNREACHABLE: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(120));
const REFUSED: Backoff = Backoff::new(Duration::from_secs(30), Duration::from_secs(3600));

pub(crate) async fn run(task: Task, served: watch::Receiver<Served>) {
    let ended = task.ended();
    let mut sender =
        Sender { task, served, retry: Retry::default(), used: Vec::new(), sent: 0, last_end: None };
    tokio::select! {
        biased;
        _ = ended => {}
        () = sender.run() => {}
    }
    sender.drop_blobs().await;
}

struct Sender {
    task: Task,
    served: watch::Receiver<Served>,
    retry: Retry,
    /// The relays to which this task has uploaded.
    used: Vec<RelayAddress>,
    /// The pieces that it has uploaded.
    sent: u64,
    /// When its last upload ended.
    last_end: Option<Instant>,
}

#[derive(Debug, thiserror::Error)]
enum UploadError {
    #[error(transparent)]
    Relay(#[from] BlobError),
    #[error(transparent)]
    Disk(#[from] DiskError),
}

impl Sender {
    async fn run(&mut self) {
        loop {
            if self.task.refresh() {
                self.retry = Retry::default();
            }
            let orders = self.task.orders.clone();
            match orders.job.record.status {
                _ if orders.end.is_some() => return,
                FileStatus::Active if orders.link().is_some() => self.follow_link().await,
                FileStatus::Active => self.without_link().await,
                FileStatus::Paused => self.idle(FileWait::Turn, None).await,
                _ => {
                    self.task.commit(TransferEvent::Repeat).await;
                    self.task.wait(None).await;
                }
            }
        }
    }

    /// Shows and stores the progress that the link's server reports, until the orders change.
    async fn follow_link(&mut self) {
        let superseded = self.task.superseded();
        tokio::pin!(superseded);
        self.task.show(Progress::Waiting(FileWait::Recipient)).await;
        let (mut meter, mut unsaved, mut saved_at) = (None::<Meter>, None, Instant::now());
        loop {
            let served = tokio::select! {
                biased;
                () = &mut superseded => break,
                Ok(()) = self.served.changed() => *self.served.borrow_and_update(),
                () = tokio::time::sleep(IDLE_AFTER), if meter.is_some() => Served::Nothing,
            };
            let progress = match (served, &mut meter) {
                (Served::Held(held), Some(meter)) => meter.update(held),
                (Served::Held(held), None) => {
                    let (new, first) = Meter::start(FileRoute::Link, held);
                    meter = Some(new);
                    Some(first)
                }
                (Served::Changed, _) => return self.task.commit(TransferEvent::Unavailable).await,
                (Served::Nothing | Served::Unreadable, _) => {
                    meter = None;
                    let is_idle = served == Served::Nothing;
                    let reason = if is_idle { FileWait::Recipient } else { FileWait::DiskError };
                    Some(Progress::Waiting(reason))
                }
            };
            if let Served::Held(held) = served {
                unsaved = Some(held);
            }
            if let Some(progress) = progress {
                self.task.show(progress).await;
            }
            if let Some(held) = unsaved.take_if(|_| saved_at.elapsed() >= CHECKPOINT_INTERVAL) {
                self.task.commit(TransferEvent::Checkpoint(held)).await;
                saved_at = Instant::now();
            }
        }
        if let Some(held) = unsaved {
            self.task.commit(TransferEvent::Checkpoint(held)).await;
        }
    }

    async fn without_link(&mut self) {
        let orders = self.task.orders.clone();
        let (record, peer) = (&orders.job.record, &orders.peer);
        // req: ATT-21
        if peer.route.support != Support::Available {
            return self.idle(FileWait::Contact, None).await;
        }
        if orders.job.is_uploaded() {
            return self.idle(FileWait::Recipient, None).await;
        }
        if peer.route.their_relays.is_empty() || self.task.context.blobs.get().is_none() {
            return self.idle(FileWait::Link, None).await;
        }
        if let Some((until, shown)) = self.retry.pending() {
            self.task.show(shown).await;
            return self.task.wait(Some(until)).await;
        }
        let is_excessive = self.sent >= UPLOADS_WITHOUT_DELAY * u64::from(record.layout.pieces());
        let repeat_at = self.last_end.filter(|_| is_excessive).map(|end| end + REPEAT_DELAY);
        let start_at = repeat_at.unwrap_or(peer.unlinked_at).max(peer.unlinked_at + UPLOAD_AFTER);
        if Instant::now() < start_at {
            return self.idle(FileWait::Turn, Some(start_at)).await;
        }
        tokio::select! {
            biased;
            () = self.task.superseded() => {}
            () = self.upload_to_any() => {}
        }
    }

    async fn idle(&mut self, reason: FileWait, until: Option<Instant>) {
        self.task.show(Progress::Waiting(reason)).await;
        self.task.wait(until).await;
    }

    async fn upload_to_any(&mut self) {
        let peer = Arc::clone(&self.task.orders.peer);
        let _slot = self.task.take_slot(Arc::clone(&peer.uploads)).await;
        let mut relays = peer.route.their_relays.clone();
        // An interrupted upload continues where its pieces are.
        relays.sort_by_key(|relay| !self.used.contains(relay));
        let mut errors = Vec::new();
        for relay in &relays {
            let sent_before = self.sent;
            let result = self.upload(relay).await;
            if self.sent > sent_before {
                (self.retry, self.last_end) = (Retry::default(), Some(Instant::now()));
            }
            match result {
                Ok(event) => return self.task.commit(event).await,
                Err(UploadError::Disk(DiskError::Changed)) => {
                    return self.task.commit(TransferEvent::Unavailable).await;
                }
                Err(UploadError::Disk(error)) => {
                    tracing::info!("cannot read a file for upload: {error}");
                    return self.retry.fail(UNREACHABLE, Progress::Waiting(FileWait::DiskError));
                }
                Err(UploadError::Relay(error)) => errors.push(error),
            }
            if self.sent > sent_before {
                break;
            }
        }
        let (backoff, shown) = explain(&errors);
        self.retry.fail(backoff, shown);
    }

    async fn upload(&mut self, relay: &RelayAddress) -> Result<TransferEvent, UploadError> {
        let (context, job) = (Arc::clone(&self.task.context), Arc::clone(&self.task.orders.job));
        let blobs = context.blobs.get().ok_or(BlobError::NotAllowed)?;
        let (mailbox, deposit_key) =
            self.task.orders.peer.route.mailbox.ok_or(BlobError::Refused)?;
        let (key, count) = (job.contents.key(), job.record.layout.pieces());
        let token = WriteToken::from_bytes(*key.write_token(&relay.key(), &job.record.salt));
        let drop_hash = DropToken::from_bytes(*key.drop_token(&relay.key())).hash();
        let (blob_id, expires) = (token.blob_id(), blob_expiry(context.clock.wall()));
        let cipher = Arc::new(PieceCipher::new(key.blob_key(&relay.key())));
        let store = {
            let (folder, job) = (context.folder.clone(), Arc::clone(&job));
            context.blocking(move || PieceStore::open(&folder, &job.contents, &job.record))
        };
        let store = Arc::new(store.await?);
        let upload = Upload::new(mailbox, &deposit_key, token, drop_hash, count, expires);
        let mut uploader = blobs.put(relay, upload).await?;
        if !self.used.contains(relay) {
            self.used.push(relay.clone());
        }
        let held = uploader.held();
        let is_held = |index: &u32| {
            held.get(held.partition_point(|range| range.end <= *index))
                .is_some_and(|r| r.contains(index))
        };
        let wanted: Vec<u32> =
            job.wanted_pieces().into_iter().flatten().filter(|i| !is_held(i)).collect();
        let done = count - wanted.len() as u32;
        let (mut meter, first) = Meter::start(FileRoute::Relay, done);
        self.task.show(first).await;
        let (expires, mut durable) = (uploader.expires(), uploader.progress());
        let sending = async {
            for batch in wanted.chunks(BATCH_PIECES) {
                let (store, cipher, batch) =
                    (Arc::clone(&store), Arc::clone(&cipher), batch.to_vec());
                let seal = move |index| {
                    let mut piece = store.read(index)?;
                    cipher.seal(index, &mut piece);
                    Ok::<_, DiskError>((index, piece))
                };
                let sealing = context
                    .blocking(move || batch.into_iter().map(seal).collect::<Result<Vec<_>, _>>());
                for (index, piece) in sealing.await? {
                    uploader.send(index, piece.into()).await?;
                    self.sent += 1;
                }
            }
            Ok::<_, UploadError>(uploader.finish().await?)
        };
        // Megabytes of sent pieces can wait in buffers, so only acknowledged ones are progress.
        let showing = async {
            while durable.changed().await.is_ok() {
                let stored = *durable.borrow_and_update();
                if let Some(progress) = meter.update(done + stored) {
                    self.task.show(progress).await;
                }
            }
            Ok(())
        };
        tokio::try_join!(sending, showing)?;
        let (relay, blob_id, answered) = (relay.key(), *blob_id.as_bytes(), job.want_revision());
        Ok(TransferEvent::Uploaded { relay, blob_id, answered, expires })
    }

    async fn drop_blobs(mut self) {
        self.task.refresh();
        let orders = &self.task.orders;
        if let Some(ReportState::AtRelay { relay, .. }) = orders.job.record.our_state() {
            let earlier = orders.peer.route.their_relays.iter().find(|known| known.key() == *relay);
            let earlier = earlier.filter(|earlier| !self.used.contains(earlier));
            self.used.extend(earlier.cloned());
        }
        for relay in &self.used {
            self.task.drop_blob(relay).await;
        }
    }
}

/// Picks the failure that is most likely to go away, with the delay before the next attempt.
fn explain(errors: &[BlobError]) -> (Backoff, Progress) {
    let limit = |error: &BlobError| match error {
        BlobError::TooLarge { pieces_max } => Some(Layout::size_max(*pieces_max)),
        _ => None,
    };
    let is_permanent = |error: &BlobError| *error == BlobError::NoService || limit(error).is_some();
    if errors.iter().any(|error| {
        matches!(error, BlobError::Temporary | BlobError::NotAllowed | BlobError::NotFound)
    }) {
        (UNREACHABLE, Progress::Waiting(FileWait::Relay))
    } else if errors.contains(&BlobError::QuotaFull) {
        (REFUSED, Progress::Waiting(FileWait::RelayFull))
    } else if !errors.iter().all(is_permanent) {
        (REFUSED, Progress::Waiting(FileWait::Relay))
    } else {
        let largest = errors.iter().filter_map(limit).max();
        (REFUSED, largest.map_or(Progress::Waiting(FileWait::Link), Progress::OverLimit))
    }
}
