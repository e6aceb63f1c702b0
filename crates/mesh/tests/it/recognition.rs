//! Recognition of contacts before authentication, and instance id changes.

use core::net::SocketAddr;
use core::time::Duration;
use std::sync::Arc;

use tortalk_keys::IdentitySecret;
use tortalk_keys::acquaintance::{Acquaintance, Acquaintances};
use tortalk_keys::link_auth::Role;
use tortalk_mesh::{Audience, Command, Input, LinkAction, Visibility};
use tortalk_model::InstanceId;
use tortalk_model::limits::{LINK_TAG_BYTES, LINK_TAGS};
use tortalk_testkit::Seeded;
use tortalk_wire::ByeReason;

use crate::puppet::{Harness, Puppet};
use crate::test_node::TestNode;

fn at(port: u16) -> SocketAddr {
    SocketAddr::from(([192, 0, 2, 9], port))
}

fn seen_by(stage: &mut Harness, visibility: Visibility) {
    let set = Command::SetVisibility(visibility);
    stage.person.command(set, stage.now).0.expect("always possible");
}

/// Returns true if the node's acquaintances include `other`.
fn includes_puppet(known: &Acquaintances, person: &TestNode, other: &Puppet) -> bool {
    let me = person.identity();
    let theirs = Arc::new(IdentitySecret::from_seed(*other.identity.seed()));
    let shares = [&[1; 32], &[2; 32]];
    let mut tags = [[0; LINK_TAG_BYTES]; LINK_TAGS];
    let with = Acquaintance::new(theirs, me);
    with.prepare();
    known.prepare();
    tags[7] = with.tag(shares).expect("it is prepared");
    known.recognises_any(&tags, shares)
}

// req: DSC-39
#[test]
fn contacts_only_node_reveals_itself_only_to_contacts_on_hints() {
    let mut stage = Harness::of(TestNode::with_visibility("alice", 1, Visibility::Contacts));
    let instance_id = InstanceId::from_bytes([9; 16]);
    stage.feed(Input::Heard { address: at(2000), instance_id });
    stage.feed(Input::Neighbour { address: at(2001) });
    stage.feed(Input::Named { address: at(2002) });
    seen_by(&mut stage, Visibility::Everyone);
    stage.feed(Input::Heard { address: at(2003), instance_id });
    // The dial of its first address has a head start (THN-09).
    stage.wait(core::time::Duration::from_secs(2));
    let audiences: Vec<_> = stage.person.dials.iter().map(|dial| dial.audience).collect();
    let (contacts, anyone) = (Audience::Contacts, Audience::Anyone);
    assert_eq!(audiences, [contacts, contacts, anyone, anyone], "beacon, mDNS, by hand");
}

// req: LNK-51, LNK-52
#[test]
fn contacts_recognise_us_as_long_as_they_are_contacts_and_may_see_us() {
    let (mut stage, puppet) = (Harness::new(), Puppet::new(1));
    let told = |stage: &mut Harness| {
        let known = stage.person.acquaintances.take();
        known.map(|known| includes_puppet(&known, &stage.person, &puppet))
    };
    assert_eq!(told(&mut stage), Some(false), "a stranger");
    stage.add(&Puppet::new(2));
    assert_eq!(told(&mut stage), Some(false));
    stage.add(&puppet);
    assert_eq!(told(&mut stage), Some(true));
    let identity = puppet.identity.public();
    let rename = Command::Rename { identity, name: "other".into() };
    stage.person.command(rename, stage.now).0.expect("a contact");
    assert_eq!(told(&mut stage), None, "the same people");
    seen_by(&mut stage, Visibility::Nobody);
    assert_eq!(told(&mut stage), Some(false));
    seen_by(&mut stage, Visibility::Contacts);
    assert_eq!(told(&mut stage), Some(true));
    let block = |blocked| Command::SetBlocked { identity, blocked };
    stage.person.command(block(true), stage.now).0.expect("a contact");
    assert_eq!(told(&mut stage), Some(false));
    stage.person.command(block(false), stage.now).0.expect("a contact");
    assert_eq!(told(&mut stage), Some(true));
    stage.person.rebuild();
    stage.feed(Input::Started);
    assert_eq!(told(&mut stage), Some(true), "from the store");
    stage.person.command(Command::RemoveContact { identity }, stage.now).0.expect("a contact");
    assert_eq!(told(&mut stage), Some(false));
}

