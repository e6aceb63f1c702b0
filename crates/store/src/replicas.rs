//! Messages as the user's devices exchange them: reading one out, and merging one in.

use core::ops::ControlFlow;

use tortalk_model::message_id::message_id;
use tortalk_model::{IdentityKey, MessageId, UnixMillis};
use tortalk_records::{Annotations, Original, OutgoingMessage, Party, Progress, Replica};
use tortalk_seal::stored_fields;

use crate::apply::column_of_time;
use crate::error::sql;
use crate::evidence::Proofs;
use crate::messages::{Fixed, MessageRow, OpenedRow, message_columns};
use crate::positions::TAIL;
use crate::rows::{IncomingFixed, IncomingState, OutgoingFixed, OutgoingState};
use crate::{Change, Direction, Store, StoreError};

/// A message from another device is placed among at most this many.
const PASSED_MAX: i64 = 512;
const UNTIMED: &str = message_columns!(
    "WHERE shown = 1 AND id NOT IN (SELECT message FROM timer) ORDER BY id DESC LIMIT ?1"
);
const SHOWN_IN: &str = message_columns!("WHERE conversation = ?1 AND shown = 1 AND id < ?2");

impl Store {
    /// Returns a visible message for another device of the user, and its row.
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn replica(&self, id: &MessageId) -> Result<Option<(Replica, u64)>, StoreError> {
        let Some(row) = self.db.any_message(id)?.filter(MessageRow::is_shown) else {
            return Ok(None);
        };
        let OpenedRow { id, annotations, fixed } = row.open(&self.db)?;
        let original = match fixed {
            Fixed::Incoming(fixed) => {
                Original::Theirs(Box::new(self.db.incoming_with(&row, id, fixed)?))
            }
            Fixed::Outgoing(fixed) => {
                let message = self.db.outgoing_with(&row, id, fixed, Proofs::Omitted)?;
                let (progress, written_at) = (Progress::of(&message), message.written_at);
                Original::Ours { signed: message.signed, written_at, progress }
            }
        };
        let mut replica = Replica::new(self.db.identity(row.conversation)?, id, original);
        replica.annotations = annotations;
        replica.expires_at = self.db.timer(row.row)?.and_then(|timer| timer.expires_at);
        Ok(Some((replica, row.row.cast_unsigned())))
    }

