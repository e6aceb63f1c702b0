//! Speeds up speech without raising its pitch, by overlapping similar stretches of it (WSOLA).

use super::PLAYBACK_RATE;

/// The samples of output per step: 20 ms.
const STEP: usize = PLAYBACK_RATE as usize / 50;
/// The range that is searched for a match. It covers one period of a deep voice.
const SEARCH: usize = STEP * 3 / 4;
const LOOKAHEAD: usize = SEARCH + 2 * STEP;
/// A voice's pitch shows at a far lower rate, so the search compares only every eighth sample.
const STRIDE: usize = 8;

pub(super) struct Tempo {
    /// The samples of input per step.
    advance: usize,
    input: Vec<i16>,
    /// The samples that followed the last output in the original.
    sequel: Vec<i16>,
}

impl Tempo {
    /// `percent` is from 100 to 200.
    pub(super) fn new(percent: u32) -> Self {
        Self { advance: STEP * percent as usize / 100, input: Vec::new(), sequel: vec![0; STEP] }
    }

    /// Converts the next block of little-endian samples.
    pub(super) fn convert(&mut self, block: Vec<u8>, is_last: bool) -> Vec<u8> {
        if self.advance == STEP {
            return block;
        }
        self.input.extend(block.as_chunks().0.iter().copied().map(i16::from_le_bytes));
        if is_last {
            self.input.extend([0; LOOKAHEAD]);
        }
        let mut output = Vec::new();
        while self.input.len() >= LOOKAHEAD {
            let distance = |offset: &usize| -> u32 {
                let gap = |at: usize| u32::from(self.sequel[at].abs_diff(self.input[offset + at]));
                (0..STEP).step_by(STRIDE).map(gap).sum()
            };
            let best = &self.input[(0..SEARCH).step_by(2).min_by_key(distance).unwrap_or(0)..];
            for (share, (old, new)) in (0..).zip(self.sequel.iter().zip(best)) {
                let (old, new) = (i32::from(*old), i32::from(*new));
                output.extend(((old + (new - old) * share / STEP as i32) as i16).to_le_bytes());
            }
            self.sequel.copy_from_slice(&best[STEP..2 * STEP]);
            self.input.drain(..self.advance);
        }
        output
    }
}
