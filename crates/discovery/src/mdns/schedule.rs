//! Timing and rate limits of mDNS on one socket (RFC 6762), as a sans-IO state machine.

use std::collections::VecDeque;
use std::time::Duration;

use tokio::time::Instant;
use tortalk_model::Backoff;

/// The interval between queries once a peer has answered, and the longest interval before that.
const QUERY_INTERVAL_MAX: Duration = Duration::from_secs(60);
/// The intervals between queries while no peer answers (RFC 6762, section 5.2).
// req: DSC-41
const QUERY_BACKOFF: Backoff = Backoff::new(Duration::from_secs(1), QUERY_INTERVAL_MAX);
/// The interval between queries on a network where beacons find the neighbours.
const QUERY_INTERVAL_WITH_BEACONS: Duration = Duration::from_secs(1800);
/// The shortest interval between two multicast answers (RFC 6762, section 6).
const MULTICAST_INTERVAL: Duration = Duration::from_secs(1);
/// The most unicast replies in any period of [`UNICAST_WINDOW`].
const UNICAST_REPLIES_MAX: usize = 10;
const UNICAST_WINDOW: Duration = Duration::from_secs(1);

/// A message to multicast.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Multicast {
    Query,
    Answer,
}

/// The send schedule of one socket.
#[derive(Debug)]
pub(super) struct Schedule {
    query_at: Instant,
    query_interval: Option<Duration>,
    /// The last query or answer, after which every neighbour was known.
    refreshed_at: Option<Instant>,
    answer_at: Option<Instant>,
    answered_at: Option<Instant>,
    /// The times of the unicast replies within the last [`UNICAST_WINDOW`].
    unicast_replies: VecDeque<Instant>,
}

impl Schedule {
    /// Starts with a query that is due at `now`.
    pub(super) const fn new(now: Instant) -> Self {
        Self {
            query_at: now,
            query_interval: None,
            refreshed_at: None,
            answer_at: None,
            answered_at: None,
            unicast_replies: VecDeque::new(),
        }
    }

    /// The time at which [`Self::poll`] next returns a message.
    pub(super) fn deadline(&self) -> Instant {
        self.answer_at.map_or(self.query_at, |answer_at| answer_at.min(self.query_at))
    }

    /// Returns a message that is due, and counts it as sent.
    pub(super) fn poll(&mut self, now: Instant) -> Option<Multicast> {
        if self.answer_at.take_if(|at| *at <= now).is_some() {
            self.answered_at = Some(now);
            return Some(Multicast::Answer);
        }
        if now < self.query_at {
            return None;
        }
        let interval = QUERY_BACKOFF.after(self.query_interval);
        (self.query_at, self.query_interval) = (now + interval, Some(interval));
        self.refreshed_at = Some(now);
        // A node answers its own query, so peers learn of it without having to ask.
        self.answer_from(now);
        Some(Multicast::Query)
    }

    /// Schedules a multicast answer for `earliest` or later, unless one is pending.
    pub(super) fn answer_from(&mut self, earliest: Instant) {
        // req: DSC-42
        let allowed = self.answered_at.map_or(earliest, |at| at + MULTICAST_INTERVAL);
        self.answer_at.get_or_insert_with(|| earliest.max(allowed));
    }

    /// Postpones the next query, because a peer has answered.
    pub(super) fn on_answer(&mut self, now: Instant) {
        (self.query_at, self.query_interval) = (now + QUERY_INTERVAL_MAX, Some(QUERY_INTERVAL_MAX));
        self.refreshed_at = Some(now);
    }

    /// Skips a query that is due, because beacons arrive on this network. Each query makes every
    /// neighbour answer.
    // req: THN-11
    pub(super) fn defer_to_beacons(&mut self, now: Instant) {
        let is_fresh = self.refreshed_at.is_some_and(|at| now < at + QUERY_INTERVAL_WITH_BEACONS);
        if is_fresh && self.query_at <= now {
            self.query_at = now + QUERY_INTERVAL_MAX;
        }
    }

