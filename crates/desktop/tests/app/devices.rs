//! Linking and unlinking, with a window and a real node for each device.

use std::time::Duration;

use eframe::egui::{Key, Modifiers};
use tortalk_client::profiles::{self, Passphrase};
use tortalk_desktop::state::{Action, Page, RecoveryOp, RecoverySheet};
use tortalk_node::control::protocol::DevicesView;

use crate::backup::write_cheap_backup;
use crate::failures::friends;
use crate::support::{Window, protect, settings};

fn devices(window: &Window) -> DevicesView {
    window.app().state().devices.view.clone().unwrap_or_default()
}

/// Confirms a new recovery sheet, and waits until the profile is open again.
fn confirm_sheet(window: &mut Window) -> RecoverySheet {
    window.until("the sheet", |window| window.app().state().recovery.sheet.is_some());
    let sheet = window.app().state().recovery.sheet.clone().expect("it is shown");
    window.act(Action::ConfirmSheet);
    window.until("the result", |window| window.app().state().recovery.outcome.is_some());
    sheet
}

// req: DEV-12
#[test]
fn a_new_computer_is_linked_by_its_digits_and_later_unlinked() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut main, bob) = friends(home.path(), "main");
    bob.send("The lighthouse is open");
    main.wait_for("The lighthouse is open");
    main.act(Action::Recover(RecoveryOp::Make));
    let sheet = confirm_sheet(&mut main);
    main.act(Action::Navigate(Page::Settings));
    main.click("Devices. ");
    main.click("Link a device");
    main.wait_for("Valid for");
    let code = devices(&main).offer.expect("it is shown").link;

    let port = main.app().state().status.as_ref().expect("it has arrived").port;
    settings(&home.path().join("laptop"), Some(port));
    let mut laptop = Window::open(home.path(), "laptop");
    laptop.click("Restore from a backup");
    laptop.click("Yes, link this device to it");
    laptop.paste(&code[..60]);
    laptop.wait_for("This is not a complete linking code.");
    laptop.paste(&code[60..]);
    laptop.write("Name of this device", "Laptop");
    laptop.click("Continue");
    laptop.click("No protection");
    laptop.wait_for("Enter these digits on your main device");
    laptop.click("Start again");
    laptop.write("Paste the linking code", &code);
    laptop.write("Name of this device", "");
    laptop.press(Modifiers::COMMAND, Key::A);
    laptop.paste("New laptop");
    laptop.click("Continue");
    laptop.wait_for("Enter these digits on your main device");
    let digits = devices(&laptop).digits.expect("they are shown");
    assert!(laptop.shows(&digits));

    // A request that has arrived replaces the withdrawn one, which had other digits.
    // Starting again has closed the link, and without discovery a peer is dialled every 30 s.
    let asks = |window: &Window| window.shows("Asking to be linked: New laptop");
    main.until_within(Duration::from_secs(60), "second request", asks);
    main.write("Six digits", if digits == "000000" { "000001" } else { "000000" });
    main.press(Modifiers::NONE, Key::Enter);
    main.wait_for("These are not the digits");
    main.wait_for("Tries left: 2");
    main.write("Six digits", &digits);
    main.press(Modifiers::NONE, Key::Enter);
    main.wait_for("“New laptop” is linked");
    main.click("Done");
    laptop.click("The lighthouse is open");
    laptop.wait_for("Message Bob");

    main.click("Unlink: New laptop");
    main.click("Unlink");
    main.wait_for_absence("New laptop");
    laptop.wait_for("This device is not linked.");
    laptop.wait_for_absence("Message Bob");
    assert!(laptop.shows("The lighthouse is open"));

    // The sheet of the main device makes this one its successor, with the history.
    laptop.act(Action::Recover(RecoveryOp::Lost { address: sheet.address, code: sheet.code }));
    confirm_sheet(&mut laptop);
    laptop.wait_for_absence("This device is not linked.");
    laptop.wait_for("The lighthouse is open");
}

#[test]
fn a_profile_that_is_moved_from_a_phone_goes_on_to_link_it() {
    let home = tempfile::tempdir().expect("a folder");
    let (dir, file) = (home.path().join("phone"), home.path().join("saved"));
    settings(&dir, None);
    let own = Passphrase::new("own".to_owned());
    protect(profiles::create(&dir, "Alice", None).expect("a profile"), own.as_ref());
    write_cheap_backup(&dir, own.as_ref(), &file, "tin kettle");
    let mut alice = Window::open(home.path(), "computer");
    alice.click("Restore from a backup");
    alice.click("It is a phone");
    alice.write("Backup file", file.to_str().expect("text"));
    alice.write("Backup passphrase", "tin kettle");
    alice.click("Restore");
    alice.wait_for("Enter your passphrase to link a device.");
    alice.write("Passphrase", "tin");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("Wrong passphrase");
    alice.write("Passphrase", "tin kettle");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("Valid for");
}
