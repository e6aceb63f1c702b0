//! Contacts regain contact through a relay after key changes, restores and withdrawn invites.

use std::fs;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::common::{Home, Profile, RunningNode, TIMEOUT};
use crate::relays::TestRelay;

/// Alice and Bob, who are running and have exchanged messages through a relay.
struct Friends<'h> {
    alice: Profile<'h>,
    bob: Profile<'h>,
    /// Alice's recovery code.
    code: String,
    of_alice: RunningNode,
    of_bob: RunningNode,
}

impl<'h> Friends<'h> {
    fn at(home: &'h Home, relay: &TestRelay) -> Self {
        let (alice, bob) = (home.folder("alice"), home.profile("bob"));
        let made = alice.json(&["init", "--name", "alice"]);
        let code = made[0]["recovery_code"].as_str().unwrap().to_owned();
        let (of_alice, of_bob) = (alice.start(), bob.start());
        for profile in [&alice, &bob] {
            profile.run(&["relays", "add", &relay.url()]).ok();
        }
        let friends = Self { alice, bob, code, of_alice, of_bob };
        friends.exchange_invites();
        friends.assert_both_can_write("before");
        friends
    }

    fn exchange_invites(&self) {
        self.alice.add(&self.bob, "Bob");
        self.bob.add(&self.alice, "Alice");
    }

    #[track_caller]
    fn assert_both_can_write(&self, text: &str) {
        self.alice.run(&["send", "Bob", &format!("{text} from Alice"), "--wait", "25"]).ok();
        self.bob.run(&["send", "Alice", &format!("{text} from Bob"), "--wait", "25"]).ok();
    }

    /// Replaces Alice's key and restarts her node.
    fn report_stolen(&mut self) {
        self.of_alice.stop();
        self.alice.run_with_input(&["recovery", "stolen"], self.code.as_bytes()).ok();
        self.of_alice = self.alice.start();
    }
}

/// Returns the messages with this text in a conversation.
fn messages(profile: &Profile<'_>, with: &str, text: &str) -> Vec<Value> {
    profile.json(&["history", with]).into_iter().filter(|line| line["text"] == text).collect()
}

#[track_caller]
fn wait_until(what: &str, mut holds: impl FnMut() -> bool) {
    let until = Instant::now() + TIMEOUT;
    while !holds() {
        assert!(Instant::now() < until, "not true: {what}");
        std::thread::sleep(Duration::from_millis(100));
    }
}

#[track_caller]
fn wait_for_problem(profile: &Profile<'_>, kind: &str) {
    wait_until(kind, || profile.json(&["status"])[0]["problems"][0]["kind"] == kind);
}

// req: REQ-42
#[test]
fn send_follows_a_key_change_and_the_message_appears_once() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let mut friends = Friends::at(&home, &relay);
    friends.of_alice.stop();
    let mut send = friends.bob.command(&["send", "Alice", "in transit", "--wait", "25"]);
    let sending = send.stdout(std::process::Stdio::piped()).spawn().unwrap();
    wait_until("the relay has it", || {
        messages(&friends.bob, "Alice", "in transit").iter().any(|one| one["state"] == "at relay")
    });
    friends.alice.run_with_input(&["recovery", "stolen"], friends.code.as_bytes()).ok();
    let _of_alice = friends.alice.start();

    let sent = sending.wait_with_output().unwrap();
    let said = String::from_utf8(sent.stdout).unwrap();
    assert!(sent.status.success() && said.contains("Alice has a new key"), "{said}");
    assert_eq!(messages(&friends.bob, "Alice", "in transit").len(), 1);
    assert_eq!(messages(&friends.alice, "Bob", "in transit").len(), 1);
    assert!(friends.bob.run(&["history", "Alice"]).ok().stdout.contains("Alice has a new key"));
}

// req: REQ-49
#[test]
fn a_contact_with_a_new_invite_follows_a_key_change() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let mut friends = Friends::at(&home, &relay);
    friends.of_alice.stop();
    friends.bob.run(&["address", "--new"]).ok();
    friends.alice.run_with_input(&["recovery", "stolen"], friends.code.as_bytes()).ok();
    friends.of_alice = friends.alice.start();
    friends.of_bob.event("contact_moved");
    friends.assert_both_can_write("after");
    // Her announcement is no request that he would have to accept.
    for (profile, with) in [(&friends.alice, "Bob"), (&friends.bob, "Alice")] {
        let history = profile.json(&["history", with]);
        let greeting = history.iter().find(|one| one["text"].to_string().contains("stolen"));
        assert_ne!(greeting.unwrap()["request"], true);
    }
}

// req: REQ-51, RLC-34
#[test]
fn a_restored_backup_finds_the_new_key_of_a_contact() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let mut friends = Friends::at(&home, &relay);
    friends.of_bob.stop();
    let backup = friends.bob.files();
    friends.of_bob = friends.bob.start();
    friends.report_stolen();
    friends.of_bob.event("contact_moved");
    friends.assert_both_can_write("between");

    friends.of_bob.stop();
    let original = std::mem::replace(&mut friends.bob, home.folder("restored"));
    for (path, bytes) in backup {
        let path = friends.bob.dir.join(path.strip_prefix(&original.dir).unwrap());
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, bytes).unwrap();
    }
    friends.of_bob = friends.bob.start();
    friends.bob.run(&["send", "Alice", "restored", "--wait", "25"]).ok();
    assert_eq!(messages(&friends.alice, "Bob", "restored").len(), 1);
    friends.assert_both_can_write("after");
}

