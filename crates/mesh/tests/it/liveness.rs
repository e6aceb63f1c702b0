//! Liveness after delays. Whatever blocked a message, it is delivered through a relay within 10 s
//! of both ends becoming able to.

use core::time::Duration;

use tortalk_mesh::relay_io::{DepositRefusal, PullEnd};
use tortalk_mesh::{DeliveryState, Event};
use tortalk_wire::ByeReason;

use crate::puppet::{Harness, Puppet, closed, handed};
use crate::relay_net::RelayNet;

const SECOND: Duration = Duration::from_secs(1);
const HOUR: Duration = Duration::from_secs(3600);
const DAY: Duration = Duration::from_secs(24 * 3600);
const DAY_MS: i64 = 24 * 3_600_000;
/// Time within which everything must be delivered.
const SOON: Duration = Duration::from_secs(10);
const ALICE: usize = 0;
const BOB: usize = 1;

/// Returns Alice and Bob with one relay and automatic key rotation.
fn pair() -> RelayNet {
    let mut net = RelayNet::pair([&[0], &[0]], 1);
    net.rotates_keys = true;
    net.advance(10 * SECOND);
    net
}

fn pass(net: &mut RelayNet, time: Duration) {
    net.world.pace = HOUR;
    net.advance(time);
    net.world.pace = SECOND;
}

// req: REQ-34, DLV-20
#[test]
fn user_offline_beyond_key_lifetime_gets_everything_in_order() {
    let mut net = pair();
    net.go_offline(BOB);
    net.world.send(ALICE, BOB, "on day 0");
    pass(&mut net, 30 * DAY);
    net.world.send(ALICE, BOB, "on day 30");
    pass(&mut net, 10 * DAY);
    net.go_online(BOB);
    net.advance(SOON);
    assert_eq!(net.world.people[BOB].received(), ["on day 0", "on day 30"]);
}

#[test]
fn a_clock_that_was_wrong_for_a_minute_holds_nothing_up() {
    for days in [60, -60, -20_000] {
        let mut net = pair();
        net.go_offline(BOB);
        net.world.people[ALICE].clock_offset_ms = days * DAY_MS;
        net.advance(SECOND);
        net.world.send(ALICE, BOB, "written then");
        net.advance(SECOND);
        net.world.people[ALICE].clock_offset_ms = 0;
        net.advance(SECOND);
        net.go_online(BOB);
        net.advance(SOON);
        assert_eq!(net.world.people[BOB].received(), ["written then"], "{days}");
    }
}

// req: RLC-40
#[test]
fn a_sender_whose_clock_is_up_to_a_week_slow_can_write() {
    for (days, arrives) in [(-2, true), (-6, true), (-9, false)] {
        let mut net = pair();
        net.world.people[ALICE].clock_offset_ms = days * DAY_MS;
        net.restart(ALICE);
        net.world.send(ALICE, BOB, "early");
        net.advance(SOON);
        assert_eq!(net.world.people[BOB].received() == ["early"], arrives, "{days}");
    }
}

// req: RLC-29
#[test]
fn relay_with_corrected_clock_gets_rejected_and_expired_envelopes_again() {
    for days in [-20_000, -365, 365] {
        let mut net = pair();
        net.go_offline(BOB);
        net.relays[0].clock_offset_ms = days * DAY_MS;
        net.break_connections(0);
        let id = net.world.send(ALICE, BOB, "meanwhile");
        net.advance(SECOND);
        net.relays[0].clock_offset_ms = 0;
        // The relay notices its clock jump and makes all clients reconnect.
        net.break_connections(0);
        net.advance(SOON);
        assert_eq!(net.world.state(ALICE, &id), DeliveryState::AtRelay, "{days}");
        net.go_online(BOB);
        net.advance(SOON);
        assert_eq!(net.world.people[BOB].received(), ["meanwhile"], "{days}");
    }
}

// req: RLC-29
#[test]
fn envelopes_lost_by_a_relay_are_redeposited_without_other_events() {
    let mut net = pair();
    net.go_offline(BOB);
    let id = net.world.send(ALICE, BOB, "twice left");
    net.advance(SECOND);
    assert_eq!(net.world.state(ALICE, &id), DeliveryState::AtRelay);
    net.reset_relay(0);
    assert_eq!(net.world.state(ALICE, &id), DeliveryState::Queued, "Bob has no mailbox there");
    pass(&mut net, 3 * HOUR);
    net.go_online(BOB);
    net.advance(SOON);
    assert_eq!(net.world.people[BOB].received(), ["twice left"]);
    assert_eq!(net.world.state(ALICE, &id), DeliveryState::Delivered);
}

