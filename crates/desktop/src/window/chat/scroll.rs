//! Scrolling in a conversation: wheel, keys, scroll bar and the jump buttons.

use eframe::egui::{CursorIcon, Pos2, Rect, Sense, Ui, lerp, pos2, remap_clamp, vec2};

use super::ChatContext;
use super::list::{BubbleKey, MessageList};
use super::view::LAST_LINE;
use super::view_state::{MessageViewState, column};
use super::virtual_list::{ScrollAnchor, Viewport, VisibleBubble};
use crate::design::icons::{Icon, icon};
use crate::design::widgets::{badge, click_area, focus_ring, hover, mix, tooltip};
use crate::design::{LayoutDirection, theme};
use crate::state::Action;
use crate::tr;
use crate::window::commands::Command;

/// Returns the requested scroll distance. Positive moves towards older messages.
pub(super) fn requested_delta(ui: &Ui, rect: Rect, talk: &ChatContext<'_>) -> f32 {
    if talk.scene.state.dialog.is_some() {
        return 0.0;
    }
    let page = rect.height() * 0.9;
    let presses = |command: Command| command.take_all(ui, talk.scene.state).len() as f32;
    let keys = presses(Command::PageUp) - presses(Command::PageDown);
    let wheel = if ui.rect_contains_pointer(rect) {
        ui.input_mut(|input| std::mem::take(&mut input.smooth_scroll_delta.y))
    } else {
        0.0
    };
    keys * page + wheel
}

/// Renders the scroll bar. It is based on message counts, because the heights of invisible messages
/// are unknown.
pub(super) fn bar(
    ui: &Ui,
    rect: Rect,
    list: &MessageList<'_>,
    view: &Viewport,
    memory: &mut MessageViewState,
) {
    let (Some(first), Some(last)) = (view.spots.front(), view.spots.back()) else { return };
    let hidden = list.len() - (last.index + 1 - first.index);
    if hidden == 0 {
        return;
    }
    let side = LayoutDirection::of(ui);
    let track = side.between(rect, rect.width() - 12.0, rect.width()).shrink2(vec2(2.0, 4.0));
    let response =
        ui.interact(track.expand2(vec2(2.0, 0.0)), ui.scope_id().with("bar"), Sense::DRAG);
    let part = (list.len() - hidden) as f32 / list.len() as f32;
    let long = (track.height() * part).max(32.0);
    let past = (-first.top / first.size.body.max(1.0)).clamp(0.0, 1.0);
    let at = if view.at_end { 1.0 } else { (first.index as f32 + past) / hidden as f32 };
    let tops = track.top()..=track.bottom() - long;
    let top = lerp(tops.clone(), at.clamp(0.0, 1.0));
    let bar = Rect::from_min_size(pos2(track.left(), top), vec2(track.width(), long));

    let t = theme::of(ui);
    let near = ui.rect_contains_pointer(rect) || response.dragged();
    let shown = theme::animate(ui, response.id, near, 0.12);
    let ink =
        if response.hovered() || response.dragged() { t.soft } else { mix(t.page, t.soft, 0.5) };
    ui.painter().rect_filled(bar.shrink2(vec2(2.0, 0.0)), 4, ink.gamma_multiply(shown));
    if response.dragged()
        && let Some(pointer) = response.interact_pointer_pos()
    {
        let place = remap_clamp(pointer.y - long / 2.0, tops, 0.0..=1.0) * hidden as f32;
        let index = (place as usize).min(list.len() - 1);
        memory.anchor = Some(ScrollAnchor::At(list.key(index), -place.fract() * 40.0));
        ui.ctx().request_repaint();
    }
    response.on_hover_cursor(CursorIcon::Default);
}

/// Renders the button that jumps to late unread messages above the view.
pub(super) fn unread_above_button(
    ui: &Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    (list, view): (&MessageList<'_>, &Viewport),
    memory: &mut MessageViewState,
) {
    let (count, Some(first)) = unread_above((list, view)) else { return };
    let name = tr!(talk.scene.words, "talk-up", count = count);
    let row = column(rect).with_max_y(rect.top() + 60.0);
    let center = LayoutDirection::of(ui).at_end(row, 20.0, 30.0);
    if round_button(ui, center, Icon::ArrowUp, &name, count) {
        memory.anchor = Some(ScrollAnchor::At(BubbleKey::Row(first), 96.0));
        ui.ctx().request_repaint();
    }
}

/// Returns the number of unread messages above the view, and the row of the first.
fn unread_above((list, view): (&MessageList<'_>, &Viewport)) -> (u64, Option<u64>) {
    unread_ending_above((list, view), LAST_LINE)
}

/// Returns the number of unread messages that end above `y`, and the row of the first.
fn unread_ending_above((list, view): (&MessageList<'_>, &Viewport), y: f32) -> (u64, Option<u64>) {
    let is_above = |spot: &&VisibleBubble| spot.bottom() < y;
    let first = view.spots.front().map_or(0, |spot| spot.index);
    let above = list.items_before(first + view.spots.iter().take_while(is_above).count());
    let mut unread = above.map(|item| &item.message).filter(|message| message.read == Some(false));
    let row = unread.next().map(|message| message.row);
    (u64::from(row.is_some()) + unread.count() as u64, row)
}

/// Renders the button that jumps to the newest message, with the unread count.
pub(super) fn jump_to_latest_button(
    ui: &Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    (list, view): (&MessageList<'_>, &Viewport),
    memory: &mut MessageViewState,
    out: &mut Vec<Action>,
) {
    if view.at_end && memory.has_newest {
        return;
    }
    let row = column(rect).with_min_y(rect.bottom() - 60.0);
    let center = LayoutDirection::of(ui).at_end(row, 20.0, 30.0);
    // Visible messages stay unread while the user is away.
    let (not_below, _) = unread_ending_above((list, view), rect.height() + 1.0);
    let unread = talk.person.unread.saturating_sub(not_below);
    let name = tr!(talk.scene.words, "talk-down", count = unread);
    if round_button(ui, center, Icon::ArrowDown, &name, unread) {
        memory.scroll_to_latest(talk, out);
        ui.ctx().request_repaint();
    }
}

/// Renders a round floating button with an optional count. Returns true if it was clicked.
fn round_button(ui: &Ui, center: Pos2, glyph: Icon, name: &str, unread: u64) -> bool {
    let t = theme::of(ui);
    let button = Rect::from_center_size(center, vec2(40.0, 40.0));
    let response = click_area(ui, button, ("round", glyph), name);
    ui.painter().circle(center, 20.0, mix(t.raised, t.field, hover(ui, &response)), (1.0, t.line));
    icon(ui, center, 20.0, glyph, t.text);
    focus_ring(ui, &response, button.expand(3.0), 23);
    if unread > 0 {
        badge(ui, center + LayoutDirection::of(ui).v(16.0, -18.0), &unread.to_string());
    }
    let clicked = response.clicked();
    tooltip(response, name);
    clicked
}
