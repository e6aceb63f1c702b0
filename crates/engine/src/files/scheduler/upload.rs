//! The sender's decisions: it follows a transfer on a link, and uploads to a relay without one.

use core::time::Duration;

use tortalk_api::protocol::{FileRoute, FileWait};
use tortalk_files::{Layout, ReportState};
use tortalk_keys::relay::RelayAddress;
use tortalk_model::{Backoff, MonoMillis};
use tortalk_records::FileStatus;

use super::task::{Basis, CHECKPOINT_INTERVAL, Conditions, Next, Retry, Task, UNREACHABLE};
use super::{Action, Failure, Feedback};
use crate::files::{Progress, Support, TransferEvent};

/// The time without a link after which the upload starts.
const UPLOAD_AFTER: Duration = Duration::from_secs(10);
/// A transfer on a link is shown as waiting after this long without a request.
const IDLE_AFTER: Duration = Duration::from_secs(15);
/// A recipient can make us upload a file this many times before each upload is delayed.
const UPLOADS_WITHOUT_DELAY: u64 = 4;
const REPEAT_DELAY: Duration = Duration::from_secs(3600);
const REFUSED: Backoff = Backoff::new(Duration::from_secs(30), Duration::from_secs(3600));

#[derive(Default)]
pub(super) struct Upload {
    /// The relays at which this task has opened a blob.
    pub(super) used: Vec<RelayAddress>,
    serving: Option<Serving>,
    attempt: Option<Attempt>,
    retry: Retry,
    /// The relays that have failed since the last delay.
    failed: Vec<(RelayAddress, Failure)>,
    /// The number of uploaded pieces, and the time of the last.
    sent: (u64, Option<MonoMillis>),
}

/// The recipient is linked, and fetches when it wants to.
struct Serving {
    basis: Basis,
    idle_at: Option<MonoMillis>,
    /// The recipient's progress, unless it is stored.
    unsaved: Option<u32>,
    saved_at: MonoMillis,
}

struct Attempt {
    /// `None` once the driver has been told to stop.
    basis: Option<Basis>,
    relay: RelayAddress,
    /// The revision of the WANT that it answers.
    answered: u64,
    has_sent: bool,
}

impl Upload {
    pub(super) const fn is_running(&self) -> bool {
        self.attempt.is_some()
    }

    pub(super) fn step(&mut self, task: &mut Task, conditions: &Conditions<'_>) -> Next {
        let (now, basis) = (conditions.now, task.basis(conditions));
        if let Some(attempt) = &mut self.attempt {
            task.actions.extend(attempt.basis.take_if(|own| *own != basis).map(|_| Action::Stop));
            return Next::Running(None);
        }
        if let Some(held) =
            self.serving.take_if(|own| own.basis != basis).and_then(|own| own.unsaved)
        {
            task.commit(TransferEvent::Checkpoint(held));
        }
        if task.job.record.status == FileStatus::Active && conditions.link.is_some() {
            let new = Serving { basis, idle_at: Some(now), unsaved: None, saved_at: now };
            let idle_at = &mut self.serving.get_or_insert(new).idle_at;
            return match idle_at.take_if(|at| *at <= now) {
                Some(_) => task.wait(FileWait::Recipient, None),
                None => Next::Idle(*idle_at),
            };
        }
        match task.job.record.status {
            _ if task.is_behind() => Next::Idle(None),
            FileStatus::Active => self.plan(task, conditions),
            FileStatus::Paused => task.wait(FileWait::Turn, None),
            _ => task.conclude(TransferEvent::Repeat),
        }
    }

    pub(super) fn handle(&mut self, task: &mut Task, now: MonoMillis, feedback: Feedback) {
        match (feedback, &mut self.attempt, &mut self.serving) {
            (Feedback::Served(Ok(held)), _, Some(serving)) => {
                (serving.idle_at, serving.unsaved) = (Some(now + IDLE_AFTER), Some(held));
                task.show_moving(now, FileRoute::Link, held);
                if now.since(serving.saved_at) >= CHECKPOINT_INTERVAL {
                    (serving.saved_at, serving.unsaved) = (now, None);
                    task.commit(TransferEvent::Checkpoint(held));
                }
            }
            (Feedback::Served(Err(Failure::Changed)), _, Some(_)) => {
                task.commit(TransferEvent::Unavailable);
            }
            (Feedback::Served(Err(_)), _, Some(serving)) => {
                serving.idle_at = None;
                task.show(Progress::Waiting(FileWait::DiskError));
            }
            (Feedback::Moved(count), Some(attempt), _) => {
                if !self.used.contains(&attempt.relay) {
                    self.used.push(attempt.relay.clone());
                }
                task.show_moving(now, FileRoute::Relay, count);
            }
            (Feedback::Sent, Some(attempt), _) => {
                (self.sent, self.retry) = ((self.sent.0 + 1, Some(now)), Retry::default());
                attempt.has_sent = true;
            }
            (Feedback::Uploaded(blob_id, expires), Some(attempt), _) => {
                let (relay, answered) = (attempt.relay.key(), attempt.answered);
                task.commit(TransferEvent::Uploaded { relay, blob_id, answered, expires });
                (self.attempt, self.failed) = (None, Vec::new());
            }
            (Feedback::Failed(failure), ..) => self.on_failure(task, now, failure),
            _ => {}
        }
    }

