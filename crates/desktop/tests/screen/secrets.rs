//! The passphrase, locking and the recovery sheet.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use tortalk_client::profiles;
use tortalk_node::control::protocol::Request;
use tortalk_node::recovery::Code;

use crate::harness::{Button, Desktop, Selection, wait_eq, wait_for, wait_until};

const INTERRUPTED: &str = "stopped while a new recovery sheet was open";

#[test]
#[ignore = "slow: real windows"]
fn a_passphrase_leaves_no_undo_history_and_locks_the_app() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.type_text("half a thought");
    app.click("Settings");
    app.wait_for("Not set: anyone with this computer can read your chats.");
    assert!(!app.shows("Lock now"));
    app.click("Set…");
    app.wait_for_focus("New passphrase");
    app.type_text("tin kettle moon");
    // In an ordinary field, replacing the selection records an undo step.
    app.key("ctrl+a");
    app.type_text("tin kettle moon\ttin kettle moon\n");
    app.wait_for("Set: your chats are protected");
    app.wait_for_absence("New passphrase");
    // The page moves when the confirmation expires.
    app.wait_for_absence("Your new passphrase is set.");

    app.click("Change…");
    app.wait_for_focus("Current passphrase");
    // Past the other two fields to "Show"; the disabled button is skipped.
    app.key("Tab Tab Tab Return");
    app.wait_for("Hide");
    app.click("New passphrase");
    // A second undo would empty the field again, and typing would replace a restored selection.
    app.key("ctrl+z End");
    app.type_text("x");
    app.wait_for_value("New passphrase", "x");

    app.click("Lock now");
    app.wait_for_focus("Passphrase");
    assert!(!app.shows("Bob"));
    wait_until("the node to stop", || alice.try_ask(Request::Status).is_none());
    app.close_window();
    app.wait_for_focus("Keep running");
    app.key("Escape");
    app.wait_for_focus("Passphrase");
    // A password manager may copy the line break too.
    desktop.set_selection(Selection::Clipboard, "tin kettle moon\r\n");
    app.key("ctrl+v Return");
    app.wait_for_value("Message Bob", "half a thought");

    // Locking cancels an open recovery sheet.
    app.click("Settings");
    app.click("Create");
    app.click("Copy");
    app.key("ctrl+l");
    app.wait_for_focus("Passphrase");
    app.type_text("tin kettle moon\n");
    app.wait_for("The recovery sheet that you cancelled is not valid.");
    app.wait_for_value("Message Bob", "half a thought");
    assert!(!app.shows(INTERRUPTED));
    assert_eq!(alice.status().recovery, Some(false));
}

#[test]
#[ignore = "slow: real windows"]
fn a_recovery_code_counts_only_once_its_sheet_is_confirmed() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let app = desktop.launch(&alice);
    app.click("Settings");
    app.click("Create");
    app.wait_for("Nothing changes until you confirm.");
    assert_eq!(alice.status().recovery, Some(false));
    app.click("Cancel");
    app.wait_for_absence("Your recovery sheet");
    assert_eq!(alice.status().recovery, Some(false));

    app.click("Create");
    app.click("Copy");
    let copied = || Some(desktop.selection(Selection::Clipboard));
    let sheet = wait_for("the sheet", || copied().filter(|text| text.contains("Recovery code:")));
    let code = sheet.lines().skip_while(|line| *line != "Recovery code:").nth(1).expect("a code");
    assert!(app.shows(code));
    // The notice moves the buttons.
    app.wait_for("Copied.");

    // The settings behind the dialog have buttons named "Save" too.
    let ((left, y), (right, _)) = (app.bounds("Print").center(), app.bounds("Copy").center());
    app.click_at(Button::Left, (left.midpoint(right), y));
    app.wait_for("Saved to");
    let file = desktop.home().join("torTalk recovery sheet.txt");
    assert_eq!(fs::read_to_string(&file).expect("it was saved"), sheet);
    assert_eq!(fs::metadata(&file).expect("it exists").permissions().mode() & 0o777, 0o600);

    app.click("Print");
    let page = wait_for("the PDF viewer", || desktop.opened().pop());
    let printed = desktop.run("pdftotext", &[&page, "-"]).expect("a valid PDF");
    assert!(printed.contains(code), "{printed}");

    app.click("I have stored it safely");
    app.wait_for("Created. Keep");
    wait_eq(|| Path::new(&page).exists(), false);
    assert!(!app.shows(INTERRUPTED));
    app.quit();
    let profile = profiles::open(alice.dir(), profiles::given(None)).expect("the profile opens");
    assert!(profile.is_own_code(&Code::parse(code).expect("a valid code")));
}

