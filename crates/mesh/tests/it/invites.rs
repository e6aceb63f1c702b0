//! Tor invites (spec/invites.md).

mod exchange;

use std::time::Duration;

use tortalk_keys::invite::{Invite, InviteService};
use tortalk_keys::link_auth::Role;
use tortalk_keys::relay::OnionAddress;
use tortalk_keys::{MailboxSecret, card::Card};
use tortalk_mesh::{
    Access, Command, CommandError, Event, Input, LinkAction, LinkId, Obstacle, OpenInvite, Outcome,
    Transport, Visibility,
};
use tortalk_model::Envelope;
use tortalk_seal::Body;
use tortalk_wire::{AckResult, Frame, RefusalReason};

use crate::puppet::{
    Harness, Puppet, ack, as_frame, closed, dropped, frames, handed, msg, refused,
};

const DAY: Duration = Duration::from_secs(24 * 3600);
const ONION: OnionAddress = OnionAddress { public: [1; 32], port: 45_454, client_auth: [2; 32] };

fn run(node: &mut Harness, command: Command) -> Result<Outcome, CommandError> {
    node.person.command(command, node.now).0
}

fn open(node: &mut Harness) -> OpenInvite {
    node.feed(Input::OnionUp(ONION));
    match run(node, Command::OpenInvite) {
        Ok(Outcome::Invite(invite)) => invite,
        other => panic!("{other:?}"),
    }
}

fn served(node: &Harness) -> Vec<OpenInvite> {
    let last = node.person.events.iter().rev().find_map(|event| match event {
        Event::ServeInvites(all) => Some(all.clone()),
        _ => None,
    });
    last.unwrap_or_default()
}

fn link(node: &mut Harness, peer: &Puppet, role: Role) -> (LinkId, Vec<LinkAction>) {
    node.link_by(peer, role, [0; 64], Transport::Invite)
}

fn request(node: &Harness, from: &mut Puppet) -> Envelope {
    let request = from.request(&node.person, "hello", node.now.wall.0);
    from.seal_for_intro(&node.person, &request)
}

/// Returns the answer, and true if a contact card was shown.
fn bring(node: &mut Harness, peer: &Puppet, envelope: &Envelope) -> (AckResult, bool) {
    let (id, mut actions) = link(node, peer, Role::Responder);
    assert!(node.person.mesh.nearby().is_empty());
    actions.extend(node.frame(id, msg(envelope)));
    assert!(closed(&actions, id).is_some());
    let (mut result, mut is_shown) = (None, false);
    for frame in frames(&actions) {
        match frame {
            Frame::Ack(ack) => result = Some(ack.result),
            Frame::Card(frame) => {
                is_shown |= Card::parse(&frame.card).expect("it is valid").contact().is_some()
            }
            other => panic!("{other:?}"),
        }
    }
    (result.expect("it is valid"), is_shown)
}

fn paste(node: &mut Harness, owner: &Puppet) {
    let identity = owner.identity.public();
    let invite = Invite::Full {
        identity,
        intro_mailbox: owner.intro.public(),
        read_key: [3; 32],
        relays: Vec::new(),
    };
    let invite = Some(
        invite
            .with_service(InviteService::new(ONION, node.now.wall.saturating_add(DAY)))
            .to_bytes(),
    );
    run(node, Command::AddContact { identity, name: "Bob".into(), invite, text: String::new() })
        .expect("it is valid");
}

fn dials(node: &Harness) -> usize {
    node.person.events.iter().filter(|event| matches!(event, Event::DialInvite(_))).count()
}

fn obstacle(node: &Harness) -> Option<Obstacle> {
    node.person
        .mesh
        .obstacles(node.now, &node.person.store)
        .expect("it is valid")
        .pop()
        .map(|(_, why)| why)
}

// req: INV-02
#[test]
fn each_invite_has_its_own_key_and_survives_a_restart() {
    let mut node = Harness::new();
    let all: Vec<_> = (0..8).map(|_| open(&mut node)).collect();
    assert!(
        all[1..]
            .iter()
            .all(|invite| invite.public != all[0].public && invite.public != ONION.public)
    );
    assert_eq!(run(&mut node, Command::OpenInvite), Err(CommandError::TooManyInvites));
    node.person.restart();
    node.person.events.clear();
    node.feed(Input::Started);
    assert_eq!(served(&node), all);
}