    /// Counts a unicast reply against the rate limit. Returns false if it must be dropped.
    pub(super) fn admit_unicast(&mut self, now: Instant) -> bool {
        self.unicast_replies.retain(|at| now < *at + UNICAST_WINDOW);
        // req: DSC-45
        if self.unicast_replies.len() >= UNICAST_REPLIES_MAX {
            return false;
        }
        self.unicast_replies.push_back(now);
        true
    }

    /// True once an answer has been multicast, so that peers may have cached the records.
    pub(super) const fn has_answered(&self) -> bool {
        self.answered_at.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Runs a new schedule in steps of 1 ms, calling `input` before each step. Returns the times
    /// in milliseconds at which `kind` was sent.
    fn times_of(
        kind: Multicast,
        until_ms: u64,
        input: impl Fn(&mut Schedule, u64, Instant),
    ) -> Vec<u64> {
        let start = Instant::now();
        let (mut schedule, mut times) = (Schedule::new(start), Vec::new());
        for ms in 0..until_ms {
            let now = start + Duration::from_millis(ms);
            input(&mut schedule, ms, now);
            while schedule.deadline() <= now {
                let sent = schedule.poll(now).expect("a message is due at the deadline");
                times.extend((sent == kind).then_some(ms));
            }
            assert_eq!(schedule.poll(now), None);
        }
        times
    }

    // req: DSC-41
    #[test]
    fn query_intervals_start_at_one_second_and_double_up_to_a_minute() {
        let expected = [0, 1, 3, 7, 15, 31, 63, 123, 183].map(|seconds| seconds * 1000);
        assert_eq!(times_of(Multicast::Query, 200_000, |_, _, _| {}), expected);
        assert_eq!(times_of(Multicast::Answer, 200_000, |_, _, _| {}), expected);
    }

    #[test]
    fn an_answer_from_a_peer_postpones_the_next_query_by_a_minute() {
        let queries = times_of(Multicast::Query, 130_000, |schedule, ms, now| {
            if ms == 500 {
                schedule.on_answer(now);
            }
        });
        assert_eq!(queries, [0, 60_500, 120_500]);
    }

    // req: THN-11
    #[test]
    fn queries_are_half_an_hour_apart_while_beacons_are_heard() {
        let start = Instant::now();
        let (mut schedule, mut queries) = (Schedule::new(start), Vec::new());
        while let now = schedule.deadline()
            && let seconds @ ..2100 = (now - start).as_secs()
        {
            if seconds < 2000 {
                schedule.defer_to_beacons(now);
            }
            queries.extend((schedule.poll(now) == Some(Multicast::Query)).then_some(seconds));
        }
        assert_eq!(queries[..3], [0, 1801, 2043]);
    }

    // req: DSC-42
    #[test]
    fn a_flood_of_queries_gets_one_multicast_answer_per_second() {
        let answers = times_of(Multicast::Answer, 4_500, |schedule, _, now| {
            schedule.answer_from(now);
        });
        assert_eq!(answers, [0, 1_000, 2_000, 3_000, 4_000]);
    }

    // req: DSC-42
    #[test]
    fn a_query_that_comes_too_soon_is_answered_when_the_second_is_over() {
        let answers = times_of(Multicast::Answer, 6_500, |schedule, ms, now| {
            if ms == 3_200 || ms == 5_500 {
                schedule.answer_from(now);
            }
        });
        assert_eq!(answers, [0, 1_000, 3_000, 4_000, 5_500]);
    }

    // req: DSC-45
    #[test]
    fn a_flood_of_legacy_queries_gets_ten_unicast_replies_per_second() {
        let start = Instant::now();
        let mut schedule = Schedule::new(start);
        let admitted: Vec<u64> = (0..2_000)
            .filter(|ms| schedule.admit_unicast(start + Duration::from_millis(*ms)))
            .collect();
        assert_eq!(admitted, (0..10).chain(1_000..1_010).collect::<Vec<_>>());
    }
}
