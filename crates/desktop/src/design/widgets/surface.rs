//! Surfaces that float above the page.

use eframe::egui::{
    Align, Align2, Area, Frame, Id, Key, LayerId, Margin, Modal, Modifiers, Order, Rect, Role,
    ScrollArea, Shadow, Stroke, Ui, vec2,
};

use super::labels::label_within;
use super::{icon_button, menu_keys};
use crate::design::{
    direction::LayoutDirection,
    icons::Icon,
    theme::{self, R_CARD, Typography},
};

const CLOSE_BUTTON_WIDTH: f32 = 36.0;
const OPEN_MENU_KEY: &str = "open menu";

/// Returns the frame for a small popup card.
pub fn card(ui: &Ui) -> Frame {
    let t = theme::of(ui);
    Frame::new()
        .fill(t.raised)
        .stroke(Stroke::new(1.0, t.line))
        .corner_radius(R_CARD)
        .inner_margin(16)
        .shadow(Shadow { offset: [0, 8], blur: 28, spread: 0, color: t.shadow })
}

/// Shows a centred modal dialog, `width` wide if there is room. Returns true if Esc or a click
/// outside should close it.
#[must_use]
pub fn dialog<R>(ui: &Ui, name: &str, width: f32, content: impl FnOnce(&mut Ui) -> R) -> bool {
    let t = theme::of(ui);
    let window = ui.ctx().content_rect();
    let width = width.min(window.width() - 32.0);
    // Half of the side margin is inside the scroll area, so that its bar does not cover content.
    let (outside, inside) = (Margin::symmetric(12, 24), Margin::symmetric(12, 0));
    let frame = Frame::new()
        .fill(t.raised)
        .corner_radius(R_CARD)
        .inner_margin(outside)
        .shadow(Shadow { offset: [0, 12], blur: 40, spread: 0, color: t.shadow });
    let column = LayoutDirection::of(ui).column();
    let modal = Modal::new(Id::unique(name)).frame(frame).backdrop_color(t.backdrop);
    let modal = modal.show(ui.ctx(), |ui| {
        ui.ctx().accesskit_node_builder(ui.scope_id(), |node| {
            node.set_role(Role::Dialog);
            node.set_label(name);
        });
        ui.set_width(width - 24.0);
        let most = window.height() - 32.0 - 48.0;
        ScrollArea::vertical().max_height(most).min_scrolled_height(most).show(ui, |ui| {
            Frame::new().inner_margin(inside).show(ui, |ui| ui.with_layout(column, content))
        })
    });
    modal.should_close()
}

/// True if a [`dialog`] that asks to close must stay open: a click beside it is often a slip, and
/// must not discard the user's input.
pub fn is_stray_click(ui: &Ui, has_input: bool) -> bool {
    has_input && ui.input(|input| input.pointer.any_click())
}

/// Shows the close button in the top corner of a [`dialog`] that has no Cancel. Returns true if it
/// was clicked.
pub fn close_button(ui: &Ui, name: &str) -> bool {
    let half = CLOSE_BUTTON_WIDTH / 2.0;
    icon_button(ui, LayoutDirection::of(ui).at_end(ui.max_rect(), half, half), Icon::X, name)
        .clicked()
}

/// Shows the title of a [`dialog`], wrapped so that it stays clear of the [`close_button`].
pub(crate) fn dialog_title(ui: &mut Ui, title: &str, below: f32) {
    let sides = if ui.layout().horizontal_placement() == Align::Center { 2.0 } else { 1.0 };
    let width = ui.available_width() - sides * CLOSE_BUTTON_WIDTH;
    label_within(ui, Typography::Title, theme::of(ui).text, title, width);
    ui.add_space(below);
}

/// Shows a card of `width` below or above `from`, the widget that opened it. Returns true if Esc,
/// or a press outside both the card and `from`, should close it.
#[must_use]
pub fn popup<R>(
    ui: &Ui,
    name: &str,
    from: Rect,
    width: f32,
    content: impl FnOnce(&mut Ui) -> R,
) -> bool {
    floating(ui, name, from, width, 16, content)
}

