//! The chat header: the contact's name, presence and menu.

use eframe::egui::{CursorIcon, Rect, Stroke, Ui, vec2};

use super::{Memory, Talk};
use crate::look::Side;
use crate::look::icons::{Icon, icon};
use crate::look::theme::{self, Type};
use crate::look::widgets::{
    self, Anchor, Face, Lead, avatar, here_dot, hit, icon_button, menu_row, tip, words,
};
use crate::say;
use crate::state::{Action, Dialog, Page};
use crate::window::presence;
use crate::window::safety::Shown;

/// Renders the header.
pub(super) fn show(
    ui: &mut Ui,
    rect: Rect,
    talk: &Talk<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    let t = theme::of(ui);
    let side = Side::of(ui);
    let (scene, person, say) = (talk.scene, talk.person, talk.scene.words);
    ui.painter().hline(rect.x_range(), rect.bottom() - 0.5, Stroke::new(1.0, t.line));
    let mut from = if rect.width() < 560.0 { 12.0 } else { 24.0 };
    if scene.narrow {
        let back = icon_button(ui, side.start(rect, 26.0), Icon::ArrowBack, &say.say("back"));
        if back.clicked() {
            out.push(Action::Go(Page::Nobody));
        }
        from = 52.0;
    }
    let face = side.start(rect, from + 20.0);
    avatar(ui, face, 40.0, &Face { key: person.id.as_str().as_bytes(), name: &person.name });
    if person.is_online() {
        here_dot(ui, face, 40.0, t.page);
    }
    from += 52.0;

    let mut end = 34.0;
    let more = icon_button(ui, side.end(rect, end), Icon::Ellipsis, &say.say("more"));
    if more.clicked() {
        memory.menu = !memory.menu;
    }
    if memory.menu {
        menu(ui, more.rect, talk, memory, out);
    }
    end += 40.0;
    if scene.narrow {
        // The sidebar is hidden, so show the Safety status here.
        let safety = Shown::of(t, scene);
        let center = side.end(rect, end);
        let name = safety.sentence(scene);
        let shield = hit(ui, Rect::from_center_size(center, vec2(36.0, 36.0)), "safety", &name);
        icon(ui, center, 20.0, safety.glyph, safety.ink);
        if shield.clicked() {
            out.push(Action::Go(Page::Nobody));
        }
        tip(shield, &name);
    } else {
        let search = icon_button(ui, side.end(rect, end), Icon::Search, &say.say("talk-search"));
        if search.clicked() {
            memory.find.turn(talk, out);
        }
    }

    let room = rect.width() - end - 26.0 - from;
    let title = side.between(rect, from - 52.0, from + room.min(240.0)).shrink2(vec2(0.0, 8.0));
    let details = say.say("contact-title");
    let open = hit(ui, title, "contact", &details).on_hover_cursor(CursorIcon::PointingHand);
    widgets::focus_ring(ui, &open, title, 8);
    if open.clicked() {
        out.push(Action::Go(Page::Contact(person.id.clone())));
    }
    let sign = if person.verified { 24.0 } else { 0.0 };
    let at = side.at(rect, from, rect.height() / 2.0 - 10.0);
    let name = words(ui, at, Anchor::Start, Type::Heading, t.text, &person.name, room - sign);
    if person.verified {
        let center = side.v(name.rect.width() + 14.0, 0.0) + at.to_vec2();
        let center = center.to_pos2();
        icon(ui, center, 16.0, Icon::BadgeCheck, t.good);
        let means = say!(say, "talk-verified", name = talk.short_name);
        let badge = hit(ui, Rect::from_center_size(center, vec2(24.0, 24.0)), "verified", &means);
        if badge.clicked() {
            out.push(Action::Ask(Dialog::Verify(person.id.clone())));
        }
        tip(badge, &means);
    }
    let (id, ink) = presence::line(t, scene, person);
    let at = side.at(rect, from, rect.height() / 2.0 + 11.0);
    words(ui, at, Anchor::Start, Type::Small, ink, &say.say(id), room);
}

/// Renders the menu of actions for the contact.
fn menu(ui: &Ui, from: Rect, talk: &Talk<'_>, memory: &mut Memory, out: &mut Vec<Action>) {
    let (say, who) = (talk.scene.words, || talk.who.clone());
    let muted = talk.scene.state.notes.is_muted(talk.who);
    let is_it = say!(say, "talk-is-it", name = talk.short_name);
    let mut search = false;
    let before = out.len();
    let close = widgets::menu(ui, "talk menu", from, |ui| {
        let mut row = |ui: &mut Ui, lead, words: &str, action| {
            let clicked = menu_row(ui, lead, words, "", false).clicked();
            out.extend(clicked.then_some(action));
        };
        let ask = Action::Ask;
        let details = say.say("contact-title");
        row(ui, Lead::Icon(Icon::UserRound), &details, Action::Go(Page::Contact(who())));
        row(ui, Lead::Icon(Icon::BadgeCheck), &is_it, ask(Dialog::Verify(who())));
        row(ui, Lead::Icon(Icon::Pencil), &say.say("talk-rename"), ask(Dialog::Rename(who())));
        let bell = if muted { Icon::Bell } else { Icon::BellOff };
        let id = if muted { "talk-unmute" } else { "talk-mute" };
        row(ui, Lead::Icon(bell), &say.say(id), Action::Mute(who(), !muted));
        let words = say.say("talk-search");
        search = menu_row(ui, Lead::Icon(Icon::Search), &words, "Ctrl F", false).clicked();
        line_between(ui);
        if talk.person.is_blocked() {
            let words = say.say("talk-unblock");
            row(ui, Lead::Icon(Icon::Ban), &words, Action::Unblock(who()));
        } else {
            row(ui, Lead::Grave(Icon::Ban), &say.say("talk-block"), ask(Dialog::Block(who())));
        }
        let remove = say.say("talk-remove");
        row(ui, Lead::Grave(Icon::UserRoundMinus), &remove, ask(Dialog::Remove(who())));
    });
    memory.menu = !(close || search || out.len() > before);
    if search {
        memory.find.turn(talk, out);
    }
}

/// Renders a separator between two groups of rows.
fn line_between(ui: &mut Ui) {
    let t = theme::of(ui);
    ui.add_space(4.0);
    let (x, y) = (ui.max_rect().x_range(), ui.cursor().top());
    ui.painter().hline(x, y, Stroke::new(1.0, t.line));
    ui.add_space(4.0);
}
