//! Bidirectional text layout (UAX #9), producing a [`Galley`] that egui's widgets accept.
//!
//! epaint 0.37 shapes a right-to-left word correctly, but it places words from left to right and
//! gives such a word more glyphs than characters, which breaks every cursor position after it. So
//! text with right-to-left letters is split into *atoms* (a word, a run of spaces, one symbol).
//! epaint lays out each atom separately, and this module breaks lines, orders the atoms and joins
//! them into a galley with one glyph per `char`, in logical order:
//!
//! * `glyph.pos.x` is the caret position before the character. For a right-to-left letter that is
//!   its right edge, and `advance_width` is negative.
//! * `row.size.x` is the caret position after the last character of the row.
//!
//! Text without right-to-left letters uses epaint's layout unchanged.
mod atom;
mod compose;
mod lines;

use std::{
    collections::HashMap,
    hash::{BuildHasher as _, RandomState},
    ops::Range,
    sync::Arc,
};

use eframe::egui::{
    self, Galley, Rect, Ui,
    epaint::{
        emath::{GuiRounding as _, pos2, vec2},
        text::{ByteIndex, FontsView, LayoutJob, LayoutSection},
    },
};
use unicode_bidi::{Direction, get_base_direction};
use unicode_segmentation::UnicodeSegmentation as _;

use self::{
    compose::shift,
    lines::{Line, paragraph_lines},
};
use super::emoji;
use crate::design::direction::LayoutDirection;

/// The edge that right-to-left paragraphs align to.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum RtlAlign {
    /// The right edge of the longest line: for bubbles and labels.
    Fit,
    /// The right edge of the wrap width: for input fields.
    Fill,
}

/// Galleys from recent passes. egui drops its own galleys when it rebuilds the glyph texture;
/// `witness`, a galley requested from egui on every pass, detects this.
#[derive(Clone, Default)]
struct GalleyCache {
    galleys: HashMap<u64, (u64, Arc<Galley>)>,
    hasher: RandomState, // a sender cannot craft colliding messages
    witness: Option<Arc<Galley>>,
    pass: u64,
}

/// Lays out text. Cheap if the same text was laid out in the last pass.
pub fn layout(ui: &Ui, job: LayoutJob, width: RtlAlign) -> Arc<Galley> {
    let ctx = ui.ctx();
    let pass = ctx.cumulative_pass_nr();
    // One cache per window, as in egui.
    let id = egui::Id::unique(("tortalk text cache", ctx.viewport_id()));
    let cache = ctx.data_mut(|data| {
        Arc::clone(data.get_temp_mut_or_default::<Arc<egui::mutex::Mutex<GalleyCache>>>(id))
    });
    let mut cache = cache.lock();
    let key = cache.hasher.hash_one((&job, width, ui.pixels_per_point().to_bits()));
    ui.fonts_mut(|fonts| {
        if cache.pass != pass || cache.witness.is_none() {
            cache.pass = pass;
            let witness = fonts.layout_no_wrap(
                String::from("\u{200B}"),
                egui::FontId::default(),
                egui::Color32::WHITE,
            );
            if !cache.witness.as_ref().is_some_and(|old| Arc::ptr_eq(old, &witness)) {
                cache.galleys.clear();
                cache.witness = Some(witness);
            }
            cache.galleys.retain(|_, (used, _)| *used + 2 >= pass);
        }
        if let Some((used, galley)) = cache.galleys.get_mut(&key) {
            *used = pass;
            return Arc::clone(galley);
        }
        let galley = layout_uncached(fonts, job, width, ui.pixels_per_point());
        cache.galleys.insert(key, (pass, Arc::clone(&galley)));
        galley
    })
}

/// Returns the galley with each line centred on the longest one.
pub fn centred(galley: &Arc<Galley>) -> Arc<Galley> {
    let mut galley = Arc::clone(galley);
    if galley.rows.len() > 1 {
        let width = galley.size().x;
        for row in &mut Arc::make_mut(&mut galley).rows {
            let taken = row.row.visuals.mesh_bounds;
            if taken.is_finite() {
                let middle = row.pos.x + taken.center().x;
                row.pos.x += (width / 2.0 - middle).round();
            }
        }
    }
    galley
}

/// True if the paragraph is right-to-left, as determined by its first letter (rules P2 and P3).
pub fn is_rtl(paragraph: &str) -> bool {
    get_base_direction(paragraph) == Direction::Rtl
}

/// Returns the direction of the first letter in `text`, or that of the interface if there is none.
pub fn text_direction(text: &str, interface: LayoutDirection) -> LayoutDirection {
    match get_base_direction(text) {
        Direction::Ltr => LayoutDirection::Ltr,
        Direction::Rtl => LayoutDirection::Rtl,
        Direction::Mixed => interface,
    }
}

fn has_rtl(text: &str) -> bool {
    text.chars().any(in_rtl_script)
}

/// True for letters, digits and symbols of right-to-left scripts, and for marks that force that
/// direction.
fn in_rtl_script(c: char) -> bool {
    matches!(c, '\u{590}'..='\u{8FF}' | '\u{200F}' | '\u{202B}' | '\u{202E}' | '\u{2067}'
        | '\u{FB1D}'..='\u{FDFF}' | '\u{FE70}'..='\u{FEFE}'
        | '\u{10800}'..='\u{10FFF}' | '\u{1E800}'..='\u{1EFFF}')
}

