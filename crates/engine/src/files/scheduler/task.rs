//! The state that a download and an upload have in common: the events to store, and the progress
//! to show.

use core::time::Duration;
use std::collections::VecDeque;
use std::sync::Arc;

use tortalk_api::protocol::{FileRoute, FileWait};
use tortalk_files::ReportState;
use tortalk_mesh::LinkId;
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_model::{Backoff, MonoMillis};
use tortalk_records::FileStatus;

use super::{Action, LinkScope, Options};
use crate::files::{FileJob, Progress, Route, Support, TransferEvent};

pub(super) const CHECKPOINT_INTERVAL: Duration = Duration::from_secs(5);
pub(super) const UNREACHABLE: Backoff =
    Backoff::new(Duration::from_secs(1), Duration::from_secs(120));
/// The delay before an event is offered again to a store that has failed.
const COMMIT_RETRY: Duration = Duration::from_secs(2);
const SHOW_INTERVAL: Duration = Duration::from_millis(250);
/// The time constant of the speed's moving average.
const SMOOTHING: Duration = Duration::from_secs(3);

/// The circumstances of one step.
pub(super) struct Conditions<'a> {
    pub(super) now: MonoMillis,
    pub(super) route: &'a Route,
    /// The route's link, unless it has closed.
    pub(super) link: Option<(LinkId, LinkScope)>,
    /// When the last link closed, or the node started.
    pub(super) unlinked_at: MonoMillis,
    pub(super) has_slot: bool,
    /// True if the file would delay the packets of the user's call.
    pub(super) is_held: bool,
    /// True while the file is being uploaded for another device.
    pub(super) is_blob_busy: bool,
    pub(super) options: Options,
}

/// The facts on which an attempt was planned. It stops when they change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Basis {
    status: FileStatus,
    link: Option<(LinkId, LinkScope)>,
    support: Support,
    is_withdrawn: bool,
    is_held: bool,
}

/// A job's state after a step, with the time of its next one.
#[derive(Clone, Copy)]
pub(super) enum Next {
    Idle(Option<MonoMillis>),
    /// It waits for a slot.
    Queued,
    Running(Option<MonoMillis>),
}

impl Next {
    pub(super) const fn deadline(self) -> Option<MonoMillis> {
        match self {
            Self::Idle(at) | Self::Running(at) => at,
            Self::Queued => None,
        }
    }
}

/// Exponential backoff after failures on one route.
#[derive(Default)]
pub(super) struct Retry {
    delay: Option<Duration>,
    waiting: Option<(MonoMillis, Progress)>,
}

impl Retry {
    pub(super) fn fail(&mut self, now: MonoMillis, backoff: Backoff, shown: Progress) {
        self.waiting = Some((now + *self.delay.insert(backoff.after(self.delay)), shown));
    }

    /// Returns the end of the delay and the state to show until then, unless it has passed.
    pub(super) fn pending(&self, now: MonoMillis) -> Option<(MonoMillis, Progress)> {
        self.waiting.filter(|(until, _)| now < *until)
    }
}

pub(super) struct Task {
    pub(super) job: Arc<FileJob>,
    pub(super) due: Option<MonoMillis>,
    pub(super) actions: Vec<Action>,
    pub(super) shown: Progress,
    /// True if earlier failures say nothing about the next attempt.
    pub(super) is_refreshed: bool,
    /// True from an event that only the record has caused until the next record, so that the event
    /// is not repeated.
    awaits_record: bool,
    events: VecDeque<TransferEvent>,
    /// When the first event can go to the engine. `None` while it is there.
    commit_at: Option<MonoMillis>,
    /// When movement was last shown, and exponentially weighted sums of bytes and seconds.
    meter: (MonoMillis, f64, f64),
}

