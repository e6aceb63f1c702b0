//! Two new users who share nothing but Tor, and have none installed.

use std::io::Cursor;

use tortalk_testkit::hosts::{self, Host};
use tortalk_testkit::namespace;

use crate::harness::{Desktop, Selection, wait_until};

#[test]
#[ignore = "slow: real windows and a Tor network"]
fn five_actions_each_lead_to_a_conversation() {
    if !namespace::is_inside() {
        return namespace::run("far_apart::five_actions_each_lead_to_a_conversation");
    }
    let desktop = Desktop::new();
    let program =
        hosts::unpack(env!("CARGO_BIN_EXE_tortalk-desktop"), &desktop.home().join("unpacked"));
    let (alice, bob) = (desktop.empty_profile("Alice"), desktop.empty_profile("Bob"));
    let hosts = [Host::start(1, "eth0"), Host::start(2, "eth0")];
    let start = |host: &Host, profile, name: &str| {
        let app = desktop.spawn(&mut host.wrap(&program, &desktop.app_command(profile)));
        app.focus();
        app.wait_for_focus("Your name");
        app.type_text(name);
        app.wait_for_value("Your name", name);
        app.key("Return");
        app.click("No protection");
        app.wait_for("No contacts yet");
        app.open_add_contact();
        app.wait_for("Reach further");
        app
    };
    let (bob_app, alice_app) = (start(&hosts[1], &bob, "Bob"), start(&hosts[0], &alice, "Alice"));
    hosts::start_tor_for(&desktop.home(), &[alice.dir(), bob.dir()]);

    alice_app.click("Reach further");
    alice_app.wait_for("It does not hide your IP address");
    alice_app.click("Use Tor");
    alice_app.wait_for(" until ");
    alice_app.click("Copy invite");
    wait_until("the invite is copied", || {
        desktop.selection(Selection::Clipboard).starts_with("mesh:")
    });

    bob_app.focus();
    bob_app.key("ctrl+v");
    bob_app.wait_for("This invite works through Tor");
    bob_app.key("Return");
    bob_app.wait_for("It does not hide your IP address");
    bob_app.click("Use Tor");
    bob_app.wait_for_focus("Message Alice");
    bob_app.type_text("Is the bridge open?\n");
    bob.wait_for_message("Is the bridge open?");

    alice_app.focus();
    alice_app.click("Accept");
    alice_app.wait_for("Is the bridge open?");
    let photo = image::RgbImage::from_fn(400, 300, |x, y| {
        image::Rgb([8, 16, 24].map(|bits| ((x * y).wrapping_mul(2_654_435_761) >> bits) as u8))
    });
    let mut file = Cursor::new(Vec::new());
    photo.write_to(&mut file, image::ImageFormat::Png).expect("a PNG");
    desktop.copy_data("image/png", file.get_ref());
    alice_app.key("ctrl+v");
    alice_app.wait_for("Picture, 400 × 300");
    alice_app.key("Return");
    alice_app.wait_for("View picture");
    bob_app.focus();
    bob_app.wait_for("View picture");
    bob_app.wait_for("On Alice's device");
}
