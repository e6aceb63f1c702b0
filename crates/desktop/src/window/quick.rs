//! The command palette and the list of keyboard shortcuts.

use eframe::egui::Ui;

use super::Scene;
use crate::state::{Action, Dialog};

mod keys;
mod palette;
mod things;

/// State that persists between frames.
#[derive(Default)]
pub struct Memory {
    palette: palette::Memory,
}

/// Renders whichever of the two is open.
pub fn show(ui: &mut Ui, scene: Scene<'_>, memory: &mut Memory, out: &mut Vec<Action>) {
    match scene.state.dialog {
        Some(Dialog::Palette) => palette::show(ui, scene, &mut memory.palette, out),
        _ => keys::show(ui, scene, out),
    }
}
