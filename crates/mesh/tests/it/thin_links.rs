//! One connection for each neighbour (spec/thin-links.md, section 3).

use core::net::{Ipv6Addr, SocketAddr};
use core::time::Duration;

use tortalk_keys::link_auth::Role;
use tortalk_mesh::{Event, Input, LinkAction, LinkId, PoolTerms, Transport};
use tortalk_model::InstanceId;
use tortalk_wire::ByeReason;

use crate::puppet::{HASH, Harness, Puppet, closed};

const SECOND: Duration = Duration::from_secs(1);
const MILLISECOND: Duration = Duration::from_millis(1);
const LOWEST: InstanceId = InstanceId::from_bytes([0; 16]);
const HIGHEST: InstanceId = InstanceId::from_bytes([0xff; 16]);

fn v4(host: u8) -> SocketAddr {
    SocketAddr::from(([192, 0, 2, host], 4000))
}

fn v6(host: u16) -> SocketAddr {
    SocketAddr::from((Ipv6Addr::new(0x2001, 0xdb8, 0, 0, 0, 0, 0, host), 4000))
}

fn hear(node: &mut Harness, addresses: &[SocketAddr], instance_id: InstanceId) {
    for &address in addresses {
        node.feed(Input::Heard { address, instance_id });
    }
}

fn dialled(node: &Harness) -> Vec<SocketAddr> {
    node.person.dials.iter().map(|dial| dial.address).collect()
}

fn carrier() -> Harness {
    let mut node = Harness::new();
    node.feed(Input::Pool(Some(PoolTerms::default())));
    node
}

fn pool_dials(node: &Harness) -> Vec<SocketAddr> {
    let address = |event: &Event| if let Event::DialPool(at) = event { Some(*at) } else { None };
    node.person.events.iter().filter_map(address).collect()
}

fn pool_link(node: &mut Harness, role: Role, mut at: SocketAddr) -> (LinkId, Vec<LinkAction>) {
    if role == Role::Responder {
        at.set_port(50_000);
    }
    node.link_by(&Puppet::new(9), role, HASH, Transport::Pool(at))
}

// req: THN-09
#[test]
fn a_neighbour_who_is_heard_in_four_ways_is_dialled_once() {
    let (mut node, puppet) = (Harness::new(), Puppet::new(1));
    node.feed(Input::Announced { address: v6(7) });
    hear(&mut node, &[v4(7), v6(7)], puppet.instance_id);
    node.feed(Input::Announced { address: v4(7) });
    node.feed(Input::Dialled { address: v4(7), reached: true });
    node.link_by(&puppet, Role::Initiator, HASH, Transport::Address(v4(7)));
    node.wait(15 * SECOND);
    assert_eq!(dialled(&node), [v4(7)]);
}

// req: THN-09
#[test]
fn a_beacon_tells_a_newcomer_who_has_dialled_it() {
    let mut node = Harness::new();
    node.feed(Input::AddressUp);
    for _ in 0..30 {
        node.wait(10 * SECOND);
    }
    let before = node.person.beacons;
    hear(&mut node, &[v4(7)], HIGHEST);
    assert_eq!(node.person.beacons, before, "the newcomer would dial too");
    node.feed(Input::Dialled { address: v4(7), reached: true });
    node.wait(SECOND);
    assert_eq!(node.person.beacons, before + 1);
}

// req: THN-09
#[test]
fn the_next_address_is_dialled_after_a_failure_or_two_seconds() {
    let mut node = Harness::new();
    hear(&mut node, &[v4(7), v6(7), v6(8)], HIGHEST);
    assert_eq!(dialled(&node), [v4(7)]);
    node.feed(Input::Dialled { address: v4(7), reached: false });
    node.wait(2 * SECOND - MILLISECOND);
    assert_eq!(dialled(&node), [v4(7), v6(7)]);
    node.wait(2 * SECOND);
    assert_eq!(dialled(&node), [v4(7), v6(7), v6(8)]);
}

// req: THN-09
#[test]
fn an_mdns_hint_waits_two_seconds_for_a_beacon() {
    let mut node = Harness::new();
    node.feed(Input::Announced { address: v4(7) });
    node.wait(2 * SECOND - MILLISECOND);
    assert_eq!(dialled(&node), []);
    node.wait(MILLISECOND);
    assert_eq!(dialled(&node), [v4(7)]);
}

