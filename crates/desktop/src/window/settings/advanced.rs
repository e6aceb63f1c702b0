//! Advanced settings (port, interfaces, peer addresses), the profile directory and the version.

use std::net::SocketAddr;
use std::path::PathBuf;

use eframe::egui::Ui;
use serde_json::Value;
use tortalk_node::HostPort;
use tortalk_node::control::protocol::SettingsLine;

use super::controls::{FieldLabels, button_row, field, group_content, is_not_blank};
use super::people::switch;
use super::{SettingId, SettingsContext};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::widgets::{self, group, row, row_button, switch_row};
use crate::state::{Action, Page, PlatformCommand, RoutesAction};
use crate::tr;

/// The lowest unprivileged port.
const PORT_MIN: u16 = 1024;

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let Some(settings) = &desk.scene.state.settings else { return };
    group(ui, "", |ui| {
        let (more, means) =
            (desk.scene.words.tr("settings-advanced"), desk.scene.words.tr("settings-more-means"));
        desk.show_setting(ui, SettingId::Advanced, |ui, desk| {
            if row_button(ui, &more, &means).clicked() {
                desk.toggle_expanded(SettingId::Advanced);
            }
        });
        if desk.is_expanded(SettingId::Advanced) {
            desk.show_setting(ui, SettingId::Port, |ui, desk| port(ui, desk, settings));
            desk.show_setting(ui, SettingId::Interfaces, |ui, desk| interfaces(ui, desk, settings));
            desk.show_setting(ui, SettingId::Peers, |ui, desk| peers(ui, desk, settings));
            let (on, key) = (settings.request_receipts, "messages.request_receipts");
            let means =
                desk.scene.words.tr(if on { "settings-hello-on" } else { "settings-hello-off" });
            switch(ui, desk, SettingId::RequestReceipts, &means, on, key);
        }
    });
    let title = desk.scene.words.tr("settings-about");
    group(ui, &title, |ui| {
        let words = desk.scene.words;
        if row_button(ui, &words.tr("settings-help"), &words.tr("settings-help-means")).clicked() {
            desk.act(Action::Platform(PlatformCommand::OpenManual));
        }
        desk.show_setting(ui, SettingId::Folder, folder);
        let version = tr!(desk.scene.words, "settings-version", version = env!("TORTALK_VERSION"));
        row(ui, "torTalk", &version, 0.0);
        if row_button(ui, &desk.scene.words.tr("settings-credits"), "").clicked() {
            desk.out.push(Action::Navigate(Page::Credits));
        }
    });
}

fn port(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, settings: &SettingsLine) {
    let words = desk.scene.words;
    let now = desk.scene.state.status.as_ref().map_or(0, |status| u64::from(status.port));
    let means = match now {
        0 => words.tr("settings-port-none").into_owned(),
        // Pass a string, so that the port gets no digit separators.
        port => tr!(words, "settings-port-means", port = &port.to_string()),
    };
    row(ui, &words.tr(SettingId::Port.title()), &means, 0.0);
    let set = settings.tcp_port.map(|port| port.to_string()).unwrap_or_default();
    let mut typed = desk.take_typed(SettingId::Port).unwrap_or_else(|| set.clone());
    let wrong = match parse_port(&typed) {
        Some(_) => desk.error_for(SettingId::Port),
        None => Some(words.tr("settings-port-wrong").into_owned()),
    };
    let (name, hint, does) = (
        words.tr(SettingId::Port.title()),
        words.tr("settings-port-any"),
        words.tr("settings-save"),
    );
    let says = FieldLabels { name: &name, hint: &hint, button: &does, fresh: false };
    let ready = |typed: &str| typed.trim() != set && parse_port(typed).is_some();
    let mut done = false;
    group_content(ui, |ui| done = field(ui, &mut typed, &says, wrong.as_deref(), ready));
    if done && let Some(port) = parse_port(&typed) {
        desk.change(SettingId::Port, Action::Set("network.tcp_port", port));
    }
    if typed.trim() != set && !done {
        desk.memory.typed.insert(SettingId::Port, typed);
    }
}

/// Parses the typed port into a setting value; `null` means any port.
fn parse_port(typed: &str) -> Option<Value> {
    if typed.trim().is_empty() {
        return Some(Value::Null);
    }
    typed.trim().parse::<u16>().ok().filter(|port| *port >= PORT_MIN).map(Value::from)
}

