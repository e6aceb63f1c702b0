//! Dropping, pasting and saving files, and voice messages, checked from the other side.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Stdio;

use image::{Rgb, RgbImage};
use tortalk_desktop::system::qr::Code;
use tortalk_node::control::protocol::{FileKind, Request, Response};

use crate::harness::{Button, Desktop, Drag, Selection, uri_list, wait_eq, wait_until};

#[test]
#[ignore = "slow: real windows"]
fn dropped_files_are_attached_in_a_chat_and_scanned_elsewhere() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.wait_for("Bob");
    let Response::Address(own) = alice.ask(Request::Address) else { panic!("no invite") };
    let code = Code::new(&own.address).expect("it fits").picture(4);
    let [width, height] = code.size.map(|side| u32::try_from(side).expect("it is small"));
    let invite = desktop.home().join("invite.png");
    image::save_buffer(&invite, &code.rgba, width, height, image::ColorType::Rgba8).expect("a PNG");
    Drag::start(&desktop, &app, &[&invite]).drop_files();
    app.wait_for("This is your own invite");
    app.key("Escape");
    app.wait_for_absence("This is your own invite");

    app.click("Bob");
    app.wait_for_focus("Message Bob");
    let (file, folder) = (desktop.home().join("city map.pdf"), desktop.home().join("forms"));
    fs::write(&file, vec![7; 300_000]).expect("a file");
    fs::create_dir(&folder).expect("a folder");
    fs::write(folder.join("form.txt"), "Name:").expect("a file");
    let drag = Drag::start(&desktop, &app, &[&file, &folder]);
    app.wait_for("Drop to attach for Bob");
    drag.drop_files();
    app.wait_for("Attachments: 2");
    app.wait_for_focus("Add a caption");
    app.type_text("Both\n");
    assert!(bob.wait_for_file("city map.pdf").1 == vec![7; 300_000]);
    let archive = bob.wait_for_file("forms.zip").1;
    let archive = String::from_utf8_lossy(&archive);
    assert!(archive.contains("form.txt") && archive.contains("Name:"), "{archive:?}");
    app.wait_for("You: city map.pdf · Both");
}

#[test]
#[ignore = "slow: real windows"]
fn a_picture_and_copied_files_are_pasted_but_a_path_stays_text() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    let (picture, file) = (desktop.home().join("shot.png"), desktop.home().join("a note.txt"));
    // Noise makes it larger than the 1 MiB from which xclip transfers in several steps.
    let mut state = 1_u32;
    let mut noise = RgbImage::from_fn(800, 600, |_, _| {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        let [r, g, b, _] = state.to_be_bytes();
        Rgb([r, g, b])
    });
    noise[(10, 10)] = Rgb([0, 90, 200]);
    noise.save(&picture).expect("a PNG");
    fs::write(&file, "Bring tea").expect("a file");

    desktop.copy_data("image/png", &fs::read(&picture).expect("it was written"));
    app.key("ctrl+v");
    app.wait_for("Picture, 800 × 600");
    desktop.copy_data("text/uri-list", uri_list(&[&file]).as_bytes());
    app.key("ctrl+v");
    app.wait_for("a note.txt");
    app.wait_for_value("Add a caption", "");
    app.key("Return");
    let pasted = image::load_from_memory(&bob.wait_for_file("picture.png").1).expect("a picture");
    assert_eq!(pasted.to_rgb8()[(10, 10)], Rgb([0, 90, 200]));
    assert_eq!(bob.wait_for_file("a note.txt").1, b"Bring tea");
    app.wait_for("View picture");

    let path = file.display().to_string();
    desktop.set_selection(Selection::Clipboard, &path);
    app.key("ctrl+v");
    app.wait_for_value("Message Bob", &path);
    app.key("Return");
    bob.wait_for_message(&path);
    assert!(!app.shows("Attachments:"));
}

