//! The choice of people to invite: chips, a search field and a list.

use eframe::egui::{
    Key, Rect, Role, ScrollArea, Shape, Stroke, StrokeKind, Ui, epaint::RectShape, vec2,
};
use tortalk_node::control::protocol::MemberLine;

use super::parts::{self, ROW_HEIGHT};
use super::portrait::Portrait;
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, R_CONTROL, Typography};
use crate::design::widgets::{self, Field, enter_pressed, galley};
use crate::tr;
use crate::window::ViewContext;
use crate::window::matching::{fold, match_quality};

const LIST_HEIGHT: f32 = 5.0 * ROW_HEIGHT;
const CHIP_HEIGHT: f32 = 28.0;
const GAP: f32 = 6.0;
const FIELD_WIDTH_MIN: f32 = 110.0;

/// The picker's input.
#[derive(Default)]
pub(super) struct Picker {
    query: String,
    /// The identities of the chosen people, in the order of their choice.
    pub(super) chosen: Vec<String>,
    /// True if the search field should take the focus.
    pub(super) takes_focus: bool,
}

/// The user's action in one frame.
#[derive(PartialEq, Eq)]
pub(super) enum Outcome {
    Nothing,
    /// A click has changed the choice, and has taken the focus from the fields.
    Clicked,
    /// Enter was pressed in the empty search field.
    Submitted,
}

impl Picker {
    pub(super) fn show(
        &mut self,
        ui: &mut Ui,
        scene: ViewContext<'_>,
        people: &[&MemberLine],
    ) -> Outcome {
        let people = Vec::from_iter(people.iter().map(|person| Portrait::of_member(scene, person)));
        self.chosen.retain(|chosen| people.iter().any(|person| person.id.as_str() == chosen));
        let (mut clicked, enter) = self.chips(ui, scene, &people);
        let query = fold(&self.query);
        let quality =
            |person: &&Portrait| match_quality(&fold(person.name.trim_start_matches('~')), &query);
        let mut found = Vec::from_iter(
            people.iter().filter(|person| query.is_empty() || quality(person).is_some()),
        );
        if !query.is_empty() {
            found.sort_by_cached_key(quality);
        }
        ui.add_space(12.0);
        // The dialog keeps its height while the user types.
        let height = LIST_HEIGHT.min(ROW_HEIGHT * people.len().max(1) as f32);
        let area = ScrollArea::vertical().max_height(height).min_scrolled_height(height);
        area.auto_shrink(false).show(ui, |ui| {
            if found.is_empty() {
                widgets::label(
                    ui,
                    Typography::Body,
                    theme::of(ui).soft,
                    &scene.words.tr("side-nobody-found"),
                );
            }
            for person in &found {
                let is_on = self.chosen.iter().any(|chosen| chosen == person.id.as_str());
                if parts::choice_row(ui, scene, (person, ""), Role::CheckBox, is_on) {
                    clicked = Some(person.id.as_str());
                }
            }
        });
        ui.add_space(16.0);
        self.takes_focus |= enter;
        let best =
            found.first().filter(|_| enter && !query.is_empty()).map(|person| person.id.as_str());
        if let Some(identity) = clicked.or(best) {
            match self.chosen.iter().position(|chosen| chosen == identity) {
                Some(index) => drop(self.chosen.remove(index)),
                None => self.chosen.push(identity.to_owned()),
            }
            self.query.clear();
            ui.ctx().request_repaint();
        }
        match clicked {
            // A keyboard user keeps their place in the list.
            Some(_) if ui.input(|input| input.pointer.any_click()) => Outcome::Clicked,
            _ if enter && query.is_empty() => Outcome::Submitted,
            _ => Outcome::Nothing,
        }
    }

    /// Returns the identity of a chip that was removed, and true if Enter was pressed in the field.
    fn chips<'a>(
        &mut self,
        ui: &mut Ui,
        scene: ViewContext<'_>,
        people: &'a [Portrait],
    ) -> (Option<&'a str>, bool) {
        let (t, side, width) = (theme::of(ui), LayoutDirection::of(ui), ui.available_width());
        let back = ui.painter().add(Shape::Noop);
        let all =
            Rect::from_x_y_ranges(ui.max_rect().x_range(), ui.cursor().top()..=ui.cursor().top());
        let (mut x, mut y, mut removed) = (GAP, GAP, None);
        let mut place = |needed: f32| {
            if x + needed > width - GAP && x > GAP {
                (x, y) = (GAP, y + CHIP_HEIGHT + GAP);
            }
            let corner = side.at(all, x, y);
            x += needed + GAP;
            Rect::from_two_pos(corner, corner + side.v(needed, CHIP_HEIGHT))
        };
        let chosen = Vec::from_iter(
            self.chosen.iter().filter_map(|id| people.iter().find(|one| one.id.as_str() == id)),
        );
        for person in &chosen {
            let text = galley(ui, Typography::Body, t.text, &person.short_label(), width - 70.0, 1);
            let chip = place(text.size().x + 56.0);
            let name = tr!(scene.words, "group-chip-remove", name = &person.label());
            let response = widgets::click_area(ui, chip, ("chip", &person.id), &name);
            ui.painter().rect_filled(
                chip,
                14,
                widgets::mix(t.raised, t.selected, widgets::hover(ui, &response)),
            );
            person.paint(ui, scene, side.start(chip, 14.0), 22.0, t.raised);
            parts::paint_at(ui, chip, (31.0, 4.0), text);
            icon(ui, side.end(chip, 13.0), 14.0, Icon::X, t.soft);
            widgets::focus_ring(ui, &response, chip, 14);
            removed = removed.or_else(|| response.clicked().then(|| person.id.as_str()));
        }
        let start = place(FIELD_WIDTH_MIN);
        let rest = Rect::from_two_pos(
            side.at(start, -GAP, -GAP),
            side.at_end(all, 0.0, start.bottom() + GAP - all.top()),
        );
        let (was_empty, name) = (self.query.is_empty(), scene.words.tr("view-group-add-people"));
        let field = Field::new(&mut self.query, &name).bare().show_in(ui, rest);
        if ui.is_visible() && std::mem::take(&mut self.takes_focus) {
            field.request_focus();
        }
        if was_empty && field.has_focus() && ui.input(|input| input.key_pressed(Key::Backspace)) {
            removed = chosen.last().map(|person| person.id.as_str());
        }
        let all = all.with_max_y(rest.bottom());
        let edge = if field.has_focus() { Stroke::new(2.0, t.accent) } else { Stroke::NONE };
        ui.painter().set(back, RectShape::new(all, R_CONTROL, t.field, edge, StrokeKind::Inside));
        ui.allocate_space(vec2(width, all.height()));
        (removed, enter_pressed(ui, &field))
    }
}
