//! Colour emoji: clusters with emoji presentation are routed to a separate font family.
//!
//! epaint picks a font by the first character of a cluster, so a keycap (`1` + U+FE0F + U+20E3)
//! would use the text font, and a simple face egui's outline font. A family that starts with the
//! colour font avoids both. epaint renders COLR, CBDT and sbix itself (its `color_fonts` feature,
//! enabled by `system_fonts`).
use std::sync::Arc;

use eframe::egui::{
    self, Align, FontData, FontDefinitions, FontFamily,
    epaint::text::{FontsView, LayoutJob, TextFormat, has_emoji_presentation},
};
use unicode_segmentation::UnicodeSegmentation as _;

/// Name of the colour font, and of the family that starts with it.
pub const FAMILY: &str = "emoji";

/// Adds the colour font. Call once at the start, before any text is laid out.
pub fn install(fonts: &mut FontDefinitions, font: &'static [u8]) {
    fonts.font_data.insert(FAMILY.into(), Arc::new(FontData::from_static(font)));
    let mut chain = vec![FAMILY.to_owned()];
    chain.extend(fonts.families.get(&FontFamily::Proportional).into_iter().flatten().cloned());
    fonts.families.insert(FontFamily::Name(FAMILY.into()), chain);
}

/// Fast check for possible emoji: all of them are outside Latin and the neighbouring blocks, or
/// carry U+FE0F.
fn may_have_emoji(text: &str) -> bool {
    text.chars()
        .any(|c| matches!(c, '\u{203C}'..='\u{3299}' | '\u{FE0F}' | '\u{1F000}'..='\u{1FAFF}'))
}

/// Splits a job's sections so that emoji use the colour font, without changing the line height.
pub fn split_sections(fonts: &mut FontsView<'_>, job: LayoutJob) -> LayoutJob {
    if !may_have_emoji(&job.text) {
        return job;
    }
    let mut out = LayoutJob {
        text: String::with_capacity(job.text.len()),
        sections: Vec::new(),
        ..job.clone()
    };
    for section in &job.sections {
        let text = &job.text[section.byte_range.start.0..section.byte_range.end.0];
        let mut space = section.leading_space;
        for cluster in text.graphemes(true) {
            let format = if has_emoji_presentation(cluster) {
                emoji_format(fonts, &section.format)
            } else {
                section.format.clone()
            };
            out.append(cluster, std::mem::take(&mut space), format);
        }
    }
    out
}

fn emoji_format(fonts: &mut FontsView<'_>, text: &TextFormat) -> TextFormat {
    let line_height = text.line_height.or_else(|| Some(fonts.row_height(&text.font_id)));
    let font_id = egui::FontId::new(text.font_id.size, FontFamily::Name(FAMILY.into()));
    TextFormat { font_id, line_height, italics: false, valign: Align::Center, ..text.clone() }
}
