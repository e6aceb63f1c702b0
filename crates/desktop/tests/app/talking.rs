//! From the first start to a conversation.

use eframe::egui::{Key, Modifiers};
use tortalk_desktop::state::{Action, Page};
use tortalk_node::control::protocol::{DirectConsent, Request};

use crate::failures::friends;
use crate::support::{TestPeer, Window, settings};

#[test]
fn two_people_meet_and_talk_and_everything_is_there_after_a_restart() {
    let home = tempfile::tempdir().expect("a folder");
    let bob = TestPeer::start(home.path(), "Bob", None);
    settings(&home.path().join("alice"), Some(bob.port()));

    let mut alice = Window::open(home.path(), "alice");
    alice.start_as("Alice");
    alice.wait_for("Bob");
    alice.click("Bob, connected");
    alice.click("Say hello");
    let asked = bob.wait_for_event(&["contact_request", "Alice"]);
    let identity = asked.split("\"identity\":\"").nth(1).and_then(|rest| rest.split('"').next());
    let who = identity.expect("an identity").to_owned();
    bob.request(Request::Accept { who: who.clone(), name: String::new() });

    alice.write("Message Bob", "Is the bridge open?");
    alice.press(Modifiers::NONE, Key::Enter);
    bob.wait_for_event(&["received", "Is the bridge open?"]);
    alice.wait_for("On Bob's device");
    bob.request(Request::Send { to: who, text: "Since noon".into() });
    alice.wait_for("Since noon");
    alice.write("Message Bob", "half a thought");
    alice.close();

    let mut alice = Window::open(home.path(), "alice");
    alice.click("Bob");
    alice.wait_for("Is the bridge open?");
    alice.wait_for("Since noon");
    let person = alice.app().state().chats()[0].id.clone();
    assert_eq!(alice.app().state().notes.draft(&person), "half a thought");
}

#[test]
fn a_draft_is_saved_when_the_app_is_dropped_without_closing() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, _bob) = friends(home.path(), "alice");
    let bob = alice.app().state().chats()[0].id.clone();
    alice.act(Action::Draft(bob.clone(), "half a thought".into()));
    drop(alice);
    let mut alice = Window::open(home.path(), "alice");
    alice.until("the draft", |alice| alice.app().state().notes.draft(&bob) == "half a thought");
}

#[test]
fn the_consent_to_direct_links_survives_a_restart() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, _bob) = friends(home.path(), "alice");
    let bob = alice.app().state().chats()[0].id.clone();
    let is_never = |alice: &Window| {
        let link = alice.app().state().direct_link(&bob);
        link.is_some_and(|link| link.consent == DirectConsent::Never)
    };
    alice.act(Action::Navigate(Page::Contact(bob.clone())));
    alice.wait_for("Already connected another way");
    alice.click("Never");
    alice.until("the new setting", is_never);
    alice.close();
    Window::open(home.path(), "alice").until("the stored setting", is_never);
}
