use super::*;
use crate::state::Unsent;
use tortalk_node::TEXT_BYTES_MAX;

fn write(window: &mut Window, text: &str) {
    window.event(Event::Text(text.into()));
    window.run();
}

fn draft(window: &Window) -> &str {
    window.state().state.notes.draft(&bob_id())
}

fn texts(window: &Window) -> Vec<&str> {
    window.state().node.messages.iter().filter_map(|message| message.text.as_deref()).collect()
}

#[test]
fn enter_sends_and_shift_enter_begins_a_line() {
    let mut window = open_chat(numbers(60, 0));
    turn_wheel(&mut window, 900.0);
    write(&mut window, "one");
    // Shift may be released by the end of the frame, so the event carries the modifiers.
    let enter = |modifiers| Event::Key {
        key: Key::Enter,
        physical_key: None,
        pressed: true,
        repeat: false,
        modifiers,
    };
    window.event(enter(Modifiers::SHIFT));
    window.key_up(Key::Enter);
    window.run();
    write(&mut window, "two");
    assert_eq!((draft(&window), texts(&window).len()), ("one\ntwo", 60));
    window.event(enter(Modifiers::NONE));
    window.run();
    assert_eq!((draft(&window), texts(&window).last()), ("", Some(&"one\ntwo")));
    assert!(is_in_view(&window, "one\ntwo"), "what was sent is shown");
    write(&mut window, "next");
    assert_eq!(draft(&window), "next", "the field keeps the keyboard");
}

#[test]
fn the_caret_follows_text_that_is_moved_into_the_draft_and_otherwise_stays() {
    let mut window = open_chat(numbers(3, 0));
    window.state_mut().state.handle_action(Action::Draft(bob_id(), "Hello".into()));
    window.run();
    write(&mut window, "!");
    press(&mut window, Modifiers::NONE, Key::ArrowLeft);
    write(&mut window, " B");
    write(&mut window, "ob");
    assert_eq!(draft(&window), "Hello Bob!");
}

#[test]
fn the_field_grows_to_six_lines() {
    let mut window = open_chat(numbers(3, 0));
    // The newest message stays above the field.
    let above = |window: &mut Window, lines: usize| {
        let text = vec!["line"; lines].join("\n");
        window.state_mut().state.handle_action(Action::Draft(bob_id(), text));
        window.run();
        place(window, "Number 3.").expect("it is in view").bottom()
    };
    let [one, three, six, twenty] = [1, 3, 6, 20].map(|lines| above(&mut window, lines));
    assert!(one > three && three > six, "{one} {three} {six}");
    assert_eq!(six, twenty);
}

#[test]
fn an_overlong_text_shows_an_error_and_is_not_sent() {
    let mut window = open_chat(FakeNode::default());
    let text = format!("{}üü", "x".repeat(TEXT_BYTES_MAX - 1));
    window.state_mut().state.handle_action(Action::Draft(bob_id(), text));
    window.run();
    assert!(place(&window, "\u{2068}2\u{2069} characters too long").is_some());
    press(&mut window, Modifiers::NONE, Key::Enter);
    assert!(texts(&window).is_empty());
    press(&mut window, Modifiers::NONE, Key::Backspace);
    assert!(!draft(&window).is_empty());
}

#[test]
fn an_unsent_message_returns_to_the_composer() {
    let mut node = numbers(3, 0);
    node.refuses = Some("The disk is full".into());
    let mut window = open_chat(node);
    write(&mut window, "lost?");
    press(&mut window, Modifiers::NONE, Key::Enter);
    assert!(is_in_view(&window, "lost?") && is_in_view(&window, "Not sent"));
    click(&mut window, "Not sent");
    assert!(place(&window, "The disk is full").is_some());
    window.state_mut().node.refuses = None;
    click(&mut window, "Send again");
    assert_eq!(texts(&window).last(), Some(&"lost?"));
    assert_eq!(place(&window, "Not sent"), None);

    let unsent = Unsent {
        reply_to: None,
        to: node::BOB.into(),
        text: "old".into(),
        at: NOW,
        why: "no".into(),
        kind: None,
    };
    window.state_mut().state.notes.unsent.push(unsent);
    press(&mut window, Modifiers::NONE, Key::ArrowUp);
    assert_eq!(draft(&window), "old");
    write(&mut window, "er");
    assert_eq!(draft(&window), "older", "one goes on behind it");
    assert!(window.state().state.notes.unsent.is_empty());
}