impl Task {
    pub(super) const fn new(job: Arc<FileJob>) -> Self {
        Self {
            job,
            due: None,
            actions: Vec::new(),
            shown: Progress::Waiting(FileWait::Turn),
            is_refreshed: false,
            awaits_record: false,
            events: VecDeque::new(),
            commit_at: Some(MonoMillis(0)),
            meter: (MonoMillis(0), 0.0, 0.0),
        }
    }

    pub(super) fn replace_job(&mut self, job: Arc<FileJob>) -> Arc<FileJob> {
        self.is_refreshed |= (job.party, &job.record.theirs, &job.devices.offers)
            != (self.job.party, &self.job.record.theirs, &self.job.devices.offers);
        self.awaits_record = false;
        core::mem::replace(&mut self.job, job)
    }

    pub(super) fn basis(&self, conditions: &Conditions<'_>) -> Basis {
        let record = &self.job.record;
        let is_withdrawn =
            matches!(record.their_state(), Some(ReportState::Cancelled | ReportState::Gone));
        let (link, support) = (conditions.link, conditions.route.support);
        Basis { status: record.status, link, support, is_withdrawn, is_held: conditions.is_held }
    }

    /// Returns true if the record lacks some of this task's events, and is no basis for a plan.
    pub(super) fn is_behind(&self) -> bool {
        self.awaits_record || !self.events.is_empty()
    }

    /// Queues an event. It replaces a waiting one of its kind, so a failing store bounds the queue.
    pub(super) fn commit(&mut self, event: TransferEvent) {
        let (kind, mut is_sent) = (core::mem::discriminant(&event), self.commit_at.is_none());
        self.events
            .retain(|one| core::mem::take(&mut is_sent) || core::mem::discriminant(one) != kind);
        self.events.push_back(event);
    }

    /// Queues an event that follows from the record alone.
    pub(super) fn conclude(&mut self, event: TransferEvent) -> Next {
        self.awaits_record = true;
        self.commit(event);
        Next::Idle(None)
    }

    /// Passes on the next event, or returns the time at which it can be.
    pub(super) fn flush(&mut self, now: MonoMillis) -> Option<MonoMillis> {
        let event = self.events.front()?;
        if self.commit_at.take_if(|at| *at <= now).is_some() {
            self.actions.push(Action::Commit(event.clone()));
        }
        self.commit_at
    }

    pub(super) fn on_committed(&mut self, now: MonoMillis, is_stored: bool) {
        self.commit_at = Some(if is_stored { now } else { now + COMMIT_RETRY });
        if let Some(TransferEvent::Renaming(_)) = self.events.pop_front_if(|_| is_stored) {
            self.actions.push(Action::Rename);
        }
    }

    pub(super) fn show(&mut self, progress: Progress) {
        if core::mem::replace(&mut self.shown, progress) != progress {
            self.actions.push(Action::Show(progress));
        }
    }

    pub(super) fn wait(&mut self, reason: FileWait, until: Option<MonoMillis>) -> Next {
        self.show(Progress::Waiting(reason));
        Next::Idle(until)
    }

    pub(super) fn wait_for_slot(&mut self) -> Next {
        self.show(Progress::Waiting(FileWait::Turn));
        Next::Queued
    }

    pub(super) fn show_moving(&mut self, now: MonoMillis, route: FileRoute, pieces: u32) {
        let (at, bytes, seconds) = self.meter;
        self.meter = match self.shown {
            Progress::Moving { route: used, pieces: before, .. } if used == route => {
                let elapsed = now.since(at);
                if elapsed < SHOW_INTERVAL {
                    return;
                }
                let added = f64::from(pieces.saturating_sub(before)) * PIECE_BYTES as f64;
                let decay = (-elapsed.div_duration_f64(SMOOTHING)).exp();
                (now, bytes * decay + added, seconds * decay + elapsed.as_secs_f64())
            }
            _ => (now, 0.0, 0.0),
        };
        let bytes_per_s = (self.meter.1 / self.meter.2.max(f64::EPSILON)) as u64;
        self.show(Progress::Moving { route, pieces, bytes_per_s });
    }
}
