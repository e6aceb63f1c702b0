//! Detection of a second copy of a profile, and restoring from a backup.

use core::time::Duration;

use tortalk_keys::link_auth::Role;
use tortalk_mesh::relay::PullEnd;
use tortalk_mesh::{Command, Elsewhere, Event, Input};
use tortalk_model::limits::RESEND_MESSAGES_MAX;
use tortalk_wire::Frame;

use crate::person::{Person, START_MS};
use crate::puppet::{Puppet, Stage, frames};
use crate::relay_net::Net;
use crate::world::World;

const SECOND: Duration = Duration::from_secs(1);
const MINUTE: Duration = Duration::from_secs(60);
const HOUR_MS: u64 = 3_600_000;

/// Returns the events about other copies that a node has emitted.
fn told(person: &Person) -> Vec<Option<Elsewhere>> {
    let told = person.events.iter().filter_map(|event| match event {
        Event::ProfileElsewhere { how } => Some(*how),
        _ => None,
    });
    told.collect()
}

fn say(world: &mut World, from: usize, to: usize, texts: &[&str]) {
    for text in texts {
        world.send(from, to, text);
        world.run();
    }
}

// req: GSP-47, SEA-53, DLV-31
#[test]
fn who_puts_an_older_copy_back_gets_what_came_since_and_numbers_anew() {
    let mut world = World::pair();
    say(&mut world, 0, 1, &["one", "two"]);
    say(&mut world, 1, 0, &["mine"]);
    let copy = world.people[1].copied();
    say(&mut world, 0, 1, &["three", "four"]);
    say(&mut world, 1, 0, &["mine too"]);
    let (alice, bob) = (world.identity(0), world.identity(1));
    let before = world.people[1].keyring.store_id;
    let place = |world: &World| {
        let contact = world.people[1].mesh.contact(&alice).expect("a contact");
        (contact.chain_id, contact.next_counter)
    };
    let (chain, next) = place(&world);
    assert_eq!(next, 3);
    world.put_back(1, copy);
    assert_ne!(world.people[1].keyring.store_id, before);
    assert_ne!(place(&world).0, chain);
    assert_eq!(place(&world).1, 1);
    world.connect(1, 0);
    world.run();
    assert_eq!(world.people[1].received(), ["three", "four"], "no time has gone by");
    let seen = world.people[0].mesh.contact(&bob).expect("a contact").store_id;
    assert_eq!(seen, Some(world.people[1].keyring.store_id));
    say(&mut world, 1, 0, &["anew"]);
    assert_eq!(world.people[0].received(), ["mine", "mine too", "anew"]);
    world.advance(5 * MINUTE);
    assert!(!world.people[0].events.iter().any(|event| matches!(event, Event::Gap { .. })));
    assert!(told(&world.people[1]).is_empty(), "it is here alone");
}

// req: DLV-19, DLV-31, DLV-32
#[test]
fn whoever_first_puts_the_wrong_copy_back_gets_everything_all_the_same() {
    let mut world = World::pair();
    let copies: Vec<_> = (0..3).map(|_| world.people[1].copied()).collect();
    say(&mut world, 0, 1, &["one", "two"]);
    for copy in copies {
        world.put_back(1, copy);
        world.connect(1, 0);
        world.run();
        assert_eq!(world.people[1].received(), ["one", "two"], "of a chain that was not known");
        world.advance(MINUTE);
    }
}

// req: DLV-31
#[test]
fn what_came_since_comes_over_a_relay_too() {
    let mut net = Net::pair([&[0], &[0]], 1);
    say(&mut net.world, 0, 1, &["one"]);
    net.run();
    let copy = net.world.people[1].copied();
    for text in ["two", "three"] {
        net.world.send(0, 1, text);
        net.run();
    }
    assert_eq!(net.world.people[1].received(), ["one", "two", "three"]);
    net.put_back(1, copy);
    net.advance(10 * SECOND);
    assert_eq!(net.world.people[1].received(), ["two", "three"]);
}

// req: DLV-31
#[test]
fn more_than_one_answer_brings_is_asked_for_piece_by_piece() {
    let mut world = World::pair();
    say(&mut world, 0, 1, &["one"]);
    let copy = world.people[1].copied();
    let later: Vec<String> = (2..=RESEND_MESSAGES_MAX + 20).map(|n| n.to_string()).collect();
    world.send_all(0, 1, &later);
    world.run();
    world.put_back(1, copy);
    world.connect(1, 0);
    world.run();
    assert_eq!(world.people[1].received(), later[..RESEND_MESSAGES_MAX]);
    world.advance(12 * MINUTE);
    assert_eq!(world.people[1].received(), later);
}

// req: GSP-49
#[test]
fn a_link_with_ourselves_tells_of_another_copy_but_not_one_with_this_very_process() {
    let mut world = World::of(vec![Person::new("alice", 1), Person::new("alice", 1)]);
    assert_eq!(world.people[0].instance_id, world.people[1].instance_id);
    world.connect(0, 1);
    world.run();
    assert!(told(&world.people[1]).is_empty(), "an address of our own");
    world.restart(1);
    for _ in 0..3 {
        world.connect(0, 1);
        world.connect(1, 0);
        world.run();
        world.advance(MINUTE);
    }
    for person in &world.people {
        assert_eq!(told(person), [Some(Elsewhere::Link)], "said once");
        assert_eq!(person.mesh.elsewhere(), Some(Elsewhere::Link));
    }
    // The last evidence is a minute old.
    world.advance(2 * MINUTE - SECOND);
    for person in &world.people {
        assert_eq!(person.mesh.elsewhere(), Some(Elsewhere::Link));
        assert_eq!(person.mesh.next_deadline(world.now), world.now.mono + SECOND);
    }
    world.advance(SECOND);
    for person in &world.people {
        assert_eq!(told(person), [Some(Elsewhere::Link), None], "nothing says so any more");
        assert_eq!(person.mesh.elsewhere(), None);
    }
}