// req: LNK-51
#[test]
fn of_many_contacts_those_who_were_linked_lately_have_a_tag_on_each_link() {
    let mut stage = Harness::new();
    let puppets: Vec<Puppet> = (1..=60).map(Puppet::new).collect();
    for puppet in &puppets {
        stage.add(puppet);
    }
    let links_with_tag = |stage: &mut Harness, puppet: &Puppet| {
        let known = stage.person.acquaintances.take().expect("another list");
        known.prepare();
        let theirs = Arc::new(IdentitySecret::from_seed(*puppet.identity.seed()));
        let with = Acquaintance::new(theirs, stage.person.identity());
        with.prepare();
        let tag = with.tag([&[1; 32], &[2; 32]]).expect("it is prepared");
        let mut entropy = Seeded::new(1);
        let mut tags = || known.sample_tag_keys(&mut entropy).tags([&[1; 32], &[2; 32]]);
        (0..50).filter(|_| tags().contains(&tag)).count()
    };
    assert!((20..50).contains(&links_with_tag(&mut stage, &puppets[59])), "47 of 60");
    stage.link(&puppets[59], Role::Responder);
    stage.wait(Duration::from_secs(1));
    assert_eq!(links_with_tag(&mut stage, &puppets[59]), 50);
    stage.link(&puppets[59], Role::Responder);
    stage.wait(Duration::from_secs(1));
    assert!(stage.person.acquaintances.is_none(), "the same people");
}

#[test]
fn unrecognised_responder_triggers_a_rate_limited_beacon() {
    let mut stage = Harness::of(TestNode::with_visibility("alice", 1, Visibility::Contacts));
    stage.feed(Input::AddressUp);
    for _ in 0..30 {
        stage.wait(Duration::from_secs(10));
    }
    let beacons = |stage: &mut Harness| {
        let before = stage.person.beacons;
        stage.feed(Input::Neighbour { address: at(2000) });
        stage.feed(Input::Unrecognised { address: at(2000) });
        stage.wait(Duration::from_secs(1));
        stage.person.beacons - before
    };
    // The last scheduled beacon was less than 24 s ago.
    assert_eq!(beacons(&mut stage), 1, "they may know us");
    stage.wait(Duration::from_secs(5));
    let dials = stage.person.dials.len();
    assert_eq!(beacons(&mut stage), 0, "two who do not know each other come to rest");
    assert_eq!(stage.person.dials.len(), dials + 1, "the dial had ended");
}

// req: DSC-40, GSP-49
#[test]
fn former_instance_id_is_recognised_as_own() {
    let mut stage = Harness::new();
    let former = stage.person.instance_id;
    stage.feed(Input::Renamed(InstanceId::from_bytes([0x77; 16])));
    for instance_id in [former, InstanceId::from_bytes([0x77; 16])] {
        stage.feed(Input::Heard { address: at(2000), instance_id });
        assert!(stage.person.dials.is_empty(), "a beacon of ours");
        let mut ourselves = Puppet::new(1);
        ourselves.identity = IdentitySecret::from_seed(*stage.person.keyring.identity.seed());
        ourselves.instance_id = instance_id;
        let (link, actions) = stage.link(&ourselves, Role::Responder);
        assert_eq!(actions, [LinkAction::Drop(link)]);
        assert_eq!(stage.person.mesh.elsewhere(), None, "no other copy");
    }
    let mut copy = Puppet::new(1);
    copy.identity = IdentitySecret::from_seed(*stage.person.keyring.identity.seed());
    stage.link(&copy, Role::Responder);
    assert!(stage.person.mesh.elsewhere().is_some());
}

// req: GSP-34
#[test]
fn of_two_links_between_which_we_were_renamed_the_newer_stays() {
    for (first_role, second_role) in
        [(Role::Initiator, Role::Responder), (Role::Responder, Role::Initiator)]
    {
        for name in [0, 0xff] {
            let (mut stage, puppet) = (Harness::new(), Puppet::new(1));
            let (first, _) = stage.link(&puppet, first_role);
            stage.feed(Input::Renamed(InstanceId::from_bytes([name; 16])));
            let (_, actions) = stage.link(&puppet, second_role);
            let closed = LinkAction::Close(first, ByeReason::Duplicate);
            assert!(actions.contains(&closed), "{first_role:?} {name}: {actions:?}");
        }
    }
}
