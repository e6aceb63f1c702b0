//! Detection of a second copy of a profile, and restoring from a backup.

use core::time::Duration;

use tortalk_keys::link_auth::Role;
use tortalk_mesh::relay_io::PullEnd;
use tortalk_mesh::{CloneEvidence, Command, Event, Input};
use tortalk_model::limits::RESEND_MESSAGES_MAX;
use tortalk_wire::Frame;

use crate::puppet::{Harness, Puppet, frames};
use crate::relay_net::RelayNet;
use crate::test_node::{START_MS, TestNode};
use crate::world::World;

const SECOND: Duration = Duration::from_secs(1);
const MINUTE: Duration = Duration::from_secs(60);
const HOUR_MS: u64 = 3_600_000;

/// Returns the events about other copies that a node has emitted.
fn clone_events(person: &TestNode) -> Vec<Option<CloneEvidence>> {
    let told = person.events.iter().filter_map(|event| match event {
        Event::ProfileElsewhere { how } => Some(*how),
        _ => None,
    });
    told.collect()
}

fn send_texts(world: &mut World, from: usize, to: usize, texts: &[&str]) {
    for text in texts {
        world.send(from, to, text);
        world.run();
    }
}

// req: GSP-47, SEA-53, DLV-31
#[test]
fn restored_backup_catches_up_and_starts_new_chains() {
    let mut world = World::pair();
    send_texts(&mut world, 0, 1, &["one", "two"]);
    send_texts(&mut world, 1, 0, &["mine"]);
    let copy = world.people[1].copy_store();
    send_texts(&mut world, 0, 1, &["three", "four"]);
    send_texts(&mut world, 1, 0, &["mine too"]);
    let (alice, bob) = (world.identity(0), world.identity(1));
    let before = world.people[1].keyring.store_id;
    let place = |world: &World| {
        let contact = world.people[1].mesh.contact(&alice).expect("a contact");
        (contact.chain_id, contact.next_counter)
    };
    let (chain, next) = place(&world);
    assert_eq!(next, 3);
    world.restore(1, copy);
    assert_ne!(world.people[1].keyring.store_id, before);
    assert_ne!(place(&world).0, chain);
    assert_eq!(place(&world).1, 1);
    world.connect(1, 0);
    world.run();
    assert_eq!(world.people[1].received(), ["three", "four"], "no time has gone by");
    let seen = world.people[0].mesh.contact(&bob).expect("a contact").store_id;
    assert_eq!(seen, Some(world.people[1].keyring.store_id));
    send_texts(&mut world, 1, 0, &["anew"]);
    assert_eq!(world.people[0].received(), ["mine", "mine too", "anew"]);
    world.advance(5 * MINUTE);
    assert!(!world.people[0].events.iter().any(|event| matches!(event, Event::Gap { .. })));
    assert!(clone_events(&world.people[1]).is_empty(), "it is here alone");
}

// req: DLV-19, DLV-31, DLV-32
#[test]
fn catch_up_works_after_first_restoring_the_wrong_backup() {
    let mut world = World::pair();
    let copies: Vec<_> = (0..3).map(|_| world.people[1].copy_store()).collect();
    send_texts(&mut world, 0, 1, &["one", "two"]);
    for copy in copies {
        world.restore(1, copy);
        world.connect(1, 0);
        world.run();
        assert_eq!(world.people[1].received(), ["one", "two"], "of a chain that was not known");
        world.advance(MINUTE);
    }
}

// req: DLV-31
#[test]
fn catch_up_works_over_a_relay() {
    let mut net = RelayNet::pair([&[0], &[0]], 1);
    send_texts(&mut net.world, 0, 1, &["one"]);
    net.run();
    let copy = net.world.people[1].copy_store();
    for text in ["two", "three"] {
        net.world.send(0, 1, text);
        net.run();
    }
    assert_eq!(net.world.people[1].received(), ["one", "two", "three"]);
    net.restore(1, copy);
    net.advance(10 * SECOND);
    assert_eq!(net.world.people[1].received(), ["two", "three"]);
}

