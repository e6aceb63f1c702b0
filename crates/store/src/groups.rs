//! The records and messages of groups.

use core::ops::ControlFlow;

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::{IdentityKey, MessageId, UnixMillis};
use tortalk_records::{Annotations, GroupPart, GroupWrite, IncomingMessage, Party};
use zeroize::Zeroizing;

use crate::error::sql;
use crate::group_usage::Tally;
use crate::ids::{NO_ROW, Tag};
use crate::messages::{Fixed, MessageRow, OpenedRow, message_columns};
use crate::positions::TAIL;
use crate::rows::{IncomingFixed, IncomingState};
use crate::sealed_column::{ColumnAad, Table};
use crate::stale_rows::StaleTable;
use crate::vault::ProfileKey;
use crate::{Change, Direction, Store, StoreError, TimelineEntry};

pub(crate) const ALL: &str = "SELECT id FROM conversation WHERE peer IS NULL";
pub(crate) const MARK: &str =
    "UPDATE conversation SET peer = NULL WHERE id = ?1 AND peer IS NOT NULL";
const MESSAGES: &str = message_columns!(
    "WHERE shown = 1 AND conversation IN (SELECT id FROM conversation WHERE peer IS NULL)"
);
/// A late message is placed among at most this many, so a false date cannot bury it.
const REORDERED_MAX: i64 = 64;

/// The first bytes of some records' keys (`tortalk-groups`, `storage`). A group ends with its
/// `META`. An `ENTRY` has no content, and one expires for every message.
const META: u8 = 2;
const ENTRY: u8 = 5;
/// The records whose earlier values have content: a link, two kinds of requests, and a picture.
const REPLACEABLE: core::ops::RangeInclusive<u8> = 6..=9;

/// A key and its value.
type Record = (Vec<u8>, Vec<u8>);

impl Store {
    /// Returns the values of [`GroupWrite::Record`], in the order of their first writes.
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn group_records(&self) -> Result<Vec<Record>, StoreError> {
        let query = "SELECT id, tag, sealed FROM group_record ORDER BY id";
        let found = self.db.rows(query, [], |row| Ok((row.get(0)?, row.get(1)?, row.get(2)?)))?;
        let open = |(id, tag, sealed): (i64, Tag, Vec<u8>)| {
            open_record(&self.db.key, &tag, &sealed).map_err(|_| Table::GroupRecord.damaged(id))
        };
        found.into_iter().map(open).collect()
    }

