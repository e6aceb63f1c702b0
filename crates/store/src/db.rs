//! Statements on the connection, and who is behind a person's number.

use core::ops::ControlFlow;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use rusqlite::{Connection, OptionalExtension as _, Params, Row};
use tortalk_model::IdentityKey;
use tortalk_model::entropy::Entropy;
use tortalk_sqlite::StoreFault;

use crate::cell::{Place, Table};
use crate::error::{StoreError, sql};
use crate::rows;
use crate::vault::ProfileKey;

/// The connection with the key to its sealed columns.
pub(crate) struct Db {
    pub(crate) connection: Connection,
    pub(crate) key: ProfileKey,
    people: RefCell<People>,
    /// The proof that was stored or read last: those beside it mostly share it.
    pub(crate) last_proof: RefCell<Option<SharedProof>>,
}

/// What several pieces of evidence have in common.
pub(crate) struct SharedProof {
    pub(crate) id: i64,
    pub(crate) bytes: Arc<[u8]>,
}

/// Numbers of people that were looked up before. A rollback empties it.
#[derive(Default)]
struct People {
    numbers: BTreeMap<IdentityKey, i64>,
    identities: BTreeMap<i64, IdentityKey>,
}

impl Db {
    pub(crate) fn new(connection: Connection, key: ProfileKey) -> Self {
        Self { connection, key, people: RefCell::default(), last_proof: RefCell::default() }
    }

    /// Runs a statement; how many rows it changed.
    pub(crate) fn execute(
        &self,
        statement: &'static str,
        params: impl Params,
    ) -> Result<usize, StoreError> {
        self.connection
            .prepare_cached(statement)
            .and_then(|mut prepared| prepared.execute(params))
            .map_err(|error| StoreFault::on(&self.connection, &error).into())
    }

    /// The first row of a query.
    pub(crate) fn row<T>(
        &self,
        query: &'static str,
        params: impl Params,
        read: impl FnOnce(&Row<'_>) -> rusqlite::Result<T>,
    ) -> Result<Option<T>, StoreError> {
        self.connection
            .prepare_cached(query)
            .and_then(|mut prepared| prepared.query_row(params, read).optional())
            .map_err(|error| StoreFault::on(&self.connection, &error).into())
    }

    /// All rows of a query.
    pub(crate) fn rows<T>(
        &self,
        query: &'static str,
        params: impl Params,
        read: impl FnMut(&Row<'_>) -> rusqlite::Result<T>,
    ) -> Result<Vec<T>, StoreError> {
        self.connection
            .prepare_cached(query)
            .and_then(|mut prepared| prepared.query_map(params, read)?.collect())
            .map_err(|error| StoreFault::on(&self.connection, &error).into())
    }

    /// Goes through the rows of a query until `visit` has had enough.
    pub(crate) fn each(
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

    /// Several queries that belong together. Each alone would look anew whether the file has
    /// changed.
    pub(crate) fn at_once<T>(
        &self,
        read: impl FnOnce() -> Result<T, StoreError>,
    ) -> Result<T, StoreError> {
        // In a transaction that has been looked at already.
        let looked =
            self.connection.is_autocommit().then(|| self.connection.unchecked_transaction());
        let _until_read = looked.transpose().map_err(sql)?;
        read()
    }

    /// The number for the next row, by a query for it.
    pub(crate) fn next_id(&self, query: &'static str) -> Result<i64, StoreError> {
        let id = self.row(query, [], |row| row.get(0))?;
        Ok(id.expect("an aggregate has a row"))
    }

    /// The number of a person who was named before.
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

    /// The number of a person, who gets one if they have none.
    pub(crate) fn number_person(
        &self,
        identity: &IdentityKey,
        entropy: &mut dyn Entropy,
    ) -> Result<i64, StoreError> {
        if let Some(number) = self.person(identity)? {
            return Ok(number);
        }
        let number = self.next_id("SELECT ifnull(max(id), 0) + 1 FROM person")?;
        let tag = self.person_tag(identity);
        let place = Place::new(Table::Person, number).bytes(&tag);
        let sealed = place.seal(&self.key, entropy, &rows::person(identity));
        self.execute(
            "INSERT INTO person (id, tag, sealed) VALUES (?1, ?2, ?3)",
            (number, tag, sealed),
        )?;
        self.remember(*identity, number);
        Ok(number)
    }

    /// Puts somebody else behind a number. [`Self::forget_numbers`] has to follow.
    pub(crate) fn rename_person(
        &self,
        number: i64,
        identity: &IdentityKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), StoreError> {
        let tag = self.person_tag(identity);
        let place = Place::new(Table::Person, number).bytes(&tag);
        let sealed = place.seal(&self.key, entropy, &rows::person(identity));
        let params = (number, tag, sealed);
        self.execute("UPDATE person SET tag = ?2, sealed = ?3 WHERE id = ?1", params)?;
        Ok(())
    }

    /// Whose number this is.
    pub(crate) fn identity(&self, number: i64) -> Result<IdentityKey, StoreError> {
        if let Some(identity) = self.people.borrow().identities.get(&number) {
            return Ok(*identity);
        }
        let (tag, sealed) = self
            .row("SELECT tag, sealed FROM person WHERE id = ?1", [number], |row| {
                Ok((row.get::<_, [u8; 16]>(0)?, row.get::<_, Vec<u8>>(1)?))
            })?
            .ok_or_else(|| Table::Person.damaged(number))?;
        let place = Place::new(Table::Person, number).bytes(&tag);
        let identity = place.open(&self.key, &sealed, rows::read_person)?;
        self.remember(identity, number);
        Ok(identity)
    }

    /// Forgets what it has looked up: what got its number in a transaction that is gone
    /// has none.
    pub(crate) fn forget_numbers(&self) {
        self.people.replace(People::default());
        self.last_proof.replace(None);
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
