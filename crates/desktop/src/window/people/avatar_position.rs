//! The dialog in which a new picture of the user or of a group is moved and zoomed.

use eframe::egui::{
    Color32, CursorIcon, EventFilter, Id, Key, Modifiers, Rect, Response, Role, Sense, Stroke, Ui,
    UiBuilder, Vec2, WidgetInfo, vec2,
};

use super::parts::{allocate_row, buttons, paragraph, takes_focus};
use crate::design::icons::Icon;
use crate::design::textures;
use crate::design::theme::Typography;
use crate::design::widgets::{self, ButtonKind, dialog, dialog_title, is_stray_click};
use crate::picture::{Frames, Pixels};
use crate::state::Action;
use crate::window::ViewContext;

const SIDE_MAX: f32 = 320.0;
const SIDE_MIN: f32 = 120.0;
/// The height of everything else, with the margins of the dialog and the window.
const AROUND: f32 = 270.0;
const ZOOM_MAX: f32 = 4.0;
const ZOOM_STEP: f32 = 1.25;
/// The distance in points that an arrow key moves the picture.
const KEY_STEP: f32 = 16.0;
const ARROWS: [(Key, Vec2); 4] = [
    (Key::ArrowLeft, Vec2::LEFT),
    (Key::ArrowRight, Vec2::RIGHT),
    (Key::ArrowUp, Vec2::UP),
    (Key::ArrowDown, Vec2::DOWN),
];

/// The square that is kept.
pub(in crate::window) struct Position {
    /// The distance of its centre from the picture's, in the picture's pixels.
    offset: Vec2,
    /// At 1, its side is the picture's shorter one.
    zoom: f32,
    has_focused: bool,
}

impl Default for Position {
    fn default() -> Self {
        Self { offset: Vec2::ZERO, zoom: 1.0, has_focused: false }
    }
}

pub(in crate::window) fn show(
    ui: &Ui,
    picture: &Frames,
    scene: ViewContext<'_>,
    position: &mut Position,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    let (title, mut pressed) = (tr("people-position"), None);
    let close = dialog(ui, &title, SIDE_MAX + 48.0, |ui| {
        dialog_title(ui, &title, 16.0);
        let hint = tr("people-position-hint");
        let area = position.viewport(ui, picture, &hint);
        let row = allocate_row(ui, 44.0);
        for (x, glyph, id, factor) in [
            (-22.0, Icon::ZoomOut, "files-zoom-out", ZOOM_STEP.recip()),
            (22.0, Icon::ZoomIn, "files-zoom-in", ZOOM_STEP),
        ] {
            if widgets::icon_button(ui, row.center() + vec2(x, 0.0), glyph, &tr(id)).clicked() {
                position.zoom *= factor;
            }
        }
        ui.vertical_centered(|ui| paragraph(ui, Typography::Small, true, &hint, 16.0));
        let (cancel, go) = (tr("cancel"), tr("people-position-go"));
        pressed = buttons(
            ui,
            &[(ButtonKind::Secondary, None, &cancel), (ButtonKind::Primary, None, &go)],
        );
        pressed = pressed.or_else(|| widgets::enter_pressed(ui, &area).then_some(1));
    });
    if pressed == Some(1) {
        out.push(Action::FinishPositioning(position.crop(picture)));
    } else if pressed.is_some() || close && !is_stray_click(ui, true) {
        out.push(Action::FinishPositioning(None));
    }
}

impl Position {
    fn viewport(&mut self, ui: &mut Ui, picture: &Frames, name: &str) -> Response {
        let room = ui.ctx().content_rect().height() - AROUND;
        let side = room.clamp(SIDE_MIN, SIDE_MAX).min(ui.available_width());
        let rect = Rect::from_center_size(allocate_row(ui, side).center(), Vec2::splat(side));
        let area = ui.interact(rect, ui.scope_id().with("viewport"), Sense::click_and_drag());
        area.widget_info(|| WidgetInfo::labeled(Role::Image, true, name));
        if takes_focus(ui, &mut self.has_focused) || area.drag_started() {
            area.request_focus();
        }
        if area.hovered() {
            let factor = |delta: f32, pinch: f32| pinch * (delta / 200.0).exp();
            self.zoom *=
                ui.input(|input| factor(input.smooth_scroll_delta().y, input.zoom_delta()));
        }
        let size = textures::size_of(picture).max(Vec2::splat(1.0));
        let pixels_per_point = self.square(size).width() / side;
        self.offset -= movement(ui, &area) * pixels_per_point;
        let square = self.square(size);
        let scale = side / square.width();
        let whole = Rect::from_min_size(rect.min - square.min.to_vec2() * scale, size * scale);

        let mut clipped = ui.new_child(UiBuilder::new().max_rect(rect));
        clipped.shrink_clip_rect(rect);
        textures::paint(&clipped, Id::unique("positioned picture"), picture, whole, 0);
        let shade = Stroke::new(side / 2.0, Color32::from_black_alpha(130));
        // egui draws a circle's stroke outside its radius.
        clipped.painter().circle_stroke(rect.center(), side / 2.0, shade);
        widgets::focus_ring(ui, &area, rect.expand(3.0), 3);
        area.on_hover_cursor(CursorIcon::Grab)
    }

    /// Returns the square in the picture's pixels, after moving it inside the picture.
    fn square(&mut self, size: Vec2) -> Rect {
        self.zoom = self.zoom.clamp(1.0, ZOOM_MAX);
        let side = Vec2::splat((size.min_elem() / self.zoom).floor().max(1.0));
        let slack = (size - side) / 2.0;
        self.offset = self.offset.clamp(-slack, slack);
        Rect::from_min_size((slack + self.offset).to_pos2(), side)
    }

    fn crop(&mut self, picture: &Frames) -> Option<Frames> {
        let (pixels, _) = picture.0.first().filter(|(pixels, _)| !pixels.pixels().is_empty())?;
        let square = self.square(textures::size_of(picture));
        let side = square.width().round() as usize;
        let x = (square.left() as usize).min(pixels.width() - side);
        let y = (square.top() as usize).min(pixels.height() - side);
        let kept = pixels.region_by_pixels([x, y], [side, side]);
        Some(Frames::still(Pixels::new(kept.resolution(), kept.pixels().to_vec())))
    }
}

/// Returns the distance by which the user has moved the picture in this frame.
fn movement(ui: &Ui, area: &Response) -> Vec2 {
    if !area.has_focus() {
        return area.drag_delta();
    }
    let keys =
        EventFilter { horizontal_arrows: true, vertical_arrows: true, ..EventFilter::default() };
    ui.memory_mut(|memory| memory.set_focus_lock_filter(area.id, keys));
    ARROWS.into_iter().fold(area.drag_delta(), |sum, (key, direction)| {
        let presses = ui.input_mut(|input| input.count_and_consume_key(Modifiers::NONE, key));
        sum + direction * KEY_STEP * presses as f32
    })
}
