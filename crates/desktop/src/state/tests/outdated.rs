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
fn a_new_notification_setting_withdraws_what_is_shown() {
    let mut state = open();
    state.handle_event(event(NodeEvent::Contact { contact: contact(BOB, "Bob", 1) }));
    let notifications = crate::prefs::Notifications::Off;
    let prefs = Box::new(crate::prefs::Prefs { notifications, ..state.prefs.clone() });
    for is_new in [true, false] {
        let effects = state.handle_action(Action::Platform(PlatformCommand::Prefs(prefs.clone())));
        assert_eq!(effects.contains(&Effect::WithdrawNotification(bob())), is_new);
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
