//! The part of the open conversation that is loaded from the node.
//!
//! One request is in flight at a time. It extends the range by a page, or belongs to a refresh,
//! which reads the whole range again from its end and then replaces it.

use std::collections::{BTreeSet, VecDeque};

use tortalk_node::TEXT_BYTES_MAX;
use tortalk_node::control::protocol::{FileState, HISTORY_BYTES_MAX, Request, TimelineItem};

use super::{Effect, PersonId, RequestTag};

/// Messages per page.
pub(super) const PAGE_SIZE: usize = 100;
/// The largest page that the node returns.
pub(super) const PAGE_SIZE_MAX: usize = 500;
/// Maximum number of loaded messages. Those farthest from the reading position are evicted.
const LOADED_MAX: usize = 1_000;
/// The number of new messages that a refresh finds without a second request.
const REFRESH_MARGIN: usize = 10;

/// Load state of one end of the loaded range.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum LoadState {
    /// More messages may exist.
    #[default]
    MayHaveMore,
    /// A page is on its way.
    Loading,
    /// The start of the conversation, or its newest message, is loaded.
    Complete,
}

/// The direction in which to extend the loaded range.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PageDirection {
    /// Upwards.
    Older,
    /// Downwards.
    Newer,
}

/// A contiguous range of a conversation.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Thread {
    /// The conversation; `None` while no chat is open.
    pub(super) who: Option<PersonId>,
    /// The messages in display order.
    pub messages: VecDeque<TimelineItem>,
    /// Load state of the older end.
    pub older: LoadState,
    /// Load state of the newer end.
    pub newer: LoadState,
    /// Generation of this range. Pages requested for another generation are discarded.
    pub generation: u32,
    /// The highest generation issued so far.
    last_generation: u32,
    /// The previous range, kept until the first page of this one arrives.
    previous: Option<Box<Self>>,
    /// Row of the first message that was unread when the conversation was opened. The unread
    /// divider is shown above it.
    pub first_unread: Option<u64>,
    /// The request in flight, with its page size.
    fetch: Option<(Fetch, usize)>,
    /// True if a refresh has to follow.
    pub(super) is_outdated: bool,
    /// The rows that the user has read, until the node reports them as read.
    read_here: BTreeSet<u64>,
    /// The rows whose download is missing from its folder, which the node does not know.
    pub(super) displaced: BTreeSet<u64>,
}

/// The purpose of a request for messages.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Fetch {
    Page(PageDirection),
    /// The message below the range. A refresh starts there, because a page excludes its bound.
    Bound,
    /// A page of a refresh.
    Refresh {
        /// The row at which it has started; `None` for the end of the conversation.
        bound: Option<u64>,
        /// The earlier pages, newest first.
        items: Vec<TimelineItem>,
    },
}

impl Thread {
    /// Starts a range at `item`, which may be an excerpt.
    pub(super) fn around(item: TimelineItem) -> Self {
        let older = LoadState::Loading;
        Self { messages: [item].into(), older, is_outdated: true, ..Self::default() }
    }

    /// Starts a range at the newest message.
    pub(super) fn latest() -> Self {
        Self { newer: LoadState::Loading, ..Self::default() }
    }

    /// Returns the row of the newest loaded message.
    pub fn last_row(&self) -> Option<u64> {
        self.messages.back().map(|item| item.message.row)
    }

    /// Returns the row of the oldest loaded message.
    pub fn first_row(&self) -> Option<u64> {
        self.messages.front().map(|item| item.message.row)
    }

    /// Finds a message by id.
    pub fn find(&self, id: &str) -> Option<&TimelineItem> {
        self.messages.iter().rev().find(|item| item.message.message_id == id)
    }

    /// Returns the range in view, and true if another one is loading to replace it.
    pub fn in_view(&self) -> (&Self, bool) {
        self.previous.as_deref().map_or((self, false), |before| (before, true))
    }

    /// Switches to another range. An old one of the same conversation stays in view until the first
    /// page of the new one arrives.
    pub(super) fn switch(&mut self, who: Option<PersonId>, range: Self) {
        let mut left = std::mem::replace(self, range);
        self.last_generation = left.last_generation + 1;
        self.generation = self.last_generation;
        if left.who == who {
            let before = left.previous.take();
            self.previous = before.or_else(|| (!left.messages.is_empty()).then(|| Box::new(left)));
        }
        self.who = who;
    }

    /// True unless a request is in flight.
    pub(super) const fn is_idle(&self) -> bool {
        self.fetch.is_none()
    }

    /// True if a message that the node has stored may be about to appear.
    pub(super) fn is_refreshing(&self) -> bool {
        self.is_outdated
            || self.fetch.as_ref().is_some_and(|(fetch, _)| {
                self.messages.is_empty() || !matches!(fetch, Fetch::Page(_))
            })
    }

