//! Finds coordinates in the metadata of photos and videos.

use std::io::Cursor;

use exif::{Reader, Tag, Value};
use memchr::memmem;

use super::sniff;

/// Returns true if a file that starts with these bytes is searched for location data: a picture,
/// TIFF (which includes most raw photos) or an ISO media file.
pub fn may_have_location(bytes: &[u8]) -> bool {
    sniff(bytes).is_some()
        || bytes.starts_with(b"II*\0")
        || bytes.starts_with(b"MM\0*")
        || bytes.get(4..8) == Some(b"ftyp")
}

pub(crate) fn find(bytes: &[u8]) -> bool {
    has_exif_coordinates(bytes) || has_text_coordinates(bytes)
}

/// Searches for the names under which XMP and videos store coordinates.
pub(crate) fn has_text_coordinates(bytes: &[u8]) -> bool {
    let names: [&[u8]; 2] = [b":GPSLatitude", b"com.apple.quicktime.location.ISO6709"];
    names.iter().any(|name| memmem::find(bytes, name).is_some())
        // This name is short enough to occur by chance. A length, a language and a signed number
        // follow it.
        || memmem::find_iter(bytes, b"\xa9xyz")
            .any(|at| matches!(bytes[at + 4..], [0, _, _, _, b'+' | b'-', b'0'..=b'9', ..]))
}

fn has_exif_coordinates(bytes: &[u8]) -> bool {
    let read = Reader::new().continue_on_error(true).read_from_container(&mut Cursor::new(bytes));
    let Ok(exif) = read.or_else(|error| error.distill_partial_result(drop)) else { return false };
    exif.fields().filter(|field| matches!(field.tag, Tag::GPSLatitude | Tag::GPSLongitude)).any(
        |field| match &field.value {
            // Cameras without a fix write zeros.
            Value::Rational(numbers) => numbers.iter().any(|number| number.num != 0),
            _ => true,
        },
    )
}
