//! The interface of carrying for everyone (spec/wrappers.md).

use tortalk_model::limits::pool::{POOL_BYTES_MAX, WORK_MIN};

/// The terms on which a node keeps a pool. All nodes of a network need the same `work_min`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct PoolTerms {
    /// The least work of a wrapper, in hashes per KiB.
    pub work_min: u64,
    /// The size of the pool.
    pub bytes_max: usize,
}

impl Default for PoolTerms {
    /// The terms of the specification.
    fn default() -> Self {
        Self { work_min: WORK_MIN, bytes_max: POOL_BYTES_MAX }
    }
}

/// The state of a pool.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct PoolStatus {
    /// The number of wrappers.
    pub wrappers: usize,
    /// Their size.
    pub bytes: usize,
    /// The addresses with which there is a pool link.
    pub neighbours: usize,
    /// The own envelopes and cards that are due to be wrapped.
    pub preparing: usize,
    /// The least by which most neighbours' clocks are ahead of ours, or behind if it is negative.
    pub clock_offset_ms: Option<i64>,
}
