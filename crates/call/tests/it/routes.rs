//! The choice between links and bridges.

use tortalk_api::protocol::CallOutcome::{NoBridge, NotReached};
use tortalk_api::protocol::CallRoute::{Local, Relay, Tor};
use tortalk_api::protocol::{CallState, Request};
use tortalk_call::{BridgeFailure, Route};

use crate::world::{ADA, BEN, World};

/// Ada has the relay on port 10, and Ben those on 11 and 12.
fn with_relays(mut world: World) -> World {
    (world.devices[ADA].relays, world.devices[BEN].relays) = (vec![10], vec![11, 12]);
    world
}

/// Returns the packets that Ada sends in two seconds: on the link, and across bridges.
fn packets(world: &mut World) -> (usize, usize) {
    world.devices[ADA].sent.clear();
    world.run(2_000);
    let sent = &world.devices[ADA].sent;
    let on_link = sent.iter().filter(|(_, route, _)| matches!(route, Route::Link(_))).count();
    (on_link, sent.len() - on_link)
}

// req: CAL-14, CAL-15
#[test]
fn only_the_callees_relays_are_asked_and_only_when_needed() {
    let mut world = with_relays(World::linked());
    world.talk();
    world.run(5_000);
    assert!(world.devices.iter().all(|device| device.asked.is_empty()));

    let mut world = with_relays(World::new());
    world.talk();
    world.run(31_000);
    assert_eq!((&world.devices[ADA].asked, &world.devices[BEN].asked), (&vec![11], &vec![11, 12]));
    assert_eq!((world.route(BEN), world.devices[BEN].bridges.len()), (Some(Relay), 1));
    world.act(BEN, |call| Request::HangUp { call });
    world.run(200);
    assert!(world.devices.iter().all(|device| device.bridges.is_empty()));
}

// req: CAL-15
#[test]
fn a_caller_passes_over_a_relay_that_fails() {
    for failure in [BridgeFailure::Temporary, BridgeFailure::Unsupported] {
        let mut world = with_relays(World::new());
        world.failing.insert(11, failure);
        world.ring(ADA, &[BEN]);
        assert_eq!(world.state(ADA), Some(CallState::Ringing));
    }
}

#[test]
fn a_call_without_a_working_relay_ends_with_the_reason() {
    for (failure, outcome) in [
        (BridgeFailure::Unsupported, NoBridge),
        (BridgeFailure::Full, NoBridge),
        (BridgeFailure::Temporary, NotReached),
    ] {
        let mut world = with_relays(World::new());
        world.failing.extend([(11, failure), (12, failure)]);
        world.place(ADA, &[BEN]);
        world.run(3_500);
        assert_eq!(world.outcomes(ADA), [outcome]);
    }
}

// req: CAL-15, CAL-16
#[test]
fn a_call_moves_to_the_relay_and_back_to_its_network() {
    let mut world = with_relays(World::linked());
    world.talk();
    (world.link_delay, world.devices[BEN].heard) = (None, Vec::new());
    world.run(4_000);
    assert!(world.devices[BEN].heard.len() >= 125, "more than 1.5 s of sound was lost");
    assert_eq!((world.route(ADA), packets(&mut world)), (Some(Relay), (2, 100)));
    // The local link is preferred even if it is slower.
    world.link_delay = Some(60);
    world.run(1_500);
    assert_eq!((world.route(ADA), packets(&mut world)), (Some(Local), (100, 2)));
    world.run(30_000);
    assert!(world.devices.iter().all(|device| device.bridges.is_empty()));
}

// req: CAL-08, CAL-16
#[test]
fn the_faster_of_an_onion_link_and_a_bridge_is_used() {
    let mut world = with_relays(World::new());
    world.link(ADA, BEN, Tor);
    (world.link_delay, world.bridge_delay) = (Some(20), Some(200));
    world.talk();
    world.run(5_000);
    let (on_link, bridged) = packets(&mut world);
    assert!((33..=34).contains(&on_link) && bridged <= 2, "{on_link}, {bridged}");
    assert_eq!(world.route(BEN), Some(Tor));
    (world.link_delay, world.bridge_delay) = (Some(200), Some(20));
    world.run(5_000);
    assert_eq!((world.route(BEN), packets(&mut world)), (Some(Relay), (2, 100)));
}

// req: CAL-15
#[test]
fn a_bridge_that_dies_without_a_sign_is_replaced() {
    let mut world = with_relays(World::new());
    world.talk();
    world.devices[ADA].bridges.values_mut().for_each(|target| target.token = [0; 32]);
    world.run(2_600);
    world.devices[BEN].heard.clear();
    world.run(1_000);
    assert_eq!(world.devices[BEN].heard.len(), 50);
}

#[test]
fn a_flood_of_offers_opens_few_bridges() {
    let mut world = with_relays(World::new());
    let offer = world.place(ADA, &[BEN]);
    world.act(ADA, |call| Request::HangUp { call });
    world.run(3_000);
    for _ in 0..200 {
        world.deliver(&offer, BEN);
        world.run(50);
        assert!(world.devices[BEN].bridges.len() <= 4);
    }
    assert!(world.devices[BEN].asked.len() <= 16 + 2 * 10 + 1);
}
