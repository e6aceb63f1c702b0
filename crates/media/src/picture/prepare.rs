//! Turns a picture into the file and the preview that are sent.

use image::codecs::jpeg::JpegEncoder;
use image::{ExtendedColorType, RgbaImage};

use super::source::Source;
use super::{
    Format, INPUT_BYTES_MAX, LARGE_PREVIEW_BYTES_MAX, OWN_SIDE_MAX, PREVIEW_BYTES_MAX,
    PREVIEW_SIDE_MAX, SENT_SIDE_MAX, SOURCE_SIDE_MAX, container, scale,
};
use crate::worker::message::{Part, Refusal, Reply};

const JPEG_QUALITY: u8 = 82;
/// The qualities that are tried before a preview is made smaller.
const PREVIEW_JPEG_QUALITIES: [u8; 3] = [70, 50, 35];
const LARGE_PREVIEW_SIDE_MAX: u32 = 1024;
/// Higher levels take several times as long on a photo, for a few per cent.
const PNG_DEFLATE_LEVEL: u8 = 4;

pub(crate) fn prepare_file(bytes: &[u8], is_upright: bool) -> Reply {
    let Source { format, mut adjustments, mut frames, .. } = Source::open(bytes, OWN_SIDE_MAX)?;
    if is_upright {
        adjustments.ignore_orientation();
    }
    let stored = frames.next().ok_or(Refusal::Damaged)??.image;
    let side = sent_side(&stored);
    let fits = stored.width().max(stored.height()) <= side;
    let first = adjustments.apply(stored, side, side);
    // Decoding every frame reports damage to the sender instead of the recipient.
    let count = frames.try_fold(1, |count, frame| frame.map(|_| count + 1))?;
    drop(frames);
    let file = if count == 1 && (format == Format::Png || !is_opaque(&first)) {
        encode_png(&first)?
    } else if count == 1 {
        encode_jpeg(&first, JPEG_QUALITY)?
    } else if fits && adjustments.are_neutral() {
        container::strip_metadata(format, bytes).ok_or(Refusal::Damaged)?
    } else {
        encode_animation(Source::open(bytes, OWN_SIDE_MAX)?, &first, count)?
    };
    reply(file, first, count)
}

pub(crate) fn prepare_pixels(width: u32, height: u32, pixels: Vec<u8>) -> Reply {
    let image = RgbaImage::from_raw(width, height, pixels).ok_or(Refusal::Damaged)?;
    let side = sent_side(&image);
    let image = scale::fit(image, side, side);
    reply(encode_png(&image)?, image, 1)
}

/// Returns the limit of the longer side. Beyond 2:1 it keeps the area constant, so that the text
/// in a scrolling screenshot stays legible.
fn sent_side(image: &RgbaImage) -> u32 {
    let (width, height) = (f64::from(image.width()), f64::from(image.height()));
    let ratio = (width / height).max(height / width);
    ((f64::from(SENT_SIDE_MAX) * (ratio / 2.0).max(1.0).sqrt()) as u32).min(SOURCE_SIDE_MAX)
}

impl From<png::EncodingError> for Refusal {
    fn from(_: png::EncodingError) -> Self {
        Self::Damaged
    }
}

fn reply(file: Vec<u8>, first: RgbaImage, frames: u32) -> Reply {
    if file.len() > INPUT_BYTES_MAX {
        return Err(Refusal::TooLarge);
    }
    let numbers = [first.width(), first.height(), (frames > 1).into(), 0];
    let wants_large = frames == 1 && file.len() > LARGE_PREVIEW_BYTES_MAX;
    let image = scale::fit(first, LARGE_PREVIEW_SIDE_MAX, LARGE_PREVIEW_SIDE_MAX);
    let mut parts = vec![
        Part { numbers, bytes: file },
        encode_preview(&image, PREVIEW_SIDE_MAX, PREVIEW_BYTES_MAX)?,
    ];
    if wants_large {
        parts.push(encode_preview(&image, LARGE_PREVIEW_SIDE_MAX, LARGE_PREVIEW_BYTES_MAX)?);
    }
    Ok(parts)
}

fn encode_preview(source: &RgbaImage, mut side: u32, bytes_max: usize) -> Result<Part, Refusal> {
    // This ends at about 50 pixels at the latest, where even uncompressed pixels fit.
    loop {
        let image = scale::fit(source.clone(), side, side);
        let is_jpeg = is_opaque(&image);
        for quality in PREVIEW_JPEG_QUALITIES {
            let file = if is_jpeg { encode_jpeg(&image, quality)? } else { encode_png(&image)? };
            if file.len() <= bytes_max {
                return Ok(Part::from_bytes(file));
            }
            if !is_jpeg {
                break;
            }
        }
        side = side * 3 / 4;
    }
}

fn encode_jpeg(image: &RgbaImage, quality: u8) -> Result<Vec<u8>, Refusal> {
    let mut file = Vec::new();
    let mut encoder = JpegEncoder::new_with_quality(&mut file, quality);
    encoder.encode(&to_rgb(image), image.width(), image.height(), ExtendedColorType::Rgb8)?;
    Ok(file)
}

fn encode_png(image: &RgbaImage) -> Result<Vec<u8>, Refusal> {
    let (color, pixels) = if is_opaque(image) {
        (png::ColorType::Rgb, to_rgb(image))
    } else {
        (png::ColorType::Rgba, clear_hidden_pixels(image))
    };
    let mut file = Vec::new();
    let mut writer = png_encoder(&mut file, image, color).write_header()?;
    writer.write_image_data(&pixels)?;
    writer.finish()?;
    Ok(file)
}

/// Re-encodes all frames as an animated PNG with the size of `first`.
fn encode_animation(source: Source<'_>, first: &RgbaImage, count: u32) -> Result<Vec<u8>, Refusal> {
    let mut file = Vec::new();
    let mut encoder = png_encoder(&mut file, first, png::ColorType::Rgba);
    encoder.set_animated(count, source.plays)?;
    let mut writer = encoder.write_header()?;
    for frame in source.frames {
        let frame = frame?;
        let side = sent_side(&frame.image);
        let image = source.adjustments.apply(frame.image, side, side);
        writer.set_frame_delay(frame.delay_millis.try_into().unwrap_or(u16::MAX), 1000)?;
        writer.write_image_data(&clear_hidden_pixels(&image))?;
    }
    writer.finish()?;
    Ok(file)
}

fn png_encoder<'a>(
    file: &'a mut Vec<u8>,
    image: &RgbaImage,
    color: png::ColorType,
) -> png::Encoder<'static, &'a mut Vec<u8>> {
    let mut encoder = png::Encoder::new(file, image.width(), image.height());
    encoder.set_color(color);
    encoder.set_deflate_compression(png::DeflateCompression::Level(PNG_DEFLATE_LEVEL));
    encoder
}

fn is_opaque(image: &RgbaImage) -> bool {
    image.pixels().all(|pixel| pixel[3] == 255)
}

fn to_rgb(image: &RgbaImage) -> Vec<u8> {
    image.pixels().flat_map(|pixel| [pixel[0], pixel[1], pixel[2]]).collect()
}

/// Returns the pixels with fully transparent ones zeroed. Editors often keep erased content there.
fn clear_hidden_pixels(image: &RgbaImage) -> Vec<u8> {
    image.pixels().flat_map(|pixel| if pixel[3] == 0 { [0; 4] } else { pixel.0 }).collect()
}
