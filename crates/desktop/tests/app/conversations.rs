//! Timers, pinning, archiving, clearing, export, "Note to self" and "Delete everything".

use std::fs;
use std::time::Duration;

use eframe::egui::{Key, Modifiers};
use tortalk_desktop::state::{
    Action, BackendEvent, ConversationAction, ExportFormat, ExportJob, ProfileStage, RequestTag,
};
use tortalk_node::control::protocol::{Request, Response};

use crate::files::bob_id;
use crate::message_actions::{chat, send, wait_until_gone};
use crate::support::{Window, settings};

#[track_caller]
fn choose_in_header(alice: &mut Window, row: &str) {
    alice.click("More");
    alice.click(row);
}

#[test]
fn either_side_sets_the_timer_and_the_header_shows_it() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    choose_in_header(&mut alice, "Disappearing messages…");
    alice.click("8 hours");
    bob.wait_for_event(&["\"timer_s\":28800"]);
    alice.wait_for("You set disappearing messages to 8 hours");
    alice.wait_for("Disappearing messages: 8 hours");
    send(&mut alice, &bob, "For a while");
    alice.wait_for("Disappears: ");

    bob.request(Request::SetTimer { who: "Alice".into(), seconds: 5_400 });
    alice.wait_for("Bob set disappearing messages to 1 hour 30 minutes");
    alice.click("Disappearing messages: 1 hour 30 minutes");
    alice.click("Off");
    alice.wait_for("You turned off disappearing messages");
    alice.wait_for_absence("Disappearing messages: ");
    assert_eq!(alice.app().state().unread(), 0);
}

#[test]
#[ignore = "slow: waits for the shortest timer"]
fn an_expired_message_leaves_the_chat_the_list_and_the_reply_bar() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    bob.request(Request::SetTimer { who: "Alice".into(), seconds: 30 });
    bob.send("Fleeting");
    alice.choose("Bob: Fleeting", "Reply");
    alice.wait_for("Disappears: ");
    alice.wait_for("Replying to Bob: Fleeting");
    alice.until_within(Duration::from_secs(60), "its end", |alice| !alice.shows("Fleeting"));
    wait_until_gone(&mut alice, "Fleeting");
    alice.wait_for("Bob, Bob set disappearing messages to 30 seconds");
}

#[test]
fn chats_are_pinned_and_archived_and_notes_are_always_reachable() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    alice.click("Note to self");
    alice.write("Write a note", "Buy batteries");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("Note to self, Buy batteries");
    assert!(!alice.shows("Waiting for"), "a note is never sent");
    let first = |alice: &Window| alice.app().state().chats()[0].name.clone();
    assert_ne!(first(&alice), "Bob");

    alice.choose("Bob, ", "Pin chat");
    alice.until("the pinned chat on top", |alice| first(alice) == "Bob");
    alice.choose("Bob, ", "Archive chat");
    alice.wait_for_absence("Bob, ");
    alice.click("Archived (1)");
    alice.wait_for("Bob, ");
    assert!(!alice.shows("Note to self, "));
    bob.send("Back again");
    alice.wait_for("Bob, Back again");
    alice.wait_for_absence("Archived");

    choose_in_header(&mut alice, "Delete chat…");
    alice.click("Delete chat");
    wait_until_gone(&mut alice, "Buy batteries");
    alice.click("Note to self");
    alice.wait_for("are not sent to anyone");
}

#[test]
fn clearing_keeps_the_draft_and_deleting_drops_it() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    send(&mut alice, &bob, "Old news");
    alice.type_text("half a thought");
    choose_in_header(&mut alice, "Clear chat…");
    alice.click("Details");
    alice.wait_for("Undelivered messages are not sent");
    alice.click("Clear chat");
    alice.wait_for("No messages with Bob yet");
    wait_until_gone(&mut alice, "Old news");
    let who = alice.app().state().chats()[0].id.clone();
    assert_eq!(alice.app().state().notes.draft(&who), "half a thought");
    bob.send("Fresh start");
    alice.wait_for("Bob: Fresh start");

    choose_in_header(&mut alice, "Delete chat…");
    alice.click("Delete chat");
    alice.until("an empty list", |alice| alice.app().state().chats().is_empty());
    wait_until_gone(&mut alice, "half a thought");
    alice.close();

    let mut alice = Window::open(home.path(), "alice");
    alice.until("the chat", |alice| {
        alice.app().state().person(&who).is_some_and(|bob| bob.chat.deleted)
    });
    assert!(alice.app().state().chats().is_empty());
    alice.write("Search", "bob");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("No messages with Bob yet");
}

