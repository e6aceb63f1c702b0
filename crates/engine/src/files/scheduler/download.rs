//! The recipient's decisions: whether and where to fetch, and when to report what is missing.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use tortalk_api::protocol::{FileRoute, FileWait};
use tortalk_files::ReportState;
use tortalk_model::{Backoff, IdentityKey, MonoMillis};
use tortalk_records::FileStatus;
use tortalk_wire::FileStopReason;

use super::holders::Holders;
use super::task::{Basis, CHECKPOINT_INTERVAL, Conditions, Next, Retry, Task, UNREACHABLE};
use super::{Action, Failure, Feedback, LinkScope, Source};
use crate::files::budget::{AutoDownload, DailyBudget, sealed_bytes};
use crate::files::{FileJob, Progress, Route, Support, TransferEvent};

/// After a link has closed, the missing pieces are reported this much later: after a quick
/// reconnect, and before the sender starts its upload.
const REPORT_AFTER: Duration = Duration::from_secs(3);
/// A sender uploads a new file unasked, so asking for one only covers a lost report.
const FIRST_REPORT_AFTER: Duration = Duration::from_secs(30);
/// The delays for asking again when an answer has brought nothing.
const ASK_AGAIN: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(3600));
/// The delays for obstacles that end without notice: a pause of the sender, or a full disk.
const POLL: Backoff = Backoff::new(Duration::from_millis(500), Duration::from_secs(3));
/// Written pieces are made durable after this many (64 MiB) at the latest.
const CHECKPOINT_PIECES: u32 = 1024;
/// A peer that answers no request for this long is treated as not offering the file.
const STALL_TIMEOUT: Duration = Duration::from_secs(120);
/// The largest file that is fetched for another member.
const FORWARDED_BYTES_MAX: u64 = 128 * 1024 * 1024;

#[derive(Default)]
pub(super) struct Download {
    /// Present for a group's file, on which no reports are sent.
    pub(super) holders: Option<Holders>,
    retries: Retries,
    /// The time of a WANT, if no route is available by then.
    report_at: Option<MonoMillis>,
    /// True to send that WANT even if it repeats the last one.
    is_report_forced: bool,
    /// The delay before the last forced report, since the last progress.
    asked_after: Option<Duration>,
    /// The revision of an AT_RELAY whose blob has nothing more.
    exhausted: Option<u64>,
    /// The same for the offer of each device.
    exhausted_offers: BTreeMap<IdentityKey, u64>,
    attempt: Option<Attempt>,
    pub(super) drive: Option<DriveTurn>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum DriveTurn {
    Due,
    /// The attempt has begun. Its result and the report on what is missing follow.
    Taken,
}

#[derive(Default)]
struct Retries {
    link: Retry,
    relay: Retry,
    disk: Retry,
}

struct Attempt {
    /// `None` if the attempt only finds the missing pieces for a report.
    route: Option<FileRoute>,
    basis: Basis,
    /// The revision of the sender's last report at the start.
    revision: Option<u64>,
    /// The device whose blob is fetched, and the revision of its offer.
    offer: Option<(IdentityKey, u64)>,
    heard_at: MonoMillis,
    /// The number of pieces and the time at the last checkpoint.
    checkpoint: (u32, MonoMillis),
    is_syncing: bool,
    /// The reason for which the driver was told to stop.
    stop: Option<Failure>,
}

impl Download {
    pub(super) fn new(job: &FileJob, now: MonoMillis) -> Self {
        let is_new = job.record.held == 0 && job.record.ours.is_none();
        let report_at = Some(now + if is_new { FIRST_REPORT_AFTER } else { REPORT_AFTER });
        Self {
            report_at,
            holders: job.group.as_ref().map(|file| Holders::new(file.author)),
            ..Self::default()
        }
    }

