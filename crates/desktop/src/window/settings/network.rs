//! The network diagnostics page: the main finding first, then its remedy, then all other checks.

use eframe::egui::{Ui, vec2};
use tortalk_node::control::protocol::{RelayState, TorState, Visible};

use super::{SettingId, SettingsContext, finding, open_at, page};
use crate::design::icons::Icon;
use crate::design::theme;
use crate::design::widgets::{self, ButtonKind, group, row};
use crate::state::{Action, Dialog, Finding, Page, State, Verdict};
use crate::tr;
use crate::window::finding_text;
use crate::window::safety::trust_action;

/// Seconds after a change until the checks are repeated. An interface that has just come up still
/// lacks routes and addresses, and peers have yet to reconnect.
const SETTLE_S: f64 = 6.0;

/// The page's state between frames.
#[derive(Default)]
pub(super) struct NetworkPageState {
    /// The network state at the last check.
    seen: Option<NetworkSnapshot>,
    /// The time of the second check after a change, on egui's clock.
    repeat_at: Option<f64>,
}

/// The parts of the state whose change triggers a new check.
#[derive(Debug, Clone, PartialEq, Eq)]
struct NetworkSnapshot {
    linked: usize,
    interfaces: Option<Vec<String>>,
    safety: (bool, TorState),
    is_tor_held_up: bool,
    is_used_elsewhere: bool,
    is_store_failing: bool,
    relays: Vec<RelayState>,
    visible: Option<Visible>,
    port: u16,
    untrusted: usize,
}

impl NetworkSnapshot {
    fn of(state: &State) -> Self {
        let status = state.status.as_ref();
        Self {
            linked: linked_count(state),
            interfaces: state.settings.as_ref().map(|settings| settings.interfaces_here.clone()),
            safety: (state.safety.on, state.safety.tor.state),
            is_tor_held_up: state.safety.tor.held_up.is_some(),
            is_used_elsewhere: status.is_some_and(|status| status.elsewhere.is_some()),
            is_store_failing: status.is_some_and(|status| status.store_failed.is_some()),
            relays: state.relays().iter().map(|relay| relay.state).collect(),
            visible: state.settings.as_ref().map(|settings| settings.visibility),
            port: status.map_or(0, |status| status.port),
            untrusted: state.untrusted().len(),
        }
    }
}

/// Returns the number of linked peers.
fn linked_count(state: &State) -> usize {
    state.people.values().filter(|person| person.linked).count() + state.nearby.len()
}

/// Reruns the checks if the network state has changed since the last run.
pub(super) fn recheck_if_changed(ui: &Ui, desk: &mut SettingsContext<'_, '_>) {
    let state = desk.scene.state;
    let now = NetworkSnapshot::of(state);
    let changed = desk.memory.network.seen.as_ref().is_some_and(|seen| *seen != now);
    if state.findings.busy {
        return;
    }
    let (page, time) = (&mut desk.memory.network, ui.input(|input| input.time));
    if changed || page.repeat_at.is_some_and(|at| at <= time) {
        desk.out.push(Action::RunDoctor);
        page.repeat_at = changed.then_some(time + SETTLE_S);
    }
    if let Some(at) = page.repeat_at {
        ui.ctx().request_repaint_after_secs((at - time) as f32);
    }
    page.seen = Some(now);
}

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let all = &desk.scene.state.findings.all;
    let first = all.first().filter(|finding| finding.verdict == Verdict::Wrong);
    main_finding(ui, desk, first);
    let rest = &all[usize::from(first.is_some())..];
    if !rest.is_empty() {
        let title = desk.scene.words.tr("settings-network-looked");
        group(ui, &title, |ui| {
            rest.iter().for_each(|finding| finding::row(ui, desk.scene.words, finding));
        });
    }
    current_status(ui, desk);
}

