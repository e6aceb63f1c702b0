//! Conversation order. In memory it is the tail of each conversation, loaded as far as
//! [`crate::order`] needs. On disk it is a sparse position number per message, used for paging.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use tortalk_records::Evidence;
use tortalk_seal::stored_sent_at;

use crate::db::Db;
use crate::error::StoreError;
use crate::evidence::Proofs;
use crate::messages::{Fixed, MessageRow, message_columns};
use crate::order::{self, Author, ConversationTail, OrderedMessage, ReceiptTimes};
use crate::sealed_column::Table;

/// Gap left before each appended message.
const APPEND_GAP: i64 = 1 << 32;
/// Maximum part of a gap used by a late message, which leaves room for thousands more after it.
const INSERT_GAP: i64 = 1 << 20;
/// Initial number of neighbours to renumber when a gap is exhausted.
const RENUMBER_INITIAL: i64 = 16;
/// Size of the first read of a conversation's tail. Each further read adds three times what is
/// loaded.
const READ_FIRST: usize = 32;
/// Maximum number of cached conversations.
const REMEMBERED_MAX: usize = 1_024;

/// Cache of the data that [`crate::order`] needs.
#[derive(Default)]
pub(crate) struct Conversations {
    /// Conversation tails by `person` id.
    tails: BTreeMap<i64, CachedTail>,
    /// Cached first receipts by row id.
    receipts: BTreeMap<i64, Option<ReceiptTimes>>,
    /// The first row inserted by the open transaction.
    pending: Option<i64>,
    /// True if the open transaction has deleted messages.
    has_deleted: bool,
}

/// The cached tail of a conversation.
struct CachedTail {
    /// The messages in display order.
    messages: Vec<OrderedMessage>,
    is_whole: bool,
}

impl Conversations {
    /// Invalidates the cached receipt of a message that has a new one.
    pub(crate) fn forget_receipt(&mut self, row: i64) {
        self.receipts.remove(&row);
    }

    /// Invalidates the tail of a conversation from which messages are deleted.
    pub(crate) fn forget(&mut self, conversation: i64) {
        self.tails.remove(&conversation);
        self.has_deleted = true;
    }

    /// Handles the commit of the open transaction.
    pub(crate) fn commit(&mut self) {
        (self.pending, self.has_deleted) = (None, false);
        if self.tails.len() > REMEMBERED_MAX {
            self.tails.clear();
            self.receipts.clear();
        }
    }

    /// Handles the rollback of the open transaction.
    pub(crate) fn rollback(&mut self) {
        self.receipts.clear();
        if core::mem::take(&mut self.has_deleted) {
            self.tails.clear();
        }
        let Some(first) = self.pending.take() else { return };
        self.tails.values_mut().for_each(|known| known.messages.retain(|one| one.row < first));
    }

    /// Places a new message that is not stored yet and returns its on-disk position.
    pub(crate) fn put(
        &mut self,
        db: &Db,
        person: i64,
        new: OrderedMessage,
    ) -> Result<i64, StoreError> {
        self.pending.get_or_insert(new.row);
        let Author::Them(theirs) = &new.by else {
            if let Some(known) = self.tails.get_mut(&person) {
                known.messages.push(new);
            }
            // req: DLV-25
            return db.position_at_end(person);
        };
        let known = match self.tails.entry(person) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(place) => place.insert(CachedTail::read(db, person)?),
        };
        let receipts = &mut self.receipts;
        let mut receipt_for = |row| {
            if let Some(known) = receipts.get(&row) {
                return Ok(*known);
            }
            let found = first_receipt(db, row)?;
            receipts.insert(row, found);
            Ok::<_, StoreError>(found)
        };
        let key_changed_at = db.conversation(person)?.key_changed_at;
        let at = loop {
            // Only the messages since the last key change may end up below this one.
            // req: DLV-44
            let old = key_changed_at
                .map_or(0, |first| known.messages.partition_point(|one| one.row < first));
            let is_whole = known.is_whole || old > 0;
            let end = ConversationTail { messages: &known.messages[old..], is_whole };
            if let Some(at) = order::insertion_index(theirs, end, &mut receipt_for)? {
                break old + at;
            }
            known.load_more(db, person)?;
        };
        let place = match known.messages.get(at) {
            None => db.position_at_end(person)?,
            Some(below) => {
                let above = at.checked_sub(1).map(|above| known.messages[above].row);
                db.position_between(person, above, below.row)?
            }
        };
        known.messages.insert(at, new);
        Ok(place)
    }
}

