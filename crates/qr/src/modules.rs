//! Samples and decodes the modules of a code whose finder patterns are known.

use qrcode::{Color, EcLevel, QrCode, Version};
use rqrr::{Grid, SimpleGrid};

use crate::finder::{FinderTriple, distance};
use crate::{Gray, Polarity};

/// Distance from a code's edge to the centre of its finder patterns, in modules.
const FINDER_CENTER: f32 = 3.5;
/// Fraction of the function modules that must match before the rest is decoded.
const MATCH_MIN: f32 = 0.75;

/// Decodes the code located by these finder patterns.
pub(super) fn read(picture: &Gray, face: &FinderTriple, code: Polarity) -> Option<String> {
    let [corner, right, below] = face;
    let arms = distance(corner.at, right.at) + distance(corner.at, below.at);
    let module = (corner.module * 2.0 + right.module + below.module) / 4.0;
    // Sides are 21, 25, 29 … 177 modules. Perspective makes this an estimate.
    let guess = ((arms / 2.0 / module + 2.0 * FINDER_CENTER - 17.0) / 4.0).round() as i16;
    let mut fits: Vec<(f32, Version, Homography)> = [0, 1, -1, 2, -2]
        .into_iter()
        .map(|more| guess + more)
        .filter(|version| (1..=40).contains(version))
        .filter_map(|version| {
            let version = Version::Normal(version);
            let (alike, plane) = FunctionPattern::new(version, code)?.fit(picture, face);
            (alike >= MATCH_MIN).then_some((alike, version, plane))
        })
        .collect();
    fits.sort_by(|(one, ..), (other, ..)| other.total_cmp(one));
    fits.iter().find_map(|(_, version, plane)| {
        let side = usize::try_from(version.width()).ok()?;
        let ink = ink(picture, plane, side, code);
        let grid = SimpleGrid::from_func(side, |x, y| ink[y * side + x]);
        Some(Grid::new(grid).decode().ok()?.1)
    })
}

/// Thresholds each module against its neighbours, so that shadows do not matter.
fn ink(picture: &Gray, plane: &Homography, side: usize, code: Polarity) -> Vec<bool> {
    let modules = || (0..side * side).map(|module| (module % side, module / side));
    let light: Vec<u32> = modules().map(|(x, y)| plane.module(picture, x, y)).collect();
    let is_ink = |(x, y): (usize, usize)| {
        let near = |at: usize| at.saturating_sub(4)..(at + 5).min(side);
        let count = near(x).len() * near(y).len();
        let sum: u32 = near(y).flat_map(|y| &light[y * side..][near(x)]).sum();
        (light[y * side + x] * (count as u32) < sum) == (code == Polarity::Dark)
    };
    modules().map(is_ink).collect()
}

/// The function modules, which are the same in every code of one size.
struct FunctionPattern {
    side: usize,
    /// Column, row, and true if the module is dark in the image.
    modules: Vec<(usize, usize, bool)>,
}

impl FunctionPattern {
    fn new(version: Version, code: Polarity) -> Option<Self> {
        let same = QrCode::with_version([], version, EcLevel::L).ok()?;
        let side = same.width();
        let modules = (0..side * side).map(|module| (module % side, module / side));
        let dark = |at| (same[at] == Color::Dark) == (code == Polarity::Dark);
        let modules = modules.filter(|&(x, y)| same.is_functional(x, y));
        Some(Self { side, modules: modules.map(|(x, y)| (x, y, dark((x, y)))).collect() })
    }

