//! Connectivity settings: relays, and links to the Safety and diagnostics pages.

use eframe::egui::{Ui, vec2};
use tortalk_node::control::protocol::{GroupRelay, RelayLine, RelaySetting, RelayState, Unreached};
use tortalk_node::{RELAYS_MAX, RelayUrl, Scheme};

use super::controls::{FieldLabels, field, group_content, is_not_blank};
use super::{SettingId, SettingsContext};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, ButtonKind, group, row, row_button, switch_row};
use crate::state::{Action, Page, RoutesAction};
use crate::tr;
use crate::window::relay_status;
use crate::window::safety::SafetyIndicator;

/// The form for adding a relay.
#[derive(Default)]
pub(super) struct RelayForm {
    url: String,
    /// Allows an unencrypted connection.
    insecure: bool,
    /// The number of relays when the form was submitted.
    sent: Option<usize>,
}

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let title = desk.scene.words.tr("settings-further");
    group(ui, &title, |ui| {
        let safety = SafetyIndicator::of(theme::of(ui), desk.scene).line(desk.scene);
        if row_button(ui, &desk.scene.words.tr("side-safety"), &safety).clicked() {
            desk.out.push(Action::Navigate(Page::Safety));
        }
        desk.show_setting(ui, SettingId::Tor, super::far_away::show);
        desk.show_setting(ui, SettingId::Relays, relays);
        if row_button(ui, &desk.scene.words.tr("settings-network"), "").clicked() {
            desk.out.push(Action::Navigate(Page::Network));
        }
    });
}

fn relays(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let state = desk.scene.state;
    let Some(settings) = &state.settings else { return };
    let title = desk.scene.words.tr(SettingId::Relays.title());
    let up = state.relays().iter().filter(|relay| relay.state == RelayState::Up).count();
    let means = if settings.relays.is_empty() && state.relays().is_empty() {
        desk.scene.words.tr("settings-relays-none").into_owned()
    } else {
        tr!(desk.scene.words, "settings-relays-means", count = up)
    };
    if row_button(ui, &title, &means).clicked() {
        desk.toggle_expanded(SettingId::Relays);
    }
    if !desk.is_expanded(SettingId::Relays) {
        return;
    }
    for relay in &settings.relays {
        let line = state.relays().iter().find(|line| line.url == relay.url);
        ui.push_id(&relay.url, |ui| relay_row(ui, desk, relay, line));
    }
    for line in state.relays().iter().filter(|line| line.adopted) {
        let (mut how, glyph) = relay_status::describe(desk.scene, Some((line.state, line.reason)));
        // The usual advice to remove it first would also remove the button with its address.
        if (line.state, line.reason) == (RelayState::NotPrivate, Some(Unreached::NoTls)) {
            how = desk.scene.words.tr("settings-relay-adopted-no-tls").into_owned();
        }
        let how = relay_status::without_full_stop(&how);
        let how = tr!(desk.scene.words, "settings-relay-adopted", how = how);
        let mut lines = vec![how];
        if !settings.relays.is_empty() {
            lines.push(desk.scene.words.tr("settings-relay-superseded").into_owned());
        }
        ui.push_id(&line.url, |ui| {
            removable_row(ui, desk, &line.url, lines, glyph);
            if settings.relays.len() < RELAYS_MAX {
                offer_address(ui, desk, line);
            }
        });
    }
    for one in &state.routes.line.group_relays {
        ui.push_id(&one.relay.url, |ui| group_relay_row(ui, desk, one));
    }
    // A code is entered by adding its relay again.
    let needs_code = |line: &RelayLine| {
        matches!(line.reason, Some(Unreached::InviteRequired | Unreached::InviteInvalid))
    };
    if settings.relays.len() < RELAYS_MAX || state.relays().iter().any(needs_code) {
        add(ui, desk, &settings.relays);
    } else {
        let words = desk.scene.words.tr("settings-relays-most");
        group_content(ui, |ui| {
            ui.add_space(12.0);
            widgets::label(ui, Typography::Small, theme::of(ui).soft, &words);
        });
    }
}

