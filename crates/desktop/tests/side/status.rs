//! Status lines claim no more than is true.

use eframe::egui::{Key, Modifiers, vec2};
use egui_kittest::kittest::Queryable as _;
use serde_json::json;
use tortalk_desktop::state::{
    Action, BackendEvent, BackupFailure, BackupStatus, Dialog, Effect, FailureCause, NoticeScope,
    Page, PersonId, PlatformCommand, ProfileStage, RecoveryOp, RecoverySheet, RequestTag, Secret,
    State,
};
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ContactLine, ContactProblem, NetworkLine, ProblemKind, RelayState, Request, Response, Safety,
    SettingsLine, Status, TorState, Unreached, Visible, Way, WayLine, WayTo,
};

use crate::fixtures::{
    self, BOB, contact, id, populated_state, put_contacts, put_settings, put_status,
};
use crate::view::{Window, click, open, shows_text, sized, type_into};

fn chat_with_relay(relay: serde_json::Value) -> Window {
    let mut state = populated_state();
    put_contacts(&mut state, vec![ContactLine { relays: 1, ..contact(BOB, "Bob") }]);
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    let relays = vec![serde_json::from_value(relay).expect("a relay line")];
    state.handle_event(BackendEvent::Response(
        RequestTag::ContactRelays(id(BOB)),
        Ok(Response::ContactRelays { relays }),
    ));
    open(state)
}

#[test]
fn a_long_banner_leaves_room_for_the_composer_in_a_small_window() {
    let plain = json!({ "address": "a.example:80", "state": "not_private", "reason": "no_tls" });
    let mut window = chat_with_relay(plain);
    window.set_size(vec2(288.0, 320.0));
    window.run();
    assert!(shows_text(&window, "is not encrypted"));
    let field = window.get_by_role(eframe::egui::Role::MultilineTextInput).rect();
    assert!(field.height() >= 20.0 && field.bottom() <= 320.0, "{field:?}");
}

#[test]
fn a_relay_is_said_to_keep_messages_only_after_it_was_reached() {
    const KEEPS: &str = "messages go to their relay";
    let address = "relay.example:8443";
    assert!(shows_text(&chat_with_relay(json!({ "address": address, "state": "up" })), KEEPS));
    assert!(!shows_text(&chat_with_relay(json!({ "address": address })), KEEPS));

    let plain = json!({ "address": address, "state": "not_private", "reason": "no_tls" });
    let window = chat_with_relay(plain);
    assert!(
        !shows_text(&window, KEEPS) && shows_text(&window, "is not encrypted, so it is not used")
    );
    assert!(shows_text(&window, "add http://relay.example:8443 under Relays"));

    let down = json!({ "address": address, "state": "unreachable", "reason": "timed_out" });
    assert!(shows_text(&chat_with_relay(down), "cannot be used. Not responding."));
}

#[test]
fn a_relay_is_not_blamed_while_safety_turns_on() {
    let down = json!({ "address": "relay.example:8443", "state": "unreachable" });
    let mut window = chat_with_relay(down);
    assert!(shows_text(&window, "cannot be used"));
    *window.state_mut().state.safety = Safety { switching: true, ..Safety::default() };
    window.run();
    assert!(!shows_text(&window, "cannot be used") && shows_text(&window, "will try their relay"));
}

// req: TOR-53
#[test]
fn only_a_relay_on_a_trusted_network_takes_messages_without_tor() {
    for (address, trusted, line) in [
        ("192.168.1.7:8443", true, "messages go to their relay"),
        ("192.168.1.7:8443", false, "wait until Tor is connected"),
        ("localhost:8443", false, "messages go to their relay"),
        ("box.local:8443", true, "messages go to their relay"),
        ("198.51.100.7:8443", true, "wait for them or a mutual contact"),
    ] {
        let mut window = chat_with_relay(json!({ "address": address, "state": "up" }));
        let network = NetworkLine { interface: "wlan0".into(), identity: String::new(), trusted };
        *window.state_mut().state.safety =
            Safety { on: true, networks: vec![network], ..Safety::default() };
        window.run();
        assert!(shows_text(&window, line), "{address}");
    }
}

