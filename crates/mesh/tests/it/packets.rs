//! The member mailbox, and the routes of packets (spec/groups.md, spec/group-delivery.md).

use core::time::Duration;

use tortalk_keys::link_auth::Role;
use tortalk_keys::member_card::MemberCard;
use tortalk_mesh::{PacketNews, Published, RelayInput, SealingKey};
use tortalk_model::envelope::Urgency;
use tortalk_model::{Envelope, Now, UnixMillis};
use tortalk_seal::{Body, SealingSecret};
use tortalk_wire::{AckResult, Frame};

use crate::puppet::{Harness, Puppet, as_frame, frames, handed, msg, proofs_of};
use crate::relay_net::RelayNet;
use crate::test_node::{START_MS, TestNode, WEEK_MS};

/// Gives a node a sealing key for members, and returns its member card.
fn join(node: &mut TestNode, now: Now) -> MemberCard {
    let rotated = node.rotated(|keys, _| {
        keys.sealing.push(SealingKey {
            secret: SealingSecret::from_seed([5; 32]),
            not_before: UnixMillis(START_MS),
            not_after: UnixMillis(START_MS + WEEK_MS),
            published: Published::ToMembers,
        });
    });
    node.step(vec![rotated], now);
    node.mesh.refresh_member_card(None, now, &node.store).expect("a card").0
}

// req: GRP-75, GRP-76
#[test]
fn the_member_mailbox_is_proved_only_to_contacts() {
    let (mut stage, contact, fellow) = (Harness::new(), Puppet::new(1), Puppet::new(2));
    let mailbox = join(&mut stage.person, stage.now).mailbox;
    stage.add(&contact);
    stage.person.mesh.set_members([].into(), [fellow.identity.public()].into());
    let is_proved = [contact, fellow].map(|puppet| {
        frames(&stage.link(&puppet, Role::Responder).1).any(|frame| {
            matches!(frame, Frame::Mailboxes(all)
                if all.proofs().iter().any(|proof| proof.mailbox == mailbox))
        })
    });
    assert_eq!(is_proved, [true, false]);
}

// req: GRP-77
#[test]
fn the_member_card_has_keys_of_its_own() {
    let mut stage = Harness::new();
    let card = join(&mut stage.person, stage.now);
    let keys = &stage.person.keyring;
    assert!(![keys.intro_mailbox.public(), keys.contact_mailbox.public()].contains(&card.mailbox));
    let same = keys
        .sealing
        .iter()
        .filter(|key| key.secret.public().as_bytes() == &card.details.key.public[..]);
    assert!(same.map(|key| key.published).eq([Published::ToMembers]));
    let contact_card = stage.person.mesh.own_contact_card().expect("a card");
    assert!(!contact_card.sealing_keys().iter().any(|key| key.public == card.details.key.public));
}

// req: GRP-79
#[test]
fn a_packet_of_anybody_is_stored_without_a_receipt() {
    let (mut contact, mut stranger) = (Puppet::new(1), Puppet::new(2));
    let (mut stage, first) = Harness::with_contact(&contact);
    let second = stage.link(&stranger, Role::Responder).0;
    for (puppet, link) in [(&mut contact, first), (&mut stranger, second)] {
        let packet = puppet.message(stage.person.identity(), Body::Group(vec![7; 32]));
        let envelope = puppet.seal_for_intro(&stage.person, &packet);
        let mut actions = stage.frame(link, msg(&envelope));
        actions.extend(stage.wait(Duration::from_secs(6)));
        let is_stored =
            |frame| matches!(frame, &Frame::Ack(ack) if ack.result == AckResult::Stored);
        assert!(frames(&actions).any(is_stored) && handed(&actions).is_empty());
    }
}

// req: GRP-92
#[test]
fn a_linked_stranger_gets_a_packet_in_the_intro_mailbox() {
    let (mut stage, pat) = (Harness::new(), Puppet::new(2));
    let (link, _) = stage.link(&pat, Role::Responder);
    let card = as_frame(&pat.card(START_MS, false));
    for frame in [proofs_of([&pat.intro], Role::Initiator), pat.hello(), card, Frame::Pull] {
        stage.frame(link, frame);
    }
    let (node, to) = (&mut stage.person, pat.identity.public());
    let sent = node.mesh.send_packet(to, vec![7; 32], Urgency::Normal, 0, stage.now, &node.store);
    let [(sent, _)] = &handed(&sent.expect("a route").1.links)[..] else { panic!("one packet") };
    assert_eq!(pat.open(sent), Body::Group(vec![7; 32]));
    let envelope = Envelope::parse(sent.envelope.to_vec()).expect("an envelope");
    assert_eq!(envelope.header().mailbox, pat.intro.public());
}

// req: GKY-13
#[test]
fn envelopes_for_a_missing_key_start_a_repair_once_in_six_hours() {
    let (mut net, mut author) = (RelayNet::new(&[("bob", &[0])], 1), Puppet::new(1));
    net.run();
    let (erased, start) = (SealingSecret::from_seed([6; 32]), net.world.now);
    join(&mut net.world.people[0], start);
    let repairs = [0, 5, 6].map(|hours| {
        let bob = &net.world.people[0];
        let (text, until) = (author.text(bob, "lost"), UnixMillis(START_MS + WEEK_MS));
        let envelope = author.seal_to(bob, &text, erased.public(), until).as_bytes().to_vec();
        let (relay, mailbox) = (net.relays[0].key(), bob.keyring.contact_mailbox.public());
        net.feed(0, vec![RelayInput::Pulled { relay, mailbox, seq: hours + 1, envelope }]);
        let now = Now { mono: start.mono + Duration::from_hours(hours), ..start };
        let news = net.world.people[0].mesh.take_packet_news(now);
        news.iter().any(|one| matches!(one, PacketNews::Unopened))
    });
    assert_eq!(repairs, [true, false, true]);
}
