//! Backups, restores and the recovery code, through the forms.

use std::fs;
use std::ops::ControlFlow;
use std::path::Path;

use eframe::egui::{Key, Modifiers};
use tortalk_client::profiles::{self, Passphrase};
use tortalk_desktop::state::{
    Action, BackendEvent, BackupAction, BackupEvent, BackupJob, BackupStatus, JobKind, Secret,
};
use tortalk_node::UnixMillis;
use tortalk_node::control::protocol::Request;
use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile::backup::{BackupSource, Existing, Step};
use tortalk_node::profile::{self, Argon2Cost};
use tortalk_node::recovery::Code;

use crate::failures::friends;
use crate::support::{Window, protect, settings};

/// Opens a setting through the command palette, which scrolls to it.
fn go_to(window: &mut Window, setting: &str) {
    window.press(Modifiers::COMMAND, Key::K);
    window.paste(setting);
    window.press(Modifiers::NONE, Key::Enter);
}

fn replace_text(window: &mut Window, field: &str, text: &str) {
    window.write(field, "");
    window.press(Modifiers::COMMAND, Key::A);
    window.paste(text);
}

fn fill_backup_form(window: &mut Window, file: &Path) {
    window.click("Back up…");
    window.until("the focus", |window| window.has_focus("passphrase"));
    replace_text(window, "Backup file", file.to_str().expect("text"));
    window.write("Backup passphrase", "tin kettle moon");
    window.write("Confirm passphrase", "tin kettle moon");
    window.press(Modifiers::NONE, Key::Enter);
}

/// Writes a backup with the lowest Argon2 cost.
pub(crate) fn write_cheap_backup(
    dir: &Path,
    own: Option<&Passphrase>,
    file: &Path,
    passphrase: &str,
) {
    let passphrase = Passphrase::new(passphrase.to_owned()).expect("not empty");
    let source = BackupSource::open(dir, own).expect("a profile");
    let (key, carry_on) = ((&passphrase, Argon2Cost::MIN), &mut |_| ControlFlow::Continue(()));
    source.write(file, Existing::Replace, key, UnixMillis(1), carry_on).expect("a backup");
}

/// True if this process holds a POSIX lock on the file.
#[cfg(target_os = "linux")]
fn is_locked(file: &Path) -> bool {
    let inode = std::os::unix::fs::MetadataExt::ino(&fs::metadata(file).expect("a file"));
    let locks = fs::read_to_string("/proc/locks").expect("Linux lists them");
    locks.lines().any(|lock| lock.contains("POSIX") && lock.contains(&format!(":{inode} ")))
}

#[test]
fn a_backup_from_the_settings_is_restored_at_a_first_start() {
    let home = tempfile::tempdir().expect("a folder");
    let (file, (mut alice, bob)) = (home.path().join("saved"), friends(home.path(), "alice"));
    let write = |text: &str| bob.request(Request::Send { to: "Alice".into(), text: text.into() });
    write("The lighthouse is open");
    alice.wait_for("The lighthouse is open");
    go_to(&mut alice, "Backup");
    fill_backup_form(&mut alice, &file);
    alice.wait_for("Backup saved and verified");
    alice.wait_for("It does not contain disappearing messages");
    let first = fs::read(&file).expect("a backup");
    fill_backup_form(&mut alice, &file);
    alice.wait_for("A backup with this name exists.");
    assert_eq!(fs::read(&file).expect("a backup"), first);
    alice.click("Replace it");
    alice.wait_for("Backup saved and verified");
    assert_ne!(fs::read(&file).expect("a backup"), first);
    #[cfg(target_os = "linux")]
    assert!(is_locked(&home.path().join("alice/store.sqlite")));
    write("The ferry is late");
    alice.wait_for("The ferry is late");
    alice.close();

    let mut alice = Window::open(home.path(), "new");
    alice.click("Restore from a backup");
    alice.click("No, restore the backup");
    alice.write("Backup file", home.path().join("window.toml").to_str().expect("text"));
    alice.write("Backup passphrase", "tin kettle");
    alice.click("Restore");
    alice.wait_for("This file is not a torTalk backup.");
    alice.inject_event(BackendEvent::Backup(BackupEvent::Picked(file)));
    alice.until("the error to go", |alice| !alice.shows("This file is not a torTalk backup."));
    // Enter moves on from the file to the passphrase, which the failed attempt has wiped.
    alice.press(Modifiers::NONE, Key::Enter);
    alice.paste("tin kettle");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("This is not the passphrase of this backup.");
    assert!(!home.path().join("new").exists());
    alice.paste("tin kettle moon\n");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("Your backup was restored.");
    alice.wait_for("Later changes are undone");
    alice.wait_for("that they have not deleted. Your later private messages are not restored.");
    alice.wait_for("The ferry is late");
    alice.click("The ferry is late");
    alice.wait_for("The lighthouse is open");
}

