//! Converts sound between the browser's sample rate and that of a call.

use core::f32::consts::PI;

/// The length of the filter, in samples of the lower rate. It delays the sound by half of that.
const FILTER_SAMPLES: usize = 32;
/// The filter is computed for this many positions between two input samples.
const PHASES: usize = 256;
/// The filter's cutoff as a share of the lower rate, which leaves room to roll off before half.
const CUTOFF: f32 = 0.45;

/// A low-pass filter with a Hann window, read at the positions of the output.
pub(crate) struct Resampler {
    from: usize,
    to: usize,
    /// `taps` coefficients for each phase.
    filters: Vec<f32>,
    taps: usize,
    input: Vec<f32>,
    /// The position of the next output in `input`, in units of 1 / `to` samples.
    position: usize,
}

impl Resampler {
    /// Takes the two rates in samples per second. Neither may be 0.
    pub(crate) fn new(from: u32, to: u32) -> Self {
        let (from, to) = (from as usize, to as usize);
        let taps = FILTER_SAMPLES * from.div_ceil(to);
        let width = 2.0 * CUTOFF * from.min(to) as f32 / from as f32;
        let coefficient = |index: usize| {
            let phase = (index / taps) as f32 / PHASES as f32;
            let distance = (index % taps + 1) as f32 - taps as f32 / 2.0 - phase;
            let (angle, window) = (PI * width * distance, (PI * distance / taps as f32).cos());
            width * window * window * if angle == 0.0 { 1.0 } else { angle.sin() / angle }
        };
        let filters = (0..PHASES * taps).map(coefficient).collect();
        Self { from, to, filters, taps, input: vec![0.0; taps - 1], position: 0 }
    }

    /// Takes any number of samples, and passes on each that they complete.
    pub(crate) fn convert(&mut self, samples: &[f32], mut emit: impl FnMut(f32)) {
        self.input.extend(samples);
        while let Some(input) = self.input[self.position / self.to..].get(..self.taps) {
            let filter = &self.filters[self.position % self.to * PHASES / self.to * self.taps..];
            emit(input.iter().zip(filter).map(|(sample, weight)| sample * weight).sum());
            self.position += self.from;
        }
        self.input.drain(..self.position / self.to);
        self.position %= self.to;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Converts a second of a tone in the blocks of a worklet.
    fn convert(hertz: f64, from: u32, to: u32) -> Vec<f64> {
        let tone = (0..from).map(|at| angle(hertz, at as usize, from).sin() as f32);
        let (mut resampler, mut output) = (Resampler::new(from, to), Vec::new());
        for block in Vec::from_iter(tone).chunks(128) {
            resampler.convert(block, |sample| output.push(f64::from(sample)));
        }
        output
    }

    fn angle(hertz: f64, at: usize, rate: u32) -> f64 {
        core::f64::consts::TAU * hertz * at as f64 / f64::from(rate)
    }

    fn power(samples: &[f64]) -> f64 {
        samples.iter().map(|sample| sample * sample).sum::<f64>() / samples.len() as f64
    }

    #[test]
    fn a_tone_keeps_its_pitch_level_and_length() {
        for rate in [8_000, 16_000, 44_100, 48_000, 96_000] {
            for (from, to) in [(rate, 16_000), (16_000, rate)] {
                let output = convert(2000.0, from, to);
                assert_eq!(output.len(), to as usize, "{from} to {to}");
                let steady = &output[to as usize / 2..];
                let share = |wave: fn(f64) -> f64| {
                    let terms = steady.iter().enumerate();
                    let sum: f64 = terms.map(|(at, it)| it * wave(angle(2000.0, at, to))).sum();
                    (sum / steady.len() as f64).powi(2)
                };
                let tone = 2.0 * (share(f64::sin) + share(f64::cos));
                assert!((tone - 0.5).abs() < 0.01, "{from} to {to}: {tone}");
                assert!(power(steady) - tone < 1e-4, "{from} to {to}: distorted");
            }
        }
    }

    #[test]
    fn a_tone_above_the_lower_rate_is_removed() {
        for from in [44_100, 48_000] {
            assert!(power(&convert(9000.0, from, 16_000)[100..]) < 1e-5, "{from}");
        }
    }
}
