use eframe::egui::{Key, Modifiers, vec2};
use egui_kittest::kittest::Queryable as _;
use serde_json::{Value, json};
use tortalk_desktop::prefs::Theme;
use tortalk_desktop::state::{
    Action, BackendEvent, Effect, NoticeScope, Page, PlatformCommand, RecoveryOp, RecoverySheet,
    RequestFailure, RequestTag, Secret, State,
};
use tortalk_node::control::protocol::{
    ContactLine, ErrorKind, RelayLine, RelayState, Request, SettingsLine, Status, Unreached,
    Visible,
};
use tortalk_node::recovery::Code;

use crate::fixtures::{self, contact, id, populated_state, put_contacts, put_settings, put_status};
use crate::view::{Window, click, open, shows_text, sized, type_into};

fn settings(mut state: State) -> Window {
    state.handle_action(Action::Navigate(Page::Settings));
    // Tall enough to show everything.
    sized(state, vec2(1280.0, 3000.0))
}

fn refuse(window: &mut Window, line: &str) {
    let refusal = RequestFailure { kind: ErrorKind::SettingsFailed, line: line.into() };
    window
        .state_mut()
        .state
        .handle_event(BackendEvent::Response(RequestTag::Settings, Err(refusal)));
    window.run();
}

fn last_request(window: &Window) -> Option<&Request> {
    window.state().effects.iter().rev().find_map(|order| match order {
        Effect::Request(request, _) => Some(request),
        _ => None,
    })
}

#[test]
fn a_name_is_checked_while_it_is_typed() {
    let mut window = settings(populated_state());
    click(&mut window, "Your name");
    window.get_by_role_and_label(eframe::egui::accesskit::Role::TextInput, "Your name").focus();
    window.run();
    window.event(eframe::egui::Event::Text("x".repeat(80)));
    window.run();
    assert!(shows_text(&window, "This name is too long"));
    window.key_press(Key::Enter);
    window.run();
    assert!(!matches!(last_request(&window), Some(Request::SetName { .. })));
}

#[test]
fn editing_the_name_is_cancelled_by_its_button_or_escape() {
    let is_editing = |window: &Window| window.query_by_label("Save").is_some();
    for by_key in [false, true] {
        let mut window = settings(populated_state());
        click(&mut window, "Your name");
        assert!(is_editing(&window));
        if by_key {
            window.key_press(Key::Escape);
            window.run();
        } else {
            click(&mut window, "Cancel");
        }
        assert!(!is_editing(&window), "by key: {by_key}");
        assert_eq!(window.state().state.page, Page::Settings);
    }
}

#[test]
fn the_backup_form_can_be_cancelled() {
    let mut window = settings(populated_state());
    click(&mut window, "Back up…");
    assert!(shows_text(&window, "Save backup"));
    click(&mut window, "Cancel");
    assert!(!shows_text(&window, "Save backup"));
}

#[test]
fn the_backup_and_restore_forms_can_show_the_passphrase() {
    let mut locked = populated_state();
    locked.handle_action(Action::Lock);
    let forms =
        [(settings(populated_state()), "Back up…"), (open(locked), "Restore from a backup")];
    for (mut window, opener) in forms {
        click(&mut window, opener);
        type_into(&mut window, "Backup passphrase", "tin kettle");
        let is_readable = |window: &Window| window.query_all_by_value("tin kettle").count() > 0;
        assert!(!is_readable(&window), "{opener}");
        click(&mut window, "Show");
        assert!(is_readable(&window), "{opener}");
        click(&mut window, "Hide");
        assert!(!is_readable(&window), "{opener}");
    }
}

#[test]
fn replacing_a_profile_with_a_backup_also_asks_to_quit_the_other_computer() {
    let mut window = settings(populated_state());
    click(&mut window, "Restore…");
    assert!(shows_text(&window, "The present profile is not deleted"));
    assert!(shows_text(&window, "Quit torTalk on your other computer first"));
}

#[test]
fn the_own_id_is_shown_as_others_see_it() {
    let mut state = populated_state();
    state.me.id = id("39f17105");
    assert!(shows_text(&settings(state), "Your torTalk ID starts with 39f1 7105"));
}

