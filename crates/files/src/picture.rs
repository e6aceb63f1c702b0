//! The decisions about a picture that is sent: its size, format, name and previews. A host only
//! scales and encodes pixels.

/// The longer side of a picture whose aspect ratio is at most 2:1.
pub const SENT_SIDE_MAX: u32 = 2560;
/// The longest side that a recipient decodes.
pub const SOURCE_SIDE_MAX: u32 = 16_384;
/// The JPEG quality of a picture, in per cent.
const JPEG_QUALITY: u8 = 82;

/// The limits of a preview.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Preview {
    /// Its longer side in pixels.
    pub side_max: u32,
    /// Its size.
    pub bytes_max: usize,
}

impl Preview {
    /// The thumbnail of every picture.
    pub const SMALL: Self = Self { side_max: 320, bytes_max: 12 << 10 };
    /// The readable version of a still picture that is too large to fit into its message.
    pub const LARGE: Self = Self { side_max: 1024, bytes_max: 56 << 10 };

    /// Returns the longer sides to try until the result fits, each with a JPEG quality, or with
    /// none for PNG. At the last, even uncompressed pixels fit.
    pub fn attempts(self, is_opaque: bool) -> impl Iterator<Item = (u32, Option<u8>)> {
        let qualities: &[_] = if is_opaque { &[Some(70), Some(50), Some(35)] } else { &[None] };
        let sides =
            core::iter::successors(Some(self.side_max), |side| (*side > 32).then(|| side * 3 / 4));
        sides.flat_map(move |side| qualities.iter().map(move |quality| (side, *quality)))
    }
}

/// Returns the limit of the longer side. Beyond 2:1 it keeps the area constant, so that the text
/// in a scrolling screenshot stays legible.
pub fn sent_side((width, height): (u32, u32)) -> u32 {
    let ratio = f64::from(width.max(height)) / f64::from(width.min(height));
    ((f64::from(SENT_SIDE_MAX) * (ratio / 2.0).max(1.0).sqrt()) as u32).min(SOURCE_SIDE_MAX)
}

/// Returns the JPEG quality for a still picture of this media type, or none for PNG, with which a
/// screenshot stays sharp and a drawing transparent.
pub fn quality(media_type: &str, is_opaque: bool) -> Option<u8> {
    (is_opaque && media_type != "image/png").then_some(JPEG_QUALITY)
}

/// Returns true if an opaque PNG is sent as a JPEG, given its size in both formats. Clipboards
/// turn photos into PNG too. Unlike text and drawings, they are several times smaller as JPEG.
pub const fn is_photo(png_bytes: usize, jpeg_bytes: usize) -> bool {
    png_bytes > Preview::LARGE.bytes_max && png_bytes / 3 > jpeg_bytes
}

/// Returns the name that is sent. It is neutral, because a camera's names tell the time and make.
pub fn name(extension: &str) -> String {
    format!("picture.{extension}")
}
