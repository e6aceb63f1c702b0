//! A status and its notice claim no more than is true.

mod chat_notices;

use tortalk_api::protocol::{
    ContactRelay, DirectState, NoRouteReason, ProblemKind, RelayLine, RelayState, TorConsent,
    Unreached, view_messages,
};

use super::facts::Facts;
use crate::NetworkState;

fn away() -> Facts {
    Facts { has_card: true, tor: TorConsent::Off, ..Facts::default() }
}

fn with_relay(state: Option<RelayState>, reason: Option<Unreached>) -> Facts {
    Facts { relays: vec![ContactRelay::new("relay.example:443".into(), state, reason)], ..away() }
}

fn relay_up() -> Facts {
    with_relay(Some(RelayState::Up), None)
}

fn relay_down() -> Facts {
    with_relay(Some(RelayState::Unreachable), None)
}

fn own_relay(state: RelayState) -> NetworkState {
    let own_relays = vec![RelayLine { url: String::new(), state, reason: None, adopted: false }];
    NetworkState { own_relays, ..NetworkState::default() }
}

/// Returns the ids of the status, the notice, its details and its actions, without their prefix.
fn shown(facts: &Facts) -> String {
    let mut texts = vec![facts.status().text];
    if let Some(notice) = facts.delay() {
        texts.push(notice.text);
        texts.extend(notice.details);
        texts.extend(notice.actions.into_iter().map(|offer| offer.label));
    }
    texts.iter().map(|text| &text.id["view-".len()..]).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_relay_is_promised_only_while_it_takes_messages() {
    assert_eq!(shown(&relay_up()), "through-relay");
    assert_eq!(shown(&Facts { has_web_page: true, ..relay_up() }), "through-page");
    assert_eq!(shown(&with_relay(None, None)), "relay-untried");
    assert_eq!(shown(&Facts { direct: DirectState::Failed, ..relay_up() }), "direct-failed");
    for direct in [DirectState::Idle, DirectState::Failed] {
        assert_eq!(shown(&Facts { is_stuck: true, direct, ..relay_up() }), "not-connected");
    }
    let full = Facts { no_route: Some(NoRouteReason::RelayFull), ..relay_up() };
    assert_eq!(shown(&full), "not-connected route-relay-full keeps-trying");
    let no_key = Facts { problem: Some(ProblemKind::NoKey), ..relay_up() };
    assert_eq!(shown(&no_key), "not-connected contact-no-key check-clock if-online action-invites");
}

#[test]
fn a_failed_relay_gets_the_advice_for_its_cause() {
    assert!(shown(&relay_down()).starts_with("not-connected relay-unusable keeps-trying"));
    let plain = with_relay(Some(RelayState::NotPrivate), Some(Unreached::NoTls));
    assert_eq!(shown(&plain), "not-connected relay-plain relay-plain-advice action-show-relays");
    let private = with_relay(Some(RelayState::Unreachable), Some(Unreached::PrivateAddress));
    let private = Facts { problem: Some(ProblemKind::RelaysUnreachable), ..private };
    assert_eq!(shown(&private), "not-connected relay-unusable relay-private");
    for (network, is_needed) in [
        (own_relay(RelayState::Up), false),
        (own_relay(RelayState::OtherKey), true),
        (NetworkState::default(), true),
    ] {
        let shown = shown(&Facts { network, ..with_relay(Some(RelayState::OtherKey), None) });
        assert!(shown.contains("relay-other-key"));
        assert_eq!(shown.contains("own-relay-needed"), is_needed);
    }
}

#[test]
fn a_relay_is_not_blamed_for_the_state_of_this_host() {
    let usual = NetworkState::default;
    for (network, status) in [
        (NetworkState { is_closing_connections: true, ..usual() }, "relay-untried"),
        (NetworkState { is_offline: true, ..usual() }, "not-connected"),
        (NetworkState { waits_for_tor: true, ..usual() }, "waits-for-tor"),
    ] {
        let problem = Some(ProblemKind::RelaysUnreachable);
        assert_eq!(shown(&Facts { network, problem, ..relay_down() }), status);
    }
}

// req: TOR-53
#[test]
fn only_a_relay_on_a_trusted_network_takes_messages_without_tor() {
    for (address, is_trusted, status) in [
        ("192.168.1.7:8443", true, "through-relay"),
        ("192.168.1.7:8443", false, "waits-for-tor"),
        ("localhost:8443", false, "through-relay"),
        ("box.local:8443", true, "through-relay"),
        ("198.51.100.7:8443", true, "not-connected"),
    ] {
        let mut facts = relay_up();
        facts.relays[0].address = address.into();
        (facts.network.waits_for_tor, facts.network.has_trusted_network) = (true, is_trusted);
        assert_eq!(shown(&facts), status, "{address}");
    }
}

// req: REQ-55, TOR-53
#[test]
fn with_safety_a_contact_without_a_relay_needs_tor() {
    let mut facts = away();
    facts.network.has_safety = true;
    assert_eq!(shown(&facts), "away");
    facts.problem = Some(ProblemKind::NoOnionAddress);
    assert!(shown(&facts).starts_with("not-connected contact-no-onion"));
    (facts.problem, facts.network.waits_for_tor) = (None, true);
    assert_eq!(shown(&facts), "no-tor-no-network");
}

#[test]
fn an_invisible_user_reaches_no_one_without_a_carrier() {
    assert_eq!(shown(&Facts { is_invisible: true, ..away() }), "invisible");
    assert!(shown(&Facts { is_invisible: true, ..relay_down() }).starts_with("invisible"));
    assert_eq!(
        shown(&Facts { is_invisible: true, has_carrier: true, ..away() }),
        "waits-for-contact"
    );
}

// req: REQ-55
#[test]
fn a_link_or_a_relay_does_not_hide_a_problem() {
    let linked = || Facts { is_linked: true, ..away() };
    assert_eq!(shown(&linked()), "connected");
    assert_eq!(shown(&Facts { direct: DirectState::Up, ..linked() }), "direct");
    assert_eq!(shown(&Facts { is_blocked: true, ..linked() }), "blocked");
    assert_eq!(
        shown(&Facts { is_blocked: true, is_revoked: true, ..away() }),
        "revoked key-revoked"
    );
    let removed = Facts { problem: Some(ProblemKind::NotAccepted), ..linked() };
    assert!(shown(&removed).starts_with("not-their-contact contact-not-accepted"));
    let silent = Facts { problem: Some(ProblemKind::Unanswered), ..relay_up() };
    assert_eq!(shown(&silent), "away contact-unanswered if-online action-invites");
}

#[test]
fn only_a_request_under_way_is_called_pending() {
    let pending = || Facts { has_card: false, ..away() };
    assert_eq!(
        shown(&Facts { network: own_relay(RelayState::Up), ..pending() }),
        "request-pending"
    );
    let refused = Facts { network: own_relay(RelayState::Full), ..pending() };
    assert_eq!(shown(&refused), "request-pending no-mailbox action-add-relay");
    assert_eq!(
        shown(&Facts { is_unasked: true, ..pending() }),
        "request-ended no-request action-invites"
    );
    let moved = Facts { has_moved: true, problem: Some(ProblemKind::NoKey), ..pending() };
    assert_eq!(shown(&moved), "not-connected awaits-new-key action-invites");
    let unconfirmed = Facts { problem: Some(ProblemKind::NewKeyUnconfirmed), ..pending() };
    assert!(shown(&unconfirmed).starts_with("not-connected contact-unconfirmed"));
}

// req: INV-09
#[test]
fn tor_is_offered_only_where_it_can_run() {
    let one_way = |tor| Facts { no_route: Some(NoRouteReason::NoWayBack), tor, ..relay_up() };
    assert!(shown(&one_way(TorConsent::Off)).ends_with("action-add-relay action-use-tor"));
    assert!(shown(&one_way(TorConsent::Unavailable)).ends_with("action-add-relay"));
}

// req: INV-11
#[test]
fn without_internet_the_remedies_need_none() {
    let cut_off = with_relay(Some(RelayState::Unreachable), Some(Unreached::NoRoute));
    let mut facts = Facts { is_waiting: true, ..cut_off };
    assert_eq!(
        shown(&facts),
        "not-connected no-internet no-internet-advice relay-gone action-carry action-drive"
    );
    facts.network = own_relay(RelayState::Up);
    assert!(
        shown(&facts).contains("relay-unusable"),
        "another relay shows that the internet works"
    );
    facts.network = NetworkState { has_safety: true, waits_for_tor: true, ..Default::default() };
    assert!(shown(&facts).ends_with("trust-advice action-show-tor action-trust action-drive"));
    facts.network.has_trusted_network = true;
    assert!(shown(&facts).ends_with("tor-not-ready action-show-tor action-carry action-drive"));
    facts.problem = Some(ProblemKind::NoKey);
    assert!(shown(&facts).ends_with("action-invites action-carry action-drive"));
}

#[test]
fn every_text_has_a_message() {
    let sources = [
        include_str!("../views.rs"),
        include_str!("causes.rs"),
        include_str!("delays.rs"),
        include_str!("marks.rs"),
        include_str!("waits.rs"),
        include_str!("namesakes.rs"),
        include_str!("notices.rs"),
        include_str!("readers.rs"),
        include_str!("status.rs"),
        include_str!("../../../api/src/protocol/delays.rs"),
        include_str!("../groups/items.rs"),
        include_str!("../groups/joining.rs"),
        include_str!("../groups/views.rs"),
    ];
    let strings = sources.iter().flat_map(|source| source.split('"'));
    let ids: Vec<_> =
        strings.filter(|string| string.starts_with("view-") && !string.ends_with('-')).collect();
    assert!(ids.len() > 60);
    for id in ids {
        assert!(view_messages("en").contains(&format!("\n{id} =")), "{id}");
    }
}
