//! Guarantees that must hold across restores, blocks, short visits and hostile counters.

use core::time::Duration;

use tortalk_keys::card::Card;
use tortalk_mesh::{Command, DeliveryState, Read as _, Write};
use tortalk_seal::{Body, TimerSetting};

use crate::actions::{ALICE, BOB, HOUR, has_gap, run, shown};
use crate::puppet::{Harness, Puppet};
use crate::relay_net::RelayNet;
use crate::test_node::TestNode;
use crate::world::World;

const MINUTE: Duration = Duration::from_secs(60);

fn shows(person: &TestNode, part: &str) -> bool {
    shown(person).iter().any(|line| line.contains(part))
}

fn cards(person: &TestNode) -> [Card; 2] {
    let both = person.store.own_cards().expect("readable").expect("signed");
    <[_; 2]>::from(both).map(|bytes| Card::parse(&bytes).expect("valid"))
}

// req: IDN-63
#[test]
fn a_cards_sequence_does_not_depend_on_the_clocks_error() {
    let [fast, faster] = [137_000, 731_000].map(|error| {
        let world = World::of(vec![TestNode::with_clock("Alice", 1, error)]);
        cards(&world.people[ALICE]).map(|card| card.seq())
    });
    assert_eq!(fast, faster);
}

#[test]
fn a_card_is_signed_with_all_recovery_items_and_a_spelled_name() {
    let mut world = World::of(vec![TestNode::new(&"می\u{200c}خواهم".repeat(3), 1)]);
    let statement = |seed| {
        tortalk_keys::recovery::Statement::self_revocation(
            &tortalk_keys::IdentitySecret::from_seed([seed; 32]),
        )
    };
    let changed = world.people[ALICE].rotated(|keys, _| {
        keys.recovery.hash = Some(tortalk_model::RecoveryHash::from_bytes([1; 32]));
        (keys.recovery.earlier, keys.recovery.end) =
            ((1..=4).map(statement).collect(), Some(statement(4)));
    });
    world.feed(ALICE, vec![changed]);
    assert!(cards(&world.people[ALICE]).iter().all(|card| card.ext().len() > 1000));
}

// req: ACT-24
#[test]
fn a_restored_backup_gets_no_confirmed_disappearing_message() {
    let mut world = World::pair();
    let (backup, contact) = (world.people[BOB].copy_store(), world.identity(BOB));
    run(&mut world, ALICE, Command::SetTimer { contact, seconds: 86_400 });
    let target = world.send(ALICE, BOB, "secret");
    run(&mut world, ALICE, Command::Edit { target, text: "top secret".into() });
    run(&mut world, ALICE, Command::SetTimer { contact, seconds: 0 });
    world.send(ALICE, BOB, "plain");
    world.run();
    world.advance(MINUTE);
    world.restore(BOB, backup);
    world.connect(BOB, ALICE);
    world.run();
    world.advance(HOUR);
    let bob = &world.people[BOB];
    assert!(shows(bob, "plain") && !shows(bob, "secret") && !has_gap(bob), "{:?}", shown(bob));
    assert_eq!(bob.store.waiting_actions(&world.identity(ALICE)).unwrap().count, 0, "the edit");
}

// req: ACT-25
#[test]
fn no_revision_locks_the_timer() {
    let mut mallory = Puppet::new(9);
    let (mut node, link) = Harness::with_contact(&mallory);
    let body = Body::TimerChange(TimerSetting::new(u64::MAX, 30));
    let message = mallory.message(node.person.identity(), body);
    let (contact, envelope) = (message.fields().sender, mallory.seal(&node.person, &message));
    node.hand_over(link, envelope.as_bytes());
    let timer = |person: &TestNode| person.store.conversation(&contact).unwrap().lifetime();
    assert_eq!(timer(&node.person), Some(30));
    node.person.command(Command::SetTimer { contact, seconds: 0 }, node.now).0.unwrap();
    assert_eq!(timer(&node.person), None);
}

