//! The jitter buffer. Its clock is the count of samples played, and all times are in samples.
//!
//! A frame's *transit* is the time of its arrival minus its position in the sender's recording.
//! The *offset* is the same for the time at which it is played, and follows the slow transits.

use std::collections::{BTreeMap, VecDeque};

use opus_rs::OpusDecoder;

use super::{FRAME_BYTES, FRAME_SAMPLES, MILLISECOND, RATE, SILENCE};

const MS: i64 = MILLISECOND as i64;
const FRAME: i64 = FRAME_SAMPLES as i64;
/// The most that a frame waits longer than the fastest.
const DELAY_MAX: i64 = 400 * MS;
/// Covers the part of a frame that a caller pulls before the frame's turn.
const MARGIN: i64 = 5 * MS;
/// A longer pause between arrivals says nothing about the next ones.
const OUTAGE: i64 = 300 * MS;
/// The frames whose transits are remembered (8 s), and those that give the fastest (1 s).
const HISTORY_FRAMES: usize = 400;
const RECENT_FRAMES: usize = 50;
const PERCENTILE: usize = 97;
/// After this many, concealment has faded out.
const CONCEALED_FRAMES_MAX: u32 = 10;
/// The length of a cross-fade, and the least correction of the offset.
const FADE: usize = 80;
/// The most that is cut from one frame. It covers one period of a deep voice.
const CUT_MAX: usize = FRAME_SAMPLES - FADE;

/// Turns frames that arrive late, early or never into steady sound, with little delay.
///
/// It holds at most half a second of frames, whatever their numbers and content.
pub struct JitterBuffer {
    opus: Box<OpusDecoder>,
    waiting: BTreeMap<i64, [u8; FRAME_BYTES]>,
    /// The number of the frame to decode next.
    next: i64,
    decoded: VecDeque<f32>,
    now: i64,
    /// `None` before the first frame.
    estimate: Option<Estimate>,
    /// The frames that were concealed in a row, and those played since the last cut.
    concealed: u32,
    uncut: u32,
    /// The power of the loud frames lately, and whether the last frame was far below it.
    loudness: f32,
    is_quiet: bool,
}

impl JitterBuffer {
    /// Returns `None` if the codec fails.
    pub fn new() -> Option<Self> {
        Some(Self {
            opus: Box::new(OpusDecoder::new(RATE as i32, 1).ok()?),
            waiting: BTreeMap::new(),
            next: 0,
            decoded: VecDeque::new(),
            now: 0,
            estimate: None,
            concealed: CONCEALED_FRAMES_MAX,
            uncut: 0,
            loudness: 0.0,
            is_quiet: true,
        })
    }

    /// Takes a frame at the moment of its arrival. `path` changes with the route, and `number` is
    /// the frame's position in the sender's recording. A frame of zeros is silence.
    pub fn push(&mut self, path: u32, number: u32, frame: &[u8; FRAME_BYTES]) {
        let (number, now) = (i64::from(number), self.now);
        let transit = now - number * FRAME;
        self.estimate.take_if(|estimate| estimate.path != path);
        let estimate = self.estimate.get_or_insert_with(|| Estimate::new(path, transit, now));
        estimate.record(transit, now);
        if number < self.next {
            return;
        }
        self.waiting.insert(number, *frame);
        // Catching up with this much by playing faster would take too long.
        if (number - self.next) * FRAME > DELAY_MAX + 3 * FRAME {
            self.next = number - (estimate.target - estimate.fastest) / FRAME;
            self.waiting = self.waiting.split_off(&self.next);
        }
    }

    /// Fills `output` with the next samples, which advances the buffer's clock. Pull at the pace of
    /// the speaker, in pieces of at most 10 ms, and also while nothing arrives.
    pub fn pull(&mut self, output: &mut [f32]) {
        for sample in output {
            if self.decoded.is_empty() {
                self.refill();
            }
            *sample = self.decoded.pop_front().unwrap_or(0.0);
            self.now += 1;
        }
    }

