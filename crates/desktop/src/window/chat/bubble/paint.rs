//! Painting of a message bubble and interaction with it.

use std::sync::Arc;

use eframe::egui::{
    Color32, CornerRadius, CursorIcon, Galley, Pos2, Rect, Response, Role, Sense, Stroke,
    StrokeKind, Ui, WidgetInfo, pos2, vec2,
};

use super::group_parts::{self, FACE_ROOM};
use super::{ATTACHMENT_GAP, Bubble, DIVIDER_HEIGHT, QUOTE_GAP, TIMER_WIDTH, card, chars};
use crate::design::LayoutDirection;
use crate::design::icons::{self, Icon, icon};
use crate::design::text::hit_test;
use crate::design::theme::{self, R_CARD, R_CONTROL, Typography};
use crate::design::widgets::{Anchor, click_area, focus_ring, hover, line, mix, paint, tooltip};
use crate::i18n::time_format;
use crate::state::Action;
use crate::tr;
use crate::window::chat::ChatContext;
use crate::window::chat::list::{BubbleKey, line_of};

/// A bubble's current highlight state.
#[derive(Debug, Clone, Default)]
pub(in crate::window::chat) struct BubbleHighlight {
    /// True if it is the search result that was jumped to.
    pub(in crate::window::chat) is_search_result: bool,
    /// True if its delivery details are open.
    pub(in crate::window::chat) open: bool,
    /// The picture whose menu is open.
    pub(in crate::window::chat) menu_tile: Option<BubbleKey>,
}

/// A bubble's position and the user's interaction with it.
pub(in crate::window::chat) struct BubbleResponse {
    /// The response of the whole bubble.
    pub(in crate::window::chat) bubble: Response,
    /// The response of its time and state, for outgoing messages.
    pub(in crate::window::chat) foot: Option<Response>,
    /// The clicked link, with true if it is an invite.
    pub(in crate::window::chat) link: Option<(String, bool)>,
    /// True if its quote was clicked.
    pub(in crate::window::chat) quote_clicked: bool,
    /// The author's name or face, if it was clicked.
    pub(in crate::window::chat) author_clicked: Option<Response>,
    /// True if the link that unfolds it was clicked.
    pub(in crate::window::chat) unfold_clicked: bool,
    /// The emoji of the clicked reaction.
    pub(in crate::window::chat) reaction_clicked: Option<String>,
    /// The row and the response of each picture, in an album.
    pub(in crate::window::chat) tiles: Vec<(u64, Response)>,
    /// The origin of its text.
    pub(in crate::window::chat) text: Pos2,
}

