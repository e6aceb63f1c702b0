//! Handling of beacons, mDNS neighbours and finished dials.

use core::net::SocketAddr;
use core::time::Duration;

use tortalk_keys::link_auth::Role;
use tortalk_mesh::{Command, Input, LinkId, Visibility};
use tortalk_model::InstanceId;
use tortalk_wire::{Bye, ByeReason, Frame};

use crate::puppet::{Harness, Puppet};
use crate::test_node::TestNode;

fn beacon(port: u16, instance: u8) -> Input {
    let address = SocketAddr::from(([192, 0, 2, 9], port));
    Input::Heard { address, instance_id: InstanceId::from_bytes([instance; 16]) }
}

#[test]
fn a_new_instance_is_dialled_and_a_linked_one_is_not() {
    let mut stage = Harness::new();
    stage.feed(beacon(2000, 1));
    assert_eq!(stage.person.dials.len(), 1);
    let puppet = Puppet::new(1);
    stage.link(&puppet, Role::Responder);
    let address = SocketAddr::from(([192, 0, 2, 9], 3000));
    stage.feed(Input::Heard { address, instance_id: puppet.instance_id });
    let own = stage.person.instance_id;
    stage.feed(Input::Heard { address, instance_id: own });
    assert_eq!(stage.person.dials.len(), 1, "neither a linked one nor ourselves");
}

#[test]
fn neighbour_is_not_redialled_while_linked() {
    let mut stage = Harness::new();
    let puppet = Puppet::new(1);
    let address = SocketAddr::from(([192, 0, 2, 7], 45454));
    stage.feed(Input::Neighbour { address });
    assert_eq!(stage.person.dials.len(), 1);
    stage.feed(Input::Dialled { address, reached: true });
    let (link, _) = stage.link(&puppet, Role::Initiator);
    stage.wait(Duration::from_secs(60));
    stage.feed(Input::Neighbour { address });
    assert_eq!(stage.person.dials.len(), 1, "linked");
    stage.feed(Input::LinkDown { link });
    stage.feed(Input::Neighbour { address });
    assert_eq!(stage.person.dials.len(), 2, "gone");
}

// req: DSC-22
#[test]
fn visibility_nobody_neither_beacons_nor_dials() {
    let mut stage = Harness::of(TestNode::with_visibility("alice", 1, Visibility::Nobody));
    stage.feed(Input::AddressUp);
    for port in 2000..2010 {
        // Only the dial to a lower instance id is postponed (THN-09).
        stage.feed(beacon(port, if port % 2 == 0 { 1 } else { u8::MAX }));
        stage.wait(Duration::from_secs(30));
    }
    assert_eq!((stage.person.dials.len(), stage.person.beacons), (0, 0));
    let (outcome, _) =
        stage.person.command(Command::SetVisibility(Visibility::Everyone), stage.now);
    outcome.expect("always possible");
    stage.feed(beacon(2000, 1));
    // A node that has just appeared lets a lower instance dial first (THN-09).
    stage.wait(Duration::from_secs(2));
    assert!(stage.person.beacons > 0 && stage.person.dials.len() == 1);
}

// req: DSC-36
#[test]
fn a_beacon_follows_the_end_of_a_local_link_only() {
    let (mut stage, puppet) = (Harness::new(), Puppet::new(1));
    stage.feed(Input::AddressUp);
    stage.add(&puppet);
    for _ in 0..30 {
        stage.wait(Duration::from_secs(10));
    }
    let before = stage.person.beacons;
    let (link, _) = stage.link_over_tor(&puppet, Role::Responder);
    stage.feed(Input::LinkDown { link });
    stage.wait(Duration::from_secs(1));
    assert_eq!(stage.person.beacons, before);
    let (link, _) = stage.link(&puppet, Role::Responder);
    stage.feed(Input::LinkDown { link });
    stage.wait(Duration::from_secs(1));
    assert_eq!(stage.person.beacons, before + 1);
}

#[test]
fn a_dial_that_fails_asks_for_a_beacon_so_that_they_can_dial_us() {
    let mut stage = Harness::new();
    stage.feed(Input::AddressUp);
    for _ in 0..30 {
        stage.wait(Duration::from_secs(10));
    }
    let before = stage.person.beacons;
    stage.feed(beacon(2000, 1));
    let address = stage.person.dials[0].address;
    assert_eq!(stage.person.beacons, before);
    stage.feed(Input::Dialled { address, reached: false });
    stage.wait(Duration::from_secs(1));
    assert_eq!(stage.person.beacons, before + 1);
}

