//! Tests for recovery from a lost device and a stolen key, as a user types it.

use std::fs;

use serde_json::Value;

use crate::common::{Home, Profile, RunningNode};

/// Creates a profile and returns its recovery code.
fn create_profile(profile: &Profile<'_>, name: &str) -> String {
    let made = profile.json(&["init", "--name", name]);
    made[0]["recovery_code"].as_str().unwrap().to_owned()
}

/// Starts both nodes, with the first dialling the second. The second's node is the last value.
fn together(alice: &Profile<'_>, bob: &Profile<'_>) -> (RunningNode, RunningNode) {
    let of_bob = bob.start();
    alice.dials(&of_bob);
    let of_alice = alice.start();
    of_alice.event("peer_up");
    (of_alice, of_bob)
}

fn texts(profile: &Profile<'_>, with: &str) -> Vec<String> {
    let lines = profile.json(&["history", with]);
    let texts = lines.iter().filter_map(|line| line["text"].as_str());
    texts.filter(|text| !text.is_empty()).map(str::to_owned).collect()
}

#[test]
fn a_stolen_key_is_left_behind_and_contacts_follow() {
    let home = Home::new();
    let [alice, bob] = ["alice", "bob"].map(|name| home.folder(name));
    let (code, _) = (create_profile(&alice, "Alice"), create_profile(&bob, "Bob"));
    alice.add(&bob, "Bob");
    bob.add(&alice, "Alice");
    let (mut of_alice, mut of_bob) = together(&alice, &bob);
    alice.run(&["send", "Bob", "before"]).ok();
    bob.run(&["send", "Alice", "to the old key"]).ok();
    let line = "torTalk is running on this profile: stop it, then try again";
    alice.run(&["recovery", "stolen"]).fails(3, line);
    assert_eq!((of_alice.stop(), of_bob.stop()), (Some(0), Some(0)));
    let before = alice.identity();

    // Errors are reported and change nothing.
    let stolen = |typed: &str| alice.run_with_input(&["recovery", "stolen"], typed.as_bytes());
    let line = "a recovery code has 32 characters in 8 groups of 4, but this one has 4: enter the \
                whole code";
    stolen("ABCD\n").fails(65, line);
    let others = create_profile(&home.folder("other"), "Other");
    let line = "this recovery code does not belong to this profile: check that you have the right \
                recovery sheet; if the profile was restored from a backup that is \
                older than the sheet, use the sheet with `tortalk init --lost`";
    stolen(&others).fails(65, line);
    assert_eq!(alice.identity(), before);

    let typed = format!("{}\n", code.to_lowercase().replace('-', " "));
    let moved = alice.run_with_input(&["recovery", "stolen", "--json"], typed.as_bytes()).ok();
    let moved: Value = serde_json::from_str(&moved.stdout).unwrap();
    assert_eq!(moved["identity"], alice.identity());
    assert_ne!(moved["identity"], before.as_str());
    assert_ne!(moved["recovery_code"], code.as_str());

    let (mut of_alice, mut of_bob) = together(&alice, &bob);
    let told = of_bob.event("contact_moved");
    assert_eq!((&told["identity"], &told["name"]), (&moved["identity"], &"Alice".into()));
    assert_eq!(told["before"], before.as_str());
    let known = bob.json(&["contacts"]);
    assert_eq!((known.len(), &known[0]["name"]), (1, &"Alice".into()));
    assert_eq!(known[0]["identity_before"], before.as_str());
    let listed = bob.run(&["contacts"]).ok().stdout;
    assert!(listed.contains("key changed: verify the safety number"), "{listed}");
    alice.run(&["send", "Bob", "after"]).ok();
    bob.run(&["send", "Alice", "and back"]).ok();
    assert_eq!(texts(&bob, "Alice").first().map(String::as_str), Some("before"));
    assert!(texts(&bob, "Alice").ends_with(&["after".to_owned(), "and back".to_owned()]));
    assert!(texts(&alice, "Bob").contains(&"before".to_owned()));
    let details = bob.run(&["history", "Alice", "--where"]).ok().stdout;
    assert_eq!(details.matches("Alice's device took it").count(), 2, "{details}");
    assert!(!details.contains("Handed to"), "{details}");
    assert_eq!((of_alice.stop(), of_bob.stop()), (Some(0), Some(0)));
    // The old sheet is no longer valid.
    let line = "this recovery code was replaced or belongs to another profile: check that \
                you have the right recovery sheet; if the profile was restored from a \
                backup that is older than the sheet, use the sheet with \
                `tortalk init --lost`";
    alice.run_with_input(&["recovery", "check"], code.as_bytes()).fails(65, line);
}

#[test]
fn a_lost_device_is_replaced_with_the_sheet_alone() {
    let home = Home::new();
    let [alice, bob, anew] = ["alice", "bob", "anew"].map(|name| home.folder(name));
    let (code, _) = (create_profile(&alice, "Alice"), create_profile(&bob, "Bob"));
    alice.add(&bob, "Bob");
    bob.add(&alice, "Alice");
    let (mut of_alice, mut of_bob) = together(&alice, &bob);
    // A confirmed delivery means that her card has been exchanged.
    alice.run(&["send", "Bob", "before"]).ok();
    assert_eq!((of_alice.stop(), of_bob.stop()), (Some(0), Some(0)));
    let (before, address) = (alice.identity(), alice.address());
    fs::remove_dir_all(&alice.dir).unwrap();

    let arguments = ["init", "--name", "Alice", "--lost", &address];
    let line = "no recovery code given: type the code from your recovery sheet, or pipe it to \
                standard input";
    anew.run_with_input(&arguments, b"").fails(65, line);
    anew.run_with_input(&arguments, code.as_bytes()).ok();
    let (_of_anew, of_bob) = together(&anew, &bob);
    let told = of_bob.event("contact_moved");
    assert_eq!((&told["identity"], &told["before"]), (&anew.identity().into(), &before.into()));
}

