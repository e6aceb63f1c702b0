//! Tests for what the user sees when something is wrong with the host or a contact.

use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use eframe::egui::{Key, Modifiers};
use tortalk_client::profiles::{self, Passphrase};
use tortalk_client::session::{Reach, Session};
use tortalk_desktop::state::{Action, Page};
use tortalk_node::control::protocol::Request;

use crate::support::{TestPeer, Window, protect, settings};

/// Returns Alice's window, with Bob as a contact, and Bob's node.
pub(crate) fn friends(home: &Path, profile: &str) -> (Window, TestPeer) {
    let bob = TestPeer::start(home, "Bob", None);
    settings(&home.join(profile), Some(bob.port()));
    let mut alice = Window::open(home, profile);
    alice.start_as("Alice");
    alice.click("Bob, connected");
    alice.click("Say hello");
    let asked = bob.wait_for_event(&["contact_request", "Alice"]);
    let identity = asked.split("\"identity\":\"").nth(1).and_then(|rest| rest.split('"').next());
    let who = identity.expect("an identity").to_owned();
    bob.request(Request::Accept { who, name: String::new() });
    alice.until("Bob's answer", |alice| alice.app().state().chats().iter().any(|bob| bob.has_card));
    (alice, bob)
}

/// Creates Alice's profile and truncates one of its files to `bytes`. Returns the file's path and
/// contents.
fn truncate_profile_file(home: &Path, file: &str, bytes: usize) -> (PathBuf, Vec<u8>) {
    let dir = home.join("alice");
    settings(&dir, None);
    let mut alice = Window::open(home, "alice");
    alice.start_as("Alice");
    alice.wait_for("No contacts yet");
    alice.close();

    let path = dir.join(file);
    let mut left = fs::read(&path).expect("it was made");
    left.truncate(bytes);
    fs::write(&path, &left).expect("it can be written");
    (path, left)
}

#[test]
fn a_blocked_contact_is_ignored_and_history_stays_searchable() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = friends(home.path(), "alice");
    bob.request(Request::Send { to: "Alice".into(), text: "The lighthouse is open".into() });
    alice.wait_for("The lighthouse is open");
    alice.write("Search", "lighthouse");
    alice.until("a hit", |alice| {
        alice.app().state().search.hits.as_ref().is_some_and(|hits| hits.len() == 1)
    });
    alice.press(Modifiers::NONE, Key::Escape);

    alice.click("Contact details");
    alice.activate("Block…");
    alice.click("Block Bob");
    alice.until("the block", |alice| alice.app().state().chats().is_empty());
    bob.request(Request::Send { to: "Alice".into(), text: "Do you hear me?".into() });
    bob.wait_for_event(&["state", "handed"]);
    assert!(!alice.shows("Do you hear me?"));
}

#[test]
fn a_profile_whose_passphrase_is_forgotten_is_deleted_only_after_a_confirmation() {
    let home = tempfile::tempdir().expect("a folder");
    let dir = home.path().join("alice");
    settings(&dir, None);
    let passphrase = Passphrase::new("right".to_owned());
    protect(profiles::create(&dir, "Alice", None).expect("a new profile"), passphrase.as_ref());
    let mut alice = Window::open(home.path(), "alice");
    alice.click("I forgot my passphrase");
    alice.wait_for("If you have a backup, cancel and restore it");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.click("Cancel");
    alice.click("I forgot my passphrase");
    alice.wait_for("Delete everything?");
    assert!(dir.exists());
    alice.click("Delete everything");
    alice.wait_for("The profile was deleted.");
    assert!(!dir.exists() && alice.shows("Your name") && !alice.shows("Delete everything?"));
}

#[test]
fn the_lock_screen_checks_the_passphrase_although_another_program_has_opened_the_profile() {
    let home = tempfile::tempdir().expect("a folder");
    let dir = home.path().join("alice");
    settings(&dir, None);
    let passphrase = Passphrase::new("right".to_owned());
    protect(profiles::create(&dir, "Alice", None).expect("a new profile"), passphrase.as_ref());
    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("Enter your passphrase");

    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    let other = runtime.block_on(Session::open(&dir, Reach::Network, profiles::given(passphrase)));
    let other = other.expect("the profile opens");
    alice.wait_for("Another program has this profile open");
    for (typed, expected) in [("wrong", "Wrong passphrase"), ("right", "No contacts yet")] {
        alice.write("Passphrase", typed);
        alice.press(Modifiers::NONE, Key::Enter);
        alice.wait_for(expected);
    }
    alice.close();
    runtime.block_on(other.close()).expect("the node stops");
}

#[test]
fn a_passphrase_that_was_removed_while_the_app_was_locked_is_not_said_to_be_set() {
    let home = tempfile::tempdir().expect("a folder");
    let dir = home.path().join("alice");
    settings(&dir, None);
    let passphrase = Passphrase::new("right".to_owned());
    protect(profiles::create(&dir, "Alice", None).expect("a new profile"), passphrase.as_ref());
    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("Enter your passphrase");
    let entropy = &mut tortalk_node::entropy::OsEntropy;
    tortalk_node::profile::change_passphrase(&dir, passphrase.as_ref(), None, entropy)
        .expect("removed");
    alice.write("Passphrase", "anything");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("No contacts yet");
    alice.press(Modifiers::COMMAND, Key::Comma);
    alice.wait_for("Not set: anyone with this computer can read your chats");
    alice.close();
}

