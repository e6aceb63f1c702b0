//! A quoted message, as shown in a reply and above the composer.

use std::sync::Arc;

use eframe::egui::{Color32, CornerRadius, Galley, Rect, Ui, Vec2, pos2, vec2};
use tortalk_node::control::protocol::{FileLine, MediaSection, Quote, TimelineItem};

use super::ChatContext;
use crate::design::LayoutDirection;
use crate::design::theme::{self, R_CONTROL, Typography};
use crate::design::widgets::{galley, paint};
use crate::state::Action;
use crate::window::file_text;
use crate::window::thumbnail::Thumbnail;

/// The space before the text, which holds the accent bar, and the space after it.
const START: f32 = 12.0;
const END: f32 = 8.0;
const PADDING: f32 = 6.0;
const THUMBNAIL: f32 = 36.0;
/// The number of characters that are laid out; more than two lines hold.
const CHARS_MAX: usize = 200;

/// A laid-out quote.
pub(super) struct QuoteBlock {
    title: Option<Arc<Galley>>,
    text: Arc<Galley>,
    /// The id of a quoted picture or video, and its description.
    picture: Option<(String, FileLine)>,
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
            picture: None,
        }
    }

    /// Like [`Self::new`], for a message, with the thumbnail of its picture.
    pub(super) fn of(
        ui: &Ui,
        talk: &ChatContext<'_>,
        (title, quote): (Option<&str>, &Quote),
        width: f32,
        rows: usize,
    ) -> Self {
        let loaded = talk.scene.state.find_item(talk.who, &quote.message_id);
        let file = loaded.and_then(|item| item.file.as_deref()).or(quote.file.as_deref());
        let picture = file.filter(|file| file.section() == MediaSection::Pictures);
        let width = width - picture.map_or(0.0, |_| THUMBNAIL + END);
        let picture = picture.map(|file| (quote.message_id.clone(), file.clone()));
        let summary = loaded.and_then(|item| file_text::description(talk.scene.words, item));
        let text = summary.unwrap_or_else(|| text(talk, quote, file));
        Self { picture, ..Self::new(ui, title, &text, width, rows) }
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
        Some(Self::of(ui, talk, (author.as_deref(), quote), width, 2))
    }

    pub(super) fn size(&self) -> Vec2 {
        let title = self.title.as_ref().map_or(Vec2::ZERO, |title| title.size());
        let text = self.text.size();
        let picture =
            self.picture.as_ref().map_or(Vec2::ZERO, |_| vec2(THUMBNAIL + END, THUMBNAIL));
        let height = (title.y + text.y).max(picture.y);
        vec2(title.x.max(text.x) + START + END + picture.x, height + 2.0 * PADDING)
    }

    /// Returns the title and the text for screen readers.
    pub(super) fn description(&self) -> String {
        match &self.title {
            Some(title) => format!("{}: {}", title.text(), self.text.text()),
            None => self.text.text().to_owned(),
        }
    }

    pub(super) fn paint(
        &self,
        ui: &Ui,
        talk: &ChatContext<'_>,
        (rect, fill): (Rect, Color32),
        out: &mut Vec<Action>,
    ) {
        let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
        ui.painter().rect_filled(rect, R_CONTROL, fill);
        let bar = ui.painter().with_clip_rect(side.between(rect, 0.0, 3.0));
        let ink = if self.title.is_some() { t.accent } else { t.soft };
        bar.rect_filled(rect, CornerRadius::same(R_CONTROL), ink);
        if let Some((id, file)) = &self.picture {
            let center = side.end(rect, PADDING + THUMBNAIL / 2.0);
            let place = Rect::from_center_size(center, Vec2::splat(THUMBNAIL));
            Thumbnail { id, file }.paint(ui, talk.scene, place, out);
        }
        let mut top = rect.top() + PADDING;
        for part in self.title.iter().chain([&self.text]) {
            let left = side.between(rect, START, START + part.size().x).left();
            top += paint(ui, pos2(left, top), Arc::clone(part)).height();
        }
    }
}

/// Returns the text of a quoted message, or a placeholder.
fn text(talk: &ChatContext<'_>, quote: &Quote, file: Option<&FileLine>) -> String {
    let (words, text) = (talk.scene.words, quote.text.as_deref());
    if let Some(name) = &quote.file_name {
        let title = file.map_or_else(|| name.clone(), |file| file_text::title(words, file));
        return file_text::with_caption(title, text);
    }
    let Some(text) = text else { return words.tr("chat-quote-missing").into_owned() };
    // Only a loaded message has cards, and a quote may hold just the start of an invite.
    let mut styled = tortalk_markup::Styled::parse(text);
    for link in styled.links.iter().rev().filter(|link| link.invite) {
        styled.text.replace_range(link.range.clone(), &words.tr("view-card-invite"));
    }
    styled.text
}
