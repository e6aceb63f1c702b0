//! Finds QR codes in real-world photos.
//!
//! Photos of screens have noise, stripes and shadows, and come in any size, so each image is
//! scanned at several scales. At each scale, this crate locates three finder patterns (`eyes`) and
//! samples the modules between them (`modules`). `rqrr` decodes the result; its own detector fails
//! on one in three such photos.
//!
//! The crate never interprets a code's content, and never accesses a file or camera.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

use std::panic::{self, AssertUnwindSafe};

use self::finder::BinaryImage;

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::at_a_glance;

mod compat;
mod finder;
mod modules;

/// A greyscale image.
pub struct Gray {
    /// Width and height.
    pub size: [usize; 2],
    /// The brightness of each pixel, row by row from the top.
    pub light: Vec<u8>,
}

/// Maximum side of an image that is scanned as one tile.
const TILE_SIDE: usize = 1600;
/// Overlap between adjacent tiles. A larger code is found at a smaller scale.
const TILE_OVERLAP: usize = TILE_SIDE / 3;
/// Maximum pixel count of a scanned scale. A larger image is only scanned downscaled.
const PIXELS_MAX: usize = 60_000_000;
/// Maximum number of finder pattern triples tried per pass.
const TRIPLES_MAX: usize = 12;
/// Below this side length, the modules of an invite's code cannot be resolved.
const SIDE_MIN: usize = 300;

/// Parameters for adaptive thresholding against the mean of a square around each pixel.
#[derive(Debug, Clone, Copy)]
struct Threshold {
    /// The square's radius.
    radius: usize,
    /// Percentage of the mean below which a pixel is dark.
    dark: u32,
    code: Polarity,
}

/// The polarity of a code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Polarity {
    Dark,
    /// Light modules on a dark background, as dark-themed apps may show them.
    Light,
}

const fn threshold(reach: usize, dark: u32) -> Threshold {
    Threshold { radius: reach, dark, code: Polarity::Dark }
}

/// The first reads nearly every photo, and the second some with hard shadows.
const THRESHOLDS: [Threshold; 2] = [threshold(24, 90), threshold(60, 85)];

/// Returns the texts of the QR codes in an image.
pub fn find(picture: Gray) -> Vec<String> {
    let mut sizes = vec![picture];
    while let Some(last) = sizes.last().filter(|last| last.longest() > 2 * SIDE_MIN) {
        let (between, half) = (last.two_thirds(), last.half());
        sizes.extend([between, half]);
    }
    let (large, small): (Vec<_>, Vec<_>) =
        sizes.into_iter().partition(|size| size.longest() > TILE_SIDE);
    let whole = |ways: &[Threshold]| small.iter().find_map(|size| size.scan(ways));
    let inverted = THRESHOLDS.map(|way| Threshold { code: Polarity::Light, ..way });
    // From small to large, since each scale takes twice as long as the previous one.
    let large = large.iter().rev().filter(|size| size.light.len() <= PIXELS_MAX);
    let in_pieces = || large.flat_map(Gray::tiles).find_map(|piece| piece.scan(&THRESHOLDS[..1]));
    let plain = || small.iter().find_map(Gray::scan_with_rqrr);
    let found = whole(&THRESHOLDS).or_else(|| whole(&inverted)).or_else(in_pieces).or_else(plain);
    found.unwrap_or_default()
}

/// Runs one quick pass and returns the texts found. The parameters vary with `turn`.
pub fn scan_frame(picture: &Gray, turn: usize) -> Vec<String> {
    let way = THRESHOLDS[turn % THRESHOLDS.len()];
    let inverted = Threshold { code: Polarity::Light, ..way };
    picture.scan(&[if turn % 4 == 3 { inverted } else { way }]).unwrap_or_default()
}

impl Gray {
    /// Converts RGBA pixels, given row by row from the top.
    pub fn of_rgba(size: [usize; 2], rgba: &[u8]) -> Self {
        let light = |dot: &[u8; 4]| {
            let [red, green, blue] = [dot[0], dot[1], dot[2]].map(u32::from);
            u8::try_from((red * 77 + green * 150 + blue * 29) >> 8).unwrap_or(u8::MAX)
        };
        Self { size, light: rgba.as_chunks::<4>().0.iter().map(light).collect() }
    }

