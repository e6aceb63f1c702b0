//! Recognises picture formats by their signatures.

/// The bytes at the start of a file that [`sniff`] looks at.
pub const SNIFF_BYTES: usize = 64;

pub(super) const PNG_SIGNATURE: &[u8] = b"\x89PNG\r\n\x1a\n";

/// A picture format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Format {
    /// JPEG.
    Jpeg,
    /// PNG, still or animated.
    Png,
    /// GIF.
    Gif,
    /// WebP, still or animated.
    WebP,
    /// HEIC, which can be prepared for sending but not displayed.
    Heic,
}

impl Format {
    /// The media type, such as `image/jpeg`.
    pub fn media_type(self) -> &'static str {
        match self {
            Self::Jpeg => "image/jpeg",
            Self::Png => "image/png",
            Self::Gif => "image/gif",
            Self::WebP => "image/webp",
            Self::Heic => "image/heic",
        }
    }

    /// The usual file extension, without a dot.
    pub fn extension(self) -> &'static str {
        match self {
            Self::Jpeg => "jpg",
            Self::Png => "png",
            Self::Gif => "gif",
            Self::WebP => "webp",
            Self::Heic => "heic",
        }
    }
}

/// Returns the format that a file's first [`SNIFF_BYTES`] bytes indicate, without decoding it. SVG
/// is not a picture here, because it can contain scripts and links.
pub fn sniff(bytes: &[u8]) -> Option<Format> {
    let bytes = &bytes[..bytes.len().min(SNIFF_BYTES)];
    if bytes.starts_with(b"\xff\xd8\xff") {
        Some(Format::Jpeg)
    } else if bytes.starts_with(PNG_SIGNATURE) {
        Some(Format::Png)
    } else if bytes.starts_with(b"GIF87a") || bytes.starts_with(b"GIF89a") {
        Some(Format::Gif)
    } else if bytes.starts_with(b"RIFF") && bytes.get(8..12) == Some(b"WEBP") {
        Some(Format::WebP)
    } else {
        has_heic_brand(bytes).then_some(Format::Heic)
    }
}

/// Checks the major and compatible brands of an ISO media file's `ftyp` box.
fn has_heic_brand(bytes: &[u8]) -> bool {
    let [length, [b'f', b't', b'y', b'p'], brands @ ..] = bytes.as_chunks::<4>().0 else {
        return false;
    };
    let count = (u32::from_be_bytes(*length) as usize / 4).saturating_sub(2);
    brands.iter().take(count).any(|brand| matches!(brand, b"heic" | b"heix" | b"heim" | b"heis"))
}
