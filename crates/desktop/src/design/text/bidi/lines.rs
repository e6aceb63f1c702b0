//! Splits a paragraph into atoms, breaks it into lines and reorders each line.
use std::{ops::Range, sync::Arc};

use eframe::egui::{
    Galley,
    epaint::{
        emath::{GuiRounding as _, pos2},
        text::{FontsView, LayoutJob, PlacedRow},
    },
};
use unicode_bidi::{BidiClass, BidiInfo, bidi_class};
use unicode_segmentation::UnicodeSegmentation as _;

use super::{
    atom::{Atom, AtomKind},
    compose::{compose, shift},
    in_rtl_script, sub_job,
};

pub(super) struct Line {
    pub(super) row: PlacedRow,
    pub(super) width: f32,
    pub(super) rtl: bool,
}

fn kind_of(cluster: &str, rtl: bool) -> AtomKind {
    let Some(first) = cluster.chars().next() else { return AtomKind::Symbol };
    let letter = matches!(bidi_class(first), BidiClass::R | BidiClass::AL);
    if first.is_whitespace() {
        AtomKind::Space
    } else if letter == rtl && (rtl || !in_rtl_script(first)) {
        AtomKind::Word { rtl }
    } else {
        AtomKind::Symbol // brackets in Arabic, Persian digits, overridden letters
    }
}

pub(super) fn paragraph_lines(
    fonts: &mut FontsView<'_>,
    job: &LayoutJob,
    paragraph: Range<usize>,
    pixels_per_point: f32,
    lines: &mut Vec<Line>,
) {
    let text = &job.text[paragraph.clone()];
    let wrap = job.wrap.max_width;
    // U+2029 and similar end a paragraph in UAX #9 but not in egui, so the first paragraph sets the
    // direction.
    let bidi = BidiInfo::new(text, None);
    let rtl_paragraph = bidi.paragraphs.first().is_some_and(|first| first.level.is_rtl());
    let breaks: Vec<usize> = unicode_linebreak::linebreaks(text).map(|(at, _)| at).collect();
    let section_starts: Vec<usize> = job.sections.iter().map(|s| s.byte_range.start.0).collect();

    // Cut into atoms …
    let mut cuts: Vec<(Range<usize>, AtomKind)> = Vec::new();
    for (at, cluster) in text.grapheme_indices(true) {
        let level = bidi.levels[at];
        let kind = kind_of(cluster, level.is_rtl());
        let end = at + cluster.len();
        match cuts.last_mut() {
            Some((last, last_kind))
                if *last_kind == kind
                    && kind != AtomKind::Symbol
                    && bidi.levels[last.start] == level
                    && breaks.binary_search(&at).is_err()
                    && section_starts.binary_search(&(paragraph.start + at)).is_err() =>
            {
                last.end = end;
            }
            _ => cuts.push((at..end, kind)),
        }
    }
    // … and let epaint lay out each.
    let mut lay_out = |range: Range<usize>| {
        let mirrored =
            bidi.levels[range.start].is_rtl().then(|| mirror(&text[range.clone()])).flatten();
        let whole = paragraph.start + range.start..paragraph.start + range.end;
        let galley = fonts.layout_job(sub_job(job, whole, mirrored, f32::INFINITY));
        let width = galley.rows.first().map_or(0.0, |row| row.size.x);
        (galley, width)
    };
    let mut atoms: Vec<Atom> = Vec::with_capacity(cuts.len());
    for (range, kind) in cuts {
        let may_break_after = breaks.binary_search(&range.end).is_ok();
        add_atoms(text, wrap, &mut lay_out, range, kind, may_break_after, &mut atoms);
    }

    // Break lines.
    let (mut start, mut width, mut best) = (0, 0.0, 0);
    let mut rows: Vec<Range<usize>> = Vec::new();
    for (i, atom) in atoms.iter().enumerate() {
        if atom.kind != AtomKind::Space && i > start && width + atom.width > wrap {
            let end = if best > start { best } else { i };
            rows.push(start..end);
            width = atoms[end..i].iter().map(|atom| atom.width).sum();
            start = end;
        }
        width += atom.width;
        if atom.may_break_after {
            best = i + 1;
        }
    }
    rows.push(start..atoms.len());

    let last = rows.len() - 1;
    for (i, row) in rows.into_iter().enumerate() {
        let atoms = &atoms[row];
        let (Some(first_atom), Some(last_atom)) = (atoms.first(), atoms.last()) else { continue };
        let bytes = first_atom.range.start..last_atom.range.end;
        let Some(para) = bidi.paragraphs.iter().find(|p| p.range.contains(&bytes.start)) else {
            continue;
        };
        // Rule L1.
        let levels = bidi.reordered_levels(para, bytes.start..bytes.end.min(para.range.end));
        let atom_levels: Vec<_> = atoms.iter().map(|atom| levels[atom.range.start]).collect();
        let order = BidiInfo::reorder_visual(&atom_levels); // rule L2
        let mut x = vec![0.0; atoms.len()];
        let mut width = 0.0;
        for at in order {
            x[at] = f32::round_to_pixels(width, pixels_per_point);
            width += atoms[at].width;
        }
        // Trailing spaces of a wrapped line hang over its edge, which is on the left in
        // right-to-left text.
        let hanging: f32 = atoms
            .iter()
            .rev()
            .take_while(|a| i != last && a.kind == AtomKind::Space)
            .map(|a| a.width)
            .sum();
        let rtl: Vec<bool> = atom_levels.iter().map(|level| level.is_rtl()).collect();
        let mut row = compose(text, atoms, &x, &rtl);
        if rtl_paragraph {
            shift(&mut row, -f32::round_to_pixels(hanging, pixels_per_point));
        }
        let row = PlacedRow { pos: pos2(0.0, 0.0), row: Arc::new(row), ends_with_newline: false };
        lines.push(Line { row, width: width - hanging, rtl: rtl_paragraph });
    }
}

