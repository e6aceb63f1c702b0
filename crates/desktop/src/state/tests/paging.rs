//! Tests that the loaded messages follow the node's conversation.

use super::*;

fn unread(text: &str) -> MessageLine {
    MessageLine { read: Some(false), ..message_line("in", text, 0) }
}

/// Opens a chat of 900 messages, and jumps to a search result in its middle.
fn in_the_middle() -> Chat {
    let mut chat = Chat::open(numbers(900));
    chat.act(Action::Search("Number 500.".into(), None));
    chat.act(Action::Jump(bob(), 500));
    chat
}

fn failure() -> Result<Response, RequestFailure> {
    Err(RequestFailure { kind: ErrorKind::Other, line: "the disk is broken".into() })
}

#[test]
fn changes_during_a_refresh_cause_one_more() {
    let mut chat = Chat::open(numbers(1));
    chat.node.requests.clear();
    chat.node.deferred = Some(Vec::new());
    ["a", "b", "c"].into_iter().for_each(|text| chat.receive(text));
    assert_eq!(chat.node.deferred.as_ref().map(Vec::len), Some(2), "the list and the view");
    chat.resume();
    let lists = chat.node.requests.iter().filter(|request| **request == Request::ChatList);
    assert_eq!((lists.count(), chat.rows()), (2, vec![1, 2, 3, 4]));
}

#[test]
fn a_refresh_keeps_the_start_of_the_range() {
    let mut chat = Chat::open(numbers(900));
    (0..6).for_each(|_| chat.act(Action::LoadPage(bob(), PageDirection::Older)));
    (0..40).for_each(|_| chat.node.put(unread("burst")));
    chat.receive("last");
    assert_eq!(chat.rows(), Vec::from_iter(201..=941));
    assert_eq!(chat.state.thread.older, LoadState::MayHaveMore);
}

#[test]
fn a_seen_message_is_marked_read_once_although_a_refresh_overtakes_the_mark() {
    let mut chat = Chat::open(FakeNode::with([unread("one")]));
    assert_eq!(chat.state.handle_action(Action::MarkRead(bob(), 1)).len(), 1);
    assert_eq!(chat.state.unread(), 0);
    chat.changed();
    assert_eq!(chat.state.handle_action(Action::MarkRead(bob(), 1)), []);
}

#[test]
fn a_state_changes_in_the_conversation_and_in_the_list() {
    let mut chat = Chat::open(FakeNode::with([message_line("out", "hi", 0)]));
    chat.node.messages[0].state = Some("delivered".into());
    chat.changed();
    for item in [chat.state.thread.messages.back(), chat.state.people[&bob()].preview()] {
        assert_eq!(item.expect("it is shown").message.state.as_deref(), Some("delivered"));
    }
}

#[test]
fn a_jump_to_a_search_result_loads_its_surroundings() {
    let mut chat = in_the_middle();
    assert_eq!((chat.rows(), chat.state.search.jump), (Vec::from_iter(400..=500), Some(500)));
    chat.act(Action::LoadPage(bob(), PageDirection::Newer));
    assert_eq!(chat.rows(), Vec::from_iter(400..=600));
}

#[test]
fn jumping_from_the_middle_reloads_the_newest_page() {
    let back = vec![Action::Navigate(Page::Settings), Action::Back];
    for actions in [vec![Action::JumpToLatest(bob())], back] {
        let mut chat = in_the_middle();
        chat.state.selection = Some(["id".to_owned()].into());
        actions.into_iter().for_each(|action| chat.act(action));
        assert_eq!((chat.rows(), chat.state.selection), (Vec::from_iter(801..=900), None));
    }
}

#[test]
fn leaving_the_loaded_range_ends_a_selection() {
    let mut chat = in_the_middle();
    chat.state.selection = Some(["id".to_owned()].into());
    chat.act(Action::Jump(bob(), 300));
    assert_eq!(chat.state.selection, None);
}

#[test]
fn new_messages_do_not_move_a_reader_in_the_middle() {
    let mut chat = in_the_middle();
    chat.node.put_late(499, unread("late"));
    chat.receive("new");
    assert_eq!(chat.rows(), Vec::from_iter((400..500).chain([901, 500])));
}

#[test]
fn a_late_message_stays_unread_at_its_position() {
    let mut chat = Chat::open(numbers(4));
    chat.node.put_late(2, unread("late"));
    chat.node.put_late(0, unread("first"));
    chat.receive("new");
    assert_eq!(chat.rows(), [6, 1, 2, 5, 3, 4, 7]);
    assert_eq!(chat.state.thread.first_unread, Some(6), "the divider is above it");
    // A user who reads at the end has not seen them.
    chat.act(Action::MarkRead(bob(), 7));
    chat.changed();
    assert_eq!(chat.state.unread(), 2);
}

