//! QR codes: scanning them from images, and generating them for screen and print.

use std::io;
use std::path::{Path, PathBuf};

use image::{ImageError, ImageReader, Limits};
use qrcode::{Color, EcLevel, QrCode};
use tortalk_qr::{Gray, find};

use super::{Picture, spawn_named};

mod clipboard;
mod page;

/// Maximum pixel count of a scanned image. Phone cameras produce at most 200 million.
const PIXELS_MAX: u64 = 210_000_000;
/// Memory limit for decoding one image.
const UNPACKED_BYTES_MAX: u64 = 4 * PIXELS_MAX;

/// Width of the quiet zone that scanners rely on, in modules.
const QUIET_ZONE: usize = 4;

/// The source of an image.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Source {
    /// A PNG, JPEG or WebP file, chosen or dropped.
    File(PathBuf),
    /// An image or a file on the clipboard.
    Clipboard,
}

/// An error that prevented scanning an image.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ReadError {
    /// The file cannot be read.
    #[error("the file cannot be read ({0})")]
    Unreadable(io::ErrorKind),
    /// The format is unsupported or the file is corrupt.
    #[error("not a PNG, JPEG or WebP image")]
    NotAPicture,
    /// The image has more pixels than any phone produces.
    #[error("the image is too large")]
    TooLarge,
    /// The clipboard is empty or holds only text.
    #[error("there is no image on the clipboard")]
    NothingCopied,
}

/// Scans an image for QR codes and reports their texts, if any.
///
/// `then` is called on another thread, after some seconds for a large photo.
pub fn read(source: Source, then: impl FnOnce(Result<Vec<String>, ReadError>) + Send + 'static) {
    spawn_named("read a code", move || {
        then(match source {
            Source::File(path) => read_file(&path),
            Source::Clipboard => clipboard::read(),
        });
    });
}

/// Scans several files for QR codes, sequentially because a photo needs a lot of memory.
///
/// `then` is called on another thread, with each file and its texts.
pub fn read_all(
    paths: Vec<PathBuf>,
    mut then: impl FnMut(&Path, Result<Vec<String>, ReadError>) + Send + 'static,
) {
    spawn_named("read codes", move || paths.iter().for_each(|path| then(path, read_file(path))));
}

fn read_file(path: &Path) -> Result<Vec<String>, ReadError> {
    let unreadable = |error: io::Error| ReadError::Unreadable(error.kind());
    let open = || ImageReader::open(path).and_then(ImageReader::with_guessed_format);
    // Check the dimensions in the header before decoding.
    let (width, height) = open().map_err(unreadable)?.into_dimensions().map_err(to_read_error)?;
    if u64::from(width) * u64::from(height) > PIXELS_MAX {
        return Err(ReadError::TooLarge);
    }
    let mut reader = open().map_err(unreadable)?;
    let mut limits = Limits::default();
    limits.max_alloc = Some(UNPACKED_BYTES_MAX);
    reader.limits(limits);
    let light = reader.decode().map_err(to_read_error)?.into_luma8();
    let size = [light.width() as usize, light.height() as usize];
    Ok(find(Gray { size, light: light.into_raw() }))
}

fn to_read_error(error: ImageError) -> ReadError {
    match error {
        ImageError::Limits(_) => ReadError::TooLarge,
        ImageError::IoError(error) if error.kind() != io::ErrorKind::UnexpectedEof => {
            ReadError::Unreadable(error.kind())
        }
        _ => ReadError::NotAPicture,
    }
}

/// A generated QR code.
pub struct Code {
    text: String,
    side: usize,
    dark: Vec<bool>,
}

/// Converts an invite to upper case, which is equivalent and needs a third less space in a QR code.
/// Other text is unchanged: Android matches the scheme of a link case-sensitively.
pub fn compact(text: &str) -> String {
    let is_invite = text.get(..5).is_some_and(|start| start.eq_ignore_ascii_case("mesh:"));
    if is_invite { text.to_ascii_uppercase() } else { text.to_owned() }
}

impl Code {
    /// Encodes `text`. Returns `None` if it is too long for a QR code.
    pub fn new(text: &str) -> Option<Self> {
        let text = compact(text);
        // Use the higher error correction level if it fits, to tolerate dirt and shadows.
        let code = [EcLevel::M, EcLevel::L]
            .into_iter()
            .find_map(|level| QrCode::with_error_correction_level(&text, level).ok())?;
        let side = code.width();
        let dark = code.into_colors().into_iter().map(|colour| colour == Color::Dark).collect();
        Some(Self { text, side, dark })
    }

    /// Returns the side length in modules, including the quiet zone.
    pub fn modules(&self) -> usize {
        self.side + 2 * QUIET_ZONE
    }

    /// Renders the code in black on white, with `scale` pixels per module.
    pub fn picture(&self, scale: usize) -> Picture {
        let side = self.modules() * scale;
        let mut rgba = vec![u8::MAX; side * side * 4];
        for (at, dot) in rgba.chunks_exact_mut(4).enumerate() {
            if self.is_dark(at % side / scale, at / side / scale) {
                dot[..3].fill(0);
            }
        }
        Picture { size: [side, side], rgba }
    }

    /// True if a module is dark. The coordinates include the quiet zone.
    fn is_dark(&self, x: usize, y: usize) -> bool {
        let inside = |at: usize| at.checked_sub(QUIET_ZONE).filter(|&at| at < self.side);
        inside(x).zip(inside(y)).is_some_and(|(x, y)| self.dark[y * self.side + x])
    }

    /// Returns a printable PDF page with the code and its text.
    pub fn page(&self) -> Vec<u8> {
        page::pdf(self)
    }
}

/// Saves an image as a PNG file. `then` is called on another thread.
pub fn save(picture: Picture, path: PathBuf, then: impl FnOnce(io::Result<()>) + Send + 'static) {
    spawn_named("save a code", move || then(save_now(picture, &path)));
}

fn save_now(picture: Picture, path: &Path) -> io::Result<()> {
    let [width, height] = picture.size.map(u32::try_from);
    let (Ok(width), Ok(height)) = (width, height) else {
        return Err(io::ErrorKind::InvalidInput.into());
    };
    let picture = image::RgbaImage::from_raw(width, height, picture.rgba);
    let picture = picture.ok_or(io::ErrorKind::InvalidInput)?;
    // The code is black and white, and a greyscale file is much smaller.
    let gray = image::DynamicImage::from(picture).into_luma8();
    gray.save_with_format(path, image::ImageFormat::Png).map_err(|error| match error {
        ImageError::IoError(error) => error,
        other => io::Error::other(other),
    })
}

/// Copies an image to the clipboard. `then` is called on another thread with the result.
pub fn copy(picture: Picture, then: impl FnOnce(Result<(), super::Unsupported>) + Send + 'static) {
    spawn_named("copy a code", move || then(clipboard::copy(picture)));
}

/// Lists the files that were copied to the clipboard. `then` is called on another thread.
pub fn copied_files(then: impl FnOnce(Vec<PathBuf>) + Send + 'static) {
    spawn_named("paste files", move || then(clipboard::files()));
}

#[cfg(test)]
mod tests;
