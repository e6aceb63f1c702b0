//! Finding a conversation's messages by their content or their date.

use core::ops::ControlFlow;

use tortalk_model::{IdentityKey, UnixMillis};
use tortalk_seal::Content;

use crate::error::{StoreError, sql};
use crate::messages::{MessageRow, message_columns};
use crate::search::SearchQuery;
use crate::store::Store;
use crate::timeline::TimelineEntry;

const FILES_BEFORE: &str = "SELECT message FROM attachment
    CROSS JOIN message AS owner ON owner.id = attachment.message
    WHERE message < ?2 AND owner.shown = 1 AND owner.conversation = ?1 ORDER BY message DESC";
const FIRST_FROM: &str =
    message_columns!("WHERE conversation = ?1 AND shown = 1 AND id >= ?2 ORDER BY id LIMIT 1");

impl Store {
    /// Returns a conversation's messages with a file whose content is selected, below a row and
    /// newest first.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn select_files(
        &self,
        with: &IdentityKey,
        (before, limit): (Option<u64>, usize),
        is_selected: impl Fn(&Content) -> bool,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        let (Some(person), mut found) = (self.db.person(with)?, Vec::new()) else {
            return Ok(Vec::new());
        };
        self.db.for_each_row(FILES_BEFORE, (person, bound(before)), |row| {
            self.select(row.get(0).map_err(sql)?, &is_selected, (&mut found, limit))
        })?;
        Ok(found)
    }

    /// Like [`Self::select_files`], for the messages in which a word begins with one of `starts`.
    /// It misses those that [`Self::is_reading_texts`] has yet to read.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn select_texts(
        &self,
        with: &IdentityKey,
        starts: &[&str],
        (before, limit): (Option<u64>, usize),
        is_selected: impl Fn(&Content) -> bool,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        let (person, mut rows, mut found) = (self.db.person(with)?, Vec::new(), Vec::new());
        for start in starts {
            let is_wanted = |row, of| Some(of) == person && row < bound(before);
            rows.extend(self.index.find(&SearchQuery::parse(start), is_wanted));
        }
        rows.sort_unstable();
        rows.dedup();
        for row in rows.into_iter().rev() {
            if self.select(row, &is_selected, (&mut found, limit))?.is_break() {
                break;
            }
        }
        Ok(found)
    }

    /// Returns the first message of a conversation that was stored at or after a time, or else the
    /// last. Times are sealed, so this bisects the rows, which are in the order of our clock.
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn entry_at(
        &self,
        with: &IdentityKey,
        at: UnixMillis,
    ) -> Result<Option<TimelineEntry>, StoreError> {
        let Some(person) = self.db.person(with)? else { return Ok(None) };
        let (mut rows, mut found) = (0..self.db.next_message_row()?, None);
        while !rows.is_empty() {
            let middle = rows.start.midpoint(rows.end);
            match self.db.row(FIRST_FROM, (person, middle), MessageRow::from_row)? {
                Some(row) if row.open(&self.db)?.stored_at() < at => rows.start = row.row + 1,
                later => (rows.end, found) = (middle, later.or(found)),
            }
        }
        found.map_or_else(|| self.newest_entry(with), |row| self.entry(&row).map(Some))
    }

    fn select(
        &self,
        row: i64,
        is_selected: impl Fn(&Content) -> bool,
        (found, limit): (&mut Vec<TimelineEntry>, usize),
    ) -> Result<ControlFlow<()>, StoreError> {
        if found.len() >= limit {
            return Ok(ControlFlow::Break(()));
        }
        let entry = self.entry(&self.db.visible_message(row)?)?;
        found.extend(is_selected(&entry.content).then_some(entry));
        Ok(ControlFlow::Continue(()))
    }
}

fn bound(before: Option<u64>) -> i64 {
    before.and_then(|row| i64::try_from(row).ok()).unwrap_or(i64::MAX)
}
