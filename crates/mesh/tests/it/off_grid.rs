//! Late copies, card drops and requests through mutual contacts (spec/carrying.md).

use std::time::Duration;

use tortalk_keys::invite::Invite;
use tortalk_keys::relay_proof;
use tortalk_mesh::{Command, DeliveryState, LinkAction, LinkId, Read as _};
use tortalk_model::hash;
use tortalk_seal::card_drop;
use tortalk_testkit::Seeded;
use tortalk_wire::{AckResult, DropFrame, EnvelopeIds, Frame, RefusalReason, TokenDrop};

use crate::puppet::{Harness, Puppet, ack, frames, handed, refused};
use crate::world::World;

fn visit(world: &mut World, a: usize, b: usize) {
    world.connect(a, b);
    world.run();
    for _ in 0..3 {
        world.advance(Duration::from_secs(1));
    }
    world.cut_all();
    world.run();
}

fn add_by_invite(world: &mut World, me: usize, other: usize) {
    let (keys, identity) = (&world.people[other].keyring, world.identity(other));
    let invite = Invite::Full {
        identity,
        intro_mailbox: keys.intro_mailbox.public(),
        read_key: keys.intro_read_key,
        relays: Vec::new(),
    };
    world
        .command(
            me,
            Command::AddContact {
                identity,
                name: String::new(),
                invite: Some(invite.to_bytes()),
                text: String::new(),
            },
        )
        .expect("it is valid");
}

fn holder(node: &mut Harness, seed: u64) -> (Puppet, LinkId) {
    let mut puppet = Puppet::new(seed);
    puppet.features = vec![0, 4];
    node.add(&puppet);
    let link = node.introduce(&puppet);
    (puppet, link)
}

fn drop_frames(actions: &[LinkAction]) -> Vec<DropFrame> {
    frames(actions)
        .filter_map(|frame| match frame {
            Frame::Drop(frame) => Some(frame.clone()),
            _ => None,
        })
        .collect()
}

fn put(node: &mut Harness, link: LinkId, token: u8) -> usize {
    let drop = TokenDrop::new([token; 32], 1, vec![1], [0; 64]).expect("it is valid");
    drop_frames(&node.frame(link, Frame::Drop(DropFrame::Put(vec![drop])))).len()
}

fn ask(node: &mut Harness, link: LinkId, token: u8) -> usize {
    drop_frames(&node.frame(link, Frame::Drop(DropFrame::Want(vec![[token; 32]])))).len()
}

// req: CAR-45
#[test]
fn people_who_share_only_a_friend_become_contacts() {
    for is_mutual in [true, false] {
        let mut world = World::new(&["Alice", "Bob", "Friend", "Other"]);
        for (a, b) in [(0, 2), (1, 2), (0, 3)] {
            world.introduce(a, b);
        }
        add_by_invite(&mut world, 0, 1);
        if is_mutual {
            add_by_invite(&mut world, 1, 0);
        }
        let text = world.send(0, 1, "hello");
        for (a, b) in [(2, 1), (2, 0), (3, 0), (2, 1)] {
            visit(&mut world, a, b);
            world.restart(2);
        }
        assert!(
            world.people[3].store.carried().unwrap().is_empty(),
            "only a friend of Bob sees the request"
        );
        if !is_mutual {
            world.restart(1);
            world
                .command(
                    1,
                    Command::AcceptRequest { identity: world.identity(0), name: String::new() },
                )
                .unwrap();
        }
        for person in [1, 0, 1, 0] {
            visit(&mut world, 2, person);
        }
        assert_eq!(world.state(0, &text), DeliveryState::Delivered);
    }
}

// req: CAR-46
#[test]
fn a_carrier_has_two_slots_for_requests() {
    let mut node = Harness::new();
    let (_, link) = holder(&mut node, 100);
    for (seed, expected) in
        (101..).zip([AckResult::Stored, AckResult::Stored, refused(RefusalReason::NotForMe)])
    {
        let mut stranger = Puppet::new(seed);
        let request = stranger.request(&node.person, "", node.now.wall.0);
        let envelope = stranger.seal_for_intro(&node.person, &request);
        assert_eq!(node.hand_over(link, envelope.as_bytes()).result, expected);
    }
}

