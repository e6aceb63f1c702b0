//! The state of each message's file (spec/attachments.md).
//!
//! The pieces are files beside the database, which this crate never touches. It reports each name
//! that appears, changes or disappears as a [`Change::File`].

use core::ops::ControlFlow;
use std::collections::BTreeMap;
use std::sync::Arc;

use tortalk_files::{Manifest, Report, Role};
use tortalk_model::limits::WAITING_ACTIONS_MAX;
use tortalk_model::{FileId, IdentityKey, MessageId};
use tortalk_records::{Attachment, DeliveryState, IncomingMessage, StorageName};
use tortalk_seal::{Body, Content};

use crate::actions::WAITING_FOR;
use crate::changes::Change;
use crate::db::Db;
use crate::error::{StoreError, sql};
use crate::evidence::Proofs;
use crate::group_usage::Tally;
use crate::ids::{NO_ROW, Tag};
use crate::messages::{Direction, MessageRow, message_columns};
use crate::reads::column_of_limit;
use crate::rows;
use crate::sealed_column::{ColumnAad, Table};
use crate::stale_rows::StaleTable;
use crate::store::Store;
use crate::timeline::TimelineEntry;

const BY_NAME: &str =
    message_columns!("WHERE id = (SELECT message FROM attachment WHERE name = ?1)");
const BY_TAG: &str =
    message_columns!("WHERE id IN (SELECT message FROM attachment WHERE tag = ?1)");
const PAGE: &str = message_columns!(
    "WHERE id IN (SELECT attachment.message FROM attachment
        CROSS JOIN message AS owner ON owner.id = attachment.message
        WHERE attachment.message < ?1 AND owner.shown = 1
        AND ifnull(owner.conversation = ?2, ?4 OR
                       owner.conversation NOT IN (SELECT id FROM conversation WHERE peer IS NULL))
        ORDER BY attachment.message DESC LIMIT ?3) ORDER BY id DESC"
);

/// A message's file.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct StoredFile {
    /// The message.
    pub message_id: MessageId,
    /// The other party of its conversation.
    pub party: IdentityKey,
    /// The manifest.
    pub manifest: Arc<Manifest>,
    /// The state of the transfer.
    pub record: Attachment,
    /// True if the message is ours and its delivery was cancelled.
    pub is_cancelled: bool,
    /// True if the message has a timer.
    pub is_timed: bool,
    /// True if the user has written the message, on whichever device.
    pub is_own: bool,
    /// The author and the event, if the message is a group's.
    pub group: Option<Box<tortalk_records::GroupPart>>,
}

/// The space that one conversation's files take in the profile.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct FileUsage {
    /// The number of files that take space.
    pub files: u64,
    /// The space in bytes.
    pub bytes: u64,
}

