//! Tests that an open search follows the conversation.

use super::*;

fn searches(effects: &[Effect]) -> usize {
    effects.iter().filter(|one| matches!(one, Effect::Request(_, RequestTag::Search(_)))).count()
}

#[test]
fn new_messages_repeat_a_search_one_request_at_a_time() {
    let mut chat = Chat::closed(numbers(1));
    chat.act(Action::Search("key".into(), None));
    chat.receive("the key");
    assert_eq!(chat.state.search.hits.as_ref().map(Vec::len), Some(1));

    let state = &mut chat.state;
    assert_eq!([(); 3].map(|()| searches(&put_contacts(state, []))), [1, 0, 0]);
    let mut answer = || {
        let none = Ok(Response::Timeline { items: Vec::new() });
        searches(
            &state.handle_event(BackendEvent::Response(RequestTag::Search("key".into()), none)),
        )
    };
    assert_eq!([answer(), answer()], [1, 0]);
}

#[test]
fn a_result_opens_its_chat_without_an_old_unread_divider() {
    let mut chat = Chat::closed(FakeNode::default());
    chat.receive("key");
    chat.act(Action::Navigate(Page::Chat(bob())));
    chat.act(Action::MarkAllRead(bob()));
    assert_eq!(chat.state.thread.first_unread, Some(1));
    chat.act(Action::Navigate(Page::Settings));
    chat.act(Action::Jump(bob(), 1));
    assert_eq!(chat.state.thread.first_unread, None);
}
