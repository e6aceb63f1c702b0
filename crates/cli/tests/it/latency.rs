//! The documented commands, with their default options, on a network with a round trip of 100 ms.

use std::time::Duration;

use tortalk_testkit::proxy::NetworkPath;

use crate::common::{Home, Profile, RunningNode, wait_until};
use crate::files::{create, read, state_of};
use crate::relays::TestRelay;
use crate::released_build::import_cards;

const BROADBAND: u32 = 20_000_000;
const WEAK_UPLINK: u32 = 512_000;
/// This takes longer than the default wait on the weak uplink, and fits in the sender's buffers.
const PHOTO_BYTES: usize = 1_000_000;

#[test]
#[ignore = "slow: a network with latency"]
fn commands_work_through_a_relay_without_a_running_node() {
    let (home, relay) = (Home::new(), TestRelay::behind(path(BROADBAND)));
    let [alice, bob] = users_of(&home, &relay);
    let _of_bob = bob.start();
    alice.run(&["add", &bob.address(), "--name", "bob"]).ok();
    bob.run(&["add", &alice.address(), "--name", "alice"]).ok();
    // The crossing requests travel with the first text, and may be listed after it.
    alice.run(&["send", "bob", "hello"]).ok();
    assert!(bob.texts().iter().any(|text| text == "hello"));
    use_message_commands(&home, &alice, &bob);
}

#[test]
#[ignore = "slow: a network with latency"]
fn commands_work_through_a_relay_with_a_running_node() {
    let (home, relay) = (Home::new(), TestRelay::behind(path(BROADBAND)));
    let [alice, bob] = ["alice", "bob"].map(|name| home.profile(name));
    let _nodes = (alice.start(), bob.start());
    for side in [&alice, &bob] {
        side.run(&["relays", "add", &relay.url()]).ok();
    }
    let invite = bob.json(&["address", "--new"]).remove(0);
    assert_eq!(invite["relays"].as_array().map(Vec::len), Some(1), "{invite}");
    alice.run(&["add", &bob.address(), "--name", "bob"]).ok();
    wait_until("the request", || !bob.json(&["requests"]).is_empty());
    bob.run(&["requests", "accept", &alice.identity()]).ok();
    use_message_commands(&home, &alice, &bob);
    assert_eq!(alice.json(&["status"])[0]["relays"][0]["state"], "up");
    let findings = alice.run(&["doctor"]).stdout;
    assert!(findings.contains(&format!("relay {} is up", relay.url())), "{findings}");
}

#[test]
#[ignore = "slow: a network with latency"]
fn commands_work_over_a_link_without_a_running_node() {
    let home = Home::new();
    let (alice, bob, _of_bob) = neighbours(&home, BROADBAND);
    assert_eq!(alice.json(&["nearby"])[0]["identity"], bob.identity());
    alice.run(&["add", &bob.identity()[..16], "--name", "bob"]).ok();
    bob.run(&["requests", "accept", &alice.identity()]).ok();
    use_message_commands(&home, &alice, &bob);
}

#[test]
#[ignore = "slow: a network with latency"]
fn a_slow_transfer_over_a_link_counts_as_progress() {
    let home = Home::new();
    let (alice, bob, _of_bob) = neighbours(&home, WEAK_UPLINK);
    import_cards(&alice, &bob);
    create(&home, "photo.bin", PHOTO_BYTES);
    assert_eq!(alice.json(&["send", "bob", "--file", "photo.bin"])[0]["file"]["state"], "complete");
}

#[test]
#[ignore = "slow: a network with latency"]
fn a_slow_upload_and_download_count_as_progress() {
    let (home, relay) = (Home::new(), TestRelay::behind(path(WEAK_UPLINK)));
    let [alice, bob] = users_of(&home, &relay);
    import_cards(&alice, &bob);
    let content = create(&home, "photo.bin", PHOTO_BYTES);
    // Bob is offline, so the relay is as far as the file can get.
    let sent = alice.run(&["send", "bob", "--file", "photo.bin"]);
    let id = &sent.stdout[..8];
    assert!(sent.code == Some(6) && state_of(&alice, id) == "at_relay", "{sent:?}");
    let mut of_bob = bob.start();
    wait_until("the message", || !state_of(&bob, id).is_null());
    of_bob.stop();
    bob.run(&["files", "save", id, "--to", "saved"]).ok();
    assert!(read(&home, "saved/photo.bin") == content);
}

fn path(bits_per_s: u32) -> NetworkPath {
    NetworkPath::with_round_trip(Duration::from_millis(100)).limited_to(bits_per_s)
}

fn users_of<'h>(home: &'h Home, relay: &TestRelay) -> [Profile<'h>; 2] {
    ["alice", "bob"].map(|name| {
        let profile = home.profile(name);
        profile.run(&["relays", "add", &relay.url()]).ok();
        profile
    })
}

/// Returns two strangers and Bob's node, which Alice dials through the proxy.
fn neighbours(home: &Home, bits_per_s: u32) -> (Profile<'_>, Profile<'_>, RunningNode) {
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    let node = bob.start();
    let address = path(bits_per_s).proxy(([127, 0, 0, 1], node.port).into());
    alice.settings(&format!("peers = [\"{address}\"]\n"));
    (alice, bob, node)
}

/// Runs each command that waits for a delivery, and checks its effect at Bob's running node.
fn use_message_commands(home: &Home, alice: &Profile<'_>, bob: &Profile<'_>) {
    let effect_of = |arguments: &[&str]| {
        alice.run(arguments).ok();
        bob.json(&["history", "--limit", "1"]).remove(0)
    };
    assert_eq!(effect_of(&["send", "bob", "at eight"])["text"], "at eight");
    let id = bob.last_id();
    assert_eq!(effect_of(&["edit", &id, "at nine"])["text"], "at nine");
    assert_eq!(effect_of(&["react", &id, "👍"])["reactions"][0]["emoji"], "👍");
    assert_eq!(
        effect_of(&["send", "bob", "--reply-to", &id, "ok?"])["reply_to"]["text"],
        "at nine"
    );
    assert_eq!(effect_of(&["forward", &id, "bob"])["text"], "at nine");
    assert_eq!(
        effect_of(&["delete", &bob.last_id(), "--for-everyone", "--yes"])["kind"],
        "deleted"
    );

    let content = create(home, "map.pdf", PHOTO_BYTES);
    assert_eq!(effect_of(&["send", "bob", "--file", "map.pdf"])["file"]["state"], "complete");
    assert_eq!(effect_of(&["forward", &bob.last_id(), "bob"])["file"]["state"], "complete");
    bob.run(&["files", "save", &bob.last_id(), "--to", "saved"]).ok();
    assert!(read(home, "saved/map.pdf") == content);

    alice.run_with_input(&["chat", "bob"], b"from a pipe\n").ok();
    assert_eq!(bob.texts().last().unwrap(), "from a pipe");
    assert_eq!(effect_of(&["timer", "bob", "1h"])["timer_s"], 3_600);
}