#[test]
fn a_contact_is_not_called_away_while_this_computer_is_offline() {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    let event = NodeEvent::Safety(Box::default());
    let effects = state.handle_event(BackendEvent::Node(EventLine { at: 0, event }));
    assert!(effects.iter().any(|effect| matches!(effect, Effect::Request(Request::Settings, _))));
    let interfaces_here = vec!["lo".into()];
    put_settings(&mut state, SettingsLine { interfaces_here, ..fixtures::settings() });
    let window = open(state);
    assert!(shows_text(&window, "You are offline") && !shows_text(&window, "Not connected ·"));
}

#[test]
fn an_invisible_user_is_told_why_messages_wait() {
    let down = json!({ "address": "relay.example:8443", "state": "unreachable" });
    for relays in [Vec::new(), vec![serde_json::from_value(down).expect("a relay line")]] {
        let mut state = populated_state();
        put_contacts(&mut state, vec![ContactLine { relays: relays.len(), ..contact(BOB, "Bob") }]);
        let settings = SettingsLine { visibility: Visible::Nobody, ..fixtures::settings() };
        put_settings(&mut state, settings);
        state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
        let answer = Ok(Response::ContactRelays { relays });
        state.handle_event(BackendEvent::Response(RequestTag::ContactRelays(id(BOB)), answer));
        assert!(shows_text(&open(state), "messages cannot reach people nearby"));
    }
}

#[test]
fn someone_nearby_who_has_sent_a_request_is_not_offered_for_a_greeting() {
    let mut state = populated_state();
    let asks = state.requests[0].identity.clone();
    let (_, mut near) = state.nearby.pop_first().expect("someone nearby");
    near.id = PersonId::new(&asks);
    state.nearby = [(near.id.clone(), near)].into();
    assert!(shows_text(&open(state), "Your chats are listed in the sidebar"));
}

#[test]
fn safety_off_mentions_relays_only_when_one_is_used() {
    assert!(shows_text(&open(populated_state()), "Off · relays see your IP address"));
    let mut state = populated_state();
    put_contacts(&mut state, Vec::new());
    put_status(&mut state, Status { relays: Vec::new(), ..fixtures::status() });
    let mut window = open(state);
    click(&mut window, "Safety: Off · Tor is not used");
    assert!(shows_text(&window, "through Tor, which hides your IP address"));

    let (mut state, mut status) = (populated_state(), fixtures::status());
    status.relays[0].url = format!("http://{}d.onion:80", "a".repeat(55));
    put_contacts(&mut state, Vec::new());
    put_status(&mut state, status);
    assert!(shows_text(&open(state), "Off · some connections use Tor"));
}

#[test]
fn the_end_of_a_recovery_operation_says_what_is_left_to_do() {
    let sheet = RecoverySheet { code: Secret::new("AAAA".into()), address: "mesh:abc".into() };
    let stolen = RecoveryOp::Stolen { code: Secret::new("BBBB".into()), greeting: String::new() };
    for (button, shown, hidden) in [
        ("I have stored it safely", "You have a new key", "is not valid"),
        ("Cancel", "is not valid", "You have a new key"),
    ] {
        let mut state = populated_state();
        state.handle_action(Action::Recover(stolen.clone()));
        state.handle_event(BackendEvent::Sheet(sheet.clone()));
        let mut window = open(state);
        click(&mut window, "Save");
        click(&mut window, button);
        window.state_mut().state.handle_event(BackendEvent::Done(NoticeScope::Page));
        window.run();
        assert!(shows_text(&window, shown) && !shows_text(&window, hidden), "{button}");
    }
}

#[test]
fn the_lock_shortcut_explains_why_it_cannot_lock() {
    let mut state = populated_state();
    (state.passphrase.is_set, state.node_is_shared) = (true, true);
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    let mut window = open(state);
    window.key_press_modifiers(Modifiers::COMMAND, Key::L);
    window.run();
    assert!(shows_text(&window, "Quit it to change the passphrase or to lock torTalk"));
}

#[test]
fn a_key_change_shows_its_progress_until_it_is_done() {
    let mut window = open(populated_state());
    window.state_mut().state.handle_event(BackendEvent::KeyChange(40));
    window.run();
    assert!(shows_text(&window, "with a new key: 40 %"));
    window.state_mut().state.handle_event(BackendEvent::Done(NoticeScope::Page));
    window.run();
    assert!(!shows_text(&window, "with a new key"));
}