    /// Runs `rqrr`'s own detector, which reads clean images however small their modules are.
    fn scan_with_rqrr(&self) -> Option<Vec<String>> {
        let [width, height] = self.size;
        let read = || {
            let light = |x, y| self.light[y * width + x];
            let mut picture = rqrr::PreparedImage::prepare_from_greyscale(width, height, light);
            let grids = picture.detect_grids().into_iter();
            let texts: Vec<String> =
                grids.filter_map(|grid| grid.decode().ok()).map(|(_, text)| text).collect();
            (!texts.is_empty()).then_some(texts)
        };
        // It panics on some degenerate images.
        panic::catch_unwind(AssertUnwindSafe(read)).ok().flatten()
    }

    fn longest(&self) -> usize {
        self.size[0].max(self.size[1])
    }

    /// Downscales to half size, averaging four pixels into one.
    fn half(&self) -> Self {
        let [width, height] = self.size.map(|side| side / 2);
        let mut light = Vec::with_capacity(width * height);
        for lines in self.light.chunks_exact(2 * self.size[0]).take(height) {
            let (upper, lower) = lines.split_at(self.size[0]);
            for (upper, lower) in
                upper.as_chunks::<2>().0.iter().zip(lower.as_chunks::<2>().0.iter())
            {
                let sum: u16 = upper.iter().chain(lower).copied().map(u16::from).sum();
                light.push(u8::try_from((sum + 2) / 4).unwrap_or(u8::MAX));
            }
        }
        Self { size: [width, height], light }
    }

    /// Downscales to two thirds: nine pixels become four.
    fn two_thirds(&self) -> Self {
        let [width, height] = self.size.map(|side| side / 3 * 2);
        let mut light = Vec::with_capacity(width * height);
        // Of each three pixels, the outer two count fully and the middle one is shared.
        let parts = |at: usize| {
            if at.is_multiple_of(2) {
                (at / 2 * 3, at / 2 * 3 + 1)
            } else {
                (at / 2 * 3 + 2, at / 2 * 3 + 1)
            }
        };
        for y in 0..height {
            let (whole, shared) = parts(y);
            let (whole, shared) =
                (&self.light[whole * self.size[0]..], &self.light[shared * self.size[0]..]);
            for x in 0..width {
                let (here, between) = parts(x);
                let sum = |line: &[u8]| 2 * u32::from(line[here]) + u32::from(line[between]);
                light.push(u8::try_from((2 * sum(whole) + sum(shared) + 4) / 9).unwrap_or(u8::MAX));
            }
        }
        Self { size: [width, height], light }
    }

    /// Splits a large image into overlapping tiles.
    fn tiles(&self) -> impl Iterator<Item = Self> {
        let starts = |side: usize| {
            (0..side.saturating_sub(TILE_OVERLAP).max(1)).step_by(TILE_SIDE - TILE_OVERLAP)
        };
        let cut = move |left: usize, top: usize| {
            let (right, bottom) =
                ((left + TILE_SIDE).min(self.size[0]), (top + TILE_SIDE).min(self.size[1]));
            let lines = (top..bottom)
                .map(|y| &self.light[y * self.size[0] + left..y * self.size[0] + right]);
            Self { size: [right - left, bottom - top], light: lines.flatten().copied().collect() }
        };
        starts(self.size[1])
            .flat_map(move |top| starts(self.size[0]).map(move |left| cut(left, top)))
    }

    /// Returns the texts from the first threshold that finds any.
    fn scan(&self, ways: &[Threshold]) -> Option<Vec<String>> {
        // The decoder makes assumptions that hold for most codes, and can panic on others.
        let look =
            |way: &Threshold| panic::catch_unwind(AssertUnwindSafe(|| self.texts(*way))).ok();
        ways.iter().filter_map(look).find(|texts| !texts.is_empty())
    }

    fn texts(&self, way: Threshold) -> Vec<String> {
        let mut texts = Vec::new();
        let mut eyes = BinaryImage::new(self, way).finder_patterns();
        while let Some((face, text)) = finder::finder_triples(&eyes)
            .into_iter()
            .take(TRIPLES_MAX)
            .find_map(|face| Some((face, modules::read(self, &face, way.code)?)))
        {
            texts.push(text);
            eyes.retain(|eye| face.iter().all(|found| found.at != eye.at));
        }
        texts
    }

    fn at(&self, [x, y]: [f32; 2]) -> u32 {
        let [width, height] = self.size;
        let (x, y) = ((x.max(0.0) as usize).min(width - 1), (y.max(0.0) as usize).min(height - 1));
        self.light[y * width + x].into()
    }
}
