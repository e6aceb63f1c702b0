//! Gaps in a chain and their repair by resend requests.

use core::time::Duration;

use tortalk_mesh::{Command, DeliveryState, Event, LinkId};
use tortalk_model::{ChainId, Envelope, UnixMillis};
use tortalk_seal::{Body, Draft, ResendRequest, SignedMessage};
use tortalk_store::Rows;
use tortalk_wire::AckResult;

use crate::puppet::{Harness, Puppet, ack, handed, msg};
use crate::test_node::START_MS;
use crate::world::World;

const MINUTE: Duration = Duration::from_secs(60);

fn numbered(puppet: &Puppet, stage: &Harness, chain: u8, counter: u64) -> SignedMessage {
    let nonce = 16 * chain + u8::try_from(counter).expect("small");
    let draft = Draft {
        audience: stage.person.identity(),
        device_id: puppet.device_id,
        nonce: tortalk_model::Nonce::from_bytes([nonce; 16]),
        sent_at: UnixMillis(START_MS),
        chain_id: ChainId::from_bytes([chain; 8]),
        counter,
        body: Body::Text(format!("number {counter}")),
    };
    SignedMessage::sign(&puppet.identity, draft).expect("a text")
}

fn bring(stage: &mut Harness, link: LinkId, puppet: &mut Puppet, counter: u64) -> Vec<Body> {
    bring_in(stage, link, puppet, 3, counter)
}

fn bring_in(
    stage: &mut Harness,
    link: LinkId,
    puppet: &mut Puppet,
    chain: u8,
    counter: u64,
) -> Vec<Body> {
    let message = numbered(puppet, stage, chain, counter);
    let envelope = puppet.seal(&stage.person, &message);
    let actions = stage.frame(link, msg(&envelope));
    take(stage, link, puppet, &handed(&actions))
}

/// The puppet acknowledges the envelopes it was handed and returns their bodies.
fn take(
    stage: &mut Harness,
    link: LinkId,
    puppet: &Puppet,
    sent: &[(tortalk_wire::Msg, tortalk_model::EnvelopeId)],
) -> Vec<Body> {
    let mut bodies = Vec::new();
    for (msg, id) in sent {
        bodies.push(puppet.open(msg));
        stage.frame(link, ack(*id, AckResult::Stored));
    }
    bodies
}

fn wait(stage: &mut Harness, link: LinkId, puppet: &Puppet, time: Duration) -> Vec<Body> {
    let sent = handed(&stage.wait(time));
    take(stage, link, puppet, &sent)
}

fn reported_gaps(stage: &Harness) -> Vec<u64> {
    let gaps = stage.person.events.iter().filter_map(|event| match event {
        Event::Gap { missing, .. } => Some(*missing),
        _ => None,
    });
    gaps.collect()
}

/// Sends a text and returns its chain id and counter.
fn chain_position(stage: &mut Harness, to: &Puppet, text: &str) -> (ChainId, u64) {
    let sent = handed(&stage.send_text(to, text));
    let envelope = Envelope::parse(sent[0].0.envelope.to_vec()).expect("ours");
    let opened = tortalk_seal::open(&envelope, &to.sealing, &to.identity.public());
    let opened = opened.expect("for the puppet");
    (opened.chain_id(), opened.counter())
}

// req: SEA-52
#[test]
fn texts_are_numbered_in_a_chain_for_each_contact() {
    let (mut bob, carol) = (Puppet::new(1), Puppet::new(2));
    let (mut stage, link) = Harness::with_contact(&bob);
    let (chain, first) = chain_position(&mut stage, &bob, "one");
    // A receipt does not consume a counter.
    assert_eq!(bring(&mut stage, link, &mut bob, 1).len(), 1);
    stage.add(&carol);
    stage.introduce(&carol);
    let (other, number) = chain_position(&mut stage, &carol, "to somebody else");
    assert_eq!((first, number), (1, 1));
    assert_eq!(chain_position(&mut stage, &bob, "two"), (chain, 2));
    assert_eq!(chain_position(&mut stage, &carol, "again"), (other, 2));
    assert_ne!(chain, other);
}

