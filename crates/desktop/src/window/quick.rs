//! The command palette and the list of keyboard shortcuts.

use eframe::egui::Ui;

use super::ViewContext;
use crate::state::{Action, Dialog};

mod items;
mod palette;
mod shortcuts;

/// State that persists between frames.
#[derive(Default)]
pub struct QuickViewState {
    palette: palette::PaletteState,
}

/// Renders whichever of the two is open.
pub fn show(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    memory: &mut QuickViewState,
    out: &mut Vec<Action>,
) {
    match scene.state.dialog {
        Some(Dialog::Palette) => palette::show(ui, scene, &mut memory.palette, out),
        _ => shortcuts::show(ui, scene, out),
    }
}
