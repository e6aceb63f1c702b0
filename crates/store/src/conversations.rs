//! Rows of `conversation`: the settings, and what is remembered of deleted messages.

use tortalk_model::{ChainId, IdentityKey};
use tortalk_records::{Conversation, Placement};
use tortalk_seal::TimerSetting;

use crate::changes::Change;
use crate::db::Db;
use crate::error::StoreError;
use crate::rows;
use crate::sealed_column::{ColumnAad, Table};
use crate::store::Store;

/// The sealed part of a conversation.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct StoredConversation {
    pub(crate) settings: Conversation,
    /// The chain and the highest counter of the deleted incoming messages. Up to there, a message
    /// that is not stored is not taken for a missing one.
    pub(crate) erased: Option<(ChainId, u64)>,
    /// The first row that was stored after the contact's last key change.
    pub(crate) key_changed_at: Option<i64>,
}

impl StoredConversation {
    /// Returns the highest deleted counter of this chain, or 0.
    pub(crate) fn erased_in(&self, chain_id: &ChainId) -> u64 {
        self.erased.filter(|(chain, _)| chain == chain_id).map_or(0, |(_, counter)| counter)
    }
}

impl Store {
    /// Returns the settings of every conversation, in no particular order.
    ///
    /// # Errors
    ///
    /// If the database cannot be read or a row is damaged.
    pub fn conversations(&self) -> Result<Vec<(IdentityKey, Conversation)>, StoreError> {
        let found = self.db.rows("SELECT id, sealed FROM conversation", [], |row| {
            Ok((row.get(0)?, row.get::<_, Option<Vec<u8>>>(1)?))
        })?;
        let open = |(id, sealed)| {
            Ok((self.db.identity(id)?, self.db.open_conversation(id, sealed)?.settings))
        };
        found.into_iter().map(open).collect()
    }

    /// Returns the id of the conversation with `peer`, inserting a row if needed.
    pub(crate) fn intern_conversation(&mut self, peer: &IdentityKey) -> Result<i64, StoreError> {
        let id = self.db.intern_person(peer, &mut *self.entropy)?;
        self.db.execute(INSERT, [id])?;
        Ok(id)
    }

    pub(crate) fn set_placement(
        &mut self,
        peer: &IdentityKey,
        placement: Placement,
    ) -> Result<(), StoreError> {
        let id = self.intern_conversation(peer)?;
        self.change_conversation(id, |stored| stored.settings.placement = placement)
    }

    pub(crate) fn merge_timer(
        &mut self,
        peer: &IdentityKey,
        timer: TimerSetting,
    ) -> Result<(), StoreError> {
        let id = self.intern_conversation(peer)?;
        // req: ACT-16
        self.change_conversation(id, |stored| {
            stored.settings.timer =
                stored.settings.timer.map(TimerSetting::unlocked).max(Some(timer));
        })
    }

    /// Lists an archived or deleted conversation again, because it has a new message.
    pub(crate) fn relist(&mut self, id: i64) -> Result<(), StoreError> {
        self.change_conversation(id, |stored| {
            if matches!(stored.settings.placement, Placement::Archived | Placement::Deleted) {
                stored.settings.placement = Placement::Listed;
            }
        })
    }

    pub(crate) fn change_conversation(
        &mut self,
        id: i64,
        change: impl FnOnce(&mut StoredConversation),
    ) -> Result<(), StoreError> {
        let before = self.db.conversation(id)?;
        let mut stored = before;
        change(&mut stored);
        if stored == before {
            return Ok(());
        }
        let plaintext = rows::conversation(&stored);
        let sealed = conversation_aad(id).seal(&self.db.key, &mut *self.entropy, &plaintext);
        self.db.execute("UPDATE conversation SET sealed = ?2 WHERE id = ?1", (id, sealed))?;
        if stored.settings != before.settings {
            self.changes.push(Change::Conversation(self.db.identity(id)?));
        }
        Ok(())
    }
}

impl Db {
    pub(crate) fn conversation(&self, id: i64) -> Result<StoredConversation, StoreError> {
        let query = "SELECT sealed FROM conversation WHERE id = ?1";
        self.open_conversation(id, self.row(query, [id], |row| row.get(0))?.flatten())
    }

    fn open_conversation(
        &self,
        id: i64,
        sealed: Option<Vec<u8>>,
    ) -> Result<StoredConversation, StoreError> {
        sealed.map_or_else(
            || Ok(StoredConversation::default()),
            |sealed| conversation_aad(id).open(&self.key, &sealed, rows::read_conversation),
        )
    }
}

/// Inserts the conversation with a `person`, unless it exists.
pub(crate) const INSERT: &str =
    "INSERT INTO conversation (id, peer) VALUES (?1, ?1) ON CONFLICT DO NOTHING";

pub(crate) fn conversation_aad(id: i64) -> ColumnAad {
    ColumnAad::new(Table::Conversation, id)
}
