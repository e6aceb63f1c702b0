//! Reaching people without a server: Tor invites, other IP networks and carried pictures.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, SystemTime};

use tortalk_testkit::hosts::{self, Host};
use tortalk_testkit::namespace;

use crate::common::{ChildGuard, Home, Outcome, Profile, RunningNode, wait_until};
use crate::relay_program::relay_program;
use crate::relays::TestRelay;

const TORTALK: &str = env!("CARGO_BIN_EXE_tortalk");

fn start_on(host: &Host, program: &Path, profile: &Profile<'_>) -> RunningNode {
    RunningNode::start(host.wrap(program, &profile.command(&["run", "--json"])))
}

fn with_defaults<'h>(home: &'h Home, name: &str) -> Profile<'h> {
    let profile = home.profile(name);
    fs::write(profile.dir.join("settings.toml"), "").unwrap();
    profile
}

fn says(profile: &Profile<'_>, arguments: &[&str], text: &str) {
    let Outcome { stdout, stderr, .. } = profile.run(arguments);
    assert!(stdout.contains(text) || stderr.contains(text), "{stdout}{stderr}");
}

/// Writes a picture with grain, which is too large for a message.
fn write_photo(home: &Home) {
    let pixel = |x: u32, y: u32| {
        image::Rgb(
            [x / 8, y / 6, (x * y).wrapping_mul(2_654_435_761) >> 26].map(|value| value as u8),
        )
    };
    image::RgbImage::from_fn(1600, 1200, pixel).save(home.path().join("photo.jpg")).unwrap();
}

// req: TOR-54, INV-09
#[test]
fn each_missing_route_names_its_remedy() {
    let home = Home::new();
    let (alice, bob) = (home.profile("Alice"), home.profile("Bob"));
    says(&bob, &["add", &alice.address(), "--name", "Alice"], "`tortalk address --tor`");
    says(&bob, &["doctor"], "works only on the same network");
    says(&alice, &["address", "--tor"], "allow it with `tortalk tor on`");
    fs::write(home.path().join("bridges"), "none").unwrap();
    says(&alice, &["tor", "on", "--bridges", "bridges"], "no bridge was found");
    assert_eq!(alice.json(&["tor"])[0]["consent"], "unasked");
    let plain = alice.address();
    alice.run(&["tor", "on"]).ok();
    assert_eq!((alice.address(), alice.json(&["invites"]).len()), (plain, 0));
    let invite = alice.run(&["address", "--tor"]).stdout;
    says(&bob, &["add", &invite], "needs Tor. Connect through Tor: `tortalk tor on`");
    assert_eq!(bob.json(&["tor"])[0]["consent"], "unasked");
    let later = Home::new().at_time(SystemTime::now() + Duration::from_secs(8 * 24 * 3600));
    says(&Profile::of(&later, bob.dir.clone()), &["doctor"], "The invite of Alice has expired");
    let second = alice.json(&["address", "--tor"]).remove(0);
    alice.run(&["invites", "close", second["id"].as_str().unwrap()]).ok();
    assert_eq!(
        Vec::from_iter(alice.json(&["invites"]).iter().map(|one| &one["address"])),
        [invite.trim()]
    );
    alice.run(&["address", "--new"]).ok();
    assert!(alice.json(&["invites"]).is_empty());
}

#[test]
fn a_relay_is_corrected_and_removed_by_any_printed_address() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let bare = relay.url().replace("http://", "");
    let (alice, bob) = (home.profile("Alice"), home.profile("Bob"));
    says(&alice, &["relays", "add", &bare], "add it with http://");
    says(&alice, &["relays", "add", &relay.url()], "Relay added");
    says(&bob, &["add", &alice.address()], "still go through it");
    says(&bob, &["relays", "remove", &relay.url()], "your last relay");
    says(&alice, &["relays", "remove", &bare], "your last relay");
    let onion = "lbtgmztgmztgmztgmztgmztgmztgmztgmztgmztgmztgmztgmztmn5ad.onion";
    bob.settings(&format!("[[relays]]\nurl = \"http://{onion}:80\"\n"));
    says(&bob, &["tor", "off"], "still uses Tor");
}

// req: ATT-23
#[test]
fn a_carried_photo_is_readable_and_the_full_one_follows() {
    let home = Home::new();
    let [alice, bob, carol] = ["Alice", "Bob", "Carol"].map(|name| home.profile(name));
    for (one, others) in
        [(&alice, [&bob, &carol]), (&bob, [&alice, &carol]), (&carol, [&alice, &bob])]
    {
        let card = one.dir.with_extension("card").display().to_string();
        one.run(&["contacts", "export-card", &card]).ok();
        for other in others {
            other.run(&["contacts", "import", &card]).ok();
        }
    }
    write_photo(&home);
    let carrier = carol.start();
    says(&alice, &["send", "Bob", "--file", "photo.jpg", "--wait", "0"], "waiting");
    alice.dials(&carrier);
    bob.dials(&carrier);
    let (sender, recipient) = (alice.start(), bob.start());
    recipient.event("received");
    let width = |more: &[&str]| {
        let saved = bob.json(&[&["files", "save", &bob.last_id(), "--to", "out"], more].concat());
        image::image_dimensions(home.path().join(saved[0]["path"].as_str().unwrap())).unwrap().0
    };
    let stalled = bob.run(&["files", "save", &bob.last_id(), "--to", "out", "--wait", "1"]).stderr;
    assert!(stalled.contains("--preview") && stalled.contains("`tortalk bundle"), "{stalled}");
    assert!(!stalled.contains("tortalk connect") && !stalled.contains("direct link"), "{stalled}");
    assert_eq!(width(&["--preview"]), 1024);
    bob.run(&["peers", "add", &format!("127.0.0.1:{}", sender.port)]).ok();
    assert_eq!(width(&[]), 1600);
}

