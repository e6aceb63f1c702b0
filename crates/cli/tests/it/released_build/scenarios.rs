//! Every kind of message passes both ways between this build and a release.

use super::{import_cards, released_program};
use crate::common::{Home, Profile, wait_until};
use crate::files::{create, read};
use crate::groups::{GROUP, join, wait_for_text};
use crate::relay_program::RelayProcess;
use crate::secrecy::last_protection;

/// The size of a file that travels inside its message, which is all that a carrier takes.
const INLINE: usize = 100;
const PIECES: usize = 200_000;

pub(super) fn over_a_link(commit: &str, protection: &str) {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), released_user(&home, commit, "bob"));
    let of_alice = alice.start();
    bob.dials(&of_alice);
    let _of_bob = bob.start();
    introduce(&alice, &bob);
    talk(&home, &alice, &bob, PIECES);
    alice.send("bob", "lasting");
    assert_eq!(last_protection(&alice) == "own_key", protection == "own_key");
    assert_eq!(send_timed(&alice, &bob), protection);
}

pub(super) fn commands_use_the_running_node_of_the_other_build(commit: &str) {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), released_user(&home, commit, "bob"));
    let of_alice = alice.start();
    bob.dials(&of_alice);
    let _of_bob = bob.start();
    let (alice, bob) =
        (alice.run_by(&released_program(commit, "tortalk")), Profile::of(&home, bob.dir));
    introduce(&alice, &bob);
    talk(&home, &alice, &bob, PIECES);
}

pub(super) fn through_a_carrier_of_either_build(commit: &str) {
    for is_released in [false, true] {
        let home = Home::new();
        let (alice, bob) = (home.profile("alice"), released_user(&home, commit, "bob"));
        let carol =
            if is_released { released_user(&home, commit, "carol") } else { home.profile("carol") };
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

pub(super) fn through_the_released_relay(commit: &str) {
    let home = Home::new();
    talk_through(
        &home,
        commit,
        &RelayProcess::start_program(&released_program(commit, "tortalk-relay"), &home, &[]),
    );
}

pub(super) fn through_this_relay(commit: &str) {
    let home = Home::new();
    talk_through(&home, commit, &RelayProcess::start(&home, &[]));
}

pub(super) fn a_group_talks_through_the_released_relay(commit: &str) {
    let home = Home::new();
    let relay = RelayProcess::start_program(&released_program(commit, "tortalk-relay"), &home, &[]);
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    for side in [&alice, &bob] {
        side.run(&["relays", "add", &relay.url]).ok();
    }
    import_cards(&alice, &bob);
    let _nodes = (alice.start(), bob.start());
    talk_in_group(&alice, &bob);
    assert_eq!(send_timed(&alice, &bob), "own_key");
}

pub(super) fn talk_in_group(alice: &Profile<'_>, bob: &Profile<'_>) {
    alice.run(&["groups", "create", "Hikers", "bob"]).ok();
    join(bob);
    for (from, to, text) in [(bob, alice, "grüße"), (alice, bob, "سلام")] {
        from.send(GROUP, text);
        wait_for_text(to, text);
    }
}

/// Delivers a disappearing text, and returns its kind of protection.
pub(super) fn send_timed(alice: &Profile<'_>, bob: &Profile<'_>) -> serde_json::Value {
    alice.run(&["timer", "bob", "1h", "--wait", "0"]).ok();
    alice.send("bob", "brief");
    assert_eq!(bob.texts().last().unwrap(), "brief");
    last_protection(alice)
}

pub(super) fn released_user<'h>(home: &'h Home, commit: &str, name: &str) -> Profile<'h> {
    let profile = home.folder(name).run_by(&released_program(commit, "tortalk"));
    profile.run(&["init", "--name", name]).ok();
    profile
}

fn talk_through(home: &Home, commit: &str, relay: &RelayProcess) {
    let (alice, bob) = (home.profile("alice"), released_user(home, commit, "bob"));
    for side in [&alice, &bob] {
        side.run(&["relays", "add", &relay.url]).ok();
    }
    let _nodes = (alice.start(), bob.start());
    introduce(&bob, &alice);
    talk(home, &alice, &bob, PIECES);
}

/// Makes two running users contacts, by an invite, a request and its acceptance.
pub(super) fn introduce(asker: &Profile<'_>, asked: &Profile<'_>) {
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
