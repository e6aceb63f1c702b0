//! The integer encodings that the SQL stores share.

use crate::rules::quota::Class;

/// The class of a purged envelope's tombstone.
pub(super) const PURGED: i64 = 2;
/// Offset of the purge hash in an envelope's bytes.
pub(super) const PURGE_HASH_OFFSET: usize = 51;

/// Converts a sequence number, size or time to its column value, saturating at the maximum.
pub(super) fn signed(value: impl TryInto<i64>) -> i64 {
    value.try_into().unwrap_or(i64::MAX)
}

/// Encodes a class, or `None` for a tombstone.
pub(super) const fn class_number(class: Option<Class>) -> i64 {
    match class {
        Some(Class::Stamped) => 0,
        Some(Class::Stranger) => 1,
        None => PURGED,
    }
}

/// Decodes [`class_number`]. The error is the invalid number.
pub(super) const fn class_of(number: i64) -> Result<Option<Class>, i64> {
    match number {
        0 => Ok(Some(Class::Stamped)),
        1 => Ok(Some(Class::Stranger)),
        PURGED => Ok(None),
        other => Err(other),
    }
}

/// Returns the first eight bytes of a hash, for an index.
pub(super) fn prefix(hash: &[u8; 32]) -> i64 {
    i64::from_be_bytes(*hash.first_chunk().expect("8 bytes of 32"))
}