/// Renders the most important finding and its remedy.
fn main_finding(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, first: Option<&Finding>) {
    let t = theme::of(ui);
    let state = desk.scene.state;
    let words = desk.scene.words;
    let busy = state.findings.busy;
    let people = linked_count(state);
    let settings = state.settings.as_ref();
    let untrusted = state.untrusted();
    let hidden = settings.is_some_and(|settings| settings.visibility == Visible::Nobody);
    let is_contacts_only =
        settings.is_some_and(|settings| settings.visibility == Visible::Contacts);
    let (ink, glyph, title, more) = match first {
        Some(finding) => {
            let (is, to_do) = finding_text::answer(words, finding);
            // An address alone is no headline.
            if finding.id.starts_with("relay-") && finding.values.contains_key("url") {
                (t.warn, Icon::Wifi, tr!(words, "settings-network-relay", url = &is), to_do)
            } else {
                (t.warn, Icon::Wifi, is, to_do)
            }
        }
        None if state.findings.all.is_empty() => {
            let title = words.tr("settings-network-looking").into_owned();
            (t.soft, Icon::Wifi, title, String::new())
        }
        None if hidden => {
            let title = words.tr("settings-visible-nobody-means").into_owned();
            (t.warn, Icon::EyeOff, title, words.tr("side-hidden").into_owned())
        }
        None if people == 0 && state.is_discovery_off() => {
            let title = words.tr("settings-network-nobody").into_owned();
            (t.warn, Icon::EyeOff, title, words.tr("side-no-discovery").into_owned())
        }
        None if people == 0 && !untrusted.is_empty() => {
            let title = words.tr("side-untrusted").into_owned();
            (t.warn, Icon::ShieldCheck, title, words.tr("settings-networks-means").into_owned())
        }
        None if people == 0 && is_contacts_only => {
            let title = words.tr("settings-network-nobody").into_owned();
            (t.soft, Icon::EyeOff, title, words.tr("side-contacts-only").into_owned())
        }
        None if people > 0 => {
            let title = tr!(words, "settings-network-people", count = people);
            (t.good, Icon::Wifi, title, words.tr("settings-network-fine").into_owned())
        }
        None => {
            let title = words.tr("settings-network-nobody").into_owned();
            (t.good, Icon::Wifi, title, words.tr("settings-network-alone").into_owned())
        }
    };
    page::summary(ui, ink, glyph, &title, &more);
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing = vec2(8.0, 8.0);
        ui.add_enabled_ui(!busy, |ui| {
            let id = if busy { "settings-network-looking" } else { "settings-network-again" };
            let again = words.tr(id);
            let glyph = Some(Icon::RefreshCw);
            if widgets::button(ui, ButtonKind::Primary, glyph, &again, None).clicked() {
                desk.out.push(Action::RunDoctor);
            }
        });
        if (hidden || is_contacts_only)
            && widgets::button(ui, ButtonKind::Secondary, None, &words.tr("side-change"), None)
                .clicked()
        {
            open_at(ui.ctx(), SettingId::Visible);
            desk.out.push(Action::Navigate(Page::Settings));
        }
        if let Some(trust) = trust_action(&untrusted)
            && widgets::button(ui, ButtonKind::Secondary, None, &words.tr("side-trust"), None)
                .clicked()
        {
            desk.act(trust);
        }
        let add = words.tr("settings-network-add");
        if widgets::button(ui, ButtonKind::Secondary, None, &add, None).clicked() {
            desk.out.push(Action::OpenDialog(Dialog::Add));
        }
    });
    ui.add_space(32.0);
}

/// Renders the linked peers, the relay status and the carried messages.
fn current_status(ui: &mut Ui, desk: &SettingsContext<'_, '_>) {
    let state = desk.scene.state;
    let words = desk.scene.words;
    let Some(status) = &state.status else { return };
    let title = words.tr("settings-network-now");
    group(ui, &title, |ui| {
        let friends = state.people.values().filter(|person| person.linked);
        let names: Vec<&str> = friends.map(|person| person.name.as_str()).take(12).collect();
        let means = if names.is_empty() {
            words.tr("settings-network-no-friend").into_owned()
        } else {
            names.join(", ")
        };
        row(ui, &words.tr("settings-network-friends"), &means, 0.0);
        let strangers = tr!(words, "settings-network-strangers", count = state.nearby.len());
        row(ui, &strangers, "", 0.0);
        let up = state.relays().iter().filter(|relay| relay.state == RelayState::Up).count();
        let all = state.relays().len();
        let relays = if all == 0 {
            words.tr("settings-relays-none").into_owned()
        } else {
            tr!(words, "settings-network-relays", up = up, all = all)
        };
        row(ui, &words.tr("settings-relays"), &relays, 0.0);
        let carried = tr!(words, "settings-network-carried", count = status.carried.envelopes);
        let includes = words.tr("settings-carry-count");
        let pool = desk.scene.state.routes.line.pool.filter(|pool| pool.wrappers > 0);
        if status.carried.envelopes > 0 || pool.is_none() {
            row(ui, &carried, if status.carried.envelopes > 0 { &includes } else { "" }, 0.0);
        }
        if let Some(pool) = pool {
            row(ui, &words.tr("offgrid-carry"), &super::off_grid::pool_status(words, pool), 0.0);
        }
        // The count leaves out messages that cannot be sealed yet, so zero proves nothing.
        if status.waiting > 0 {
            row(ui, &tr!(words, "settings-network-waiting", count = status.waiting), "", 0.0);
        }
    });
}