/// Adds an atom, split into several if it is too long or mixes fonts.
fn add_atoms(
    text: &str,
    wrap: f32,
    lay_out: &mut dyn FnMut(Range<usize>) -> (Arc<Galley>, f32),
    range: Range<usize>,
    kind: AtomKind,
    may_break_after: bool,
    atoms: &mut Vec<Atom>,
) {
    let (galley, width) = lay_out(range.clone());
    let too_long = width > wrap && matches!(kind, AtomKind::Word { .. });
    let mixed_fonts = kind == AtomKind::Word { rtl: true }
        && fonts_of(&galley).windows(2).any(|two| two[0] != two[1]);
    let mut pieces: Vec<Range<usize>> = Vec::new();
    if too_long || mixed_fonts {
        let clusters = text[range.clone()].grapheme_indices(true);
        let ends: Vec<usize> = clusters.map(|(at, c)| range.start + at + c.len()).collect();
        let mut start = range.start;
        if too_long {
            // Longer than a line, like a key or a long laugh: put as many letters on each line as
            // fit.
            let guess = (2.0 * wrap / width * ends.len() as f32) as usize + 8;
            let mut rest = &ends[..];
            while !rest.is_empty() {
                let near = &rest[..guess.min(rest.len())];
                let fit = near.partition_point(|end| lay_out(start..*end).1 <= wrap).max(1);
                pieces.push(start..rest[fit - 1]);
                start = rest[fit - 1];
                rest = &rest[fit..];
            }
        } else {
            // epaint places the parts of a word that use different fonts from left to right.
            let mut last_font = None;
            for end in ends {
                let font = fonts_of(&lay_out(start..end).0).first().copied();
                match pieces.last_mut() {
                    Some(last) if last_font == font => last.end = end,
                    _ => pieces.push(start..end),
                }
                (start, last_font) = (end, font);
            }
        }
    }
    if pieces.len() < 2 {
        atoms.push(Atom { range, kind, galley, width, may_break_after });
        return;
    }
    for piece in pieces {
        let may_break_after = too_long || may_break_after && piece.end == range.end;
        add_atoms(text, wrap, lay_out, piece, kind, may_break_after, atoms);
    }
}

/// Returns metrics that identify each glyph's font. epaint does not name the fonts, but their
/// heights differ.
fn fonts_of(galley: &Galley) -> Vec<[f32; 2]> {
    let glyphs = galley.rows.iter().flat_map(|row| &row.glyphs);
    glyphs
        .filter(|glyph| !glyph.uv_rect.is_nothing())
        .map(|glyph| [glyph.font_face_ascent, glyph.font_face_height])
        .collect()
}

/// Returns the mirrored form of a bracket in right-to-left text (rule L4).
fn mirror(text: &str) -> Option<&'static str> {
    const PAIRS: [(&str, &str); 10] = [
        ("(", ")"),
        ("[", "]"),
        ("{", "}"),
        ("<", ">"),
        ("«", "»"),
        ("‹", "›"),
        ("≤", "≥"),
        ("⟨", "⟩"),
        ("「", "」"),
        ("《", "》"),
    ];
    PAIRS.iter().find_map(|(a, b)| {
        if text == *a {
            Some(*b)
        } else if text == *b {
            Some(*a)
        } else {
            None
        }
    })
}
