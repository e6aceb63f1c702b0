//! Detects finder patterns, the three squares in the corners of a QR code.

use crate::{Gray, Polarity, Threshold};

/// Maximum number of finder patterns per image that are combined into codes. A wall of codes has
/// more.
const FINDERS_MAX: usize = 24;

/// A finder pattern: lines through its centre alternate dark and light in the ratio 1:1:3:1:1.
#[derive(Debug, Clone, Copy)]
pub(super) struct FinderPattern {
    /// The centre.
    pub(super) at: [f32; 2],
    /// The module size in pixels.
    pub(super) module: f32,
    /// Number of scan lines that detected it.
    lines: usize,
}

/// Three finder patterns that may belong to one code: the corner one, then those to its right and
/// below it.
pub(super) type FinderTriple = [FinderPattern; 3];

/// A thresholded image that marks the foreground pixels.
pub(super) struct BinaryImage {
    size: [usize; 2],
    ink: Vec<bool>,
}

impl BinaryImage {
    pub(super) fn new(picture: &Gray, way: Threshold) -> Self {
        let [width, height] = picture.size;
        let Threshold { radius: reach, dark, code } = way;
        let sums = summed_area_table(picture);
        let mut ink = Vec::with_capacity(width * height);
        for y in 0..height {
            let (top, bottom) = (y.saturating_sub(reach), (y + reach + 1).min(height));
            let upper = &sums[top * (width + 1)..][..width + 1];
            let lower = &sums[bottom * (width + 1)..][..width + 1];
            for x in 0..width {
                let (left, right) = (x.saturating_sub(reach), (x + reach + 1).min(width));
                let around = lower[right] + upper[left] - upper[right] - lower[left];
                let dots = ((right - left) * (bottom - top)) as u32;
                let light = u32::from(picture.light[y * width + x]) * dots;
                ink.push(match code {
                    Polarity::Dark => light * 100 < around * dark,
                    Polarity::Light => light * dark > around * 100,
                });
            }
        }
        Self { size: picture.size, ink }
    }

    /// Returns the candidate finder patterns, best first.
    pub(super) fn finder_patterns(&self) -> Vec<FinderPattern> {
        let mut eyes: Vec<FinderPattern> = Vec::new();
        for (y, line) in self.ink.chunks_exact(self.size[0].max(1)).enumerate() {
            let mut runs = [0; 5];
            for (x, &ink) in line.iter().enumerate() {
                let is_new = x == 0 || line[x - 1] != ink;
                if is_new {
                    runs.rotate_left(1);
                    runs[4] = 0;
                }
                runs[4] += 1;
                // Test the runs when a dark one has just ended.
                if ink && line.get(x + 1) != Some(&true) && module(runs).is_some() {
                    let middle = x + 1 - runs[4] - runs[3] - runs[2].div_ceil(2);
                    if let Some(eye) = self.finder_at(middle, y) {
                        add(&mut eyes, eye);
                    }
                }
            }
        }
        eyes.retain(|eye| eye.lines > 1);
        eyes.sort_by_key(|eye| std::cmp::Reverse(eye.lines));
        eyes.truncate(FINDERS_MAX);
        eyes
    }

    /// Returns the finder pattern around a pixel, if lines in all directions confirm it.
    fn finder_at(&self, x: usize, y: usize) -> Option<FinderPattern> {
        let (down, height) = self.measure_line([x, y], [0, 1])?;
        let y = (y as f32 + down).max(0.0) as usize;
        let (right, width) = self.measure_line([x, y], [1, 0])?;
        let middle = (x as f32 + right).max(0.0) as usize;
        self.measure_line([middle, y], [1, 1])?;
        let at = [x as f32 + right + 0.5, y as f32 + 0.5];
        let similar = width.max(height) < 1.6 * width.min(height);
        similar.then_some(FinderPattern { at, module: (width + height) / 2.0, lines: 1 })
    }

    /// Returns the offset of a pattern's centre from `at` along a line, and its module size.
    fn measure_line(&self, at: [usize; 2], step: [usize; 2]) -> Option<(f32, f32)> {
        let ahead = self.runs(at, |[x, y]| Some([x + step[0], y + step[1]]))?;
        let back =
            self.runs(at, |[x, y]| Some([x.checked_sub(step[0])?, y.checked_sub(step[1])?]))?;
        let runs = [back[2], back[1], back[0] + ahead[0] - 1, ahead[1], ahead[2]];
        Some(((ahead[0] as f32 - back[0] as f32) / 2.0, module(runs)?))
    }

