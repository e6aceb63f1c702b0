//! Contact requests through groups, with peers that the simulator lacks: older programs, and
//! members who ignore the rules.

use core::time::Duration;
use std::sync::Arc;

use tortalk_keys::MailboxSecret;
use tortalk_keys::link_auth::Role;
use tortalk_keys::member_card::{MemberCard, MemberDetails};
use tortalk_mesh::{Event, HeldEnvelope, Input, LinkId, MemberRequest, Published, Read as _};
use tortalk_model::limits::EARLY_REQUESTS_MAX;
use tortalk_model::limits::reach::REQUESTS_PER_CARRIER_MAX;
use tortalk_model::{MailboxKey, UnixMillis};
use tortalk_seal::{Body, Recipient, SealingSecret, seal};
use tortalk_testkit::Seeded;
use tortalk_wire::{AckResult, Frame, RefusalReason};

use crate::puppet::{Harness, Puppet, ack, as_frame, handed, proofs_of, refused};
use crate::test_node::{START_MS, WEEK_MS};

const REFUSED: AckResult = refused(RefusalReason::NotForMe);

/// A node with a member mailbox, and a linked contact who carries for it.
struct Member {
    stage: Harness,
    mailbox: MailboxKey,
    carrier: LinkId,
}

impl Member {
    fn new() -> Self {
        let (mut stage, carrier) = Harness::with_contact(&Puppet::new(1));
        let rotated = stage.person.rotated(|keys, _| {
            keys.sealing.push(tortalk_mesh::SealingKey {
                secret: SealingSecret::from_seed([5; 32]),
                not_before: UnixMillis(START_MS),
                not_after: UnixMillis(START_MS + WEEK_MS),
                published: Published::ToMembers,
            });
        });
        stage.feed(rotated);
        let node = &mut stage.person;
        let (card, _) =
            node.mesh.refresh_member_card(None, stage.now, &node.store).expect("a card");
        Self { stage, mailbox: card.mailbox, carrier }
    }

    fn deliver(&mut self, sender: &mut Puppet, body: Option<Body>) -> AckResult {
        let node = &self.stage.person;
        let message = match body {
            Some(body) => sender.message(node.identity(), body),
            None => sender.request(node, "", START_MS),
        };
        let to = Recipient { mailbox: self.mailbox, key: node.keyring.sealing[1].secret.public() };
        let sealed = seal(&message, &to, UnixMillis(START_MS + WEEK_MS), &mut Seeded::new(3));
        self.stage.hand_over(self.carrier, sealed.expect("a good key").envelope.as_bytes()).result
    }

    fn requesters(&self) -> Vec<String> {
        self.stage.person.mesh.requests().map(|request| request.name.clone()).collect()
    }
}

fn member_card(puppet: &Puppet, takes_requests: Option<bool>) -> MemberCard {
    let key = puppet.card(1, false).sealing_keys()[0].clone();
    let mut details = MemberDetails::new("Pat".to_owned(), key, [3; 32]);
    (details.takes_requests, details.has_push) = (takes_requests, true);
    let seq = 1 + u64::from(takes_requests.is_some());
    MemberCard::sign(&details, seq, &puppet.identity, &MailboxSecret::from_seed([4; 32]))
        .expect("a valid card")
}

fn set_fellows(stage: &mut Harness, cards: impl IntoIterator<Item = MemberCard>) {
    let cards = Vec::from_iter(cards.into_iter().map(|card| (card.identity, Arc::new(card))));
    let fellows = cards.iter().map(|(identity, _)| *identity).collect();
    stage.person.mesh.set_members(cards.into_iter().collect(), fellows);
    stage.feed(Input::Tick);
}

fn prospects(stage: &Harness, puppet: &Puppet) -> Option<MemberRequest> {
    stage
        .person
        .mesh
        .member_request(&puppet.identity.public(), &stage.person.store)
        .expect("readable")
}

fn held_for(stage: &Harness, puppet: &Puppet) -> Vec<HeldEnvelope> {
    let store = &stage.person.store;
    let ids = store.pending_for(&puppet.identity.public(), None, 9).expect("readable");
    ids.iter().filter_map(|id| store.envelope(id).expect("readable")).collect()
}

// req: REQ-10, REQ-11, REQ-65, REQ-66
#[test]
fn the_member_mailbox_takes_only_requests_of_fellow_members() {
    let (mut member, mut pat) = (Member::new(), Puppet::new(2));
    set_fellows(&mut member.stage, [member_card(&pat, None)]);
    assert_eq!(member.deliver(&mut Puppet::new(3), None), REFUSED);
    assert_eq!(member.deliver(&mut pat, Some(Body::Text("hello".to_owned()))), REFUSED);
    assert!(member.requesters().is_empty());
    assert_eq!(member.deliver(&mut pat, None), AckResult::Stored);
    assert_eq!(member.requesters(), ["Pat"], "not the name in their contact card");
}

