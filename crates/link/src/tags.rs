//! The tags after the version list in the second handshake message. They let the responder's
//! contacts recognise it before they identify themselves.

use tortalk_keys::acquaintance::{Acquaintances, Shares};
use tortalk_model::limits::{LINK_TAG_BYTES, LINK_TAGS};

/// Returns true if the bytes after the version list contain a tag from one of `contacts`.
/// Implementations without tag support send none.
pub(crate) fn has_contact_tag(
    contacts: &Acquaintances,
    later_bytes: &[u8],
    shares: Shares<'_>,
) -> bool {
    let mut tags = [[0; LINK_TAG_BYTES]; LINK_TAGS];
    let Some(found) = later_bytes.get(..LINK_TAGS * LINK_TAG_BYTES) else { return false };
    tags.as_flattened_mut().copy_from_slice(found);
    contacts.recognises_any(&tags, shares)
}
