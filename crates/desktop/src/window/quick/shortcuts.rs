//! The keyboard shortcuts dialog (Ctrl /).

use eframe::egui::{Sense, Ui, vec2};

use crate::design::LayoutDirection;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor};
use crate::state::Action;
use crate::window::ViewContext;

/// Each shortcut and the message id of its description.
const SHORTCUTS: &[(&str, &str)] = &[
    ("Ctrl K", "side-keys-find"),
    ("Ctrl N", "side-add"),
    ("Ctrl ,", "settings"),
    ("Ctrl F", "side-keys-search"),
    ("Ctrl E", "talk-emoji"),
    ("Ctrl O", "files-attach"),
    ("Ctrl L", "settings-lock-now"),
    ("Ctrl W", "side-keys-close-window"),
    ("Ctrl Q", "side-palette-quit"),
    ("Alt ↑  Alt ↓", "side-keys-next"),
    ("Ctrl 1 – 9", "side-keys-first"),
    ("Enter", "side-keys-send"),
    ("Shift Enter", "side-keys-line"),
    ("↑", "side-keys-again"),
    ("Tab  Shift Tab", "side-keys-through"),
    ("Esc", "side-keys-close"),
    ("Ctrl +  Ctrl −  Ctrl 0", "side-keys-size"),
    ("Ctrl /", "side-keys-this"),
];

pub(super) fn show(ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let t = theme::of(ui);
    let title = scene.words.tr("side-keys");
    let close = widgets::dialog(ui, &title, 464.0, |ui| {
        widgets::dialog_title(ui, &title, 12.0);
        let side = LayoutDirection::of(ui);
        for (keys, does) in SHORTCUTS {
            let (keys, does) = (widgets::shortcut_label(keys), scene.words.tr(does));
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
