//! Tests that an open search follows the conversation.

use super::*;

fn searches(effects: &[Effect]) -> usize {
    effects.iter().filter(|one| matches!(one, Effect::Request(_, RequestTag::Search(_)))).count()
}

#[test]
fn new_messages_repeat_a_search_one_request_at_a_time() {
    let mut state = open();
    let answer = |state: &mut State| {
        let tag = RequestTag::Search("key".into());
        searches(&state.handle_event(BackendEvent::Response(tag, Ok(timeline(Vec::new())))))
    };
    state.handle_action(Action::Search("key".into(), Some(bob())));
    assert_eq!(answer(&mut state), 0);
    let asked = ["a", "b", "c"].map(|text| searches(&state.handle_event(received(text))));
    assert_eq!(asked, [1, 0, 0]);
    assert_eq!([answer(&mut state), answer(&mut state)], [1, 0]);

    state.handle_action(Action::Search("key".into(), Some(PersonId::new(CAROL))));
    assert_eq!(searches(&state.handle_event(received("d"))), 0);
}

#[test]
fn a_result_opens_its_chat_without_an_old_unread_divider() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    answer_page(&mut state, PageDirection::Newer, vec![message(BOB, 7, "in", "key")]);
    state.handle_action(Action::MarkAllRead(bob()));
    assert_eq!(state.threads[&bob()].first_unread, Some(7));
    state.handle_action(Action::Navigate(Page::Chat(PersonId::new(CAROL))));
    state.handle_action(Action::Jump(bob(), 7));
    assert_eq!(state.threads[&bob()].first_unread, None);
}