// req: REQ-55
#[test]
fn a_chat_names_the_reason_why_messages_may_not_arrive() {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    let problem = json!({ "identity": id(BOB).as_str(), "name": "Bob", "kind": "unanswered" });
    let problems = vec![serde_json::from_value(problem).expect("a problem")];
    let answer = Ok(Response::Problems { problems });
    state.handle_event(BackendEvent::Response(RequestTag::Problems, answer));
    assert!(shows_text(&open(state), "exchange fresh invites"));
}

fn safety_with_tor() -> Safety {
    let mut safety = Safety { on: true, ..Safety::default() };
    safety.tor.state = TorState::Working;
    safety
}

// req: REQ-55
#[test]
fn with_safety_on_a_chat_says_what_a_contact_without_a_relay_needs() {
    let mut state = populated_state();
    put_contacts(&mut state, vec![ContactLine { relays: 0, ..contact(BOB, "Bob") }]);
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    let event = NodeEvent::Safety(Box::new(safety_with_tor()));
    let effects = state.handle_event(BackendEvent::Node(EventLine { at: 0, event }));
    assert!(effects.iter().any(|effect| matches!(effect, Effect::Request(Request::Problems, _))));
    let mut window = open(state);
    assert!(shows_text(&window, "they need Tor too"));

    let problem =
        json!({ "identity": id(BOB).as_str(), "name": "Bob", "kind": "no_onion_address" });
    let problems = vec![serde_json::from_value(problem).expect("a problem")];
    let answer = BackendEvent::Response(RequestTag::Problems, Ok(Response::Problems { problems }));
    window.state_mut().state.handle_event(answer);
    window.run();
    assert!(shows_text(&window, "onion address") && !shows_text(&window, "Safety on too"));
}

#[test]
fn with_safety_on_the_same_network_is_not_promised_to_help() {
    let local = json!({
        "address": "192.168.1.7:8443", "state": "unreachable", "reason": "private_address"
    });
    let mut window = chat_with_relay(local);
    *window.state_mut().state.safety = safety_with_tor();
    window.run();
    assert!(shows_text(&window, "cannot be used. It is on a local network"));
    assert!(!shows_text(&window, "on the same network"));
}

#[test]
fn an_invite_whose_relay_safety_forbids_is_not_called_usable() {
    let mut state = populated_state();
    state.me.invite_is_lan_only = false;
    let way = WayLine { what: WayTo::Relay, name: String::new(), way: Way::None, up: false };
    *state.safety = Safety { ways: vec![way], ..safety_with_tor() };
    state.handle_action(Action::OpenDialog(Dialog::Add));
    assert!(shows_text(&open(state), "Safety does not allow a connection to your relay"));
}

#[test]
fn the_lock_screen_has_no_unread_count_however_it_was_reached() {
    let mut state = populated_state();
    assert!(state.unread() > 0);
    let locked = ProfileStage::Locked { busy: false, wrong: false };
    let effects = state.handle_event(BackendEvent::Stage(locked));
    assert_eq!(state.unread(), 0);
    assert!(effects.iter().any(|effect| matches!(effect, Effect::WithdrawNotification(_))));
}

/// Opens a window as low as the default one on a small screen.
fn low_window(state: State) -> Window {
    sized(state, vec2(920.0, 572.0))
}

fn is_in_view(window: &Window, text: &str) -> bool {
    let rect = window.get_by_label_contains(text).rect();
    rect.top() >= 16.0 && rect.bottom() <= 556.0
}

#[test]
fn the_result_of_an_action_in_a_dialog_scrolls_into_view() {
    let mut state = populated_state();
    state.handle_action(Action::OpenDialog(Dialog::Add));
    let mut window = low_window(state);
    let saved = BackendEvent::Succeeded(NoticeScope::Dialog, "Saved to a folder".into());
    window.state_mut().state.handle_event(saved);
    window.run();
    assert!(is_in_view(&window, "Saved to a folder"));
}

#[test]
fn a_refused_backup_shows_its_error_and_the_button_that_replaces_the_file() {
    let mut state = populated_state();
    state.passphrase.is_set = true;
    state.handle_action(Action::Navigate(Page::Settings));
    let mut window = low_window(state);
    window.get_by_label("Back up…").scroll_to_me();
    window.run();
    click(&mut window, "Back up…");
    for field in ["Profile passphrase", "Backup passphrase", "Confirm passphrase"] {
        type_into(&mut window, field, "correct horse battery");
    }
    window.key_press(Key::Enter);
    window.run();
    let line = "The name is taken".to_owned().into();
    let failure = BackupFailure { cause: FailureCause::NameTaken, line };
    window.state_mut().state.backup.status = BackupStatus::Failed(failure);
    window.run();
    assert!(is_in_view(&window, "The name is taken") && is_in_view(&window, "Replace it"));
}

