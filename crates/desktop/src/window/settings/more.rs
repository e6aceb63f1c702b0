//! Advanced settings (port, interfaces, peer addresses), the profile directory and the version.

use std::path::PathBuf;

use eframe::egui::Ui;
use serde_json::Value;
use tortalk_node::HostPort;
use tortalk_node::control::protocol::SettingsLine;

use super::controls::{Says, button_row, field, inside, is_there};
use super::people::switch;
use super::{Desk, Part};
use crate::look::Side;
use crate::look::icons::Icon;
use crate::look::widgets::{self, group, on_off, row, row_button};
use crate::say;
use crate::state::{Action, Machine, Page};

/// The lowest unprivileged port.
const PORT_MIN: u16 = 1024;

pub(super) fn show(ui: &mut Ui, desk: &mut Desk<'_, '_>) {
    let Some(settings) = &desk.scene.state.settings else { return };
    group(ui, "", |ui| {
        let (more, means) = (
            desk.scene.words.say("settings-advanced"),
            desk.scene.words.say("settings-more-means"),
        );
        if row_button(ui, &more, &means).clicked() {
            desk.fold(Part::More);
        }
        if desk.is_unfolded(Part::More) {
            desk.part(ui, Part::Port, |ui, desk| port(ui, desk, settings));
            desk.part(ui, Part::Interfaces, |ui, desk| interfaces(ui, desk, settings));
            desk.part(ui, Part::Peers, |ui, desk| peers(ui, desk, settings));
            let (on, key) = (settings.request_receipts, "messages.request_receipts");
            let means =
                desk.scene.words.say(if on { "settings-hello-on" } else { "settings-hello-off" });
            switch(ui, desk, Part::RequestReceipts, &means, on, key);
        }
    });
    let title = desk.scene.words.say("settings-about");
    group(ui, &title, |ui| {
        desk.part(ui, Part::Folder, folder);
        let version =
            say!(desk.scene.words, "settings-version", version = env!("CARGO_PKG_VERSION"));
        row(ui, "torTalk", &version, 0.0);
        if row_button(ui, &desk.scene.words.say("settings-credits"), "").clicked() {
            desk.out.push(Action::Go(Page::Credits));
        }
    });
}

fn port(ui: &mut Ui, desk: &mut Desk<'_, '_>, settings: &SettingsLine) {
    let words = desk.scene.words;
    let now = desk.scene.state.status.as_ref().map_or(0, |status| u64::from(status.port));
    let means = match now {
        0 => words.say("settings-port-none").into_owned(),
        // Pass a string, so that the port gets no digit separators.
        port => say!(words, "settings-port-means", port = &port.to_string()),
    };
    row(ui, &words.say(Part::Port.title()), &means, 0.0);
    let set = settings.tcp_port.map(|port| port.to_string()).unwrap_or_default();
    let mut typed = desk.typed(Part::Port).unwrap_or_else(|| set.clone());
    let wrong = match wanted(&typed) {
        Some(_) => desk.wrong(Part::Port),
        None => Some(words.say("settings-port-wrong").into_owned()),
    };
    let (name, hint, does) =
        (words.say(Part::Port.title()), words.say("settings-port-any"), words.say("settings-save"));
    let says = Says { name: &name, hint: &hint, does: &does, fresh: false };
    let ready = |typed: &str| typed.trim() != set && wanted(typed).is_some();
    let mut done = false;
    inside(ui, |ui| done = field(ui, &mut typed, &says, wrong.as_deref(), ready));
    if done && let Some(port) = wanted(&typed) {
        desk.change(Part::Port, Action::Set("network.tcp_port", port));
    }
    if typed.trim() != set && !done {
        desk.memory.typed = Some((Part::Port, typed));
    }
}

/// Parses the typed port into a setting value; `null` means any port.
fn wanted(typed: &str) -> Option<Value> {
    if typed.trim().is_empty() {
        return Some(Value::Null);
    }
    typed.trim().parse::<u16>().ok().filter(|port| *port >= PORT_MIN).map(Value::from)
}

/// Renders the choice between all suitable interfaces and a named set.
fn interfaces(ui: &mut Ui, desk: &mut Desk<'_, '_>, settings: &SettingsLine) {
    const KEY: &str = "network.interfaces";
    let words = desk.scene.words;
    let mut all = settings.interfaces.is_none();
    let title = words.say(Part::Interfaces.title());
    let means = words.say(if all { "settings-interfaces-on" } else { "settings-interfaces-off" });
    if on_off(ui, &title, &means, &mut all) {
        let here = || Value::from(settings.interfaces_here.clone());
        let value = if all { Value::Null } else { here() };
        desk.change(Part::Interfaces, Action::Set(KEY, value));
    }
    let Some(named) = &settings.interfaces else { return };
    let mut known: Vec<&String> = settings.interfaces_here.iter().chain(named).collect();
    known.sort();
    known.dedup();
    for name in known {
        let mut used = named.contains(name);
        let here = settings.interfaces_here.contains(name);
        let gone = words.say("settings-interface-gone");
        if on_off(ui, name, if here { "" } else { &gone }, &mut used) {
            let mut now = named.clone();
            now.retain(|other| other != name);
            now.extend(used.then(|| name.clone()));
            desk.change(Part::Interfaces, Action::Set(KEY, Value::from(now)));
        }
    }
}

/// Renders the addresses of peers that discovery does not find.
fn peers(ui: &mut Ui, desk: &mut Desk<'_, '_>, settings: &SettingsLine) {
    const KEY: &str = "network.peers";
    let words = desk.scene.words;
    let title = words.say(Part::Peers.title());
    row(ui, &title, &words.say("settings-peers-means"), 0.0);
    for address in &settings.peers {
        let place = row(ui, address, "", 48.0);
        let remove = say!(words, "settings-peer-remove", address = address);
        let at = Side::of(ui).end(place, 28.0);
        if widgets::icon_button(ui, at, Icon::Trash, &remove).clicked() {
            let mut now = settings.peers.clone();
            now.retain(|other| other != address);
            desk.change(Part::Peers, Action::Set(KEY, Value::from(now)));
        }
    }
    // Clear the field once the address appears in the list above.
    let typed = desk.typed(Part::Peers).filter(|typed| !settings.peers.contains(typed));
    let mut typed = typed.unwrap_or_default();
    let wrong = desk.wrong(Part::Peers);
    let (name, does) = (words.say("settings-peer-address"), words.say("settings-peer-add"));
    let says = Says { name: &name, hint: "192.168.1.7:45454", does: &does, fresh: false };
    let before = typed.clone();
    let mut done = false;
    inside(ui, |ui| done = field(ui, &mut typed, &says, wrong.as_deref(), is_there));
    if typed != before {
        desk.memory.mistake = None;
    }
    if done && typed.trim().parse::<HostPort>().is_err() {
        desk.memory.mistake = Some((Part::Peers, "settings-peer-wrong"));
    } else if done {
        let mut now = settings.peers.clone();
        now.push(typed.trim().to_owned());
        desk.change(Part::Peers, Action::Set(KEY, Value::from(now)));
    }
    if !typed.is_empty() {
        desk.memory.typed = Some((Part::Peers, typed));
    }
}

fn folder(ui: &mut Ui, desk: &mut Desk<'_, '_>) {
    let Some(status) = &desk.scene.state.status else { return };
    let words = desk.scene.words;
    let (title, does) = (words.say(Part::Folder.title()), words.say("settings-folder-show"));
    if button_row(ui, &title, &status.profile, &does) {
        let show = Machine::Show(PathBuf::from(&status.profile));
        desk.change(Part::Folder, Action::Machine(show));
    }
}
