//! Takes a video's first frame with FFmpeg, where that is installed.
//!
//! The worker replaces itself with FFmpeg, under the same limits as the converter in `heic`.

use std::ffi::OsStr;
use std::fs::File;
use std::io::{self, Read};
use std::os::unix::ffi::OsStrExt;
use std::path::Path;
use std::process::Stdio;

use crate::worker::message::{Job, Request};
use crate::worker::{Process, converter};
use crate::{Worker, WorkerError};

/// The frame has at most 1,024 pixels per side.
const FRAME_BYTES_MAX: u64 = 8 << 20;
/// Only containers are accepted, because a playlist would make FFmpeg read other files.
const ARGUMENTS: &str = "-nostdin -threads 1 -filter_threads 1 -protocol_whitelist file \
    -format_whitelist mov,matroska,avi -i /proc/self/fd/0 -frames:v 1 -threads 1 \
    -vf scale=1024:1024:force_original_aspect_ratio=decrease -pix_fmt rgb24 \
    -c:v png -f image2pipe -";

/// Returns the frame as a PNG file, which is empty if FFmpeg is missing or has failed.
pub(super) fn first_frame(worker: &Worker, video: &Path) -> Result<Vec<u8>, WorkerError> {
    let _slot = worker.acquire_slot();
    let request = Request::new(Job::Poster, video.as_os_str().as_bytes());
    Process::start(worker, None)?.exchange(request, |pipe| {
        let mut output = Vec::new();
        let read = pipe.take(FRAME_BYTES_MAX).read_to_end(&mut output);
        read.map(|_| output).map_err(|_| WorkerError::Crashed)
    })
}

/// Runs in the worker. Returns only if FFmpeg could not be started.
pub(crate) fn exec_ffmpeg(path: &[u8]) -> io::Result<()> {
    let video = File::open(OsStr::from_bytes(path))?;
    let program = converter::find("ffmpeg").ok_or(io::ErrorKind::NotFound)?;
    Err(converter::exec(&program, &Vec::from_iter(ARGUMENTS.split(' ')), video, Stdio::inherit()))
}
