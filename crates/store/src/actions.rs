//! Applying reactions, edits and deletions to their targets (spec/actions.md).
//!
//! The effect of an action is stored in its target's row, so reading a message needs no join. An
//! incoming action is kept only while it waits for its target.

use tortalk_model::limits::ACTION_WAITS_FOR;
use tortalk_model::{MessageId, UnixMillis};
use tortalk_records::{IncomingMessage, Party, WaitingActions};
use tortalk_seal::{Action, Body};

use crate::apply::column_of_time;
use crate::changes::Change;
use crate::db::Db;
use crate::error::StoreError;
use crate::ids::{ALIAS, Lookup, NO_ROW, Tag};
use crate::messages::{Direction, MessageRow, OpenedRow, message_columns};
use crate::reads::column_of_limit;
use crate::store::Store;

pub(crate) const WAITING_FOR: &str = message_columns!(
    "WHERE id IN (SELECT message FROM waiting_action WHERE conversation = ?1 AND target = ?2)"
);
pub(crate) const OWN_ON: &str =
    message_columns!("WHERE id IN (SELECT message FROM relation WHERE target = ?1) ORDER BY id");
pub(crate) const LATEST_OWN: &str = message_columns!(
    "WHERE id IN (SELECT message FROM relation WHERE conversation = ?1
        ORDER BY message DESC LIMIT ?2) ORDER BY id DESC"
);
const WAITED_TOO_LONG: &str =
    message_columns!("WHERE id IN (SELECT message FROM waiting_action WHERE until < ?1)");

impl Store {
    pub(crate) fn put_action(
        &mut self,
        action: &IncomingMessage,
        targets: &[MessageId],
    ) -> Result<(), StoreError> {
        let id = &action.message_id;
        match self.db.message(id, Direction::Incoming)? {
            // An earlier version has stored it as unknown content.
            Some(row) if row.is_shown() => self.delete_message_row(&row)?,
            _ if self.db.has_id(id, Direction::Incoming)? => return Ok(()),
            _ => {}
        }
        let conversation = self.intern_conversation(&action.contact)?;
        let mut is_known = false;
        for target in targets {
            let lookup = self.db.target(conversation, target)?;
            is_known |= !matches!(lookup, Lookup::Unknown);
            if let Lookup::Found(row) = lookup {
                let change = self.annotate(&row, &action.body, Party::Them, action.received_at)?;
                self.changes.extend(change);
            }
        }
        let Some(target) = targets.first().filter(|_| !is_known) else {
            return self.db.put_id(id, Direction::Incoming as i64, NO_ROW);
        };
        // req: ACT-06
        self.keep_waiting(action, conversation, self.db.ids.message(target))
    }

    /// Stores an action or a report until the target with this hash arrives.
    pub(crate) fn keep_waiting(
        &mut self,
        action: &IncomingMessage,
        conversation: i64,
        target: Tag,
    ) -> Result<(), StoreError> {
        let row = self.insert_incoming(action)?;
        let size = column_of_limit(action.body.to_bytes().map_or(0, |bytes| bytes.len()));
        let until = column_of_time(action.received_at.saturating_add(ACTION_WAITS_FOR));
        self.db.execute(
            "INSERT INTO waiting_action (message, conversation, target, size, until)
             VALUES (?1, ?2, ?3, ?4, ?5)",
            (row, conversation, target, size, until),
        )?;
        Ok(())
    }

    /// Applies the actions that wait for any of `ids` to a message. Returns true if one had an
    /// effect.
    // req: ACT-06
    pub(crate) fn adopt_actions(
        &mut self,
        (row, conversation): (i64, i64),
        ids: &[MessageId],
        now: UnixMillis,
    ) -> Result<bool, StoreError> {
        let mut has_changed = false;
        for id in ids {
            let params = (conversation, self.db.ids.message(id));
            for waiting in self.db.rows(WAITING_FOR, params, MessageRow::from_row)? {
                let IncomingMessage { message_id, body, .. } = self.db.incoming_of(&waiting)?;
                let target = self.db.visible_message(row)?;
                has_changed |= self.annotate(&target, &body, Party::Them, now)?.is_some();
                self.delete_row(&waiting)?;
                // It is applied, not deleted, so a repair must accept it again.
                self.db.put_id(&message_id, Direction::Incoming as i64, NO_ROW)?;
            }
        }
        Ok(has_changed)
    }

