//! Shows stored messages in the chat: the recent ones at the start, and those that it has missed.

use std::collections::BTreeSet;

use tortalk_node::control::protocol::{Request, Response, TimelineItem};

use super::connection::RequestFailure;
use super::{Chat, QueuedText};
use crate::clock::now;
use crate::exit::Failure;
use crate::lines::{fold, folds_with};

/// Number of earlier messages shown at the start, in addition to unread ones.
const HISTORY_SHOWN: u64 = 10;
/// Maximum number of earlier messages shown at the start.
const HISTORY_SHOWN_MAX: u64 = 500;
/// Maximum number of older pages searched for late unread messages.
const PAGES_ABOVE_MAX: usize = 20;

impl Chat<'_, '_> {
    /// Shows the recent history.
    pub(super) async fn show_history(&mut self) -> Result<(), RequestFailure> {
        let limit = (HISTORY_SHOWN + self.contact.unread).min(HISTORY_SHOWN_MAX);
        let mut messages = self.page(None, None, limit).await?;
        let latest = messages.iter().map(|item| item.message.row).max().unwrap_or(0);
        self.add_late_unread(&mut messages).await?;
        self.read_to = Some(latest);
        let mut left: BTreeSet<u64> = messages.iter().map(|item| item.message.row).collect();
        messages.reverse();
        let is_json = self.sink.is_json();
        for run in messages.chunk_by(|above, below| !is_json && folds_with(above, below)) {
            // Advance one line at a time, because the node may exit before the last. Storage
            // order can differ from display order.
            left.retain(|row| run.iter().all(|item| item.message.row != *row));
            let next = left.first().map_or(latest, |row| row.saturating_sub(1));
            self.read_to = Some(next.min(latest));
            if let Some(item) = fold(run) {
                self.show_message(item).await?;
            }
            for item in run.iter().skip(1) {
                self.record_shown(&item.message).await?;
            }
        }
        Ok(())
    }

    /// Adds late unread messages that sort above the loaded page.
    async fn add_late_unread(
        &self,
        messages: &mut Vec<TimelineItem>,
    ) -> Result<(), RequestFailure> {
        let is_unread = |item: &TimelineItem| item.message.read == Some(false);
        let mut above = messages.last().map(|item| item.message.row);
        for _ in 0..PAGES_ABOVE_MAX {
            let found = messages.iter().filter(|item| is_unread(item)).count() as u64;
            if found >= self.contact.unread || above.is_none() {
                break;
            }
            let page = self.page(above, None, HISTORY_SHOWN_MAX).await?;
            above = page.last().map(|item| item.message.row);
            messages.extend(page.into_iter().filter(is_unread));
        }
        Ok(())
    }

    /// Fetches a page of the conversation, newest first: the end, the messages above a row, or
    /// those stored after a row wherever they sort.
    async fn page(
        &self,
        before: Option<u64>,
        after: Option<u64>,
        limit: u64,
    ) -> Result<Vec<TimelineItem>, RequestFailure> {
        let with = Some(self.contact.identity.clone());
        let limit = usize::try_from(limit).ok();
        let request = Request::Timeline { with, before, below: None, after, limit, search: None };
        match self.link.request_items(request).await? {
            Response::Timeline { items } => Ok(items),
            _ => Err(Failure::unexpected_response().into()),
        }
    }

    /// After missed events, shows new messages and the changes of recent and outgoing ones.
    pub(super) async fn catch_up(&mut self) -> Result<(), RequestFailure> {
        self.check_timer().await?;
        self.recheck_visible().await?;
        for id in self.pending_outgoing.keys().cloned().collect::<Vec<_>>() {
            if let Some(TimelineItem { message, .. }) = self.item(&id).await? {
                let state = message.state.unwrap_or_default();
                self.on_delivery_state(now(), &message.message_id, state, message.peers).await?;
            }
        }
        loop {
            let Some(read_to) = self.read_to else { return self.show_history().await };
            let mut missed = self.page(None, Some(read_to), HISTORY_SHOWN_MAX).await?;
            // Older nodes return the latest messages regardless of the cursor.
            missed.retain(|item| item.message.row > read_to);
            if missed.is_empty() {
                return Ok(());
            }
            for item in missed.into_iter().rev() {
                let message = &item.message;
                self.read_to = Some(message.row);
                if !self.shown.contains(&message.message_id) {
                    // The node accepted it, although the response was lost.
                    let is_it = |held: &QueuedText| {
                        held.maybe_accepted && message.text.as_ref() == Some(&held.text)
                    };
                    if item.is_mine()
                        && let Some(taken) = self.held.iter().position(is_it)
                    {
                        self.held.remove(taken);
                    }
                    self.show_message(item).await?;
                }
            }
        }
    }
}
