//! A quoted message, as shown in a reply and above the composer.

use std::borrow::Cow;
use std::sync::Arc;

use eframe::egui::{Color32, CornerRadius, Galley, Rect, Ui, Vec2, pos2, vec2};
use tortalk_node::control::protocol::{Quote, TimelineItem};

use super::ChatContext;
use crate::design::LayoutDirection;
use crate::design::theme::{self, R_CONTROL, Typography};
use crate::design::widgets::{galley, paint};
use crate::window::file_text;

/// The space before the text, which holds the accent bar, and the space after it.
const START: f32 = 12.0;
const END: f32 = 8.0;
const PADDING: f32 = 6.0;
/// The number of characters that are laid out; more than two lines hold.
const CHARS_MAX: usize = 200;

/// A laid-out quote.
pub(super) struct QuoteBlock {
    title: Option<Arc<Galley>>,
    text: Arc<Galley>,
}

impl QuoteBlock {
    /// Lays out a title and at most `rows` lines of text within `width`.
    pub(super) fn new(ui: &Ui, title: Option<&str>, text: &str, width: f32, rows: usize) -> Self {
        let (t, room) = (theme::of(ui), width - START - END);
        let text: String = text.chars().take(CHARS_MAX).collect();
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        Self {
            title: title.map(|title| galley(ui, Typography::Label, t.accent, title, room, 1)),
            text: galley(ui, Typography::Small, t.soft, &text, room, rows),
        }
    }

    /// Lays out the target of a reply under the name of its author.
    pub(super) fn of_reply(
        ui: &Ui,
        talk: &ChatContext<'_>,
        item: &TimelineItem,
        width: f32,
    ) -> Option<Self> {
        let quote = item.reply_to.as_ref()?;
        let has_content = quote.text.is_some() || quote.file_name.is_some();
        let author =
            item.view().quoted.as_ref().filter(|_| has_content).map(|one| talk.name_of(one));
        Some(Self::new(ui, author.as_deref(), &text(talk, quote), width, 2))
    }

    pub(super) fn size(&self) -> Vec2 {
        let title = self.title.as_ref().map_or(Vec2::ZERO, |title| title.size());
        let text = self.text.size();
        vec2(title.x.max(text.x) + START + END, title.y + text.y + 2.0 * PADDING)
    }

    /// Returns the title and the text for screen readers.
    pub(super) fn description(&self) -> String {
        match &self.title {
            Some(title) => format!("{}: {}", title.text(), self.text.text()),
            None => self.text.text().to_owned(),
        }
    }

    pub(super) fn paint(&self, ui: &Ui, rect: Rect, fill: Color32) {
        let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
        ui.painter().rect_filled(rect, R_CONTROL, fill);
        let bar = ui.painter().with_clip_rect(side.between(rect, 0.0, 3.0));
        let ink = if self.title.is_some() { t.accent } else { t.soft };
        bar.rect_filled(rect, CornerRadius::same(R_CONTROL), ink);
        let mut top = rect.top() + PADDING;
        for part in self.title.iter().chain([&self.text]) {
            let left = side.between(rect, START, START + part.size().x).left();
            top += paint(ui, pos2(left, top), Arc::clone(part)).height();
        }
    }
}

/// Returns the text of a quoted message, or a placeholder.
pub(super) fn text<'a>(talk: &ChatContext<'a>, quote: &'a Quote) -> Cow<'a, str> {
    if let Some(name) = &quote.file_name {
        let file = talk
            .scene
            .state
            .find_item(talk.who, &quote.message_id)
            .and_then(|item| item.file.as_ref());
        let title =
            file.map_or_else(|| name.clone(), |file| file_text::title(talk.scene.words, file));
        return file_text::with_caption(title, quote.text.as_deref()).into();
    }
    quote.text.as_deref().map_or_else(|| talk.scene.words.tr("chat-quote-missing"), Cow::from)
}
