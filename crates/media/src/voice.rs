//! Voice messages: Ogg Opus files, recorded and played through the user's sound server.
//!
//! A recorder or player has one thread, which talks to the sound server, and one worker process,
//! which runs the codec. Samples are mono, 16 bits and little-endian on both connections.

pub(crate) mod call;
pub(crate) mod codec;
mod player;
mod recorder;
#[cfg_attr(target_os = "linux", path = "voice/pulse.rs")]
#[cfg_attr(any(windows, target_os = "macos"), path = "voice/native.rs")]
#[cfg_attr(
    not(any(windows, target_os = "linux", target_os = "macos")),
    path = "voice/unsupported.rs"
)]
mod sound;
mod tempo;

use std::path::PathBuf;
use std::time::Duration;

use tortalk_voice::{PLAYBACK_RATE, RECORDING_RATE};

pub use player::Player;
pub use recorder::{Recorder, Recording};

use crate::worker::message::Refusal;
use crate::{Worker, WorkerError};

/// The media type of a voice message.
pub const VOICE_MEDIA_TYPE: &str = "audio/ogg";
/// The file extension of a voice message, without a dot.
pub const VOICE_EXTENSION: &str = "opus";
/// The length of a voice message that is recorded or played.
pub const VOICE_DURATION_MAX: Duration = tortalk_voice::DURATION_MAX;
/// The bars of a recording's waveform, at one byte each.
pub const WAVEFORM_BYTES_MAX: usize = tortalk_voice::BARS_MAX;

/// The size of a voice message. Ours have under 2 MiB, but others may use a higher bit rate.
const VOICE_BYTES_MAX: usize = 16 << 20;

/// Access to the microphones and speakers. On Linux they are those of a PulseAudio or
/// PipeWire server on a local socket, never of one on the network.
#[derive(Clone, Debug)]
pub struct Audio {
    worker: Worker,
    /// `None` is the server of the user's session.
    server: Option<PathBuf>,
}

/// The reason why a voice message or a call could not be recorded or played.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum VoiceError {
    /// The platform is not Linux, Windows or macOS.
    #[error("recording and playing sound is not supported on this system")]
    UnsupportedPlatform,
    /// No local sound server accepted the connection.
    #[error("no sound server is available; voice messages and calls need PulseAudio or PipeWire")]
    NoSoundServer,
    /// The sound server refused to record.
    #[error("no microphone is available")]
    NoMicrophone,
    /// The sound server refused to play.
    #[error("no speaker or headphones are available")]
    NoSpeaker,
    /// The sound server ended the stream or stopped responding.
    #[error("the sound device was removed, or the sound server stopped responding")]
    SoundServerLost,
    /// The recording was stopped before any sound arrived.
    #[error("nothing was recorded")]
    Empty,
    /// The file is damaged, truncated or not Ogg Opus.
    #[error("the voice message is damaged or not an Ogg Opus file")]
    Damaged,
    /// The file exceeds [`VOICE_DURATION_MAX`] or 16 MiB.
    #[error("the voice message is longer than 15 minutes or larger than 16 MiB")]
    TooLong,
    /// The worker failed.
    #[error(transparent)]
    Worker(#[from] WorkerError),
}

impl Audio {
    /// Uses the server that `PULSE_SERVER` names, or else the one in `XDG_RUNTIME_DIR`. Nothing is
    /// opened yet.
    pub fn new(worker: Worker) -> Self {
        Self { worker, server: None }
    }

    /// Uses the server at another socket.
    #[must_use]
    pub fn with_server(self, socket: impl Into<PathBuf>) -> Self {
        Self { server: Some(socket.into()), ..self }
    }

    /// Starts recording in the background. [`Recorder::poll`] reports any failure.
    pub fn record(&self) -> Recorder {
        Recorder::start(self.clone())
    }

    /// Loads a voice message in the background, paused at its start. [`Player::error`] reports any
    /// failure.
    pub fn open(&self, bytes: Vec<u8>) -> Player {
        Player::start(self.clone(), bytes)
    }
}

impl From<Refusal> for VoiceError {
    fn from(refusal: Refusal) -> Self {
        if refusal == Refusal::TooLarge { Self::TooLong } else { Self::Damaged }
    }
}

fn to_duration(samples: u32, rate: u32) -> Duration {
    Duration::from_secs(samples.into()) / rate
}

/// Returns the samples in a duration, limited to those of the longest voice message.
fn to_samples(duration: Duration, rate: u32) -> u32 {
    (duration.min(VOICE_DURATION_MAX) * rate).as_secs() as u32
}

pub(crate) fn parse_samples(bytes: &[u8]) -> impl Iterator<Item = i16> {
    bytes.as_chunks().0.iter().copied().map(i16::from_le_bytes)
}
