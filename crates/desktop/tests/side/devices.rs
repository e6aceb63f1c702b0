//! The screens for linked devices draw the engine's view, and guard the linking code.

use eframe::egui::{Event, Key};
use serde_json::{Value, json};
use tortalk_desktop::notice_text::NoticeText;
use tortalk_desktop::state::{
    Action, BackendEvent, DeviceTag, Dialog, Effect, Page, RequestTag, Secret, State,
};
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{Request, Response};

use crate::fixtures::{BOB, NOW, id, populated_state};
use crate::view::{Window, click, open, shows_text, type_into};

const CODE: &str = "mesh-link:secret";
const INVITE: &str = "mesh:acfiry65oqe7dfp5klns2pf2lvzmuzyjx4ozieq36n2iqanub5xvzngwmwda";

fn device(name: &str) -> Value {
    json!({
        "id": name, "name": name, "label": { "id": "view-device-named", "args": { "name": name } },
        "is_main": false, "is_this": false, "is_page": true, "synced_at": NOW, "waiting": 3,
        "can_unlink": true,
    })
}

fn view(role: &str) -> Value {
    json!({ "role": role, "devices": [device("Old phone")], "can_be_linked": false, "notices": [] })
}

fn with_offer(asking: &[&str], expires_at: u64) -> Value {
    let mut view = view("main");
    view["offer"] = json!({
        "link": CODE, "code": CODE, "expires_at": expires_at, "asking": asking, "tries_left": 3,
    });
    view
}

fn answer(state: &mut State, tag: DeviceTag, view: Value) -> Vec<Effect> {
    let response = Response::Devices(serde_json::from_value(view).expect("a valid view"));
    state.handle_event(BackendEvent::Response(RequestTag::Devices(tag), Ok(response)))
}

fn in_role(role: &str) -> State {
    let mut state = populated_state();
    // The first response makes a change of role fetch the view again.
    (0..2).for_each(|_| _ = answer(&mut state, DeviceTag::View, view(role)));
    state
}

fn showing(view: Value) -> State {
    let mut state = in_role("main");
    state.handle_action(Action::OpenDialog(Dialog::LinkDevice));
    answer(&mut state, DeviceTag::Opened, view);
    state
}

fn position(effects: &[Effect], wanted: &Request) -> Option<usize> {
    effects.iter().position(|effect| matches!(effect, Effect::Request(own, _) if own == wanted))
}

fn has_requested(window: &Window, wanted: &Request) -> bool {
    position(&window.state().effects, wanted).is_some()
}

#[test]
fn unlinking_first_says_that_nothing_is_wiped() {
    let mut state = in_role("main");
    state.handle_action(Action::Navigate(Page::Devices));
    let mut window = open(state);
    assert!(shows_text(&window, "Old phone. Last sync: "));
    assert!(shows_text(&window, "Changes waiting: 3"));
    click(&mut window, "Unlink: Old phone");
    let unlink = Request::Unlink { device: "Old phone".into() };
    assert!(shows_text(&window, "there is no remote wipe") && !has_requested(&window, &unlink));
    click(&mut window, "Unlink");
    assert!(has_requested(&window, &unlink));
}

#[test]
fn the_devices_event_fetches_the_view_again() {
    let event = EventLine { at: NOW, event: NodeEvent::Devices {} };
    let effects = in_role("main").handle_event(BackendEvent::Node(event));
    assert!(position(&effects, &Request::Devices).is_some());
}

#[test]
fn a_code_is_requested_only_after_the_right_passphrase() {
    let mut state = in_role("main");
    state.profile.passphrase.is_set = true;
    state.handle_action(Action::Navigate(Page::Devices));
    let mut window = open(state);
    click(&mut window, "Link a device");
    for result in [Err(NoticeText::Message("people-lock-wrong")), Ok(())] {
        type_into(&mut window, "Passphrase", "tin kettle");
        click(&mut window, "Continue");
        let check = Effect::CheckPassphrase(Secret::new("tin kettle".into()));
        assert_eq!(window.state_mut().effects.pop(), Some(check));
        assert!(!has_requested(&window, &Request::OpenDeviceLink));
        let is_right = result.is_ok();
        let effects =
            window.state_mut().state.handle_event(BackendEvent::PassphraseChecked(result));
        assert_eq!(position(&effects, &Request::OpenDeviceLink).is_some(), is_right);
        window.run();
        assert_eq!(shows_text(&window, "Wrong passphrase"), !is_right);
    }
}

