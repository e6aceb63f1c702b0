//! The part of a conversation that is loaded from the node.

use std::collections::VecDeque;

use tortalk_node::TEXT_BYTES_MAX;
use tortalk_node::control::protocol::{HISTORY_BYTES_MAX, TimelineItem};

/// Messages per page.
pub(super) const PAGE_SIZE: usize = 100;
/// Maximum number of loaded messages. Those farthest from the reading position are evicted.
const LOADED_MAX: usize = 1_000;

/// Load state of one end of the loaded range.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum LoadState {
    /// More messages may exist.
    #[default]
    MayHaveMore,
    /// A page request is in flight.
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
    /// Messages stored since the last load, wherever they sort.
    Since,
}

/// A contiguous range of a conversation.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Thread {
    /// The messages in display order.
    pub messages: VecDeque<TimelineItem>,
    /// Load state of the older end.
    pub older: LoadState,
    /// Load state of the newer end.
    pub newer: LoadState,
    /// Generation of this range. Pages requested for another generation are discarded.
    pub generation: u32,
    /// The highest generation issued so far.
    pub(super) last_generation: u32,
    /// The previous range, kept until the first page of this one arrives.
    pub(super) previous: Option<Box<Self>>,
    /// Row of the first message that was unread when the conversation was opened. The unread
    /// divider is shown above it.
    pub first_unread: Option<u64>,
    /// Messages stored after this row are not loaded yet. `None` until a page arrives.
    pub(super) loaded_up_to: Option<u64>,
    /// State of the catch-up request: `Loading` while it is in flight.
    pub(super) since: LoadState,
    /// True if a message arrived at the end while a request for newer messages was in flight.
    newer_is_stale: bool,
    /// True if a message arrived while the catch-up request was in flight.
    since_is_stale: bool,
    /// True if the last response had an unread message that sorts further up.
    pub(super) came_late: bool,
}

impl Thread {
    /// Starts a range at `item`. `last` is the conversation's most recently stored row.
    pub(super) fn around(item: TimelineItem, last: u64) -> Self {
        Self { messages: [item].into(), loaded_up_to: Some(last), ..Self::default() }
    }

    /// Returns the row of the newest loaded message.
    pub fn last_row(&self) -> Option<u64> {
        self.messages.back().map(|item| item.message.row)
    }

    /// Returns the row of the oldest loaded message.
    pub fn first_row(&self) -> Option<u64> {
        self.messages.front().map(|item| item.message.row)
    }

    /// True if another page fits without evicting messages.
    pub(super) fn has_room(&self) -> bool {
        self.messages.len() + PAGE_SIZE <= LOADED_MAX
    }

    /// Marks a page request as in flight. Returns false if one already is, or if no page is left.
    pub(super) fn start_request(&mut self, toward: PageDirection) -> bool {
        let end = match toward {
            PageDirection::Older => &mut self.older,
            PageDirection::Newer => &mut self.newer,
            PageDirection::Since => &mut self.since,
        };
        match end {
            LoadState::Loading => {
                self.newer_is_stale |= toward == PageDirection::Newer;
                self.since_is_stale |= toward == PageDirection::Since;
                false
            }
            LoadState::Complete if toward == PageDirection::Older => false,
            _ => {
                *end = LoadState::Loading;
                true
            }
        }
    }

    /// Clears the in-flight state after a failed page request.
    pub(super) fn on_request_failed(&mut self, toward: PageDirection) {
        match toward {
            PageDirection::Older => self.older = LoadState::MayHaveMore,
            PageDirection::Newer => self.newer = LoadState::MayHaveMore,
            PageDirection::Since => self.since = LoadState::MayHaveMore,
        }
    }

