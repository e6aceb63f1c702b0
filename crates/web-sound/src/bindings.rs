//! The interface to JavaScript. `crates/web/app/src/call/module.d.ts` declares the same.

use tortalk_voice::call::{Encoder, JitterBuffer, RATE, Tone, TonePlayer};
use wasm_bindgen::prelude::*;

use crate::resampler::Resampler;

/// The samples that are taken from the jitter buffer at a time, which last 2 ms.
const PULL_SAMPLES: usize = 32;
/// In the order of their numbers in JavaScript.
const TONES: [Tone; 3] = [Tone::Incoming, Tone::Ringback, Tone::Reconnecting];

/// Both directions of one call. Samples are mono, at the browser's rate.
#[wasm_bindgen]
pub struct CallSound {
    from_microphone: Resampler,
    /// Samples at the call's rate that do not fill a frame yet.
    recorded: Vec<f32>,
    encoder: Encoder,
    buffer: JitterBuffer,
    tones: TonePlayer,
    to_speaker: Resampler,
    /// Samples at the browser's rate that are played next.
    pending: Vec<f32>,
}

#[wasm_bindgen]
impl CallSound {
    /// Takes the browser's samples per second. Returns nothing if the codec fails.
    pub fn create(rate: u32) -> Option<Self> {
        Some(Self {
            from_microphone: Resampler::new(rate, RATE),
            recorded: Vec::new(),
            encoder: Encoder::new()?,
            buffer: JitterBuffer::new()?,
            tones: TonePlayer::default(),
            to_speaker: Resampler::new(RATE, rate),
            pending: Vec::new(),
        })
    }

    /// Returns the frames that these samples complete, if there are any.
    pub fn record(&mut self, samples: &[f32]) -> Option<Vec<u8>> {
        self.from_microphone.convert(samples, |sample| self.recorded.push(sample));
        let (whole, rest) = self.recorded.as_chunks();
        let frames = Vec::from_iter(whole.iter().flat_map(|frame| self.encoder.encode(frame)));
        self.recorded.drain(..self.recorded.len() - rest.len());
        (!frames.is_empty()).then_some(frames)
    }

    pub fn receive(&mut self, path: u32, number: u32, frame: &[u8]) {
        if let Ok(frame) = frame.try_into() {
            self.buffer.push(path, number, frame);
        }
    }

    /// Fills `samples` with the other side's voice and the tone.
    pub fn play(&mut self, samples: &mut [f32]) {
        while self.pending.len() < samples.len() {
            let mut piece = [0.0; PULL_SAMPLES];
            self.buffer.pull(&mut piece);
            self.tones.mix(&mut piece);
            self.to_speaker.convert(&piece, |sample| self.pending.push(sample));
        }
        samples.copy_from_slice(self.pending.drain(..samples.len()).as_slice());
    }

    #[wasm_bindgen(js_name = setTone)]
    pub fn set_tone(&mut self, tone: Option<usize>) {
        self.tones.set(tone.and_then(|number| TONES.get(number).copied()));
    }
}
