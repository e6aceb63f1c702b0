//! A contact's presence, and what happens to messages while the contact is offline.

use std::net::{IpAddr, SocketAddr};

use eframe::egui::Color32;
use tortalk_client::strings::safety::{Reach, SafetySummary};
use tortalk_node::control::protocol::{
    ContactRelay, DeliveryState, DirectState, ProblemKind, RelayState, Unreached,
};

use super::{ViewContext, relay_status};
use crate::design::theme::Tokens;
use crate::state::Person;
use crate::tr;

/// The time within which a relay normally takes a message.
const DEPOSIT_MS_MAX: u64 = 5_000;

/// Returns the text and colour of the status line under a contact's name.
pub(super) fn line(t: &Tokens, scene: ViewContext<'_>, person: &Person) -> (String, Color32) {
    let (id, ink) = presence(t, scene, person);
    let presence = scene.words.tr(id);
    // A warning lasts until the contact is verified, so it must not replace the presence.
    match key_warning(t, scene, person) {
        Some((warning, ink)) => (format!("{} · {presence}", scene.words.tr(warning)), ink),
        None => (presence.into_owned(), ink),
    }
}

/// Returns the message id and colour of a warning about the contact's key.
pub(super) fn key_warning(
    t: &Tokens,
    scene: ViewContext<'_>,
    person: &Person,
) -> Option<(&'static str, Color32)> {
    if person.is_blocked() {
        None
    } else if scene.state.claimed.contains(&person.id) {
        Some(("talk-claimed", t.bad))
    } else {
        person.moved.then_some(("talk-moved", t.warn))
    }
}

/// Returns the message id and colour that say whether and how messages reach the contact.
fn presence(t: &Tokens, scene: ViewContext<'_>, person: &Person) -> (&'static str, Color32) {
    let relays = scene.state.relays_of(&person.id);
    let is_invisible = scene.state.is_invisible();
    let waits_for_tor = is_waiting_for_tor(scene, person);
    let has_trusted_network = scene.state.safety.networks.iter().any(|network| network.trusted);
    // A contact in the same room with Safety off is not away, but out of reach.
    let needs_onion_service = scene.state.safety.on
        && !has_trusted_network
        && scene.state.problem_of(&person.id) != Some(ProblemKind::NoOnionAddress);
    // Visibility "Nobody" also turns off links through Tor, which leaves only a relay.
    let needs_tor = if is_invisible { person.relays > 0 } else { !has_trusted_network };
    let direct = scene.state.direct_link(&person.id).map(|link| link.state);
    if person.id.is_note_to_self() {
        ("chat-notes-status", t.soft)
    } else if scene.state.is_revoked(person) {
        ("talk-revoked", t.bad)
    } else if person.is_blocked() {
        ("talk-blocked", t.bad)
    } else if person.is_unasked() {
        ("talk-request-ended", t.warn)
    } else if scene.state.awaits_card_after_key_change(person) {
        ("talk-away-new-key", t.soft)
    } else if !person.has_card {
        ("talk-not-accepted", t.soft)
    } else if person.linked && scene.state.problem_of(&person.id) == Some(ProblemKind::NotAccepted)
    {
        ("talk-not-their-contact", t.warn)
    } else if person.linked && direct == Some(DirectState::Up) {
        ("direct-presence-up", t.good)
    } else if person.linked {
        ("talk-here", t.good)
    } else if scene.state.is_offline() && !relays.iter().any(is_up_on_this_host) {
        ("talk-offline", t.warn)
    } else if waits_for_tor && needs_tor {
        // Without a relay, Tor helps only if the contact has an onion service.
        // req: TOR-53
        (if person.relays == 0 { "talk-away-no-route" } else { "talk-away-no-tor" }, t.warn)
    } else if is_invisible && (person.relays == 0 || failed_relay(relays).is_some()) {
        // Links from before the change stay, and can carry messages.
        if scene.state.people.values().any(Person::is_online) {
            return ("talk-away-friends", t.soft);
        }
        ("talk-invisible", t.warn)
    } else if person.relays == 0 && needs_onion_service {
        ("talk-away-onion", t.soft)
    } else if person.relays == 0 || waits_for_tor {
        ("talk-away-friends", t.soft)
    } else if scene.state.problem_of(&person.id) == Some(ProblemKind::NoKey) {
        // Nothing can be encrypted, so nothing goes to a relay.
        ("talk-away-relay-untried", t.warn)
    } else if relays.iter().any(|relay| relay.state == Some(RelayState::Up)) {
        let id = match direct {
            _ if has_stuck_message(scene, person) => "talk-away-relay-untried",
            Some(DirectState::Waiting | DirectState::Connecting) => "direct-presence-pending",
            Some(DirectState::Failed) => "direct-presence-failed",
            _ => "talk-away-relay",
        };
        (id, t.soft)
    } else if failed_relay(relays).is_some() && !is_closing_connections(scene) {
        ("talk-away-relay-failed", t.warn)
    } else {
        ("talk-away-relay-untried", t.soft)
    }
}

