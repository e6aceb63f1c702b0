//! Sizes the window of requested pieces to the path.
//!
//! The window is twice the bandwidth-delay product, plus an allowance for scheduling. While it
//! limits the rate, it therefore doubles with each round trip. Once the path does, it stays, and a
//! text waits behind no more than this.
//!
//! On a slow, short path even the smallest window is far more than that. The next piece is then
//! requested only when the previous one is nearly complete.

use core::time::Duration;
use std::collections::VecDeque;

use tortalk_model::limits::RECORD_PLAINTEXT_BYTES_SENT;
use tortalk_model::limits::files::{OUTSTANDING_PIECES_MAX, PIECE_BYTES};

/// With one piece, the path would be idle for a round trip after each.
const WINDOW_MIN: u32 = 2;
const SCHEDULING_ALLOWANCE: Duration = Duration::from_millis(20);

/// A request takes this share of the window, because pieces cost less when handled together.
const REQUESTS_PER_WINDOW: u32 = 8;

/// The unanswered requests of one link, each with a value of the driver. Times count from any fixed
/// moment, and should be finer than a millisecond.
pub struct Window<T> {
    /// Each with its time and its missing pieces. The link checks that answers come in this order.
    unanswered: VecDeque<(Duration, u32, T)>,
    /// The bytes that have arrived of the next piece.
    partial_bytes: usize,
    estimator: WindowEstimator,
}

impl<T> Default for Window<T> {
    fn default() -> Self {
        Self::with_minimum(WINDOW_MIN)
    }
}

impl<T> Window<T> {
    /// Creates a window that never has fewer pieces, for a host that pauses between requests.
    pub fn with_minimum(pieces: u32) -> Self {
        let estimator = WindowEstimator::new(pieces.clamp(WINDOW_MIN, OUTSTANDING_PIECES_MAX));
        Self { unanswered: VecDeque::new(), partial_bytes: 0, estimator }
    }

    /// Returns the size of the next request, or 0 if none is due. `unwritten` pieces have arrived
    /// but still count, so that a slow disk delays requests.
    pub fn room(&self, unwritten: u32) -> u32 {
        let missing: u32 = self.unanswered.iter().map(|(_, missing, _)| missing).sum();
        let under_way = (missing as usize * PIECE_BYTES).saturating_sub(self.partial_bytes);
        let is_due = self.estimator.lead_bytes().is_none_or(|lead| under_way <= lead);
        let size = (self.estimator.window / REQUESTS_PER_WINDOW).max(1);
        if is_due && missing + unwritten + size <= self.estimator.window { size } else { 0 }
    }

    /// Records a request for `count` pieces.
    pub fn on_request(&mut self, now: Duration, count: u32, value: T) {
        if self.unanswered.is_empty() {
            self.estimator.resume(now);
        }
        self.unanswered.push_back((now, count, value));
    }

    /// Returns the value of the request that is answered next.
    pub fn front(&mut self) -> Option<&mut T> {
        self.unanswered.front_mut().map(|(.., value)| value)
    }

    /// Records a piece, and returns the value of the request that it completes.
    pub fn on_piece(&mut self, now: Duration) -> Option<T> {
        let (at, missing, _) = self.unanswered.front_mut()?;
        self.estimator.on_piece(*at, now);
        *missing = missing.saturating_sub(1);
        if *missing == 0 { self.on_stop() } else { None }
    }

    /// Records how much of the next piece has arrived.
    pub fn on_partial_piece(&mut self, now: Duration, bytes: usize) {
        self.partial_bytes = bytes;
        if let Some((at, ..)) = self.unanswered.front().filter(|_| bytes > 0) {
            self.estimator.on_partial_piece(*at, now);
        }
    }

    /// Ends the oldest request, and returns its value.
    pub fn on_stop(&mut self) -> Option<T> {
        self.unanswered.pop_front().map(|(.., value)| value)
    }
}

/// Estimates the rate and the minimum round-trip time from arrivals.
struct WindowEstimator {
    min_round_trip: Duration,
    /// The shortest time from a request to the first record of its answer.
    min_first_record: Duration,
    /// The rate of the last sample, in bytes per second.
    rate: Option<f64>,
    /// The start of the current sample, and the pieces that have arrived since.
    sample: (Duration, u32),
    min: u32,
    window: u32,
}

impl WindowEstimator {
    const fn new(min: u32) -> Self {
        Self {
            min_round_trip: Duration::MAX,
            min_first_record: Duration::MAX,
            rate: None,
            sample: (Duration::ZERO, 0),
            min,
            window: min,
        }
    }

