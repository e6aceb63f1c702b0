//! The sound of a call (spec/calls.md): the encoder, the jitter buffer and the tones.
//!
//! Samples are mono, at [`RATE`], and from -1 to 1. Nothing here reads a clock or waits.

mod buffer;

use core::f32::consts::TAU;

use opus_rs::{Application, OpusEncoder};

pub use buffer::JitterBuffer;

/// Samples per second.
pub const RATE: u32 = 16_000;
/// The samples of one frame, which lasts 20 ms.
pub const FRAME_SAMPLES: usize = 320;
/// The bytes of one encoded frame.
pub const FRAME_BYTES: usize = 60;

const SILENCE: [u8; FRAME_BYTES] = [0; FRAME_BYTES];
const MILLISECOND: u32 = RATE / 1000;

/// Encodes the user's voice at a constant 24 kbit/s.
pub struct Encoder(Box<OpusEncoder>);

impl Encoder {
    /// Returns `None` if the codec fails.
    pub fn new() -> Option<Self> {
        let mut opus = Box::new(OpusEncoder::new(RATE as i32, 1, Application::Voip).ok()?);
        (opus.bitrate_bps, opus.use_cbr) = (24_000, true);
        Some(Self(opus))
    }

    /// Encodes the next frame. One that the codec refuses becomes silence.
    pub fn encode(&mut self, samples: &[f32; FRAME_SAMPLES]) -> [u8; FRAME_BYTES] {
        let (samples, mut frame) = (samples.map(|sample| (sample * 32768.0) as i16), SILENCE);
        let length = self.0.encode_i16(&samples, FRAME_SAMPLES, &mut frame);
        if length == Ok(FRAME_BYTES) { frame } else { SILENCE }
    }
}

/// A repeating signal for the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Tone {
    /// Somebody calls the user.
    Incoming,
    /// The other person's device rings.
    Ringback,
    /// The call has lost its route.
    Reconnecting,
}

impl Tone {
    /// Returns the period in ms, the amplitude, and each note's start, length and frequency.
    const fn score(self) -> (u32, f32, &'static [(u32, u32, f32)]) {
        match self {
            Self::Incoming => (2400, 0.3, &[(0, 180, 659.0), (200, 180, 831.0), (400, 500, 988.0)]),
            Self::Ringback => (4000, 0.12, &[(0, 1000, 425.0)]),
            Self::Reconnecting => (2000, 0.08, &[(0, 120, 480.0), (240, 120, 480.0)]),
        }
    }
}

/// Plays one tone at a time. It starts with none.
#[derive(Debug, Default)]
pub struct TonePlayer {
    tone: Option<Tone>,
    /// The samples since the start of the period.
    position: u32,
}

impl TonePlayer {
    /// Starts a tone, unless it is already playing. `None` stops it.
    pub fn set(&mut self, tone: Option<Tone>) {
        if self.tone != tone {
            *self = Self { tone, position: 0 };
        }
    }

    /// Adds the tone's next samples to those in `output`.
    pub fn mix(&mut self, output: &mut [f32]) {
        let Some((period, amplitude, notes)) = self.tone.map(Tone::score) else { return };
        for sample in output {
            for (start, length, hertz) in notes {
                let elapsed = self.position.saturating_sub(start * MILLISECOND);
                // A note that starts or stops abruptly clicks.
                let edge = elapsed.min((length * MILLISECOND).saturating_sub(elapsed));
                let fade = (edge as f32 / (10 * MILLISECOND) as f32).min(1.0);
                let wave = (TAU * hertz * elapsed as f32 / RATE as f32).sin();
                *sample = (*sample + amplitude * fade * wave).clamp(-1.0, 1.0);
            }
            self.position = (self.position + 1) % (period * MILLISECOND);
        }
    }
}
