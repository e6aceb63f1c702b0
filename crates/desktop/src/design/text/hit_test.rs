//! Hit testing: maps between characters and positions in a [`Galley`].
//!
//! egui's own functions are valid only for left-to-right text. These work in both directions,
//! because each glyph from [`super::bidi`] records the caret position before it.
use std::ops::Range;

use eframe::egui::{Galley, Rect, Vec2, epaint::text::Row};

use super::bidi;

/// Returns the caret index for a click at `at`, relative to the galley's corner.
pub fn caret_at(galley: &Galley, at: Vec2) -> usize {
    let mut start = 0;
    let last = galley.rows.len().saturating_sub(1);
    for (i, (row, rtl)) in rows(galley).enumerate() {
        if at.y < row.max_y() || i == last {
            return start + column_at(&row.row, at.x - row.pos.x, rtl);
        }
        start += row.char_count_including_newline().0;
    }
    0
}

/// Yields each row, with true if its paragraph is right-to-left.
pub(super) fn rows(
    galley: &Galley,
) -> impl Iterator<Item = (&eframe::egui::epaint::text::PlacedRow, bool)> {
    let mut paragraphs = galley.job.text.split('\n').map(bidi::is_rtl);
    let mut rtl = paragraphs.next().unwrap_or(false);
    galley.rows.iter().map(move |row| {
        let this = rtl;
        if row.ends_with_newline {
            rtl = paragraphs.next().unwrap_or(false);
        }
        (row, this)
    })
}

/// Returns the caret index within the row for a click at `x`.
pub(super) fn column_at(row: &Row, x: f32, rtl: bool) -> usize {
    let (mut left, mut right) = (f32::INFINITY, f32::NEG_INFINITY);
    let mut nearest = (f32::INFINITY, 0);
    for (i, glyph) in row.glyphs.iter().enumerate().filter(|(_, glyph)| glyph.advance_width != 0.0)
    {
        let (lead, trail) = (glyph.pos.x, glyph.max_x());
        (left, right) = (left.min(lead).min(trail), right.max(lead).max(trail));
        // Skip marks and the rest of an emoji, which have no width.
        let next = row.glyphs[i + 1..]
            .iter()
            .position(|glyph| glyph.advance_width != 0.0)
            .map_or(row.glyphs.len(), |n| i + 1 + n);
        for (edge, column) in [(lead, i), (trail, next)] {
            // Prefer the letter under the pointer to another one that shares the edge.
            let inside = (lead.min(trail)..=lead.max(trail)).contains(&x);
            let distance = (x - edge).abs() + if inside { 0.0 } else { 1e3 };
            if distance < nearest.0 {
                nearest = (distance, column);
            }
        }
    }
    match (x < left, x > right) {
        (true, _) => {
            if rtl {
                row.glyphs.len()
            } else {
                0
            }
        }
        (_, true) => {
            if rtl {
                0
            } else {
                row.glyphs.len()
            }
        }
        _ => nearest.1,
    }
}

/// Returns one rectangle for each visually contiguous run of the given characters.
pub fn rects(galley: &Galley, chars: Range<usize>) -> Vec<Rect> {
    let mut rects: Vec<Rect> = Vec::new();
    let mut start = 0;
    for placed in &galley.rows {
        let mut spans: Vec<(f32, f32)> = Vec::new();
        for (i, glyph) in placed.glyphs.iter().enumerate() {
            if chars.contains(&(start + i)) && glyph.advance_width != 0.0 {
                let (a, b) = (placed.pos.x + glyph.pos.x, placed.pos.x + glyph.max_x());
                spans.push((a.min(b), a.max(b)));
            }
        }
        spans.sort_by(|a, b| a.0.total_cmp(&b.0));
        let first = rects.len();
        for (left, right) in spans {
            match rects[first..].last_mut() {
                Some(last) if left <= last.max.x + 1.5 => last.max.x = last.max.x.max(right),
                _ => {
                    rects
                        .push(Rect::from_x_y_ranges(left..=right, placed.min_y()..=placed.max_y()));
                }
            }
        }
        start += placed.char_count_including_newline().0;
    }
    rects
}
