//! Input that queues up while the app is stalled is applied in order, and before later requests.

use std::io::Write as _;
use std::net::Shutdown;
use std::os::unix::net::UnixStream;

use crate::harness::{Button, Desktop, wait_eq, wait_until};

#[test]
#[ignore = "slow: real windows"]
fn a_backlog_of_input_is_applied_in_order() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let (carol, bob) = (alice.add_contact("Carol"), alice.add_contact("Bob"));
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.while_stopped(|| {
        app.type_text("yes\nno\n");
        app.key("alt+Down");
        app.type_text("for Carol\n");
    });
    wait_eq(|| bob.received(), ["yes", "no"]);
    wait_eq(|| carol.received(), ["for Carol"]);
}

#[test]
#[ignore = "slow: real windows"]
fn a_backlog_of_input_is_applied_to_the_list_that_was_on_the_screen() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let (schmidt, weber) = (alice.add_contact("Anna Schmidt"), alice.add_contact("Anna Weber"));
    let app = desktop.launch(&alice);
    let first_row = app.bounds("Anna Weber").center();
    app.click("Anna Schmidt");
    app.wait_for_focus("Message Anna Schmidt");
    assert!(first_row.1 < app.bounds("Anna Schmidt, No messages").center().1);
    app.while_stopped(|| {
        app.type_text("yes\nno\nmaybe\n");
        app.click_at(Button::Left, first_row);
        app.type_text("only for Weber\n");
        app.key("ctrl+2");
        app.type_text("last\n");
        app.key("alt+Up");
        app.type_text("bye\n");
    });
    wait_eq(|| weber.received(), ["only for Weber", "bye"]);
    wait_eq(|| schmidt.received(), ["yes", "no", "maybe", "last"]);
    schmidt.send("Now I am first");
    wait_eq(|| app.bounds("Now I am first").center().1, first_row.1);
}

#[test]
#[ignore = "slow: real windows"]
fn closing_the_window_waits_for_a_backlog_of_input() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.while_stopped(|| {
        app.type_text("one\ntwo\nthree");
        app.close_window();
    });
    app.wait_for_focus("Keep running");
    app.click("Cancel");
    wait_eq(|| bob.received(), ["one", "two"]);
    app.wait_for_value("Message Bob", "three");
}

#[test]
#[ignore = "slow: real windows"]
fn a_click_on_a_notification_waits_for_a_backlog_of_input() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let (carol, bob) = (alice.add_contact("Carol"), alice.add_contact("Bob"));
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    carol.send("Hello");
    let notification = notifications.wait_for("Carol");
    app.while_stopped(|| {
        app.type_text("one\ntwo\nthree\n");
        notifications.click(&notification, None);
    });
    wait_eq(|| bob.received(), ["one", "two", "three"]);
    app.wait_for_focus("Message Carol");
    assert_eq!(carol.received(), [""; 0]);
}

#[test]
#[ignore = "slow: real windows"]
fn a_backlog_of_input_is_applied_after_the_user_has_left_the_window() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    let window = app.window().expect("it is open");
    let other_workspace = || drop(desktop.run("wmctrl", &["-s", "1"]).expect("wmctrl works"));
    let ways: [&dyn Fn(); 2] = [&other_workspace, &|| app.xdotool(&["windowminimize", &window])];
    let mut expected = Vec::new();
    for leave in ways {
        app.focus();
        app.wait_for_focus("Message Bob");
        app.while_stopped(|| {
            app.type_text("one\ntwo\n");
            leave();
            wait_until("the window to be out of view", || !app.is_mapped());
        });
        expected.extend(["one", "two"]);
        wait_eq(|| bob.received(), expected.clone());
    }
}

#[test]
#[ignore = "slow: real windows"]
fn an_invite_link_waits_for_a_backlog_of_input() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    // A second instance would do the same, but not show when its request is queued.
    let mut socket = None;
    app.while_stopped(|| {
        app.type_text("one\ntwo\nthree\n");
        let stream = UnixStream::connect(alice.dir().join("window.sock"));
        let stream = socket.insert(stream.expect("the app listens"));
        stream.write_all(b"link mesh:agfiry65oqe7\n").expect("the request is queued");
        stream.shutdown(Shutdown::Write).expect("the socket is open");
    });
    wait_eq(|| bob.received(), ["one", "two", "three"]);
    app.wait_for("You cannot use this invite");
}

#[test]
#[ignore = "slow: real windows"]
fn locking_waits_for_a_backlog_of_input() {
    let desktop = Desktop::new();
    let alice = desktop.empty_profile("Alice");
    alice.create("Alice", Some("tin kettle moon"));
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    let unlock = || {
        app.wait_for_focus("Passphrase");
        app.type_text("tin kettle moon\n");
    };
    unlock();
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.while_stopped(|| {
        app.type_text("one\ntwo\nthree");
        app.key("ctrl+l");
    });
    unlock();
    wait_eq(|| bob.received(), ["one", "two"]);
    app.wait_for_value("Message Bob", "three");
}
