//! Turns a picture into the file and the preview that are sent.

use image::codecs::jpeg::JpegEncoder;
use image::{ExtendedColorType, RgbaImage};
use tortalk_files::picture::{Preview, is_photo, quality, sent_side};

use super::source::Source;
use super::{INPUT_BYTES_MAX, OWN_SIDE_MAX, container, scale};
use crate::worker::message::{Part, Refusal, Reply};

/// Higher levels take several times as long on a photo, for a few per cent.
const PNG_DEFLATE_LEVEL: u8 = 4;

pub(crate) fn prepare_file(bytes: &[u8], is_upright: bool) -> Reply {
    let Source { format, mut adjustments, mut frames, .. } = Source::open(bytes, OWN_SIDE_MAX)?;
    if is_upright {
        adjustments.ignore_orientation();
    }
    let stored = frames.next().ok_or(Refusal::Damaged)??.image;
    let side = sent_side(stored.dimensions());
    let fits = stored.width().max(stored.height()) <= side;
    let first = adjustments.apply(stored, side, side);
    // Decoding every frame reports damage to the sender instead of the recipient.
    let count = frames.try_fold(1, |count, frame| frame.map(|_| count + 1))?;
    drop(frames);
    let file = if count == 1 {
        encode_still(&first, format.media_type())?
    } else if fits && adjustments.are_neutral() {
        container::strip_metadata(format, bytes).ok_or(Refusal::Damaged)?
    } else {
        encode_animation(Source::open(bytes, OWN_SIDE_MAX)?, &first, count)?
    };
    reply(file, first, count)
}

pub(crate) fn prepare_pixels(width: u32, height: u32, pixels: Vec<u8>) -> Reply {
    let image = RgbaImage::from_raw(width, height, pixels).ok_or(Refusal::Damaged)?;
    let side = sent_side(image.dimensions());
    let image = scale::fit(image, side, side);
    reply(encode_still(&image, "image/png")?, image, 1)
}

fn encode_still(image: &RgbaImage, media_type: &str) -> Result<Vec<u8>, Refusal> {
    let is_opaque = is_opaque(image);
    let [own, of_photo] = [media_type, "image/jpeg"].map(|one| quality(one, is_opaque));
    let file = encode(image, own)?;
    if own == of_photo || !is_photo(file.len(), 0) {
        return Ok(file);
    }
    let photo = encode(image, of_photo)?;
    Ok(if is_photo(file.len(), photo.len()) { photo } else { file })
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
    let wants_large = frames == 1 && file.len() > Preview::LARGE.bytes_max;
    let image = scale::fit(first, Preview::LARGE.side_max, Preview::LARGE.side_max);
    let mut parts = vec![Part { numbers, bytes: file }, encode_preview(&image, Preview::SMALL)?];
    if wants_large {
        parts.push(encode_preview(&image, Preview::LARGE)?);
    }
    Ok(parts)
}

fn encode_preview(source: &RgbaImage, preview: Preview) -> Result<Part, Refusal> {
    let mut scaled = (0, RgbaImage::default());
    for (side, quality) in preview.attempts(is_opaque(source)) {
        if scaled.0 != side {
            scaled = (side, scale::fit(source.clone(), side, side));
        }
        let file = encode(&scaled.1, quality)?;
        if file.len() <= preview.bytes_max {
            return Ok(Part::from_bytes(file));
        }
    }
    Err(Refusal::TooLarge)
}

fn encode(image: &RgbaImage, quality: Option<u8>) -> Result<Vec<u8>, Refusal> {
    quality.map_or_else(|| encode_png(image), |quality| encode_jpeg(image, quality))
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
        let side = sent_side(frame.image.dimensions());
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
