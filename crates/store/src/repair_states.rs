//! Contacts' repair states. Few contacts have one, so each is a row of `meta` that is named after
//! the contact's `person` id. Earlier versions ignore these rows.

use tortalk_model::IdentityKey;
use tortalk_records::RepairState;

use crate::error::StoreError;
use crate::rows;
use crate::store::{Store, meta_aad};

const PREFIX: &str = "repair ";
const ALL: &str = "SELECT name, sealed FROM meta WHERE name GLOB 'repair *'";

impl Store {
    pub(crate) fn put_repair_state(
        &mut self,
        contact: &IdentityKey,
        state: &RepairState,
    ) -> Result<(), StoreError> {
        let Some(person) = self.db.person(contact)? else { return Ok(()) };
        let name = format!("{PREFIX}{person}");
        if *state == RepairState::default() {
            return self.db.execute("DELETE FROM meta WHERE name = ?1", [name]).map(drop);
        }
        self.put_meta(&name, &rows::repair_state(state)?)
    }

    pub(crate) fn read_repair_states(&self) -> Result<Vec<(IdentityKey, RepairState)>, StoreError> {
        let rows = self.repair_rows()?;
        rows.iter().map(|(name, sealed)| self.open_repair_state(name, sealed)).collect()
    }

    /// Deletes the states that do not open or whose contact is lost.
    pub(crate) fn drop_damaged_repair_states(&self) -> Result<(), StoreError> {
        for (name, sealed) in self.repair_rows()? {
            if self.open_repair_state(&name, &sealed).is_err() {
                self.db.execute("DELETE FROM meta WHERE name = ?1", [name])?;
            }
        }
        Ok(())
    }

    fn repair_rows(&self) -> Result<Vec<(String, Vec<u8>)>, StoreError> {
        self.db.rows(ALL, [], |row| Ok((row.get(0)?, row.get(1)?)))
    }

    fn open_repair_state(
        &self,
        name: &str,
        sealed: &[u8],
    ) -> Result<(IdentityKey, RepairState), StoreError> {
        let (person, state) = meta_aad(name).open(&self.db.key, sealed, |bytes| {
            let person = name.strip_prefix(PREFIX).and_then(|person| person.parse().ok());
            Ok((person.ok_or(rows::MalformedRow)?, rows::read_repair_state(bytes)?))
        })?;
        Ok((self.db.identity(person)?, state))
    }
}
