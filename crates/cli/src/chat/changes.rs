//! Shows reactions, edits, deletions and timer changes in the chat as they happen.

use tortalk_client::time_format;
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ContentKind, MessageChange, Request, Response, TimelineItem,
};

use super::Chat;
use super::connection::RequestFailure;
use crate::exit::{Exit, Failure};
use crate::items::{call_row, is_incoming};
use crate::lines::{preview, settled_file_state};
use crate::text;

impl Chat<'_, '_> {
    /// Fetches a message. Returns `None` if it has been deleted.
    pub(super) async fn item(&self, id: &str) -> Result<Option<TimelineItem>, RequestFailure> {
        match self.link.request_items(Request::Item { id: id.to_owned() }).await {
            Ok(Response::Item { item }) => Ok(Some(*item)),
            Ok(_) => Err(Failure::unexpected_response().into()),
            Err(RequestFailure::Failed(failure)) if failure.exit == Exit::NotFound => Ok(None),
            Err(failure) => Err(failure),
        }
    }

    /// Fetches the conversation's timer. An older node has none.
    pub(super) async fn check_timer(&mut self) -> Result<(), Failure> {
        let request = Request::Conversation { who: self.contact.identity.clone() };
        match self.link.request(request).await {
            Ok(Response::Conversation { conversation }) => self.on_timer(conversation.timer_s),
            _ => Ok(()),
        }
    }

    /// Reports every change, because a contact can change the timer without a visible message.
    fn on_timer(&mut self, seconds: u32) -> Result<(), Failure> {
        if std::mem::replace(&mut self.timer_s, seconds) == seconds {
            return Ok(());
        }
        self.sink.notice(&match seconds {
            0 => "New messages do not disappear".to_owned(),
            _ => format!("New messages disappear after {}", time_format::timer(seconds)),
        })
    }

    /// Handles the events that change messages or the conversation, and ignores all others.
    pub(super) async fn on_change_event(&mut self, line: EventLine) -> Result<(), RequestFailure> {
        let identity = match &line.event {
            // The chat marks every message that it shows.
            NodeEvent::MessageChanged { change: MessageChange::Read, .. } => return Ok(()),
            NodeEvent::MessageChanged { item, .. } => &item.message.identity,
            NodeEvent::Conversation { conversation } => &conversation.identity,
            NodeEvent::MessageDeleted { identity, .. }
            | NodeEvent::ConversationCleared { identity } => identity,
            _ => return Ok(()),
        };
        if *identity != self.contact.identity {
            return Ok(());
        }
        let is_printed = match &line.event {
            NodeEvent::MessageChanged { change, .. } => *change != MessageChange::Added,
            event => !matches!(event, NodeEvent::Conversation { .. }),
        };
        if is_printed && self.sink.is_json() {
            self.sink.object(&line)?;
        }
        match line.event {
            NodeEvent::MessageChanged { change, item } => self.on_change(change, *item).await,
            NodeEvent::Conversation { conversation } => Ok(self.on_timer(conversation.timer_s)?),
            NodeEvent::MessageDeleted { message_id, .. } => {
                if !self.on_deleted(&message_id).await? && self.shown.contains(&message_id) {
                    self.sink.notice("A message was deleted from this profile")?;
                }
                Ok(())
            }
            _ => {
                self.recheck_visible().await?;
                Ok(self.sink.notice("The messages of this conversation were deleted")?)
            }
        }
    }

    /// Redraws the messages on the screen, after events were missed or many were deleted at once.
    pub(super) async fn recheck_visible(&mut self) -> Result<(), RequestFailure> {
        self.has_deletion = true;
        let pending = self.pending_outgoing.keys().cloned();
        for id in self.sink.visible_ids().into_iter().chain(pending).collect::<Vec<_>>() {
            match self.item(&id).await? {
                Some(item) => self.redraw(item).await?,
                None => self.on_deleted(&id).await?,
            };
        }
        Ok(())
    }

    async fn on_change(
        &mut self,
        change: MessageChange,
        item: TimelineItem,
    ) -> Result<(), RequestFailure> {
        let id = item.message.message_id.clone();
        if change == MessageChange::Added {
            return if self.shown.contains(&id) { Ok(()) } else { self.show_message(item).await };
        }
        if item.kind == ContentKind::Deleted {
            self.has_deletion = true;
            self.pending_outgoing.remove(&id);
        }
        let is_redrawn = self.redraw(item.clone()).await?;
        if matches!(change, MessageChange::Edited | MessageChange::Deleted) {
            self.redraw_quotes_of(&id).await?;
        }
        if is_redrawn || self.sink.is_json() {
            return Ok(());
        }
        let name = text::one_line(&self.contact.name);
        let reacted =
            |who: &str, is_me| match item.view().reaction_of(|author| author.is_me == is_me) {
                Some(emoji) => format!("{who} reacted {emoji} to: {}", preview(&item)),
                None => format!("{who} removed a reaction to: {}", preview(&item)),
            };
        let notice = match change {
            // A call's row changes at the answer too, but has nothing new to say until its end.
            MessageChange::Edited if call_row(&item).is_some_and(|row| row.result.is_none()) => {
                return Ok(());
            }
            MessageChange::Edited => return self.show_message(item).await,
            MessageChange::Reacted | MessageChange::Deleted if self.is_group => {
                return self.show_message(item).await;
            }
            MessageChange::Reacted => reacted(&name, false),
            MessageChange::OwnReaction => reacted("You", true),
            MessageChange::Deleted if is_incoming(&item) => format!("{name} deleted a message"),
            MessageChange::Deleted => "You deleted a message for everyone".to_owned(),
            MessageChange::File if let Some(state) = settled_file_state(&item) => {
                format!("{}: {state}", preview(&item))
            }
            _ => return Ok(()),
        };
        Ok(self.sink.notice(&notice)?)
    }

    /// Returns true if the message was on the screen.
    async fn redraw(&mut self, mut item: TimelineItem) -> Result<bool, RequestFailure> {
        self.link.name_carriers(&mut item.message).await;
        let is_redrawn = self.sink.redraw(&item)?;
        if let Some(pending) = self.pending_outgoing.get_mut(&item.message.message_id) {
            // The state is left to `on_delivery_state`, which reports its change.
            item.message.state = pending.message.state.take();
            item.message.peers = pending.message.peers;
            *pending = item;
        }
        Ok(is_redrawn)
    }

    /// Removes a message's text from the screen. Returns true if it was there.
    async fn on_deleted(&mut self, id: &str) -> Result<bool, RequestFailure> {
        self.has_deletion = true;
        self.pending_outgoing.remove(id);
        let is_erased = self.sink.erase(id)?;
        self.redraw_quotes_of(id).await?;
        Ok(is_erased)
    }

    async fn redraw_quotes_of(&mut self, target: &str) -> Result<(), RequestFailure> {
        for id in self.sink.replies_to(target) {
            if let Some(reply) = self.item(&id).await? {
                self.redraw(reply).await?;
            }
        }
        Ok(())
    }
}
