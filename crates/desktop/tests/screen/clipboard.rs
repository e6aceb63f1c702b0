//! The clipboard, the primary selection and links, checked from the other side.

use std::io::Cursor;

use image::{DynamicImage, ImageFormat, RgbaImage};
use tortalk_desktop::system::qr::Code;
use tortalk_node::control::protocol::{Request, Response};

use crate::harness::{Button, Desktop, Selection, wait_eq, wait_for};

const COMPOSER: &str = "Message Bob";

#[test]
#[ignore = "slow: real windows"]
fn an_invite_is_exchanged_as_text() {
    let desktop = Desktop::new();
    let app = desktop.launch(&desktop.profile("Alice"));
    app.open_add_contact();
    app.wait_for("Enlarge QR code");
    app.click("More ways to share");
    app.click("Copy as image");
    app.wait_for("Copied");
    // The notice moves the buttons a frame later, so the next click could hit another one.
    app.key("Escape");
    app.wait_for_absence("Enlarge QR code");
    app.open_add_contact();
    app.wait_for("Enlarge QR code");
    app.click("Copy invite");
    let copied = || Some(desktop.selection(Selection::Clipboard));
    wait_for("the invite", || copied().filter(|text| text.starts_with("mesh:")));

    // The menu of a field in a dialog: Esc closes only the menu.
    app.click_with(Button::Right, "Their invite");
    app.wait_for("Select all");
    app.key("Escape");
    app.wait_for_absence("Select all");
    app.click_with(Button::Right, "Their invite");
    // Until the menu is open, "Paste" would match the "Paste image" button.
    app.wait_for("Select all");
    app.click("Paste");
    app.wait_for("This is your own invite");
}

#[test]
#[ignore = "slow: real windows"]
fn an_invite_is_scanned_from_a_copied_jpeg_or_file() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let app = desktop.launch(&alice);
    app.open_add_contact();
    app.wait_for("Enlarge QR code");
    let Response::Address(own) = alice.ask(Request::Address) else { panic!("no invite") };
    let picture = Code::new(&own.address).expect("it fits").picture(6);
    let side = u32::try_from(picture.size[0]).expect("it is small");
    let rgba = RgbaImage::from_raw(side, side, picture.rgba).expect("it is square");
    let mut jpeg = Cursor::new(Vec::new());
    DynamicImage::from(rgba).into_rgb8().write_to(&mut jpeg, ImageFormat::Jpeg).expect("a JPEG");
    desktop.copy_data("image/jpeg", jpeg.get_ref());
    app.click("Paste image");
    app.wait_for("This is your own invite");

    app.key("Escape");
    app.wait_for_absence("Their invite");
    let file = desktop.home().join("invite.jpg");
    std::fs::write(&file, jpeg.get_ref()).expect("a file");
    desktop.copy_data("text/uri-list", format!("file://{}\r\n", file.display()).as_bytes());
    app.open_add_contact();
    app.wait_for_focus("Their invite");
    app.key("ctrl+v");
    app.wait_for("This is your own invite");
}

#[test]
#[ignore = "slow: real windows"]
fn the_context_menu_and_the_middle_button_edit_text() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus(COMPOSER);
    let choose = |entry| {
        app.click_with(Button::Right, COMPOSER);
        app.click(entry);
        app.wait_for_absence("Select all");
    };
    app.type_text("first");
    choose("Select all");
    choose("Copy");
    wait_eq(|| desktop.selection(Selection::Clipboard), "first");
    app.type_text("second");
    app.wait_for_value(COMPOSER, "second");
    choose("Select all");
    choose("Cut");
    app.wait_for_value(COMPOSER, "");
    wait_eq(|| desktop.selection(Selection::Clipboard), "second");

    desktop.set_selection(Selection::Clipboard, "a\r\nb\r");
    choose("Paste");
    app.wait_for_value(COMPOSER, "a\nb\n");
    app.key("ctrl+a BackSpace");
    app.wait_for_value(COMPOSER, "");
    desktop.set_selection(Selection::Primary, "c\r\nd");
    app.click_with(Button::Middle, COMPOSER);
    app.wait_for_value(COMPOSER, "c\nd");
    app.key("Return");
    bob.wait_for_message("c\nd");
}

