//! Decides when a mailbox's next push is due.

use std::time::Duration;

use tortalk_model::{Backoff, Epoch, MailboxKey, UnixMillis};

/// The pauses after the first, the second and any further push that was not acknowledged.
const PAUSES: [Duration; 3] =
    [Duration::from_mins(1), Duration::from_mins(5), Duration::from_mins(30)];
/// Strangers can cause this many pushes in a row, and then one per interval.
const STRANGER_BURST: u32 = 5;
const STRANGER_INTERVAL: Duration = Duration::from_hours(1);
/// Google asks for at least 10 s before a retry.
const BACKOFF: Backoff = Backoff::new(Duration::from_secs(10), Duration::from_hours(1));
/// The attempts at one push, which take about as long as its TTL.
const ATTEMPTS_MAX: u32 = 32;
const RETRY_AFTER_MAX: Duration = Duration::from_hours(24);
/// A pause or claim that ends later was taken from a clock that has been corrected since.
const PAUSE_HORIZON: Duration = Duration::from_hours(2);

/// The durable state of a subscription's pushes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Progress {
    /// The start of the epoch that the sequence numbers belong to.
    epoch: u64,
    /// Envelopes up to this one have had their push, or need none.
    examined: u64,
    /// Acknowledging this envelope ends the pause.
    awaited: u64,
    /// Consecutive failed attempts. They share a stored field with `pushes`, as its upper half.
    failures: u32,
    pushes: u32,
    paused_until: u64,
    /// The end of a process's claim, or of the backoff after a failure.
    held_until: u64,
}

impl Progress {
    /// PostgreSQL's statements read the first two fields.
    pub(crate) fn to_bytes(self) -> Vec<u8> {
        let Self { epoch, examined, awaited, failures, pushes, paused_until, held_until } = self;
        let counts = u64::from(failures) << 32 | u64::from(pushes);
        [epoch, examined, awaited, counts, paused_until, held_until].map(u64::to_be_bytes).concat()
    }

    pub(crate) fn from_bytes(bytes: &[u8; 48]) -> Self {
        let [epoch, examined, awaited, counts, paused_until, held_until] =
            std::array::from_fn(|at| u64::from_be_bytes(bytes.as_chunks().0[at]));
        let (failures, pushes) = ((counts >> 32) as u32, counts as u32);
        Self { epoch, examined, awaited, failures, pushes, paused_until, held_until }
    }

    pub(super) const fn held_until(self, time: UnixMillis) -> Self {
        Self { held_until: time.0, ..self }
    }

    /// Returns the progress after a failed attempt, or `None` if it was the last. The service has
    /// asked for `wait`, and `jitter` is random.
    // req: PSH-14
    pub(super) fn failed(self, wait: Duration, jitter: u8, now: UnixMillis) -> Option<Self> {
        let failures = Some(self.failures.saturating_add(1)).filter(|all| *all < ATTEMPTS_MAX)?;
        let backoff = BACKOFF.nth(self.failures);
        let wait = wait.min(RETRY_AFTER_MAX).max(backoff) + backoff * u32::from(jitter) / 1_024;
        Some(Self { failures, ..self.held_until(now.saturating_add(wait)) })
    }
}

/// A subscribed mailbox.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Backlog {
    pub(crate) mailbox: MailboxKey,
    pub(crate) epoch: Epoch,
    /// The sequence numbers that were acknowledged and issued last.
    pub(crate) cursor: u64,
    pub(crate) last: u64,
    pub(crate) stored: Progress,
}

impl Backlog {
    /// Returns the sequence number after which envelopes are news.
    pub(super) fn start(&self) -> u64 {
        self.progress().examined.max(self.cursor)
    }

    // req: PSH-06
    pub(super) fn is_due(&self, now: UnixMillis) -> bool {
        let Progress { awaited, failures, paused_until, held_until, .. } = self.progress();
        let backoff_max = if failures > 0 { RETRY_AFTER_MAX } else { Duration::ZERO };
        let has_passed = |time, horizon| time <= now.0 || time > now.saturating_add(horizon).0;
        has_passed(held_until, PAUSE_HORIZON + backoff_max)
            && (self.cursor >= awaited || has_passed(paused_until, PAUSE_HORIZON))
    }

    /// Returns the unacknowledged envelope that caused the last push, and the progress if it has
    /// been purged since: the pause is then the first one, and so is the next.
    // req: PSH-06
    pub(super) fn if_purged(&self) -> Option<(u64, Progress)> {
        let before = self.progress();
        let Progress { awaited, pushes, paused_until, held_until, .. } = before;
        // A change during a claim would repeat its push.
        if self.cursor >= awaited || awaited == u64::MAX || held_until != 0 {
            return None;
        }
        let excess = PAUSES.get(pushes.checked_sub(1)? as usize)?.saturating_sub(PAUSES[0]);
        let paused_until = paused_until.saturating_sub(excess.as_millis() as u64);
        Some((awaited, Progress { pushes: 0, paused_until, ..before }))
    }

    /// Returns the progress if the envelopes up to `examined` need no push.
    pub(super) fn skipped(&self, examined: u64) -> Progress {
        Progress { examined, ..self.progress() }
    }

