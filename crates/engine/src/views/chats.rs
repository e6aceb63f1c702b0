//! The chat list.

use core::cmp::Reverse;
use std::collections::BTreeMap;

use tortalk_api::protocol::{
    ChatId, ChatStanding, ChatSummary, ConversationLine, Draft, FileState,
};
use tortalk_groups::{Group, Post};
use tortalk_mesh::{Contact, ContactStatus, NOTE_TO_SELF};
use tortalk_model::IdentityKey;
use tortalk_store::StoreError;

use crate::render::is_tombstone;
use crate::requests::{PlanError, command_error};
use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Answers the request `chat_list`. Call it between batches.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn chat_list(&mut self) -> Result<Vec<ChatSummary>, StoreError> {
        self.views.record_fetch();
        let lines = self.contact_lines()?;
        let contacts = self.core.contacts()?.all().iter().filter(|one| !is_tombstone(one));
        let mut parties = Vec::from_iter(
            contacts
                .zip(lines)
                .map(|(one, line)| (one.identity, standing(one), Some(Box::new(line)))),
        );
        let others = self.core.groups.iter().map(Group::id).chain([NOTE_TO_SELF]);
        parties.extend(others.map(|party| (party, ChatStanding::Accepted, None)));

        let store = &self.core.store;
        let newest = store.newest_entries()?.into_iter();
        let newest = BTreeMap::from_iter(newest.map(|last| (last.message.contact, last)));
        let (unread, mut states) =
            (BTreeMap::from_iter(store.unread()?), BTreeMap::from_iter(store.chat_states()?));
        let mut settings = BTreeMap::from_iter(store.conversations()?);

        let mut chats = Vec::new();
        for (party, standing, contact) in parties {
            let mut chat = ChatSummary::default();
            let state = states.remove(&party).unwrap_or_default();
            chat.id = self.core.store.chat_number(&party)?.map(ChatId::new);
            (chat.identity, chat.standing) = (party.to_string(), standing);
            (chat.unread, chat.muted) = (unread.get(&party).copied().unwrap_or(0), state.is_muted);
            let draft = Draft::new(state.draft, state.draft_reply.map(|id| id.to_string()));
            chat.draft = (draft != Draft::default()).then_some(draft);
            (chat.is_group, chat.contact) = (self.core.groups.get(&party).is_some(), contact);
            chat.can_write = self.check_writing(&party).is_ok();
            let (settings, last) =
                (settings.remove(&party).unwrap_or_default(), newest.get(&party));
            chat.conversation = self.render_conversation(&party, settings, last)?;
            let is_dormant = party == NOTE_TO_SELF || standing == ChatStanding::Blocked;
            let is_unused = chat.conversation.deleted || is_dormant && last.is_none();
            chat.hidden = is_unused && !chat.conversation.pinned && chat.draft.is_none();
            let mention = match chat.is_group && chat.unread > 0 {
                true => self.unread_mention(&party)?,
                false => None,
            };
            chat.mentioned = mention.is_some();
            chat.notification = self.notification_of(&party, &chat, mention)?;
            self.remove_unannounced(&party, &mut chat);
            chats.push((party, chat));
        }
        chats.sort_by_cached_key(|(party, chat)| {
            let added_at = chat.contact.as_ref().map_or(0, |contact| contact.added_at);
            let at = newest.get(party).map_or(added_at, |last| last.message.at.0);
            let name = (*party != NOTE_TO_SELF).then(|| chat.conversation.name.clone());
            (Reverse((chat.conversation.pinned, at)), name)
        });
        self.add_avatars(&mut chats)?;
        Ok(chats.into_iter().map(|(_, chat)| chat).collect())
    }

    /// A summary must stay true until `views_changed`, which neither the progress of a transfer nor
    /// the ageing of a gap causes.
    fn remove_unannounced(&self, party: &IdentityKey, chat: &mut ChatSummary) {
        if let Some(contact) = &mut chat.contact {
            contact.missing = self.core.mesh.reported_gap(party);
        }
        let ConversationLine { last, final_item, .. } = &mut chat.conversation;
        let notified = chat.notification.as_mut().map(|notification| &mut notification.item);
        let items = last.iter_mut().chain(final_item).chain(notified);
        for file in items.filter_map(|item| item.file.as_mut()) {
            if file.state == FileState::Transferring {
                (file.done, file.bytes_per_s, file.route) = (0, None, None);
            }
        }
    }

    /// Checks that a chat accepts a new message.
    pub(crate) fn check_writing(&self, party: &IdentityKey) -> Result<(), PlanError> {
        self.check_linked()?;
        match self.core.groups.get(party) {
            Some(group) => {
                Ok(group.check_post(&Post::Text(String::new(), None), None).map(drop)?)
            }
            None => {
                let checked = self.core.mesh.check_recipient(party);
                checked.map_err(|error| PlanError::Refused(command_error(&error)))
            }
        }
    }
}

const fn standing(contact: &Contact) -> ChatStanding {
    // After a key change on either side, the card follows without anyone's consent.
    let has_changed = contact.recovery.before.is_some() || contact.recovery.ask_by.is_some();
    match contact.standing {
        _ if contact.recovery.ended.is_some() => ChatStanding::Revoked,
        ContactStatus::Blocked | ContactStatus::Unwanted => ChatStanding::Blocked,
        ContactStatus::Accepted if contact.card.is_some() || has_changed => ChatStanding::Accepted,
        ContactStatus::Accepted => ChatStanding::Pending,
    }
}