/// Renders the choice between all suitable interfaces and a named set.
fn interfaces(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, settings: &SettingsLine) {
    const KEY: &str = "network.interfaces";
    let words = desk.scene.words;
    let mut all = settings.interfaces.is_none();
    let title = words.tr(SettingId::Interfaces.title());
    let means = words.tr(if all { "settings-interfaces-on" } else { "settings-interfaces-off" });
    if switch_row(ui, &title, &means, &mut all) {
        let here = || Value::from(settings.interfaces_here.clone());
        let value = if all { Value::Null } else { here() };
        desk.change(SettingId::Interfaces, Action::Set(KEY, value));
    }
    let Some(named) = &settings.interfaces else { return };
    let mut known: Vec<&String> = settings.interfaces_here.iter().chain(named).collect();
    known.sort();
    known.dedup();
    for name in known {
        let mut used = named.contains(name);
        let here = settings.interfaces_here.contains(name);
        let gone = words.tr("settings-interface-gone");
        // The list cannot be empty.
        let is_last = used && named.len() == 1;
        let row = |ui: &mut Ui| switch_row(ui, name, if here { "" } else { &gone }, &mut used);
        if ui.add_enabled_ui(!is_last, row).inner {
            let mut now = named.clone();
            now.retain(|other| other != name);
            now.extend(used.then(|| name.clone()));
            desk.change(SettingId::Interfaces, Action::Set(KEY, Value::from(now)));
        }
    }
}

/// Renders the addresses of peers that discovery does not find.
fn peers(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, settings: &SettingsLine) {
    let words = desk.scene.words;
    let title = words.tr(SettingId::Peers.title());
    let means = if desk.scene.state.is_invisible() {
        words.tr("settings-peers-unused").into_owned()
    } else {
        format!("{} {}", words.tr("settings-peers-means"), words.tr("settings-peers-reveal"))
    };
    row(ui, &title, &means, 0.0);
    for address in &settings.peers {
        let is_ip = address.starts_with('[') || address.parse::<SocketAddr>().is_ok();
        let is_unused = desk.scene.state.safety.on && !is_ip;
        let unused = words.tr("settings-peer-name-unused");
        let place = row(ui, address, if is_unused { &unused } else { "" }, 48.0);
        let remove = tr!(words, "settings-peer-remove", address = address);
        let at = LayoutDirection::of(ui).end(place, 28.0);
        if widgets::icon_button(ui, at, Icon::Trash, &remove).clicked() {
            desk.change(
                SettingId::Peers,
                Action::Routes(RoutesAction::RemovePeer(address.clone())),
            );
        }
    }
    // Clear the field once the address appears in the list above.
    let typed = desk.take_typed(SettingId::Peers).filter(|typed| !settings.peers.contains(typed));
    let mut typed = typed.unwrap_or_default();
    let wrong = desk.error_for(SettingId::Peers);
    let (name, does) = (words.tr("settings-peer-address"), words.tr("settings-peer-add"));
    let says = FieldLabels { name: &name, hint: "192.168.1.7:45454", button: &does, fresh: false };
    let before = typed.clone();
    let mut done = false;
    group_content(ui, |ui| done = field(ui, &mut typed, &says, wrong.as_deref(), is_not_blank));
    if typed != before {
        desk.memory.validation_error = None;
    }
    let parsed = HostPort::parse_peer(&typed, tortalk_node::DEFAULT_PORT);
    if done && parsed.is_err() {
        desk.memory.validation_error = Some((SettingId::Peers, "settings-peer-wrong"));
    } else if done && let Ok(peer) = parsed {
        typed = peer.to_string();
        desk.change(SettingId::Peers, Action::Routes(RoutesAction::AddPeer(typed.clone())));
    }
    if !typed.is_empty() {
        desk.memory.typed.insert(SettingId::Peers, typed);
    }
    let own = &desk.scene.state.routes.line.addresses;
    if !own.is_empty() {
        row(ui, &words.tr("routes-own-addresses"), &own.join("\n"), 0.0);
    }
}

fn folder(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let Some(status) = &desk.scene.state.status else { return };
    let words = desk.scene.words;
    let (title, does) = (words.tr(SettingId::Folder.title()), words.tr("settings-folder-show"));
    if button_row(ui, &title, &status.profile, &does) {
        let show = PlatformCommand::Show(PathBuf::from(&status.profile));
        desk.change(SettingId::Folder, Action::Platform(show));
    }
}
