//! Stored record types that have behaviour of their own.

mod chain;
mod recovery;
mod request;
mod storage_proof;

use tortalk_model::{Epoch, RelayKey};

pub use chain::{MissingRange, PeerChain};
pub use recovery::{OwnRecovery, Recovery, Retirement};
pub use request::{ContactRequest, RequestSource};
pub use storage_proof::StorageProof;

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
