//! Albums, the lists of a chat's media, the picture editor, avatars and styles.

use std::fs;
use std::path::{Path, PathBuf};

use data_encoding::BASE64;
use eframe::egui::{Key, Modifiers};
use image::{Rgb, RgbImage};
use tortalk_desktop::state::files::{FileAction, OutboxAction};
use tortalk_desktop::state::{Action, BackendEvent, Dialog, Page, PersonId};
use tortalk_node::control::protocol::{FileKind, FileMedia, Request, Response};

use crate::files::{attach, bob_id, photo, received};
use crate::message_actions::{chat, send, wait_until_gone};
use crate::support::TestPeer;

fn plain_picture(path: PathBuf) -> PathBuf {
    RgbImage::from_pixel(400, 200, Rgb([250, 250, 250])).save(&path).expect("a picture");
    path
}

fn send_file(bob: &TestPeer, path: &Path, caption: &str, media: Option<FileMedia>) -> String {
    let (path, (stage, name, reply_to)) = (Some(path.display().to_string()), Default::default());
    let (to, caption, media) = ("Alice".into(), caption.into(), media.map(Box::new));
    match bob.request(Request::SendFile { to, path, stage, name, caption, reply_to, media }) {
        Response::Queued(queued) => queued.message_id,
        other => panic!("not queued: {other:?}"),
    }
}

fn picture(album: &str) -> Option<FileMedia> {
    let mut media = FileMedia::default();
    (media.kind, media.album) = (FileKind::Picture, album.into());
    Some(media)
}

#[test]
fn twelve_photos_stay_one_album_through_a_reaction_a_deletion_and_a_forward() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let paths =
        Vec::from_iter((0..12).map(|n| plain_picture(home.path().join(format!("{n}.png")))));
    alice.act(Action::File(bob_id(&alice), FileAction::Outbox(OutboxAction::Add(paths))));
    alice.wait_for("Attachments: 12");
    assert!(alice.height_of("Crop or cover: 0.png") >= 150.0);
    alice.click("Send");
    let got = received(&mut alice, &bob, 12);
    let files = Vec::from_iter(got.iter().filter_map(|(item, _)| item.file.as_ref()));
    assert!(files.iter().all(|file| file.album.is_some() && file.album == files[0].album));
    assert!(files.iter().all(|file| file.name == "picture.png"));
    alice.wait_for("Picture, 12 of 12");

    bob.request(Request::React { id: got[9].0.message.message_id.clone(), emoji: "👍".into() });
    alice.wait_for("Bob reacted");
    alice.choose("Picture, 8 of 12", "Select album");
    alice.wait_for("12 selected");
    alice.press(Modifiers::NONE, Key::Escape);
    alice.choose("Picture, 4 of 12", "Delete for everyone");
    alice.wait_for("Delete this message?");
    alice.click_last("Delete for everyone");
    alice.wait_for("Picture, 11 of 11");

    alice.activate("You: Album of 11");
    alice.click("Forward");
    alice.wait_for("Forward 11 messages");
    alice.write("Search contacts", "Note");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("To: Note to self");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.act(Action::Navigate(Page::Chat(PersonId::note_to_self())));
    alice.wait_for("Picture, 11 of 11");
    alice.act(Action::Navigate(Page::Chat(bob_id(&alice))));

    alice.activate("You: Album of 11");
    alice.click("Delete for everyone");
    alice.wait_for("Delete 11 messages?");
    alice.click_last("Delete for everyone");
    alice.until("the deletion at Bob", |_| bob.timeline().iter().all(|item| item.file.is_none()));
}

