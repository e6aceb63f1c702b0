//! Echo cancellation, noise suppression, the codec and the jitter buffer. This module runs in the
//! worker.

use sonora::config::{EchoCanceller, NoiseSuppression};
use sonora::{AudioProcessing, Config, StreamConfig};
use tortalk_voice::call::{Encoder, JitterBuffer, RATE, TonePlayer};

use super::{ARRIVAL_BYTES, PIECE_SAMPLES, TONES, to_bytes};
use crate::voice::parse_samples;

pub(crate) struct Processor {
    canceller: AudioProcessing,
    encoder: Encoder,
    buffer: JitterBuffer,
    tones: TonePlayer,
    /// The first half of the next frame.
    half: Option<[f32; PIECE_SAMPLES]>,
}

impl Processor {
    pub(crate) fn new() -> Option<Self> {
        let config = Config {
            echo_canceller: Some(EchoCanceller::default()),
            noise_suppression: Some(NoiseSuppression::default()),
            ..Config::default()
        };
        let stream = StreamConfig::new(RATE, 1);
        let builder = AudioProcessing::builder().config(config);
        let canceller = builder.capture_config(stream).render_config(stream).build();
        let (encoder, buffer) = (Encoder::new()?, JitterBuffer::new()?);
        Some(Self { canceller, encoder, buffer, tones: TonePlayer::default(), half: None })
    }

    /// Takes the frames that have arrived, and returns the next piece for the speaker.
    pub(crate) fn play(&mut self, tone: u32, arrivals: &[u8]) -> Option<Vec<u8>> {
        for arrival in arrivals.as_chunks::<ARRIVAL_BYTES>().0 {
            let &[p0, p1, p2, p3, n0, n1, n2, n3, ref frame @ ..] = arrival;
            let [path, number] = [[p0, p1, p2, p3], [n0, n1, n2, n3]].map(u32::from_le_bytes);
            self.buffer.push(path, number, frame);
        }
        let mut piece = [0.0; PIECE_SAMPLES];
        self.buffer.pull(&mut piece);
        self.tones.set(TONES.get(tone as usize).copied());
        self.tones.mix(&mut piece);
        self.canceller.process_render_f32(&[&piece], &mut [&mut [0.0; PIECE_SAMPLES]]).ok()?;
        Some(to_bytes(&piece))
    }

    /// Takes a piece from the microphone. Returns a frame after every second one, or else no bytes.
    pub(crate) fn record(&mut self, piece: &[u8]) -> Option<Vec<u8>> {
        let piece = Vec::from_iter(parse_samples(piece).map(|it| f32::from(it) / 32768.0));
        let mut clean = [0.0; PIECE_SAMPLES];
        self.canceller.process_capture_f32(&[&piece], &mut [&mut clean]).ok()?;
        let Some(first) = self.half.take() else {
            self.half = Some(clean);
            return Some(Vec::new());
        };
        Some(self.encoder.encode([first, clean].as_flattened().try_into().ok()?).to_vec())
    }
}

#[cfg(test)]
mod tests {
    use tortalk_testkit::speech::{Noise, babble, intelligibility, level};

    use super::*;

    const SECOND: usize = RATE as usize;

    /// The far end talks for 8 s through a loudspeaker, and then the near end for 4 s.
    #[test]
    fn a_rooms_echo_is_removed_and_the_near_voice_is_kept() {
        let far = [babble(1, 8), vec![0.0; 5 * SECOND]].concat();
        let (voice, mut noise) = (babble(2, 4), Noise::new(3));
        let near = [&vec![0.0; 17 * SECOND / 2][..], &voice, &[0.0; SECOND / 2]].concat();
        // The direct sound after the devices' 60 ms, and reflections that fade within 150 ms.
        let reflection = |index: usize| {
            (1000 + index * 37, 0.15 * noise.sample() * (index as f32 / -12.0).exp())
        };
        let room = Vec::from_iter((0..64).map(reflection).chain([(960, 0.5)]));
        let (mut processor, mut encoder) = (Processor::new().unwrap(), Encoder::new().unwrap());
        let mut listener = JitterBuffer::new().unwrap();
        let (mut played, mut recorded, mut heard) = (Vec::new(), Vec::new(), Vec::new());
        for (frame, number) in far.as_chunks().0.iter().zip(1_u32..) {
            let arrival = [&[0; 4][..], &number.to_le_bytes(), &encoder.encode(frame)].concat();
            for arrivals in [&arrival[..], &[]] {
                let piece = processor.play(u32::MAX, arrivals).unwrap();
                played.extend(parse_samples(&piece).map(|it| f32::from(it) / 32768.0));
                let start = recorded.len();
                recorded.extend((start..played.len()).map(|now| {
                    let echo = |(delay, gain): &(usize, f32)| {
                        now.checked_sub(*delay).map(|then| played[then] * gain)
                    };
                    room.iter().filter_map(echo).sum::<f32>() + near[now] + 1e-4 * noise.sample()
                }));
                let sent = processor.record(&to_bytes(&recorded[start..])).unwrap();
                sent.as_array().inspect(|frame| listener.push(0, number, frame));
                heard.resize(recorded.len(), 0.0);
                listener.pull(&mut heard[start..]);
            }
        }
        let settled = 3 * SECOND..8 * SECOND;
        let (echo, rest) = (level(&recorded[settled.clone()]), level(&heard[settled]));
        assert!(echo > -35.0 && echo - rest >= 40.0, "from {echo} to {rest} dB");
        let answer = &heard[8 * SECOND..];
        let (score, loss) = (intelligibility(&voice, answer), level(&voice) - level(answer));
        assert!(score > 0.9 && loss < 6.0, "{score}, {loss} dB lower");
    }
}
