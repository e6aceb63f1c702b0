//! The user's profile and privacy settings.

use eframe::egui::{Sense, Ui, vec2};
use serde_json::Value;
use tortalk_node::control::protocol::Visible;
use tortalk_node::name::{self, NameError};

use super::controls::{Says, button_row, few, field, inside};
use super::{Desk, Part};
use crate::look::Side;
use crate::look::icons::Icon;
use crate::look::theme::{self, Type};
use crate::look::widgets::{self, Anchor, Face, group, on_off, row_button};
use crate::say;
use crate::state::{Action, PersonId};

/// The visibility options, in display order.
const VISIBLE: [Visible; 3] = [Visible::Everyone, Visible::Contacts, Visible::Nobody];

pub(super) fn show(ui: &mut Ui, desk: &mut Desk<'_, '_>) {
    group(ui, "", |ui| desk.part(ui, Part::Name, me));
    let Some(settings) = &desk.scene.state.settings else { return };
    let title = desk.scene.words.say("settings-people");
    group(ui, &title, |ui| {
        desk.part(ui, Part::Visible, |ui, desk| {
            let words = desk.scene.words;
            let options = ["everyone", "contacts", "nobody"]
                .map(|who| words.say(&format!("settings-visible-{who}")).into_owned());
            let chosen = VISIBLE.iter().position(|who| *who == settings.visibility).unwrap_or(0);
            let means = ["everyone", "contacts", "nobody"][chosen];
            let safety = &desk.scene.state.safety;
            let means = if safety.on && !safety.networks.iter().any(|network| network.trusted) {
                words.say("settings-visible-untrusted")
            } else {
                words.say(&format!("settings-visible-{means}-means"))
            };
            if let Some(now) = few(ui, desk, Part::Visible, &means, &options, chosen) {
                desk.change(Part::Visible, Action::SetVisible(VISIBLE[now]));
            }
        });
        let carried = desk.scene.state.status.as_ref().map_or(0, |status| status.carried.envelopes);
        let means = say!(desk.scene.words, "settings-carry-means", count = carried);
        switch(ui, desk, Part::Carry, &means, settings.carry, "network.carry");
        let on = settings.read_receipts;
        let means = desk.scene.words.say(if on { "settings-read-on" } else { "settings-read-off" });
        switch(ui, desk, Part::ReadReceipts, &means, on, "messages.read_receipts");
        desk.part(ui, Part::Blocked, blocked);
    });
}

/// Renders a boolean node setting.
pub(super) fn switch(
    ui: &mut Ui,
    desk: &mut Desk<'_, '_>,
    part: Part,
    means: &str,
    on: bool,
    key: &'static str,
) {
    desk.part(ui, part, |ui, desk| {
        let mut now = on;
        if on_off(ui, &desk.scene.words.say(part.title()), means, &mut now) {
            desk.change(part, Action::Set(key, Value::Bool(now)));
        }
    });
}

/// Renders the user's avatar and editable name.
fn me(ui: &mut Ui, desk: &mut Desk<'_, '_>) {
    let t = theme::of(ui);
    let side = Side::of(ui);
    let me = &desk.scene.state.me;
    let say = |id| desk.scene.words.say(id);
    let (row, _) = ui.allocate_exact_size(vec2(ui.available_width(), 80.0), Sense::hover());
    let face = Face { key: me.id.as_str().as_bytes(), name: &me.name };
    widgets::avatar(ui, side.start(row, 44.0), 48.0, &face);
    let room = row.width() - 84.0 - 60.0;
    let no_name = say("settings-no-name");
    let name = if me.name.is_empty() { &*no_name } else { &me.name };
    let line = |y, step, ink, text: &str| {
        widgets::words(ui, side.at(row, 84.0, y), Anchor::Start, step, ink, text, room);
    };
    line(30.0, Type::Heading, t.text, name);
    line(51.0, Type::Small, t.soft, &say("settings-name-means"));
    let pencil = widgets::icon_button(ui, side.end(row, 32.0), Icon::Pencil, &say("settings-name"));
    let editing = matches!(desk.memory.typed, Some((Part::Name, _)));
    if pencil.clicked() {
        desk.memory.typed = (!editing).then(|| (Part::Name, me.name.clone()));
    }
    let Some(mut typed) = desk.typed(Part::Name) else { return };
    // Validate early: the node would reject the name for the same reason.
    let bad = name::check(&typed).err().map(|error| match error {
        NameError::TooLong(_) => "settings-name-long",
        _ => "settings-name-letters",
    });
    let wrong = bad.map(|id| say(id).into_owned());
    let wrong = wrong.or_else(|| desk.wrong(Part::Name));
    let (name, does) = (say("settings-name"), say("settings-save"));
    let says = Says { name: &name, hint: &name, does: &does, fresh: pencil.clicked() };
    let fits = |typed: &str| name::check(typed).is_ok();
    let mut done = false;
    inside(ui, |ui| done = field(ui, &mut typed, &says, wrong.as_deref(), fits));
    if done {
        desk.change(Part::Name, Action::SetName(typed.trim().to_owned()));
    } else {
        desk.memory.typed = Some((Part::Name, typed));
    }
}

fn blocked(ui: &mut Ui, desk: &mut Desk<'_, '_>) {
    let state = desk.scene.state;
    let all: Vec<_> = state.people.values().filter(|person| person.is_blocked()).collect();
    let title = desk.scene.words.say(Part::Blocked.title());
    let means = say!(desk.scene.words, "settings-blocked-means", count = all.len());
    if all.is_empty() {
        widgets::row(ui, &title, &means, 0.0);
        return;
    }
    if row_button(ui, &title, &means).clicked() {
        desk.fold(Part::Blocked);
    }
    if !desk.is_unfolded(Part::Blocked) {
        return;
    }
    let unblock = desk.scene.words.say("settings-unblock");
    for person in all {
        let id: &PersonId = &person.id;
        // The digits distinguish contacts with the same name.
        let digits = id.as_str().get(..8).unwrap_or_default();
        ui.push_id(id, |ui| {
            if button_row(ui, &person.name, digits, &unblock) {
                desk.change(Part::Blocked, Action::Unblock(id.clone()));
            }
        });
    }
}