// req: REQ-64
#[test]
fn an_unwanted_request_is_dropped_without_an_answer() {
    let (mut member, mut pat) = (Member::new(), Puppet::new(2));
    set_fellows(&mut member.stage, [member_card(&pat, None)]);
    member.stage.person.mesh.set_member_requests(false);
    assert_eq!(member.deliver(&mut pat, None), REFUSED);
    member.stage.introduce(&pat);
    assert!(member.requesters().is_empty() && held_for(&member.stage, &pat).is_empty());
    let mut events = member.stage.person.events.iter();
    assert!(!events.any(|event| matches!(event, Event::WantsContact { .. })));
}

// req: CAR-46
#[test]
fn requests_of_members_take_the_usual_slots() {
    let (mut member, mut all) = (Member::new(), Vec::from_iter((2..6).map(Puppet::new)));
    set_fellows(&mut member.stage, all.iter().map(|one| member_card(one, None)));
    for one in &mut all {
        member.deliver(one, None);
    }
    assert_eq!(member.requesters().len(), REQUESTS_PER_CARRIER_MAX);
}

// req: REQ-67
#[test]
fn only_the_last_requests_wait_for_their_senders_to_join() {
    let mut member = Member::new();
    let mut all = Vec::from_iter((2..).map(Puppet::new).take(EARLY_REQUESTS_MAX + 1));
    for one in &mut all {
        assert_eq!(member.deliver(one, None), REFUSED);
    }
    set_fellows(&mut member.stage, [member_card(&all[0], None)]);
    assert!(member.requesters().is_empty());
    set_fellows(&mut member.stage, [member_card(&all[1], None)]);
    assert_eq!(member.requesters(), ["Pat"]);
}

// req: REQ-60, REQ-63
#[test]
fn an_older_program_gets_the_request_only_on_a_link() {
    let (mut stage, pat) = (Harness::new(), Puppet::new(2));
    set_fellows(&mut stage, [member_card(&pat, None)]);
    stage.add(&pat);
    assert_eq!(prospects(&stage, &pat), Some(MemberRequest::NeedsLink));

    let (link, _) = stage.link(&pat, Role::Responder);
    let opening = [proofs_of([&pat.intro], Role::Initiator), pat.hello()];
    let frames = opening.into_iter().chain([as_frame(&pat.card(START_MS, false)), Frame::Pull]);
    let sent = Vec::from_iter(frames.flat_map(|frame| handed(&stage.frame(link, frame))));
    let [(msg, id)] = &sent[..] else { panic!("{sent:?}") };
    assert!(matches!(pat.open(msg), Body::ContactRequest { .. }));
    stage.frame(link, ack(*id, AckResult::Stored));
    stage.feed(Input::LinkDown { link });
    assert_eq!(prospects(&stage, &pat), Some(MemberRequest::Open));
}

// req: REQ-60, REQ-61
#[test]
fn a_person_who_was_added_earlier_is_asked_once_their_card_allows_it() {
    let (mut stage, pat) = (Harness::new(), Puppet::new(2));
    stage.add(&pat);
    assert_eq!(prospects(&stage, &pat), None);
    set_fellows(&mut stage, [member_card(&pat, Some(false))]);
    assert!(held_for(&stage, &pat).is_empty());

    let card = member_card(&pat, Some(true));
    set_fellows(&mut stage, []);
    set_fellows(&mut stage, [card.clone()]);
    let [held] = &held_for(&stage, &pat)[..] else { panic!("one request") };
    assert_eq!(held.envelope.header().mailbox, card.mailbox);
    assert_eq!(held.stamp, tortalk_keys::stamp(&card.details.deposit_key(), &held.envelope.id()));
}

// req: REQ-62
#[test]
fn a_repeated_request_has_a_new_envelope_that_does_not_notify() {
    let (mut stage, link) = Harness::with_contact(&Puppet::new(1));
    let pat = Puppet::new(2);
    set_fellows(&mut stage, [member_card(&pat, Some(true))]);
    stage.add(&pat);
    let first = held_for(&stage, &pat).remove(0).envelope;
    stage.wait(Duration::from_secs(5));
    stage.frame(link, Frame::Want(tortalk_wire::EnvelopeIds::new(vec![first.id()]).unwrap()));
    stage.frame(link, ack(first.id(), AckResult::Stored));
    stage.wait(Duration::from_secs(3601));
    let second = held_for(&stage, &pat).remove(0).envelope;
    assert_eq!([first.header().is_quiet(), second.header().is_quiet()], [false, true]);
}
