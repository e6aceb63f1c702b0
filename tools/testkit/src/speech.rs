//! Speech for tests of sound, and measures of what is left of it. Samples are mono, at 16 kHz.

use std::f32::consts::TAU;
use std::process::Command;

const RATE: usize = 16_000;
/// The samples per value of an envelope: 10 ms.
const HOP: usize = 160;
const BANDS: usize = 12;
/// The values that are compared at once, and the most by which a stretch may have moved.
const STRETCH: usize = 40;
const SHIFT_MAX: usize = 15;

/// Repeatable white noise.
pub struct Noise(u64);

impl Noise {
    /// Starts the noise with this number.
    pub const fn new(seed: u64) -> Self {
        Self(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15))
    }

    /// Returns the next random bits.
    pub const fn bits(&mut self) -> u32 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.0 >> 32) as u32
    }

    /// Returns the next sample, from -1 to 1.
    pub const fn sample(&mut self) -> f32 {
        self.bits() as i32 as f32 / i32::MAX as f32
    }
}

/// Returns random syllables with pauses. It needs no other program.
pub fn babble(seed: u64, seconds: usize) -> Vec<f32> {
    let (mut noise, mut samples, mut phase) = (Noise::new(seed), Vec::new(), 0.0);
    while samples.len() < seconds * RATE {
        let mut around = |middle: f32, spread: f32| middle + spread * noise.sample();
        let (length, pause) = (around(2800.0, 1200.0) as usize, around(600.0, 2400.0) as usize);
        let (pitch, glide) = (around(150.0, 40.0), around(0.0, 30.0));
        let mut formants = [(550.0, 250.0), (1500.0, 600.0), (2900.0, 500.0)]
            .map(|(middle, spread)| BandPass::new(around(middle, spread), 6.0));
        for at in 0..length {
            let progress = at as f32 / length as f32;
            phase += (pitch + glide * progress) / RATE as f32;
            let source = phase.floor() + 0.02 * noise.sample();
            phase = phase.fract();
            let voice: f32 = formants.iter_mut().map(|formant| formant.filter(source)).sum();
            samples.push(2.0 * voice * (progress * TAU / 2.0).sin());
        }
        samples.extend(vec![0.0; pause]);
    }
    samples.truncate(seconds * RATE);
    samples
}

