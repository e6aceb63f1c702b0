//! The page "Without internet".

use eframe::egui::vec2;
use serde_json::{Value, json};
use tortalk_desktop::state::{
    Action, BackendEvent, DriveUse, Effect, Page, PlatformCommand, RequestTag, State,
};
use tortalk_node::control::protocol::{
    BundleLine, BundlePool, ErrandLine, Request, Response, UplinkLine, UplinkState,
};

use crate::fixtures::populated_state;
use crate::view::{Window, click, shows_text, sized, type_into};

fn open() -> Window {
    let mut state = populated_state();
    state.setting_values.insert("uplink.daily_mb".to_owned(), json!(100));
    state.handle_action(Action::Navigate(Page::OffGrid));
    sized(state, vec2(1280.0, 3000.0))
}

fn update(window: &mut Window, change: impl FnOnce(&mut State)) {
    change(&mut window.state_mut().state);
    window.run();
}

/// Returns the settings that were changed since the last call.
fn take_changes(window: &mut Window) -> Value {
    let changes = window.state_mut().effects.drain(..).filter_map(|effect| match effect {
        Effect::Request(Request::Set { key, value }, _) => Some((key, value)),
        _ => None,
    });
    Value::Object(changes.collect())
}

/// Chooses a drive with a button, and answers the request that follows.
fn use_drive(
    window: &mut Window,
    (button, purpose): (&str, DriveUse),
    request: &Request,
    response: Response,
) {
    click(window, button);
    let asks = |effect: &Effect| match effect {
        Effect::Platform(PlatformCommand::ChooseDrive(of)) => *of == purpose,
        _ => false,
    };
    assert!(window.state().effects.iter().any(asks));
    let effects =
        window.state_mut().state.handle_event(BackendEvent::DriveChosen(purpose, "/stick".into()));
    assert!(
        effects.iter().any(|effect| matches!(effect, Effect::Request(own, _) if own == request))
    );
    window.run();
    assert!(shows_text(window, "Do not remove the stick"));
    window.state_mut().state.handle_event(BackendEvent::Response(RequestTag::Drive, Ok(response)));
    window.run();
    assert!(!shows_text(window, "Do not remove the stick"));
}

#[test]
fn the_page_switches_carrying_and_explains_having_no_network() {
    let mut window = open();
    assert!(
        ["hotspot", "network cable", "USB stick can carry"]
            .iter()
            .all(|text| shows_text(&window, text))
    );
    click(&mut window, "Carry for everyone");
    let set = Request::Set { key: "network.carry_for_everyone".to_owned(), value: true.into() };
    assert!(
        window
            .state()
            .effects
            .iter()
            .any(|effect| matches!(effect, Effect::Request(own, _) if *own == set))
    );
}

#[test]
fn a_stick_reports_its_damage_and_a_copy_its_checksum() {
    let mut window = open();
    let mut line = BundleLine::default();
    (line.damaged, line.failure) =
        (vec!["a.pieces".to_owned()], Some("the drive is full".to_owned()));
    let request = Request::Bundle { folder: "/stick".to_owned() };
    use_drive(
        &mut window,
        ("Choose the stick…", DriveUse::Bundle),
        &request,
        Response::Bundle(Box::new(line)),
    );
    assert!(shows_text(&window, "a.pieces") && shows_text(&window, "the drive is full"));

    let packages = serde_json::from_value(
        json!([{"name": "t.zip", "size": 9, "sha256": "0123abcd".repeat(8)}]),
    )
    .expect("a list");
    let request = Request::Packages { copy_to: Some("/stick".to_owned()) };
    use_drive(
        &mut window,
        ("Copy to a stick…", DriveUse::Program),
        &request,
        Response::Packages { packages },
    );
    assert!(
        shows_text(&window, "SHA-256: 0123abcd 0123abcd") && shows_text(&window, "tampered with")
    );
}

#[test]
fn a_stick_reports_what_is_carried_for_everyone() {
    let (mut window, mut line, mut pool) = (open(), BundleLine::default(), BundlePool::default());
    (pool.taken, pool.left) = (12, 34);
    line.pool = Some(pool.clone());
    update(&mut window, |state| state.off_grid.bundle = Some(line.clone()));
    assert!(shows_text(&window, "Taken: 12. Left: 34.") && !shows_text(&window, "in a minute"));

    (pool.is_unfinished, pool.failure) = (true, Some("no room".to_owned()));
    line.pool = Some(pool);
    update(&mut window, |state| state.off_grid.bundle = Some(line));
    assert!(shows_text(&window, "again in a minute") && shows_text(&window, "no room"));
}

