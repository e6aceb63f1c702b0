//! The user's messages that the last exchange has left on a drive.

use std::collections::BTreeSet;

use tortalk_model::{IdentityKey, MessageId, UnixMillis};

use crate::error::StoreError;
use crate::rows;
use crate::store::{Store, meta, meta_aad};

/// The name of the row in `meta`: `time ‖ mark ‖ mark ‖ …`, each of 8 bytes.
pub(crate) const ON_DRIVE: &str = "on drive";

/// The most messages that are recorded. The others are shown as if they had not left.
const MARKS_MAX: usize = 8192;

/// The messages that were left on a drive, each with its recipient.
#[derive(Debug, Default)]
pub struct LeftOnDrive {
    at: u64,
    marks: BTreeSet<u64>,
}

impl LeftOnDrive {
    /// Returns the time at which a message was left for this recipient, if it was.
    pub fn time_of(&self, message: &MessageId, to: &IdentityKey) -> Option<UnixMillis> {
        self.marks.contains(&mark(message, to)).then_some(UnixMillis(self.at))
    }
}

impl Store {
    /// Returns what the last exchange has left on a drive.
    ///
    /// # Errors
    ///
    /// If the row cannot be read.
    pub fn left_on_drive(&self) -> Result<LeftOnDrive, StoreError> {
        let Some(sealed) = meta(&self.db, ON_DRIVE)? else { return Ok(LeftOnDrive::default()) };
        let bytes = meta_aad(ON_DRIVE).open(&self.db.key, &sealed, rows::read_location)?;
        let mut words = bytes.as_chunks().0.iter().copied().map(u64::from_be_bytes);
        Ok(LeftOnDrive { at: words.next().unwrap_or(0), marks: words.collect() })
    }

    /// Replaces that record in the open transaction.
    ///
    /// # Errors
    ///
    /// See [`Store::apply`].
    pub fn put_left_on_drive(
        &mut self,
        at: UnixMillis,
        messages: &[(MessageId, IdentityKey)],
    ) -> Result<(), StoreError> {
        let marks = messages.iter().take(MARKS_MAX).map(|(message, to)| mark(message, to));
        let bytes = Vec::from_iter([at.0].into_iter().chain(marks).flat_map(u64::to_be_bytes));
        self.change(|store| store.put_meta(ON_DRIVE, &rows::location(&bytes)))
    }
}

/// A message id is a hash, so a part of it tells the user's messages apart.
fn mark(message: &MessageId, to: &IdentityKey) -> u64 {
    let start = |bytes: &[u8; 32]| u64::from_be_bytes(*bytes.first_chunk().expect("8 of 32"));
    start(message.as_bytes()) ^ start(to.as_bytes())
}
