//! Descriptions of files and their transfers.

pub(super) mod advice;

use std::time::Duration;

use tortalk_node::control::protocol::{FileKind, FileLine, FileState, FileWait, TimelineItem};

use super::conversation::{HOUR, MINUTE, duration};
use crate::i18n::Translator;
use crate::tr;

/// Describes a message with a file in one line, as in the chat list and in notifications.
pub(crate) fn summary(words: &Translator, item: &TimelineItem) -> Option<String> {
    let title = title(words, item.file.as_ref()?);
    Some(with_caption(title, item.message.text.as_deref()))
}

/// Appends a caption, unless it is empty.
pub(super) fn with_caption(title: String, caption: Option<&str>) -> String {
    match caption.filter(|caption| !caption.is_empty()) {
        Some(caption) => format!("{title} · {caption}"),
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

/// Formats a size in binary units, in which the limits are round.
pub(super) fn size(words: &Translator, bytes: u64) -> String {
    let english = tortalk_client::strings::files::size(bytes);
    english.replace('.', &words.tr("files-decimal-separator")).replace(' ', "\u{a0}")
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
    let (file, is_incoming) = (item.file.as_ref()?, item.message.direction == "in");
    let id = match (file.state, is_incoming) {
        (FileState::Transferring, _) => return Some(speed(words, file, is_incoming)),
        (FileState::Complete, true) => return None,
        (FileState::Complete, false) if item.message.state.as_deref() == Some("saved") => {
            return None;
        }
        (FileState::Complete, false) => "files-received",
        (FileState::Available, _) => "files-available",
        (FileState::Waiting, _) => wait_id(file.waiting_for, is_incoming),
        (FileState::Paused, _) => "files-paused",
        (FileState::AtRelay, _) => "files-at-relay",
        (FileState::Declined, false) => "files-declined",
        (FileState::Declined, true) | (FileState::Cancelled, false) => "files-cancelled",
        (FileState::Cancelled, true) => "files-withdrawn",
        (FileState::Gone, true) => "files-gone-theirs",
        (FileState::Gone, false) => "files-gone",
        (FileState::Removed, true) if file.path.is_some() => "files-displaced",
        (FileState::Removed, _) => "files-removed",
        _ => "files-unknown",
    };
    let limit = size(words, file.limit.unwrap_or_default());
    Some(words.format(id, &[("name", name.into()), ("limit", (&limit).into())]))
}

const fn wait_id(reason: Option<FileWait>, is_incoming: bool) -> &'static str {
    match reason {
        Some(FileWait::Turn) => "files-wait-turn",
        Some(FileWait::Link) => "files-wait-link",
        Some(FileWait::Upload) => "files-wait-upload",
        Some(FileWait::Recipient) => "files-wait-recipient",
        Some(FileWait::PeerPaused) => "files-wait-peer-paused",
        Some(FileWait::PeerDiskFull) => "files-wait-peer-disk",
        Some(FileWait::OldVersion) => "files-wait-old-version",
        Some(FileWait::Contact) => "files-wait-contact",
        Some(FileWait::RelayLimit) => "files-wait-relay-limit",
        Some(FileWait::RelayFull) => "files-wait-relay-full",
        Some(FileWait::Relay) => "files-wait-relay",
        Some(FileWait::NotOffered) => "files-wait-not-offered",
        Some(FileWait::BadData) => "files-wait-bad-data",
        Some(FileWait::DiskFull) => "files-wait-disk-full",
        Some(FileWait::DiskError) if is_incoming => "files-wait-disk-write",
        Some(FileWait::DiskError) => "files-wait-disk-read",
        _ => "files-wait",
    }
}

fn speed(words: &Translator, file: &FileLine, is_incoming: bool) -> String {
    let Some(rate) = file.bytes_per_s.filter(|rate| *rate > 0) else {
        return words
            .tr(if is_incoming { "files-receiving" } else { "files-sending" })
            .into_owned();
    };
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
