//! The context menu of a message, of an album, or of one of its pictures.

use eframe::egui::{FocusDirection, Frame, Key, Margin, Modifiers, Rect, Response, Ui};

use super::list::{BubbleKey, MessageList};
use super::reaction_picker::ReactionPicker;
use super::view_state::MessageViewState;
use super::{ChatContext, selection_input};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{MenuIcon, is_first_click, label, menu, menu_row, menu_separator};
use crate::state::{Action, MessageAction};

mod rows;

use rows::{Choice, Place, Row};

/// An open menu.
pub(super) struct MessageMenu {
    /// Its bubble or picture.
    pub(super) key: BubbleKey,
    /// True if it is about one picture of an album.
    pub(super) is_on_tile: bool,
    anchor: Rect,
    /// True if the next enabled row takes the keyboard focus.
    takes_focus: bool,
    /// True while the submenu has replaced the rows.
    is_in_submenu: bool,
}

impl MessageMenu {
    pub(super) const fn new(key: BubbleKey, anchor: Rect) -> Self {
        Self { key, is_on_tile: false, anchor, takes_focus: false, is_in_submenu: false }
    }

    pub(super) const fn on_tile(self, is_on_tile: bool) -> Self {
        Self { is_on_tile, ..self }
    }

    pub(super) const fn with_focus(self, takes_focus: bool) -> Self {
        Self { takes_focus, ..self }
    }

    /// Returns the index of the chosen row.
    fn show_rows(&mut self, ui: &mut Ui, talk: &ChatContext<'_>, rows: &[Row]) -> Option<usize> {
        let has_submenu = rows.iter().any(|row| row.place == Place::Submenu);
        let (mut chosen, mut reason, mut switches) = (None, None, false);
        let places: &[Place] = if self.is_in_submenu {
            let back = self.row(ui, talk, MenuIcon::Icon(Icon::ChevronBack), "back", true);
            switches = is_first_click(&back) || takes_arrow(ui, false);
            &[Place::Submenu]
        } else {
            &[Place::Main, Place::End]
        };
        for place in places {
            if *place == Place::End && has_submenu {
                let more =
                    self.row(ui, talk, MenuIcon::Icon(Icon::Ellipsis), "chat-menu-more", true);
                let at = LayoutDirection::of(ui).end(more.rect, 16.0);
                icon(ui, at, 16.0, Icon::ChevronForward, theme::of(ui).soft);
                switches = is_first_click(&more) || more.has_focus() && takes_arrow(ui, true);
            }
            if *place != Place::Main && rows.iter().any(|row| row.place == *place) {
                menu_separator(ui);
            }
            for (index, row) in rows.iter().enumerate().filter(|(_, row)| row.place == *place) {
                let response = self.row(ui, talk, row.icon, row.name, row.offer.is_ok());
                reason = reason.or_else(|| row.offer.as_ref().err());
                // The first click may have brought this row under the pointer.
                if response.clicked() && (!has_submenu || is_first_click(&response)) {
                    chosen = Some(index);
                }
            }
        }
        if let Some(reason) = reason {
            menu_separator(ui);
            Frame::new().inner_margin(Margin::symmetric(12, 4)).show(ui, |ui| {
                label(ui, Typography::Small, theme::of(ui).soft, reason);
            });
        }
        if switches {
            self.is_in_submenu = !self.is_in_submenu;
            self.takes_focus = !ui.input(|input| input.pointer.any_click());
            ui.ctx().request_repaint();
        }
        chosen
    }

    fn row(
        &mut self,
        ui: &mut Ui,
        talk: &ChatContext<'_>,
        lead: MenuIcon<'_>,
        id: &str,
        is_enabled: bool,
    ) -> Response {
        let words = talk.scene.words.tr(id);
        let row = |ui: &mut Ui| menu_row(ui, lead, &words, "", false);
        let row = ui.push_id(id, |ui| ui.add_enabled_ui(is_enabled, row).inner).inner;
        // A popup is measured invisibly first, and cannot take the focus then.
        if is_enabled && ui.is_visible() && std::mem::take(&mut self.takes_focus) {
            row.request_focus();
        }
        row
    }
}

/// Renders the open menu, if any.
pub(super) fn show(
    ui: &Ui,
    talk: &ChatContext<'_>,
    list: &MessageList<'_>,
    memory: &mut MessageViewState,
    out: &mut Vec<Action>,
) {
    let Some(mut open) = memory.menu.take() else { return };
    let (key, from) = (open.key, open.anchor);
    // If the message is deleted meanwhile, the menu must not pass to its neighbour.
    let Some(entry) = list.entry(key) else { return };
    let marked = memory.selection.filter(|marked| !marked.is_empty());
    let marked = marked.map(|marked| selection_input::clipboard_text(&marked, list, talk));
    let bubble = Vec::from_iter(list.items(list.find(key)));
    let album = if bubble.len() > 1 && bubble[0].file.is_some() { &bubble[..] } else { &[] };
    let own = Vec::from_iter(entry.item());
    let items = if album.is_empty() || open.is_on_tile { &own } else { album };
    let mut rows = rows::all(talk, entry, items, album, marked);
    let mut chosen = None;
    let close = menu(ui, "talk message", from, |ui| chosen = open.show_rows(ui, talk, &rows));
    match chosen.map(|index| rows.swap_remove(index).choice) {
        None => memory.menu = (!close).then_some(open),
        Some(Choice::React) => memory.reaction_picker = Some(ReactionPicker::new(key, from)),
        Some(Choice::Delivery) => {
            out.push(memory.show_delivery(list.key(list.find(key)), from, items));
        }
        Some(Choice::Actions(actions)) => {
            match actions.first() {
                Some(Action::Message(_, MessageAction::Select(_))) => {
                    memory.last_toggled = Some(key);
                }
                Some(Action::Message(..)) => memory.focus_composer = true,
                _ => {}
            }
            out.extend(actions);
        }
    }
}

/// Consumes the arrow key that leads into a submenu, or out of it.
fn takes_arrow(ui: &Ui, is_inward: bool) -> bool {
    let is_left = is_inward == LayoutDirection::of(ui).is_rtl();
    let key = if is_left { Key::ArrowLeft } else { Key::ArrowRight };
    let is_pressed = ui.input_mut(|input| input.consume_key(Modifiers::NONE, key));
    if is_pressed {
        ui.memory_mut(|memory| memory.move_focus(FocusDirection::None));
    }
    is_pressed
}
