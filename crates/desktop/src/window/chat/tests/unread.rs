//! Only messages that were on screen count as read.

use tortalk_node::control::protocol::Request;

use super::reading::receive_between_frames;
use super::*;

/// Returns the rows that the node was asked to mark as read.
fn marked(window: &Window) -> Vec<u64> {
    let rows = window.state().node.requests.iter().filter_map(|request| match request {
        Request::MarkRead { id } => id[1..].parse().ok(),
        _ => None,
    });
    rows.collect()
}

fn set_attended(window: &mut Window, is_attended: bool) {
    window.state_mut().state.handle_action(Action::SetAttended(is_attended));
}

/// Opens a chat with 60 unread messages, and jumps to the last one.
fn skip_to_the_end() -> Window {
    let mut node = numbers(100, 60);
    let mut state =
        node.open(tortalk_node::control::protocol::ContactLine { unread: 60, ..node::bob() });
    state.handle_action(Action::SetAttended(true));
    let orders = state.handle_action(Action::Navigate(Page::Chat(bob_id())));
    node.execute(&mut state, orders);
    let mut window = window(state, node);
    click(&mut window, "new messages below");
    window
}

#[test]
fn a_new_window_continues_at_the_first_unread_message() {
    let mut window = open_chat(numbers(100, 60));
    let next = marked(&window).into_iter().max().expect("the first ones are read") + 1;
    set_attended(&mut window, false);
    window.state_mut().memory = window::ViewState::default();
    set_attended(&mut window, true);
    window.run();
    assert!(is_in_view(&window, &format!("Number {next}.")));
    assert!(marked(&window).iter().all(|row| *row < next + 20));
}

#[test]
fn messages_that_arrive_between_two_frames_are_shown_from_the_first() {
    for is_attended in [false, true] {
        let mut window = open_chat(numbers(50, 0));
        set_attended(&mut window, is_attended);
        for number in 0..40 {
            receive_between_frames(&mut window, &format!("Missed {number}."));
        }
        set_attended(&mut window, true);
        window.run();
        assert!(is_in_view(&window, "Missed 0."));
        assert!((1..20).contains(&marked(&window).len()));
    }
}

#[test]
fn skipped_messages_stay_unread_until_the_user_marks_them() {
    let mut window = skip_to_the_end();
    assert!(marked(&window).contains(&100) && !marked(&window).contains(&70));
    assert!(place(&window, "new messages above").is_some());
    click(&mut window, "More");
    click(&mut window, "Mark as read");
    assert_eq!((marked(&window).len(), window.state().state.unread()), (60, 0));
}

#[test]
fn a_message_that_the_top_edge_cuts_off_is_not_counted_as_below() {
    let mut window = skip_to_the_end();
    for _ in 0..12 {
        turn_wheel(&mut window, 17.0);
        assert!(place(&window, "new messages above").is_some());
        assert!(place(&window, "new message below").is_none());
    }
}

#[test]
fn visible_unread_messages_are_not_counted_as_below() {
    let mut node = numbers(100, 60);
    let mut state =
        node.open(tortalk_node::control::protocol::ContactLine { unread: 60, ..node::bob() });
    state.handle_action(Action::SetAttended(false));
    let orders = state.handle_action(Action::Navigate(Page::Chat(bob_id())));
    node.execute(&mut state, orders);
    let mut window = window(state, node);
    let count = |window: &Window| {
        let button = find(window, "new messages below").expect("a button");
        button.accesskit_node().label().expect("a name")
    };
    let unattended = count(&window);
    set_attended(&mut window, true);
    window.run();
    assert!(!marked(&window).is_empty());
    assert_eq!(count(&window), unattended);
}

#[test]
fn a_click_on_a_notification_shows_its_message_in_the_open_chat() {
    let mut window = open_chat(numbers(100, 0));
    turn_wheel(&mut window, 2000.0);
    receive_between_frames(&mut window, "Look here.");
    window.run();
    assert!(!is_in_view(&window, "Look here."));
    let ChatFixture { state, node, .. } = window.state_mut();
    let effects = state.handle_event(crate::state::BackendEvent::ShowChat(bob_id()));
    node.execute(state, effects);
    window.run();
    assert!(is_in_view(&window, "Look here."));
}

#[test]
fn a_picture_is_read_when_most_of_it_is_in_view() {
    let picture = serde_json::json!({
        "name": "a.jpg", "size": 900_000, "kind": "picture", "media_type": "image/jpeg",
        "width": 600, "height": 600, "duration_ms": 0, "has_preview": true, "state": "available",
        "done": 0, "readable": false, "stored_bytes": 0,
    });
    // The picture follows more and more unread texts, until it has left the view.
    let is_read = |texts: u64, caption: &str| {
        let mut window = open_chat_with(numbers(40 + texts + 1, texts + 1), |state| {
            state.handle_action(Action::SetAttended(false));
        });
        let thread = &mut window.state_mut().state.thread;
        let item = thread.messages.back_mut().expect("a message");
        item.kind = tortalk_node::control::protocol::ContentKind::File;
        item.file = Some(serde_json::from_value(picture.clone()).expect("a file"));
        item.message.text = Some(caption.into());
        let row = item.message.row;
        window.state_mut().memory = window::ViewState::default();
        window.run();
        set_attended(&mut window, true);
        window.run();
        marked(&window).contains(&row)
    };
    let first_unread = |caption| (1..20).find(|texts| !is_read(*texts, caption)).expect("one");
    let (bare, captioned) = (first_unread(""), first_unread("Look"));
    assert!(bare > captioned + 1, "{bare} and {captioned} texts");
}
