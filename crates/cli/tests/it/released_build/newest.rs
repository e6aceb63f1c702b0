//! Every kind of message passes both ways between this build and the newest release.

use super::{import_cards, released_program};
use crate::common::{Home, Profile, wait_until};
use crate::files::{create, read};
use crate::groups::{GROUP, join, wait_for_text};
use crate::relay_program::RelayProcess;
use crate::secrecy::last_protection;

const COMMIT: &str = "41e3284e";
/// The size of a file that travels inside its message, which is all that a carrier takes.
const INLINE: usize = 100;
const PIECES: usize = 200_000;

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn over_a_link() {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), released_user(&home, "bob"));
    let of_alice = alice.start();
    bob.dials(&of_alice);
    let _of_bob = bob.start();
    introduce(&alice, &bob);
    talk(&home, &alice, &bob, PIECES);
    assert_eq!(send_timed(&alice, &bob), "old_program");
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn an_album_is_shown_as_pictures_and_no_avatar_is_sent() {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), released_user(&home, "bob"));
    let of_alice = alice.start();
    bob.dials(&of_alice);
    let _of_bob = bob.start();
    introduce(&alice, &bob);
    let photo = concat!(env!("CARGO_MANIFEST_DIR"), "/../media/tests/fixtures/gps.jpg");
    alice.run(&["picture", photo]).ok();
    alice.run(&["send", "bob", "--wait", "100", "--file", photo, "--file", photo, "**Two**"]).ok();
    let shown = bob.json(&["history"]).into_iter().filter(|line| line["request"] != true);
    let shown =
        Vec::from_iter(shown.map(|line| format!("{} {}", line["text"], line["file"]["name"])));
    assert_eq!(shown, [r#""**Two**" "picture.jpg""#, r#""" "picture.jpg""#]);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn commands_use_the_running_node_of_the_other_build() {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), released_user(&home, "bob"));
    let of_alice = alice.start();
    bob.dials(&of_alice);
    let _of_bob = bob.start();
    let (alice, bob) =
        (alice.run_by(&released_program(COMMIT, "tortalk")), Profile::of(&home, bob.dir));
    introduce(&alice, &bob);
    talk(&home, &alice, &bob, PIECES);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn through_a_carrier_of_either_build() {
    for create_carrier in [Home::profile, released_user] {
        let home = Home::new();
        let (alice, bob) = (home.profile("alice"), released_user(&home, "bob"));
        let carol = create_carrier(&home, "carol");
        let of_carol = carol.start();
        import_cards(&alice, &bob);
        for side in [&alice, &bob] {
            import_cards(side, &carol);
            side.dials(&of_carol);
        }
        let _nodes = (alice.start(), bob.start());
        talk(&home, &alice, &bob, INLINE);
    }
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn through_the_released_relay() {
    let home = Home::new();
    talk_through(
        &home,
        &RelayProcess::start_program(&released_program(COMMIT, "tortalk-relay"), &home, &[]),
    );
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn through_this_relay() {
    let home = Home::new();
    talk_through(&home, &RelayProcess::start(&home, &[]));
}

// req: GRP-12
#[test]
#[ignore = "slow: needs a build of the released commit"]
fn the_released_program_carries_for_a_group_but_cannot_be_invited() {
    let home = Home::new();
    let (alice, bob, carol) =
        (home.profile("alice"), home.profile("bob"), released_user(&home, "carol"));
    let of_carol = carol.start();
    import_cards(&alice, &bob);
    for side in [&alice, &bob] {
        import_cards(side, &carol);
        side.dials(&of_carol);
    }
    let _nodes = (alice.start(), bob.start());
    talk_in_group(&alice, &bob);
    let refusal = alice.run(&["groups", "add", "Hikers", "carol"]).stderr;
    assert!(refusal.contains("carol needs a newer version"), "{refusal}");
    assert!(carol.json(&["history"]).is_empty());

    let old_client = bob.run_by(&released_program(COMMIT, "tortalk"));
    assert!(old_client.texts().is_empty());
    assert!(!old_client.run(&["conversations"]).ok().stdout.contains("Hikers"));
    assert_eq!(send_timed(&alice, &old_client), "own_key");
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn a_group_talks_through_the_released_relay() {
    let home = Home::new();
    let relay = RelayProcess::start_program(&released_program(COMMIT, "tortalk-relay"), &home, &[]);
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    for side in [&alice, &bob] {
        side.run(&["relays", "add", &relay.url]).ok();
    }
    import_cards(&alice, &bob);
    let _nodes = (alice.start(), bob.start());
    talk_in_group(&alice, &bob);
    assert_eq!(send_timed(&alice, &bob), "own_key");
}

fn talk_in_group(alice: &Profile<'_>, bob: &Profile<'_>) {
    alice.run(&["groups", "create", "Hikers", "bob"]).ok();
    join(bob);
    for (from, to, text) in [(bob, alice, "grüße"), (alice, bob, "سلام")] {
        from.send(GROUP, text);
        wait_for_text(to, text);
    }
}

/// Delivers a disappearing text, and returns its kind of protection.
fn send_timed(alice: &Profile<'_>, bob: &Profile<'_>) -> serde_json::Value {
    alice.run(&["timer", "bob", "1h", "--wait", "0"]).ok();
    alice.send("bob", "brief");
    assert_eq!(bob.texts().last().unwrap(), "brief");
    last_protection(alice)
}

fn released_user<'h>(home: &'h Home, name: &str) -> Profile<'h> {
    let profile = home.folder(name).run_by(&released_program(COMMIT, "tortalk"));
    profile.run(&["init", "--name", name]).ok();
    profile
}

fn talk_through(home: &Home, relay: &RelayProcess) {
    let (alice, bob) = (home.profile("alice"), released_user(home, "bob"));
    for side in [&alice, &bob] {
        side.run(&["relays", "add", &relay.url]).ok();
    }
    let _nodes = (alice.start(), bob.start());
    introduce(&bob, &alice);
    talk(home, &alice, &bob, PIECES);
}

/// Makes two running users contacts, by an invite, a request and its acceptance.
fn introduce(asker: &Profile<'_>, asked: &Profile<'_>) {
    let name = |user: &Profile<'_>| user.dir.file_name().unwrap().display().to_string();
    asker.run(&["add", &asked.address(), "--name", &name(asked)]).ok();
    wait_until("the request", || !asked.json(&["requests"]).is_empty());
    asked.run(&["requests", "accept", &asker.identity(), "--name", &name(asker)]).ok();
    wait_until("the acceptance", || asker.json(&["contacts"])[0]["has_card"] == true);
}

fn talk(home: &Home, alice: &Profile<'_>, bob: &Profile<'_>, file_bytes: usize) {
    for (from, to, name) in [(alice, bob, "bob"), (bob, alice, "alice")] {
        let effect_of = |arguments: &[&str]| {
            from.run(&[arguments, &["--wait", "60"]].concat()).ok();
            to.json(&["history", "--limit", "1"]).remove(0)
        };
        assert_eq!(effect_of(&["send", name, "grüße"])["text"], "grüße");
        let id = to.last_id();
        assert_eq!(effect_of(&["edit", &id, "سلام"])["text"], "سلام");
        assert_eq!(effect_of(&["react", &id, "👍"])["reactions"][0]["emoji"], "👍");
        let reply = effect_of(&["send", name, "--reply-to", &id, "ok?"]);
        assert_eq!(reply["reply_to"]["text"], "سلام");
        assert_eq!(
            effect_of(&["delete", &to.last_id(), "--for-everyone", "--yes"])["kind"],
            "deleted"
        );
        let file = format!("for-{name}.bin");
        let content = create(home, &file, file_bytes);
        assert_eq!(effect_of(&["send", name, "--file", &file, "a caption"])["text"], "a caption");
        to.run(&["files", "save", &to.last_id(), "--to", "saved"]).ok();
        assert!(read(home, &format!("saved/{file}")) == content);
        assert_eq!(effect_of(&["timer", name, "1h"])["timer_s"], 3_600);
        assert_eq!(effect_of(&["send", name, "fleeting"])["text"], "fleeting");
        effect_of(&["timer", name, "off"]);
    }
}
