//! The choice of protection at the first start, and its offer to an existing profile.

use eframe::egui::{Key, Modifiers};
use tortalk_client::profiles::{self, Passphrase, ProtectedBy};
use tortalk_node::profile::opens_with;

use crate::support::{Window, settings};

const OFFER: &str = "Choose protection";

fn choose_passphrase(window: &mut Window, passphrase: &str) {
    window.click("You type it at every start");
    window.write("New passphrase", passphrase);
    window.press(Modifiers::NONE, Key::Tab);
    window.type_text(passphrase);
    window.press(Modifiers::NONE, Key::Enter);
}

#[test]
fn the_first_start_writes_no_key_before_the_protection_is_chosen() {
    let home = tempfile::tempdir().expect("a folder");
    let dir = home.path().join("alice");
    settings(&dir, None);
    let mut alice = Window::open(home.path(), "alice");
    alice.write("Your name", "Alice");
    alice.click("Start");
    alice.wait_for("Protect your chats");
    assert!(!dir.join("identity.bin").exists());
    choose_passphrase(&mut alice, "tin kettle moon");
    alice.wait_for("No contacts yet");
    assert!(alice.app().state().can_lock());
    assert_eq!(profiles::protection(&dir), Ok(ProtectedBy::Passphrase));
    assert_eq!(opens_with(&dir, Passphrase::new("tin kettle moon".into()).as_ref()), Ok(true));
}

#[test]
fn a_user_who_chose_no_protection_is_not_asked_again() {
    let home = tempfile::tempdir().expect("a folder");
    settings(&home.path().join("alice"), None);
    let mut alice = Window::open(home.path(), "alice");
    alice.start_as("Alice");
    alice.wait_for("No contacts yet");
    assert!(!alice.shows(OFFER));
}

#[test]
fn an_existing_profile_is_offered_protection_once_and_left_unchanged() {
    let home = tempfile::tempdir().expect("a folder");
    let dir = home.path().join("alice");
    settings(&dir, None);
    drop(profiles::create(&dir, "Alice", None).expect("a new profile"));
    let identity = || std::fs::read(dir.join("identity.bin")).expect("the file");
    let before = identity();
    let mut alice = Window::open(home.path(), "alice");
    alice.click(OFFER);
    alice.click("Cancel");
    alice.wait_for_absence("Protect your chats");
    assert!(!alice.shows(OFFER));
    alice.close();

    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("No contacts yet");
    assert!(!alice.shows(OFFER) && identity() == before);
    alice.click("Settings");
    alice.activate(OFFER);
    choose_passphrase(&mut alice, "tin kettle moon");
    alice.wait_for("Your new passphrase is set");
    assert!(!alice.shows("Protect your chats"));
    assert_eq!(profiles::protection(&dir), Ok(ProtectedBy::Passphrase));
}