#[test]
fn a_locked_app_notices_that_its_profile_was_deleted() {
    let home = tempfile::tempdir().expect("a folder");
    let dir = home.path().join("alice");
    settings(&dir, None);
    let passphrase = Passphrase::new("right".to_owned());
    protect(profiles::create(&dir, "Alice", None).expect("a new profile"), passphrase.as_ref());
    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("Enter your passphrase");
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    runtime.block_on(profiles::delete_everything(&dir)).expect("deleted");
    alice.wait_for("deleted or moved");
    alice.click("Try again");
    alice.wait_for("Your name");
    alice.close();
}

#[test]
fn a_damaged_profile_says_what_to_do_and_nothing_of_it_is_touched() {
    let home = tempfile::tempdir().expect("a folder");
    let (identity, damaged) = truncate_profile_file(home.path(), "identity.bin", 40);
    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("torTalk could not start");
    alice.wait_for("identity.bin");
    alice.close();
    assert_eq!(fs::read(&identity).ok(), Some(damaged));
}

#[test]
fn a_damaged_database_continues_with_salvaged_data() {
    let home = tempfile::tempdir().expect("a folder");
    let (store, damaged) = truncate_profile_file(home.path(), "store.sqlite", 20_000);
    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("Your database is damaged");
    assert_eq!(fs::read(&store).ok().as_ref(), Some(&damaged), "nobody has agreed yet");
    alice.wait_for("forgets whether they were blocked or their key was revoked");
    alice.click("Repair and continue");
    alice.wait_for("No contacts yet");
    alice.wait_for("was repaired. Deleting a message does not remove it from the damaged copy.");
    alice.close();
    assert_eq!(fs::read(store.with_extension("sqlite.damaged")).ok(), Some(damaged));
}

#[test]
fn a_text_that_is_sent_during_a_failing_restart_is_kept() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, _bob) = friends(home.path(), "alice");
    let bob = alice.app().state().chats()[0].id.clone();
    fs::write(home.path().join("alice/settings.toml"), "not = [toml").expect("a disk");
    alice.act(Action::Restart);
    alice.act(Action::Send(bob.clone(), "noon".into()));
    alice.until("the text to be kept", |alice| {
        alice.app().state().notes.unsent_to(&bob).any(|unsent| unsent.text == "noon")
    });
    alice.close();
}

#[test]
fn a_damaged_message_leads_to_the_repair() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = friends(home.path(), "alice");
    bob.send("The lighthouse is open");
    alice.wait_for("The lighthouse is open");
    alice.close();
    drop(bob);
    let store = rusqlite::Connection::open(home.path().join("alice/store.sqlite"));
    let damage = "UPDATE message SET sealed = zeroblob(length(sealed))
                  WHERE id = (SELECT max(id) FROM message WHERE shown = 1)";
    assert_eq!(store.expect("it opens").execute(damage, []), Ok(1));
    let mut alice = Window::open(home.path(), "alice");
    alice.click("Repair and continue");
    alice.click("Bob");
    alice.wait_for("Message Bob");
    alice.close();
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn on_a_full_disk_a_text_stays_with_the_reason_and_is_taken_later() {
    let home = tempfile::tempdir().expect("a folder");
    let disk = home.path().join("disk");
    fs::create_dir(&disk).expect("a folder");
    assert!(mount(&["-t", "tmpfs", "-o", "size=3m", "tortalk-test"], &disk), "mounting needs root");
    let _gone = Unmount(&disk);
    let (mut alice, _bob) = friends(home.path(), "disk/alice");
    let ballast = disk.join("ballast");
    let mut file = fs::File::create(&ballast).expect("there is room yet");
    for step in [65_536, 4096, 1] {
        while file.write_all(&vec![1; step]).is_ok() {}
    }
    let text = "x".repeat(60_000);
    alice.write("Message Bob", &text);
    alice.press(Modifiers::NONE, Key::Enter);
    alice.until("the refusal", |alice| !alice.app().state().notes.unsent.is_empty());
    alice.wait_for("Not sent");
    let why = alice.app().state().notes.unsent[0].why.clone();
    assert!(why.contains("full"), "{why}");

    drop(file);
    fs::remove_file(&ballast).expect("it is ours");
    let unsent = alice.app().state().notes.unsent[0].clone();
    alice.until("room", |alice| alice.app().state().notice.is_none());
    alice.retry_unsent(unsent);
    alice.until("the text in the conversation", |alice| {
        let state = alice.app().state();
        assert!(state.notes.unsent.is_empty(), "{:?}", state.notes.unsent[0].why);
        let last = state.thread.messages.back();
        last.is_some_and(|item| item.message.text.as_deref() == Some(&text))
    });
}

struct Unmount<'a>(&'a Path);

impl Drop for Unmount<'_> {
    fn drop(&mut self) {
        // Unmount lazily: the node of a failed test may still be running.
        let _gone = Command::new("umount").arg("-l").arg(self.0).status();
    }
}

fn mount(arguments: &[&str], dir: &Path) -> bool {
    let mut command = Command::new("mount");
    command.args(arguments).arg(dir).stderr(Stdio::null());
    command.status().is_ok_and(|status| status.success())
}

#[test]
fn an_unsaved_setting_is_reported_on_every_page_until_it_is_saved() {
    const WARNING: &str = "A changed setting cannot be saved yet";
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, _bob) = friends(home.path(), "alice");
    let (file, aside) = (home.path().join("alice/settings.toml"), home.path().join("aside"));
    fs::rename(&file, &aside).expect("it exists");
    fs::write(&file, "not TOML").expect("the folder is writable");
    alice.act(Action::SetName("Alicia".into()));
    alice.wait_for(WARNING);
    alice.act(Action::Navigate(Page::Empty));
    alice.wait_for(WARNING);
    fs::rename(&aside, &file).expect("it exists");
    alice.wait_for_absence(WARNING);
    assert!(fs::read_to_string(&file).expect("it exists").contains("Alicia"));
}
