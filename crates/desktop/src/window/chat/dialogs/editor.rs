//! The editor of a picture that waits to be sent. Each step changes the attachment at once, so that
//! no way of leaving the editor can bring a covered face back.

use eframe::egui::{
    Color32, CursorIcon, Frame, Id, Modal, PointerButton, Pos2, Rect, Role, Sense, Stroke,
    StrokeKind, Ui, Vec2, WidgetInfo,
};

use super::zoom::{STEP, Zoom};
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{Anchor, icon_button, line_label, segmented_control};
use crate::design::{LayoutDirection, textures};
use crate::picture::{Frames, Pixels, Shared};
use crate::picture_edits::PictureEdit;
use crate::state::files::{FileAction, Media, OutboxAction, Source, Variant};
use crate::state::{Action, PersonId};
use crate::window::ViewContext;
use crate::window::chat::ChatContext;
use crate::window::chat::attachment::{media, round_button};
use crate::window::commands::Command;

const BAR_HEIGHT: f32 = 56.0;
/// The longest side that is decoded, in pixels.
const SIDE_MAX: usize = 4096;
/// The radii of the brush on the screen.
const BRUSHES: [f32; 3] = [16.0, 36.0, 6.0];
/// A shorter drag is a slip, not a crop.
const CROP_MIN: f32 = 16.0;
/// The width of the buttons that zoom and move the picture.
const ZOOM_WIDTH: f32 = 132.0;

#[derive(Default)]
pub(super) struct EditorState {
    canvas: Option<Canvas>,
    is_cropping: bool,
    /// True if a drag moves the enlarged picture.
    is_moving: bool,
    zoom: Zoom,
    brush: usize,
    /// The screen positions of the drag in progress.
    drag: Vec<Pos2>,
}

struct Canvas {
    key: u64,
    /// The attachment and its pixels as the editor found them.
    source: Source,
    original: Shared<Pixels>,
    edits: Vec<PictureEdit>,
    /// The steps that can be redone, the next one last.
    undone: Vec<PictureEdit>,
    current: Shared<Pixels>,
}

impl Canvas {
    fn push(&mut self, edit: PictureEdit) -> OutboxAction {
        self.undone.clear();
        self.apply(edit)
    }

    fn apply(&mut self, edit: PictureEdit) -> OutboxAction {
        let mut pixels = Pixels::clone(&self.current);
        edit.apply(&mut pixels);
        self.edits.push(edit);
        self.replace(pixels)
    }

    fn redo(&mut self) -> Option<OutboxAction> {
        self.undone.pop().map(|edit| self.apply(edit))
    }

    fn undo(&mut self) -> Option<OutboxAction> {
        self.undone.push(self.edits.pop()?);
        let mut pixels = Pixels::clone(&self.original);
        self.edits.iter().for_each(|edit| edit.apply(&mut pixels));
        Some(self.replace(pixels))
    }

    fn replace(&mut self, pixels: Pixels) -> OutboxAction {
        self.current = Shared::new(pixels);
        let edited = (!self.edits.is_empty()).then(|| Source::Pasted(self.current.clone()));
        OutboxAction::Replace(self.key, edited.unwrap_or_else(|| self.source.clone()))
    }
}

