//! "Erase at once".

use std::fs;
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use tortalk_client::profiles;
use tortalk_desktop::guard::Guard;
use tortalk_node::control::protocol::Request;

use crate::harness::{App, Desktop, Profile, wait_eq, wait_for};
use crate::locking::{LOCKED, guarded_profile, unlock};

const SHORTCUT: &str = "ctrl+shift+F12";
const ARMED: Guard = Guard { lock_after_minutes: 0, erase_at_once: true };
const DELETED: &str = "The profile was deleted.";

fn draw_z(app: &App<'_>) {
    let window = app.geometry();
    let (right, bottom) = (window.width - 8, window.height - 8);
    app.move_pointer((8, 8));
    app.xdotool(&["mousedown", "1"]);
    for (x, y) in [(right, 8), (8, bottom), (right, bottom)] {
        app.xdotool(&["mousemove", &(window.x + x).to_string(), &(window.y + y).to_string()]);
    }
    app.xdotool(&["mouseup", "1"]);
}

fn names_in(dir: &Path) -> Vec<String> {
    let entries = fs::read_dir(dir).into_iter().flatten().flatten();
    let mut names = Vec::from_iter(entries.map(|entry| entry.file_name().display().to_string()));
    names.sort();
    names
}

#[track_caller]
fn wait_until_erased(app: &App<'_>, profile: &Profile) {
    app.wait_for(DELETED);
    assert_eq!(names_in(profile.dir()), ["window.lock", "window.sock"]);
}

#[test]
#[ignore = "slow: real windows"]
fn once_armed_the_shortcut_erases_keys_opened_copies_and_the_rest() {
    let desktop = Desktop::new();
    let (alice, keys) = guarded_profile(&desktop, Guard::default());
    let app = desktop.launch(&alice);
    unlock(&app);
    app.key(SHORTCUT);
    app.click("Settings");
    app.click("Erase at once");
    app.wait_for("Try them now.");
    app.key(SHORTCUT);
    draw_z(&app);
    wait_eq(|| app.labels().iter().filter(|label| *label == "That worked.").count(), 2);
    app.click("Arm");
    app.wait_for("Armed:");

    let file = desktop.home().join("map.pdf");
    fs::write(&file, "%PDF-1.7\nThe way to the hut").expect("a file");
    let (to, path) = ("@self".into(), Some(file.display().to_string()));
    let (stage, name, caption, reply_to, media) = Default::default();
    alice.ask(Request::SendFile { to, path, stage, name, caption, reply_to, media });
    app.click("Note to self");
    app.click("Open: map.pdf");
    let copy = wait_for("the opener", || desktop.opened().pop());
    assert!(Path::new(&copy).exists());

    app.key(SHORTCUT);
    wait_until_erased(&app, &alice);
    assert!(!Path::new(&copy).exists());
    assert!(app.find_in_memory(&keys).is_empty());
}

#[test]
#[ignore = "slow: real windows"]
fn the_gesture_erases_a_locked_profile() {
    let desktop = Desktop::new();
    let (alice, _) = guarded_profile(&desktop, ARMED);
    let app = desktop.launch(&alice);
    app.wait_for(LOCKED);
    draw_z(&app);
    wait_until_erased(&app, &alice);
}

#[test]
#[ignore = "slow: real windows"]
fn the_next_start_finishes_an_interrupted_erasure() {
    let desktop = Desktop::new();
    let (alice, _) = guarded_profile(&desktop, ARMED);
    profiles::erase_keys(alice.dir()).expect("the folder is writable");
    assert!(alice.dir().join("store.sqlite").exists());
    wait_until_erased(&desktop.launch(&alice), &alice);
}

#[test]
#[ignore = "slow: a measurement with real windows"]
fn the_keys_are_gone_within_a_second_of_the_shortcut() {
    let (mut on_disk, mut in_memory): (Vec<_>, Vec<_>) = (0..9).map(|_| time_erasure()).unzip();
    on_disk.sort();
    in_memory.sort();
    println!("files overwritten: {on_disk:.0?}\nprocess replaced: {in_memory:.0?}");
    assert!(on_disk[4].max(in_memory[4]) < Duration::from_secs(1));
}

/// Returns the times from the start of xdotool until the key files, and the process, are gone.
fn time_erasure() -> (Duration, Duration) {
    let desktop = Desktop::new();
    let (alice, _) = guarded_profile(&desktop, ARMED);
    let app = desktop.launch(&alice);
    unlock(&app);
    let (dir, arguments) = (alice.dir(), format!("/proc/{}/cmdline", app.pid()));
    let start = Instant::now();
    let time_until = |condition: &dyn Fn() -> bool| {
        while !condition() {
            assert!(start.elapsed() < Duration::from_secs(60));
            thread::sleep(Duration::from_millis(2));
        }
        start.elapsed()
    };
    let has_identity = || names_in(dir).iter().any(|name| name.starts_with("identity.bin"));
    let is_replaced =
        || fs::read_to_string(&arguments).is_ok_and(|all| all.contains("--relaunched"));
    thread::scope(|scope| {
        let times = scope.spawn(|| {
            let on_disk = time_until(&|| !has_identity() && names_in(&dir.join("keys")).is_empty());
            (on_disk, time_until(&is_replaced))
        });
        app.key(SHORTCUT);
        times.join().expect("the keys are erased")
    })
}
