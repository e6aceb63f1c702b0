//! Replies, reactions, edits, forwarding and deletion between the app and a real node.

use std::path::Path;

use eframe::egui::{Key, Modifiers};
use tortalk_desktop::state::{Action, MessageAction};
use tortalk_node::control::protocol::{ContentKind, Request, Response};

use crate::failures::friends;
use crate::support::{TestPeer, Window, settings};

/// Returns Alice's window with Bob's chat open and all actions available, and Bob's node.
pub(crate) fn chat(home: &Path) -> (Window, TestPeer) {
    let (mut alice, bob) = friends(home, "alice");
    alice.until("message actions", |alice| alice.app().state().chats()[0].has_actions());
    (alice, bob)
}

/// Sends a text from the composer and waits until Bob has it.
#[track_caller]
pub(crate) fn send(alice: &mut Window, bob: &TestPeer, text: &str) {
    alice.write("Message Bob", text);
    alice.press(Modifiers::NONE, Key::Enter);
    bob.wait_for_event(&["received", text]);
    alice.wait_for(&format!("You: {text}"));
}

/// Waits until a text is neither on screen nor in the app's state.
#[track_caller]
pub(crate) fn wait_until_gone(alice: &mut Window, text: &str) {
    alice.wait_for_absence(text);
    // The views that are not on screen arrive separately.
    alice.until("its end in memory", |alice| !format!("{:?}", alice.app().state()).contains(text));
}

#[test]
fn a_quote_follows_its_target_and_leads_to_it() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let id = bob.send("Meet at noon");
    alice.hover("Bob: Meet at noon");
    alice.click("Reply");
    alice.wait_for("Replying to Bob: Meet at noon");
    alice.type_text("Agreed");
    alice.press(Modifiers::NONE, Key::Enter);
    bob.wait_for_event(&["message_changed", "Agreed", "reply_to", &id]);
    alice.wait_for("Quote: Bob: Meet at noon");
    assert!(!alice.shows("Replying to"));

    for number in 0..30 {
        // One at a time, because the view stops at the first of more than it can show.
        bob.send(&format!("Filler {number}."));
        alice.wait_for(&format!("Bob: Filler {number}."));
    }
    bob.request(Request::Edit { id: id.clone(), text: "Meet at one".into() });
    bob.request(Request::Reply { id: id.clone(), text: "Note the time".into() });
    alice.wait_for("Quote: Bob: Meet at one");
    assert!(!alice.shows("Bob: Meet at one, Edited"), "it is out of view");
    alice.click("Quote: Bob: Meet at one");
    alice.wait_for("Bob: Meet at one, Edited");

    alice.choose("Bob: Meet at one, Edited", "Reply");
    alice.write("Search", "meet");
    alice.wait_for("Bob, Meet at one");
    bob.request(Request::DeleteForEveryone { id });
    alice.wait_for("Bob: This message was deleted");
    alice.wait_for("Quote: Original message not available");
    wait_until_gone(&mut alice, "Meet at");
}

#[test]
fn reactions_are_set_replaced_and_removed() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let id = bob.send("Good news");
    alice.hover("Bob: Good news");
    alice.click("React");
    alice.click("thumbs up");
    bob.wait_for_event(&["reacted", "👍"]);
    alice.wait_for("You reacted with 👍");
    bob.request(Request::React { id, emoji: "👍".into() });
    alice.wait_for("You and Bob reacted with 👍");

    alice.choose("Bob: Good news", "React");
    alice.click("More emoji");
    alice.type_text("rocket");
    alice.press(Modifiers::NONE, Key::Enter);
    bob.wait_for_event(&["reacted", "🚀"]);
    alice.click("You reacted with 🚀");
    alice.wait_for_absence("🚀");
    alice.wait_for("Bob reacted with 👍");
    alice.until("the removal at Bob", |_| bob.timeline()[0].reactions.len() == 1);
}