// req: DSC-48
#[test]
#[ignore = "needs network namespaces"]
fn contacts_talk_over_a_vpn_and_across_subnets() {
    if !namespace::is_inside() {
        return namespace::run("routes::contacts_talk_over_a_vpn_and_across_subnets");
    }
    hosts::set_routing(true);
    for (number, interface) in [(1, "wg0"), (3, "eth0")] {
        let home = Home::new();
        let [alice, bob] = ["Alice", "Bob"].map(|name| with_defaults(&home, name));
        let hosts = [Host::start(number, interface), Host::start(number + 1, interface)];
        let (mut own, _theirs) = (
            start_on(&hosts[0], TORTALK.as_ref(), &alice),
            start_on(&hosts[1], TORTALK.as_ref(), &bob),
        );
        let ip = format!("10.78.{}.2", number + 1);
        assert_eq!(bob.json(&["peers"])[0]["addresses"][0], format!("{ip}:45454"));
        if interface == "wg0" {
            let answer =
                own.request(serde_json::json!({"do": "dial", "address": format!("{ip}:45454")}));
            assert!(answer.to_string().contains("rejected"), "{answer}");
        }
        alice.add(&bob, "Bob");
        bob.add(&alice, "Alice");
        alice.run(&["peers", "add", &ip]).ok();
        alice.run(&["send", "Bob", "hello"]).ok();
        assert_eq!(alice.json(&["peers", "remove", &ip])[0]["peers"], serde_json::json!([]));
    }
}

// req: RLY-95, RLY-96
#[test]
#[ignore = "needs a network namespace and openssl"]
fn an_invite_suffices_for_a_self_signed_relay() {
    if !namespace::is_inside() {
        return namespace::run("routes::an_invite_suffices_for_a_self_signed_relay");
    }
    let home = Home::new();
    let words = |text: &'static str| Vec::from_iter(text.split(' '));
    let mut openssl = Command::new("openssl");
    openssl
        .current_dir(home.path())
        .args(words("req -x509 -newkey ed25519 -nodes -subj /CN=relay -keyout key -out cert"));
    assert_eq!(Outcome::of(openssl).code, Some(0));
    Outcome::of(home.command_of(&relay_program(), &words("init --data relay"))).ok();
    let mut run = home.command_of(
        &relay_program(),
        &words("run --data relay --listen 10.77.0.1:8443 --authority 10.77.0.1:8443"),
    );
    let mut relay = ChildGuard(
        run.args(words("--tls-cert cert --tls-key key")).stdout(Stdio::piped()).spawn().unwrap(),
    );
    assert!(
        BufReader::new(relay.0.stdout.as_mut().unwrap())
            .lines()
            .any(|line| line.unwrap().starts_with("listening"))
    );
    let (alice, bob) = (home.profile("Alice"), home.profile("Bob"));
    let (own, _theirs) = (alice.start(), bob.start());
    says(&alice, &["relays", "add", "10.77.0.1:8443"], "does not trust");
    alice.run(&["relays", "add", "10.77.0.1:8443", "--insecure"]).ok();
    bob.add(&alice, "Alice");
    own.event("contact_request");
    alice.run(&["requests", "accept", &bob.identity(), "--name", "Bob"]).ok();
    alice.run(&["send", "Bob", "hello"]).ok();
    says(&bob, &["relays", "add", "10.77.0.1:8443"], "Relay added");
    says(&bob, &["relays", "remove", "10.77.0.1:8443"], "your last relay");
}

#[test]
#[ignore = "slow: a Tor network and namespaces"]
fn people_far_apart_talk_with_the_archive_alone() {
    if !namespace::is_inside() {
        return namespace::run("routes::people_far_apart_talk_with_the_archive_alone");
    }
    let home = Home::new();
    let program = hosts::unpack(TORTALK, &home.path().join("unpacked"));
    let [alice, bob] = ["Alice", "Bob"].map(|name| with_defaults(&home, name).run_by(&program));
    hosts::start_tor_for(home.path(), &[&alice.dir, &bob.dir]);
    let hosts = [Host::start(1, "eth0"), Host::start(2, "eth0")];
    alice.run(&["tor", "on"]).ok();
    let invite = alice.run(&["address", "--tor"]).stdout;
    let own = start_on(&hosts[0], &program, &alice);
    bob.run(&["tor", "on"]).ok();
    bob.run(&["add", &invite, "--name", "Alice"]).ok();
    let _theirs = start_on(&hosts[1], &program, &bob);
    wait_until("the invite is online", || alice.json(&["invites"])[0]["online"] == true);
    own.event("contact_request");
    alice.run(&["requests", "accept", &bob.identity(), "--name", "Bob"]).ok();
    write_photo(&home);
    bob.run(&["send", "Alice", "hello", "--wait", "120"]).ok();
    alice.run(&["send", "Bob", "--file", "photo.jpg", "--wait", "120"]).ok();
    bob.run(&["files", "save", &bob.last_id(), "--to", "out"]).ok();
    bob.run(&["tor", "off"]).ok();
    own.event("peer_down");
}