    fn plan(&mut self, task: &mut Task, conditions: &Conditions<'_>) -> Next {
        let Conditions { now, route, options, .. } = *conditions;
        if core::mem::take(&mut task.is_refreshed) {
            (self.retry, self.failed) = (Retry::default(), Vec::new());
        }
        // req: ATT-21
        if route.support != Support::Available {
            return task.wait(FileWait::Contact, None);
        }
        if task.job.is_uploaded() {
            return task.wait(FileWait::Recipient, None);
        }
        let has_relay = !route.their_relays.is_empty() && !options.lacks_relays;
        let Some(mailbox) = route.mailbox.filter(|_| has_relay) else {
            return task.wait(FileWait::Link, None);
        };
        if let Some((until, shown)) = self.retry.pending(now) {
            task.show(shown);
            let is_told = task.job.record.our_state() == Some(&ReportState::NoRoom);
            if shown == Progress::Waiting(FileWait::RelayFull)
                && !is_told
                && task.job.group.is_none()
            {
                return task.conclude(TransferEvent::NoRoom);
            }
            return Next::Idle(Some(until));
        }
        let untried = route
            .their_relays
            .iter()
            .filter(|one| self.failed.iter().all(|(tried, _)| tried != *one));
        // An interrupted upload continues where its pieces are.
        let Some(relay) = untried.min_by_key(|relay| !self.used.contains(relay)).cloned() else {
            self.back_off(now);
            return Next::Idle(Some(now));
        };
        let (sent, sent_at) = self.sent;
        let is_excessive =
            sent >= UPLOADS_WITHOUT_DELAY * u64::from(task.job.record.layout.pieces());
        let repeat_at = sent_at.filter(|_| is_excessive).map(|at| at + REPEAT_DELAY);
        let start_at =
            repeat_at.max((!options.lacks_links).then(|| conditions.unlinked_at + UPLOAD_AFTER));
        if start_at > Some(now) {
            return task.wait(FileWait::Turn, start_at);
        }
        if conditions.is_blob_busy || conditions.is_held {
            return task.wait(FileWait::Turn, None);
        }
        if !conditions.has_slot {
            return task.wait_for_slot();
        }
        task.actions.push(Action::Upload(relay.clone(), mailbox));
        let (basis, answered) = (Some(task.basis(conditions)), task.job.want_revision());
        self.attempt = Some(Attempt { basis, relay, answered, has_sent: false });
        Next::Running(None)
    }

    fn on_failure(&mut self, task: &mut Task, now: MonoMillis, failure: Failure) {
        let Some(attempt) = self.attempt.take() else { return };
        match failure {
            Failure::Interrupted => self.failed.clear(),
            Failure::Changed => task.commit(TransferEvent::Unavailable),
            Failure::DiskError | Failure::DiskFull => {
                self.retry.fail(now, UNREACHABLE, Progress::Waiting(FileWait::DiskError));
            }
            _ => {
                self.failed.push((attempt.relay, failure));
                if attempt.has_sent {
                    self.back_off(now);
                }
            }
        }
    }

    /// Waits for the failure that is most likely to go away.
    fn back_off(&mut self, now: MonoMillis) {
        let ranked = self.failed.drain(..).map(|(_, failure)| match failure {
            Failure::Unreachable | Failure::Incomplete => {
                ((4, 0), UNREACHABLE, Progress::Waiting(FileWait::Relay))
            }
            Failure::RelayFull => ((3, 0), REFUSED, Progress::Waiting(FileWait::RelayFull)),
            Failure::TooLarge(pieces) => {
                ((1, pieces), REFUSED, Progress::OverLimit(Layout::size_max(pieces)))
            }
            Failure::NoService => ((0, 0), REFUSED, Progress::Waiting(FileWait::Link)),
            _ => ((2, 0), REFUSED, Progress::Waiting(FileWait::Relay)),
        });
        if let Some((_, backoff, shown)) = ranked.max_by_key(|(rank, ..)| *rank) {
            self.retry.fail(now, backoff, shown);
        }
    }
}
