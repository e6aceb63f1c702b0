//! Tests for jumping to another part of a conversation.

use super::*;

/// Jumps to a search result outside the loaded newest messages while an older page is in flight.
/// Returns the tags of the requests for the older page and for the result.
fn turned() -> (State, [Why; 2]) {
    let mut state = open();
    state.act(Action::Go(Page::Chat(bob())));
    let newest = (801..=900).rev().map(|row| message(BOB, row, "in", "new")).collect();
    answer_page(&mut state, Toward::Newer, newest);
    let older = asked(&state.act(Action::More(bob(), Toward::Older)));
    state.search.hits = Some(vec![message(BOB, 500, "in", "hit")]);
    let hit = asked(&state.act(Action::Jump(bob(), 500)));
    (state, [older, hit])
}

fn asked(orders: &[Order]) -> Why {
    let [Order::Ask(Request::History { .. }, why)] = orders else { panic!("{orders:?}") };
    why.clone()
}

/// Returns the newest row in view, and true if another range is loading.
fn in_view(state: &State) -> (Option<u64>, bool) {
    let (thread, is_leaving) = state.threads[&bob()].in_view();
    (thread.last_row(), is_leaving)
}

#[test]
fn a_page_of_a_part_that_was_left_is_not_taken() {
    let (mut state, [older, hit]) = turned();
    assert_eq!(in_view(&state), (Some(900), true));
    let messages = vec![message(BOB, 800, "in", "far away")];
    state.hear(News::Answer(older, Ok(Response::History { messages })));
    assert_eq!(in_view(&state), (Some(900), true));
    let messages = vec![message(BOB, 500, "in", "hit")];
    state.hear(News::Answer(hit, Ok(Response::History { messages })));
    assert_eq!(in_view(&state), (Some(500), false));
    assert_eq!(state.threads[&bob()].first_row(), Some(500));
}

#[test]
fn where_a_part_cannot_be_read_the_one_before_goes_on() {
    let (mut state, [_, hit]) = turned();
    let refusal = Refusal { kind: ErrorKind::Other, line: "the disk is broken".into() };
    state.hear(News::Answer(hit, Err(refusal)));
    assert_eq!(in_view(&state), (Some(900), false));
    asked(&state.act(Action::More(bob(), Toward::Older)));
}

#[test]
fn what_comes_is_shown_after_a_part_could_not_be_read() {
    let mut state = open();
    state.act(Action::Go(Page::Chat(bob())));
    answer_page(&mut state, Toward::Newer, vec![message(BOB, 900, "in", "newest")]);
    assert_eq!(pages(&state.hear(received("one"))), ["since 900"]);
    let hit = asked(&jump(&mut state));
    let refusal = Refusal { kind: ErrorKind::Other, line: "the disk is broken".into() };
    state.hear(News::Answer(hit, Err(refusal)));
    assert_eq!(pages(&state.hear(received("two"))), ["since 900"]);
}
