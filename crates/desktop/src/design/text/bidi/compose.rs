//! Joins the atoms of a line into one row with one glyph per `char`.
use std::ops::Range;

use eframe::egui::{
    Vec2,
    epaint::{
        Mesh,
        emath::{GuiRounding as _, pos2, vec2},
        text::{Glyph, Row, RowVisuals},
    },
};
use unicode_bidi::{BidiClass, bidi_class};

use super::atom::Atom;

pub(super) fn shift(row: &mut Row, by: f32) {
    row.glyphs.iter_mut().for_each(|glyph| glyph.pos.x += by);
    row.size.x += by;
    row.visuals.mesh.translate(vec2(by, 0.0));
    row.visuals.mesh_bounds = row.visuals.mesh_bounds.translate(vec2(by, 0.0));
}

/// Joins atoms into one row, with vertices in logical order as egui's selection and colour emoji
/// require.
pub(super) fn compose(text: &str, atoms: &[Atom], x: &[f32], rtl: &[bool]) -> Row {
    let rows: Vec<&Row> =
        atoms.iter().filter_map(|atom| atom.galley.rows.first()).map(|row| &*row.row).collect();
    let height = rows.iter().map(|row| row.size.y).fold(0.0, f32::max);
    let mut mesh = Mesh::default();
    let mut glyphs = Vec::with_capacity(text.len());

    let pixels_per_point = atoms.first().map_or(1.0, |atom| atom.galley.pixels_per_point);
    let offset =
        |i: usize| vec2(x[i], ((height - rows[i].size.y) * 0.5).round_to_pixels(pixels_per_point));
    for (i, row) in rows.iter().enumerate() {
        copy_part(&row.visuals.mesh, 0..row.visuals.glyph_vertex_range.start, offset(i), &mut mesh);
    }
    let (glyph_index_start, first_glyph_vertex) = (mesh.indices.len(), mesh.vertices.len());
    for (i, row) in rows.iter().enumerate() {
        place_glyphs(
            &text[atoms[i].range.clone()],
            row,
            rtl[i],
            offset(i),
            atoms[i].width,
            &mut mesh,
            &mut glyphs,
        );
    }
    let glyph_vertex_range = first_glyph_vertex..mesh.vertices.len();
    for (i, row) in rows.iter().enumerate() {
        let all = row.visuals.mesh.vertices.len();
        copy_part(&row.visuals.mesh, row.visuals.glyph_vertex_range.end..all, offset(i), &mut mesh);
    }

    let mut row = rows[0].clone();
    row.size = vec2(glyphs.last().map_or(0.0, Glyph::max_x), height);
    row.glyphs = glyphs;
    row.visuals =
        RowVisuals { mesh_bounds: mesh.calc_bounds(), mesh, glyph_index_start, glyph_vertex_range };
    row
}

/// Copies the triangles of a vertex range. Backgrounds precede the glyphs in a mesh, and underlines
/// follow them.
fn copy_part(from: &Mesh, part: Range<usize>, offset: Vec2, to: &mut Mesh) {
    let base = to.vertices.len();
    to.indices.extend(
        from.indices
            .iter()
            .filter(|i| part.contains(&(**i as usize)))
            .map(|i| (*i as usize - part.start + base) as u32),
    );
    to.vertices.extend(from.vertices[part].iter().map(|vertex| {
        let mut vertex = *vertex;
        vertex.pos += offset;
        vertex
    }));
}