    pub(crate) fn adopt_earlier_actions(
        &mut self,
        id: &MessageId,
        earlier_ids: &[MessageId],
    ) -> Result<(), StoreError> {
        let found = self.db.message(id, Direction::Incoming)?;
        let Some(row) = found.filter(MessageRow::is_shown) else { return Ok(()) };
        let now = self.db.incoming_of(&row)?.received_at;
        if self.adopt_actions((row.row, row.conversation), earlier_ids, now)? {
            self.changes.push(Change::Added(*id));
        }
        Ok(())
    }

    // req: ACT-23
    pub(crate) fn put_alias(
        &mut self,
        id: &MessageId,
        alias: &MessageId,
    ) -> Result<(), StoreError> {
        match self.db.any_message(id)?.filter(MessageRow::is_shown) {
            Some(row) if !self.db.is_known(alias)? => self.db.put_id(alias, ALIAS, row.row),
            _ => Ok(()),
        }
    }

    pub(crate) fn apply_own_action(
        &mut self,
        action: &MessageId,
        target: &MessageId,
    ) -> Result<(), StoreError> {
        let Some(row) = self.db.message(action, Direction::Outgoing)? else { return Ok(()) };
        let Lookup::Found(target) = self.db.target(row.conversation, target)? else {
            return Ok(());
        };
        let opened = row.open(&self.db)?;
        let change = self.annotate(&target, &opened.body(), Party::Us, opened.stored_at())?;
        self.changes.extend(change);
        self.db.execute(
            "INSERT INTO relation (message, conversation, target) VALUES (?1, ?2, ?3)
             ON CONFLICT DO NOTHING",
            (row.row, row.conversation, target.row),
        )?;
        Ok(())
    }

    pub(crate) fn expire_waiting_actions(&mut self, before: i64) -> Result<(), StoreError> {
        let found = self.db.rows(WAITED_TOO_LONG, [before], MessageRow::from_row)?;
        self.has_erased |= !found.is_empty();
        found.iter().try_for_each(|row| self.delete_row(row))
    }

    /// Applies an action to a visible message, and returns its effect.
    fn annotate(
        &mut self,
        target: &MessageRow,
        body: &Body,
        actor: Party,
        now: UnixMillis,
    ) -> Result<Option<Change>, StoreError> {
        let Some(action) = body.action() else { return Ok(None) };
        let mut message = target.open(&self.db)?;
        let original = (target.direction.author(), &message.original_content());
        if !message.annotations.apply(action, actor, original) {
            return Ok(None);
        }
        let change = match action {
            Action::React { .. } => Change::Reacted(message.id, actor),
            Action::Edit { .. } => {
                self.index.replace(target.row, &message.text());
                Change::Edited(message.id)
            }
            // req: ACT-10
            Action::Delete => {
                self.erase_content(target, &mut message, now)?;
                Change::DeletedForEveryone(message.id)
            }
        };
        self.reseal_message(target, target.number, &message)?;
        Ok(Some(change))
    }

    /// Erases the body of a message that was deleted for everyone. The caller stores `message`.
    pub(crate) fn erase_content(
        &mut self,
        target: &MessageRow,
        message: &mut OpenedRow,
        now: UnixMillis,
    ) -> Result<(), StoreError> {
        message.erase_body();
        self.erase_traces(target.row)?;
        self.has_erased = true;
        if target.direction == Direction::Incoming {
            // Nothing is left to read.
            self.change_incoming_row(target.row, |state| state.read = true)?;
            self.start_timer_of(target.row, now)?;
        }
        Ok(())
    }
}

impl Db {
    pub(crate) fn waiting_actions(&self, conversation: i64) -> Result<WaitingActions, StoreError> {
        let query =
            "SELECT count(*), ifnull(sum(size), 0) FROM waiting_action WHERE conversation = ?1";
        let totals = self.row(query, [conversation], |row| {
            Ok((row.get::<_, i64>(0)?.cast_unsigned(), row.get::<_, i64>(1)?.cast_unsigned()))
        })?;
        let (count, bytes) = totals.unwrap_or_default();
        Ok(WaitingActions::default().plus(count, bytes))
    }
}