impl Bubble<'_> {
    /// Paints the bubble at `top` in a column, with the dividers above it.
    pub(in crate::window::chat) fn show(
        &self,
        ui: &Ui,
        talk: &ChatContext<'_>,
        column: Rect,
        top: f32,
        look: &BubbleHighlight,
        out: &mut Vec<Action>,
    ) -> BubbleResponse {
        let t = theme::of(ui);
        let side = LayoutDirection::of(ui);
        self.paint_dividers(ui, talk, column, top);
        let mine = self.entry.is_mine();
        let row = Rect::from_min_size(pos2(column.left(), top), vec2(column.width(), self.size.y));
        let spare = row.width() - self.size.x;
        let from = match (self.entry.is_timer_change(), mine) {
            (true, _) => spare / 2.0,
            (false, true) => spare,
            (false, false) => self.byline.as_ref().map_or(0.0, |_| FACE_ROOM),
        };
        let rect = side.between(row, from, from + self.size.x);
        let bubble = ui.interact(rect, ui.scope_id().with(self.key), Sense::click());
        bubble.widget_info(|| WidgetInfo::labeled(Role::Label, true, self.accessible_name(talk)));
        focus_ring(ui, &bubble, rect.expand(3.0), R_CARD + 3);
        let fill = if mine { t.outgoing } else { t.incoming };
        let fill = if look.is_search_result { mix(fill, t.accent, 0.3) } else { fill };
        let mut done = BubbleResponse {
            bubble,
            foot: None,
            link: None,
            quote_clicked: false,
            author_clicked: None,
            unfold_clicked: false,
            reaction_clicked: None,
            tiles: Vec::new(),
            text: rect.min,
        };
        if self.entry.is_timer_change() {
            self.paint_timer_change(ui, rect);
            done.unfold_clicked = self
                .unfold
                .as_ref()
                .is_some_and(|link| group_parts::unfold_link(ui, self.key, rect, link));
        } else if let Some(parts) = &self.call {
            ui.painter().rect_filled(rect, side.corners(self.corners(mine)), fill);
            self.paint_call(ui, talk, (rect, fill), parts, out);
        } else {
            ui.painter().rect_filled(rect, side.corners(self.corners(mine)), fill);
            self.paint_content(ui, talk, fill, &mut done, out);
            // The menu acts on this picture alone.
            for (_, tile) in
                done.tiles.iter().filter(|(row, _)| look.menu_tile == Some(BubbleKey::Row(*row)))
            {
                ui.painter().rect_stroke(
                    tile.rect,
                    6,
                    Stroke::new(3.0, t.accent),
                    StrokeKind::Inside,
                );
            }
            if let Some(byline) = &self.byline {
                done.author_clicked = byline.show(ui, talk, self.key, rect, !self.joins);
            }
            done.foot = self.foot(ui, rect, fill, look.open);
        }
        done.reaction_clicked = self.annex.show(ui, self.key, mine != side.is_rtl(), rect);
        done
    }

    fn paint_timer_change(&self, ui: &Ui, rect: Rect) {
        let side = LayoutDirection::of(ui);
        let is_on =
            self.entry.item().and_then(|item| item.timer_s).is_some_and(|seconds| seconds > 0);
        let is_in_group = self.entry.item().is_some_and(|item| item.author.is_some());
        let glyph = if let Some(line) = self.entry.item().and_then(line_of) {
            group_parts::topic_icon(line.topic)
        } else if is_in_group {
            Icon::Users
        } else if is_on {
            Icon::Timer
        } else {
            Icon::TimerOff
        };
        icon(ui, side.at(rect, 18.0, 12.0), 14.0, glyph, theme::of(ui).soft);
        let place = side.between(rect, 12.0 + TIMER_WIDTH, 12.0 + TIMER_WIDTH + self.text.size().x);
        paint(ui, place.min + vec2(0.0, 4.0), Arc::clone(&self.text));
    }

    /// Paints the caption, the quote, the file, the text and the cards.
    fn paint_content(
        &self,
        ui: &Ui,
        talk: &ChatContext<'_>,
        fill: Color32,
        done: &mut BubbleResponse,
        out: &mut Vec<Action>,
    ) {
        let (t, side, rect) = (theme::of(ui), LayoutDirection::of(ui), done.bubble.rect);
        let mut inner = rect.shrink2(vec2(12.0, 8.0));
        let start = |galley: &Galley, inner: Rect| {
            let x = if side.is_rtl() { inner.right() - galley.size().x } else { inner.left() };
            pos2(x, inner.top())
        };
        if let Some(head) = &self.head {
            paint(ui, start(head, inner), Arc::clone(head));
            inner.min.y += head.size().y;
        }
        inner.min.y += self.byline.as_ref().map_or(0.0, |byline| byline.size().y);
        if let Some(quote) = &self.quote {
            let place = Rect::from_min_size(
                inner.min + vec2(0.0, 2.0),
                vec2(inner.width(), quote.size().y),
            );
            let name = tr!(talk.scene.words, "chat-quote", quote = &quote.description());
            let target = self.entry.item().and_then(|item| item.reply_to.as_ref()?.row);
            let mut share = 0.6;
            if target.is_some() {
                let response = click_area(ui, place, (self.key, "quote"), &name);
                share += 0.25 * hover(ui, &response);
                focus_ring(ui, &response, place.expand(2.0), R_CONTROL + 2);
                done.quote_clicked = response.clicked();
                response.on_hover_cursor(CursorIcon::PointingHand);
            } else {
                let response =
                    ui.interact(place, ui.scope_id().with((self.key, "quote")), Sense::hover());
                response.widget_info(|| WidgetInfo::labeled(Role::Label, true, &name));
            }
            quote.paint(ui, talk, (place, mix(fill, t.page, share)), out);
            inner.min.y = place.bottom() + QUOTE_GAP;
        }
        if let Some(block) = &self.attachment {
            let place = inner.with_max_y(inner.top() + block.size().y);
            done.tiles = block.show(ui, talk, place, out);
            inner.min.y = place.bottom() + ATTACHMENT_GAP;
        }
        let text = start(&self.text, inner);
        if let Some(spans) = &self.spans {
            group_parts::fill_own_mentions(ui, spans, &self.text, text);
        }
        if !self.selected.is_empty() {
            let marked = ui.visuals().selection.bg_fill;
            for rect in hit_test::rects(&self.text, self.selected.clone()) {
                ui.painter().rect_filled(rect.translate(text.to_vec2()), 0, marked);
            }
        }
        paint(ui, text, Arc::clone(&self.text));
        (done.link, done.text) = (self.links(ui, text), text);
        inner.min.y += if self.text.text().is_empty() { 0.0 } else { self.text.size().y };
        for (index, one) in self.cards.iter().enumerate() {
            let place = inner.with_max_y(inner.top() + card::height(one.0));
            let action = card::show(ui, talk, place, (self.key, index), *one);
            out.extend(action.filter(|_| talk.scene.state.selection.is_none()));
            inner.min.y = place.bottom();
        }
    }

    /// Returns the corner radii. Grouped messages have tighter corners on the author's side.
    fn corners(&self, mine: bool) -> CornerRadius {
        let above = if self.above.joined { 6 } else { R_CARD };
        let below = if self.joins { 6 } else { R_CARD };
        if mine {
            CornerRadius { nw: R_CARD, sw: R_CARD, ne: above, se: below }
        } else {
            CornerRadius { nw: above, sw: below, ne: R_CARD, se: R_CARD }
        }
    }

    /// Paints the dividers for the date, missing messages and "New", top to bottom.
    fn paint_dividers(&self, ui: &Ui, talk: &ChatContext<'_>, column: Rect, top: f32) {
        let t = theme::of(ui);
        let (above, words) = (&self.above, talk.scene.words);
        let day = above.day.then(|| time_format::day(words, self.above.at, talk.scene.now));
        let missing =
            (above.missing > 0).then(|| tr!(words, "talk-missing", count = above.missing));
        let new = above.new.then(|| words.tr("talk-new").into_owned());
        let mut y = top - self.size().above + DIVIDER_HEIGHT / 2.0;
        for (said, ty, ink) in [
            (day, Typography::Label, t.soft),
            (missing, Typography::Small, t.soft),
            (new, Typography::Label, t.accent),
        ] {
            let Some(said) = said else { continue };
            let at = pos2(column.center().x, y);
            let word = line(ui, at, Anchor::Middle, ty, ink, &said, column.width());
            let read = ui.interact(word, ui.scope_id().with((self.key, &said)), Sense::hover());
            read.widget_info(|| WidgetInfo::labeled(Role::Label, true, &said));
            if ink == t.accent {
                let pale = Stroke::new(1.0, mix(t.page, t.accent, 0.45));
                ui.painter().hline(column.left()..=word.left() - 12.0, y, pale);
                ui.painter().hline(word.right() + 12.0..=column.right(), y, pale);
            }
            y += DIVIDER_HEIGHT;
        }
        for gap in &self.gaps {
            group_parts::gap_marker(ui, (column, y), &words.text(gap));
            y += DIVIDER_HEIGHT;
        }
    }

    /// Handles the links in the text. Returns the clicked one, with true if it is an invite.
    fn links(&self, ui: &Ui, text: Pos2) -> Option<(String, bool)> {
        let mut clicked = None;
        for link in &self.links {
            let words = &self.shown;
            let url = &words[link.range.clone()];
            let parts = hit_test::rects(&self.text, chars(words, &link.range));
            for (part, rect) in parts.into_iter().enumerate() {
                let rect = rect.translate(text.to_vec2());
                let id = ui.scope_id().with((self.key, link.range.start, part));
                // A link is a single tab stop, however many lines it spans.
                let sense = if part == 0 { Sense::click() } else { Sense::CLICK };
                let response = ui.interact(rect, id, sense);
                if part == 0 {
                    response.widget_info(|| WidgetInfo::labeled(Role::Link, true, url));
                }
                // Underline the letters, not the bottom of the line box.
                let line = Stroke::new(1.0, theme::of(ui).accent);
                ui.painter().hline(rect.x_range(), rect.bottom() - 3.0, line);
                focus_ring(ui, &response, rect.expand(2.0), 4);
                if response.clicked() {
                    clicked = Some((url.to_owned(), link.invite));
                }
                response.on_hover_cursor(CursorIcon::PointingHand);
            }
        }
        clicked
    }

    /// Paints the time and delivery state in the bottom end corner.
    pub(super) fn foot(&self, ui: &Ui, rect: Rect, fill: Color32, open: bool) -> Option<Response> {
        let (t, side, foot) = (theme::of(ui), LayoutDirection::of(ui), &self.foot);
        let inner = rect.shrink2(vec2(12.0, 9.0));
        let row = inner.with_min_y(inner.bottom() - foot.time.size().y);
        let place = side.between(row, row.width() - foot.width, row.width());
        let response = foot.sign.map(|sign| {
            let pill = place.expand2(vec2(6.0, 2.0));
            let on = click_area(ui, pill, (self.key, "state"), &foot.state);
            // Blend towards the page colour, not the accent, so that the text gains contrast.
            let share = if open { 0.75 } else { 0.5 * hover(ui, &on) };
            ui.painter().rect_filled(pill, R_CONTROL, mix(fill, t.page, share));
            focus_ring(ui, &on, pill, R_CONTROL);
            icons::delivery_icon(ui, side.end(place, 8.0), 16.0, sign, sign.color(t));
            on
        });
        let mut from = 0.0;
        for words in [foot.note.as_ref(), Some(&foot.time)].into_iter().flatten() {
            let part = side.between(place, from, from + words.size().x);
            let top = place.center().y - words.size().y / 2.0;
            paint(ui, pos2(part.left(), top), Arc::clone(words));
            from += words.size().x + 8.0;
        }
        if let Some(timer) = &foot.timer {
            let center = side.start(place, from + 3.0);
            icon(ui, center, 13.0, Icon::Timer, t.soft);
            let (area, id) =
                (Rect::from_center_size(center, vec2(16.0, 16.0)), (self.key, "timer"));
            let mark = ui.interact(area, ui.scope_id().with(id), Sense::hover());
            mark.widget_info(|| WidgetInfo::labeled(Role::Label, true, timer));
            tooltip(mark, timer);
        }
        response
    }
}
