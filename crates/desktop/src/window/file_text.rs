//! Descriptions of files and their transfers.

pub(super) mod advice;

use std::time::Duration;

use tortalk_node::control::protocol::{FileKind, FileLine, FileState, TimelineItem};

use super::preview::with_cards;
use crate::i18n::Translator;
pub(super) use crate::i18n::units::size;
use crate::i18n::units::{HOUR, MINUTE, duration};
use crate::tr;

/// Describes a message with a file in one line, as in the chat list and in notifications.
pub(crate) fn summary(words: &Translator, item: &TimelineItem) -> Option<String> {
    let title = title(words, item.file.as_ref()?);
    Some(match with_cards(words, item) {
        Some(caption) => format!("{title} · {caption}"),
        None => with_caption(title, item.message.text.as_deref()),
    })
}

/// Describes a message whose text alone would not: one with a file or a card.
pub(super) fn description(words: &Translator, item: &TimelineItem) -> Option<String> {
    summary(words, item).or_else(|| with_cards(words, item))
}

/// Returns the accessible name of the picture at an index in an album of a size.
pub(super) fn tile(
    words: &Translator,
    item: &TimelineItem,
    (index, count): (usize, usize),
) -> String {
    let title = item.file.as_ref().map(|file| title(words, file)).unwrap_or_default();
    tr!(words, "files-tile", file = &title, number = index + 1, count = count)
}

/// Returns a message's text without the markers of styles, for a line that shows no styles.
pub(crate) fn plain(text: &str) -> String {
    tortalk_markup::Styled::parse(text).text
}

/// Appends a caption, unless it is empty.
pub(super) fn with_caption(title: String, caption: Option<&str>) -> String {
    match caption.filter(|caption| !caption.is_empty()) {
        Some(caption) => format!("{title} · {}", plain(caption)),
        None => title,
    }
}

/// Returns a file's name, or its kind if its name is generated.
pub(super) fn title(words: &Translator, file: &FileLine) -> String {
    match file.kind {
        FileKind::Picture => words.tr("files-picture").into_owned(),
        FileKind::Animation => words.tr("files-animation").into_owned(),
        FileKind::Voice => words.tr("files-voice").into_owned(),
        _ => file.name.clone(),
    }
}

/// Formats a position in a voice message, as in "1:05".
pub(super) fn clock(time: Duration) -> String {
    format!("{}:{:02}", time.as_secs() / 60, time.as_secs() % 60)
}

/// Returns the size, with the transferred part while that matters.
pub(super) fn amount(words: &Translator, file: &FileLine) -> String {
    let total = size(words, file.size);
    match progress(file) {
        Some(_) => tr!(words, "files-progress", done = &size(words, file.done), total = &total),
        None => total,
    }
}

/// Returns the transferred share of a transfer that has begun and not ended.
pub(super) fn progress(file: &FileLine) -> Option<f32> {
    let is_held = matches!(file.state, FileState::Waiting | FileState::Paused) && file.done > 0;
    (is_held || file.state == FileState::Transferring)
        .then(|| (file.done as f64 / file.size.max(1) as f64) as f32)
}

/// Describes the state of a transfer, unless there is nothing to say. `name` is the other party.
pub(super) fn status(words: &Translator, item: &TimelineItem, name: &str) -> Option<String> {
    let (file, text) = (item.file.as_ref()?, item.view().transfer.clone()?);
    let rate = file.bytes_per_s.filter(|rate| *rate > 0 && file.state == FileState::Transferring);
    Some(rate.map_or_else(|| words.text(&text.with("name", name)), |rate| speed(words, file, rate)))
}

fn speed(words: &Translator, file: &FileLine, rate: u64) -> String {
    let seconds = file.size.saturating_sub(file.done).div_ceil(rate);
    // An estimate is only as exact as its largest unit or two.
    let seconds = u32::try_from(seconds).unwrap_or(u32::MAX).clamp(1, 999 * HOUR);
    let unit = match seconds {
        ..MINUTE => 1,
        MINUTE..HOUR => MINUTE,
        _ if seconds < 10 * HOUR => 10 * MINUTE,
        _ => HOUR,
    };
    let time = duration(words, (seconds + unit / 2) / unit * unit);
    tr!(words, "files-speed", speed = &size(words, rate), time = &time)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_have_three_digits_and_the_local_separator() {
        let (english, german) = (Translator::for_language("en"), Translator::for_language("de"));
        for (bytes, expected) in [
            (0, "0 B"),
            (100, "100 B"),
            (1024, "1 KiB"),
            (1536, "1.5 KiB"),
            (1024 * 1024 - 1, "1023 KiB"),
            (3_000_000, "2.8 MiB"),
            (512 << 20, "512 MiB"),
            (64 << 30, "64 GiB"),
        ] {
            assert_eq!(size(&english, bytes).replace('\u{a0}', " "), expected);
        }
        assert_eq!(size(&german, 1536), "1,5\u{a0}KiB");
    }
}
