//! Cards on links: who is sent which card, and which card wins.

use core::time::Duration;

use tortalk_keys::MailboxSecret;
use tortalk_keys::card::Card;
use tortalk_keys::link_auth::Role;
use tortalk_mesh::{Command, CommandError, Input, Keyring, LinkAction};
use tortalk_model::MessageId;
use tortalk_model::entropy::Entropy as _;
use tortalk_seal::{Body, SealingSecret};
use tortalk_testkit::Seeded;
use tortalk_wire::{AckResult, ByeReason, Frame, Msg};

use crate::puppet::{Harness, Puppet, as_frame, closed, frames, handed, msg};
use crate::test_node::START_MS;

fn cards(actions: &[LinkAction]) -> Vec<Card> {
    let cards = frames(actions).filter_map(|frame| match frame {
        Frame::Card(card) => Some(Card::parse(card.card.as_slice()).expect("a card of ours")),
        _ => None,
    });
    cards.collect()
}

// req: GSP-08, GSP-58
#[test]
fn strangers_get_the_intro_card_and_contacts_the_contact_card() {
    let puppet = Puppet::new(1);
    let mut stage = Harness::new();
    let (link, _) = stage.link(&puppet, Role::Responder);
    let shown = cards(&stage.frame(link, puppet.hello()));
    assert!(shown.len() == 1 && shown[0].contact().is_none());
    assert_eq!(shown[0].name(), "alice");
    let shown = cards(&stage.add(&puppet));
    assert!(shown.len() == 1 && shown[0].contact().is_some(), "sent on acceptance");
}

// req: REQ-55
#[test]
fn a_proof_of_the_contact_mailbox_ends_the_warning_about_an_intro_card() {
    let puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    stage.feed(tortalk_mesh::Input::LinkDown { link });
    let (link, _) = stage.link(&puppet, Role::Responder);
    stage.frame(link, puppet.hello());
    let problems = |stage: &Harness| {
        let all = stage.person.mesh.problems(stage.now, &stage.person.store).expect("readable");
        Vec::from_iter(all.into_iter().map(|(_, problem)| problem))
    };
    stage.frame(link, crate::puppet::as_frame(&puppet.card(START_MS + 1, false)));
    assert_eq!(problems(&stage), [tortalk_mesh::Problem::NotAccepted]);
    stage.frame(link, puppet.proofs(Role::Initiator));
    assert_eq!(problems(&stage), []);
}

// req: GSP-09
#[test]
fn a_card_that_the_contact_holds_is_not_sent_again() {
    let puppet = Puppet::new(1);
    let mut stage = Harness::new();
    stage.add(&puppet);
    let (link, _) = stage.link(&puppet, Role::Responder);
    let Frame::Hello(mut hello) = puppet.hello() else { panic!("a hello") };
    let shown = cards(&stage.frame(link, Frame::Hello(hello.clone())));
    hello.your_card_seq = shown[0].seq();
    stage.feed(tortalk_mesh::Input::LinkDown { link });
    let (link, _) = stage.link(&puppet, Role::Responder);
    assert!(cards(&stage.frame(link, Frame::Hello(hello))).is_empty());
}

// req: GSP-11
#[test]
fn a_card_of_somebody_else_or_a_broken_one_closes_the_link() {
    let puppet = Puppet::new(1);
    let other = Puppet::new(2);
    let (mut stage, link) = Harness::with_contact(&puppet);
    let actions = stage.frame(link, other.card_frame(START_MS + 1));
    assert_eq!(closed(&actions, link), Some(ByeReason::Protocol));
    let (mut stage, link) = Harness::with_contact(&puppet);
    let mut bytes = puppet.card(START_MS + 1, true).into_bytes();
    *bytes.last_mut().expect("not empty") ^= 1;
    let card = tortalk_wire::CardBytes::try_from(bytes.as_slice()).expect("within the limit");
    let actions = stage.frame(link, Frame::Card(tortalk_wire::Card { card }));
    assert_eq!(closed(&actions, link), Some(ByeReason::Protocol));
}

// req: LIM-07
#[test]
fn cards_are_rate_limited_to_two_per_second() {
    let puppet = Puppet::new(1);
    let mut stage = Harness::new();
    let (link, _) = stage.link(&puppet, Role::Responder);
    stage.frame(link, as_frame(&puppet.card(1, false)));
    stage.frame(link, as_frame(&puppet.card(2, false)));
    let named = stage.person.events.len();
    let broken = tortalk_wire::CardBytes::try_from(&[0][..]).expect("within the limit");
    let broken = Frame::Card(tortalk_wire::Card { card: broken });
    assert_eq!(closed(&stage.frame(link, broken.clone()), link), None, "not looked at");
    assert_eq!(stage.person.events.len(), named);
    stage.wait(Duration::from_secs(1));
    assert_eq!(closed(&stage.frame(link, broken), link), Some(ByeReason::Protocol));
}

