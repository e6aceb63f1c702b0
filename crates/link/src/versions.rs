//! The version lists in the handshake payloads.
//!
//! ```text
//! count u8 (1..=16) ‖ version u16 * ‖ later bytes, ignored
//! ```

use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::limits::VERSIONS_MAX;

/// The protocol versions that this node supports.
pub const SUPPORTED_VERSIONS: &[u16] = &[1, 2];

/// The version whose record keys also depend on X-Wing.
pub(crate) const HYBRID: u16 = 2;

/// Encodes a handshake payload that offers at most 16 `versions`.
// req: LNK-06
pub(crate) fn payload(versions: &[u16]) -> Vec<u8> {
    let count = u8::try_from(versions.len()).expect("at most 16 versions");
    let list = versions.iter().fold(Writer::new().u8(count), |list, &version| list.u16(version));
    list.into_vec()
}

/// Parses the versions offered in a payload.
///
/// # Errors
///
/// [`LayoutError`] for an empty, overlong or truncated list. Trailing bytes are allowed, because
/// later versions add data there (LNK-22).
pub(crate) fn parse(payload: &[u8]) -> Result<Vec<u16>, LayoutError> {
    let mut reader = Reader::new(payload);
    // req: LNK-21
    let count = reader.count8("versions", VERSIONS_MAX)?;
    // req: LNK-21
    if count == 0 {
        return Err(LayoutError::Truncated("versions"));
    }
    (0..count).map(|_| reader.u16("version")).collect()
}

/// Returns the highest version in both lists, ignoring 0.
// req: LNK-04
pub(crate) fn highest_common(ours: &[u16], theirs: &[u16]) -> Option<u16> {
    ours.iter().copied().filter(|version| *version != 0 && theirs.contains(version)).max()
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: LNK-06, LNK-22
    #[test]
    fn version_list_round_trips_and_ignores_trailing_bytes() {
        assert_eq!(payload(SUPPORTED_VERSIONS), [2, 0, 1, 0, 2]);
        assert_eq!(parse(&[2, 0, 1, 1, 0]), Ok(vec![1, 256]));
        assert_eq!(parse(&[1, 0, 1, 9, 9, 9]), Ok(vec![1]));
        let most: Vec<u16> = (1..=16).collect();
        assert_eq!(parse(&payload(&most)), Ok(most));
    }

    // req: LNK-21
    #[test]
    fn empty_long_and_truncated_lists_are_refused() {
        for bad in [&[][..], &[0], &[0, 0, 1], &[1], &[1, 0], &[2, 0, 1, 0]] {
            assert!(matches!(parse(bad), Err(LayoutError::Truncated(_))), "{bad:?}");
        }
        assert!(matches!(parse(&[17; 40]), Err(LayoutError::TooLong { found: 17, .. })));
    }

    // req: LNK-04
    #[test]
    fn the_highest_common_version_wins_in_any_order() {
        assert_eq!(highest_common(&[1, 2, 4], &[4, 3, 2]), Some(4));
        assert_eq!(highest_common(&[2, 1], &[7, 1, 1]), Some(1));
        assert_eq!(highest_common(&[1], &[2, 3]), None);
        assert_eq!(highest_common(&[0, 1], &[0]), None);
    }
}
