//! Deleting messages and clearing conversations.
//!
//! A deleted message leaves its entry in `message_id` as a tombstone. Its nonce is overwritten, and
//! the write-ahead log is truncated after the commit, so nothing in a file decrypts to it.

use tortalk_model::{IdentityKey, MessageId};
use tortalk_seal::BodyType;

use crate::actions::OWN_ON;
use crate::changes::Change;
use crate::error::StoreError;
use crate::group_usage::Tally;
use crate::messages::{Direction, Fixed, MessageRow, message_columns};
use crate::store::Store;

/// Messages deleted per transaction when a conversation is cleared. They take about 50 ms.
const CLEAR_BATCH: usize = 4_096;

/// The oldest messages up to a row, except those that are still being delivered.
pub(crate) const CLEARABLE: &str = "SELECT id, direction FROM message
    WHERE conversation = ?1 AND shown = 1 AND id <= ?2 AND NOT EXISTS
        (SELECT 1 FROM delivery WHERE message = message.id AND retry_at IS NOT NULL)
    ORDER BY id LIMIT ?3";
/// The last incoming message in conversation order, which has its chain's highest counter.
const LAST_INCOMING: &str = message_columns!(
    "WHERE conversation = ?1 AND shown = 1 AND direction = 0 ORDER BY place DESC LIMIT 1"
);