/// Explains why messages may not reach a contact, and what would help.
pub(super) fn explain_delay(scene: ViewContext<'_>, person: &Person) -> Option<String> {
    if person.is_unasked() {
        let name = scene.state.short_name(person);
        return Some(tr!(scene.words, "talk-request-ended-remedy", name = name));
    }
    if scene.state.hides_onion_service()
        && person.has_card
        && person.relays == 0
        && !(person.linked || person.is_blocked() || person.id.is_note_to_self())
        && scene.state.problem_of(&person.id).is_none()
    {
        return Some(scene.words.tr("settings-visible-no-tor").into_owned());
    }
    // No relay is to blame without a network.
    let is_online = !scene.state.is_offline() && !is_closing_connections(scene);
    let failure = explain_relay_failure(scene, person).filter(|_| is_online);
    let no_route = super::route_text::explain(scene, person);
    // A missing route is the cause of these two.
    let is_explained = |problem: &_| {
        no_route.is_some()
            && matches!(problem, ProblemKind::Unanswered | ProblemKind::RelaysUnreachable)
    };
    let Some(problem) = scene.state.problem_of(&person.id).filter(|one| !is_explained(one)) else {
        return no_route.or(failure).or_else(|| explain_missing_mailbox(scene, person));
    };
    let relay = failed_relay(scene.state.relays_of(&person.id));
    let is_private = relay.is_some_and(|relay| relay.reason == Some(Unreached::PrivateAddress));
    let id = match problem {
        ProblemKind::KeyDisowned => "doctor-contact-key-disowned",
        // The header says so.
        ProblemKind::KeyRevoked => return None,
        ProblemKind::UnprovedSuccessor => "doctor-contact-unproved",
        ProblemKind::NotAccepted => "doctor-contact-not-accepted",
        ProblemKind::RelaysUnreachable if !is_online || is_waiting_for_tor(scene, person) => {
            return None;
        }
        // Fresh invites would name the same address.
        ProblemKind::RelaysUnreachable if is_private && failure.is_some() => return failure,
        ProblemKind::RelaysUnreachable => "doctor-contact-no-relay",
        ProblemKind::NoOnionAddress => "doctor-contact-no-onion",
        ProblemKind::NewKeyUnconfirmed => "doctor-contact-unconfirmed",
        ProblemKind::NoKey if person.awaits_new_card() => {
            let name = scene.state.short_name(person);
            return Some(tr!(scene.words, "talk-new-key-wait", name = name));
        }
        ProblemKind::NoKey => "doctor-contact-no-key",
        _ => "doctor-contact-unanswered",
    };
    let text = scene.words.find(id, &[("name", scene.state.short_name(person).into())])?;
    let (cause, remedy) = text.split_once('\n').unwrap_or((&text, ""));
    // The relay's own error is more exact.
    let failure = failure.filter(|_| problem == ProblemKind::RelaysUnreachable);
    Some(format!("{} {remedy}", failure.as_deref().unwrap_or(cause)))
}

/// Explains why a request waits while all of the user's relays refuse a mailbox (REQ-30).
fn explain_missing_mailbox(scene: ViewContext<'_>, person: &Person) -> Option<String> {
    let own = scene.state.relays();
    let is_refused = !own.is_empty() && own.iter().all(|relay| relay.state == RelayState::Full);
    let is_pending = !scene.state.has_accepted(person) && !person.linked && !person.is_blocked();
    (is_refused && is_pending)
        .then(|| tr!(scene.words, "talk-no-mailbox", name = scene.state.short_name(person)))
}

