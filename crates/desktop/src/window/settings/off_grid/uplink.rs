//! "Share my internet": its risks, its limits, and what it has carried today.

use eframe::egui::accesskit::Role;
use eframe::egui::{Sense, Ui, vec2};
use tortalk_node::RelayUrl;
use tortalk_node::control::protocol::{UplinkLine, UplinkState};

use super::super::controls::{FieldLabels, error_line, field, group_content, is_not_blank};
use super::super::phones::paragraph;
use super::super::{SettingId, SettingsContext};
use super::status_line;
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, row, row_button, switch_row};
use crate::i18n::Translator;
use crate::state::{Action, Dialog, OffGridAction, State, UplinkDial};
use crate::tr;
use crate::window::ViewContext;
use crate::window::people::confirm_dialog;

const MEGABYTE: u64 = 1_000_000;

/// The input in the options.
#[derive(Default)]
pub(in crate::window::settings) struct UplinkForm {
    is_open: bool,
    relay: String,
    is_relay_wrong: bool,
    /// The typed limit, while it differs from the stored one.
    limit: Option<String>,
}

/// Renders the risks of sharing, which its owner has to accept.
pub(in crate::window) fn confirm_sharing(ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let (words, state) = (scene.words, scene.state);
    let tr = |id| words.tr(id).into_owned();
    let address = match dial_in_effect(state) {
        UplinkDial::Tor => "offgrid-share-risk-tor",
        UplinkDial::Listed => "offgrid-share-risk-listed",
        UplinkDial::Any => "offgrid-dial-any-risk",
    };
    let limit = state.uplink_daily_mb().unwrap_or_default();
    let risks = [
        (Icon::MapPin, tr("offgrid-share-risk-found")),
        (Icon::Globe, tr(address)),
        (Icon::Signal, tr!(words, "offgrid-share-risk-data", limit = limit)),
        (Icon::Users, tr("offgrid-also-carries")),
    ];
    let (title, go) = (tr("offgrid-share-title"), tr("offgrid-share-go"));
    if confirm_dialog(ui, &title, &risks, (Icon::Share, &go), scene, out) {
        out.extend([Action::CloseDialog, Action::OffGrid(OffGridAction::ShareInternet(true))]);
    }
}

/// Renders the warning before any relay is dialled without Tor.
pub(in crate::window) fn confirm_any_relay(ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let tr = |id| scene.words.tr(id).into_owned();
    let risks =
        [(Icon::Globe, tr("offgrid-dial-any-risk")), (Icon::Eye, tr("offgrid-dial-any-provider"))];
    let (title, go) = (tr("offgrid-dial-any-title"), tr("offgrid-dial-any-go"));
    if confirm_dialog(ui, &title, &risks, (Icon::ShieldOff, &go), scene, out) {
        out.extend([Action::CloseDialog, Action::OffGrid(OffGridAction::Dial(UplinkDial::Any))]);
    }
}

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, limit: u64) {
    let (words, state) = (desk.scene.words, desk.scene.state);
    let line = state.routes.line.uplink.as_ref();
    let mut is_on = line.is_some();
    if switch_row(ui, &words.tr("offgrid-share"), &words.tr("offgrid-share-means"), &mut is_on) {
        desk.act(match is_on {
            true => Action::OpenDialog(Dialog::ShareInternet),
            false => Action::OffGrid(OffGridAction::ShareInternet(false)),
        });
    }
    if let Some(line) = line {
        status(ui, words, state, line);
        group_content(ui, |ui| usage(ui, words, line));
    }
    // Also while sharing is off, so that nobody has to start Tor in order to decline it.
    let dial = words.tr(dial_name(dial_in_effect(state)));
    let summary = tr!(words, "offgrid-share-summary", dial = &*dial, limit = limit);
    let mut form = std::mem::take(&mut desk.memory.uplink);
    form.is_open ^= row_button(ui, &words.tr("offgrid-share-options"), &summary).clicked();
    if form.is_open {
        dial_choice(ui, desk);
        // Safety changes the way to the relays, but the list still limits them.
        if state.uplink_dial() == UplinkDial::Listed {
            listed_relays(ui, desk, &mut form);
        }
        daily_limit(ui, desk, &mut form, limit);
    }
    if let Some(error) = desk.error_for(SettingId::OffGrid) {
        error_line(ui, &error);
    }
    desk.memory.uplink = form;
}

