//! The Safety page: its status, Tor's status, the route of each connection and the trusted
//! networks.

use eframe::egui::{Ui, vec2};
use serde_json::Value;
use tortalk_client::doctor;
use tortalk_client::strings::safety::{SafetySummary, shown_ways};
use tortalk_node::control::protocol::{OnionServiceState, TorState, Way, WayLine, WayTo, WhichTor};
use tortalk_node::find_bridges;

use super::controls::{FieldLabels, field, group_content, is_not_blank};
use super::{SettingId, SettingsContext, page};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, ButtonKind, group, row, switch_row};
use crate::state::Action;
use crate::tr;
use crate::window::finding_text::answer;
use crate::window::safety::SafetyIndicator;

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let shown = SafetyIndicator::of(theme::of(ui), desk.scene);
    let (title, more) = (shown.sentence(desk.scene), shown.explanation(desk.scene));
    page::summary(ui, shown.ink, shown.glyph, &title, &more);
    page::notice(ui, desk);
    buttons(ui, desk);
    ui.add_space(32.0);
    group(ui, "", |ui| tor(ui, desk));
    if !desk.scene.state.safety.ways.is_empty() {
        let title = desk.scene.words.tr("settings-ways");
        group(ui, &title, |ui| {
            for line in &shown_ways(&desk.scene.state.safety) {
                row(ui, &remote_name(desk, line), &describe_route(desk, line), 0.0);
            }
        });
    }
    networks(ui, desk);
    desk.show_setting(ui, SettingId::Bridges, bridges);
}

fn buttons(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let words = desk.scene.words;
    let stand = desk.scene.state.safety_status();
    let off = matches!(stand, SafetySummary::Off | SafetySummary::TurningOff);
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing = vec2(8.0, 8.0);
        let (kind, id) = if off {
            (ButtonKind::Primary, "side-safety-turn-on")
        } else {
            (ButtonKind::Secondary, "side-safety-turn-off")
        };
        if widgets::button(ui, kind, None, &words.tr(id), None).clicked() {
            desk.act(Action::Safety(off));
        }
        let other = words.tr("settings-other-ways");
        if stand == SafetySummary::On
            && widgets::button(ui, ButtonKind::Secondary, None, &other, None).clicked()
        {
            desk.act(Action::NewCircuits);
        }
    });
}

/// Renders Tor's status or the reason for its failure, and the last error.
fn tor(ui: &mut Ui, desk: &SettingsContext<'_, '_>) {
    let words = desk.scene.words;
    let safety = &desk.scene.state.safety;
    let percent = u64::from(safety.tor.percent.unwrap_or(0));
    // With Safety on, the heading shows the failure. With it off, one of the user's relays may
    // still need Tor.
    let is_above = matches!(desk.scene.state.safety_status(), SafetySummary::CutOff(_));
    let trouble = doctor::tor_trouble(&safety.tor).filter(|_| !is_above);
    let does = match (trouble, safety.tor.state, safety.tor.which) {
        (Some(trouble), ..) => {
            let (is, to_do) = answer(words, &trouble.into());
            format!("{is}. {to_do}")
        }
        // The heading has the reason; a stalled start is not progress.
        _ if is_above => words.tr("settings-tor-fails").into_owned(),
        (_, TorState::Off, _) => words.tr("settings-tor-off").into_owned(),
        (_, TorState::Looking, _) => tr!(words, "settings-tor-starting", percent = 0_u64),
        (_, TorState::Starting, _) => tr!(words, "settings-tor-starting", percent = percent),
        (_, TorState::Working, Some(WhichTor::Running)) => {
            let at = safety.tor.socks.as_deref().unwrap_or_default();
            tr!(words, "settings-tor-running", at = at)
        }
        (_, TorState::Working, _) => words.tr("settings-tor-private").into_owned(),
        _ => words.tr("settings-tor-fails").into_owned(),
    };
    // A proper name, so it is not translated.
    row(ui, "Tor", &does, 0.0);
    let service = match safety.onion_service {
        _ if safety.tor.state != TorState::Working => None,
        _ if desk.scene.state.hides_onion_service() => Some("settings-visible-no-tor"),
        OnionServiceState::Up => Some("settings-service-up"),
        OnionServiceState::Announcing => Some("settings-service-soon"),
        _ if safety.on && safety.tor.control == Some(false) => Some("settings-service-relays"),
        _ => None,
    };
    if let Some(service) = service {
        row(ui, &words.tr("settings-service"), &words.tr(service), 0.0);
    }
    if let Some(error) = &safety.last_error {
        row(ui, &words.tr("settings-last-error"), error, 0.0);
    }
}

