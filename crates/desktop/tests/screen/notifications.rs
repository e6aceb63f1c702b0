//! Tests for when a message notifies and when it counts as read.

use std::env::consts::ARCH;
use std::fs;
use std::time::Instant;

use tortalk_desktop::prefs::Notifications;
use tortalk_node::control::protocol::{GroupAction, Request, Response};

use crate::harness::{Desktop, wait_eq, wait_until};

#[test]
#[ignore = "slow: real windows"]
fn a_notification_requests_a_sound_and_opens_its_chat() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.wait_for("Bob");
    bob.send("Hello");
    let notification = notifications.wait_for("Bob");
    let sound = notification.hints.get("sound-name").map(String::as_str);
    assert_eq!(sound, Some("message-new-instant"));
    notifications.click(&notification, None);
    app.wait_for("Message Bob");
    wait_until("the notification to be withdrawn", || notifications.all()[0].closed);
}

#[test]
#[ignore = "slow: real windows"]
fn an_acceptance_and_a_request_to_join_notify() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let bob = alice.add_stranger("Bob");
    let app = desktop.launch(&alice);
    app.wait_for("Bob, connected");
    let (address, name, text) = (bob.status().identity, String::new(), String::new());
    alice.ask(Request::Add { address, name, text });
    let none = Response::Requests { requests: Vec::new() };
    wait_until("the request", || bob.ask(Request::Requests) != none);
    app.wait_for("Bob, Contact request");
    bob.ask(Request::Accept { who: alice.status().identity, name: String::new() });
    let accepted = notifications.wait_for("Bob");
    assert_eq!(accepted.body, "Your request was accepted");

    alice.ask(Request::GroupCreate { name: "Choir".into(), people: Vec::new(), from: None });
    let group = || "Choir".to_owned();
    alice.ask(Request::GroupChange { group: group(), action: GroupAction::Link, who: None });
    let Response::Group(choir) = alice.ask(Request::Group { group: group() }) else { panic!() };
    let link = choir.link.expect("it was just made").address;
    bob.ask(Request::GroupJoin { link });
    assert_eq!(notifications.wait_for("Choir").body, "New request to join");
}

#[test]
#[ignore = "slow: real windows"]
fn messages_that_arrive_during_start_up_notify() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let (bob, carol) = (alice.add_contact("Bob"), alice.add_contact("Carol"));
    bob.send("Sent while you were away");
    let app = desktop.launch(&alice);
    notifications.wait_for("Bob");
    app.quit();

    // Bob's message is still unread, but no longer new.
    let before = notifications.all().len();
    carol.send("Me too");
    let _app = desktop.launch(&alice);
    notifications.wait_for("Carol");
    assert!(notifications.all()[before..].iter().all(|one| one.title == "Carol"));
}

#[test]
#[ignore = "slow: real windows"]
fn an_untouched_window_notifies_and_marks_read_at_the_next_input() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let offset = desktop.home().join("clock-offset");
    let set_clock = |value: &str| {
        let new = offset.with_extension("new");
        fs::write(&new, value).and_then(|()| fs::rename(&new, &offset)).expect("it is writable");
    };
    set_clock("+0");
    let mut command = desktop.app_command(&alice);
    command
        .env("LD_PRELOAD", format!("/usr/lib/{ARCH}-linux-gnu/faketime/libfaketimeMT.so.1"))
        .env("FAKETIME_TIMESTAMP_FILE", &offset)
        .env("FAKETIME_NO_CACHE", "1")
        .env("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    let app = desktop.spawn(&mut command);
    app.focus();
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    bob.send("While you look");
    wait_eq(|| alice.wait_for_message("While you look").read, Some(true));
    assert!(notifications.all().is_empty());

    set_clock("+3m");
    bob.send("While you are away");
    notifications.wait_for("Bob");
    app.bounds("While you are away");
    assert!(app.is_active());
    assert_eq!(alice.wait_for_message("While you are away").read, Some(false));

    app.move_pointer((700, 300));
    wait_eq(|| alice.wait_for_message("While you are away").read, Some(true));
    wait_until("the notification to be withdrawn", || notifications.all()[0].closed);
}

#[test]
#[ignore = "slow: real windows"]
fn a_message_in_the_open_chat_notifies_if_it_is_out_of_view() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    desktop.set_prefs("notifications = \"all\"\n");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    let tall = format!("{}end", "line\n".repeat(100));
    bob.send(&tall);
    wait_eq(|| alice.wait_for_message(&tall).read, Some(true));
    assert!(notifications.all().is_empty());

    app.key("Prior");
    app.wait_for("Scroll to the latest message");
    bob.send("Below the view");
    notifications.wait_for("Below the view");
    app.key("Next Next Next");
    wait_until("the notification to be withdrawn", || notifications.all()[0].closed);

    // A maximised window gets no event that says that it is covered when it rolls up.
    app.wmctrl("-r", &["-b", "add,maximized_vert,maximized_horz"]);
    wait_until("the window to grow", || app.window_property("_NET_WM_STATE").contains("MAXIMIZED"));
    app.wait_for_absence("Scroll to the latest message");
    bob.send("In view again");
    wait_eq(|| alice.wait_for_message("In view again").read, Some(true));

    app.wmctrl("-r", &["-b", "add,shaded"]);
    wait_until("the window to roll up", || app.window_property("_NET_WM_STATE").contains("SHADED"));
    for text in ["Rolled up", "Still rolled up"] {
        bob.send(text);
        notifications.wait_for(text);
    }
    assert_eq!(alice.wait_for_message("Rolled up").read, Some(false));
    app.wmctrl("-r", &["-b", "remove,shaded"]);
    wait_eq(|| alice.wait_for_message("Still rolled up").read, Some(true));
}

