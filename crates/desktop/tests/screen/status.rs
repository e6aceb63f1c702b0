//! Status text while people meet and part, and times in the user's locale.

use tortalk_node::control::protocol::Request;

use crate::harness::Desktop;

#[test]
#[ignore = "slow: real windows"]
fn status_text_follows_a_request_from_sending_to_removal() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_stranger("Bob");
    let app = desktop.launch(&alice);
    app.wait_for("People are nearby");
    assert!(!app.shows("No contacts yet") && !app.shows("Network diagnostics"));

    app.click("Bob, connected");
    app.wait_for("is nearby");
    app.click("Say hello");
    app.wait_for("Contact request pending");
    app.wait_for("Bob's device took it");
    assert!(!app.shows("Connected"));
    bob.ask(Request::Accept { who: alice.status().identity, name: String::new() });
    app.wait_for("Connected");

    app.click("Message Bob");
    app.type_text("a draft");
    app.click("Contact details");
    app.click("Remove from contacts…");
    app.wait_for("Your unsent draft is deleted");
    app.click("Remove Bob");
    app.wait_for("Bob, connected");
    assert!(!app.shows("Wants to talk"));
}

#[test]
#[ignore = "slow: real windows"]
fn a_message_sent_by_another_client_appears() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for("No messages with");
    alice.ask(Request::Send { to: "Bob".into(), text: "from a script".into() });
    app.wait_for("You: from a script");
    app.wait_for("Bob, from a script");
}

#[test]
#[ignore = "slow: real windows"]
fn the_clock_follows_lc_time_and_the_setting() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let mut command = desktop.app_command(&alice);
    let app = desktop.spawn(command.env_remove("LC_ALL").env("LC_TIME", "en_US.UTF-8"));
    app.focus();
    bob.send("ping");
    let is_12_hour = |row: &str| row.contains("AM,") || row.contains("PM,");
    let row = app.wait_for("Bob, ping").name;
    assert!(is_12_hour(&row), "{row}");
    app.click("Settings");
    app.click("24-hour");
    crate::harness::wait_until("24 hours", || !is_12_hour(&app.wait_for("Bob, ping").name));
}