#[test]
fn a_text_over_the_limit_is_shortened_in_the_field() {
    let mut window = open_chat_with(FakeNode::default(), |state| {
        let text = "y".repeat(TEXT_BYTES_MAX + 1);
        let unsent = Unsent {
            reply_to: None,
            to: node::BOB.into(),
            text,
            at: NOW,
            why: "too long".into(),
            kind: None,
        };
        state.notes.unsent.push(unsent);
    });
    click(&mut window, "Too long to send");
    click(&mut window, "Shorten and send again");
    assert!(place(&window, "character too long").is_some());
    press(&mut window, Modifiers::NONE, Key::Backspace);
    assert_eq!(place(&window, "character too long"), None);
    press(&mut window, Modifiers::NONE, Key::Enter);
    assert_eq!(texts(&window)[0].len(), TEXT_BYTES_MAX);
}

#[test]
fn the_composer_keeps_the_focus_when_the_name_changes() {
    let mut window = open_chat(numbers(3, 0));
    write(&mut window, "hello");
    let focused = |window: &Window| window.ctx.memory(eframe::egui::Memory::focused);
    let composer = focused(&window).expect("the composer has the focus");
    window.state_mut().state.people.get_mut(&bob_id()).expect("a contact").name = "Robert".into();
    window.run_steps(3);
    assert_eq!(focused(&window), Some(composer));
}

#[test]
fn a_space_continues_a_draft_while_nothing_has_the_focus() {
    let mut window = open_chat(numbers(3, 0));
    write(&mut window, "hello");
    window.ctx.memory_mut(eframe::egui::Memory::stop_text_input);
    window.run();
    write(&mut window, " ");
    assert_eq!(draft(&window), "hello ");
}

#[test]
fn the_composer_gets_the_focus_back_after_a_dialog() {
    let mut window = open_chat(numbers(3, 0));
    write(&mut window, "hello!");
    press(&mut window, Modifiers::COMMAND, Key::K);
    press(&mut window, Modifiers::NONE, Key::Escape);
    press(&mut window, Modifiers::NONE, Key::Backspace);
    assert_eq!(draft(&window), "hello");

    let rename = Action::OpenDialog(crate::state::Dialog::Rename(bob_id()));
    window.state_mut().state.handle_action(rename);
    window.run();
    click(&mut window, "Cancel");
    press(&mut window, Modifiers::NONE, Key::Enter);
    assert_eq!(texts(&window).last(), Some(&"hello"));
}

#[test]
fn undo_restores_a_selection_that_was_replaced_without_a_pause() {
    for replace in [(|window| write(window, "nna")) as fn(&mut Window), |window| {
        press(window, Modifiers::NONE, Key::Backspace)
    }] {
        let mut window = open_chat(numbers(3, 0));
        write(&mut window, "A long sentence to ");
        press(&mut window, Modifiers::COMMAND, Key::A);
        replace(&mut window);
        assert!(!draft(&window).contains("sentence"));
        press(&mut window, Modifiers::COMMAND, Key::Z);
        assert_eq!(draft(&window), "A long sentence to ");
    }
}

#[test]
fn undo_does_not_bring_back_a_sent_message() {
    let mut window = open_chat(numbers(3, 0));
    write(&mut window, "secret");
    // Replacing the selection records an undo step without a pause.
    press(&mut window, Modifiers::COMMAND, Key::A);
    write(&mut window, "secret too");
    press(&mut window, Modifiers::NONE, Key::Enter);
    assert_eq!(texts(&window).last(), Some(&"secret too"));
    for _ in 0..3 {
        press(&mut window, Modifiers::COMMAND, Key::Z);
        assert_eq!(draft(&window), "");
    }
}

