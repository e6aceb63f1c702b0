//! The zoom and position of a picture in the viewer or the editor.

use eframe::egui::{Rect, Ui, Vec2};

use crate::state::State;
use crate::window::commands::Command;

/// The factor of a button or a key.
pub(super) const STEP: f32 = 1.5;
const SCALE_MAX: f32 = 16.0;

pub(super) struct Zoom {
    /// The scale relative to the fitted picture.
    pub(super) scale: f32,
    /// The distance of the picture's middle from the view's.
    pub(super) offset: Vec2,
}

impl Default for Zoom {
    fn default() -> Self {
        Self { scale: 1.0, offset: Vec2::ZERO }
    }
}

impl Zoom {
    /// Zooms around a point relative to the middle of the view.
    pub(super) fn scale_by(&mut self, factor: f32, around: Vec2) {
        let scale = (self.scale * factor).clamp(1.0, SCALE_MAX);
        self.offset = around + (self.offset - around) * (scale / self.scale);
        self.scale = scale;
    }

    /// Follows the keys, and the wheel or a pinch around the pointer.
    pub(super) fn follow_input(&mut self, ui: &Ui, state: &State, view: Rect) {
        let (factor, pointer) = ui.input(|input| {
            let wheel = (input.smooth_scroll_delta().y / 200.0).exp();
            (wheel * input.zoom_delta(), input.pointer.hover_pos())
        });
        let pointer = pointer.filter(|at| view.contains(*at));
        self.scale_by(factor, pointer.map_or(Vec2::ZERO, |at| at - view.center()));
        for (command, factor) in [(Command::ZoomIn, STEP), (Command::ZoomOut, 1.0 / STEP)] {
            if command.take(ui, state) {
                self.scale_by(factor, Vec2::ZERO);
            }
        }
    }

    /// Returns the place of a picture of the `fitted` size, which cannot be moved out of `view`.
    pub(super) fn place(&mut self, fitted: Vec2, view: Rect) -> Rect {
        let slack = ((fitted * self.scale - view.size()) / 2.0).max(Vec2::ZERO);
        self.offset = self.offset.clamp(-slack, slack);
        Rect::from_center_size(view.center() + self.offset, fitted * self.scale)
    }
}
