//! The state of a chat that belongs to its view and not to the protocol.

use tortalk_model::{IdentityKey, MessageId};

use crate::contact_meta::ContactMeta;
use crate::rows::{self, MalformedRow, Plaintext};
use crate::stale_rows::StaleTable;
use crate::{Store, StoreError};

/// A chat's notices, draft and mute. They follow the contact to a new key, and end with their
/// removal.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ChatState {
    /// The id of the newest notice, even if it has ended; 0 before the first.
    pub last_notice: u64,
    /// The notices with their ids, oldest first.
    pub notices: Vec<(u64, StoredNotice)>,
    /// The identities whose claim to this contact has been reported.
    pub claimants: Vec<IdentityKey>,
    /// The text that the user has not sent yet.
    pub draft: String,
    /// The message that the draft replies to.
    pub draft_reply: Option<MessageId>,
    /// True if the chat does not notify.
    pub is_muted: bool,
}

/// An event that the user must learn of, even if no client was open when it happened.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum StoredNotice {
    /// The contact has requested this many delivered messages again.
    Resent(u64),
    /// A second identity has used the contact's recovery code.
    Claimed,
    /// The contact has exceeded their storage quota.
    Throttled,
    /// Another contact had the name that this one should get.
    NameTaken {
        /// That name.
        wanted: String,
        /// The name that they got.
        given: String,
    },
    /// The node has begun to use a relay from the contact's invite.
    RelayAdopted,
    /// The contact has linked a device.
    DeviceLinked,
    /// The contact has unlinked a device.
    DeviceUnlinked,
}

impl ContactMeta for ChatState {
    const PREFIX: &str = "chat ";

    fn encode(&self) -> Result<Plaintext, StoreError> {
        Ok(rows::chat_state(self))
    }

    fn decode(bytes: &[u8]) -> Result<Self, MalformedRow> {
        rows::read_chat_state(bytes)
    }
}

impl Store {
    /// Returns the number of the chat with a party, which a change of their key does not alter.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub fn chat_number(&self, party: &IdentityKey) -> Result<Option<u64>, StoreError> {
        Ok(self.db.person(party)?.map(i64::cast_unsigned))
    }

    /// Returns the other party of the chat with this number.
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn chat_party(&self, number: u64) -> Result<Option<IdentityKey>, StoreError> {
        let query = "SELECT id FROM person WHERE id = ?1";
        let person = self.db.row(query, [number.cast_signed()], |row| row.get(0))?;
        person.map(|person| self.db.identity(person)).transpose()
    }

    /// Returns the state of a contact's chat.
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn chat_state(&self, contact: &IdentityKey) -> Result<ChatState, StoreError> {
        self.contact_meta(contact)
    }

    /// Returns the states that differ from the default.
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn chat_states(&self) -> Result<Vec<(IdentityKey, ChatState)>, StoreError> {
        self.read_contact_meta()
    }

    /// Replaces the state of a contact's chat, in the open transaction.
    ///
    /// # Errors
    /// As [`Self::apply`].
    pub fn put_chat_state(
        &mut self,
        contact: &IdentityKey,
        state: &ChatState,
    ) -> Result<(), StoreError> {
        self.change(|store| {
            store.db.intern_person(contact, &mut *store.entropy)?;
            store.replace_chat_state(contact, state)
        })
    }

    /// Erases a chat's draft, and keeps its notices.
    pub(crate) fn drop_draft(&mut self, contact: &IdentityKey) -> Result<(), StoreError> {
        let old = self.chat_state(contact).unwrap_or_default();
        let state = ChatState { draft: String::new(), draft_reply: None, ..old };
        self.replace_chat_state(contact, &state)
    }

    pub(crate) fn replace_chat_state(
        &mut self,
        contact: &IdentityKey,
        state: &ChatState,
    ) -> Result<(), StoreError> {
        // A draft that has only grown leaves nothing in the log that the new one lacks.
        if !self.chat_state(contact).is_ok_and(|old| state.draft.starts_with(&old.draft)) {
            self.mark_erased(StaleTable::Meta);
        }
        self.put_contact_meta(contact, state)
    }
}
