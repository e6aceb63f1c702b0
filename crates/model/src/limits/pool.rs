//! The limits of carrying for everyone and of bundles (spec/wrappers.md).

use core::time::Duration;

/// The link version of a pool link.
pub const POOL_LINK_VERSION: u16 = 1024;
/// The least work of a wrapper in a pool, in hashes per KiB.
pub const WORK_MIN: u64 = 1024 * 1024;
/// The longest life that an author gives a wrapper.
pub const WRAPPER_LIFE: Duration = Duration::from_secs(72 * 3600);
/// A wrapper that expires later than this from now is early, and is kept only in spare room.
pub const WRAPPER_AHEAD_MAX: Duration = Duration::from_secs(96 * 3600);
/// A wrapper that expires later than this from now is not kept.
pub const WRAPPER_EARLY_MAX: Duration = Duration::from_secs(240 * 3600);
/// Maximum total size of a pool.
pub const POOL_BYTES_MAX: usize = 32 * 1024 * 1024;
/// Maximum size of the wrappers that are kept from one address per hour.
pub const ADDRESS_INTAKE_BYTES_MAX: u64 = 32 * 1024 * 1024;
/// The same from all addresses together.
pub const INTAKE_BYTES_MAX: u64 = 128 * 1024 * 1024;
/// Maximum size of the frames on all pool links per second.
pub const TRAFFIC_BYTES_MAX: u64 = 4 * 1024 * 1024;
/// Maximum size of the wrappers that a node makes per hour, at the least work.
pub const OWN_BYTES_MAX: u64 = 2 * 1024 * 1024;
/// Maximum pool links that a node has dialled, and also that it has accepted.
pub const POOL_LINKS_MAX: usize = 8;
/// The number of buckets in a summary.
pub const POOL_BUCKETS: usize = 256;
/// Maximum ids in a `PoolWant`, and wrappers in a `PoolGive`.
pub const POOL_WANT_IDS_MAX: usize = 64;
/// Maximum offers in a `PoolGive`.
pub const POOL_OFFER_IDS_MAX: usize = 1024;
/// The number of pieces in one file of a bundle.
pub const BUNDLE_PART_PIECES: u32 = 128;