#[test]
fn editing_keeps_the_draft_and_reports_an_undelivered_change() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    send(&mut alice, &bob, "See you");
    alice.press(Modifiers::NONE, Key::ArrowUp);
    alice.type_text(" soon");
    alice.press(Modifiers::NONE, Key::Enter);
    bob.wait_for_event(&["edited", "See you soon"]);
    alice.wait_for("You: See you soon, Edited");

    alice.type_text("half a thought");
    alice.choose("You: See you soon", "Edit");
    alice.type_text(", or not");
    alice.wait_for("Edit message: See you soon");
    alice.press(Modifiers::NONE, Key::Escape);
    alice.type_text(" more");
    let who = alice.app().state().chats()[0].id.clone();
    assert_eq!(alice.app().state().notes.draft(&who), "half a thought more");
    assert!(!alice.shows("or not"));

    drop(bob);
    alice.until("Bob's leaving", |alice| !alice.app().state().chats()[0].linked);
    alice.choose("You: See you soon", "Edit");
    alice.type_text("!");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("You: See you soon!");
    alice.wait_for("Change not delivered yet");
    assert_eq!(alice.app().state().notes.draft(&who), "half a thought more");
}

#[test]
fn deleting_asks_first_and_reaches_the_contact_only_for_everyone() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    send(&mut alice, &bob, "Wrong chat");
    send(&mut alice, &bob, "Only mine");
    alice.choose("You: Only mine", "Delete for me");
    alice.click("Cancel");
    alice.choose("You: Only mine", "Delete for me");
    alice.wait_for("Delete this message?");
    alice.click("Delete for me");
    wait_until_gone(&mut alice, "Only mine");
    alice.wait_for("Bob, Wrong chat");

    alice.choose("You: Wrong chat", "Delete for everyone");
    alice.wait_for("Recipients and backups may keep copies");
    alice.click("Delete for everyone");
    bob.wait_for_event(&["message_changed", "\"deleted\""]);
    alice.wait_for("Bob, This message was deleted");
    wait_until_gone(&mut alice, "Wrong chat");
    let at_bob = bob.timeline();
    assert_eq!(at_bob[0].message.text.as_deref(), Some("Only mine"));
    assert_eq!(at_bob[1].kind, ContentKind::Deleted);
}

#[test]
fn keys_for_a_message_that_has_just_gone_are_not_sent() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let type_blindly = |alice: &mut Window| {
        alice.wait_for("The message has just been deleted");
        alice.type_text("Carol");
        alice.press(Modifiers::NONE, Key::Enter);
        alice.press(Modifiers::NONE, Key::Escape);
        alice.until("the composer", |alice| alice.has_focus("Message Bob"));
    };
    let id = bob.send("A secret");
    alice.choose("Bob: A secret", "Forward");
    alice.wait_for("Search contacts");
    bob.request(Request::DeleteForEveryone { id });
    type_blindly(&mut alice);

    let id = bob.send("A joke");
    alice.choose("Bob: A joke", "React");
    alice.click("More emoji");
    bob.request(Request::DeleteForEveryone { id });
    type_blindly(&mut alice);

    send(&mut alice, &bob, "A typo");
    alice.press(Modifiers::NONE, Key::ArrowUp);
    alice.wait_for("Edit message: A typo");
    let state = alice.app().state();
    let who = state.chats()[0].id.clone();
    let id = state.composing[&who].edit.as_ref().expect("an edit").message_id.clone();
    alice.act(Action::Message(who.clone(), MessageAction::Delete(vec![id])));
    type_blindly(&mut alice);

    send(&mut alice, &bob, "The end");
    assert!(!alice.shows("Carol"));
}

