//! Pictures, on the caller's side: requests to the worker and validation of its replies. Apart from
//! `derived`, `format` and half of `heic` and `poster`, the submodules run in the worker.

pub(crate) mod codes;
mod color;
pub(crate) mod container;
mod derived;
pub(crate) mod display;
mod format;
#[cfg(target_os = "linux")]
pub(crate) mod heic;
#[cfg(target_os = "linux")]
pub(crate) mod heif_items;
#[cfg(target_os = "linux")]
pub(crate) mod poster;
pub(crate) mod prepare;
mod scale;
mod source;

use std::fmt;
use std::time::Duration;

use display::Bounds;
pub use format::{Format, SNIFF_BYTES, sniff};
use tortalk_files::picture::{self as rules, Preview, SOURCE_SIDE_MAX};

use crate::worker::Process;
use crate::worker::message::{Job, Part, Refusal, Request, exactly};
use crate::{Worker, WorkerError};

/// The size of a picture file that is accepted or produced.
pub const INPUT_BYTES_MAX: usize = 128 << 20;
/// The longer side of a prepared picture, in pixels. A picture that is more than twice as long as
/// it is wide, such as a scrolling screenshot, may be longer, but has no more pixels than one of
/// 2:1.
pub const SENT_SIDE_MAX: u32 = rules::SENT_SIDE_MAX;
/// The longer side of a prepared preview, in pixels.
pub const PREVIEW_SIDE_MAX: u32 = Preview::SMALL.side_max;
/// The size of a prepared preview.
pub const PREVIEW_BYTES_MAX: usize = Preview::SMALL.bytes_max;
/// The size limit of a large preview, which is that of a file inside its message.
const LARGE_PREVIEW_BYTES_MAX: usize = Preview::LARGE.bytes_max;
/// The frames of an animation that are decoded.
pub const FRAMES_MAX: usize = 2000;

const SOURCE_PIXELS_MAX: u64 = 64 << 20;

/// The limits for the user's own pictures, which cover 200-megapixel cameras and panoramas.
const OWN_PIXELS_MAX: u64 = 256 << 20;
const OWN_SIDE_MAX: u32 = 65_535;
/// Other implementations may send larger previews than ours.
const RECEIVED_PREVIEW_SIDE_MAX: u32 = 1280;
/// The pixels of all frames of a decoded animation.
const ANIMATION_BYTES_MAX: usize = 128 << 20;
/// The texts of all QR codes in one picture. One code holds less than 8 KiB.
const CODES_BYTES_MAX: usize = 1 << 20;
const DELAY_MILLIS_MIN: u32 = 20;

/// A picture that is ready to be sent: upright, in sRGB and without metadata.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Picture {
    /// The file.
    pub bytes: Vec<u8>,
    /// The file's format, which is never HEIC.
    pub format: Format,
    /// The width in pixels.
    pub width: u32,
    /// The height in pixels.
    pub height: u32,
    /// True if the file has more than one frame.
    pub animated: bool,
    /// A JPEG or PNG file within [`PREVIEW_SIDE_MAX`] and [`PREVIEW_BYTES_MAX`].
    pub preview: Vec<u8>,
    /// A readable JPEG or PNG of at most 56 KiB. Empty for an animation or a small file.
    pub large_preview: Vec<u8>,
}

/// Decoded pixels in sRGB.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Rgba {
    /// The width in pixels, at least 1.
    pub width: u32,
    /// The height in pixels, at least 1.
    pub height: u32,
    /// Four bytes per pixel, row by row from the top. Alpha is not premultiplied.
    pub pixels: Vec<u8>,
}

/// One complete frame of an animation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Frame {
    /// The pixels.
    pub image: Rgba,
    /// The time for which the frame is shown, at least 20 ms.
    pub delay: Duration,
}

/// A decoded animation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Animation {
    /// At least one frame. All have the same size.
    pub frames: Vec<Frame>,
    /// True if the file has more than [`FRAMES_MAX`] frames, and the rest was left out.
    pub truncated: bool,
}

