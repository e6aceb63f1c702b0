//! The last known epoch of a relay's database.

use tortalk_model::{Epoch, RelayKey};

/// A relay's database epoch as of its last connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RelayEpoch {
    /// The relay.
    pub relay: RelayKey,
    /// The epoch in its signed info.
    pub epoch: Epoch,
    /// Its clock minus ours, in milliseconds.
    pub offset_ms: i64,
}
