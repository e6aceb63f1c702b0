//! While a message waits, every front end gives one cause and remedy, and the remedy works.

use serde_json::json;
use tortalk_client::views::notice_line;
use tortalk_node::control::protocol::ChatDelay;

use crate::common::{Home, Outcome, Profile, RunningNode, linked, wait_until};
use crate::doctor::lan::Lan;
use crate::doctor::people::{Person, alice_and_bob, meet};
use crate::doctor::relays::RelayProcess;
use crate::groups::{GROUP, join, wait_for_text};
use crate::relays::TestRelay;
use crate::released_build::import_cards;

/// Returns the chat's delay with this text, as a terminal shows it.
fn notice(node: &mut RunningNode, chat: &str, id: &str) -> Option<String> {
    let delays = node.request(json!({"do": "delays", "who": chat}))["ok"]["delays"].take();
    let delays: Vec<ChatDelay> = serde_json::from_value(delays).unwrap();
    delays.iter().map(|delay| &delay.notice).find(|notice| notice.text.id == id).map(notice_line)
}

/// Asserts that `send`, `status` and `doctor` print the chat's delay, and returns it.
#[track_caller]
fn advice(
    run: impl Fn(&[&str]) -> Outcome,
    node: &mut RunningNode,
    chat: &str,
    id: &str,
) -> String {
    wait_until(id, || notice(node, chat, id).is_some());
    let line = notice(node, chat, id).unwrap();
    for command in [&["send", chat, "again", "--wait", "1"][..], &["status"], &["doctor"]] {
        let Outcome { stdout, stderr, .. } = run(command);
        assert!(stdout.contains(&line) || stderr.contains(&line), "{line}\n{stdout}{stderr}");
    }
    line
}

fn queue(user: &Profile<'_>, chat: &str, text: &str) {
    user.run(&["send", chat, text, "--wait", "0"]).ok();
}

/// Founds a group, and waits until everybody knows its members.
fn found(owner: &Profile<'_>, others: &[(&Profile<'_>, &str)]) {
    wait_until("the cards", || owner.json(&["contacts"]).iter().all(|one| one["has_card"] == true));
    owner.run(&["groups", "create", "Hikers"]).ok();
    for (other, name) in others {
        owner.run(&["groups", "add", "Hikers", name]).ok();
        join(other);
        other.send(GROUP, name);
        wait_for_text(owner, name);
    }
    owner.send(GROUP, "welcome");
    others.iter().for_each(|(other, _)| wait_for_text(other, "welcome"));
}

// req: INV-10, INV-12
#[test]
fn a_relay_without_room_for_anybody_is_named() {
    let (home, relay) = (Home::new(), TestRelay::with_little_room());
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    let (mut of_alice, mut of_bob) = (alice.start(), bob.start());
    for profile in [&alice, &bob] {
        profile.run(&["relays", "add", &relay.url()]).ok();
    }
    alice.add(&bob, "Bob");
    bob.add(&alice, "Alice");
    found(&alice, &[(&bob, "Bob")]);
    of_bob.stop();
    alice.send(GROUP, "an offline member with a relay is normal");
    assert_eq!(
        of_alice.request(json!({"do": "chat_view", "who": GROUP}))["ok"]["notices"],
        json!([])
    );
    for chat in ["Bob"; 10].into_iter().chain([GROUP; 2]) {
        queue(&alice, chat, &"x".repeat(30_000));
    }
    for chat in ["Bob", GROUP] {
        let line = advice(|words| alice.run(words), &mut of_alice, chat, "view-route-relay-busy");
        assert!(line.contains("disk may be full"), "{line}");
    }
    assert_eq!(alice.run(&["doctor"]).code, Some(1));
    for chat in ["Bob", GROUP] {
        wait_until("the chat's notice", || {
            let view = of_alice.request(json!({"do": "chat_view", "who": chat}));
            view["ok"]["notices"].to_string().contains("view-route-relay-busy")
        });
    }
    assert!(alice.run(&["relays", "retry"]).ok().stdout.starts_with("Trying again"));
}

// req: INV-12
#[test]
fn members_without_their_common_contact_are_told_to_exchange_invites() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (alice, bob, mut of_alice, mut of_bob) = linked(&home);
    let carol = home.profile("carol");
    import_cards(&alice, &carol);
    carol.dials(&of_alice);
    let _of_carol = carol.start();
    found(&alice, &[(&bob, "Bob"), (&carol, "carol")]);
    wait_for_text(&bob, "carol");
    of_alice.stop();
    queue(&bob, GROUP, "anybody?");
    // Neither can learn of the other's new relay.
    for profile in [&bob, &carol] {
        profile.run(&["relays", "add", &relay.url()]).ok();
    }
    let line = advice(|words| bob.run(words), &mut of_bob, GROUP, "view-group-no-address");
    assert!(line.contains(&carol.identity()[..8]) && line.contains("`tortalk add`"), "{line}");
    bob.add(&carol, "Carol");
    carol.add(&bob, "Bob");
    wait_for_text(&carol, "anybody?");
    assert_eq!(notice(&mut of_bob, GROUP, "view-group-no-address"), None);
}

