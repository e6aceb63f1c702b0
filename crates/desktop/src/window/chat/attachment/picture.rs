//! A picture, or a video's poster, in a bubble. Its box follows from the stated size, so nothing
//! moves while it loads.

use eframe::egui::{CursorIcon, Rect, Role, Sense, Ui, Vec2, WidgetInfo, vec2};

use super::{FileMessage, controls, media, round_button};
use crate::design::icons::{Icon, icon};
use crate::design::textures;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{focus_ring, galley, is_first_click, paint, progress_of};
use crate::state::Action;
use crate::state::files::{Media, Variant};
use crate::window::chat::ChatContext;
use crate::window::{file_text, thumbnail};
use tortalk_node::control::protocol::FileKind;

/// The smallest box has room for the button and the state of a transfer.
const BOX_MIN: Vec2 = vec2(240.0, 144.0);
const BOX_MAX: Vec2 = vec2(360.0, 360.0);
/// The distance by which the box extends into the bubble's padding at the sides and at the top.
const BLEED: Vec2 = vec2(8.0, 4.0);
const RADIUS: u8 = 12;

/// A laid-out picture.
pub(in crate::window::chat) struct PictureBlock<'a> {
    message: FileMessage<'a>,
    has_failed: bool,
    pub(super) size: Vec2,
}

/// Returns the box for a picture whose sender states this size, which may be anything.
fn box_size(stated: Vec2, room: f32) -> Vec2 {
    let stated = if stated.min_elem() < 1.0 { vec2(320.0, 240.0) } else { stated };
    let most = vec2(BOX_MAX.x.min(room), BOX_MAX.y);
    (stated * (most / stated).min_elem().min(1.0)).max(BOX_MIN).min(most).round()
}

impl<'a> PictureBlock<'a> {
    pub(super) fn new(message: FileMessage<'a>, room: f32, has_failed: bool) -> Self {
        let size = box_size(stated_size(message), room + 2.0 * BLEED.x) - BLEED * vec2(2.0, 1.0);
        Self { message, has_failed, size }
    }

    pub(super) fn show(&self, ui: &Ui, talk: &ChatContext<'_>, rect: Rect, out: &mut Vec<Action>) {
        let (t, words, message) = (theme::of(ui), talk.scene.words, self.message);
        let (id, file) = (message.id(), message.file);
        let rect = rect.expand2(vec2(BLEED.x, 0.0)).with_min_y(rect.top() - BLEED.y);
        let title = file_text::title(words, file);
        let is_video = thumbnail::is_video(file);
        let can_open = (file.readable || file.large_preview) && !self.has_failed;
        let sense = if can_open { Sense::click() } else { Sense::hover() };
        let response = ui.interact(rect, ui.scope_id().with((id, "picture")), sense);
        let is_animation = file.kind == FileKind::Animation && can_open;
        // Nothing loops by itself, and nothing moves if animations are off.
        let is_playing = is_animation
            && response.hovered()
            && talk.scene.state.dialog.is_none()
            && ui.style().animation_time > 0.0;

        ui.painter().rect_filled(rect, RADIUS, t.text.gamma_multiply(0.06));
        let shown = self.paint_best(ui, talk, rect, is_playing, out);
        response.widget_info(|| match shown {
            _ if is_video => {
                let name = [words.tr("files-open").into_owned(), title.clone()].join(": ");
                let name = [name].into_iter().chain(thumbnail::duration(file));
                WidgetInfo::labeled(Role::Button, can_open, Vec::from_iter(name).join(", "))
            }
            Some(Variant::Preview) if !file.large_preview => {
                WidgetInfo::labeled(Role::Image, true, words.tr("files-preview"))
            }
            Some(_) => WidgetInfo::labeled(Role::Button, true, words.tr("files-view")),
            None => WidgetInfo::labeled(Role::Image, true, &title),
        });
        focus_ring(ui, &response, rect, RADIUS);
        if is_first_click(&response) {
            out.extend(controls::on_click(talk, message));
        }
        if is_video {
            thumbnail::video_badge(ui, rect, file);
        }
        if can_open {
            response.on_hover_cursor(CursorIcon::PointingHand);
        }

        let status = message.pending_status(talk);
        let status = status.map(|status| format!("{} · {status}", file_text::amount(words, file)));
        let failure = self.has_failed.then(|| words.tr("files-undecodable").into_owned());
        let status = status.or_else(|| controls::saved_status(talk, message)).or(failure);
        let free = status.map_or(rect, |status| self.paint_status(ui, rect, &status));
        if let Some(control) = controls::transfer(talk, message) {
            let name = format!("{}: {title}", words.tr(control.name));
            let button = round_button(ui, free.center(), id, control.icon, &name);
            out.extend(button.clicked().then_some(control.action));
        } else if shown.is_none() {
            icon(ui, free.center(), 32.0, thumbnail::type_icon(file), t.soft);
        } else if is_video && can_open || is_animation && shown != Some(Variant::Animation) {
            ui.painter().circle_filled(free.center(), 20.0, t.raised.gamma_multiply(0.9));
            icon(ui, free.center(), 20.0, Icon::Play, t.text);
        }
    }

