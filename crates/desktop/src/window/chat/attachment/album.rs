//! Several pictures and videos in one bubble.

use std::collections::BTreeSet;
use std::sync::Arc;

use eframe::egui::{
    CursorIcon, Galley, Rect, Response, Role, Sense, Ui, Vec2, WidgetInfo, pos2, vec2,
};
use tortalk_node::control::protocol::{DeliveryIcon, MessageAction as Offered, TimelineItem};

use super::{FileMessage, controls, round_button};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{
    Anchor, click_area, focus_ring, galley, is_first_click, line, paint, tooltip,
};
use crate::state::Action;
use crate::window::chat::bubble::annex::{Annex, OVERLAP, PILL_HEIGHT};
use crate::window::chat::list::BubbleKey;
use crate::window::chat::{ChatContext, content, reaction_picker};
use crate::window::file_text;

const WIDTH_MAX: f32 = 360.0;
const ROW_HEIGHT_MAX: f32 = 180.0;
const GAP: f32 = 3.0;
/// The distance by which the tiles extend into the bubble's padding at the sides.
const BLEED: f32 = 6.0;

/// A laid-out album.
pub(in crate::window::chat) struct AlbumBlock<'a> {
    /// Each message with its place, measured from the start of the reading direction.
    tiles: Vec<(FileMessage<'a>, Rect)>,
    /// True if the tiles that have a caption show their numbers.
    is_numbered: bool,
    /// The states of the transfers, under the tiles.
    status: Option<Arc<Galley>>,
    pub(super) size: Vec2,
}

/// Fills rows of equal tiles. The first row takes the remainder, so that no row has a hole.
fn places(count: usize, width: f32) -> Vec<Rect> {
    let columns = match count {
        ..=4 => 2,
        5..=12 => 3,
        _ => 4,
    };
    let (mut places, mut top) = (Vec::new(), 0.0);
    while places.len() < count {
        let in_row = (count - places.len() - 1) % columns + 1;
        let step = (width + GAP) / in_row as f32;
        let size = vec2(step - GAP, (step - GAP).min(ROW_HEIGHT_MAX).round());
        places.extend((0..in_row).map(|at| Rect::from_min_size(pos2(at as f32 * step, top), size)));
        top += size.y + GAP;
    }
    places
}

