//! A request to join, with its answers, in the chat's bar and in the details.

use std::sync::Arc;

use eframe::egui::{Galley, Rect, Role, Ui, WidgetInfo};
use tortalk_node::control::protocol::{GroupAction, GroupLine, MemberLine};

use super::offers;
use super::parts::{self, ROW_HEIGHT, button_at_end, button_width};
use super::portrait::{NameTag, Portrait};
use crate::design::LayoutDirection;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{ButtonKind, galley};
use crate::state::Action;
use crate::tr;
use crate::window::ViewContext;

/// With less room for the name, the buttons go below it.
const NAME_WIDTH_MIN: f32 = 130.0;
const BUTTONS_HEIGHT: f32 = 44.0;

/// A laid-out request.
pub(in crate::window) struct RequestRow<'a> {
    request: &'a MemberLine,
    person: Portrait,
    name: NameTag,
    note: Option<Arc<Galley>>,
    /// The whole of it for screen readers.
    label: String,
    is_in_bar: bool,
    is_stacked: bool,
}

impl<'a> RequestRow<'a> {
    pub(in crate::window) fn in_bar(
        ui: &Ui,
        scene: ViewContext<'_>,
        request: &'a MemberLine,
        width: f32,
    ) -> Self {
        Self::new(ui, scene, request, width, true)
    }

    pub(super) fn new(
        ui: &Ui,
        scene: ViewContext<'_>,
        request: &'a MemberLine,
        width: f32,
        is_in_bar: bool,
    ) -> Self {
        let (words, person) = (scene.words, Portrait::of_member(scene, request));
        let buttons: f32 = offers::of_member(request)
            .iter()
            .map(|offer| button_width(ui, &words.text(&offer.label)) + 4.0)
            .sum();
        let room = width - parts::TEXT_AT - 16.0;
        let is_stacked = room - buttons < NAME_WIDTH_MIN;
        let room = if is_stacked { room } else { room - buttons };
        let label = tr!(words, "view-group-asks", name = &person.label());
        let mut name = NameTag::in_row(ui, &person, room);
        let mut note =
            request.origin.iter().chain(&request.labels).next().map(|note| words.text(note));
        if is_in_bar && !person.is_look_alike() {
            let mut sentence = Portrait::of_member(scene, request);
            sentence.name = tr!(words, "view-group-asks", name = &person.short_label());
            if !galley(ui, Typography::Body, theme::of(ui).text, &sentence.name, room - 24.0, 1)
                .elided
            {
                (name, note) = (NameTag::in_row(ui, &sentence, room), None);
            }
        }
        let note =
            note.map(|note| galley(ui, Typography::Small, theme::of(ui).soft, &note, room, 2));
        Self { request, person, name, note, label, is_in_bar, is_stacked }
    }

    pub(in crate::window) fn height(&self) -> f32 {
        let margins = if self.is_in_bar { 12.0 } else { 24.0 };
        ROW_HEIGHT.max(self.text_height() + margins)
            + if self.is_stacked { BUTTONS_HEIGHT } else { 0.0 }
    }

    pub(in crate::window) fn show(
        &self,
        ui: &mut Ui,
        rect: Rect,
        scene: ViewContext<'_>,
        group: &GroupLine,
        out: &mut Vec<Action>,
    ) {
        let (side, who) = (LayoutDirection::of(ui), &self.request.identity);
        let (text, buttons) = if self.is_stacked {
            rect.split_top_bottom_at_y(rect.bottom() - BUTTONS_HEIGHT)
        } else {
            (rect, rect)
        };
        let (face, size, from) = if self.is_in_bar {
            (20.0, 24.0, 52.0)
        } else {
            (parts::ICON_AT, 32.0, parts::TEXT_AT)
        };
        parts::interact(ui, text, ("request", who), &self.label, false);
        self.person.paint(ui, scene, side.start(text, face), size, theme::of(ui).sidebar);
        let top = (text.height() - self.text_height()) / 2.0;
        self.name.paint(ui, side.at(text, from, top));
        if let Some(note) = &self.note {
            parts::paint_at(ui, text, (from, top + self.name.size().y), Arc::clone(note));
        }
        let mut answers = offers::of_member(self.request);
        answers.sort_by_key(|offer| offer.action == GroupAction::Approve);
        let labels = Vec::from_iter(answers.iter().map(|offer| scene.words.text(&offer.label)));
        let mut end = 8.0 + labels.iter().map(|label| button_width(ui, label) + 4.0).sum::<f32>();
        for (offer, label) in answers.iter().zip(&labels) {
            let kind = match offer.action {
                GroupAction::Approve if self.is_in_bar || group.requests.len() > 1 => {
                    ButtonKind::Tonal
                }
                GroupAction::Approve => ButtonKind::Primary,
                _ => ButtonKind::Quiet,
            };
            end -= button_width(ui, label) + 4.0;
            let button =
                button_at_end(ui, side.end(buttons, end + 4.0), (who, label), (kind, None), label);
            let name = scene.words.text(&offer.action.label(&self.person.label()));
            button.widget_info(|| WidgetInfo::labeled(Role::Button, true, &name));
            out.extend(button.clicked().then(|| offers::choose(group, Some(who), offer)));
        }
    }

    fn text_height(&self) -> f32 {
        self.name.size().y + self.note.as_ref().map_or(0.0, |note| note.size().y)
    }
}
