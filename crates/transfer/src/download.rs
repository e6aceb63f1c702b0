//! The recipient's task: it decides if and where to fetch, and tells the sender what is missing.

mod attempt;
mod sink;

use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::Instant;
use tortalk_api::protocol::FileWait;
use tortalk_engine::files::{Progress, Route, Support, TransferEvent};
use tortalk_files::ReportState;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::{Backoff, RelayKey};
use tortalk_net::blobs::BlobError;
use tortalk_records::{FileStatus, SEALED_PIECE_BYTES};
use tortalk_wire::FileStopReason;

use crate::context::lock;
use crate::disk::{self, DiskError};
use crate::link::{Fetcher, LinkScope};
use crate::task::{End, Retry, Task};
use attempt::{Attempt, Failure};
use sink::{Sink, part_path};

/// After a link has closed, the missing pieces are reported this much later: after a quick
/// reconnect, and before the sender starts its upload.
const REPORT_AFTER: Duration = Duration::from_secs(3);
/// A sender uploads a new file unasked, so asking for one only covers a lost report.
const FIRST_REPORT_AFTER: Duration = Duration::from_secs(30);
/// The delays for asking again when an answer has brought nothing.
const ASK_AGAIN: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(3600));
const UNREACHABLE: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(120));
/// The delays for obstacles that end without notice: a pause of the sender, or a full disk.
const POLL: Backoff = Backoff::new(Duration::from_millis(500), Duration::from_secs(3));

pub(crate) async fn run(task: Task) {
    let ended = task.ended();
    let record = &task.orders.job.record;
    let is_new = record.held == 0 && record.ours.is_none();
    let report_at = Instant::now() + if is_new { FIRST_REPORT_AFTER } else { REPORT_AFTER };
    let mut recipient = Recipient {
        task,
        retries: Retries::default(),
        report: Some(PendingReport { at: report_at, is_forced: false }),
        asked_after: None,
        exhausted: None,
        is_erased: Arc::default(),
    };
    let end = tokio::select! {
        biased;
        end = ended => end,
        end = recipient.run() => end,
    };
    recipient.clean_up(end).await;
}

struct Recipient {
    task: Task,
    retries: Retries,
    report: Option<PendingReport>,
    /// The delay before the last forced report, since the last progress.
    asked_after: Option<Duration>,
    /// The revision of an AT_RELAY whose blob has nothing more.
    exhausted: Option<u64>,
    /// Locked while files are created or erased, so that none is created afterwards.
    is_erased: Arc<Mutex<bool>>,
}

#[derive(Default)]
struct Retries {
    link: Retry,
    relay: Retry,
    disk: Retry,
}

/// A WANT to send if no route is available by then.
#[derive(Clone, Copy)]
struct PendingReport {
    at: Instant,
    /// True to send it even if it repeats the last one.
    is_forced: bool,
}

enum Step {
    Link(Arc<Fetcher>),
    Relay { relay: RelayAddress, blob_id: [u8; 32], revision: u64 },
    Report { is_forced: bool },
}

impl Recipient {
    async fn run(&mut self) -> End {
        loop {
            if self.task.refresh() {
                self.retries = Retries::default();
            }
            // The last orders of a job still have its record from before the end.
            if let Some(end) = self.task.orders.end {
                return end;
            }
            let job = Arc::clone(&self.task.orders.job);
            match (job.record.status, job.record.their_state()) {
                (FileStatus::Active | FileStatus::Paused, Some(ReportState::Cancelled)) => {
                    self.task.commit(TransferEvent::Discarded).await;
                }
                (FileStatus::Complete | FileStatus::Cancelled | FileStatus::Removed, _) => {
                    self.task.commit(TransferEvent::Repeat).await;
                }
                (_, Some(ReportState::Gone)) => {}
                (FileStatus::Undecided, _) if self.admit() => {
                    self.task.commit(TransferEvent::Started).await;
                }
                (FileStatus::Active, _) => {
                    match self.plan() {
                        Ok(step) => self.execute(step).await,
                        Err((shown, until)) => {
                            self.task.show(shown).await;
                            self.task.wait(until).await;
                        }
                    }
                    continue;
                }
                _ => self.task.show(Progress::Waiting(FileWait::Turn)).await,
            }
            self.task.wait(None).await;
        }
    }