// req: DLV-31
#[test]
fn large_catch_up_is_requested_in_pages() {
    let mut world = World::pair();
    send_texts(&mut world, 0, 1, &["one"]);
    let copy = world.people[1].copy_store();
    let later: Vec<String> = (2..=RESEND_MESSAGES_MAX + 20).map(|n| n.to_string()).collect();
    world.send_all(0, 1, &later);
    world.run();
    world.restore(1, copy);
    world.connect(1, 0);
    world.run();
    assert_eq!(world.people[1].received(), later[..RESEND_MESSAGES_MAX]);
    world.advance(12 * MINUTE);
    assert_eq!(world.people[1].received(), later);
}

// req: GSP-49
#[test]
fn self_link_reveals_a_clone_unless_it_is_this_process() {
    let mut world = World::of(vec![TestNode::new("alice", 1), TestNode::new("alice", 1)]);
    assert_eq!(world.people[0].instance_id, world.people[1].instance_id);
    world.connect(0, 1);
    world.run();
    assert!(clone_events(&world.people[1]).is_empty(), "an address of our own");
    world.restart(1);
    for _ in 0..3 {
        world.connect(0, 1);
        world.connect(1, 0);
        world.run();
        world.advance(MINUTE);
    }
    for person in &world.people {
        assert_eq!(clone_events(person), [Some(CloneEvidence::Link)], "said once");
        assert_eq!(person.mesh.elsewhere(), Some(CloneEvidence::Link));
    }
    // The last evidence is a minute old.
    world.advance(2 * MINUTE - SECOND);
    for person in &world.people {
        assert_eq!(person.mesh.elsewhere(), Some(CloneEvidence::Link));
        assert_eq!(person.mesh.next_deadline(world.now), world.now.mono + SECOND);
    }
    world.advance(SECOND);
    for person in &world.people {
        assert_eq!(
            clone_events(person),
            [Some(CloneEvidence::Link), None],
            "nothing says so any more"
        );
        assert_eq!(person.mesh.elsewhere(), None);
    }
}

// req: DLV-31
#[test]
fn messages_sent_to_a_clone_are_requested_once_it_stops() {
    let people = [("alice", 1), ("bob", 2), ("bob", 2)];
    let mut world = World::of(people.map(|(name, seed)| TestNode::new(name, seed)).into());
    world.befriend(0, 1);
    world.connect(0, 1);
    world.run();
    send_texts(&mut world, 0, 1, &["one"]);
    let copy = world.people[1].copy_store();
    world.restore(2, copy);
    world.connect(2, 0);
    world.connect(2, 1);
    world.run();
    send_texts(&mut world, 0, 1, &["two", "three"]);
    assert_eq!(world.people[2].received(), ["two", "three"]);
    world.people[2].offline = true;
    world.cut_all();
    world.connect(1, 0);
    world.run();
    assert_eq!(world.people[1].received(), ["one"]);
    world.advance(4 * MINUTE);
    assert_eq!(clone_events(&world.people[1]), [Some(CloneEvidence::Link), None]);
    assert_eq!(world.people[1].received(), ["one", "two", "three"]);
}

// req: GSP-49
#[test]
fn mailbox_takeover_reveals_a_clone_unless_the_stream_was_young() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    let keys = &net.world.people[1].keyring;
    let mailboxes = [keys.contact_mailbox.public(), keys.intro_mailbox.public()];
    // A killed process's request arrives after its successor's.
    for mailbox in mailboxes {
        net.end_stream(1, 0, mailbox, PullEnd::Superseded);
    }
    assert!(clone_events(&net.world.people[1]).is_empty());
    net.advance(2 * MINUTE);
    assert!(net.has_stream(1, 0, mailboxes[0]));
    net.end_stream(1, 0, mailboxes[0], PullEnd::Superseded);
    assert_eq!(clone_events(&net.world.people[1]), [Some(CloneEvidence::Relay)]);
    // A relay that ends streams for its own reasons is no evidence of a copy.
    let mut net = RelayNet::pair([&[], &[0]], 1);
    net.advance(90 * SECOND);
    net.end_stream(1, 0, mailboxes[0], PullEnd::Again);
    net.restart(1);
    net.break_connections(0);
    assert!(clone_events(&net.world.people[1]).is_empty());
}