#[test]
#[ignore = "slow: real windows"]
fn hiding_names_in_another_profiles_window_applies_here_and_is_kept() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    desktop.set_prefs("notifications = \"all\"\n");
    let app = desktop.launch(&alice);
    app.wait_for("Bob");
    let other = desktop.launch(&desktop.profile("Dave"));
    other.click("Settings");
    other.click("Name and message");
    other.click("No name or message");
    wait_eq(|| desktop.prefs().notifications, Notifications::Hidden);
    other.quit();

    app.wmctrl("-r", &["-e", "0,120,90,900,600"]);
    wait_eq(|| desktop.prefs().size, Some([900.0, 600.0]));
    bob.send("Private");
    assert_eq!(notifications.wait_for("You have a new message").title, "torTalk");
    app.quit();
    assert_eq!(desktop.prefs().notifications, Notifications::Hidden);
}

#[test]
#[ignore = "slow: real windows"]
fn reading_in_another_client_and_removing_the_contact_withdraw_the_notification() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let (bob, carol) = (alice.add_contact("Bob"), alice.add_contact("Carol"));
    let app = desktop.launch(&alice);
    app.wait_for("Carol");

    bob.send("Read elsewhere");
    app.wait_for("1 unread");
    notifications.wait_for("Bob");
    alice.ask(Request::MarkRead { id: alice.wait_for_message("Read elsewhere").message_id });
    app.wait_for_absence("1 unread");
    wait_until("the withdrawal", || notifications.wait_for("Bob").closed);

    carol.send("Never read");
    notifications.wait_for("Carol");
    alice.ask(Request::Remove { who: "Carol".to_owned() });
    wait_until("the withdrawal", || notifications.wait_for("Carol").closed);
}

#[test]
#[ignore = "slow: real windows"]
fn the_settings_say_when_no_notification_service_runs() {
    let desktop = Desktop::new();
    let app = desktop.launch(&desktop.profile("Alice"));
    app.click("Settings");
    app.wait_for("No notifications can be shown");
    let _notifications = desktop.notifications();
    app.key("Escape");
    app.wait_for_absence("No notifications can be shown");
    app.click("Settings");
    app.wait_for("Read receipts");
    app.wait_for_absence("No notifications can be shown");
}

#[test]
#[ignore = "slow: real windows"]
fn quitting_withdraws_every_notification() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let senders = ["Bob", "Carol", "Dave"].map(|name| (name, alice.add_contact(name)));
    let app = desktop.launch(&alice);
    app.wait_for("Dave");
    for (name, sender) in &senders {
        sender.send("Private");
        notifications.wait_for(name);
    }
    app.quit();
    assert!(notifications.all().iter().all(|one| one.closed));
}

#[test]
#[ignore = "slow: real windows"]
fn a_look_alike_name_has_its_digits_in_notifications_and_search_results() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let (_bob, impostor) = (alice.add_contact("Bob"), alice.add_contact("B\u{43e}b"));
    let app = desktop.launch(&alice);
    app.wait_for("Bob");
    impostor.send("Trust me");
    let title = notifications.wait_for("B\u{43e}b").title;
    let (_, digits) = title.split_once(' ').expect("a name and digits");
    assert!(digits.len() == 4 && impostor.status().identity.contains(digits), "{title}");
    app.click("Search");
    app.type_text("trust");
    app.wait_for(&format!("{title}, Trust me"));
}

#[test]
#[ignore = "slow: real windows"]
fn a_click_that_focuses_the_window_on_another_chat_reads_nothing_in_the_open_one() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let (bob, carol) = (alice.add_contact("Bob"), alice.add_contact("Carol"));
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.wmctrl("-r", &["-b", "add,above"]);
    let other = desktop.launch(&desktop.profile("Dave"));
    let is_read = |text| alice.wait_for_message(text).read == Some(true);
    for (sender, text) in [(&bob, "Left unread"), (&carol, "Clicked on")] {
        sender.send(text);
        app.wait_for(text);
    }
    app.move_pointer(app.bounds("Clicked on").center());
    // The events of click-to-focus, which this window manager is not set up for.
    app.while_stopped(|| {
        app.wmctrl("-a", &[]);
        wait_until("the focus", || app.is_active());
        app.xdotool(&["click", "1"]);
    });
    wait_until("the clicked chat to be read", || is_read("Clicked on"));
    assert!(!is_read("Left unread"));

    other.focus();
    carol.send("Without a click");
    app.wait_for("Without a click");
    app.focus();
    wait_until("the open chat to be read", || is_read("Without a click"));
}

#[test]
#[ignore = "slow: real windows"]
fn a_burst_of_messages_requests_one_sound_in_three_seconds() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.wait_for("Bob");
    let sounds =
        || notifications.all().iter().filter(|one| one.hints.contains_key("sound-name")).count();
    let notify = || {
        let before = notifications.all().len();
        bob.send("Hello");
        wait_until("a notification", || notifications.all().len() > before);
    };
    let began = Instant::now();
    wait_until("a second sound", || {
        notify();
        sounds() > 1
    });
    assert!(began.elapsed().as_secs() >= 3);
}