    /// Returns the lengths of the foreground, background and foreground runs from `at`.
    fn runs(
        &self,
        mut at: [usize; 2],
        next: impl Fn([usize; 2]) -> Option<[usize; 2]>,
    ) -> Option<[usize; 3]> {
        let mut runs = [0; 3];
        for (run, ink) in runs.iter_mut().zip([true, false, true]) {
            while self.ink(at) == Some(ink) {
                *run += 1;
                match next(at) {
                    Some(next) => at = next,
                    // The image edge also ends the last run.
                    None => break,
                }
            }
            if *run == 0 {
                return None;
            }
        }
        Some(runs)
    }

    fn ink(&self, [x, y]: [usize; 2]) -> Option<bool> {
        (x < self.size[0]).then(|| self.ink.get(y * self.size[0] + x).copied())?
    }
}

/// Returns the module size if these runs match a finder pattern. Blur lengthens either all dark
/// runs or all light ones.
fn module(runs: [usize; 5]) -> Option<f32> {
    let module = runs.iter().sum::<usize>() as f32 / 7.0;
    let fits =
        |(run, modules): (&usize, f32)| (*run as f32 - modules * module).abs() < 0.65 * module;
    let all = runs.iter().zip([1.0, 1.0, 3.0, 1.0, 1.0]).all(fits);
    (module >= 1.0 && all).then_some(module)
}

fn add(eyes: &mut Vec<FinderPattern>, eye: FinderPattern) {
    let same = |known: &&mut FinderPattern| distance(known.at, eye.at) < 2.0 * known.module;
    match eyes.iter_mut().find(same) {
        Some(known) => {
            let lines = known.lines as f32;
            let mean = |old: f32, new: f32| (old * lines + new) / (lines + 1.0);
            known.at = [mean(known.at[0], eye.at[0]), mean(known.at[1], eye.at[1])];
            known.module = mean(known.module, eye.module);
            known.lines += 1;
        }
        None => eyes.push(eye),
    }
}

/// Returns the triples that are arranged as in a code, least distorted first.
pub(super) fn finder_triples(eyes: &[FinderPattern]) -> Vec<FinderTriple> {
    let mut faces = Vec::new();
    for (i, &corner) in eyes.iter().enumerate() {
        for (j, &one) in eyes.iter().enumerate() {
            for &other in eyes.iter().skip(j + 1) {
                let others = [one, other];
                if i == j || others.iter().any(|eye| eye.at == corner.at) {
                    continue;
                }
                if let Some((bent, face)) = score_triple(corner, others) {
                    faces.push((bent, face));
                }
            }
        }
    }
    faces.sort_by(|(one, _), (other, _)| one.total_cmp(other));
    faces.into_iter().map(|(_, face)| face).collect()
}

/// Orders three patterns and scores their deviation from a right angle with equal arms and equal
/// module sizes.
fn score_triple(
    corner: FinderPattern,
    [one, other]: [FinderPattern; 2],
) -> Option<(f32, FinderTriple)> {
    let arm = |eye: FinderPattern| [eye.at[0] - corner.at[0], eye.at[1] - corner.at[1]];
    let (a, b) = (arm(one), arm(other));
    let (long, short) = (a[0].hypot(a[1]), b[0].hypot(b[1]));
    let cosine = (a[0] * b[0] + a[1] * b[1]) / (long * short);
    let uneven = |one: f32, other: f32| one.max(other) / one.min(other) - 1.0;
    let eyes = uneven(one.module, other.module).max(uneven(one.module, corner.module));
    let bent = cosine.abs() + uneven(long, short) + eyes / 2.0;
    // In the smallest code, the finder patterns are 14 modules apart.
    let is_far = long.min(short) > 10.0 * corner.module;
    let turns_right = a[0] * b[1] - a[1] * b[0] > 0.0;
    let face = if turns_right { [corner, one, other] } else { [corner, other, one] };
    (is_far && cosine.abs() < 0.4 && bent < 1.0).then_some((bent, face))
}

pub(super) fn distance(one: [f32; 2], other: [f32; 2]) -> f32 {
    (one[0] - other[0]).hypot(one[1] - other[1])
}

/// Computes the summed-area table: for each pixel corner, the sum of all pixels to its upper left.
fn summed_area_table(picture: &Gray) -> Vec<u32> {
    let width = picture.size[0];
    let mut sums = vec![0_u32; width + 1];
    sums.reserve((width + 1) * picture.size[1]);
    for line in picture.light.chunks_exact(width.max(1)) {
        let above = sums.len() - width;
        let mut sum = 0;
        sums.push(0);
        for (x, light) in line.iter().enumerate() {
            sum += u32::from(*light);
            sums.push(sums[above + x] + sum);
        }
    }
    sums
}