/// The reason why a picture could not be prepared or decoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum PictureError {
    /// The format, or this variant of it, is not supported.
    #[error("this file is not a supported JPEG, PNG, GIF or WebP picture")]
    Unsupported,
    /// `heif-convert` is not installed, or the platform is not Linux.
    #[error("converting a HEIC picture needs heif-convert on Linux; send it as a file instead")]
    HeicConverterMissing,
    /// `heif-convert` produced no picture: the file is damaged, a codec is missing, or the kernel
    /// cannot confine it.
    #[error("heif-convert could not convert this HEIC picture; send it as a file instead")]
    HeicConversionFailed,
    /// The file is damaged or truncated.
    #[error("the picture is damaged or incomplete")]
    Damaged,
    /// The picture exceeds the limits in the crate's documentation, or a preview 1,280 per side.
    #[error(
        "the picture has too many pixels (the limit is 256 megapixels to send, and 64 to show)"
    )]
    TooManyPixels,
    /// The file, or the result of converting it, exceeds [`INPUT_BYTES_MAX`].
    #[error("the picture is larger than 128 MiB")]
    FileTooLarge,
    /// The worker failed.
    #[error(transparent)]
    Worker(#[from] WorkerError),
}

impl Worker {
    /// Prepares a picture file for sending.
    ///
    /// A still picture is re-encoded: as PNG if it is a PNG or has transparency, otherwise as JPEG.
    /// An animation keeps its encoded frames, unless they have to be rotated, scaled or converted
    /// to sRGB; then it becomes an animated PNG. HEIC is converted first, with a timeout of its
    /// own.
    ///
    /// # Errors
    ///
    /// Any [`PictureError`].
    pub fn prepare_picture(&self, bytes: &[u8]) -> Result<Picture, PictureError> {
        if check_file(bytes)? != Format::Heic {
            return self.prepare(Request::new(Job::Prepare, bytes));
        }
        self.prepare(Request::new(Job::PrepareUpright, &self.convert_heic(bytes)?))
    }

    /// Returns the texts of the QR codes in a picture that the user has chosen, which is first
    /// scaled down to `side_max` pixels. That takes some seconds for a large photo.
    ///
    /// # Errors
    ///
    /// Any [`PictureError`].
    pub fn scan_codes(&self, bytes: &[u8], side_max: u32) -> Result<Vec<String>, PictureError> {
        let is_heic = check_file(bytes)? == Format::Heic;
        let converted = is_heic.then(|| self.convert_heic(bytes)).transpose()?;
        let bytes = converted.as_deref().unwrap_or(bytes);
        let request = Request { job: Job::Scan, numbers: [side_max, 0, 0, 0], bytes };
        let parts = self.for_own_files().run(request, CODES_BYTES_MAX)?;
        let texts = parts.into_iter().map(|part| String::from_utf8(part.bytes));
        Ok(texts.collect::<Result<_, _>>().map_err(|_| WorkerError::InvalidReply)?)
    }

    /// Prepares raw pixels, laid out as in [`Rgba`], for sending: a photo as JPEG, else as PNG.
    ///
    /// # Errors
    ///
    /// [`PictureError::Damaged`] if the length does not match the size, and as for a file.
    pub fn prepare_rgba(
        &self,
        width: u32,
        height: u32,
        pixels: &[u8],
    ) -> Result<Picture, PictureError> {
        check_size(width, height, OWN_SIDE_MAX)?;
        if u64::from(width) * u64::from(height) > SOURCE_PIXELS_MAX {
            return Err(PictureError::TooManyPixels);
        }
        if pixels.len() != rgba_bytes(width, height) {
            return Err(PictureError::Damaged);
        }
        let numbers = [width, height, 0, 0];
        self.prepare(Request { job: Job::PrepareRgba, numbers, bytes: pixels })
    }

    /// Returns true if [`crate::LocationFindings`] finds coordinates in a photo or video. False
    /// does not prove that a file reveals no location.
    ///
    /// # Errors
    ///
    /// None: the search needs no worker.
    pub fn has_location(&self, bytes: &[u8]) -> Result<bool, PictureError> {
        Ok(crate::LocationFindings::of(bytes).has_location())
    }

