//! User queries: history, search and unread counts.

use core::cmp::Reverse;
use core::ops::ControlFlow;
use core::time::Duration;

use tortalk_model::limits::MESSAGE_LATE_AFTER;
use tortalk_model::{IdentityKey, MessageId, UnixMillis};
use tortalk_records::{DeliveryState, Evidence, IncomingMessage};
use tortalk_seal::Body;

use crate::error::{StoreError, sql};
use crate::messages::{Direction, MessageRow, message_columns};
use crate::reads::column_of_limit;
use crate::sealed_column::Table;
use crate::search::SearchQuery;
use crate::store::Store;
use crate::timeline::TimelineEntry;

pub(crate) const PAGE: &str =
    message_columns!("WHERE shown = 1 AND id < ?1 ORDER BY id DESC LIMIT ?2");
pub(crate) const PAGE_AFTER: &str =
    message_columns!("WHERE shown = 1 AND id < ?1 AND id > ?3 ORDER BY id LIMIT ?2");
const PRIVATE_PAGE: &str = message_columns!(
    "WHERE shown = 1 AND id < ?1
     AND (SELECT peer FROM conversation WHERE id = message.conversation) IS NOT NULL
     ORDER BY id DESC LIMIT ?2"
);
const PRIVATE_PAGE_AFTER: &str = message_columns!(
    "WHERE shown = 1 AND id < ?1 AND id > ?3
     AND (SELECT peer FROM conversation WHERE id = message.conversation) IS NOT NULL
     ORDER BY id LIMIT ?2"
);
pub(crate) const PAGE_WITH_AFTER: &str = message_columns!(
    "WHERE conversation = ?1 AND shown = 1 AND id < ?2 AND id > ?4 ORDER BY id LIMIT ?3"
);
/// Pages by `place` only. The `+` stops SQLite from choosing an index by row id.
pub(crate) const ABOVE: &str = message_columns!(
    "WHERE conversation = ?1 AND shown = 1 AND place < ?2 AND place > ?3 AND +id < ?4 AND +id > ?5
     ORDER BY place DESC LIMIT ?6"
);
pub(crate) const BELOW: &str = message_columns!(
    "WHERE conversation = ?1 AND shown = 1 AND place < ?2 AND place > ?3 AND +id < ?4 AND +id > ?5
     ORDER BY place LIMIT ?6"
);
pub(crate) const POSITION_OF: &str =
    "SELECT place FROM message WHERE id = ?1 AND conversation = ?2 AND shown = 1";
pub(crate) const PREDECESSOR: &str = "SELECT id FROM message
    WHERE conversation = ?1 AND shown = 1 AND +id < ?2
        AND place < (SELECT place FROM message WHERE id = ?2)
    ORDER BY place DESC LIMIT 1";
/// Takes one index lookup per conversation, regardless of its length.
pub(crate) const NEWEST: &str = message_columns!(
    "WHERE id IN (
        SELECT (SELECT max(said.id) FROM message AS said
            WHERE said.conversation = known.id AND said.shown = 1)
        FROM conversation AS known
    )"
);
/// Maximum search hits in one conversation that are sorted in memory. With more, scanning the
/// conversation finds enough hits quickly.
const HITS_SORTED_MAX: usize = 1_024;

/// A range of the history.
///
/// A single conversation is returned in conversation order. Queries across all conversations, and
/// those with [`Rows::after`], are returned in storage (row) order. A bound that is not part of the
/// conversation is compared by storage order.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Rows {
    /// Only messages displayed above this row.
    pub before: Option<u64>,
    /// Only messages displayed below this row. The page then starts there, with the oldest.
    pub below: Option<u64>,
    /// Only messages stored after this row, wherever they are displayed. The page then starts
    /// there, with the earliest stored.
    pub after: Option<u64>,
}

impl Rows {
    /// The whole history.
    pub const ALL: Self = Self { before: None, below: None, after: None };

    /// Returns the range above a row.
    pub const fn before(row: u64) -> Self {
        Self { before: Some(row), ..Self::ALL }
    }

    /// Returns the range below a row.
    pub const fn below(row: u64) -> Self {
        Self { below: Some(row), ..Self::ALL }
    }

