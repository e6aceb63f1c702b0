//! Sharing the internet: running the errands in the pool, and putting their answers into it
//! (spec/errands.md, section 4).
//!
//! Strangers choose the errands and the servers that answer them, so everything here is bounded by
//! the pool's size or by the `budget`.

mod budget;
mod queue;

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

use tortalk_errands::{Errand, cipher, published_key};
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_model::entropy::{Entropy, array};
use tortalk_model::limits::errands::ANSWERS_BYTES_MAX;
use tortalk_model::wrapper::{Head, Wrapper, WrapperId};
use tortalk_model::{MonoMillis, Now};
use tortalk_records::{PoolWrite, UplinkUsage};

use super::index::{Index, is_timely};
use super::write;
use crate::errand_io::{
    ErrandBatch, ErrandReport, UplinkAction, UplinkDial, UplinkFailure, UplinkStatus, UplinkTerms,
};
use crate::rate_limit::TokenBucket;
use crate::step::Step;
use crate::{Event, Keyring, Read};
use budget::{Budget, Reservation};
use queue::{BATCH_INTERVAL, RelayQueue, Task};

const BATCHES_MAX: usize = 8;
const CALLS_MAX: usize = 32;
/// A batch takes no further errand once it has this many bytes.
const BATCH_BYTES: u64 = 128 * 1024;
const NEW_ADDRESSES_PER_HOUR: u64 = 30;
/// An address without errands stays known for this long.
const ADDRESS_KEPT_FOR: Duration = Duration::from_secs(24 * 3600);
const READS_PER_STEP: usize = 64;
const REVIEW_INTERVAL: Duration = Duration::from_secs(60);
/// The wait for the other errands that a neighbour brings.
const REVIEW_DELAY: Duration = Duration::from_millis(300);
/// Traffic is reserved for a connection with its proofs, and for each call's headers.
const CONNECTION_BYTES: u64 = 32 * 1024;
const CALL_BYTES: u64 = 1024;
/// The room of a call while little is left, which suffices for texts.
const SMALL_ROOM: usize = 8 * 1024;
/// The failure of a relay that has never answered is not shown for this long after another one has.
const WORKING_FOR: Duration = Duration::from_secs(1800);

pub(super) struct Uplink {
    dial: UplinkDial,
    budget: Budget,
    /// The wrappers under the published key that have yet to be read.
    unread: VecDeque<WrapperId>,
    relays: BTreeMap<RelayAddress, RelayQueue>,
    /// The errands for public relays that the user has not listed.
    unlisted: BTreeSet<WrapperId>,
    running: BTreeMap<u64, Running>,
    /// The answers that wait to be mined, each with the work that has been counted for it.
    answers: VecDeque<(Wrapper, u64)>,
    /// The errands that are marked as done once those are in the pool.
    finished: Vec<WrapperId>,
    new_addresses: TokenBucket,
    next_review: MonoMillis,
    is_due_soon: bool,
    is_limited: bool,
    failure: Option<UplinkFailure>,
    reached_at: Option<MonoMillis>,
}

struct Running {
    relay: RelayAddress,
    calls: Vec<WrapperId>,
    room: usize,
    /// The work for each of its answers.
    work: u64,
    reservation: Reservation,
}

impl Uplink {
    pub(super) fn load(
        terms: UplinkTerms,
        (index, keyring): (&Index, &Keyring),
        usage: UplinkUsage,
    ) -> Self {
        let key = published_key();
        let unread = index.entries().filter(|entry| {
            cipher::recognises(&key, &entry.head) && entry.mark != done_mark(keyring, entry.id)
        });
        Self {
            dial: terms.dial,
            budget: Budget::new(terms.daily_bytes, usage),
            unread: unread.map(|entry| entry.id).collect(),
            relays: BTreeMap::new(),
            unlisted: BTreeSet::new(),
            running: BTreeMap::new(),
            answers: VecDeque::new(),
            finished: Vec::new(),
            new_addresses: TokenBucket::per(Duration::from_secs(3600), NEW_ADDRESSES_PER_HOUR),
            next_review: MonoMillis(0),
            is_due_soon: false,
            is_limited: false,
            failure: None,
            reached_at: None,
        }
    }

    pub(super) fn status(&self, now: Now) -> UplinkStatus {
        let mut status = UplinkStatus::default();
        let is_working = self.reached_at.is_some_and(|at| now.mono.since(at) < WORKING_FOR);
        status.usage = self.budget.usage_at(now);
        let reserved = self.running.values().map(|batch| batch.reservation.bytes_on(&status.usage));
        status.usage.bytes = status.usage.bytes.saturating_sub(reserved.sum());
        status.has_unlisted = !self.unlisted.is_empty();
        status.waiting = self.relays.values().map(RelayQueue::waiting).sum();
        (status.is_limited, status.failure) =
            (self.is_limited, self.failure.filter(|_| !is_working));
        status
    }

    /// Changes the daily limit. The running batches go on, since their traffic is recorded.
    pub(super) fn set_limit(&mut self, daily_bytes: u64, now: MonoMillis) {
        self.budget.set_limit(daily_bytes);
        self.review_soon(now);
    }