    /// Decodes a picture, or the first frame of an animation, upright and in sRGB. It is scaled
    /// down to fit the given size, and never enlarged.
    ///
    /// # Errors
    ///
    /// Any [`PictureError`]. HEIC is [`PictureError::Unsupported`], so that a received file never
    /// reaches the external converter.
    pub fn decode_picture(
        &self,
        bytes: &[u8],
        max_width: u32,
        max_height: u32,
    ) -> Result<Rgba, PictureError> {
        let bounds = Bounds::new(max_width, max_height, SOURCE_SIDE_MAX, 1);
        Ok(self.decode(bytes, bounds)?.frames.swap_remove(0).image)
    }

    /// Decodes a message's preview like [`Self::decode_picture`].
    ///
    /// # Errors
    ///
    /// Also [`PictureError::TooManyPixels`] above 1,280 pixels per side.
    pub fn decode_preview(
        &self,
        bytes: &[u8],
        max_width: u32,
        max_height: u32,
    ) -> Result<Rgba, PictureError> {
        let bounds = Bounds::new(max_width, max_height, RECEIVED_PREVIEW_SIDE_MAX, 1);
        Ok(self.decode(bytes, bounds)?.frames.swap_remove(0).image)
    }

    /// Decodes all frames like [`Self::decode_picture`], scaled down further if they would exceed
    /// 128 MiB together. A still picture has one frame.
    ///
    /// # Errors
    ///
    /// As for [`Self::decode_picture`].
    pub fn decode_animation(
        &self,
        bytes: &[u8],
        max_width: u32,
        max_height: u32,
    ) -> Result<Animation, PictureError> {
        self.decode(bytes, Bounds::new(max_width, max_height, SOURCE_SIDE_MAX, FRAMES_MAX as u32))
    }

    #[cfg(target_os = "linux")]
    fn convert_heic(&self, bytes: &[u8]) -> Result<Vec<u8>, PictureError> {
        heic::convert(&self.for_own_files(), bytes)
    }

    #[cfg(not(target_os = "linux"))]
    fn convert_heic(&self, _bytes: &[u8]) -> Result<Vec<u8>, PictureError> {
        Err(PictureError::HeicConverterMissing)
    }

    fn prepare(&self, request: Request<'_>) -> Result<Picture, PictureError> {
        Ok(validate_picture(
            self.for_own_files()
                .run(request, INPUT_BYTES_MAX + PREVIEW_BYTES_MAX + LARGE_PREVIEW_BYTES_MAX)?,
        )?)
    }

    fn decode(&self, bytes: &[u8], bounds: Bounds) -> Result<Animation, PictureError> {
        check_file(bytes)?;
        let request = Request { job: Job::Decode, numbers: bounds.to_numbers(), bytes };
        Ok(validate_frames(self.run(request, bounds.bytes_max())?, bounds)?)
    }

    fn run(&self, request: Request<'_>, bytes_max: usize) -> Result<Vec<Part>, PictureError> {
        let _slot = self.acquire_slot();
        let reply = Process::start(self, None)?.call(request, bytes_max)?;
        Ok(reply?)
    }
}

impl Picture {
    /// The name under which it is sent.
    pub fn name(&self) -> String {
        rules::name(self.extension())
    }

    /// The file's media type, such as `image/jpeg`.
    pub fn media_type(&self) -> &'static str {
        self.format.media_type()
    }

    /// The file's extension, without a dot.
    pub fn extension(&self) -> &'static str {
        self.format.extension()
    }
}

// A user's picture must not end up in a log.
impl fmt::Debug for Picture {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Picture({:?}, {}×{})", self.format, self.width, self.height)
    }
}

impl fmt::Debug for Rgba {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Rgba({}×{})", self.width, self.height)
    }
}