    /// Returns the progress after a push for the envelope `cause`, which covers all that wait.
    pub(super) fn pushed(&self, cause: u64, is_for_strangers: bool, now: UnixMillis) -> Progress {
        let before = self.skipped(self.last);
        let earlier = if self.cursor >= before.awaited { 0 } else { before.pushes.min(2) };
        let (awaited, paused_until) = if is_for_strangers {
            // An acknowledgement ends no pause, because the owner cannot stop a flood.
            (u64::MAX, next_for_strangers(before.paused_until, now))
        } else {
            (cause, now.saturating_add(PAUSES[earlier as usize]).0)
        };
        Progress {
            awaited,
            failures: 0,
            pushes: earlier + 1,
            paused_until,
            held_until: 0,
            ..before
        }
    }

    fn progress(&self) -> Progress {
        let epoch =
            u64::from_be_bytes(*self.epoch.as_bytes().first_chunk().expect("8 bytes of 16"));
        match self.stored {
            stored if stored.epoch == epoch => stored,
            Progress { failures, held_until, .. } => {
                Progress { epoch, failures, held_until, ..Progress::default() }
            }
        }
    }
}

/// Takes a token from a bucket that is kept as the time at which it next has one.
fn next_for_strangers(previous: u64, now: UnixMillis) -> u64 {
    let interval = STRANGER_INTERVAL.as_millis() as u64;
    let when_full = now.0.saturating_sub(interval * u64::from(STRANGER_BURST - 1));
    previous.clamp(when_full, now.0).saturating_add(interval)
}

#[cfg(test)]
mod tests {
    use super::*;

    const START: UnixMillis = UnixMillis(1_800_000_000_000);

    fn empty() -> Backlog {
        let (mailbox, epoch) = (MailboxKey::from_bytes([1; 32]), Epoch::from_bytes([2; 16]));
        Backlog { mailbox, epoch, cursor: 0, last: 0, stored: Progress::default() }
    }

    fn store(backlog: &mut Backlog, progress: Progress) {
        backlog.stored = Progress::from_bytes(&progress.to_bytes().try_into().unwrap());
    }

    /// Returns the minutes with a push, if an envelope arrives in each of the first 70.
    fn minutes(is_for_strangers: bool, mut meanwhile: impl FnMut(u64, &mut Backlog)) -> Vec<u64> {
        let (mut backlog, mut pushed) = (empty(), Vec::new());
        for minute in 0..70 {
            meanwhile(minute, &mut backlog);
            backlog.last += 1;
            let now = START.saturating_add(Duration::from_mins(minute));
            if backlog.is_due(now) && backlog.start() < backlog.last {
                let next = backlog.pushed(backlog.start() + 1, is_for_strangers, now);
                store(&mut backlog, next);
                pushed.push(minute);
            }
        }
        pushed
    }

    // req: PSH-06
    #[test]
    fn pauses_grow_until_an_acknowledgement_or_a_restore() {
        assert_eq!(minutes(false, |_, _| ()), [0, 1, 6, 36, 66]);
        let acknowledge =
            |minute, backlog: &mut Backlog| backlog.cursor = if minute < 20 { 0 } else { 20 };
        assert_eq!(minutes(false, acknowledge), [0, 1, 6, 20, 21, 26, 56]);
        let restore = |minute, backlog: &mut Backlog| {
            if minute == 20 {
                (backlog.epoch, backlog.last) = (Epoch::from_bytes([3; 16]), 0);
            }
        };
        assert_eq!(minutes(false, restore), [0, 1, 6, 20, 21, 26, 56]);
    }

    // req: PSH-06
    #[test]
    fn a_purge_cuts_the_pause_to_a_minute() {
        let purge_at = |at| {
            move |minute, backlog: &mut Backlog| {
                if let Some((_, next)) = backlog.if_purged().filter(|_| minute == at) {
                    store(backlog, next);
                    assert!(backlog.if_purged().is_none());
                    assert!(!backlog.is_due(START.saturating_add(Duration::from_secs(419))));
                }
            }
        };
        assert_eq!(minutes(false, purge_at(7)), [0, 1, 6, 7, 8, 13, 43]);
        assert_eq!(minutes(false, purge_at(20)), [0, 1, 6, 20, 21, 26, 56]);
        assert_eq!(minutes(true, purge_at(7)), [0, 1, 2, 3, 4, 60]);
    }

    // req: PSH-06
    #[test]
    fn five_strangers_notify_at_once_and_a_flood_hourly() {
        assert_eq!(minutes(true, |_, _| ()), [0, 1, 2, 3, 4, 60]);
        assert_eq!(minutes(true, |_, backlog| backlog.cursor = backlog.last), [0, 1, 2, 3, 4, 60]);
    }

    // req: PSH-14
    #[test]
    fn retries_back_off_obey_the_service_and_end() {
        let (mut backlog, mut waits) = (empty(), Vec::new());
        let skipped = backlog.skipped(0);
        store(&mut backlog, skipped);
        while let Some(next) = backlog.stored.failed(Duration::ZERO, 0, START) {
            waits.push((next.held_until - START.0) / 1_000);
            store(&mut backlog, next);
        }
        assert_eq!(waits[..10], [10, 20, 40, 80, 160, 320, 640, 1_280, 2_560, 3_600]);
        assert_eq!(waits.iter().sum::<u64>() / 3_600, 23);
        assert_eq!(backlog.pushed(1, false, START).failures, 0);

        let after = |hours| START.saturating_add(Duration::from_hours(hours));
        for (asked, hours) in [(Duration::from_hours(5), 5), (Duration::MAX, 24)] {
            store(&mut backlog, skipped.failed(asked, 255, START).unwrap());
            let due = [0, hours, hours + 1].map(|hours| backlog.is_due(after(hours)));
            assert_eq!(due, [false, false, true]);
        }
    }
}
