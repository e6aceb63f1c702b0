//! The key chains with each contact, and the keys of outgoing messages (spec/key-chains.md).
//!
//! Earlier states stay in the write-ahead log, but they open only messages that are still stored:
//! every deletion truncates the log.

use tortalk_model::{IdentityKey, MessageId};
use tortalk_records::{KeyChainWrite, KeyChains, Protection};
use tortalk_seal::key_chain::MessageKey;

use crate::db::Db;
use crate::ids::{ALIAS, BY_ID, NO_ROW};
use crate::messages::{Direction, Fixed, MessageRow};
use crate::sealed_column::{ColumnAad, Table};
use crate::{Store, StoreError, rows};

pub(crate) fn key_chain_aad(id: i64, person: i64) -> ColumnAad {
    ColumnAad::new(Table::KeyChain, id).number(person)
}

impl Store {
    pub(crate) fn apply_to_key_chains(&mut self, write: &KeyChainWrite) -> Result<(), StoreError> {
        match write {
            KeyChainWrite::Put(contact, chains) => self.put_key_chains(contact, chains),
            KeyChainWrite::Protect(id, protection, key) => {
                self.protect(id, *protection, key.clone())
            }
            KeyChainWrite::Opened(id) => self.db.put_id(id, Direction::Incoming as i64, NO_ROW),
            _ => Err(tortalk_sqlite::SqliteError::Internal.into()),
        }
    }

    // req: KCH-17
    fn put_key_chains(&mut self, with: &IdentityKey, chains: &KeyChains) -> Result<(), StoreError> {
        let person = self.db.intern_person(with, &mut *self.entropy)?;
        let known = "SELECT id FROM key_chain WHERE person = ?1";
        let id = match self.db.row(known, [person], |row| row.get(0))? {
            Some(id) => id,
            None => self.db.next_id("SELECT ifnull(max(id), 0) + 1 FROM key_chain_nonce")?,
        };
        let (aad, plaintext) = (key_chain_aad(id, person), rows::key_chains(chains));
        let (nonce, sealed) = aad.seal_detached(&self.db.key, &mut *self.entropy, &plaintext);
        self.db.execute(
            "INSERT INTO key_chain_nonce (id, bytes) VALUES (?1, ?2)
             ON CONFLICT (id) DO UPDATE SET bytes = excluded.bytes",
            (id, nonce),
        )?;
        self.db.execute(
            "INSERT INTO key_chain (id, person, sealed) VALUES (?1, ?2, ?3)
             ON CONFLICT (id) DO UPDATE SET sealed = excluded.sealed",
            (id, person, sealed),
        )?;
        Ok(())
    }

    /// Erases the chains with one person, or with everybody.
    // req: KCH-18
    pub(crate) fn erase_key_chains(&mut self, person: Option<i64>) -> Result<(), StoreError> {
        self.db.execute(
            "UPDATE key_chain_nonce SET bytes = zeroblob(24)
             WHERE id IN (SELECT id FROM key_chain WHERE ?1 IS NULL OR person = ?1)",
            [person],
        )?;
        let delete = "DELETE FROM key_chain WHERE ?1 IS NULL OR person = ?1";
        self.has_erased |= self.db.execute(delete, [person])? > 0;
        Ok(())
    }

    /// The key is part of the message's row, so that it is erased with the message.
    fn protect(
        &mut self,
        id: &MessageId,
        protection: Protection,
        key: Option<MessageKey>,
    ) -> Result<(), StoreError> {
        let row = match self.db.message(id, Direction::Outgoing)? {
            None => self.db.row(BY_ID, (self.db.ids.message(id), ALIAS), MessageRow::from_row)?,
            found => found,
        };
        let Some(row) = row else { return Ok(()) };
        let mut message = row.open(&self.db)?;
        if let Fixed::Outgoing(fixed) = &mut message.fixed {
            (fixed.protection, fixed.key) = (protection, key);
        }
        self.reseal_message(&row, row.number, &message)
    }
}

impl Db {
    pub(crate) fn key_chains(&self) -> Result<Vec<(IdentityKey, KeyChains)>, StoreError> {
        let all = "SELECT id, person FROM key_chain";
        let open = |(id, person)| {
            let sealed = self.sealed_key_chains(id)?;
            let chains =
                key_chain_aad(id, person).open(&self.key, &sealed, rows::read_key_chains)?;
            Ok((self.identity(person)?, chains))
        };
        self.rows(all, [], |row| Ok((row.get(0)?, row.get(1)?)))?.into_iter().map(open).collect()
    }

    /// Returns a row's sealed value with its nonce.
    pub(crate) fn sealed_key_chains(&self, id: i64) -> Result<Vec<u8>, StoreError> {
        let query = "SELECT bytes, sealed FROM key_chain JOIN key_chain_nonce USING (id)
            WHERE id = ?1";
        let found = self.row(query, [id], |row| Ok([row.get::<_, Vec<u8>>(0)?, row.get(1)?]))?;
        found.map(|parts| parts.concat()).ok_or_else(|| Table::KeyChain.damaged(id))
    }

    pub(crate) fn protection(
        &self,
        id: &MessageId,
    ) -> Result<(Protection, Option<MessageKey>), StoreError> {
        let row = self.message(id, Direction::Outgoing)?;
        Ok(match row.map(|row| row.open(self)).transpose()?.map(|message| message.fixed) {
            Some(Fixed::Outgoing(fixed)) => (fixed.protection, fixed.key),
            _ => (Protection::Seal, None),
        })
    }
}