    /// Returns true if this party of a conversation is or was a group.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub fn is_group(&self, party: &IdentityKey) -> Result<bool, StoreError> {
        self.db.person(party)?.map_or(Ok(false), |id| self.db.is_group(id))
    }

    /// Returns the user's messages to groups that no member has confirmed. It reads all messages of
    /// all groups.
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn unconfirmed_group_messages(&self) -> Result<Vec<TimelineEntry>, StoreError> {
        let mut found = Vec::new();
        self.db.for_each_row(MESSAGES, [], |row| {
            let row = MessageRow::from_row(row).map_err(sql)?;
            let part = row.open(&self.db)?.annotations.group;
            if part.is_some_and(|part| part.is_own && !part.event.is_empty())
                && self.db.incoming_state(row.row)?.1.receipt_at.is_none()
            {
                found.push(self.entry(&row)?);
            }
            Ok(ControlFlow::Continue(()))
        })?;
        Ok(found)
    }

    pub(crate) fn apply_to_group(&mut self, write: &GroupWrite) -> Result<(), StoreError> {
        match write {
            GroupWrite::Record(key, value) => self.put_group_record(key, value),
            GroupWrite::Message(message, part, after) => {
                self.put_group_message(message, part, *after)
            }
            GroupWrite::Annotate(id, annotations, at) => {
                self.replace_annotations(id, annotations, *at)
            }
            GroupWrite::Tombstone(id) => self.db.put_id(id, Direction::Incoming as i64, NO_ROW),
        }
    }

    fn put_group_record(&mut self, key: &[u8], value: &[u8]) -> Result<(), StoreError> {
        let tag = record_tag(&self.db.key, key);
        self.db.tally_record(key, &tag, Tally::Subtract)?;
        let kind = key.first().copied().unwrap_or_default();
        let exists = "SELECT 1 FROM group_record WHERE tag = ?1";
        if (value.is_empty() && kind != ENTRY || REPLACEABLE.contains(&kind))
            && self.db.row(exists, [tag], |_| Ok(()))?.is_some()
        {
            self.mark_erased(StaleTable::GroupRecord);
        }
        if value.is_empty() {
            if let Some(id) = key.strip_prefix(&[META]).and_then(<[u8]>::first_chunk) {
                let group = IdentityKey::from_bytes(*id);
                self.replace_chat_state(&group, &crate::ChatState::default())?;
            }
            return self.db.execute("DELETE FROM group_record WHERE tag = ?1", [tag]).map(drop);
        }
        let plaintext = Zeroizing::new(Writer::new().bytes8(key).raw(value).into_vec());
        let sealed = record_aad(&tag).seal(&self.db.key, &mut *self.entropy, &plaintext);
        let put = "INSERT INTO group_record (tag, sealed) VALUES (?1, ?2)
                   ON CONFLICT (tag) DO UPDATE SET sealed = excluded.sealed";
        self.db.execute(put, (tag, sealed))?;
        self.db.tally_record(key, &tag, Tally::Add)
    }

    fn put_group_message(
        &mut self,
        message: &IncomingMessage,
        part: &GroupPart,
        after: Option<MessageId>,
    ) -> Result<(), StoreError> {
        let id = message.message_id;
        if self.db.is_known(&id)? {
            return Ok(());
        }
        let conversation = self.intern_conversation(&message.contact)?;
        self.db.execute(MARK, [conversation])?;
        let place = match after {
            Some(after) => self.place_in_group(conversation, message, &after)?,
            None => self.db.position_at_end(conversation)?,
        };
        let (row, mut annotations) = (self.db.next_message_row()?, Annotations::default());
        annotations.group = Some(Box::new(part.clone()));
        let opened =
            OpenedRow { id, annotations, fixed: Fixed::Incoming(IncomingFixed::of(message)) };
        self.write_row((row, conversation, Direction::Incoming), None, Some(place), &opened)?;
        let unread_from = (!message.read).then_some(conversation);
        self.count_unread(None, unread_from)?;
        self.changes.push(Change::Added(id));
        self.put_incoming_state(
            row,
            unread_from,
            &IncomingState { receipt_at: None, read: message.read },
        )
    }

    /// Moves up from the end past later messages, but never past one that the author had seen.
    fn place_in_group(
        &self,
        conversation: i64,
        new: &IncomingMessage,
        after: &MessageId,
    ) -> Result<i64, StoreError> {
        let (mut above, mut below, mut passed) = (None, None, 0);
        self.db.for_each_row(TAIL, (conversation, i64::MAX, REORDERED_MAX + 1), |row| {
            let row = MessageRow::from_row(row).map_err(sql)?;
            let other = row.open(&self.db)?;
            let is_later = match &other.fixed {
                Fixed::Incoming(fixed) if fixed.chain_id == new.chain_id => {
                    fixed.counter > new.counter
                }
                // A line about the members is not dated by an author, and has no counter.
                Fixed::Incoming(fixed) => fixed.counter > 0 && fixed.sent_at > new.sent_at,
                Fixed::Outgoing(_) => false,
            };
            if !is_later || other.id == *after || passed == REORDERED_MAX {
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

    fn replace_annotations(
        &mut self,
        id: &MessageId,
        new: &Annotations,
        at: UnixMillis,
    ) -> Result<(), StoreError> {
        let Some(row) = self.db.message(id, Direction::Incoming)? else { return Ok(()) };
        let mut message = row.open(&self.db)?;
        let old = core::mem::replace(&mut message.annotations, new.clone());
        // A purge removes its subject's reactions.
        self.has_erased |= reactions(new).count() < reactions(&old).count();
        let change = if new.deleted {
            self.erase_content(&row, &mut message, at)?;
            Change::DeletedForEveryone(*id)
        } else if new.edit != old.edit {
            self.index.replace(row.row, &message.text());
            Change::Edited(*id)
        } else if reactions(new).eq(reactions(&old)) {
            return self.reseal_message(&row, None, &message);
        } else {
            Change::Reacted(*id, Party::Them)
        };
        self.changes.push(change);
        self.reseal_message(&row, None, &message)
    }
}

impl crate::db::Db {
    pub(crate) fn is_group(&self, conversation: i64) -> Result<bool, StoreError> {
        let query = "SELECT 1 FROM conversation WHERE id = ?1 AND peer IS NULL";
        Ok(self.row(query, [conversation], |_| Ok(()))?.is_some())
    }
}

/// A record's key can be guessed from an identity, so its tag has to change with the profile key.
pub(crate) fn record_tag(profile_key: &ProfileKey, key: &[u8]) -> Tag {
    profile_key.tag("store/group-record", key)
}

pub(crate) fn open_record(
    key: &ProfileKey,
    tag: &Tag,
    sealed: &[u8],
) -> Result<Record, StoreError> {
    record_aad(tag).open(key, sealed, |bytes| {
        let mut reader = Reader::new(bytes);
        Ok((reader.bytes8("key", u8::MAX.into())?.to_vec(), reader.rest().to_vec()))
    })
}

fn reactions(annotations: &Annotations) -> impl Iterator<Item = &tortalk_records::GroupAction> {
    annotations.group.iter().flat_map(|part| &part.actions).filter(|one| one.reaction.is_some())
}

pub(crate) fn record_aad(tag: &Tag) -> ColumnAad {
    ColumnAad::new(Table::GroupRecord, 0).bytes(tag)
}
