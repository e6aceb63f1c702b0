//! Each settings row describes the state that it is in, and not the other one.

use eframe::egui::vec2;
use tortalk_desktop::state::{Action, BackendEvent, Page, State};
use tortalk_node::control::protocol::{SettingsLine, Status, Visible};

use crate::fixtures::{self, populated_state, put_settings, put_status};
use crate::view::{Window, click, names, shows_text, sized};

/// Opens the settings, with the advanced ones expanded, after `change`.
fn settings(change: impl FnOnce(&mut State)) -> Window {
    let mut state = populated_state();
    change(&mut state);
    state.handle_action(Action::Navigate(Page::Settings));
    let mut window = sized(state, vec2(1280.0, 4000.0));
    let advanced = names(&window, "Advanced. ").pop().expect("the row is shown");
    click(&mut window, &advanced);
    window
}

/// Asserts that each window shows its own text and none of the others.
#[track_caller]
fn assert_exclusive<const N: usize>(states: [(Window, &str); N]) {
    for (window, own) in &states {
        for (_, text) in &states {
            assert_eq!(shows_text(window, text), text == own, "{text:?} in the state {own:?}");
        }
    }
}

fn with(change: impl FnOnce(&mut SettingsLine)) -> Window {
    let mut line = fixtures::settings();
    change(&mut line);
    settings(|state| put_settings(state, line))
}

fn with_status(change: impl FnOnce(&mut Status)) -> Window {
    let mut status = fixtures::status();
    change(&mut status);
    settings(|state| put_status(state, status))
}

#[test]
fn visibility() {
    assert_exclusive([
        (with(|line| line.visibility = Visible::Everyone), "network can see your name"),
        (with(|line| line.visibility = Visible::Contacts), "Only contacts can see who you are"),
        (with(|line| line.visibility = Visible::Nobody), "Nobody on this network can find you"),
    ]);
}

#[test]
fn visibility_without_discovery() {
    let only = |name: &str| Some(vec![name.to_owned()]);
    for (window, is_off) in [
        (with(|line| line.interfaces = only("lo")), true),
        (with(|line| line.interfaces = only("unplugged0")), true),
        (with(|line| (line.beacons, line.mdns) = (false, false)), true),
        (with(|line| line.interfaces = only("eth0")), false),
        (with(|line| line.beacons = false), false),
        (with(|line| (line.interfaces, line.restart) = (only("lo"), true)), false),
    ] {
        assert_eq!(shows_text(&window, "are not found. This choice still applies"), is_off);
        assert_eq!(shows_text(&window, "network can see your name"), !is_off);
    }
}

#[test]
fn request_receipts() {
    assert_exclusive([
        (with(|line| line.request_receipts = true), "Senders who are connected to you see"),
        (with(|line| line.request_receipts = false), "Senders get no receipt until you accept"),
    ]);
}

#[test]
fn interfaces() {
    assert_exclusive([
        (with(|line| line.interfaces = None), "found on all interfaces"),
        (with(|line| line.interfaces = Some(vec!["eth0".into()])), "only on the interfaces"),
    ]);
}

#[test]
fn port() {
    assert_exclusive([
        (with_status(|status| status.port = 41_234), "is listening on port 41234"),
        (with_status(|status| status.port = 0), "is not listening on any port"),
    ]);
}

#[test]
fn recovery_code() {
    assert_exclusive([
        (with_status(|status| status.recovery = Some(true)), "Created. Keep the recovery sheet"),
        (with_status(|status| status.recovery = Some(false)), "Not created yet"),
    ]);
}

#[test]
fn passphrase() {
    let with_passphrase =
        |is_set| settings(|state| drop(state.handle_event(BackendEvent::HasPassphrase(is_set))));
    assert_exclusive([
        (with_passphrase(true), "Set: your chats are protected"),
        (with_passphrase(false), "Not set: anyone with this computer can read your chats"),
    ]);
    let mut window = with_passphrase(true);
    click(&mut window, "Change…");
    click(&mut window, "Remove…");
    assert!(shows_text(&window, "Without a passphrase, anyone with this computer can read"));
}
