//! The unread messages of a conversation.

use tortalk_model::{IdentityKey, MessageId};

use crate::messages::{MessageRow, message_columns};
use crate::rows::IncomingState;
use crate::{Direction, Store, StoreError, TimelineEntry};

const UNREAD: &str = message_columns!(
    "WHERE id IN (SELECT message FROM incoming WHERE unread_from = ?1 AND message > ?2
         ORDER BY message DESC LIMIT ?3)
     ORDER BY id DESC"
);

impl Store {
    /// Returns the last unread messages of a conversation that were stored after the row `after`,
    /// newest first.
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn unread_entries(
        &self,
        party: &IdentityKey,
        after: u64,
        limit: usize,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        let Some(person) = self.db.person(party)? else { return Ok(Vec::new()) };
        let [after, limit] = [after, limit as u64].map(|one| one.try_into().unwrap_or(i64::MAX));
        let rows = self.db.rows(UNREAD, [person, after, limit], MessageRow::from_row)?;
        rows.iter().map(|row| self.entry(row)).collect()
    }

    /// Makes a visible incoming message unread again, in the open transaction. Its timer goes on.
    ///
    /// # Errors
    /// As [`Self::apply`].
    pub fn mark_unread(&mut self, id: &MessageId) -> Result<(), StoreError> {
        self.change(|store| {
            let row = store.db.message(id, Direction::Incoming)?.filter(MessageRow::is_shown);
            let Some(row) = row else { return Ok(()) };
            let (before, state) = store.db.incoming_state(row.row)?;
            let (now, state) = (Some(row.conversation), IncomingState { read: false, ..state });
            store.count_unread(before, now)?;
            store.put_incoming_state(row.row, now, &state)
        })
    }
}
