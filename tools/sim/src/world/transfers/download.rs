//! The recipient's task, after `crates/transfer/src/download.rs`.

use core::time::Duration;

use tortalk_api::protocol::{FileRoute, FileWait};
use tortalk_engine::files::{Progress, Support, TransferEvent};
use tortalk_files::ReportState;
use tortalk_mesh::LinkId;
use tortalk_model::{Backoff, RelayKey};
use tortalk_records::{Attachment, FileStatus};

use super::{CHECKPOINT_INTERVAL_MS, NEVER, PIECE_MS, Retry, Task, UNREACHABLE};
use crate::device::Pieces;
use crate::time::{Moment, SECOND};
use crate::world::World;

/// The largest file that is fetched automatically.
pub(in crate::world) const AUTO_PIECES_MAX: u32 = 40;
const REPORT_AFTER_MS: u64 = 3 * SECOND;
const FIRST_REPORT_AFTER_MS: u64 = 30 * SECOND;
const ASK_AGAIN: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(3600));
const POLL: Backoff = Backoff::new(Duration::from_millis(500), Duration::from_secs(3));

#[derive(Default)]
pub(super) struct Download {
    retries: Retries,
    /// The time of a WANT, and true if it is sent even if it repeats the last one.
    report: Option<(Moment, bool)>,
    asked_after: Option<Duration>,
    /// The revision of an AT_RELAY whose blob has nothing more.
    exhausted: Option<u64>,
    attempt: Option<Attempt>,
}

#[derive(Default)]
struct Retries {
    link: Retry,
    relay: Retry,
    disk: Retry,
}

#[derive(Clone, Copy)]
struct Attempt {
    source: Source,
    /// When the last piece arrived, or the attempt began.
    heard_at: Moment,
    synced_at: Moment,
}

#[derive(Clone, Copy)]
enum Source {
    Link(LinkId),
    Relay { relay: RelayKey, blob_id: [u8; 32], revision: u64 },
}

enum Step {
    Fetch(Source),
    Report { is_forced: bool },
}

/// The reason that a piece does not arrive.
#[derive(Clone, Copy)]
pub(super) enum Failure {
    /// The link is open, but passes nothing.
    Stalled,
    /// The link has closed, or the orders have changed.
    Interrupted,
    Paused,
    NotOffered,
    /// The blob of this AT_RELAY is gone or lacks the piece.
    Incomplete(u64),
    Unreachable,
    DiskFull,
}

impl Download {
    pub(super) fn new(record: &Attachment, now: Moment) -> Self {
        let is_new = record.held == 0 && record.ours.is_none();
        let delay = if is_new { FIRST_REPORT_AFTER_MS } else { REPORT_AFTER_MS };
        Self { report: Some((now + delay, false)), ..Self::default() }
    }

    fn plan_report(&mut self, now: Moment) {
        self.report = Some((now + REPORT_AFTER_MS, self.report.is_some_and(|report| report.1)));
    }

    fn ask_again(&mut self, now: Moment) {
        let delay = *self.asked_after.insert(ASK_AGAIN.after(self.asked_after));
        self.report = Some((now + delay, true));
    }

    fn relay_source(&mut self, task: &Task, now: Moment) -> Option<Source> {
        let report = task.job.record.theirs.as_ref()?;
        let (&ReportState::AtRelay { relay, blob_id }, revision) = (&report.state, report.revision)
        else {
            return None;
        };
        if self.exhausted == Some(revision) {
            return None;
        }
        if !is_own_relay(task, relay) {
            self.exhausted = Some(revision);
            self.ask_again(now);
            return None;
        }
        Some(Source::Relay { relay, blob_id, revision })
    }
}

