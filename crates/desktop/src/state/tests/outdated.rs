//! Tests that the screen follows a change of a contact, a setting or the invite.

use super::*;

#[test]
fn a_blocked_contact_has_no_notification_and_is_not_shown_as_online() {
    let mut state = open();
    let (standing, linked) = ("blocked".to_owned(), true);
    let contact = ContactLine { standing, linked, ..contact(BOB, "Bob", 1) };
    let effects = put_contacts(&mut state, [contact]);
    assert!(effects.contains(&Effect::WithdrawNotification(bob())));
    assert!(!state.people[&bob()].is_online());
}

#[test]
fn only_a_stricter_notification_setting_withdraws_what_is_shown() {
    use crate::prefs::Notifications::{All, Names, Off};
    let mut state = open();
    put_contacts(&mut state, [contact(BOB, "Bob", 1)]);
    for (notifications, withdraws) in [(All, false), (Names, true), (Names, false), (Off, true)] {
        let prefs = Box::new(crate::prefs::Prefs { notifications, ..state.prefs.clone() });
        let effects = state.handle_action(Action::Platform(PlatformCommand::Prefs(prefs)));
        assert_eq!(effects.contains(&Effect::WithdrawNotification(bob())), withdraws);
    }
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
    put_contacts(&mut state, []);
    assert_eq!(state.dialog, Some(Dialog::Interrupted("chat-interrupted-contact")));
}

#[test]
fn playing_or_attaching_keeps_an_error_that_is_not_about_a_file() {
    use crate::state::files::{FileAction, FileEvent, OutboxAction, VoiceAction};
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    state.show_error(NoticeScope::Chat(bob()), NoticeText::Message("error-no-message"));
    let error = state.notice.clone();
    for action in [
        FileAction::Voice(VoiceAction::Toggle("id".into())),
        FileAction::Voice(VoiceAction::Record),
        FileAction::Outbox(OutboxAction::Add(vec!["/a".into()])),
    ] {
        state.handle_action(Action::File(bob(), action));
    }
    state.handle_event(BackendEvent::File(FileEvent::Added(bob(), Vec::new(), None)));
    assert_eq!(state.notice, error);
}

#[test]
fn a_start_reports_both_an_interrupted_forward_and_unsent_attachments() {
    let mut state = State::default();
    state.handle_event(BackendEvent::Opened { shared: false });
    let notes = serde_json::json!({ "forwarding": 1, "sending": [{ "to": BOB }] });
    let kept = Ok(Response::Kept { text: Some(notes.to_string()) });
    state.handle_event(BackendEvent::Response(RequestTag::LoadNotes, kept));
    let lines = ["chat-forward-interrupted", "files-interrupted"].map(NoticeText::Message);
    assert_eq!(state.notice.map(|notice| notice.line), Some(NoticeText::Several(lines.into())));
}

#[test]
fn an_added_contact_opens_once_it_is_listed() {
    let (mut state, dana) = (open(), contact("da4a", "Dana", 0));
    state.handle_action(Action::OpenDialog(Dialog::Add));
    state.handle_event(event(NodeEvent::ViewsChanged { chats: None }));
    let added = Ok(Response::Contact { contact: dana.clone() });
    state.handle_event(BackendEvent::Response(RequestTag::Added, added));
    // This list was requested before she was added.
    put_contacts(&mut state, []);
    assert_eq!((&state.page, &state.dialog), (&Page::Empty, &Some(Dialog::Add)));
    put_contacts(&mut state, [dana]);
    assert_eq!((state.page, state.dialog), (Page::Chat(PersonId::new("da4a")), None));
}

#[test]
fn the_page_of_a_stranger_becomes_their_chat_when_another_client_adds_them() {
    const DANA: &str = "da4ada4ada4ada4a";
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Hello(PersonId::new(DANA))));
    put_contacts(&mut state, [contact(DANA, "Dana", 0)]);
    assert_eq!(state.page, Page::Chat(PersonId::new(DANA)));
}

#[test]
fn a_view_has_one_request_in_flight_and_misses_no_change() {
    let mut state = open();
    let request = Effect::Request(Request::ChatView { who: BOB.into() }, RequestTag::View(bob()));
    let answer =
        || BackendEvent::Response(RequestTag::View(bob()), Ok(Response::ChatView(Box::default())));
    let changed = || event(NodeEvent::ViewsChanged { chats: None });
    assert!(state.handle_action(Action::Navigate(Page::Contact(bob()))).contains(&request));
    for (news, asks) in [(changed(), false), (answer(), true), (answer(), false), (changed(), true)]
    {
        assert_eq!(state.handle_event(news).contains(&request), asks);
    }
    assert!(state.view_of(&bob()).is_some() && state.view_of(&PersonId::new("other")).is_none());
}

#[test]
fn an_opened_profile_is_not_said_to_be_open_elsewhere() {
    let mut state = State::default();
    state.handle_event(BackendEvent::OpenElsewhere(true));
    state.handle_event(BackendEvent::Opened { shared: false });
    assert!(!state.profile.is_open_elsewhere);
}
