//! Files and pictures between the app and a real node.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use eframe::egui::{Color32, ColorImage, Event, Key, Modifiers};
use image::{Rgb, RgbImage};
use tortalk_desktop::state::files::{FileAction, OutboxAction};
use tortalk_desktop::state::{Action, BackendEvent, Page, PersonId};
use tortalk_desktop::system::qr::Code;
use tortalk_node::control::protocol::{
    FileKind, FileMedia, FileState, Request, Response, TimelineItem,
};

use crate::message_actions::{chat, wait_until_gone};
use crate::support::{TestPeer, Window};

pub(crate) fn bob_id(alice: &Window) -> PersonId {
    alice.app().state().people.keys().next().expect("Bob is a contact").clone()
}

pub(crate) fn attach(alice: &mut Window, path: &Path) {
    let add = FileAction::Outbox(OutboxAction::Add(vec![path.to_owned()]));
    alice.act(Action::File(bob_id(alice), add));
}

fn write(path: PathBuf, bytes: usize) -> PathBuf {
    fs::create_dir_all(path.parent().expect("it has a folder")).expect("a folder");
    fs::write(&path, (0..bytes).map(|at| (at % 251) as u8).collect::<Vec<_>>()).expect("a file");
    path
}

/// Writes a JPEG that is too large to be inline, with a GPS position in its metadata.
pub(crate) fn photo(path: PathBuf) -> PathBuf {
    let noise = |x: u32, y: u32| ((x * 7919 + y * 104_729).wrapping_mul(2_654_435_761) >> 24) as u8;
    RgbImage::from_fn(640, 480, |x, y| Rgb([noise(x, y), noise(y, x), 90]))
        .save(&path)
        .expect("a JPEG");
    let mut exif = b"Exif\0\0MM\0\x2a\0\0\0\x08".to_vec();
    // One entry that points to the GPS directory, which holds a latitude.
    exif.extend(b"\0\x01\x88\x25\0\x04\0\0\0\x01\0\0\0\x1a\0\0\0\0");
    exif.extend(b"\0\x01\0\x02\0\x05\0\0\0\x03\0\0\0\x2c\0\0\0\0");
    exif.extend([52_u32, 1, 31, 1, 12, 1].into_iter().flat_map(u32::to_be_bytes));
    let length = u16::try_from(exif.len() + 2).expect("it is short").to_be_bytes();
    let mut jpeg = fs::read(&path).expect("it was written");
    jpeg.splice(2..2, [0xff, 0xe1].into_iter().chain(length).chain(exif));
    fs::write(&path, jpeg).expect("a file");
    path
}

fn send_file(bob: &TestPeer, path: &Path, kind: FileKind, caption: &str) -> String {
    let mut media = FileMedia::default();
    (media.kind, media.width, media.height) = (kind, 640, 480);
    let request = Request::SendFile {
        to: "Alice".into(),
        path: Some(path.display().to_string()),
        stage: None,
        name: None,
        caption: caption.into(),
        reply_to: None,
        media: (kind != FileKind::File).then(|| Box::new(media)),
    };
    let Response::Queued(queued) = bob.request(request) else { panic!("not queued") };
    queued.message_id
}

/// Waits until Bob has this many files from Alice, and returns them in order with their content.
pub(crate) fn received(
    alice: &mut Window,
    bob: &TestPeer,
    count: usize,
) -> Vec<(TimelineItem, Vec<u8>)> {
    let complete = || {
        let is_complete = |item: &TimelineItem| {
            let state = item.file.as_ref().map(|file| file.state);
            item.message.direction == "in" && state == Some(FileState::Complete)
        };
        bob.timeline().into_iter().rev().filter(is_complete).collect::<Vec<_>>()
    };
    alice.until("the files at Bob", |_| complete().len() == count);
    let folder = tempfile::tempdir().expect("a folder");
    let read = |item: TimelineItem| {
        let (id, to) = (item.message.message_id.clone(), folder.path().display().to_string());
        let Response::Saved { path } = bob.request(Request::SaveFile { id, to, name: None }) else {
            panic!("not saved")
        };
        (item, fs::read(path).expect("the copy exists"))
    };
    complete().into_iter().map(read).collect()
}

