//! Pool links (spec/wrappers.md, section 3).

use crate::common::{START, is_authenticated, pass, person};
use tortalk_link::{Acquaintances, Link, LinkError, PeerViolation, Role};
use tortalk_model::limits::AUTH_TIMEOUT;
use tortalk_testkit::Seeded;
use tortalk_wire::{Frame, PoolFrame};

fn responder(random: &mut Seeded) -> Link {
    Link::hybrid(Role::Responder, person(2), AUTH_TIMEOUT, START, random)
        .known_to(&Acquaintances::default(), random)
}

/// Returns both ends of a link to a node that carries, and the length of handshake message 2.
fn connect(mut initiator: Link, random: &mut Seeded) -> (Link, Link, usize) {
    let mut responder = responder(random).open_to_pool(random);
    pass(&mut initiator, &mut responder, 999).expect("message 1");
    let second = pass(&mut responder, &mut initiator, 999).expect("message 2");
    pass(&mut initiator, &mut responder, 999).expect("the first Auth");
    responder.admit();
    pass(&mut responder, &mut initiator, 999).expect("the second Auth");
    (initiator, responder, second)
}

fn to_pool(random: &mut Seeded) -> Link {
    Link::to_pool(AUTH_TIMEOUT, START, random)
}

// req: WRP-10, WRP-35
#[test]
fn neither_end_can_be_recognised() {
    let random = &mut Seeded::new(1);
    let mut identities = std::collections::BTreeSet::from([person(2).identity.public()]);
    for _ in 0..2 {
        let (mut one, mut other, second) = connect(to_pool(random), random);
        assert_eq!(second, 2 + 32 + 3 + 16, "a version list without tags");
        for peer in [&mut one, &mut other].map(|end| is_authenticated(end).expect("it is up")) {
            assert!(identities.insert(peer.identity));
            assert!(
                peer.device_id != person(2).device_id && peer.instance_id != person(2).instance_id
            );
        }
    }
}

// req: WRP-12, WRP-35
#[test]
fn a_node_that_does_not_carry_has_no_common_version() {
    let random = &mut Seeded::new(1);
    let result = pass(&mut to_pool(random), &mut responder(random), 999);
    assert_eq!(result, Err(LinkError::NoCommonVersion { highest: 1024 }));
}

// req: WRP-11
#[test]
fn frames_stay_on_their_kind_of_link() {
    let random = &mut Seeded::new(1);
    let talking = Link::hybrid(Role::Initiator, person(1), AUTH_TIMEOUT, START, random);
    let want = Frame::Pool(PoolFrame::Want { token: 0, ids: Vec::new(), summary: Vec::new() });
    for (initiator, right, wrong) in
        [(to_pool(random), &want, &Frame::Pull), (talking, &Frame::Pull, &want)]
    {
        let (mut one, mut other, _) = connect(initiator, random);
        one.send(right);
        pass(&mut one, &mut other, 999).expect("it belongs here");
        one.send(wrong);
        assert_eq!(pass(&mut one, &mut other, 999), Err(PeerViolation::WrongLink.into()));
    }
}
