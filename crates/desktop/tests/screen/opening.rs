//! The copies that other programs get, and albums, as the rest of the system sees them.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

use tortalk_node::control::protocol::{FileKind, FileMedia, Request, Response};

use crate::harness::{App, Button, Desktop, wait_eq, wait_for, wait_until};

const PDF: &[u8] = b"%PDF-1.7\nThe way to the hut";

fn write(desktop: &Desktop, name: &str, content: &[u8]) -> PathBuf {
    let path = desktop.home().join(name);
    fs::write(&path, content).expect("a file");
    path
}

/// Clicks a button, and returns the path that the system's opener then gets.
fn open(desktop: &Desktop, app: &App<'_>, button: &str) -> PathBuf {
    let before = desktop.opened().len();
    app.click(button);
    wait_for("the opener", || desktop.opened().get(before).map(PathBuf::from))
}

fn wait_until_removed(copy: &Path) {
    wait_until("the copy to be removed", || !copy.parent().expect("it has a folder").exists());
}

// req: ATT-28
#[test]
#[ignore = "slow: real windows"]
fn an_opened_copy_is_private_and_ends_with_its_message_the_app_or_a_crash() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    bob.send_file(&write(&desktop, "invoice.pdf", b"<html><script>alert(1)</script>"), "");
    bob.send_file(&write(&desktop, "map $(id).desktop", PDF), "The map");
    app.wait_for("Open: map");
    app.click("Open: invoice.pdf");
    app.wait_for("torTalk does not open this file");
    assert_eq!(desktop.opened(), [""; 0]);

    let copy = open(&desktop, &app, "Open: map");
    assert!(
        copy.ends_with("map___id_.pdf") && fs::read(&copy).expect("the copy") == PDF,
        "{copy:?}"
    );
    let mode = |path: &Path| fs::metadata(path).expect("it exists").permissions().mode() & 0o777;
    assert_eq!((mode(&copy), copy.parent().map(mode)), (0o400, Some(0o700)));
    app.kill();
    assert!(copy.exists());
    let app = desktop.launch(&alice);
    wait_until_removed(&copy);

    app.click("Bob");
    let copy = open(&desktop, &app, "Open: map");
    app.quit();
    assert!(!copy.exists());

    let app = desktop.launch(&alice);
    app.click("Bob");
    let copy = open(&desktop, &app, "Open: map");
    let newest = Request::Files { with: None, before: None, limit: Some(1) };
    let Response::Timeline { mut items } = bob.ask(newest) else { panic!("not a list") };
    bob.ask(Request::DeleteForEveryone { id: items.remove(0).message.message_id });
    wait_until_removed(&copy);
}

#[test]
#[ignore = "slow: real windows"]
fn safety_asks_before_opening_and_locking_removes_the_copy() {
    let desktop = Desktop::new();
    let alice = desktop.empty_profile("Alice");
    alice.create("Alice", Some("tin kettle moon"));
    let app = desktop.launch(&alice);
    app.wait_for_focus("Passphrase");
    app.type_text("tin kettle moon\n");
    app.click("Note to self");
    let (to, path) = ("@self".into(), Some(write(&desktop, "map.pdf", PDF).display().to_string()));
    let (stage, name, caption, reply_to, media) = Default::default();
    alice.ask(Request::SendFile { to, path, stage, name, caption, reply_to, media });
    alice.ask(Request::SetSafety { on: true });
    app.wait_for_absence("Off ·");
    app.click("Open: map.pdf");
    app.wait_for("The other program does not use Tor");
    assert_eq!(desktop.opened(), [""; 0]);
    let copy = open(&desktop, &app, "Open");
    assert_eq!(fs::read(&copy).expect("the copy"), PDF);
    app.key("ctrl+l");
    wait_until_removed(&copy);
}

#[test]
#[ignore = "slow: real windows"]
fn an_album_notifies_once_and_is_saved_with_dated_names() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let (bob, carol) = (alice.add_contact("Bob"), alice.add_contact("Carol"));
    let app = desktop.launch(&alice);
    app.wait_for("Bob");
    let path = desktop.home().join("picture.png");
    image::RgbImage::new(8, 8).save(&path).expect("a PNG");
    for _ in 0..12 {
        let mut media = Box::new(FileMedia::default());
        (media.kind, media.album) = (FileKind::Picture, "0123456789abcdef".into());
        let (to, path, media) =
            (alice.status().identity, Some(path.display().to_string()), Some(media));
        let (stage, name, caption, reply_to) = Default::default();
        bob.ask(Request::SendFile { to, path, stage, name, caption, reply_to, media });
    }
    app.wait_for("12 unread");
    carol.send("Afterwards");
    notifications.wait_for("Carol");
    // The second call describes the file of the first.
    let calls = notifications.all().iter().filter(|one| one.title == "Bob").count();
    assert!((1..=2).contains(&calls), "{calls} calls");

    app.click("Bob");
    app.click_with(Button::Right, "Picture, 12 of 12");
    app.click("Select album");
    app.click("Save all");
    let names = || {
        let entries =
            fs::read_dir(desktop.home().join("Downloads")).into_iter().flatten().flatten();
        entries.map(|entry| entry.file_name().to_string_lossy().replace(char::is_numeric, "0"))
    };
    wait_eq(|| names().filter(|name| name.starts_with("0000-00-00 00.00.00 picture")).count(), 12);
}
