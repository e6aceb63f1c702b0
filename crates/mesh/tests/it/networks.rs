//! Tunnels, remembered addresses and crowded networks.

use std::net::SocketAddr;
use std::time::Duration;

use tortalk_keys::link_auth::Role;
use tortalk_mesh::{Audience, Command, Input, Transport};
use tortalk_wire::AckResult;

use crate::puppet::{Harness, Puppet, closed, dropped, proofs_of};

fn address() -> SocketAddr {
    SocketAddr::from(([192, 0, 2, 7], 45_454))
}

fn reach_and_lose(node: &mut Harness) -> Puppet {
    let mut bob = Puppet::new(100);
    bob.features = vec![0, 4];
    node.add(&bob);
    let (link, _) = node.link(&bob, Role::Initiator);
    node.frame(link, bob.proofs(Role::Responder));
    node.frame(link, bob.card_frame(1));
    node.person.restart();
    node.feed(Input::Started);
    bob
}

fn audience_after(node: &mut Harness, input: Input) -> Option<Audience> {
    node.wait(Duration::from_secs(5));
    node.person.dials.clear();
    node.feed(input);
    node.feed(Input::Dialled { address: address(), reached: false });
    node.person.dials.pop().map(|dial| dial.audience)
}

// req: DSC-48
#[test]
fn a_tunnel_admits_only_contacts() {
    let (mut node, bob) = (Harness::new(), Puppet::new(100));
    for is_contact in [false, true] {
        let (link, actions) =
            node.link_by(&bob, Role::Responder, [0; 64], Transport::Tunnel(address()));
        assert_eq!(dropped(&actions, link), !is_contact);
        node.add(&bob);
    }
}

// req: DSC-49
#[test]
fn an_address_is_redialled_only_on_its_network_and_with_the_tag_check() {
    let mut node = Harness::new();
    node.feed(Input::Networks(Some([1; 32])));
    let bob = reach_and_lose(&mut node);
    node.send_text(&bob, "hello");
    assert_eq!(audience_after(&mut node, Input::Networks(Some([2; 32]))), None);
    assert_eq!(audience_after(&mut node, Input::Networks(Some([1; 32]))), Some(Audience::Contacts));
}

// req: DSC-49
#[test]
fn the_next_owner_of_an_entered_address_learns_no_identity() {
    let (mut node, named) = (Harness::new(), Input::Named { address: address() });
    assert_eq!(audience_after(&mut node, named.clone()), Some(Audience::Anyone));
    reach_and_lose(&mut node);
    assert_eq!(audience_after(&mut node, named.clone()), Some(Audience::Contacts));
    node.person
        .command(Command::ForgetAddress { ip: Some(address().ip()), port: 45_454 }, node.now)
        .0
        .unwrap();
    assert_eq!(audience_after(&mut node, named), Some(Audience::Anyone));
}

// req: LIM-12
#[test]
fn the_request_of_the_hundredth_node_arrives() {
    let mut node = Harness::new();
    for seed in 101..199 {
        let stranger = Puppet::new(seed);
        assert_eq!(node.person.mesh.is_nearby_incomplete(node.now), seed > 164);
        let (link, _) = node.link(&stranger, Role::Responder);
        let actions = node.frame(link, proofs_of([&stranger.intro], Role::Initiator));
        assert_eq!(closed(&actions, link).is_some(), seed > 164);
        node.wait(Duration::from_secs(1));
    }
    let mut last = Puppet::new(200);
    let (link, _) = node.link(&last, Role::Responder);
    let actions = node.frame(link, last.proofs(Role::Initiator));
    assert_eq!(
        (0..link.0).filter(|id| closed(&actions, tortalk_mesh::LinkId(*id)).is_some()).count(),
        1
    );
    let request = last.request(&node.person, "hello", node.now.wall.0);
    let envelope = last.seal_for_intro(&node.person, &request);
    assert_eq!(node.hand_over(link, envelope.as_bytes()).result, AckResult::Stored);
    for is_too_soon in [true, false] {
        let (link, actions) = node.link(&Puppet::new(201), Role::Responder);
        assert_eq!(dropped(&actions, link), is_too_soon);
        node.wait(Duration::from_secs(5));
    }
}