#[test]
fn the_visibility_setting_is_explained() {
    let mut window = settings(populated_state());
    assert!(shows_text(&window, "Everybody using torTalk on this network can see your name"));
    click(&mut window, "Nobody");
    assert_eq!(last_request(&window), Some(&Request::Visibility { value: Visible::Nobody }));
    let nobody = SettingsLine { visibility: Visible::Nobody, ..fixtures::settings() };
    put_settings(&mut window.state_mut().state, nobody);
    window.run();
    assert!(shows_text(&window, "Nobody on this network can find you, and you cannot find them"));
    assert!(shows_text(&window, "already connected stay connected"));
}

#[test]
fn the_safety_page_shows_its_error_after_that_of_another_setting() {
    let mut window = settings(populated_state());
    click(&mut window, "Nobody");
    refuse(&mut window, "the first");
    let refusal = RequestFailure { kind: ErrorKind::SettingsFailed, line: "the second".into() };
    let event = BackendEvent::Response(RequestTag::SafetyToggled(true), Err(refusal));
    window.state_mut().state.handle_event(event);
    window.run();
    assert!(shows_text(&window, "could not be saved"));
}

#[test]
fn a_relay_error_is_shown_at_its_field() {
    let mut window = settings(populated_state());
    window.get_by_label_contains("Relays store").click();
    window.run();
    assert!(shows_text(&window, "Connected"));
    assert!(shows_text(&window, "Saved relay key: a6f1c2f35b0f2c0f"));
    type_into(&mut window, "Relay address", "http");
    click(&mut window, "Add");
    assert!(shows_text(&window, "Enter an address like https://relay.example:8443"));
    type_into(&mut window, "Relay address", "://relay.example:1");
    assert!(!shows_text(&window, "Enter an address like"), "not while it is being edited");
    click(&mut window, "Add");
    assert!(shows_text(&window, "This address is not encrypted"));
    assert!(!matches!(last_request(&window), Some(Request::AddRelay { .. })));
    click(&mut window, "Allow an unencrypted connection");
    assert!(!shows_text(&window, "This address is not encrypted"));
    click(&mut window, "Add");
    assert!(matches!(last_request(&window), Some(Request::AddRelay { insecure: true, .. })));
    refuse(&mut window, "the disk is full");
    let wrong = window.get_by_label_contains("be saved.\u{2069} Details: \u{2068}the disk").rect();
    let field = window.get_by_label("Relay address").rect();
    assert!(wrong.top() > field.top() && wrong.top() < field.bottom() + 40.0);

    // The status updates live.
    let mut status = fixtures::status();
    let url = status.relays[0].url.clone();
    let (state, reason) = (RelayState::OtherKey, None);
    status.relays = vec![RelayLine { url, state, reason, adopted: false }];
    put_status(&mut window.state_mut().state, status);
    window.run();
    assert!(shows_text(&window, "The relay's key has changed"));
}

#[test]
fn a_relay_address_without_a_scheme_is_added_with_tls() {
    for typed in [" other.example:8443 ", "other.example", "192.0.2.7:8443#code", "[::1]:8443"] {
        let mut window = settings(populated_state());
        window.get_by_label_contains("Relays store").click();
        window.run();
        type_into(&mut window, "Relay address", typed);
        click(&mut window, "Add");
        let url = format!("https://{}", typed.trim());
        assert_eq!(last_request(&window), Some(&Request::AddRelay { url, insecure: false }));
    }
}

#[test]
fn a_relay_is_removed_only_after_a_confirmation() {
    let mut window = settings(populated_state());
    window.get_by_label_contains("Relays store").click();
    window.run();
    for (answer, is_removed) in [("Cancel", false), ("Remove relay", true)] {
        click(&mut window, "Remove https://relay.example:8443");
        assert!(shows_text(&window, "Invites that you have already shared may stop working"));
        click(&mut window, answer);
        let removes = matches!(last_request(&window), Some(Request::RemoveRelay { .. }));
        assert_eq!(removes, is_removed);
        assert!(!shows_text(&window, "Remove relay"));
    }
}

