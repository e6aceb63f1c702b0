//! SQL helpers, and the mapping between identities and `person` rows.

use core::ops::ControlFlow;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use rusqlite::{Connection, OptionalExtension as _, Params, Row};
use tortalk_model::IdentityKey;
use tortalk_model::entropy::Entropy;
use tortalk_sqlite::SqliteError;

use crate::error::{StoreError, sql};
use crate::group_usage::UsageCache;
use crate::ids::IdKey;
use crate::rows;
use crate::sealed_column::{ColumnAad, Table};
use crate::store::{ID_KEY, meta, meta_aad};
use crate::vault::ProfileKey;

/// The connection and the key for its sealed columns.
pub(crate) struct Db {
    pub(crate) connection: Connection,
    pub(crate) key: ProfileKey,
    pub(crate) ids: IdKey,
    people: RefCell<PersonCache>,
    /// Cache of the last proof stored or read. Neighbouring evidence usually shares it.
    pub(crate) last_proof: RefCell<Option<SharedProof>>,
    pub(crate) usage: RefCell<UsageCache>,
}

/// A proof shared by several pieces of evidence.
pub(crate) struct SharedProof {
    pub(crate) id: i64,
    pub(crate) bytes: Arc<[u8]>,
}

/// Cache of `person` row ids, cleared on rollback.
#[derive(Default)]
struct PersonCache {
    numbers: BTreeMap<IdentityKey, i64>,
    identities: BTreeMap<i64, IdentityKey>,
}

impl Db {
    pub(crate) fn new(connection: Connection, key: ProfileKey) -> Self {
        let ids = IdKey::derive(&key);
        let (people, last_proof, usage) = Default::default();
        Self { connection, key, ids, people, last_proof, usage }
    }

    /// Switches to the stored key for ids, which exists once the profile key has been changed.
    pub(crate) fn load_id_key(&mut self) -> Result<(), StoreError> {
        if let Some(sealed) = meta(self, ID_KEY)? {
            self.ids = IdKey(meta_aad(ID_KEY).open(&self.key, &sealed, rows::read_key)?);
        }
        Ok(())
    }

