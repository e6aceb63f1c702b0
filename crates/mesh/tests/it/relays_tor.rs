//! spec/tor.md, section 4: behaviour specific to relays reached over Tor.

use core::time::Duration;

use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_mesh::relay_io::RelayInput;
use tortalk_mesh::{DeliveryState, Event, Read};
use tortalk_model::Epoch;
use tortalk_model::limits::relay::WINDOW_MAX;

use crate::relay_net::RelayNet;

const SECOND: Duration = Duration::from_secs(1);

/// Returns Alice and other users whose own relay is 0, all connecting over Tor.
fn through_tor(people: &[(&str, &[usize])], relays: u8) -> RelayNet {
    let mut net = RelayNet::new(people, relays);
    for relay in 0..usize::from(relays) {
        net.relays[relay].behaviour.through_tor = true;
        net.break_connections(relay);
    }
    for other in 1..people.len() {
        net.introduce(0, other);
    }
    net.advance(120 * SECOND);
    net
}

/// Returns the time until a relay has received `more` further deposits.
fn time_until_deposits(net: &mut RelayNet, relay: usize, more: usize) -> Duration {
    let (before, began) = (net.relays[relay].deposits.len(), net.world.now.mono);
    while net.relays[relay].deposits.len() < before + more {
        net.advance(Duration::from_millis(100));
        assert!(net.world.now.mono.since(began) < 20 * SECOND, "nothing was left");
    }
    net.world.now.mono.since(began)
}

// req: TOR-20
#[test]
fn receipts_wait_for_a_while_before_they_go_through_tor() {
    let mut net = through_tor(&[("alice", &[0]), ("bob", &[0])], 1);
    net.world.pace = Duration::from_millis(100);
    let mut waits = Vec::new();
    for n in 1..=40 {
        let id = net.world.send(0, 1, "now?");
        net.run();
        assert_eq!(net.world.people[1].received().len(), n, "what is no receipt does not wait");
        assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
        waits.push(time_until_deposits(&mut net, 0, 1));
        assert_eq!(net.world.state(0, &id), DeliveryState::Delivered);
    }
    assert!(
        waits.iter().all(|wait| *wait >= SECOND && *wait <= Duration::from_millis(10_100)),
        "{waits:?}"
    );
    for third in 0..3 {
        let (from, to) = ((1 + 3 * third) * SECOND, (4 + 3 * third) * SECOND);
        let some = waits.iter().filter(|wait| (from..to).contains(*wait)).count();
        assert!(some > 5, "{some} of 40 between {from:?} and {to:?}");
    }
}

// req: TOR-20
#[test]
fn receipts_that_gather_meanwhile_go_together() {
    let mut net = through_tor(&[("alice", &[0]), ("bob", &[0])], 1);
    net.world.pace = Duration::from_millis(100);
    for _ in 0..10 {
        for text in ["one", "two", "three"] {
            net.world.send(0, 1, text);
            net.run();
            net.advance(Duration::from_millis(300));
        }
        time_until_deposits(&mut net, 0, 1);
        let left = net.relays[0].deposits.len();
        net.advance(11 * SECOND);
        assert_eq!(net.relays[0].deposits.len(), left, "none had a wait of its own");
    }
}

#[test]
fn no_relay_sees_a_connection_before_the_receipt_is_due() {
    let mut net = through_tor(&[("alice", &[0]), ("bob", &[1])], 2);
    net.world.pace = Duration::from_millis(100);
    net.world.send(0, 1, "where do you fetch this?");
    net.run();
    assert_eq!(net.world.people[1].received().len(), 1);
    assert!(!net.is_connected(1, 0));
    let waited = time_until_deposits(&mut net, 0, 1);
    assert!(waited >= SECOND, "{waited:?}");
}