#[test]
fn an_adopted_relay_shows_its_refusal_and_its_operator_and_can_be_removed() {
    use tortalk_node::control::protocol::{RelayOperator, Unreached};
    let (mut window, mut status) = (settings(populated_state()), fixtures::status());
    let (url, reason) = ("school.example:443".to_owned(), Some(Unreached::InviteRequired));
    let mut operator = RelayOperator::default();
    (operator.url, operator.contact) = (url.clone(), Some("it@school.example".into()));
    status.relays.push(RelayLine {
        url: url.clone(),
        state: RelayState::Full,
        reason,
        adopted: true,
    });
    put_status(&mut window.state_mut().state, status);
    window.state_mut().state.relay_operators = vec![operator];
    window.get_by_label_contains("Relays store").click();
    window.run();
    assert!(
        shows_text(&window, "needs an invite code") && shows_text(&window, "it@school.example")
    );
    // The details of a new relay arrive without an event.
    let is_query = |effect: &Effect| matches!(effect, Effect::Request(Request::RelayOperators, _));
    assert!(window.state().state.status_poll().iter().any(is_query));
    assert!(shows_text(&window, "Contacts stop using it once"));
    click(&mut window, "Remove school.example:443");
    click(&mut window, "Remove relay");
    assert!(matches!(last_request(&window), Some(Request::RemoveRelay { url: it }) if *it == url));
}

// req: GRP-72
#[test]
fn the_relay_of_a_group_becomes_ones_own_only_by_its_button() {
    use tortalk_node::control::protocol::GroupRelay;
    for can_keep in [false, true] {
        let (mut state, url) = (populated_state(), "hikers.example:443".to_owned());
        let line =
            RelayLine { url: url.clone(), state: RelayState::Up, reason: None, adopted: false };
        state.routes.line.group_relays = vec![GroupRelay::new(line, vec!["Hut".into()], can_keep)];
        let mut window = settings(state);
        window.get_by_label_contains("Relays store").click();
        window.run();
        assert!(shows_text(&window, "It ends when you leave"));
        assert_eq!(shows_text(&window, "can see their IP addresses"), can_keep);
        let expected = if can_keep {
            click(&mut window, "Make it my relay");
            Request::KeepRelay { url }
        } else {
            click(&mut window, "Remove hikers.example:443");
            click(&mut window, "Remove relay");
            Request::RemoveRelay { url }
        };
        let is_sent = |it: &Effect| matches!(it, Effect::Request(sent, _) if *sent == expected);
        assert!(window.state().effects.iter().any(is_sent));
    }
}

#[test]
fn a_finished_recovery_operation_advises_a_new_backup() {
    let code = || Secret::new(CODE.into());
    let lost = RecoveryOp::Lost { address: String::new(), code: code() };
    let stolen = RecoveryOp::Stolen { code: code(), greeting: String::new() };
    for (operation, text) in [
        (RecoveryOp::Make, "Earlier backups do not accept it"),
        (lost, "only your contacts can check it"),
        (stolen, "You have a new key"),
    ] {
        for (answer, is_done) in [(Action::ConfirmSheet, true), (Action::CloseDialog, false)] {
            let mut state = populated_state();
            state.handle_action(Action::Recover(operation.clone()));
            let sheet = RecoverySheet { code: code(), address: "mesh:abc".into() };
            state.handle_event(BackendEvent::Sheet(sheet));
            state.handle_action(answer);
            state.handle_event(BackendEvent::Done(NoticeScope::Page));
            let window = open(state);
            assert_eq!(shows_text(&window, text), is_done, "{text}");
            assert_eq!(shows_text(&window, "ake a new backup"), is_done, "{text}");
        }
    }
}

#[test]
fn a_relay_behind_tor_says_why_it_is_not_used() {
    let mut window = settings(populated_state());
    window.get_by_label_contains("Relays store").click();
    for (state, reason, words) in [
        (RelayState::NoTor, None, "only through Tor, which is not connected"),
        (RelayState::Unreachable, Some(Unreached::NotDialled), "Turn on “Use Tor for people"),
        (RelayState::Safety, None, "it has no valid certificate"),
        (RelayState::Safety, Some(Unreached::InTheClear), "Not used while Safety is on"),
        (RelayState::Safety, Some(Unreached::UnknownIssuer), "Not used while Safety is on"),
    ] {
        let mut status = fixtures::status();
        let url = status.relays[0].url.clone();
        status.relays = vec![RelayLine { url, state, reason, adopted: false }];
        put_status(&mut window.state_mut().state, status);
        window.run();
        assert!(shows_text(&window, words), "{words}");
    }
}