#[test]
#[ignore = "slow: real windows"]
fn a_paste_attaches_a_jpeg_or_says_why_nothing_was_attached() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    desktop.copy_data("image/jpeg", b"not a picture");
    app.key("ctrl+v");
    app.wait_for("The clipboard has no text, file or picture");

    let file = desktop.home().join("a.jpg");
    RgbImage::from_pixel(640, 480, Rgb([0, 90, 200])).save(&file).expect("a JPEG");
    desktop.copy_data("image/jpeg", &fs::read(&file).expect("it was written"));
    app.type_text("Look");
    app.wait_for_absence("The clipboard has no");
    app.key("Return");
    bob.wait_for_message("Look");
    app.key("Up");
    app.wait_for_focus("Edit message");
    app.key("ctrl+v");
    app.wait_for("Nothing can be attached while you edit");
    app.key("Escape");
    app.wait_for_focus("Message Bob");
    app.wait_for_absence("Nothing can be attached");
    desktop.copy_data("application/x-unknown", b"unknown");
    app.key("ctrl+v");
    app.wait_for("The clipboard has no");
    desktop.copy_data("image/jpeg", &fs::read(&file).expect("it was written"));
    app.key("ctrl+v");
    app.wait_for("Picture, 640 × 480");
    app.wait_for_absence("The clipboard has no");

    let paste_from_menu = || {
        app.click_with(Button::Right, "Add a caption");
        app.click("Paste");
    };
    let webp = desktop.home().join("b.webp");
    RgbImage::new(30, 20).save(&webp).expect("a WebP");
    let gif = b"GIF89a\x01\0\x01\0\x80\0\0\0\0\0\xff\xff\xff\
        ,\0\0\0\0\x01\0\x01\0\0\x02\x02\x44\x01\0;";
    for (format, data, size) in [
        ("image/webp", &fs::read(&webp).expect("it was written")[..], "30 × 20"),
        ("image/gif", gif, "1 × 1"),
    ] {
        desktop.copy_data(format, data);
        paste_from_menu();
        app.wait_for(&format!("Picture, {size}"));
    }

    let uri = uri_list(&[&file]).replace("file://", "file://localhost");
    desktop.copy_data("text/uri-list", uri.as_bytes());
    app.key("ctrl+v");
    app.wait_for("a.jpg, ");

    let latin1 = <std::ffi::OsStr as std::os::unix::ffi::OsStrExt>::from_bytes(b"caf\xe9.txt");
    fs::write(desktop.home().join(latin1), "text").expect("a file");
    desktop.copy_data("text/uri-list", uri.replace("a.jpg", "caf%E9.txt").as_bytes());
    app.key("shift+Insert");
    app.wait_for(".txt, 4");
}

#[test]
#[ignore = "slow: real windows"]
fn a_picture_is_copied_from_its_menu_and_from_the_viewer() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    let (picture, file) =
        (RgbImage::from_pixel(900, 700, Rgb([0, 90, 200])), desktop.home().join("a.png"));
    picture.save(&file).expect("a PNG");
    desktop.copy_data("image/png", &fs::read(&file).expect("it was written"));
    app.key("ctrl+v");
    app.wait_for("Picture, 900 × 700");
    app.key("Return");
    let is_copied = || {
        let mut xclip = desktop.command("timeout");
        xclip.args(["10", "xclip", "-out", "-selection", "clipboard", "-t", "image/png"]);
        let bytes = xclip.stdout(Stdio::piped()).output().expect("xclip runs").stdout;
        image::load_from_memory(&bytes).is_ok_and(|copied| copied.to_rgb8() == picture)
    };
    desktop.set_selection(Selection::Clipboard, "text");
    app.click_with(Button::Right, "View picture");
    app.click("More actions");
    app.click("Copy image");
    wait_until("the picture on the clipboard", is_copied);

    desktop.set_selection(Selection::Clipboard, "text");
    app.click("View picture");
    app.wait_for("Zoom in");
    app.key("ctrl+c");
    wait_until("the picture on the clipboard", is_copied);
}

#[test]
#[ignore = "slow: real windows"]
fn a_received_file_notifies_and_is_saved_but_never_opened() {
    let desktop = Desktop::new();
    desktop.set_prefs("notifications = \"all\"\n");
    let notifications = desktop.notifications();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.wait_for("Bob");
    let (source, downloads) = (desktop.home().join("run.sh"), desktop.home().join("Downloads"));
    fs::write(&source, vec![b'#'; 200_000]).expect("a file");
    fs::create_dir(&downloads).expect("a folder");
    fs::write(downloads.join("run.sh"), "mine").expect("a file");
    bob.send_file(&source, "Try this");
    notifications.wait_for("run.sh · Try this");
    app.click("Bob");
    app.click("Save to Downloads: run.sh");
    app.wait_for("Saved in Downloads");

    let all =
        fs::read_dir(&downloads).expect("the folder").map(|one| one.expect("an entry").path());
    let copies: Vec<_> = all.filter(|path| !path.ends_with("run.sh")).collect();
    let [copy] = &copies[..] else { panic!("not one copy: {copies:?}") };
    assert!(fs::read(copy).expect("the copy") == vec![b'#'; 200_000]);
    assert_eq!(copy.metadata().expect("the copy").permissions().mode() & 0o111, 0);
    assert_eq!(fs::read(downloads.join("run.sh")).expect("it stays"), b"mine");
    app.click("Show in folder: run.sh");
    wait_eq(|| desktop.opened(), [downloads.display().to_string()]);
}

