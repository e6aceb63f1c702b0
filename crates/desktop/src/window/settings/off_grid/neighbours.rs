//! Sending through neighbours: its route, its state, and what it reveals.

use eframe::egui::{Sense, Shape, Stroke, Ui, pos2, vec2};
use tortalk_node::control::protocol::ErrandLine;

use super::super::SettingsContext;
use super::super::controls::group_content;
use super::super::phones::paragraph;
use super::status_line;
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, switch_row};
use crate::i18n::Translator;
use crate::state::{Action, OffGridAction};
use crate::tr;
use crate::window::people::icon_list;

const STOP_RADIUS: f32 = 20.0;

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (words, state) = (desk.scene.words, desk.scene.state);
    let line = state.routes.line.errands.as_ref();
    let (name, means) = (words.tr("offgrid-neighbours"), words.tr("offgrid-neighbours-means"));
    let mut is_on = line.is_some();
    if switch_row(ui, &name, &means, &mut is_on) {
        desk.act(Action::OffGrid(OffGridAction::SendThroughNeighbours(is_on)));
    }
    group_content(ui, |ui| route(ui, words, line));
    if let Some(line) = line {
        status(ui, words, line);
        if state.status.is_some() && state.relays().is_empty() {
            paragraph(ui, &words.tr("offgrid-neighbours-no-relay"), true);
        }
        for url in &line.old_relays {
            paragraph(ui, &tr!(words, "offgrid-neighbours-old-relay", url = url), true);
        }
    }
    let facts = [
        (Icon::Eye, "offgrid-neighbours-seen"),
        (Icon::MapPin, "offgrid-neighbours-place-safety"),
        (Icon::Users, "offgrid-also-carries"),
    ];
    let facts = facts.map(|(glyph, id)| (glyph, words.tr(id).into_owned()));
    group_content(ui, |ui| icon_list(ui, &facts));
}

fn status(ui: &mut Ui, words: &Translator, line: &ErrandLine) {
    let t = theme::of(ui);
    let (ink, glyph, id) = match (line.in_use, line.answered) {
        (false, _) => (t.soft, Icon::Circle, "offgrid-neighbours-idle"),
        (true, false) => (t.soft, Icon::Clock, "offgrid-neighbours-unanswered"),
        (true, true) => (t.good, Icon::CircleCheck, "offgrid-neighbours-answered"),
    };
    let waiting =
        (line.waiting > 0).then(|| tr!(words, "offgrid-neighbours-waiting", count = line.waiting));
    status_line(ui, (ink, glyph), &words.tr(id), waiting.as_deref());
}

/// Draws the stops of a message. They are joined only once an answer has proved the route.
fn route(ui: &mut Ui, words: &Translator, line: Option<&ErrandLine>) {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let stops = [
        (Icon::Laptop, "offgrid-stop-you"),
        (Icon::Users, "offgrid-stop-neighbours"),
        (Icon::Globe, "offgrid-stop-uplink"),
        (Icon::Cloud, "offgrid-stop-relay"),
    ];
    let step = ui.available_width() / stops.len() as f32;
    let stops = stops.map(|(glyph, id)| {
        (glyph, widgets::galley(ui, Typography::Small, t.soft, &words.tr(id), step - 4.0, 3))
    });
    let captions = stops.iter().map(|(_, caption)| caption.size().y).fold(0.0, f32::max);
    let size = vec2(ui.available_width(), 2.0 * STOP_RADIUS + 12.0 + captions);
    let (all, _) = ui.allocate_exact_size(size, Sense::hover());
    let is_proved = line.is_some_and(|line| line.in_use && line.answered);
    for (index, (glyph, caption)) in stops.into_iter().enumerate() {
        let centre = side.at(all, step * (index as f32 + 0.5), 4.0 + STOP_RADIUS);
        let is_reached = is_proved || index == 0 && line.is_some();
        let ink = if is_reached { t.accent } else { t.soft };
        ui.painter().circle_filled(centre, STOP_RADIUS, widgets::mix(t.sidebar, ink, 0.15));
        icon(ui, centre, 20.0, glyph, ink);
        if index > 0 {
            let gap = STOP_RADIUS + 6.0;
            let ends = [centre - side.v(step - gap, 0.0), centre - side.v(gap, 0.0)];
            let stroke = Stroke::new(1.5, ink);
            if is_proved {
                ui.painter().line_segment(ends, stroke);
            } else {
                ui.painter().extend(Shape::dashed_line(&ends, stroke, 3.0, 5.0));
            }
        }
        let corner = pos2(centre.x - caption.size().x / 2.0, centre.y + STOP_RADIUS + 4.0);
        widgets::paint(ui, corner, caption);
    }
}