    /// Returns true if a message of either direction is shown in a conversation.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub fn has_replica(&self, id: &MessageId) -> Result<bool, StoreError> {
        Ok(self.db.any_message(id)?.is_some_and(|row| row.is_shown()))
    }

    /// Returns the row that the next message will get.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub fn next_row(&self) -> Result<u64, StoreError> {
        self.db.next_message_row().map(i64::cast_unsigned)
    }

    /// Returns the newest visible messages without a timer, oldest first.
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn newest_untimed(&self, limit: usize) -> Result<Vec<MessageId>, StoreError> {
        let mut ids = self.db.message_ids(UNTIMED, [crate::reads::column_of_limit(limit)])?;
        ids.reverse();
        Ok(ids)
    }

    /// Returns the visible messages of a conversation whose rows are below this one.
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn ids_below(&self, party: &IdentityKey, row: u64) -> Result<Vec<MessageId>, StoreError> {
        let Some(conversation) = self.db.person(party)? else { return Ok(Vec::new()) };
        self.db.message_ids(SHOWN_IN, (conversation, i64::try_from(row).unwrap_or(i64::MAX)))
    }

    pub(crate) fn merge_replica(&mut self, new: &Replica, is_news: bool) -> Result<(), StoreError> {
        let id = new.message_id;
        let row = match self.db.any_message(&id)? {
            Some(row) if row.is_shown() => {
                self.update_from(&row, new)?;
                row.row
            }
            // req: ACT-13
            _ if self.db.is_known(&id)? => return Ok(()),
            _ => {
                let row = self.insert_replica(new, is_news)?;
                self.changes.extend(is_news.then_some(Change::Added(id)));
                row
            }
        };
        // req: DEV-24
        let shorten = "UPDATE timer SET expires_at = ?2
            WHERE message = ?1 AND (expires_at IS NULL OR expires_at > ?2)";
        if let Some(at) = new.expires_at
            && self.db.execute(shorten, (row, column_of_time(at)))? > 0
        {
            self.changes.push(Change::TimerStarted(id));
        }
        Ok(())
    }

    fn insert_replica(&mut self, new: &Replica, is_news: bool) -> Result<i64, StoreError> {
        let (id, conversation) = (new.message_id, self.intern_conversation(&new.party)?);
        if new.annotations.group.is_some() {
            self.db.execute(crate::groups::MARK, [conversation])?;
        }
        let (direction, fixed) = match &new.original {
            Original::Theirs(message) => {
                (Direction::Incoming, Fixed::Incoming(IncomingFixed::of(message)))
            }
            Original::Ours { signed, written_at, .. } => {
                let message = OutgoingMessage::unsigned(new.party, id, signed, *written_at);
                (Direction::Outgoing, Fixed::Outgoing(OutgoingFixed::of(&message)))
            }
        };
        let opened = OpenedRow { id, annotations: new.annotations.clone(), fixed };
        let (row, place) = (self.db.next_message_row()?, self.place_of(conversation, &opened)?);
        let placement = self.db.conversation(conversation)?.settings.placement;
        self.attach_elsewhere((row, &opened.content()), |store| {
            store.write_row((row, conversation, direction), None, Some(place), &opened)
        })?;
        // The user may have archived the chat after reading or writing the message elsewhere.
        if !(is_news && matches!(&new.original, Original::Theirs(message) if !message.read)) {
            self.change_conversation(conversation, |stored| stored.settings.placement = placement)?;
        }
        self.conversations.forget(conversation);
        match &new.original {
            Original::Theirs(message) => {
                let unread_from = (!message.read).then_some(conversation);
                self.count_unread(None, unread_from)?;
                let receipt_at = message.receipt_at.filter(|_| new.annotations.group.is_some());
                let state = IncomingState { receipt_at, read: message.read };
                self.put_incoming_state(row, unread_from, &state)?;
            }
            Original::Ours { signed, .. } => {
                let envelope_id = Some(OutgoingMessage::ELSEWHERE);
                let state =
                    OutgoingState { envelope_id, attempts: 0, next_try: None, receipted: false };
                self.put_outgoing_state(row, conversation, &state)?;
                if let Some(fields) = stored_fields(signed) {
                    self.put_alias(
                        &id,
                        &message_id(&fields.sender, &fields.audience, &fields.nonce),
                    )?;
                }
            }
        }
        self.adopt_actions((row, conversation), &[id], opened.stored_at())?;
        Ok(row)
    }

    /// Moves up from the end past the messages that are later by both their author's clock and the
    /// user's, because either alone can put an answer above its question.
    fn place_of(&self, conversation: i64, new: &OpenedRow) -> Result<i64, StoreError> {
        let (mut above, mut below, mut passed) = (None, None, 0);
        self.db.for_each_row(TAIL, (conversation, i64::MAX, PASSED_MAX + 1), |row| {
            let row = MessageRow::from_row(row).map_err(sql)?;
            let other = row.open(&self.db)?;
            let is_later = other.stored_at() > new.stored_at() && sent_at(&other) > sent_at(new);
            if !is_later || passed == PASSED_MAX {
                above = Some(row.row);
                return Ok(ControlFlow::Break(()));
            }
            (below, passed) = (Some(row.row), passed + 1);
            Ok(ControlFlow::Continue(()))
        })?;
        match below {
            Some(below) => self.db.position_between(conversation, above, below),
            None => self.db.position_at_end(conversation),
        }
    }

    fn update_from(&mut self, row: &MessageRow, new: &Replica) -> Result<(), StoreError> {
        let (id, mut message) = (new.message_id, row.open(&self.db)?);
        if message.annotations != new.annotations {
            let old = core::mem::replace(&mut message.annotations, new.annotations.clone());
            if new.annotations.deleted && !old.deleted {
                let at = message.stored_at();
                self.erase_content(row, &mut message, at)?;
            } else if new.annotations.edit != old.edit {
                self.index.replace(row.row, &message.text());
            }
            self.changes.extend(changes_between(id, &old, &new.annotations));
            self.reseal_message(row, row.number, &message)?;
        }
        let (Original::Theirs(theirs), Direction::Incoming) = (&new.original, row.direction) else {
            return Ok(());
        };
        let before = self.db.incoming_state(row.row)?.1;
        let confirmed_at = theirs.receipt_at.filter(|_| new.annotations.group.is_some());
        self.changes.extend((theirs.read && !before.read).then_some(Change::Read(id)));
        if before.receipt_at.is_none() && confirmed_at.is_some() {
            self.changes.push(Change::Confirmed(id));
        }
        self.change_incoming_row(row.row, |state| {
            state.read |= theirs.read;
            state.receipt_at = state.receipt_at.or(confirmed_at);
        })
    }
}

const fn sent_at(message: &OpenedRow) -> UnixMillis {
    match &message.fixed {
        Fixed::Incoming(fixed) => fixed.sent_at,
        Fixed::Outgoing(fixed) => fixed.written_at,
    }
}

fn changes_between(id: MessageId, old: &Annotations, new: &Annotations) -> Vec<Change> {
    if new.deleted {
        return Vec::from_iter((!old.deleted).then_some(Change::DeletedForEveryone(id)));
    }
    let in_group = |of: &Annotations| {
        let actions = of.group.iter().flat_map(|part| &part.actions);
        Vec::from_iter(actions.filter_map(|one| Some((one.author, one.reaction.clone()?))))
    };
    let has_reacted = old.their_reaction != new.their_reaction || in_group(old) != in_group(new);
    let all = [
        (old.edit != new.edit, Change::Edited(id)),
        (old.own_reaction != new.own_reaction, Change::Reacted(id, Party::Us)),
        (has_reacted, Change::Reacted(id, Party::Them)),
    ];
    all.into_iter().filter_map(|(is_so, change)| is_so.then_some(change)).collect()
}
