use eframe::egui::{Key, Modifiers, vec2};
use egui_kittest::kittest::Queryable as _;
use serde_json::{Value, json};
use tortalk_desktop::prefs::Theme;
use tortalk_desktop::state::{
    About, Action, Machine, News, Order, Page, Recover, Refusal, Secret, Sheet, State, Why,
};
use tortalk_node::control::protocol::{
    ContactLine, ErrorKind, RelayLine, RelayState, Request, SettingsLine, Status, Unreached,
    Visible,
};
use tortalk_node::recovery::Code;

use crate::filled::{self, contact, filled, id, put_contacts, put_settings, put_status};
use crate::view::{Window, click, open, says, sized, type_into};

fn settings(mut state: State) -> Window {
    state.act(Action::Go(Page::Settings));
    // Tall enough to show everything.
    sized(state, vec2(1280.0, 3000.0))
}

fn refuse(window: &mut Window, line: &str) {
    let refusal = Refusal { kind: ErrorKind::SettingsFailed, line: line.into() };
    window.state_mut().state.hear(News::Answer(Why::Settings, Err(refusal)));
    window.run();
}

fn asked(window: &Window) -> Option<&Request> {
    window.state().orders.iter().rev().find_map(|order| match order {
        Order::Ask(request, _) => Some(request),
        _ => None,
    })
}

#[test]
fn a_name_is_checked_while_it_is_typed() {
    let mut window = settings(filled());
    click(&mut window, "Your name");
    window.get_by_role_and_label(eframe::egui::accesskit::Role::TextInput, "Your name").focus();
    window.run();
    window.event(eframe::egui::Event::Text("x".repeat(80)));
    window.run();
    assert!(says(&window, "This name is too long"));
    window.key_press(Key::Enter);
    window.run();
    assert!(!matches!(asked(&window), Some(Request::SetName { .. })));
}

#[test]
fn who_may_see_me_says_what_it_means() {
    let mut window = settings(filled());
    assert!(says(&window, "Everybody using torTalk on this network can see your name"));
    click(&mut window, "Nobody");
    assert_eq!(asked(&window), Some(&Request::Visibility { value: Visible::Nobody }));
    let nobody = SettingsLine { visibility: Visible::Nobody, ..filled::settings() };
    put_settings(&mut window.state_mut().state, nobody);
    window.run();
    assert!(says(&window, "Nobody on this network can find you, and you cannot find them"));
}

#[test]
fn what_is_wrong_with_a_relay_is_said_at_its_field() {
    let mut window = settings(filled());
    window.get_by_label_contains("Relays store").click();
    window.run();
    assert!(says(&window, "Connected"));
    assert!(says(&window, "Pinned key: a6f1c2f35b0f2c0f"));
    type_into(&mut window, "Relay address", "http");
    click(&mut window, "Add");
    assert!(says(&window, "Enter an address like https://relay.example:8443"));
    type_into(&mut window, "Relay address", "://relay.example:1");
    assert!(!says(&window, "Enter an address like"), "not while it is being mended");
    click(&mut window, "Add");
    assert!(says(&window, "This address is not encrypted"));
    assert!(!matches!(asked(&window), Some(Request::AddRelay { .. })));
    click(&mut window, "Allow an unencrypted connection");
    click(&mut window, "Add");
    assert!(matches!(asked(&window), Some(Request::AddRelay { insecure: true, .. })));
    refuse(&mut window, "the disk is full");
    let wrong = window.get_by_label_contains("be saved.\u{2069} Details: \u{2068}the disk").rect();
    let field = window.get_by_label("Relay address").rect();
    assert!(wrong.top() > field.top() && wrong.top() < field.bottom() + 40.0);

    // The status updates live.
    let mut status = filled::status();
    let url = status.relays[0].url.clone();
    let (state, reason) = (RelayState::OtherKey, None);
    status.relays = vec![RelayLine { url, state, reason, adopted: false }];
    put_status(&mut window.state_mut().state, status);
    window.run();
    assert!(says(&window, "The relay's key has changed"));
    click(&mut window, "Remove https://relay.example:8443");
    assert!(matches!(asked(&window), Some(Request::RemoveRelay { .. })));
}

#[test]
fn a_relay_behind_tor_says_why_it_is_not_used() {
    let mut window = settings(filled());
    window.get_by_label_contains("Relays store").click();
    for (state, reason, words) in [
        (RelayState::NoTor, None, "only through Tor, which is not connected"),
        (RelayState::Unreachable, Some(Unreached::NotDialled), "Turn Safety on, or add this"),
        (RelayState::Safety, None, "it has no valid certificate"),
    ] {
        let mut status = filled::status();
        let url = status.relays[0].url.clone();
        status.relays = vec![RelayLine { url, state, reason, adopted: false }];
        put_status(&mut window.state_mut().state, status);
        window.run();
        assert!(says(&window, words), "{words}");
    }
}

