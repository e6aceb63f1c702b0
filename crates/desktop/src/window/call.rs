//! The controls of calls: the bar of the call in progress, and the card of one that rings.

use eframe::egui::{
    Color32, Rect, Response, Role, Sense, Stroke, StrokeKind, Ui, WidgetInfo, vec2,
};

use super::ViewContext;
use super::commands::Command;
use crate::design::LayoutDirection;
use crate::design::icons::{self, Icon, icon};
use crate::design::theme::{self, R_CONTROL, Typography};
use crate::design::widgets::{focus_ring, galley, hover, mix, paint, tooltip};
use crate::state::{Action, CallAction};

mod bar;
mod card;

pub(super) use bar::{BarState, show as bar};
pub(super) use card::show as card;

const BUTTON_HEIGHT: f32 = 36.0;
/// The room for a button's icon, with its gap.
const ICON_ROOM: f32 = 24.0;

/// Handles the shortcuts. Call it before any field sees the keys.
pub(super) fn handle_keys(ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let state = scene.state;
    let (call, incoming) = (state.call(), state.incoming_call());
    let callee = state.open_chat().filter(|who| state.offers_call(who));
    for (command, action) in [
        (Command::Call, callee.map(|who| CallAction::Place(who.clone()))),
        (Command::Answer, incoming.map(|call| CallAction::Answer(call.id))),
        (Command::HangUp, call.or(incoming).map(|_| CallAction::HangUp)),
        (Command::Mute, call.map(|call| CallAction::Mute(!call.muted))),
    ] {
        out.extend(command.take(ui, state).then_some(action).flatten().map(Action::Call));
    }
}

/// Returns the colour of a disc or a button on a tinted surface.
pub(super) fn raised_fill(ui: &Ui) -> Color32 {
    let t = theme::of(ui);
    if ui.visuals().dark_mode { mix(t.selected, t.page, 0.7) } else { t.page }
}

/// A button with an icon, in the colours that phones use for calls.
struct Button<'a> {
    /// Keeps the keyboard focus while the text changes.
    key: &'static str,
    glyph: Icon,
    text: &'a str,
    fill: Color32,
    ink: Color32,
}

impl Button<'_> {
    /// Returns the width that shows `text` in full.
    fn width(ui: &Ui, text: &str) -> f32 {
        let text = galley(ui, Typography::Strong, Color32::BLACK, text, f32::INFINITY, 1);
        text.size().x.ceil() + ICON_ROOM + 24.0
    }

    /// Shows it in the middle of `place`. A square one has its text as a tooltip.
    fn show(&self, ui: &Ui, place: Rect, sense: Sense) -> Response {
        let rect = Rect::from_center_size(place.center(), vec2(place.width(), BUTTON_HEIGHT));
        let response = ui.interact(rect, ui.scope_id().with(("call", self.key)), sense);
        response.widget_info(|| WidgetInfo::labeled(Role::Button, ui.is_enabled(), self.text));
        let fill = mix(self.fill, self.ink, 0.1 * hover(ui, &response));
        let is_plain = self.fill == raised_fill(ui) && self.ink == theme::of(ui).text;
        let edge = Stroke::new(1.0, mix(fill, self.ink, if is_plain { 0.2 } else { 0.0 }));
        ui.painter().rect(rect, R_CONTROL, fill, edge, StrokeKind::Inside);
        let (side, mut center) = (LayoutDirection::of(ui), rect.center());
        let mut is_cut = rect.width() < 2.0 * BUTTON_HEIGHT - 16.0;
        if !is_cut {
            let room = rect.width() - ICON_ROOM - 16.0;
            let text = galley(ui, Typography::Strong, self.ink, self.text, room, 1);
            center -= side.v((text.size().x + ICON_ROOM) / 2.0 - 8.0, 0.0);
            is_cut = text.elided;
            paint(ui, rect.center() + side.v(ICON_ROOM / 2.0, 0.0) - text.size() / 2.0, text);
        }
        match self.glyph {
            Icon::PhoneOff => icons::hang_up_icon(ui, center, 16.0, self.ink),
            glyph => icon(ui, center, 16.0, glyph, self.ink),
        }
        focus_ring(ui, &response, rect.expand(3.0), R_CONTROL + 3);
        if is_cut { tooltip(response, self.text) } else { response }
    }
}
