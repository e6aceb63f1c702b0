//! The items of a conversation in display order: messages, then those that the node rejected, and
//! the dividers between them.

use tortalk_node::control::protocol::{ContentKind, TimelineItem};

use crate::i18n::time_format;
use crate::state::{Thread, Unsent};

/// A key for a bubble that stays stable while pages are loaded and evicted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum BubbleKey {
    /// A message, by its row.
    Row(u64),
    /// A rejected message, indexed from the oldest.
    Unsent(usize),
}

/// An item that is shown as a bubble.
#[derive(Debug, Clone, Copy)]
pub(super) enum ChatEntry<'a> {
    /// A message.
    Message(&'a TimelineItem),
    /// A message that the node rejected.
    Unsent(&'a Unsent),
}

impl<'a> ChatEntry<'a> {
    /// True if the user wrote it.
    pub(super) fn is_mine(&self) -> bool {
        match self {
            Self::Message(item) => item.is_mine(),
            Self::Unsent(_) => true,
        }
    }

    /// Returns the identity of an author other than the user.
    fn author(&self) -> Option<String> {
        self.item().filter(|item| !item.is_mine()).map(|item| item.view().author.identity.clone())
    }

    /// Returns the message, unless the node has rejected it.
    pub(super) const fn item(&self) -> Option<&'a TimelineItem> {
        match self {
            Self::Message(item) => Some(item),
            Self::Unsent(_) => None,
        }
    }

    /// True for a change of the timer, which is a centred line instead of a bubble.
    pub(super) fn is_timer_change(&self) -> bool {
        self.item()
            .is_some_and(|item| matches!(item.kind, ContentKind::Timer | ContentKind::Notice))
    }

    /// Returns the time of writing, plus the time of arrival for a late message.
    const fn times(&self) -> (u64, Option<u64>) {
        match self {
            Self::Message(item) if item.message.late => {
                (item.message.sent_at, Some(item.message.stored_at))
            }
            Self::Message(item) => (item.message.sent_at, None),
            Self::Unsent(unsent) => (unsent.at, None),
        }
    }

    /// Returns the text that can be copied.
    pub(super) fn text(&self) -> &'a str {
        match self {
            Self::Message(item) => item.message.text.as_deref().unwrap_or_default(),
            Self::Unsent(unsent) => &unsent.text,
        }
    }
}

/// The dividers and grouping above a bubble.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Dividers {
    /// True if it is the first message of its day.
    pub(super) day: bool,
    /// A timestamp in the day of its date divider.
    pub(super) at: u64,
    /// True if it was the first unread message when the conversation was opened.
    pub(super) new: bool,
    /// Number of missing messages before it.
    pub(super) missing: u64,
    /// True if it is grouped with the previous bubble.
    pub(super) joined: bool,
}

/// The loaded part of a conversation, as a list of bubbles.
pub(super) struct MessageList<'a> {
    thread: &'a Thread,
    unsent: Vec<&'a Unsent>,
    missing: Option<(usize, u64)>,
    /// For each bubble, a timestamp in its day.
    days: Vec<u64>,
}

impl<'a> MessageList<'a> {
    /// Builds the list from a thread, the rejected messages and the number of missing incoming
    /// ones. `whole` is true if the newest message is loaded.
    pub(super) fn new(
        thread: &'a Thread,
        unsent: impl Iterator<Item = &'a Unsent>,
        missing: u64,
        whole: bool,
    ) -> Self {
        // The missing messages are unknown, but they precede the newest incoming one.
        let newest = || thread.messages.iter().rposition(|item| !item.is_mine());
        let missing = (whole && missing > 0).then(newest).flatten().map(|at| (at, missing));
        let unsent = if whole { unsent.collect() } else { Vec::new() };
        let mut list = Self { thread, unsent, missing, days: Vec::new() };
        list.days = list.days();
        list
    }

    /// Returns each bubble's time of writing. An implausible timestamp does not start a new day.
    fn days(&self) -> Vec<u64> {
        let mut before = 0;
        let entries = (0..self.len()).filter_map(|index| self.get(index));
        let days = entries.map(|entry| {
            before = match entry.times() {
                (written, Some(came)) if written > came && before == 0 => came,
                (written, Some(came)) if written > came || written < before => before,
                (written, _) => written,
            };
            before
        });
        days.collect()
    }

    /// Returns the number of bubbles.
    pub(super) fn len(&self) -> usize {
        self.thread.messages.len() + self.unsent.len()
    }

    /// Returns the entry at an index.
    pub(super) fn get(&self, index: usize) -> Option<ChatEntry<'a>> {
        let messages = &self.thread.messages;
        match messages.get(index) {
            Some(item) => Some(ChatEntry::Message(item)),
            None => self.unsent.get(index - messages.len()).copied().map(ChatEntry::Unsent),
        }
    }

    /// Returns the key at an index.
    pub(super) fn key(&self, index: usize) -> BubbleKey {
        let messages = &self.thread.messages;
        messages.get(index).map_or_else(
            || BubbleKey::Unsent(index - messages.len()),
            |item| BubbleKey::Row(item.message.row),
        )
    }

    /// Returns the index of this key, or of the next one.
    pub(super) fn find(&self, key: BubbleKey) -> usize {
        let messages = &self.thread.messages;
        match key {
            BubbleKey::Row(row) => {
                let here = messages.iter().position(|item| item.message.row == row);
                let next = || messages.iter().position(|item| item.message.row > row);
                here.or_else(next).unwrap_or(messages.len())
            }
            BubbleKey::Unsent(at) => messages.len() + at,
        }
    }

    /// True if a bubble has this key.
    pub(super) fn has(&self, key: BubbleKey) -> bool {
        let index = self.find(key);
        index < self.len() && self.key(index) == key
    }

    /// Returns the dividers above a bubble.
    pub(super) fn above(&self, index: usize) -> Dividers {
        let Some(entry) = self.get(index) else { return Dividers::default() };
        let before = index.checked_sub(1).and_then(|before| self.get(before));
        let at = self.days[index];
        let day = index == 0 || !time_format::same_day(self.days[index - 1], at);
        let new = matches!(entry, ChatEntry::Message(item)
            if self.thread.first_unread == Some(item.message.row));
        let missing = self.missing.filter(|(at, _)| *at == index).map_or(0, |(_, count)| count);
        let joined = !day
            && !new
            && missing == 0
            && !entry.is_timer_change()
            && before.is_some_and(|before| {
                before.author() == entry.author() && !before.is_timer_change()
            });
        Dividers { day, at, new, missing, joined }
    }
}
