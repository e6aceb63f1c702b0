//! What a chat shows while a message or a request waits.

use tortalk_api::protocol::{Notice, NoticeTopic, Severity, Text};
use tortalk_model::UnixMillis;

use super::super::causes::{merge, word_for_page};
use super::super::waits::{RequestPlace, Wait};
use super::*;

const DAY_MS: i64 = 86_400_000;

fn after(seconds: u64, facts: Facts) -> Facts {
    let since = Some(UnixMillis(0));
    let wait = Wait { now: seconds * 1000, unsent: since, unconfirmed: since };
    Facts { wait, is_waiting: true, ..facts }
}

fn notice(facts: &Facts) -> Option<Notice> {
    facts.chat_notice(facts.delay()?)
}

/// Returns the ids of the status, the mark, the notice and its first remedy.
fn screen(facts: &Facts) -> String {
    let mark = facts.unsent_label().unwrap_or("view-delivery-waiting");
    let mut ids = vec![facts.status().text.id, mark.to_owned()];
    if let Some(notice) = notice(facts) {
        ids.push(notice.text.id);
        ids.extend(notice.actions.into_iter().take(1).map(|offer| offer.label.id));
    }
    Vec::from_iter(ids.iter().map(|id| &id["view-".len()..])).join(" ")
}

fn failed_own(url: &str, reason: Option<Unreached>) -> NetworkState {
    let mut network = own_relay(RelayState::Unreachable);
    (network.own_relays[0].url, network.own_relays[0].reason) = (url.into(), reason);
    network
}

// req: INV-15
#[test]
fn an_offline_contact_brings_no_warning() {
    for reason in [NoRouteReason::NoRelay, NoRouteReason::NoAddress, NoRouteReason::Offline] {
        let offline = || Facts { no_route: Some(reason), ..away() };
        assert_eq!(screen(&after(599, offline())), "away delivery-waiting");
        let late = Facts { problem: Some(ProblemKind::Unanswered), ..offline() };
        assert_eq!(notice(&after(86_400, late)).unwrap().severity, Severity::Neutral);
    }
    let lacks_tor = Facts { no_route: Some(NoRouteReason::TorNotReady), ..away() };
    assert!(screen(&after(10, lacks_tor)).starts_with("not-connected"));
}

// req: INV-14
#[test]
fn without_a_network_the_remedies_are_among_the_details() {
    let network = NetworkState { is_offline: true, ..NetworkState::default() };
    let cut_off = |seconds| after(seconds, Facts { network: network.clone(), ..away() });
    assert_eq!(screen(&cut_off(9)), "not-connected delivery-no-internet");
    assert!(screen(&cut_off(10)).ends_with("no-internet cause-internet action-network-settings"));
    let (long, short) = (cut_off(10).delay().unwrap(), notice(&cut_off(10)).unwrap());
    assert_eq!(short.details, [vec![long.text], long.details].concat());
    assert_eq!(short.topic, Some(NoticeTopic::Internet));
    let mut at_relay = cut_off(3_600);
    at_relay.wait.unsent = None;
    assert_eq!(notice(&at_relay), None);
}

#[test]
fn one_silent_relay_does_not_prove_that_the_internet_is_down() {
    let reason = Some(Unreached::TimedOut);
    let silent = |own| {
        let theirs = with_relay(Some(RelayState::Unreachable), reason);
        screen(&after(10, Facts { network: failed_own(own, reason), ..theirs }))
    };
    for own in ["https://relay.example", "http://192.168.1.7:80"] {
        assert_eq!(silent(own), "not-connected delivery-unsent cause-relay action-try-again");
    }
    assert!(silent("https://other.example").contains("delivery-no-internet cause-internet"));
    let uses_tor = Facts { no_route: Some(NoRouteReason::NeedsTor), ..relay_down() };
    assert!(screen(&after(10, uses_tor)).ends_with("cause-relay action-use-tor"));
}

