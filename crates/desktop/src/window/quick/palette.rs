//! The command palette (Ctrl K): finds any known person or command from a few letters.

use eframe::egui::{Align, Align2, Modal, ScrollArea, Sense, Ui, UiBuilder, vec2};

use super::items::{PaletteCommand, PaletteItem, matching_items};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor, Field, menu_row};
use crate::state::Action;
use crate::window::commands::Command;
use crate::window::{ViewContext, settings};

/// The palette's state while it is open.
#[derive(Default)]
pub(super) struct PaletteState {
    typed: String,
    /// The results. They change only with the query, so that a message or a new peer cannot move
    /// another row under the pointer or the selection.
    items: Vec<PaletteItem>,
    picked: usize,
    /// True if it was shown in the last frame.
    open: bool,
}

pub(super) fn show(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    memory: &mut PaletteState,
    out: &mut Vec<Action>,
) {
    let fresh = !std::mem::replace(&mut memory.open, true);
    let pressed = |command: Command| command.take(ui, scene.state);
    let step = isize::from(pressed(Command::NextRow)) - isize::from(pressed(Command::PreviousRow));
    let enter = pressed(Command::RunRow);

    let window = ui.ctx().content_rect();
    let width = 520.0_f32.min(window.width() - 32.0);
    let top = (window.height() * 0.14).max(16.0);
    let id = eframe::egui::Id::unique("palette");
    let area = Modal::default_area(id).anchor(Align2::CENTER_TOP, vec2(0.0, top));
    let frame = widgets::card(ui).inner_margin(8);
    let modal = Modal::new(id).area(area).frame(frame).backdrop_color(theme::of(ui).backdrop);
    let modal = modal.show(ui.ctx(), |ui| {
        ui.set_width(width - 16.0);
        // The field comes first, because a last letter and Enter may arrive in one frame.
        if field(ui, scene, memory, fresh) || fresh {
            memory.items = matching_items(scene, &memory.typed);
            memory.picked = 0;
        }
        let count = memory.items.len().max(1);
        let picked = memory.picked.min(count - 1) + count;
        memory.picked = picked.saturating_add_signed(step) % count;
        let most = window.height() - top - 96.0;
        let area = ScrollArea::vertical().max_height(most).min_scrolled_height(most);
        let clicked =
            area.show(ui, |ui| rows(ui, scene, &memory.items, memory.picked, step != 0)).inner;
        let done = clicked.or_else(|| enter.then_some(memory.picked));
        done.filter(|at| *at < memory.items.len())
    });
    if let Some(at) = modal.inner {
        // The command may have changed since it was listed, such as the invite to copy.
        let listed = memory.items.swap_remove(at);
        let mut current = matching_items(scene, &memory.typed).into_iter();
        let thing = current.find(|item| item.key == listed.key && item.label == listed.label);
        let thing = thing.unwrap_or(listed);
        *memory = PaletteState::default();
        execute(ui, thing, out);
    } else if modal.should_close() {
        *memory = PaletteState::default();
        out.push(Action::CloseDialog);
    }
}

/// Renders the results and returns the clicked one.
fn rows(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    things: &[PaletteItem],
    picked: usize,
    moved: bool,
) -> Option<usize> {
    let mut clicked = None;
    let width = ui.available_width();
    ui.with_layout(LayoutDirection::of(ui).column(), |ui| {
        for (at, thing) in things.iter().enumerate() {
            let row = menu_row(
                ui,
                thing.lead(scene),
                &thing.label,
                &thing.shortcut.map(Command::keys).unwrap_or_default(),
                at == picked,
            );
            if at == picked && moved {
                row.scroll_to_me(None::<Align>);
            }
            if row.clicked() {
                clicked = Some(at);
            }
        }
        if things.is_empty() {
            let (rect, _) = ui.allocate_exact_size(vec2(width, 36.0), Sense::hover());
            let (at, soft) = (LayoutDirection::of(ui).start(rect, 44.0), theme::of(ui).soft);
            let words = scene.words.tr("side-palette-nothing");
            widgets::line_label(
                ui,
                at,
                Anchor::Start,
                Typography::Body,
                soft,
                &words,
                width - 60.0,
            );
        }
    });
    clicked
}

/// Renders the query field. Returns true if the query changed.
fn field(ui: &mut Ui, scene: ViewContext<'_>, memory: &mut PaletteState, fresh: bool) -> bool {
    let (rect, _) = ui.allocate_exact_size(vec2(ui.available_width(), 40.0), Sense::hover());
    let before = memory.typed.clone();
    let hint = scene.words.tr("side-palette");
    let mut inner = ui.new_child(UiBuilder::new().max_rect(rect));
    let field = Field::new(&mut memory.typed, &hint).icon(Icon::Search);
    let response = field.show_in(&mut inner, rect);
    if fresh {
        response.request_focus();
    }
    ui.add_space(8.0);
    memory.typed != before
}

fn execute(ui: &Ui, thing: PaletteItem, out: &mut Vec<Action>) {
    out.push(Action::RecordUse(thing.key));
    match thing.command {
        // Another dialog replaces this one.
        PaletteCommand::Action(action @ Action::OpenDialog(_)) => out.push(action),
        PaletteCommand::Action(action) => out.extend([Action::CloseDialog, action]),
        PaletteCommand::OpenSetting(part) => {
            settings::open_at(ui.ctx(), part);
            out.extend([Action::CloseDialog, Action::Navigate(part.page())]);
        }
    }
}