#[test]
fn a_passphrase_is_typed_twice_and_then_set() {
    let mut window = settings(populated_state());
    click(&mut window, "Set…");
    type_into(&mut window, "New passphrase", "abandoned");
    click(&mut window, "Cancel");
    assert!(!shows_text(&window, "New passphrase"));
    click(&mut window, "Set…");
    window.key_press(Key::Escape);
    window.run();
    assert!(!shows_text(&window, "New passphrase"));
    click(&mut window, "Set…");
    type_into(&mut window, "New passphrase", "otters borrow a piano");
    window.key_press(Key::Enter);
    window.run();
    window.event(eframe::egui::Event::Text("otters borrow a p".into()));
    window.run();
    assert!(!shows_text(&window, "The passphrases do not match"), "not while typing");
    window.key_press(Key::Enter);
    window.run();
    assert!(shows_text(&window, "The passphrases do not match"));
    window.event(eframe::egui::Event::Text("an".into()));
    window.run();
    assert!(shows_text(&window, "The passphrases do not match"));
    click(&mut window, "Set passphrase");
    let changes = |window: &Window| {
        window
            .state()
            .effects
            .iter()
            .filter(|order| matches!(order, Effect::ChangePassphrase { .. }))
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
    let last = window.state().effects.last();
    assert_eq!(last, Some(&Effect::ChangePassphrase { old: None, new }));
    window.state_mut().state.handle_event(BackendEvent::HasPassphrase(true));
    window.state_mut().state.handle_event(BackendEvent::Done(NoticeScope::Page));
    window.run();
    assert!(shows_text(&window, "Set: your chats are protected"));
    assert!(!shows_text(&window, "New passphrase"), "the form is closed");
}

#[test]
fn the_passphrase_row_names_a_copy_that_the_passphrase_does_not_protect() {
    let copy = || vec!["default.before-restore".into()];
    for (unprotected, warning) in
        [(copy(), "opens without a passphrase"), (vec![], "opens with the passphrase it had then")]
    {
        let mut state = populated_state();
        state.handle_event(BackendEvent::HasPassphrase(true));
        state.handle_event(BackendEvent::ReplacedProfiles { all: copy(), unprotected });
        let window = settings(state);
        assert!(shows_text(&window, warning), "{warning}");
        assert!(!shows_text(&window, "your chats are protected"));
    }
}

const CODE: &str = "AAAA-AAAA-AAAA-AAAA";

fn recovery(window: &mut Window, has_one: bool) {
    let status = Status { recovery: Some(has_one), ..fixtures::status() };
    put_status(&mut window.state_mut().state, status);
    window.run();
}

#[test]
fn a_recovery_code_is_made_and_shown_until_it_is_on_paper() {
    let mut window = settings(populated_state());
    assert!(shows_text(&window, "Not created yet"));
    assert!(shows_text(&window, "keep that sheet"));
    assert!(shows_text(&window, "Warn each of them yourself"), "without one there is no other way");
    click(&mut window, "Create");
    assert_eq!(window.state().effects.last(), Some(&Effect::Recover(RecoveryOp::Make)));
    let sheet = RecoverySheet { code: Secret::new(CODE.into()), address: "mesh:abc".into() };
    assert!(!shows_text(&window, "Saving…"), "nothing is saved before the sheet is confirmed");
    window.state_mut().state.handle_event(BackendEvent::Sheet(sheet));
    window.run();
    window.key_press(Key::Escape);
    window.run();
    assert!(
        shows_text(&window, CODE) && shows_text(&window, "MESH:ABC"),
        "only its buttons close the sheet"
    );
    click(&mut window, "I have stored it safely");
    assert!(window.state().effects.contains(&Effect::FinishRecovery { confirmed: true }));
    assert!(shows_text(&window, "Saving…") && !shows_text(&window, "Not created yet"));
    window.state_mut().state.handle_event(BackendEvent::Done(NoticeScope::Page));
    recovery(&mut window, true);
    assert!(!shows_text(&window, CODE));
    // Replacing the code requires reading the warning first.
    let orders = window.state().effects.len();
    click(&mut window, "Replace…");
    assert!(shows_text(&window, "still accept only the old one"));
    assert_eq!(window.state().effects.len(), orders);
    click(&mut window, "Create new code");
    assert_eq!(window.state().effects.last(), Some(&Effect::Recover(RecoveryOp::Make)));
}

#[test]
fn the_stolen_key_form_validates_the_code() {
    let mut window = settings(populated_state());
    recovery(&mut window, true);
    let code = Code::from_bytes([7; 16]).to_text().to_string();
    // The first of the two forms is for a stolen key.
    window.get_all_by_label("Recover…").next().expect("a button").click();
    window.run();
    assert!(shows_text(&window, "switch to the new key automatically"));
    let other = if code.ends_with('A') { 'B' } else { 'A' };
    type_into(&mut window, "Recovery code", &format!("{}{other}", &code[..38]));
    assert!(shows_text(&window, "Check group 8 of the code"));
    click(&mut window, "Replace my key");
    assert!(!window.state().effects.iter().any(|order| matches!(order, Effect::Recover(_))));
    type_into(&mut window, "Recovery code", "");
    window.key_press(Key::Backspace);
    window.event(eframe::egui::Event::Text(code[38..].into()));
    window.run();
    click(&mut window, "Replace my key");
    let Some(Effect::Recover(RecoveryOp::Stolen { code: typed, greeting })) =
        window.state().effects.last()
    else {
        panic!("{:?}", window.state().effects.last())
    };
    assert_eq!((typed.as_str(), greeting.is_empty()), (code.as_str(), false));
    let line = tortalk_node::profile::RecoveryError::OtherCode;
    window.state_mut().state.handle_event(BackendEvent::Failed(NoticeScope::Page, line.into()));
    window.run();
    assert!(shows_text(&window, "This is not the current recovery code"));
    assert!(shows_text(&window, "Replace my key"), "it can be tried again");
}

#[test]
fn a_pending_restart_offers_a_button_or_names_the_other_process() {
    let mut state = populated_state();
    put_settings(&mut state, SettingsLine { restart: true, ..fixtures::settings() });
    let mut window = settings(state);
    click(&mut window, "Restart torTalk");
    assert_eq!(window.state().effects.last(), Some(&Effect::Restart));
    window.state_mut().state.node.is_shared = true;
    window.run();
    assert!(!shows_text(&window, "Restart torTalk"));
    assert!(shows_text(&window, "when that process is restarted"));
}

#[test]
fn each_field_keeps_its_own_unsaved_text() {
    let mut window = settings(populated_state());
    window.get_by_label_contains("Advanced").click();
    window.run();
    type_into(&mut window, "Port", "80");
    type_into(&mut window, "Address and port", "192.168.1.7");
    window.run();
    assert!(shows_text(&window, "Enter a port from 1024 to 65535"));
}

#[test]
fn port_interfaces_and_addresses_are_under_more() {
    let mut window = settings(populated_state());
    assert!(!shows_text(&window, "Choose network interfaces automatically"));
    window.get_by_label_contains("Advanced").click();
    window.run();
    type_into(&mut window, "Port", "80");
    assert!(shows_text(&window, "Enter a port from 1024 to 65535"));
    // In one frame, as from a fast typist.
    window.event(eframe::egui::Event::Text("80".into()));
    window.key_press(Key::Enter);
    window.run();
    let set = |key: &str, value: Value| Request::Set { key: key.into(), value };
    assert_eq!(last_request(&window), Some(&set("network.tcp_port", json!(8080))));
    click(&mut window, "Choose network interfaces automatically");
    assert_eq!(
        last_request(&window),
        Some(&set("network.interfaces", json!(["wlan0", "eth0", "lo"])))
    );
    type_into(&mut window, "Address and port", "192.168.1.7:");
    window.key_press(Key::Enter);
    window.run();
    assert!(shows_text(&window, "Enter an address like 192.168.1.7:45454"));
    // The field keeps the focus after an error.
    window.event(eframe::egui::Event::Text("45454".into()));
    window.run();
    window.key_press(Key::Enter);
    window.run();
    assert_eq!(
        last_request(&window),
        Some(&Request::AddPeer { address: "192.168.1.7:45454".into() })
    );
}

#[test]
fn the_last_interface_cannot_be_turned_off() {
    let mut state = populated_state();
    let interfaces = Some(vec!["eth0".into()]);
    put_settings(&mut state, SettingsLine { interfaces, ..fixtures::settings() });
    let mut window = settings(state);
    window.get_by_label_contains("Advanced").click();
    window.run();
    let before = window.state().effects.len();
    click(&mut window, "eth0");
    assert_eq!(window.state().effects.len(), before);
    click(&mut window, "wlan0");
    let both = Request::Set { key: "network.interfaces".into(), value: json!(["eth0", "wlan0"]) };
    assert_eq!(last_request(&window), Some(&both));
}

#[test]
fn manual_addresses_are_marked_as_unused_with_visibility_nobody() {
    for visibility in [Visible::Contacts, Visible::Nobody] {
        let mut state = populated_state();
        put_settings(&mut state, SettingsLine { visibility, ..fixtures::settings() });
        let mut window = settings(state);
        window.get_by_label_contains("Advanced").click();
        window.run();
        assert_eq!(shows_text(&window, "addresses are not used"), visibility == Visible::Nobody);
    }
}

#[test]
fn the_visibility_row_says_that_a_manual_address_reveals_the_user() {
    for peers in [vec![], vec!["192.0.2.7:45454".to_owned()]] {
        let (mut state, has_peers) = (populated_state(), !peers.is_empty());
        let visibility = Visible::Contacts;
        put_settings(&mut state, SettingsLine { visibility, peers, ..fixtures::settings() });
        assert_eq!(shows_text(&settings(state), "learns who you are"), has_peers);
    }
}

#[test]
fn a_manual_host_name_is_marked_as_unused_with_safety_on() {
    for (peer, is_on, is_unused) in [
        ("nas.example:1", true, true),
        ("nas.example:1", false, false),
        ("192.0.2.7:1", true, false),
    ] {
        let (mut state, peers) = (populated_state(), vec![peer.to_owned()]);
        put_settings(&mut state, SettingsLine { peers, ..fixtures::settings() });
        state.safety.on = is_on;
        let mut window = sized(state, vec2(1280.0, 4000.0));
        window.state_mut().state.handle_action(Action::Navigate(Page::Settings));
        window.run_steps(4);
        window.get_by_label_contains("Advanced").click();
        window.run_steps(4);
        assert_eq!(shows_text(&window, "would bypass Tor"), is_unused, "{peer}");
    }
}

#[test]
fn paused_notifications_are_named() {
    let mut state = populated_state();
    state.host.notifications_paused = true;
    assert!(shows_text(&settings(state), "Notifications are paused"));
}

#[test]
fn blocked_people_are_found_here() {
    let mut state = populated_state();
    let eve = ContactLine { standing: "blocked".into(), ..contact("eeee0001", "Eve") };
    put_contacts(&mut state, vec![eve]);
    let mut window = settings(state);
    window.get_by_label_contains("Blocked users").click();
    window.run();
    click(&mut window, "Unblock");
    assert_eq!(window.state().actions.last(), Some(&Action::Unblock(id("eeee0001"))));
}

#[test]
fn a_blocked_stranger_is_listed_with_the_name_that_they_used() {
    let mut state = populated_state();
    state.handle_action(Action::Block(id("40de1f6b")));
    let dana = ContactLine { standing: "blocked".into(), ..contact("40de1f6b", "40de1f6b") };
    put_contacts(&mut state, vec![dana]);
    let mut window = settings(state);
    window.get_by_label_contains("Blocked users").click();
    window.run();
    assert!(shows_text(&window, "Dana (not a contact)"));
}

#[test]
fn the_theme_can_be_changed_in_a_narrow_window() {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Settings));
    let mut window = sized(state, vec2(360.0, 3000.0));
    click(&mut window, "System default");
    click(&mut window, "Dark");
    let Some(Action::Platform(PlatformCommand::Prefs(prefs))) = window.state().actions.last()
    else {
        panic!("{:?}", window.state().actions)
    };
    assert_eq!(prefs.theme, Theme::Dark);
}