#[test]
fn a_timer_that_an_earlier_version_left_locked_is_turned_off_on_both_sides() {
    let mut world = World::pair();
    let contacts = [BOB, ALICE].map(|person| world.identity(person));
    for person in [ALICE, BOB] {
        let store = &mut world.people[person].store;
        store.begin().unwrap();
        store
            .apply(&[Write::MergeTimer {
                contact: contacts[person],
                timer: TimerSetting::new(u64::MAX, 30),
            }])
            .unwrap();
        store.commit().unwrap();
        world.restart(person);
    }
    world.connect(ALICE, BOB);
    run(&mut world, ALICE, Command::SetTimer { contact: contacts[ALICE], seconds: 0 });
    for (person, contact) in world.people.iter().zip(contacts) {
        assert_eq!(person.store.conversation(&contact).unwrap().lifetime(), None);
    }
}

/// Alice, who is offline, deletes her last text for everyone, writes another and parts with Bob.
fn delete_and_part(world: &mut World, target: tortalk_model::MessageId, blocks: bool) {
    assert!(shows(&world.people[BOB], "regret"));
    let identity = world.identity(BOB);
    run(world, ALICE, Command::DeleteForEveryone { message_id: target });
    world.send(ALICE, BOB, "another regret");
    run(
        world,
        ALICE,
        if blocks {
            Command::SetBlocked { identity, blocked: true }
        } else {
            Command::RemoveContact { identity }
        },
    );
}

// req: ACT-26
#[test]
fn only_a_deletion_follows_a_block_or_removal_over_a_link_or_a_carrier() {
    for (blocks, first_hop) in [(true, BOB), (false, BOB), (true, 2), (false, 2)] {
        let mut world = World::new(&["Alice", "Bob", "Carol"]);
        for (a, b) in [(ALICE, BOB), (ALICE, 2), (BOB, 2)] {
            world.introduce(a, b);
        }
        world.connect(ALICE, BOB);
        let target = world.send(ALICE, BOB, "regret");
        world.run();
        world.advance(MINUTE);
        world.cut_all();
        delete_and_part(&mut world, target, blocks);
        world.restart(ALICE);
        world.connect(first_hop, ALICE);
        world.connect(2, BOB);
        world.run();
        world.advance(2 * MINUTE);
        assert!(!shows(&world.people[BOB], "regret"), "{blocks} {first_hop}");
        assert!(world.connections_between(ALICE, BOB).is_empty());
    }
}

// req: ACT-26
#[test]
fn only_a_deletion_follows_a_block_or_removal_through_a_relay() {
    for blocks in [true, false] {
        let mut net = RelayNet::pair([&[0], &[1]], 2);
        // Bob's receipt is discarded.
        net.allows_discards = true;
        let target = net.world.send(ALICE, BOB, "regret");
        net.advance(MINUTE);
        net.go_offline(ALICE);
        delete_and_part(&mut net.world, target, blocks);
        net.restart(ALICE);
        net.go_online(ALICE);
        net.advance(2 * MINUTE);
        assert!(!shows(&net.world.people[BOB], "regret"), "{blocks}");
        net.world.pace = HOUR;
        net.advance(15 * 24 * HOUR);
        assert_eq!(net.world.people[ALICE].store.partings().unwrap(), []);
    }
}

// req: GSP-37
#[test]
fn a_message_is_given_up_in_visits_of_ten_minutes() {
    let mut world = World::pair();
    world.cut_all();
    let id = world.send(ALICE, BOB, "is anyone there?");
    for day in 1..=93 {
        world.now.wall = world.now.wall.saturating_add(24 * HOUR - 10 * MINUTE);
        let rotation = TestNode::maintain_keys(world.now);
        world.people[ALICE].rekey(rotation);
        world.restart(ALICE);
        world.advance(10 * MINUTE);
        assert!(day >= 90 || !world.state(ALICE, &id).is_final());
    }
    assert_eq!(world.state(ALICE, &id), DeliveryState::NotConfirmed);
}
