//! Decides which messages and reactions are announced to the user.

use std::collections::BTreeMap;

use tortalk_api::protocol::{ChatSummary, Notification, TimelineItem};
use tortalk_model::{IdentityKey, MessageId, UnixMillis};
use tortalk_seal::Content;
use tortalk_store::{Direction, StoreError, TimelineEntry};

use crate::{Driver, Engine};

/// The latest messages of a chat among which its notification is sought.
const SEARCHED_MAX: usize = 128;

/// The reaction that each private chat announces. A restart forgets them, as they are not unread.
#[derive(Default)]
pub(crate) struct Reactions(BTreeMap<IdentityKey, (MessageId, UnixMillis)>);

impl<D: Driver> Engine<D> {
    pub(crate) fn notifies(&self, entry: &TimelineEntry) -> Result<bool, StoreError> {
        Ok(self.is_news(entry)
            && (self.mentions_me(entry)
                || !self.core.store.chat_state(&entry.message.contact)?.is_muted)
            && !self.continues_album(entry)?)
    }

    /// Records the other party's reaction, unless it would displace a message's notification.
    pub(crate) fn record_reaction(&mut self, id: &MessageId) -> Result<(), StoreError> {
        let store = &self.core.store;
        let Some(message) = store.message(id)? else { return Ok(()) };
        if message.direction == Direction::Outgoing
            && !store.is_group(&message.contact)?
            && store.unread_from(&message.contact)? == 0
            && !store.chat_state(&message.contact)?.is_muted
        {
            self.reactions.0.insert(message.contact, (*id, self.driver.now().wall));
        }
        Ok(())
    }

    /// Takes the latest unread mention of the user. One in an edit can be newer than every message.
    pub(super) fn notification_of(
        &mut self,
        party: &IdentityKey,
        chat: &ChatSummary,
        mention: Option<(TimelineEntry, UnixMillis)>,
    ) -> Result<Option<Box<Notification>>, StoreError> {
        let newest = self.newest_notification(party, chat)?;
        match mention {
            Some((entry, at)) if newest.as_ref().is_none_or(|newest| newest.at < at.0) => {
                Ok(Some(Box::new(Notification::new(self.render_preview(&entry)?, None, at.0))))
            }
            _ => Ok(newest),
        }
    }

    fn newest_notification(
        &mut self,
        party: &IdentityKey,
        chat: &ChatSummary,
    ) -> Result<Option<Box<Notification>>, StoreError> {
        if chat.unread == 0 && !chat.muted {
            return self.reaction_notification(party);
        }
        self.reactions.0.remove(party);
        if chat.muted {
            return Ok(None);
        }
        if let Some(last) = chat.conversation.last.as_ref().filter(|last| last.view().notifies) {
            let at = last.message.stored_at;
            return Ok(Some(Box::new(Notification::new(last.clone(), None, at))));
        }
        let (mut before, mut unread) = (None, chat.unread);
        for _ in 0..SEARCHED_MAX {
            let Some(entry) = self.core.store.entry_stored_before(party, before)? else { break };
            if self.notifies(&entry)? {
                let item = self.render_preview(&entry)?;
                return Ok(Some(Box::new(Notification::new(item, None, entry.message.at.0))));
            }
            (before, unread) = (Some(entry.message.row), unread - u64::from(!entry.message.read));
            if unread == 0 {
                break;
            }
        }
        Ok(None)
    }

    fn reaction_notification(
        &mut self,
        party: &IdentityKey,
    ) -> Result<Option<Box<Notification>>, StoreError> {
        let Some(&(id, at)) = self.reactions.0.get(party) else { return Ok(None) };
        let entry = self.core.store.timeline_entry(&id)?;
        let item = entry.map(|entry| self.render_preview(&entry)).transpose()?;
        let announce = |item: TimelineItem| {
            let reactions = &item.view.as_ref()?.reactions;
            let theirs = reactions.iter().find(|one| one.authors.iter().any(|by| !by.is_me))?;
            let theirs = Some(theirs.clone());
            Some(Box::new(Notification::new(item, theirs, at.0)))
        };
        Ok(item.and_then(announce))
    }

    fn is_news(&self, entry: &TimelineEntry) -> bool {
        let part = entry.annotations.group.as_ref();
        !entry.message.read
            && !entry.annotations.deleted
            && !matches!(entry.content, Content::TimerChange(_) | Content::Deleted)
            && (entry.content != Content::Call || self.is_missed_call(entry))
            && part.is_none_or(|part| !self.is_me(&part.author))
    }

    /// Returns true if an earlier picture has announced this one's album, and it adds no caption.
    fn continues_album(&self, entry: &TimelineEntry) -> Result<bool, StoreError> {
        Ok(entry.content.text().is_none_or(str::is_empty) && self.joins_album(entry)?)
    }
}
