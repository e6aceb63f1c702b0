//! Localised presentation of the findings of `doctor`.

use eframe::egui::{Color32, Sense, Ui, vec2};

use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Tokens, Typography};
use crate::design::widgets::{self, wrapped_label};
use crate::i18n::{Translator, sentence};
use crate::state::{Finding, Verdict};
use crate::window::finding_text::translated;

/// Renders one finding with its verdict.
pub(super) fn row(ui: &mut Ui, words: &Translator, finding: &Finding) {
    let t = theme::of(ui);
    let (glyph, ink) = verdict_icon(t, finding.verdict);
    let width = ui.available_width();
    let (is, more) = translated(words, finding)
        .unwrap_or_else(|| (sentence(&finding.check), sentence(&finding.line)));
    let high =
        |ty, text: &str| widgets::galley(ui, ty, t.text, text, width - 68.0, usize::MAX).size().y;
    let first = high(Typography::Body, &is);
    let second = if more.is_empty() { 0.0 } else { high(Typography::Small, &more) };
    let size = vec2(width, first + second + 24.0);
    let (place, _) = ui.allocate_exact_size(size, Sense::hover());
    let side = LayoutDirection::of(ui);
    icon(ui, side.at(place, 28.0, 22.0), 18.0, glyph, ink);
    let text = side.between(place, 52.0, width - 16.0).shrink2(vec2(0.0, 12.0));
    wrapped_label(ui, text, Typography::Body, t.text, &is);
    if !more.is_empty() {
        wrapped_label(ui, text.with_min_y(text.top() + first), Typography::Small, t.soft, &more);
    }
}

const fn verdict_icon(t: &Tokens, verdict: Verdict) -> (Icon, Color32) {
    match verdict {
        Verdict::Wrong => (Icon::X, t.warn),
        Verdict::Note => (Icon::Info, t.soft),
        Verdict::Good => (Icon::Check, t.good),
    }
}
