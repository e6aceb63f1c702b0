//! Pastes an image on X11 without asking the clipboard's owner for text first.
//!
//! egui requests text, and only if that fails an image, which must be a PNG. `xclip` answers every
//! request with its image, and above 1 MiB it then waits forever for the unwanted transfer to be
//! completed.

use std::error::Error;
use std::sync::Arc;

use eframe::egui::{ColorImage, Event};
use tortalk_media::{INPUT_BYTES_MAX, Worker};

use crate::system::selection::Selection;

/// In order of preference.
const IMAGE_FORMATS: [&str; 4] = ["image/png", "image/jpeg", "image/webp", "image/gif"];
const TEXT_FORMATS: [&str; 3] = ["UTF8_STRING", "text/plain", "STRING"];
/// A larger image is scaled down, which sending it would do anyway.
const PASTED_SIDE_MAX: u32 = 8192;

/// An image that the clipboard offers.
pub(super) struct ClipboardImage {
    clipboard: Selection,
    format: &'static str,
}

impl ClipboardImage {
    /// Returns `None` if the clipboard has no image, or has text too.
    pub(super) fn find() -> Option<Self> {
        let clipboard = Selection::clipboard().ok()?;
        let offered = clipboard.formats().ok()?;
        let is_offered =
            |format: &&str| clipboard.atom(format).is_ok_and(|id| offered.contains(&id));
        let has_text = TEXT_FORMATS.iter().any(is_offered);
        let format = IMAGE_FORMATS.into_iter().find(is_offered).filter(|_| !has_text)?;
        Some(Self { clipboard, format })
    }

    /// Returns the event that pastes it.
    pub(super) fn read(&self) -> Result<Event, Box<dyn Error>> {
        let bytes = self.clipboard.read(self.format, INPUT_BYTES_MAX)?;
        let image = Worker::new().decode_picture(&bytes, PASTED_SIDE_MAX, PASTED_SIDE_MAX)?;
        let size = [image.width as usize, image.height as usize];
        Ok(Event::PasteImage(Arc::new(ColorImage::from_rgba_unmultiplied(size, &image.pixels))))
    }
}