// req: IDN-45, IDN-46, GSP-62
#[test]
fn future_card_replaces_only_if_sent_by_its_owner() {
    const HOUR_MS: u64 = 3_600_000;
    let mut puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    let held = |stage: &Harness, puppet: &Puppet| {
        let contact = stage.person.mesh.contact(&puppet.identity.public()).expect("a contact");
        Card::parse(contact.card.as_deref().expect("a card")).expect("valid").seq()
    };
    let passed = |stage: &mut Harness, puppet: &mut Puppet, seq: u64| {
        let card = puppet.card(seq, true).into_bytes();
        let message = puppet.message(stage.person.identity(), Body::Card { card });
        let envelope = puppet.seal(&stage.person, &message);
        stage.hand_over(link, envelope.as_bytes());
    };
    assert_eq!(held(&stage, &puppet), START_MS);
    let card = puppet.card(START_MS + 49 * HOUR_MS, true).into_bytes();
    let import = Command::ImportCard { card, name: String::new() };
    assert_eq!(stage.person.command(import, stage.now).0, Err(CommandError::CardAhead));
    assert_eq!(held(&stage, &puppet), START_MS);
    passed(&mut stage, &mut puppet, START_MS + 47 * HOUR_MS);
    assert_eq!(held(&stage, &puppet), START_MS + 47 * HOUR_MS);
    passed(&mut stage, &mut puppet, START_MS + 1);
    assert_eq!(held(&stage, &puppet), START_MS + 47 * HOUR_MS, "older than the one at hand");
    passed(&mut stage, &mut puppet, START_MS + 999 * HOUR_MS);
    assert_eq!(held(&stage, &puppet), START_MS + 999 * HOUR_MS, "the owner has signed for it");
    stage.frame(link, puppet.card_frame(START_MS + 9999 * HOUR_MS));
    assert_eq!(held(&stage, &puppet), START_MS + 9999 * HOUR_MS, "the owner means it");
    stage.wait(Duration::from_secs(2));
    stage.frame(link, puppet.card_frame(START_MS + 9998 * HOUR_MS));
    assert_eq!(held(&stage, &puppet), START_MS + 9999 * HOUR_MS);
}

// req: IDN-46
#[test]
fn expired_card_is_replaced_by_a_future_one() {
    let mut puppet = Puppet::new(1);
    let (mut stage, _) = Harness::with_contact(&puppet);
    stage.wait(Duration::from_secs(29 * 24 * 3600));
    puppet.not_before = stage.now.wall;
    let card = puppet.card(stage.now.wall.0 * 2, true).into_bytes();
    let import = Command::ImportCard { card, name: String::new() };
    stage.person.command(import, stage.now).0.expect("there is nothing better");
}

// req: IDN-44
#[test]
fn a_new_name_makes_new_cards_with_a_higher_sequence_even_if_the_clock_went_back() {
    let puppet = Puppet::new(1);
    let (mut stage, _) = Harness::with_contact(&puppet);
    let before = stage.person.mesh.own_contact_card().expect("cards").seq();
    stage.person.clock_offset_ms = -1_000_000_000;
    let (outcome, actions) =
        stage.person.command(Command::SetOwnName { name: "Alice B.".into() }, stage.now);
    outcome.expect("a good name");
    let shown = cards(&actions);
    assert_eq!(shown.len(), 1, "contacts who are linked see it at once");
    assert_eq!(shown[0].name(), "Alice B.");
    assert!(shown[0].seq() > before);
    stage.person.config.name = "Alice B.".into();
    stage.person.restart();
    stage.feed(Input::Started);
    assert_eq!(stage.person.mesh.own_contact_card().expect("cards").seq(), shown[0].seq());
}

// req: IDN-44
#[test]
fn card_is_resigned_when_any_field_changes() {
    let mut stage = Harness::new();
    let seq = |stage: &Harness| stage.person.mesh.own_contact_card().expect("cards").seq();
    let first = seq(&stage);
    assert!((START_MS..START_MS + 256).contains(&first));
    stage.person.restart();
    stage.feed(Input::Started);
    assert_eq!(seq(&stage), first, "nothing new");
    let mut last = first;
    let changes: [fn(&mut Keyring, &mut Seeded); 5] = [
        |keys, random| keys.sealing[0].secret = SealingSecret::from_seed(random.bytes()),
        |keys, random| keys.intro_mailbox = MailboxSecret::from_seed(random.bytes()),
        |keys, random| keys.contact_mailbox = MailboxSecret::from_seed(random.bytes()),
        |keys, random| keys.deposit_key = random.bytes(),
        |keys, random| keys.contact_read_key = random.bytes(),
    ];
    for (i, change) in (1..).zip(changes) {
        stage.person.rekey(change);
        stage.feed(Input::Started);
        assert!(core::mem::replace(&mut last, seq(&stage)) < seq(&stage), "change {i}");
    }
}

