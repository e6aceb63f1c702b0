//! Aggregate counters. They never identify a client.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use tortalk_model::MonoMillis;
use tortalk_rpc::DepositRefusal;
use tortalk_rpc::blobs::BlobRefusal;

use crate::health::Health;
use crate::rules::limit::Limit;
use crate::rules::sync::Outcome;

mod text;

/// Minimum interval between two log lines about one limit.
const LIMIT_LOG_INTERVAL: Duration = Duration::from_secs(60);
/// The upper bounds of the histogram of commit times, in microseconds.
const COMMIT_BUCKETS_US: [u64; 11] =
    [500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 1_000_000, 5_000_000];

/// The relay's metrics.
#[derive(Debug, Default)]
pub struct Metrics {
    pub(crate) connections: AtomicU64,
    pub(crate) connections_refused: AtomicU64,
    pub(crate) commits: AtomicU64,
    pub(crate) commits_failed: AtomicU64,
    pub(crate) stored: AtomicU64,
    pub(crate) duplicates: AtomicU64,
    pub(crate) refused_malformed: AtomicU64,
    pub(crate) refused_expiry: AtomicU64,
    pub(crate) refused_busy: AtomicU64,
    pub(crate) refused_no_room: AtomicU64,
    pub(crate) refused_full: AtomicU64,
    pub(crate) pulled: AtomicU64,
    pub(crate) pulls: AtomicU64,
    pub(crate) proofs_refused: AtomicU64,
    pub(crate) calls_limited: AtomicU64,
    pub(crate) waiting: AtomicU64,
    pub(crate) held_bytes: AtomicU64,
    pub(crate) mailboxes: AtomicU64,
    pub(crate) blobs: AtomicU64,
    pub(crate) blob_bytes: AtomicU64,
    pub(crate) blob_bytes_max: AtomicU64,
    pub(crate) blob_uploads: AtomicU64,
    pub(crate) blob_uploads_max: AtomicU64,
    pub(crate) blob_downloads: AtomicU64,
    pub(crate) blob_downloads_max: AtomicU64,
    pub(crate) blobs_unreadable: AtomicU64,
    pub(crate) blobs_created: AtomicU64,
    pub(crate) blobs_dropped: AtomicU64,
    pub(crate) blobs_expired: AtomicU64,
    pub(crate) blobs_refused_too_large: AtomicU64,
    pub(crate) blobs_refused_full: AtomicU64,
    pub(crate) blobs_refused_invalid: AtomicU64,
    pub(crate) blob_bytes_uploaded: AtomicU64,
    pub(crate) blob_bytes_downloaded: AtomicU64,
    pub(crate) blob_errors: AtomicU64,
    pub(crate) call_bridges: AtomicU64,
    pub(crate) call_bridges_max: AtomicU64,
    pub(crate) call_bridges_paired: AtomicU64,
    pub(crate) call_bridges_refused_stamp: AtomicU64,
    pub(crate) call_bridges_refused_limit: AtomicU64,
    pub(crate) call_bridge_bytes: AtomicU64,
    pub(crate) call_bridge_dropped: AtomicU64,
    pub(crate) pushes_sent: AtomicU64,
    pub(crate) pushes_gone: AtomicU64,
    pub(crate) pushes_failed: AtomicU64,
    pub(crate) connections_max: AtomicU64,
    pub(crate) held_bytes_max: AtomicU64,
    pub(crate) mailboxes_max: AtomicU64,
    /// Seconds since 1970, or 0 if no envelope waits.
    pub(crate) oldest_expiry_s: AtomicU64,
    /// Seconds since 1970, or 0 without TLS.
    pub(crate) certificate_expiry_s: AtomicU64,
    pub(crate) certificate_failing: AtomicU64,
    /// The store's size as limited by the total quota, or 0 until it is measured.
    pub(crate) store_bytes: AtomicU64,
    pub(crate) store_bytes_max: AtomicU64,
    /// Free bytes above the disk's reserve. Nearly the maximum if the store cannot see its disk.
    pub(crate) disk_room_bytes: AtomicU64,
    pub(crate) health: Health,
    levels: Levels,
    limits: [LimitCounter; Limit::ALL.len()],
    commit_buckets: [AtomicU64; COMMIT_BUCKETS_US.len() + 1],
    commit_us: AtomicU64,
}

