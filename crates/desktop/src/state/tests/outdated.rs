//! Tests that the screen follows a change of a contact, a setting or the invite.

use super::*;

#[test]
fn a_blocked_contact_has_no_notification_and_is_not_shown_as_online() {
    let mut state = open();
    let (standing, linked) = ("blocked".to_owned(), true);
    let contact = ContactLine { standing, linked, ..contact(BOB, "Bob", 1) };
    let effects = state.handle_event(event(NodeEvent::Contact { contact }));
    assert!(effects.contains(&Effect::WithdrawNotification(bob())));
    assert!(!state.people[&bob()].is_online());
}

#[test]
fn only_a_stricter_notification_setting_withdraws_what_is_shown() {
    use crate::prefs::Notifications::{All, Names, Off};
    let mut state = open();
    state.handle_event(event(NodeEvent::Contact { contact: contact(BOB, "Bob", 1) }));
    for (notifications, withdraws) in [(All, false), (Names, true), (Names, false), (Off, true)] {
        let prefs = Box::new(crate::prefs::Prefs { notifications, ..state.prefs.clone() });
        let effects = state.handle_action(Action::Platform(PlatformCommand::Prefs(prefs)));
        assert_eq!(effects.contains(&Effect::WithdrawNotification(bob())), withdraws);
    }
}

#[test]
fn the_invite_on_screen_is_polled() {
    let mut state = open();
    let request = Effect::Request(Request::Address, RequestTag::Address);
    assert!(!state.status_poll().contains(&request));
    state.handle_action(Action::OpenDialog(Dialog::Add));
    assert!(state.status_poll().contains(&request));
}

#[test]
fn a_replaced_invite_waits_for_its_relay_but_not_for_long() {
    let answer = |state: &mut State, tag, relays: &[&str]| {
        let line = serde_json::json!({
            "address": format!("mesh:{}", relays.len()), "identity": BOB, "bare": "",
            "relays": relays,
        });
        let line = serde_json::from_value(line).expect("an address");
        state.handle_event(BackendEvent::Response(tag, Ok(Response::Address(line))));
        state.me.invite.clone()
    };
    let (state, relay) = (&mut open(), ["https://relay.example"]);
    answer(state, RequestTag::Address, &relay);
    assert_eq!(answer(state, RequestTag::InviteRenewed, &[]), "");
    assert_eq!(answer(state, RequestTag::Address, &relay), "mesh:1");

    answer(state, RequestTag::InviteRenewed, &[]);
    let polls: Vec<_> = (0..5).map(|_| answer(state, RequestTag::Address, &[])).collect();
    assert_eq!(polls, ["", "", "", "", "mesh:0"]);
    assert_eq!(answer(state, RequestTag::InviteRenewed, &[]), "mesh:0");
}

#[test]
fn playing_again_drops_the_earlier_error() {
    use crate::state::files::{FileAction, VoiceAction};
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    state.show_file_error(bob(), NoticeText::Message("files-error-no-sound"));
    state.handle_action(Action::File(bob(), FileAction::Voice(VoiceAction::Toggle("id".into()))));
    assert_eq!(state.notice, None);
}

#[test]
fn a_rename_of_a_removed_contact_keeps_keys_from_the_window() {
    let mut state = open();
    state.handle_action(Action::OpenDialog(Dialog::Rename(bob())));
    state.handle_event(event(NodeEvent::ContactRemoved { identity: BOB.into() }));
    assert_eq!(state.dialog, Some(Dialog::Interrupted("chat-interrupted-contact")));
}
