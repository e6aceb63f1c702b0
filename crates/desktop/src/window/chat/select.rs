//! Text selection across messages, and its clipboard form.

use std::ops::Range;

use unicode_segmentation::UnicodeSegmentation as _;

use super::list::{BubbleKey, ChatEntry, MessageList};

/// A caret position within a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Point {
    /// The message.
    pub(super) key: BubbleKey,
    /// The character index.
    pub(super) at: usize,
}

/// A text selection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Selection {
    /// The anchor, which stays fixed.
    pub(super) from: Point,
    /// The moving end.
    pub(super) to: Point,
}

impl Selection {
    /// Creates an empty selection at a point.
    pub(super) const fn at(point: Point) -> Self {
        Self { from: point, to: point }
    }

    /// Selects a character range of one message.
    pub(super) const fn of(key: BubbleKey, range: &Range<usize>) -> Self {
        Self { from: Point { key, at: range.start }, to: Point { key, at: range.end } }
    }

    /// Selects all loaded messages.
    pub(super) fn all(list: &MessageList<'_>) -> Option<Self> {
        let last = list.len().checked_sub(1)?;
        let from = Point { key: list.key(0), at: 0 };
        Some(Self { from, to: Point { key: list.key(last), at: usize::MAX } })
    }

    /// True if nothing is selected.
    pub(super) fn is_empty(&self) -> bool {
        self.from == self.to
    }

    /// Returns both ends in order, as message index and character index.
    fn ends(&self, list: &MessageList<'_>) -> [(usize, usize); 2] {
        let mut ends = [self.from, self.to].map(|point| (list.find(point.key), point.at));
        ends.sort_unstable();
        ends
    }

    /// Returns the selected range of the message at `index`, which has `chars` characters.
    pub(super) fn range(&self, list: &MessageList<'_>, index: usize, chars: usize) -> Range<usize> {
        let [first, last] = self.ends(list);
        if index < first.0 || index > last.0 {
            return 0..0;
        }
        let from = if index == first.0 { first.1.min(chars) } else { 0 };
        let to = if index == last.0 { last.1.min(chars) } else { chars };
        from..to
    }

    /// Returns the clipboard text: plain for one message, and with author and time for several.
    /// `format_prefix` formats that prefix.
    pub(super) fn text(
        &self,
        list: &MessageList<'_>,
        format_prefix: impl Fn(&ChatEntry<'_>) -> String,
    ) -> String {
        let [first, last] = self.ends(list);
        let mut parts = Vec::new();
        for index in first.0..=last.0 {
            let Some((entry, content)) = list.get(index).zip(list.content(index)) else { break };
            let text = &content.styled.text;
            let range = self.range(list, index, text.chars().count());
            // The cards are below the text, so a selection that goes past it includes their links.
            let passes = index < last.0 || last.1 == usize::MAX;
            let links = content.cards.iter().filter(|_| passes).map(|(_, link)| *link);
            let all = [part(text, &range)].into_iter().filter(|text| !text.is_empty()).chain(links);
            let text = Vec::from_iter(all).join(" ");
            parts.extend((!text.is_empty()).then_some((entry, text)));
        }
        match &parts[..] {
            [] => String::new(),
            [(_, text)] => text.clone(),
            _ => {
                let lines =
                    parts.iter().map(|(entry, text)| format!("{}: {text}", format_prefix(entry)));
                lines.collect::<Vec<_>>().join("\n")
            }
        }
    }
}

/// Slices a text by character range.
fn part<'a>(text: &'a str, range: &Range<usize>) -> &'a str {
    let byte = |at| text.char_indices().nth(at).map_or(text.len(), |(byte, _)| byte);
    &text[byte(range.start)..byte(range.end)]
}

/// Returns the character range of the word around a character.
pub(super) fn word(text: &str, at: usize) -> Range<usize> {
    let mut start = 0;
    for word in text.split_word_bounds() {
        let end = start + word.chars().count();
        if at < end {
            return start..end;
        }
        start = end;
    }
    start..start
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::Thread;
    use crate::window::chat::tests::message_line;

    fn thread() -> Thread {
        let mut thread = Thread::default();
        // The first message arrived last.
        let messages = [(9, "in", "Grüße"), (2, "out", "two"), (5, "in", "five")];
        thread.messages.extend(messages.map(|(row, direction, text)| {
            let mut message = message_line(direction, text, 0);
            message.row = row;
            message.into()
        }));
        thread
    }

    fn copied(from: (u64, usize), to: (u64, usize)) -> String {
        let point = |(row, at)| Point { key: BubbleKey::Row(row), at };
        let selection = Selection { from: point(from), to: point(to) };
        let thread = thread();
        let list = MessageList::new(&thread, std::iter::empty(), 0, true);
        selection.text(&list, |entry| if entry.is_mine() { "You" } else { "Bob" }.to_owned())
    }

    #[test]
    fn one_message_is_copied_bare_and_several_with_names() {
        assert_eq!(copied((9, 2), (9, 4)), "üß");
        assert_eq!(copied((9, 4), (9, 2)), "üß", "backwards too");
        assert_eq!(copied((9, 3), (2, 2)), "Bob: ße\nYou: tw");
        assert_eq!(copied((5, 1), (9, 5)), "You: two\nBob: f", "an empty end is no message");
        assert_eq!(copied((2, 1), (2, 1)), "");
    }

    #[test]
    fn select_all_covers_every_loaded_message() {
        let thread = thread();
        let list = MessageList::new(&thread, std::iter::empty(), 0, true);
        let all = Selection::all(&list).expect("there are messages");
        assert_eq!([0, 1, 2].map(|index| all.range(&list, index, 3).len()), [3, 3, 3]);
    }

    #[test]
    fn a_word_ends_where_its_letters_end() {
        assert_eq!(word("Say Grüße, now", 6), 4..9);
        assert_eq!(word("Say", 9), 3..3);
    }
}