#[test]
fn a_passphrase_is_typed_twice_and_then_set() {
    let mut window = settings(filled());
    click(&mut window, "Set…");
    type_into(&mut window, "New passphrase", "otters borrow a piano");
    type_into(&mut window, "Confirm passphrase", "otters borrow a pan");
    assert!(says(&window, "The passphrases do not match"));
    click(&mut window, "Set passphrase");
    let changes = |window: &Window| {
        window
            .state()
            .orders
            .iter()
            .filter(|order| matches!(order, Order::ChangePassphrase { .. }))
            .count()
    };
    assert_eq!(changes(&window), 0, "not while they differ");
    window.get_by_label("Confirm passphrase").focus();
    window.run();
    window.key_press(Key::Backspace);
    window.key_press(Key::Backspace);
    window.event(eframe::egui::Event::Text("iano".into()));
    window.run();
    click(&mut window, "Set passphrase");
    let new = Some(Secret::new("otters borrow a piano".into()));
    let last = window.state().orders.last();
    assert_eq!(last, Some(&Order::ChangePassphrase { old: None, new }));
    window.state_mut().state.hear(News::HasPassphrase(true));
    window.state_mut().state.hear(News::Done(About::Page));
    window.run();
    assert!(says(&window, "Set: your chats are protected"));
    assert!(!says(&window, "New passphrase"), "the form is closed");
}

const CODE: &str = "AAAA-AAAA-AAAA-AAAA";

fn recovery(window: &mut Window, has_one: bool) {
    let status = Status { recovery: Some(has_one), ..filled::status() };
    put_status(&mut window.state_mut().state, status);
    window.run();
}

#[test]
fn a_recovery_code_is_made_and_shown_until_it_is_on_paper() {
    let mut window = settings(filled());
    assert!(says(&window, "Not created yet"));
    assert!(says(&window, "Warn each of them yourself"), "without one there is no other way");
    click(&mut window, "Create");
    assert_eq!(window.state().orders.last(), Some(&Order::Recover(Recover::Make)));
    let sheet = Sheet { code: Secret::new(CODE.into()), address: "mesh:abc".into() };
    window.state_mut().state.hear(News::Sheet(sheet));
    window.run();
    window.key_press(Key::Escape);
    window.run();
    assert!(says(&window, CODE) && says(&window, "MESH:ABC"), "only its buttons close the sheet");
    click(&mut window, "I have stored it safely");
    assert!(window.state().orders.contains(&Order::SettleSheet { confirmed: true }));
    window.state_mut().state.hear(News::Done(About::Page));
    recovery(&mut window, true);
    assert!(!says(&window, CODE));
    // Replacing the code requires reading the warning first.
    let orders = window.state().orders.len();
    click(&mut window, "Replace…");
    assert!(says(&window, "will not accept a new one"));
    assert_eq!(window.state().orders.len(), orders);
    click(&mut window, "Create new code");
    assert_eq!(window.state().orders.last(), Some(&Order::Recover(Recover::Make)));
}

#[test]
fn whoever_was_robbed_types_the_code_and_is_told_what_is_wrong_with_it() {
    let mut window = settings(filled());
    recovery(&mut window, true);
    let code = Code::from_bytes([7; 16]).to_text().to_string();
    // The first of the two forms is for a stolen key.
    window.get_all_by_label("Recover…").next().expect("a button").click();
    window.run();
    assert!(says(&window, "reject the old one"));
    let other = if code.ends_with('A') { 'B' } else { 'A' };
    type_into(&mut window, "Recovery code", &format!("{}{other}", &code[..38]));
    assert!(says(&window, "Check group 8 of the code"));
    click(&mut window, "Replace my key");
    assert!(!window.state().orders.iter().any(|order| matches!(order, Order::Recover(_))));
    type_into(&mut window, "Recovery code", "");
    window.key_press(Key::Backspace);
    window.event(eframe::egui::Event::Text(code[38..].into()));
    window.run();
    click(&mut window, "Replace my key");
    let Some(Order::Recover(Recover::Stolen { code: typed, greeting })) =
        window.state().orders.last()
    else {
        panic!("{:?}", window.state().orders.last())
    };
    assert_eq!((typed.as_str(), greeting.is_empty()), (code.as_str(), false));
    let line = tortalk_node::profile::RecoveryError::OtherCode;
    window.state_mut().state.hear(News::Told(About::Page, line.into()));
    window.run();
    assert!(says(&window, "This recovery code belongs to another profile"));
    assert!(says(&window, "Replace my key"), "it can be tried again");
}