#[test]
fn the_state_of_a_relay_from_an_invite_ends_with_one_full_stop() {
    let mut state = populated_state();
    let mut status = fixtures::status();
    let relay = &mut status.relays[0];
    (relay.adopted, relay.state) = (true, RelayState::Unreachable);
    relay.reason = Some(Unreached::PrivateAddress);
    put_status(&mut state, status);
    state.handle_action(Action::Navigate(Page::Settings));
    let mut window = sized(state, vec2(1280.0, 4000.0));
    window.get_by_label_contains("Relays store messages").click();
    window.run();
    assert!(shows_text(&window, "by its IP address. Added automatically"));
}

#[test]
fn a_linked_contact_who_has_removed_the_user_is_not_shown_as_connected() {
    let mut state = populated_state();
    put_contacts(&mut state, vec![ContactLine { linked: true, ..contact(BOB, "Bob") }]);
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    let problems =
        vec![ContactProblem::new(id(BOB).as_str().into(), "Bob".into(), ProblemKind::NotAccepted)];
    let response = Ok(Response::Problems { problems });
    state.handle_event(BackendEvent::Response(RequestTag::Problems, response));
    assert!(shows_text(&open(state), "Does not have you as a contact"));
}

#[test]
fn fresh_invites_are_not_advised_for_a_relay_that_safety_forbids() {
    let relay =
        json!({ "address": "10.0.0.1:8443", "state": "unreachable", "reason": "private_address" });
    let mut window = chat_with_relay(relay);
    let kind = ProblemKind::RelaysUnreachable;
    let problems = vec![ContactProblem::new(id(BOB).as_str().into(), "Bob".into(), kind)];
    let response = Ok(Response::Problems { problems });
    window.state_mut().state.handle_event(BackendEvent::Response(RequestTag::Problems, response));
    window.run();
    assert!(shows_text(&window, "which Tor cannot reach") && !shows_text(&window, "fresh invites"));
}

#[test]
fn a_message_without_a_key_is_not_said_to_go_to_a_relay() {
    let mut window = chat_with_relay(json!({ "address": "relay.example:8443", "state": "up" }));
    let problems =
        vec![ContactProblem::new(id(BOB).as_str().into(), "Bob".into(), ProblemKind::NoKey)];
    let response = Ok(Response::Problems { problems });
    window.state_mut().state.handle_event(BackendEvent::Response(RequestTag::Problems, response));
    window.run();
    assert!(shows_text(&window, "Check this computer's clock"));
    assert!(!shows_text(&window, "go to their relay"));
}

#[test]
fn a_relay_that_does_not_take_a_message_is_not_said_to_get_it() {
    let mut window = chat_with_relay(json!({ "address": "relay.example:8443", "state": "up" }));
    let waiting = fixtures::message(BOB, 91, "hello?", 1, Some("queued"));
    let bob = window.state_mut().state.people.get_mut(&id(BOB)).expect("a contact");
    bob.chat.last = Some(Box::new(waiting.into()));
    window.run();
    assert!(shows_text(&window, "will try their relay"));
}

#[test]
fn a_contact_without_a_link_is_not_called_away() {
    let window = chat_with_relay(json!({ "address": "relay.example:8443", "state": "up" }));
    assert!(shows_text(&window, "Not connected · messages go to their relay"));
}

#[test]
fn a_changed_safety_number_does_not_hide_the_presence() {
    for page in [Page::Chat(id(BOB)), Page::Contact(id(BOB))] {
        let mut state = populated_state();
        let identity_before = Some(id("01d").as_str().to_owned());
        let bob = ContactLine { linked: true, identity_before, ..contact(BOB, "Bob") };
        put_contacts(&mut state, vec![bob]);
        state.handle_action(Action::Navigate(page));
        assert!(shows_text(&open(state), "Safety number changed: verify it · Connected"));
    }
}

