//! Decodes camera frames to RGBA.

use std::borrow::Cow;

use image::ImageFormat;

use super::{Format, Frame};
use crate::system::Picture;

/// Maximum width of a preview.
const PREVIEW_WIDTH_MAX: usize = 640;
/// Real frames are never larger, but a JPEG header may claim to be.
const SIDE_MAX: u32 = 4096;

/// Decodes a frame. Returns `None` if it is corrupt.
pub(super) fn picture(frame: &Frame<'_>) -> Option<Picture> {
    match frame.format {
        Format::Jpeg => jpeg(frame.bytes),
        Format::Yuyv => yuyv(frame.size, frame.bytes),
    }
}

fn jpeg(bytes: &[u8]) -> Option<Picture> {
    let bytes = &*with_tables(bytes);
    let mut reader =
        image::ImageReader::with_format(std::io::Cursor::new(bytes), ImageFormat::Jpeg);
    let mut limits = image::Limits::default();
    limits.max_image_width = Some(SIDE_MAX);
    limits.max_image_height = Some(SIDE_MAX);
    reader.limits(limits);
    let picture = reader.decode().ok()?.into_rgba8();
    let size = [picture.width() as usize, picture.height() as usize];
    Some(Picture { size, rgba: picture.into_raw() })
}

/// Many cameras omit the Huffman tables, which are the same in every frame. The decoder uses the
/// default tables if the frame is marked as Motion JPEG.
fn with_tables(jpeg: &[u8]) -> Cow<'_, [u8]> {
    const TABLES: [u8; 2] = [0xFF, 0xC4];
    const MJPEG_MARKER: &[u8] = b"\xFF\xE0\x00\x07AVI1\x00";
    match jpeg.split_at_checked(2) {
        Some((start, rest)) if !jpeg.windows(2).any(|mark| mark == TABLES) => {
            [start, MJPEG_MARKER, rest].concat().into()
        }
        _ => jpeg.into(),
    }
}

fn yuyv(size: [usize; 2], bytes: &[u8]) -> Option<Picture> {
    let [width, height] = size;
    let dots = width.checked_mul(height)?;
    let bytes = bytes.get(..dots.checked_mul(2)?).filter(|_| width.is_multiple_of(2))?;
    let mut rgba = vec![[0; 4]; dots];
    for (two, &[first, blue, second, red]) in
        rgba.as_chunks_mut().0.iter_mut().zip(bytes.as_chunks().0)
    {
        *two = [colour(first, blue, red), colour(second, blue, red)];
    }
    let rgba = rgba.into_flattened();
    Some(Picture { size, rgba })
}

/// Converts limited-range BT.601 to RGBA, with coefficients in 1/256.
fn colour(light: u8, blue: u8, red: u8) -> [u8; 4] {
    let light = 298 * (i32::from(light) - 16);
    let (blue, red) = (i32::from(blue) - 128, i32::from(red) - 128);
    let part = |sum: i32| u8::try_from(((sum + 128) >> 8).clamp(0, 255)).unwrap_or(u8::MAX);
    [
        part(light + 409 * red),
        part(light - 100 * blue - 208 * red),
        part(light + 516 * blue),
        u8::MAX,
    ]
}

/// Downscales a frame to preview size.
pub(super) fn preview(picture: &Picture) -> Picture {
    let [width, height] = picture.size;
    let step = width.div_ceil(PREVIEW_WIDTH_MAX).max(1);
    if step == 1 {
        return picture.clone();
    }
    let size = [width / step, height / step];
    let mut rgba = Vec::with_capacity(size[0] * size[1] * 4);
    for line in picture.rgba.chunks_exact((width * 4).max(1)).step_by(step).take(size[1]) {
        rgba.extend(line.as_chunks::<4>().0.iter().step_by(step).take(size[0]).flatten());
    }
    Picture { size, rgba }
}
