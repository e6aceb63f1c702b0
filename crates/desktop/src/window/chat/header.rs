//! The chat header: the contact's name, presence and menu.

use eframe::egui::{Color32, CursorIcon, Pos2, Rect, Stroke, Ui, vec2};

use super::{ChatContext, ChatViewState};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{
    self, Anchor, MenuIcon, avatar, click_area, icon_button, line_label, menu_row, online_dot,
    tooltip,
};
use crate::i18n::units::duration;
use crate::state::{Action, CallAction, Dialog, Page};
use crate::tr;
use crate::window::chat_view;
use crate::window::commands::Command;
use crate::window::conversation::menu_rows;
use crate::window::group_offers as offers;
use crate::window::safety::SafetyIndicator;

/// The space between a name and its digits.
const DIGITS_GAP: f32 = 6.0;

/// Renders the header.
pub(super) fn show(
    ui: &mut Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    memory: &mut ChatViewState,
    out: &mut Vec<Action>,
) {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let (scene, person, tr) = (talk.scene, talk.person, talk.scene.words);
    ui.painter().hline(rect.x_range(), rect.bottom() - 0.5, Stroke::new(1.0, t.line));
    let mut from = if rect.width() < 560.0 { 12.0 } else { 24.0 };
    if scene.narrow {
        let back = icon_button(ui, side.start(rect, 26.0), Icon::ArrowBack, &tr.tr("back"));
        if back.clicked() {
            out.push(Action::Navigate(Page::Empty));
        }
        from = 52.0;
    }
    let face = side.start(rect, from + 20.0);
    avatar(ui, face, 40.0, &scene.face(&person.id, &person.name));
    if person.is_online() {
        online_dot(ui, face, 40.0, t.page);
    }
    from += 52.0;

    let mut end = 34.0;
    let more = icon_button(ui, side.end(rect, end), Icon::Ellipsis, &tr.tr("more"));
    if more.clicked() {
        memory.menu = !memory.menu;
    }
    if memory.menu {
        menu(ui, more.rect, talk, memory, out);
    }
    end += 40.0;
    if scene.narrow {
        // The sidebar is hidden, so show the Safety status here.
        let safety = SafetyIndicator::of(t, scene);
        let center = side.end(rect, end);
        let name = safety.sentence(scene);
        let shield =
            click_area(ui, Rect::from_center_size(center, vec2(36.0, 36.0)), "safety", &name);
        icon(ui, center, 20.0, safety.glyph, safety.ink);
        if shield.clicked() {
            out.push(Action::Navigate(Page::Safety));
        }
        tooltip(shield, &name);
    } else {
        let search = icon_button(ui, side.end(rect, end), Icon::Search, &tr.tr("talk-search"));
        if search.clicked() {
            memory.find.start();
        }
        end += 40.0;
        if icon_button(ui, side.end(rect, end), Icon::Images, &tr.tr("files-media")).clicked() {
            out.push(Action::Navigate(Page::Media(person.id.clone())));
        }
    }
    // During the call with this contact, the bar above has its controls.
    let is_in_call = scene.state.call().is_some_and(|call| call.identity == talk.who.as_str());
    if scene.state.offers_call(talk.who) && !is_in_call {
        end += 40.0;
        let call = icon_button(ui, side.end(rect, end), Icon::Phone, &tr.tr("call-start"));
        if widgets::is_first_click(&call) {
            out.push(Action::Call(CallAction::Place(talk.who.clone())));
        }
    }

    let room = rect.width() - end - 26.0 - from;
    let title = side.between(rect, from - 52.0, from + room.min(240.0)).shrink2(vec2(0.0, 8.0));
    let details = tr.tr(crate::window::conversation::details_id(scene, &person.id));
    if !person.id.is_note_to_self() {
        let open =
            click_area(ui, title, "contact", &details).on_hover_cursor(CursorIcon::PointingHand);
        widgets::focus_ring(ui, &open, title, 8);
        if open.clicked() {
            out.push(Action::Navigate(Page::Contact(person.id.clone())));
        }
    }
    let sign = if person.verified { 24.0 } else { 0.0 };
    let at = side.at(rect, from, rect.height() / 2.0 - 10.0);
    let width = name(ui, at, room - sign, talk);
    if scene.state.is_verified(person) {
        let center = side.v(width + 14.0, 0.0) + at.to_vec2();
        let center = center.to_pos2();
        icon(ui, center, 16.0, Icon::BadgeCheck, t.good);
        let means = tr!(tr, "talk-verified", name = talk.short_name);
        let badge =
            click_area(ui, Rect::from_center_size(center, vec2(24.0, 24.0)), "verified", &means);
        if badge.clicked() {
            out.push(Action::OpenDialog(Dialog::Verify(person.id.clone())));
        }
        tooltip(badge, &means);
    }
    let (status, ink) = chat_view::status(t, scene, talk.who);
    let row = side
        .between(rect, from, from + room)
        .with_min_y(rect.center().y + 1.0)
        .with_max_y(rect.center().y + 21.0);
    if person.is_group {
        let (at, most) =
            (side.start(row, 0.0), if person.chat.timer_s > 0 { room * 0.6 } else { room });
        let width =
            line_label(ui, at, Anchor::Start, Typography::Small, ink, &status, most).rect.width();
        if person.chat.timer_s > 0 {
            widgets::line(
                ui,
                side.start(row, width + 5.0),
                Anchor::Middle,
                Typography::Small,
                t.soft,
                "·",
                10.0,
            );
            timer(ui, side.split(row, width + 10.0).1, (Typography::Small, t.soft), talk, out);
        }
        return;
    }
    let taken = timer(ui, row, (Typography::Label, t.accent), talk, out);
    line_label(
        ui,
        side.start(row, taken),
        Anchor::Start,
        Typography::Small,
        ink,
        &status,
        room - taken,
    );
}