// req: REQ-56
#[test]
fn a_contact_who_admits_only_contacts_recognises_the_new_device() {
    let home = Home::new();
    let [alice, bob, anew] = ["alice", "bob", "anew"].map(|name| home.folder(name));
    let (code, _) = (create_profile(&alice, "Alice"), create_profile(&bob, "Bob"));
    alice.add(&bob, "Bob");
    bob.add(&alice, "Alice");
    let (mut of_alice, mut of_bob) = together(&alice, &bob);
    alice.run(&["send", "Bob", "before"]).ok();
    assert_eq!((of_alice.stop(), of_bob.stop()), (Some(0), Some(0)));

    bob.settings("visibility = \"contacts\"\n");
    let arguments = ["init", "--name", "Alice", "--lost", &alice.address()];
    anew.run_with_input(&arguments, code.as_bytes()).ok();
    let (_of_anew, of_bob) = together(&anew, &bob);
    assert_eq!(of_bob.event("contact_moved")["identity"], anew.identity());
}

#[test]
fn a_code_that_is_used_twice_is_reported_until_the_contact_is_verified() {
    let home = Home::new();
    let [alice, bob, first, second, third] =
        ["alice", "bob", "first", "second", "third"].map(|name| home.folder(name));
    let (code, _) = (create_profile(&alice, "Alice"), create_profile(&bob, "Bob"));
    alice.add(&bob, "Bob");
    bob.add(&alice, "Alice");
    let nodes = together(&alice, &bob);
    alice.run(&["send", "Bob", "before"]).ok();
    drop(nodes);
    let init = ["init", "--name", "Alice", "--lost", &alice.address()];
    let claim = |claimant: &Profile<'_>, event| {
        let made = claimant.run_with_input(&[&init[..], &["--json"]].concat(), code.as_bytes());
        together(claimant, &bob).1.event(event);
        serde_json::from_str::<Value>(&made.ok().stdout).unwrap()["recovery_code"].clone()
    };
    let next_code = claim(&first, "contact_moved");
    // A verification does not cover a later claim.
    bob.run(&["contacts", "verify", "Alice", "--yes"]).ok();
    claim(&second, "place_claimed");
    let warns = |expected| {
        let send = ["send", "Alice", "hello", "--wait", "0"];
        for command in [&["status"][..], &["contacts"], &["chat", "Alice"], &send] {
            let shown = bob.run(command).stdout;
            assert_eq!(shown.contains("also claims to be Alice"), expected, "{command:?}: {shown}");
        }
    };
    warns(true);
    bob.run(&["contacts", "verify", "Alice", "--yes"]).ok();
    together(&second, &bob).1.event("place_claimed");
    warns(false);
    claim(&third, "place_claimed");
    warns(true);

    // Whoever came first cannot get rid of the warning with another key change.
    first.run_with_input(&["recovery", "stolen"], next_code.as_str().unwrap().as_bytes()).ok();
    together(&first, &bob).1.event("contact_moved");
    warns(true);
    bob.run(&["contacts", "verify", "Alice", "--yes"]).ok();
    warns(false);
}

#[test]
fn a_sheet_is_shown_once_and_checked_at_any_time() {
    let home = Home::new();
    let profile = home.folder("p");
    let shown = profile.run(&["init"]).ok().stdout;
    let code = shown.lines().find_map(|line| line.trim().strip_prefix("recovery code  ")).unwrap();
    profile.run_with_input(&["recovery", "check"], code.as_bytes()).ok();
    assert_eq!(profile.json(&["recovery"])[0]["recovery"], true);
    let lost =
        |address: &str| profile.run_with_input(&["recovery", "lost", address], code.as_bytes());
    let line = "this is the invite of the current profile: give the invite of the lost one";
    lost(&profile.address()).fails(65, line);
    let done = lost(&home.profile("lost").address()).ok().stdout;
    assert!(done.contains("Their torTalk will recognise you") && !done.contains("recovery code"));
    let again = profile.run(&["recovery", "new"]);
    assert_eq!(again.code, Some(3), "{}", again.stderr);
    let second = profile.json(&["recovery", "new", "--replace"]);
    assert_ne!(second[0]["recovery_code"], code);
}

#[test]
fn a_key_change_that_cannot_print_its_sheet_fails() {
    use std::io::Write as _;
    use std::process::Stdio;

    let home = Home::new();
    let alice = home.folder("alice");
    let (code, before) = (create_profile(&alice, "Alice"), alice.identity());
    let mut command = alice.command(&["recovery", "stolen"]);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    drop(child.stdout.take());
    child.stdin.take().unwrap().write_all(code.as_bytes()).unwrap();
    let ended = child.wait_with_output().unwrap();
    let said = String::from_utf8(ended.stderr).unwrap();
    assert!(!ended.status.success() && said.contains("your key was not replaced"), "{said}");
    assert_eq!(alice.identity(), before);
}