#[test]
fn a_new_user_is_led_to_the_recovery_code() {
    let mut state = fixtures::empty();
    put_status(&mut state, Status { recovery: Some(false), ..fixtures::status() });
    let mut window = open(state);
    click(&mut window, "Recovery code");
    assert_eq!(window.state().state.page, Page::Settings);

    let mut state = fixtures::empty();
    put_status(&mut state, Status { recovery: Some(true), ..fixtures::status() });
    assert!(!shows_text(&open(state), "Recovery code"));
}

#[test]
fn credits_name_the_licences() {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Credits));
    let mut window = open(state);
    assert!(shows_text(&window, "Twemoji"));
    window.get_by_label_contains("MIT. ").click();
    window.run();
    assert!(shows_text(&window, "Permission is hereby granted"));
    click(&mut window, "Back");
    assert_eq!(window.state().state.page, Page::Empty);
}

#[test]
fn keyboard_zoom_is_persisted() {
    let mut window = settings(populated_state());
    window.key_press_modifiers(Modifiers::COMMAND, Key::Plus);
    window.run();
    let Some(Action::Platform(PlatformCommand::Prefs(prefs))) = window.state().actions.last()
    else {
        panic!("{:?}", window.state().actions)
    };
    assert!((prefs.scale - 1.1).abs() < 0.001, "{}", prefs.scale);
    assert!(shows_text(&window, "110 %"));
    let done = window.state().actions.len();
    window.run();
    assert_eq!(window.state().actions.len(), done, "it is kept once");
}

