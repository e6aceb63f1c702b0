//! QR codes: scanning them from images, and generating them for screen and print.

use std::fs::File;
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};

use image::ImageError;
use qrcode::{Color, EcLevel, QrCode};
use tortalk_media::{INPUT_BYTES_MAX, PictureError, Worker, WorkerError};

use self::clipboard::Copied;
use super::{Picture, spawn_named};

mod clipboard;
mod page;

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
pub fn read(
    worker: Worker,
    source: Source,
    then: impl FnOnce(Result<Vec<String>, ReadError>) + Send + 'static,
) {
    spawn_named("read a code", move || {
        then(match source {
            Source::File(path) => read_file(&worker, &path),
            Source::Clipboard => clipboard::read().and_then(|copied| match copied {
                #[cfg(target_os = "linux")]
                Copied::Encoded(bytes) => scan(&worker, &bytes),
                #[cfg(not(target_os = "linux"))]
                Copied::Pixels(gray) => Ok(tortalk_qr::find(gray)),
                Copied::File(path) => read_file(&worker, &path),
            }),
        });
    });
}

/// Scans several files for QR codes, sequentially because a photo needs a lot of memory.
///
/// `then` is called on another thread, with each file and its texts.
pub fn read_all(
    worker: Worker,
    paths: Vec<PathBuf>,
    mut then: impl FnMut(&Path, Result<Vec<String>, ReadError>) + Send + 'static,
) {
    spawn_named("read codes", move || {
        paths.iter().for_each(|path| then(path, read_file(&worker, path)));
    });
}

fn read_file(worker: &Worker, path: &Path) -> Result<Vec<String>, ReadError> {
    let mut bytes = Vec::new();
    File::open(path)
        .and_then(|file| file.take(INPUT_BYTES_MAX as u64 + 1).read_to_end(&mut bytes))
        .map_err(|error| ReadError::Unreadable(error.kind()))?;
    scan(worker, &bytes)
}

fn scan(worker: &Worker, bytes: &[u8]) -> Result<Vec<String>, ReadError> {
    worker.scan_codes(bytes, u32::MAX).map_err(|error| match error {
        PictureError::TooManyPixels
        | PictureError::FileTooLarge
        | PictureError::Worker(WorkerError::TimedOut) => ReadError::TooLarge,
        PictureError::Worker(WorkerError::Start(kind)) => ReadError::Unreadable(kind),
        _ => ReadError::NotAPicture,
    })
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
        for (at, dot) in rgba.as_chunks_mut::<4>().0.iter_mut().enumerate() {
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
