//! Replies, reactions, edits and deletion with a real pointer, keyboard and notification daemon.

use std::fs;

use tortalk_node::control::protocol::Request;

use crate::harness::{Button, Desktop, wait_eq, wait_until};

#[test]
#[ignore = "slow: real windows"]
fn reply_react_edit_and_delete_with_pointer_and_keyboard() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    bob.send("Lunch?");

    app.move_pointer(app.bounds("Bob: Lunch?").center());
    app.click("Reply");
    app.wait_for("Replying to Bob: Lunch?");
    app.type_text("At one\n");
    assert_eq!(bob.item("At one").reply_to.and_then(|quote| quote.text).as_deref(), Some("Lunch?"));
    app.wait_for("Quote: Bob: Lunch?");

    app.move_pointer(app.bounds("Bob: Lunch?").center());
    app.click("React");
    app.click("thumbs up");
    wait_eq(|| bob.item("Lunch?").reactions.pop().map(|one| one.emoji), Some("👍".to_owned()));

    app.wait_for_focus("Message Bob");
    app.key("Up");
    app.wait_for_focus("Edit message");
    app.type_text(" sharp\n");
    assert!(bob.item("At one sharp").edited);

    app.click_with(Button::Right, "You: At one sharp, Edited");
    app.click("Delete for everyone");
    app.wait_for("Recipients and backups may keep copies");
    app.click("Delete for everyone");
    app.wait_for_absence("At one");
    wait_until("the deletion at Bob", || {
        !bob.received().iter().any(|text| text.contains("At one"))
    });
}

#[test]
#[ignore = "slow: real windows"]
fn the_arrow_keys_move_within_a_menu_that_the_pointer_has_opened() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    bob.send("Lunch?");
    app.click_with(Button::Right, "Bob: Lunch?");
    app.wait_for("Delete for me");
    for (key, row) in
        [("Up", "Delete for me"), ("Down", "Reply"), ("Down", "React"), ("Home", "Reply")]
    {
        app.key(key);
        app.wait_for_focus(row);
    }
    app.key("Return");
    app.wait_for("Replying to Bob: Lunch?");
}

#[test]
#[ignore = "slow: real windows"]
fn a_notification_follows_an_edit_and_is_withdrawn_with_its_message() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    desktop.set_prefs("notifications = \"all\"\n");
    let app = desktop.launch(&alice);
    app.wait_for("Bob");
    let id_of = |text| bob.item(text).message.message_id;
    bob.send("Earlier");
    notifications.wait_for("Earlier");
    bob.send("The code is 1234");
    let shown = notifications.wait_for("The code is 1234");

    // The notification is about another message, so it stays.
    bob.ask(Request::DeleteForEveryone { id: id_of("Earlier") });
    let id = id_of("The code is 1234");
    bob.ask(Request::Edit { id: id.clone(), text: "The code is 5678".into() });
    let replaced = notifications.wait_for("The code is 5678");
    assert_eq!((replaced.id, replaced.closed), (shown.id, false));
    assert!(!replaced.hints.contains_key("sound-name"));

    bob.ask(Request::DeleteForEveryone { id });
    wait_until("the notification to be withdrawn", || {
        notifications.all().iter().all(|one| one.closed)
    });
    app.wait_for("Bob, This message was deleted");
    assert!(!app.shows("The code is"));
}

#[test]
#[ignore = "slow: real windows"]
fn delete_everything_removes_the_profile_its_notifications_and_its_autostart_entry() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Settings");
    app.click("Open at login");
    let entries =
        || fs::read_dir(desktop.home().join(".config/autostart")).map_or(0, Iterator::count);
    wait_eq(entries, 1);
    bob.send("Hello");
    notifications.wait_for("Bob");

    app.click("Delete everything");
    app.wait_for("Delete everything?");
    app.click("Delete everything");
    app.wait_for("The profile was deleted.");
    wait_eq(entries, 0);
    wait_until("the notification to be withdrawn", || {
        notifications.all().iter().all(|one| one.closed)
    });
    let left = fs::read_dir(alice.dir()).expect("the running app holds the folder");
    let mut left: Vec<_> = left.map(|entry| entry.expect("it is readable").file_name()).collect();
    left.sort();
    assert_eq!(left, ["window.lock", "window.sock"]);
}

#[test]
#[ignore = "slow: real windows"]
fn the_app_follows_a_declined_request_and_a_deletion_in_another_program() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let (bob, eve) = (alice.add_contact("Bob"), alice.add_stranger("Eve"));
    let app = desktop.launch(&alice);
    app.wait_for("Bob");
    bob.send("On the screen");
    app.wait_for("On the screen");

    app.wait_for("Eve");
    let (address, text) = (alice.status().identity, String::new());
    eve.ask(Request::Add { address, name: "Alice".into(), text });
    app.wait_for("Eve, contact request");
    alice.ask(Request::Decline { who: eve.status().identity });
    app.wait_for_absence("Eve, contact request");

    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    runtime.block_on(tortalk_client::profiles::delete_everything(alice.dir())).expect("deleted");
    app.wait_for("The profile was deleted.");
    assert!(!app.shows("On the screen"));
}