#[test]
fn what_waits_for_one_contact_holds_up_nothing_for_another() {
    let mut net = through_tor(&[("alice", &[]), ("bob", &[0]), ("carol", &[0])], 1);
    net.relays[0].behaviour.silent = true;
    net.relays[0].deposits.clear();
    let texts: Vec<String> = (0..WINDOW_MAX + 20).map(|n| n.to_string()).collect();
    net.world.send_all(0, 1, &texts);
    net.run();
    assert_eq!(net.relays[0].deposits.len(), WINDOW_MAX);
    net.world.send(0, 2, "to Carol");
    net.run();
    assert_eq!(net.relays[0].deposits.len(), WINDOW_MAX + 1);
    assert_eq!(net.world.people[2].received(), ["to Carol"]);
}

// req: RLC-28, TOR-56
#[test]
fn deposit_timeout_comes_from_the_driver_and_closes_no_connection() {
    let mut net = through_tor(&[("alice", &[]), ("bob", &[0, 1])], 2);
    net.relays[0].behaviour.silent = true;
    net.relays[1].behaviour.silent = true;
    let id = net.world.send(0, 1, "anybody there?");
    net.run();
    net.world.people[0].events.clear();
    net.advance(50 * SECOND);
    assert!(net.relays[1].deposits.is_empty());
    let (relay, (_, envelope_id, _)) = (net.relays[0].key(), net.relays[0].deposits[0]);
    net.feed(0, vec![RelayInput::Unanswered { relay, envelope_id }]);
    net.run();
    assert_eq!(net.relays[1].deposits.len(), 1, "the next one at once");
    net.relays[0].behaviour.silent = false;
    net.advance(59 * SECOND);
    assert_eq!(net.relays[0].deposits.len(), 1, "not at once");
    net.advance(2 * SECOND);
    assert_eq!(net.relays[0].deposits.len(), 2);
    assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
    // A repeated report is ignored.
    net.feed(0, vec![RelayInput::Unanswered { relay, envelope_id }]);
    net.advance(30 * SECOND);
    assert!(net.is_connected(0, 0) && net.is_connected(0, 1));
    let events = &net.world.people[0].events;
    assert!(!events.iter().any(|event| matches!(event, Event::RelayDown { .. })), "{events:?}");
}

// req: RLC-29
#[test]
fn epoch_change_while_up_redeposits_everything() {
    let mut net = through_tor(&[("alice", &[]), ("bob", &[0])], 1);
    let id = net.world.send(0, 1, "still there?");
    // Bob's side is not under test: he pulls the message, and his receipt has no route.
    net.run();
    assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
    net.relays[0].deposits.clear();
    let (relay, now) = (net.relays[0].key(), net.world.now.wall);
    let anew = |life| RelayInput::Anew { relay, now, epoch: Epoch::from_bytes([life; 16]) };
    let same = anew(net.relays[0].epoch_number);
    net.feed(0, vec![same]);
    net.run();
    assert_eq!(
        (net.relays[0].deposits.len(), net.world.state(0, &id)),
        (0, DeliveryState::AtRelay)
    );
    net.feed(0, vec![anew(9)]);
    assert_eq!(net.world.state(0, &id), DeliveryState::Queued);
    net.run();
    assert_eq!(
        (net.relays[0].deposits.len(), net.world.state(0, &id)),
        (1, DeliveryState::AtRelay)
    );
    // Users with mailboxes there notify their contacts, who may have found none.
    let alice = net.world.identity(0);
    let unfinished = |net: &RelayNet| {
        net.world.people[1].store.unfinished(Some(&alice)).expect("readable").len()
    };
    assert_eq!(unfinished(&net), 0);
    net.feed(1, vec![anew(9)]);
    assert_eq!(unfinished(&net), 1);
    net.feed(1, vec![anew(9)]);
    assert_eq!(unfinished(&net), 1, "once");
}

// req: TOR-39
#[test]
fn a_proof_names_what_was_dialled() {
    let onion = Authority::new(RelayHost::Onion([7; 32]), 80).expect("an authority");
    let mut net = RelayNet::pair([&[], &[0]], 1);
    net.relays[0].behaviour.dialled = Some(onion);
    // The fake relay checks every proof against it.
    net.break_connections(0);
    let mailbox = net.world.people[1].keyring.contact_mailbox.public();
    assert!(net.has_stream(1, 0, mailbox));
}