#[test]
fn the_passphrase_row_names_every_earlier_copy() {
    let mut state = populated_state();
    state.handle_event(BackendEvent::HasPassphrase(true));
    state.profile.replaced = vec!["a.before-restore".into(), "a.before-restore-2".into()];
    state.profile.unprotected = vec!["a.before-restore".into()];
    assert!(shows_text(&settings(state), "a.before-restore, a.before-restore-2"));
}

#[test]
fn turning_carrying_off_says_that_stored_messages_are_still_forwarded() {
    for carry in [true, false] {
        let mut state = populated_state();
        put_settings(&mut state, SettingsLine { carry, ..fixtures::settings() });
        assert_eq!(shows_text(&settings(state), "Stored messages are still forwarded"), !carry);
    }
}

#[test]
fn an_adopted_relay_that_needs_consent_is_added_without_typing_its_address() {
    let onion = &*format!("{}d.onion:80", "a".repeat(55));
    for (address, reason, insecure) in
        [(onion, Unreached::NotDialled, false), ("other.example:8443", Unreached::NoTls, true)]
    {
        let (mut state, mut status) = (populated_state(), fixtures::status());
        let relay = &mut status.relays[0];
        (relay.adopted, relay.state) = (true, RelayState::Unreachable);
        (relay.url, relay.reason) = (address.to_owned(), Some(reason));
        put_status(&mut state, status);
        let mut window = settings(state);
        window.get_by_label_contains("Relays store").click();
        window.run();
        click(&mut window, "Enter this address below");
        if insecure {
            click(&mut window, "Allow an unencrypted connection");
        }
        click(&mut window, "Add");
        let url = format!("http://{address}");
        assert_eq!(last_request(&window), Some(&Request::AddRelay { url, insecure }));
    }
}

#[test]
fn an_adopted_relay_without_tls_gets_advice_that_works() {
    for (relay_state, can_be_added) in [(RelayState::NotPrivate, true), (RelayState::Safety, false)]
    {
        let (mut state, mut status) = (populated_state(), fixtures::status());
        let relay = &mut status.relays[0];
        (relay.adopted, relay.state) = (true, relay_state);
        (relay.url, relay.reason) = ("other.example:8443".into(), Some(Unreached::NoTls));
        put_status(&mut state, status);
        let mut window = settings(state);
        window.get_by_label_contains("Relays store").click();
        window.run();
        assert_eq!(shows_text(&window, "unencrypted, add it with"), can_be_added);
    }
}
