//! A file as a row: its name, size and state, and the buttons for its transfer.

use std::sync::Arc;

use eframe::egui::{CursorIcon, Galley, Rect, Role, Sense, Ui, Vec2, WidgetInfo, pos2, vec2};

use super::controls::{self, Control};
use super::{BUTTON, FileMessage, name_galley, plain_button, round_button};
use crate::design::LayoutDirection;
use crate::design::icons::icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{
    click_area, focus_ring, galley, is_first_click, paint, progress_of, tooltip,
};
use crate::state::Action;
use crate::window::chat::ChatContext;
use crate::window::{file_text, thumbnail};

/// The start of the text, after the round button.
const TEXT_START: f32 = BUTTON + 12.0;
/// The width of the button at the end.
const END_WIDTH: f32 = 32.0;
/// The height of the progress bar with its gaps.
const BAR_HEIGHT: f32 = 12.0;
const TOP: f32 = 4.0;

/// A laid-out row.
pub(in crate::window::chat) struct FileRow<'a> {
    message: FileMessage<'a>,
    title: String,
    name: Arc<Galley>,
    amount: Arc<Galley>,
    status: Option<Arc<Galley>>,
    pub(super) size: Vec2,
}

impl<'a> FileRow<'a> {
    pub(super) fn new(
        ui: &Ui,
        talk: &ChatContext<'_>,
        message: FileMessage<'a>,
        width: f32,
    ) -> Self {
        let (soft, words, room) = (theme::of(ui).soft, talk.scene.words, width - TEXT_START);
        let small = |text: &str, room, rows| galley(ui, Typography::Small, soft, text, room, rows);
        let title = file_text::title(words, message.file);
        let name = name_galley(ui, Typography::Strong, &title, room - END_WIDTH);
        let amount = thumbnail::duration(message.file)
            .into_iter()
            .chain([file_text::amount(words, message.file)]);
        let amount = small(&Vec::from_iter(amount).join(" · "), room - END_WIDTH, 1);
        let status = message.pending_status(talk).or_else(|| controls::saved_status(talk, message));
        let is_complete = message.file.done == message.file.size;
        let status = status.or_else(|| message.status(talk).filter(|_| is_complete));
        let status = status.map(|status| small(&status, room, usize::MAX));
        let bar = file_text::progress(message.file).map_or(0.0, |_| BAR_HEIGHT);
        let text =
            name.size().y + amount.size().y + status.as_ref().map_or(0.0, |one| one.size().y);
        let size = vec2(width, TOP + (text + bar).max(BUTTON));
        Self { message, title, name, amount, status, size }
    }

    pub(super) fn show(&self, ui: &Ui, talk: &ChatContext<'_>, rect: Rect, out: &mut Vec<Action>) {
        let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), talk.scene.words);
        let (message, id) = (self.message, self.message.id());
        let text = side.between(rect, TEXT_START, rect.width());
        let line = |part: &Arc<Galley>, top: f32| {
            paint(ui, pos2(side.between(text, 0.0, part.size().x).left(), top), Arc::clone(part))
        };
        let name = line(&self.name, rect.top() + TOP);
        let mut bottom = line(&self.amount, name.bottom()).bottom();
        if let Some(share) = file_text::progress(message.file) {
            let bar = text.with_min_y(bottom + 4.0).with_max_y(bottom + 8.0);
            progress_of(ui, id, bar, share, &self.title);
            bottom += BAR_HEIGHT;
        }
        if let Some(status) = &self.status {
            line(status, bottom);
        }
        let label = ui.interact(text, ui.scope_id().with((id, "file")), Sense::hover());
        label.widget_info(|| {
            let parts = [self.title.as_str(), self.amount.text()].into_iter();
            let parts: Vec<_> = parts.chain(self.status.iter().map(|one| one.text())).collect();
            WidgetInfo::labeled(Role::Label, true, parts.join(", "))
        });
        if self.name.text() != self.title {
            tooltip(label, &self.title);
        }

        let name_of = |control: &Control| format!("{}: {}", words.tr(control.name), self.title);
        if let Some(control) = controls::open(talk, message) {
            let area = side.between(rect, 0.0, rect.width() - END_WIDTH);
            let response = click_area(ui, area, (id, "open"), &name_of(&control));
            focus_ring(ui, &response, area, 8);
            out.extend(is_first_click(&response).then_some(control.action));
            response.on_hover_cursor(CursorIcon::PointingHand);
        }
        let center = side.at(rect, BUTTON / 2.0, TOP + BUTTON / 2.0);
        if let Some(control) = controls::transfer(talk, message) {
            let button = round_button(ui, center, id, control.icon, &name_of(&control));
            out.extend(button.clicked().then_some(control.action));
        } else {
            ui.painter().circle_filled(center, BUTTON / 2.0, t.accent.gamma_multiply(0.16));
            icon(ui, center, 20.0, thumbnail::type_icon(message.file), t.accent);
        }
        let end =
            controls::cancel(talk, message).or_else(|| controls::save_or_reveal(talk, message));
        if let Some(control) = end {
            let center = side.at_end(rect, 12.0, TOP + 16.0);
            let button = plain_button(ui, center, id, control.icon, &name_of(&control));
            // The second click of a double click would hit the button that replaces this one.
            out.extend((button.clicked() && !button.double_clicked()).then_some(control.action));
        }
    }
}
