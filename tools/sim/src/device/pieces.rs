//! The attachments on a device's disk.

use std::collections::BTreeMap;

use tortalk_model::FileId;
use tortalk_records::StorageName;

/// The attachment folder of a profile.
pub(crate) type Folder = BTreeMap<StorageName, Pieces>;

/// One stored file. Pieces arrive in order, so counts describe it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Pieces {
    pub(crate) file_id: FileId,
    pub(crate) written: u32,
    /// The number of pieces that survive any crash.
    pub(crate) synced: u32,
    /// True while the source of an outgoing file is missing.
    pub(crate) is_source_lost: bool,
}

impl Pieces {
    /// Creates a file with this many durable pieces.
    pub(crate) const fn new(file_id: FileId, count: u32) -> Self {
        Self { file_id, written: count, synced: count, is_source_lost: false }
    }
}
