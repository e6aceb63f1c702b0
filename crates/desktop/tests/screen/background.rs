//! Running without a window: `--hidden`, closing with and without a tray, and raising.

use tortalk_node::control::protocol::Request;

use crate::harness::{App, Desktop, Profile, Selection, wait_eq, wait_until};

const QUESTION: &str = "Keep torTalk running?";
const SWITCH: &str = "Keep running in the background";

fn spawn_hidden<'a>(desktop: &'a Desktop, profile: &Profile) -> App<'a> {
    desktop.spawn(desktop.app_command(profile).arg("--hidden"))
}

/// Opens the settings and waits until the app knows of the tray.
fn wait_for_tray(app: &App<'_>) {
    app.wait_for("Settings");
    app.key("ctrl+comma");
    app.wait_for("Keep receiving");
}

#[test]
#[ignore = "slow: real windows"]
fn hidden_with_a_tray_receives_without_a_window() {
    let desktop = Desktop::new();
    let (tray, notifications) = (desktop.tray(), desktop.notifications());
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = spawn_hidden(&desktop, &alice);
    tray.wait_for_icon();
    bob.send("Are you there?");
    notifications.wait_for("Bob");
    assert_eq!(app.window(), None);

    tray.activate();
    wait_until("the window to be focused", || app.is_active());
    app.wait_for("Are you there?");
    wait_until("the unread count", || app.window_property("_NET_WM_NAME").starts_with("\"("));
}

#[test]
#[ignore = "slow: real windows"]
fn hidden_without_a_tray_starts_minimized() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let app = spawn_hidden(&desktop, &alice);
    wait_until("a minimised window", || app.is_minimized() && !app.is_mapped());

    assert!(desktop.spawn(&mut desktop.app_command(&alice)).wait_for_exit().success());
    wait_until("the window to be raised", || app.is_mapped() && app.is_active());
    app.wait_for("Settings");
}

#[test]
#[ignore = "slow: real windows"]
fn a_window_on_another_workspace_is_brought_here() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let app = desktop.launch(&alice);
    desktop.run("wmctrl", &["-s", "1"]).expect("wmctrl works");
    wait_until("the window to be out of view", || !app.is_mapped());

    assert!(desktop.spawn(&mut desktop.app_command(&alice)).wait_for_exit().success());
    wait_until("the window to be raised", || app.is_mapped() && app.is_active());
}

#[test]
#[ignore = "slow: real windows"]
fn hidden_with_a_locked_profile_says_that_nothing_arrives() {
    let desktop = Desktop::new();
    let (_tray, notifications) = (desktop.tray(), desktop.notifications());
    let alice = desktop.empty_profile("Alice");
    alice.create("Alice", Some("correct horse battery"));
    let app = spawn_hidden(&desktop, &alice);
    let notification = notifications.wait_for("No messages can arrive yet");
    assert_eq!(app.window(), None);
    notifications.click(&notification, None);
    app.wait_for("Enter your passphrase");
    wait_until("the notification to be withdrawn", || notifications.all()[0].closed);
}

#[test]
#[ignore = "slow: real windows"]
fn a_minimized_window_does_not_withdraw_the_notification_that_nothing_arrives() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.empty_profile("Alice");
    alice.create("Alice", Some("correct horse battery"));
    let app = spawn_hidden(&desktop, &alice);
    let notification = notifications.wait_for("No messages can arrive yet");
    wait_until("a minimised window", || app.is_minimized() && !app.is_mapped());
    assert!(!notifications.all()[0].closed);

    notifications.click(&notification, None);
    wait_until("the window to be raised", || app.is_mapped() && app.is_active());
    wait_until("the notification to be withdrawn", || notifications.all()[0].closed);
}

#[test]
#[ignore = "slow: real windows"]
fn closing_to_the_tray_keeps_the_node_the_draft_and_the_clipboard() {
    let desktop = Desktop::new();
    let (tray, notifications) = (desktop.tray(), desktop.notifications());
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    wait_for_tray(&app);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.type_text("half a thought");
    app.wait_for_value("Message Bob", "half a thought");
    app.key("ctrl+a ctrl+c");
    wait_eq(|| desktop.selection(Selection::Clipboard), "half a thought");
    let instance = alice.status().instance;

    app.close_window();
    wait_eq(|| app.window(), None);
    bob.send("Still there?");
    let notification = notifications.wait_for("Bob");
    assert_eq!(alice.status().unread, 1);
    assert_eq!(desktop.selection(Selection::Clipboard), "half a thought");

    notifications.click(&notification, None);
    app.wait_for_value("Message Bob", "half a thought");
    wait_eq(|| alice.status().unread, 0);
    assert_eq!(alice.status().instance, instance, "the node was not restarted");

    app.close_window();
    wait_eq(|| app.window(), None);
    tray.choose("Quit torTalk");
    assert!(app.wait_for_exit().success());
}

#[test]
#[ignore = "slow: real windows"]
fn closing_a_locked_profile_to_the_tray_says_that_nothing_arrives() {
    let desktop = Desktop::new();
    let (tray, notifications) = (desktop.tray(), desktop.notifications());
    let alice = desktop.empty_profile("Alice");
    alice.create("Alice", Some("correct horse battery"));
    let app = desktop.spawn(&mut desktop.app_command(&alice));
    app.wait_for("Enter your passphrase");
    wait_until("the tooltip", || tray.appearance().1.starts_with("No messages can arrive yet"));
    assert_eq!(notifications.all().len(), 0);
    app.close_window();
    notifications.wait_for("No messages can arrive yet");
}

