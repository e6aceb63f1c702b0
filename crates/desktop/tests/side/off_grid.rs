//! The page "Without internet".

use eframe::egui::vec2;
use serde_json::json;
use tortalk_desktop::state::{
    Action, BackendEvent, DriveUse, Effect, Page, PlatformCommand, RequestTag,
};
use tortalk_node::control::protocol::{Request, Response};

use crate::fixtures::populated_state;
use crate::view::{Window, click, shows_text, sized};

fn open() -> Window {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::OffGrid));
    sized(state, vec2(1280.0, 3000.0))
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
    let mut line = tortalk_node::control::protocol::BundleLine::default();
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
