//! Cropping a picture and covering parts of it. The covered pixels are overwritten, so nothing of
//! them is left to be sent.

use eframe::egui::{Color32, Pos2, Rect, Vec2, pos2};

use crate::picture::Pixels;

/// One step, in the pixels of the picture that the earlier steps have left.
#[derive(Debug, Clone)]
pub(crate) enum PictureEdit {
    Cover { points: Vec<Pos2>, radius: f32 },
    Crop(Rect),
}

impl PictureEdit {
    pub(crate) fn apply(&self, pixels: &mut Pixels) {
        match self {
            Self::Cover { points, radius } => {
                let previous = points.first().into_iter().chain(points);
                previous.zip(points).for_each(|(from, to)| cover(pixels, (*from, *to), *radius));
            }
            Self::Crop(rect) => {
                let (min, max) = bounds(pixels, *rect);
                if min[0] < max[0] && min[1] < max[1] {
                    let kept = pixels.region_by_pixels(min, [max[0] - min[0], max[1] - min[1]]);
                    *pixels = Pixels::new(kept.resolution(), kept.pixels().to_vec());
                }
            }
        }
    }
}

/// Returns the corners of the part of `rect` that lies in the picture.
fn bounds(pixels: &Pixels, rect: Rect) -> ([usize; 2], [usize; 2]) {
    let clamp =
        |at: Pos2| [(at.x as usize).min(pixels.width()), (at.y as usize).min(pixels.height())];
    (clamp(rect.min.floor()), clamp(rect.max.ceil()))
}

fn cover(pixels: &mut Pixels, (from, to): (Pos2, Pos2), radius: f32) {
    let (min, max) = bounds(pixels, Rect::from_two_pos(from, to).expand(radius));
    let along: Vec2 = to - from;
    for y in min[1]..max[1] {
        for x in min[0]..max[0] {
            let offset = pos2(x as f32 + 0.5, y as f32 + 0.5) - from;
            let share = (offset.dot(along) / along.length_sq().max(f32::EPSILON)).clamp(0.0, 1.0);
            if (offset - share * along).length_sq() <= radius * radius {
                pixels[(x, y)] = Color32::BLACK;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fast_stroke_has_no_gaps_and_a_crop_stays_inside() {
        let mut pixels = Pixels::filled([40, 20], Color32::TRANSPARENT);
        let points = vec![pos2(-9.0, 10.0), pos2(30.0, 10.0)];
        PictureEdit::Cover { points, radius: 3.0 }.apply(&mut pixels);
        assert!((0..32).all(|x| pixels[(x, 8)] == Color32::BLACK));
        assert_eq!([pixels[(5, 5)], pixels[(36, 10)]], [Color32::TRANSPARENT; 2]);
        PictureEdit::Crop(Rect::from_two_pos(pos2(99.0, 8.0), pos2(25.0, 12.0))).apply(&mut pixels);
        assert_eq!((pixels.resolution(), pixels[(0, 0)]), ([15, 4], Color32::BLACK));
        PictureEdit::Crop(Rect::from_two_pos(pos2(50.0, 0.0), pos2(60.0, 9.0))).apply(&mut pixels);
        assert_eq!(pixels.resolution(), [15, 4]);
    }
}