impl Store {
    /// Returns the file with this name.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn file(&self, name: StorageName) -> Result<Option<StoredFile>, StoreError> {
        let row = self.db.row(BY_NAME, [name.0], MessageRow::from_row)?;
        row.map_or(Ok(None), |row| self.db.stored_file(&row))
    }

    /// Returns the files whose manifests have this id, oldest first.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn files_with_id(&self, id: &FileId) -> Result<Vec<StoredFile>, StoreError> {
        let mut rows = self.db.rows(BY_TAG, [self.db.ids.file(id)], MessageRow::from_row)?;
        rows.sort_by_key(|row| row.row);
        rows.iter().filter_map(|row| self.db.stored_file(row).transpose()).collect()
    }

    /// Returns a message's file in the open transaction, and creates its record if it has none:
    /// an earlier version may have stored the message.
    ///
    /// # Errors
    /// See [`Store::apply`].
    pub fn claim_file(&mut self, id: &MessageId) -> Result<Option<StoredFile>, StoreError> {
        let Some(row) = self.db.any_message(id)? else { return Ok(None) };
        if self.db.attachment(row.row)?.is_none() {
            let content = row.open(&self.db)?.content();
            // A later message with the same manifest keeps the pieces that it has taken over.
            if let Content::File(manifest) = &content {
                let (tag, role) =
                    (self.db.ids.file(&manifest.contents.file_id()), role_of(row.direction));
                if self.db.attachment_by_tag(tag, role, scope(role, row.conversation))?.is_some() {
                    return Ok(None);
                }
            }
            let owner = (row.row, row.conversation, row.direction);
            self.change(|store| store.attach(owner, &content))?;
        }
        self.db.stored_file(&row)
    }

    /// Replaces the record of a message's file in the open transaction.
    ///
    /// # Errors
    /// See [`Store::apply`].
    pub fn put_attachment(&mut self, id: &MessageId, new: &Attachment) -> Result<(), StoreError> {
        self.change(|store| match store.db.any_message(id)? {
            Some(row) => store.update_attachment(row.row, new),
            None => Ok(()),
        })
    }

    /// Returns the names of all files. Any other file in their folder is an orphan.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn file_names(&self) -> Result<Vec<StorageName>, StoreError> {
        self.db.rows("SELECT name FROM attachment", [], |row| row.get(0).map(StorageName))
    }

    /// Returns the names of the files whose transfers are pending, oldest first.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn pending_files(&self) -> Result<Vec<StorageName>, StoreError> {
        let query = "SELECT name FROM attachment WHERE pending = 1 ORDER BY message";
        self.db.rows(query, [], |row| row.get(0).map(StorageName))
    }

    /// Returns the messages with a file below a row, newest first. Without `with`, groups are left
    /// out.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn files(
        &self,
        with: Option<&IdentityKey>,
        before: Option<u64>,
        limit: usize,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        let conversation = match with.map(|party| self.db.person(party)).transpose()? {
            Some(None) => return Ok(Vec::new()),
            found => found.flatten(),
        };
        self.page_of_files(conversation, before, limit, false)
    }

    /// Like [`Self::files`], for all conversations including groups.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    pub fn files_everywhere(
        &self,
        before: Option<u64>,
        limit: usize,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        self.page_of_files(None, before, limit, true)
    }

    fn page_of_files(
        &self,
        conversation: Option<i64>,
        before: Option<u64>,
        limit: usize,
        with_groups: bool,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        let before = before.and_then(|row| i64::try_from(row).ok()).unwrap_or(i64::MAX);
        let params = (before, conversation, column_of_limit(limit), with_groups);
        self.db
            .rows(PAGE, params, MessageRow::from_row)?
            .iter()
            .map(|row| self.entry(row))
            .collect()
    }

    /// Returns the space that files take, for each conversation that has any.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn file_usage(&self) -> Result<Vec<(IdentityKey, FileUsage)>, StoreError> {
        let query = "SELECT attachment.message, conversation, attachment.sealed FROM attachment
            CROSS JOIN message ON message.id = attachment.message";
        let mut totals = BTreeMap::<i64, FileUsage>::new();
        self.db.for_each_row(query, [], |row| {
            let sealed: Vec<u8> = row.get(2).map_err(sql)?;
            let bytes = self.db.open_attachment(row.get(0).map_err(sql)?, &sealed)?.stored_bytes();
            if bytes > 0 {
                let total = totals.entry(row.get(1).map_err(sql)?).or_default();
                *total = FileUsage { files: total.files + 1, bytes: total.bytes + bytes };
            }
            Ok(ControlFlow::Continue(()))
        })?;
        totals.into_iter().map(|(party, usage)| Ok((self.db.identity(party)?, usage))).collect()
    }

    /// Creates the record for a message's content if that is a file.
    pub(crate) fn attach(
        &mut self,
        (row, conversation, direction): (i64, i64, Direction),
        content: &Content,
    ) -> Result<(), StoreError> {
        let Content::File(manifest) = content else { return Ok(()) };
        let (contents, role) = (&manifest.contents, role_of(direction));
        let (tag, is_inline) = (self.db.ids.file(&contents.file_id()), contents.inline().is_some());
        let mut record =
            Attachment::generate(role, contents.layout(), is_inline, &mut *self.entropy);
        record.is_in_group = self.db.is_group(conversation)?;
        // A manifest is sent again as a new message when its recipient has a new identity, which
        // may have a conversation of its own. The newer message takes over the pieces. In a
        // group, that would let a member take the file from another member's message.
        let within = scope(role, conversation);
        if !record.is_in_group
            && let Some((earlier, mut taken)) = self.db.attachment_by_tag(tag, role, within)?
        {
            self.db.execute("DELETE FROM attachment WHERE message = ?1", [earlier])?;
            if taken.role == Role::Sender {
                (taken.held, taken.upload, taken.theirs) = (0, None, None);
            }
            record = taken;
        }
        // req: ATT-12
        for waiting in self.db.rows(WAITING_FOR, (conversation, tag), MessageRow::from_row)? {
            if let Body::FileReport(report) = &self.db.incoming_of(&waiting)?.body {
                record.apply_report(report);
            }
            self.delete_row(&waiting)?;
        }
        let sealed = self.seal_attachment(row, &record);
        self.db.execute(
            "INSERT INTO attachment (message, name, tag, pending, sealed)
             VALUES (?1, ?2, ?3, ?4, ?5)",
            (row, record.name.0, tag, record.is_pending(), sealed),
        )?;
        self.changes.push(Change::File(record.name));
        Ok(())
    }

    /// Inserts a message from another device with `write`. A file that the user has sent there has
    /// to be fetched, unless the new row has taken over its pieces.
    pub(crate) fn attach_elsewhere(
        &mut self,
        (row, content): (i64, &Content),
        write: impl FnOnce(&mut Self) -> Result<(), StoreError>,
    ) -> Result<(), StoreError> {
        let Content::File(manifest) = content else { return write(self) };
        let tag = self.db.ids.file(&manifest.contents.file_id());
        let is_here = self.db.attachment_by_tag(tag, Role::Sender, None)?.is_some();
        write(self)?;
        match self.db.attachment(row)? {
            Some(made) if made.role == Role::Sender && !made.is_inline && !is_here => {
                let storage = (made.name, made.salt);
                let record = Attachment::new(Role::Recipient, made.layout, false, storage);
                self.update_attachment(row, &record)
            }
            _ => Ok(()),
        }
    }

    /// Applies a received report. Only its id is kept, unless it has to wait for its manifest.
    pub(crate) fn put_file_report(
        &mut self,
        message: &IncomingMessage,
        report: &Report,
    ) -> Result<(), StoreError> {
        let conversation = self.intern_conversation(&message.contact)?;
        match self.db.reported_file(conversation, &report.file_id, report.state.author())? {
            Some((row, mut record)) => {
                let is_news = record.apply_report(report);
                if is_news {
                    self.update_attachment(row, &record)?;
                }
            }
            // req: ATT-12
            None if report.state.author() == Some(Role::Sender)
                && self.db.waiting_actions(conversation)?.count < WAITING_ACTIONS_MAX =>
            {
                return self.keep_waiting(message, conversation, self.db.ids.file(&report.file_id));
            }
            None => {}
        }
        self.db.put_id(&message.message_id, Direction::Incoming as i64, NO_ROW)
    }

    // req: ATT-09
    pub(crate) fn delete_attachment(&mut self, row: i64) -> Result<(), StoreError> {
        if let Some(name) = self.db.attachment_name(row)? {
            self.db.tally_file(row, Tally::Subtract)?;
            self.db.execute("DELETE FROM attachment WHERE message = ?1", [row])?;
            self.mark_stale(StaleTable::Attachment);
            self.changes.push(Change::File(name));
        }
        Ok(())
    }

    pub(crate) fn update_attachment(
        &mut self,
        row: i64,
        record: &Attachment,
    ) -> Result<(), StoreError> {
        let Some(before) = self.db.attachment_name(row)? else { return Ok(()) };
        let sealed = self.seal_attachment(row, record);
        self.db.tally_file(row, Tally::Subtract)?;
        self.db.execute(
            "UPDATE attachment SET name = ?2, pending = ?3, sealed = ?4 WHERE message = ?1",
            (row, record.name.0, record.is_pending(), sealed),
        )?;
        self.db.tally_file(row, Tally::Add)?;
        self.changes.extend([before, record.name].map(Change::File));
        if record.role == Role::Sender && !record.is_pending() {
            self.end_offer(row)?;
        }
        Ok(())
    }

    fn seal_attachment(&mut self, row: i64, record: &Attachment) -> Vec<u8> {
        attachment_aad(row).seal(&self.db.key, &mut *self.entropy, &rows::attachment(record))
    }
}