    /// Returns true if the pool is about to get answers.
    pub(super) fn is_busy(&self) -> bool {
        self.is_due_soon
            || !(self.unread.is_empty() && self.running.is_empty() && self.answers.is_empty())
    }

    pub(super) fn deadline(&self) -> MonoMillis {
        if self.unread.is_empty() { self.next_review } else { MonoMillis(0) }
    }

    pub(super) fn on_wrapper(&mut self, id: WrapperId, head: &Head) {
        self.unread.extend(cipher::recognises(&published_key(), head).then_some(id));
    }

    /// Polls early, because somebody has come who can take answers along.
    pub(super) fn on_visitor(&mut self, now: MonoMillis) {
        self.relays.values_mut().for_each(|queue| queue.poll_soon(now));
        self.review_soon(now);
    }

    pub(super) fn on_network_change(&mut self, now: MonoMillis) {
        self.relays.values_mut().for_each(RelayQueue::retry_now);
        self.review_soon(now);
    }

    /// Returns the smallest answer that the pool lacks, and the work for it.
    pub(super) fn next_answer<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        index: &Index,
    ) -> Result<Option<(Wrapper, u64)>, R::Error> {
        while let Some((answer, work)) = self.answers.pop_front() {
            if !index.has_copy(step, &answer)? {
                return Ok(Some((answer, work)));
            }
        }
        Ok(None)
    }

    /// Records which errands need not run again after a restart. Call it while no answer is mined.
    pub(super) fn mark_finished<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        (index, keyring): (&mut Index, &Keyring),
    ) {
        if self.answers.is_empty() {
            self.finished.drain(..).for_each(|id| index.set_mark(step, id, done_mark(keyring, id)));
        }
    }

    pub(super) fn serve<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        index: &Index,
        entropy: &mut dyn Entropy,
    ) -> Result<(), R::Error> {
        let now = step.now.mono;
        for _ in 0..READS_PER_STEP {
            let Some(id) = self.unread.pop_front() else { break };
            let Some(errand) = step.store.pooled(id)?.as_ref().and_then(Errand::unwrap) else {
                continue;
            };
            if self.may_dial(errand.relay()) {
                let task = Task::new(errand.as_bytes().len(), errand.expires_at(), now);
                self.relays.entry(errand.relay().clone()).or_default().tasks.insert(id, task);
                self.review_soon(now);
            } else if errand.relay().may_be_public() {
                self.unlisted.insert(id);
            }
        }
        if now >= self.next_review {
            self.review(step, index, entropy)?;
        }
        Ok(())
    }

    pub(super) fn on_report<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        index: &Index,
        report: ErrandReport,
    ) -> Result<(), R::Error> {
        let Some(Running { relay, calls, mut room, work, reservation }) =
            self.running.remove(&report.id)
        else {
            return Ok(());
        };
        let now = step.now;
        self.budget.usage = self.budget.usage_at(now);
        self.budget.settle(reservation, report.bytes);
        let queue = self.relays.entry(relay).or_default();
        if !report.replies.is_empty() {
            (self.reached_at, queue.has_answered) = (Some(now.mono), true);
        } else if queue.has_answered && report.failure.is_some() {
            self.reached_at = None;
        }
        self.failure = report.failure;
        for (id, mut reply) in calls.into_iter().zip(report.replies) {
            let all = core::mem::take(&mut reply.answers).into_iter();
            let answers =
                Vec::from_iter(all.filter_map(|bytes| check_answer(bytes, &mut room, now)));
            self.finished.extend(queue.on_reply(id, (&reply, &answers), now.mono));
            let usage = &mut self.budget.usage;
            usage.errands += u64::from(reply.slot == 0 && !reply.again && !reply.is_invalid);
            for answer in answers {
                if self.answers.iter().all(|(queued, _)| *queued != answer)
                    && !index.has_copy(step, &answer)?
                {
                    usage.answers += 1;
                    usage.mined_bytes += answer.head().size() as u64 * index.effort_of(work);
                    queue.expect_reply(now.mono);
                    self.answers.push_back((answer, work));
                }
            }
        }
        queue.on_batch_ended(report.failure, now.mono);
        self.answers.make_contiguous().sort_by_key(|(answer, _)| answer.head().size());
        write(step, PoolWrite::Usage(self.budget.usage));
        self.review_soon(now.mono);
        Ok(())
    }

    fn review_soon(&mut self, now: MonoMillis) {
        (self.next_review, self.is_due_soon) = (self.next_review.min(now + REVIEW_DELAY), true);
    }

    fn may_dial(&self, relay: &RelayAddress) -> bool {
        // req: ERD-22
        if !relay.may_be_public() {
            return false;
        }
        match &self.dial {
            // req: ERD-21
            UplinkDial::Listed(listed) => listed.contains(&relay.authority()),
            _ => true,
        }
    }

    fn review<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        index: &Index,
        entropy: &mut dyn Entropy,
    ) -> Result<(), R::Error> {
        let now = step.now;
        (self.budget.usage, self.is_limited) = (self.budget.usage_at(now), false);
        self.unlisted.retain(|id| index.contains(*id));
        self.relays.retain(|_, queue| {
            queue.tasks.retain(|id, task| index.contains(*id) && now.wall < task.expires_at);
            queue.start_poll(&mut self.budget, now);
            !queue.tasks.is_empty()
                || queue.served_at.is_some_and(|at| now.mono.since(at) < ADDRESS_KEPT_FOR)
        });
        let is_due = |queue: &RelayQueue| queue.due_at().is_some_and(|due| due <= now.mono);
        let due = self.relays.iter().filter(|(_, queue)| is_due(queue));
        let mut due = Vec::from_iter(due.map(|(relay, queue)| (queue.served_at, relay.clone())));
        // The relays take turns, so that one that asks for everything gets only its share.
        // req: ERD-26
        due.sort_unstable();
        for (served_at, relay) in due {
            if self.running.len() >= BATCHES_MAX || self.is_limited {
                break;
            }
            self.start_batch(step, index, (relay, served_at.is_none()), entropy)?;
        }
        let times = self.relays.values().flat_map(|queue| [queue.due_at(), queue.quick_poll_at()]);
        let next = times.flatten().filter(|at| now.mono < *at).min();
        self.next_review = next.unwrap_or(MonoMillis(u64::MAX)).min(now.mono + REVIEW_INTERVAL);
        let mut dues = self.relays.values().filter_map(RelayQueue::due_at);
        self.is_due_soon = dues.any(|due| now.mono < due && due <= now.mono + BATCH_INTERVAL);
        Ok(())
    }

    fn start_batch<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        index: &Index,
        (relay, is_new): (RelayAddress, bool),
        entropy: &mut dyn Entropy,
    ) -> Result<(), R::Error> {
        let (now, traffic) = (step.now, self.budget.traffic_left(step.now));
        let Some(queue) = self.relays.get_mut(&relay) else { return Ok(()) };
        // A full pool needs more work, so the same limit allows fewer answers.
        let work = index.work_needed();
        let effort = index.effort_of(work);
        let room_left = (self.budget.room_left(now) / effort).min(traffic / 4) as usize;
        let (call_room, room) = match room_left {
            _ if room_left >= 2 * ANSWERS_BYTES_MAX => (ANSWERS_BYTES_MAX, 2 * ANSWERS_BYTES_MAX),
            _ => (SMALL_ROOM, room_left.min(4 * SMALL_ROOM)),
        };
        let with_headers = |bytes: u64| CONNECTION_BYTES + (bytes + room as u64) * 3 / 2;
        // req: ERD-24, ERD-25
        if room < call_room || with_headers(SMALL_ROOM as u64) > traffic {
            self.is_limited = true;
            return Ok(());
        }
        // req: ERD-23
        if is_new && !self.new_addresses.take(now.mono) {
            return Ok(());
        }
        // req: ERD-21
        let needs_tor = self.dial == UplinkDial::Tor || matches!(relay.host(), RelayHost::Onion(_));
        let mut batch = ErrandBatch::new(u64::from_be_bytes(array(entropy)), relay, needs_tor);
        let (mut calls, mut bytes) = (Vec::new(), 0);
        for id in queue.due_tasks(now.mono).into_iter().take(CALLS_MAX) {
            let known = queue.known_for(id, now);
            let longer =
                bytes + CALL_BYTES + (queue.tasks[&id].len + size_of_val(&known[..])) as u64;
            if bytes >= BATCH_BYTES || with_headers(longer) > traffic {
                break;
            }
            match step.store.pooled(id)?.as_ref().and_then(Errand::unwrap) {
                Some(errand) => {
                    batch.calls.push((errand.as_bytes().to_vec(), known));
                    calls.push(id);
                    bytes = longer;
                }
                None => drop(queue.tasks.remove(&id)),
            }
        }
        queue.served_at = Some(now.mono);
        if calls.is_empty() {
            return Ok(());
        }
        queue.is_running = true;
        (batch.call_room, batch.room, batch.bytes_max) = (call_room, room, with_headers(bytes));
        let reservation = self.budget.reserve(batch.bytes_max, room as u64 * effort);
        self.running.insert(
            batch.id,
            Running { relay: batch.relay.clone(), calls, room, work, reservation },
        );
        write(step, PoolWrite::Usage(self.budget.usage));
        step.ready.events.push(Event::Uplink(UplinkAction::Run(Box::new(batch))));
        Ok(())
    }
}

/// Returns an answer that may be mined, and takes its size from `room`.
fn check_answer(bytes: Vec<u8>, room: &mut usize, now: Now) -> Option<Wrapper> {
    let answer = Wrapper::parse(bytes).ok()?.without_work();
    let head = answer.head();
    // req: ERD-27
    if head.size() > *room
        || !is_timely(head.expires_at(), now)
        || cipher::recognises(&published_key(), head)
    {
        return None;
    }
    *room -= head.size();
    Some(answer)
}

fn done_mark(keyring: &Keyring, id: WrapperId) -> u64 {
    keyring.author_mark(&id.0.to_be_bytes())
}
