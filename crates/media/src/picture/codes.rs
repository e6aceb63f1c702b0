//! Finds the QR codes in a picture file.

use tortalk_qr::Gray;

use super::source::Source;
use super::{OWN_SIDE_MAX, scale};
use crate::worker::message::{Part, Refusal, Reply};

/// Returns one part for each code's text.
pub(crate) fn scan(bytes: &[u8], side_max: u32) -> Reply {
    let frame = Source::open(bytes, OWN_SIDE_MAX)?.frames.next().ok_or(Refusal::Damaged)??;
    let image = scale::fit(frame.image, side_max, side_max);
    let gray = Gray::of_rgba([image.width() as usize, image.height() as usize], &image);
    drop(image);
    Ok(tortalk_qr::find(gray).into_iter().map(|text| Part::from_bytes(text.into())).collect())
}
