//! Contact requests from a remote user without a relay, who adopts the invite's.

use core::time::Duration;

use tortalk_keys::card::Card;
use tortalk_keys::invite::Invite;
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::{Command, DeliveryState, Event, Read};
use tortalk_seal::Body;
use tortalk_store::Rows;

use crate::relay_net::RelayNet;

const HOUR: Duration = Duration::from_secs(3600);

/// Alice, who has no relay, adds Bob by his invite with `text`.
fn add_bob(net: &mut RelayNet, text: &str) {
    let bob = &net.world.people[1];
    let invite = Invite::Full {
        identity: bob.identity(),
        intro_mailbox: bob.keyring.intro_mailbox.public(),
        read_key: bob.keyring.intro_read_key,
        relays: bob.relays_for_invite(),
    };
    let (identity, invite, text) = (bob.identity(), Some(invite.to_bytes()), text.to_owned());
    let add = Command::AddContact { identity, name: "Bob".into(), invite, text };
    net.world.command(0, add).expect("a new contact");
}

fn named(net: &RelayNet, person: usize) -> Vec<RelayAddress> {
    let card = net.world.people[person].mesh.own_contact_card().expect("a card");
    card.contact().expect("for contacts").relays.clone()
}

/// True if Alice has stored a request that she has not sealed yet.
fn waits(net: &RelayNet) -> bool {
    let contacts = net.world.people[0].store.contacts().expect("readable");
    contacts[0].requested.is_some_and(|id| net.world.state(0, &id) == DeliveryState::WaitingForKey)
}

/// Returns the texts in a person's conversation with the other, from the top.
fn shown(net: &RelayNet, person: usize) -> Vec<String> {
    let with = net.world.identity(1 - person);
    let entries = net.world.people[person].store.history(Some(&with), Rows::ALL, 9);
    let texts = entries.expect("readable").into_iter().rev().map(|entry| match entry.body {
        Body::Text(text) | Body::ContactRequest { text, .. } => text,
        other => panic!("{other:?}"),
    });
    texts.collect()
}

// req: REQ-30
#[test]
fn the_greeting_of_a_waiting_request_is_shown_at_once_and_stays_first() {
    let mut net = RelayNet::new(&[("alice", &[]), ("bob", &[0])], 1);
    net.relays[0].behaviour.unreachable = true;
    add_bob(&mut net, "greeting");
    net.advance(HOUR);
    assert_eq!(shown(&net, 0), ["greeting"]);
    net.world.send(0, 1, "later");
    net.advance(HOUR);
    net.relays[0].behaviour.unreachable = false;
    net.connect_again();
    net.advance(HOUR);
    let accept = Command::AcceptRequest { identity: net.world.identity(0), name: "Alice".into() };
    net.world.command(1, accept).expect("a request");
    net.advance(HOUR);
    assert_eq!([shown(&net, 0), shown(&net, 1)], [["greeting", "later"]; 2]);
}

// req: REQ-29, REQ-30, REQ-07
#[test]
fn user_without_relay_adopts_the_invites_and_requests_once_registered() {
    for text in ["we met on the ferry", ""] {
        let mut net = RelayNet::new(&[("alice", &[]), ("bob", &[0])], 1);
        let relay = net.relays[0].address.clone();
        net.relays[0].behaviour.unreachable = true;
        add_bob(&mut net, text);
        net.run();
        let adopted = Event::RelayAdopted { relay: relay.clone() };
        assert!(net.world.people[0].events.contains(&adopted), "the user is told");
        assert_eq!(waits(&net), !text.is_empty(), "{text}");
        net.restart(0);
        assert_eq!(net.world.people[0].mesh.adopted_relays(), std::slice::from_ref(&relay));
        assert!(named(&net, 0).is_empty());
        net.relays[0].behaviour.unreachable = false;
        net.advance(HOUR);
        net.connect_again();
        net.advance(HOUR);
        assert_eq!(named(&net, 0), std::slice::from_ref(&relay));
        let asked = net.world.people[1].mesh.requests().next().cloned().expect("a request");
        assert_eq!(asked.text, text);
        let card = Card::parse(&asked.card).expect("checked");
        assert_eq!(card.contact().expect("for contacts").relays, [relay], "where Bob answers");
        let identity = net.world.identity(0);
        let accept = Command::AcceptRequest { identity, name: "Alice".into() };
        net.world.command(1, accept).expect("a request");
        net.run();
        let id = net.world.send(0, 1, "there you are");
        let back = net.world.send(1, 0, "here I am");
        net.run();
        assert_eq!(net.world.state(0, &id), DeliveryState::Delivered);
        assert_eq!(net.world.state(1, &back), DeliveryState::Delivered);
        let contact = net.world.people[0].mesh.contact(&net.world.identity(1)).cloned();
        assert_eq!(contact.expect("a contact").asking, None);
    }
}