#[test]
fn what_holds_later_has_one_button_or_names_the_other_program() {
    let mut state = filled();
    put_settings(&mut state, SettingsLine { restart: true, ..filled::settings() });
    let mut window = settings(state);
    click(&mut window, "Restart torTalk");
    assert_eq!(window.state().orders.last(), Some(&Order::Restart));
    window.state_mut().state.node_is_shared = true;
    window.run();
    assert!(!says(&window, "Restart torTalk"));
    assert!(says(&window, "when that process is restarted"));
}

#[test]
fn port_interfaces_and_addresses_are_under_more() {
    let mut window = settings(filled());
    assert!(!says(&window, "Choose network interfaces automatically"));
    window.get_by_label_contains("Advanced").click();
    window.run();
    type_into(&mut window, "Port", "80");
    assert!(says(&window, "Enter a port from 1024 to 65535"));
    // In one frame, as from a fast typist.
    window.event(eframe::egui::Event::Text("80".into()));
    window.key_press(Key::Enter);
    window.run();
    let set = |key: &str, value: Value| Request::Set { key: key.into(), value };
    assert_eq!(asked(&window), Some(&set("network.tcp_port", json!(8080))));
    click(&mut window, "Choose network interfaces automatically");
    assert_eq!(asked(&window), Some(&set("network.interfaces", json!(["wlan0", "eth0", "lo"]))));
    type_into(&mut window, "Address and port", "192.168.1.7");
    window.key_press(Key::Enter);
    window.run();
    assert!(says(&window, "Enter an address like 192.168.1.7:45454"));
    type_into(&mut window, "Address and port", ":45454");
    window.key_press(Key::Enter);
    window.run();
    assert_eq!(asked(&window), Some(&set("network.peers", json!(["192.168.1.7:45454"]))));
}

#[test]
fn blocked_people_are_found_here() {
    let mut state = filled();
    let eve = ContactLine { standing: "blocked".into(), ..contact("eeee0001", "Eve") };
    put_contacts(&mut state, vec![eve]);
    let mut window = settings(state);
    window.get_by_label_contains("Blocked users").click();
    window.run();
    click(&mut window, "Unblock");
    assert_eq!(window.state().did.last(), Some(&Action::Unblock(id("eeee0001"))));
}

#[test]
fn the_look_is_changed_in_a_narrow_window_too() {
    let mut state = filled();
    state.act(Action::Go(Page::Settings));
    let mut window = sized(state, vec2(360.0, 3000.0));
    click(&mut window, "System default");
    click(&mut window, "Dark");
    let Some(Action::Machine(Machine::Prefs(prefs))) = window.state().did.last() else {
        panic!("{:?}", window.state().did)
    };
    assert_eq!(prefs.theme, Theme::Dark);
}

#[test]
fn who_begins_is_led_to_the_recovery_code() {
    let mut state = filled::empty();
    put_status(&mut state, Status { recovery: Some(false), ..filled::status() });
    let mut window = open(state);
    click(&mut window, "Recovery code");
    assert_eq!(window.state().state.page, Page::Settings);

    let mut state = filled::empty();
    put_status(&mut state, Status { recovery: Some(true), ..filled::status() });
    assert!(!says(&open(state), "Recovery code"));
}

#[test]
fn credits_name_the_licences() {
    let mut state = filled();
    state.act(Action::Go(Page::Credits));
    let mut window = open(state);
    assert!(says(&window, "Twemoji"));
    window.get_by_label_contains("MIT. ").click();
    window.run();
    assert!(says(&window, "Permission is hereby granted"));
    click(&mut window, "Back");
    assert_eq!(window.state().state.page, Page::Nobody);
}

#[test]
fn a_size_that_keys_have_chosen_stays() {
    let mut window = settings(filled());
    window.key_press_modifiers(Modifiers::COMMAND, Key::Plus);
    window.run();
    let Some(Action::Machine(Machine::Prefs(prefs))) = window.state().did.last() else {
        panic!("{:?}", window.state().did)
    };
    assert!((prefs.scale - 1.1).abs() < 0.001, "{}", prefs.scale);
    assert!(says(&window, "110 %"));
    let done = window.state().did.len();
    window.run();
    assert_eq!(window.state().did.len(), done, "it is kept once");
}