fn layout_uncached(
    fonts: &mut FontsView<'_>,
    job: LayoutJob,
    width: RtlAlign,
    pixels_per_point: f32,
) -> Arc<Galley> {
    let job = emoji::split_sections(fonts, job);
    if !has_rtl(&job.text) {
        return fonts.layout_job(job);
    }
    let galley = layout_bidi(fonts, &job, width, pixels_per_point);
    if galley.rows.len() <= job.wrap.max_rows {
        return Arc::new(galley);
    }
    // Too many lines, as in a chat preview: find the longest prefix that fits together with "…".
    let ends: Vec<usize> = job.text.grapheme_indices(true).map(|(at, _)| at).skip(1).collect();
    let fits = ends.partition_point(|end| {
        layout_bidi(fonts, &shortened(&job, *end), width, pixels_per_point).rows.len()
            <= job.wrap.max_rows
    });
    let end = fits.checked_sub(1).map_or(0, |last| ends[last]);
    let mut galley = layout_bidi(fonts, &shortened(&job, end), width, pixels_per_point);
    galley.elided = true;
    galley.job = Arc::new(job);
    Arc::new(galley)
}

fn shortened(job: &LayoutJob, end: usize) -> LayoutJob {
    let mut out = job.clone();
    out.text.truncate(end);
    out.text.extend(job.wrap.overflow_character);
    out.sections.retain(|section| section.byte_range.start.0 <= end.saturating_sub(1));
    if let Some(last) = out.sections.last_mut() {
        last.byte_range.end = ByteIndex(out.text.len());
    }
    out
}

fn layout_bidi(
    fonts: &mut FontsView<'_>,
    job: &LayoutJob,
    width: RtlAlign,
    pixels_per_point: f32,
) -> Galley {
    let wrap = job.wrap.max_width;
    let mut lines: Vec<Line> = Vec::new();
    let mut start = 0;
    let newline = |c: char| c == '\n' && job.break_on_newline;
    for paragraph in job.text.split(newline) {
        let range = start..start + paragraph.len();
        start = range.end + 1;
        if let Some(last) = lines.last_mut() {
            last.row.ends_with_newline = true;
        }
        if has_rtl(paragraph) {
            paragraph_lines(fonts, job, range, pixels_per_point, &mut lines);
        } else {
            // An empty line inherits the direction of the line above, because the caret may be in
            // it.
            let rtl = paragraph.is_empty() && lines.last().is_some_and(|above| above.rtl);
            let galley = fonts.layout_job(sub_job(job, range, None, wrap));
            lines.extend(galley.rows.iter().map(|row| Line {
                row: row.clone(),
                width: row.size.x,
                rtl,
            }));
        }
    }

    // Position the lines. Fields that only epaint can construct come from an empty galley.
    let mut galley = (*fonts.layout_job(sub_job(job, 0..0, None, wrap))).clone();
    let widest = lines.iter().map(|line| line.width).fold(0.0, f32::max);
    let right = if width == RtlAlign::Fill && wrap.is_finite() { wrap } else { widest };
    let size_x = if lines.iter().any(|line| line.rtl) { right } else { widest };
    (galley.num_vertices, galley.num_indices, galley.mesh_bounds) = (0, 0, Rect::NOTHING);
    let mut y = 0.0;
    galley.rows = lines
        .into_iter()
        .map(|Line { mut row, width, rtl }| {
            // Shift the glyphs, not the row: egui's IME underline ignores a row's x offset.
            if rtl {
                shift(
                    Arc::make_mut(&mut row.row),
                    (right - width).round_to_pixels(pixels_per_point),
                );
            }
            row.pos = pos2(0.0, y);
            y = (y + row.size.y).round_to_pixels(pixels_per_point);
            galley.num_vertices += row.visuals.mesh.vertices.len();
            galley.num_indices += row.visuals.mesh.indices.len();
            galley.mesh_bounds |= row.visuals.mesh_bounds.translate(row.pos.to_vec2());
            row
        })
        .collect();
    galley.rect = Rect::from_min_size(pos2(0.0, 0.0), vec2(size_x, y)).round_ui();
    galley.job = Arc::new(job.clone());
    galley
}

/// Extracts a range of a job as a new job. If given, `text` replaces the text of the range.
fn sub_job(job: &LayoutJob, range: Range<usize>, text: Option<&str>, wrap: f32) -> LayoutJob {
    let mut out = LayoutJob {
        round_output_to_gui: false,
        break_on_newline: job.break_on_newline,
        ..Default::default()
    };
    out.wrap.max_width = wrap;
    for section in &job.sections {
        let (from, to) =
            (section.byte_range.start.0.max(range.start), section.byte_range.end.0.min(range.end));
        if from < to || (range.is_empty() && from == to && out.sections.is_empty()) {
            let piece = text.unwrap_or_else(|| &job.text[from..to]);
            let start = out.text.len();
            out.text.push_str(piece);
            out.sections.push(LayoutSection::new(
                ByteIndex(start)..ByteIndex(out.text.len()),
                section.format.clone(),
            ));
        }
    }
    out
}