/// Shows a [`popup`] of [`super::menu_row`]s, which scroll in a short window.
#[must_use]
pub fn menu<R>(ui: &Ui, name: &str, from: Rect, content: impl FnOnce(&mut Ui) -> R) -> bool {
    record_open_menu(ui);
    let most = ui.ctx().content_rect().height() - 36.0;
    let column = LayoutDirection::of(ui).column();
    // The rows have reported their widths in the last pass, so that no translation is cut off.
    let key = menu_width_key(LayerId::new(Order::Foreground, Id::unique(name)));
    let rows: f32 = ui.data_mut(|data| data.remove_temp(key)).unwrap_or_default();
    floating(ui, name, from, (rows.ceil() + 16.0).clamp(256.0, 384.0), 8, |ui| {
        let area = ScrollArea::vertical().max_height(most).min_scrolled_height(most);
        area.show(ui, |ui| ui.with_layout(column, |ui| menu_keys::navigate(ui, content)))
    })
}

/// Asks the [`menu`] around `ui` to leave `width` for a row.
pub(super) fn request_menu_width(ui: &Ui, width: f32) {
    ui.data_mut(|data| {
        let widest = data.get_temp_mut_or_default::<f32>(menu_width_key(ui.layer_id()));
        *widest = widest.max(width);
    });
}

fn menu_width_key(layer: LayerId) -> Id {
    layer.id.with("menu width")
}

/// Shows a [`popup`] with a narrow margin, for one row of buttons.
#[must_use]
pub fn toolbar<R>(
    ui: &Ui,
    name: &str,
    from: Rect,
    width: f32,
    content: impl FnOnce(&mut Ui) -> R,
) -> bool {
    record_open_menu(ui);
    floating(ui, name, from, width + 12.0, 6, content)
}

/// True if this frame or the last has shown a [`menu`] or a [`toolbar`]. Keys are meant for it.
pub(crate) fn is_menu_open(ui: &Ui) -> bool {
    let shown_in = ui.data(|data| data.get_temp::<u64>(Id::unique(OPEN_MENU_KEY)));
    shown_in.is_some_and(|frame| frame + 1 >= ui.ctx().cumulative_frame_nr())
}

fn record_open_menu(ui: &Ui) {
    let frame = ui.ctx().cumulative_frame_nr();
    ui.data_mut(|data| data.insert_temp(Id::unique(OPEN_MENU_KEY), frame));
}

fn floating<R>(
    ui: &Ui,
    name: &str,
    from: Rect,
    width: f32,
    margin: i8,
    content: impl FnOnce(&mut Ui) -> R,
) -> bool {
    let window = ui.ctx().content_rect().shrink(8.0);
    let side = LayoutDirection::of(ui);
    // Open towards the side with more room, and upwards if the anchor is in the bottom 40 %.
    let right = from.center().x > window.center().x;
    let above = from.center().y > window.top() + window.height() * 0.6;
    let (pivot, at) = match (above, right) {
        (false, false) => (Align2::LEFT_TOP, from.left_bottom() + vec2(0.0, 8.0)),
        (false, true) => (Align2::RIGHT_TOP, from.right_bottom() + vec2(0.0, 8.0)),
        (true, false) => (Align2::LEFT_BOTTOM, from.left_top() - vec2(0.0, 8.0)),
        (true, true) => (Align2::RIGHT_BOTTOM, from.right_top() - vec2(0.0, 8.0)),
    };
    let id = Id::unique(name);
    let shown = Area::new(id)
        .order(Order::Foreground)
        .pivot(pivot)
        .fixed_pos(at)
        .constrain_to(window)
        .show(ui.ctx(), |ui| {
            card(ui).inner_margin(margin).show(ui, |ui| {
                ui.set_width(width.min(window.width()) - 2.0 * f32::from(margin));
                ui.with_layout(side.column(), content)
            })
        });
    let card = shown.response.rect;
    // A press and its release can arrive in one frame, so `from` must be excluded here.
    let beside = ui.input(|i| {
        i.pointer.any_pressed()
            && i.pointer
                .interact_pos()
                .is_some_and(|at| !card.contains(at) && !from.expand(4.0).contains(at))
    });
    // Esc belongs to the dialog above, if there is one.
    let top = ui.memory(|m| m.top_modal_layer()).is_none_or(|dialog| dialog == ui.layer_id());
    beside || (top && ui.input_mut(|i| i.consume_key(Modifiers::NONE, Key::Escape)))
}
