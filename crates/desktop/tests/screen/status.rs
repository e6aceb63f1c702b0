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
    app.wait_for("Waiting for Bob to accept");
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

#[test]
#[ignore = "slow: real windows"]
fn counts_on_an_open_page_stay_current() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    bob.send("ping");
    app.wait_for("Bob, ping");
    crate::harness::wait_until("the receipt to leave", || alice.status().waiting == 0);
    drop(bob);
    app.click("Network diagnostics");
    app.wait_for("You are not carrying any messages");
    alice.ask(Request::Send { to: "Bob".into(), text: "later".into() });
    app.wait_for("Waiting to be sent from this computer: ");
}

#[test]
#[ignore = "slow: real windows"]
fn a_port_in_use_can_be_given_up_on_the_error_screen() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let taken = std::net::TcpListener::bind("[::]:0").expect("a free port");
    let port = taken.local_addr().expect("bound").port();
    let file = alice.dir().join("settings.toml");
    let settings = std::fs::read_to_string(&file).expect("settings");
    let line = format!("tcp_port = {port}");
    std::fs::write(&file, settings.replace("[network]", &format!("[network]\n{line}")))
        .expect("writable");
    let app = desktop.launch(&alice);
    app.click("Use an automatic port");
    app.wait_for("No contacts yet");
    assert!(!std::fs::read_to_string(&file).expect("settings").contains(&line));
}
