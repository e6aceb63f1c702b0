//! Small pictures that stand for a person, a group or a video.

use std::path::Path;

use super::{Picture, PictureError};
use crate::Worker;

/// The size at which a picture is cropped. Its square part then still exceeds a preview.
const CROPPED_SIDE: u32 = 2048;

impl Worker {
    /// Returns the square in the middle of a picture as a JPEG for `set_avatar`.
    ///
    /// # Errors
    ///
    /// As for [`Self::prepare_picture`].
    pub fn prepare_avatar(&self, bytes: &[u8]) -> Result<Vec<u8>, PictureError> {
        let upright = self.prepare_picture(bytes)?.bytes;
        let image = self.decode_picture(&upright, CROPPED_SIDE, CROPPED_SIDE)?;
        let (width, height) = (image.width as usize, image.height as usize);
        let side = width.min(height);
        let rows = image.pixels.as_chunks::<4>().0.chunks(width).skip((height - side) / 2);
        let square = rows.take(side).flat_map(|row| &row[(width - side) / 2..][..side]);
        let pixels = Vec::from_iter(square.flat_map(on_white));
        Ok(self.prepare_rgba(side as u32, side as u32, &pixels)?.preview)
    }

    /// Returns a video's first frame, if this is Linux and FFmpeg is installed and can read it.
    pub fn video_poster(&self, video: &Path) -> Option<Picture> {
        #[cfg(target_os = "linux")]
        return self.prepare_picture(&super::poster::first_frame(self, video).ok()?).ok();
        #[cfg(not(target_os = "linux"))]
        {
            let _ = video;
            None
        }
    }
}

/// JPEG has no transparency.
fn on_white(&[red, green, blue, alpha]: &[u8; 4]) -> [u8; 4] {
    let blend = |value: u8| 255 - (u16::from(255 - value) * u16::from(alpha) / 255) as u8;
    [blend(red), blend(green), blend(blue), 255]
}
