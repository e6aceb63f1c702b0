//! The page that lets phones join.

use eframe::egui::vec2;
use serde_json::json;
use tortalk_desktop::state::{Action, BackendEvent, Effect, Page, PhonesAction, RequestTag};
use tortalk_node::control::protocol::{PhonesState, Request, Response};

use crate::fixtures::populated_state;
use crate::view::{Window, click, names, shows_text, sized};

fn report(window: &mut Window, line: serde_json::Value) {
    let response = Response::Phones(serde_json::from_value(line).expect("a valid state"));
    window.state_mut().state.handle_event(BackendEvent::Response(RequestTag::Phones, Ok(response)));
    window.run();
}

/// Clicks a settings row, whose accessible name continues with its description.
fn click_row(window: &mut Window, title: &str) {
    let name = names(window, &format!("{title}. ")).pop().expect("the row is shown");
    click(window, &name);
}

fn has_requested(window: &Window, interface: Option<&str>, renew: bool) -> bool {
    let wanted = Request::SetPhones { on: true, interface: interface.map(str::to_owned), renew };
    let is_wanted = |effect: &Effect| matches!(effect, Effect::Request(own, _) if *own == wanted);
    window.state().effects.iter().any(is_wanted)
}

#[test]
fn the_page_switches_the_gateway_and_explains_its_state() {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Settings));
    let mut window = sized(state, vec2(1280.0, 3000.0));
    click_row(&mut window, "Let phones join");
    click(&mut window, "Share torTalk on this network");
    assert!(has_requested(&window, None, false));

    report(&mut window, json!({ "state": "untrusted", "phones": 0, "reached": false }));
    assert!(shows_text(&window, "only on a network that you trust"));

    let mut on = json!({
        "state": "on", "url": "http://192.0.2.7:45480/#00", "address": "192.0.2.7:45480",
        "interface": "wlan0", "previous_address": "192.0.2.6:45480", "phones": 0, "reached": false,
    });
    report(&mut window, on.clone());
    assert!(shows_text(&window, "start a hotspot") && shows_text(&window, "192.0.2.6:45480"));
    on["reached"] = true.into();
    report(&mut window, on);
    assert!(!shows_text(&window, "start a hotspot"));
    click_row(&mut window, "Replace the code");
    assert!(has_requested(&window, Some("wlan0"), true));
}

#[test]
fn the_code_is_not_shown_after_the_node_has_restarted() {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Phones));
    let mut window = sized(state, vec2(1280.0, 3000.0));
    let on = json!({ "state": "on", "url": "http://a/#00", "phones": 1, "reached": true });
    report(&mut window, on);
    assert!(shows_text(&window, "Phones connected"));
    window.state_mut().state.handle_event(BackendEvent::Opened { shared: false });
    window.run();
    assert!(!shows_text(&window, "Phones connected"));
}

#[test]
fn sharing_outlasts_a_passphrase_change_but_not_a_lock() {
    let change = Action::ChangePassphrase { old: None, new: None };
    for (action, phones, is_resumed) in [
        (change.clone(), PhonesState::On, true),
        (change, PhonesState::OtherNetwork, false),
        (Action::Lock, PhonesState::On, false),
    ] {
        let mut state = populated_state();
        state.handle_action(Action::Phones(PhonesAction::UseInterface("eth0".into())));
        state.phones.line.state = phones;
        state.handle_action(action);
        let effects = state.handle_event(BackendEvent::Opened { shared: false });
        let again = Request::SetPhones { on: true, interface: Some("eth0".into()), renew: false };
        assert_eq!(
            effects.contains(&Effect::Request(again, RequestTag::PhonesChanged)),
            is_resumed
        );
    }
}
