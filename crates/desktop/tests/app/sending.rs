//! Messages that are sent while earlier pictures are still being converted.

use std::path::Path;

use eframe::egui::{Key, Modifiers};
use tortalk_desktop::state::files::{FileAction, OutboxAction};
use tortalk_desktop::state::{Action, ConversationAction, ProfileStage, Secret};
use tortalk_node::control::protocol::ContentKind;

use crate::files::{attach, bob_id, photo};
use crate::message_actions::{chat, send};
use crate::support::{TestPeer, Window};

const PICTURES: usize = 3;

/// Sends pictures with a caption, and a text right behind them.
fn send_pictures_and_text(alice: &mut Window, home: &Path) {
    for number in 1..=PICTURES {
        attach(alice, &photo(home.join(format!("{number}.jpg"))));
    }
    alice.wait_for(&format!("Attachments: {PICTURES}"));
    let bob = bob_id(alice);
    alice.act(Action::File(bob.clone(), FileAction::Outbox(OutboxAction::Send("caption".into()))));
    alice.act(Action::Send(bob, "afterword".into()));
}

/// Returns the texts that Bob has from Alice, oldest first, and whether each has a file.
fn received(bob: &TestPeer) -> Vec<(String, bool)> {
    let items = bob.timeline().into_iter().rev().filter(|item| item.message.direction == "in");
    let items = items.map(|item| (item.message.text.unwrap_or_default(), item.file.is_some()));
    items.filter(|(text, has_file)| *has_file || text == "afterword").collect()
}

/// Waits until each picture and text is either with Bob or back in the composer, and not both.
fn wait_until_nothing_is_lost(alice: &mut Window, bob: &TestPeer) {
    alice.until("everything to be sent or returned", |alice| {
        let state = alice.app().state();
        let Some(who) = state.people.keys().next() else { return false };
        let (sent, draft) = (received(bob), state.notes.draft(who));
        let returned = state.files.outboxes.get(who).map_or(0, |outbox| outbox.items.len());
        let is_once = |word| sent.iter().any(|(text, _)| text == word) != draft.contains(word);
        sent.iter().filter(|(_, has_file)| *has_file).count() + returned == PICTURES
            && is_once("caption")
            && is_once("afterword")
    });
}

#[test]
fn a_text_does_not_overtake_the_pictures_before_it() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    send_pictures_and_text(&mut alice, home.path());
    alice.until("all messages", |_| received(&bob).len() == PICTURES + 1);
    let texts: Vec<_> = received(&bob).into_iter().map(|(text, _)| text).collect();
    assert_eq!(texts, ["caption", "", "", "afterword"]);
    alice.wait_for_absence("Preparing to send");
}

#[test]
fn quitting_right_after_send_loses_nothing() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    send_pictures_and_text(&mut alice, home.path());
    alice.close();
    wait_until_nothing_is_lost(&mut Window::open(home.path(), "alice"), &bob);
}

#[test]
fn attachments_outlast_a_restart_and_show_in_the_chat_list() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    attach(&mut alice, &photo(home.path().join("1.jpg")));
    alice.wait_for("Attachments: 1");
    alice.close();
    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("Draft: Attachments: 1");
    alice.click("Bob");
    alice.wait_for("1.jpg");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.until("the picture", |_| received(&bob).len() == 1);
    alice.close();
    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("Bob, Picture");
    assert_eq!(alice.app().state().notes.sending, []);
    assert!(alice.app().state().files.outboxes.is_empty());
}

#[test]
fn locking_right_after_send_loses_nothing() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    send_pictures_and_text(&mut alice, home.path());
    alice.act(Action::Lock);
    assert!(matches!(alice.app().state().stage, ProfileStage::Locked { .. }));
    // A profile without a passphrase opens with any.
    alice.act(Action::Unlock(Secret::new("any".into())));
    wait_until_nothing_is_lost(&mut alice, &bob);
    if received(&bob).len() <= PICTURES {
        alice.wait_for("before everything was sent");
    }
}

#[test]
fn up_does_not_edit_an_older_text_while_a_newer_one_is_being_stored() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    send(&mut alice, &bob, "older");
    send_pictures_and_text(&mut alice, home.path());
    alice.press(Modifiers::NONE, Key::ArrowUp);
    alice.until("all messages", |_| received(&bob).len() == PICTURES + 1);
    // On a slow machine the key is dropped after a while.
    let edit = alice.app().state().composing.values().find_map(|one| one.edit.as_ref());
    assert!(edit.is_none_or(|edit| edit.original == "afterword"), "{edit:?}");
}

#[test]
fn nothing_outlives_the_timer_under_which_it_was_sent() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    alice.act(Action::Conversation(bob_id(&alice), ConversationAction::SetTimer(3_600)));
    alice.wait_for("Disappearing messages: 1 hour");
    send_pictures_and_text(&mut alice, home.path());
    alice.act(Action::Conversation(bob_id(&alice), ConversationAction::SetTimer(0)));
    wait_until_nothing_is_lost(&mut alice, &bob);
    let timed = bob.timeline().into_iter().filter(|item| item.timer_s == Some(3_600));
    let timed = timed.filter(|item| item.kind != ContentKind::Timer).count();
    assert_eq!(received(&bob).len(), timed);
}

#[test]
fn clearing_the_chat_stops_what_is_being_prepared() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    send_pictures_and_text(&mut alice, home.path());
    alice.act(Action::Conversation(bob_id(&alice), ConversationAction::Clear));
    alice.wait_for_absence("Preparing to send");
    assert!(alice.app().state().notes.draft(&bob_id(&alice)).contains("afterword"));
    assert!(received(&bob).len() < PICTURES);
}

#[test]
fn enter_sends_after_a_click_among_the_attachments() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    attach(&mut alice, &photo(home.path().join("1.jpg")));
    alice.click("Send as file");
    alice.wait_for("contains location data");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.until("the file", |_| received(&bob).len() == 1);
}