impl World {
    /// Runs a download until it has to wait, and returns its deadline.
    pub(super) fn step_download(&mut self, task: &mut Task, download: &mut Download) -> Moment {
        if let Some(attempt) = download.attempt {
            return self.fetch(task, download, attempt);
        }
        if core::mem::take(&mut task.is_refreshed) {
            download.retries = Retries::default();
        }
        let record = &task.job.record;
        let is_admitted =
            task.route.support != Support::NotAContact && record.layout.pieces() <= AUTO_PIECES_MAX;
        match (record.status, record.their_state()) {
            (FileStatus::Active | FileStatus::Paused, Some(ReportState::Cancelled)) => {
                task.events.push_back(TransferEvent::Discarded);
            }
            (FileStatus::Complete | FileStatus::Cancelled | FileStatus::Removed, _) => {
                task.events.push_back(TransferEvent::Repeat);
            }
            (_, Some(ReportState::Gone)) => {}
            (FileStatus::Undecided, _) if is_admitted => {
                task.events.push_back(TransferEvent::Started);
            }
            (FileStatus::Active, _) => {
                return match self.plan_download(task, download) {
                    Ok(step) => self.begin_attempt(task, download, &step),
                    Err((until, reason)) => self.idle(task, reason, until),
                };
            }
            _ => return self.idle(task, FileWait::Turn, NEVER),
        }
        NEVER
    }

    pub(super) fn end_download(&mut self, task: &Task) {
        if let Some(&ReportState::AtRelay { relay, .. }) = task.job.record.their_state()
            && is_own_relay(task, relay)
        {
            self.drop_blob(task, relay);
        }
    }

    /// Returns the next step, or else when to plan again and what to show.
    fn plan_download(
        &self,
        task: &Task,
        download: &mut Download,
    ) -> Result<Step, (Moment, FileWait)> {
        let now = self.now;
        if task.route.support == Support::NotAContact {
            return Err((NEVER, FileWait::Contact));
        }
        if let Some(delay) = download.retries.disk.pending(now) {
            return Err(delay);
        }
        let mut delays = Vec::new();
        if let Some(link) = self.open_link(task) {
            match download.retries.link.pending(now) {
                None => return Ok(Step::Fetch(Source::Link(link))),
                Some(delay) => delays.push(delay),
            }
        }
        if let Some(source) = download.relay_source(task, now) {
            match download.retries.relay.pending(now) {
                None => return Ok(Step::Fetch(source)),
                Some(delay) => delays.push(delay),
            }
        }
        if let Some((_, is_forced)) = download.report.take_if(|report| report.0 <= now) {
            return Ok(Step::Report { is_forced });
        }
        let idle = if task.route.own_relays.is_empty() { FileWait::Link } else { FileWait::Upload };
        let deadlines = delays.iter().map(|delay| delay.0).chain(download.report.map(|r| r.0));
        Err((deadlines.min().unwrap_or(NEVER), delays.first().map_or(idle, |delay| delay.1)))
    }

    fn begin_attempt(&mut self, task: &mut Task, download: &mut Download, step: &Step) -> Moment {
        task.is_superseded = false;
        let missing = self.pieces(task).written..task.job.record.layout.pieces();
        if missing.is_empty() {
            return self.complete(task);
        }
        if self.devices[task.device].is_out_of_space {
            return self.end_attempt(task, download, Failure::DiskFull);
        }
        let (ours, ranges) = (task.job.record.our_state(), vec![missing]);
        let is_reported = match step {
            Step::Report { is_forced } => {
                *is_forced || ours != Some(&ReportState::Want(ranges.clone()))
            }
            Step::Fetch(_) => ours == Some(&ReportState::DiskFull),
        };
        if is_reported {
            task.events.push_back(TransferEvent::Missing(ranges));
        }
        if let Step::Fetch(source) = *step {
            download.attempt = Some(Attempt { source, heard_at: self.now, synced_at: self.now });
        }
        self.now
    }

