//! Converts HEIC with libheif's `heif-convert`. The only decoder in Rust is under the AGPL.
//!
//! The converter takes file names, but the picture must not reach the disk. Its input is therefore
//! a file in memory, and its output a symbolic link to the worker's pipe. The worker replaces
//! itself with the converter, which inherits the memory limit and is killed on the same timeout.

use std::fs::File;
use std::io::{self, Read, Seek, Write};
use std::os::fd::AsRawFd;
use std::os::unix::fs::symlink;

use rustix::fs::{MemfdFlags, memfd_create};

use super::{Format, INPUT_BYTES_MAX, PictureError, check_file};
use crate::worker::message::{self, Job, Refusal, Request};
use crate::worker::{Process, converter};
use crate::{Worker, WorkerError};

/// Returns the primary picture as a JPEG or PNG file. It is upright, although its metadata may
/// still ask for the rotation that the container has applied.
pub(super) fn convert(worker: &Worker, bytes: &[u8]) -> Result<Vec<u8>, PictureError> {
    let _slot = worker.acquire_slot();
    let links = tempfile::tempdir().map_err(|error| WorkerError::Start(error.kind()))?;
    let mut process = Process::start(worker, Some(links.path()))?;
    let output = process.exchange(Request::new(Job::ConvertHeic, bytes), |pipe| {
        let mut output = Vec::new();
        let read = pipe.take(INPUT_BYTES_MAX as u64 + 1).read_to_end(&mut output);
        read.map(|_| output).map_err(|_| WorkerError::Crashed)
    })?;
    match (check_file(&output), message::read_reply(&mut &output[..], 0)) {
        (Ok(Format::Jpeg | Format::Png), _) => Ok(output),
        (Err(refusal @ Refusal::TooLarge), _) | (_, Ok(Err(refusal))) => Err(refusal.into()),
        _ => Err(PictureError::HeicConversionFailed),
    }
}

/// Runs in the worker, in an empty directory. Returns only if the converter could not be started.
pub(crate) fn exec_converter(bytes: &mut [u8]) -> io::Result<()> {
    let Some(program) = converter::find("heif-convert") else {
        return message::write_reply(&mut io::stdout(), &Err(Refusal::ConverterMissing));
    };
    // PNG takes five times as long.
    let has_alpha = super::heif_items::keep_primary(bytes) == Some(true);
    let name = if has_alpha { "out.png" } else { "out.jpg" };
    let mut input = File::from(memfd_create("picture", MemfdFlags::CLOEXEC)?);
    input.write_all(bytes)?;
    input.rewind()?;
    // This copy of the pipe survives `exec`; standard output is for the converter's messages.
    let pipe = File::from(rustix::io::dup(io::stdout())?);
    symlink(format!("/proc/self/fd/{}", pipe.as_raw_fd()), name)?;
    let null = File::options().write(true).open("/dev/null")?;
    let arguments = ["-q", "95", "/proc/self/fd/0", name];
    // It is stopped when it writes a further file, such as a depth map.
    Err(converter::exec(&program, &arguments, input, null.into()))
}
