//! Storing messages and changing their state.

use tortalk_model::MessageId;
use tortalk_records::{Annotations, Evidence, IncomingMessage, OutgoingMessage};
use tortalk_seal::{Body, BodyKind, BodyType, stored_fields};

use crate::changes::Change;
use crate::error::StoreError;
use crate::group_usage::Tally;
use crate::ids::ALIAS;
use crate::messages::{
    Direction, Fixed, MessageRow, OpenedRow, delivery_aad, incoming_aad, message_aad,
};
use crate::order::{Author, OrderedMessage};
use crate::rows::{self, IncomingFixed, IncomingState, OutgoingFixed, OutgoingState};
use crate::search::IndexEntry;
use crate::store::Store;
use crate::{apply, timers};

impl Store {
    pub(crate) fn put_outgoing(&mut self, message: &OutgoingMessage) -> Result<(), StoreError> {
        if self.db.has_id(&message.message_id, Direction::Outgoing)? {
            return Ok(());
        }
        let conversation = self.intern_conversation(&message.contact)?;
        let fixed = Fixed::Outgoing(OutgoingFixed::of(message));
        let row = self.insert_message(conversation, message.message_id, fixed)?;
        self.put_progress(row, conversation, message)
    }

    pub(crate) fn replace_outgoing(&mut self, message: &OutgoingMessage) -> Result<(), StoreError> {
        let id = &message.message_id;
        let Some(old) = self.db.message(id, Direction::Outgoing)? else { return Ok(()) };
        // Its key belongs to the old signed bytes.
        let (protection, _) = self.db.protection(id)?;
        let fixed = Fixed::Outgoing(OutgoingFixed { protection, ..OutgoingFixed::of(message) });
        let replaced = OpenedRow { fixed, ..old.open(&self.db)? };
        self.reseal_message(&old, column_of_counter(message.counter), &replaced)?;
        // The contact's replies and reactions will name its new id.
        let on_wire = stored_fields(&message.signed).map(|fields| {
            tortalk_model::message_id::message_id(&fields.sender, &fields.audience, &fields.nonce)
        });
        if let Some(on_wire) = on_wire.filter(|on_wire| on_wire != id) {
            self.db.put_id(&on_wire, ALIAS, old.row)?;
        }
        self.drop_all_evidence(old.row)?;
        self.put_progress(old.row, old.conversation, message)
    }

    /// Stores the state and evidence of an outgoing message.
    fn put_progress(
        &mut self,
        row: i64,
        recipient: i64,
        message: &OutgoingMessage,
    ) -> Result<(), StoreError> {
        let state = OutgoingState {
            envelope_id: message.envelope_id,
            attempts: message.attempts,
            next_try: message.next_try,
            receipted: message.evidence.iter().any(is_receipt),
        };
        self.put_outgoing_state(row, recipient, &state)?;
        for evidence in &message.evidence {
            self.put_evidence(row, &message.message_id, evidence)?;
        }
        Ok(())
    }

    pub(crate) fn put_incoming(&mut self, message: &IncomingMessage) -> Result<(), StoreError> {
        let id = message.message_id;
        // req: ACT-13
        if self.db.has_id(&id, Direction::Incoming)? {
            return Ok(());
        }
        if let Body::FileReport(report) = &message.body {
            return self.put_file_report(message, report);
        }
        // Only its id is kept, so that a replaced picture leaves no copy.
        if let Body::Avatar(avatar) = &message.body {
            self.put_avatar(&message.contact, avatar)?;
            return self.db.put_id(&id, Direction::Incoming as i64, crate::ids::NO_ROW);
        }
        let row = self.insert_incoming(message)?;
        if message.body.body_type().properties().shown
            && let Some(conversation) = self.db.person(&message.contact)?
            && self.adopt_actions((row, conversation), &[id], message.received_at)?
            && self.changes.last() != Some(&Change::Added(id))
        {
            self.changes.push(Change::Added(id));
        }
        Ok(())
    }

    /// Inserts an incoming message with its state, and returns its row.
    pub(crate) fn insert_incoming(&mut self, message: &IncomingMessage) -> Result<i64, StoreError> {
        let conversation = self.intern_conversation(&message.contact)?;
        let fixed = Fixed::Incoming(IncomingFixed::of(message));
        let row = self.insert_message(conversation, message.message_id, fixed)?;
        let is_unread = message.body.body_type().properties().shown && !message.read;
        let unread_from = is_unread.then_some(conversation);
        self.count_unread(None, unread_from)?;
        let state = IncomingState { receipt_at: message.receipt_at, read: message.read };
        self.put_incoming_state(row, unread_from, &state)?;
        Ok(row)
    }