/// Turns the glyphs of an atom into one per `char`, in logical order.
fn place_glyphs(
    text: &str,
    row: &Row,
    rtl: bool,
    offset: Vec2,
    width: f32,
    mesh: &mut Mesh,
    out: &mut Vec<Glyph>,
) {
    let chars: Vec<char> = text.chars().collect();
    // Pen positions. Glyphs without width or image only pad epaint's glyph count.
    let mut pen = 0.0;
    let mut drawn: Vec<(&Glyph, f32)> = Vec::new();
    for glyph in &row.glyphs {
        if glyph.advance_width != 0.0 || !glyph.uv_rect.is_nothing() {
            drawn.push((glyph, pen));
        }
        pen += glyph.advance_width;
    }
    if rtl {
        drawn.reverse();
    }
    // The first char of each drawn cluster. Marks stay with the letter before them.
    let mut starts: Vec<(usize, f32, f32)> = Vec::new();
    let mut owners = Vec::with_capacity(drawn.len());
    for (glyph, at) in &drawn {
        let next = starts.last().map_or(0, |(start, ..)| start + 1);
        if (glyph.advance_width > 0.0 || starts.is_empty()) && next < chars.len() {
            let start = if starts.is_empty() {
                0
            } else {
                (next..chars.len()).find(|i| chars[*i] == glyph.chr).unwrap_or(next)
            };
            starts.push((start, *at, at + glyph.advance_width));
        }
        owners.push(starts.len().saturating_sub(1));
    }
    let template = row.glyphs.first().copied();
    let Some(template) = template else { return };
    let scale = if pen > 0.0 { width / pen } else { 1.0 };
    let mut next_drawn = 0;
    let clusters = if starts.is_empty() { vec![(0, 0.0, 0.0)] } else { starts };
    for (n, &(start, left, right)) in clusters.iter().enumerate() {
        let end = clusters.get(n + 1).map_or(chars.len(), |next| next.0);
        let wide = |c: char| {
            !matches!(bidi_class(c), BidiClass::NSM | BidiClass::BN)
                && !matches!(c, '\u{1F3FB}'..='\u{1F3FF}')
        };
        let is_picture = drawn.get(next_drawn).is_some_and(|(glyph, _)| glyph.is_color);
        // The letters of a ligature share its width; an emoji has a single caret position.
        let parts = if is_picture {
            1
        } else {
            chars[start..end].iter().filter(|c| wide(**c)).count().max(1)
        };
        let step = (right - left) / parts as f32;
        let mut done = 0;
        for (k, chr) in chars[start..end].iter().enumerate() {
            let first_vertex = mesh.vertices.len() as u32;
            // epaint uses this to decide which vertices keep their colours.
            let mut picture = None;
            if k == 0 {
                while owners.get(next_drawn) == Some(&n) {
                    let glyph = drawn[next_drawn].0;
                    picture = picture.or_else(|| glyph.is_color.then_some(glyph.uv_rect));
                    if !glyph.uv_rect.is_nothing() {
                        let first = glyph.first_vertex as usize;
                        let quad = copy_quad(&row.visuals.mesh, first, offset, mesh);
                        debug_assert!(quad, "a drawn glyph has four vertices");
                    }
                    next_drawn += 1;
                }
            }
            let advance = if done < parts && (k == 0 || wide(*chr)) { step } else { 0.0 };
            let from = step * done as f32;
            done += usize::from(advance != 0.0);
            let (x, advance) = if rtl { (right - from, -advance) } else { (left + from, advance) };
            let mut glyph = template;
            glyph.chr = *chr;
            glyph.pos = pos2(x * scale, template.pos.y) + offset;
            glyph.advance_width = advance * scale;
            glyph.is_color = picture.is_some();
            glyph.uv_rect = picture.unwrap_or_default();
            glyph.first_vertex = first_vertex;
            out.push(glyph);
        }
    }
}

fn copy_quad(from: &Mesh, first: usize, offset: Vec2, to: &mut Mesh) -> bool {
    let Some(quad) = from.vertices.get(first..first + 4) else { return false };
    let base = to.vertices.len() as u32;
    to.add_triangle(base, base + 1, base + 2);
    to.add_triangle(base + 2, base + 1, base + 3);
    to.vertices.extend(quad.iter().map(|vertex| {
        let mut vertex = *vertex;
        vertex.pos += offset;
        vertex
    }));
    true
}
