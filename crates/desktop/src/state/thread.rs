//! The part of a conversation that is loaded from the node.

use std::collections::VecDeque;

use tortalk_node::TEXT_BYTES_MAX;
use tortalk_node::control::protocol::{HISTORY_BYTES_MAX, MessageLine};

/// Messages per page.
pub(super) const PAGE: usize = 100;
/// Maximum number of loaded messages. Those farthest from the reading position are evicted.
const KEPT_MAX: usize = 1_000;

/// Load state of one end of the loaded range.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum End {
    /// More messages may exist.
    #[default]
    Open,
    /// A page request is in flight.
    Asked,
    /// The start of the conversation, or its newest message, is loaded.
    Reached,
}

/// The direction in which to extend the loaded range.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Toward {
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
    pub messages: VecDeque<MessageLine>,
    /// Load state of the older end.
    pub older: End,
    /// Load state of the newer end.
    pub newer: End,
    /// Generation of this range. Pages requested for another generation are discarded.
    pub part: u32,
    /// The highest generation issued so far.
    pub(super) parts: u32,
    /// The previous range, kept until the first page of this one arrives.
    pub(super) before: Option<Box<Self>>,
    /// Row of the first message that was unread when the conversation was opened. The unread
    /// divider is shown above it.
    pub first_unread: Option<u64>,
    /// Messages stored after this row are not loaded yet. `None` until a page arrives.
    pub(super) known_to: Option<u64>,
    /// State of the catch-up request: `Asked` while it is in flight.
    pub(super) since: End,
    /// True if a message arrived at the end while a request for newer messages was in flight.
    again: bool,
    /// True if a message arrived while the catch-up request was in flight.
    since_again: bool,
    /// True if the last response had an unread message that sorts further up.
    pub(super) came_late: bool,
}

impl Thread {
    /// Starts a range at `message`. `last` is the conversation's most recently stored row.
    pub(super) fn around(message: MessageLine, last: u64) -> Self {
        Self { messages: [message].into(), known_to: Some(last), ..Self::default() }
    }

    /// Returns the row of the newest loaded message.
    pub fn last_row(&self) -> Option<u64> {
        self.messages.back().map(|message| message.row)
    }

    /// Returns the row of the oldest loaded message.
    pub fn first_row(&self) -> Option<u64> {
        self.messages.front().map(|message| message.row)
    }

    /// True if another page fits without evicting messages.
    pub(super) fn has_room(&self) -> bool {
        self.messages.len() + PAGE <= KEPT_MAX
    }

    /// Marks a page request as in flight. Returns false if one already is, or if no page is left.
    pub(super) fn ask(&mut self, toward: Toward) -> bool {
        let end = match toward {
            Toward::Older => &mut self.older,
            Toward::Newer => &mut self.newer,
            Toward::Since => &mut self.since,
        };
        match end {
            End::Asked => {
                self.again |= toward == Toward::Newer;
                self.since_again |= toward == Toward::Since;
                false
            }
            End::Reached if toward == Toward::Older => false,
            _ => {
                *end = End::Asked;
                true
            }
        }
    }

    /// Clears the in-flight state after a failed page request.
    pub(super) fn was_refused(&mut self, toward: Toward) {
        match toward {
            Toward::Older => self.older = End::Open,
            Toward::Newer => self.newer = End::Open,
            Toward::Since => self.since = End::Open,
        }
    }

    /// Merges a page, which the node orders newest first. Returns true if another request is
    /// needed.
    pub(super) fn take(&mut self, page: Vec<MessageLine>, toward: Toward, asked: usize) -> bool {
        // The node cuts a page short if its texts are long.
        let bytes: usize =
            page.iter().filter_map(|message| message.text.as_ref()).map(String::len).sum();
        let whole = page.len() < asked && bytes + TEXT_BYTES_MAX <= HISTORY_BYTES_MAX;
        let end = if whole { End::Reached } else { End::Open };
        let latest = page.iter().map(|message| message.row).max().unwrap_or(0);
        match toward {
            // The newest page: anything missing is older.
            Toward::Newer if self.messages.is_empty() => {
                self.messages = page.into_iter().rev().collect();
                (self.older, self.newer) = (end, End::Reached);
                self.known_to = Some(latest);
            }
            Toward::Older => {
                for message in page {
                    if !self.has(message.row) {
                        self.messages.push_front(message);
                    }
                }
                self.older = end;
                if self.messages.len() > KEPT_MAX {
                    self.messages.truncate(KEPT_MAX);
                    self.newer = End::Open;
                }
            }
            Toward::Newer => {
                for message in page.into_iter().rev() {
                    if !self.has(message.row) {
                        self.messages.push_back(message);
                    }
                }
                self.newer = end;
                self.forget_oldest();
            }
            Toward::Since => {
                self.came_late = false;
                for message in page.into_iter().rev() {
                    self.put(message);
                }
                self.known_to = self.known_to.max(Some(latest));
                self.since = end;
                self.forget_oldest();
            }
        }
        match toward {
            Toward::Older => false,
            Toward::Newer => std::mem::take(&mut self.again),
            Toward::Since => std::mem::take(&mut self.since_again) || !whole,
        }
    }

    /// Inserts a message at its position, if that is within the loaded range.
    fn put(&mut self, message: MessageLine) {
        if self.has(message.row) {
            return;
        }
        let place = match message.under {
            // Older nodes only know storage order.
            None => Some(self.messages.len()),
            Some(0) => Some(0).filter(|_| self.older == End::Reached),
            Some(row) => self.messages.iter().rposition(|m| m.row == row).map(|above| above + 1),
        };
        let Some(place) = place else { return };
        if place < self.messages.len() {
            self.came_late |= message.read == Some(false);
        } else if self.newer != End::Reached {
            // The next page will include it.
            self.again |= self.newer == End::Asked;
            return;
        }
        self.messages.insert(place, message);
    }

    fn forget_oldest(&mut self) {
        let over = self.messages.len().saturating_sub(KEPT_MAX);
        if over > 0 {
            self.messages.drain(..over);
            self.older = End::Open;
        }
    }

    fn has(&self, row: u64) -> bool {
        self.messages.iter().any(|message| message.row == row)
    }

    /// Moves the unread divider above the first unread message.
    pub(super) fn note_unread(&mut self) {
        let unread = self.messages.iter().find(|message| message.read == Some(false));
        self.first_unread = unread.map(|message| message.row);
    }

    /// Finds a message by id.
    pub fn find_mut(&mut self, id: &str) -> Option<&mut MessageLine> {
        self.messages.iter_mut().rev().find(|message| message.message_id == id)
    }
}