#[test]
fn sending_through_neighbours_claims_an_answer_only_after_one() {
    let mut window = open();
    assert!(shows_text(&window, "which relay you use") && shows_text(&window, "with Safety on"));
    click(&mut window, "Send through neighbours");
    assert_eq!(take_changes(&mut window), json!({ "network.through_neighbours": true }));

    let states = ["Not in use now", "No answer through neighbours yet", "Answers have come back"];
    for (in_use, answered, expected) in [(false, true, 0), (true, false, 1), (true, true, 2)] {
        let mut line = ErrandLine::default();
        (line.in_use, line.answered, line.waiting) = (in_use, answered, 3 * u64::from(in_use));
        update(&mut window, |state| state.routes.line.errands = Some(line));
        assert_eq!(states.map(|text| shows_text(&window, text)), [0, 1, 2].map(|n| n == expected));
        assert_eq!(shows_text(&window, "confirmation: 3"), in_use);
    }
    click(&mut window, "Send through neighbours");
    assert_eq!(take_changes(&mut window), json!({ "network.through_neighbours": false }));
}

#[test]
fn sharing_starts_only_after_its_risks_are_accepted() {
    let mut window = open();
    click(&mut window, "Share my internet");
    for risk in ["which computer has", "Tor does not prevent", "own server", "100 MB"] {
        assert!(shows_text(&window, risk), "{risk}");
    }
    click(&mut window, "Cancel");
    assert_eq!(take_changes(&mut window), json!({}));

    click(&mut window, "Share my internet");
    click(&mut window, "Start sharing");
    assert_eq!(take_changes(&mut window), json!({ "uplink.share_internet": true }));
    assert_eq!(window.state().state.dialog, None);

    update(&mut window, |state| state.routes.line.uplink = Some(UplinkLine::default()));
    click(&mut window, "Share my internet");
    assert_eq!(take_changes(&mut window), json!({ "uplink.share_internet": false }));
}

#[test]
fn an_uplink_shows_its_use_and_what_stops_it() {
    let mut window = open();
    let states = [
        (UplinkState::Ready, "Sharing is on"),
        (UplinkState::Limited, "A limit is reached"),
        (UplinkState::NoTor, "Tor is not working"),
        (UplinkState::Unreachable, "could not be reached"),
        (UplinkState::Unlisted, "not on your list"),
    ];
    for (shown, _) in states {
        let mut line = UplinkLine::default();
        (line.state, line.used_bytes, line.daily_bytes) = (shown, 12_340_000, 100_000_000);
        line.errands = 4711;
        update(&mut window, |state| state.routes.line.uplink = Some(line));
        assert!(states.iter().all(|(state, text)| shows_text(&window, text) == (*state == shown)));
    }
    assert!(shows_text(&window, "12.4 of 100 MB") && shows_text(&window, "4711"));
}

const OPTIONS: &str = "Connection and daily limit. Through Tor · up to 100 MB a day";

#[test]
fn any_relay_needs_a_warning_and_safety_allows_only_tor() {
    let mut window = open();
    click(&mut window, OPTIONS);
    click(&mut window, "Any relay, without Tor");
    assert!(shows_text(&window, "Anybody can name their own server"));
    click(&mut window, "Cancel");
    assert_eq!(take_changes(&mut window), json!({}));
    click(&mut window, "Any relay, without Tor");
    click(&mut window, "Allow any relay");
    assert_eq!(take_changes(&mut window), json!({ "uplink.dial": "any" }));

    update(&mut window, |state| {
        state.setting_values.insert("uplink.dial".to_owned(), json!("any"));
        state.safety.on = true;
    });
    assert!(shows_text(&window, OPTIONS) && shows_text(&window, "applies again"));
    click(&mut window, "Listed relays, without Tor");
    assert_eq!(take_changes(&mut window), json!({}));
    click(&mut window, "Through Tor");
    assert_eq!(take_changes(&mut window), json!({ "uplink.dial": "tor" }));
}

#[test]
fn the_listed_relays_and_the_limit_can_be_edited() {
    let mut window = open();
    click(&mut window, OPTIONS);
    click(&mut window, "Listed relays, without Tor");
    assert_eq!(take_changes(&mut window), json!({ "uplink.dial": "listed" }));
    update(&mut window, |state| {
        state.setting_values.insert("uplink.dial".to_owned(), json!("listed"));
        state.setting_values.insert("uplink.listed_relays".to_owned(), json!(["a.example:443"]));
    });
    type_into(&mut window, "Relay address", "https://b.example:8443");
    click(&mut window, "Add");
    let both = json!({ "uplink.listed_relays": ["a.example:443", "b.example:8443"] });
    assert_eq!(take_changes(&mut window), both);
    type_into(&mut window, "Relay address", "no address");
    click(&mut window, "Add");
    assert_eq!(take_changes(&mut window), json!({}));
    click(&mut window, "Remove a.example:443");
    assert_eq!(take_changes(&mut window), json!({ "uplink.listed_relays": [] }));

    type_into(&mut window, "Daily limit in MB", "0");
    click(&mut window, "Save");
    assert_eq!(take_changes(&mut window), json!({ "uplink.daily_mb": 1000 }));
}

#[test]
fn a_released_node_is_offered_neither_switch() {
    let mut window = open();
    update(&mut window, |state| state.setting_values.clear());
    assert!(!shows_text(&window, "Send through neighbours") && !shows_text(&window, "Share my"));
}