/// Returns the name of a connection's remote party. The node names a stranger by their identity's
/// first digits.
fn remote_name(desk: &SettingsContext<'_, '_>, line: &WayLine) -> String {
    if line.what == WayTo::OtherRelay {
        return tr!(desk.scene.words, "settings-way-other-relay", name = &line.name);
    }
    if line.what != WayTo::Neighbour {
        return line.name.clone();
    }
    let near = desk.scene.state.nearby.values().find(|one| one.id.as_str().starts_with(&line.name));
    let name = near.map(|near| near.name.trim()).filter(|name| !name.is_empty());
    tr!(desk.scene.words, "settings-way-stranger", name = name.unwrap_or(&line.name))
}

fn describe_route(desk: &SettingsContext<'_, '_>, line: &WayLine) -> String {
    let way = desk.scene.words.tr(match line.way {
        Way::Onion => "settings-way-onion",
        Way::Tor => "settings-way-tor",
        Way::Network => "settings-way-network",
        Way::Direct => "settings-way-direct",
        Way::None => "settings-way-none",
        _ => "settings-way-other",
    });
    if line.up { way.into_owned() } else { tr!(desk.scene.words, "settings-way-down", way = &*way) }
}

/// Renders a trust switch for each network.
fn networks(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let words = desk.scene.words;
    let networks = &desk.scene.state.safety.networks;
    if networks.is_empty() {
        return;
    }
    group(ui, &words.tr("settings-networks"), |ui| {
        for network in networks {
            let mut trusted = network.trusted;
            let name = tr!(words, "settings-trust", name = &network.interface);
            let unknown = words.tr("settings-trust-unknown");
            let identity = if network.identity.is_empty() { &*unknown } else { &network.identity };
            if switch_row(ui, &name, identity, &mut trusted) {
                desk.act(Action::Trust(network.interface.clone(), trusted));
            }
        }
        group_content(ui, |ui| {
            for id in ["settings-networks-means", "settings-networks-earlier"] {
                widgets::label(ui, Typography::Small, theme::of(ui).soft, &words.tr(id));
            }
        });
    });
}

/// Renders the bridges, for networks that block Tor.
fn bridges(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    const KEY: &str = "tor.bridges";
    let words = desk.scene.words;
    let Some(settings) = &desk.scene.state.settings else { return };
    let known = &settings.bridges;
    let mut typed = desk.take_typed(SettingId::Bridges).unwrap_or_default();
    let title = words.tr(SettingId::Bridges.title());
    group(ui, &title, |ui| {
        for bridge in known {
            let place = row(ui, bridge, "", 48.0);
            let remove = tr!(words, "settings-relay-remove", url = bridge);
            let at = LayoutDirection::of(ui).end(place, 28.0);
            if widgets::icon_button(ui, at, Icon::Trash, &remove).clicked() {
                let rest = known.iter().filter(|other| *other != bridge).cloned().collect();
                desk.change(SettingId::Bridges, Action::Set(KEY, value(rest)));
            }
        }
        let means = tr!(words, "settings-bridges-means", page = doctor::BRIDGES);
        let does = words.tr("settings-relay-add");
        let wrong = desk.error_for(SettingId::Bridges);
        let says = FieldLabels { name: &title, hint: &title, button: &does, fresh: false };
        let (before, mut done) = (typed.clone(), false);
        group_content(ui, |ui| {
            ui.add_space(12.0);
            widgets::label(ui, Typography::Small, theme::of(ui).soft, &means);
            ui.add_space(8.0);
            done = field(ui, &mut typed, &says, wrong.as_deref(), is_not_blank);
        });
        desk.memory.validation_error.take_if(|_| typed != before);
        if done {
            let new = find_bridges(&typed);
            if new.is_empty() {
                desk.memory.validation_error = Some((SettingId::Bridges, "settings-bridge-wrong"));
            } else {
                let mut all = known.clone();
                all.extend(new.into_iter().filter(|line| !known.contains(line)));
                desk.change(SettingId::Bridges, Action::Set(KEY, value(all)));
                typed.clear();
            }
        }
    });
    if !typed.is_empty() {
        desk.memory.typed.insert(SettingId::Bridges, typed);
    }
}

/// Converts a list to a setting value. An empty list becomes `null`.
fn value(list: Vec<String>) -> Value {
    if list.is_empty() { Value::Null } else { Value::from(list) }
}
