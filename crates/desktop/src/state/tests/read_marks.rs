//! Tests of when messages are marked as read.

use super::*;

#[test]
fn unlocking_reads_no_messages_in_a_chat_that_the_user_had_left() {
    for (page, unread, is_reopened) in
        [(Page::Chat(bob()), 1, true), (Page::Settings, 0, true), (Page::Settings, 1, false)]
    {
        let mut state = open();
        state.handle_event(BackendEvent::HasPassphrase(true));
        state.handle_action(Action::Navigate(Page::Chat(bob())));
        state.handle_action(Action::Navigate(page));
        state.handle_action(Action::Lock);
        state.handle_event(BackendEvent::Opened { shared: false });
        put_contacts(&mut state, [contact(BOB, "Bob", unread)]);
        assert_eq!(state.page == Page::Chat(bob()), is_reopened, "{unread} unread");
    }
}

#[test]
fn messages_read_on_a_full_disk_are_marked_again_when_there_is_space() {
    let mut state = open();
    let messages = [(7, "a"), (8, "b")].map(|(row, text)| message(BOB, row, "in", text).into());
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    state.thread.messages.extend(messages);
    let marks = |effects: &[Effect]| {
        let marks = effects.iter().filter_map(|effect| match effect {
            Effect::Request(Request::MarkRead { id }, tag) => Some((id.clone(), tag.clone())),
            _ => None,
        });
        marks.collect::<Vec<_>>()
    };
    let failed = marks(&state.handle_action(Action::MarkAllRead(bob())));
    assert_eq!(failed.len(), 2);
    for (_, tag) in failed.clone() {
        let full = RequestFailure { kind: ErrorKind::StoreFailed, line: "full".into() };
        assert_eq!(state.handle_event(BackendEvent::Response(tag, Err(full))), []);
    }
    assert_eq!(marks(&state.handle_event(event(NodeEvent::StoreWorks))), failed);
    assert_eq!(marks(&state.handle_event(event(NodeEvent::StoreWorks))), []);
}
