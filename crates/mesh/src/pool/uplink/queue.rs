//! The errands for one relay address, and when they are due.

use core::time::Duration;
use std::collections::{BTreeMap, VecDeque};

use tortalk_model::limits::errands::KNOWN_ANSWERS_MAX;
use tortalk_model::wrapper::{Wrapper, WrapperId};
use tortalk_model::{Backoff, MonoMillis, Now, UnixMillis};

use super::budget::Budget;
use crate::errand_io::{ErrandReply, UplinkFailure};

const POLL_INTERVAL: Duration = Duration::from_secs(600);
/// After something has happened, a reply is likely. The interval then triples.
const QUICK_POLL_AFTER: Duration = Duration::from_secs(4);
/// The traffic of a poll is about this for the connection, and a tenth of it for each fetch.
const POLL_BYTES: u64 = 10_000;
/// The pause between two batches, which keeps to a relay's usual rate of calls.
pub(super) const BATCH_INTERVAL: Duration = Duration::from_secs(2);
const FAILURE_BACKOFF: Backoff = Backoff::new(Duration::from_secs(5), POLL_INTERVAL);
const UNUSABLE_WAIT: Duration = Duration::from_secs(6 * 3600);
const AGAIN_BACKOFF: Backoff = Backoff::new(Duration::from_secs(10), UNUSABLE_WAIT);

#[derive(Default)]
pub(super) struct RelayQueue {
    pub(super) tasks: BTreeMap<WrapperId, Task>,
    /// For each slot, the fingerprint and the expiry of the answers that it has brought.
    known: BTreeMap<u64, VecDeque<(u64, UnixMillis)>>,
    pub(super) is_running: bool,
    pub(super) has_answered: bool,
    /// The start of the last batch.
    pub(super) served_at: Option<MonoMillis>,
    not_before: Option<MonoMillis>,
    failures: u32,
    polled_at: Option<MonoMillis>,
    /// The time of the next early poll, and the interval before it.
    quick_poll: Option<(MonoMillis, Duration)>,
}

pub(super) struct Task {
    pub(super) len: usize,
    pub(super) expires_at: UnixMillis,
    /// 0 unless it has turned out to be a fetch.
    slot: u64,
    /// `None` for a fetch that waits for the next poll.
    due: Option<MonoMillis>,
    run_at: Option<MonoMillis>,
    refusals: u32,
}

impl Task {
    pub(super) const fn new(len: usize, expires_at: UnixMillis, now: MonoMillis) -> Self {
        Self { len, expires_at, slot: 0, due: Some(now), run_at: None, refusals: 0 }
    }
}

impl RelayQueue {
    /// Returns the errands that no relay has executed yet.
    pub(super) fn waiting(&self) -> usize {
        self.tasks.values().filter(|task| task.slot == 0).count()
    }

    pub(super) fn poll_soon(&mut self, at: MonoMillis) {
        let at = self.quick_poll.map_or(at, |(earlier, _)| earlier.min(at));
        self.quick_poll = Some((at, QUICK_POLL_AFTER));
    }

    pub(super) fn expect_reply(&mut self, now: MonoMillis) {
        self.poll_soon(now + QUICK_POLL_AFTER);
    }

    /// Ends the backoff after a failure that a new network may have cured.
    pub(super) const fn retry_now(&mut self) {
        if self.failures > 0 {
            (self.not_before, self.failures) = (None, 0);
        }
    }

    /// Makes the fetches due if it is time for a poll, and if the budget allows one.
    pub(super) fn start_poll(&mut self, budget: &mut Budget, now: Now) {
        let quick = self.quick_poll.take_if(|(at, _)| *at <= now.mono);
        if let Some(next) = quick.map(|(_, last)| last * 3).filter(|next| *next < POLL_INTERVAL) {
            self.quick_poll = Some((now.mono + next, next));
        }
        let fetches = self.tasks.values().filter(|task| task.due.is_none()).count() as u64;
        let is_regular = self.polled_at.is_none_or(|at| now.mono >= at + POLL_INTERVAL);
        let cost = POLL_BYTES + fetches * POLL_BYTES / 10;
        if fetches > 0
            && budget.allows_poll(now)
            && (is_regular || quick.is_some() && budget.take_quick_poll(cost, now.mono))
        {
            self.polled_at = Some(now.mono);
            self.tasks.values_mut().for_each(|task| _ = task.due.get_or_insert(now.mono));
        }
    }