/// The limits on concurrent use, each with its value and a function that reads the present use.
#[derive(Default)]
struct Levels(Mutex<Vec<Level>>);

type Level = (Limit, usize, Box<dyn Fn() -> usize + Send>);

impl std::fmt::Debug for Levels {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_struct("Levels").finish_non_exhaustive()
    }
}

#[derive(Debug, Default)]
struct LimitCounter {
    hits: AtomicU64,
    /// The monotonic time before which it is not logged again.
    quiet_until: AtomicU64,
}

impl Metrics {
    pub(crate) fn count(&self, outcome: Outcome) {
        let counter = match outcome {
            Outcome::Stored => &self.stored,
            Outcome::Duplicate => &self.duplicates,
            Outcome::Refused(reason) => self.refused(reason),
        };
        add(counter, 1);
    }

    pub(crate) const fn refused(&self, reason: DepositRefusal) -> &AtomicU64 {
        match reason {
            DepositRefusal::Malformed => &self.refused_malformed,
            DepositRefusal::Expiry => &self.refused_expiry,
            DepositRefusal::Busy => &self.refused_busy,
            DepositRefusal::NoRoom => &self.refused_no_room,
            DepositRefusal::Full => &self.refused_full,
        }
    }

    pub(crate) const fn blobs_refused(&self, reason: BlobRefusal) -> &AtomicU64 {
        match reason {
            BlobRefusal::TooLarge(_) => &self.blobs_refused_too_large,
            BlobRefusal::Full => &self.blobs_refused_full,
            _ => &self.blobs_refused_invalid,
        }
    }

    /// Returns the stored bytes of envelopes and cards.
    pub fn held_bytes(&self) -> u64 {
        self.held_bytes.load(Ordering::Relaxed)
    }

    /// Returns the number of registered mailboxes.
    pub fn mailboxes(&self) -> u64 {
        self.mailboxes.load(Ordering::Relaxed)
    }

    /// Counts a refusal by a limit, and logs it unless that was done recently.
    pub(crate) fn hit(&self, limit: Limit, now: MonoMillis) {
        let LimitCounter { hits, quiet_until } = &self.limits[limit as usize];
        let count = hits.fetch_add(1, Ordering::Relaxed) + 1;
        // The writer logs a full store itself, also when nobody is refused.
        let is_logged = !matches!(limit, Limit::TotalBytes | Limit::Disk);
        let postpone = |until| (until <= now.0).then_some((now + LIMIT_LOG_INTERVAL).0);
        if is_logged
            && quiet_until.try_update(Ordering::Relaxed, Ordering::Relaxed, postpone).is_ok()
        {
            let (limit, option) = limit.names();
            tracing::warn!(limit, count, "a limit was reached: {option}");
        }
    }

    /// Exports a limit and its present use.
    pub(crate) fn watch(
        &self,
        limit: Limit,
        max: usize,
        used: impl Fn() -> usize + Send + 'static,
    ) {
        let mut levels = self.levels.0.lock().unwrap_or_else(PoisonError::into_inner);
        levels.push((limit, max, Box::new(used)));
    }

    /// Records the time that a transaction took.
    pub(crate) fn record_commit(&self, time: Duration) {
        let micros = u64::try_from(time.as_micros()).unwrap_or(u64::MAX);
        add(&self.commit_buckets[COMMIT_BUCKETS_US.partition_point(|bound| *bound < micros)], 1);
        add(&self.commit_us, micros);
    }
}

pub(crate) fn add(counter: &AtomicU64, count: u64) {
    counter.fetch_add(count, Ordering::Relaxed);
}

pub(crate) fn set(counter: &AtomicU64, value: u64) {
    counter.store(value, Ordering::Relaxed);
}
