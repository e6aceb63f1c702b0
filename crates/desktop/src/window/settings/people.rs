//! The user's profile and privacy settings.

use eframe::egui::{Sense, Ui, vec2};
use serde_json::Value;
use tortalk_node::control::protocol::Visible;
use tortalk_node::name::{self, NameError};

use super::controls::{FieldLabels, button_row, choice_row, field, group_content};
use super::{SettingId, SettingsContext};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor, group, row_button, switch_row};
use crate::state::{Action, Page, PersonId};
use crate::tr;
use crate::window::commands::Command;
use crate::window::people::digits;

/// The offset of the hint below the user's name from the top of its row.
const HINT_TOP: f32 = 42.0;
/// The visibility options, in display order.
const VISIBLE: [Visible; 3] = [Visible::Everyone, Visible::Contacts, Visible::Nobody];

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    group(ui, "", |ui| {
        desk.show_setting(ui, SettingId::Name, |ui, desk| {
            me(ui, desk);
            super::avatar::rows(ui, desk);
        });
        let (words, digits) = (desk.scene.words, digits(&desk.scene.state.me.id));
        let own_id = tr!(words, "settings-own-id", digits = &digits);
        widgets::row(ui, &own_id, &words.tr("settings-own-id-means"), 0.0);
        // An older node has no devices.
        if desk.scene.state.devices.view.is_some() {
            desk.show_setting(ui, SettingId::Devices, |ui, desk| {
                if row_button(ui, &words.tr("devices-title"), &words.tr("devices-means")).clicked()
                {
                    desk.out.push(Action::Navigate(Page::Devices));
                }
            });
        }
    });
    let Some(settings) = &desk.scene.state.settings else { return };
    let title = desk.scene.words.tr("settings-people");
    group(ui, &title, |ui| {
        desk.show_setting(ui, SettingId::Visible, |ui, desk| {
            let words = desk.scene.words;
            let options = ["everyone", "contacts", "nobody"]
                .map(|who| words.tr(&format!("settings-visible-{who}")).into_owned());
            let chosen = VISIBLE.iter().position(|who| *who == settings.visibility).unwrap_or(0);
            let means = ["everyone", "contacts", "nobody"][chosen];
            let safety = &desk.scene.state.safety;
            let is_untrusted = safety.on && !safety.networks.iter().any(|network| network.trusted);
            let means = if is_untrusted && !desk.scene.state.is_invisible() {
                words.tr("settings-visible-untrusted")
            } else if desk.scene.state.is_discovery_off() && !desk.scene.state.is_invisible() {
                words.tr("settings-visible-no-discovery")
            } else {
                words.tr(&format!("settings-visible-{means}-means"))
            };
            let means = if desk.scene.state.hides_onion_service() {
                format!("{means} {}", words.tr("settings-visible-no-tor"))
            } else if !settings.peers.is_empty() && !desk.scene.state.is_invisible() {
                format!("{means} {}", words.tr("settings-peers-reveal"))
            } else {
                means.into_owned()
            };
            if let Some(now) = choice_row(ui, desk, SettingId::Visible, &means, &options, chosen) {
                desk.change(SettingId::Visible, Action::SetVisible(VISIBLE[now]));
            }
        });
        desk.show_setting(ui, SettingId::NewInvite, super::invite::show);
        let carried = desk.scene.state.status.as_ref().map_or(0, |status| status.carried.envelopes);
        let mut means = tr!(desk.scene.words, "settings-carry-means", count = carried);
        if carried > 0 {
            means = format!("{means} {}", desk.scene.words.tr("settings-carry-count"));
            if !settings.carry {
                means = format!("{means} {}", desk.scene.words.tr("settings-carry-off"));
            }
        }
        switch(ui, desk, SettingId::Carry, &means, settings.carry, "network.carry");
        let on = settings.read_receipts;
        let means = desk.scene.words.tr(if on { "settings-read-on" } else { "settings-read-off" });
        switch(ui, desk, SettingId::ReadReceipts, &means, on, "messages.read_receipts");
        let key = "groups.member_requests";
        if let Some(on) = desk.scene.state.setting_values.get(key).and_then(Value::as_bool) {
            let means = desk.scene.words.tr("group-member-requests-means");
            switch(ui, desk, SettingId::MemberRequests, &means, on, key);
        }
        desk.show_setting(ui, SettingId::Blocked, blocked);
    });
}