    /// Returns when a batch can next be made, not counting polls.
    pub(super) fn due_at(&self) -> Option<MonoMillis> {
        let due =
            self.tasks.values().filter_map(|task| task.due).min().filter(|_| !self.is_running);
        due.map(|due| self.not_before.map_or(due, |at| at.max(due)))
    }

    pub(super) fn quick_poll_at(&self) -> Option<MonoMillis> {
        self.quick_poll.map(|(at, _)| at)
    }

    /// Returns the errands that are due: new ones first, the small before the large.
    // req: ERD-26
    pub(super) fn due_tasks(&self, now: MonoMillis) -> Vec<WrapperId> {
        let due = self.tasks.iter().filter(|(_, task)| task.due.is_some_and(|due| due <= now));
        let mut due = Vec::from_iter(due.map(|(id, task)| (task.run_at, task.len, task.due, *id)));
        due.sort_unstable();
        due.into_iter().map(|(.., id)| id).collect()
    }

    /// Returns the fingerprints of the answers that a fetch need not bring again.
    pub(super) fn known_for(&self, id: WrapperId, now: Now) -> Vec<u64> {
        let known = self.tasks.get(&id).and_then(|task| self.known.get(&task.slot));
        let current = known.into_iter().flatten().filter(|(_, expiry)| now.wall < *expiry);
        current.map(|(fingerprint, _)| *fingerprint).collect()
    }

    /// Records a reply with its valid answers. Returns the errands that need not run again.
    pub(super) fn on_reply(
        &mut self,
        id: WrapperId,
        (reply, answers): (&ErrandReply, &[Wrapper]),
        now: MonoMillis,
    ) -> Vec<WrapperId> {
        let Some(task) = self.tasks.get_mut(&id) else { return Vec::new() };
        task.run_at = Some(now);
        // An answer that was left out keeps any other errand open too.
        if reply.again || reply.slot == 0 && reply.has_more {
            task.due = Some(now + AGAIN_BACKOFF.nth(task.refusals));
            task.refusals = task.refusals.saturating_add(1);
            return Vec::new();
        }
        if reply.slot == 0 {
            self.tasks.remove(&id);
            return vec![id];
        }
        (task.slot, task.due) =
            (reply.slot, (reply.has_more && !answers.is_empty()).then_some(now));
        self.polled_at.get_or_insert(now);
        let known = self.known.entry(reply.slot).or_default();
        known.extend(answers.iter().map(|one| (one.fingerprint(), one.head().expires_at())));
        known.drain(..known.len().saturating_sub(KNOWN_ANSWERS_MAX));
        let of_slot = self.tasks.iter().filter(|(_, task)| task.slot == reply.slot);
        let newest = of_slot.max_by_key(|(_, task)| task.expires_at).map(|(id, _)| *id);
        let is_replaced =
            |id: &WrapperId, task: &mut Task| task.slot == reply.slot && Some(*id) != newest;
        self.tasks.extract_if(.., is_replaced).map(|(id, _)| id).collect()
    }

    pub(super) fn on_batch_ended(&mut self, failure: Option<UplinkFailure>, now: MonoMillis) {
        let wait = match failure {
            None => BATCH_INTERVAL,
            Some(UplinkFailure::Unusable) => UNUSABLE_WAIT,
            Some(_) => FAILURE_BACKOFF.nth(self.failures),
        };
        let may_be_cured = failure.is_some_and(|failure| failure != UplinkFailure::Unusable);
        self.failures = if may_be_cured { self.failures.saturating_add(1) } else { 0 };
        (self.is_running, self.not_before) = (false, Some(now + wait));
        let slots =
            std::collections::BTreeSet::from_iter(self.tasks.values().map(|task| task.slot));
        self.known.retain(|slot, _| slots.contains(slot));
    }
}