#[test]
fn the_viewer_and_the_lists_reach_what_the_chat_has_not_loaded() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let (who, path) = (bob_id(&alice), plain_picture(home.path().join("a.png")));
    let first = send_file(&bob, &path, "The first one", picture(""));
    let notes = home.path().join("notes.txt");
    fs::write(&notes, "Bring tea").expect("a file");
    send_file(&bob, &notes, "", None);
    bob.send("See www.example.org/map");
    (0..70).for_each(|_| drop(send_file(&bob, &path, "", picture(""))));
    let last = send_file(&bob, &path, "The last one", picture(""));
    alice.until("all messages", |alice| alice.app().state().find_item(&who, &last).is_some());

    alice.act(Action::OpenDialog(Dialog::Picture(who.clone(), last)));
    for _ in 0..71 {
        alice.wait_for("Previous picture");
        alice.press(Modifiers::NONE, Key::ArrowLeft);
    }
    assert_eq!(alice.app().state().dialog, Some(Dialog::Picture(who.clone(), first.clone())));
    assert_eq!(alice.app().state().gallery_of(&who).map(|list| list.items.len()), Some(72));
    alice.press(Modifiers::NONE, Key::Escape);

    alice.click("Media, files and links");
    alice.wait_for("Picture · The last one, Bob");
    alice.click("Files");
    alice.wait_for("notes.txt, 9\u{a0}B");
    alice.click("Links");
    alice.wait_for("https://www.example.org/map, Bob");
    alice.click("Show in chat");
    alice.wait_for("Bob: See www.example.org/map");

    alice.click("Media, files and links");
    alice.wait_for("The last one");
    bob.request(Request::DeleteForEveryone { id: bob.timeline()[0].message.message_id.clone() });
    wait_until_gone(&mut alice, "The last one");
    alice.click("Jump to date");
    alice.click("Previous year");
    alice.click_last(" 20");
    alice.wait_for("Bob: Picture · The first one");
}

#[test]
fn search_storage_and_quotes_show_thumbnails() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let id = send_file(&bob, &plain_picture(home.path().join("a.png")), "The bridge", picture(""));
    alice.until("the picture", |alice| alice.picture_textures() == 1);
    bob.request(Request::Reply { id, text: "It is open".into() });
    alice.until("the quote's thumbnail", |alice| alice.picture_textures() == 2);
    let with = Some(bob_id(&alice));
    alice.act(Action::Navigate(Page::Storage));
    alice.until("no picture", |alice| alice.picture_textures() == 0);
    alice
        .act(Action::ListFiles(tortalk_desktop::state::files::StorageQuery { with, before: None }));
    alice.until("the row's thumbnail", |alice| alice.picture_textures() == 1);
    alice.write("Search", "bridge");
    alice.until("the result's thumbnail", |alice| alice.picture_textures() == 2);
}

#[test]
fn damaged_and_oversized_pictures_are_placeholders_everywhere() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let damaged = home.path().join("damaged.png");
    fs::write(&damaged, b"\x89PNG\r\n\x1a\n and nothing else").expect("a file");
    let bomb = Path::new(env!("CARGO_MANIFEST_DIR")).join("../media/tests/fixtures/bomb.jpg");
    for path in [&damaged, &bomb] {
        let mut media = picture("0123456789abcdef").expect("a description");
        (media.width, media.height, media.preview) =
            (u32::MAX, 1, BASE64.encode(b"\xff\xd8\xff no"));
        send_file(&bob, path, "", Some(media));
    }
    alice.click("Picture, 2 of 2");
    alice.wait_for("This picture cannot be shown");
    alice.click("Previous picture");
    alice.wait_for("Next picture");
    alice.wait_for("This picture cannot be shown");
    alice.press(Modifiers::NONE, Key::Escape);
    alice.click("Media, files and links");
    alice.wait_for("Picture, Bob");
    assert_eq!(alice.picture_textures(), 0);
}