impl<'a> AlbumBlock<'a> {
    pub(super) fn new(
        ui: &Ui,
        talk: &ChatContext<'_>,
        items: &[&'a TimelineItem],
        room: f32,
    ) -> Self {
        let (t, width) = (theme::of(ui), room.min(WIDTH_MAX - 2.0 * BLEED));
        let messages = items.iter().filter_map(|item| FileMessage::of(item));
        let tiles = Vec::from_iter(messages.clone().zip(places(items.len(), width + 2.0 * BLEED)));
        // Each kind of state is named once, so that no failure hides behind a running transfer.
        let mut kinds = BTreeSet::new();
        let states = messages.clone().filter_map(|one| {
            let (status, kind) = (one.pending_status(talk)?, one.item.view().transfer.clone()?.id);
            kinds.insert(kind).then_some(status)
        });
        let status = Some(Vec::from_iter(states).join("\n")).filter(|text| !text.is_empty());
        // The pictures are saved in order, so the last one is the last to end.
        let status =
            status.or_else(|| messages.rev().find_map(|one| controls::saved_status(talk, one)));
        let status =
            status.map(|text| galley(ui, Typography::Small, t.soft, &text, width, usize::MAX));
        let lines = status.as_ref().map_or(0.0, |status| status.size().y + 6.0);
        let height = tiles.last().map_or(0.0, |(_, place)| place.bottom()) + lines;
        let is_numbered = content::has_numbered_captions(items);
        Self { tiles, is_numbered, status, size: vec2(width, height) }
    }

    /// Returns the row and the response of each picture.
    pub(super) fn show(
        &self,
        ui: &Ui,
        talk: &ChatContext<'_>,
        rect: Rect,
        out: &mut Vec<Action>,
    ) -> Vec<(u64, Response)> {
        let (side, words) = (LayoutDirection::of(ui), talk.scene.words);
        let (all, mut responses) = (rect.expand2(vec2(BLEED, 0.0)), Vec::new());
        for (index, (message, place)) in self.tiles.iter().enumerate() {
            let x = side.between(all, place.left(), place.right()).x_range();
            let tile = Rect::from_x_y_ranges(x, place.translate(all.min.to_vec2()).y_range());
            let name = file_text::tile(words, message.item, (index, self.tiles.len()));
            let response = click_area(ui, tile, (message.id(), "tile"), &name);
            message.thumbnail().paint_sharp(ui, talk.scene, tile, out);
            focus_ring(ui, &response, tile, 6);
            if is_first_click(&response) {
                out.extend(controls::on_click(talk, *message));
            }
            responses.push((
                message.item.message.row,
                response.on_hover_cursor(CursorIcon::PointingHand),
            ));
            if let Some(control) =
                controls::transfer(talk, *message).filter(|_| !message.file.readable)
            {
                let name = format!("{}: {name}", words.tr(control.name));
                let button = round_button(ui, tile.center(), message.id(), control.icon, &name);
                out.extend(button.clicked().then_some(control.action));
            }
            self.marks(ui, talk, tile, (index, &name), out);
        }
        if let Some((status, (first, _))) = self.status.as_ref().zip(self.tiles.first()) {
            let left = side.between(rect, 0.0, status.size().x).left();
            let place = paint(ui, pos2(left, rect.bottom() - status.size().y), Arc::clone(status));
            let label =
                ui.interact(place, ui.scope_id().with((first.id(), "status")), Sense::hover());
            label.widget_info(|| WidgetInfo::labeled(Role::Label, true, status.text()));
        }
        responses
    }

    /// Shows what belongs to one picture: its caption's number, its failure and its reactions.
    fn marks(
        &self,
        ui: &Ui,
        talk: &ChatContext<'_>,
        tile: Rect,
        (index, name): (usize, &str),
        out: &mut Vec<Action>,
    ) {
        let (t, side, item) = (theme::of(ui), LayoutDirection::of(ui), self.tiles[index].0.item);
        let (key, mut from) = (BubbleKey::Row(item.message.row), 18.0);
        if self.is_numbered && content::has_text(item) {
            let (center, number) = (side.at(tile, from, 18.0), (index + 1).to_string());
            ui.painter().circle_filled(center, 12.0, t.page);
            line(ui, center, Anchor::Middle, Typography::Label, t.text, &number, 24.0);
            from += 28.0;
        }
        let view = item.view();
        if let Some(failed) = view.delivery.as_ref().filter(|one| one.icon == DeliveryIcon::Failed)
        {
            let (center, text) = (side.at(tile, from, 18.0), talk.text(&failed.label));
            ui.painter().circle_filled(center, 12.0, t.page);
            icon(ui, center, 18.0, Icon::CircleAlert, t.bad);
            let place = Rect::from_center_size(center, Vec2::splat(24.0));
            let mark = ui.interact(place, ui.scope_id().with((key, "failed")), Sense::hover());
            mark.widget_info(|| WidgetInfo::labeled(Role::Label, true, format!("{name}: {text}")));
            tooltip(mark, &text);
        }
        // The reactions to the first picture are the album's, and stand under its bubble.
        if index > 0 {
            let above = tile.with_max_y(tile.bottom() - 4.0 - PILL_HEIGHT + OVERLAP);
            let pills = Annex::of_tile(ui, talk, item, tile.width());
            let emoji = pills.show(ui, key, side.is_rtl(), above.expand2(vec2(4.0, 0.0)));
            let emoji = emoji.filter(|_| talk.permits(item, Offered::React));
            out.extend(emoji.map(|emoji| reaction_picker::toggle(talk, item, &emoji)));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_row_is_full() {
        for (count, expected) in
            [(2, vec![2]), (3, vec![1, 2]), (8, vec![2, 3, 3]), (13, vec![1, 4, 4, 4])]
        {
            let all = places(count, 360.0);
            let rows = all.chunk_by(|one, next| one.top() == next.top());
            assert!(rows.clone().all(|row| (row[row.len() - 1].right() - 360.0).abs() < 0.01));
            assert_eq!(Vec::from_iter(rows.map(<[_]>::len)), expected);
        }
    }
}
