//! Reads a conversation from its start while it may be changing.

use std::collections::VecDeque;

use tortalk_node::control::client::ClientError;
use tortalk_node::control::protocol::{ErrorKind, Request, Response, TimelineItem};

use super::ExportError;
use crate::session::{Session, SessionError};

/// Messages per request, which is the most that a node returns.
const PAGE_LEN: usize = 500;
/// The number of recently read messages that can serve as the cursor.
const CURSORS_MAX: usize = 4 * PAGE_LEN;

/// An iterator over the pages of a conversation.
pub(super) struct Pages<'a> {
    session: &'a Session,
    identity: &'a str,
    /// The row and id of the latest messages read. A deleted row has no position, so the cursor is
    /// the last of them that still exists.
    cursors: VecDeque<(u64, String)>,
    /// True once the conversation's first message is no longer among the cursors.
    has_dropped_cursors: bool,
}

impl<'a> Pages<'a> {
    pub(super) const fn new(session: &'a Session, identity: &'a str) -> Self {
        Self { session, identity, cursors: VecDeque::new(), has_dropped_cursors: false }
    }

    /// Returns the next messages, oldest first, or `None` at the end.
    pub(super) async fn next(&mut self) -> Result<Option<Vec<TimelineItem>>, ExportError> {
        let mut page = loop {
            let Some((row, _)) = self.cursors.back() else {
                if self.has_dropped_cursors {
                    return Err(ExportError::Changed);
                }
                break self.below(0).await?;
            };
            let page = self.below(*row).await?;
            // A cursor that exists after the request also existed during it.
            if !self.drop_deleted_cursors().await? {
                break page;
            }
        };
        page.reverse();
        for item in &page {
            self.cursors.push_back((item.message.row, item.message.message_id.clone()));
        }
        let excess = self.cursors.len().saturating_sub(CURSORS_MAX);
        self.cursors.drain(..excess);
        self.has_dropped_cursors |= excess > 0;
        Ok(Some(page).filter(|page| !page.is_empty()))
    }

    /// Returns true if the last cursor was deleted.
    async fn drop_deleted_cursors(&mut self) -> Result<bool, SessionError> {
        let before = self.cursors.len();
        while let Some((_, id)) = self.cursors.back()
            && find_item(self.session, id).await?.is_none()
        {
            self.cursors.pop_back();
        }
        Ok(self.cursors.len() < before)
    }

    async fn below(&self, row: u64) -> Result<Vec<TimelineItem>, SessionError> {
        let request = Request::Timeline {
            with: Some(self.identity.to_owned()),
            before: None,
            below: Some(row),
            after: None,
            limit: Some(PAGE_LEN),
            search: None,
        };
        match self.session.request(request).await? {
            Response::Timeline { items } => Ok(items),
            _ => Err(ClientError::Answer.into()),
        }
    }
}

/// Returns a message, or `None` if it has been deleted.
pub(super) async fn find_item(
    session: &Session,
    id: &str,
) -> Result<Option<TimelineItem>, SessionError> {
    match session.request(Request::Item { id: id.to_owned() }).await {
        Ok(Response::Item { item }) => Ok(Some(*item)),
        Ok(_) => Err(ClientError::Answer.into()),
        Err(error) if error.kind() == Some(ErrorKind::NoSuchMessage) => Ok(None),
        Err(error) => Err(error),
    }
}
