//! The parts of a bubble that only groups have: authors, mentions, folded lines and gaps.

use std::sync::Arc;

use eframe::egui::{
    CursorIcon, Galley, Pos2, Rect, Response, Role, Sense, Shape, Stroke, Ui, Vec2, WidgetInfo,
    pos2, vec2,
};
use tortalk_node::control::protocol::{LineTopic, Span, TimelineItem};

use super::styles::MENTION_PADDING;
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::text::hit_test;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{Anchor, click_area, focus_ring, line, line_label, mix, paint};
use crate::window::chat::ChatContext;
use crate::window::chat::list::BubbleKey;
use crate::window::groups::member_menu;
use crate::window::groups::portrait::{NameTag, Portrait};

/// The room for the face before a member's bubbles.
pub(super) const FACE_ROOM: f32 = 40.0;
const FACE: f32 = 32.0;
/// The room between a name and a file, because a picture extends above its own box.
const FILE_GAP: f32 = 8.0;

/// The author of a message. The first bubble of a run has their name, and the last their face.
pub(super) struct Byline {
    author: Portrait,
    name: Option<NameTag>,
    gap: f32,
}

impl Byline {
    /// `room` is the width for the name, if this bubble shows it.
    pub(super) fn new(
        ui: &Ui,
        talk: &ChatContext<'_>,
        item: &TimelineItem,
        room: Option<f32>,
    ) -> Self {
        let author = Portrait::of_author(talk.scene, &item.view().author);
        let name = room.map(|room| NameTag::byline(ui, &author, room));
        Self { author, name, gap: if item.file.is_some() { FILE_GAP } else { 0.0 } }
    }

    pub(super) fn size(&self) -> Vec2 {
        self.name.as_ref().map_or(Vec2::ZERO, |name| name.size() + vec2(0.0, self.gap))
    }

    pub(super) fn label(&self) -> String {
        self.author.label()
    }

    /// Returns the response of the name or the face if it was clicked.
    pub(super) fn show(
        &self,
        ui: &Ui,
        talk: &ChatContext<'_>,
        key: BubbleKey,
        bubble: Rect,
        has_face: bool,
    ) -> Option<Response> {
        let side = LayoutDirection::of(ui);
        let name = self.name.as_ref().map(|name| name.paint(ui, side.at(bubble, 12.0, 8.0)));
        let face = has_face.then(|| {
            let center =
                side.at(bubble, FACE / 2.0 - FACE_ROOM, bubble.height() - 2.0 - FACE / 2.0);
            self.author.paint(ui, talk.scene, center, FACE, theme::of(ui).page);
            Rect::from_center_size(center, Vec2::splat(FACE))
        });
        if !member_menu::exists(talk.scene, talk.who, &self.author.id) {
            return None;
        }
        // A run is one tab stop.
        let parts = [(name, "name", Sense::click()), (face, "face", Sense::CLICK)];
        let responses = parts.map(|(rect, part, sense)| {
            let response = ui.interact(rect?, ui.scope_id().with((key, part)), sense);
            response.widget_info(|| WidgetInfo::labeled(Role::Button, true, self.label()));
            focus_ring(ui, &response, response.rect.expand(3.0), 6);
            Some(response.on_hover_cursor(CursorIcon::PointingHand))
        });
        responses.into_iter().flatten().find(Response::clicked)
    }
}

pub(super) const fn topic_icon(topic: LineTopic) -> Icon {
    match topic {
        LineTopic::Joined => Icon::Users,
        LineTopic::Invited => Icon::UserRoundPlus,
        LineTopic::Left => Icon::UserRoundMinus,
        LineTopic::Role => Icon::Star,
        LineTopic::Key => Icon::Key,
        LineTopic::Timer => Icon::Timer,
        LineTopic::Gap => Icon::CircleDashed,
        _ => Icon::Info,
    }
}

/// Shows the link at the end of a folded line. Returns true if it was clicked.
pub(super) fn unfold_link(ui: &Ui, key: BubbleKey, row: Rect, link: &Arc<Galley>) -> bool {
    let (side, soft) = (LayoutDirection::of(ui), theme::of(ui).soft);
    let place = Rect::from_center_size(side.end(row, 12.0 + link.size().x / 2.0), link.size());
    line(ui, side.start(place, -6.0), Anchor::Middle, Typography::Small, soft, "·", 12.0);
    paint(ui, place.min, Arc::clone(link));
    let response = click_area(ui, place.expand(4.0), (key, "unfold"), link.text());
    focus_ring(ui, &response, response.rect, 6);
    response.on_hover_cursor(CursorIcon::PointingHand).clicked()
}

/// Paints the dashed line that stands for missing messages.
pub(super) fn gap_marker(ui: &Ui, (column, y): (Rect, f32), text: &str) {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let at = pos2(column.center().x + side.x(10.0), y);
    let words =
        line_label(ui, at, Anchor::Middle, Typography::Small, t.soft, text, column.width() - 24.0)
            .rect;
    let sign = Rect::from_center_size(side.start(words, -13.0), Vec2::splat(14.0));
    icon(ui, sign.center(), 14.0, Icon::CircleDashed, t.soft);
    let (taken, stroke) =
        (words.union(sign).expand(12.0), Stroke::new(1.0, mix(t.page, t.soft, 0.5)));
    for (from, to) in [(column.left(), taken.left()), (taken.right(), column.right())] {
        if from < to {
            ui.painter().extend(Shape::dashed_line(
                &[pos2(from, y), pos2(to, y)],
                stroke,
                3.0,
                2.0,
            ));
        }
    }
}

/// Paints the fill behind each mention of the user, in a text whose origin is `at`.
pub(super) fn fill_own_mentions(ui: &Ui, spans: &[Span], text: &Galley, at: Pos2) {
    let mut start = 0;
    for span in spans {
        let end = start + span.text.chars().count();
        for rect in
            span.mentions_me.then(|| hit_test::rects(text, start..end)).into_iter().flatten()
        {
            let rect = rect.translate(at.to_vec2()).expand2(vec2(MENTION_PADDING, -0.5));
            ui.painter().rect_filled(rect, 6, theme::of(ui).accent_fill);
        }
        start = end;
    }
}