/// Returns English words, spoken by FFmpeg's synthesiser. `text` has only letters and spaces.
///
/// # Panics
/// If FFmpeg is missing, or lacks the filter `flite`.
pub fn spoken(text: &str) -> Vec<f32> {
    let mut ffmpeg = Command::new("ffmpeg");
    ffmpeg.args(["-nostdin", "-f", "lavfi", "-i", &format!("flite=voice=slt:text='{text}'")]);
    let output = ffmpeg.args(["-ar", "16000", "-ac", "1", "-f", "f32le", "-"]).output();
    let output = output.expect("ffmpeg is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    output.stdout.as_chunks().0.iter().copied().map(f32::from_le_bytes).collect()
}

/// Returns the mean power in decibels relative to full scale, which is -120 for silence.
pub fn level(samples: &[f32]) -> f32 {
    let power = samples.iter().map(|sample| sample * sample).sum::<f32>() / samples.len() as f32;
    10.0 * power.max(1e-12).log10()
}

/// Returns the mean correlation of the two sounds' envelopes, in 12 bands and stretches of 400 ms.
///
/// Like STOI, it is 1 for a perfect copy. `heard` may start earlier, and its delay may vary by
/// 150 ms. The search for that delay lets unrelated speech score about 0.5.
pub fn intelligibility(spoken: &[f32], heard: &[f32]) -> f32 {
    let spoken = envelopes(spoken);
    let mut heard = [vec![[0.0; BANDS]; SHIFT_MAX], envelopes(heard)].concat();
    heard.resize(heard.len().max(spoken.len()) + 2 * SHIFT_MAX, [0.0; BANDS]);
    let totals = |all: &[[f32; BANDS]]| Vec::from_iter(all.iter().map(|one| one.iter().sum()));
    let (spoken_totals, heard_totals): (Vec<f32>, _) = (totals(&spoken), totals(&heard));
    let fits = heard_totals.windows(spoken.len()).map(|it| correlation(&spoken_totals, it));
    let delay = fits.zip(0_usize..).max_by(|a, b| a.0.total_cmp(&b.0)).map_or(0, |best| best.1);
    let loudest = spoken_totals.iter().copied().fold(0.0, f32::max);
    let band = |all: &[[f32; BANDS]], band: usize| Vec::from_iter(all.iter().map(|one| one[band]));
    let mut scores = Vec::new();
    for (index, stretch) in spoken.as_chunks::<STRETCH>().0.iter().enumerate() {
        let start = index * STRETCH;
        if spoken_totals[start..][..STRETCH].iter().all(|total| *total < loudest / 10.0) {
            continue;
        }
        let nearby = heard.windows(STRETCH).skip((start + delay).saturating_sub(SHIFT_MAX));
        let score = |other: &[[f32; BANDS]]| -> f32 {
            (0..BANDS).map(|at| correlation(&band(stretch, at), &band(other, at))).sum()
        };
        scores.push(nearby.take(2 * SHIFT_MAX + 1).map(score).fold(0.0, f32::max) / BANDS as f32);
    }
    scores.iter().sum::<f32>() / scores.len() as f32
}

/// Returns the amplitude over 30 ms in each band from 200 to 4,300 Hz, every 10 ms.
fn envelopes(samples: &[f32]) -> Vec<[f32; BANDS]> {
    let mut filters: [_; BANDS] =
        std::array::from_fn(|band| BandPass::new(200.0 * 1.32_f32.powi(band as i32), 4.0));
    let energies = Vec::from_iter(samples.chunks(HOP).map(|piece| {
        filters.each_mut().map(|band| piece.iter().map(|it| band.filter(*it).powi(2)).sum::<f32>())
    }));
    let amplitude = |[a, b, c]: &[[f32; BANDS]; 3]| {
        std::array::from_fn(|band| (a[band] + b[band] + c[band]).sqrt())
    };
    energies.array_windows().map(amplitude).collect()
}

fn correlation(a: &[f32], b: &[f32]) -> f32 {
    let mean = |values: &[f32]| values.iter().sum::<f32>() / values.len() as f32;
    let (mean_a, mean_b, mut sums) = (mean(a), mean(b), [0.0; 3]);
    for (a, b) in a.iter().zip(b) {
        let (a, b) = (a - mean_a, b - mean_b);
        sums = [sums[0] + a * b, sums[1] + a * a, sums[2] + b * b];
    }
    sums[0] / (sums[1] * sums[2]).sqrt().max(1e-9)
}

/// A resonator of the second order.
struct BandPass {
    gain: f32,
    feedback: [f32; 2],
    state: [f32; 2],
}

impl BandPass {
    fn new(hertz: f32, quality: f32) -> Self {
        let (sine, cosine) = (TAU * hertz / RATE as f32).sin_cos();
        let width = sine / (2.0 * quality);
        let feedback = [2.0 * cosine / (1.0 + width), (width - 1.0) / (1.0 + width)];
        Self { gain: width / (1.0 + width), feedback, state: [0.0; 2] }
    }

    const fn filter(&mut self, sample: f32) -> f32 {
        let [last, before] = self.state;
        // The constant keeps silence from decaying into slow subnormal numbers.
        self.state = [sample + 1e-12 + self.feedback[0] * last + self.feedback[1] * before, last];
        self.gain * (self.state[0] - before)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_same_speech_scores_high() {
        let speech = babble(1, 4);
        let later = Vec::from_iter([0.0; 9000].iter().chain(&speech).map(|sample| sample / 4.0));
        assert!(intelligibility(&speech, &later) > 0.97);
        for other in [babble(2, 5), vec![0.0; 100], speech[..2 * RATE].to_vec()] {
            let score = intelligibility(&speech, &other);
            assert!(score < 0.7, "{score}");
        }
    }
}
