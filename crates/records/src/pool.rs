//! The wrappers that a node carries for everyone (spec/wrappers.md).

use tortalk_model::wrapper::{Head, Wrapper, WrapperId};

/// The in-memory record of a wrapper in the pool.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct PoolEntry {
    /// Its id.
    pub id: WrapperId,
    /// Its head.
    pub head: Head,
    /// Its work.
    pub work: u64,
    /// A keyed hash of what it holds, if this node made it; otherwise a random number.
    pub mark: u64,
}

impl PoolEntry {
    /// Creates the record.
    pub const fn new(id: WrapperId, head: Head, work: u64, mark: u64) -> Self {
        Self { id, head, work, mark }
    }
}

/// A change to the pool.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub enum PoolWrite {
    /// Inserts a wrapper.
    Put(PoolEntry, Wrapper),
    /// Deletes one.
    Drop(WrapperId),
    /// Deletes all.
    Clear,
    /// Replaces the mark of one.
    Mark(WrapperId, u64),
    /// Replaces the record of what the uplink has used.
    Usage(UplinkUsage),
}

/// The use that neighbours have made of this node's internet on one day (spec/errands.md).
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct UplinkUsage {
    /// The day, counted in UTC since 1970.
    pub day: u64,
    /// The traffic, including what is reserved for open connections.
    pub bytes: u64,
    /// The size of the answers that were mined, each multiplied by its effort.
    pub mined_bytes: u64,
    /// The errands that relays have executed.
    pub errands: u64,
    /// The answers that came back.
    pub answers: u64,
}