// req: INV-12
#[test]
fn a_request_to_join_says_why_it_waits() {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    alice.run(&["groups", "create", "Hikers"]).ok();
    let link = alice.json(&["groups", "link", "Hikers"]).remove(0);
    let join = ["groups", "join", link["address"].as_str().unwrap(), "--wait", "1"];
    for command in [&join[..], &["groups"], &["status"], &["doctor"]] {
        let shown = bob.run(command).stdout;
        assert!(shown.contains("The link to Hikers names no relay"), "{shown}");
    }
}

// req: INV-13
#[test]
fn the_state_says_that_a_message_is_in_the_pool_or_on_a_stick() {
    let home = Home::new();
    let (alice, bob, mut of_alice, mut of_bob) = linked(&home);
    found(&alice, &[(&bob, "Bob")]);
    of_bob.stop();
    of_alice.event("peer_down");
    let last = |chat| alice.run(&["history", chat, "--limit", "1", "--where"]).ok().stdout;
    for chat in ["Bob", GROUP] {
        queue(&alice, chat, "hello");
    }
    assert!(last("Bob").contains("[Waiting for Bob]"));
    alice.run(&["carry", "on"]).ok();
    for chat in ["Bob", GROUP] {
        wait_until("the pool", || last(chat).contains("[Offered to people who carry"));
    }
    of_alice.line("the new label", |line| {
        line["item"]["view"]["delivery"]["label"]["id"] == "view-delivery-in-pool"
    });
    of_alice.stop();
    std::fs::create_dir(home.path().join("stick")).unwrap();
    alice.run(&["bundle", "stick"]).ok();
    for chat in ["Bob", GROUP] {
        assert!(last(chat).contains("[Copied to a USB stick]"), "{}", last(chat));
        queue(&alice, chat, "later");
        assert!(!last(chat).contains("stick"), "{}", last(chat));
    }
}

// req: INV-11
#[test]
#[ignore = "needs network namespaces"]
fn without_a_way_to_the_relay_a_stick_is_offered() {
    let (lan, home) = (Lan::new(), Home::new());
    let (alice, bob) = (Person::new(&home, &lan, "alice", 1), Person::new(&home, &lan, "bob", 2));
    let address = format!("{}:47470", bob.host.ip());
    let _relay = RelayProcess::start_at(&bob.host, &address, 1, None);
    for person in [&alice, &bob] {
        person.settings(&format!("[[relays]]\nurl = \"http://{address}\"\ninsecure = true\n"));
    }
    let (mut of_alice, mut of_bob) = (alice.start(), bob.start());
    wait_until("a card that names his relay", || {
        import_cards(&alice.profile, &bob.profile);
        alice.profile.json(&["contacts"])[0]["relays"] == 1
    });
    assert_eq!((of_alice.stop(), of_bob.stop()), (Some(0), Some(0)));
    alice.host.shell(&format!("ip route add unreachable {}", bob.host.ip()));
    let (mut node, run) = (alice.start(), |words: &[&str]| alice.host.run(&alice.profile, words));
    queue(&alice.profile, "bob", "hello");
    let line = advice(run, &mut node, "bob", "view-no-internet");
    assert!(line.contains("`tortalk carry on`") && line.contains("`tortalk bundle"), "{line}");
    assert!(!alice.doctor().stdout.contains("check that it is running"));
    std::fs::create_dir(home.path().join("stick")).unwrap();
    for person in [&alice, &bob] {
        person.profile.run(&["bundle", "stick"]).ok();
    }
    assert!(bob.profile.texts().contains(&"hello".to_owned()));
}

// req: INV-11
#[test]
#[ignore = "needs network namespaces"]
fn with_safety_and_no_tor_trusting_the_network_delivers() {
    let (lan, home) = (Lan::new(), Home::new());
    let (alice, bob) = alice_and_bob(&home, &lan);
    let (mut of_alice, _of_bob) = meet(&alice, &bob);
    alice.profile.send("Bob", "before");
    of_alice.stop();
    let socket = home.path().join("no-tor").display().to_string();
    alice.settings(&format!("[server]\nsafety_mode = true\ntor_socks = \"unix:{socket}\"\n"));
    // A network is known by its router.
    alice.host.shell(
        "ip route add default via 10.77.0.254; \
         ip neigh add 10.77.0.254 lladdr 02:00:00:00:00:02 dev lan0",
    );
    let (mut node, run) = (alice.start(), |words: &[&str]| alice.host.run(&alice.profile, words));
    queue(&alice.profile, "Bob", "hello");
    wait_until("the advice", || run(&["status"]).stdout.contains("`tortalk safety trust INT"));
    let delays = node.request(json!({"do": "delays", "who": "Bob"}))["ok"]["delays"].take();
    advice(run, &mut node, "Bob", delays[0]["notice"]["text"]["id"].as_str().unwrap());
    run(&["safety", "trust", "lan0"]).ok();
    wait_until("the text", || bob.profile.texts().contains(&"hello".to_owned()));
}
