//! A map that is kept in the store.

use core::ops::Deref;
use std::collections::{BTreeMap, BTreeSet};

use crate::codec::Codec;

/// A key and its value, which is empty if the record is deleted.
pub(crate) type Record = (Vec<u8>, Vec<u8>);

/// A map that remembers which entries have to be stored.
pub struct Table<K, V> {
    /// The first byte of its records' keys. The store erases earlier values if it is odd.
    kind: u8,
    entries: BTreeMap<K, V>,
    changed: BTreeSet<K>,
}

impl<K: Codec + Ord + Clone, V: Codec> Table<K, V> {
    pub(crate) fn load(kind: u8, records: &[Record]) -> Self {
        let entry = |(key, value): &Record| {
            Some((K::decode(key.strip_prefix(&[kind])?)?, V::decode(value)?))
        };
        Self { kind, entries: records.iter().filter_map(entry).collect(), changed: BTreeSet::new() }
    }

    /// Inserts or replaces an entry.
    pub fn put(&mut self, key: K, value: V) {
        self.changed.insert(key.clone());
        self.entries.insert(key, value);
    }

    /// Returns an entry that is about to change.
    pub fn edit(&mut self, key: &K) -> Option<&mut V> {
        let value = self.entries.get_mut(key)?;
        self.changed.insert(key.clone());
        Some(value)
    }

    /// Removes an entry.
    pub fn take(&mut self, key: &K) -> Option<V> {
        let (key, value) = self.entries.remove_entry(key)?;
        self.changed.insert(key);
        Some(value)
    }

    /// Removes the entries that are not selected.
    pub fn retain(&mut self, mut is_kept: impl FnMut(&K, &V) -> bool) {
        let removed = self.entries.extract_if(.., |key, value| !is_kept(key, value));
        self.changed.extend(removed.map(|(key, _)| key));
    }

    pub(crate) fn save(&mut self, records: &mut Vec<Record>) {
        records.extend(core::mem::take(&mut self.changed).into_iter().map(|key| {
            let value = self.entries.get(&key).map(Codec::encode).unwrap_or_default();
            ([vec![self.kind], key.encode()].concat(), value)
        }));
    }
}

impl<K, V> Deref for Table<K, V> {
    type Target = BTreeMap<K, V>;

    fn deref(&self) -> &Self::Target {
        &self.entries
    }
}