    /// Inserts the row of a message and returns its number.
    fn insert_message(
        &mut self,
        conversation: i64,
        id: MessageId,
        fixed: Fixed,
    ) -> Result<i64, StoreError> {
        self.insert_row(conversation, id, fixed, false)
    }

    /// Stores an outgoing message that is not shown, whatever its type. Returns its row.
    pub(crate) fn put_hidden(
        &mut self,
        conversation: i64,
        message: &OutgoingMessage,
    ) -> Result<i64, StoreError> {
        let fixed = Fixed::Outgoing(OutgoingFixed::of(message));
        let row = self.insert_row(conversation, message.message_id, fixed, true)?;
        self.put_progress(row, conversation, message).map(|()| row)
    }

    fn insert_row(
        &mut self,
        conversation: i64,
        id: MessageId,
        fixed: Fixed,
        is_hidden: bool,
    ) -> Result<i64, StoreError> {
        let (direction, number, by) = match &fixed {
            Fixed::Incoming(fixed) => (Direction::Incoming, None, Author::of_incoming(fixed)),
            Fixed::Outgoing(fixed) => (
                Direction::Outgoing,
                column_of_counter(fixed.counter),
                Author::Us(fixed.written_at),
            ),
        };
        let message = OpenedRow { id, annotations: Annotations::default(), fixed };
        let (row, body_type) = (self.db.next_message_row()?, message.body_type());
        let is_shown = body_type.properties().shown && !is_hidden;
        let mut place = None;
        if is_shown {
            place =
                Some(self.conversations.put(&self.db, conversation, OrderedMessage { row, by })?);
        }
        self.write_row((row, conversation, direction), number, place, &message)?;
        let is_plain = matches!(
            body_type.kind(),
            BodyKind::Text | BodyKind::ContactRequest | BodyKind::Unknown
        );
        if is_shown && !is_plain {
            self.changes.push(Change::Added(id));
        }
        Ok(row)
    }

    /// Writes a new row of `message`, which is shown if it has a place.
    pub(crate) fn write_row(
        &mut self,
        (row, conversation, direction): (i64, i64, Direction),
        number: Option<i64>,
        place: Option<i64>,
        message: &OpenedRow,
    ) -> Result<(), StoreError> {
        let (id, body_type, is_shown) = (message.id, message.body_type(), place.is_some());
        let aad = message_aad(row, conversation, direction, is_shown.into(), number);
        let (nonce, sealed) =
            aad.seal_detached(&self.db.key, &mut *self.entropy, &message.plaintext()?);
        if is_shown {
            self.index.add(IndexEntry { row, person: conversation }, &message.text());
            self.relist(conversation)?;
        }
        self.db.execute(
            "INSERT INTO message (id, conversation, direction, shown, number, place, sealed)
             VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
            (row, conversation, direction as i64, is_shown, number, place, sealed),
        )?;
        self.db.tally_message(row, Tally::Add)?;
        self.db.execute("INSERT INTO nonce (message, bytes) VALUES (?1, ?2)", (row, nonce))?;
        self.db.put_id(&id, direction as i64, row)?;
        if body_type == BodyType::TIMED
            && let Some(seconds) = message.body().lifetime()
        {
            self.db.execute(timers::INSERT, (row, seconds, None::<i64>))?;
        }
        if matches!(body_type, BodyType::FILE | BodyType::TIMED) {
            self.attach((row, conversation, direction), &message.content())?;
        }
        Ok(())
    }

    /// Replaces a row's sealed value. The new nonce makes the old value unreadable.
    pub(crate) fn reseal_message(
        &mut self,
        old: &MessageRow,
        number: Option<i64>,
        message: &OpenedRow,
    ) -> Result<(), StoreError> {
        let shown = old.is_shown().into();
        let aad = message_aad(old.row, old.conversation, old.direction, shown, number);
        let plaintext = message.plaintext()?;
        let (nonce, sealed) = aad.seal_detached(&self.db.key, &mut *self.entropy, &plaintext);
        let update = "UPDATE message SET number = ?2, sealed = ?3 WHERE id = ?1";
        self.db.tally_message(old.row, Tally::Subtract)?;
        self.db.execute(update, (old.row, number, sealed))?;
        self.db.tally_message(old.row, Tally::Add)?;
        self.db.execute("UPDATE nonce SET bytes = ?2 WHERE message = ?1", (old.row, nonce))?;
        Ok(())
    }