    /// True if the range ends with the newest message, and can take a page with more of the
    /// conversation's `unread` messages.
    pub(super) fn lacks_unread(&self, unread: u64) -> bool {
        let loaded = self.messages.iter().filter(|item| is_unread(item)).count();
        (self.older, self.newer) == (LoadState::MayHaveMore, LoadState::Complete)
            && self.messages.len() + PAGE_SIZE <= LOADED_MAX
            && unread > (loaded + self.read_here.len()) as u64
    }

    /// Asks for the next page in a direction, unless none is left.
    pub(super) fn extend(&mut self, toward: PageDirection) {
        let end = self.end(toward);
        if *end == LoadState::MayHaveMore {
            *end = LoadState::Loading;
        }
    }

    /// Returns the request that is due, unless one is in flight. Pages come before a refresh.
    pub(super) fn next_request(&mut self, unread: u64) -> Option<Effect> {
        if self.who.is_none() || self.fetch.is_some() {
            return None;
        }
        let (fetch, limit) = if self.older == LoadState::Loading {
            (Fetch::Page(PageDirection::Older), PAGE_SIZE)
        } else if self.newer == LoadState::Loading {
            // The first page has all unread messages, plus some context before them.
            let extra = if self.messages.is_empty() { unread as usize } else { 0 };
            (Fetch::Page(PageDirection::Newer), PAGE_SIZE.saturating_add(extra))
        } else if !std::mem::take(&mut self.is_outdated) {
            return None;
        } else if self.newer == LoadState::Complete || self.messages.is_empty() {
            self.refresh_from(None, Vec::new())
        } else {
            (Fetch::Bound, 1)
        };
        self.request(fetch, limit)
    }

    /// Takes a response, which the node orders newest first. Returns the request that continues a
    /// refresh.
    pub(super) fn receive(&mut self, page: Vec<TimelineItem>) -> Option<Effect> {
        let (fetch, limit) = self.fetch.take()?;
        self.previous = None;
        // The node cuts a page short if its texts are long.
        let bytes: usize =
            page.iter().filter_map(|item| item.message.text.as_ref()).map(String::len).sum();
        let is_whole = page.len() < limit && bytes + TEXT_BYTES_MAX <= HISTORY_BYTES_MAX;
        let (fetch, limit) = match fetch {
            Fetch::Page(toward) => {
                self.add_page(page, toward, is_whole);
                return None;
            }
            Fetch::Bound => self.refresh_from(page.last().map(|item| item.message.row), Vec::new()),
            Fetch::Refresh { bound, mut items } => {
                items.extend(page);
                if is_whole || items.len() >= LOADED_MAX || self.is_covered_by(&items) {
                    self.replace(items, is_whole, bound.is_none());
                    return None;
                }
                self.refresh_from(bound, items)
            }
        };
        self.request(fetch, limit)
    }

    /// Takes the failure of the request in flight.
    pub(super) fn fail(&mut self) {
        match (self.previous.take(), self.fetch.take()) {
            // The responses that were in flight for the previous range have been discarded.
            (Some(before), _) => {
                let last_generation = self.last_generation;
                *self = Self { last_generation, fetch: None, is_outdated: true, ..*before };
            }
            (None, Some((Fetch::Page(toward), _))) => *self.end(toward) = LoadState::MayHaveMore,
            // Any of the messages may have been deleted.
            (None, _) => (self.messages, self.older, self.newer) = Default::default(),
        }
    }

    /// Marks the unread messages whose rows are `chosen` as read, and returns their ids.
    pub(super) fn mark_read(&mut self, chosen: impl Fn(u64) -> bool) -> Vec<String> {
        let unread = self.messages.iter_mut().filter(|item| is_unread(item));
        let marked = unread.filter(|item| chosen(item.message.row)).map(|item| {
            item.message.read = Some(true);
            self.read_here.insert(item.message.row);
            item.message.message_id.clone()
        });
        marked.collect()
    }

    /// Moves the unread divider above the first unread message.
    pub(super) fn update_unread_divider(&mut self) {
        let unread = self.messages.iter().find(|item| is_unread(item));
        self.first_unread = unread.map(|item| item.message.row);
    }

    /// Overlays what only the app knows on the node's messages.
    pub(super) fn apply_marks(&mut self) {
        for item in &mut self.messages {
            let row = item.message.row;
            if is_unread(item) && self.read_here.contains(&row) {
                item.message.read = Some(true);
            }
            if let Some(file) = item.file.as_mut().filter(|_| self.displaced.contains(&row)) {
                (file.state, file.readable, item.view) = (FileState::Removed, false, None);
            }
        }
    }

    const fn end(&mut self, toward: PageDirection) -> &mut LoadState {
        match toward {
            PageDirection::Older => &mut self.older,
            PageDirection::Newer => &mut self.newer,
        }
    }