/// Explains why none of an offline contact's relays takes messages.
fn explain_relay_failure(scene: ViewContext<'_>, person: &Person) -> Option<String> {
    if person.linked || person.is_blocked() || is_waiting_for_tor(scene, person) {
        return None;
    }
    let relay = failed_relay(scene.state.relays_of(&person.id))?;
    let (name, address) = (scene.state.short_name(person), &relay.address);
    // A card names no scheme, so an `http://` relay shows as one that does not speak TLS.
    Some(if relay.reason == Some(Unreached::NoTls) {
        let why = tr!(scene.words, "talk-relay-plain", name = name, address = address);
        let remedy = if scene.state.safety.on {
            tr!(scene.words, "talk-relay-plain-ask", name = name)
        } else {
            let url = format!("http://{address}");
            tr!(scene.words, "talk-relay-plain-allow", name = name, url = &url)
        };
        format!("{why} {remedy}")
    } else {
        let why = describe(scene, relay);
        let why = relay_status::without_full_stop(&why);
        let failure =
            tr!(scene.words, "talk-relay-failed", name = name, address = address, why = why);
        // A relay's new key arrives only in the answer to a fresh invite.
        let has_no_relay = scene.state.relays().is_empty() || scene.state.are_relays_down();
        if relay.state == Some(RelayState::OtherKey) && has_no_relay {
            format!("{failure} {}", scene.words.tr("talk-own-relay-needed"))
        } else {
            failure
        }
    })
}

/// Describes the state of one of a contact's relays.
pub(super) fn describe(scene: ViewContext<'_>, relay: &ContactRelay) -> String {
    match relay.state {
        // The connection is closed when it is idle.
        Some(RelayState::Up) => scene.words.tr("contact-relay-reached").into_owned(),
        // The usual texts for these advise the relay's own user.
        Some(RelayState::OtherKey) => scene.words.tr("contact-relay-other-key").into_owned(),
        Some(_) if relay.reason == Some(Unreached::PrivateAddress) => {
            scene.words.tr("contact-relay-private").into_owned()
        }
        Some(state) => {
            // The advice for this reason is about an address that the user has typed.
            let reason = relay.reason.filter(|reason| *reason != Unreached::NoTls);
            relay_status::describe(scene, Some((state, reason))).0
        }
        None => scene.words.tr("contact-relay-untried").into_owned(),
    }
}

/// True while Safety closes the connections, which makes every relay look failed.
fn is_closing_connections(scene: ViewContext<'_>) -> bool {
    scene.state.safety_status() == SafetySummary::TurningOn
}

/// True if Safety is on, Tor is not connected, and the contact has no relay that works without it.
pub(super) fn is_waiting_for_tor(scene: ViewContext<'_>, person: &Person) -> bool {
    let (SafetySummary::GettingReady { reach, .. } | SafetySummary::CutOff(reach)) =
        scene.state.safety_status()
    else {
        return false;
    };
    let is_private = |ip| match ip {
        IpAddr::V4(ip) => ip.is_private() || ip.is_link_local(),
        IpAddr::V6(ip) => ip.is_unique_local() || ip.is_unicast_link_local(),
    };
    !scene.state.relays_of(&person.id).iter().any(|relay| {
        is_up_on_this_host(relay)
            || reach == Reach::Network
                && (ip_if_up(relay).is_some_and(is_private)
                    || host_if_up(relay).is_some_and(|host| host.ends_with(".local")))
    })
}

fn is_up_on_this_host(relay: &ContactRelay) -> bool {
    ip_if_up(relay).is_some_and(|ip| ip.is_loopback()) || host_if_up(relay) == Some("localhost")
}

/// Returns the host of a relay, if the last attempt reached it.
fn host_if_up(relay: &ContactRelay) -> Option<&str> {
    let (host, _port) = relay.address.rsplit_once(':')?;
    (relay.state == Some(RelayState::Up)).then_some(host)
}

/// True if the newest message has not left for a while, as when a reachable relay refuses it.
fn has_stuck_message(scene: ViewContext<'_>, person: &Person) -> bool {
    person.chat.last.as_ref().is_some_and(|last| {
        last.message.delivery_state() == Some(DeliveryState::Queued)
            && scene.now.saturating_sub(last.message.stored_at) > DEPOSIT_MS_MAX
    })
}

/// Returns the IP address by which a relay is named, if the last attempt reached it.
fn ip_if_up(relay: &ContactRelay) -> Option<IpAddr> {
    let address = relay.address.parse::<SocketAddr>().ok()?;
    (relay.state == Some(RelayState::Up)).then(|| address.ip())
}

/// Returns the first relay, if the last attempt failed for all of them.
fn failed_relay(relays: &[ContactRelay]) -> Option<&ContactRelay> {
    let failed = |relay: &ContactRelay| relay.state.is_some_and(|state| state != RelayState::Up);
    relays.first().filter(|_| relays.iter().all(failed))
}