    /// Returns true, and charges the sender's allowance, if the file is fetched automatically.
    fn admit(&self) -> bool {
        let (orders, context) = (&self.task.orders, &self.task.context);
        let limit = match orders.link().map(|link| link.scope()) {
            Some(LinkScope::Local) => orders.auto.local_bytes,
            _ => orders.auto.remote_bytes,
        };
        let layout = orders.job.record.layout;
        // req: ATT-08
        if orders.peer.route.support == Support::NotAContact || layout.size() > limit {
            return false;
        }
        let bytes = u64::from(layout.pieces()) * SEALED_PIECE_BYTES as u64;
        lock(&context.auto_budget).take(orders.job.party, bytes, context.clock.mono())
    }

    /// Returns the next step, or else what to show and when to plan again.
    fn plan(&mut self) -> Result<Step, (Progress, Option<Instant>)> {
        let orders = self.task.orders.clone();
        if orders.peer.route.support == Support::NotAContact {
            return Err((Progress::Waiting(FileWait::Contact), None));
        }
        if let Some((until, shown)) = self.retries.disk.pending() {
            return Err((shown, Some(until)));
        }
        let mut delays = Vec::new();
        if let Some(link) = orders.link() {
            match self.retries.link.pending() {
                None => return Ok(Step::Link(Arc::clone(link))),
                Some(delay) => delays.push(delay),
            }
        }
        if let Some(step) = self.relay_step() {
            match self.retries.relay.pending() {
                None => return Ok(step),
                Some(delay) => delays.push(delay),
            }
        }
        if let Some(report) = self.report.take_if(|report| report.at <= Instant::now()) {
            return Ok(Step::Report { is_forced: report.is_forced });
        }
        let has_relay = !orders.peer.route.own_relays.is_empty();
        let idle = Progress::Waiting(if has_relay { FileWait::Upload } else { FileWait::Link });
        let deadlines = delays.iter().map(|(until, _)| *until).chain(self.report.map(|r| r.at));
        Err((delays.first().map_or(idle, |(_, shown)| *shown), deadlines.min()))
    }

    fn relay_step(&mut self) -> Option<Step> {
        let orders = &self.task.orders;
        let report = orders.job.record.theirs.as_ref()?;
        let (&ReportState::AtRelay { relay, blob_id }, revision) = (&report.state, report.revision)
        else {
            return None;
        };
        if self.exhausted == Some(revision) {
            return None;
        }
        let own = own_relay(&orders.peer.route, relay).cloned();
        if own.is_none() {
            self.exhausted = Some(revision);
            self.ask_again();
        }
        Some(Step::Relay { relay: own?, blob_id, revision })
    }

    async fn execute(&mut self, step: Step) {
        let superseded = self.task.superseded();
        tokio::pin!(superseded);
        let slots = Arc::clone(&self.task.orders.peer.downloads);
        let _slot = tokio::select! {
            biased;
            () = &mut superseded => return self.plan_report(),
            slot = self.task.take_slot(slots) => slot,
        };
        let mut attempt = match self.open().await {
            Ok(attempt) => attempt,
            Err(error) => return self.on_failure(&step, error.into()).await,
        };
        let (before, all) = (attempt.holding.count, self.task.orders.job.record.layout.pieces());
        let fetched = tokio::select! {
            biased;
            () = &mut superseded => None,
            fetched = fetch(&mut attempt, &mut self.task, &step), if before < all => Some(fetched),
            () = std::future::ready(()), if before == all => None,
        };
        if attempt.holding.count > before {
            (self.retries, self.asked_after) = (Retries::default(), None);
        }
        let closed = match attempt.holding.count == all {
            true => attempt.complete(&self.task).await,
            false => attempt.suspend(&self.task).await,
        };
        match (closed, fetched) {
            (Err(error), _) => self.on_failure(&step, error.into()).await,
            (_, Some(Err(failure))) => self.on_failure(&step, failure).await,
            (_, Some(Ok(()))) => {}
            (_, None) => self.plan_report(),
        }
    }

    async fn open(&self) -> Result<Attempt, DiskError> {
        let (folder, job) = (self.task.context.folder.clone(), Arc::clone(&self.task.orders.job));
        let is_erased = Arc::clone(&self.is_erased);
        let open = move || match *lock(&is_erased) {
            true => Err(DiskError::Cancelled),
            false => Ok(Attempt::new(Sink::open(&folder, &job)?, job.record.held)),
        };
        self.task.context.blocking(open).await
    }

