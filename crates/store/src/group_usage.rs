//! The space that groups take, which the engine compares with the user's limits.
//!
//! Each figure is counted once per run, when it is first needed, and then follows the writes. It is
//! never stored, so it cannot drift when an earlier version or a repair changes the rows.

use core::ops::ControlFlow;
use std::collections::{BTreeMap, BTreeSet};

use tortalk_files::Role;
use tortalk_model::IdentityKey;
use tortalk_records::{Attachment, FileStatus, SEALED_PIECE_BYTES};

use crate::db::Db;
use crate::error::{StoreError, sql};
use crate::groups::open_record;
use crate::ids::Tag;
use crate::rows;
use crate::sealed_column::Table;
use crate::store::{Store, meta, meta_aad};

/// The name of the row in `meta` that lists the ids of [`Store::full_groups`].
pub(crate) const FULL_GROUPS: &str = "full groups";

/// The approximate size of a message's other columns, its nonce, its state and its index entries.
const MESSAGE_OVERHEAD_BYTES: u64 = 128;
/// The size of a record's tag, in the table and in its index.
const RECORD_OVERHEAD_BYTES: u64 = 32;

/// A number of bytes, for one group and for all.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct GroupUsage {
    /// The bytes of the group.
    pub group: u64,
    /// The bytes of all groups.
    pub total: u64,
}

/// The figures that have been read so far. A rollback discards them.
#[derive(Default)]
pub(crate) struct UsageCache {
    messages: Option<Ledger>,
    files: Option<Ledger>,
    full: Option<BTreeSet<IdentityKey>>,
}

/// The moment at which a changing row is counted.
#[derive(Clone, Copy)]
pub(crate) enum Tally {
    /// Before it is replaced or deleted.
    Subtract,
    /// After it is written.
    Add,
}

#[derive(Default)]
struct Ledger {
    groups: BTreeMap<IdentityKey, u64>,
    total: u64,
}

impl Store {
    /// Returns the bytes in use in the database. Unlike [`Self::group_message_usage`], which it
    /// bounds, it reads no rows.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub fn database_bytes(&self) -> Result<u64, StoreError> {
        let read = |pragma| self.db.row(pragma, [], |row| row.get::<_, u32>(0));
        let [pages, free, size] =
            ["PRAGMA page_count", "PRAGMA freelist_count", "PRAGMA page_size"].map(read);
        let used = pages?.unwrap_or(0).saturating_sub(free?.unwrap_or(0));
        Ok(u64::from(used) * u64::from(size?.unwrap_or(0)))
    }

    /// Returns the space of a group in the database: its messages with their edits and reactions,
    /// the markers of deleted ones, and its records. The first call reads all of those.
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn group_message_usage(&self, group: &IdentityKey) -> Result<GroupUsage, StoreError> {
        let mut cache = self.db.usage.borrow_mut();
        let ledger = cache.messages.take().map_or_else(|| self.db.count_messages(), Ok)?;
        Ok(cache.messages.insert(ledger).usage_of(group))
    }

    /// Returns the space of the files that were received in a group. A download counts in full from
    /// its start. The first call reads the records of all files.
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn group_file_usage(&self, group: &IdentityKey) -> Result<GroupUsage, StoreError> {
        let mut cache = self.db.usage.borrow_mut();
        let ledger = cache.files.take().map_or_else(|| self.db.count_files(), Ok)?;
        Ok(cache.files.insert(ledger).usage_of(group))
    }

    /// Returns the groups that have refused content for lack of room, and have yet to ask for it.
    ///
    /// # Errors
    /// If the row cannot be read.
    pub fn full_groups(&self) -> Result<BTreeSet<IdentityKey>, StoreError> {
        let mut cache = self.db.usage.borrow_mut();
        let full = cache.full.take().map_or_else(|| self.db.read_full_groups(), Ok)?;
        Ok(cache.full.insert(full).clone())
    }

    /// Replaces those in the open transaction.
    ///
    /// # Errors
    /// See [`Store::apply`].
    pub fn put_full_groups(&mut self, groups: &BTreeSet<IdentityKey>) -> Result<(), StoreError> {
        let bytes = Vec::from_iter(groups.iter().flat_map(|id| *id.as_bytes()));
        self.db.usage.get_mut().full = None;
        self.change(|store| store.put_meta(FULL_GROUPS, &rows::location(&bytes)))
    }
}

impl Db {
    pub(crate) fn tally_message(&self, row: i64, tally: Tally) -> Result<(), StoreError> {
        let Some(ledger) = &mut self.usage.borrow_mut().messages else { return Ok(()) };
        let query = "SELECT conversation, length(message.sealed) FROM message
            CROSS JOIN conversation ON conversation.id = conversation
            WHERE message.id = ?1 AND peer IS NULL";
        if let Some((conversation, bytes)) =
            self.row(query, [row], |found| Ok((found.get(0)?, found.get::<_, u32>(1)?)))?
        {
            let bytes = u64::from(bytes) + MESSAGE_OVERHEAD_BYTES;
            ledger.change(self.identity(conversation)?, bytes, tally);
        }
        Ok(())
    }