// req: REQ-47, REQ-55
#[test]
fn fresh_invites_reconnect_contacts_whose_relay_is_gone() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let friends = Friends::at(&home, &relay);
    let (gone, other) = (relay.url(), TestRelay::with_secret([0x78; 32]));
    drop(relay);
    for profile in [&friends.alice, &friends.bob] {
        profile.run(&["relays", "remove", &gone]).ok();
        profile.run(&["relays", "add", &other.url()]).ok();
    }
    let stranded = friends.alice.run(&["send", "Bob", "stranded", "--wait", "6"]);
    assert!(stranded.stderr.contains("exchange fresh invites"), "{stranded:?}");
    wait_for_problem(&friends.bob, "relays_unreachable");
    let found = friends.bob.run(&["doctor"]).stdout;
    assert!(found.contains("Alice's relay (") && found.contains("Exchange invites: `"), "{found}");

    friends.exchange_invites();
    friends.assert_both_can_write("after");
    assert_eq!(messages(&friends.bob, "Alice", "stranded").len(), 1);
    assert_eq!(friends.alice.json(&["status"])[0]["problems"], Value::Null);
}

// req: REQ-48
#[test]
fn a_new_invite_works_after_a_withdrawn_one() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    let (of_alice, _of_bob) = (alice.start(), bob.start());
    alice.run(&["relays", "add", &relay.url()]).ok();
    let withdrawn = alice.address();
    alice.run(&["address", "--new"]).ok();
    bob.run(&["contacts", "add", &withdrawn, "--name", "Alice"]).ok();
    wait_until("the request is at the relay", || {
        bob.json(&["history", "Alice"]).iter().any(|one| one["state"] == "at relay")
    });
    bob.add(&alice, "Alice");
    of_alice.event("contact_request");
}

// req: REQ-52
#[test]
fn a_stolen_key_is_refused_after_the_recovery_code_was_replaced() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let mut friends = Friends::at(&home, &relay);
    friends.of_alice.stop();
    let replaced = friends.alice.json(&["recovery", "new", "--replace"]);
    let code = replaced[0]["recovery_code"].as_str().unwrap();
    friends.alice.run_with_input(&["recovery", "stolen"], code.as_bytes()).ok();
    let _of_alice = friends.alice.start();
    friends.of_bob.event("contact_revoked");
    assert_ne!(friends.bob.run(&["send", "Alice", "secret", "--wait", "0"]).code, Some(0));
    wait_for_problem(&friends.bob, "key_disowned");
    wait_for_problem(&friends.alice, "new_key_unconfirmed");
    let listed = || friends.bob.run(&["contacts"]).ok().stdout;
    assert!(listed().contains("key revoked") && !listed().contains("blocked"), "{}", listed());

    // Accepting the new key ends the warning, and removing the old one leaves no blocked user.
    let new = friends.alice.identity();
    wait_until("the request", || !friends.bob.json(&["requests"]).is_empty());
    assert_eq!(friends.bob.json(&["status"])[0]["problems"][0]["claimed_by"][0], new);
    friends.bob.run(&["requests", "accept", &new, "--name", "New"]).ok();
    wait_for_problem(&friends.bob, "key_revoked");
    friends.bob.run(&["contacts", "remove", "Alice"]).ok();
    assert_eq!(friends.bob.json(&["contacts"]).len(), 1, "{}", listed());
}

// req: REQ-55
#[test]
fn a_request_in_the_name_of_a_revoked_key_keeps_its_warning_after_the_removal() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let mut friends = Friends::at(&home, &relay);
    friends.of_alice.stop();
    let replaced = friends.alice.json(&["recovery", "new", "--replace"]);
    let code = replaced[0]["recovery_code"].as_str().unwrap();
    friends.alice.run_with_input(&["recovery", "stolen"], code.as_bytes()).ok();
    let _of_alice = friends.alice.start();
    wait_for_problem(&friends.bob, "key_disowned");
    wait_until("the request", || !friends.bob.json(&["requests"]).is_empty());
    friends.bob.run(&["contacts", "remove", "Alice"]).ok();
    let problem = &friends.bob.json(&["status"])[0]["problems"][0];
    assert_eq!(problem["kind"], "key_disowned");
    assert_eq!(problem["claimed_by"][0], friends.alice.identity());
    let listed = friends.bob.run(&["requests"]).stdout;
    assert!(listed.contains("key was reported stolen"), "{listed}");
}

#[test]
fn a_request_warns_about_each_contact_whose_name_looks_like_it() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let friends = Friends::at(&home, &relay);
    let bob = &friends.bob;
    bob.run(&["contacts", "rename", "Alice", "Mum"]).ok();
    bob.add(&home.profile("carol"), "Alice");
    for (count, name, warnings) in [(1, "Mallory", 0), (2, "\u{410}lice", 1)] {
        let stranger = home.folder(&format!("stranger{count}"));
        stranger.run(&["init", "--name", name]).ok();
        let _node = stranger.start();
        stranger.add(bob, "Bob");
        wait_until("the request", || bob.json(&["requests"]).len() == count);
        let listed = bob.run(&["requests"]).stdout;
        for contact in ["Mum", "Alice"] {
            let warning = format!("This may not be your contact {contact}");
            assert_eq!(listed.matches(&warning).count(), warnings, "{listed}");
        }
    }
}

// req: REQ-55
#[test]
fn a_failed_relay_does_not_hide_an_unconfirmed_new_key() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let mut friends = Friends::at(&home, &relay);
    friends.of_bob.stop();
    drop(relay);
    friends.report_stolen();
    let status = || friends.alice.json(&["status"]).remove(0);
    wait_until("the failure", || status()["relays"][0]["state"] == "unreachable");
    assert_eq!(status()["problems"][0]["kind"], "new_key_unconfirmed");
}