#[test]
#[ignore = "slow: real windows"]
fn highlighted_text_is_gone_after_a_deletion_and_after_locking() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Settings");
    app.click("Set…");
    app.wait_for_focus("New passphrase");
    app.type_text("tin kettle moon\ttin kettle moon\n");
    app.wait_for("Set: your chats are protected");
    app.click("Bob");
    let highlight = |text: &str| {
        app.wait_for_focus("Message Bob");
        app.key("ctrl+a");
        app.type_text(text);
        app.key("ctrl+a");
        wait_eq(|| desktop.selection(Selection::Primary), text);
    };
    highlight("first");
    alice.ask(Request::ClearConversation { who: "Bob".into() });
    wait_eq(|| desktop.selection(Selection::Primary), "");
    highlight("second");
    app.key("ctrl+l");
    wait_eq(|| desktop.selection(Selection::Primary), "");
}

#[test]
#[ignore = "slow: real windows"]
fn an_unconfirmed_recovery_sheet_keeps_the_app_open() {
    const ADVICE: &str = "Confirm or cancel this sheet";
    let desktop = Desktop::new();
    let tray = desktop.tray();
    let alice = desktop.profile("Alice");
    let app = desktop.launch(&alice);
    tray.wait_for_icon();
    app.click("Settings");
    let ways: [&dyn Fn(); 4] =
        [&|| app.close_window(), &|| app.key("ctrl+w"), &|| app.key("ctrl+q"), &|| {
            tray.choose("Quit torTalk")
        }];
    for close in ways {
        app.click("Create");
        app.wait_for("Nothing changes until you confirm.");
        assert!(!app.shows(ADVICE));
        close();
        app.wait_for(ADVICE);
        app.click("Cancel");
        app.wait_for_absence("Your recovery sheet");
    }
    // A signal does not ask, or the app would hold up a logout.
    app.click("Create");
    app.wait_for("Nothing changes until you confirm.");
    app.quit();
    desktop.launch(&alice).wait_for(INTERRUPTED);
}

#[test]
#[ignore = "slow: real windows"]
fn a_sheet_that_was_printed_before_a_crash_is_deleted_at_the_next_start() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let app = desktop.launch(&alice);
    app.click("Settings");
    app.click("Create");
    app.click("Print");
    let page = wait_for("the PDF viewer", || desktop.opened().pop());
    desktop.launch(&desktop.profile("Bob")).quit();
    app.kill();
    assert!(Path::new(&page).exists(), "another instance leaves an open sheet alone");
    let app = desktop.launch(&alice);
    app.wait_for(INTERRUPTED);
    wait_eq(|| Path::new(&page).exists(), false);
}

#[test]
#[ignore = "slow: real windows"]
fn a_copied_sheet_that_a_lock_has_cancelled_is_reported_after_a_restart() {
    let desktop = Desktop::new();
    let alice = desktop.empty_profile("Alice");
    alice.create("Alice", Some("tin kettle moon"));
    let start = || {
        let app = desktop.launch(&alice);
        app.wait_for_focus("Passphrase");
        app.type_text("tin kettle moon\n");
        app
    };
    let app = start();
    app.click("Settings");
    app.click("Create");
    app.click("Copy");
    app.wait_for("Copied.");
    app.key("ctrl+l");
    app.wait_for_focus("Passphrase");
    app.quit();
    start().wait_for("The recovery sheet that you cancelled is not valid.");
}
