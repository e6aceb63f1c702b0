//! Invites and the user's picture, with real nodes.

use data_encoding::BASE64;
use eframe::egui::{Key, Modifiers};
use image::{Rgb, RgbImage};
use tortalk_desktop::state::{Action, BackendEvent, Dialog};
use tortalk_node::control::protocol::{Request, Response};

use crate::message_actions::chat;
use crate::support::{TestPeer, Window, settings};

#[test]
fn a_pasted_invite_leads_to_a_greeting_with_one_key() {
    let home = tempfile::tempdir().expect("a folder");
    let bob = TestPeer::start(home.path(), "Bob", None);
    settings(&home.path().join("alice"), Some(bob.port()));
    let mut alice = Window::open(home.path(), "alice");
    alice.start_as("Alice");
    alice.wait_for("Bob, connected");
    alice.act(Action::OpenDialog(Dialog::Add));
    alice.wait_for("Reach further…");

    let Response::Invite(invite) = bob.request(Request::Invite { tor: false }) else { panic!() };
    alice.paste(&invite.link);
    alice.wait_for("They will see your name");
    assert!(!alice.shows("Copy invite"));
    alice.write("Message", "We met at noon");
    alice.press(Modifiers::NONE, Key::Enter);
    bob.wait_for_event(&["contact_request", "We met at noon"]);
    alice.wait_for("Message Bob");
}

#[test]
fn a_contact_gets_the_part_of_the_picture_that_was_chosen() {
    let home = tempfile::tempdir().expect("a folder");
    let ((mut alice, bob), path) = (chat(home.path()), home.path().join("me.png"));
    let red_on_the_left = |x, _| Rgb(if x < 250 { [255, 0, 0] } else { [0, 0, 255] });
    RgbImage::from_fn(600, 200, red_on_the_left).save(&path).expect("a picture");
    alice.inject_event(BackendEvent::AvatarChosen(path));
    alice.wait_for("Position the picture");
    (0..2).for_each(|_| alice.drag("arrow keys", [0.05, 0.5], [0.95, 0.5]));
    alice.click("Use picture");
    let at_bob = || match bob.request(Request::Avatar { who: "Alice".into() }) {
        Response::FileData { data } => BASE64.decode(data.as_bytes()).expect("base64"),
        other => panic!("not a picture: {other:?}"),
    };
    alice.until("the picture at Bob", |_| !at_bob().is_empty());
    let picture = image::load_from_memory(&at_bob()).expect("a JPEG").to_rgb8();
    assert_eq!(picture.width(), picture.height());
    assert!(picture.pixels().all(|Rgb([red, _, blue])| *red > 200 && *blue < 60));
}

#[test]
fn a_code_is_read_by_the_worker_whatever_its_files_name() {
    use std::io::ErrorKind::NotFound;

    use tortalk_desktop::system::qr::{self, Code, ReadError, Source};
    use tortalk_media::Worker;

    let home = tempfile::tempdir().expect("a folder");
    let file = home.path().join("a code.txt");
    let read_with = |program: &str| {
        let (sender, found) = std::sync::mpsc::channel();
        let then = move |texts| sender.send(texts).expect("the test waits");
        qr::read(Worker::with_program(program), Source::File(file.clone()), then);
        found.recv().expect("an answer")
    };
    let read = || read_with(env!("CARGO_BIN_EXE_tortalk-desktop"));
    assert_eq!(read(), Err(ReadError::Unreadable(NotFound)));
    for bytes in [&b""[..], b"hello, this is text", b"\x89PNG\r\n\x1A\n"] {
        std::fs::write(&file, bytes).expect("our own file");
        assert_eq!(read(), Err(ReadError::NotAPicture));
    }
    let code = Code::new("hello").expect("short").picture(5);
    let side = u32::try_from(code.size[0]).expect("it is small");
    let picture = image::RgbaImage::from_raw(side, side, code.rgba).expect("it is square");
    picture.save_with_format(&file, image::ImageFormat::Png).expect("our own folder");
    assert_eq!(read(), Ok(vec!["hello".to_owned()]));
    assert_eq!(read_with("/nonexistent"), Err(ReadError::Unreadable(NotFound)));
}
