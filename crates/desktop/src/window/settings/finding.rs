//! Localised presentation of the findings of `doctor`.

use eframe::egui::{Color32, Sense, Ui, vec2};

use crate::look::Side;
use crate::look::icons::{Icon, icon};
use crate::look::theme::{self, Tokens, Type};
use crate::look::widgets::{self, flow};
use crate::state::{Finding, Verdict};
use crate::window::finding_text::translated;
use crate::words::{Words, sentence};

/// Renders one finding with its verdict.
pub(super) fn row(ui: &mut Ui, words: &Words, finding: &Finding) {
    let t = theme::of(ui);
    let (glyph, ink) = sign(t, finding.verdict);
    let width = ui.available_width();
    let (is, more) = translated(words, finding)
        .unwrap_or_else(|| (sentence(&finding.check), sentence(&finding.line)));
    let high =
        |ty, text: &str| widgets::galley(ui, ty, t.text, text, width - 68.0, usize::MAX).size().y;
    let first = high(Type::Body, &is);
    let second = if more.is_empty() { 0.0 } else { high(Type::Small, &more) };
    let size = vec2(width, first + second + 24.0);
    let (place, _) = ui.allocate_exact_size(size, Sense::hover());
    let side = Side::of(ui);
    icon(ui, side.at(place, 28.0, 22.0), 18.0, glyph, ink);
    let text = side.between(place, 52.0, width - 16.0).shrink2(vec2(0.0, 12.0));
    flow(ui, text, Type::Body, t.text, &is);
    if !more.is_empty() {
        flow(ui, text.with_min_y(text.top() + first), Type::Small, t.soft, &more);
    }
}

const fn sign(t: &Tokens, verdict: Verdict) -> (Icon, Color32) {
    match verdict {
        Verdict::Wrong => (Icon::X, t.warn),
        Verdict::Note => (Icon::Info, t.soft),
        Verdict::Good => (Icon::Check, t.good),
    }
}
