//! The stored record types that the state machine works with.

pub use tortalk_records::{
    ContactRequest, MissingRange, OwnRecovery, PeerChain, Recovery, RelayEpoch, RepairState,
    RequestSource, Retirement,
};

pub use crate::storage_proof::StorageProof;
