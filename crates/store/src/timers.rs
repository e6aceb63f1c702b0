//! The timers of disappearing messages (spec/actions.md, section 5).

use core::time::Duration;

use tortalk_model::{MessageId, UnixMillis};

use crate::apply::column_of_time;
use crate::changes::Change;
use crate::db::Db;
use crate::error::StoreError;
use crate::messages::{MessageRow, message_columns};
use crate::store::Store;

pub(crate) const INSERT: &str =
    "INSERT INTO timer (message, seconds, expires_at) VALUES (?1, ?2, ?3)";
pub(crate) const EXPIRED: &str = message_columns!(
    "WHERE id IN (SELECT message FROM timer WHERE expires_at <= ?1 ORDER BY expires_at LIMIT ?2)"
);
pub(crate) const NEXT_EXPIRY: &str =
    "SELECT min(expires_at) FROM timer WHERE expires_at IS NOT NULL";
const ANY_TIMED: &str = message_columns!("WHERE id IN (SELECT message FROM timer LIMIT 1024)");

/// The timer of a disappearing message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct MessageTimer {
    /// The message's lifetime.
    pub seconds: u32,
    /// Its end by our clock, once the timer has started.
    pub expires_at: Option<UnixMillis>,
}

impl Store {
    /// Deletes all disappearing messages, the key chains, and the pool, whose wrappers may hold
    /// some, in its own transaction. It is meant for the copy of a database that becomes a backup.
    ///
    /// # Errors
    ///
    /// If the store cannot be read or written.
    pub fn delete_timed_messages(&mut self) -> Result<(), StoreError> {
        self.in_own_transaction(|store| {
            store.apply_to_pool(&tortalk_records::PoolWrite::Clear)?;
            store.erase_key_chains(None)?;
            loop {
                let found = store.db.rows(ANY_TIMED, [], MessageRow::from_row)?;
                if found.is_empty() {
                    return Ok(());
                }
                found.iter().try_for_each(|row| store.delete_message_row(row))?;
            }
        })
    }

    /// Starts a running timer again in the open transaction, because the message's file is still
    /// arriving.
    ///
    /// # Errors
    /// See [`Store::apply`].
    pub fn restart_timer(&mut self, id: &MessageId, at: UnixMillis) -> Result<(), StoreError> {
        let restart = "UPDATE timer SET expires_at = ?2 + seconds * 1000
            WHERE message = ?1 AND expires_at IS NOT NULL";
        let Some(row) = self.db.any_message(id)? else { return Ok(()) };
        self.change(|store| store.db.execute(restart, (row.row, addable(at))).map(drop))
    }

    pub(crate) fn start_timer(&mut self, id: &MessageId, at: UnixMillis) -> Result<(), StoreError> {
        if let Some(row) = self.db.any_message(id)?
            && self.start_timer_of(row.row, at)?
        {
            self.changes.push(Change::TimerStarted(*id));
        }
        Ok(())
    }

    /// Returns true if the message has a timer that was not running.
    pub(crate) fn start_timer_of(&self, row: i64, at: UnixMillis) -> Result<bool, StoreError> {
        let start = "UPDATE timer SET expires_at = ?2 + seconds * 1000
            WHERE message = ?1 AND expires_at IS NULL";
        Ok(self.db.execute(start, (row, addable(at)))? > 0)
    }

    pub(crate) fn correct_timers(&self, by: Duration, now: UnixMillis) -> Result<(), StoreError> {
        let by = i64::try_from(by.as_millis()).unwrap_or(i64::MAX);
        self.db.execute(
            "UPDATE timer SET expires_at = max(0, min(expires_at - ?1, ?2 + seconds * 1000))
             WHERE expires_at > ?2 AND (?1 > 0 OR expires_at > ?2 + seconds * 1000)",
            (by, addable(now)),
        )?;
        Ok(())
    }
}

impl Db {
    pub(crate) fn timer(&self, row: i64) -> Result<Option<MessageTimer>, StoreError> {
        self.row("SELECT seconds, expires_at FROM timer WHERE message = ?1", [row], |row| {
            let expires_at = row.get::<_, Option<i64>>(1)?.map(|at| UnixMillis(at.cast_unsigned()));
            Ok(MessageTimer { seconds: row.get(0)?, expires_at })
        })
    }
}

/// Converts a time to which SQL adds a lifetime. An overflow there would yield a float.
fn addable(time: UnixMillis) -> i64 {
    column_of_time(time).min(i64::MAX / 2)
}