/// Renders a boolean node setting.
pub(super) fn switch(
    ui: &mut Ui,
    desk: &mut SettingsContext<'_, '_>,
    part: SettingId,
    means: &str,
    on: bool,
    key: &'static str,
) {
    desk.show_setting(ui, part, |ui, desk| {
        let mut now = on;
        if switch_row(ui, &desk.scene.words.tr(part.title()), means, &mut now) {
            desk.change(part, Action::Set(key, Value::Bool(now)));
        }
    });
}

/// Renders the user's avatar and editable name.
fn me(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let me = &desk.scene.state.me;
    let tr = |id| desk.scene.words.tr(id);
    let (room, hint) = (ui.available_width() - 84.0 - 60.0, tr("settings-name-means"));
    let hint_height =
        widgets::galley(ui, Typography::Small, t.soft, &hint, room, usize::MAX).size().y;
    let size = vec2(ui.available_width(), (HINT_TOP + hint_height + 12.0).max(80.0));
    let (row, _) = ui.allocate_exact_size(size, Sense::hover());
    let face = desk.scene.face(&me.id, &me.name);
    widgets::avatar(ui, side.start(row, 44.0), 48.0, &face);
    let no_name = tr("settings-no-name");
    let name = if me.name.is_empty() { &*no_name } else { &me.name };
    let at = side.at(row, 84.0, 30.0);
    widgets::line_label(ui, at, Anchor::Start, Typography::Heading, t.text, name, room);
    let place = side.between(row, 84.0, 84.0 + room).with_min_y(row.top() + HINT_TOP);
    widgets::wrapped_label(ui, place, Typography::Small, t.soft, &hint);
    let editing = desk.memory.typed.contains_key(&SettingId::Name);
    let (glyph, does) = if editing { (Icon::X, "cancel") } else { (Icon::Pencil, "settings-name") };
    let pencil = widgets::icon_button(ui, side.end(row, 32.0), glyph, &tr(does));
    if pencil.clicked() || editing && Command::Cancel.take(ui, desk.scene.state) {
        if editing {
            desk.memory.typed.remove(&SettingId::Name);
        } else {
            desk.memory.typed.insert(SettingId::Name, me.name.clone());
        }
    }
    let Some(mut typed) = desk.take_typed(SettingId::Name) else { return };
    // Validate early: the node would reject the name for the same reason.
    let bad = name::check(&typed).err().map(|error| match error {
        NameError::TooLong(_) => "settings-name-long",
        _ => "settings-name-letters",
    });
    let wrong = bad.map(|id| tr(id).into_owned());
    let wrong = wrong.or_else(|| desk.error_for(SettingId::Name));
    let (name, does) = (tr("settings-name"), tr("settings-save"));
    let says = FieldLabels { name: &name, hint: &name, button: &does, fresh: pencil.clicked() };
    let fits = |typed: &str| name::check(typed).is_ok();
    let mut done = false;
    group_content(ui, |ui| done = field(ui, &mut typed, &says, wrong.as_deref(), fits));
    if done {
        desk.change(SettingId::Name, Action::SetName(typed.trim().to_owned()));
    } else {
        desk.memory.typed.insert(SettingId::Name, typed);
    }
}

fn blocked(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let state = desk.scene.state;
    let all: Vec<_> =
        state.people.values().filter(|person| state.is_blocked_by_user(person)).collect();
    let title = desk.scene.words.tr(SettingId::Blocked.title());
    let means = tr!(desk.scene.words, "settings-blocked-means", count = all.len());
    if all.is_empty() {
        widgets::row(ui, &title, &means, 0.0);
        return;
    }
    if row_button(ui, &title, &means).clicked() {
        desk.toggle_expanded(SettingId::Blocked);
    }
    if !desk.is_expanded(SettingId::Blocked) {
        return;
    }
    let unblock = desk.scene.words.tr("settings-unblock");
    for person in all {
        let id: &PersonId = &person.id;
        // The digits distinguish contacts with the same name.
        let digits = id.as_str().get(..8).unwrap_or_default();
        let name = state.notes.blocked_names.get(id.as_str()).map_or_else(
            || person.name.clone(),
            |name| tr!(desk.scene.words, "settings-way-stranger", name = name),
        );
        ui.push_id(id, |ui| {
            if button_row(ui, &name, digits, &unblock) {
                desk.change(SettingId::Blocked, Action::Unblock(id.clone()));
            }
        });
    }
}