/// Renders a relay that serves only groups, with the choice to make it the user's own.
fn group_relay_row(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, one: &GroupRelay) {
    let (line, words) = (&one.relay, desk.scene.words);
    let (how, glyph) = relay_status::describe(desk.scene, Some((line.state, line.reason)));
    let only = tr!(words, "settings-relay-of-groups", title = &one.groups.join(", "));
    removable_row(ui, desk, &line.url, vec![how, only], glyph);
    if one.can_keep {
        group_content(ui, |ui| {
            let means = words.tr("view-keep-relay-means");
            widgets::label(ui, Typography::Small, theme::of(ui).soft, &means);
            ui.add_space(8.0);
            let label = words.tr("settings-relay-keep");
            if widgets::button(ui, ButtonKind::Secondary, None, &label, None).clicked() {
                desk.out.push(Action::Routes(RoutesAction::KeepRelay(line.url.clone())));
            }
        });
    }
    offer_address(ui, desk, line);
}

/// Offers to fill in the form for an adopted relay that needs Tor or an unencrypted connection. An
/// invite cannot consent to either.
fn offer_address(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, line: &RelayLine) {
    if !matches!(line.reason, Some(Unreached::NotDialled | Unreached::NoTls)) {
        return;
    }
    let label = desk.scene.words.tr("settings-relay-fill-in");
    group_content(ui, |ui| {
        if widgets::button(ui, ButtonKind::Secondary, None, &label, None).clicked() {
            desk.memory.relay =
                RelayForm { url: format!("http://{}", line.url), ..RelayForm::default() };
            desk.memory.validation_error = None;
        }
    });
}

/// Renders a configured relay with its status.
fn relay_row(
    ui: &mut Ui,
    desk: &mut SettingsContext<'_, '_>,
    relay: &RelaySetting,
    line: Option<&RelayLine>,
) {
    let (how, glyph) =
        relay_status::describe(desk.scene, line.map(|line| (line.state, line.reason)));
    let key = relay.key.as_deref().and_then(|key| key.get(..16));
    let pinned = key.map(|key| tr!(desk.scene.words, "settings-relay-key", key = key));
    let open = relay.insecure.then(|| desk.scene.words.tr("settings-relay-insecure").into_owned());
    let lines = [Some(how), pinned, open].into_iter().flatten().collect();
    removable_row(ui, desk, &relay.url, lines, glyph);
}

/// Renders a relay's row with its operator's details and the button that removes it.
fn removable_row(
    ui: &mut Ui,
    desk: &mut SettingsContext<'_, '_>,
    url: &str,
    mut lines: Vec<String>,
    glyph: Icon,
) {
    let (t, words) = (theme::of(ui), desk.scene.words);
    if let Some(operator) = desk.scene.state.relay_operators.iter().find(|of| of.url == url) {
        let (contact, terms) = (operator.contact.as_ref(), operator.terms.as_ref());
        lines.extend(contact.map(|text| tr!(words, "settings-relay-contact", text = text)));
        lines.extend(terms.map(|text| tr!(words, "settings-relay-terms", text = text)));
    }
    let place = row(ui, url, &lines.join("\n"), 88.0);
    let side = LayoutDirection::of(ui);
    let ink = match glyph {
        Icon::Check => t.good,
        Icon::Cloud => t.soft,
        _ => t.warn,
    };
    icon(ui, side.end(place, 64.0), 18.0, glyph, ink);
    let remove = tr!(desk.scene.words, "settings-relay-remove", url = url);
    if widgets::icon_button(ui, side.end(place, 28.0), Icon::Trash, &remove).clicked() {
        desk.memory.relay_to_remove = Some(url.to_owned());
    }
    if desk.memory.relay_to_remove.as_deref() == Some(url) {
        group_content(ui, |ui| confirm_removal(ui, desk, url));
    }
}