    pub(super) fn step(
        &mut self,
        task: &mut Task,
        conditions: &Conditions<'_>,
        budget: &mut DailyBudget,
    ) -> Next {
        if let Some(attempt) = &mut self.attempt {
            return attempt.supervise(task, conditions);
        }
        if task.is_behind() {
            return Next::Idle(None);
        }
        if core::mem::take(&mut task.is_refreshed) {
            self.retries = Retries::default();
        }
        let job = Arc::clone(&task.job);
        match (job.record.status, job.record.their_state()) {
            (FileStatus::Active | FileStatus::Paused, Some(ReportState::Cancelled)) => {
                task.conclude(TransferEvent::Discarded)
            }
            (FileStatus::Complete | FileStatus::Cancelled | FileStatus::Removed, _)
                if self.holders.is_none() =>
            {
                task.conclude(TransferEvent::Repeat)
            }
            (_, Some(ReportState::Gone)) if job.devices.offers.is_empty() => {
                task.wait(FileWait::Turn, None)
            }
            (FileStatus::Undecided, _) if admit(&job, conditions, self, budget) => {
                task.conclude(TransferEvent::Started)
            }
            (FileStatus::Active, _) => self.plan(task, conditions),
            _ => task.wait(FileWait::Turn, None),
        }
    }

    pub(super) fn handle(&mut self, task: &mut Task, now: MonoMillis, feedback: Feedback) {
        let Some(attempt) = &mut self.attempt else { return };
        match feedback {
            Feedback::Opened(missing) => {
                attempt.heard_at = now;
                let ours = task.job.record.our_state();
                let is_due = if attempt.route.is_some() {
                    ours == Some(&ReportState::DiskFull)
                } else {
                    self.report_at = None;
                    core::mem::take(&mut self.is_report_forced)
                        || ours != Some(&ReportState::Want(missing.clone()))
                };
                if is_due {
                    task.commit(TransferEvent::Missing(missing));
                }
            }
            Feedback::Moved(count) => {
                (self.retries, self.asked_after, attempt.heard_at) =
                    (Retries::default(), None, now);
                attempt.route.into_iter().for_each(|route| task.show_moving(now, route, count));
                let (before, at) = attempt.checkpoint;
                let is_due =
                    count >= before + CHECKPOINT_PIECES || now.since(at) >= CHECKPOINT_INTERVAL;
                if is_due && !attempt.is_syncing {
                    (attempt.checkpoint, attempt.is_syncing) = ((count, now), true);
                    task.actions.push(Action::Sync);
                }
            }
            Feedback::Synced(prefix) => {
                attempt.is_syncing = false;
                if prefix != task.job.record.held {
                    task.commit(TransferEvent::Checkpoint(prefix));
                }
            }
            Feedback::Renaming(path) => task.commit(TransferEvent::Renaming(path)),
            Feedback::Done => {
                self.attempt = None;
                task.commit(TransferEvent::Completed);
            }
            Feedback::Failed(failure) => self.on_failure(task, now, failure),
            _ => {}
        }
    }

    fn plan(&mut self, task: &mut Task, conditions: &Conditions<'_>) -> Next {
        let (now, route) = (conditions.now, conditions.route);
        if route.support == Support::NotAContact {
            return task.wait(FileWait::Contact, None);
        }
        if let Some((until, shown)) = self.retries.disk.pending(now) {
            task.show(shown);
            return Next::Idle(Some(until));
        }
        if self.drive == Some(DriveTurn::Due) {
            return self.start(task, conditions, Some(Source::Drive));
        }
        let mut delays = Vec::new();
        if let Some((link, _)) = conditions.link {
            match self.retries.link.pending(now) {
                None => return self.start(task, conditions, Some(Source::Link(link))),
                Some(delay) => delays.push(delay),
            }
        }
        let offered = self.find_offer(&task.job, route).map(|(_, source)| source);
        if let Some(source) = offered.or_else(|| self.find_blob(&task.job, conditions)) {
            match self.retries.relay.pending(now) {
                None => return self.start(task, conditions, Some(source)),
                Some(delay) => delays.push(delay),
            }
        }
        if let Some(holders) = &mut self.holders {
            task.show(
                delays.first().map_or(Progress::Waiting(FileWait::Member), |(_, shown)| *shown),
            );
            return Next::Idle(
                delays.iter().map(|(until, _)| *until).chain(holders.ask(task, conditions)).min(),
            );
        }
        let asks_at_once = task.job.devices.needs_asking && task.job.record.ours.is_none();
        if self.report_at.is_some_and(|at| at <= now || asks_at_once) {
            return self.start(task, conditions, None);
        }
        let idle = match task.job.record.their_state() {
            _ if route.own_relays.is_empty() => FileWait::Link,
            Some(ReportState::NoRoom) => FileWait::RelayFull,
            _ => FileWait::Upload,
        };
        task.show(delays.first().map_or(Progress::Waiting(idle), |(_, shown)| *shown));
        Next::Idle(delays.iter().map(|(until, _)| *until).chain(self.report_at).min())
    }