// req: DLV-21
#[test]
fn a_gap_is_shown_after_a_minute_with_its_exact_size_until_it_closes() {
    let mut puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    for counter in [1, 2, 6, 9] {
        bring(&mut stage, link, &mut puppet, counter);
    }
    stage.wait(MINUTE - Duration::from_millis(1));
    assert_eq!(reported_gaps(&stage), [] as [u64; 0]);
    stage.wait(Duration::from_millis(1));
    assert_eq!(reported_gaps(&stage), [5]);
    // The gap survives a restart and is reported again.
    stage.person.restart();
    stage.feed(tortalk_mesh::Input::Started);
    stage.wait(MINUTE);
    assert_eq!(reported_gaps(&stage), [5, 5]);
    let link = stage.introduce(&puppet);
    for counter in [4, 3, 5, 7, 8] {
        bring(&mut stage, link, &mut puppet, counter);
    }
    assert_eq!(reported_gaps(&stage), [5, 5, 4, 3, 2, 1, 0]);
    // A message that arrives in time causes no gap.
    bring(&mut stage, link, &mut puppet, 11);
    bring(&mut stage, link, &mut puppet, 10);
    stage.wait(10 * MINUTE);
    assert_eq!(reported_gaps(&stage).len(), 7);
}

// req: DLV-23
#[test]
fn late_message_of_an_earlier_chain_opens_no_gap() {
    let mut puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    // The sender starts a new chain and its messages are reordered. Counter 0 is in no chain.
    for (chain, counter) in [(3, 1), (3, 2), (4, 1), (3, 4), (9, 0), (4, 2), (3, 3), (4, 3)] {
        bring_in(&mut stage, link, &mut puppet, chain, counter);
    }
    stage.person.restart();
    stage.feed(tortalk_mesh::Input::Started);
    let link = stage.introduce(&puppet);
    bring_in(&mut stage, link, &mut puppet, 3, 5);
    stage.wait(MINUTE);
    assert_eq!(reported_gaps(&stage), [] as [u64; 0]);
    // A gap in the newest chain is reported.
    bring_in(&mut stage, link, &mut puppet, 4, 6);
    stage.wait(MINUTE);
    assert_eq!(reported_gaps(&stage), [2]);
    bring_in(&mut stage, link, &mut puppet, 3, 9);
    stage.wait(MINUTE);
    assert_eq!(reported_gaps(&stage), [2]);
}

fn resend_requests(bodies: &[Body]) -> Vec<(u64, u64)> {
    let requests = bodies.iter().filter_map(|body| match body {
        Body::ResendRequest(request) => Some((request.from, request.to)),
        _ => None,
    });
    requests.collect()
}

// req: DLV-22
#[test]
fn old_gap_is_requested_once_an_hour() {
    let mut puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    for counter in [1, 6] {
        bring(&mut stage, link, &mut puppet, counter);
    }
    let sent = wait(&mut stage, link, &puppet, 10 * MINUTE - Duration::from_millis(1));
    assert_eq!(resend_requests(&sent), []);
    let sent = handed(&stage.wait(Duration::from_millis(1)));
    assert_eq!(resend_requests(&take(&mut stage, link, &puppet, &sent)), [(2, 5)]);
    // Without a receipt the request stays open: it is retried, not recreated.
    for _ in 0..12 {
        for (from, to) in resend_requests(&wait(&mut stage, link, &puppet, 10 * MINUTE)) {
            assert_eq!((from, to), (2, 5), "the same message again");
        }
    }
    // After its receipt, the next request follows.
    confirm_resend_request(&mut stage, link, &mut puppet);
    let sent = wait(&mut stage, link, &puppet, 60 * MINUTE);
    assert_eq!(resend_requests(&sent), [(2, 5)]);
}

// req: DLV-22
#[test]
fn a_prompt_receipt_does_not_hasten_the_next_request() {
    let mut puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    for counter in [1, 6] {
        bring(&mut stage, link, &mut puppet, counter);
    }
    assert_eq!(resend_requests(&wait(&mut stage, link, &puppet, 10 * MINUTE)), [(2, 5)]);
    confirm_resend_request(&mut stage, link, &mut puppet);
    for _ in 0..59 {
        assert_eq!(resend_requests(&wait(&mut stage, link, &puppet, MINUTE)), []);
    }
    assert_eq!(resend_requests(&wait(&mut stage, link, &puppet, 10 * MINUTE)), [(2, 5)]);
}