#[test]
fn blocking_is_not_said_to_recall_messages() {
    let mut state = populated_state();
    state.handle_action(Action::OpenDialog(Dialog::Block(id(BOB))));
    assert!(shows_text(&open(state), "may also still carry your encrypted messages"));
}

#[test]
fn a_click_on_the_key_warning_opens_the_verification() {
    let mut state = populated_state();
    let person = state.people.values_mut().find(|one| !one.is_blocked()).expect("a contact");
    (person.moved, person.verified) = (true, false);
    let who = person.id.clone();
    state.page = Page::Chat(who.clone());
    let mut window = open(state);
    window.get_by_label_contains("Safety number changed").click();
    window.run();
    assert_eq!(window.state().state.dialog, Some(Dialog::Verify(who)));
}

#[test]
fn a_request_that_waits_for_an_own_mailbox_says_so() {
    for (own, waits) in [(RelayState::Full, true), (RelayState::Up, false)] {
        let (mut state, mut status) = (populated_state(), fixtures::status());
        status.relays.iter_mut().for_each(|relay| relay.state = own);
        put_status(&mut state, status);
        let bob = ContactLine { has_card: false, linked: false, ..contact(BOB, "Bob") };
        put_contacts(&mut state, vec![bob]);
        state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
        assert_eq!(shows_text(&open(state), "no relay has accepted you"), waits);
    }
}

#[test]
fn a_setting_from_the_palette_is_in_view_despite_an_earlier_result() {
    let mut state = populated_state();
    state.backup.status = BackupStatus::Saved("backup.tortalk".into());
    state.handle_action(Action::OpenDialog(Dialog::Palette));
    let mut window = low_window(state);
    window.event(eframe::egui::Event::Text("who can see".into()));
    window.run();
    window.key_press(Key::Enter);
    window.run();
    assert!(is_in_view(&window, "Everybody using torTalk on this network"));
}

#[test]
fn the_remedy_for_a_contacts_relay_is_addressed_to_the_contact() {
    for (state, reason, remedy) in [
        ("other_key", None, "they must remove it and add it again"),
        ("unreachable", Some("private_address"), "ask your contact to add a relay"),
    ] {
        let relay = json!({ "address": "192.168.1.7:8443", "state": state, "reason": reason });
        assert!(shows_text(&chat_with_relay(relay), remedy), "{state}");
    }
}

#[test]
fn a_contacts_new_relay_key_is_said_to_need_a_working_relay_of_ones_own() {
    const NEEDED: &str = "You also need a working relay of your own";
    let mut window = chat_with_relay(json!({ "address": "a.example:443", "state": "other_key" }));
    assert!(!shows_text(&window, NEEDED));
    let (mut stale, mut none) = (crate::fixtures::status(), crate::fixtures::status());
    stale.relays[0].state = tortalk_node::control::protocol::RelayState::OtherKey;
    none.relays.clear();
    for status in [stale, none] {
        crate::fixtures::put_status(&mut window.state_mut().state, status);
        window.run();
        assert!(shows_text(&window, NEEDED));
    }
}

#[test]
fn removing_a_blocked_contact_is_said_to_unblock_them() {
    for (standing, unblocks) in [("blocked", true), ("accepted", false)] {
        let mut state = populated_state();
        let bob = ContactLine { standing: standing.into(), ..contact(BOB, "Bob") };
        put_contacts(&mut state, vec![bob]);
        state.handle_action(Action::OpenDialog(Dialog::Remove(id(BOB))));
        assert_eq!(shows_text(&open(state), "This also unblocks"), unblocks);
    }
}

#[test]
fn deleting_a_chat_warns_of_attachments_without_a_caption() {
    use tortalk_desktop::state::files::{Attachment, Source};
    for dialog in [Dialog::Remove(id(BOB)), Dialog::DeleteConversation(id(BOB))] {
        let mut state = populated_state();
        let file = Attachment::new("a".into(), 1, Source::Path("a".into()), false);
        state.files.outboxes.entry(id(BOB)).or_default().items.push(file);
        state.handle_action(Action::OpenDialog(dialog));
        assert!(shows_text(&open(state), "Your unsent draft is deleted"));
    }
}