/// Links the puppet, which claims to have our card with this sequence.
fn report_card_seq(stage: &mut Harness, who: &Puppet, seq: u64) -> Vec<tortalk_mesh::LinkAction> {
    let (link, _) = stage.link(who, Role::Responder);
    let Frame::Hello(mut hello) = who.hello() else { panic!("a hello") };
    hello.your_card_seq = seq;
    stage.frame(link, Frame::Hello(hello))
}

fn own_seq(stage: &Harness) -> u64 {
    stage.person.mesh.own_contact_card().expect("a card").seq()
}

// req: GSP-48
#[test]
fn newer_own_card_at_a_contact_reveals_a_clone() {
    let puppet = Puppet::new(1);
    let (mut stage, _) = Harness::with_contact(&puppet);
    let before = own_seq(&stage);
    for absurd in [before, START_MS + 49 * HOUR_MS, u64::MAX] {
        report_card_seq(&mut stage, &puppet, absurd);
        assert_eq!((own_seq(&stage), clone_events(&stage.person)), (before, vec![]), "{absurd}");
    }
    let newer = before + HOUR_MS;
    let actions = report_card_seq(&mut stage, &puppet, newer);
    assert!(frames(&actions).any(|frame| matches!(frame, Frame::Card(_))), "a newer one still");
    let signed = own_seq(&stage);
    assert!(signed > newer);
    assert_eq!(clone_events(&stage.person), [Some(CloneEvidence::Card)]);
    assert!(stage.person.mesh.is_older_copy());
    // A stranger's claim is ignored.
    report_card_seq(&mut stage, &Puppet::new(2), newer + 9);
    assert_eq!(own_seq(&stage), signed);
}

// req: GSP-48
#[test]
fn repeated_hellos_cause_one_new_card() {
    let puppet = Puppet::new(1);
    let (mut stage, _) = Harness::with_contact(&puppet);
    let (link, _) = stage.link(&puppet, Role::Responder);
    let outranks = [0, HOUR_MS, HOUR_MS].map(|ahead| {
        let Frame::Hello(mut hello) = puppet.hello() else { panic!("a hello") };
        let seq = own_seq(&stage) + ahead;
        hello.your_card_seq = seq;
        stage.frame(link, Frame::Hello(hello));
        own_seq(&stage) > seq
    });
    assert_eq!(outranks, [false, true, false]);
}

#[test]
fn foreign_own_card_reveals_a_clone_despite_a_newer_one() {
    let puppet = Puppet::new(1);
    let (mut stage, _) = Harness::with_contact(&puppet);
    let first = own_seq(&stage);
    let mut signed = vec![first];
    for hour in 1..=2 {
        stage.wait(60 * MINUTE);
        let rename = Command::SetOwnName { name: format!("alice {hour}") };
        stage.person.command(rename, stage.now).0.expect("a good name");
        signed.push(own_seq(&stage));
    }
    let last = own_seq(&stage);
    assert_eq!(last / HOUR_MS, first / HOUR_MS + 2);
    for ours in signed {
        report_card_seq(&mut stage, &puppet, ours);
        assert!(clone_events(&stage.person).is_empty(), "{ours}");
    }
    report_card_seq(&mut stage, &puppet, last - 1);
    assert_eq!(clone_events(&stage.person), [Some(CloneEvidence::Card)]);
    assert_eq!(own_seq(&stage), last, "it is the newest");
}

// req: GSP-47
#[test]
fn open_links_learn_the_new_store_id() {
    let puppet = Puppet::new(1);
    let (mut stage, _) = Harness::with_contact(&puppet);
    let copied = Input::Copied(stage.person.keyring.clone());
    let actions = stage.feed(copied);
    assert!(frames(&actions).any(|frame| matches!(frame, Frame::Hello(_))));
}
