//! The dialog's images: the user's invite as a QR code, and the camera preview.

use std::sync::Arc;

use eframe::egui::{
    Color32, ColorImage, CornerRadius, Mesh, Painter, Rect, Response, Role, Sense, Shape, Stroke,
    StrokeKind, TextureHandle, TextureOptions, Ui, WidgetInfo, epaint::RectShape, pos2, vec2,
};
use qrcode::{EcLevel, QrCode};

use crate::design::{
    theme,
    widgets::{Anchor, focus_ring, line, tooltip},
};
use crate::state::GreyFrame;
use crate::system::qr;

/// Width of the quiet zone that scanners need, in modules.
const QUIET_ZONE: usize = 4;
const DARK: Color32 = Color32::from_rgb(0x1C, 0x1B, 0x22);

/// A QR code, cached while its text is unchanged.
#[derive(Default)]
pub(in crate::window) struct QrView {
    text: String,
    /// Two encodings: one with more error correction, and one whose modules may be larger.
    encodings: Vec<QrCode>,
}

impl QrView {
    /// Paints the invite in a white square, which stays empty while there is no invite. It is dark
    /// on white in both themes, because phones read nothing else.
    pub(in crate::window) fn show(&mut self, ui: &mut Ui, invite: &str, side: f32, name: &str) {
        let (rect, response) = ui.allocate_exact_size(vec2(side, side), Sense::hover());
        response.widget_info(|| WidgetInfo::labeled(Role::Image, true, name));
        self.paint(ui, invite, rect);
    }

    /// Shows the code as a button. `name` describes its action, and is shown if there is no invite.
    pub(super) fn button(&mut self, ui: &mut Ui, invite: &str, side: f32, name: &str) -> Response {
        let sense = if invite.is_empty() { Sense::hover() } else { Sense::click() };
        let (rect, response) = ui.allocate_exact_size(vec2(side, side), sense);
        let role = if invite.is_empty() { Role::Image } else { Role::Button };
        response.widget_info(|| WidgetInfo::labeled(role, true, name));
        self.paint(ui, invite, rect);
        if invite.is_empty() {
            let (step, ink) = (theme::Typography::Body, Color32::DARK_GRAY);
            line(ui, rect.center(), Anchor::Middle, step, ink, name, side - 32.0);
        }
        focus_ring(ui, &response, rect.expand(3.0), 15);
        tooltip(response, name)
    }

    fn paint(&mut self, ui: &Ui, invite: &str, rect: Rect) {
        let edge = Stroke::new(1.0, theme::of(ui).line);
        let corner = CornerRadius::same(12);
        ui.painter().add(RectShape::new(rect, corner, Color32::WHITE, edge, StrokeKind::Inside));
        if self.text != invite {
            invite.clone_into(&mut self.text);
            let text = qr::compact(invite);
            let make = |level| QrCode::with_error_correction_level(&text, level).ok();
            self.encodings = [EcLevel::M, EcLevel::L].into_iter().filter_map(make).collect();
        }
        let pixels = ui.pixels_per_point();
        // Pick the first encoding among those with the largest modules.
        let best = self.encodings.iter().rev().max_by_key(|code| module_pixels(code, rect, pixels));
        if let Some(code) = best.filter(|_| !invite.is_empty()) {
            paint(ui.painter(), code, rect);
        }
    }
}

/// Returns the side of a module in pixels. It must be whole, or modules have seams and uneven
/// widths.
fn module_pixels(code: &QrCode, rect: Rect, pixels: f32) -> usize {
    let all = (rect.width() * pixels).max(0.0) as usize;
    (all / (code.width() + 2 * QUIET_ZONE)).max(1)
}

