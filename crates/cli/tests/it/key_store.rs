//! Profiles under the system's key store: GNOME Keyring, on a session bus of the test's own.

use std::fs::{self, File};
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::Value;

use crate::common::{ChildGuard, Home, Outcome, Profile, wait_until};

const TEXT: &str = "the lighthouse is open";
const UNAVAILABLE: &str = "the system's key store is not available: try again, or give the \
                           recovery code with --passphrase-file";
const MISSING: &str = "the system's key store does not have this profile's key: give the recovery \
                       code with --passphrase-file";
/// No service is activated, so no dialog opens.
const BUS: &str = r#"<busconfig><type>session</type><listen>unix:path=bus</listen>
    <policy context="default"><allow send_destination="*"/><allow receive_sender="*"/>
    <allow own="*"/></policy></busconfig>"#;

/// The key store of a [`Home`]. Its entries outlive it.
struct KeyStore<'h> {
    home: &'h Home,
    daemon: ChildGuard,
    _bus: ChildGuard,
}

impl<'h> KeyStore<'h> {
    fn start(home: &'h Home) -> Self {
        let path = |name| home.path().join(name);
        fs::write(path("bus.conf"), BUS).unwrap();
        fs::write(path("password"), "login password").unwrap();
        let spawn = |command: &mut Command| {
            let child = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn();
            ChildGuard(child.expect("the program is installed: see .ci/lib/install.sh"))
        };
        let bus = spawn(&mut program(home, "dbus-daemon", &["--config-file=bus.conf"]));
        let ping =
            ["--print-reply", "--dest=org.freedesktop.DBus", "/", "org.freedesktop.DBus.GetId"];
        wait_until("the bus", || Outcome::of(program(home, "dbus-send", &ping)).code == Some(0));
        let options = ["--foreground", "--unlock", "--components=secrets"];
        let mut daemon = program(home, "gnome-keyring-daemon", &options);
        let daemon = spawn(daemon.stdin(File::open(path("password")).unwrap()));
        let store = Self { home, daemon, _bus: bus };
        wait_until("the keyring", || store.call("ReadAlias", "string:default").contains("login"));
        store
    }

    fn entries(&self) -> usize {
        let reply = self.call("SearchItems", "dict:string:string:service,torTalk");
        assert!(reply.contains("array"), "{reply}");
        reply.matches("object path").count()
    }

    fn lock(&self) {
        let reply = self.call("Lock", "array:objpath:/org/freedesktop/secrets/collection/login");
        assert!(reply.contains("login"), "{reply}");
    }

    fn call(&self, method: &str, argument: &str) -> String {
        let service =
            ["--print-reply", "--dest=org.freedesktop.secrets", "/org/freedesktop/secrets"];
        let mut send = program(self.home, "dbus-send", &service);
        send.arg(format!("org.freedesktop.Secret.Service.{method}")).arg(argument);
        Outcome::of(send).stdout
    }
}

fn program(home: &Home, name: &str, arguments: &[&str]) -> Command {
    let mut command = home.command_of(Path::new(name), arguments);
    command.env("XDG_RUNTIME_DIR", home.path()).env_remove("GNOME_KEYRING_CONTROL");
    command
}

/// Creates an unprotected profile with one message, and returns it with its recovery code.
fn alice(home: &Home) -> (Profile<'_>, String) {
    let alice = home.folder("alice");
    let code = code_in(&alice.json(&["init", "--name", "Alice"])[0]);
    alice.add(&home.profile("bob"), "Bob");
    alice.run(&["send", "Bob", TEXT, "--wait", "0"]).ok();
    assert_eq!(alice.texts(), [TEXT]);
    (alice, code)
}

/// As [`alice`], under the key store.
fn protected(home: &Home) -> (Profile<'_>, String) {
    let (alice, code) = alice(home);
    choose_key_store(&alice, &code).ok();
    assert_eq!(protection(&alice), "key_store");
    (alice, code)
}