    /// Copies the write-ahead log into the database and truncates it.
    pub(crate) fn truncate_log(&self) -> Result<(), StoreError> {
        self.row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(())).map(drop)
    }

    /// Runs a statement and returns the number of changed rows.
    pub(crate) fn execute(
        &self,
        statement: &'static str,
        params: impl Params,
    ) -> Result<usize, StoreError> {
        self.connection
            .prepare_cached(statement)
            .and_then(|mut prepared| prepared.execute(params))
            .map_err(|error| SqliteError::on(&self.connection, &error).into())
    }

    /// Returns the first row of a query.
    pub(crate) fn row<T>(
        &self,
        query: &'static str,
        params: impl Params,
        read: impl FnOnce(&Row<'_>) -> rusqlite::Result<T>,
    ) -> Result<Option<T>, StoreError> {
        self.connection
            .prepare_cached(query)
            .and_then(|mut prepared| prepared.query_row(params, read).optional())
            .map_err(|error| SqliteError::on(&self.connection, &error).into())
    }

    /// Returns all rows of a query.
    pub(crate) fn rows<T>(
        &self,
        query: &'static str,
        params: impl Params,
        read: impl FnMut(&Row<'_>) -> rusqlite::Result<T>,
    ) -> Result<Vec<T>, StoreError> {
        self.connection
            .prepare_cached(query)
            .and_then(|mut prepared| prepared.query_map(params, read)?.collect())
            .map_err(|error| SqliteError::on(&self.connection, &error).into())
    }

    /// Calls `visit` for each row of a query until it breaks.
    pub(crate) fn for_each_row(
        &self,
        query: &'static str,
        params: impl Params,
        mut visit: impl FnMut(&Row<'_>) -> Result<ControlFlow<()>, StoreError>,
    ) -> Result<(), StoreError> {
        let mut prepared = self.connection.prepare_cached(query).map_err(sql)?;
        let mut rows = prepared.query(params).map_err(sql)?;
        while let Some(row) = rows.next().map_err(sql)? {
            if visit(row)?.is_break() {
                break;
            }
        }
        Ok(())
    }

    /// Runs several queries in one read transaction. Otherwise each would recheck whether the file
    /// has changed.
    pub(crate) fn in_read_transaction<T>(
        &self,
        read: impl FnOnce() -> Result<T, StoreError>,
    ) -> Result<T, StoreError> {
        // An open transaction has already done that check.
        let looked =
            self.connection.is_autocommit().then(|| self.connection.unchecked_transaction());
        let _until_read = looked.transpose().map_err(sql)?;
        read()
    }

    /// Runs a query that returns the next row id.
    pub(crate) fn next_id(&self, query: &'static str) -> Result<i64, StoreError> {
        let id = self.row(query, [], |row| row.get(0))?;
        Ok(id.expect("an aggregate has a row"))
    }

    /// Returns the `person` row id of an identity, if it has one.
    pub(crate) fn person(&self, identity: &IdentityKey) -> Result<Option<i64>, StoreError> {
        if let Some(number) = self.people.borrow().numbers.get(identity) {
            return Ok(Some(*number));
        }
        let tag = self.person_tag(identity);
        let number = self.row("SELECT id FROM person WHERE tag = ?1", [tag], |row| row.get(0))?;
        if let Some(number) = number {
            self.remember(*identity, number);
        }
        Ok(number)
    }

    /// Returns the `person` row id of an identity, inserting a row if needed.
    pub(crate) fn intern_person(
        &self,
        identity: &IdentityKey,
        entropy: &mut dyn Entropy,
    ) -> Result<i64, StoreError> {
        if let Some(number) = self.person(identity)? {
            return Ok(number);
        }
        let number = self.next_id("SELECT ifnull(max(id), 0) + 1 FROM person")?;
        let tag = self.person_tag(identity);
        let place = ColumnAad::new(Table::Person, number).bytes(&tag);
        let sealed = place.seal(&self.key, entropy, &rows::person(identity));
        self.execute(
            "INSERT INTO person (id, tag, sealed) VALUES (?1, ?2, ?3)",
            (number, tag, sealed),
        )?;
        self.remember(*identity, number);
        Ok(number)
    }

    /// Assigns a different identity to a `person` row. The caller must then call
    /// [`Self::clear_caches`].
    pub(crate) fn reassign_person(
        &self,
        number: i64,
        identity: &IdentityKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), StoreError> {
        let tag = self.person_tag(identity);
        let place = ColumnAad::new(Table::Person, number).bytes(&tag);
        let sealed = place.seal(&self.key, entropy, &rows::person(identity));
        let params = (number, tag, sealed);
        self.execute("UPDATE person SET tag = ?2, sealed = ?3 WHERE id = ?1", params)?;
        Ok(())
    }

    /// Returns the identity of a `person` row.
    pub(crate) fn identity(&self, number: i64) -> Result<IdentityKey, StoreError> {
        if let Some(identity) = self.people.borrow().identities.get(&number) {
            return Ok(*identity);
        }
        let (tag, sealed) = self
            .row("SELECT tag, sealed FROM person WHERE id = ?1", [number], |row| {
                Ok((row.get::<_, [u8; 16]>(0)?, row.get::<_, Vec<u8>>(1)?))
            })?
            .ok_or_else(|| Table::Person.damaged(number))?;
        let place = ColumnAad::new(Table::Person, number).bytes(&tag);
        let identity = place.open(&self.key, &sealed, rows::read_person)?;
        self.remember(identity, number);
        Ok(identity)
    }

    /// Clears the caches. Ids assigned in a rolled-back transaction are invalid.
    pub(crate) fn clear_caches(&self) {
        self.people.replace(PersonCache::default());
        self.last_proof.replace(None);
        self.usage.take();
    }

    fn remember(&self, identity: IdentityKey, number: i64) {
        let mut people = self.people.borrow_mut();
        people.numbers.insert(identity, number);
        people.identities.insert(number, identity);
    }

    pub(crate) fn person_tag(&self, identity: &IdentityKey) -> [u8; 16] {
        self.key.tag("store/person", identity.as_bytes())
    }
}
