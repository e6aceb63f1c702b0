//! Durations and sizes.

use super::Translator;

pub(crate) const MINUTE: u32 = 60;
pub(crate) const HOUR: u32 = 60 * MINUTE;
pub(crate) const DAY: u32 = 24 * HOUR;
pub(crate) const WEEK: u32 = 7 * DAY;

/// Formats a timer exactly, as in "1 hour 30 minutes". Other clients can set any number of seconds.
pub(crate) fn duration(words: &Translator, seconds: u32) -> String {
    const UNITS: [(u32, &str); 5] = [
        (WEEK, "chat-weeks"),
        (DAY, "chat-days"),
        (HOUR, "chat-hours"),
        (MINUTE, "chat-minutes"),
        (1, "chat-seconds"),
    ];
    let mut rest = seconds;
    let parts = UNITS.into_iter().filter_map(|(unit, id)| {
        let count = u64::from(rest / unit);
        rest %= unit;
        (count > 0).then(|| words.format(id, &[("count", count.into())]))
    });
    parts.collect::<Vec<_>>().join(" ")
}

/// Formats a size in binary units, in which the limits are round.
pub(crate) fn size(words: &Translator, bytes: u64) -> String {
    let english = tortalk_client::strings::files::size(bytes);
    english.replace('.', &words.tr("files-decimal-separator")).replace(' ', "\u{a0}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_timer_is_described_exactly() {
        let words = Translator::for_language("en");
        for (seconds, expected) in [
            (30, "30 seconds"),
            (HOUR, "1 hour"),
            (90 * MINUTE, "1 hour 30 minutes"),
            (4 * WEEK, "4 weeks"),
            (WEEK + 2 * DAY + 1, "1 week 2 days 1 second"),
        ] {
            assert_eq!(duration(&words, seconds).replace(['\u{2068}', '\u{2069}'], ""), expected);
        }
    }
}