fn dial_in_effect(state: &State) -> UplinkDial {
    if state.safety.on { UplinkDial::Tor } else { state.uplink_dial() }
}

const fn dial_name(dial: UplinkDial) -> &'static str {
    match dial {
        UplinkDial::Tor => "offgrid-dial-tor",
        UplinkDial::Listed => "offgrid-dial-listed",
        UplinkDial::Any => "offgrid-dial-any",
    }
}

fn status(ui: &mut Ui, words: &Translator, state: &State, line: &UplinkLine) {
    let t = theme::of(ui);
    let has_no_relay =
        state.uplink_dial() == UplinkDial::Listed && state.uplink_relays().is_empty();
    let (look, id) = match line.state {
        _ if has_no_relay => ((t.warn, Icon::CircleAlert), "offgrid-share-none-listed"),
        // An uplink dials only when it is asked to, so this does not prove that it has internet.
        UplinkState::Ready => ((t.good, Icon::CircleCheck), "offgrid-share-ready"),
        UplinkState::Limited => ((t.warn, Icon::Clock), "offgrid-share-limited"),
        UplinkState::NoTor => ((t.warn, Icon::ShieldAlert), "offgrid-share-no-tor"),
        UplinkState::Unreachable => ((t.warn, Icon::CloudOff), "offgrid-share-unreachable"),
        UplinkState::Unlisted => ((t.warn, Icon::CircleAlert), "offgrid-share-unlisted"),
        _ => return,
    };
    status_line(ui, look, &words.tr(id), None);
}

/// Renders today's traffic against the limit, and three counts side by side.
fn usage(ui: &mut Ui, words: &Translator, line: &UplinkLine) {
    let t = theme::of(ui);
    let (used, limit) = (megabytes(words, line.used_bytes), megabytes(words, line.daily_bytes));
    let text = tr!(words, "offgrid-share-used", used = &used, limit = &limit);
    widgets::label(ui, Typography::Small, t.soft, &text);
    ui.add_space(4.0);
    let (bar, _) = ui.allocate_exact_size(vec2(ui.available_width(), 6.0), Sense::hover());
    let share = line.used_bytes as f32 / line.daily_bytes.max(1) as f32;
    widgets::progress_of(ui, "uplink", bar, share, &text);
    ui.add_space(12.0);
    let mut counts = [
        (line.errands, "offgrid-share-errands"),
        (line.answers, "offgrid-share-answers"),
        (line.waiting, "offgrid-share-waiting"),
    ];
    let side = LayoutDirection::of(ui);
    if side.is_rtl() {
        counts.reverse();
    }
    ui.columns(counts.len(), |columns| {
        for (ui, (count, id)) in columns.iter_mut().zip(counts) {
            ui.with_layout(side.column(), |ui| {
                widgets::label(ui, Typography::Heading, t.text, &count.to_string());
                widgets::label(ui, Typography::Small, t.soft, &words.tr(id));
            });
        }
    });
}

/// Formats a size in the limit's unit. It rounds up, so that no use looks like none.
fn megabytes(words: &Translator, bytes: u64) -> String {
    let tenths = bytes.div_ceil(MEGABYTE / 10);
    match (tenths / 10, tenths % 10) {
        (whole, 0) => whole.to_string(),
        (whole, tenth) => format!("{whole}{}{tenth}", words.tr("files-decimal-separator")),
    }
}

