//! Strangers, and the user's own contact request while it has not been accepted.

use std::path::Path;

use eframe::egui::{Key, Modifiers};
use tortalk_desktop::state::{Action, ConversationAction, MessageAction, Page};
use tortalk_node::control::protocol::{Request, Response};

use crate::files::bob_id;
use crate::message_actions::{chat, wait_until_gone};
use crate::support::{TestPeer, Window, settings};

fn invite_of(peer: &TestPeer) -> String {
    let Response::Address(address) = peer.request(Request::Address) else { panic!("no invite") };
    address.address
}

/// Returns Alice's window after Bob has received her request "Hello there", and Bob's node.
fn pending(home: &Path) -> (Window, TestPeer) {
    let bob = TestPeer::start(home, "Bob", None);
    settings(&home.join("alice"), Some(bob.port()));
    let mut alice = Window::open(home, "alice");
    alice.start_as("Alice");
    alice.wait_for("Bob, connected");
    let (invite, name, text) = (invite_of(&bob), String::new(), "Hello there".into());
    alice.act(Action::Add { invite, name, text });
    bob.wait_for_event(&["contact_request", "Hello there"]);
    alice.wait_for("Request sent");
    (alice, bob)
}

fn ignore(bob: &TestPeer) {
    let Response::Requests { requests } = bob.request(Request::Requests) else { panic!("no list") };
    bob.request(Request::Decline { who: requests[0].identity.clone() });
}

#[test]
fn a_cancelled_request_is_not_called_pending_and_is_sent_again_as_a_request() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = pending(home.path());
    ignore(&bob);
    alice.choose("to Bob. Hello there", "Cancel sending");
    alice.wait_for("No contact request is being sent to Bob");
    assert!(!alice.shows("Request sent"));
    alice.choose("to Bob. Hello there", "Send again");
    bob.wait_for_event(&["contact_request", "Hello there"]);
    alice.wait_for("Request sent");
}

#[test]
fn an_ignored_request_is_replaced_by_one_with_a_message() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = pending(home.path());
    ignore(&bob);
    alice.act(Action::Invite(invite_of(&bob)));
    alice.wait_for("Your request has not been accepted yet");
    alice.write("Message", "It is me again");
    alice.press(Modifiers::NONE, Key::Enter);
    bob.wait_for_event(&["contact_request", "It is me again"]);
}

#[test]
fn clearing_warns_that_the_request_stays_and_deleting_it_stops_it() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, _bob) = pending(home.path());
    alice.click("More");
    alice.click("Clear chat…");
    alice.wait_for("an undelivered contact request");
    alice.click("Cancel");
    alice.wait_for_absence("Clear the chat");
    alice.choose("to Bob. Hello there", "Delete for me");
    alice.wait_for("Delete this message?");
    alice.click("Delete for me");
    alice.wait_for("No contact request is being sent to Bob");
    wait_until_gone(&mut alice, "Hello there");
}

#[test]
fn an_undelivered_timer_change_says_why_it_stays() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let (who, text) = (bob_id(&alice), bob.send("Old news"));
    alice.wait_for("Bob: Old news");
    drop(bob);
    alice.act(Action::Conversation(who.clone(), ConversationAction::SetTimer(3_600)));
    alice.until("the timer change", |alice| {
        let last = alice.app().state().thread.messages.back();
        last.is_some_and(|item| item.message.direction == "out")
    });
    let timer = alice.app().state().thread.messages.back().expect("it is loaded");
    let ids = vec![timer.message.message_id.clone(), text];
    alice.act(Action::Message(who, MessageAction::Delete(ids)));
    alice.wait_for_absence("Old news");
    alice.wait_for("A timer change can be deleted only after it has been delivered");
}

#[test]
fn a_contact_who_is_added_again_after_a_deletion_is_listed() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let who = bob_id(&alice);
    alice.act(Action::Conversation(who.clone(), ConversationAction::RemoveContactAndDelete));
    alice.until("the removal", |alice| alice.app().state().people.is_empty());
    // A new node dials at once, without the backoff that follows the closed link.
    alice.close();
    let mut alice = Window::open(home.path(), "alice");
    alice.until("Bob nearby", |alice| {
        alice.app().state().nearby.get(&who).is_some_and(|peer| peer.wants_contact)
    });
    alice.act(Action::Add { invite: invite_of(&bob), name: String::new(), text: String::new() });
    alice.until("the chat", |alice| {
        alice.app().state().person(&who).is_some_and(|person| person.has_actions())
    });
    alice.act(Action::Navigate(Page::Settings));
    assert_eq!(alice.app().state().chats().len(), 1);
}

#[test]
fn a_stranger_who_looks_like_a_contact_carries_a_warning() {
    let home = tempfile::tempdir().expect("a folder");
    let stranger = TestPeer::start(home.path(), "B\u{43e}b", None);
    settings(&home.path().join("alice"), Some(stranger.port()));
    let mut alice = Window::open(home.path(), "alice");
    alice.start_as("Alice");
    alice.wait_for("B\u{43e}b, connected");
    let invite = invite_of(&TestPeer::start(home.path(), "Bob", None));
    alice.act(Action::Add { invite, name: "Bob".into(), text: String::new() });
    alice.until("the chat", |alice| matches!(alice.app().state().page, Page::Chat(_)));
    let who = alice.app().state().nearby.keys().next().expect("the stranger").clone();
    alice.act(Action::Navigate(Page::Hello(who)));
    alice.wait_for("This may not be your contact Bob");
}