    /// Adjusts the corners to best match the pattern. Returns the matching fraction and the
    /// transform.
    fn fit(&self, picture: &Gray, face: &FinderTriple) -> (f32, Homography) {
        let [corner, right, below] = face.map(|eye| eye.at);
        let far = [0, 1].map(|i| right[i] + below[i] - corner[i]);
        let plane = |corners| Homography::new(corners, self.side);
        let clear = |corners: [[f32; 2]; 4], from: usize| {
            let plane = plane(corners);
            let light = |&&(x, y, dark): &&(usize, usize, bool)| {
                let light = i64::from(plane.module(picture, x, y));
                if dark { -light } else { light }
            };
            let near = self.modules.iter().filter(|&&(x, y, _)| x.min(y) >= from);
            near.map(|module| light(&module)).sum::<i64>()
        };
        let module = distance(corner, right) / (self.side as f32 - 2.0 * FINDER_CENTER);
        // Perspective can move the fourth corner by several modules. The alignment pattern next to
        // it gives its position.
        let mut corners = [corner, right, far, below];
        let reach = if self.side > 21 { self.side as i32 / 8 } else { 0 };
        let places = (-reach..=reach).flat_map(|y| (-reach..=reach).map(move |x| [x, y]));
        let moved = |[x, y]: [i32; 2]| {
            [corner, right, [far[0] + x as f32 * module, far[1] + y as f32 * module], below]
        };
        if let Some(best) = places.map(moved).max_by_key(|&corners| clear(corners, self.side - 9)) {
            corners = best;
        }
        let mut best = clear(corners, 0);
        for step in [0.5, 0.5, 0.25, 0.25, 0.12] {
            for corner in [2, 0, 1, 3] {
                for (axis, way) in [(0, 1.0), (0, -1.0), (1, 1.0), (1, -1.0)] {
                    let mut moved = corners;
                    moved[corner][axis] += way * step * module;
                    let now = clear(moved, 0);
                    if now > best {
                        (best, corners) = (now, moved);
                    }
                }
            }
        }
        let plane = plane(corners);
        let ink = ink(picture, &plane, self.side, Polarity::Dark);
        let alike = self.modules.iter().filter(|&&(x, y, dark)| ink[y * self.side + x] == dark);
        (alike.count() as f32 / self.modules.len() as f32, plane)
    }
}

/// The perspective transform from module coordinates to image coordinates.
struct Homography {
    x: [f32; 3],
    y: [f32; 3],
    far: [f32; 2],
    /// One module as a fraction of the distance between finder patterns.
    unit: f32,
}

impl Homography {
    /// Builds the transform from the centres of the finder patterns and the position of a
    /// hypothetical fourth, in order around the code from the upper left.
    fn new([a, b, c, d]: [[f32; 2]; 4], side: usize) -> Self {
        let line = |from: [f32; 2], to: [f32; 2]| [to[0] - from[0], to[1] - from[1]];
        let cross = |one: [f32; 2], other: [f32; 2]| one[0] * other[1] - one[1] * other[0];
        // The opposite corner's offset from its position without perspective.
        let skew = [a[0] - b[0] + c[0] - d[0], a[1] - b[1] + c[1] - d[1]];
        let (right, down) = (line(c, b), line(c, d));
        let all = cross(right, down);
        let far = [cross(skew, down) / all, cross(right, skew) / all];
        let row = |i: usize| [b[i] - a[i] + far[0] * b[i], d[i] - a[i] + far[1] * d[i], a[i]];
        Self { x: row(0), y: row(1), far, unit: 1.0 / (side as f32 - 2.0 * FINDER_CENTER) }
    }

    fn at(&self, x: f32, y: f32) -> [f32; 2] {
        let (u, v) = ((x - FINDER_CENTER) * self.unit, (y - FINDER_CENTER) * self.unit);
        let scale = self.far[0] * u + self.far[1] * v + 1.0;
        [self.x, self.y].map(|row| (row[0] * u + row[1] * v + row[2]) / scale)
    }

    /// Returns a module's brightness, as the sum of several samples.
    fn module(&self, picture: &Gray, x: usize, y: usize) -> u32 {
        let dots = [(0.5, 0.5), (0.35, 0.35), (0.65, 0.35), (0.35, 0.65), (0.65, 0.65)];
        dots.iter().map(|(dx, dy)| picture.at(self.at(x as f32 + dx, y as f32 + dy))).sum()
    }
}