#[test]
fn escape_ends_only_what_is_on_top() {
    let mut window = open_chat(numbers(1, 0));
    let state = &mut window.state_mut().state;
    let id = state.thread.messages[0].message.message_id.clone();
    state.handle_action(Action::Message(bob_id(), crate::state::MessageAction::StartReply(id)));
    window.run();
    let is_replying = |window: &Window| place(window, "Replying to").is_some();
    assert!(is_replying(&window));

    window.get_by_label("Search").click();
    window.run();
    write(&mut window, "car");
    press(&mut window, Modifiers::NONE, Key::Escape);
    assert!(is_replying(&window));

    press(&mut window, Modifiers::COMMAND, Key::F);
    let link = crate::state::Dialog::Link("https://example.org".into());
    window.state_mut().state.handle_action(Action::OpenDialog(link));
    window.run();
    press(&mut window, Modifiers::NONE, Key::Escape);
    assert_eq!(window.state().state.dialog, None);
    assert!(place(&window, "Close search").is_some());
    press(&mut window, Modifiers::NONE, Key::Escape);
    assert!(place(&window, "Close search").is_none() && is_replying(&window));
    press(&mut window, Modifiers::NONE, Key::Escape);
    assert!(!is_replying(&window));
}

#[test]
fn keys_stay_in_the_search_of_the_emoji_picker() {
    let mut window = open_chat(numbers(2, 0));
    let write = |window: &mut Window, text: &str| {
        window.event(Event::Text(text.into()));
        window.run();
    };
    press(&mut window, Modifiers::COMMAND, Key::E);
    click(&mut window, "Skin tone");
    write(&mut window, "no such emoji");
    press(&mut window, Modifiers::NONE, Key::Enter);
    press(&mut window, Modifiers::COMMAND, Key::A);
    write(&mut window, "avocado");
    press(&mut window, Modifiers::NONE, Key::Enter);
    assert_eq!(window.state().state.notes.draft(&bob_id()), "🥑");
    assert_eq!(window.state().node.messages.len(), 2);
}

#[test]
fn a_key_change_leaves_typing_in_the_search_bar() {
    let mut window = open_chat(numbers(2, 0));
    press(&mut window, Modifiers::COMMAND, Key::F);
    window.event(Event::Text("Num".into()));
    window.run();

    let now = crate::state::PersonId::new("b1b1b1b1");
    let ChatFixture { state, node, .. } = window.state_mut();
    let bob = node.contact.as_mut().expect("Bob");
    bob.identity_before = Some(std::mem::replace(&mut bob.identity, now.as_str().into()));
    node.announce(state);
    assert_eq!(state.open_chat(), Some(&now));
    window.run_steps(2);
    window.event(Event::Text("ber".into()));
    window.run_steps(2);
    let state = &window.state().state;
    assert_eq!((&*state.search.query, state.notes.draft(&now)), ("Number", ""));
}

#[test]
fn a_new_search_term_never_goes_to_the_composer() {
    let mut window = open_chat(numbers(3, 0));
    for query in ["Number", "other"] {
        press(&mut window, Modifiers::COMMAND, Key::F);
        write(&mut window, query);
        assert_eq!(window.state().state.search.query, query);
    }
    click(&mut window, "Previous result");
    write(&mut window, "s");
    assert_eq!((window.state().state.search.query.as_str(), draft(&window)), ("others", ""));
}

#[test]
fn a_refused_paste_is_not_taken_for_an_empty_clipboard() {
    let mut window = open_chat(numbers(1, 0));
    window.run();
    window.event(Event::Paste("a".repeat(100_000)));
    window.step();
    window.key_up(Key::V);
    window.run();
    assert!(place(&window, "Nothing was inserted").is_some());
    assert!(!window.state().done.iter().any(|action| matches!(action, Action::Platform(_))));
}

