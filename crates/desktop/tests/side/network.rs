use tortalk_client::doctor::Value;
use tortalk_desktop::state::{Action, BackendEvent, Effect, Finding, Page, State, Verdict};
use tortalk_node::control::protocol::{HeldUp, RelayState, SettingsLine, Status, Visible};

use crate::fixtures::{
    empty, finding, populated_state, put_settings, put_status, settings, status,
};
use crate::view::{click, open, open_in, shows_text};

fn examined() -> State {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Network));
    state.handle_event(BackendEvent::DoctorFindings(vec![
        finding(Verdict::Wrong, "neighbours", "this Wi-Fi keeps devices apart: open a hotspot"),
        finding(Verdict::Good, "port", "links come in on port 45454"),
    ]));
    state
}

#[test]
fn the_main_finding_comes_first_with_its_remedy() {
    let mut window = open(examined());
    let top = |name: &str| {
        use egui_kittest::kittest::Queryable as _;
        window.get_by_label(name).rect().top()
    };
    let answer = top("This Wi-Fi keeps devices apart");
    assert!(answer < top("Open a hotspot"));
    assert!(top("Open a hotspot") < top("Links come in on port 45454"));
    assert!(shows_text(&window, "You are carrying 12 messages for others"));
    assert!(shows_text(&window, "The count includes receipts and key updates."));
    click(&mut window, "Check again");
    assert_eq!(window.state().effects.last(), Some(&Effect::RunDoctor));
    assert!(shows_text(&window, "Checking…"));
}

#[test]
fn the_headline_about_a_relay_is_more_than_its_address() {
    let mut state = examined();
    let values = [("url", "https://a.example:1".into())].into();
    let found = Finding { id: "relay-refused", values, ..finding(Verdict::Wrong, "relay", "") };
    state.handle_event(BackendEvent::DoctorFindings(vec![found]));
    assert!(shows_text(&open(state), "Problem with the relay https://a.example:1"));
}

#[test]
fn findings_are_localised() {
    let found = |verdict, id, values: Vec<(&'static str, Value)>| {
        let values = values.into_iter().collect();
        Finding { id, values, ..finding(verdict, "check", "a line in English") }
    };
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Network));
    state.handle_event(BackendEvent::DoctorFindings(vec![
        found(Verdict::Wrong, "disk-full", vec![("free_mib", 3_u64.into())]),
        found(Verdict::Wrong, "relay-refused", vec![("url", "https://a.example:1".into())]),
        found(
            Verdict::Note,
            "clock-of-ahead",
            vec![("whose", "Bob".into()), ("off_ms", Value::Span(3 * 3_600_000))],
        ),
        found(Verdict::Good, "clock-right", vec![("time", "2026-03-12 15:57".into())]),
        found(Verdict::Good, "of a newer version", Vec::new()),
    ]));
    let window = open_in("de", state);
    for words in [
        "Auf dieser Festplatte sind nur noch 3 MiB frei",
        "Schaff etwas Platz.",
        "12.03.2026",
        "Die Systemuhr von Bob geht 3 Stunden vor",
        "https://a.example:1",
        "Unter dieser Adresse läuft kein Relay",
        "A line in English",
    ] {
        assert!(shows_text(&window, words), "{words}");
    }
}

#[test]
fn old_findings_are_checked_again_when_the_user_returns() {
    for action in [Action::Navigate(Page::Network), Action::SetAttended(true)] {
        assert!(examined().handle_action(action).contains(&Effect::RunDoctor));
    }
}

#[test]
fn checks_rerun_once_per_change() {
    let mut window = open(examined());
    let looks = |window: &crate::view::Window| {
        window.state().effects.iter().filter(|order| **order == Effect::RunDoctor).count()
    };
    window.run();
    assert_eq!(looks(&window), 0);
    let mut now: Status = status();
    now.relays[0].state = RelayState::Unreachable;
    put_status(&mut window.state_mut().state, now);
    window.run();
    window.run();
    assert_eq!(looks(&window), 1);
    // Tor's state stays the same when it stalls.
    let state = &mut window.state_mut().state;
    state.findings.busy = false;
    state.safety.tor.held_up = Some(HeldUp::Clock);
    window.run();
    assert_eq!(looks(&window), 2);
}

#[test]
fn a_hidden_user_is_led_to_the_visibility_setting() {
    let mut state = populated_state();
    let hidden = SettingsLine { visibility: Visible::Nobody, ..settings() };
    put_settings(&mut state, hidden);
    state.handle_action(Action::Navigate(Page::Network));
    state.handle_event(BackendEvent::DoctorFindings(vec![finding(
        Verdict::Good,
        "disk",
        "10 GiB are free",
    )]));
    let mut window = open(state);
    assert!(shows_text(&window, "Nobody on this network can find you"));
    assert!(shows_text(&window, "Disk") && shows_text(&window, "10 GiB are free"));
    click(&mut window, "Change visibility");
    assert_eq!(window.state().state.page, Page::Settings);
}

#[test]
fn no_page_promises_discovery_if_the_settings_turn_it_off() {
    for (beacons, mdns) in [(false, false), (true, false), (false, true)] {
        let mut state = empty();
        put_settings(&mut state, SettingsLine { beacons, mdns, ..settings() });
        let good = finding(Verdict::Good, "disk", "10 GiB are free");
        let mut window = open(state);
        for page in [Page::Empty, Page::Network] {
            let state = &mut window.state_mut().state;
            state.handle_action(Action::Navigate(page));
            state.handle_event(BackendEvent::DoctorFindings(vec![good.clone()]));
            window.run();
            assert_eq!(shows_text(&window, "turn off discovery"), !beacons && !mdns);
            assert_eq!(shows_text(&window, "People who open torTalk"), beacons || mdns);
        }
    }
}

#[test]
fn checks_are_repeated_once_a_changed_network_has_settled() {
    let mut window = open(examined());
    let interfaces_here = vec!["lo".into(), "eth7".into()];
    put_settings(&mut window.state_mut().state, SettingsLine { interfaces_here, ..settings() });
    // Each step is a quarter of a second.
    for _ in 0..120 {
        window.step();
        window.state_mut().state.findings.busy = false;
    }
    let checks = window.state().effects.iter().filter(|effect| **effect == Effect::RunDoctor);
    assert_eq!(checks.count(), 2);
}