impl CachedTail {
    fn read(db: &Db, person: i64) -> Result<Self, StoreError> {
        let mut known = Self { messages: Vec::new(), is_whole: false };
        known.load_more(db, person)?;
        Ok(known)
    }

    /// Loads earlier messages.
    fn load_more(&mut self, db: &Db, person: i64) -> Result<(), StoreError> {
        let count = READ_FIRST.max(3 * self.messages.len());
        let above = self.messages.first().map_or(Ok(i64::MAX), |first| db.position(first.row))?;
        let limit = i64::try_from(count).unwrap_or(i64::MAX);
        let found = db.rows(TAIL, (person, above, limit), MessageRow::from_row)?;
        self.is_whole = found.len() < count;
        let mut said = found
            .iter()
            .rev()
            .map(|row| ordered_message(db, row))
            .collect::<Result<Vec<_>, _>>()?;
        said.append(&mut self.messages);
        self.messages = said;
        Ok(())
    }
}

fn ordered_message(db: &Db, row: &MessageRow) -> Result<OrderedMessage, StoreError> {
    let by = match row.open(db)?.fixed {
        Fixed::Outgoing(fixed) => Author::Us(fixed.written_at),
        Fixed::Incoming(fixed) => Author::of_incoming(&fixed),
    };
    Ok(OrderedMessage { row: row.row, by })
}

/// Returns the timestamps of the first receipt, by its creator's clock, for one of our messages.
fn first_receipt(db: &Db, row: i64) -> Result<Option<ReceiptTimes>, StoreError> {
    let receipts =
        db.evidence_for(row, Proofs::Whole)?.into_iter().filter_map(|evidence| match evidence {
            Evidence::Receipt { at, proof, .. } => {
                Some(ReceiptTimes { made_at: stored_sent_at(&proof)?, received_at: at })
            }
            _ => None,
        });
    Ok(receipts.min_by_key(|receipt| receipt.made_at))
}

impl Db {
    /// Returns the position of a visible message.
    pub(crate) fn position(&self, row: i64) -> Result<i64, StoreError> {
        let place = "SELECT place FROM message WHERE id = ?1";
        let place = self.row(place, [row], |found| found.get::<_, Option<i64>>(0))?;
        place.flatten().ok_or_else(|| Table::Message.damaged(row))
    }

    /// Returns a position after all stored messages.
    pub(crate) fn position_at_end(&self, person: i64) -> Result<i64, StoreError> {
        Ok(self.row(LAST, [person], |found| found.get::<_, i64>(0))?.unwrap_or(0) + APPEND_GAP)
    }

    /// Returns a position between two neighbours, making room if necessary.
    pub(crate) fn position_between(
        &self,
        person: i64,
        above: Option<i64>,
        below: i64,
    ) -> Result<i64, StoreError> {
        let to = self.position(below)?;
        let from = above.map_or(Ok(to - APPEND_GAP), |row| self.position(row))?;
        let to = if to - from < 2 { self.make_room(person, from)? } else { to };
        Ok(from + ((to - from) / 2).min(INSERT_GAP))
    }

    /// Renumbers as few messages after `from` as needed to leave a gap before each. Returns the new
    /// position of the first.
    fn make_room(&self, person: i64, from: i64) -> Result<i64, StoreError> {
        let mut count = RENUMBER_INITIAL;
        loop {
            let rows: Vec<(i64, i64)> =
                self.rows(BELOW, (person, from, count + 1), |row| Ok((row.get(0)?, row.get(1)?)))?;
            let moved = usize::try_from(count).unwrap_or(usize::MAX);
            // There is always room after the last message.
            let step = match rows.get(moved) {
                None => APPEND_GAP,
                Some((_, to)) => (to - from) / (count + 1),
            };
            if step < INSERT_GAP {
                count *= 2;
                continue;
            }
            for ((row, _), place) in rows.iter().take(moved).zip(1..) {
                let place = from + place * step;
                self.execute("UPDATE message SET place = ?2 WHERE id = ?1", (*row, place))?;
            }
            return Ok(from + step);
        }
    }
}

pub(crate) const BELOW: &str = "SELECT id, place FROM message
    WHERE conversation = ?1 AND shown = 1 AND place > ?2 ORDER BY place LIMIT ?3";
pub(crate) const LAST: &str =
    "SELECT place FROM message WHERE conversation = ?1 AND shown = 1 ORDER BY place DESC LIMIT 1";
pub(crate) const TAIL: &str = message_columns!(
    "WHERE conversation = ?1 AND shown = 1 AND place < ?2 ORDER BY place DESC LIMIT ?3"
);