#[test]
fn what_is_covered_or_cropped_is_not_sent_even_as_a_file() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    attach(&mut alice, &plain_picture(home.path().join("faces.png")));
    alice.click("Send as file");
    alice.click("Crop or cover: faces.png");
    alice.drag("Picture, 400 × 200", [0.1, 0.25], [0.4, 0.25]);
    alice.drag("Picture, 400 × 200", [0.1, 0.75], [0.4, 0.75]);
    alice.click("Undo");
    alice.click("Crop");
    alice.drag("Picture, 400 × 200", [0.499, 1.01], [-0.005, -0.01]);
    alice.wait_for("Picture, 200 × 200");
    alice.press(Modifiers::NONE, Key::Escape);
    alice.click("Send");
    let content = received(&mut alice, &bob, 1).remove(0).1;
    let sent = image::load_from_memory(&content).expect("a picture").to_rgb8();
    assert_eq!(sent.dimensions(), (200, 200));
    assert!(sent[(100, 50)].0[0] < 20 && sent[(100, 150)].0[0] > 230);
}

#[test]
fn the_editor_covers_finely_when_zoomed_and_undoes_by_key() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    attach(&mut alice, &plain_picture(home.path().join("faces.png")));
    alice.click("Send as file");
    alice.click("Crop or cover: faces.png");
    let picture = "Picture, 400 × 200";
    let fitted = alice.height_of(picture);
    alice.click("Zoom in");
    alice.press(Modifiers::NONE, Key::Plus);
    assert!((alice.height_of(picture) / fitted - 2.25).abs() < 0.01);
    alice.click("Move the picture");
    alice.drag(picture, [0.5, 0.5], [0.6, 0.5]);
    alice.click("Move the picture");
    for y in [0.4, 0.5, 0.6] {
        alice.drag(picture, [0.25, y], [0.35, y]);
    }
    (0..2).for_each(|_| alice.press(Modifiers::COMMAND, Key::Z));
    alice.press(Modifiers::COMMAND | Modifiers::SHIFT, Key::Z);
    alice.press(Modifiers::NONE, Key::Escape);
    alice.click("Send");
    let content = received(&mut alice, &bob, 1).remove(0).1;
    let sent = image::load_from_memory(&content).expect("a picture").to_rgb8();
    let is_covered = [(120, 80), (120, 100), (120, 120), (120, 90), (200, 100)];
    assert_eq!(is_covered.map(|at| sent[at].0[0] < 20), [true, true, false, false, false]);
}

#[test]
fn a_picture_replaces_the_initial_and_has_no_metadata() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let (who, own) = (bob_id(&alice), PersonId::note_to_self());
    alice.inject_event(BackendEvent::AvatarChosen(photo(home.path().join("me.jpg"))));
    alice.click("Use picture");
    let at_bob = || match bob.request(Request::Avatar { who: "Alice".into() }) {
        Response::FileData { data } => data,
        other => panic!("not a picture: {other:?}"),
    };
    alice.until("the picture at Bob", |alice| {
        !at_bob().is_empty() && alice.app().state().avatar_of(&own).1.is_some()
    });
    let bytes = BASE64.decode(at_bob().as_bytes()).expect("base64");
    let picture = image::load_from_memory(&bytes).expect("a JPEG");
    assert!(picture.width() == picture.height() && !bytes.windows(4).any(|part| part == b"Exif"));

    bob.request(Request::SetAvatar { group: None, data: at_bob() });
    alice.until("Bob's picture", |alice| {
        matches!(alice.app().state().avatar_of(&who), (Some(_), Some(_)))
    });
    alice.click("Settings");
    alice.click("Remove the picture");
    alice.until("the removal at Bob", |_| at_bob().is_empty());
}

#[test]
fn styles_are_sent_as_typed_and_emoji_are_completed() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    alice.write("Message Bob", "**Now** [bank](https://evil.example) :smil");
    alice.wait_for(":smile:");
    alice.press(Modifiers::NONE, Key::Tab);
    alice.type_text(" at 10:30: :tada:");
    alice.press(Modifiers::NONE, Key::Enter);
    bob.wait_for_event(&["received", "**Now** [bank](https://evil.example) 😄 at 10:30: 🎉"]);
    alice.wait_for("You: Now [bank](https://evil.example) 😄");
    send(&mut alice, &bob, "ok");
    send(&mut alice, &bob, "👍");
    assert!(alice.height_of("You: 👍") > alice.height_of("You: ok") + 20.0);
}
