//! The layout of a message's styles and links.

use std::sync::Arc;

use eframe::egui::epaint::text::{LayoutJob, TextFormat, TextWrapping};
use eframe::egui::{FontId, Galley, Stroke, Ui};
use tortalk_markup::{Run, Styled};

use crate::design::text::bidi::{self, RtlAlign};
use crate::design::theme::{self, Tokens, Typography};

const LARGE_EMOJI_SIZE: f32 = 40.0;

pub(super) fn layout(ui: &Ui, styled: &Styled, is_large: bool, room: f32) -> Arc<Galley> {
    let t = theme::of(ui);
    let mut job = Typography::Body.job(&styled.text, t.text, room, usize::MAX);
    if is_large {
        for section in &mut job.sections {
            section.format.font_id.size = LARGE_EMOJI_SIZE;
            section.format.line_height = Some(LARGE_EMOJI_SIZE + 8.0);
        }
    } else if !styled.runs.is_empty() {
        let wrap = TextWrapping { max_width: room, ..TextWrapping::default() };
        job = LayoutJob { wrap, ..LayoutJob::default() };
        for run in &styled.runs {
            job.append(&styled.text[run.range.clone()], 0.0, format(t, run));
        }
    }
    bidi::layout(ui, job, RtlAlign::Fit)
}

fn format(t: &Tokens, run: &Run) -> TextFormat {
    let ink = if run.link.is_some() { t.accent } else { t.text };
    let mut format = if run.style.bold { Typography::Strong } else { Typography::Body }.format(ink);
    format.italics = run.style.italic;
    if run.style.strike {
        format.strikethrough = Stroke::new(1.0, ink);
    }
    if run.style.code {
        (format.font_id, format.background) =
            (FontId::monospace(13.0), t.text.gamma_multiply(0.08));
    }
    format
}