pub(super) fn show(
    ui: &Ui,
    (who, key): (&PersonId, u64),
    scene: ViewContext<'_>,
    memory: &mut EditorState,
    out: &mut Vec<Action>,
) {
    let mut items = scene.state.files.outboxes.get(who).into_iter().flat_map(|all| &all.items);
    let (Some(person), Some(item)) = (scene.state.person(who), items.find(|item| item.key == key))
    else {
        return out.push(Action::CloseDialog);
    };
    let talk = ChatContext { scene, who, person, short_name: &person.name };
    let mut hint =
        if memory.is_cropping { "files-edit-crop-means" } else { "files-edit-cover-means" };
    if memory.is_moving {
        hint = "files-edit-move-means";
    }
    memory.canvas.take_if(|canvas| canvas.key != key);
    if memory.canvas.is_none() {
        let side = ui.input(|input| input.max_texture_side).min(SIDE_MAX) as f32;
        match media(&talk, (&key.to_string(), Variant::Editable), Vec2::splat(side), out) {
            Some(Media::Picture(Frames(frames))) if let Some((pixels, _)) = frames.first() => {
                let (source, original, current) =
                    (item.source.clone(), pixels.clone(), pixels.clone());
                let (edits, undone) = Default::default();
                memory.canvas = Some(Canvas { key, source, original, edits, undone, current });
            }
            Some(Media::Failed) => hint = "files-undecodable",
            _ => hint = "files-listing",
        }
    }
    let (t, window) = (theme::of(ui), ui.ctx().content_rect());
    let modal = Modal::new(Id::unique("editor")).frame(Frame::new().fill(t.page));
    let modal = modal.show(ui.ctx(), |ui| {
        ui.ctx().accesskit_node_builder(ui.scope_id(), |node| {
            node.set_role(Role::Dialog);
            node.set_label(&*scene.words.tr("files-edit"));
        });
        let (all, _) = ui.allocate_exact_size(window.size(), Sense::hover());
        let (top, rest) = all.split_top_bottom_at_y(all.top() + BAR_HEIGHT);
        let (middle, bottom) = rest.split_top_bottom_at_y(all.bottom() - BAR_HEIGHT);
        let size =
            |memory: &EditorState| memory.canvas.as_ref().map(|one| one.current.resolution());
        let before = size(memory);
        let drawn = canvas(ui, middle, scene, memory);
        let change = toolbar(ui, top, scene, memory, out).or(drawn);
        // After a crop, the zoom would show an unrelated part.
        if size(memory) != before {
            memory.zoom = Zoom::default();
        }
        zoom_buttons(ui, bottom, scene, memory);
        out.extend(change.map(|change| talk.file_action(FileAction::Outbox(change))));
        let (text, side) = (scene.words.tr(hint), LayoutDirection::of(ui));
        let margin = if bottom.width() < 720.0 { 12.0 } else { ZOOM_WIDTH };
        let place = side.between(bottom, margin, bottom.width() - ZOOM_WIDTH);
        let room = place.width();
        line_label(ui, place.center(), Anchor::Middle, Typography::Small, t.soft, &text, room);
    });
    if modal.should_close() {
        out.push(Action::CloseDialog);
    }
}

fn toolbar(
    ui: &Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut EditorState,
    out: &mut Vec<Action>,
) -> Option<OutboxAction> {
    let (side, tr) = (LayoutDirection::of(ui), |id| scene.words.tr(id));
    // The keys of undoing also match with Shift held, so those of redoing are taken first.
    let (redoes, undoes) =
        (Command::Redo.take(ui, scene.state), Command::Undo.take(ui, scene.state));
    let undone = memory.canvas.as_mut().and_then(|canvas| {
        let is_clicked = !canvas.edits.is_empty()
            && icon_button(ui, side.start(rect, 28.0), Icon::Undo, &tr("files-edit-undo"))
                .clicked();
        match (redoes, undoes || is_clicked) {
            _ if !memory.drag.is_empty() => None,
            (true, _) => canvas.redo(),
            (_, true) => canvas.undo(),
            _ => None,
        }
    });
    if !memory.is_cropping
        && icon_button(ui, side.start(rect, 68.0), Icon::Circle, &tr("files-edit-brush")).clicked()
    {
        memory.brush = (memory.brush + 1) % BRUSHES.len();
    }
    let tools = [&*tr("files-edit-cover"), &*tr("files-edit-crop")];
    if let Some(tool) =
        segmented_control(ui, side.end(rect, 64.0), &tools, memory.is_cropping.into())
    {
        (memory.is_cropping, memory.is_moving) = (tool == 1, false);
    }
    if round_button(ui, side.end(rect, 30.0), "done", Icon::Check, &tr("files-edit-done")).clicked()
    {
        out.push(Action::CloseDialog);
    }
    undone
}

fn zoom_buttons(ui: &Ui, rect: Rect, scene: ViewContext<'_>, memory: &mut EditorState) {
    let side = LayoutDirection::of(ui);
    let button = |at, glyph, id| icon_button(ui, side.end(rect, at), glyph, &scene.words.tr(id));
    memory.is_moving &= memory.zoom.scale > 1.0;
    if memory.zoom.scale > 1.0 {
        if memory.is_moving {
            ui.painter().circle_filled(side.end(rect, 108.0), 18.0, theme::of(ui).selected);
        }
        let (hand, name) =
            (button(108.0, Icon::Hand, "files-edit-move"), scene.words.tr("files-edit-move"));
        hand.widget_info(|| WidgetInfo::selected(Role::CheckBox, true, memory.is_moving, &name));
        memory.is_moving ^= hand.clicked();
    }
    for (at, glyph, id, factor) in [
        (68.0, Icon::ZoomOut, "files-zoom-out", 1.0 / STEP),
        (28.0, Icon::ZoomIn, "files-zoom-in", STEP),
    ] {
        if button(at, glyph, id).clicked() {
            memory.zoom.scale_by(factor, Vec2::ZERO);
            ui.ctx().request_repaint();
        }
    }
}