// req: CAR-38
#[test]
fn an_origin_gives_at_most_32_copies() {
    let (mut node, bob) = (Harness::new(), Puppet::new(99));
    node.person
        .command(
            Command::ImportCard { card: bob.card(1, true).into_bytes(), name: String::new() },
            node.now,
        )
        .0
        .unwrap();
    node.send_text(&bob, "hello");
    let id = node.person.store.pending_for(&bob.identity.public(), None, 1).unwrap()[0];
    for seed in 100..133 {
        let (_, link) = holder(&mut node, seed);
        let copies = handed(&node.frame(link, Frame::Want(EnvelopeIds::new(vec![id]).unwrap())));
        assert_eq!(copies.len(), usize::from(seed < 132));
        node.frame(link, ack(id, AckResult::Stored));
    }
}

// req: CAR-40, CAR-42, CAR-43, CAR-52
#[test]
fn a_holder_answers_only_contacts_and_within_its_limits() {
    let mut node = Harness::new();
    let ((_, owner), (_, reader)) = (holder(&mut node, 100), holder(&mut node, 101));
    let stranger = node.introduce(&Puppet::new(102));
    assert_eq!((ask(&mut node, reader, 1), put(&mut node, stranger, 1)), (0, 0));
    assert_eq!(put(&mut node, owner, 1), 1, "the query stands");
    put(&mut node, owner, 2);
    assert_eq!((ask(&mut node, reader, 1), ask(&mut node, stranger, 2)), (0, 0));
    assert_eq!((0..70).map(|_| ask(&mut node, reader, 2)).sum::<usize>(), 62);
    node.wait(Duration::from_secs(27 * 24 * 3600));
    for carry in [false, true] {
        node.person.command(Command::SetCarry(carry), node.now).0.unwrap();
        assert_eq!(ask(&mut node, reader, 2), usize::from(carry));
    }
    node.wait(Duration::from_secs(24 * 3600));
    assert_eq!(ask(&mut node, reader, 2), 0);
}

// req: CAR-41, CAR-44, CAR-47
#[test]
fn a_drop_is_asked_for_only_when_needed_and_is_verified() {
    let (mut node, bob) = (Harness::new(), Puppet::new(99));
    let (old, new, mailbox) = (bob.card(1, true), bob.card(2, true), bob.contact.public());
    let read_key = old.contact().unwrap().read_key;
    node.person
        .command(Command::ImportCard { card: old.into_bytes(), name: String::new() }, node.now)
        .0
        .unwrap();
    let (friend, link) = holder(&mut node, 100);
    assert_eq!(drop_frames(&node.wait(Duration::from_secs(25 * 24 * 3600))), []);
    let token = hash::keyed(
        &read_key,
        b"tortalk/v1/drop-token\0",
        &[mailbox.as_bytes(), friend.identity.public().as_bytes()],
    );
    assert_eq!(drop_frames(&node.send_text(&bob, "hello")), [DropFrame::Want(vec![token])]);
    let blob = card_drop::seal(&new, &mailbox, &read_key, &mut Seeded::new(1));
    for (signer, is_taken) in [(&friend.contact, false), (&bob.contact, true)] {
        let signature = *relay_proof::card_drop::sign(signer, 2, &blob).as_bytes();
        node.frame(
            link,
            Frame::Drop(DropFrame::Found(
                TokenDrop::new(token, 2, blob.clone(), signature).unwrap().into(),
            )),
        );
        let held = node.person.mesh.contact(&bob.identity.public()).unwrap().card.as_deref();
        assert_eq!(held == Some(new.as_bytes()), is_taken);
    }
}

// req: REQ-02
#[test]
fn only_another_invite_repeats_a_declined_request() {
    for text in ["", "hi"] {
        let mut world = World::new(&["Alice", "Bob"]);
        let (alice, identity) = (world.identity(0), world.identity(1));
        let add =
            Command::AddContact { identity, name: String::new(), invite: None, text: text.into() };
        world.command(0, add).unwrap();
        for is_asked in [true, true, false] {
            visit(&mut world, 0, 1);
            assert_eq!(
                world.command(1, Command::DeclineRequest { identity: alice }).is_ok(),
                is_asked
            );
            add_by_invite(&mut world, 0, 1);
        }
    }
}
