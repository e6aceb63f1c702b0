//! Exposes this crate's own parsers to the fuzzer. Absent from other builds.

use crate::picture::display::Bounds;
use crate::picture::{container, validate_frames, validate_picture};
use crate::voice::codec::Stream;
use crate::worker::message::read_reply;
use crate::{Animation, Picture, sniff};

pub use tortalk_voice::call::JitterBuffer;

/// Parses a worker's reply to a request to prepare a picture.
pub fn picture_reply(mut bytes: &[u8], bytes_max: usize) -> Option<Picture> {
    validate_picture(read_reply(&mut bytes, bytes_max).ok()?.ok()?).ok()
}

/// Parses a worker's reply to a request for at most `frames` frames of at most `side` pixels.
pub fn frames_reply(
    mut bytes: &[u8],
    bytes_max: usize,
    side: u32,
    frames: u32,
) -> Option<Animation> {
    let parts = read_reply(&mut bytes, bytes_max).ok()?.ok()?;
    validate_frames(parts, Bounds::new(side, side, side, frames)).ok()
}

/// Removes the metadata of a GIF, PNG or WebP file.
pub fn strip_metadata(bytes: &[u8]) -> Option<Vec<u8>> {
    container::strip_metadata(sniff(bytes)?, bytes)
}

/// Returns true if a JPEG file has its end marker.
pub fn is_complete_jpeg(bytes: &[u8]) -> bool {
    container::is_complete_jpeg(bytes)
}

/// Hides the further pictures of a HEIC file. Returns true if it has transparency.
pub fn keep_primary(bytes: &mut [u8]) -> bool {
    crate::picture::heif_items::keep_primary(bytes).unwrap_or(false)
}

/// Returns the length of an Ogg Opus file in samples at 48 kHz.
pub fn voice_samples(bytes: &[u8]) -> Option<u32> {
    Stream::parse(bytes).ok().map(|stream| stream.samples)
}
