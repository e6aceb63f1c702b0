//! The keyboard shortcuts dialog (Ctrl /).

use eframe::egui::{Sense, Ui, vec2};

use crate::design::LayoutDirection;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor};
use crate::state::Action;
use crate::window::ViewContext;
use crate::window::commands::{BINDINGS, WIDGET_KEYS};

/// Returns the keys of each line, and the message id of its description.
fn lines() -> impl Iterator<Item = (String, &'static str)> {
    let groups = BINDINGS.chunk_by(|one, next| one.description == next.description);
    let commands = groups.filter_map(|group| {
        let keys: Vec<_> = group.iter().map(|binding| binding.command.keys()).collect();
        Some((keys.join("  "), group[0].description?))
    });
    commands.chain(WIDGET_KEYS.map(|(keys, description)| (keys.to_owned(), description)))
}

pub(super) fn show(ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let t = theme::of(ui);
    let title = scene.words.tr("side-keys");
    let close = widgets::dialog(ui, &title, 464.0, |ui| {
        widgets::dialog_title(ui, &title, 12.0);
        let side = LayoutDirection::of(ui);
        for (keys, does) in lines() {
            let (keys, does) = (widgets::shortcut_label(&keys), scene.words.tr(does));
            let width = ui.available_width();
            let room = width - 148.0;
            let height =
                widgets::galley(ui, Typography::Body, t.text, &does, room, 3).size().y + 12.0;
            let (rect, _) = ui.allocate_exact_size(vec2(width, height), Sense::hover());
            let at = side.start(rect, 0.0);
            widgets::line_label(ui, at, Anchor::Start, Typography::Strong, t.text, &keys, 140.0);
            let (_, rest) = side.split(rect.shrink2(vec2(0.0, 6.0)), 148.0);
            widgets::wrapped_label(ui, rest, Typography::Body, t.soft, &does);
        }
        if widgets::close_button(ui, &scene.words.tr("close")) {
            out.push(Action::CloseDialog);
        }
    });
    if close {
        out.push(Action::CloseDialog);
    }
}
