//! Status lines claim no more than is true.

use eframe::egui::{Key, Modifiers, vec2};
use egui_kittest::kittest::Queryable as _;
use serde_json::json;
use tortalk_desktop::state::{
    Action, BackendEvent, BackupFailure, BackupStatus, Dialog, Effect, FailureCause, NoticeScope,
    Page, PersonId, PlatformCommand, ProfileStage, RecoveryOp, RecoverySheet, RequestTag, Secret,
    State,
};
use tortalk_node::control::protocol::{
    ChatStanding, ChatView, ContactLine, RelayState, Request, Response, Safety, Severity, Status,
    Unreached,
};

use crate::chats::summary;
use crate::fixtures::{self, BOB, contact, id, populated_state, put_contacts, put_status};
use crate::view::{Window, click, open, shows_text, sized, type_into};

fn contact_with_relay(relay: serde_json::Value) -> Window {
    let mut state = populated_state();
    put_contacts(&mut state, vec![ContactLine { relays: 1, ..contact(BOB, "Bob") }]);
    state.handle_action(Action::Navigate(Page::Contact(id(BOB))));
    let relays = vec![serde_json::from_value(relay).expect("a relay line")];
    state.handle_event(BackendEvent::Response(
        RequestTag::ContactRelays(id(BOB)),
        Ok(Response::ContactRelays { relays }),
    ));
    open(state)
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
    (state.profile.passphrase.is_set, state.node.is_shared) = (true, true);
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
    state.profile.passphrase.is_set = true;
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
    assert!(shows_text(&window, "by its IP address. From someone's invite"));
}

#[test]
fn blocking_is_not_said_to_recall_messages() {
    let mut state = populated_state();
    state.handle_action(Action::OpenDialog(Dialog::Block(id(BOB))));
    assert!(shows_text(&open(state), "may also still carry your encrypted messages"));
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
        assert!(shows_text(&contact_with_relay(relay), remedy), "{state}");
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
fn a_blocked_contact_is_not_said_to_be_reachable_or_offered_for_blocking() {
    for blocked in [false, true] {
        let mut state = populated_state();
        state.people.get_mut(&id(BOB)).expect("a contact").blocked = blocked;
        state.handle_action(Action::Navigate(Page::Contact(id(BOB))));
        let mut view = ChatView::default();
        view.status.severity = if blocked { Severity::Danger } else { Severity::Neutral };
        fixtures::put_view(&mut state, BOB, view);
        let window = open(state);
        assert_eq!(shows_text(&window, "Messages arrive while you are connected"), !blocked);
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
fn an_unconfirmed_new_key_is_not_called_a_request() {
    let mut state = populated_state();
    let mut chat = summary(ContactLine { has_card: false, ..contact(BOB, "Bob") }, None);
    chat.standing = ChatStanding::Accepted;
    fixtures::put_chats(&mut state, vec![chat]);
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    let window = open(state);

    assert!(!shows_text(&window, "equest pending") && !shows_text(&window, "not accepted"));
}

#[test]
fn a_copied_relay_address_has_a_scheme() {
    let address = "other.example:8443";
    for (relay, scheme) in [
        (json!({ "address": address, "state": "up" }), "https"),
        (json!({ "address": address, "state": "not_private", "reason": "no_tls" }), "http"),
    ] {
        let mut window = contact_with_relay(relay);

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
        window.state_mut().state.views.delivery = Some(Box::new(message.into()));
        window.run();
        assert!(shows_text(&window, "to pick it up and confirm it"));
        assert_eq!(shows_text(&window, "It may have arrived already"), is_said);
    }
}

#[test]
fn the_bar_above_the_settings_leads_to_each_section() {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Settings));
    let mut window = low_window(state);
    for (section, text) in [("Security", "Back up…"), ("Connections", "Relays store messages")] {
        assert!(!is_in_view(&window, text), "{text}");
        click(&mut window, section);
        assert!(is_in_view(&window, text), "{text}");
    }
}
