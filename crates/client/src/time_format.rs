//! Human-readable time formatting.

use jiff::Timestamp;
use jiff::tz::TimeZone;

/// Formats date and time in the system's time zone, as `2026-03-01 16:05`.
pub fn day_and_time(unix_ms: u64) -> String {
    format_timestamp(unix_ms, "%Y-%m-%d %H:%M")
}

/// Formats the time in the system's time zone, as `16:05:09`.
pub fn time(unix_ms: u64) -> String {
    format_timestamp(unix_ms, "%H:%M:%S")
}

/// Formats send and arrival times, as `written 15:57, came 17:20`. Includes the dates if they
/// differ.
pub fn written_and_came(written: u64, came: u64) -> String {
    let day = |at| format_timestamp(at, "%Y-%m-%d");
    let format = if day(written) == day(came) { "%H:%M" } else { "%Y-%m-%d %H:%M" };
    format!(
        "sent {}, received {}",
        format_timestamp(written, format),
        format_timestamp(came, format)
    )
}

/// Formats a duration in words.
pub fn span(ms: u64) -> String {
    let seconds = ms / 1000;
    let (number, unit) = match seconds {
        0..120 => (seconds, "second"),
        120..7_200 => (seconds / 60, "minute"),
        7_200..172_800 => (seconds / 3_600, "hour"),
        _ => (seconds / 86_400, "day"),
    };
    format!("{number} {unit}{}", if number == 1 { "" } else { "s" })
}

fn format_timestamp(unix_ms: u64, format: &str) -> String {
    let at = i64::try_from(unix_ms).ok().and_then(|ms| Timestamp::from_millisecond(ms).ok());
    match at {
        Some(at) => at.to_zoned(TimeZone::system()).strftime(format).to_string(),
        None => "?".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_time_is_too_large() {
        assert_eq!(day_and_time(u64::MAX), "?");
        assert_eq!(day_and_time(1_700_000_000_000).len(), 16);
    }

    #[test]
    fn both_times_have_their_days_where_these_differ() {
        let written = 1_790_000_000_000;
        let day = written_and_came(written, written + 86_400_000);
        assert_eq!(day.len(), "sent 2026-09-21 14:13, received 2026-09-22 14:13".len(), "{day}");
        assert_eq!(written_and_came(written, written).len(), "sent 14:13, received 14:13".len());
        assert_eq!(written_and_came(u64::MAX, u64::MAX), "sent ?, received ?");
    }

    #[test]
    fn spans_are_in_the_largest_fitting_unit() {
        let spans = [0, 1_000, 119_000, 120_000, 7_200_000, 172_800_000].map(span);
        assert_eq!(
            spans,
            ["0 seconds", "1 second", "119 seconds", "2 minutes", "2 hours", "2 days"]
        );
    }
}
