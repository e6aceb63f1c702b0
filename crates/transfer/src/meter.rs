//! Measures a transfer's speed for display.

use std::time::Duration;

use tokio::time::Instant;
use tortalk_api::protocol::FileRoute;
use tortalk_engine::files::Progress;
use tortalk_model::limits::files::PIECE_BYTES;

/// The minimum interval between two progress reports.
const REPORT_INTERVAL: Duration = Duration::from_millis(250);
/// The time constant of the speed's moving average.
const SMOOTHING: Duration = Duration::from_secs(3);

/// Turns a count of pieces into rate-limited progress reports.
pub(crate) struct Meter {
    route: FileRoute,
    at: Instant,
    pieces: u32,
    /// Exponentially weighted sums of bytes and seconds.
    sums: (f64, f64),
}

impl Meter {
    /// Starts at this count, and returns the first report.
    pub(crate) fn start(route: FileRoute, pieces: u32) -> (Self, Progress) {
        let meter = Self { route, at: Instant::now(), pieces, sums: (0.0, 0.0) };
        (meter, Progress::Moving { route, pieces, bytes_per_s: 0 })
    }

    /// Returns a report if one is due.
    pub(crate) fn update(&mut self, pieces: u32) -> Option<Progress> {
        let elapsed = self.at.elapsed();
        if elapsed < REPORT_INTERVAL {
            return None;
        }
        let bytes = f64::from(pieces.saturating_sub(self.pieces)) * PIECE_BYTES as f64;
        let decay = (-elapsed.div_duration_f64(SMOOTHING)).exp();
        self.sums = (self.sums.0 * decay + bytes, self.sums.1 * decay + elapsed.as_secs_f64());
        (self.at, self.pieces) = (self.at + elapsed, pieces);
        let bytes_per_s = (self.sums.0 / self.sums.1) as u64;
        Some(Progress::Moving { route: self.route, pieces, bytes_per_s })
    }
}