    /// Records that a part of a piece has arrived, which was requested at this time.
    fn on_partial_piece(&mut self, requested_at: Duration, now: Duration) {
        self.min_first_record = self.min_first_record.min(now.saturating_sub(requested_at));
    }

    /// Returns how many bytes may still be under way when the next piece is requested, or `None` if
    /// the window alone decides. That is twice the bandwidth-delay product, and a record and a half
    /// because progress is seen record by record.
    fn lead_bytes(&self) -> Option<usize> {
        let rate = self.rate.filter(|_| self.window == WINDOW_MIN)?;
        let record = RECORD_PLAINTEXT_BYTES_SENT as f64;
        let round_trip = self.min_first_record.min(self.min_round_trip).as_secs_f64();
        // The measured round trip includes the transmission of one record.
        let in_flight = (rate * round_trip - record).max(0.0);
        Some((2.0 * in_flight + 1.5 * record) as usize)
    }

    /// Starts a new sample, because nothing was outstanding until now.
    const fn resume(&mut self, now: Duration) {
        self.sample = (now, 0);
    }

    /// Records a piece that was requested at this time, and returns the window in pieces.
    fn on_piece(&mut self, requested_at: Duration, now: Duration) -> u32 {
        self.min_round_trip = self.min_round_trip.min(now.saturating_sub(requested_at));
        self.sample.1 += 1;
        let (elapsed, pieces) = (now.saturating_sub(self.sample.0), self.sample.1);
        // A whole window spans a round trip, so bursts do not distort the sample.
        if pieces >= self.window && !elapsed.is_zero() {
            self.rate = Some(f64::from(pieces) * PIECE_BYTES as f64 / elapsed.as_secs_f64());
            let horizon = 2 * self.min_round_trip + SCHEDULING_ALLOWANCE;
            let wanted = (f64::from(pieces) * horizon.div_duration_f64(elapsed)) as u32;
            // The round trip includes the transmission of a piece, which needs no doubling.
            let wanted = wanted.saturating_sub(1);
            // The limit on growth keeps a burst from a shaper's bucket from opening it wide.
            let limit = OUTSTANDING_PIECES_MAX.min(2 * self.window);
            (self.window, self.sample) = (wanted.clamp(self.min, limit), (now, 0));
        }
        self.window
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the final window and the share of the path that it uses.
    fn run(mbit: f64, round_trip_ms: u64) -> (u32, f64) {
        let per_piece = Duration::from_secs_f64(65_536.0 * 8.0 / (mbit * 1e6));
        let (start, round_trip) = (Duration::ZERO, Duration::from_millis(round_trip_ms));
        let (mut estimator, mut now, mut window) =
            (WindowEstimator::new(WINDOW_MIN), start, WINDOW_MIN);
        let mut outstanding = VecDeque::new();
        for _ in 0..10_000 {
            outstanding.resize(outstanding.len().max(window as usize), now);
            let requested_at = outstanding.pop_front().expect("the window is not empty");
            now = now.max(requested_at + round_trip) + per_piece;
            window = estimator.on_piece(requested_at, now);
        }
        (window, (10_000 * per_piece).div_duration_f64(now - start))
    }

    #[test]
    fn the_window_fills_the_path_and_no_more() {
        for (mbit, round_trip_ms, windows) in [
            (1.0, 1, 2..=2),
            (20.0, 1, 2..=2),
            (30.0, 1, 2..=2),
            (100.0, 100, 20..=45),
            (1000.0, 1, 20..=50),
        ] {
            let (window, usage) = run(mbit, round_trip_ms);
            assert!(windows.contains(&window) && usage > 0.95, "{mbit}: {window}, {usage}");
        }
    }

    #[test]
    fn on_a_slow_path_the_next_request_leads_by_twice_the_delay() {
        let lead_in_records = |round_trip_ms| {
            // A record takes 10 ms.
            let (start, ms) = (Duration::ZERO, Duration::from_millis);
            let mut estimator = WindowEstimator::new(WINDOW_MIN);
            assert_eq!(estimator.lead_bytes(), None);
            let begin = start + ms(round_trip_ms);
            estimator.resume(begin);
            estimator.on_partial_piece(start, begin + ms(10));
            estimator.on_piece(start, begin + ms(40));
            estimator.on_piece(start, begin + ms(80));
            estimator.lead_bytes().map(|bytes| bytes / RECORD_PLAINTEXT_BYTES_SENT)
        };
        assert_eq!([0, 10, 100].map(lead_in_records), [Some(1), Some(3), None]);
    }

    #[test]
    fn the_window_stays_within_the_protocol_limit() {
        assert_eq!(run(10_000.0, 200).0, OUTSTANDING_PIECES_MAX);
    }
}
