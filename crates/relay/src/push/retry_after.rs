//! The `Retry-After` header of an HTTP response (RFC 9110, section 10.2.3).

use std::time::Duration;

use hyper::HeaderMap;
use jiff::civil::DateTime;
use jiff::tz::Offset;
use tortalk_model::UnixMillis;

/// The preferred form of a date, and the two obsolete ones that a recipient must accept.
const DATE_FORMATS: [&str; 3] =
    ["%a, %d %b %Y %H:%M:%S GMT", "%A, %d-%b-%y %H:%M:%S GMT", "%a %b %e %H:%M:%S %Y"];

/// Returns the time that the server asks to wait. A date counts from the response's own `Date`, if
/// it has one, so that this host's clock does not matter.
pub(crate) fn retry_after(headers: &HeaderMap, now: UnixMillis) -> Option<Duration> {
    let header = |name| Some(headers.get(name)?.to_str().ok()?.trim());
    let value = header("retry-after").filter(|value| !value.is_empty())?;
    if value.bytes().all(|byte| byte.is_ascii_digit()) {
        return Some(Duration::from_secs(value.parse().unwrap_or(u64::MAX)));
    }
    let now = header("date").and_then(parse_date).unwrap_or(now.0 / 1_000);
    Some(Duration::from_secs(parse_date(value)?.saturating_sub(now)))
}

/// Returns the seconds since 1970.
fn parse_date(text: &str) -> Option<u64> {
    let date = DATE_FORMATS.iter().find_map(|format| DateTime::strptime(format, text).ok())?;
    Offset::UTC.to_timestamp(date).ok()?.as_second().try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: PSH-14
    #[test]
    fn seconds_and_all_three_date_formats_are_read() {
        let wait = |value: &str, date: Option<&str>| {
            let mut headers = HeaderMap::new();
            headers.insert("retry-after", value.parse().unwrap());
            date.map(|date| headers.insert("date", date.parse().unwrap()));
            // Sun, 06 Nov 1994 08:48:37 GMT
            retry_after(&headers, UnixMillis(784_111_717_000)).map(|wait| wait.as_secs())
        };
        for value in [
            "60",
            "Sun, 06 Nov 1994 08:49:37 GMT",
            "Sunday, 06-Nov-94 08:49:37 GMT",
            "Sun Nov  6 08:49:37 1994",
        ] {
            assert_eq!(wait(value, None), Some(60), "{value}");
        }
        let date = Some("Sun, 06 Nov 1994 08:40:00 GMT");
        assert_eq!(wait("Sun, 06 Nov 1994 08:40:07 GMT", date), Some(7));
        assert_eq!(wait("Sun, 06 Nov 1994 08:39:00 GMT", date), Some(0));
        assert_eq!(wait(&"9".repeat(30), None), Some(u64::MAX));
        assert_eq!(["", "-1", "1.5", "soon"].map(|value| wait(value, None)), [None; 4]);
    }
}
