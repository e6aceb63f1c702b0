//! Human-readable time formatting.

use jiff::Timestamp;
use jiff::tz::TimeZone;

use tortalk_wording::units::TIMER_UNITS;
pub use tortalk_wording::units::timer;

/// Formats date and time in the system's time zone, as `2026-03-01 16:05`.
pub fn day_and_time(unix_ms: u64) -> String {
    format_timestamp(unix_ms, "%Y-%m-%d %H:%M")
}

/// Formats the time in the system's time zone, as `16:05:09`.
pub fn time(unix_ms: u64) -> String {
    format_timestamp(unix_ms, "%H:%M:%S")
}

/// Formats date and time in the system's time zone, as `2026-03-01 16.05.09`.
pub(crate) fn for_file_name(unix_ms: u64) -> String {
    format_timestamp(unix_ms, "%Y-%m-%d %H.%M.%S")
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

/// Parses a timer as people type it: `30s`, `5 min`, `1h30m`, `2 weeks` or `off`. Returns seconds,
/// saturated at the maximum, and 0 for off. A number other than 0 needs a unit.
pub fn parse_timer(text: &str) -> Option<u32> {
    let text = text.trim().to_lowercase();
    if ["off", "0", "none", "never"].contains(&text.as_str()) {
        return Some(0);
    }
    let (mut rest, mut seconds) = (text.as_str(), None);
    while !rest.is_empty() {
        let (number, after) = rest.split_at(rest.find(|c: char| !c.is_ascii_digit())?);
        let after = after.trim_start();
        let (word, after) =
            after.split_at(after.find(|c: char| !c.is_alphabetic()).unwrap_or(after.len()));
        let is_meant = |unit: &str| {
            let singular = word.strip_suffix('s').filter(|rest| rest.len() > 1).unwrap_or(word);
            let short = [("sec", "second"), ("min", "minute"), ("hr", "hour"), ("wk", "week")];
            singular == unit || word == &unit[..1] || short.contains(&(singular, unit))
        };
        let (_, length) = TIMER_UNITS.into_iter().find(|(unit, _)| is_meant(unit))?;
        let count = u32::try_from(number.parse::<u64>().ok()?).unwrap_or(u32::MAX);
        seconds = Some(count.saturating_mul(length).saturating_add(seconds.unwrap_or(0)));
        rest = after.trim_start_matches([' ', ',']);
    }
    seconds
}

/// Formats date, time and the system's offset from UTC, as `2026-03-01 16:05 +01:00`.
pub(crate) fn with_offset(unix_ms: u64) -> String {
    format_timestamp(unix_ms, "%Y-%m-%d %H:%M %:z")
}

fn format_timestamp(unix_ms: u64, format: &str) -> String {
    let at = i64::try_from(unix_ms).ok().and_then(|ms| Timestamp::from_millisecond(ms).ok());
    match at {
        Some(at) => at.to_zoned_datetime(TimeZone::system()).strftime(format).to_string(),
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
    fn timers_are_read_as_people_type_them() {
        for (text, seconds) in [
            ("30s", 30),
            ("5m", 300),
            (" 5 Min ", 300),
            ("5 mins", 300),
            ("1h30m", 5_400),
            ("2 hrs, 1 second", 7_201),
            ("1d", 86_400),
            ("4 weeks", 2_419_200),
            ("OFF", 0),
            ("99999999999w", u32::MAX),
        ] {
            assert_eq!(parse_timer(text), Some(seconds), "{text}");
            assert_eq!(parse_timer(&timer(seconds)), Some(seconds), "{text}");
        }
        for text in ["", "30", "h", "-5m", "1.5h", "500ms", "1 month", "5m 3", "５m", "5é"] {
            assert_eq!(parse_timer(text), None, "{text}");
        }
        assert_eq!(timer(5_400), "1 hour 30 minutes");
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