/// Renders the name, and the digits that tell it from a similar one. Only the name is truncated,
/// or an impostor could push the digits out with a long one. Returns the width taken.
fn name(ui: &Ui, at: Pos2, room: f32, talk: &ChatContext<'_>) -> f32 {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let label = |at, ink, text: &str, room| {
        line_label(ui, at, Anchor::Start, Typography::Heading, ink, text, room).rect.width()
    };
    let title = talk.scene.title_of(talk.who);
    let Some(digits) = talk.scene.chat_digits(&title, talk.who) else {
        return label(at, t.text, &title, room);
    };
    let tail = widgets::galley(ui, Typography::Heading, t.soft, digits, room / 2.0, 1).size().x;
    let width = label(at, t.text, &title, room - tail - DIGITS_GAP) + DIGITS_GAP;
    width + label(at + side.v(width, 0.0), t.soft, digits, room / 2.0)
}

/// Renders the current timer, if it is on, at the start of `row`. Returns the width taken.
fn timer(
    ui: &Ui,
    row: Rect,
    (style, ink): (Typography, Color32),
    talk: &ChatContext<'_>,
    out: &mut Vec<Action>,
) -> f32 {
    let (side, words) = (LayoutDirection::of(ui), talk.scene.words);
    if talk.person.chat.timer_s == 0 {
        return 0.0;
    }
    let time = duration(words, talk.person.chat.timer_s);
    icon(ui, side.start(row, 7.0), 14.0, Icon::Timer, ink);
    let (at, room) = (side.start(row, 18.0), row.width() * 0.6);
    let width = 18.0 + widgets::line(ui, at, Anchor::Start, style, ink, &time, room).width();
    let (place, name) =
        (side.between(row, -2.0, width + 2.0), tr!(words, "chat-timer-current", time = &time));
    let response = click_area(ui, place, "timer", &name);
    widgets::focus_ring(ui, &response, place, 4);
    if tooltip(response, &name).clicked() {
        let is_offered = talk.scene.state.group(talk.who).is_none_or(offers::can_manage);
        out.push(match is_offered {
            true => Action::OpenDialog(Dialog::Timer(talk.who.clone())),
            false => Action::Navigate(Page::Contact(talk.who.clone())),
        });
    }
    width + 12.0
}

/// Renders the menu of actions for the conversation.
fn menu(
    ui: &Ui,
    from: Rect,
    talk: &ChatContext<'_>,
    memory: &mut ChatViewState,
    out: &mut Vec<Action>,
) {
    let (mut search, mut chosen) = (false, None);
    let close = widgets::menu(ui, "talk menu", from, |ui| {
        let label = talk.scene.words.tr("talk-search");
        search = menu_row(ui, MenuIcon::Icon(Icon::Search), &label, &Command::Find.keys(), false)
            .clicked();
        chosen = menu_rows(ui, talk.person, talk.scene);
    });
    memory.menu = !(close || search || chosen.is_some());
    out.extend(chosen);
    if search {
        memory.find.start();
    }
}
