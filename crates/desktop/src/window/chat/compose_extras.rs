//! The notices, the reply or edit bar, and the attachment panel above the composer's field.

use eframe::egui::{Rect, ScrollArea, Sense, Ui, UiBuilder, vec2};

use super::ChatContext;
use super::compose::excess_chars;
use super::compose_bar::ComposeBar;
use super::outbox::Panel;
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{Anchor, galley, icon_button, line_label, wrapped_label};
use crate::state::Action;
use crate::tr;

/// The width beside a notice, which holds its close button.
const NOTICE_MARGINS: f32 = 44.0;
/// Height of a line above the field that reports a problem with the text or the conversation.
const LINE: f32 = 28.0;

/// Returns the height of the whole stack.
pub(super) fn height(ui: &Ui, column: Rect, talk: &ChatContext<'_>) -> f32 {
    let notice = talk.error().map_or(0.0, |notice| notice_height(ui, column, &notice));
    let excess = if excess_chars(talk.draft()) > 0 { LINE } else { 0.0 };
    let bar = ComposeBar::new(ui, talk, column.width()).map_or(0.0, |bar| bar.height());
    let panel = Panel::new(ui, talk, column.width()).map_or(0.0, |panel| panel.height());
    notice + excess + bar + panel
}

/// Returns the height of a notice. It wraps, because half of a warning can mislead.
fn notice_height(ui: &Ui, column: Rect, notice: &str) -> f32 {
    let (style, width) = (Typography::Small, column.width() - NOTICE_MARGINS);
    let text = galley(ui, style, theme::of(ui).bad, notice, width, usize::MAX);
    text.size().y + LINE - style.line_height()
}

/// Renders the stack, which scrolls if `column` is too low for it. Returns true if the field should
/// take the focus.
pub(super) fn show(
    ui: &mut Ui,
    column: Rect,
    talk: &ChatContext<'_>,
    out: &mut Vec<Action>,
) -> bool {
    let size = vec2(column.width(), height(ui, column, talk));
    if size.y <= column.height() + 0.5 {
        return stack(ui, column, talk, out);
    }
    let mut ui = ui.new_child(UiBuilder::new().id_salt("extras").max_rect(column));
    // The warnings about the attachments are last, and must be seen before sending.
    let area = ScrollArea::vertical().min_scrolled_height(0.0).stick_to_bottom(true);
    let content = |ui: &mut Ui| {
        let (all, _) = ui.allocate_exact_size(size, Sense::hover());
        stack(ui, all, talk, out)
    };
    area.auto_shrink(false).show(&mut ui, content).inner
}

fn stack(ui: &mut Ui, column: Rect, talk: &ChatContext<'_>, out: &mut Vec<Action>) -> bool {
    let (t, side, tr) = (theme::of(ui), LayoutDirection::of(ui), talk.scene.words);
    let mut top = column.top();
    if let Some(notice) = talk.error() {
        let row = Rect::from_x_y_ranges(column.x_range(), top..=top + LINE);
        let text = side.between(row, 4.0, 4.0 + row.width() - NOTICE_MARGINS);
        let text = text.translate(vec2(0.0, (LINE - Typography::Small.line_height()) / 2.0));
        wrapped_label(ui, text, Typography::Small, t.bad, &notice);
        if icon_button(ui, side.end(row, 18.0), Icon::X, &tr.tr("close")).clicked() {
            out.push(Action::DismissNotice);
        }
        top += notice_height(ui, column, &notice);
    }
    let over = excess_chars(talk.draft());
    if over > 0 {
        let row = Rect::from_x_y_ranges(column.x_range(), top..=top + LINE);
        let said = tr!(tr, "talk-too-long", count = over);
        line_label(
            ui,
            side.start(row, 4.0),
            Anchor::Start,
            Typography::Small,
            t.bad,
            &said,
            row.width(),
        );
        top += LINE;
    }
    if let Some(bar) = ComposeBar::new(ui, talk, column.width()) {
        bar.show(ui, column.with_min_y(top), talk, out);
        top += bar.height();
    }
    let actions = out.len();
    if let Some(panel) = Panel::new(ui, talk, column.width()) {
        panel.show(ui, column.with_min_y(top), talk, out);
    }
    // After a click there, Enter should send. A keyboard user keeps their place.
    out.len() > actions && ui.input(|input| input.pointer.any_click())
}
