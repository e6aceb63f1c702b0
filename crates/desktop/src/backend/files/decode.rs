//! Turns files into pixels. Only the worker process parses a picture.

use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use image::RgbaImage;
use tortalk_client::files;
use tortalk_media::{INPUT_BYTES_MAX, PictureError, Rgba, WAVEFORM_BYTES_MAX, Worker};

use super::JobContext;
use crate::picture::{Frames, Pixels, Shared};
use crate::state::PersonId;
use crate::state::files::{Media, MediaKey, Source, Variant};

/// The largest avatar on a dense screen, in pixels.
const AVATAR_SIDE: u32 = 128;
/// A chosen picture is cropped from this decoding.
const AVATAR_SOURCE_SIDE: u32 = 1024;

/// Returns `None` if the content cannot be read or decoded.
pub(super) async fn load(
    job: &JobContext,
    key: &MediaKey,
    [width, height]: [u32; 2],
    source: Option<Source>,
) -> Option<Media> {
    if let Some(source) = source {
        let pixels = job.blocking(move |worker| thumbnail(worker, &source, width)).await.ok()??;
        return Some(Media::Picture(Frames::still(pixels)));
    }
    let variant = key.variant;
    let mut bytes = match variant.is_preview() {
        true => files::read_preview(&job.session, &key.id).await.ok()?,
        false => files::read(&job.session, &key.id, INPUT_BYTES_MAX).await.ok()?,
    };
    if variant == Variant::Waveform {
        bytes.truncate(WAVEFORM_BYTES_MAX);
        return Some(Media::Waveform(bytes));
    }
    let decode = move |worker: &Worker| {
        let still = |picture| Frames::still(to_pixels(&picture));
        match variant {
            Variant::Preview | Variant::LargePreview | Variant::TilePreview => {
                worker.decode_preview(&bytes, width, height).map(still)
            }
            Variant::Animation | Variant::Full => {
                let frames = worker.decode_animation(&bytes, width, height)?.frames.into_iter();
                Ok(Frames(
                    frames.map(|one| (Shared::new(to_pixels(&one.image)), one.delay)).collect(),
                ))
            }
            _ => worker.decode_picture(&bytes, width, height).map(still),
        }
    };
    job.blocking(decode).await.ok()?.ok().map(Media::Picture)
}

/// Returns `None` if a chat has no picture, or a damaged one.
pub(super) async fn avatar(job: &JobContext, who: &PersonId) -> Option<Frames> {
    let bytes = files::read_avatar(&job.session, &who.selector()).await.ok()?;
    let decode = move |worker: &Worker| worker.decode_preview(&bytes, AVATAR_SIDE, AVATAR_SIDE);
    Some(Frames::still(to_pixels(&job.blocking(decode).await.ok()?.ok()?)))
}

/// Returns `None` if a file that the user has chosen as an avatar is no picture.
pub(super) async fn avatar_file(job: &JobContext, path: PathBuf) -> Option<Frames> {
    let decode = move |worker: &Worker| decode_file(worker, &path, AVATAR_SOURCE_SIDE);
    Some(Frames::still(to_pixels(&job.blocking(decode).await.ok()??)))
}

/// Decodes a picture file to fit a square.
fn decode_file(worker: &Worker, path: &Path, side: u32) -> Option<Rgba> {
    let bytes = read_picture(path)?;
    match worker.decode_picture(&bytes, side, side) {
        // The user's own files may be HEIC, or larger than a received picture.
        Err(PictureError::Unsupported | PictureError::TooManyPixels) => {
            worker.decode_picture(&worker.prepare_picture(&bytes).ok()?.bytes, side, side).ok()
        }
        decoded => decoded.ok(),
    }
}

pub(super) fn read_picture(path: &Path) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    File::open(path).ok()?.take(INPUT_BYTES_MAX as u64).read_to_end(&mut bytes).ok()?;
    Some(bytes)
}

fn thumbnail(worker: &Worker, source: &Source, side: u32) -> Option<Pixels> {
    match source {
        Source::Path(path) => decode_file(worker, path, side).as_ref().map(to_pixels),
        Source::Pasted(pixels) => {
            let [width, height] = pixels.resolution().map(|side| u32::try_from(side).unwrap_or(0));
            let whole = RgbaImage::from_raw(width, height, pixels.as_raw().to_vec())?;
            let step = width.max(height).div_ceil(side).max(1);
            let small =
                image::imageops::thumbnail(&whole, width.div_ceil(step), height.div_ceil(step));
            let size = [small.width() as usize, small.height() as usize];
            Some(Pixels::from_rgba_premultiplied(size, &small))
        }
        Source::Voice(_) | Source::Folder { .. } => None,
    }
}

fn to_pixels(picture: &Rgba) -> Pixels {
    Pixels::from_rgba_unmultiplied(
        [picture.width as usize, picture.height as usize],
        &picture.pixels,
    )
}