fn choose_key_store(profile: &Profile<'_>, code: &str) -> Outcome {
    profile.run_with_input(&["passphrase", "key-store"], code.as_bytes())
}

fn code_in(output: &Value) -> String {
    output["recovery_code"].as_str().unwrap().to_owned()
}

fn protection(profile: &Profile<'_>) -> Value {
    profile.json(&["status"])[0]["protection"].take()
}

fn copy_to<'h>(profile: &Profile<'_>, home: &'h Home, name: &str) -> Profile<'h> {
    let copy = Profile::at(home, name);
    let copied = Command::new("cp").arg("-a").arg(&profile.dir).arg(&copy.dir).status();
    assert!(copied.unwrap().success());
    copy
}

/// True if the history can be read with this in place of the passphrase.
fn opens_with(profile: &Profile<'_>, secret: &str) -> bool {
    let read = profile.run_with_input(&["history", "--passphrase-file", "-"], secret.as_bytes());
    assert!(matches!(read.code, Some(0 | 4)), "{read:?}");
    read.stdout.contains(TEXT)
}

#[test]
#[ignore = "needs gnome-keyring"]
fn a_copy_opens_elsewhere_only_with_the_recovery_code() {
    let (home, elsewhere) = (Home::new(), Home::new());
    let _store = KeyStore::start(&home);
    let (alice, code) = protected(&home);
    assert_eq!(alice.texts(), [TEXT]);

    let copy = copy_to(&alice, &elsewhere, "copy");
    let before = copy.files();
    copy.run(&["history"]).fails(1, UNAVAILABLE);
    let other_store = KeyStore::start(&elsewhere);
    copy.run(&["history"]).fails(4, MISSING);
    let other_code = code_in(&elsewhere.folder("other").json(&["init"])[0]);
    assert!(!opens_with(&copy, &other_code));
    assert!(copy.files() == before && other_store.entries() == 0);
    assert!(opens_with(&copy, &code));

    fs::write(elsewhere.path().join("code"), &code).unwrap();
    let adopt = ["passphrase", "key-store", "--passphrase-file", "code"];
    copy.run_with_input(&adopt, code.as_bytes()).ok();
    assert_eq!(copy.texts(), [TEXT]);
}

#[test]
fn without_a_key_store_the_profile_is_left_as_it_is() {
    let home = Home::new();
    let (alice, code) = alice(&home);
    let identity = || fs::read(alice.dir.join("identity.bin")).unwrap();
    let before = identity();
    let line = "the system's key store is not available, so nothing has changed: try again, or \
                use a passphrase";
    choose_key_store(&alice, &code).fails(1, line);
    assert!(identity() == before && protection(&alice) == "none");
}

#[test]
#[ignore = "needs gnome-keyring"]
fn the_key_store_is_chosen_only_with_the_code_and_can_be_left() {
    let home = Home::new();
    let store = KeyStore::start(&home);
    let (alice, code) = alice(&home);
    let other_code = code_in(&home.folder("other").json(&["init"])[0]);
    assert_eq!(choose_key_store(&alice, &other_code).code, Some(65));
    assert!(protection(&alice) == "none" && store.entries() == 0);

    choose_key_store(&alice, &code).ok();
    assert_eq!(store.entries(), 1);
    alice.run(&["passphrase", "remove"]).ok();
    assert!(protection(&alice) == "none" && store.entries() == 0);

    choose_key_store(&alice, &code).ok();
    fs::write(home.path().join("new"), "tin kettle moon").unwrap();
    alice.run(&["passphrase", "set", "--new-passphrase-file", "new"]).ok();
    assert_eq!(store.entries(), 0);
    assert!(!opens_with(&alice, &code) && opens_with(&alice, "tin kettle moon"));
}