#[test]
fn an_open_profile_is_replaced_from_the_settings_or_reopened() {
    let home = tempfile::tempdir().expect("a folder");
    let (file, (mut alice, bob)) = (home.path().join("saved"), friends(home.path(), "alice"));
    go_to(&mut alice, "Backup");
    fill_backup_form(&mut alice, &file);
    alice.wait_for("Backup saved and verified");
    alice.act(Action::SetName("Renamed".into()));
    alice.until("the new name", |alice| alice.app().state().me.name == "Renamed");

    go_to(&mut alice, "Restore from a backup");
    alice.click("Restore…");
    alice.wait_for("The present profile is not deleted.");
    bob.request(Request::Send { to: "Alice".into(), text: "Are you back?".into() });
    alice.click("Back");
    alice.wait_for("Are you back?");
    // The message can be shown before the status has arrived.
    alice.until("the status", |alice| alice.app().state().status.is_some());
    assert_eq!(alice.app().state().me.name, "Renamed");

    go_to(&mut alice, "Restore from a backup");
    alice.click("Restore…");
    alice.write("Backup file", file.to_str().expect("text"));
    alice.write("Backup passphrase", "tin kettle moon");
    alice.click("Restore");
    alice.wait_for("Your backup was restored.");
    alice.until("the old name", |alice| alice.app().state().me.name == "Alice");
    assert!(home.path().join("alice.before-restore/store.sqlite").exists());
}

#[test]
fn a_restore_says_why_it_has_turned_safety_on() {
    let home = tempfile::tempdir().expect("a folder");
    let (dir, file) = (home.path().join("alice"), home.path().join("saved"));
    // A placeholder SOCKS port, so that the node starts no Tor of its own.
    let proxy = std::net::TcpListener::bind("127.0.0.1:0").expect("a port");
    let tor =
        format!("[server]\ntor_socks = \"socks5h://{}\"\n", proxy.local_addr().expect("bound"));
    settings(&dir, None);
    let path = dir.join("settings.toml");
    fs::write(&path, fs::read_to_string(&path).expect("a file") + &tor).expect("a disk");
    profiles::create(&dir, "Alice", None).expect("a profile");
    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("No contacts yet");
    go_to(&mut alice, "Backup");
    fill_backup_form(&mut alice, &file);
    alice.wait_for("Backup saved and verified");

    go_to(&mut alice, "Restore from a backup");
    alice.click("Restore…");
    fs::write(&path, "not TOML").expect("a disk");
    alice.write("Backup file", file.to_str().expect("text"));
    alice.write("Backup passphrase", "tin kettle moon");
    alice.click("Restore");
    alice.wait_for("Safety was off in the backup. The restore turned it on");
}