impl Store {
    /// Returns true while [`Store::work`] is still clearing the conversation with this party.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    pub fn is_clearing(&self, peer: &IdentityKey) -> Result<bool, StoreError> {
        let Some(id) = self.db.person(peer)? else { return Ok(false) };
        let query = "SELECT 1 FROM conversation WHERE id = ?1 AND clearing IS NOT NULL";
        Ok(self.db.row(query, [id], |_| Ok(()))?.is_some())
    }

    pub(crate) fn delete_message(&mut self, id: &MessageId) -> Result<(), StoreError> {
        self.db.any_message(id)?.map_or(Ok(()), |row| self.delete_message_row(&row))
    }

    /// Deletes a message, and reports that if it was visible.
    pub(crate) fn delete_message_row(&mut self, row: &MessageRow) -> Result<(), StoreError> {
        if row.is_shown() {
            self.keep_offering(row)?;
            let id = self.record_erased(row)?;
            self.changes.push(Change::Deleted(self.db.identity(row.conversation)?, id));
            self.erase_traces(row.row)?;
            self.conversations.forget(row.conversation);
            self.has_erased = true;
        } else if self.db.attachment_name(row.row)?.is_some() {
            self.delete_attachment(row.row)?;
            self.has_erased = true;
        } else {
            let opened = row.open(&self.db);
            self.has_erased |= opened.is_ok_and(|it| it.body_type() == BodyType::AVATAR);
        }
        self.delete_row(row)
    }

    /// Removes a visible message's text from the search index, and deletes its file, our edits of
    /// it and reactions to it. A deletion has no content, and must still reach the contact.
    // req: ACT-12
    pub(crate) fn erase_traces(&mut self, row: i64) -> Result<(), StoreError> {
        self.index.replace(row, "");
        self.delete_attachment(row)?;
        for action in self.db.rows(OWN_ON, [row], MessageRow::from_row)? {
            if action.open(&self.db)?.body().body_type() != BodyType::DELETE {
                self.delete_row(&action)?;
            }
        }
        Ok(())
    }

    /// Deletes a row of `message` with everything that references it.
    pub(crate) fn delete_row(&mut self, row: &MessageRow) -> Result<(), StoreError> {
        if row.direction == Direction::Outgoing
            && let Some(envelope_id) = self.db.outgoing_state(row.row)?.envelope_id
        {
            self.drop_envelope(&envelope_id)?;
        }
        if !row.is_shown() {
            self.db.execute("DELETE FROM relation WHERE message = ?1", [row.row])?;
            self.db.execute("DELETE FROM waiting_action WHERE message = ?1", [row.row])?;
        }
        self.delete_finished_row(row.row, row.direction)?;
        self.rewind_proof_cursor()
    }

    /// Deletes a row that has no envelope and is no action.
    fn delete_finished_row(&mut self, row: i64, direction: Direction) -> Result<(), StoreError> {
        match direction {
            Direction::Outgoing => {
                self.drop_all_evidence(row)?;
                self.db.execute("DELETE FROM delivery WHERE message = ?1", [row])?;
            }
            Direction::Incoming => {
                let sender = "SELECT unread_from FROM incoming WHERE message = ?1";
                let unread_from = self.db.row(sender, [row], |found| found.get(0))?;
                self.count_unread(unread_from.flatten(), None)?;
                self.db.execute("DELETE FROM incoming WHERE message = ?1", [row])?;
            }
        }
        self.db.execute("DELETE FROM timer WHERE message = ?1", [row])?;
        self.db.tally_message(row, Tally::Subtract)?;
        self.db.execute("DELETE FROM message WHERE id = ?1", [row])?;
        self.db.execute("UPDATE nonce SET bytes = zeroblob(24) WHERE message = ?1", [row])?;
        Ok(())
    }

    /// Remembers that a message's position in its chain was filled. Returns its id.
    fn record_erased(&mut self, row: &MessageRow) -> Result<MessageId, StoreError> {
        let opened = row.open(&self.db)?;
        if let Fixed::Incoming(fixed) = &opened.fixed
            && fixed.counter > 0
        {
            self.change_conversation(row.conversation, |stored| {
                let counter = fixed.counter.max(stored.erased_in(&fixed.chain_id));
                stored.erased = Some((fixed.chain_id, counter));
            })?;
        }
        Ok(opened.id)
    }

    pub(crate) fn clear_conversation(&mut self, peer: &IdentityKey) -> Result<(), StoreError> {
        let id = self.intern_conversation(peer)?;
        if let Some(last) = self.db.row(LAST_INCOMING, [id], MessageRow::from_row)? {
            self.record_erased(&last)?;
        }
        let through = self.db.next_message_row()? - 1;
        self.db.execute("UPDATE conversation SET clearing = ?2 WHERE id = ?1", (id, through))?;
        self.has_clearing |= !self.clear_batch(id, through)?;
        Ok(())
    }

    /// Clears more of a conversation, in its own transaction. Returns true if more may remain.
    pub(crate) fn continue_clearing(&mut self) -> Result<bool, StoreError> {
        let next = "SELECT id, clearing FROM conversation WHERE clearing IS NOT NULL LIMIT 1";
        let Some((id, through)) = self.db.row(next, [], |row| Ok((row.get(0)?, row.get(1)?)))?
        else {
            return Ok(false);
        };
        self.in_own_transaction(|store| store.clear_batch(id, through).map(drop))?;
        Ok(true)
    }

    /// Deletes the next batch of a conversation's messages. Returns true if it was the last.
    fn clear_batch(&mut self, id: i64, through: i64) -> Result<bool, StoreError> {
        let found = self.db.rows(CLEARABLE, (id, through, CLEAR_BATCH as i64), |row| {
            Ok((row.get(0)?, Direction::of_column(row.get(1)?)?))
        })?;
        for &(row, direction) in &found {
            if let Some(message) = self.db.message_with_file(row)? {
                self.keep_offering(&message)?;
            }
            self.erase_traces(row)?;
            self.delete_finished_row(row, direction)?;
        }
        self.rewind_proof_cursor()?;
        self.conversations.forget(id);
        let is_last = found.len() < CLEAR_BATCH;
        if is_last {
            self.db.execute("UPDATE conversation SET clearing = NULL WHERE id = ?1", [id])?;
            self.changes.push(Change::Cleared(self.db.identity(id)?));
            self.has_erased = true;
        }
        Ok(is_last)
    }
}
