//! The items of a conversation in display order: messages, then those that the node rejected, and
//! the dividers between them.

use std::collections::BTreeSet;
use std::ops::Range;

use tortalk_markup::Styled;
use tortalk_node::control::protocol::{ContentKind, LineView, Span, Text, TimelineItem};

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

    /// Returns that text as it is displayed.
    pub(super) fn styled(&self) -> Styled {
        let mut styled = Styled::parse(self.text());
        if let Some(spans) = self.spans_with_mentions() {
            // A mentioned name keeps the characters that would be markers elsewhere.
            styled.text = spans.iter().map(|span| &*span.text).collect();
            (styled.runs, styled.links) = (Vec::new(), tortalk_markup::links::find(&styled.text));
        }
        styled
    }

    /// Returns the parts of the text if it has mentions, which only the engine can find.
    pub(super) fn spans_with_mentions(&self) -> Option<&'a [Span]> {
        let spans = &self.item()?.view.as_ref()?.spans;
        spans.iter().any(|span| span.mention.is_some()).then_some(spans)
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
    /// The messages of each bubble. An album has several.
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
        let mut list = Self { thread, runs, unsent, missing, days: Vec::new() };
        list.days = list.days();
        list
    }

    /// Puts the pictures of each album into one bubble.
    pub(super) fn with_albums(mut self) -> Self {
        let messages = &self.thread.messages;
        let album = |at: usize| messages[at].file.as_ref()?.album.as_ref();
        self.runs.dedup_by(|next, run| {
            let joins = run.len() < TILES_MAX
                && messages[next.start].view.as_ref().is_some_and(|view| view.tile)
                && album(next.start) == album(run.start);
            run.end = if joins { next.end } else { run.end };
            joins
        });
        self.days = self.days();
        self
    }

    /// Puts adjacent lines that fold into one bubble, unless the user has unfolded them.
    pub(super) fn with_folds(mut self, unfolded: &BTreeSet<u64>) -> Self {
        let messages = &self.thread.messages;
        let folds = |at: usize| {
            line_of(&messages[at]).is_some_and(|line| line.folds.is_some())
                && !unfolded.contains(&messages[at].message.row)
        };
        self.runs.dedup_by(|next, run| {
            let joins = folds(run.start)
                && folds(next.start)
                && ChatEntry::Message(&messages[next.start]).gap().is_none()
                && time_format::same_day(messages[run.start].time(), messages[next.start].time());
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
    pub(super) fn items(&self, index: usize) -> impl Iterator<Item = &'a TimelineItem> + use<'a> {
        self.thread.messages.range(self.runs.get(index).cloned().unwrap_or_default())
    }

    /// Returns the number of messages in the bubbles above an index.
    pub(super) fn messages_before(&self, index: usize) -> usize {
        self.runs.get(index).map_or(self.thread.messages.len(), |run| run.start)
    }

    /// Returns the ids of all loaded messages of an item's album, if it has more than one.
    pub(super) fn album_of(&self, item: &TimelineItem) -> Option<Vec<String>> {
        let album = item.file.as_ref()?.album.as_ref()?;
        let all = self.thread.messages.iter();
        let all = all
            .filter(|one| one.file.as_ref().is_some_and(|file| file.album.as_ref() == Some(album)));
        Some(Vec::from_iter(all.map(|one| one.message.message_id.clone())))
            .filter(|ids| ids.len() > 1)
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
                let at = here.or_else(next).unwrap_or(messages.len());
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
        let is_here =
            |(at, _): &(usize, u64)| self.runs.get(index).is_some_and(|run| run.contains(at));
        let missing = self.missing.filter(is_here).map_or(0, |(_, count)| count);
        let is_in_group = entry.item().is_some_and(|item| item.author.is_some());
        let has_paused =
            before.is_some_and(|before| entry.time().abs_diff(before.time()) > RUN_PAUSE_MS);
        let ends_run = entry.gap().is_some() || is_in_group && has_paused;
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
