//! A profile under the system's key store, with GNOME Keyring.

use tortalk_client::profiles::{self, ProtectedBy};
use tortalk_desktop::guard::Guard;
use tortalk_node::control::protocol::Request;
use tortalk_node::recovery::Code;

use crate::harness::{App, Desktop, wait_eq, wait_for};

/// Confirms the recovery sheet on screen, and returns its code.
fn confirm_sheet(app: &App<'_>) -> String {
    app.wait_for("This code also opens your chats");
    let code = wait_for("the code", || {
        app.labels().iter().find_map(|label| Some(Code::find(label).ok()?.to_text().to_string()))
    });
    app.click("I have stored it safely");
    code
}

fn entries(desktop: &Desktop) -> usize {
    let search = [
        "--print-reply",
        "--dest=org.freedesktop.secrets",
        "/org/freedesktop/secrets",
        "org.freedesktop.Secret.Service.SearchItems",
        "dict:string:string:service,torTalk",
    ];
    desktop.run("dbus-send", &search).expect("the key store runs").matches("object path").count()
}

#[test]
#[ignore = "slow: real windows"]
fn a_profile_made_in_the_key_store_survives_its_loss() {
    let desktop = Desktop::new();
    let alice = desktop.empty_profile("Alice");
    let app = desktop.launch(&alice);
    app.wait_for_focus("Your name");
    app.type_text("Alice\n");
    // Without a key store, the app does not fall back to an unprotected profile.
    app.click("System key store");
    app.wait_for("The system key store cannot be used");
    assert!(!alice.dir().join("identity.bin").exists());

    let store = desktop.key_store("first");
    app.click("System key store");
    let code = confirm_sheet(&app);
    app.wait_for("No contacts yet");
    let identity = alice.status().identity;
    assert!(matches!(profiles::protection(alice.dir()), Ok(ProtectedBy::KeyStore(_))));
    app.quit();

    drop(store);
    let app = desktop.launch(&alice);
    app.wait_for("The key store did not open");
    let _store = desktop.key_store("second");
    app.click("Try again");
    app.wait_for_focus("Recovery code");
    app.type_text(&format!("{}\n", *Code::from_bytes([7; 16]).to_text()));
    app.wait_for("This is not the code of this profile");
    assert!(alice.try_ask(Request::Status).is_none());
    app.wait_for_focus("Recovery code");
    app.type_text(&format!("{code}\n"));
    app.wait_for("No contacts yet");
    app.quit();

    // The second store now has the key.
    let app = desktop.launch(&alice);
    app.wait_for("No contacts yet");
    assert_eq!(alice.status().identity, identity);
}

#[test]
#[ignore = "slow: real windows"]
fn erasing_at_once_removes_the_entry_from_the_key_store() {
    let desktop = Desktop::new();
    let alice = desktop.empty_profile("Alice");
    let _store = desktop.key_store("keyring");
    let app = desktop.launch(&alice);
    app.wait_for_focus("Your name");
    app.type_text("Alice\n");
    app.click("System key store");
    confirm_sheet(&app);
    app.wait_for("No contacts yet");
    app.quit();
    let armed = Guard { erase_at_once: true, ..Guard::default() };
    armed.save(alice.dir()).expect("the folder is writable");
    let app = desktop.launch(&alice);
    app.wait_for("No contacts yet");
    assert_eq!(entries(&desktop), 1);
    app.key("ctrl+shift+F12");
    app.wait_for("The profile was deleted.");
    assert_eq!(entries(&desktop), 0);
}

#[test]
#[ignore = "slow: real windows"]
fn an_existing_profile_enters_the_key_store_and_leaves_it() {
    let desktop = Desktop::new();
    let alice = desktop.empty_profile("Alice");
    drop(profiles::create(alice.dir(), "Alice", None).expect("a new profile"));
    let _store = desktop.key_store("keyring");
    let app = desktop.launch(&alice);
    app.click("Choose protection");
    app.click("System key store");
    confirm_sheet(&app);
    app.wait_for("The key store now protects your chats");
    assert!(matches!(profiles::protection(alice.dir()), Ok(ProtectedBy::KeyStore(_))));

    app.key("ctrl+l");
    app.wait_for("torTalk is locked");
    app.focus();
    app.click("Unlock");
    app.click("Settings");
    app.click("Choose protection");
    app.click("No protection");
    app.click("Remove protection");
    app.wait_for("Your chats are no longer protected");
    wait_eq(|| profiles::protection(alice.dir()), Ok(ProtectedBy::Nothing));
}