    /// Returns the range stored after a row.
    pub const fn after(row: u64) -> Self {
        Self { after: Some(row), ..Self::ALL }
    }

    /// Returns true if a page starts at its oldest message.
    pub const fn is_forward(&self) -> bool {
        self.below.is_some() || self.after.is_some()
    }

    /// Returns the upper and lower row bounds for storage order.
    fn columns(&self) -> (i64, i64) {
        let after = self.after.or(self.below);
        (self.before.map_or(i64::MAX, row_of_number), after.map_or(0, row_of_number))
    }
}

/// `Some(row)` is [`Rows::before`] and `None` is [`Rows::ALL`]. This is the only conversion from an
/// `Option`, so that the type of a bare `None` can be inferred.
impl From<Option<u64>> for Rows {
    fn from(before: Option<u64>) -> Self {
        Self { before, ..Self::ALL }
    }
}

/// A message as displayed to the user.
#[derive(Debug, Clone, PartialEq)]
pub struct HistoryEntry {
    /// The row id, which increases in storage order.
    pub row: u64,
    /// Incoming or outgoing.
    pub direction: Direction,
    /// The other party, who need not be a contact.
    pub contact: IdentityKey,
    /// The message id.
    pub message_id: MessageId,
    /// The content. A visible message has its latest text, a contact request or an unknown body.
    /// Outgoing non-text bodies have only their text, so our own request lacks its card.
    pub body: Body,
    /// When it was written, by the sender's clock.
    pub sent_at: UnixMillis,
    /// True if both times must be shown, because delivery was slow or a clock is wrong.
    pub late: bool,
    /// When it was stored here, by our clock.
    pub at: UnixMillis,
    /// The delivery state of an outgoing message; `None` for an incoming one.
    pub state: Option<DeliveryState>,
    /// The evidence for the state, oldest first and without proofs. Empty for an incoming message.
    pub evidence: Vec<Evidence>,
    /// True if the user has read it. Always true for an outgoing message.
    pub read: bool,
}

impl Store {
    /// Returns up to `limit` messages in `rows`, newest first, with `contact` or with everyone.
    /// `rows` is a [`Rows`], or an `Option` of the row before which the page ends.
    ///
    /// # Errors
    ///
    /// If the database cannot be read or a row is damaged.
    pub fn history(
        &self,
        contact: Option<&IdentityKey>,
        rows: impl Into<Rows>,
        limit: usize,
    ) -> Result<Vec<HistoryEntry>, StoreError> {
        self.timeline(contact, rows.into(), limit).map(plain)
    }

