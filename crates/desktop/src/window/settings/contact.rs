//! The contact page: a contact's details, how messages reach them, and the available actions.

use eframe::egui::{Id, Sense, Ui, UiBuilder, vec2};
use tortalk_node::control::protocol::{ContactRelay, RelayState, Severity, Unreached};

use super::{SettingsContext, direct_link, page};
use crate::design::LayoutDirection;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor, group, row, row_button, switch_row};
use crate::i18n::time_format;
use crate::state::{Action, Dialog, Page, Person, PlatformCommand};
use crate::tr;
use crate::window::{ViewContext, chat_view, people, relay_status};

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, person: &Person) {
    let scene = desk.scene;
    let tr = |id| scene.words.tr(id);
    let who = || person.id.clone();
    page::notice(ui, desk);
    let mut clicked = None;
    let mut button = |ui: &mut Ui, name: &str, means: &str, action| {
        if row_button(ui, name, means).clicked() {
            clicked = Some(action);
        }
    };
    group(ui, "", |ui| {
        heading(ui, scene, person);
        button(ui, &tr("contact-open-chat"), "", Action::Navigate(Page::Chat(who())));
        button(ui, &tr("files-media"), "", Action::Navigate(Page::Media(who())));
        button(
            ui,
            &tr("talk-rename"),
            &tr("people-rename-text"),
            Action::OpenDialog(Dialog::Rename(who())),
        );
        if person.chat.web {
            row(ui, &tr("contact-web"), &tr("contact-web-means"), 0.0);
        }
        if scene.state.is_revoked(person) {
            return;
        }
        let verified = tr(if person.verified { "contact-verified" } else { "contact-unverified" });
        button(
            ui,
            &tr("contact-safety-number"),
            &verified,
            Action::OpenDialog(Dialog::Verify(who())),
        );
    });
    chat_view::notice_cards(ui, &person.id, scene, desk.out);
    let mut muted = scene.state.notes.is_muted(&person.id);
    let mut toggled = false;
    group(ui, "", |ui| toggled = switch_row(ui, &tr("contact-mute"), "", &mut muted));
    direct_link::show(ui, desk, person);
    let relays = scene.state.relays_of(&person.id);
    // Older nodes report only the number of relays, which does not count those of an invite.
    if relays.len() >= person.relays {
        group(ui, &tr("settings-relays"), |ui| {
            for relay in relays {
                row(ui, &relay.address, &describe(scene, relay), 0.0);
                let copy = PlatformCommand::Copy(relay_url(scene, relay));
                button(ui, &tr("contact-copy-relay"), "", Action::Platform(copy));
            }
            if relays.is_empty() {
                // In the other cases the heading says why no messages arrive.
                let status = scene.state.view_of(&person.id).map(|view| view.status.severity);
                let is_reachable =
                    person.has_card && matches!(status, Some(Severity::Good | Severity::Neutral));
                let means = is_reachable.then(|| tr("contact-no-relay-means"));
                row(ui, &tr("contact-no-relay"), &means.unwrap_or_default(), 0.0);
            }
        });
    }
    // Sections above arrive later. With ids by position, they would take over the focus or a click.
    let fixed_ids = UiBuilder::new().scope_id(Id::unique(("contact removal", &person.id)));
    ui.scope_builder(fixed_ids, |ui| {
        group(ui, "", |ui| {
            let digits = tr!(scene.words, "people-digits", digits = &people::digits(&person.id));
            let date = time_format::day(scene.words, person.added_at, scene.now);
            let is_ambiguous = scene.names.digits(&person.name, person.id.as_str()).is_some();
            let digits = if is_ambiguous { &digits } else { "" };
            row(ui, &tr!(scene.words, "contact-added", date = &date), digits, 0.0);
            if scene.state.is_blocked_by_user(person) {
                button(ui, &tr("talk-unblock"), "", Action::Unblock(who()));
            } else if !person.is_blocked() {
                button(ui, &tr("side-block"), "", Action::OpenDialog(Dialog::Block(who())));
            }
            button(ui, &tr("talk-remove"), "", Action::OpenDialog(Dialog::Remove(who())));
        });
    });
    desk.out.extend(clicked);
    if toggled {
        desk.out.push(Action::Mute(who(), muted));
    }
}

/// Renders the avatar, the name and the presence line.
fn heading(ui: &mut Ui, scene: ViewContext<'_>, person: &Person) {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let (rect, _) = ui.allocate_exact_size(vec2(ui.available_width(), 96.0), Sense::hover());
    let face = scene.face(&person.id, &person.name);
    widgets::avatar(ui, side.start(rect, 48.0), 64.0, &face);
    let (status, ink) = chat_view::status(t, scene, &person.id);
    for (y, ty, ink, text) in
        [(36.0, Typography::Title, t.text, &*person.name), (62.0, Typography::Small, ink, &*status)]
    {
        let room = rect.width() - 112.0;
        widgets::line_label(ui, side.at(rect, 96.0, y), Anchor::Start, ty, ink, text, room);
    }
}

/// Returns a relay's address as the relay settings accept it. A card names no scheme.
fn relay_url(scene: ViewContext<'_>, relay: &ContactRelay) -> String {
    let address = &relay.address;
    let mut own = scene.state.relays().iter().map(|own| &own.url);
    if let Some(url) = own.find(|url| url.ends_with(&format!("://{address}"))) {
        return url.clone();
    }
    let is_plain = relay.reason == Some(Unreached::NoTls) || address.contains(".onion:");
    format!("{}://{address}", if is_plain { "http" } else { "https" })
}

/// Describes the state of one of a contact's relays.
fn describe(scene: ViewContext<'_>, relay: &ContactRelay) -> String {
    match relay.state {
        // The connection is closed when it is idle.
        Some(RelayState::Up) => scene.words.tr("contact-relay-reached").into_owned(),
        // The usual texts for these advise the relay's own user.
        Some(RelayState::OtherKey) => scene.words.tr("view-relay-other-key").into_owned(),
        Some(_) if relay.reason == Some(Unreached::PrivateAddress) => {
            scene.words.tr("view-relay-private").into_owned()
        }
        Some(state) => {
            // The advice for this reason is about an address that the user has typed.
            let reason = relay.reason.filter(|reason| *reason != Unreached::NoTls);
            relay_status::describe(scene, Some((state, reason))).0
        }
        None => scene.words.tr("contact-relay-untried").into_owned(),
    }
}