#[test]
fn selected_messages_are_forwarded_in_order_and_deleted_together() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    for text in ["First", "Second", "Third"] {
        bob.send(text);
    }
    let select = |alice: &mut Window| {
        alice.choose("Bob: Third", "Select");
        alice.click("First");
        alice.wait_for("2 selected");
    };
    select(&mut alice);
    alice.press(Modifiers::NONE, Key::Escape);
    alice.until("the composer", |alice| alice.has_focus("Message Bob"));

    select(&mut alice);
    alice.click("Forward");
    alice.wait_for("Forward 2 messages");
    alice.type_text("note");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("To: Note to self");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("Forwarded to");
    alice.until("Bob's composer", |alice| alice.has_focus("Message Bob"));
    alice.click("Note to self, ");
    alice.wait_for("You: First");
    alice.wait_for("You: Third");
    let state = alice.app().state();
    let notes = &state.thread.messages;
    let notes: Vec<_> = notes.iter().filter_map(|item| item.message.text.as_deref()).collect();
    assert_eq!(notes, ["First", "Third"]);

    alice.click("Bob, Third");
    select(&mut alice);
    alice.click("Delete");
    alice.wait_for("Delete 2 messages?");
    assert!(!alice.shows("Delete for everyone"), "they are Bob's");
    alice.click("Delete for me");
    alice.wait_for("Bob, Second");
    for text in ["Bob: First", "Bob: Third", "selected"] {
        alice.wait_for_absence(text);
    }
}

#[test]
fn a_cancelled_message_offers_no_edit() {
    let home = tempfile::tempdir().expect("a folder");
    let bob = TestPeer::start(home.path(), "Bob", None);
    settings(&home.path().join("alice"), Some(bob.port()));
    let mut alice = Window::open(home.path(), "alice");
    alice.start_as("Alice");
    alice.click("Bob, connected");
    alice.click("Say hello");
    alice.write("Message Bob", "Anyone there");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.open_menu("You: Anyone there");
    assert!(alice.shows("Edit"));
    alice.click("Cancel sending");
    alice.wait_for("Stopped");
    alice.open_menu("You: Anyone there");
    assert!(alice.shows("Reply") && !alice.shows("Edit"));
}

#[test]
fn actions_are_disabled_with_the_reason_until_the_contact_accepts() {
    let home = tempfile::tempdir().expect("a folder");
    let bob = TestPeer::start(home.path(), "Bob", None);
    settings(&home.path().join("alice"), Some(bob.port()));
    let mut alice = Window::open(home.path(), "alice");
    alice.start_as("Alice");
    alice.click("Bob, connected");
    alice.click("Say hello");
    alice.write("Message Bob", "Anyone there");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.open_menu("You: Anyone there");
    alice.wait_for("not available until Bob accepts");
    assert!(["React", "Edit", "Delete for everyone"].iter().all(|row| alice.is_disabled(row)));
    alice.click("Reply");
    alice.wait_for("This reply is sent as plain text");

    let asked = bob.wait_for_event(&["contact_request", "Alice"]);
    let who = asked.split("\"identity\":\"").nth(1).and_then(|rest| rest.split('"').next());
    bob.request(Request::Accept { who: who.expect("an identity").into(), name: String::new() });
    alice.wait_for_absence("sent as plain text");
    assert!(alice.shows("Replying to yourself"));
}

#[test]
fn a_reply_that_is_sent_again_keeps_its_quote() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let question = bob.send("Tea or coffee?");
    alice.choose("Bob: Tea or coffee?", "Reply");
    drop(bob);
    alice.wait_for("messages wait for Bob");
    alice.type_text("Yes");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.choose("You: Yes", "Cancel sending");
    alice.wait_for("Stopped");
    alice.choose("You: Yes", "Send again");
    alice.until("two replies", |alice| {
        let items = alice.app().state().thread.messages.iter();
        let quotes = items.filter_map(|item| item.reply_to.as_ref());
        quotes.filter(|quote| quote.message_id == question).count() == 2
    });
}

#[test]
fn an_invite_is_a_card_that_asks_to_add_a_stranger_and_opens_a_contact() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let carol = TestPeer::start(home.path(), "Carol", None);
    for peer in [&bob, &carol] {
        let Response::Address(invite) = peer.request(Request::Address) else { panic!("no invite") };
        bob.send(&invite.address);
    }
    alice.click("Open chat: Bob");
    assert_eq!(alice.app().state().dialog, None);
    alice.wait_for("Invite: Somebody new");
    assert!(!alice.shows("mesh:"));
    alice.click("Add contact: Somebody new");
    alice.wait_for("Say hello");
}