#[test]
fn a_laptop_that_slept_writes_to_a_key_that_was_renewed_meanwhile() {
    let mut net = pair();
    for hours in [9, 24 * 8] {
        net.world.people[ALICE].offline = true;
        pass(&mut net, hours * HOUR);
        net.world.people[ALICE].offline = false;
        net.break_connections(0);
        net.world.send(ALICE, BOB, "awake");
        net.advance(SOON);
        assert_eq!(net.world.people[BOB].received(), ["awake"], "{hours}");
        net.world.people[BOB].events.clear();
    }
}

// req: GSP-45
#[test]
fn a_link_that_takes_envelopes_and_never_answers_is_ended_after_a_minute() {
    let puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    assert_eq!(handed(&stage.send_text(&puppet, "into the void")).len(), 1);
    assert_eq!(closed(&stage.wait(Duration::from_secs(59)), link), None);
    assert_eq!(closed(&stage.wait(SECOND), link), Some(ByeReason::Unspecified));
}

// req: GSP-45
#[test]
fn a_large_envelope_has_the_time_that_a_slow_link_needs() {
    let puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    let [(msg, _)] = &handed(&stage.send_text(&puppet, &"x".repeat(30_000)))[..] else {
        panic!("not one envelope")
    };
    let further = Duration::from_millis(2) * (msg.envelope.len() as u32 - 8192);
    assert_eq!(closed(&stage.wait(59 * SECOND + further), link), None);
    assert_eq!(closed(&stage.wait(SECOND), link), Some(ByeReason::Unspecified));
}

#[test]
fn full_recipient_mailbox_is_reported() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    let relay = net.relays[0].key();
    let without_room = |net: &RelayNet, id| {
        let alice = &net.world.people[ALICE];
        alice.mesh.relays_without_room(id, &alice.store).expect("readable")
    };
    net.relays[0].behaviour.refuses = Some((DepositRefusal::Full, 300));
    let id = net.world.send(ALICE, BOB, "there is no room for it");
    let at = net.world.now.wall;
    net.run();
    assert_eq!(without_room(&net, &id), [(relay, at)]);
    net.relays[0].behaviour.refuses = None;
    net.advance(300 * SECOND);
    assert_eq!(net.world.state(ALICE, &id), DeliveryState::AtRelay);
    assert_eq!(without_room(&net, &id), []);
}

#[test]
fn full_own_relay_is_reported() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    let (relay, mailbox) =
        (net.relays[0].key(), net.world.people[BOB].keyring.contact_mailbox.public());
    let told = |net: &mut RelayNet| {
        let events = core::mem::take(&mut net.world.people[BOB].events).into_iter();
        let of_relays = events.filter_map(|event| match event {
            Event::RelayFull { relay } => Some((relay, true)),
            Event::RelayUp { relay } => Some((relay, false)),
            _ => None,
        });
        of_relays.collect::<Vec<_>>()
    };
    told(&mut net);
    for _ in 0..2 {
        net.end_stream(BOB, 0, mailbox, PullEnd::NoPlace);
    }
    assert_eq!(told(&mut net), [(relay, true)], "once");
    assert!(net.world.people[BOB].mesh.is_full(&relay));
    net.advance(HOUR);
    assert_eq!(told(&mut net), [(relay, false)]);
    assert!(!net.world.people[BOB].mesh.is_full(&relay));

    // One mailbox of two is not enough, whichever it is.
    let intro = net.world.people[BOB].keyring.intro_mailbox.public();
    for (refused, other) in [(intro, mailbox), (mailbox, intro)] {
        net.end_stream(BOB, 0, refused, PullEnd::NoPlace);
        net.end_stream(BOB, 0, other, PullEnd::Again);
        net.advance(HOUR / 2);
        assert!(net.has_stream(BOB, 0, other));
        assert_eq!(told(&mut net), [(relay, true)]);
        net.advance(HOUR);
        assert_eq!(told(&mut net), [(relay, false)]);
    }
}