#[test]
fn a_damaged_profile_with_a_passphrase_is_replaced_by_its_backup() {
    let home = tempfile::tempdir().expect("a folder");
    let (dir, file) = (home.path().join("alice"), home.path().join("saved"));
    settings(&dir, None);
    let own = Passphrase::new("own".to_owned());
    let profile = profiles::create(&dir, "Alice", None).expect("a profile");
    protect(profile, own.as_ref());
    let unlocked = || {
        let mut alice = Window::open(home.path(), "alice");
        alice.write("Passphrase", "own");
        alice.press(Modifiers::NONE, Key::Enter);
        alice
    };
    let mut alice = unlocked();
    alice.wait_for("No contacts yet");
    go_to(&mut alice, "Backup");
    fill_backup_form(&mut alice, &file);
    alice.wait_for("Enter the passphrase of this profile.");
    alice.paste("own");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("Backup saved and verified");
    alice.close();

    // A restored profile inherits the backup's Argon2 cost, and this test goes on to unlock it.
    write_cheap_backup(&dir, own.as_ref(), &file, "tin kettle moon");
    fs::write(dir.join("store.sqlite"), "damaged").expect("a file");
    let mut alice = unlocked();
    alice.wait_for("Your database is damaged");
    alice.press(Modifiers::COMMAND, Key::L);
    alice.wait_for("Enter your passphrase");
    alice.write("Passphrase", "own");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("Your database is damaged");
    alice.click("Restore from a backup");
    alice.write("Backup file", file.to_str().expect("text"));
    alice.write("Backup passphrase", "tin kettle moon");
    alice.click("Restore");
    alice.wait_for("From now on, torTalk unlocks with the backup's passphrase.");
    alice.wait_for("No contacts yet");
    assert!(alice.app().state().can_lock());
    let aside = home.path().join("alice.before-restore/store.sqlite");
    assert_eq!(fs::read(aside).expect("it is kept"), b"damaged");
    assert_eq!(profile::opens_with(&dir, own.as_ref()), Ok(false));

    go_to(&mut alice, "Passphrase");
    alice.wait_for("An earlier copy of your chats");
    fs::remove_dir_all(home.path().join("alice.before-restore")).expect("it is there");
    alice.wait_for_absence("An earlier copy of your chats");

    // A profile that was closed for a restore does not reopen without its passphrase.
    for (modifiers, key) in [(Modifiers::NONE, Key::Escape), (Modifiers::COMMAND, Key::L)] {
        go_to(&mut alice, "Restore from a backup");
        alice.click("Restore…");
        alice.wait_for("The present profile is not deleted.");
        alice.press(modifiers, key);
        alice.wait_for("Enter your passphrase");
        alice.write("Passphrase", "tin kettle moon");
        alice.press(Modifiers::NONE, Key::Enter);
        alice.wait_for("No contacts yet");
    }

    // The lock screen offers a restore to a user who has forgotten the passphrase.
    alice.act(Action::Lock);
    alice.click("Restore from a backup");
    alice.wait_for("The present profile is not deleted.");
}

#[test]
fn a_backup_with_a_replaced_key_is_restored_only_after_a_warning() {
    let home = tempfile::tempdir().expect("a folder");
    let (dir, file) = (home.path().join("alice"), home.path().join("saved"));
    let own = Passphrase::new("own".into());
    settings(&dir, None);
    let mut profile = profiles::create(&dir, "Alice", None).expect("a profile");
    let code = profile.make_recovery(&mut OsEntropy).expect("a disk");
    write_cheap_backup(&dir, None, &file, "tin kettle");
    let next = profile.prepare_successor(&code, "", &mut OsEntropy).expect("its code");
    profile.rotate_identity(next, &mut OsEntropy, &mut |_| {}).expect("a disk");
    protect(profile, own.as_ref());
    fs::write(dir.join("store.sqlite"), "damaged").expect("a file");

    // While the profile is locked, its former keys are unknown.
    let mut alice = Window::open(home.path(), "alice");
    alice.click("Restore from a backup");
    alice.wait_for("If you have replaced your key since the backup");
    alice.click("Back");
    alice.write("Passphrase", "own");
    alice.press(Modifiers::NONE, Key::Enter);
    alice.wait_for("Your database is damaged");
    alice.click("Restore from a backup");
    alice.write("Backup file", file.to_str().expect("text"));
    alice.write("Backup passphrase", "tin kettle");
    alice.click("Restore");
    alice.wait_for("This backup holds a key that you have since replaced.");
    assert!(!home.path().join("alice.before-restore").exists());
    alice.click("Restore anyway");
    alice.wait_for("restored, but your contacts refuse its key");
    assert!(!alice.shows("resend") && alice.shows("Later changes are undone"));
    // The backup is from before the passphrase was set.
    alice.wait_for("From now on, torTalk unlocks with the backup's passphrase.");
    alice.until("the profile", |alice| alice.app().state().can_lock());
    assert_eq!(profile::needs_passphrase(&dir), Ok(true));
}