    pub(crate) fn tally_record(
        &self,
        key: &[u8],
        tag: &Tag,
        tally: Tally,
    ) -> Result<(), StoreError> {
        let Some(ledger) = &mut self.usage.borrow_mut().messages else { return Ok(()) };
        let query = "SELECT length(sealed) FROM group_record WHERE tag = ?1";
        if let Some(bytes) = self.row(query, [tag], |found| found.get::<_, u32>(0))? {
            ledger.change_record(key, bytes.into(), tally);
        }
        Ok(())
    }

    pub(crate) fn tally_file(&self, row: i64, tally: Tally) -> Result<(), StoreError> {
        let Some(ledger) = &mut self.usage.borrow_mut().files else { return Ok(()) };
        self.tally_file_in(ledger, row, tally)
    }

    fn tally_file_in(&self, ledger: &mut Ledger, row: i64, tally: Tally) -> Result<(), StoreError> {
        let bytes = self.attachment(row)?.as_ref().map_or(0, received_bytes);
        let query = "SELECT conversation FROM message WHERE id = ?1";
        if bytes > 0
            && let Some(conversation) = self.row(query, [row], |found| found.get(0))?
        {
            ledger.change(self.identity(conversation)?, bytes, tally);
        }
        Ok(())
    }

    fn count_messages(&self) -> Result<Ledger, StoreError> {
        let mut ledger = Ledger::default();
        let query = "SELECT count(*), ifnull(sum(length(sealed)), 0) FROM message
            WHERE conversation = ?1 AND shown = 1";
        for conversation in self.rows(crate::groups::ALL, [], |row| row.get::<_, i64>(0))? {
            let read = |row: &rusqlite::Row<'_>| Ok([row.get(0)?, row.get(1)?]);
            let [count, bytes] =
                self.row(query, [conversation], read)?.unwrap_or_default().map(i64::cast_unsigned);
            let bytes = bytes + count * MESSAGE_OVERHEAD_BYTES;
            ledger.change(self.identity(conversation)?, bytes, Tally::Add);
        }
        self.for_each_row("SELECT id, tag, sealed FROM group_record", [], |row| {
            let (id, tag, sealed): (i64, Tag, Vec<u8>) = row.try_into().map_err(sql)?;
            let (key, _) = open_record(&self.key, &tag, &sealed)
                .map_err(|_| Table::GroupRecord.damaged(id))?;
            ledger.change_record(&key, sealed.len() as u64, Tally::Add);
            Ok(ControlFlow::Continue(()))
        })?;
        Ok(ledger)
    }

    fn count_files(&self) -> Result<Ledger, StoreError> {
        let mut ledger = Ledger::default();
        self.for_each_row("SELECT message FROM attachment", [], |row| {
            self.tally_file_in(&mut ledger, row.get(0).map_err(sql)?, Tally::Add)?;
            Ok(ControlFlow::Continue(()))
        })?;
        Ok(ledger)
    }

    fn read_full_groups(&self) -> Result<BTreeSet<IdentityKey>, StoreError> {
        let Some(sealed) = meta(self, FULL_GROUPS)? else { return Ok(BTreeSet::new()) };
        let bytes = meta_aad(FULL_GROUPS).open(&self.key, &sealed, rows::read_location)?;
        Ok(bytes.as_chunks().0.iter().copied().map(IdentityKey::from_bytes).collect())
    }
}

impl Ledger {
    fn usage_of(&self, group: &IdentityKey) -> GroupUsage {
        GroupUsage { group: self.groups.get(group).copied().unwrap_or(0), total: self.total }
    }

    fn change(&mut self, group: IdentityKey, bytes: u64, tally: Tally) {
        for sum in [self.groups.entry(group).or_default(), &mut self.total] {
            *sum = match tally {
                Tally::Subtract => sum.saturating_sub(bytes),
                Tally::Add => *sum + bytes,
            };
        }
    }

    /// A record's key starts with its kind and the id of its group or person.
    fn change_record(&mut self, key: &[u8], bytes: u64, tally: Tally) {
        if let Some(id) = key.get(1..).and_then(<[u8]>::first_chunk) {
            self.change(IdentityKey::from_bytes(*id), bytes + RECORD_OVERHEAD_BYTES, tally);
        }
    }
}

/// An inline file is a part of its message, and is counted with that.
fn received_bytes(record: &Attachment) -> u64 {
    match record.status {
        _ if !record.is_in_group || record.is_inline || record.role == Role::Sender => 0,
        FileStatus::Active | FileStatus::Paused if record.path.is_none() => {
            u64::from(record.layout.pieces()) * SEALED_PIECE_BYTES as u64
        }
        _ => record.stored_bytes(),
    }
}
