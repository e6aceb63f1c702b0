//! Hiding and raising under a Wayland compositor, observed through sway's IPC.

use std::process::Stdio;

use serde_json::Value;

use crate::harness::{App, Desktop, Profile, wait_eq, wait_until};

/// Starts the app with libwayland's protocol trace on standard error.
fn spawn<'a>(desktop: &'a Desktop, profile: &Profile, args: &[&str]) -> App<'a> {
    desktop.spawn(desktop.app_command(profile).args(args).env("WAYLAND_DEBUG", "client"))
}

fn swaymsg(desktop: &Desktop, args: &[&str]) -> String {
    desktop.run("swaymsg", args).expect("sway accepts the command")
}

/// The node of the app's window in sway's tree.
fn window(desktop: &Desktop) -> Option<Value> {
    fn search(node: &Value) -> Option<&Value> {
        if node["app_id"] == "org.tortalk.Desktop" {
            return Some(node);
        }
        let children = ["nodes", "floating_nodes"].iter().filter_map(|key| node[key].as_array());
        children.flatten().find_map(search)
    }
    search(&serde_json::from_str(&swaymsg(desktop, &["-t", "get_tree"])).expect("JSON")).cloned()
}

fn is_in_front(desktop: &Desktop) -> bool {
    window(desktop).is_some_and(|window| window["visible"] == true && window["focused"] == true)
}

#[track_caller]
fn wait_for_activation(app: &App<'_>, token: &str) {
    let request = format!(".activate(\"{token}\"");
    wait_until("the token to reach the compositor", || app.stderr().contains(&request));
}

/// Runs wtype with these arguments.
fn press(desktop: &Desktop, keys: &str) {
    desktop.run("wtype", &keys.split_whitespace().collect::<Vec<_>>());
}

fn open_first_chat(desktop: &Desktop, app: &App<'_>) {
    // The seat has a keyboard only while wtype runs, so the app may miss the first keys.
    wait_until("the chat", || {
        press(desktop, "-s 500 -M alt -k Down -m alt -s 500");
        app.shows("Message Bob")
    });
}

#[test]
#[ignore = "slow: real windows"]
fn the_window_hides_in_the_tray_and_returns_with_the_activation_token() {
    let desktop = Desktop::wayland();
    let (tray, notifications) = (desktop.tray(), desktop.notifications());
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = spawn(&desktop, &alice, &["--hidden"]);
    bob.send("First");
    notifications.wait_for("Bob");
    assert_eq!(window(&desktop), None);
    let instance = alice.status().instance;

    tray.activate();
    wait_until("the window", || is_in_front(&desktop));
    app.wait_for("First");
    swaymsg(&desktop, &["kill"]);
    wait_eq(|| window(&desktop), None);

    notifications.click(&notifications.wait_for("Bob"), Some("from-notification"));
    wait_until("the window", || is_in_front(&desktop));
    wait_for_activation(&app, "from-notification");
    app.wait_for("Message Bob");
    assert_eq!(alice.status().instance, instance, "the node was not restarted");
    app.quit();
}

#[test]
#[ignore = "slow: real windows"]
fn a_window_that_is_out_of_view_is_raised() {
    let desktop = Desktop::wayland();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = spawn(&desktop, &alice, &[]);
    let move_away = || {
        wait_until("the window", || is_in_front(&desktop));
        app.wait_for("Bob");
        swaymsg(&desktop, &["move", "scratchpad"]);
        wait_until("the window to leave", || !is_in_front(&desktop));
    };

    move_away();
    bob.send("Look here");
    notifications.click(&notifications.wait_for("Bob"), Some("from-notification"));
    wait_for_activation(&app, "from-notification");
    app.wait_for("Message Bob");

    move_away();
    let mut second_start = desktop.app_command(&alice);
    second_start.env("XDG_ACTIVATION_TOKEN", "from-launcher");
    assert!(desktop.spawn(&mut second_start).wait_for_exit().success());
    wait_for_activation(&app, "from-launcher");
    wait_until("the window", || is_in_front(&desktop));
}

#[test]
#[ignore = "slow: real windows"]
fn closing_without_a_tray_asks() {
    let desktop = Desktop::wayland();
    let app = spawn(&desktop, &desktop.profile("Alice"), &[]);
    wait_until("the window", || is_in_front(&desktop));
    swaymsg(&desktop, &["kill"]);
    app.wait_for("Keep torTalk running?");
    // A window without the keyboard focus is replaced in order to raise it.
    wait_until("the window", || is_in_front(&desktop));
    app.wait_for("Keep torTalk running?");
}