    /// Like [`Store::history`], with quotes, reactions and timers.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn timeline(
        &self,
        contact: Option<&IdentityKey>,
        rows: Rows,
        limit: usize,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        self.db.in_read_transaction(|| {
            let Some(whose) = self.scope_of(contact)? else { return Ok(Vec::new()) };
            self.page(whose, rows, limit)
        })
    }

    /// Like [`Store::timeline`], for all conversations including groups.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn timeline_everywhere(
        &self,
        rows: Rows,
        limit: usize,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        self.db.in_read_transaction(|| self.page(Scope::All, rows, limit))
    }

    fn page(
        &self,
        whose: Scope,
        rows: Rows,
        limit: usize,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        let mut found = Vec::new();
        self.each_row(whose, rows, column_of_limit(limit), |row| {
            found.push(row);
            Ok(ControlFlow::Continue(()))
        })?;
        self.entries(found, rows)
    }

    /// Calls `visit` for up to `limit` messages in page order, until it breaks.
    fn each_row(
        &self,
        whose: Scope,
        rows: Rows,
        limit: i64,
        mut visit: impl FnMut(MessageRow) -> Result<ControlFlow<()>, StoreError>,
    ) -> Result<(), StoreError> {
        let (before, after) = rows.columns();
        let visit = |row: &rusqlite::Row<'_>| visit(MessageRow::from_row(row).map_err(sql)?);
        match whose {
            Scope::Private if rows.is_forward() => {
                self.db.for_each_row(PRIVATE_PAGE_AFTER, (before, limit, after), visit)
            }
            Scope::Private => self.db.for_each_row(PRIVATE_PAGE, (before, limit), visit),
            Scope::All if rows.is_forward() => {
                self.db.for_each_row(PAGE_AFTER, (before, limit, after), visit)
            }
            Scope::All => self.db.for_each_row(PAGE, (before, limit), visit),
            Scope::Person(person) if rows.after.is_some() => {
                self.db.for_each_row(PAGE_WITH_AFTER, (person, before, limit, after), visit)
            }
            Scope::Person(person) => {
                let Bounds { places, rows: between } = self.bounds_of(person, rows)?;
                let page = if rows.is_forward() { BELOW } else { ABOVE };
                let params = (person, places.1, places.0, between.1, between.0, limit);
                self.db.for_each_row(page, params, visit)
            }
        }
    }

    /// Converts rows in page order to entries, newest first.
    fn entries(
        &self,
        mut found: Vec<MessageRow>,
        rows: Rows,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        if rows.is_forward() {
            found.reverse();
        }
        found.iter().map(|row| self.entry(row)).collect()
    }

    /// Returns the last stored message of each conversation, most recent first.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn newest(&self) -> Result<Vec<HistoryEntry>, StoreError> {
        self.newest_entries().map(plain)
    }

    /// Returns the last stored message of one conversation.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn newest_entry(&self, contact: &IdentityKey) -> Result<Option<TimelineEntry>, StoreError> {
        self.entry_stored_before(contact, None)
    }

    /// Returns the last message of a conversation that was stored before a row, or at all.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn entry_stored_before(
        &self,
        contact: &IdentityKey,
        row: Option<u64>,
    ) -> Result<Option<TimelineEntry>, StoreError> {
        let Some(id) = self.db.person(contact)? else { return Ok(None) };
        let last = message_columns!(
            "WHERE conversation = ?1 AND shown = 1 AND id < ?2 ORDER BY id DESC LIMIT 1"
        );
        let found = self.db.row(last, [id, Rows::from(row).columns().0], MessageRow::from_row)?;
        found.map(|row| self.entry(&row)).transpose()
    }

    /// Returns the message at the end of `last`'s conversation, unless that is `last` itself.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn final_entry(&self, last: &HistoryEntry) -> Result<Option<TimelineEntry>, StoreError> {
        let Some(person) = self.db.person(&last.contact)? else { return Ok(None) };
        let end =
            message_columns!("WHERE conversation = ?1 AND shown = 1 ORDER BY place DESC LIMIT 1");
        let end = self.db.row(end, [person], MessageRow::from_row)?;
        end.filter(|end| end.row != row_of_number(last.row)).map(|end| self.entry(&end)).transpose()
    }

    /// Like [`Store::newest`], with quotes, reactions and timers.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn newest_entries(&self) -> Result<Vec<TimelineEntry>, StoreError> {
        let mut found = self.db.rows(NEWEST, [], MessageRow::from_row)?;
        found.sort_unstable_by_key(|row| Reverse(row.row));
        found.iter().map(|row| self.entry(row)).collect()
    }

    /// Returns the row of the message directly above `entry`, among those of its conversation that
    /// were stored before it. Inserting each message below this predecessor reproduces the
    /// conversation order.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn predecessor_of(&self, entry: &HistoryEntry) -> Result<Option<u64>, StoreError> {
        let Some(person) = self.db.person(&entry.contact)? else { return Ok(None) };
        let row = row_of_number(entry.row);
        let found = self.db.row(PREDECESSOR, (person, row), |found| found.get::<_, i64>(0))?;
        Ok(found.map(i64::cast_unsigned))
    }

    /// Returns up to `limit` messages that contain all `words`, newest first. Otherwise like
    /// [`Store::history`].
    ///
    /// Matching is case-insensitive and by word prefix. Words without a letter or digit are
    /// ignored, and a query with no other words matches nothing.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn search(
        &self,
        words: &str,
        contact: Option<&IdentityKey>,
        rows: impl Into<Rows>,
        limit: usize,
    ) -> Result<Vec<HistoryEntry>, StoreError> {
        self.search_timeline(words, contact, rows.into(), limit).map(plain)
    }

    /// Like [`Store::search`], with quotes, reactions and timers.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn search_timeline(
        &self,
        words: &str,
        contact: Option<&IdentityKey>,
        rows: Rows,
        limit: usize,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        let Some(whose) = self.scope_of(contact)? else { return Ok(Vec::new()) };
        self.search_in(whose, &SearchQuery::parse(words), rows, limit)
    }

    /// Like [`Store::search_timeline`] without a contact, but including groups.
    ///
    /// # Errors
    /// See [`Store::history`].
    pub fn search_everywhere(
        &self,
        words: &str,
        rows: Rows,
        limit: usize,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        self.search_with_names(words, &[], None, rows, limit)
    }

    /// Searches one conversation, or else all, including groups. An identity in a text is also
    /// found by the name that `names` gives it.
    ///
    /// # Errors
    /// See [`Store::history`].
    pub fn search_with_names(
        &self,
        words: &str,
        names: &[(IdentityKey, String)],
        party: Option<&IdentityKey>,
        rows: Rows,
        limit: usize,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        let whose = if party.is_some() { self.scope_of(party)? } else { Some(Scope::All) };
        let Some(whose) = whose else { return Ok(Vec::new()) };
        self.search_in(whose, &SearchQuery::parse(words).with_names(names), rows, limit)
    }

    fn search_in(
        &self,
        whose: Scope,
        words: &SearchQuery,
        rows: Rows,
        limit: usize,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        if words.is_empty() || limit == 0 {
            return Ok(Vec::new());
        }
        if !self.index.is_complete() {
            return self.search_on_disk(words, whose, rows, limit);
        }
        match whose {
            Scope::Person(person) if rows.after.is_none() => {
                self.search_conversation(words, person, rows, limit)
            }
            whose => {
                let (before, after) = rows.columns();
                let groups = self.db.rows(crate::groups::ALL, [], |row| row.get(0))?;
                let wanted =
                    |row, person| after < row && row < before && whose.includes(person, &groups);
                let found = self.index.find(words, wanted);
                let page: Vec<i64> = if rows.is_forward() {
                    let all: Vec<i64> = found.collect();
                    all[all.len().saturating_sub(limit)..].to_vec()
                } else {
                    found.take(limit).collect()
                };
                page.into_iter().map(|row| self.entry(&self.db.visible_message(row)?)).collect()
            }
        }
    }

    /// Searches by decrypting each message in turn. Used while the in-memory index is incomplete.
    fn search_on_disk(
        &self,
        words: &SearchQuery,
        whose: Scope,
        rows: Rows,
        limit: usize,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        let mut found = Vec::new();
        self.each_row(whose, rows, i64::MAX, |row| {
            if words.matches(&row.text(&self.db)?) {
                found.push(row);
            }
            let is_full = found.len() >= limit;
            Ok(if is_full { ControlFlow::Break(()) } else { ControlFlow::Continue(()) })
        })?;
        self.entries(found, rows)
    }

    /// Searches one conversation and returns the hits in conversation order, newest first.
    fn search_conversation(
        &self,
        words: &SearchQuery,
        person: i64,
        rows: Rows,
        limit: usize,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        let hits = self.index.find(words, |_, of| of == person);
        let hits: Vec<i64> = hits.take(HITS_SORTED_MAX + 1).collect();
        if hits.len() > HITS_SORTED_MAX {
            return self.search_on_disk(words, Scope::Person(person), rows, limit);
        }
        let between = self.bounds_of(person, rows)?;
        let mut found = Vec::new();
        for row in hits {
            let row = self.db.visible_message(row)?;
            let place = row.position.ok_or_else(|| Table::Message.damaged(row.row))?;
            if between.includes(place, row.row) {
                found.push((place, row));
            }
        }
        found.sort_unstable_by_key(|(place, _)| *place);
        if !rows.is_forward() {
            found.reverse();
        }
        self.entries(found.into_iter().take(limit).map(|(_, row)| row).collect(), rows)
    }

    fn scope_of(&self, contact: Option<&IdentityKey>) -> Result<Option<Scope>, StoreError> {
        match contact {
            None => Ok(Some(Scope::Private)),
            Some(contact) => Ok(self.db.person(contact)?.map(Scope::Person)),
        }
    }

    /// Resolves a range to position and row bounds within a conversation.
    fn bounds_of(&self, person: i64, asked: Rows) -> Result<Bounds, StoreError> {
        let place =
            |row: i64| self.db.row(POSITION_OF, (row, person), |found| found.get::<_, i64>(0));
        let mut between = Bounds { places: (i64::MIN, i64::MAX), rows: (i64::MIN, i64::MAX) };
        if let Some(row) = asked.below.map(row_of_number) {
            match place(row)? {
                Some(place) => between.places.0 = place,
                None => between.rows.0 = row,
            }
        }
        if let Some(row) = asked.before.map(row_of_number) {
            match place(row)? {
                Some(place) => between.places.1 = place,
                None => between.rows.1 = row,
            }
        }
        Ok(between)
    }

    /// Returns a message by id, preferring an outgoing one.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn message(&self, id: &MessageId) -> Result<Option<HistoryEntry>, StoreError> {
        self.db.any_message(id)?.map(|row| Ok(self.entry(&row)?.message)).transpose()
    }

    /// Returns the row id of an incoming message.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn row_of(&self, id: &MessageId) -> Result<Option<u64>, StoreError> {
        let found = self.db.message_row(id, Direction::Incoming)?;
        Ok(found.map(|(row, _)| row.cast_unsigned()))
    }

    /// Returns true if this outgoing message is shown in a conversation.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn is_shown(&self, id: &MessageId) -> Result<bool, StoreError> {
        let shown: Option<i64> = self.db.row(
            "SELECT shown FROM message
             WHERE id = (SELECT message FROM message_id WHERE tag = ?1 AND kind = 1)",
            [self.db.ids.message(id)],
            |row| row.get(0),
        )?;
        Ok(shown == Some(1))
    }

    /// Returns the number of unread messages per sender, omitting senders with none.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn unread(&self) -> Result<Vec<(IdentityKey, u64)>, StoreError> {
        let query = "SELECT person, count FROM unread WHERE count > 0";
        let counts = self.db.rows(query, [], |row| Ok((row.get(0)?, row.get::<_, i64>(1)?)))?;
        counts
            .into_iter()
            .map(|(person, count)| Ok((self.db.identity(person)?, count.cast_unsigned())))
            .collect()
    }

    /// Returns the number of unread messages from one sender.
    ///
    /// # Errors
    ///
    /// See [`Store::history`].
    pub fn unread_from(&self, contact: &IdentityKey) -> Result<u64, StoreError> {
        let Some(person) = self.db.person(contact)? else { return Ok(0) };
        let query = "SELECT count FROM unread WHERE person = ?1";
        let count = self.db.row(query, [person], |row| row.get::<_, i64>(0))?;
        Ok(count.unwrap_or(0).cast_unsigned())
    }
}