/// The puppet confirms the resend request that is held for it.
fn confirm_resend_request(stage: &mut Harness, link: LinkId, puppet: &mut Puppet) {
    use tortalk_mesh::Read as _;
    let chain = stage.person.mesh.contact(&puppet.identity.public()).expect("a contact");
    let asked = chain.their_chain.as_ref().expect("a chain").asked.expect("asked");
    let message = stage.person.store.outgoing(&asked).expect("readable").expect("ours");
    let signature = tortalk_keys::Signature::from_bytes(message.signature);
    let signed = SignedMessage::from_stored(message.signed, signature).expect("ours");
    let entry = tortalk_seal::ReceiptEntry {
        message_id: asked,
        signed_hash: signed.signed_hash(),
        kind: tortalk_seal::ReceiptKind::Delivered,
    };
    let receipt = puppet.message(stage.person.identity(), Body::Receipt(vec![entry]));
    let envelope = puppet.seal(&stage.person, &receipt);
    stage.frame(link, msg(&envelope));
}

fn chain_of(stage: &Harness, puppet: &Puppet) -> ChainId {
    stage.person.mesh.contact(&puppet.identity.public()).expect("a contact").chain_id
}

fn ask(
    stage: &mut Harness,
    link: LinkId,
    puppet: &mut Puppet,
    chain_id: ChainId,
    (from, to): (u64, u64),
) -> Vec<String> {
    let body = Body::ResendRequest(ResendRequest { chain_id, from, to });
    let message = puppet.message(stage.person.identity(), body);
    let envelope = puppet.seal(&stage.person, &message);
    let sent = handed(&stage.frame(link, msg(&envelope)));
    let bodies = take(stage, link, puppet, &sent);
    let texts = bodies.into_iter().filter_map(|body| match body {
        Body::Text(text) => Some(text),
        _ => None,
    });
    texts.collect()
}

// req: DLV-17, DLV-19
#[test]
fn resend_includes_delivered_and_undelivered_messages() {
    let mut puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    let mut ids = Vec::new();
    for i in 1..=300 {
        let sent = handed(&stage.send_text(&puppet, &format!("{i}")));
        for (sent, id) in &sent {
            stage.frame(link, ack(*id, AckResult::Stored));
            if i % 2 == 0 {
                confirm(&mut stage, link, &mut puppet, sent);
            }
        }
        ids.push(sent.len());
    }
    assert!(ids.iter().all(|sent| *sent == 1));
    let chain_id = chain_of(&stage, &puppet);
    let texts = ask(&mut stage, link, &mut puppet, chain_id, (3, 6));
    let mut sorted = texts.clone();
    sorted.sort();
    assert_eq!(sorted, ["3", "4", "5", "6"]);
    // At most one answer in ten minutes, with at most 256 messages.
    assert!(ask(&mut stage, link, &mut puppet, chain_id, (3, 6)).is_empty());
    stage.wait(10 * MINUTE);
    let other = ChainId::from_bytes([9; 8]);
    assert!(ask(&mut stage, link, &mut puppet, other, (3, 6)).is_empty());
    stage.wait(10 * MINUTE);
    let texts = ask(&mut stage, link, &mut puppet, chain_id, (1, u64::MAX));
    assert_eq!(texts.len(), 256);
    // A resent message is finished once it is stored.
    let identity = puppet.identity.public();
    let history = stage.person.store.history(Some(&identity), Rows::ALL, 500).expect("readable");
    let delivered = history.iter().filter(|e| e.state == Some(DeliveryState::Delivered)).count();
    assert_eq!(delivered, 150);
    let cancelled = history.last().expect("the first").message_id;
    stage.person.command(Command::Cancel { message_id: cancelled }, stage.now).0.expect("ours");
    stage.wait(10 * MINUTE);
    assert!(ask(&mut stage, link, &mut puppet, chain_id, (1, 1)).is_empty(), "given up");
}

// req: DLV-19, DLV-32
#[test]
fn open_ended_resend_is_allowed_four_times_without_chain_id() {
    let mut puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    for text in ["one", "two"] {
        for (sent, id) in handed(&stage.send_text(&puppet, text)) {
            stage.frame(link, ack(id, AckResult::Stored));
            confirm(&mut stage, link, &mut puppet, &sent);
        }
    }
    let (unknown, known) = (ChainId::from_bytes([0; 8]), chain_of(&stage, &puppet));
    for chain_id in [unknown, known, unknown, known] {
        let texts = ask(&mut stage, link, &mut puppet, chain_id, (2, u64::MAX));
        assert_eq!(texts, ["two"]);
    }
    assert!(ask(&mut stage, link, &mut puppet, known, (2, u64::MAX)).is_empty());
    assert_eq!(ask(&mut stage, link, &mut puppet, known, (2, 2)), ["two"], "counted apart");
    stage.wait(10 * MINUTE);
    assert_eq!(ask(&mut stage, link, &mut puppet, known, (2, u64::MAX)), ["two"]);
}

