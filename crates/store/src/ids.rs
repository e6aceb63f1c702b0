//! Keyed hashes of message and envelope ids, and the index of message ids.
//!
//! Both ends of a conversation know the same ids, so ids in clear would let anyone match two seized
//! databases. The hashes have a key of their own, which survives a change of the profile key:
//! a tombstone is only a hash and cannot be computed again.

use tortalk_model::{EnvelopeId, FileId, MessageId};
use zeroize::Zeroizing;

use crate::db::Db;
use crate::error::StoreError;
use crate::messages::{Direction, MessageRow, message_columns};
use crate::vault::ProfileKey;

/// The length of the id prefix by which a message can be found.
pub const ID_PREFIX_BYTES: usize = 4;
/// The `kind` of an id that a message has had on the wire, because it was signed again.
pub(crate) const ALIAS: i64 = 2;
/// The `message` of an id that never had a row.
pub(crate) const NO_ROW: i64 = 0;
/// Maximum messages examined for one prefix. More can only be the work of a contact who searched
/// for colliding ids.
const PREFIX_MATCHES_MAX: i64 = 64;

pub(crate) const BY_ID: &str =
    message_columns!("WHERE id = (SELECT message FROM message_id WHERE tag = ?1 AND kind = ?2)");
const BY_PREFIX: &str = message_columns!(
    "WHERE shown = 1 AND id IN
        (SELECT message FROM message_id WHERE tag >= ?1 AND tag <= ?2 AND kind < 2) LIMIT ?3"
);

/// A keyed hash of an id.
pub(crate) type Tag = [u8; 16];

/// The key for hashes of ids.
#[derive(Clone)]
pub(crate) struct IdKey(pub(crate) ProfileKey);

impl IdKey {
    /// Derives the key of a database that has always had this profile key.
    pub(crate) fn derive(key: &ProfileKey) -> Self {
        let mut bytes = Zeroizing::new([0; ProfileKey::LEN]);
        for (half, index) in bytes.as_chunks_mut::<16>().0.iter_mut().zip(0..) {
            half.copy_from_slice(&key.tag("store/id-key", &[index]));
        }
        Self(ProfileKey::from_bytes(*bytes))
    }

    /// The start of the hash depends only on the start of the id, so that a short id is a range.
    pub(crate) fn message(&self, id: &MessageId) -> Tag {
        let mut tag = self.0.tag("store/message-id", id.as_bytes());
        let start = self.prefix(&id.as_bytes()[..ID_PREFIX_BYTES]);
        tag[..ID_PREFIX_BYTES].copy_from_slice(&start[..ID_PREFIX_BYTES]);
        tag
    }

    pub(crate) fn envelope(&self, id: &EnvelopeId) -> Tag {
        self.0.tag("store/envelope-id", id.as_bytes())
    }

    pub(crate) fn file(&self, id: &FileId) -> Tag {
        self.0.tag("store/file-id", id.as_bytes())
    }

    fn prefix(&self, prefix: &[u8]) -> Tag {
        self.0.tag("store/message-id-prefix", prefix)
    }
}

/// The result of looking up an id in one conversation.
pub(crate) enum Lookup {
    /// A visible message of that conversation.
    Found(MessageRow),
    /// The id is known, but not as a visible message of that conversation.
    Gone,
    Unknown,
}

impl Db {
    pub(crate) fn put_id(&self, id: &MessageId, kind: i64, row: i64) -> Result<(), StoreError> {
        self.execute(
            "INSERT INTO message_id (tag, kind, message) VALUES (?1, ?2, ?3)
             ON CONFLICT DO UPDATE SET message = excluded.message
             WHERE message != excluded.message",
            (self.ids.message(id), kind, row),
        )?;
        Ok(())
    }

    /// Returns true if a message with this id and direction is stored or has a tombstone.
    pub(crate) fn has_id(&self, id: &MessageId, direction: Direction) -> Result<bool, StoreError> {
        let query = "SELECT 1 FROM message_id WHERE tag = ?1 AND kind = ?2";
        Ok(self.row(query, (self.ids.message(id), direction as i64), |_| Ok(()))?.is_some())
    }

    pub(crate) fn is_known(&self, id: &MessageId) -> Result<bool, StoreError> {
        let query = "SELECT 1 FROM message_id WHERE tag = ?1";
        Ok(self.row(query, [self.ids.message(id)], |_| Ok(()))?.is_some())
    }

    pub(crate) fn is_deleted(&self, id: &MessageId) -> Result<bool, StoreError> {
        let query = "SELECT 1 FROM message_id WHERE tag = ?1
            AND NOT EXISTS (SELECT 1 FROM message WHERE id = message_id.message)";
        Ok(self.row(query, [self.ids.message(id)], |_| Ok(()))?.is_some())
    }

    /// Finds the target of a reply or action, by any id that it has had.
    pub(crate) fn target(&self, conversation: i64, id: &MessageId) -> Result<Lookup, StoreError> {
        let query = "SELECT message FROM message_id WHERE tag = ?1";
        let Some(row) = self.row(query, [self.ids.message(id)], |row| row.get(0))? else {
            return Ok(Lookup::Unknown);
        };
        Ok(match self.message_at(row)? {
            // req: ACT-05
            Some(row) if row.conversation == conversation && row.is_shown() => Lookup::Found(row),
            _ => Lookup::Gone,
        })
    }

    /// Returns the ids of the visible messages that start with `prefix`.
    pub(crate) fn ids_with_prefix(
        &self,
        prefix: [u8; ID_PREFIX_BYTES],
    ) -> Result<Vec<MessageId>, StoreError> {
        let (mut low, mut high) = (self.ids.prefix(&prefix), self.ids.prefix(&prefix));
        low[ID_PREFIX_BYTES..].fill(0);
        high[ID_PREFIX_BYTES..].fill(u8::MAX);
        let mut ids = self.message_ids(BY_PREFIX, (low, high, PREFIX_MATCHES_MAX))?;
        ids.retain(|id| id.as_bytes().starts_with(&prefix));
        Ok(ids)
    }
}
