//! The textures of the pictures in view. One that a frame does not paint is freed at its end, so
//! none outlives its message, its conversation or a lock.

use std::sync::Arc;
use std::time::Duration;

use eframe::egui::epaint::RectShape;
use eframe::egui::{
    Color32, Context, Id, IdMap, Pos2, Rect, TextureHandle, TextureOptions, Ui, Vec2, pos2, vec2,
};

use crate::picture::{Frames, Pixels, Shared};

/// The colour behind transparent pictures. Both black and white content is legible on it.
const BACKDROP: Color32 = Color32::from_gray(170);

#[derive(Clone)]
struct Texture {
    handle: TextureHandle,
    shown: Shared<Pixels>,
    /// The time at which it came into view, from which an animation runs.
    since: f64,
    is_painted: bool,
}

/// Returns the size of a picture in pixels.
pub(crate) fn size_of(frames: &Frames) -> Vec2 {
    frames
        .0
        .first()
        .map_or(Vec2::ZERO, |(frame, _)| vec2(frame.width() as f32, frame.height() as f32))
}

/// Returns the largest rectangle of the shape `size` in the middle of `bounds`.
pub(crate) fn fit(size: Vec2, bounds: Rect) -> Rect {
    let scale = (bounds.size() / size.max(Vec2::splat(1.0))).min_elem();
    Rect::from_center_size(bounds.center(), size * scale)
}

/// Paints a picture, or the current frame of an animation, over all of `rect`.
pub(crate) fn paint(ui: &Ui, id: Id, frames: &Frames, rect: Rect, radius: u8) {
    paint_part(ui, id, frames, (rect, radius), Vec2::splat(1.0));
}

/// Fills `rect` with the middle of a picture, which keeps its shape.
pub(crate) fn cover(ui: &Ui, id: Id, frames: &Frames, rect: Rect, radius: u8) {
    let size = size_of(frames).max(Vec2::splat(1.0));
    let part = fit(rect.size(), Rect::from_min_size(Pos2::ZERO, size)).size() / size;
    paint_part(ui, id, frames, (rect, radius), part);
}

fn paint_part(ui: &Ui, id: Id, frames: &Frames, (rect, radius): (Rect, u8), share: Vec2) {
    let now = ui.input(|input| input.time);
    let known = with_textures(ui.ctx(), |all| all.remove(&id));
    let since = known.as_ref().map_or(now, |texture| texture.since);
    let elapsed = Duration::try_from_secs_f64(now - since).unwrap_or_default();
    let Some((frame, next)) = frames.at(elapsed) else { return };
    if let Some(next) = next {
        ui.ctx().request_repaint_after(next);
    }
    let (image, options) = (Arc::clone(&frame.0), TextureOptions::LINEAR);
    let handle = match known {
        Some(texture) if texture.shown == *frame => texture.handle,
        Some(mut texture) => {
            texture.handle.set(image, options);
            texture.handle
        }
        None => ui.ctx().load_texture("picture", image, options),
    };
    // Inset, so that it does not show at the smoothed edge of an opaque picture.
    ui.painter().rect_filled(rect.shrink(1.0), radius, BACKDROP);
    let part = Rect::from_center_size(pos2(0.5, 0.5), share);
    ui.painter()
        .add(RectShape::filled(rect, radius, Color32::WHITE).with_texture(handle.id(), part));
    let texture = Texture { handle, shown: frame.clone(), since, is_painted: true };
    with_textures(ui.ctx(), |all| all.insert(id, texture));
}

/// Frees the textures that this frame has not painted.
pub(crate) fn free_unused(ctx: &Context) {
    with_textures(ctx, |all| all.retain(|_, texture| std::mem::take(&mut texture.is_painted)));
}

fn with_textures<R>(ctx: &Context, work: impl FnOnce(&mut IdMap<Texture>) -> R) -> R {
    ctx.data_mut(|data| work(data.get_temp_mut_or_default(Id::unique("tortalk textures"))))
}