#[test]
fn the_code_is_cancelled_when_its_dialog_goes_or_the_app_locks() {
    for action in [Action::CloseDialog, Action::OpenDialog(Dialog::Palette), Action::Lock] {
        let mut state = showing(with_offer(&[], NOW + 60_000));
        let effects = state.handle_action(action.clone());
        let cancel = position(&effects, &Request::CancelDeviceLink);
        let lock = effects.iter().position(|effect| *effect == Effect::Lock);
        assert!(cancel.is_some() && lock.is_none_or(|lock| cancel < Some(lock)), "{action:?}");
        assert!(state.devices.view.is_none_or(|view| view.offer.is_none()), "{action:?}");
    }
}

#[test]
fn the_code_is_shown_until_its_time_ends() {
    let window = open(showing(with_offer(&[], NOW + 65_000)));
    assert!(shows_text(&window, "QR code for linking") && shows_text(&window, "Valid for 1:05"));
    let mut window = open(showing(with_offer(&[], NOW)));
    assert!(!shows_text(&window, "QR code for linking"));
    click(&mut window, "Show a new code");
    assert!(has_requested(&window, &Request::OpenDeviceLink));
}

// req: DEV-12
#[test]
fn six_digits_are_typed_under_a_warning_and_may_replace_a_device() {
    let mut window = open(showing(with_offer(&["New phone"], NOW + 60_000)));
    assert!(shows_text(&window, "will read all your chats") && shows_text(&window, "New phone"));
    type_into(&mut window, "Six digits", "123 45");
    window.key_press(Key::Enter);
    window.run();
    assert_eq!(window.state().effects, [], "five digits are not submitted");
    window.event(Event::Text("۶".into()));
    window.run();
    click(&mut window, "Replace “Old phone”, which is then unlinked");
    click(&mut window, "Link device");
    let (digits, replace) = ("123 45۶".to_owned(), Some("Old phone".to_owned()));
    assert!(has_requested(&window, &Request::ConfirmDeviceLink { digits, replace }));

    let state = &mut window.state_mut().state;
    answer(state, DeviceTag::Confirmed, view("main"));
    window.run();
    assert!(shows_text(&window, "Waiting for the new device") && !shows_text(&window, "is linked"));
    let mut listed = view("main");
    listed["devices"] = json!([device("New phone")]);
    (0..2).for_each(|_| _ = answer(&mut window.state_mut().state, DeviceTag::View, listed.clone()));
    window.run();
    assert!(shows_text(&window, "“New phone” is linked"));
    click(&mut window, "Done");
    assert!(!has_requested(&window, &Request::CancelDeviceLink));
}

#[test]
fn an_unlinked_device_has_no_composer_and_offers_to_erase() {
    for (role, is_unlinked) in [("linked", false), ("unlinked", true)] {
        let mut state = in_role(role);
        state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
        let mut window = open(state);
        assert_eq!(shows_text(&window, "Message Bob"), !is_unlinked);
        assert_eq!(shows_text(&window, "This device is not linked"), is_unlinked);
        if is_unlinked {
            click(&mut window, "Erase this device…");
            assert_eq!(window.state().state.dialog, Some(Dialog::Erase));
        }
    }
}

#[test]
fn an_invite_keeps_its_suffix_and_a_linking_code_is_explained() {
    let pasting = |text: &str| {
        let mut state = in_role("main");
        state.handle_action(Action::OpenDialog(Dialog::Add));
        let mut window = open(state);
        window.event(Event::Paste(text.to_owned()));
        window.run();
        window
    };
    assert!(shows_text(&pasting(CODE), "a code for linking a device, not an invite"));
    let address = format!("{INVITE}.via:{}", "a".repeat(154));
    let mut window = pasting(&address);
    click(&mut window, "Say hello");
    let (name, text) = Default::default();
    assert!(has_requested(&window, &Request::Add { address, name, text }));
}
