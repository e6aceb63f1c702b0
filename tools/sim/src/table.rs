//! Table formatting for the metrics of measured scenarios.

use core::fmt::Write as _;

use tortalk_sim::time::{DAY, HOUR, MINUTE, SECOND};
use tortalk_sim::{Metrics, StallTimes};

/// Returns the header for [`stall_row`].
pub(crate) fn stall_header() -> String {
    let mut line = format!("{:<12}{:>8}{:>8}", "story", "texts", "late");
    for way in ["any path", "a link"] {
        for name in ["p50", "p99", "longest"] {
            let _fits = write!(line, "{:>18}", format!("{way} {name}"));
        }
    }
    line
}

/// Returns the row of stall statistics for a scenario, given one [`StallTimes`] per message.
pub(crate) fn stall_row(name: &str, waited: &[StallTimes]) -> String {
    let late = waited.iter().filter(|waited| !waited.is_in_time()).count();
    let mut line = format!("{name:<12}{:>8}{late:>8}", waited.len());
    for by in [|waited: &StallTimes| waited.by_any, |waited: &StallTimes| waited.by_link] {
        let mut times: Vec<u64> = waited.iter().filter_map(by).collect();
        times.sort_unstable();
        for percent in [50, 99, 100] {
            let at = (times.len() * percent / 100).min(times.len().saturating_sub(1));
            let time = times.get(at).map_or_else(|| "-".to_owned(), |ms| duration(*ms));
            let _fits = write!(line, "{time:>18}");
        }
    }
    line
}

/// Legend for the columns of [`stall_row`].
pub(crate) const STALL_LEGEND: &str = "\
The longest stall of each message while it could have made progress: over any path,
and with a link to its recipient. late: longer than 10 s, or 2 s with a link.";

/// Returns the header row.
pub(crate) fn header() -> String {
    let (first, rest) = ("scenario", ["people", "written", "arrived", "p50", "p95", "p99"]);
    let mut line = format!("{first:<24}");
    for name in rest {
        let _fits = write!(line, "{name:>9}");
    }
    for name in ["holders", "copies", "bytes", "all bytes"] {
        let _fits = write!(line, "{name:>10}");
    }
    line
}

/// Legend for the columns.
pub(crate) const LEGEND: &str = "\
arrived: percentage of messages sent. p50 to p99: latency from sending to the recipient's disk.
Per arrived message: holders: devices other than the sender's that stored an envelope with it;
copies: transfers of such an envelope over a link or to a relay; bytes: the size of those copies;
all bytes: all link and relay traffic (receipts, offers, cards, Hello frames).";

/// Returns the row for one scenario.
pub(crate) fn row(name: &str, people: usize, figures: &Metrics) -> String {
    let Metrics { written, delivered, holders, copies, message_bytes, bytes, .. } = figures;
    let ratio = 100.0 * part(*delivered as u64, *written as u64);
    let each = |total: u64| part(total, *delivered as u64);
    let mut line = format!("{name:<24}{people:>9}{written:>9}{ratio:>8.1}%");
    for percent in [50, 95, 99] {
        let latency = figures.percentile_ms(percent).map_or_else(|| "-".to_owned(), duration);
        let _fits = write!(line, "{latency:>9}");
    }
    let _fits = write!(line, "{:>10.2}{:>10.2}", each(*holders), each(*copies));
    let _fits = write!(line, "{:>10.0}{:>10.0}", each(*message_bytes), each(*bytes));
    line
}

fn part(of: u64, whole: u64) -> f64 {
    of as f64 / whole.max(1) as f64
}

/// Formats a duration in the most readable unit.
fn duration(ms: u64) -> String {
    let in_unit = |unit: u64| ms as f64 / unit as f64;
    match ms {
        0..SECOND => format!("{ms} ms"),
        SECOND..MINUTE => format!("{:.1} s", in_unit(SECOND)),
        MINUTE..HOUR => format!("{:.1} min", in_unit(MINUTE)),
        HOUR..DAY => format!("{:.1} h", in_unit(HOUR)),
        _ => format!("{:.1} d", in_unit(DAY)),
    }
}
