//! Offers emoji for a name that is being typed, such as `:smi`.

use eframe::egui::text::{CCursor, CCursorRange};
use eframe::egui::{
    Align2, Area, Event, EventFilter, Id, Key, Modifiers, Order, Rect, Response, Role, Sense,
    TextBuffer as _, Ui, WidgetInfo, vec2,
};
use tortalk_markup::emoji::{Completion, complete};

use crate::design::LayoutDirection;
use crate::design::text::selection::{select, selection};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{Anchor, card, hover, line, tooltip};
use crate::i18n::Translator;
use crate::tr;

const CELL: f32 = 36.0;

/// Takes Tab before the field does, if choices were shown in the last frame.
pub(super) fn take_tab(ui: &Ui, is_open: bool) -> bool {
    is_open && ui.input_mut(|input| input.consume_key(Modifiers::NONE, Key::Tab))
}

/// Shows the choices above the field, and applies one to `text`. Returns true while they are shown.
pub(super) fn show(
    ui: &Ui,
    words: &Translator,
    (field, text): (&Response, &mut String),
    (was_open, has_tab): (bool, bool),
) -> bool {
    // A click on a choice takes the focus from the field.
    let is_clicking =
        was_open && ui.input(|input| input.pointer.any_down() || input.pointer.any_released());
    let caret = selection(ui, field.id).and_then(|range| range.single());
    let Some(caret) = caret.filter(|_| field.has_focus() || is_clicking) else { return false };
    let end = text.byte_index_from_char_index(caret.index).into();
    let Some(found) = complete(&text[..end]) else { return false };
    let chosen = if found.is_closed {
        // A pasted or restored text stays as it is.
        let is_colon = |event: &Event| matches!(event, Event::Text(typed) if typed.ends_with(':'));
        ui.input(|input| input.events.iter().any(is_colon)).then_some(0)
    } else {
        choices(ui, words, field.rect, &found).or_else(|| has_tab.then_some(0))
    };
    if let Some((emoji, _)) = chosen.and_then(|index| found.choices.get(index)) {
        let start = end - found.typed;
        text.replace_range(start..end, emoji);
        let caret = CCursor::new(text[..start + emoji.len()].chars().count());
        select(ui, field.id, Some(CCursorRange::one(caret)));
        ui.ctx().request_repaint();
        return false;
    }
    let keys =
        EventFilter { tab: true, horizontal_arrows: true, vertical_arrows: true, escape: true };
    if !found.is_closed {
        ui.memory_mut(|memory| memory.set_focus_lock_filter(field.id, keys));
    }
    !found.is_closed
}

fn choices(ui: &Ui, words: &Translator, field: Rect, found: &Completion) -> Option<usize> {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let pivot = if side.is_rtl() { Align2::RIGHT_BOTTOM } else { Align2::LEFT_BOTTOM };
    let area = Area::new(Id::unique("emoji completion")).order(Order::Foreground).pivot(pivot);
    let content = |ui: &mut Ui| {
        let width = (CELL * found.choices.len() as f32).max(6.0 * CELL);
        let (all, _) = ui.allocate_exact_size(vec2(width, CELL + 18.0), Sense::hover());
        let mut chosen = None;
        for (index, (emoji, name)) in found.choices.iter().enumerate() {
            let cell = side
                .between(all, CELL * index as f32, CELL * (index + 1) as f32)
                .with_max_y(all.top() + CELL);
            let response = ui.interact(cell, ui.scope_id().with(name), Sense::CLICK);
            response.widget_info(|| WidgetInfo::labeled(Role::Button, true, format!(":{name}:")));
            let fill =
                if index == 0 { t.selected } else { t.hover.gamma_multiply(hover(ui, &response)) };
            ui.painter().rect_filled(cell, 8, fill);
            line(ui, cell.center(), Anchor::Middle, Typography::Digits, t.text, emoji, CELL);
            if tooltip(response, name).clicked() {
                chosen = Some(index);
            }
        }
        let hint = tr!(words, "talk-emoji-complete", name = found.choices.first()?.1);
        line(
            ui,
            side.at(all, 4.0, CELL + 10.0),
            Anchor::Start,
            Typography::Small,
            t.soft,
            &hint,
            width - 4.0,
        );
        chosen
    };
    let shown = area
        .fixed_pos(side.at(field, 0.0, -16.0))
        .show(ui.ctx(), |ui| card(ui).inner_margin(6).show(ui, content));
    shown.inner.inner
}
