//! Text that is meant for a search field or a dialog must not go to the composer.

use eframe::egui::{Event, Key, Modifiers, PointerButton, Pos2, Role, vec2};
use egui_kittest::kittest::Queryable as _;
use tortalk_desktop::state::{Action, BackendEvent, Dialog, LoadState, MessageAction, Page};
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::Quote;

use crate::fixtures::{self, BOB, id, populated_state};
use crate::view::{Window, click, open, type_into};

/// The chat has a message, because an empty one handles no input of its own.
fn chat_with_bob() -> Window {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    let thread = &mut state.thread;
    (thread.older, thread.newer) = (LoadState::Complete, LoadState::Complete);
    thread.messages.push_back(fixtures::message(BOB, 1, "An earlier text", 90, None).into());
    open(state)
}

fn press(window: &mut Window, key: Key) {
    window.key_press(key);
    window.run();
}

/// Presses the primary button at `from` and releases it at `to`.
fn drag(window: &mut Window, from: Pos2, to: Pos2) {
    for (pos, pressed) in [(from, true), (to, false)] {
        window.event(Event::PointerMoved(pos));
        window.step();
        let (button, modifiers) = (PointerButton::Primary, Modifiers::NONE);
        window.event(Event::PointerButton { pos, button, pressed, modifiers });
        window.step();
    }
    window.run();
}

/// Types a letter, and returns the search query and Bob's draft.
fn type_letter(window: &mut Window) -> (&str, &str) {
    window.event(Event::Text("o".into()));
    window.run();
    let state = &window.state().state;
    (&state.search.query, state.notes.draft(&id(BOB)))
}

#[test]
fn a_query_continues_after_the_clear_button() {
    let mut window = chat_with_bob();
    type_into(&mut window, "Search", "Car");
    click(&mut window, "Close");
    assert_eq!(type_letter(&mut window), ("o", ""));
}

#[test]
fn a_query_continues_after_enter_without_a_result() {
    let mut window = chat_with_bob();
    type_into(&mut window, "Search", "zzz");
    press(&mut window, Key::Enter);
    assert_eq!(type_letter(&mut window), ("zzzo", ""));
}

#[test]
fn a_query_continues_from_its_results() {
    let mut window = chat_with_bob();
    type_into(&mut window, "Search", "Car");
    press(&mut window, Key::ArrowDown);
    assert_eq!(type_letter(&mut window), ("Caro", ""));
}

#[test]
fn a_reply_follows_a_result_in_the_open_chat() {
    let mut window = chat_with_bob();
    type_into(&mut window, "Search", "lighthouse");
    let hit = fixtures::message(BOB, 12, "The lighthouse", 90, None);
    window.state_mut().state.search.hits = Some(vec![hit.into()]);
    window.run();
    press(&mut window, Key::ArrowDown);
    press(&mut window, Key::Enter);
    assert!(window.state().actions.contains(&Action::Jump(id(BOB), 12)));
    assert_eq!(type_letter(&mut window).1, "o");
}

#[test]
fn a_drag_from_the_search_icon_focuses_the_field() {
    let mut window = chat_with_bob();
    let icon = window.get_by_label("Search").rect().left_center() - vec2(18.0, 0.0);
    drag(&mut window, icon, icon + vec2(60.0, 0.0));
    assert_eq!(type_letter(&mut window), ("o", ""));
}

#[test]
fn the_search_button_does_not_close_the_search_in_a_chat() {
    let mut window = chat_with_bob();
    let button = window.get_by_label("Search in chat").rect().center();
    for _ in 0..2 {
        drag(&mut window, button, button);
    }
    assert_eq!(type_letter(&mut window), ("o", ""));
}

#[test]
fn after_a_click_beside_both_fields_typing_continues_in_the_last_one() {
    for (uses_composer, expected) in [(false, ("oo", "")), (true, ("", "oo"))] {
        let mut window = chat_with_bob();
        click(&mut window, "Search in chat");
        if uses_composer {
            window.get_by_role(Role::MultilineTextInput).click();
            window.run();
        }
        type_letter(&mut window);
        let beside = window.get_by_label("Close search").rect().center() + vec2(-200.0, 80.0);
        drag(&mut window, beside, beside);
        assert_eq!(type_letter(&mut window), expected);
    }
}

#[test]
fn an_empty_name_can_be_corrected_after_enter() {
    let mut window = chat_with_bob();
    window.state_mut().state.handle_action(Action::OpenDialog(Dialog::Rename(id(BOB))));
    window.run();
    press(&mut window, Key::Backspace);
    press(&mut window, Key::Enter);
    window.event(Event::Text("Robert".into()));
    window.run();
    press(&mut window, Key::Enter);
    assert!(window.state().actions.contains(&Action::Rename(id(BOB), "Robert".into())));
}

#[test]
fn a_click_beside_the_rename_dialog_keeps_the_new_name() {
    let mut window = chat_with_bob();
    let (rename, corner) = (Dialog::Rename(id(BOB)), Pos2::new(4.0, 4.0));
    window.state_mut().state.handle_action(Action::OpenDialog(rename.clone()));
    window.run();
    type_into(&mut window, "Name", "Robert");
    drag(&mut window, corner, corner);
    assert_eq!(window.state().state.dialog, Some(rename));
    press(&mut window, Key::Escape);
    assert_eq!(window.state().state.dialog, None);
}