/// The conversations that a query covers.
#[derive(Debug, Clone, Copy)]
enum Scope {
    All,
    /// All but groups.
    Private,
    /// The conversation with this `person` row.
    Person(i64),
}

impl Scope {
    fn includes(self, person: i64, groups: &[i64]) -> bool {
        match self {
            Self::Private => !groups.contains(&person),
            Self::All => true,
            Self::Person(one) => one == person,
        }
    }
}

/// Exclusive bounds within a conversation. A bound that is not part of the conversation is compared
/// by row id.
struct Bounds {
    places: (i64, i64),
    rows: (i64, i64),
}

impl Bounds {
    const fn includes(&self, place: i64, row: i64) -> bool {
        let (places, rows) = (self.places, self.rows);
        places.0 < place && place < places.1 && rows.0 < row && row < rows.1
    }
}

/// Returns true if both the sent and the received time must be shown (DLV-29), because delivery was
/// slow or a clock is wrong.
pub fn is_late(message: &IncomingMessage) -> bool {
    let apart = message.sent_at.0.abs_diff(message.received_at.0);
    Duration::from_millis(apart) > MESSAGE_LATE_AFTER
}

fn plain(entries: Vec<TimelineEntry>) -> Vec<HistoryEntry> {
    entries.into_iter().map(|entry| entry.message).collect()
}

/// Converts a row number to a row id, saturating at the maximum.
fn row_of_number(number: u64) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}