#[test]
#[ignore = "needs gnome-keyring"]
fn a_locked_key_store_is_not_taken_for_a_lost_one() {
    let home = Home::new();
    let store = KeyStore::start(&home);
    let (alice, code) = protected(&home);
    store.lock();
    let line = "the system's key store is locked: unlock it, or give the recovery code with \
                --passphrase-file";
    alice.run(&["history"]).fails(1, line);
    assert!(opens_with(&alice, &code));
    // The next login.
    drop(store);
    let store = KeyStore::start(&home);
    assert!(alice.texts() == [TEXT] && store.entries() == 1);

    store.lock();
    let deleted = alice.run(&["delete-everything", "--yes"]);
    assert!(deleted.stderr.contains("the profile's key may remain"), "{deleted:?}");
    assert!(deleted.code == Some(0) && !alice.dir.exists());
}

#[test]
#[ignore = "needs gnome-keyring, and waits for a timeout"]
fn a_key_store_that_hangs_does_not_hang_the_command() {
    let home = Home::new();
    let store = KeyStore::start(&home);
    let (alice, _) = protected(&home);
    let daemon = rustix::process::Pid::from_child(&store.daemon.0);
    rustix::process::kill_process(daemon, rustix::process::Signal::STOP).unwrap();
    alice.run(&["history"]).fails(1, UNAVAILABLE);
}

#[test]
#[ignore = "needs gnome-keyring"]
fn a_new_sheet_and_a_new_identity_replace_the_code_and_the_entry() {
    let home = Home::new();
    let store = KeyStore::start(&home);
    let (alice, first) = protected(&home);
    let earliest = copy_to(&alice, &home, "earliest");
    let second = code_in(&alice.json(&["recovery", "new", "--replace"])[0]);
    earliest.run(&["history"]).fails(4, MISSING);

    let earlier = copy_to(&alice, &home, "earlier");
    let moved = alice.run_with_input(&["recovery", "stolen", "--json"], second.as_bytes()).ok();
    let third = code_in(&serde_json::from_str(&moved.stdout).unwrap());
    earlier.run(&["history"]).fails(4, MISSING);
    assert!(alice.texts().contains(&TEXT.to_owned()) && store.entries() == 1);

    drop(store);
    let opens = [first, second, third].map(|code| opens_with(&alice, &code));
    assert_eq!(opens, [false, false, true]);
}

#[test]
#[ignore = "needs gnome-keyring"]
fn a_backup_needs_no_key_store_and_restores_a_protected_profile() {
    let (home, elsewhere) = (Home::new(), Home::new());
    let store = KeyStore::start(&home);
    let (alice, _) = protected(&home);
    let (file, secret) = (home.path().join("saved"), home.path().join("secret"));
    fs::write(&secret, "correct horse battery").unwrap();
    let saved = [file.to_str().unwrap(), "--passphrase-file", secret.to_str().unwrap()];
    alice.json(&[&["backup"], &saved[..]].concat());

    let restored = elsewhere.folder("restored");
    restored.json(&[&["restore", "--replace"], &saved[..]].concat());
    assert_eq!(restored.run(&["history"]).code, Some(4));
    assert!(opens_with(&restored, "correct horse battery"));

    // The profile that a restore moves aside keeps its entry until everything is deleted.
    alice.json(&[&["restore", "--replace"], &saved[..]].concat());
    assert_eq!(Profile::at(&home, "alice.before-restore").texts(), [TEXT]);
    alice.run(&["delete-everything", "--yes"]).ok();
    assert_eq!(store.entries(), 0);
}

#[test]
#[ignore = "needs gnome-keyring"]
fn deleting_removes_the_entry_unless_only_a_copy_is_deleted() {
    let home = Home::new();
    let store = KeyStore::start(&home);
    let (alice, _) = protected(&home);
    copy_to(&alice, &home, "copy").run(&["delete-everything", "--yes"]).ok();
    assert_eq!(alice.texts(), [TEXT]);

    let kept = copy_to(&alice, &home, "kept");
    let mut node = alice.start();
    alice.run(&["delete-everything", "--yes"]).ok();
    assert!(node.wait() == Some(0) && store.entries() == 0);
    kept.run(&["history"]).fails(4, MISSING);
}
