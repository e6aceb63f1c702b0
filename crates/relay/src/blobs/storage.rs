//! The interface to blob storage.

use std::io;

use tortalk_model::{MailboxKey, UnixMillis};
use tortalk_rpc::blobs::{BlobId, DropHash, Piece, PieceSet};

/// Everything that is stored about a blob, apart from the content of its pieces.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct BlobRecord {
    /// The blob's id.
    pub id: BlobId,
    /// The mailbox whose quota is charged.
    pub mailbox: MailboxKey,
    /// The hash of the token that deletes the blob.
    pub drop_hash: DropHash,
    /// The declared number of pieces.
    pub count: u32,
    /// The time at which the blob is deleted.
    pub expires: UnixMillis,
    /// The time of the last upload, or `None` once an upload has finished.
    pub unfinished_since: Option<UnixMillis>,
    /// The durable pieces.
    pub held: PieceSet,
}

impl BlobRecord {
    /// Creates the record of a finished blob without pieces.
    pub fn new(
        id: BlobId,
        mailbox: MailboxKey,
        drop_hash: DropHash,
        count: u32,
        expires: UnixMillis,
    ) -> Self {
        let held = PieceSet::default();
        Self { id, mailbox, drop_hash, count, expires, unfinished_since: None, held }
    }
}

/// Durable storage for blobs. Methods may block. The relay never calls two of them at once for the
/// same blob.
///
/// # Errors
///
/// Every method can fail with an I/O error, whose text is logged and must not name a blob. The kind
/// `StorageFull` or `QuotaExceeded` is reported to the uploader as a full relay.
#[allow(clippy::missing_errors_doc)]
pub trait BlobStorage: Send + Sync + 'static {
    /// Returns all records, and deletes the remains of interrupted creations. Called once, first.
    fn load(&self) -> io::Result<Vec<BlobRecord>>;

    /// Durably creates a blob without pieces.
    fn create(&self, record: &BlobRecord) -> io::Result<()>;

    /// Durably stores pieces and the new record, which already lists them. Only `unfinished_since`
    /// and `held` ever change. After a crash, the record must not list a piece whose content is
    /// lost.
    fn write(&self, record: &BlobRecord, pieces: &[Piece]) -> io::Result<()>;

    /// Reads pieces that the record lists.
    fn read(&self, record: &BlobRecord, indexes: &[u32]) -> io::Result<Vec<Piece>>;

    /// Durably deletes a blob and frees its space. Succeeds if the blob does not exist.
    fn remove(&self, id: &BlobId) -> io::Result<()>;

    /// Returns the number of bytes that blobs may still use.
    fn free_bytes(&self) -> u64;

    /// Returns true if other relay processes may change the storage. The relay then uses the three
    /// methods below instead of [`Self::load`].
    fn is_shared(&self) -> bool {
        false
    }

    /// Returns a blob's present record.
    fn find(&self, _id: &BlobId) -> io::Result<Option<BlobRecord>> {
        Ok(None)
    }

    /// Returns the blobs with this drop hash.
    fn with_drop_hash(&self, _hash: &DropHash) -> io::Result<Vec<BlobId>> {
        Ok(Vec::new())
    }

    /// Returns all blobs.
    fn list(&self) -> io::Result<Vec<BlobId>> {
        Ok(Vec::new())
    }
}