    fn refresh_from(&self, bound: Option<u64>, items: Vec<TimelineItem>) -> (Fetch, usize) {
        let left = self.messages.len().checked_sub(items.len()).filter(|left| *left > 0);
        (Fetch::Refresh { bound, items }, left.map_or(PAGE_SIZE, |left| left + REFRESH_MARGIN))
    }

    fn request(&mut self, fetch: Fetch, limit: usize) -> Option<Effect> {
        let (before, below) = match &fetch {
            Fetch::Page(PageDirection::Older) => (self.first_row(), None),
            Fetch::Page(PageDirection::Newer) | Fetch::Bound => (None, self.last_row()),
            Fetch::Refresh { bound, items } => {
                (items.last().map(|item| item.message.row).or(*bound), None)
            }
        };
        let (with, limit) = (Some(self.who.as_ref()?.selector()), limit.min(PAGE_SIZE_MAX));
        let is_refresh = !matches!(fetch, Fetch::Page(_));
        self.fetch = Some((fetch, limit));
        let (after, limit, search) = (None, Some(limit), None);
        let request = Request::Timeline { with, before, below, after, limit, search };
        Some(Effect::Request(request, RequestTag::Page { generation: self.generation, is_refresh }))
    }

    fn add_page(&mut self, mut page: Vec<TimelineItem>, toward: PageDirection, is_whole: bool) {
        let end = if is_whole { LoadState::Complete } else { LoadState::MayHaveMore };
        let (is_first, known) = (self.messages.is_empty(), self.rows());
        page.retain(|item| !known.contains(&item.message.row));
        let has_unread_above = toward == PageDirection::Older && page.iter().any(is_unread);
        if is_first || toward == PageDirection::Older {
            page.into_iter().for_each(|item| self.messages.push_front(item));
            self.older = end;
            if is_first {
                self.newer = LoadState::Complete;
            } else if self.messages.len() > LOADED_MAX {
                self.messages.truncate(LOADED_MAX);
                self.newer = LoadState::MayHaveMore;
            }
        } else {
            self.messages.extend(page.into_iter().rev());
            self.newer = end;
            if self.messages.len() > LOADED_MAX {
                self.messages.drain(..self.messages.len() - LOADED_MAX);
                self.older = LoadState::MayHaveMore;
            }
        }
        self.apply_marks();
        if is_first || has_unread_above {
            self.update_unread_divider();
        }
    }

    /// True if the pages of a refresh have reached the first loaded message, or have passed the
    /// place from which it was deleted.
    fn is_covered_by(&self, items: &[TimelineItem]) -> bool {
        let lowest = self.messages.iter().map(|item| item.message.row).min().unwrap_or(u64::MAX);
        let is_end = |row| Some(row) == self.first_row() || row < lowest;
        items.iter().any(|item| is_end(item.message.row))
    }

    /// Replaces the range with the result of a refresh, which is newest first.
    fn replace(&mut self, mut items: Vec<TimelineItem>, has_oldest: bool, has_newest: bool) {
        let first = items.iter().position(|item| Some(item.message.row) == self.first_row());
        // The margin would otherwise make the range grow with every refresh.
        let wanted = first.filter(|_| !has_oldest).map_or(LOADED_MAX, |first| first + 1);
        let len = items.len().min(wanted).min(LOADED_MAX);
        if has_oldest && len == items.len() {
            self.older = LoadState::Complete;
        } else if self.older == LoadState::Complete {
            self.older = LoadState::MayHaveMore;
        }
        items.truncate(len);
        if has_newest {
            self.newer = LoadState::Complete;
        } else if items.is_empty() {
            self.newer = LoadState::Loading;
        }

        let known = self.rows();
        let is_new = |item: &&TimelineItem| !known.contains(&item.message.row);
        let has_late_unread = items.iter().skip_while(is_new).filter(is_new).any(is_unread);
        let unread = items.iter().filter(|item| is_unread(item)).map(|item| item.message.row);
        self.read_here = unread.filter(|row| self.read_here.contains(row)).collect();
        let before = std::mem::replace(&mut self.messages, items.into_iter().rev().collect());
        self.apply_marks();
        if has_late_unread {
            self.update_unread_divider();
        } else if let Some(divider) = self.first_unread {
            // The divider of a deleted message moves on to the next one.
            let (below, rows) =
                (before.iter().skip_while(|item| item.message.row != divider), self.rows());
            let mut incoming = below.filter(|item| !item.is_mine()).map(|item| item.message.row);
            self.first_unread = incoming.find(|row| rows.contains(row));
        }
    }

    fn rows(&self) -> BTreeSet<u64> {
        self.messages.iter().map(|item| item.message.row).collect()
    }
}

pub(super) fn is_unread(item: &TimelineItem) -> bool {
    item.message.read == Some(false)
}