#[test]
fn removing_a_contact_deletes_the_history_only_if_asked_to() {
    for deletes in [false, true] {
        let home = tempfile::tempdir().expect("a folder");
        let (mut alice, bob) = chat(home.path());
        bob.send("The lighthouse");
        alice.wait_for("Bob: The lighthouse");
        alice.click("Contact details");
        alice.activate("Remove from contacts…");
        if deletes {
            alice.click("Also delete the chat history");
            alice.wait_for("permanently deleted");
        }
        alice.click("Remove Bob");
        alice.until("no contact", |alice| alice.app().state().people.is_empty());
        alice.write("Search", "lighthouse");
        alice.until("the results", |alice| {
            alice.app().state().search.hits.as_ref().is_some_and(|hits| hits.is_empty() == deletes)
        });
        assert_eq!(alice.app().state().notice, None);
    }
}

#[test]
fn an_export_is_written_and_a_failure_is_reported() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    send(&mut alice, &bob, "<b>kept</b>");
    let who = alice.app().state().chats()[0].id.clone();
    let export = |alice: &mut Window, name: &str| {
        let job = ExportJob {
            who: who.clone(),
            format: ExportFormat::Html,
            file: home.path().join(name),
        };
        alice.inject_event(BackendEvent::ExportFileChosen(job));
    };
    export(&mut alice, "missing/chat.html");
    alice.wait_for("cannot write the file");
    export(&mut alice, "chat.html");
    alice.wait_for("Saved to");
    let page = fs::read_to_string(home.path().join("chat.html")).expect("it was written");
    assert!(page.contains("&lt;b&gt;kept"), "{page}");
}

#[test]
fn delete_everything_leads_to_the_first_start_and_a_new_identity() {
    let home = tempfile::tempdir().expect("a folder");
    let dir = home.path().join("alice");
    let (mut alice, bob) = chat(home.path());
    send(&mut alice, &bob, "Last words");
    alice.type_text("half a thought");
    let before = alice.app().state().me.id.clone();
    alice.press(Modifiers::COMMAND, Key::K);
    alice.type_text("delete everything");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.click("Delete everything. Erase this profile");
    alice.wait_for("Delete everything?");
    alice.click("Delete everything");
    alice.wait_for("The profile was deleted.");
    assert!(!dir.exists());
    for text in ["Last words", "half a thought", "Bob", before.as_str()] {
        wait_until_gone(&mut alice, text);
    }

    settings(&dir, None);
    alice.start_as("Alma");
    alice.until("the new profile", |alice| alice.app().state().me.name == "Alma");
    let state = alice.app().state();
    assert!(state.me.id != before && state.people.is_empty() && state.notes.drafts.is_empty());
}

#[test]
fn a_slow_migration_shows_its_progress_until_the_next_screen() {
    let home = tempfile::tempdir().expect("a folder");
    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("Your name");
    alice.inject_event(BackendEvent::Migration(40));
    alice.wait_for("Updating your chat history");
    alice.inject_event(BackendEvent::Stage(ProfileStage::Broken("The disk is full.".into())));
    alice.wait_for("The disk is full.");
    assert!(!alice.shows("Updating"));
}

#[test]
fn the_latest_timer_line_names_the_timer_in_effect_if_that_differs() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let who = bob_id(&alice);
    alice.act(Action::Conversation(who.clone(), ConversationAction::SetTimer(3_600)));
    alice.wait_for("You set disappearing messages to 1 hour");
    bob.wait_for_event(&["message_changed", "timer"]);
    alice.wait_for_absence("(now:");
    // As after a restore, when a timer state has replaced the timer without a line.
    let Response::ChatList { mut chats } = bob.request(Request::ChatList) else {
        panic!("no list")
    };
    (chats[0].identity, chats[0].conversation.timer_s) = (who.as_str().to_owned(), 0);
    // It is repeated, because a real response that is still in flight would replace it.
    alice.until("the timer in effect", |alice| {
        let response = Ok(Response::ChatList { chats: chats.clone() });
        alice.queue_event(BackendEvent::Response(RequestTag::ChatList, response));
        alice.shows("You set disappearing messages to 1 hour (now: Off)")
    });
}
