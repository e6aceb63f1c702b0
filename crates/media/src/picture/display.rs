//! Decodes pictures and animations for display, within a memory budget.

use image::RgbaImage;

use super::source::Source;
use super::{ANIMATION_BYTES_MAX, SOURCE_PIXELS_MAX, SOURCE_SIDE_MAX, rgba_bytes, scale};
use crate::worker::message::{Part, Refusal, Reply};

/// The limits of one request.
#[derive(Clone, Copy)]
pub(crate) struct Bounds {
    pub(super) width: u32,
    pub(super) height: u32,
    source_side: u32,
    pub(super) frames: u32,
}

impl Bounds {
    pub(crate) fn new(width: u32, height: u32, source_side: u32, frames: u32) -> Self {
        let [width, height] = [width, height].map(|side| side.clamp(1, SOURCE_SIDE_MAX));
        Self { width, height, source_side, frames }
    }

    pub(crate) fn from_numbers([width, height, source_side, frames]: [u32; 4]) -> Self {
        Self::new(width, height, source_side, frames)
    }

    pub(super) fn to_numbers(self) -> [u32; 4] {
        [self.width, self.height, self.source_side, self.frames]
    }

    /// The pixels of all frames together.
    pub(super) fn bytes_max(self) -> usize {
        if self.frames > 1 {
            return ANIMATION_BYTES_MAX;
        }
        let [width, height] = [self.width, self.height].map(|side| side.min(self.source_side));
        rgba_bytes(width, height).min(SOURCE_PIXELS_MAX as usize * 4)
    }
}

pub(crate) fn decode(bytes: &[u8], bounds: Bounds) -> Reply {
    let mut source = Source::open(bytes, bounds.source_side)?;
    let mut frames: Vec<(RgbaImage, u32)> = Vec::new();
    let mut size = None;
    for frame in source.frames.by_ref().take(bounds.frames as usize) {
        let frame = frame?;
        let image = source.adjustments.apply(frame.image, bounds.width, bounds.height);
        let (width, height) = size.get_or_insert_with(|| image.dimensions());
        frames.push((image, frame.delay_millis));
        // A GIF does not state its number of frames, so the size is found on the way.
        while frames.len() * rgba_bytes(*width, *height) > bounds.bytes_max() {
            (*width, *height) = ((*width * 2 / 3).max(1), (*height * 2 / 3).max(1));
        }
        for (image, _) in &mut frames {
            if image.dimensions() != (*width, *height) {
                *image = scale::shrink(image, *width, *height);
            }
        }
    }
    let (width, height) = size.ok_or(Refusal::Damaged)?;
    let more = bounds.frames > 1
        && frames.len() == bounds.frames as usize
        && source.frames.next().is_some();
    let parts = frames.into_iter().map(|(image, delay)| Part {
        numbers: [width, height, delay, more.into()],
        bytes: image.into_raw(),
    });
    Ok(parts.collect())
}
