//! The limits of key chains (spec/key-chains.md).

/// The largest body that fits a chained capsule.
pub const CHAINED_BODY_BYTES_MAX: usize = 65_066;
/// The key chains of one contact that a recipient keeps.
pub const KEY_CHAINS_MAX: usize = 16;
/// The keys of one contact's missing messages that a recipient keeps.
pub const SKIPPED_KEYS_MAX: usize = 2_000;
/// The keys that a recipient derives to reach the index of one message.
pub const SKIP_DISTANCE_MAX: u32 = 16_384;
/// The slots in one stale notice.
pub const STALE_SLOTS_MAX: usize = 256;