fn canvas(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut EditorState,
) -> Option<OutboxAction> {
    let canvas = memory.canvas.as_mut()?;
    let frames = Frames(vec![(canvas.current.clone(), std::time::Duration::ZERO)]);
    let size = textures::size_of(&frames);
    // A stroke is kept in screen positions, so the picture holds still meanwhile.
    if memory.drag.is_empty() {
        memory.zoom.follow_input(ui, scene.state, rect);
    }
    let view = rect.shrink(12.0);
    let place = memory.zoom.place(textures::fit(size, view).size(), view);
    let clip = ui.clip_rect();
    ui.set_clip_rect(rect);
    textures::paint(ui, Id::unique("edited picture"), &frames, place, 0);
    ui.set_clip_rect(clip);
    let label = ui.interact(place, ui.scope_id().with("picture"), Sense::hover());
    let name = format!("{}, {} × {}", scene.words.tr("files-picture"), size.x, size.y);
    label.widget_info(|| WidgetInfo::labeled(Role::Image, true, &name));
    // A drag may begin beside the picture, to reach its edge.
    let area = ui.interact(rect, ui.scope_id().with("canvas"), Sense::DRAG);
    let is_primary = ui.input(|input| {
        input.pointer.primary_down() || input.pointer.button_released(PointerButton::Primary)
    });
    // The other buttons move the picture with any tool.
    if memory.drag.is_empty()
        && (memory.is_moving || area.interact_pointer_pos().is_some() && !is_primary)
    {
        memory.zoom.offset += area.drag_delta();
        area.on_hover_cursor(CursorIcon::Grab);
        return None;
    }
    let area = area.on_hover_cursor(CursorIcon::Crosshair);
    // A slow frame has several positions, and a curve must not be cut short.
    let moves =
        ui.input(|input| input.events.clone()).into_iter().filter_map(|event| match event {
            eframe::egui::Event::PointerMoved(at) => Some(at),
            _ => None,
        });
    if area.interact_pointer_pos().is_some() {
        match memory.drag.is_empty() {
            true => memory.drag.extend(ui.input(|input| input.pointer.press_origin())),
            false => memory.drag.extend(moves),
        }
        memory.drag.extend(area.interact_pointer_pos());
        // Nothing is changed out of sight.
        memory.drag.iter_mut().for_each(|at| *at = rect.clamp(*at));
        memory.drag.dedup();
    }
    let (painter, radius) =
        (ui.painter().with_clip_rect(place.intersect(rect)), BRUSHES[memory.brush]);
    if let Some(at) = area.hover_pos().filter(|_| !memory.is_cropping) {
        painter.circle(at, radius, Color32::from_black_alpha(90), Stroke::new(1.0, Color32::WHITE));
    }
    let crop = Rect::from_two_pos(*memory.drag.first()?, *memory.drag.last()?).intersect(place);
    if memory.is_cropping {
        let shade = Stroke::new(rect.size().max_elem(), Color32::from_black_alpha(150));
        painter.rect_stroke(crop, 0, shade, StrokeKind::Outside);
        painter.rect_stroke(crop, 0, Stroke::new(1.5, Color32::WHITE), StrokeKind::Inside);
    } else {
        for (from, to) in memory.drag.first().into_iter().chain(&memory.drag).zip(&memory.drag) {
            painter.line_segment([*from, *to], Stroke::new(2.0 * radius, Color32::BLACK));
            painter.circle_filled(*to, radius, Color32::BLACK);
        }
    }
    if area.is_pointer_button_down_on() {
        return None;
    }
    let scale = size.x / place.width();
    let to_pixels = |at: Pos2| ((at - place.min) * scale).to_pos2();
    let points = std::mem::take(&mut memory.drag).into_iter().map(to_pixels).collect();
    ui.ctx().request_repaint();
    if !memory.is_cropping {
        return Some(canvas.push(PictureEdit::Cover { points, radius: (radius * scale).max(1.0) }));
    }
    let kept = Rect::from_min_max(to_pixels(crop.min), to_pixels(crop.max));
    (crop.size().min_elem() >= CROP_MIN).then(|| canvas.push(PictureEdit::Crop(kept)))
}