#[test]
fn a_folder_is_one_zip_with_hidden_files_only_on_request() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let folder = home.path().join("trip");
    for name in ["deep/a.txt", ".env"] {
        write(folder.join(name), 70_000);
    }
    for count in [1, 2] {
        attach(&mut alice, &folder);
        alice.wait_for("are left out");
        if count == 2 {
            alice.click("Hidden files");
            alice.wait_for("are included");
        }
        alice.click("Send");
        let (_, zip) = received(&mut alice, &bob, count).pop().expect("a file");
        let has = |path| String::from_utf8_lossy(&zip).contains(path);
        assert_eq!([has("trip/deep/a.txt"), has("trip/.env")], [true, count == 2]);
    }
}

#[test]
fn the_up_key_edits_the_last_caption() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    attach(&mut alice, &write(home.path().join("map.pdf"), 5));
    alice.wait_for("Attachments: 1");
    alice.write("Add a caption", "The wa");
    alice.press(Modifiers::NONE, Key::Enter);
    received(&mut alice, &bob, 1);
    alice.wait_for("You: map.pdf");
    alice.wait_for_absence("Preparing");
    alice.press(Modifiers::NONE, Key::ArrowUp);
    alice.type_text("y");
    alice.press(Modifiers::NONE, Key::Enter);
    bob.wait_for_event(&["edited", "The way"]);
    alice.wait_for("Edited");
}

#[test]
fn several_files_are_sent_with_one_caption() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let folder = home.path().join("trip");
    let files = [("a.txt", 0), ("b.pdf", 200_000), ("c.txt", 5), ("deep/d.bin", 70_000)];
    let paths = files.map(|(name, bytes)| write(folder.join(name), bytes));
    for (count, path) in (1..).zip(&paths) {
        attach(&mut alice, path);
        alice.wait_for(&format!("Attachments: {count}"));
    }
    alice.click("Remove c.txt");
    alice.write("Add a caption", "For the trip");
    assert!(bob.timeline().iter().all(|item| item.file.is_none()), "nothing is sent before Send");
    alice.press(Modifiers::NONE, Key::Enter);

    let got = received(&mut alice, &bob, 3);
    let expected = [(&paths[0], "For the trip"), (&paths[1], ""), (&paths[3], "")];
    for ((item, content), (path, caption)) in got.iter().zip(expected) {
        assert_eq!(item.message.text.as_deref(), Some(caption));
        assert!(*content == fs::read(path).expect("the original"), "{path:?}");
    }
    alice.wait_for("b.pdf, 195\u{a0}KiB, Bob has the file");
    alice.wait_for("Bob, d.bin");
    alice.wait_for_absence("Preparing");
}

#[test]
fn a_picture_loses_its_location_unless_it_is_sent_as_a_file() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let photo = photo(home.path().join("IMG_1.jpg"));
    attach(&mut alice, &photo);
    alice.click("Send as file");
    alice.wait_for("IMG_1.jpg contains location data, which is sent");
    alice.click("Send");
    alice.wait_for("You: IMG_1.jpg");
    alice.choose("You: IMG_1.jpg", "Forward");
    alice.wait_for("A file contains location data, which is forwarded");
    alice.click("Cancel");
    alice.choose("You: IMG_1.jpg", "Delete for me");
    alice.click("Details");
    alice.wait_for("Files that Bob has not downloaded yet stay available");
    alice.click("Cancel");

    attach(&mut alice, &photo);
    alice.wait_for("Location and other metadata are removed");
    alice.click("Send");
    let got = received(&mut alice, &bob, 2);
    assert!(got[0].1 == fs::read(&photo).expect("the original"));
    let file = got[1].0.file.as_ref().expect("a file");
    assert_eq!((file.kind, file.width, file.has_preview), (FileKind::Picture, 640, true));
    assert!(!file.name.contains("IMG") && !got[1].1.windows(4).any(|bytes| bytes == b"Exif"));
    alice.wait_for("View picture");
}

