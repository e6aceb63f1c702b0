//! Pictures, voice messages and calls: preparing them for sending, and decoding them for the user.
//!
//! Decoders are complex and their input comes from other people, so they run in a child process
//! that [`Worker`] starts and kills. The child is the calling program, whose `main` calls
//! [`serve_if_worker`] first. Its replies are bounded and validated like any untrusted input.
//!
//! | limit on the child | platforms |
//! |---|---|
//! | a received file: 64 megapixels, 16,384 pixels per side, 1 GiB of memory, 10 s | all |
//! | the user's own picture: 256 megapixels, 65,535 pixels per side, 2 GiB, 2 min | all |
//! | no core dumps or file writes; no new sockets or processes, except in converters | Unix |
//! | an allowlist of system calls; ends with its parent | Linux |
//! | a converter reads only its input and the system's programs, and needs Landlock | Linux |
//!
//! Without the allowlist, these limits contain only crashes and resource exhaustion, because the
//! child runs as the same user. HEIC conversion, posters of videos and sound need Linux.
//!
//! This crate never decodes a picture or sound in the calling process, writes content to a file or
//! opens a network connection.

#![forbid(unsafe_code)]
#![deny(missing_docs)]

#[cfg(fuzzing)]
pub mod fuzzing;
mod picture;
mod voice;
mod worker;

pub use picture::{
    Animation, FRAMES_MAX, Format, Frame, INPUT_BYTES_MAX, PREVIEW_BYTES_MAX, PREVIEW_SIDE_MAX,
    Picture, PictureError, Rgba, SENT_SIDE_MAX, SNIFF_BYTES, sniff,
};
pub use tortalk_files::location::{Findings as LocationFindings, is_searched as may_have_location};
pub use tortalk_files::opening;
pub use tortalk_voice::call::{FRAME_BYTES as CALL_FRAME_BYTES, Tone};
pub use voice::call::{CallSound, Device, DeviceChoice, Devices};
pub use voice::{
    Audio, Player, Recorder, Recording, VOICE_DURATION_MAX, VOICE_EXTENSION, VOICE_MEDIA_TYPE,
    VoiceError, WAVEFORM_BYTES_MAX,
};
pub use worker::{TIMEOUT, Worker, WorkerError, serve_if_worker};