    /// Paints the best rendition that is loaded, and asks for a better one.
    fn paint_best(
        &self,
        ui: &Ui,
        talk: &ChatContext<'_>,
        rect: Rect,
        is_playing: bool,
        out: &mut Vec<Action>,
    ) -> Option<Variant> {
        let (id, file) = (self.message.id(), self.message.file);
        let pixels = rect.size() * ui.ctx().pixels_per_point().clamp(1.0, 2.0);
        let cache = &talk.scene.state.files.media;
        let has_still = matches!(cache.get(id, Variant::Still), Some(Media::Picture(_)));
        let wanted = [
            (Variant::Preview, file.has_preview && !has_still),
            (Variant::Still, file.readable && self.message.is_picture()),
            (Variant::Animation, is_playing),
        ];
        let wanted = wanted.into_iter().filter(|(_, is_wanted)| *is_wanted);
        let loaded =
            wanted.filter_map(|(variant, _)| match media(talk, (id, variant), pixels, out) {
                Some(Media::Picture(frames)) => Some((variant, frames)),
                _ => None,
            });
        let (variant, frames) = loaded.collect::<Vec<_>>().pop()?;
        // A small picture is not enlarged.
        let size = textures::size_of(frames);
        let bounds = size.max(stated_size(self.message)).min(rect.size());
        let place = textures::fit(size, Rect::from_center_size(rect.center(), bounds));
        let fills = (rect.size() - place.size()).max_elem() < 3.0;
        let (place, radius) = if fills { (rect, RADIUS) } else { (place, 4) };
        textures::paint(ui, ui.scope_id().with((id, "texture")), frames, place, radius);
        Some(variant)
    }

    /// Paints a text over the bottom of the picture. Returns the part above it.
    fn paint_status(&self, ui: &Ui, rect: Rect, status: &str) -> Rect {
        let (t, id) = (theme::of(ui), self.message.id());
        let text = galley(ui, Typography::Small, t.text, status, rect.width() - 32.0, 4);
        let share = file_text::progress(self.message.file);
        let height = text.size().y + if share.is_some() { 20.0 } else { 12.0 };
        let inner = rect.shrink(6.0);
        let card = inner.with_min_y(inner.bottom() - height);
        ui.painter().rect_filled(card, 8, t.raised.gamma_multiply(0.94));
        paint(ui, card.center_top() + vec2(-text.size().x / 2.0, 6.0), text);
        if let Some(share) = share {
            let bar = card.shrink2(vec2(10.0, 6.0));
            progress_of(ui, id, bar.with_min_y(bar.bottom() - 4.0), share, status);
        }
        let label = ui.interact(card, ui.scope_id().with((id, "status")), Sense::hover());
        label.widget_info(|| WidgetInfo::labeled(Role::Label, true, status));
        rect.with_max_y(card.top())
    }
}

fn stated_size(message: FileMessage<'_>) -> Vec2 {
    vec2(message.file.width as f32, message.file.height as f32)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_stated_size_gives_a_usable_box() {
        let most = u32::MAX as f32;
        for (stated, room, expected) in [
            ((2560.0, 1920.0), 500.0, (360.0, 270.0)),
            ((1920.0, 2560.0), 500.0, (270.0, 360.0)),
            ((0.0, 0.0), 500.0, (320.0, 240.0)),
            ((1.0, 1.0), 500.0, (240.0, 144.0)),
            ((most, 1.0), 500.0, (360.0, 144.0)),
            ((1.0, most), 500.0, (240.0, 360.0)),
            ((800.0, 800.0), 200.0, (200.0, 200.0)),
        ] {
            assert_eq!(box_size(stated.into(), room), expected.into(), "{stated:?}");
        }
    }
}
