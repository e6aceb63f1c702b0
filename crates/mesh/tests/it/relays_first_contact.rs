//! Remote first contact, with only an invite and a relay.

use core::time::Duration;

use tortalk_keys::invite::Invite;
use tortalk_mesh::{Command, DeliveryState, Event, Read};

use crate::puppet::Puppet;
use crate::relay_net::RelayNet;

const HOUR: Duration = Duration::from_secs(3600);

pub(crate) fn invite_of(net: &RelayNet, person: usize) -> Vec<u8> {
    let someone = &net.world.people[person];
    let invite = Invite::Full {
        identity: someone.identity(),
        intro_mailbox: someone.keyring.intro_mailbox.public(),
        read_key: someone.keyring.intro_read_key,
        relays: someone.relays_for_invite(),
    };
    invite.to_bytes()
}

pub(crate) fn send_request(net: &mut RelayNet, from: usize, to: usize, text: &str) {
    let identity = net.world.identity(to);
    let (invite, text) = (Some(invite_of(net, to)), text.to_owned());
    let add = Command::AddContact { identity, name: "far away".into(), invite, text };
    net.world.command(from, add).expect("a new contact");
}

// req: RLC-13, RLC-18
#[test]
fn an_invite_a_request_and_an_accept_go_through_relays_alone() {
    let mut net = RelayNet::new(&[("alice", &[0]), ("bob", &[1])], 2);
    // Bob is offline when Alice uses his invite.
    net.relays[1].behaviour.unreachable = true;
    send_request(&mut net, 0, 1, "we met at the lake");
    net.run();
    assert!(net.world.people[1].events.iter().all(|e| !matches!(e, Event::ContactRequest(_))));
    net.relays[1].behaviour.unreachable = false;
    net.advance(HOUR);
    net.connect_again();
    net.run();
    let asked = net.world.people[1].mesh.requests().next().cloned().expect("a request");
    assert_eq!(
        (asked.identity, asked.text.as_str()),
        (net.world.identity(0), "we met at the lake")
    );
    assert!(!net.relays[1].deposits[0].2, "strangers have no stamp");
    // Bob accepts, and they can write to each other.
    let identity = net.world.identity(0);
    let accept = Command::AcceptRequest { identity, name: "Alice".into() };
    net.world.command(1, accept).expect("a request");
    net.run();
    let id = net.world.send(0, 1, "there you are");
    net.run();
    assert_eq!(net.world.state(0, &id), DeliveryState::Delivered);
    let id = net.world.send(1, 0, "here I am");
    net.run();
    assert_eq!(net.world.state(1, &id), DeliveryState::Delivered);
    assert_eq!(net.world.people[0].received(), ["here I am"]);
    assert_eq!(net.world.cables(), 0);
}

// req: REQ-10
#[test]
fn request_to_the_contact_mailbox_is_ignored() {
    let mut net = RelayNet::new(&[("bob", &[0])], 1);
    let bob = &net.world.people[0];
    let mut stranger = Puppet::new(100);
    let message = stranger.request(bob, "let me in", crate::test_node::START_MS);
    let envelope = stranger.seal(bob, &message);
    let mailbox = bob.keyring.contact_mailbox.public();
    net.junk.insert(envelope.id());
    net.relays[0].plant(mailbox, envelope.as_bytes().to_vec());
    net.run();
    assert_eq!(net.relays[0].held(), 0, "it is of no use");
    assert_eq!(net.world.people[0].mesh.requests().count(), 0);
    // The same request, sent to the intro mailbox.
    let envelope = stranger.seal_for_intro(&net.world.people[0], &message);
    let intro = net.world.people[0].keyring.intro_mailbox.public();
    net.relays[0].plant(intro, envelope.as_bytes().to_vec());
    net.run();
    assert_eq!(net.world.people[0].mesh.requests().count(), 1);
}

// req: RLC-10, REQ-18
#[test]
fn requests_over_the_relay_limit_are_kept_for_later() {
    let mut net = RelayNet::new(&[("bob", &[0])], 1);
    let intro = net.world.people[0].keyring.intro_mailbox.public();
    for n in 0..20 {
        let mut stranger = Puppet::new(100 + n);
        let bob = &net.world.people[0];
        let card = stranger.card(crate::test_node::START_MS, true).into_bytes();
        let body = tortalk_seal::Body::ContactRequest { card, text: format!("{n}") };
        let message = stranger.message(bob.identity(), body);
        let envelope = stranger.seal_for_intro(bob, &message);
        net.relays[0].plant(intro, envelope.as_bytes().to_vec());
    }
    net.run();
    assert_eq!(net.world.people[0].mesh.requests().count(), 16);
    assert_eq!(net.world.people[0].store.unopened().expect("readable").len(), 4);
    assert_eq!(net.relays[0].held(), 0);
    let who = net.world.people[0].mesh.requests().next().expect("a request").identity;
    net.world.command(0, Command::DeclineRequest { identity: who }).expect("a request");
    net.restart(0);
    assert_eq!(net.world.people[0].mesh.requests().count(), 16);
    assert_eq!(net.world.people[0].store.unopened().expect("readable").len(), 3);
}

// req: REQ-69, REQ-32
#[test]
fn the_first_text_of_a_page_travels_with_its_request() {
    let mut net = RelayNet::new(&[("page", &[0]), ("node", &[0]), ("bob", &[0])], 1);
    for from in [0, 1] {
        send_request(&mut net, from, 2, "");
        net.run();
    }
    let texts = |net: &RelayNet, from| {
        let all = net.world.people[2].mesh.requests();
        let from_there = all.filter(|request| request.identity == net.world.identity(from));
        Vec::from_iter(from_there.map(|request| request.text.clone()))
    };
    assert_eq!(texts(&net, 0), [""]);
    let [greeting, _] = ["from the choir", "and more"].map(|text| {
        let greet = Command::Greet { to: net.world.identity(2), text: text.into() };
        match net.world.command(0, greet) {
            Ok(tortalk_mesh::Outcome::Queued { message_id, .. }) => message_id,
            other => panic!("{other:?}"),
        }
    });
    net.world.send(1, 2, "a node keeps running");
    net.run();
    assert_eq!([texts(&net, 0), texts(&net, 1)], [["from the choir"], [""]]);
    let accept = Command::AcceptRequest { identity: net.world.identity(0), name: "Ann".into() };
    net.world.command(2, accept).expect("a request");
    net.run();
    assert_eq!(net.world.state(0, &greeting), DeliveryState::Delivered);
    assert_eq!(net.world.people[2].received(), ["and more"]);
}