#[test]
#[ignore = "slow: real windows"]
fn the_context_menu_of_a_field_works_by_keyboard() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus(COMPOSER);
    app.type_text("first");
    // No entry, "Select all", and "Cut".
    for (open, choose) in [("Menu", "Return"), ("shift+F10", "Up Return"), ("Menu", "Down Return")]
    {
        app.key(open);
        app.wait_for("Select all");
        app.key(choose);
        app.wait_for_absence("Select all");
    }
    wait_eq(|| desktop.selection(Selection::Clipboard), "first");
    app.type_text("second ");
    // Without a selection, "Paste" is the first enabled entry.
    app.key("Menu Down Return");
    app.wait_for_value(COMPOSER, "second first");
    app.key("Return");
    wait_eq(|| bob.received(), ["second first"]);
}

#[test]
#[ignore = "slow: real windows"]
fn the_insert_and_delete_keys_paste_copy_and_cut() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus(COMPOSER);
    desktop.set_selection(Selection::Clipboard, "pasted");
    app.key("shift+Insert");
    app.wait_for_value(COMPOSER, "pasted");
    app.type_text(" twice");
    app.key("ctrl+a ctrl+Insert");
    wait_eq(|| desktop.selection(Selection::Clipboard), "pasted twice");
    app.type_text("cut");
    app.key("ctrl+a shift+Delete");
    app.wait_for_value(COMPOSER, "");
    wait_eq(|| desktop.selection(Selection::Clipboard), "cut");
}

#[test]
#[ignore = "slow: real windows"]
fn a_www_link_opens_in_the_browser_unless_cancelled() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    bob.send("www.example.org/map?x=1");
    for button in ["Cancel", "Open in browser"] {
        let bubble = app.bounds("Bob: www.example.org");
        app.click_at(Button::Left, (bubble.x + 40, bubble.center().1));
        app.wait_for("It leads to www.example.org");
        app.click(button);
        app.wait_for_absence("It leads to");
    }
    wait_eq(|| desktop.opened(), ["https://www.example.org/map?x=1"]);
}

#[test]
#[ignore = "slow: real windows"]
fn a_right_click_on_a_link_opens_the_menu_of_its_message() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    bob.send("https://example.org/a_(b), ok");
    let bubble = app.bounds("Bob: https://example.org");
    app.click_at(Button::Right, (bubble.x + 40, bubble.center().1));
    app.wait_for("Forward");
    app.click("Copy");
    wait_eq(|| desktop.selection(Selection::Clipboard), "https://example.org/a_(b), ok");
    assert!(!app.shows("It leads to"));
}

#[test]
#[ignore = "slow: real windows"]
fn a_paste_from_a_frozen_program_gives_up() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus(COMPOSER);
    let owner = desktop.copy_and_freeze();
    app.key("ctrl+v");
    app.wait_for("the program that you copied from does not respond");
    drop(owner);
    desktop.copy_data("UTF8_STRING", b"here");
    app.type_text("still ");
    app.key("ctrl+shift+v");
    app.wait_for_absence("does not respond");
    app.key("Return");
    bob.wait_for_message("still here");
}

#[test]
#[ignore = "slow: real windows"]
fn a_paste_behind_a_queued_cut_inserts_the_cut_text() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus(COMPOSER);
    let mut expected = Vec::new();
    for (text, earlier) in [("empty", None), ("replaced", Some("a secret"))] {
        if let Some(earlier) = earlier {
            desktop.set_selection(Selection::Clipboard, earlier);
        }
        app.type_text(text);
        app.wait_for_value(COMPOSER, text);
        app.while_stopped(|| app.key("ctrl+a ctrl+x ctrl+v ctrl+v Return"));
        expected.push(text.repeat(2));
        wait_eq(|| bob.received(), expected.clone());
    }
}

#[test]
#[ignore = "slow: real windows"]
fn text_is_pasted_from_a_program_that_offers_no_utf8_string() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus(COMPOSER);
    for (format, bytes, expected) in [
        ("STRING", &b"caf\xe9\r\nau lait"[..], "café\nau lait"),
        ("text/plain", "чай".as_bytes(), "чай"),
    ] {
        desktop.copy_data(format, bytes);
        app.key("ctrl+a ctrl+v");
        app.wait_for_value(COMPOSER, expected);
    }
}