// req: THN-09
#[test]
fn a_slow_handshake_holds_back_a_hint_for_at_most_twelve_seconds() {
    let mut node = Harness::new();
    for _ in 0..12 {
        node.feed(Input::SlowHandshake { ip: v4(7).ip() });
        hear(&mut node, &[v4(7)], HIGHEST);
        assert_eq!(dialled(&node), []);
        node.wait(SECOND);
    }
    assert_eq!(dialled(&node), [v4(7)]);
}

// req: THN-09
#[test]
fn a_node_that_has_just_started_lets_a_lower_instance_dial_first() {
    let mut node = Harness::new();
    node.feed(Input::AddressUp);
    hear(&mut node, &[v4(7)], LOWEST);
    hear(&mut node, &[v4(8)], HIGHEST);
    assert_eq!(dialled(&node), [v4(8)]);
    node.wait(2 * SECOND);
    assert_eq!(dialled(&node), [v4(8), v4(7)]);
}

// req: THN-10
#[test]
fn a_neighbour_has_one_pool_link_whoever_dialled_it() {
    for role in [Role::Initiator, Role::Responder] {
        let mut node = carrier();
        hear(&mut node, &[v4(7), v6(7)], HIGHEST);
        node.wait(SECOND);
        let (link, _) = pool_link(&mut node, role, v4(7));
        for _ in 0..3 {
            node.wait(10 * SECOND);
            hear(&mut node, &[v4(7), v6(7)], HIGHEST);
        }
        assert_eq!(pool_dials(&node), [v4(7)]);
        node.feed(Input::LinkDown { link });
        node.wait(60 * SECOND);
        hear(&mut node, &[v6(7)], HIGHEST);
        assert_eq!(pool_dials(&node), [v4(7), v6(7)]);
    }
}

// req: THN-10
#[test]
fn an_mdns_hint_for_a_pool_link_waits_for_a_beacon_but_not_for_long() {
    let mut node = carrier();
    for address in [v4(7), v6(7), v4(8)] {
        node.feed(Input::Announced { address });
    }
    node.wait(SECOND);
    assert_eq!(pool_dials(&node), []);
    hear(&mut node, &[v4(7), v6(7)], HIGHEST);
    node.wait(SECOND);
    assert_eq!(pool_dials(&node), [v4(7)]);
    node.wait(3 * SECOND);
    assert_eq!(pool_dials(&node), [v4(7), v4(8)]);
}

// req: THN-10
#[test]
fn slow_handshakes_postpone_a_pool_link_once() {
    let mut node = carrier();
    node.feed(Input::Announced { address: v4(7) });
    for _ in 0..20 {
        node.feed(Input::SlowHandshake { ip: v6(7).ip() });
        node.feed(Input::SlowHandshake { ip: v4(7).ip() });
        hear(&mut node, &[v4(7)], HIGHEST);
        assert_eq!(pool_dials(&node), []);
        node.wait(SECOND);
    }
    assert_eq!(pool_dials(&node), [v4(7)]);
}

// req: THN-10
#[test]
fn a_beacon_from_another_ipv4_address_does_not_keep_a_neighbour_from_being_dialled() {
    let mut node = carrier();
    hear(&mut node, &[v4(6)], HIGHEST);
    pool_link(&mut node, Role::Initiator, v4(6));
    node.wait(SECOND);
    hear(&mut node, &[v4(7)], HIGHEST);
    assert_eq!(pool_dials(&node), [v4(6), v4(7)]);
}

// req: THN-10
#[test]
fn of_two_crossed_pool_links_the_higher_instance_closes_its_own() {
    for (theirs, gap, expected) in
        [(LOWEST, 1, Some(ByeReason::Duplicate)), (HIGHEST, 1, None), (LOWEST, 5, None)]
    {
        let mut node = carrier();
        hear(&mut node, &[v4(7)], theirs);
        let (ours, _) = pool_link(&mut node, Role::Initiator, v4(7));
        node.wait(gap * SECOND);
        let (accepted, actions) = pool_link(&mut node, Role::Responder, v4(7));
        assert_eq!((closed(&actions, ours), closed(&actions, accepted)), (expected, None));
    }
}