#[test]
fn metadata_is_not_said_to_be_removed_from_a_file_that_is_sent_unchanged() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, _bob) = chat(home.path());
    attach(&mut alice, &photo(home.path().join("IMG_1.jpg")));
    alice.wait_for("Location and other metadata are removed");
    attach(&mut alice, &write(home.path().join("scan.tiff"), 1_000));
    alice.wait_for("that is found: 1 of the files, starting with scan.tiff");
    assert!(!alice.shows("Location and other metadata are removed"));
}

#[test]
fn a_picture_that_cannot_be_converted_returns_to_the_composer_with_its_caption() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let broken = home.path().join("broken.png");
    fs::write(&broken, b"\x89PNG\r\n\x1a\n and nothing else").expect("a file");
    attach(&mut alice, &broken);
    alice.write("Add a caption", "Look");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("Details: broken.png");
    // The failed thumbnail adds a note, which moves the switch.
    alice.wait_for("broken.png: This picture could not be read or converted");
    assert_eq!(alice.app().state().notes.draft(&bob_id(&alice)), "Look");
    alice.click("Send as file");
    alice.click("Send");
    assert_eq!(received(&mut alice, &bob, 1)[0].0.message.text.as_deref(), Some("Look"));
}

#[test]
fn a_pasted_picture_that_cannot_be_converted_is_not_said_to_be_sendable_as_a_file() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, _bob) = chat(home.path());
    alice.send_input(Event::PasteImage(Arc::new(ColorImage::filled([70_000, 1], Color32::RED))));
    alice.wait_for("Picture, 70000 × 1");
    alice.click("Send");
    alice.wait_for("Save it as a file, and attach that. Details");
    assert!(!alice.shows("Send as file"));
}

#[test]
fn a_received_picture_is_viewed_and_leaves_memory_with_its_message() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let id = send_file(&bob, &photo(home.path().join("a.jpg")), FileKind::Picture, "The bridge");
    alice.wait_for("View picture");
    alice.choose("Bob: Picture · The bridge", "Reply");
    alice.wait_for("Replying to Bob: Picture · The bridge");
    alice.click("View picture");
    alice.wait_for("Picture, 640 × 480");
    assert!(alice.picture_textures() > 0);

    bob.request(Request::DeleteForEveryone { id });
    alice.wait_for_absence("Picture viewer");
    wait_until_gone(&mut alice, "The bridge");
    assert_eq!((alice.app().state().files.media.bytes(), alice.picture_textures()), (0, 0));

    // Anything can claim to be a picture.
    send_file(&bob, &write(home.path().join("b.jpg"), 100), FileKind::Picture, "");
    alice.wait_for("This picture cannot be shown");
}

#[test]
fn a_picture_that_only_the_viewer_has_shown_is_read() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let (who, photo) = (bob_id(&alice), photo(home.path().join("a.jpg")));
    alice.act(Action::Navigate(Page::Settings));
    let ids: Vec<_> = (0..6).map(|_| send_file(&bob, &photo, FileKind::Picture, "")).collect();
    alice.until("all pictures", |alice| alice.app().state().unread() == 6);
    alice.act(Action::Navigate(Page::Chat(who.clone())));
    let last = |alice: &Window| alice.app().state().thread_of(&who)?.find(&ids[5]).cloned();
    alice.until("the last one", |alice| {
        last(alice).and_then(|item| item.file).is_some_and(|file| file.readable)
    });
    assert_eq!(last(&alice).and_then(|item| item.message.read), Some(false));
    alice.act(Action::OpenDialog(tortalk_desktop::state::Dialog::Picture(
        who.clone(),
        ids[5].clone(),
    )));
    alice.until("the mark", |alice| last(alice).and_then(|item| item.message.read) == Some(true));
}

#[test]
fn locking_drops_pictures_and_attachments() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let pixels = Arc::new(ColorImage::filled([30, 20], Color32::RED));
    alice.send_input(Event::PasteImage(Arc::clone(&pixels)));
    alice.wait_for("Picture, 30 × 20");
    alice.click("Send");
    let (_, png) = received(&mut alice, &bob, 1).remove(0);
    assert_eq!(
        image::load_from_memory(&png).expect("a picture").to_rgb8()[(5, 5)],
        Rgb([255, 0, 0])
    );
    alice.wait_for("View picture");
    alice.send_input(Event::PasteImage(Arc::clone(&pixels)));
    alice.until("the thumbnail", |alice| alice.picture_textures() == 2);

    alice.inject_event(BackendEvent::HasPassphrase(true));
    alice.act(Action::Lock);
    alice.until("no textures", |alice| alice.picture_textures() == 0);
    assert_eq!((alice.app().state().files.media.bytes(), Arc::strong_count(&pixels)), (0, 1));
}