#[test]
#[ignore = "slow: real windows"]
fn the_tray_shows_a_contact_request_and_unread_messages() {
    let desktop = Desktop::new();
    let tray = desktop.tray();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let eve = alice.add_stranger("Eve");
    let app = desktop.launch(&alice);
    app.wait_for("Eve");
    let shows = |status: &str, text: &str| {
        wait_eq(|| tray.appearance(), (status.to_owned(), text.to_owned()));
    };
    shows("Active", "");
    let (address, text) = (alice.status().identity, String::new());
    eve.ask(Request::Add { address, name: "Alice".into(), text });
    shows("NeedsAttention", "New contact request");
    bob.send("Hello");
    wait_until("the count", || tray.appearance().1.contains("unread message"));
}

#[test]
#[ignore = "slow: real windows"]
fn the_window_returns_when_the_tray_disappears() {
    let desktop = Desktop::new();
    let tray = desktop.tray();
    let app = desktop.launch(&desktop.profile("Alice"));
    wait_for_tray(&app);
    app.close_window();
    wait_eq(|| app.window(), None);
    drop(tray);
    wait_until("a minimised window", || app.is_minimized());
}

#[test]
#[ignore = "slow: real windows"]
fn closing_without_a_tray_asks() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.close_window();
    app.wait_for(QUESTION);
    app.click("Cancel");
    app.wait_for_absence(QUESTION);

    app.wait_for_focus("Message Bob");
    app.type_text("unfinished");
    app.wait_for_value("Message Bob", "unfinished");
    app.close_window();
    app.wait_for_focus("Keep running");
    app.key("Return");
    wait_eq(|| app.window(), None);
    bob.send("Still there?");
    notifications.wait_for("Bob");
    assert_eq!(bob.received(), [""; 0], "Enter answered the question and sent nothing");

    assert!(desktop.spawn(&mut desktop.app_command(&alice)).wait_for_exit().success());
    app.wait_for("Still there?");
    app.close_window();
    app.click("Quit torTalk");
    assert!(app.wait_for_exit().success());
}

#[test]
#[ignore = "slow: real windows"]
fn the_question_takes_the_focus_during_a_recording() {
    let mut desktop = Desktop::new();
    desktop.start_sound_server();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.click("Record a voice message");
    app.wait_for_focus("Stop recording");
    app.close_window();
    app.wait_for_focus("Keep running");
    app.key("Return");
    wait_eq(|| app.window(), None);
}

#[test]
#[ignore = "slow: real windows"]
fn the_background_setting_describes_what_closing_does() {
    let desktop = Desktop::new();
    let app = desktop.launch(&desktop.profile("Alice"));
    app.wait_for("Settings");
    app.key("ctrl+comma");
    app.wait_for("This desktop has no system tray");
    let _tray = desktop.tray();
    app.wait_for("Keep receiving");
    app.click(SWITCH);
    app.wait_for("Closing the window quits torTalk");
    app.close_window();
    assert!(app.wait_for_exit().success());
}

#[test]
#[ignore = "slow: real windows"]
fn closing_the_list_of_profiles_quits() {
    let desktop = Desktop::new();
    let (tray, _profiles) = (desktop.tray(), [desktop.profile("Work"), desktop.profile("Home")]);
    let app = desktop.spawn(&mut desktop.command(env!("CARGO_BIN_EXE_tortalk-desktop")));
    app.wait_for("work");
    tray.wait_for_icon();
    app.close_window();
    assert!(app.wait_for_exit().success());
}

#[test]
#[ignore = "slow: real windows"]
fn a_chosen_profile_has_only_one_window() {
    let desktop = Desktop::new();
    let (work, _home) = (desktop.profile("Work"), desktop.profile("Home"));
    let choose_work = || {
        let app = desktop.spawn(&mut desktop.command(env!("CARGO_BIN_EXE_tortalk-desktop")));
        app.focus();
        app.click("work");
        app
    };
    let first = choose_work();
    first.wait_for("Settings");
    assert!(desktop.spawn(&mut desktop.app_command(&work)).wait_for_exit().success());
    first.quit();

    let first = desktop.launch(&work);
    first.wait_for("Settings");
    assert!(choose_work().wait_for_exit().success());
}

#[test]
#[ignore = "slow: real windows"]
fn ctrl_w_closes_the_window_and_keeps_the_draft() {
    let desktop = Desktop::new();
    let tray = desktop.tray();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    wait_for_tray(&app);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.type_text("half a thought");
    app.key("ctrl+w");
    wait_eq(|| app.window(), None);
    tray.activate();
    app.wait_for_value("Message Bob", "half a thought");
}

#[test]
#[ignore = "slow: real windows"]
fn the_title_and_the_tray_name_any_profile_but_the_default() {
    for (profile, title) in [("Work", "torTalk – work"), ("Default", "torTalk")] {
        let desktop = Desktop::new();
        let tray = desktop.tray();
        let app = desktop.launch(&desktop.profile(profile));
        wait_for_tray(&app);
        wait_eq(|| tray.title(), title);
        wait_eq(|| app.window_property("_NET_WM_NAME"), format!("\"{title}\""));
    }
}