// req: DSC-37
#[test]
fn protocol_violator_is_dialled_with_backoff() {
    let mut stage = Harness::new();
    let puppet = Puppet::new(1);
    let address = SocketAddr::from(([192, 0, 2, 7], 45454));
    let bye = Frame::Bye(Bye { reason: ByeReason::Protocol });
    let faults: [fn(LinkId, Frame) -> Input; 3] = [
        |link, _| Input::Frame { link, frame: Frame::End },
        |link, bye| Input::Frame { link, frame: bye },
        |link, _| Input::PeerFault { link },
    ];
    for (fault, wait) in faults.into_iter().zip([5, 10, 20]) {
        stage.feed(Input::Neighbour { address });
        stage.feed(Input::Dialled { address, reached: true });
        let (link, _) = stage.link(&puppet, Role::Initiator);
        stage.feed(fault(link, bye.clone()));
        stage.feed(Input::LinkDown { link });
        let dials = stage.person.dials.len();
        stage.wait(Duration::from_millis(wait * 1000 - 1));
        stage.feed(Input::Neighbour { address });
        assert_eq!(stage.person.dials.len(), dials, "{wait} s");
        stage.wait(Duration::from_millis(1));
        stage.feed(Input::Neighbour { address });
        assert_eq!(stage.person.dials.len(), dials + 1, "{wait} s");
        stage.feed(Input::Dialled { address, reached: true });
        stage.wait(Duration::from_secs(5));
    }
}

// req: DSC-38
#[test]
fn a_lost_peer_is_redialled_where_it_was_heard_before_the_link() {
    let (mut stage, puppet) = (Harness::new(), Puppet::new(1));
    let home = SocketAddr::from(([192, 0, 2, 9], 3000));
    stage.wait(Duration::from_secs(10));
    stage.feed(Input::Heard { address: home, instance_id: puppet.instance_id });
    stage.feed(Input::Dialled { address: home, reached: false });
    let (link, _) = stage.link(&puppet, Role::Responder);
    stage.wait(Duration::from_secs(10));
    stage.person.dials.clear();
    stage.feed(Input::LinkDown { link });
    // The network comes back twice, because it was gone again at once.
    for _ in 0..2 {
        stage.feed(Input::AddressUp);
        assert_eq!(Vec::from_iter(stage.person.dials.drain(..).map(|dial| dial.address)), [home]);
        stage.feed(Input::Dialled { address: home, reached: false });
        stage.wait(Duration::from_secs(10));
    }
}

// req: DSC-38
#[test]
fn lost_peers_are_redialled_after_address_change_or_suspend() {
    let mut stage = Harness::new();
    let puppet = Puppet::new(1);
    let home = SocketAddr::from(([192, 0, 2, 9], 3000));
    let found = |stage: &mut Harness| {
        let (link, _) = stage.link(&puppet, Role::Responder);
        stage.feed(Input::Heard { address: home, instance_id: puppet.instance_id });
        stage.wait(Duration::from_secs(60));
        assert!(stage.person.dials.is_empty(), "linked");
        link
    };
    let looked_for = |stage: &mut Harness| {
        let dials = core::mem::take(&mut stage.person.dials);
        assert_eq!(dials.iter().map(|dial| dial.address).collect::<Vec<_>>(), [home]);
        stage.feed(Input::Dialled { address: home, reached: true });
    };
    // The link closes before, and then after, the new address is reported.
    let link = found(&mut stage);
    stage.feed(Input::LinkDown { link });
    assert!(stage.person.dials.is_empty(), "they may have gone");
    stage.feed(Input::AddressUp);
    looked_for(&mut stage);
    let link = found(&mut stage);
    stage.feed(Input::AddressUp);
    stage.feed(Input::LinkDown { link });
    looked_for(&mut stage);
    // The host suspends and the link dies in the meantime.
    let link = found(&mut stage);
    stage.now.mono = stage.now.mono + Duration::from_secs(9 * 3600);
    stage.feed(Input::LinkDown { link });
    looked_for(&mut stage);
    // A peer lost long ago has also dropped the link, and will answer beacons.
    let link = found(&mut stage);
    stage.feed(Input::LinkDown { link });
    stage.wait(Duration::from_secs(60));
    stage.feed(Input::AddressUp);
    assert!(stage.person.dials.is_empty());
}