    /// Returns a blob that a device has offered at one of our relays, with the offer.
    // req: ATT-19
    fn find_offer(&self, job: &FileJob, route: &Route) -> Option<((IdentityKey, u64), Source)> {
        job.devices.offers.iter().find_map(|(device, report)| {
            let ReportState::AtRelay { relay, blob_id } = report.state else { return None };
            let own = route.own_relays.iter().find(|own| own.key() == relay)?;
            let is_untried = self.exhausted_offers.get(device) != Some(&report.revision);
            is_untried.then(|| ((*device, report.revision), Source::Relay(own.clone(), blob_id)))
        })
    }

    /// A report names a relay only by its key, so that a sender cannot direct us to another server.
    // req: ATT-19
    fn find_blob(&mut self, job: &FileJob, conditions: &Conditions<'_>) -> Option<Source> {
        let report =
            job.record.theirs.as_ref().filter(|one| self.exhausted != Some(one.revision))?;
        let ReportState::AtRelay { relay, blob_id } = report.state else { return None };
        // req: GRP-22
        if let Some(file) = &job.group {
            let relays = &conditions.route.cards.get(&file.author)?.details.relays;
            return Some(Source::Relay(
                relays.iter().find(|one| one.key() == relay)?.clone(),
                blob_id,
            ));
        }
        let own = conditions.route.own_relays.iter().find(|own| own.key() == relay);
        if own.is_none() {
            self.exhausted = Some(report.revision);
            self.ask_again(conditions.now);
        }
        Some(Source::Relay(own?.clone(), blob_id))
    }

    fn start(
        &mut self,
        task: &mut Task,
        conditions: &Conditions<'_>,
        source: Option<Source>,
    ) -> Next {
        let (now, record) = (conditions.now, &task.job.record);
        if conditions.is_held && matches!(source, Some(Source::Link(_) | Source::Relay(..))) {
            return task.wait(FileWait::Turn, None);
        }
        if !conditions.has_slot {
            // The route may end before the file's turn comes.
            self.report_at.get_or_insert(now + REPORT_AFTER);
            return task.wait_for_slot();
        }
        if let Some(Source::Drive) = source {
            self.drive = Some(DriveTurn::Taken);
        } else if let Some(holders) = &mut self.holders {
            holders.on_started(conditions.route, conditions.link.map(|(link, _)| link));
        }
        let offer = self.find_offer(&task.job, conditions.route).map(|(offer, _)| offer);
        let attempt = self.attempt.insert(Attempt {
            offer,
            route: source.as_ref().map(|source| match source {
                Source::Link(_) => FileRoute::Link,
                Source::Relay(..) => FileRoute::Relay,
                Source::Drive => FileRoute::Drive,
            }),
            basis: task.basis(conditions),
            revision: record.theirs.as_ref().map(|report| report.revision),
            heard_at: now,
            checkpoint: (record.held, now),
            is_syncing: false,
            stop: None,
        });
        task.actions.push(Action::Download(source));
        attempt.supervise(task, conditions)
    }