#[test]
fn a_card_from_a_file_makes_a_contact_that_can_be_written_to() {
    let puppet = Puppet::new(1);
    let mut stage = Harness::new();
    let card = puppet.card(START_MS, true).into_bytes();
    let import = |card: Vec<u8>| Command::ImportCard { card, name: String::new() };
    let (outcome, _) = stage.person.command(import(card), stage.now);
    outcome.expect("a good card");
    let contact = stage.person.mesh.contact(&puppet.identity.public()).expect("a contact");
    assert_eq!(contact.name, "the puppet");
    stage.send_text(&puppet, "sealed before we ever met");
    let link = stage.introduce(&puppet);
    let _ = link;
    let intro = puppet.card(START_MS, false).into_bytes();
    let (outcome, _) = stage.person.command(import(intro), stage.now);
    assert!(matches!(outcome, Err(CommandError::Card(_))));
    let (outcome, _) = stage.person.command(import(vec![1, 2, 3]), stage.now);
    assert!(matches!(outcome, Err(CommandError::Card(_))));
    let old = puppet.card(START_MS - 5, true).into_bytes();
    let (outcome, _) = stage.person.command(import(old), stage.now);
    assert_eq!(outcome, Err(CommandError::CardOutdated));
}

#[test]
fn a_message_waits_visibly_until_a_card_comes() {
    let puppet = Puppet::new(1);
    let mut stage = Harness::new();
    stage.add(&puppet);
    assert!(handed(&stage.send_text(&puppet, "no key yet")).is_empty());
    let (link, _) = stage.link(&puppet, Role::Responder);
    stage.frame(link, puppet.proofs(Role::Initiator));
    stage.frame(link, Frame::Pull);
    assert_eq!(handed(&stage.frame(link, puppet.card_frame(START_MS))).len(), 1);
}

// req: GSP-51
#[test]
fn a_contacts_message_is_taken_whatever_is_wrong_with_the_card_in_it() {
    let mut puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    let me = stage.person.identity();
    let identity = puppet.identity.public();
    let held = |stage: &Harness| {
        let contact = stage.person.mesh.contact(&identity).expect("a contact");
        contact.card.clone()
    };
    let before = held(&stage);
    let intro = puppet.card(START_MS + 9, false).into_bytes();
    let others = Puppet::new(2).card(START_MS + 9, true).into_bytes();
    let mut messages = Vec::new();
    for card in [vec![7; 100], intro, others] {
        let request = MessageId::from_bytes([1; 32]);
        messages.push(Body::ContactAccept { request, card: card.clone() });
        messages.push(Body::ContactRequest { card: card.clone(), text: "me again".into() });
        messages.push(Body::Card { card });
    }
    let messages: Vec<_> = messages.into_iter().map(|body| puppet.message(me, body)).collect();
    for (number, message) in messages.iter().enumerate() {
        let envelope = puppet.seal(&stage.person, message);
        let actions = stage.frame(link, msg(&envelope));
        let stored =
            |frame: &Frame| matches!(frame, Frame::Ack(a) if a.result == AckResult::Stored);
        assert!(frames(&actions).any(stored), "message {number}");
        let confirms = |(msg, _): &(Msg, _)| match puppet.open(msg) {
            Body::Receipt(entries) => entries[0].message_id == message.message_id(),
            _ => false,
        };
        assert!(handed(&actions).iter().any(confirms), "message {number}");
    }
    assert_eq!(held(&stage), before, "the card that was there stays");
}

// req: IDN-50
#[test]
fn jumped_clock_dates_no_card_until_trusted() {
    const HOUR: Duration = Duration::from_secs(3600);
    let mut stage = Harness::new();
    let renamed = |stage: &mut Harness, name: &str| {
        let (outcome, _) =
            stage.person.command(Command::SetOwnName { name: name.into() }, stage.now);
        outcome.expect("a good name");
        stage.person.mesh.own_contact_card().expect("cards").seq()
    };
    let (year, first) = (365 * 24 * 3_600_000, renamed(&mut stage, "zero"));
    stage.person.clock_offset_ms = year;
    assert_eq!(renamed(&mut stage, "one"), first + 1);
    stage.wait(HOUR);
    let now = stage.now.wall.0 + year.unsigned_abs();
    let dated = renamed(&mut stage, "two");
    assert!((now..now + 256).contains(&dated), "it has gone on for an hour");
    // A linked contact reports a different day.
    stage.person.clock_offset_ms = 3 * year;
    stage.wait(HOUR);
    let puppet = Puppet::new(1);
    stage.add(&puppet);
    let (link, _) = stage.link(&puppet, Role::Responder);
    stage.frame(link, puppet.hello());
    assert_eq!(renamed(&mut stage, "three"), dated + 1);
}

// req: IDN-51, GSP-08
#[test]
fn strangers_see_no_sequence_of_the_card_for_contacts() {
    let puppet = Puppet::new(1);
    let mut stage = Harness::new();
    let said = |actions: &[LinkAction]| {
        frames(actions).find_map(|frame| match frame {
            Frame::Hello(hello) => Some(hello.my_card_seq),
            _ => None,
        })
    };
    let for_contacts = stage.person.mesh.own_contact_card().expect("cards").seq();
    let (link, actions) = stage.link(&puppet, Role::Responder);
    assert_ne!(said(&actions), Some(for_contacts));
    stage.feed(Input::LinkDown { link });
    stage.add(&puppet);
    let (_, actions) = stage.link(&puppet, Role::Responder);
    assert_eq!(said(&actions), Some(for_contacts));
}
