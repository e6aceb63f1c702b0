//! The card of an incoming call. No part of it can have the keyboard focus, so that somebody who is
//! typing loses no key and answers nothing.

use eframe::egui::accesskit::Live;
use eframe::egui::{Area, Id, Order, Rect, Role, Sense, Ui, pos2, vec2};

use super::{BUTTON_HEIGHT, Button};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor, avatar, galley, is_first_click, line, seconds_shown};
use crate::state::{Action, CallAction, PersonId};
use crate::window::ViewContext;

const WIDTH: f32 = 388.0;
const MARGIN: f32 = 16.0;
const PADDING: f32 = 20.0;
const FACE: f32 = 56.0;
/// The card ignores clicks for this many seconds, since they were aimed at what it has covered.
const GUARD_SECONDS: f64 = 0.7;

/// Renders the card, above any dialog.
pub(in crate::window) fn show(ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let Some(call) = scene.state.incoming_call() else { return };
    let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), scene.words);
    let (window, who) = (ui.ctx().content_rect().shrink(MARGIN), PersonId::new(&call.identity));
    let width = WIDTH.min(window.width());
    let left = side.between(window, window.width() - width, window.width()).left();
    let size = vec2(width - 2.0 * PADDING - 2.0, FACE + MARGIN + BUTTON_HEIGHT);
    let is_armed = seconds_shown(ui, Id::unique(("incoming call", call.id))) >= GUARD_SECONDS;
    let status = words.tr("view-call-incoming");
    let content = |ui: &mut Ui| {
        let (rect, whole) = ui.allocate_exact_size(size, Sense::hover());
        ui.ctx().accesskit_node_builder(whole.id, |node| {
            node.set_role(Role::Alert);
            node.set_live(Live::Assertive);
            node.set_label(format!("{status}: {}", scene.names.disambiguate(&call.name, &who)));
        });
        avatar(ui, side.at(rect, FACE / 2.0, FACE / 2.0), FACE, &scene.face(&who, &call.name));
        let (room, at) = (rect.width() - FACE - MARGIN, |y| side.at(rect, FACE + MARGIN, y));
        // Only the name is shortened, or a long one could push the digits out.
        let digits = scene.chat_digits(&call.name, &who).unwrap_or_default();
        let tail = galley(ui, Typography::Heading, t.soft, digits, room / 2.0, 1).size().x;
        let write =
            |at, style, ink, text, room| line(ui, at, Anchor::Start, style, ink, text, room);
        let name = write(at(18.0), Typography::Heading, t.text, &call.name, room - tail - 6.0);
        write(side.end(name, -6.0), Typography::Heading, t.soft, digits, room / 2.0);
        write(at(40.0), Typography::Body, t.soft, &status, room);

        let (row, half) = (rect.with_min_y(rect.bottom() - BUTTON_HEIGHT), rect.width() / 2.0);
        let mut button = |place: Rect, key, glyph, (fill, ink), action| {
            let button = Button { key, glyph, text: &words.tr(key), fill, ink };
            if is_first_click(&button.show(ui, place, Sense::CLICK)) && is_armed {
                out.push(Action::Call(action));
            }
        };
        let (first, second) = (side.split(row, half - 4.0).0, side.split(row, half + 4.0).1);
        button(first, "call-decline", Icon::PhoneOff, (t.field, t.bad), CallAction::HangUp);
        button(second, "call-answer", Icon::Phone, (t.good, t.page), CallAction::Answer(call.id));
    };
    Area::new(Id::unique("incoming call"))
        .order(Order::Tooltip)
        .sense(Sense::CLICK)
        .fixed_pos(pos2(left, window.top()))
        .constrain(false)
        .show(ui.ctx(), |ui| widgets::card(ui).inner_margin(PADDING).show(ui, content));
}
