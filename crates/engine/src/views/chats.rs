//! The chat list.

use core::cmp::Reverse;
use std::collections::BTreeMap;

use tortalk_api::protocol::{ChatId, ChatStanding, ChatSummary, Draft};
use tortalk_mesh::{Contact, ContactStatus, NOTE_TO_SELF};
use tortalk_model::UnixMillis;
use tortalk_records::Placement;
use tortalk_store::StoreError;

use crate::render::is_tombstone;
use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Answers the request `chat_list`. Call it between batches.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn chat_list(&mut self) -> Result<Vec<ChatSummary>, StoreError> {
        self.views.record_fetch();
        let contacts = self.core.contacts()?.all().iter().filter(|one| !is_tombstone(one));
        let mut parties: Vec<_> = contacts
            .map(|one| (one.identity, one.added_at, one.name.clone(), standing(one)))
            .collect();
        parties.push((NOTE_TO_SELF, UnixMillis(0), String::new(), ChatStanding::Accepted));

        parties.extend(self.core.groups.iter().map(|group| {
            (group.id(), UnixMillis(0), group.state().name.clone(), ChatStanding::Accepted)
        }));
        let store = &self.core.store;
        let newest: BTreeMap<_, _> =
            store.newest()?.into_iter().map(|last| (last.contact, last.at)).collect();
        let (unread, mut states) =
            (BTreeMap::from_iter(store.unread()?), BTreeMap::from_iter(store.chat_states()?));
        let settings = BTreeMap::from_iter(store.conversations()?);
        parties.sort_by_cached_key(|(party, added_at, name, _)| {
            let is_pinned =
                settings.get(party).is_some_and(|one| one.placement == Placement::Pinned);
            (Reverse((is_pinned, *newest.get(party).unwrap_or(added_at))), name.clone())
        });

        let mut chats = Vec::new();
        for (party, _, _, standing) in parties {
            let (mut chat, state) =
                (ChatSummary::default(), states.remove(&party).unwrap_or_default());
            chat.id = self.core.store.chat_number(&party)?.map(ChatId::new);
            (chat.identity, chat.standing) = (party.to_string(), standing);
            (chat.unread, chat.muted) = (unread.get(&party).copied().unwrap_or(0), state.is_muted);
            let draft = Draft::new(state.draft, state.draft_reply.map(|id| id.to_string()));
            chat.draft = (draft != Draft::default()).then_some(draft);
            chat.is_group = self.core.groups.get(&party).is_some();
            chats.push((party, chat));
        }
        self.add_avatars(&mut chats)?;
        Ok(chats.into_iter().map(|(_, chat)| chat).collect())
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
