//! Several pictures and videos in one bubble.

use std::sync::Arc;

use eframe::egui::{CursorIcon, Galley, Rect, Role, Sense, Ui, Vec2, WidgetInfo, pos2, vec2};
use tortalk_node::control::protocol::TimelineItem;

use super::{FileMessage, controls, round_button};
use crate::design::LayoutDirection;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{click_area, focus_ring, galley, is_first_click, paint};
use crate::state::Action;
use crate::state::files::{AlbumUse, FileAction};
use crate::tr;
use crate::window::chat::ChatContext;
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
    /// The lines under the tiles.
    save: Arc<Galley>,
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
        let status = messages.clone().find_map(|one| one.pending_status(talk));
        // The pictures are saved in order, so the last one is the last to end.
        let status =
            status.or_else(|| messages.rev().find_map(|one| controls::saved_status(talk, one)));
        let status = status.map(|text| galley(ui, Typography::Small, t.soft, &text, width, 4));
        let save = galley(
            ui,
            Typography::Label,
            t.accent,
            &talk.scene.words.tr("files-save-all"),
            width,
            1,
        );
        let lines = save.size().y + status.as_ref().map_or(0.0, |status| status.size().y);
        let height = tiles.last().map_or(0.0, |(_, place)| place.bottom()) + 6.0 + lines;
        Self { tiles, save, status, size: vec2(width, height) }
    }

    /// Returns the row of the message under the pointer.
    pub(super) fn show(
        &self,
        ui: &Ui,
        talk: &ChatContext<'_>,
        rect: Rect,
        out: &mut Vec<Action>,
    ) -> Option<u64> {
        let (side, words) = (LayoutDirection::of(ui), talk.scene.words);
        let (all, mut pointed) = (rect.expand2(vec2(BLEED, 0.0)), None);
        for (index, (message, place)) in self.tiles.iter().enumerate() {
            let x = side.between(all, place.left(), place.right()).x_range();
            let tile = Rect::from_x_y_ranges(x, place.translate(all.min.to_vec2()).y_range());
            let title = file_text::title(words, message.file);
            let name = tr!(
                words,
                "files-tile",
                file = &title,
                number = index + 1,
                count = self.tiles.len()
            );
            let response = click_area(ui, tile, (message.id(), "tile"), &name);
            message.thumbnail().paint_sharp(ui, talk.scene, tile, out);
            focus_ring(ui, &response, tile, 6);
            if is_first_click(&response) {
                out.extend(controls::on_click(talk, *message));
            }
            if response.contains_pointer() {
                pointed = Some(message.item.message.row);
            }
            response.on_hover_cursor(CursorIcon::PointingHand);
            if let Some(control) =
                controls::transfer(talk, *message).filter(|_| !message.file.readable)
            {
                let name = format!("{}: {name}", words.tr(control.name));
                let button = round_button(ui, tile.center(), message.id(), control.icon, &name);
                out.extend(button.clicked().then_some(control.action));
            }
        }
        let line = |text: &Arc<Galley>, bottom: f32| {
            let left = side.between(rect, 0.0, text.size().x).left();
            paint(ui, pos2(left, bottom - text.size().y), Arc::clone(text))
        };
        let (save, key) = (line(&self.save, rect.bottom()), self.tiles.first()?.0.id());
        let button = click_area(ui, save.expand(4.0), (key, "save all"), self.save.text());
        focus_ring(ui, &button, button.rect, 6);
        out.extend(
            is_first_click(&button)
                .then(|| talk.file_action(FileAction::Album(key.to_owned(), AlbumUse::Save))),
        );
        button.on_hover_cursor(CursorIcon::PointingHand);
        if let Some(status) = &self.status {
            let label = ui.interact(
                line(status, save.top()),
                ui.scope_id().with((key, "status")),
                Sense::hover(),
            );
            label.widget_info(|| WidgetInfo::labeled(Role::Label, true, status.text()));
        }
        pointed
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