    /// Merges a page, which the node orders newest first. Returns true if another request is
    /// needed.
    pub(super) fn merge_page(
        &mut self,
        page: Vec<TimelineItem>,
        toward: PageDirection,
        asked: usize,
    ) -> bool {
        // The node cuts a page short if its texts are long.
        let bytes: usize =
            page.iter().filter_map(|item| item.message.text.as_ref()).map(String::len).sum();
        let whole = page.len() < asked && bytes + TEXT_BYTES_MAX <= HISTORY_BYTES_MAX;
        let end = if whole { LoadState::Complete } else { LoadState::MayHaveMore };
        let latest = page.iter().map(|item| item.message.row).max().unwrap_or(0);
        match toward {
            // The newest page: anything missing is older.
            PageDirection::Newer if self.messages.is_empty() => {
                self.messages = page.into_iter().rev().collect();
                (self.older, self.newer) = (end, LoadState::Complete);
                self.loaded_up_to = Some(latest);
            }
            PageDirection::Older => {
                for item in page {
                    if !self.has(item.message.row) {
                        self.messages.push_front(item);
                    }
                }
                self.older = end;
                if self.messages.len() > LOADED_MAX {
                    self.messages.truncate(LOADED_MAX);
                    self.newer = LoadState::MayHaveMore;
                }
            }
            PageDirection::Newer => {
                for item in page.into_iter().rev() {
                    if !self.has(item.message.row) {
                        self.messages.push_back(item);
                    }
                }
                self.newer = end;
                self.evict_oldest();
            }
            PageDirection::Since => {
                self.came_late = false;
                for item in page.into_iter().rev() {
                    self.insert_message(item);
                }
                self.loaded_up_to = self.loaded_up_to.max(Some(latest));
                self.since = end;
                self.evict_oldest();
            }
        }
        match toward {
            PageDirection::Older => false,
            PageDirection::Newer => std::mem::take(&mut self.newer_is_stale),
            PageDirection::Since => std::mem::take(&mut self.since_is_stale) || !whole,
        }
    }

    /// Inserts a message at its position, if that is within the loaded range.
    fn insert_message(&mut self, item: TimelineItem) {
        if self.has(item.message.row) {
            return;
        }
        let place = match item.message.under {
            // Older nodes only know storage order.
            None => Some(self.messages.len()),
            Some(0) => Some(0).filter(|_| self.older == LoadState::Complete),
            Some(row) => self
                .messages
                .iter()
                .rposition(|item| item.message.row == row)
                .map(|above| above + 1),
        };
        let Some(place) = place else { return };
        if place < self.messages.len() {
            self.came_late |= item.message.read == Some(false);
        } else if self.newer != LoadState::Complete {
            // The next page will include it.
            self.newer_is_stale |= self.newer == LoadState::Loading;
            return;
        }
        self.messages.insert(place, item);
    }

    fn evict_oldest(&mut self) {
        let over = self.messages.len().saturating_sub(LOADED_MAX);
        if over > 0 {
            self.messages.drain(..over);
            self.older = LoadState::MayHaveMore;
        }
    }

    fn has(&self, row: u64) -> bool {
        self.messages.iter().any(|item| item.message.row == row)
    }

    /// Moves the unread divider above the first unread message.
    pub(super) fn update_unread_divider(&mut self) {
        let unread = self.messages.iter().find(|item| item.message.read == Some(false));
        self.first_unread = unread.map(|item| item.message.row);
    }

    /// Returns the items of this range and of the previous one, which may still be in view.
    pub(super) fn items_mut(&mut self) -> impl Iterator<Item = &mut TimelineItem> {
        let previous = self.previous.iter_mut().flat_map(|previous| &mut previous.messages);
        self.messages.iter_mut().chain(previous)
    }

    /// Removes a message. The unread divider moves on to the next one.
    pub(super) fn remove(&mut self, id: &str) {
        if let Some(previous) = &mut self.previous {
            previous.remove(id);
        }
        let found = self.messages.iter().position(|item| item.message.message_id == id);
        let Some(index) = found else { return };
        let row = self.messages.remove(index).map(|item| item.message.row);
        if self.first_unread == row {
            let next = self.messages.iter().skip(index).find(|item| !item.is_mine());
            self.first_unread = next.map(|item| item.message.row);
        }
    }

    /// Drops all messages. Pages that are in flight will be discarded.
    pub(super) fn clear(&mut self) {
        self.start_jump(Self::default());
        self.finish_jump();
    }

    /// Finds a message by id.
    pub fn find(&self, id: &str) -> Option<&TimelineItem> {
        self.messages.iter().rev().find(|item| item.message.message_id == id)
    }

    /// Finds a message by id, to change it.
    pub fn find_mut(&mut self, id: &str) -> Option<&mut TimelineItem> {
        self.messages.iter_mut().rev().find(|item| item.message.message_id == id)
    }
}