#[test]
#[ignore = "slow: real windows"]
fn dragging_is_not_suggested() {
    let desktop = Desktop::wayland();
    let app = spawn(&desktop, &desktop.profile("Alice"), &[]);
    wait_until("the window", || is_in_front(&desktop));
    // The seat has a keyboard only while wtype runs, so the app may miss the first keys.
    wait_until("the dialog", || {
        desktop.run("wtype", &["-s", "500", "-M", "ctrl", "-k", "n", "-m", "ctrl", "-s", "500"]);
        desktop.run("wtype", &["-s", "500", "-k", "Return", "-s", "500"]);
        app.shows("Paste image")
    });
    assert!(!app.shows("drop a picture"));
}

#[test]
#[ignore = "slow: real windows"]
fn copied_text_outlives_the_window() {
    let desktop = Desktop::wayland();
    let tray = desktop.tray();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = spawn(&desktop, &alice, &[]);
    tray.wait_for_icon();
    app.wait_for("Bob");
    let pasted = || desktop.run("wl-paste", &["--no-newline"]).unwrap_or_default();
    // The seat has a keyboard only while wtype runs, so the app may miss the first keys.
    let keys = "-s 500 -M alt -k Down -m alt -s 500 -M ctrl -k a -m ctrl kept \
                -M ctrl -k a -k c -m ctrl -s 1000";
    wait_until("the text to be copied", || {
        press(&desktop, keys);
        pasted().contains("kept")
    });
    swaymsg(&desktop, &["kill"]);
    wait_eq(|| window(&desktop), None);
    wait_until("the text to be handed over", || pasted().contains("kept"));

    // A frozen program that has taken the clipboard since does not keep the window from closing.
    tray.activate();
    app.wait_for("Bob");
    wait_until("the text to be copied", || {
        press(&desktop, &keys.replace("kept", "again"));
        pasted().contains("again")
    });
    let _owner = desktop.copy_and_freeze();
    swaymsg(&desktop, &["kill"]);
    wait_eq(|| window(&desktop), None);
}

#[test]
#[ignore = "slow: real windows"]
fn a_paste_stays_in_order_and_gives_up_on_a_frozen_program() {
    let desktop = Desktop::wayland();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = spawn(&desktop, &alice, &[]);
    app.wait_for("Bob");
    open_first_chat(&desktop, &app);
    let mut copy = desktop.command("wl-copy");
    copy.arg("two").stdout(Stdio::null()).stderr(Stdio::null());
    assert!(copy.status().expect("wl-clipboard is installed").success());
    wait_until("the message", || {
        press(
            &desktop,
            "-s 500 -M ctrl -k a -m ctrl one -M ctrl -k v -m ctrl three -k Return -s 1000",
        );
        app.shows("onetwothree")
    });
    bob.wait_for_message("onetwothree");

    let _owner = desktop.copy_and_freeze();
    wait_until("the error", || {
        press(&desktop, "-s 500 -M ctrl -k v -m ctrl -s 4000");
        app.shows("the program that you copied from does not respond")
    });
}

#[test]
#[ignore = "slow: real windows"]
fn a_copied_jpeg_is_pasted() {
    let desktop = Desktop::wayland();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = spawn(&desktop, &alice, &[]);
    app.wait_for("Bob");
    open_first_chat(&desktop, &app);
    let file = desktop.home().join("a.jpg");
    image::RgbImage::new(640, 480).save(&file).expect("a JPEG");
    let mut copy = desktop.command("wl-copy");
    copy.args(["--type", "image/jpeg"]).stdin(std::fs::File::open(file).expect("it was written"));
    copy.stdout(Stdio::null()).stderr(Stdio::null());
    assert!(copy.status().expect("wl-clipboard is installed").success());
    wait_until("the picture", || {
        press(&desktop, "-s 500 -M ctrl -k v -m ctrl -s 1000");
        app.shows("Picture, 640 × 480")
    });
}

#[test]
#[ignore = "slow: real windows"]
fn characters_on_the_positions_of_command_keys_are_typed() {
    // wtype numbers its keys in order of use, so these include Escape, Backspace, Tab and Enter.
    const TEXT: &str = "абвгдежзийклмнопрстуфхцчшщыэюя";
    let desktop = Desktop::wayland();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = spawn(&desktop, &alice, &[]);
    app.wait_for("Bob");
    open_first_chat(&desktop, &app);
    wait_until("the text", || {
        press(&desktop, &format!("-s 500 -M ctrl -k a -m ctrl {TEXT} -s 1000"));
        app.value("Message Bob") == TEXT
    });
    assert_eq!(bob.received(), [""; 0]);
}