    fn refill(&mut self) {
        let (Some(estimate), Some(&first)) = (&self.estimate, self.waiting.keys().next()) else {
            // The frame may only be late, so it keeps its turn.
            let samples = self.decode(None);
            return self.decoded.extend(samples);
        };
        let mut excess = self.now - self.next * FRAME - estimate.target;
        // Missing frames whose time has already been filled.
        let skipped = ((excess + FRAME / 2) / FRAME).clamp(0, first - self.next);
        (self.next, excess) = (self.next + skipped, excess - skipped * FRAME);
        if self.is_quiet && -excess >= FADE as i64 {
            let samples = self.decode(None);
            return self.decoded.extend(&samples[..FRAME.min(-excess) as usize]);
        }
        let frame = self.waiting.remove(&self.next);
        let mut samples = self.decode(frame.as_ref());
        (self.next, self.uncut) = (self.next + 1, self.uncut.saturating_add(1));
        let room = excess.clamp(0, CUT_MAX as i64) as usize;
        let cut = match () {
            () if self.is_quiet && room >= FADE => room,
            () if room == CUT_MAX && self.uncut >= if excess > 60 * MS { 2 } else { 5 } => {
                pitch_period(&samples)
            }
            () => return self.decoded.extend(samples),
        };
        for at in 0..FADE {
            let share = at as f32 / FADE as f32;
            samples[cut + at] = samples[at] * (1.0 - share) + samples[cut + at] * share;
        }
        self.uncut = 0;
        self.decoded.extend(&samples[cut..]);
    }

    /// Decodes a frame, or conceals one that is missing or invalid.
    fn decode(&mut self, frame: Option<&[u8; FRAME_BYTES]>) -> [f32; FRAME_SAMPLES] {
        let mut samples = [0.0; FRAME_SAMPLES];
        let mut run = |bytes: &[u8]| self.opus.decode(bytes, FRAME_SAMPLES, &mut samples);
        if frame == Some(&SILENCE) {
            self.concealed = CONCEALED_FRAMES_MAX;
        } else if frame.is_some_and(|frame| run(frame) == Ok(FRAME_SAMPLES)) {
            self.concealed = 0;
        } else if self.concealed < CONCEALED_FRAMES_MAX && run(&[]).is_ok() {
            self.concealed += 1;
        } else {
            samples.fill(0.0);
        }
        let samples = samples.map(|one| if one.is_nan() { 0.0 } else { one.clamp(-1.0, 1.0) });
        let power = samples.iter().map(|one| one * one).sum::<f32>() / FRAME_SAMPLES as f32;
        self.loudness = power.max(self.loudness * 0.99);
        // 30 dB below the speech, or 60 dB below full scale.
        self.is_quiet = power < (self.loudness * 1e-3).max(1e-6);
        samples
    }
}

/// The offset at which nearly all frames of one route are in time.
struct Estimate {
    path: u32,
    /// Each transit, and its distance from the fastest at that time.
    history: VecDeque<(i64, i64)>,
    fastest: i64,
    target: i64,
    last_arrival: i64,
    /// While a backlog arrives: its lowest transit so far, and the time of that.
    burst: Option<(i64, i64)>,
}

impl Estimate {
    const fn new(path: u32, transit: i64, now: i64) -> Self {
        let history = VecDeque::new();
        Self { path, history, fastest: transit, target: transit, last_arrival: now, burst: None }
    }

    fn record(&mut self, transit: i64, now: i64) {
        if now - core::mem::replace(&mut self.last_arrival, now) > OUTAGE {
            self.burst = Some((transit, now));
        }
        // Transits that stay high and have stopped falling are the route's new delay.
        self.burst.take_if(|(_, at)| transit <= self.target || now - *at > OUTAGE);
        if let Some(burst) = &mut self.burst {
            if transit <= burst.0 - FRAME {
                *burst = (transit, now);
            }
            return;
        }
        self.history.truncate(HISTORY_FRAMES - 1);
        let recent = self.history.iter().take(RECENT_FRAMES).map(|(transit, _)| *transit);
        self.fastest = recent.fold(transit, i64::min);
        self.history.push_front((transit, transit - self.fastest));
        // The transits overstate the need after the route has become faster or the speaker has
        // stalled, and the distances after the route has become slower.
        let (mut transits, mut distances): (Vec<_>, Vec<_>) = self.history.iter().copied().unzip();
        let rank = self.history.len() * PERCENTILE / 100;
        let slow = *transits.select_nth_unstable(rank).1 - self.fastest;
        let jitter = slow.min(*distances.select_nth_unstable(rank).1);
        self.target = self.fastest + (jitter + MARGIN).clamp(MARGIN, DELAY_MAX);
    }
}

/// Returns the distance at which the start of a frame repeats best: one or more pitch periods.
fn pitch_period(samples: &[f32; FRAME_SAMPLES]) -> usize {
    let difference = |lag: &usize| -> f32 {
        samples[..FADE].iter().zip(&samples[*lag..]).map(|(a, b)| (a - b).abs()).sum()
    };
    (FADE..=CUT_MAX).min_by(|a, b| difference(a).total_cmp(&difference(b))).unwrap_or(FADE)
}

#[cfg(test)]
mod tests;