fn paint(painter: &Painter, code: &QrCode, rect: Rect) {
    let (squares, pixels) = (code.width(), painter.pixels_per_point());
    let step = module_pixels(code, rect, pixels) as f32 / pixels;
    let from = rect.center() - vec2(step, step) * (squares as f32 / 2.0);
    let from = pos2((from.x * pixels).round() / pixels, (from.y * pixels).round() / pixels);
    let mut mesh = Mesh::default();
    for (y, row) in code.to_colors().chunks(squares).enumerate() {
        for (x, _) in row.iter().enumerate().filter(|(_, color)| **color == qrcode::Color::Dark) {
            let min = from + vec2(x as f32, y as f32) * step;
            mesh.add_colored_rect(Rect::from_min_size(min, vec2(step, step)), DARK);
        }
    }
    painter.add(Shape::mesh(mesh));
}

/// The latest camera frame, cached as a texture.
#[derive(Default)]
pub(super) struct CameraPreview {
    texture: Option<TextureHandle>,
    of: Option<Arc<[u8]>>,
}

impl CameraPreview {
    /// Paints the frame mirrored, which makes it easier to position the code.
    pub(super) fn show(&mut self, ui: &mut Ui, seen: Option<&GreyFrame>, name: &str, wait: &str) {
        let t = theme::of(ui);
        let width = ui.available_width();
        let (rect, response) = ui.allocate_exact_size(vec2(width, width * 0.75), Sense::hover());
        response.widget_info(|| WidgetInfo::labeled(Role::Image, true, name));
        ui.painter().rect_filled(rect, 12, t.field);
        let whole =
            |seen: &&GreyFrame| seen.width > 0 && seen.width * seen.height == seen.grey.len();
        let Some(seen) = seen.filter(whole) else {
            line(
                ui,
                rect.center(),
                Anchor::Middle,
                theme::Typography::Body,
                t.soft,
                wait,
                width - 32.0,
            );
            return;
        };
        if !self.of.as_ref().is_some_and(|of| Arc::ptr_eq(of, &seen.grey)) {
            let image = ColorImage::from_gray([seen.width, seen.height], &seen.grey);
            match &mut self.texture {
                Some(texture) => texture.set(image, TextureOptions::LINEAR),
                None => {
                    let options = TextureOptions::LINEAR;
                    self.texture = Some(ui.ctx().load_texture("camera", image, options));
                }
            }
            self.of = Some(Arc::clone(&seen.grey));
        }
        let Some(texture) = &self.texture else { return };
        let (wide, high) = (seen.width as f32, seen.height as f32);
        // Crop the centre of the frame to fill the area.
        let share = vec2((high * 4.0 / 3.0 / wide).min(1.0), (wide * 0.75 / high).min(1.0));
        let part = Rect::from_center_size(pos2(0.5, 0.5), share);
        let mirrored =
            Rect::from_min_max(pos2(part.right(), part.top()), pos2(part.left(), part.bottom()));
        let picture = RectShape::filled(rect, CornerRadius::same(12), Color32::WHITE);
        ui.painter().add(picture.with_texture(texture.id(), mirrored));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::window::accessibility::INVITE;

    #[test]
    fn only_an_invite_is_encoded_in_upper_case() {
        let link = "http://192.0.2.7:45480/#00ff";
        for (text, encoded) in [("mesh:abc", "MESH:ABC"), (link, link)] {
            let mut view = QrView::default();
            let builder = egui_kittest::Harness::builder().with_context_setup(theme::install);
            builder.build_ui(|ui| view.show(ui, text, 200.0, "code")).run();
            let wanted = QrCode::with_error_correction_level(encoded, EcLevel::M).expect("it fits");
            assert_eq!(view.encodings[0].to_colors(), wanted.to_colors(), "{text}");
        }
    }

    #[test]
    fn squares_are_whole_pixels_as_large_as_there_is_room() {
        let make = |level| QrCode::with_error_correction_level(INVITE, level).expect("it fits");
        let code = make(EcLevel::M);
        let all = code.width() + 2 * QUIET_ZONE;
        for (side, pixels, wanted) in [(all, 1.0, 1), (3 * all - 1, 1.0, 2), (all, 2.0, 2)] {
            let rect = Rect::from_min_size(pos2(0.0, 0.0), vec2(side as f32, side as f32));
            assert_eq!(module_pixels(&code, rect, pixels), wanted);
        }
        assert!(make(EcLevel::L).width() < code.width(), "it is worth a second one");
    }
}