#[test]
fn a_file_is_downloaded_on_request_saved_forwarded_and_removed() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let who = bob_id(&alice);
    alice.act(Action::Navigate(Page::Settings));
    alice.until("the setting", |alice| alice.app().state().files.auto_download == Some(true));
    alice.activate("Download automatically");
    alice.until("the setting", |alice| alice.app().state().files.auto_download == Some(false));
    alice.act(Action::Back);

    let map = write(home.path().join("map.pdf"), 300_000);
    let id = send_file(&bob, &map, FileKind::File, "");
    alice.wait_for("map.pdf, 292\u{a0}KiB, Not downloaded");
    alice.click("Download: map.pdf");
    alice.wait_for("Save to Downloads: map.pdf");
    let copies = home.path().join("copies");
    alice.act(Action::File(who.clone(), FileAction::Save(id, Some(copies.clone()))));
    alice.wait_for("Saved in copies");
    assert!(alice.shows("Show in folder: map.pdf"));
    assert!(fs::read(copies.join("map.pdf")).expect("a copy") == fs::read(&map).expect("a file"));
    fs::remove_file(copies.join("map.pdf")).expect("the copy is deleted");
    alice.act(Action::SetAttended(true));
    alice.until("no claim of a copy", |alice| !alice.shows("Saved in copies"));

    alice.choose("Bob: map.pdf", "Forward");
    alice.type_text("Bob");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.press(Modifiers::NONE, Key::Enter);
    assert_eq!(received(&mut alice, &bob, 1)[0].1.len(), 300_000);
    alice.write("Search", "map.p");
    alice.until("both files", |alice| {
        alice.app().state().search.hits.as_ref().is_some_and(|hits| hits.len() == 2)
    });
    alice.act(Action::Search(String::new(), None));

    alice.act(Action::Navigate(Page::Storage));
    alice.click("Files that take space: 2");
    // Until the files are listed, the only match for "Remove" is "Remove all".
    alice.wait_for("map.pdf. 292\u{a0}KiB");
    alice.click("Remove");
    alice.click("Remove from this device");
    alice.wait_for("Files that take space: 1");
    alice.click("Remove all");
    alice.click("Remove from this device");
    alice.wait_for("Files take 0\u{a0}B");
    alice.act(Action::Navigate(Page::Chat(who)));
    alice.wait_for("Removed from torTalk on this device");
}

#[test]
fn a_download_that_has_left_its_folder_can_be_downloaded_again() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let who = bob_id(&alice);
    let id = send_file(&bob, &write(home.path().join("map.pdf"), 17 << 20), FileKind::File, "");
    alice.wait_for("Download: map.pdf");
    let folder = home.path().join("maps");
    fs::create_dir(&folder).expect("a folder");
    alice.act(Action::File(who.clone(), FileAction::Start(id, Some(folder.clone()))));
    alice.wait_for("Show in folder: map.pdf");
    alice.act(Action::Navigate(Page::Storage));
    alice.click("Files that take space: 1");
    alice.wait_for("Kept outside the profile");

    fs::remove_file(folder.join("map.pdf")).expect("the file is deleted");
    alice.act(Action::Navigate(Page::Chat(who)));
    alice.wait_for("No longer in the folder");
    assert!(!alice.shows("Show in folder"));
    alice.click("Download: map.pdf");
    alice.wait_for("Save to Downloads: map.pdf");
}

#[test]
fn removing_all_files_cancels_a_download_that_has_not_begun() {
    use tortalk_desktop::state::files::Removal;
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    alice.act(Action::Set("files.auto_download", false.into()));
    alice.until("the setting", |alice| alice.app().state().files.auto_download == Some(false));
    send_file(&bob, &write(home.path().join("map.pdf"), 300_000), FileKind::File, "");
    alice.wait_for("Not downloaded");
    drop(bob);
    alice.click("Download: map.pdf");
    alice.wait_for("Cancel transfer: map.pdf");
    alice.act(Action::File(bob_id(&alice), FileAction::Remove(Removal::All)));
    alice.wait_for("Download: map.pdf");
}

