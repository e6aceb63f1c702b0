//! The section of the contact page about direct links.

use eframe::egui::Ui;
use tortalk_node::control::protocol::{DirectConsent, DirectLink, DirectReason, DirectState, Nat};

use super::controls::{button_row, choice_row};
use super::{SettingId, SettingsContext};
use crate::design::widgets::{group, row};
use crate::i18n::Translator;
use crate::state::{Action, DirectLinkAction, Person};
use crate::tr;
use crate::window::file_text::advice::reason_id;

const CONSENTS: [(DirectConsent, &str); 3] = [
    (DirectConsent::Never, "direct-never"),
    (DirectConsent::Ask, "direct-ask"),
    (DirectConsent::Always, "direct-always"),
];

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, person: &Person) {
    let (state, words) = (desk.scene.state, desk.scene.words);
    let Some(link) = &state.direct_link(&person.id).filter(|_| !person.is_blocked()) else {
        return;
    };
    let name = state.short_name(person);
    group(ui, &words.tr("direct-title"), |ui| {
        // The warning comes first, so that it is read before either control that gives consent.
        let means = format!(
            "{} {}",
            tr!(words, "direct-reveals", name = name),
            words.tr("direct-always-means")
        );
        let options = CONSENTS.map(|(_, id)| words.tr(id).into_owned());
        let current = CONSENTS.iter().position(|(consent, _)| *consent == link.consent);
        let chosen =
            choice_row(ui, desk, SettingId::DirectLink, &means, &options, current.unwrap_or(0));
        let chosen = chosen.map(|index| DirectLinkAction::SetConsent(CONSENTS[index].0));
        let action = status_row(ui, words, link, name).or(chosen);
        let action = decline_row(ui, words, link, name).or(action);
        desk.out.extend(action.map(|action| Action::DirectLink(person.id.clone(), action)));
    });
}

/// Renders the state and the button that changes it. Returns that button's action if it is clicked.
fn status_row(
    ui: &mut Ui,
    words: &Translator,
    link: &DirectLink,
    name: &str,
) -> Option<DirectLinkAction> {
    let connect = Some(("direct-connect", DirectLinkAction::Connect));
    let end = |label| Some((label, DirectLinkAction::Disconnect));
    let (status, button) = match link.state {
        DirectState::Idle => ("direct-idle", connect),
        DirectState::Suggested => ("direct-suggested", connect),
        DirectState::Asked => ("direct-asked", connect),
        DirectState::Failed => ("direct-failed", connect),
        DirectState::Waiting => ("direct-waiting", end("cancel")),
        DirectState::Connecting => ("direct-connecting", end("cancel")),
        DirectState::Up => ("direct-up", end("direct-disconnect")),
        DirectState::Linked => ("direct-linked", None),
        DirectState::Unavailable => ("direct-unavailable", None),
        _ => ("direct-unknown", None),
    };
    let (status, cause) =
        (words.format(status, &[("name", name.into())]), cause(words, link, name));
    let Some((label, action)) = button else {
        row(ui, &status, &cause, 0.0);
        return None;
    };
    // The salt keeps a click or the focus from passing to the opposite action if the state changes.
    let show = |ui: &mut Ui| button_row(ui, &status, &cause, &words.tr(label));
    ui.push_id(label, show).inner.then_some(action)
}

/// Renders the button that declines a pending request. Returns its action if it is clicked.
fn decline_row(
    ui: &mut Ui,
    words: &Translator,
    link: &DirectLink,
    name: &str,
) -> Option<DirectLinkAction> {
    if link.state != DirectState::Asked {
        return None;
    }
    let (title, means) =
        (words.tr("direct-decline"), tr!(words, "direct-decline-means", name = name));
    let show = |ui: &mut Ui| button_row(ui, &title, &means, &words.tr("direct-not-now"));
    ui.push_id("decline", show).inner.then_some(DirectLinkAction::Disconnect)
}

/// Explains why a link is unavailable or has failed. Empty in the other states.
fn cause(words: &Translator, link: &DirectLink, name: &str) -> String {
    let Some(id) = link.reason.and_then(reason_id) else { return String::new() };
    let mut lines = vec![words.format(id, &[("name", name.into())])];
    if link.reason == Some(DirectReason::NoPath) {
        let own = link.own_nat.map(|nat| words.tr(nat_id(nat)));
        let theirs = link.their_nat.map(|nat| words.tr(nat_id(nat)));
        lines.extend(own.map(|nat| tr!(words, "direct-own-nat", nat = &*nat)));
        lines.extend(theirs.map(|nat| tr!(words, "direct-their-nat", name = name, nat = &*nat)));
    }
    lines.join("\n")
}

const fn nat_id(nat: Nat) -> &'static str {
    match nat {
        Nat::None => "direct-nat-none",
        Nat::Cone => "direct-nat-cone",
        Nat::Symmetric => "direct-nat-symmetric",
        Nat::NoResponse => "direct-nat-no-response",
        Nat::NoServer => "direct-nat-no-server",
        _ => "direct-nat-unknown",
    }
}