#[test]
fn a_page_names_a_lost_connection_only_after_it_has_tried() {
    let page = |own, theirs: Facts| {
        let network = NetworkState { is_offline: true, needs_relays: true, ..own };
        screen(&after(10, Facts { is_web_page: true, network, ..theirs }))
    };
    let (same, other) =
        (failed_own("https://relay.example", None), failed_own("https://b.example", None));
    assert_eq!(
        page(same, relay_down()),
        "not-connected delivery-unsent no-connection action-try-again"
    );
    assert!(page(other.clone(), relay_down()).ends_with("cause-internet action-try-again"));
    assert_eq!(page(other, relay_up()), "through-relay delivery-unsent");
    let starting = page(own_relay(RelayState::Connecting), with_relay(None, None));
    assert_eq!(starting, "not-connected delivery-unsent");
}

// req: INV-14
#[test]
fn the_clock_comes_first_but_only_with_evidence() {
    let with_clocks =
        |offsets: &[i64], facts| after(10, Facts { clock_offsets: offsets.to_vec(), ..facts });
    for offsets in [&[2 * DAY_MS][..], &[2 * DAY_MS, 0], &[DAY_MS, -DAY_MS]] {
        assert!(screen(&with_clocks(offsets, relay_down())).contains("cause-relay"), "{offsets:?}");
    }
    let ahead = with_clocks(&[-DAY_MS, -DAY_MS, 0], relay_down());
    assert!(screen(&ahead).ends_with("clock-ahead action-set-clock"));
    assert!(notice(&ahead).unwrap().details.iter().any(|text| text.id == "view-cause-relay"));

    let reason = Some(Unreached::Clock);
    let refused = || with_relay(Some(RelayState::NotPrivate), reason);
    assert!(
        !screen(&with_clocks(&[], refused())).contains("clock"),
        "a contact chooses their relay"
    );
    let judged = Facts { network: failed_own("https://relay.example", reason), ..refused() };
    let text = notice(&with_clocks(&[2 * DAY_MS - 5_000], judged)).unwrap().text;
    assert_eq!(text, Text::new("view-clock-blocks-behind").with("time", 172_800));
}

#[test]
fn a_group_shows_one_cause_and_keeps_the_others() {
    let absent = after(600, Facts { no_route: Some(NoRouteReason::NoRelay), ..away() });
    let notices = [absent, after(600, relay_down())].map(|facts| notice(&facts).unwrap());
    let one = merge(notices.to_vec()).unwrap();
    assert_eq!(one.text.id, "view-cause-relay");
    assert!(notices[0].details.iter().all(|text| one.details.contains(text)));
}

// req: INV-17
#[test]
fn a_page_may_be_closed_only_once_the_relay_has_the_request() {
    for (request, status, text) in [
        (RequestPlace::Unsent, "view-request-pending", "view-waiting-keep-open"),
        (RequestPlace::Device, "view-request-sent", "view-waiting-on-device"),
        (RequestPlace::Relay, "view-request-sent", "view-waiting-can-close"),
        (RequestPlace::RelayBeforeOthers, "view-request-sent", "view-waiting-more"),
    ] {
        let facts = Facts { has_card: false, is_web_page: true, request, ..relay_up() };
        assert_eq!([facts.status().text.id, facts.waiting().unwrap().text.id], [status, text]);
    }
    assert_eq!(relay_up().waiting(), None);
}

#[test]
fn a_page_gives_no_advice_about_safety_or_tor() {
    let page = |facts| Facts { is_web_page: true, tor: TorConsent::Unavailable, ..facts };
    let absent = page(Facts { no_route: Some(NoRouteReason::NoAddress), ..away() });
    let mut notices =
        [absent, page(relay_down())].map(|one| notice(&after(600, one)).unwrap()).to_vec();
    notices.push(away().warning("view-group-exposure").with_detail("view-group-no-address-advice"));
    for mut notice in notices {
        word_for_page(&mut notice);
        for text in [notice.text].into_iter().chain(notice.details) {
            let mut lines = view_messages("en").lines();
            let line = lines.find(|line| line.starts_with(&format!("{} =", text.id))).unwrap();
            assert!(!line.contains("Tor") && !line.contains("Safety"), "{line}");
        }
    }
}