    async fn on_failure(&mut self, step: &Step, failure: Failure) {
        tracing::debug!("a download has stopped: {failure}");
        let waiting = Progress::Waiting;
        match (failure, step) {
            (Failure::LinkClosed, _) => self.plan_report(),
            (Failure::Stopped(FileStopReason::Paused), _) => {
                self.retries.link.fail(POLL, waiting(FileWait::PeerPaused));
            }
            (Failure::Stopped(_), _) => {
                // The sender may believe that we have the file, if this profile was restored.
                if !self.task.shows(waiting(FileWait::NotOffered)) {
                    self.ask_again();
                }
                self.retries.link.fail(ASK_AGAIN, waiting(FileWait::NotOffered));
            }
            (Failure::Disk(DiskError::BadPiece), Step::Link(_)) => {
                self.retries.link.fail(ASK_AGAIN, waiting(FileWait::BadData));
            }
            (Failure::Disk(DiskError::BadPiece), _) => {
                self.retries.relay.fail(ASK_AGAIN, waiting(FileWait::BadData));
            }
            (
                Failure::Incomplete | Failure::Relay(BlobError::NotFound | BlobError::NoService),
                Step::Relay { revision, .. },
            ) => {
                self.exhausted = Some(*revision);
                self.ask_again();
            }
            (Failure::Incomplete | Failure::Relay(_), _) => {
                self.retries.relay.fail(UNREACHABLE, waiting(FileWait::Relay));
            }
            (Failure::Disk(error), _) => {
                let is_full = matches!(error, DiskError::Full);
                let shown = waiting(if is_full { FileWait::DiskFull } else { FileWait::DiskError });
                self.task.show(shown).await;
                self.retries.disk.fail(POLL, shown);
                self.plan_report();
                let is_told =
                    self.task.orders.job.record.our_state() == Some(&ReportState::DiskFull);
                if is_full && !is_told {
                    self.task.commit(TransferEvent::DiskFull).await;
                }
            }
        }
    }

    fn plan_report(&mut self) {
        let is_forced = self.report.is_some_and(|report| report.is_forced);
        self.report = Some(PendingReport { at: Instant::now() + REPORT_AFTER, is_forced });
    }

    fn ask_again(&mut self) {
        let delay = *self.asked_after.insert(ASK_AGAIN.after(self.asked_after));
        self.report = Some(PendingReport { at: Instant::now() + delay, is_forced: true });
    }

    async fn clean_up(mut self, end: End) {
        self.task.refresh();
        let (job, peer) = (Arc::clone(&self.task.orders.job), Arc::clone(&self.task.orders.peer));
        if end != End::Finished {
            let (folder, name) = (self.task.context.folder.clone(), job.record.name);
            let (is_erased, part) = (Arc::clone(&self.is_erased), part_path(&job));
            let erase = move || {
                *lock(&is_erased) = true;
                folder.erase(name);
                part.iter().for_each(|part| disk::remove(part));
            };
            self.task.context.blocking(erase).await;
        }
        if let Some(ReportState::AtRelay { relay, .. }) = job.record.their_state()
            && end != End::Moved
            && let Some(own) = own_relay(&peer.route, *relay)
        {
            self.task.drop_blob(own).await;
        }
    }
}

/// A report names a relay only by its key, so that a sender cannot direct us to another server.
// req: ATT-19
fn own_relay(route: &Route, key: RelayKey) -> Option<&RelayAddress> {
    route.own_relays.iter().find(|own| own.key() == key)
}

async fn fetch(attempt: &mut Attempt, task: &mut Task, step: &Step) -> Result<(), Failure> {
    attempt.check_space(task).await?;
    let job = Arc::clone(&task.orders.job);
    let was_full = job.record.our_state() == Some(&ReportState::DiskFull);
    if was_full || matches!(step, Step::Report { .. }) {
        let missing = Vec::from(attempt.missing(task).await);
        let is_known = job.record.our_state() == Some(&ReportState::Want(missing.clone()));
        if !is_known || matches!(step, Step::Report { is_forced: true }) {
            task.commit(TransferEvent::Missing(missing)).await;
        }
    }
    match step {
        Step::Link(link) => attempt.over_link(task, link).await,
        Step::Relay { relay, blob_id, .. } => attempt.through_relay(task, relay, *blob_id).await,
        Step::Report { .. } => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use tortalk_keys::relay::RelayHost;

    use super::*;

    // req: ATT-19
    #[test]
    fn a_relay_that_only_the_sender_uses_is_not_contacted() {
        let [ours, theirs] = [1, 2].map(|byte| {
            let host = RelayHost::Name(format!("relay{byte}.test"));
            RelayAddress::new(host, 443, RelayKey::from_bytes([byte; 32])).expect("a valid host")
        });
        let mut route = Route::default();
        (route.own_relays, route.their_relays) = (vec![ours.clone()], vec![theirs.clone()]);
        assert_eq!(own_relay(&route, ours.key()), Some(&ours));
        assert_eq!(own_relay(&route, theirs.key()), None);
    }
}
