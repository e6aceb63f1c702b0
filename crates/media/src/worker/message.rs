//! The messages on the pipes between a caller and its worker. Both ends are the same build, so the
//! format has no version. Integers are little-endian.
//!
//! ```text
//! request = job u8 ‖ part
//! reply   = 0 ‖ count u32 ‖ part*  |  refusal u8
//! part    = 4 × number u32 ‖ length u32 ‖ bytes
//! ```

use std::io::{self, Read, Write};

use crate::{FRAMES_MAX, WorkerError};

/// The bytes of one request: the largest is a raw picture of 64 megapixels.
const REQUEST_BYTES_MAX: usize = 256 << 20;

/// A task for the worker. Each variant lists its request, then the parts of its reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Job {
    /// A file → the picture with `[width, height, animated]`, and its preview.
    Prepare,
    /// Pixels with `[width, height]` → as for `Prepare`.
    PrepareRgba,
    /// A file with `[max width, max height, max source side, max frames]` → the pixels of each
    /// frame with `[width, height, delay in ms, truncated]`.
    Decode,
    /// As `Prepare`, but the pixels are upright whatever the metadata says.
    PrepareUpright,
    /// A HEIC file → no reply, but the JPEG or PNG file that the converter writes.
    ConvertHeic,
    /// Samples to append to the recording → nothing.
    EncodeVoice,
    /// Nothing → the Ogg file.
    FinishVoice,
    /// An Ogg file → `[samples]`.
    OpenVoice,
    /// `[first sample, samples]` → those samples.
    ReadVoice,
    /// The path of a video → no reply, but the PNG file that FFmpeg writes.
    Poster,
    /// A file with `[max side]` → the text of each QR code.
    Scan,
    /// The frames that have arrived, each after its path and number, with `[tone]` → 10 ms of
    /// samples for the speaker.
    PlayCall,
    /// 10 ms of samples from the microphone → a frame, or no bytes if half of it is still missing.
    RecordCall,
}

impl Job {
    const ALL: [Self; 13] = [
        Self::Prepare,
        Self::PrepareRgba,
        Self::Decode,
        Self::PrepareUpright,
        Self::ConvertHeic,
        Self::EncodeVoice,
        Self::FinishVoice,
        Self::OpenVoice,
        Self::ReadVoice,
        Self::Poster,
        Self::Scan,
        Self::PlayCall,
        Self::RecordCall,
    ];
}

/// The worker's reason for rejecting its input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    Unsupported = 1,
    Damaged,
    TooManyPixels,
    TooLarge,
    ConverterMissing,
}

impl Refusal {
    const ALL: [Self; 5] = [
        Self::Unsupported,
        Self::Damaged,
        Self::TooManyPixels,
        Self::TooLarge,
        Self::ConverterMissing,
    ];
}

/// A byte string with a few numbers, whose meaning depends on the job.
pub(crate) struct Part {
    pub(crate) numbers: [u32; 4],
    pub(crate) bytes: Vec<u8>,
}

/// A request as the caller holds it, without a copy of the bytes.
#[derive(Clone, Copy)]
pub(crate) struct Request<'a> {
    pub(crate) job: Job,
    pub(crate) numbers: [u32; 4],
    pub(crate) bytes: &'a [u8],
}

pub(crate) type Reply = Result<Vec<Part>, Refusal>;

impl Part {
    pub(crate) fn from_bytes(bytes: Vec<u8>) -> Self {
        Self { numbers: [0; 4], bytes }
    }

    pub(crate) fn from_number(number: u32) -> Self {
        Self { numbers: [number, 0, 0, 0], bytes: Vec::new() }
    }
}

impl<'a> Request<'a> {
    pub(crate) fn new(job: Job, bytes: &'a [u8]) -> Self {
        Self { job, numbers: [0; 4], bytes }
    }

    pub(crate) fn write(&self, output: &mut impl Write) -> io::Result<()> {
        output.write_all(&[self.job as u8])?;
        write_part(output, self.numbers, self.bytes)
    }
}

pub(crate) fn read_request(input: &mut impl Read) -> Result<(Job, Part), WorkerError> {
    let [code] = read_array(input)?;
    let job = Job::ALL.into_iter().find(|job| *job as u8 == code);
    Ok((job.ok_or(WorkerError::InvalidReply)?, read_part(input, REQUEST_BYTES_MAX)?))
}

pub(crate) fn write_reply(output: &mut impl Write, reply: &Reply) -> io::Result<()> {
    match reply {
        Ok(parts) => {
            output.write_all(&[0])?;
            write_length(output, parts.len())?;
            parts.iter().try_for_each(|part| write_part(output, part.numbers, &part.bytes))?;
        }
        Err(refusal) => output.write_all(&[*refusal as u8])?,
    }
    output.flush()
}

/// Reads a reply whose parts have at most `bytes_max` bytes together.
pub(crate) fn read_reply(input: &mut impl Read, bytes_max: usize) -> Result<Reply, WorkerError> {
    let [code] = read_array(input)?;
    if code != 0 {
        let refusal = Refusal::ALL.into_iter().find(|refusal| *refusal as u8 == code);
        return refusal.map(Err).ok_or(WorkerError::InvalidReply);
    }
    let count = read_u32(input)? as usize;
    if count > FRAMES_MAX {
        return Err(WorkerError::InvalidReply);
    }
    let (mut parts, mut remaining) = (Vec::new(), bytes_max);
    for _ in 0..count {
        let part = read_part(input, remaining)?;
        remaining -= part.bytes.len();
        parts.push(part);
    }
    Ok(Ok(parts))
}

/// Returns the parts of a reply that must have exactly `N`.
pub(crate) fn exactly<const N: usize>(parts: Vec<Part>) -> Result<[Part; N], WorkerError> {
    parts.try_into().map_err(|_| WorkerError::InvalidReply)
}

fn write_part(output: &mut impl Write, numbers: [u32; 4], bytes: &[u8]) -> io::Result<()> {
    output.write_all(numbers.map(u32::to_le_bytes).as_flattened())?;
    write_length(output, bytes.len())?;
    output.write_all(bytes)
}

fn write_length(output: &mut impl Write, length: usize) -> io::Result<()> {
    output.write_all(&u32::try_from(length).map_err(io::Error::other)?.to_le_bytes())
}

fn read_part(input: &mut impl Read, bytes_max: usize) -> Result<Part, WorkerError> {
    let numbers = [read_u32(input)?, read_u32(input)?, read_u32(input)?, read_u32(input)?];
    let length = read_u32(input)? as usize;
    if length > bytes_max {
        return Err(WorkerError::InvalidReply);
    }
    let mut bytes = vec![0; length];
    input.read_exact(&mut bytes).map_err(|_| WorkerError::Crashed)?;
    Ok(Part { numbers, bytes })
}

fn read_u32(input: &mut impl Read) -> Result<u32, WorkerError> {
    read_array(input).map(u32::from_le_bytes)
}

fn read_array<const N: usize>(input: &mut impl Read) -> Result<[u8; N], WorkerError> {
    let mut bytes = [0; N];
    input.read_exact(&mut bytes).map_err(|_| WorkerError::Crashed)?;
    Ok(bytes)
}
