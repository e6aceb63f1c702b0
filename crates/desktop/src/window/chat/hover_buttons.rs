//! The buttons that appear beside a message under the pointer: react, reply and more.

use eframe::egui::{Rect, Role, Sense, Ui, WidgetInfo, pos2, vec2};
use tortalk_node::control::protocol::ContentKind;
use tortalk_node::control::protocol::MessageAction as Offered;

use super::ChatContext;
use super::bubble::{Bubble, JOINED_GAP};
use super::menu::MessageMenu;
use super::reaction_picker::ReactionPicker;
use super::view_state::MessageViewState;
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme;
use crate::design::widgets::{hover, mix, tooltip};
use crate::state::{Action, MessageAction};

const SIZE: f32 = 32.0;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Button {
    React,
    Reply,
    More,
}

/// Renders the buttons beside the bubble at `rect`, if the pointer is in its row or its popup is
/// open. They are no tab stops: Enter on the bubble opens the menu, which has the same actions.
pub(super) fn show(
    ui: &Ui,
    talk: &ChatContext<'_>,
    bubble: &Bubble<'_>,
    rect: Rect,
    column: Rect,
    memory: &mut MessageViewState,
    out: &mut Vec<Action>,
) {
    let Some(item) = bubble
        .entry
        .item()
        .filter(|item| !matches!(item.kind, ContentKind::Timer | ContentKind::Notice))
    else {
        return;
    };
    let key = bubble.key;
    let with_popup = memory
        .menu
        .as_ref()
        .map(|open| open.key)
        .or_else(|| memory.reaction_picker.as_ref().map(|open| open.key));
    // The gap between two bubbles belongs to the upper one alone.
    let bottom = rect.bottom() + JOINED_GAP - 0.1;
    let row = Rect::from_x_y_ranges(column.x_range(), rect.top()..=bottom);
    if !with_popup.map_or_else(|| ui.rect_contains_pointer(row), |of| of == key) {
        return;
    }
    let all: &[Button] = if talk.permits(item, Offered::Reply) {
        &[Button::React, Button::Reply, Button::More]
    } else {
        &[Button::More]
    };
    // In a narrow window only the last ones fit.
    let room = ((column.width() - rect.width() - 4.0) / SIZE) as usize;
    let is_left = bubble.entry.is_mine() != LayoutDirection::of(ui).is_rtl();
    let y = rect.intersect(ui.clip_rect()).center().y;
    for (index, button) in all.iter().skip(all.len().saturating_sub(room)).enumerate() {
        let offset = 4.0 + SIZE * (index as f32 + 0.5);
        let x = if is_left { rect.left() - offset } else { rect.right() + offset };
        let place = Rect::from_center_size(pos2(x, y), vec2(SIZE, SIZE));
        if !paint(ui, talk, bubble, *button, place) {
            continue;
        }
        let (had_menu, had_picker) =
            (memory.menu.take().is_some(), memory.reaction_picker.take().is_some());
        match button {
            Button::React if !had_picker => {
                memory.reaction_picker = Some(ReactionPicker::new(key, place))
            }
            Button::More if !had_menu => memory.menu = Some(MessageMenu::new(key, place)),
            Button::React | Button::More => {}
            Button::Reply => {
                out.push(talk.action(MessageAction::StartReply(item.message.message_id.clone())));
                memory.focus_composer = true;
            }
        }
    }
}

/// Paints one button. Returns true if it was clicked.
fn paint(ui: &Ui, talk: &ChatContext<'_>, bubble: &Bubble<'_>, button: Button, rect: Rect) -> bool {
    let t = theme::of(ui);
    let (glyph, id) = match button {
        Button::React => (Icon::Smile, "chat-react"),
        Button::Reply => (Icon::Reply, "chat-reply"),
        Button::More => (Icon::Ellipsis, "chat-more"),
    };
    let name = talk.scene.words.tr(id);
    let reason = bubble.entry.item().filter(|_| button == Button::React);
    let reason = reason.and_then(|item| talk.offer(item, Offered::React)?.err());
    let response = ui.interact(rect, ui.scope_id().with((bubble.key, button)), Sense::CLICK);
    response.widget_info(|| WidgetInfo::labeled(Role::Button, reason.is_none(), &name));
    let share = if reason.is_none() { hover(ui, &response) } else { 0.0 };
    ui.painter().circle_filled(rect.center(), SIZE / 2.0, t.field.gamma_multiply(share));
    let ink = if reason.is_none() { mix(t.soft, t.text, share) } else { mix(t.page, t.soft, 0.45) };
    icon(ui, rect.center(), 18.0, glyph, ink);
    tooltip(response, reason.as_deref().unwrap_or(&name)).clicked() && reason.is_none()
}