#[test]
fn a_stuck_message_is_not_said_to_go_to_a_relay_after_a_direct_link_has_failed() {
    let mut window = chat_with_relay(json!({ "address": "relay.example:8443", "state": "up" }));
    let link = json!({
        "identity": id(BOB).as_str(), "name": "Bob", "consent": "ask", "state": "failed",
    });
    let link = serde_json::from_value(link).expect("a valid line");
    let response = Ok(Response::DirectLink { link });
    window
        .state_mut()
        .state
        .handle_event(BackendEvent::Response(RequestTag::DirectLinks, response));
    window.run();
    assert!(shows_text(&window, "go to their relay"));
    let stuck = fixtures::message(BOB, 91, "Hello", 10, Some("queued"));
    let bob = window.state_mut().state.people.get_mut(&id(BOB)).expect("a contact");
    bob.chat.last = Some(Box::new(stuck.into()));
    window.run();
    assert!(!shows_text(&window, "go to their relay"));
}

#[test]
fn a_blocked_contact_is_not_said_to_be_reachable_or_offered_for_blocking() {
    for blocked in [false, true] {
        let mut state = populated_state();
        state.people.get_mut(&id(BOB)).expect("a contact").blocked = blocked;
        state.handle_action(Action::Navigate(Page::Contact(id(BOB))));
        let mut window = open(state);
        assert_eq!(shows_text(&window, "Messages arrive directly"), !blocked);
        window.state_mut().state.handle_action(Action::Navigate(Page::Empty));
        type_into(&mut window, "Search", "Bob");
        window.get_all_by_label_contains("north entrance").next().expect("a row").click_secondary();
        window.run();
        assert_eq!(
            [shows_text(&window, "Unblock"), shows_text(&window, "Block…")],
            [blocked, !blocked]
        );
    }
}

#[test]
fn a_hidden_stranger_is_not_said_to_have_left() {
    let mut state = populated_state();
    *state.safety = Safety { on: true, ..Safety::default() };
    state.handle_action(Action::Navigate(Page::Hello(id("0badf00d"))));
    let window = open(state);
    assert!(shows_text(&window, "no longer shown") && !shows_text(&window, "no longer nearby"));
}

#[test]
fn an_invite_with_a_loopback_relay_is_not_said_to_work_everywhere() {
    let mut state = populated_state();
    let mut status = fixtures::status();
    status.relays.truncate(1);
    status.relays[0].url = "http://127.0.0.1:8443".into();
    fixtures::put_status(&mut state, status);
    state.me.invite_is_lan_only = false;
    state.handle_action(Action::OpenDialog(tortalk_desktop::state::Dialog::Add));
    assert!(shows_text(&open(state), "while you are on the same network"));
}

#[test]
fn a_contact_whose_new_card_is_missing_is_not_shown_as_a_pending_request() {
    for moved in [false, true] {
        let mut state = populated_state();
        let bob = state.people.get_mut(&id(BOB)).expect("a contact");
        (bob.moved, bob.has_card) = (moved, false);
        state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
        let problem =
            ContactProblem::new(id(BOB).as_str().into(), "Bob".into(), ProblemKind::NoKey);
        let response = Ok(Response::Problems { problems: vec![problem] });
        state.handle_event(BackendEvent::Response(RequestTag::Problems, response));
        let window = open(state);
        assert_eq!(shows_text(&window, "Contact request pending"), !moved);
        assert_eq!(shows_text(&window, "Check this computer's clock"), !moved);
    }
}

#[test]
fn an_unconfirmed_new_key_is_not_called_a_request() {
    let mut state = populated_state();
    put_contacts(&mut state, vec![ContactLine { has_card: false, ..contact(BOB, "Bob") }]);
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    let kind = ProblemKind::NewKeyUnconfirmed;
    let problems = vec![ContactProblem::new(id(BOB).as_str().into(), "Bob".into(), kind)];
    let response = Ok(Response::Problems { problems });
    state.handle_event(BackendEvent::Response(RequestTag::Problems, response));
    let window = open(state);
    assert!(shows_text(&window, "has not confirmed your new key"));
    assert!(!shows_text(&window, "equest pending") && !shows_text(&window, "not accepted"));
}

#[test]
fn a_copied_relay_address_has_a_scheme() {
    let address = "other.example:8443";
    for (relay, scheme) in [
        (json!({ "address": address, "state": "up" }), "https"),
        (json!({ "address": address, "state": "not_private", "reason": "no_tls" }), "http"),
    ] {
        let mut window = chat_with_relay(relay);
        window.state_mut().state.handle_action(Action::Navigate(Page::Contact(id(BOB))));
        window.run();
        click(&mut window, "Copy relay address");
        let copy = Action::Platform(PlatformCommand::Copy(format!("{scheme}://{address}")));
        assert_eq!(window.state().actions.last(), Some(&copy));
    }
}