impl From<Refusal> for PictureError {
    fn from(refusal: Refusal) -> Self {
        match refusal {
            Refusal::Unsupported => Self::Unsupported,
            Refusal::Damaged => Self::Damaged,
            Refusal::TooManyPixels => Self::TooManyPixels,
            Refusal::TooLarge => Self::FileTooLarge,
            Refusal::ConverterMissing => Self::HeicConverterMissing,
        }
    }
}

pub(crate) fn validate_picture(mut parts: Vec<Part>) -> Result<Picture, WorkerError> {
    let large = if parts.len() == 3 { parts.pop() } else { None };
    let is_preview = |part: &Part, limit| {
        part.bytes.len() <= limit && matches!(sniff(&part.bytes), Some(Format::Jpeg | Format::Png))
    };
    let [Part { numbers: [width, height, animated, _], bytes }, preview] = exactly(parts)?;
    let valid = check_size(width, height, SOURCE_SIDE_MAX).is_ok()
        // A long picture may exceed the side, but not the area.
        && u64::from(width) * u64::from(height) <= u64::from(SENT_SIDE_MAX).pow(2)
        && bytes.len() <= INPUT_BYTES_MAX
        && is_preview(&preview, PREVIEW_BYTES_MAX)
        && large.as_ref().is_none_or(|large| is_preview(large, LARGE_PREVIEW_BYTES_MAX));
    let format = sniff(&bytes).filter(|format| valid && *format != Format::Heic);
    let format = format.ok_or(WorkerError::InvalidReply)?;
    Ok(Picture {
        bytes,
        format,
        width,
        height,
        animated: animated != 0,
        preview: preview.bytes,
        large_preview: large.map(|part| part.bytes).unwrap_or_default(),
    })
}

pub(crate) fn validate_frames(parts: Vec<Part>, bounds: Bounds) -> Result<Animation, WorkerError> {
    let [width, height, _, more] = parts.last().ok_or(WorkerError::InvalidReply)?.numbers;
    let valid = parts.len() <= bounds.frames as usize
        && (1..=bounds.width).contains(&width)
        && (1..=bounds.height).contains(&height)
        && parts.iter().all(|part| {
            part.numbers[..2] == [width, height] && part.bytes.len() == rgba_bytes(width, height)
        });
    if !valid {
        return Err(WorkerError::InvalidReply);
    }
    let frames = parts.into_iter().map(|part| Frame {
        image: Rgba { width, height, pixels: part.bytes },
        delay: Duration::from_millis(part.numbers[2].max(DELAY_MILLIS_MIN).into()),
    });
    Ok(Animation { frames: frames.collect(), truncated: more != 0 })
}

fn check_file(bytes: &[u8]) -> Result<Format, Refusal> {
    let format = sniff(bytes).ok_or(Refusal::Unsupported)?;
    if bytes.len() > INPUT_BYTES_MAX { Err(Refusal::TooLarge) } else { Ok(format) }
}

fn check_size(width: u32, height: u32, side_max: u32) -> Result<(), Refusal> {
    let pixels_max = if side_max == OWN_SIDE_MAX { OWN_PIXELS_MAX } else { SOURCE_PIXELS_MAX };
    if width.max(height) > side_max || u64::from(width) * u64::from(height) > pixels_max {
        return Err(Refusal::TooManyPixels);
    }
    if width.min(height) == 0 { Err(Refusal::Damaged) } else { Ok(()) }
}

/// The length of the pixels of an image that has passed [`check_size`].
fn rgba_bytes(width: u32, height: u32) -> usize {
    width as usize * height as usize * 4
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reply_may_be_long_but_not_large() {
        let png = include_bytes!("../tests/fixtures/transparent.png");
        let is_valid = |width, height| {
            let part = || Part { numbers: [width, height, 0, 0], bytes: png.to_vec() };
            validate_picture(vec![part(), part()]).is_ok()
        };
        assert!(is_valid(SENT_SIDE_MAX, SENT_SIDE_MAX) && is_valid(540, 6_000));
        assert!(!is_valid(SENT_SIDE_MAX, SENT_SIDE_MAX + 1));
    }
}
