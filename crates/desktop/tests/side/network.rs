use tortalk_client::doctor::Value;
use tortalk_desktop::state::{Action, Finding, News, Order, Page, State, Verdict};
use tortalk_node::control::protocol::{RelayState, SettingsLine, Status, Visible};

use crate::filled::{filled, finding, put_settings, put_status, settings, status};
use crate::view::{click, open, open_in, says};

fn examined() -> State {
    let mut state = filled();
    state.act(Action::Go(Page::Network));
    state.hear(News::Examined(vec![
        finding(Verdict::Wrong, "neighbours", "this Wi-Fi keeps devices apart: open a hotspot"),
        finding(Verdict::Good, "port", "links come in on port 45454"),
    ]));
    state
}

#[test]
fn the_answer_stands_first_and_what_to_do_below_it() {
    let mut window = open(examined());
    let top = |name: &str| {
        use egui_kittest::kittest::Queryable as _;
        window.get_by_label(name).rect().top()
    };
    let answer = top("This Wi-Fi keeps devices apart");
    assert!(answer < top("Open a hotspot"));
    assert!(top("Open a hotspot") < top("Links come in on port 45454"));
    assert!(says(&window, "You are carrying 12 messages for others"));
    click(&mut window, "Check again");
    assert_eq!(window.state().orders.last(), Some(&Order::Examine));
    assert!(says(&window, "Checking…"));
}

#[test]
fn what_was_found_is_said_in_the_language_of_the_window() {
    let found = |verdict, id, values: Vec<(&'static str, Value)>| {
        let values = values.into_iter().collect();
        Finding { id, values, ..finding(verdict, "check", "a line in English") }
    };
    let mut state = filled();
    state.act(Action::Go(Page::Network));
    state.hear(News::Examined(vec![
        found(Verdict::Wrong, "disk-full", vec![("free_mib", 3_u64.into())]),
        found(Verdict::Wrong, "relay-refused", vec![("url", "https://a.example:1".into())]),
        found(
            Verdict::Note,
            "clock-of-ahead",
            vec![("whose", "Bob".into()), ("off_ms", Value::Span(3 * 3_600_000))],
        ),
        found(Verdict::Good, "of a newer version", Vec::new()),
    ]));
    let window = open_in("de", state);
    for words in [
        "Auf dieser Festplatte sind nur noch 3 MB frei",
        "Schaff etwas Platz.",
        "Die Systemuhr von Bob geht 3 Stunden vor",
        "https://a.example:1",
        "Unter dieser Adresse läuft kein Relay",
        "A line in English",
    ] {
        assert!(says(&window, words), "{words}");
    }
}

#[test]
fn it_looks_again_once_when_something_changes() {
    let mut window = open(examined());
    let looks = |window: &crate::view::Window| {
        window.state().orders.iter().filter(|order| **order == Order::Examine).count()
    };
    window.run();
    assert_eq!(looks(&window), 0);
    let mut now: Status = status();
    now.relays[0].state = RelayState::Unreachable;
    put_status(&mut window.state_mut().state, now);
    window.run();
    window.run();
    assert_eq!(looks(&window), 1);
}

#[test]
fn who_has_hidden_is_told_so_and_led_to_the_setting() {
    let mut state = filled();
    let hidden = SettingsLine { visibility: Visible::Nobody, ..settings() };
    put_settings(&mut state, hidden);
    state.act(Action::Go(Page::Network));
    state.hear(News::Examined(vec![finding(Verdict::Good, "disk", "10 GiB are free")]));
    let mut window = open(state);
    assert!(says(&window, "Nobody on this network can find you"));
    assert!(says(&window, "Disk") && says(&window, "10 GiB are free"));
    click(&mut window, "Change visibility");
    assert_eq!(window.state().state.page, Page::Settings);
}