#[test]
fn two_contact_requests_are_not_called_one() {
    let mut state = fixtures::empty();
    state.requests = vec![fixtures::requested("a1", "Anna"), fixtures::requested("a2", "Ben")];
    assert!(shows_text(&open(state), "You have contact requests"));
}

#[test]
fn the_search_in_a_chat_does_not_deny_that_a_symbol_occurs() {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    let mut window = open(state);
    click(&mut window, "Search in chat");
    type_into(&mut window, "Search in chat", "€");
    window.state_mut().state.search.hits = Some(Vec::new());
    window.run();
    assert!(shows_text(&window, "Words only") && !shows_text(&window, "No results"));
}

#[test]
fn the_contact_page_lists_the_relay_of_an_invite() {
    let mut state = populated_state();
    put_contacts(&mut state, vec![ContactLine { has_card: false, ..contact(BOB, "Bob") }]);
    state.handle_action(Action::Navigate(Page::Contact(id(BOB))));
    let relay = json!({ "address": "relay.example:8443", "state": "unreachable" });
    let relays = vec![serde_json::from_value(relay).expect("a relay line")];
    let response = Ok(Response::ContactRelays { relays });
    state.handle_event(BackendEvent::Response(RequestTag::ContactRelays(id(BOB)), response));
    assert!(shows_text(&sized(state, vec2(1280.0, 2000.0)), "relay.example:8443"));
}

#[test]
fn an_invisible_user_with_a_link_is_not_told_that_nothing_arrives() {
    let mut state = populated_state();
    let carrier = ContactLine { linked: true, ..contact("c0c0", "Carol") };
    put_contacts(&mut state, vec![contact(BOB, "Bob"), carrier]);
    put_settings(&mut state, SettingsLine { visibility: Visible::Nobody, ..fixtures::settings() });
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    assert!(shows_text(&open(state), "wait for them or a mutual contact"));
}

#[test]
fn a_locked_app_does_not_deny_that_another_program_receives_messages() {
    let mut state = State::default();
    state.handle_event(BackendEvent::Stage(ProfileStage::Locked { busy: false, wrong: false }));
    assert!(state.is_not_receiving());
    state.handle_event(BackendEvent::OpenElsewhere(true));
    assert!(!state.is_not_receiving());
}

#[test]
fn an_idle_window_is_redrawn_when_the_day_changes() {
    use tortalk_desktop::i18n::time_format::same_day;
    let window = open(populated_state());
    let delay = window.output().viewport_output[&eframe::egui::ViewportId::ROOT].repaint_delay;
    let at = fixtures::NOW + u64::try_from(delay.as_millis()).expect("a redraw is scheduled");
    assert!(same_day(fixtures::NOW, at - 2000) && !same_day(fixtures::NOW, at), "{delay:?}");
}

#[test]
fn delivery_details_say_that_a_receipt_needs_an_own_relay() {
    use tortalk_node::control::protocol::{RelayLine, TimelineItem};
    let own = |state| vec![RelayLine { state, ..fixtures::status().relays.remove(0) }];
    let cases =
        [(own(RelayState::Up), false), (own(RelayState::Unreachable), true), (Vec::new(), true)];
    for (relays, is_said) in cases {
        let mut state = populated_state();
        put_status(&mut state, Status { relays, ..fixtures::status() });
        let message = fixtures::message(BOB, 91, "Hello", 1, Some("at relay"));
        for effect in state.handle_action(Action::Navigate(Page::Chat(id(BOB)))) {
            let Effect::Request(Request::Timeline { .. }, tag) = effect else { continue };
            let items = vec![TimelineItem::from(message.clone())];
            state.handle_event(BackendEvent::Response(tag, Ok(Response::Timeline { items })));
        }
        let mut window = open(state);
        window.get_by_label("At the relay").click();
        window.run();
        window.state_mut().state.evidence = Some(Box::new(message));
        window.run();
        assert!(shows_text(&window, "to pick it up and confirm it"));
        assert_eq!(shows_text(&window, "It may have arrived already"), is_said);
    }
}
