//! From the first start to a conversation, by keyboard and mouse only.

use std::fs;

use crate::harness::{Desktop, Selection, wait_eq, wait_until};

#[test]
#[ignore = "slow: real windows"]
fn two_windows_find_each_other_and_talk() {
    let desktop = Desktop::new();
    let start = |profile, name: &str| {
        let app = desktop.launch(profile);
        app.wait_for_focus("Your name");
        app.type_text(name);
        app.wait_for_value("Your name", name);
        app.key("Return");
        app.click("No protection");
        app.wait_for("Add contact");
        app
    };
    let (alice, bob) = (desktop.empty_profile("Alice"), desktop.empty_profile("Bob"));
    let bob_app = start(&bob, "Bob");
    alice.dial(bob.status().port);
    let alice_app = start(&alice, "Alice");

    alice_app.click("Bob, connected");
    alice_app.wait_for("is near");
    alice_app.click("Say hello");
    // A covered window handles no input, so each click must take effect before the other is raised.
    alice_app.wait_for("Message Bob");
    bob_app.focus();
    bob_app.wait_for(", contact request");
    bob_app.click(", contact request");
    bob_app.click("Accept");
    bob_app.wait_for("Message Alice");
    alice_app.focus();
    alice_app.click("Message Bob");
    alice_app.type_text("Is the bridge open?\n");
    bob.wait_for_message("Is the bridge open?");
    alice_app.wait_for("On Bob's device");
    bob_app.focus();
    bob_app.wait_for("Is the bridge open?");
}

#[test]
#[ignore = "slow: real windows"]
fn text_is_pasted_sent_and_copied() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    desktop.set_selection(Selection::Clipboard, "Grüße");
    app.key("ctrl+v");
    app.wait_for_value("Message Bob", "Grüße");
    app.type_text(" from Alice");
    app.wait_for_value("Message Bob", "Grüße from Alice");
    app.key("ctrl+a ctrl+c");
    wait_eq(|| desktop.selection(Selection::Clipboard), "Grüße from Alice");
    app.key("Return");
    bob.wait_for_message("Grüße from Alice");
    bob.send("Thanks");
    app.wait_for("Thanks");
    wait_until("the answer to be read", || alice.status().unread == 0);
}

#[test]
#[ignore = "slow: real windows"]
fn a_crash_writes_no_core_dump() {
    let desktop = Desktop::new();
    let app = desktop.launch(&desktop.profile("Alice"));
    let limits = fs::read_to_string(format!("/proc/{}/limits", app.pid())).expect("it runs");
    let limit = limits.lines().find(|line| line.starts_with("Max core file size"));
    let limit = limit.and_then(|line| line.split_whitespace().nth(4));
    assert!(matches!(limit, Some("0" | "1")), "a core dump would contain keys: {limit:?}");
}

#[test]
#[ignore = "slow: real windows"]
fn printing_or_saving_an_invite_replaces_no_file() {
    let desktop = Desktop::new();
    let app = desktop.launch(&desktop.profile("Alice"));
    for (button, extension) in [("Print", "pdf"), ("Save image", "png")] {
        app.open_add_contact();
        app.wait_for("Enlarge QR code");
        let file = |stem| desktop.home().join(format!("{stem}.{extension}"));
        fs::write(file("torTalk invite"), "a friend's").expect("the folder is writable");
        app.click("More ways to share");
        app.click(button);
        app.wait_for(&format!(".{extension}"));
        assert!(file("torTalk invite 2").exists());
        assert_eq!(fs::read(file("torTalk invite")).expect("it stays"), b"a friend's");
        // The notice moves the buttons, so each click gets a fresh dialog.
        app.key("Escape");
        app.wait_for_absence("Enlarge QR code");
    }
}