    pub(crate) fn change_outgoing(
        &mut self,
        message_id: &MessageId,
        change: impl FnOnce(&mut OutgoingState),
    ) -> Result<(), StoreError> {
        let found = self.db.message_row(message_id, Direction::Outgoing)?;
        found.map_or(Ok(()), |found| self.change_outgoing_row(found, change))
    }

    fn change_outgoing_row(
        &mut self,
        (row, recipient): (i64, i64),
        change: impl FnOnce(&mut OutgoingState),
    ) -> Result<(), StoreError> {
        let before = self.db.outgoing_state(row)?;
        let mut state = before.clone();
        change(&mut state);
        if state == before {
            return Ok(());
        }
        self.put_outgoing_state(row, recipient, &state)
    }

    pub(crate) fn put_outgoing_state(
        &mut self,
        row: i64,
        recipient: i64,
        state: &OutgoingState,
    ) -> Result<(), StoreError> {
        let retry_at = state.next_try.filter(|_| !state.receipted).map(apply::column_of_time);
        let aad = delivery_aad(row, recipient, retry_at);
        let sealed = aad.seal(&self.db.key, &mut *self.entropy, &rows::outgoing_state(state));
        self.db.execute(
            "INSERT INTO delivery (message, recipient, retry_at, sealed) VALUES (?1, ?2, ?3, ?4)
             ON CONFLICT DO UPDATE SET retry_at = excluded.retry_at, sealed = excluded.sealed",
            (row, recipient, retry_at, sealed),
        )?;
        Ok(())
    }

    pub(crate) fn change_incoming(
        &mut self,
        message_id: &MessageId,
        change: impl FnOnce(&mut IncomingState),
    ) -> Result<(), StoreError> {
        let found = self.db.message_row(message_id, Direction::Incoming)?;
        found.map_or(Ok(()), |(row, _)| self.change_incoming_row(row, change))
    }

    pub(crate) fn change_incoming_row(
        &mut self,
        row: i64,
        change: impl FnOnce(&mut IncomingState),
    ) -> Result<(), StoreError> {
        let (unread_from, before) = self.db.incoming_state(row)?;
        let mut state = before.clone();
        change(&mut state);
        if state == before {
            return Ok(());
        }
        let still = unread_from.filter(|_| !state.read);
        self.count_unread(unread_from, still)?;
        self.put_incoming_state(row, still, &state)
    }

    /// Updates a sender's unread count when a message is added, read or deleted.
    pub(crate) fn count_unread(
        &self,
        before: Option<i64>,
        now: Option<i64>,
    ) -> Result<(), StoreError> {
        let (change, person) = match (before, now) {
            (None, Some(person)) => (1, person),
            (Some(person), None) => (-1, person),
            _ => return Ok(()),
        };
        self.db.execute(
            "INSERT INTO unread (person, count) VALUES (?1, ?2)
             ON CONFLICT (person) DO UPDATE SET count = count + excluded.count",
            (person, change),
        )?;
        Ok(())
    }

    pub(crate) fn put_incoming_state(
        &mut self,
        row: i64,
        unread_from: Option<i64>,
        state: &IncomingState,
    ) -> Result<(), StoreError> {
        let place = incoming_aad(row, unread_from);
        let sealed = place.seal(&self.db.key, &mut *self.entropy, &rows::incoming_state(state));
        self.db.execute(
            "INSERT INTO incoming (message, unread_from, sealed) VALUES (?1, ?2, ?3)
             ON CONFLICT (message) DO UPDATE SET unread_from = excluded.unread_from,
                sealed = excluded.sealed",
            (row, unread_from, sealed),
        )?;
        Ok(())
    }

    pub(crate) fn add_evidence(
        &mut self,
        message_id: &MessageId,
        evidence: &Evidence,
    ) -> Result<(), StoreError> {
        let found = self.db.message_row(message_id, Direction::Outgoing)?;
        let Some((row, recipient)) = found else { return Ok(()) };
        self.put_evidence(row, message_id, evidence)?;
        if matches!(evidence, Evidence::Cancelled { .. } | Evidence::Receipt { .. }) {
            self.changes.extend(self.db.attachment_name(row)?.map(Change::File));
        }
        if is_receipt(evidence) {
            self.conversations.forget_receipt(row);
            self.change_outgoing_row((row, recipient), |state| state.receipted = true)?;
        }
        Ok(())
    }
}

/// Converts a chain counter for its column. Counters start at 1; 0 becomes `None`.
fn column_of_counter(counter: u64) -> Option<i64> {
    (counter > 0).then(|| i64::try_from(counter).unwrap_or(i64::MAX))
}

pub(crate) const fn is_receipt(evidence: &Evidence) -> bool {
    matches!(evidence, Evidence::Receipt { .. })
}