// req: REQ-30
#[test]
fn linked_peer_is_requested_immediately() {
    let mut net = RelayNet::new(&[("alice", &[]), ("bob", &[0])], 1);
    net.relays[0].behaviour.unreachable = true;
    add_bob(&mut net, "across the lake");
    net.run();
    assert!(waits(&net));
    net.world.connect(0, 1);
    net.run();
    assert!(!waits(&net));
    let asked = net.world.people[1].mesh.requests().next().cloned().expect("a request");
    assert_eq!(asked.text, "across the lake");
}

// req: REQ-30
#[test]
fn the_text_of_a_waiting_request_is_delivered_when_the_contact_card_arrives() {
    let mut net = RelayNet::new(&[("alice", &[]), ("bob", &[0])], 1);
    net.relays[0].behaviour.unreachable = true;
    add_bob(&mut net, "with your card");
    net.introduce(0, 1);
    net.relays[0].behaviour.unreachable = false;
    net.connect_again();
    net.advance(HOUR);
    assert_eq!(shown(&net, 1), ["with your card"]);
    assert_eq!(net.world.people[1].mesh.requests().count(), 0);
}

// req: REQ-29, REQ-30
#[test]
fn configured_relay_with_unknown_key_prevents_adoption() {
    let mut net = RelayNet::new(&[("alice", &[]), ("bob", &[0])], 2);
    net.world.people[0].config.awaits_relays = true;
    net.restart(0);
    add_bob(&mut net, "soon");
    net.run();
    assert!(net.world.people[0].mesh.adopted_relays().is_empty());
    assert!(waits(&net));
    net.world.people[0].config.awaits_relays = false;
    net.world.people[0].set_relays(vec![net.relays[1].address.clone()]);
    net.restart(0);
    assert!(!waits(&net));
    assert_eq!(named(&net, 0), [net.relays[1].address.clone()]);
    assert_eq!(net.world.people[1].mesh.requests().next().expect("a request").text, "soon");
}

// req: REQ-30
#[test]
fn request_goes_out_once_the_awaited_relay_is_removed() {
    let mut net = RelayNet::new(&[("alice", &[]), ("bob", &[0])], 1);
    net.world.people[0].set_awaits_relays(true, net.world.now);
    add_bob(&mut net, "soon");
    net.run();
    assert!(waits(&net));
    net.world.people[0].set_awaits_relays(false, net.world.now);
    net.run();
    assert_eq!(net.world.people[1].mesh.requests().next().expect("a request").text, "soon");
}

// req: REQ-31
#[test]
fn configured_relay_takes_precedence_over_adopted() {
    let mut net = RelayNet::new(&[("alice", &[]), ("bob", &[0])], 2);
    add_bob(&mut net, "");
    net.run();
    assert_eq!(named(&net, 0), [net.relays[0].address.clone()]);
    let own = net.relays[1].address.clone();
    net.relays[1].behaviour.unreachable = true;
    net.world.people[0].set_relays(vec![own.clone()]);
    net.restart(0);
    assert_eq!(named(&net, 0), [net.relays[0].address.clone()], "it is not registered there");
    net.relays[1].behaviour.unreachable = false;
    net.connect_again();
    net.run();
    assert_eq!(named(&net, 0), std::slice::from_ref(&own));
    assert_eq!(net.world.people[0].relays_for_invite(), [own]);
    let mailbox = net.world.people[0].keyring.contact_mailbox.public();
    assert!(net.has_stream(0, 0, mailbox), "who has the old card is heard");
}

// req: REQ-31
#[test]
fn adopted_relay_that_is_then_configured_is_listed() {
    let mut net = RelayNet::new(&[("alice", &[]), ("bob", &[0])], 2);
    add_bob(&mut net, "");
    net.run();
    let both = vec![net.relays[0].address.clone(), net.relays[1].address.clone()];
    net.world.people[0].set_relays(both.clone());
    net.restart(0);
    net.run();
    assert_eq!(named(&net, 0), both);
    assert_eq!(net.world.people[0].relays_for_invite(), both);
}

#[test]
fn a_configured_relay_replaces_its_adopted_entry() {
    let mut net = RelayNet::new(&[("alice", &[]), ("bob", &[0])], 1);
    add_bob(&mut net, "");
    net.run();
    net.world.people[0].set_relays(vec![net.relays[0].address.clone()]);
    net.restart(0);
    assert!(net.world.people[0].mesh.adopted_relays().is_empty());
    // Otherwise the adopted entry would keep a removed relay in use.
    net.world.people[0].set_relays(Vec::new());
    net.restart(0);
    net.advance(HOUR);
    assert!(named(&net, 0).is_empty());
}
