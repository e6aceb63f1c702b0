//! Optional values of a contact, such as the consent to direct links.
//! Each is a row of `meta` that is named after the contact's `person` id.

use tortalk_model::IdentityKey;
use tortalk_records::{Consent, OffGridState, RepairState};

use crate::error::StoreError;
use crate::rows::{self, MalformedRow, Plaintext};
use crate::store::{Store, meta, meta_aad};

/// A value of a contact. The default has no row.
pub(crate) trait ContactMeta: Default + PartialEq {
    /// The start of the rows' names.
    const PREFIX: &str;

    fn encode(&self) -> Result<Plaintext, StoreError>;

    fn decode(bytes: &[u8]) -> Result<Self, MalformedRow>;
}

impl ContactMeta for RepairState {
    const PREFIX: &str = "repair ";

    fn encode(&self) -> Result<Plaintext, StoreError> {
        rows::repair_state(self)
    }

    fn decode(bytes: &[u8]) -> Result<Self, MalformedRow> {
        rows::read_repair_state(bytes)
    }
}

impl ContactMeta for Consent {
    const PREFIX: &str = "consent ";

    fn encode(&self) -> Result<Plaintext, StoreError> {
        Ok(rows::consent(*self))
    }

    fn decode(bytes: &[u8]) -> Result<Self, MalformedRow> {
        rows::read_consent(bytes)
    }
}

impl ContactMeta for OffGridState {
    const PREFIX: &str = "off-grid ";

    fn encode(&self) -> Result<Plaintext, StoreError> {
        Ok(rows::off_grid_state(self))
    }

    fn decode(bytes: &[u8]) -> Result<Self, MalformedRow> {
        rows::read_off_grid_state(bytes)
    }
}

impl Store {
    pub(crate) fn put_contact_meta<T: ContactMeta>(
        &mut self,
        contact: &IdentityKey,
        value: &T,
    ) -> Result<(), StoreError> {
        let Some(person) = self.db.person(contact)? else { return Ok(()) };
        let name = format!("{}{person}", T::PREFIX);
        if *value == T::default() {
            return self.db.execute("DELETE FROM meta WHERE name = ?1", [name]).map(drop);
        }
        self.put_meta(&name, &value.encode()?)
    }

    pub(crate) fn contact_meta<T: ContactMeta>(
        &self,
        contact: &IdentityKey,
    ) -> Result<T, StoreError> {
        let Some(person) = self.db.person(contact)? else { return Ok(T::default()) };
        let name = format!("{}{person}", T::PREFIX);
        match meta(&self.db, &name)? {
            Some(sealed) => meta_aad(&name).open(&self.db.key, &sealed, T::decode),
            None => Ok(T::default()),
        }
    }

    pub(crate) fn read_contact_meta<T: ContactMeta>(
        &self,
    ) -> Result<Vec<(IdentityKey, T)>, StoreError> {
        let rows = self.meta_rows(T::PREFIX)?;
        rows.iter().map(|(name, sealed)| self.open_contact_meta(name, sealed)).collect()
    }

    /// Deletes the values that do not open or whose contact is lost.
    pub(crate) fn drop_damaged_contact_meta<T: ContactMeta>(&self) -> Result<(), StoreError> {
        for (name, sealed) in self.meta_rows(T::PREFIX)? {
            if self.open_contact_meta::<T>(&name, &sealed).is_err() {
                self.db.execute("DELETE FROM meta WHERE name = ?1", [name])?;
            }
        }
        // A person outlives their contact row, and could be added again.
        let orphans = "DELETE FROM meta WHERE name GLOB ?1 || '*'
            AND name NOT IN (SELECT ?1 || person FROM contact UNION SELECT ?1 || ?2
                UNION SELECT ?1 || id FROM conversation WHERE peer IS NULL)";
        let notes = self.db.person(&tortalk_records::NOTE_TO_SELF)?.unwrap_or(0);
        self.db.execute(orphans, (T::PREFIX, notes)).map(drop)
    }

    fn meta_rows(&self, prefix: &str) -> Result<Vec<(String, Vec<u8>)>, StoreError> {
        let query = "SELECT name, sealed FROM meta WHERE name GLOB ?1 || '*'";
        self.db.rows(query, [prefix], |row| Ok((row.get(0)?, row.get(1)?)))
    }

    fn open_contact_meta<T: ContactMeta>(
        &self,
        name: &str,
        sealed: &[u8],
    ) -> Result<(IdentityKey, T), StoreError> {
        let (person, value) = meta_aad(name).open(&self.db.key, sealed, |bytes| {
            let person = name.strip_prefix(T::PREFIX).and_then(|person| person.parse().ok());
            Ok((person.ok_or(MalformedRow)?, T::decode(bytes)?))
        })?;
        Ok((self.db.identity(person)?, value))
    }
}