fn dial_choice(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (words, state) = (desk.scene.words, desk.scene.state);
    let (chosen, stored, mut picked) = (dial_in_effect(state), state.uplink_dial(), None);
    group_content(ui, |ui| {
        for dial in [UplinkDial::Tor, UplinkDial::Listed, UplinkDial::Any] {
            let name = words.tr(dial_name(dial));
            let option =
                |ui: &mut Ui| widgets::choice_row(ui, Role::RadioButton, &name, dial == chosen);
            if ui
                .add_enabled_ui(dial == UplinkDial::Tor || !state.safety.on, option)
                .inner
                .clicked()
            {
                picked = Some(dial);
            }
            ui.add_space(2.0);
        }
    });
    let means = match chosen {
        _ if state.safety.on => "offgrid-dial-safety",
        UplinkDial::Tor => "offgrid-dial-tor-means",
        UplinkDial::Listed => "offgrid-dial-listed-means",
        UplinkDial::Any => "offgrid-dial-any-risk",
    };
    paragraph(ui, &words.tr(means), chosen == UplinkDial::Any);
    if stored != chosen {
        if stored == UplinkDial::Listed {
            paragraph(ui, &words.tr("offgrid-dial-listed-means"), false);
        }
        let stored = words.tr(dial_name(stored));
        paragraph(ui, &tr!(words, "offgrid-dial-later", dial = &*stored), true);
    }
    match picked.filter(|dial| *dial != stored) {
        Some(UplinkDial::Any) => desk.act(Action::OpenDialog(Dialog::DialAnyRelay)),
        Some(dial) => change(desk, OffGridAction::Dial(dial)),
        None => {}
    }
}

fn listed_relays(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, form: &mut UplinkForm) {
    let (words, mut listed) = (desk.scene.words, desk.scene.state.uplink_relays());
    for relay in &listed {
        ui.push_id(relay, |ui| {
            let place = LayoutDirection::of(ui).end(row(ui, relay, "", 56.0), 28.0);
            let remove = tr!(words, "settings-relay-remove", url = relay);
            if widgets::icon_button(ui, place, Icon::Trash, &remove).clicked() {
                let others = listed.iter().filter(|other| *other != relay).cloned();
                change(desk, OffGridAction::ListRelays(others.collect()));
            }
        });
    }
    let (name, add) = (words.tr("settings-relay-address"), words.tr("settings-relay-add"));
    let labels =
        FieldLabels { name: &name, hint: "relay.example:8443", button: &add, fresh: false };
    let error = form.is_relay_wrong.then(|| words.tr("settings-relay-wrong"));
    let (before, mut is_submitted) = (form.relay.clone(), false);
    group_content(ui, |ui| {
        is_submitted = field(ui, &mut form.relay, &labels, error.as_deref(), is_not_blank);
    });
    form.is_relay_wrong &= form.relay == before;
    if !is_submitted {
        return;
    }
    // People know a relay by its URL, so that form is accepted too.
    let typed = RelayUrl::with_default_scheme(&form.relay);
    let Ok(url) = RelayUrl::split_invite_code(&typed).0.parse::<RelayUrl>() else {
        form.is_relay_wrong = true;
        return;
    };
    form.relay.clear();
    let relay = url.at.to_string();
    if !listed.contains(&relay) {
        listed.push(relay);
        change(desk, OffGridAction::ListRelays(listed));
    }
}

/// Renders the limit in MB. The node checks its range.
fn daily_limit(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, form: &mut UplinkForm, limit: u64) {
    let (words, stored) = (desk.scene.words, limit.to_string());
    let (name, save) = (words.tr("offgrid-share-limit"), words.tr("settings-save"));
    row(ui, &name, &words.tr("offgrid-share-limit-means"), 0.0);
    let mut typed = form.limit.take().unwrap_or_else(|| stored.clone());
    let parse = |typed: &str| typed.trim().parse::<u64>().ok().filter(|mb| *mb != limit);
    let labels = FieldLabels { name: &name, hint: &stored, button: &save, fresh: false };
    let mut is_submitted = false;
    group_content(ui, |ui| {
        is_submitted = field(ui, &mut typed, &labels, None, |typed| parse(typed).is_some());
    });
    match parse(&typed).filter(|_| is_submitted) {
        Some(mb) => change(desk, OffGridAction::DailyLimit(mb)),
        None => form.limit = (typed != stored).then_some(typed),
    }
}

/// Emits a change whose error is shown below the options.
fn change(desk: &mut SettingsContext<'_, '_>, action: OffGridAction) {
    desk.change(SettingId::OffGrid, Action::OffGrid(action));
}
