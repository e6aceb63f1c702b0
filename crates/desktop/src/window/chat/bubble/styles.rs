//! The layout of a message's styles and links.

use std::sync::Arc;

use eframe::egui::epaint::text::{LayoutJob, TextFormat, TextWrapping};
use eframe::egui::{FontId, Galley, Stroke, Ui};
use tortalk_markup::{Style, Styled};
use tortalk_node::control::protocol::Span;

use crate::design::text::bidi::{self, RtlAlign};
use crate::design::theme::{self, Tokens, Typography};

const LARGE_EMOJI_SIZE: f32 = 40.0;
/// The room for the fill on each side of a mention of the user.
pub(super) const MENTION_PADDING: f32 = 3.0;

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
            job.append(
                &styled.text[run.range.clone()],
                0.0,
                format(t, run.style, run.link.is_some()),
            );
        }
    }
    bidi::layout(ui, job, RtlAlign::Fit)
}

/// Lays out a text from its parts.
pub(super) fn layout_spans(ui: &Ui, spans: &[Span], room: f32) -> Arc<Galley> {
    let t = theme::of(ui);
    let wrap = TextWrapping { max_width: room, ..TextWrapping::default() };
    let (mut job, mut follows_fill) = (LayoutJob { wrap, ..LayoutJob::default() }, false);
    for span in spans {
        let (mut style, is_mention) = (Style::default(), span.mention.is_some());
        (style.bold, style.italic) = (span.bold || is_mention, span.italic);
        (style.strike, style.code) = (span.strike, span.code);
        let mut format = format(t, style, is_mention || span.link.is_some() || span.invite);
        if span.mentions_me {
            format.color = t.on_accent;
        }
        let space = if span.mentions_me || follows_fill { MENTION_PADDING } else { 0.0 };
        job.append(&span.text, space, format);
        follows_fill = span.mentions_me;
    }
    bidi::layout(ui, job, RtlAlign::Fit)
}

fn format(t: &Tokens, style: Style, is_accented: bool) -> TextFormat {
    let ink = if is_accented { t.accent } else { t.text };
    let mut format = if style.bold { Typography::Strong } else { Typography::Body }.format(ink);
    format.italics = style.italic;
    if style.strike {
        format.strikethrough = Stroke::new(1.0, ink);
    }
    if style.code {
        (format.font_id, format.background) =
            (FontId::monospace(13.0), t.text.gamma_multiply(0.08));
    }
    format
}
