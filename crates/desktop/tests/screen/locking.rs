//! Tests of a locked app's memory, and of the automatic lock.

use std::time::{Duration, Instant};

use tortalk_desktop::guard::Guard;
use tortalk_node::control::protocol::Request;

use crate::harness::{App, Desktop, LoginManager, Profile, wait_until};

pub(crate) const PASSPHRASE: &str = "tin kettle moon";
pub(crate) const LOCKED: &str = "Locked. No messages arrive until you unlock.";

pub(crate) fn unlock(app: &App<'_>) {
    app.wait_for(LOCKED);
    app.focus();
    app.wait_for_focus("Passphrase");
    app.type_text(&format!("{PASSPHRASE}\n"));
    app.wait_for("Note to self");
}

/// Returns a profile with a passphrase and these settings, and its keys.
pub(crate) fn guarded_profile(desktop: &Desktop, guard: Guard) -> (Profile, Vec<Vec<u8>>) {
    let alice = desktop.empty_profile("Alice");
    let keys = alice.create_and_reveal_keys("Alice", PASSPHRASE);
    guard.save(alice.dir()).expect("the folder is writable");
    (alice, keys)
}

#[test]
#[ignore = "slow: real windows"]
fn a_memory_dump_of_the_locked_app_holds_no_text_and_no_key() {
    let desktop = Desktop::new();
    let (alice, keys) = guarded_profile(&desktop, Guard::default());
    let (name, received, sent, draft) = (
        "Bartholomew Quill",
        "the ferry leaves at nine",
        "bring the blue folder",
        "half a thought",
    );
    let texts = [name, received, sent, draft, PASSPHRASE].map(|text| text.as_bytes().to_vec());
    let bob = alice.add_contact(name);
    let app = desktop.launch(&alice);
    unlock(&app);
    app.click(name);
    bob.send(received);
    app.wait_for(received);
    app.wait_for_focus("Message Bartholomew");
    app.type_text(&format!("{sent}\n{draft}"));
    bob.wait_for_message(sent);
    app.wait_for_value("Message Bartholomew", draft);
    assert_eq!(app.find_in_memory(&texts), texts);
    // At least the profile key, the identity, two mailbox keys and a sealing seed.
    let found = app.find_in_memory(&keys).len();
    assert!(found >= 5, "{found} of {} keys", keys.len());

    app.key("ctrl+l");
    app.wait_for(LOCKED);
    assert_eq!(app.find_in_memory(&[&texts[..], &keys].concat()), [b""; 0]);
    assert!(alice.try_ask(Request::Status).is_none());

    bob.send("while you were away");
    unlock(&app);
    app.wait_for_value("Message Bartholomew", draft);
    app.wait_for("while you were away");
}

#[test]
#[ignore = "slow: real windows"]
fn sleep_and_the_screen_lock_remove_the_keys_from_memory() {
    let desktop = Desktop::new();
    let login = desktop.login_manager();
    let (alice, keys) = guarded_profile(&desktop, Guard::default());
    let app = desktop.launch(&alice);
    unlock(&app);
    app.click("Settings");
    app.click("15 min");
    let signals: [fn(&LoginManager); 3] = [
        LoginManager::announce_sleep,
        LoginManager::lock_session,
        LoginManager::start_screen_saver,
    ];
    for leave in signals {
        let inhibitor = login.wait_for_inhibitor();
        assert!(!app.find_in_memory(&keys).is_empty());
        leave(&login);
        inhibitor.wait_for_release();
        assert!(app.find_in_memory(&keys).is_empty(), "the computer may sleep now");
        unlock(&app);
    }
}

#[test]
#[ignore = "slow: waits for a minute"]
fn an_idle_app_locks_in_the_tray_and_says_that_nothing_arrives() {
    let desktop = Desktop::new();
    let (tray, notifications) = (desktop.tray(), desktop.notifications());
    let guard = Guard { lock_after_minutes: 1, ..Guard::default() };
    let (alice, keys) = guarded_profile(&desktop, guard);
    let app = desktop.launch(&alice);
    let before_last_input = Instant::now();
    unlock(&app);
    tray.wait_for_icon();
    app.close_window();
    wait_until("most of the idle time", || {
        assert!(alice.try_ask(Request::Status).is_some(), "it has locked early");
        before_last_input.elapsed() > Duration::from_secs(55)
    });
    wait_until("the node to stop", || alice.try_ask(Request::Status).is_none());
    notifications.wait_for("No messages can arrive");
    assert!(app.find_in_memory(&keys).is_empty());
    assert_eq!(app.window(), None);
}
