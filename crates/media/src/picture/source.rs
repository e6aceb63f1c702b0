//! Decodes a picture file one frame at a time, after checking its dimensions.

use std::io::Cursor;
use std::iter;

use image::codecs::gif::GifDecoder;
use image::codecs::jpeg::JpegDecoder;
use image::codecs::png::PngDecoder;
use image::codecs::webp::WebPDecoder;
use image::metadata::{LoopCount, Orientation};
use image::{AnimationDecoder, DynamicImage, ImageDecoder, ImageError, Limits, RgbaImage};

use super::color::Profile;
use super::{DELAY_MILLIS_MIN, Format, check_size, container, scale, sniff};
use crate::worker::message::Refusal;

/// The delay that browsers use for frames that ask for none, or for a very short one.
const DEFAULT_DELAY_MILLIS: u32 = 100;

/// An opened picture file.
pub(super) struct Source<'a> {
    pub(super) format: Format,
    pub(super) adjustments: Adjustments,
    /// The number of times that an animation plays; 0 is forever.
    pub(super) plays: u32,
    pub(super) frames: Frames<'a>,
}

pub(super) type Frames<'a> = Box<dyn Iterator<Item = Result<StoredFrame, Refusal>> + 'a>;

/// A complete frame, before any [`Adjustments`].
pub(super) struct StoredFrame {
    pub(super) image: RgbaImage,
    pub(super) delay_millis: u32,
}

/// The metadata that changes how the stored pixels look.
pub(super) struct Adjustments {
    orientation: Orientation,
    profile: Option<Profile>,
}

impl<'a> Source<'a> {
    pub(super) fn open(bytes: &'a [u8], side_max: u32) -> Result<Self, Refusal> {
        let format = sniff(bytes).ok_or(Refusal::Unsupported)?;
        let input = Cursor::new(bytes);
        let (adjustments, (plays, frames)) = match format {
            Format::Jpeg => {
                let mut decoder = JpegDecoder::new(input)?;
                let adjustments = read_header(&mut decoder, side_max)?;
                // The decoder would fill the missing part with grey.
                if !container::is_complete_jpeg(bytes) {
                    return Err(Refusal::Damaged);
                }
                let profile = adjustments.profile.as_ref();
                let image = profile.and_then(|profile| profile.decode_cmyk_jpeg(bytes));
                (adjustments, still(image.map_or_else(|| read_pixels(decoder), Ok)?))
            }
            Format::Png => {
                let mut decoder = PngDecoder::new(input)?;
                let adjustments = read_header(&mut decoder, side_max)?;
                // The library cannot compose frames with 16 bits per channel.
                let color = decoder.color_type();
                if decoder.is_apng()? && color.bytes_per_pixel() == color.channel_count() {
                    (adjustments, animated(decoder.apng()?))
                } else {
                    (adjustments, still(read_pixels(decoder)?))
                }
            }
            Format::Gif => {
                let mut decoder = GifDecoder::new(input)?;
                // A frame may claim to be larger than the picture.
                decoder.set_limits(Limits::default())?;
                (read_header(&mut decoder, side_max)?, animated(decoder))
            }
            Format::WebP => {
                let mut decoder = WebPDecoder::new(input)?;
                let adjustments = read_header(&mut decoder, side_max)?;
                if decoder.has_animation() {
                    (adjustments, animated(decoder))
                } else {
                    (adjustments, still(read_pixels(decoder)?))
                }
            }
            Format::Heic => return Err(Refusal::Unsupported),
        };
        Ok(Self { format, adjustments, plays, frames })
    }
}

impl Adjustments {
    pub(super) fn ignore_orientation(&mut self) {
        self.orientation = Orientation::NoTransforms;
    }

    /// Returns true if the stored pixels are already upright and in sRGB.
    pub(super) fn are_neutral(&self) -> bool {
        self.orientation == Orientation::NoTransforms
            && !matches!(self.profile, Some(Profile::Rgb(_) | Profile::Gray(_)))
    }

    /// Returns the image upright, in sRGB and within the given size.
    pub(super) fn apply(&self, image: RgbaImage, max_width: u32, max_height: u32) -> RgbaImage {
        use Orientation::{Rotate90, Rotate90FlipH, Rotate270, Rotate270FlipH};
        // Scaling comes first, so that the other steps have fewer pixels.
        let mut image = match self.orientation {
            Rotate90 | Rotate270 | Rotate90FlipH | Rotate270FlipH => {
                scale::fit(image, max_height, max_width)
            }
            _ => scale::fit(image, max_width, max_height),
        };
        if let Some(profile) = &self.profile {
            profile.convert(&mut image);
        }
        let mut image = DynamicImage::ImageRgba8(image);
        image.apply_orientation(self.orientation);
        image.into_rgba8()
    }
}

impl From<ImageError> for Refusal {
    fn from(error: ImageError) -> Self {
        match error {
            ImageError::Limits(_) => Self::TooManyPixels,
            ImageError::Unsupported(_) => Self::Unsupported,
            _ => Self::Damaged,
        }
    }
}

/// Checks the dimensions and reads the metadata. The library's own memory limit does not cover the
/// output buffer, and malformed metadata is no reason to refuse a picture.
fn read_header(decoder: &mut dyn ImageDecoder, side_max: u32) -> Result<Adjustments, Refusal> {
    let (width, height) = decoder.dimensions();
    check_size(width, height, side_max)?;
    let exif = decoder.exif_metadata().ok().flatten().unwrap_or_default();
    // Some WebP encoders copy this prefix from JPEG.
    let orientation = Orientation::from_exif_chunk(exif.strip_prefix(b"Exif\0\0").unwrap_or(&exif));
    Ok(Adjustments {
        orientation: orientation.unwrap_or(Orientation::NoTransforms),
        profile: decoder.icc_profile().ok().flatten().and_then(|icc| Profile::parse(&icc)),
    })
}

fn read_pixels(decoder: impl ImageDecoder) -> Result<RgbaImage, Refusal> {
    Ok(match DynamicImage::from_decoder(decoder)? {
        // A second copy with alpha would not fit in memory, and far fewer pixels are sent.
        DynamicImage::ImageRgb8(large) if large.len() as u64 > 3 * super::SOURCE_PIXELS_MAX => {
            let (width, height) = large.dimensions();
            let source = (large.as_raw().as_chunks::<3>().0, width, height);
            scale::shrink_pixels(source, width.div_ceil(3), height.div_ceil(3))
        }
        image => image.into_rgba8(),
    })
}

fn still<'a>(image: RgbaImage) -> (u32, Frames<'a>) {
    (1, Box::new(iter::once(Ok(StoredFrame { image, delay_millis: DEFAULT_DELAY_MILLIS }))))
}

fn animated<'a>(decoder: impl AnimationDecoder<'a>) -> (u32, Frames<'a>) {
    let plays = match decoder.loop_count() {
        LoopCount::Infinite => 0,
        LoopCount::Finite(count) => count.get(),
    };
    let frames = decoder.into_frames().map(|frame| {
        let frame = frame?;
        let (numerator, denominator) = frame.delay().numer_denom_ms();
        let delay_millis = match numerator / denominator.max(1) {
            0..=10 => DEFAULT_DELAY_MILLIS,
            millis => millis.max(DELAY_MILLIS_MIN),
        };
        Ok(StoredFrame { image: frame.into_buffer(), delay_millis })
    });
    (plays, Box::new(frames))
}
