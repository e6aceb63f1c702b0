//! Tests for jumping to another part of a conversation.

use super::*;

/// Jumps to a search result outside the loaded newest messages while an older page is in flight.
/// Returns the tags of the requests for the older page and for the result.
fn jumped_state() -> (State, [RequestTag; 2]) {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    let newest = (801..=900).rev().map(|row| message(BOB, row, "in", "new")).collect();
    answer_page(&mut state, PageDirection::Newer, newest);
    let older = request_tag(&state.handle_action(Action::LoadPage(bob(), PageDirection::Older)));
    state.search.hits = Some(vec![message(BOB, 500, "in", "hit").into()]);
    let hit = request_tag(&state.handle_action(Action::Jump(bob(), 500)));
    (state, [older, hit])
}

fn request_tag(orders: &[Effect]) -> RequestTag {
    let [Effect::Request(Request::Timeline { .. }, why)] = orders else { panic!("{orders:?}") };
    why.clone()
}

/// Returns the newest row in view, and true if another range is loading.
fn in_view(state: &State) -> (Option<u64>, bool) {
    let (thread, is_leaving) = state.threads[&bob()].in_view();
    (thread.last_row(), is_leaving)
}

#[test]
fn a_page_of_an_abandoned_range_is_ignored() {
    let (mut state, [older, hit]) = jumped_state();
    assert_eq!(in_view(&state), (Some(900), true));
    let messages = vec![message(BOB, 800, "in", "far away")];
    state.handle_event(BackendEvent::Response(older, Ok(timeline(messages))));
    assert_eq!(in_view(&state), (Some(900), true));
    let messages = vec![message(BOB, 500, "in", "hit")];
    state.handle_event(BackendEvent::Response(hit, Ok(timeline(messages))));
    assert_eq!(in_view(&state), (Some(500), false));
    assert_eq!(state.threads[&bob()].first_row(), Some(500));
}

#[test]
fn a_failed_jump_restores_the_previous_range() {
    let (mut state, [_, hit]) = jumped_state();
    let refusal = RequestFailure { kind: ErrorKind::Other, line: "the disk is broken".into() };
    state.handle_event(BackendEvent::Response(hit, Err(refusal)));
    assert_eq!(in_view(&state), (Some(900), false));
    request_tag(&state.handle_action(Action::LoadPage(bob(), PageDirection::Older)));
}

#[test]
fn new_messages_are_shown_after_a_failed_jump() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    answer_page(&mut state, PageDirection::Newer, vec![message(BOB, 900, "in", "newest")]);
    assert_eq!(pages(&state.handle_event(received("one"))), ["since 900"]);
    let hit = request_tag(&jump(&mut state));
    let refusal = RequestFailure { kind: ErrorKind::Other, line: "the disk is broken".into() };
    state.handle_event(BackendEvent::Response(hit, Err(refusal)));
    assert_eq!(pages(&state.handle_event(received("two"))), ["since 900"]);
}

#[test]
fn leaving_the_loaded_range_ends_a_selection() {
    for action in [Action::Jump(bob(), 300), Action::JumpToLatest(bob())] {
        let (mut state, _) = jumped_state();
        state.selection = Some(["id".to_owned()].into());
        state.handle_action(action);
        assert_eq!(state.selection, None);
    }
}