#[test]
#[ignore = "slow: real windows"]
fn the_next_voice_message_plays_by_itself() {
    let mut desktop = Desktop::new();
    desktop.start_sound_server();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    let buttons = || {
        let all = app.labels().into_iter();
        Vec::from_iter(all.filter(|name| name == "Play" || name == "Pause playback")).join(", ")
    };
    app.click("Bob");
    for expected in ["Play", "Play, Play"] {
        app.click("Record a voice message");
        let seconds = |name: &str| name.strip_prefix("Recording 0:")?.parse::<u32>().ok();
        wait_until("five seconds", || app.labels().iter().any(|name| seconds(name) >= Some(5)));
        app.click("Send recording");
        wait_eq(buttons, expected.to_owned());
    }
    app.click("Play");
    for expected in ["Pause playback, Play", "Play, Pause playback", "Play, Play"] {
        wait_eq(buttons, expected.to_owned());
    }
}

#[test]
#[ignore = "slow: real windows"]
fn a_voice_message_is_discarded_or_sent_and_played() {
    let mut desktop = Desktop::new();
    desktop.start_sound_server();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    let streams =
        |kind| desktop.run("pactl", &["list", "short", kind]).expect("it answers").lines().count();
    app.click("Bob");
    app.click("Record a voice message");
    wait_eq(|| streams("source-outputs"), 1);
    app.key("Escape");
    wait_eq(|| streams("source-outputs"), 0);

    let record = || {
        app.click("Record a voice message");
        let seconds = |name: &str| name.strip_prefix("Recording 0:")?.parse::<u32>().ok();
        wait_until("eight seconds", || app.labels().iter().any(|name| seconds(name) >= Some(8)));
    };
    record();
    app.click("Stop recording");
    app.click("Play");
    wait_eq(|| streams("sink-inputs"), 1);
    app.click("Pause");
    app.click("Remove Voice message");
    wait_eq(|| streams("sink-inputs"), 0);

    // Blocking takes the controls away, so it ends the recording.
    record();
    alice.ask(Request::Block { who: "Bob".into() });
    wait_eq(|| streams("source-outputs"), 0);
    alice.ask(Request::Unblock { who: "Bob".into() });
    app.click("Remove Voice message");

    record();
    app.click("Send recording");
    let (file, content) = bob.wait_for_file("voice.opus");
    assert!(
        file.kind == FileKind::Voice && file.duration_ms >= 8000 && content.starts_with(b"OggS")
    );
    assert_eq!((streams("source-outputs"), streams("sink-inputs")), (0, 0));

    app.click("Position: 0:00");
    app.wait_for_absence("Position: 0:00");
    app.key("Left Left Left Left");
    app.wait_for("Position: 0:00");
    app.key("Right");
    app.wait_for("Position: 0:05");
    app.click("Play");
    wait_eq(|| streams("sink-inputs"), 1);
    // It plays to the end, and returns to the start.
    app.wait_for("Position: 0:00");
    wait_eq(|| streams("sink-inputs"), 0);

    app.click("Play");
    app.key("ctrl+comma");
    app.wait_for("Stop playback");
    wait_eq(|| streams("sink-inputs"), 1);
    app.click("Speed");
    app.wait_for("1.5×");
    app.wait_for_absence("Stop playback");
    wait_eq(|| streams("sink-inputs"), 0);
}

#[test]
#[ignore = "slow: real windows"]
fn a_dropped_file_waits_for_a_backlog_of_input() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let (_carol, bob) = (alice.add_contact("Carol"), alice.add_contact("Bob"));
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    let file = desktop.home().join("for Carol.txt");
    fs::write(&file, "private").expect("a file");
    let drag = Drag::start(&desktop, &app, &[&file]);
    app.wait_for("Drop to attach for Bob");
    app.while_stopped(|| {
        app.type_text("bye\n");
        app.key("alt+Down");
        drag.release();
    });
    wait_eq(|| bob.received(), ["bye"]);
    app.wait_for("Attachments: 1");
    app.key("alt+Up");
    app.wait_for("Carol, Draft: Attachments: 1");
}

#[test]
#[ignore = "slow: real windows"]
fn a_non_ascii_name_is_chosen_in_a_locale_that_is_not_installed() {
    let desktop = Desktop::new();
    desktop.install_file_dialog();
    fs::write(desktop.home().join("ü.txt"), "umlaut").expect("a file");
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.spawn(desktop.app_command(&alice).env("LANG", "en_ZZ.UTF-8"));
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.key("ctrl+o");
    app.wait_for_focus("Add a caption");
    app.key("Return");
    assert_eq!(bob.wait_for_file("ü.txt").1, b"umlaut");
}