#[test]
fn a_file_without_a_route_is_announced_and_can_be_paused_and_cancelled() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    drop(bob);
    attach(&mut alice, &write(home.path().join("film.bin"), 300_000));
    alice.wait_for("wait until Bob is connected");
    alice.click("Send");
    alice.click("Pause transfer: film.bin");
    alice.wait_for("Paused");
    alice.click("Resume transfer: film.bin");
    alice.wait_for("Pause transfer: film.bin");
    alice.click("Cancel transfer: film.bin");
    alice.wait_for("Cancelled");
    alice.click("Retry transfer: film.bin");
    alice.wait_for("Pause transfer: film.bin");
}

#[test]
fn an_attached_invite_can_still_be_added() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, _bob) = chat(home.path());
    let carol = TestPeer::start(home.path(), "Carol", None);
    let Response::Address(invite) = carol.request(Request::Address) else { panic!("no invite") };
    let code = Code::new(&invite.address).expect("it fits").picture(4);
    let [width, height] = code.size.map(|side| u32::try_from(side).expect("it is small"));
    let path = home.path().join("invite.png");
    image::save_buffer(&path, &code.rgba, width, height, image::ColorType::Rgba8).expect("a PNG");
    attach(&mut alice, &path);
    alice.click("Add the contact whose invite is in this picture");
    alice.wait_for("Say hello");
}

#[test]
fn a_file_that_is_not_copied_asks_for_its_original_until_it_is_received() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let (original, moved) = (home.path().join("film.bin"), home.path().join("moved.bin"));
    fs::File::create(&original).and_then(|file| file.set_len((64 << 20) + 1)).expect("a file");
    attach(&mut alice, &original);
    alice.wait_for("Files over 64\u{a0}MiB are not copied. Do not move, change or delete film.bin");
    alice.click("Send");
    alice.wait_for("Do not move, change or delete the original until Bob has the file");

    let offer = || bob.timeline().into_iter().find(|item| item.file.is_some());
    alice.until("the offer", |_| offer().is_some());
    fs::rename(&original, &moved).expect("it is moved");
    bob.request(Request::StartFile {
        id: offer().expect("it is there").message.message_id,
        to: None,
    });
    alice.wait_for("The original file was moved, changed or deleted");
    alice.wait_for(&format!("Restore it as {} and retry", original.display()));

    fs::rename(&moved, &original).expect("it is moved back");
    alice.click("Retry transfer: film.bin");
    alice.wait_for("MiB, Bob has the file");
    assert!(!alice.shows("the original"));
}

#[test]
fn the_storage_page_offers_no_removal_that_frees_nothing() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    send_file(&bob, &write(home.path().join("note.txt"), 100), FileKind::File, "");
    alice.wait_for("Save to Downloads: note.txt");
    alice.act(Action::Navigate(Page::Storage));
    alice.click("Files that take space: 1");
    alice.wait_for("Part of its message");
    assert!(!alice.shows("Remove all"));
}

#[test]
fn a_missing_attachment_is_said_to_be_moved_or_deleted() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, _bob) = chat(home.path());
    attach(&mut alice, &home.path().join("gone.txt"));
    alice.wait_for("it was moved or deleted");
    assert!(alice.shows("gone.txt"));
}

#[test]
fn a_video_loses_its_location_by_default() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, bob) = chat(home.path());
    let clip = Path::new(env!("CARGO_MANIFEST_DIR")).join("../media/tests/fixtures/gps.mov");
    let has_location = |bytes: &[u8]| bytes.windows(5).any(|part| part == b"+48.8");
    let original = fs::read(&clip).expect("a fixture");
    attach(&mut alice, &clip);
    alice.wait_for("is sent only without it");
    alice.click("Send");
    let (_, sent) = received(&mut alice, &bob, 1).remove(0);
    assert_eq!((has_location(&original), has_location(&sent)), (true, false));
    assert_eq!(sent.len(), original.len());
}