fn confirm(stage: &mut Harness, link: LinkId, puppet: &mut Puppet, sent: &tortalk_wire::Msg) {
    let envelope = tortalk_model::Envelope::parse(sent.envelope.to_vec()).expect("ours");
    let opened = tortalk_seal::open(&envelope, &puppet.sealing, &puppet.identity.public());
    let opened = opened.expect("for the puppet");
    let entry = tortalk_seal::ReceiptEntry {
        message_id: opened.message_id(),
        signed_hash: opened.signed_hash(),
        kind: tortalk_seal::ReceiptKind::Delivered,
    };
    let receipt = puppet.message(stage.person.identity(), Body::Receipt(vec![entry]));
    let envelope = puppet.seal(&stage.person, &receipt);
    stage.frame(link, msg(&envelope));
}

// req: DLV-33, DLV-34
#[test]
fn old_messages_are_not_resent_and_resends_are_reported() {
    const DAY: Duration = Duration::from_secs(24 * 3600);
    let mut puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    let say = |stage: &mut Harness, puppet: &mut Puppet, text: &str| {
        for (sent, id) in handed(&stage.send_text(puppet, text)) {
            stage.frame(link, ack(id, AckResult::Stored));
            confirm(stage, link, puppet, &sent);
        }
    };
    for number in 1..=9 {
        say(&mut stage, &mut puppet, &format!("old {number}"));
    }
    stage.wait(5 * DAY);
    say(&mut stage, &mut puppet, "of late");
    stage.wait(3 * DAY);
    stage.person.events.clear();
    let chain = chain_of(&stage, &puppet);
    assert!(ask(&mut stage, link, &mut puppet, chain, (1, 9)).is_empty());
    assert!(stage.person.events.iter().all(|event| !matches!(event, Event::SentAgain { .. })));
    assert_eq!(ask(&mut stage, link, &mut puppet, chain, (1, u64::MAX)), ["of late"]);
    let told = Event::SentAgain { contact: puppet.identity.public(), count: 1 };
    assert!(stage.person.events.contains(&told));
}

fn gap_events(world: &World, person: usize) -> Vec<&Event> {
    let events = world.people[person].events.iter();
    events.filter(|event| matches!(event, Event::Gap { .. } | Event::SentAgain { .. })).collect()
}

/// Alice writes a text while Bob is offline and cancels it. Then they link again.
fn send_and_cancel(world: &mut World) {
    world.cut_all();
    let message_id = world.send(0, 1, "never mind");
    world.command(0, Command::Cancel { message_id }).expect("ours");
    world.connect(0, 1);
    world.run();
}

// req: DLV-36, DLV-37
#[test]
fn cancelled_messages_are_not_reported_as_missing() {
    let mut world = World::pair();
    for text in ["one", "two"] {
        send_and_cancel(&mut world);
        world.send(0, 1, text);
        world.run();
    }
    for _ in 0..12 {
        world.advance(MINUTE);
    }
    assert_eq!((gap_events(&world, 0), gap_events(&world, 1)), (vec![], vec![]));
    let alice = world.identity(0);
    let history = world.people[1].store.history(Some(&alice), Rows::ALL, 9).expect("readable");
    assert_eq!(history.len(), 2, "the notices are not shown");
}

// req: DLV-36
#[test]
fn a_resend_after_a_restore_names_the_cancelled_messages() {
    let mut world = World::pair();
    let copy = world.people[1].copy_store();
    send_and_cancel(&mut world);
    world.send(0, 1, "one");
    world.run();
    world.cut_all();
    world.restore(1, copy);
    world.connect(0, 1);
    world.run();
    for _ in 0..12 {
        world.advance(MINUTE);
    }
    let alice = world.identity(0);
    let history = world.people[1].store.history(Some(&alice), Rows::ALL, 9).expect("readable");
    assert_eq!(history.len(), 1);
    assert_eq!(gap_events(&world, 1), [] as [&Event; 0]);
}