// req: DLV-31
#[test]
fn what_went_to_another_copy_is_asked_for_when_that_has_gone() {
    let people = [("alice", 1), ("bob", 2), ("bob", 2)];
    let mut world = World::of(people.map(|(name, seed)| Person::new(name, seed)).into());
    world.befriend(0, 1);
    world.connect(0, 1);
    world.run();
    say(&mut world, 0, 1, &["one"]);
    let copy = world.people[1].copied();
    world.put_back(2, copy);
    world.connect(2, 0);
    world.connect(2, 1);
    world.run();
    say(&mut world, 0, 1, &["two", "three"]);
    assert_eq!(world.people[2].received(), ["two", "three"]);
    world.people[2].away = true;
    world.cut_all();
    world.connect(1, 0);
    world.run();
    assert_eq!(world.people[1].received(), ["one"]);
    world.advance(4 * MINUTE);
    assert_eq!(told(&world.people[1]), [Some(Elsewhere::Link), None]);
    assert_eq!(world.people[1].received(), ["one", "two", "three"]);
}

// req: GSP-49
#[test]
fn who_takes_our_mailbox_over_is_another_copy_unless_it_may_have_been_us() {
    let mut net = Net::pair([&[], &[0]], 1);
    let keys = &net.world.people[1].keyring;
    let mailboxes = [keys.contact_mailbox.public(), keys.intro_mailbox.public()];
    // A killed process's request arrives after its successor's.
    for mailbox in mailboxes {
        net.end_stream(1, 0, mailbox, PullEnd::Superseded);
    }
    assert!(told(&net.world.people[1]).is_empty());
    net.advance(2 * MINUTE);
    assert!(net.has_stream(1, 0, mailboxes[0]));
    net.end_stream(1, 0, mailboxes[0], PullEnd::Superseded);
    assert_eq!(told(&net.world.people[1]), [Some(Elsewhere::Relay)]);
    // A relay that ends streams for its own reasons is no evidence of a copy.
    let mut net = Net::pair([&[], &[0]], 1);
    net.advance(90 * SECOND);
    net.end_stream(1, 0, mailboxes[0], PullEnd::Again);
    net.restart(1);
    net.break_connections(0);
    assert!(told(&net.world.people[1]).is_empty());
}

/// Links the puppet, which claims to have our card with this sequence.
fn says_it_has(stage: &mut Stage, who: &Puppet, seq: u64) -> Vec<tortalk_mesh::LinkAction> {
    let (link, _) = stage.link(who, Role::Responder);
    let Frame::Hello(mut hello) = who.hello() else { panic!("a hello") };
    hello.your_card_seq = seq;
    stage.frame(link, Frame::Hello(hello))
}

fn own_seq(stage: &Stage) -> u64 {
    stage.person.mesh.own_contact_card().expect("a card").seq()
}

// req: GSP-48
#[test]
fn a_contact_who_has_a_newer_card_of_ours_tells_of_another_copy() {
    let puppet = Puppet::new(1);
    let (mut stage, _) = Stage::with_contact(&puppet);
    let before = own_seq(&stage);
    for absurd in [before, START_MS + 49 * HOUR_MS, u64::MAX] {
        says_it_has(&mut stage, &puppet, absurd);
        assert_eq!((own_seq(&stage), told(&stage.person)), (before, vec![]), "{absurd}");
    }
    let newer = before + HOUR_MS;
    let actions = says_it_has(&mut stage, &puppet, newer);
    assert!(frames(&actions).any(|frame| matches!(frame, Frame::Card(_))), "a newer one still");
    let signed = own_seq(&stage);
    assert!(signed > newer);
    assert_eq!(told(&stage.person), [Some(Elsewhere::Card)]);
    assert!(stage.person.mesh.is_older_copy());
    // A stranger's claim is ignored.
    says_it_has(&mut stage, &Puppet::new(2), newer + 9);
    assert_eq!(own_seq(&stage), signed);
}

#[test]
fn a_card_that_was_never_signed_here_tells_though_a_newer_one_was_signed_since() {
    let puppet = Puppet::new(1);
    let (mut stage, _) = Stage::with_contact(&puppet);
    let first = own_seq(&stage);
    for hour in 1..=2 {
        stage.wait(60 * MINUTE);
        let rename = Command::SetOwnName { name: format!("alice {hour}") };
        stage.person.command(rename, stage.now).0.expect("a good name");
    }
    let last = own_seq(&stage);
    assert_eq!(last, first + 2 * HOUR_MS);
    for ours in [first, first + HOUR_MS, last] {
        says_it_has(&mut stage, &puppet, ours);
        assert!(told(&stage.person).is_empty(), "{ours}");
    }
    says_it_has(&mut stage, &puppet, last - 1);
    assert_eq!(told(&stage.person), [Some(Elsewhere::Card)]);
    assert_eq!(own_seq(&stage), last, "it is the newest");
}

// req: GSP-47
#[test]
fn links_that_are_up_hear_of_the_other_store() {
    let puppet = Puppet::new(1);
    let (mut stage, _) = Stage::with_contact(&puppet);
    let copied = Input::Copied(stage.person.keyring.clone());
    let actions = stage.feed(copied);
    assert!(frames(&actions).any(|frame| matches!(frame, Frame::Hello(_))));
}
