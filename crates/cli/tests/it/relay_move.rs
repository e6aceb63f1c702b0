//! A relay changes its address by the steps of docs/relay/backup.md, and its users follow its
//! advice.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::process::{Command, Stdio};

use tortalk_testkit::namespace;

use crate::common::{ChildGuard, Home, Outcome, Profile, RunningNode, wait_until};
use crate::relay_program::{RelayProcess, relay_program};

const OLD: &str = "10.77.0.1:8443";
const NEW: &str = "10.77.0.2:8443";

/// Creates a relay with a certificate for both addresses, from the CA in `ca.pem`.
fn create_relay(home: &Home) {
    let mut ip = Command::new("ip");
    ip.args("address add 10.77.0.2/32 dev lo".split(' '));
    Outcome::of(ip).ok();
    let new_key = || rcgen::KeyPair::generate().unwrap();
    let mut ca = rcgen::CertificateParams::default();
    ca.is_ca = rcgen::IsCa::Ca(rcgen::BasicConstraints::Unconstrained);
    let (ca, key) = (rcgen::CertifiedIssuer::self_signed(ca, new_key()).unwrap(), new_key());
    let own = rcgen::CertificateParams::new(["10.77.0.1".to_owned(), "10.77.0.2".to_owned()]);
    let chain = own.unwrap().signed_by(&key, &ca).unwrap().pem();
    for (name, text) in [("ca.pem", ca.pem()), ("chain", chain), ("key", key.serialize_pem())] {
        fs::write(home.path().join(name), text).unwrap();
    }
    Outcome::of(home.command_of(&relay_program(), &["init", "--data", "moving"])).ok();
}

fn start_relay(home: &Home, options: &str) -> ChildGuard {
    let line =
        format!("run --data moving --listen 0.0.0.0:8443 --tls-cert chain --tls-key key {options}");
    let mut run = home.command_of(&relay_program(), &Vec::from_iter(line.split(' ')));
    let mut relay = ChildGuard(run.stdout(Stdio::piped()).spawn().unwrap());
    let mut lines = BufReader::new(relay.0.stdout.as_mut().unwrap()).lines();
    assert!(lines.any(|line| line.unwrap().starts_with("listening")));
    relay
}

fn start_node(home: &Home, profile: &Profile<'_>) -> RunningNode {
    let mut run = profile.command(&["run", "--json"]);
    run.env("SSL_CERT_FILE", home.path().join("ca.pem"));
    RunningNode::start(run)
}

fn delivers(from: &Profile<'_>, name: &str, to: &Profile<'_>, text: &str) {
    from.run(&["send", name, "--wait", "0", text]).ok();
    wait_until(text, || to.texts().iter().any(|arrived| arrived == text));
}

/// Runs the commands that `tortalk relays` advises.
fn follow_advice(profile: &Profile<'_>) {
    let (notice, list) = (format!("moving to https://{NEW}: "), || profile.run(&["relays"]).stdout);
    wait_until("the notice", || list().contains(&notice));
    assert!(profile.run(&["doctor"]).stdout.contains(&notice));
    assert!(profile.json(&["relays"])[0]["url"].to_string().contains(OLD), "nothing follows it");
    for command in list().split('`').filter_map(|part| part.strip_prefix("tortalk ")) {
        profile.run(&Vec::from_iter(command.split(' '))).ok();
    }
    wait_until("only the new address", || {
        let relays = profile.json(&["relays"]);
        relays.len() == 1
            && relays[0]["url"] == format!("https://{NEW}")
            && relays[0]["state"] == "up"
    });
    assert!(!list().contains("moving"), "{}", list());
}

// req: RLY-99
#[test]
#[ignore = "slow: needs a network namespace and the relay's binary"]
fn messages_arrive_after_a_relay_has_given_up_its_old_address() {
    if !namespace::is_inside() {
        return namespace::run(
            "relay_move::messages_arrive_after_a_relay_has_given_up_its_old_address",
        );
    }
    let home = Home::new();
    create_relay(&home);
    let (relay, other) =
        (start_relay(&home, &format!("--authority {OLD}")), RelayProcess::start(&home, &[]));
    // Alice has configured the relay, Bob adopts it, and Carol and Dave know it only from her card.
    let [alice, bob, carol, dave] = ["Alice", "Bob", "Carol", "Dave"].map(|it| home.profile(it));
    let [of_alice, _of_bob, _of_carol, mut of_dave] =
        [&alice, &bob, &carol, &dave].map(|it| start_node(&home, it));
    alice.run(&["relays", "add", OLD]).ok();
    for profile in [&carol, &dave] {
        profile.run(&["relays", "add", &other.url]).ok();
    }
    let contacts = [(&bob, "Bob"), (&carol, "Carol"), (&dave, "Dave")];
    for (profile, name) in contacts {
        profile.add(&alice, "Alice");
        of_alice.event("contact_request");
        alice.run(&["requests", "accept", &profile.identity(), "--name", name]).ok();
        delivers(&alice, name, profile, "before the move");
    }
    of_dave.stop();

    drop(relay);
    let relay = start_relay(&home, &format!("--authority {NEW},{OLD} --moved-to https://{NEW}"));
    follow_advice(&alice);
    delivers(&bob, "Alice", &alice, "from the old address to the new");
    follow_advice(&bob);

    drop(relay);
    let _relay = start_relay(&home, &format!("--authority {NEW}"));
    let _of_dave = start_node(&home, &dave);
    for (profile, name) in contacts {
        delivers(profile, "Alice", &alice, &format!("from {name} after the move"));
        delivers(&alice, name, profile, "after the move");
    }
}