// req: DLV-36
#[test]
fn a_text_that_was_cancelled_before_the_acceptance_is_not_reported_as_missing() {
    let mut world = World::new(&["alice", "bob"]);
    world.connect(0, 1);
    world.run();
    let (identity, name, text) = (world.identity(1), String::new(), "hello".into());
    world.command(0, Command::AddContact { identity, name, invite: None, text }).expect("new");
    let message_id = world.send(0, 1, "never mind");
    world.command(0, Command::Cancel { message_id }).expect("ours");
    let sent = world.send(0, 1, "one");
    world.run();
    let (identity, name, text) = (world.identity(0), String::new(), String::new());
    world.command(1, Command::AddContact { identity, name, invite: None, text }).expect("new");
    world.run();
    for _ in 0..5 {
        world.advance(MINUTE);
    }
    assert_eq!(world.state(0, &sent), DeliveryState::Delivered);
    assert_eq!(gap_events(&world, 1), [] as [&Event; 0]);
}

// req: DLV-36, DLV-17
#[test]
fn a_resend_names_a_message_that_was_delivered_although_it_was_cancelled() {
    let mut world = World::pair();
    let copy = world.people[1].copy_store();
    let message_id = world.send(0, 1, "too late");
    world.command(0, Command::Cancel { message_id }).expect("ours");
    world.run();
    assert_eq!(world.state(0, &message_id), DeliveryState::Delivered);
    world.send(0, 1, "one");
    world.run();
    world.cut_all();
    world.restore(1, copy);
    world.connect(0, 1);
    world.run();
    for _ in 0..12 {
        world.advance(MINUTE);
    }
    let resent = Event::SentAgain { contact: world.identity(1), count: 1 };
    assert_eq!((gap_events(&world, 0), gap_events(&world, 1)), (vec![&resent], vec![]));
}

// req: DLV-36
#[test]
fn a_contact_without_the_feature_bit_gets_no_cancellation_notice() {
    let puppet = Puppet::new(1);
    let (mut stage, _) = Harness::with_contact(&puppet);
    stage.send_text(&puppet, "never mind");
    let history = stage.person.store.history(None, Rows::ALL, 1).expect("readable");
    let cancel = Command::Cancel { message_id: history[0].message_id };
    let (outcome, actions) = stage.person.command(cancel, stage.now);
    outcome.expect("ours");
    assert_eq!(handed(&actions).len() + handed(&stage.wait(MINUTE)).len(), 0);
}

// req: DLV-18
#[test]
fn of_many_gaps_sixty_four_are_known() {
    let mut puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    for counter in (1..=150).step_by(2) {
        bring(&mut stage, link, &mut puppet, counter);
    }
    stage.wait(MINUTE);
    assert_eq!(reported_gaps(&stage), [64]);
}

// req: DLV-20
#[test]
fn unconfirmed_message_is_resealed_to_a_new_key_at_once() {
    for tried in [false, true] {
        let mut puppet = Puppet::new(1);
        let (mut stage, link) = Harness::with_contact(&puppet);
        let sent = handed(&stage.send_text(&puppet, "where are you?"));
        stage.frame(link, ack(sent[0].1, AckResult::Stored));
        stage.feed(tortalk_mesh::Input::LinkDown { link });
        if tried {
            stage.wait(61 * MINUTE);
        }
        // A new key, in a card imported from a file.
        let next = Puppet::new(2);
        puppet.sealing = next.sealing;
        let card = puppet.card(START_MS + 9, true).into_bytes();
        let import = Command::ImportCard { card, name: String::new() };
        stage.person.command(import, stage.now).0.expect("a newer card");
        assert_eq!(held_key(&stage, &puppet) == puppet.sealing.key_id(), tried, "tried {tried}");
    }
}

fn held_key(stage: &Harness, puppet: &Puppet) -> tortalk_model::KeyId {
    use tortalk_mesh::Read as _;
    let identity = puppet.identity.public();
    let history = stage.person.store.history(Some(&identity), Rows::ALL, 9).expect("readable");
    let id = history[0].message_id;
    let message = stage.person.store.outgoing(&id).expect("readable").expect("ours");
    let envelope_id = message.envelope_id.expect("sealed");
    let held = stage.person.store.envelope(&envelope_id).expect("readable").expect("held");
    held.envelope.header().key_id
}