#[test]
fn the_path_of_a_file_that_is_pasted_into_an_edit_is_removed() {
    use crate::state::{BackendEvent, MessageAction, files::FileEvent};
    let mut window = open_chat(numbers(1, 0));
    let id = window.state().node.messages[0].message_id.clone();
    let edit = [MessageAction::StartEdit(id), MessageAction::SetEditText("hello/tmp/a.png".into())];
    for action in edit {
        window.state_mut().state.handle_action(Action::Message(bob_id(), action));
    }
    let pasted = FileEvent::Pasted(bob_id(), "/tmp/a.png".into(), vec!["/tmp/a.png".into()]);
    let state = &mut window.state_mut().state;
    state.handle_event(BackendEvent::File(pasted));
    let edit = state.composing[&bob_id()].edit.as_ref().expect("the edit goes on");
    assert_eq!(edit.text, "hello");
}

#[test]
fn no_key_reaches_the_draft_when_the_edited_message_vanishes() {
    use crate::state::{BackendEvent, MessageAction};
    use tortalk_node::control::event::{EventLine, NodeEvent};
    let mut window = open_chat(numbers(1, 0));
    let message_id = window.state().node.messages[0].message_id.clone();
    write(&mut window, "half");
    let edit = Action::Message(bob_id(), MessageAction::StartEdit(message_id.clone()));
    window.state_mut().state.handle_action(edit);
    window.run();
    let event = NodeEvent::MessageDeleted { identity: bob_id().as_str().into(), message_id };
    window.state_mut().state.handle_event(BackendEvent::Node(EventLine { at: 0, event }));
    for _ in 0..4 {
        window.event(Event::Text("q".into()));
        window.step();
    }
    assert!(window.state().state.dialog.is_some());
    assert_eq!(draft(&window), "half");
}

#[test]
fn a_double_click_on_send_edit_does_not_send_the_draft() {
    let mut window = open_chat(numbers(1, 0));
    let state = &mut window.state_mut().state;
    state.handle_action(Action::Draft(bob_id(), "half".into()));
    let edit =
        crate::state::Edit { message_id: "1".into(), original: "a".into(), text: "a".into() };
    state.composing.entry(bob_id()).or_default().edit = Some(edit);
    window.run();
    let at = place(&window, "Send edit").expect("the button").center();
    window.hover_at(at);
    for pressed in [true, false, true, false] {
        button(&window, at, pressed);
        window.step();
    }
    window.run();
    let state = &window.state().state;
    assert_eq!((&state.composing[&bob_id()].edit, state.notes.draft(&bob_id())), (&None, "half"));
}

#[test]
fn redo_outlasts_a_move_of_the_caret_but_not_an_edit() {
    // egui records an undo step after a second without change, which is twenty frames here.
    let pause = |window: &mut Window| window.run_steps(25);
    let press = |window: &mut Window, modifiers, key| {
        window.key_press_modifiers(modifiers, key);
        window.run();
        pause(window);
    };
    for (modifiers, key, expected) in [
        (Modifiers::NONE, Key::ArrowLeft, "Dear Carol, see you"),
        (Modifiers::COMMAND, Key::A, "Dear Carol, see you"),
        (Modifiers::NONE, Key::Backspace, "Dear Carol,"),
    ] {
        let mut window = open_chat(numbers(1, 0));
        write(&mut window, "Dear Carol, ");
        pause(&mut window);
        write(&mut window, "see you");
        press(&mut window, Modifiers::COMMAND, Key::Z);
        assert_eq!(draft(&window), "Dear Carol, ");
        press(&mut window, modifiers, key);
        press(&mut window, Modifiers::COMMAND, Key::Y);
        assert_eq!(draft(&window), expected, "{key:?}");
    }
}