impl Db {
    pub(crate) fn attachment(&self, row: i64) -> Result<Option<Attachment>, StoreError> {
        let query = "SELECT sealed FROM attachment WHERE message = ?1";
        let sealed = self.row(query, [row], |found| found.get::<_, Vec<u8>>(0))?;
        sealed.map(|sealed| self.open_attachment(row, &sealed)).transpose()
    }

    pub(crate) fn attachment_name(&self, row: i64) -> Result<Option<StorageName>, StoreError> {
        let query = "SELECT name FROM attachment WHERE message = ?1";
        self.row(query, [row], |found| found.get(0).map(StorageName))
    }

    fn open_attachment(&self, row: i64, sealed: &[u8]) -> Result<Attachment, StoreError> {
        attachment_aad(row).open(&self.key, sealed, rows::read_attachment)
    }

    /// Finds the file on which the other party of a conversation reports as `author`.
    fn reported_file(
        &self,
        conversation: i64,
        file_id: &FileId,
        author: Option<Role>,
    ) -> Result<Option<(i64, Attachment)>, StoreError> {
        let ours = match author {
            Some(Role::Sender) => Role::Recipient,
            Some(Role::Recipient) => Role::Sender,
            None => return Ok(None),
        };
        self.attachment_by_tag(self.ids.file(file_id), ours, Some(conversation))
    }