#[test]
fn a_key_change_neither_drops_nor_redirects_a_keystroke() {
    for (is_searching, expected) in [(false, ("", "aoooz")), (true, ("aoooz", ""))] {
        let (mut window, now) = (chat_with_bob(), id("b1b1b1b1"));
        if is_searching {
            type_into(&mut window, "Search", "");
        }
        window.event(Event::Text("az".into()));
        press(&mut window, Key::ArrowLeft);
        for _ in 0..3 {
            fixtures::change_bobs_key(&mut window.state_mut().state, "b1b1b1b1");
            window.event(Event::Text("o".into()));
            window.step();
        }
        let state = &window.state().state;
        assert_eq!((&*state.search.query, state.notes.draft(&now)), expected);
    }
}

#[test]
fn the_composer_takes_no_key_in_the_first_frame_of_a_dialog() {
    let (key, modifiers) = (Key::Enter, Modifiers::NONE);
    let enter = Event::Key { key, physical_key: None, pressed: true, repeat: false, modifiers };
    for event in [Event::Text("x".into()), enter] {
        let mut window = chat_with_bob();
        type_letter(&mut window);
        let dialog = Dialog::Interrupted("chat-interrupted-message");
        window.state_mut().state.handle_action(Action::OpenDialog(dialog));
        window.event(event);
        window.run();
        assert_eq!(window.state().state.notes.draft(&id(BOB)), "o");
    }
}

#[test]
fn a_query_continues_when_the_target_of_a_reply_is_deleted() {
    let mut window = chat_with_bob();
    window.state_mut().state.composing.entry(id(BOB)).or_default().reply = Some(Quote::default());
    window.run();
    type_into(&mut window, "Search", "Car");
    window.state_mut().state.composing.clear();
    window.run();
    assert_eq!(type_letter(&mut window), ("Caro", ""));
}

#[test]
fn a_greeting_continues_when_a_link_returns() {
    let mut state = populated_state();
    let near = state.nearby.values().find(|near| !near.wants_contact).expect("someone").clone();
    state.handle_action(Action::Navigate(Page::Hello(near.id.clone())));
    let mut window = open(state);
    window.state_mut().state.nearby.remove(&near.id);
    window.run_steps(4);
    window.state_mut().state.nearby.insert(near.id.clone(), near.clone());
    window.run();
    type_letter(&mut window);
    assert_eq!(window.state().state.notes.draft(&near.id), "o");
}

#[test]
fn a_dialog_that_loses_its_subject_keeps_keys_from_the_composer() {
    for dialog in [Dialog::Picture(id(BOB), "0a".into()), Dialog::Block(id(fixtures::CAROL))] {
        let mut window = chat_with_bob();
        let state = &mut window.state_mut().state;
        state.dialog = Some(dialog);
        let (identity, message_id) = (id(BOB).as_str().to_owned(), "0a".to_owned());
        let event = NodeEvent::MessageDeleted { identity, message_id };
        state.handle_event(BackendEvent::Node(EventLine { at: 0, event }));
        fixtures::put_contacts(state, vec![fixtures::contact(BOB, "Bob")]);
        window.run();
        assert!(matches!(window.state().state.dialog, Some(Dialog::Interrupted(_))));
        assert_eq!(type_letter(&mut window), ("", ""));
    }
}

#[test]
fn a_key_change_keeps_the_recipients_of_a_forward() {
    let (mut window, ids) = (chat_with_bob(), vec!["0a".to_owned()]);
    window.state_mut().state.handle_action(Action::OpenDialog(Dialog::Forward(ids.clone())));
    window.run();
    type_into(&mut window, "Search contacts", "Bob");
    press(&mut window, Key::Enter);
    fixtures::change_bobs_key(&mut window.state_mut().state, "b1b1");
    window.run();
    press(&mut window, Key::Enter);
    let forward = MessageAction::Forward(ids, vec![id("b1b1")]);
    assert!(window.state().actions.contains(&Action::Message(id("b1b1"), forward)));
}

#[test]
fn a_pasted_picture_focuses_the_composer_so_that_enter_sends_it() {
    use eframe::egui::{Color32, ColorImage};
    let mut window = chat_with_bob();
    window.ctx.memory_mut(eframe::egui::Memory::stop_text_input);
    window.run();
    assert!(!window.ctx.text_edit_focused());
    window.event(Event::PasteImage(ColorImage::filled([2, 2], Color32::RED).into()));
    window.run_steps(2);
    assert!(window.ctx.text_edit_focused());
    assert_eq!(type_letter(&mut window), ("", "o"));
}

#[test]
fn letters_that_are_typed_at_a_menu_stay_out_of_the_draft() {
    for owner in ["Carol,", "An earlier text"] {
        let mut window = chat_with_bob();
        window.get_by_label_contains(owner).click_secondary();
        window.run();
        assert_eq!(type_letter(&mut window), ("", ""), "{owner}");
        press(&mut window, Key::Escape);
        assert_eq!(type_letter(&mut window), ("", "o"), "{owner}");
    }
}

#[test]
fn enter_forwards_after_a_click_on_the_recipient() {
    let (mut window, ids) = (chat_with_bob(), vec!["1".to_owned()]);
    window.state_mut().state.handle_action(Action::OpenDialog(Dialog::Forward(ids.clone())));
    window.run();
    window.get_by_role_and_label(Role::CheckBox, "Carol").click();
    window.run();
    press(&mut window, Key::Enter);
    let forward = MessageAction::Forward(ids, vec![id(fixtures::CAROL)]);
    assert!(window.state().actions.contains(&Action::Message(id(BOB), forward)));
}

#[test]
fn a_query_continues_after_a_click_below_its_results() {
    let mut window = chat_with_bob();
    type_into(&mut window, "Search", "Car");
    let below = window.get_by_label("Search").rect().center() + vec2(0.0, 400.0);
    drag(&mut window, below, below);
    assert_eq!(type_letter(&mut window), ("Caro", ""));
}
