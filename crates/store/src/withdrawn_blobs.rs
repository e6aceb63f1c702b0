//! The blobs of withdrawn files that their relays have yet to delete.

use tortalk_keys::relay::RelayAddress;
use tortalk_model::UnixMillis;
use tortalk_records::StorageName;
use zeroize::Zeroizing;

use crate::store::{meta, meta_aad};
use crate::{Store, StoreError, rows};

/// The name of the row in `meta` that lists [`Store::withdrawn_blobs`].
pub(crate) const WITHDRAWN_BLOBS: &str = "withdrawn blobs";

/// All that is needed to delete a blob. None of it can fetch or decrypt the blob.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct WithdrawnBlob {
    /// The name that the file had in the profile.
    pub name: StorageName,
    /// The relay that stores the blob.
    pub relay: RelayAddress,
    /// The secret for `DropBlob`.
    pub drop_token: Zeroizing<[u8; 32]>,
    /// The time at which the relay deletes the blob by itself.
    pub expires: UnixMillis,
}

impl WithdrawnBlob {
    /// Creates an entry.
    pub fn new(
        name: StorageName,
        relay: RelayAddress,
        drop_token: [u8; 32],
        expires: UnixMillis,
    ) -> Self {
        Self { name, relay, drop_token: Zeroizing::new(drop_token), expires }
    }
}

impl Store {
    /// Returns the value of the last [`Self::put_withdrawn_blobs`].
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn withdrawn_blobs(&self) -> Result<Vec<WithdrawnBlob>, StoreError> {
        let Some(sealed) = meta(&self.db, WITHDRAWN_BLOBS)? else { return Ok(Vec::new()) };
        meta_aad(WITHDRAWN_BLOBS).open(&self.db.key, &sealed, rows::read_withdrawn_blobs)
    }

    /// Replaces the withdrawn blobs.
    ///
    /// # Errors
    /// If the store cannot be written.
    pub fn put_withdrawn_blobs(&mut self, blobs: &[WithdrawnBlob]) -> Result<(), StoreError> {
        self.change(|store| store.put_list(WITHDRAWN_BLOBS, &rows::withdrawn_blobs(blobs)))
    }
}