    /// Takes the next piece of an attempt, once it has had the time to arrive.
    fn fetch(&mut self, task: &mut Task, download: &mut Download, mut attempt: Attempt) -> Moment {
        if task.is_superseded {
            return self.end_attempt(task, download, Failure::Interrupted);
        }
        if self.now < attempt.heard_at + PIECE_MS {
            return attempt.heard_at + PIECE_MS;
        }
        let (index, now) = (self.pieces(task).written, self.now);
        let (route, received) = match attempt.source {
            Source::Link(link) => (FileRoute::Link, self.serve_piece(task, link, index)),
            Source::Relay { relay, .. } if self.reachable_relay(task, relay).is_none() => {
                (FileRoute::Relay, Err(Failure::Unreachable))
            }
            Source::Relay { blob_id, revision, .. } => {
                let found = self.blob(&blob_id).filter(|blob| blob.pieces.contains(&index));
                (FileRoute::Relay, found.map(drop).ok_or(Failure::Incomplete(revision)))
            }
        };
        match received {
            Err(Failure::Stalled) => return now + SECOND,
            Err(failure) => return self.end_attempt(task, download, failure),
            Ok(()) if self.devices[task.device].is_out_of_space => {
                return self.end_attempt(task, download, Failure::DiskFull);
            }
            Ok(()) => self.pieces(task).written += 1,
        }
        (download.retries, download.asked_after) = (Retries::default(), None);
        if index + 1 == task.job.record.layout.pieces() {
            download.attempt = None;
            return self.complete(task);
        }
        self.show_moving(task, route, index + 1);
        if now.since(attempt.synced_at) >= CHECKPOINT_INTERVAL_MS {
            attempt.synced_at = now;
            self.checkpoint(task);
        }
        download.attempt = Some(Attempt { heard_at: now, ..attempt });
        now + PIECE_MS
    }

    fn end_attempt(&mut self, task: &mut Task, download: &mut Download, why: Failure) -> Moment {
        let now = self.now;
        download.attempt = None;
        self.checkpoint(task);
        match why {
            Failure::Stalled | Failure::Interrupted => download.plan_report(now),
            Failure::Paused => download.retries.link.fail(now, POLL, FileWait::PeerPaused),
            Failure::NotOffered => {
                if task.shown != Progress::Waiting(FileWait::NotOffered) {
                    download.ask_again(now);
                }
                download.retries.link.fail(now, ASK_AGAIN, FileWait::NotOffered);
            }
            Failure::Incomplete(revision) => {
                download.exhausted = Some(revision);
                download.ask_again(now);
            }
            Failure::Unreachable => download.retries.relay.fail(now, UNREACHABLE, FileWait::Relay),
            Failure::DiskFull => {
                download.retries.disk.fail(now, POLL, FileWait::DiskFull);
                download.plan_report(now);
                if task.job.record.our_state() != Some(&ReportState::DiskFull) {
                    task.events.push_back(TransferEvent::DiskFull);
                }
            }
        }
        now
    }

    fn checkpoint(&mut self, task: &mut Task) {
        let pieces = self.pieces(task);
        pieces.synced = pieces.written;
        if pieces.synced != task.job.record.held {
            task.events.push_back(TransferEvent::Checkpoint(pieces.synced));
        }
    }

    fn complete(&mut self, task: &mut Task) -> Moment {
        let pieces = self.pieces(task);
        pieces.synced = pieces.written;
        let file_id = pieces.file_id;
        self.transfers.received.insert((self.devices[task.device].user, file_id));
        task.events.extend(task.job.record.path.clone().map(TransferEvent::Renaming));
        task.events.push_back(TransferEvent::Completed);
        self.now
    }

    /// Opens or creates a download's file.
    fn pieces(&mut self, task: &Task) -> &mut Pieces {
        let entry = self.devices[task.device].attachments.entry(task.job.record.name);
        entry.or_insert_with(|| Pieces::new(task.job.contents.file_id(), 0))
    }
}

fn is_own_relay(task: &Task, relay: RelayKey) -> bool {
    task.route.own_relays.iter().any(|own| own.key() == relay)
}