// req: INV-03, INV-04
#[test]
fn the_service_ends_with_its_invite() {
    let ends: [fn(&mut Harness, &OpenInvite); 5] = [
        |node, _| drop(node.wait(DAY)),
        |node, invite| drop(run(node, Command::CloseInvite(invite.public))),
        |node, _| drop(run(node, Command::SetVisibility(Visibility::Nobody))),
        |node, _| drop(node.feed(Input::Copied(node.person.keyring.clone()))),
        |node, _| {
            let renewed = node
                .person
                .rotated(|keys, _| keys.intro_mailbox = MailboxSecret::from_seed([9; 32]));
            node.feed(renewed);
        },
    ];
    for end in ends {
        let mut node = Harness::new();
        let invite = open(&mut node);
        node.wait(6 * DAY);
        assert_eq!(served(&node).len(), 1);
        end(&mut node, &invite);
        assert_eq!(served(&node), []);
        let (id, actions) = link(&mut node, &Puppet::new(1), Role::Responder);
        assert!(dropped(&actions, id));
    }
}

// req: INV-04
#[test]
fn links_are_few_and_short_and_refuse_blocked_people() {
    let mut node = Harness::new();
    open(&mut node);
    run(
        &mut node,
        Command::SetBlocked { identity: Puppet::new(100).identity.public(), blocked: true },
    )
    .unwrap();
    for seed in 100..110 {
        let (id, actions) = link(&mut node, &Puppet::new(seed), Role::Responder);
        assert_eq!(dropped(&actions, id), seed == 100 || seed == 109);
    }
    assert_eq!(node.wait(Duration::from_secs(60)).len(), 8);
}

// req: INV-05, INV-06
#[test]
fn only_the_peers_own_request_is_taken() {
    let (mut node, mut bob) = (Harness::new(), Puppet::new(100));
    open(&mut node);
    let (asking, no) = (request(&node, &mut bob), refused(RefusalReason::NotForMe));
    assert_eq!(bring(&mut node, &Puppet::new(101), &asking), (no, false));
    assert_eq!(bring(&mut node, &bob, &asking), (AckResult::Stored, false));
    node.add(&bob);
    assert_eq!(bring(&mut node, &bob, &asking), (AckResult::Duplicate, true));
    let card =
        bob.message(node.person.identity(), Body::Card { card: bob.card(9, true).into_bytes() });
    let text = bob.text(&node.person, "hi");
    for envelope in [
        bob.seal(&node.person, &text),
        bob.seal_for_intro(&node.person, &text),
        bob.seal_for_intro(&node.person, &card),
    ] {
        assert_eq!(bring(&mut node, &bob, &envelope).0, no);
    }
}

#[test]
fn invites_have_sixteen_slots() {
    let mut node = Harness::new();
    open(&mut node);
    for seed in 100..117 {
        let mut stranger = Puppet::new(seed);
        let asking = request(&node, &mut stranger);
        let expected = if seed < 116 { AckResult::Stored } else { refused(RefusalReason::Quota) };
        assert_eq!(bring(&mut node, &stranger, &asking).0, expected);
    }
}

// req: INV-08, INV-09, INV-20
#[test]
fn a_request_goes_to_the_service_also_for_a_known_contact() {
    for is_known in [false, true] {
        let (mut node, bob) = (Harness::new(), Puppet::new(100));
        if is_known {
            run(
                &mut node,
                Command::ImportCard { card: bob.card(1, true).into_bytes(), name: String::new() },
            )
            .unwrap();
        }
        paste(&mut node, &bob);
        assert_eq!((dials(&node), obstacle(&node)), (0, Some(Obstacle::NeedsTor)));
        assert_eq!(node.person.access, Some(Access::Contacts(vec![ONION.client_auth])));
        node.feed(Input::Tor { works: true });
        assert_eq!((dials(&node), obstacle(&node)), (1, Some(Obstacle::InviteSilent)));
        let (id, actions) = link(&mut node, &Puppet::new(101), Role::Initiator);
        assert!(dropped(&actions, id));
        let (id, first) = link(&mut node, &bob, Role::Initiator);
        assert_eq!(frames(&first).count(), 0);
        let (sent, envelope_id) = handed(&node.frame(id, as_frame(&bob.card(2, false)))).remove(0);
        assert!(matches!(bob.open(&sent), Body::ContactRequest { .. }));
        assert!(sent.ttl == 0 && sent.stamp.is_empty());
        node.frame(id, ack(envelope_id, AckResult::Stored));
        assert_eq!(obstacle(&node), None);
        node.frame(
            id,
            as_frame(&bob.card_with_onion(3, OnionAddress { public: [4; 32], ..ONION })),
        );
        assert_eq!(node.person.onion_dials[0].public, [4; 32]);
    }
}

// req: INV-07, INV-09
#[test]
fn an_expired_invite_is_reported_and_not_dialled() {
    let mut node = Harness::new();
    paste(&mut node, &Puppet::new(100));
    node.wait(DAY);
    node.feed(Input::Tor { works: true });
    assert_eq!((dials(&node), obstacle(&node)), (0, Some(Obstacle::InviteExpired)));
}
