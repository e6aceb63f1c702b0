//! Converts pixels from an embedded ICC profile to sRGB.

use std::sync::Arc;

use image::RgbaImage;
use moxcms::{ColorProfile, DataColorSpace, Layout, Transform8BitExecutor, TransformOptions};
use zune_jpeg::JpegDecoder;
use zune_jpeg::zune_core::bytestream::ZCursor;
use zune_jpeg::zune_core::colorspace::ColorSpace;

/// A transform to sRGB with alpha, by the colour space that it starts from.
pub(super) enum Profile {
    Rgb(Arc<Transform8BitExecutor>),
    Gray(Arc<Transform8BitExecutor>),
    Cmyk(Arc<Transform8BitExecutor>),
}

impl Profile {
    /// Returns `None` if the profile is equivalent to sRGB or unusable; viewers then assume sRGB.
    pub(super) fn parse(icc: &[u8]) -> Option<Self> {
        let profile = ColorProfile::new_from_slice(icc).ok()?;
        let (srgb, options) = (ColorProfile::new_srgb(), TransformOptions::default());
        let from =
            |layout| profile.create_transform_8bit(layout, &srgb, Layout::Rgba, options).ok();
        match profile.color_space {
            DataColorSpace::Rgb => from(Layout::Rgba).filter(|t| !is_identity(&**t)).map(Self::Rgb),
            DataColorSpace::Gray => from(Layout::GrayAlpha).map(Self::Gray),
            // The library takes four inks in the layout of RGBA.
            DataColorSpace::Cmyk => from(Layout::Rgba).map(Self::Cmyk),
            _ => None,
        }
    }

    /// Converts decoded pixels. CMYK is converted earlier, by [`Self::decode_cmyk_jpeg`].
    pub(super) fn convert(&self, image: &mut RgbaImage) {
        let row_bytes = image.width() as usize * 4;
        for row in image.chunks_exact_mut(row_bytes) {
            let pixels = row.as_chunks::<4>().0;
            let (transform, input): (_, Vec<u8>) = match self {
                Self::Rgb(transform) => (transform, row.to_vec()),
                Self::Gray(transform) if pixels.iter().all(|[r, g, b, _]| r == g && g == b) => {
                    (transform, pixels.iter().flat_map(|pixel| [pixel[0], pixel[3]]).collect())
                }
                Self::Gray(_) | Self::Cmyk(_) => return,
            };
            // This fails only for mismatched lengths.
            transform.transform(&input, row).ok();
        }
    }

    /// Decodes a CMYK or YCCK JPEG through this profile. Returns `None` for other files and
    /// profiles. The caller has checked the dimensions.
    pub(super) fn decode_cmyk_jpeg(&self, bytes: &[u8]) -> Option<RgbaImage> {
        let Self::Cmyk(transform) = self else { return None };
        let mut decoder = JpegDecoder::new(ZCursor::new(bytes));
        decoder.decode_headers().ok()?;
        let space = decoder.input_colorspace()?;
        let to_inks = match space {
            // Adobe's convention, which all encoders follow, stores inverted values.
            ColorSpace::CMYK => |pixel: [u8; 4]| pixel.map(|value| 255 - value),
            ColorSpace::YCCK => ycck_to_inks,
            _ => return None,
        };
        decoder.set_options(decoder.options().jpeg_set_out_colorspace(space));
        let mut pixels = decoder.decode().ok()?;
        let (width, height) = decoder.dimensions()?;
        for row in pixels.chunks_exact_mut(width * 4) {
            let inks: Vec<u8> = row.as_chunks().0.iter().copied().flat_map(to_inks).collect();
            transform.transform(&inks, row).ok()?;
            row.as_chunks_mut::<4>().0.iter_mut().for_each(|pixel| pixel[3] = 255);
        }
        RgbaImage::from_raw(width.try_into().ok()?, height.try_into().ok()?, pixels)
    }
}

/// Applies JFIF's YCbCr matrix, which for YCCK yields the three coloured inks.
fn ycck_to_inks([y, cb, cr, k]: [u8; 4]) -> [u8; 4] {
    let (y, cb, cr) = (f32::from(y) + 0.5, f32::from(cb) - 128.0, f32::from(cr) - 128.0);
    let [c, m, y] = [y + 1.402 * cr, y - 0.344_136 * cb - 0.714_136 * cr, y + 1.772 * cb];
    [c as u8, m as u8, y as u8, 255 - k]
}

/// Returns true if the transform leaves a grid of colours unchanged, apart from rounding.
fn is_identity(transform: &Transform8BitExecutor) -> bool {
    let level = |index: u8| index % 6 * 51;
    let grid: Vec<u8> =
        (0..216).flat_map(|i| [level(i), level(i / 6), level(i / 36), 255]).collect();
    let mut converted = vec![0; grid.len()];
    transform.transform(&grid, &mut converted).is_ok()
        && grid.iter().zip(converted).all(|(before, after)| before.abs_diff(after) <= 3)
}
