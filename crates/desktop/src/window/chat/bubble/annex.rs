//! The row under a bubble: its reactions, and the state of an action that is not delivered.

use std::sync::Arc;

use eframe::egui::{Galley, Rect, Role, Sense, Stroke, StrokeKind, Ui, WidgetInfo, pos2, vec2};
use tortalk_node::control::protocol::{ReactionView, Severity, Text, TimelineItem};
use unicode_segmentation::UnicodeSegmentation as _;

use crate::design::theme::{self, Typography};
use crate::design::widgets::{click_area, focus_ring, galley, hover, mix, paint, tooltip};
use crate::window::chat::ChatContext;
use crate::window::chat::list::BubbleKey;

pub(in crate::window::chat) const PILL_HEIGHT: f32 = 26.0;
/// The part of a reaction that lies over its bubble.
pub(in crate::window::chat) const OVERLAP: f32 = 6.0;
/// The widest reaction. A contact's program can send any text as one.
const PILL_TEXT_WIDTH_MAX: f32 = 44.0;
/// The distance from the bubble's edge to the first reaction.
const INSET: f32 = 8.0;

/// The laid-out row.
#[derive(Default)]
pub(in crate::window::chat) struct Annex {
    pills: Vec<Pill>,
    status: Option<Arc<Galley>>,
}

/// One emoji and those who reacted with it.
struct Pill {
    emoji: String,
    text: Arc<Galley>,
    /// The accessible name and tooltip.
    name: String,
    is_own: bool,
}

impl Annex {
    /// Lays out the reactions to a bubble's first message, and the worst state of any.
    pub(super) fn new(
        ui: &Ui,
        talk: &ChatContext<'_>,
        items: &[&TimelineItem],
        column: f32,
    ) -> Self {
        let Some(first) = items.first() else { return Self::default() };
        let pills = Pill::all(ui, talk, first);
        let taken: f32 = pills.iter().map(Pill::width).sum();
        let changes = items.iter().filter_map(|item| item.view().change.clone());
        let change = changes.min_by_key(|change| change.severity != Severity::Danger);
        let status = change.map(|change| {
            let text = talk.text(&change.text);
            let t = theme::of(ui);
            let ink = if change.severity == Severity::Danger { t.bad } else { t.soft };
            galley(ui, Typography::Small, ink, &text, column - taken - 2.0 * INSET, 1)
        });
        Self { pills, status }
    }

    /// Lays out the reactions to a picture of an album. One pill counts those that do not fit.
    pub(in crate::window::chat) fn of_tile(
        ui: &Ui,
        talk: &ChatContext<'_>,
        item: &TimelineItem,
        width: f32,
    ) -> Self {
        let (mut pills, mut hidden) = (Pill::all(ui, talk, item), Vec::new());
        let mut rest: Option<Pill> = None;
        while pills.iter().chain(&rest).map(|pill| pill.width() + 2.0).sum::<f32>() > width - INSET
            && let Some(last) = pills.pop()
        {
            hidden.insert(0, last.name);
            let (count, ink) = (format!("+{}", hidden.len()), theme::of(ui).text);
            let text = galley(ui, Typography::Label, ink, &count, PILL_TEXT_WIDTH_MAX, 1);
            rest = Some(Pill { emoji: count, text, name: hidden.join("\n"), is_own: false });
        }
        pills.extend(rest);
        Self { pills, status: None }
    }

    pub(super) fn height(&self) -> f32 {
        if self.pills.is_empty() && self.status.is_none() { 0.0 } else { PILL_HEIGHT - OVERLAP }
    }

    /// Paints the row under `bubble`, from its right or left. Returns the clicked reaction.
    pub(in crate::window::chat) fn show(
        &self,
        ui: &Ui,
        key: BubbleKey,
        is_right: bool,
        bubble: Rect,
    ) -> Option<String> {
        let t = theme::of(ui);
        let mut offset = INSET;
        let mut place = |width: f32, top: f32, height: f32| {
            let left =
                if is_right { bubble.right() - offset - width } else { bubble.left() + offset };
            offset += width + 2.0;
            Rect::from_min_size(pos2(left, top), vec2(width, height))
        };
        let mut clicked = None;
        for (index, pill) in self.pills.iter().enumerate() {
            let rect = place(pill.width(), bubble.bottom() - OVERLAP, PILL_HEIGHT);
            let response = click_area(ui, rect, (key, "reaction", index), &pill.name);
            let fill = if pill.is_own { t.selected } else { t.field };
            let fill = mix(fill, t.text, 0.06 * hover(ui, &response));
            ui.painter().rect(rect, 13, fill, Stroke::new(2.0, t.page), StrokeKind::Inside);
            let at = rect.center() - pill.text.size() / 2.0;
            ui.painter().with_clip_rect(rect).galley(at, Arc::clone(&pill.text), t.text);
            focus_ring(ui, &response, rect, 13);
            // Only an emoji is sent back, never another text that came as a reaction.
            if tooltip(response, &pill.name).clicked()
                && (pill.is_own || emojis::get(&pill.emoji).is_some())
            {
                clicked = Some(pill.emoji.clone());
            }
        }
        if let Some(status) = &self.status {
            let rect = place(status.size().x + 4.0, bubble.bottom() + 2.0, status.size().y);
            paint(ui, rect.min + vec2(2.0, 0.0), Arc::clone(status));
            let response = ui.interact(rect, ui.scope_id().with((key, "action")), Sense::hover());
            response.widget_info(|| WidgetInfo::labeled(Role::Label, true, status.text()));
        }
        clicked
    }
}

impl Pill {
    fn all(ui: &Ui, talk: &ChatContext<'_>, item: &TimelineItem) -> Vec<Self> {
        item.view().reactions.iter().map(|one| Self::new(ui, talk, one)).collect()
    }

    fn new(ui: &Ui, talk: &ChatContext<'_>, reaction: &ReactionView) -> Self {
        let emoji = reaction.emoji.clone();
        let shown = emoji.graphemes(true).next().unwrap_or_default();
        let (is_own, count) =
            (reaction.authors.iter().any(|one| one.is_me), reaction.authors.len());
        let others = reaction.authors.iter().filter(|one| !one.is_me);
        let others = others.map(|one| &*one.name).collect::<Vec<_>>().join(", ");
        let id = match (is_own, count) {
            (false, _) => "chat-reacted",
            (true, 1) => "chat-reacted-you",
            (true, _) => "chat-reacted-both",
        };
        let name = talk.text(&Text::new(id).with("name", others).with("emoji", shown));
        let text = if count == 1 { shown.to_owned() } else { format!("{shown} {count}") };
        let text = galley(ui, Typography::Body, theme::of(ui).text, &text, PILL_TEXT_WIDTH_MAX, 1);
        Self { emoji, text, name, is_own }
    }

    fn width(&self) -> f32 {
        self.text.size().x + 18.0
    }
}
