//! Deprecated aliases for names that released versions exported.

use crate::{HistoryEntry, Store, StoreError};

impl Store {
    /// The former name of [`Self::predecessor_of`].
    #[deprecated(note = "renamed to `predecessor_of`")]
    pub fn stands_under(&self, entry: &HistoryEntry) -> Result<Option<u64>, StoreError> {
        self.predecessor_of(entry)
    }

    /// The former name of [`Self::location`].
    #[deprecated(note = "renamed to `location`")]
    pub fn place(&self) -> Result<Option<Vec<u8>>, StoreError> {
        self.location()
    }

    /// The former name of [`Self::put_location`].
    #[deprecated(note = "renamed to `put_location`")]
    pub fn put_place(&mut self, place: &[u8]) -> Result<(), StoreError> {
        self.put_location(place)
    }
}
