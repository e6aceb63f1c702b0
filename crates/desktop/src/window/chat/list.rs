//! The items of a conversation in display order: messages, then those that the node rejected, and
//! the dividers between them.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use tortalk_node::control::protocol::{ContentKind, LineView, Text, TimelineItem};

use super::content::Content;
use crate::i18n::time_format;
use crate::state::{Thread, Unsent};

/// A longer album continues in another bubble, so that one fits the window.
const TILES_MAX: usize = 24;
/// A pause after which a member's next message starts a new run, with their name.
const RUN_PAUSE_MS: u64 = 5 * 60_000;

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

    /// Returns the time to show.
    pub(super) fn time(&self) -> u64 {
        match self {
            Self::Message(item) => item.time(),
            Self::Unsent(unsent) => unsent.at,
        }
    }

    /// Returns the text that can be copied.
    pub(super) fn text(&self) -> &'a str {
        match self {
            Self::Message(item) => item.message.text.as_deref().unwrap_or_default(),
            Self::Unsent(unsent) => &unsent.text,
        }
    }

    /// Returns the words for the messages that are missing directly above it.
    pub(super) fn gap(&self) -> Option<&'a Text> {
        self.item()?.view.as_ref()?.gap.as_ref()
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
    /// The indices of the thread's messages, in the order in which they are shown.
    order: Vec<usize>,
    /// Each bubble's part of `order`. An album has several messages.
    runs: Vec<Range<usize>>,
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
        let runs = (0..thread.messages.len()).map(|at| at..at + 1).collect();
        let order = (0..thread.messages.len()).collect();
        let mut list = Self { thread, order, runs, unsent, missing, days: Vec::new() };
        list.days = list.days();
        list
    }

    /// Puts the pictures of each album into the bubble of the first.
    pub(super) fn with_albums(mut self) -> Self {
        let messages = &self.thread.messages;
        let album = |at: usize| messages[at].file.as_ref()?.album.as_deref();
        let quoted = |at: usize| messages[at].reply_to.as_ref().map(|quote| &quote.message_id);
        // The first message and the size of each album's latest bubble.
        let mut latest: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
        let firsts = Vec::from_iter((0..messages.len()).map(|at| {
            let Some(name) = album(at) else { return at };
            let (first, len) = latest.entry(name).or_insert((at, 0));
            // An older node marks only tiles, and a download that was moved has no view.
            let view = messages[at].view.as_ref();
            let is_adjacent = at > 0 && album(at - 1) == Some(name);
            let joins = view.is_some_and(|view| view.joins_album)
                || is_adjacent && view.is_none_or(|view| view.tile);
            // A bubble has room for one quote.
            let fits = *len < TILES_MAX && (quoted(at).is_none() || quoted(at) == quoted(*first));
            (*first, *len) = if joins && fits { (*first, *len + 1) } else { (at, 1) };
            *first
        }));
        self.order.sort_by_key(|at| firsts[*at]);
        self.runs.dedup_by(|next, run| {
            let joins = firsts[self.order[next.start]] == firsts[self.order[run.start]];
            run.end = if joins { next.end } else { run.end };
            joins
        });
        self.days = self.days();
        self
    }

    /// Puts adjacent lines that fold into one bubble, unless the user has unfolded them.
    pub(super) fn with_folds(mut self, unfolded: &BTreeSet<u64>) -> Self {
        let item = |at: usize| &self.thread.messages[self.order[at]];
        let folds = |at: usize| {
            line_of(item(at)).is_some_and(|line| line.folds.is_some())
                && !unfolded.contains(&item(at).message.row)
        };
        self.runs.dedup_by(|next, run| {
            let joins = folds(run.start)
                && folds(next.start)
                && ChatEntry::Message(item(next.start)).gap().is_none()
                && time_format::same_day(item(run.start).time(), item(next.start).time());
            run.end = if joins { next.end } else { run.end };
            joins
        });
        self.days = self.days();
        self
    }

    /// Returns the one line for a bubble of several.
    pub(super) fn fold(&self, index: usize) -> Option<Text> {
        LineView::fold(self.items(index).filter_map(line_of))
    }

    /// Returns the messages of a bubble.
    pub(super) fn items(&self, index: usize) -> impl Iterator<Item = &'a TimelineItem> {
        self.range(self.runs.get(index).cloned().unwrap_or_default())
    }

    /// Returns the messages in the bubbles above an index.
    pub(super) fn items_before(
        &self,
        index: usize,
    ) -> impl ExactSizeIterator<Item = &'a TimelineItem> {
        self.range(0..self.runs.get(index).map_or(self.order.len(), |run| run.start))
    }

    fn range(&self, range: Range<usize>) -> impl ExactSizeIterator<Item = &'a TimelineItem> {
        let messages = &self.thread.messages;
        self.order[range].iter().map(move |at| &messages[*at])
    }

    /// Returns the text and the cards of a bubble.
    pub(super) fn content(&self, index: usize) -> Option<Content<'a>> {
        Some(Content::new(self.get(index)?, &Vec::from_iter(self.items(index))))
    }

    /// Returns the words for the messages that are missing above those of a bubble.
    pub(super) fn gaps(&self, index: usize) -> impl Iterator<Item = &'a Text> {
        self.items(index).filter_map(|item| ChatEntry::Message(item).gap())
    }

    /// Returns each bubble's time. A late message does not return to an earlier day.
    fn days(&self) -> Vec<u64> {
        let mut before = 0;
        let entries = (0..self.len()).filter_map(|index| self.get(index));
        let days = entries.map(|entry| {
            let is_late = || entry.item().is_some_and(|item| item.view().arrived.is_some());
            if entry.time() >= before || !is_late() {
                before = entry.time();
            }
            before
        });
        days.collect()
    }

    /// Returns the number of bubbles.
    pub(super) fn len(&self) -> usize {
        self.runs.len() + self.unsent.len()
    }

    /// Returns the entry at an index. An album is represented by its first message.
    pub(super) fn get(&self, index: usize) -> Option<ChatEntry<'a>> {
        match self.items(index).next() {
            Some(item) => Some(ChatEntry::Message(item)),
            None => self.unsent.get(index - self.runs.len()).copied().map(ChatEntry::Unsent),
        }
    }

    /// Returns the key at an index.
    pub(super) fn key(&self, index: usize) -> BubbleKey {
        self.items(index).next().map_or_else(
            || BubbleKey::Unsent(index - self.runs.len()),
            |item| BubbleKey::Row(item.message.row),
        )
    }

    /// Returns the index of the bubble with this key, or of the next one.
    pub(super) fn find(&self, key: BubbleKey) -> usize {
        let messages = &self.thread.messages;
        match key {
            BubbleKey::Row(row) => {
                let here = messages.iter().position(|item| item.message.row == row);
                let next = || messages.iter().position(|item| item.message.row > row);
                let at = here.or_else(next);
                let at =
                    self.order.iter().position(|one| Some(*one) == at).unwrap_or(messages.len());
                self.runs.partition_point(|run| run.end <= at)
            }
            BubbleKey::Unsent(at) => self.runs.len() + at,
        }
    }

    /// Returns the entry with exactly this key, which may be inside an album.
    pub(super) fn entry(&self, key: BubbleKey) -> Option<ChatEntry<'a>> {
        match key {
            BubbleKey::Row(row) => self
                .thread
                .messages
                .iter()
                .find(|item| item.message.row == row)
                .map(ChatEntry::Message),
            BubbleKey::Unsent(at) => self.unsent.get(at).copied().map(ChatEntry::Unsent),
        }
    }

    /// True if an entry has this key.
    pub(super) fn has(&self, key: BubbleKey) -> bool {
        self.entry(key).is_some()
    }

    /// Returns the dividers above a bubble.
    pub(super) fn above(&self, index: usize) -> Dividers {
        let Some(entry) = self.get(index) else { return Dividers::default() };
        let before = index.checked_sub(1).and_then(|before| self.get(before));
        let at = self.days[index];
        let day = index == 0 || !time_format::same_day(self.days[index - 1], at);
        let new = self.items(index).any(|item| self.thread.first_unread == Some(item.message.row));
        let is_here = |(at, _): &(usize, u64)| {
            self.runs.get(index).is_some_and(|run| self.order[run.clone()].contains(at))
        };
        let missing = self.missing.filter(is_here).map_or(0, |(_, count)| count);
        let is_in_group = entry.item().is_some_and(|item| item.author.is_some());
        let has_paused =
            before.is_some_and(|before| entry.time().abs_diff(before.time()) > RUN_PAUSE_MS);
        let ends_run = self.gaps(index).next().is_some() || is_in_group && has_paused;
        let joined = !day
            && !ends_run
            && !new
            && missing == 0
            && !entry.is_timer_change()
            && before.is_some_and(|before| {
                before.author() == entry.author() && !before.is_timer_change()
            });
        Dividers { day, at, new, missing, joined }
    }
}

/// Returns the view of a line about a group.
pub(super) fn line_of(item: &TimelineItem) -> Option<&LineView> {
    item.view.as_ref()?.line.as_ref()
}