    // req: ATT-26
    fn on_failure(&mut self, task: &mut Task, now: MonoMillis, failure: Failure) {
        let Some(Attempt { route, revision, offer, stop, .. }) = self.attempt.take() else {
            return;
        };
        let failure = stop.filter(|_| failure == Failure::Interrupted).unwrap_or(failure);
        if route == Some(FileRoute::Drive)
            && !matches!(failure, Failure::DiskFull | Failure::DiskError)
        {
            if stop.is_some() {
                self.drive = self.drive.and(Some(DriveTurn::Due));
            }
            // The drive takes the report back, so that the sender can leave the rest.
            self.report_at = Some(now);
            return;
        }
        if self.holders.as_mut().is_some_and(|holders| holders.on_failure(failure, now)) {
            return;
        }
        let (backoff, reason) = match failure {
            Failure::Interrupted => {
                self.report_at = route.map(|_| now + REPORT_AFTER).or(self.report_at);
                return;
            }
            Failure::Incomplete | Failure::NoService => {
                match offer {
                    Some((device, revision)) => _ = self.exhausted_offers.insert(device, revision),
                    None => self.exhausted = revision,
                }
                return self.ask_again(now);
            }
            Failure::DiskFull => return self.on_disk_failure(task, now, FileWait::DiskFull),
            Failure::DiskError | Failure::Changed => {
                return self.on_disk_failure(task, now, FileWait::DiskError);
            }
            Failure::Stopped(FileStopReason::Paused) => (POLL, FileWait::PeerPaused),
            Failure::Stopped(_) => {
                // The sender may believe that we have the file, if this profile was restored.
                if task.shown != Progress::Waiting(FileWait::NotOffered) {
                    self.ask_again(now);
                }
                (ASK_AGAIN, FileWait::NotOffered)
            }
            Failure::BadData => (ASK_AGAIN, FileWait::BadData),
            _ => (UNREACHABLE, FileWait::Relay),
        };
        let Retries { link, relay, .. } = &mut self.retries;
        let retry = if route == Some(FileRoute::Link) { link } else { relay };
        retry.fail(now, backoff, Progress::Waiting(reason));
    }

    fn on_disk_failure(&mut self, task: &mut Task, now: MonoMillis, reason: FileWait) {
        // Shown at once, because the disk may fail the commit too.
        task.show(Progress::Waiting(reason));
        self.retries.disk.fail(now, POLL, Progress::Waiting(reason));
        self.report_at = Some(now + REPORT_AFTER);
        if reason == FileWait::DiskFull
            && self.holders.is_none()
            && task.job.record.our_state() != Some(&ReportState::DiskFull)
        {
            task.commit(TransferEvent::DiskFull);
        }
    }

    fn ask_again(&mut self, now: MonoMillis) {
        let delay = *self.asked_after.insert(ASK_AGAIN.after(self.asked_after));
        (self.report_at, self.is_report_forced) = (Some(now + delay), true);
    }
}

impl Attempt {
    /// Stops the attempt if it is outdated or has stalled.
    fn supervise(&mut self, task: &mut Task, conditions: &Conditions<'_>) -> Next {
        let stalled_at =
            (self.route == Some(FileRoute::Link)).then(|| self.heard_at + STALL_TIMEOUT);
        if self.stop.is_none() {
            self.stop = Some(match stalled_at {
                _ if task.basis(conditions) != self.basis => Failure::Interrupted,
                Some(at) if at <= conditions.now => Failure::Stopped(FileStopReason::Unavailable),
                _ => return Next::Running(stalled_at),
            });
            task.actions.push(Action::Stop);
        }
        Next::Running(None)
    }
}

/// Returns true, and charges the sender's allowance, if the file is fetched automatically.
fn admit(
    job: &FileJob,
    conditions: &Conditions<'_>,
    download: &Download,
    budget: &mut DailyBudget,
) -> bool {
    let (layout, auto) = (job.record.layout, conditions.options.auto);
    let is_local = matches!(conditions.link, Some((_, LinkScope::Local)));
    let limit = match &job.group {
        Some(file) if file.is_held_back || !conditions.route.cards.contains_key(&file.author) => 0,
        // The user has asked for what the drive holds. The daily allowance still applies.
        _ if download.drive.is_some() && auto != AutoDownload::OFF => u64::MAX,
        _ if download.holders.as_ref().is_some_and(|all| all.is_awaited)
            && auto != AutoDownload::OFF =>
        {
            FORWARDED_BYTES_MAX
        }
        _ if is_local || job.is_picture => auto.local_bytes,
        _ => auto.remote_bytes,
    };
    // A new device does not fetch the files of its whole history.
    if job.devices.needs_offer && job.devices.offers.is_empty() && job.record.theirs.is_none() {
        return false;
    }
    // req: ATT-08
    if conditions.route.support == Support::NotAContact || layout.size() > limit {
        return false;
    }
    budget.take(job.party, sealed_bytes(&job.record), conditions.now)
}