#[test]
fn progress_is_shown_and_a_cancelled_backup_is_reported_on_any_page() {
    let home = tempfile::tempdir().expect("a folder");
    let file = home.path().join("saved");
    let (mut alice, _bob) = friends(home.path(), "alice");
    alice.act(Action::Backup(BackupAction::Start(BackupJob {
        kind: JobKind::Save(Secret::new(String::new())),
        file: file.clone(),
        passphrase: Secret::new("tin kettle moon".to_owned()),
        existing: Existing::Keep,
    })));
    alice.act(Action::Backup(BackupAction::Cancel));
    alice.wait_for("The backup or restore was cancelled.");
    assert!(!file.exists());

    go_to(&mut alice, "Backup");
    let writing = BackupStatus::Running(Some((Step::Writing, 40)));
    alice.inject_event(BackendEvent::Backup(BackupEvent::Status(writing)));
    alice.wait_for("Writing the backup…");
}

#[test]
fn the_code_field_takes_a_whole_sheet_and_keeps_the_focus_after_errors() {
    let home = tempfile::tempdir().expect("a folder");
    let dir = home.path().join("alice");
    settings(&dir, None);
    let mut profile = profiles::create(&dir, "Alice", None).expect("a profile");
    let code = profile.make_recovery(&mut OsEntropy).expect("a disk").to_text();
    let sheet = tortalk_desktop::system::sheet::text(&code, &profile.bare_address());
    drop(profile);
    let mut alice = Window::open(home.path(), "alice");
    alice.wait_for("No contacts yet");
    go_to(&mut alice, "My key was stolen");
    alice.click("Recover…");
    let other = Code::from_bytes([3; 16]).to_text();
    for (typed, error) in [
        (&"ABCD-".repeat(8), "Check the whole code against your recovery sheet"),
        (&*other, "This is not the current recovery code"),
        (&sheet.replace(&**code, &code.replace('O', "0").replace('I', "1")), "Your recovery sheet"),
    ] {
        alice.until("the focus", |alice| alice.has_focus("Recovery code"));
        alice.press(Modifiers::COMMAND, Key::A);
        alice.paste(typed);
        alice.press(Modifiers::NONE, Key::Enter);
        alice.wait_for(error);
    }
}

#[test]
fn a_restore_sends_only_what_is_chosen_in_the_review() {
    let home = tempfile::tempdir().expect("a folder");
    let (file, (mut alice, bob)) =
        (home.path().join("saved"), crate::message_actions::chat(home.path()));
    let away = bob.suspend();
    for text in ["withdrawn later", "still wanted"] {
        alice.write("Message Bob", text);
        alice.press(Modifiers::NONE, Key::Enter);
        alice.wait_for(&format!("You: {text}"));
    }
    alice.close();
    write_cheap_backup(&home.path().join("alice"), None, &file, "tin kettle moon");

    let mut alice = Window::open(home.path(), "new");
    alice.click("Restore from a backup");
    alice.click("No, restore the backup");
    alice.write("Backup file", file.to_str().expect("text"));
    alice.write("Backup passphrase", "tin kettle moon");
    alice.click("Restore");
    alice.wait_for("withdrawn later");
    alice.click("still wanted");
    alice.click("Restore");
    alice.wait_for("Timers for disappearing messages are those of the backup");
    alice.close();
    let restored = profile::open(&home.path().join("new"), None).expect("a profile");
    let mut store = restored.open_store(&mut |_| {}).expect("a store");
    let unsent = profile::backup::Outbox::Review.apply(&mut store, UnixMillis(1));
    let unsent: Vec<_> = unsent.expect("readable").into_iter().map(|one| one.summary).collect();
    assert_eq!(unsent, ["still wanted"]);
    drop(away);
}