/// Renders the consequences of removing a relay, and the buttons that confirm or cancel it.
fn confirm_removal(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, url: &str) {
    let words = desk.scene.words;
    let means = words.tr("settings-relay-remove-means");
    widgets::label(ui, Typography::Small, theme::of(ui).warn, &means);
    if matches!(desk.scene.state.relays(), [only] if only.url == url) {
        widgets::label(ui, Typography::Small, theme::of(ui).warn, &words.tr("routes-last-relay"));
    }
    ui.add_space(8.0);
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing = vec2(8.0, 8.0);
        let mut button = |kind, id| widgets::button(ui, kind, None, &words.tr(id), None).clicked();
        let is_confirmed = button(ButtonKind::Danger, "settings-relay-remove-now");
        if button(ButtonKind::Secondary, "cancel") || is_confirmed {
            desk.memory.relay_to_remove = None;
        }
        if is_confirmed {
            desk.change(SettingId::Relays, Action::RemoveRelay(url.to_owned()));
        }
    });
}

/// Renders the form for adding a relay.
fn add(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, relays: &[RelaySetting]) {
    let tr = |id| desk.scene.words.tr(id);
    let mut form = std::mem::take(&mut desk.memory.relay);
    if form.sent.is_some_and(|before| relays.len() > before) {
        form = RelayForm::default();
    }
    let wrong = desk.error_for(SettingId::Relays);
    let (name, does) = (tr("settings-relay-address"), tr("settings-relay-add"));
    let says = FieldLabels {
        name: &name,
        hint: "https://relay.example:8443",
        button: &does,
        fresh: false,
    };
    let before = form.url.clone();
    let mut done = false;
    group_content(ui, |ui| {
        ui.add_space(12.0);
        done = field(ui, &mut form.url, &says, wrong.as_deref(), is_not_blank);
    });
    if form.url != before {
        desk.memory.validation_error = None;
    }

    let typed = RelayUrl::with_default_scheme(&form.url);
    let (address, code) = RelayUrl::split_invite_code(&typed);
    let (url, has_code) = (address.parse::<RelayUrl>(), code.is_some());
    let plain =
        url.as_ref().is_ok_and(|url| url.scheme == Scheme::Http && !url.is_loopback_or_onion());
    // A relay that has never worked may have a self-signed certificate.
    let has_failed = |url: &RelayUrl| {
        relays
            .iter()
            .any(|relay| relay.url == url.to_string() && relay.key.is_none() && !relay.insecure)
    };
    let is_correctable = url.as_ref().is_ok_and(has_failed);
    if plain || is_correctable || form.insecure {
        let (name, means) = (tr("settings-relay-open"), tr("settings-relay-open-means"));
        if switch_row(ui, &name, &means, &mut form.insecure) {
            desk.memory.validation_error = None;
        }
    }
    if done {
        let known = |url: &RelayUrl| relays.iter().any(|relay| relay.url == url.to_string());
        let is_listed = url.as_ref().is_ok_and(known);
        desk.memory.validation_error = match &url {
            Err(_) if form.url.contains(".onion") => {
                Some((SettingId::Relays, "settings-relay-wrong-onion"))
            }
            Err(_) => Some((SettingId::Relays, "settings-relay-wrong")),
            Ok(_) if plain && !form.insecure => Some((SettingId::Relays, "settings-relay-plain")),
            Ok(_) if is_correctable && form.insecure => None,
            Ok(_) if is_listed && !has_code => Some((SettingId::Relays, "settings-relay-twice")),
            Ok(_) => None,
        };
        if desk.memory.validation_error.is_none() {
            form.sent = Some(relays.len());
            let (url, insecure) = (typed, form.insecure);
            desk.change(SettingId::Relays, Action::AddRelay { url, insecure });
            // A new invite code for a listed relay adds no row.
            if is_listed {
                form = RelayForm::default();
            }
        }
    }
    desk.memory.relay = form;
}