    fn attachment_by_tag(
        &self,
        tag: Tag,
        role: Role,
        conversation: Option<i64>,
    ) -> Result<Option<(i64, Attachment)>, StoreError> {
        let found = self.rows(BY_TAG, [tag], MessageRow::from_row)?.into_iter().find(|row| {
            role_of(row.direction) == role && conversation.is_none_or(|id| id == row.conversation)
        });
        let Some(found) = found else { return Ok(None) };
        Ok(self.attachment(found.row)?.map(|record| (found.row, record)))
    }

    /// Returns the message in this row if it has a file.
    pub(crate) fn message_with_file(&self, row: i64) -> Result<Option<MessageRow>, StoreError> {
        let query =
            message_columns!("WHERE id = (SELECT message FROM attachment WHERE message = ?1)");
        self.row(query, [row], MessageRow::from_row)
    }

    pub(crate) fn stored_file(&self, row: &MessageRow) -> Result<Option<StoredFile>, StoreError> {
        let opened = row.open(self)?;
        let (Content::File(manifest), Some(record)) = (opened.content(), self.attachment(row.row)?)
        else {
            return Ok(None);
        };
        Ok(Some(StoredFile {
            message_id: opened.id,
            party: self.identity(row.conversation)?,
            manifest,
            record,
            is_cancelled: row.direction == Direction::Outgoing
                && DeliveryState::of(&self.outgoing_of(row, Proofs::Omitted)?)
                    == DeliveryState::Cancelled,
            is_timed: self.timer(row.row)?.is_some(),
            is_own: row.direction == Direction::Outgoing
                || opened.annotations.group.as_ref().is_some_and(|part| part.is_own),
            group: opened.annotations.group,
        }))
    }
}

pub(crate) fn attachment_aad(row: i64) -> ColumnAad {
    ColumnAad::new(Table::Attachment, row)
}

/// Returns the conversation to which a search for the same manifest is limited. A contact must not
/// reach the files of another one.
fn scope(role: Role, conversation: i64) -> Option<i64> {
    (role == Role::Recipient).then_some(conversation)
}

const fn role_of(direction: Direction) -> Role {
    match direction {
        Direction::Incoming => Role::Recipient,
        Direction::Outgoing => Role::Sender,
    }
}