#[test]
fn unread_messages_further_up_are_loaded() {
    let mut chat = Chat::open(numbers(400));
    chat.node.put_late(250, unread("late"));
    chat.changed();
    assert_eq!((chat.state.thread.first_unread, chat.rows().len()), (Some(401), 200));
}

#[test]
fn messages_that_arrive_while_the_user_is_away_are_new() {
    let mut chat = Chat::open(FakeNode::with([unread("seen")]));
    chat.act(Action::MarkRead(bob(), 1));
    assert_eq!(chat.state.thread.first_unread, Some(1));
    chat.act(Action::SetAttended(false));
    ["new", "newer"].into_iter().for_each(|text| chat.receive(text));
    chat.act(Action::SetAttended(true));
    assert_eq!(chat.state.thread.first_unread, Some(2));
    chat.node.messages.remove(1);
    chat.changed();
    assert_eq!(chat.state.thread.first_unread, Some(3), "it outlasts a deletion");
}

#[test]
fn a_page_of_long_texts_is_not_the_end() {
    let long = "x".repeat(tortalk_node::TEXT_BYTES_MAX);
    for (count, older) in [(1, LoadState::Complete), (64, LoadState::MayHaveMore)] {
        let chat = Chat::open(FakeNode::with((0..count).map(|_| message_line("in", &long, 0))));
        assert_eq!(chat.state.thread.older, older);
    }
}

#[test]
fn a_page_of_an_abandoned_range_is_ignored() {
    let mut chat = Chat::open(numbers(900));
    chat.act(Action::Search("Number 500.".into(), None));
    let older = chat.state.handle_action(Action::LoadPage(bob(), PageDirection::Older));
    let hit = chat.state.handle_action(Action::Jump(bob(), 500));
    for (effects, expected) in [(older, (Some(900), true)), (hit, (Some(500), false))] {
        chat.node.execute(&mut chat.state, effects);
        let (thread, is_leaving) = chat.state.thread.in_view();
        assert_eq!((thread.last_row(), is_leaving), expected);
    }
}

#[test]
fn a_failed_jump_restores_the_previous_range_which_goes_on() {
    let mut chat = Chat::open(numbers(900));
    chat.act(Action::Search("Number 500.".into(), None));
    let hit = chat.state.handle_action(Action::Jump(bob(), 500));
    let [Effect::Request(_, tag)] = &hit[..] else { panic!("{hit:?}") };
    chat.handle(BackendEvent::Response(tag.clone(), failure()));
    assert!(chat.state.notice.is_some() && !chat.state.thread.in_view().1);
    chat.receive("new");
    chat.act(Action::LoadPage(bob(), PageDirection::Older));
    assert_eq!(chat.rows(), Vec::from_iter(701..=901));
}

#[test]
fn a_failed_refresh_shows_no_message_until_the_next_succeeds() {
    let mut chat = Chat::open(numbers(2));
    let Some(Effect::Request(_, tag)) = chat.state.refresh_thread() else { panic!("no request") };
    chat.handle(BackendEvent::Response(tag, failure()));
    assert!(chat.rows().is_empty() && chat.state.notice.is_some());
    chat.changed();
    assert_eq!((chat.rows(), chat.state.notice), (vec![1, 2], None));
}

#[test]
fn a_quoted_message_outside_the_loaded_range_is_fetched() {
    let mut chat = Chat::open(numbers(900));
    chat.act(Action::Message(bob(), MessageAction::ShowQuoted("m2".into())));
    assert_eq!((chat.rows(), chat.state.search.jump), (vec![1, 2], Some(2)));
}

#[test]
fn the_progress_of_a_transfer_is_shown_but_cannot_undo_its_end() {
    let mut node = numbers(1);
    let mut file = FileLine::default();
    file.state = FileState::Transferring;
    node.file = Some((1, file));
    let mut chat = Chat::open(node);
    let mut item = Box::new(chat.state.thread.messages[0].clone());
    item.file.as_mut().expect("a file").done = 5;
    let progress =
        || event(NodeEvent::MessageChanged { change: MessageChange::File, item: item.clone() });
    let done = |chat: &Chat| chat.state.thread.messages[0].file.as_ref().map(|file| file.done);
    chat.handle(progress());
    assert_eq!(done(&chat), Some(5));
    chat.node.file = None;
    chat.changed();
    chat.handle(progress());
    assert_eq!(done(&chat), None);
}
