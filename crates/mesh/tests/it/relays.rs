//! spec/relaying.md: own relays, pulling, deposits and delivery states.

use core::time::Duration;

use tortalk_mesh::StorageProof;
use tortalk_mesh::relay_io::{DepositRefusal, PullEnd, RelayInput};
use tortalk_mesh::{Command, DeliveryState, Event, Evidence, Read};
use tortalk_model::{EnvelopeId, MessageId};

use crate::relay_net::RelayNet;

const SECOND: Duration = Duration::from_secs(1);
const HOUR: Duration = Duration::from_secs(3600);

fn evidence(net: &RelayNet, person: usize, id: &MessageId) -> Vec<Evidence> {
    let message = net.world.people[person].store.outgoing(id).expect("readable");
    message.expect("a message of ours").evidence
}

fn envelope_of(net: &RelayNet, person: usize, id: &MessageId) -> EnvelopeId {
    let message = net.world.people[person].store.outgoing(id).expect("readable");
    message.expect("ours").envelope_id.expect("sealed")
}

// req: RLC-01, RLC-02, RLC-04, RLC-12, RLC-43, RLC-44, RLY-26, RLY-40, DLV-15, DLV-16
#[test]
fn people_who_are_never_linked_talk_through_one_relay() {
    let mut net = RelayNet::pair([&[0], &[0]], 1);
    let bob_keys = net.world.people[1].keyring.clone();
    let named = net.world.people[1].mesh.own_contact_card().expect("a card");
    let named = named.contact().expect("a contact card").relays.clone();
    assert_eq!(named, [net.relays[0].address.clone()]);
    for proof in &net.relays[0].proofs {
        let for_contacts = net.world.people.iter().any(|person| {
            proof.mailbox == person.keyring.contact_mailbox.public()
                && proof.deposit_key == Some(person.keyring.deposit_key)
        });
        assert_eq!(proof.deposit_key.is_some(), for_contacts, "strangers have no stamps");
    }
    // Bob is offline.
    let relay = net.relays[0].key();
    net.relays[0].behaviour.drops_acks = true;
    net.restart(1);
    net.relays[0].behaviour.unreachable = true;
    net.restart(1);
    net.relays[0].behaviour.unreachable = false;
    let id = net.world.send(0, 1, "over the relay");
    net.run();
    assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
    assert_eq!(net.relays[0].deposits.last().map(|left| left.2), Some(true), "with its stamp");
    let [Evidence::AtRelay { relay: at, proof, .. }] = &evidence(&net, 0, &id)[..] else {
        panic!("one piece of evidence");
    };
    assert_eq!(*at, relay);
    let proof = StorageProof::parse(proof).expect("the layout");
    assert_eq!(proof.envelope_id, envelope_of(&net, 0, &id));
    assert!(proof.is_signed_by(&relay));
    assert!(!proof.is_signed_by(&tortalk_keys::RelaySecret::from_seed([9; 32]).public()));
    net.world.restart(0);
    assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay, "it is stored");
    net.restart(0);
    // Bob is back.
    net.relays[0].behaviour.drops_acks = false;
    net.connect_again();
    net.run();
    assert_eq!(net.world.people[1].received(), ["over the relay"]);
    assert_eq!(net.world.state(0, &id), DeliveryState::Delivered);
    assert_eq!(net.relays[0].held(), 0, "acknowledged");
    let answer = net.world.send(1, 0, "so it is");
    net.run();
    assert_eq!(net.world.people[0].received(), ["so it is"]);
    assert_eq!(net.world.state(1, &answer), DeliveryState::Delivered);
    assert!(net.relays[0].mailboxes.contains_key(&bob_keys.intro_mailbox.public()));
}

// req: RLY-40
#[test]
fn an_owner_who_dies_before_acknowledging_gets_it_again_and_shows_it_once() {
    // Alice has no relay, so she gets no receipt and purges nothing.
    let mut net = RelayNet::pair([&[], &[0]], 1);
    net.relays[0].behaviour.drops_acks = true;
    net.world.send(0, 1, "once");
    net.run();
    assert_eq!(net.world.people[1].received(), ["once"]);
    assert_eq!(net.relays[0].held(), 1);
    net.relays[0].behaviour.drops_acks = false;
    net.restart(1);
    assert_eq!(net.world.people[1].received(), ["once"]);
    assert_eq!(net.relays[0].held(), 0);
}

// req: RLY-40
#[test]
fn uncommitted_envelope_is_not_acknowledged() {
    let mut net = RelayNet::pair([&[0], &[0]], 1);
    net.relays[0].behaviour.unreachable = true;
    net.restart(1);
    net.relays[0].behaviour.unreachable = false;
    net.world.send(0, 1, "not lost");
    net.run();
    let acks = net.relays[0].acks.len();
    // Bob's commit fails on each input in turn, until it is the text.
    for _ in 0..4 {
        net.world.people[1].fails_next = true;
        net.connect_again();
        net.run();
    }
    net.world.people[1].fails_next = false;
    let taken = net.world.people[1].received().len();
    assert_eq!(taken == 0, net.relays[0].acks.len() == acks);
    net.restart(1);
    assert_eq!(net.world.people[1].received(), ["not lost"]);
    assert_eq!(net.relays[0].held(), 0);
}

// req: RLC-14
#[test]
fn no_deposit_while_the_recipient_is_linked_and_answers() {
    let mut net = RelayNet::pair([&[0], &[0]], 1);
    let cable = net.world.connect(0, 1);
    net.run();
    let id = net.world.send(0, 1, "directly");
    net.run();
    assert_eq!(net.world.state(0, &id), DeliveryState::Delivered);
    net.advance(120 * SECOND);
    assert!(net.relays[0].deposits.is_empty(), "neither the text nor its receipt");
    // The link dies silently.
    net.world.silence(cable);
    let id = net.world.send(0, 1, "into the void");
    net.run();
    net.advance(SECOND);
    assert!(net.relays[0].deposits.is_empty(), "the link has its time");
    net.advance(SECOND);
    assert_eq!(net.relays[0].deposits.len(), 1);
    assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
    net.advance(2 * SECOND);
    assert_eq!(net.relays[0].deposits.len(), 2, "Bob's receipt, which tried the link as well");
    assert_eq!(net.world.state(0, &id), DeliveryState::Delivered);
}

// req: RLC-15
#[test]
fn the_second_relay_has_its_turn_after_a_minute() {
    let mut net = RelayNet::pair([&[], &[0, 1]], 2);
    net.relays[0].behaviour.silent = true;
    let id = net.world.send(0, 1, "one of the two");
    net.run();
    net.advance(59 * SECOND);
    assert!(net.relays[1].deposits.is_empty());
    assert_eq!(net.world.state(0, &id), DeliveryState::Queued);
    net.advance(SECOND);
    assert_eq!(net.relays[1].deposits.len(), 1);
    assert_eq!(net.world.people[1].received(), ["one of the two"]);
    // Bob's receipt cannot arrive, because Alice has no relay.
    assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
    // An hour later it is retried at both relays.
    net.relays[0].behaviour.silent = false;
    net.connect_again();
    let before = net.relays[0].deposits.len();
    net.advance(HOUR + 120 * SECOND);
    assert!(net.relays[0].deposits.len() > before);
    assert_eq!(net.relays[1].deposits.len(), 2);
    assert_eq!(net.world.people[1].received(), ["one of the two"]);
}

// req: RLC-28, RLC-16
#[test]
fn a_relay_that_does_not_answer_has_not_taken_it() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    net.relays[0].behaviour.silent = true;
    let id = net.world.send(0, 1, "anybody there?");
    net.run();
    let (left, key) = (net.relays[0].deposits.len(), net.relays[0].key());
    net.world.people[0].events.clear();
    let down = |net: &RelayNet| {
        let events = net.world.people[0].events.iter();
        events.filter(|e| matches!(e, Event::RelayDown { relay, .. } if *relay == key)).count()
    };
    net.advance(59 * SECOND);
    assert!(net.is_connected(0, 0));
    assert_eq!(down(&net), 0, "it has its time");
    net.advance(SECOND);
    assert_eq!(down(&net), 1);
    assert!(!net.is_connected(0, 0));
    assert_eq!(net.world.state(0, &id), DeliveryState::Queued);
    net.relays[0].behaviour.silent = false;
    net.advance(59 * SECOND);
    assert_eq!(net.relays[0].deposits.len(), left, "not at once");
    net.advance(2 * SECOND);
    assert_eq!(net.relays[0].deposits.len(), left + 1);
    assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
}

// req: RLC-28
#[test]
fn a_relay_that_answers_all_but_one_does_not_keep_that_one() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    net.relays[0].behaviour.silent = true;
    let first = net.world.send(0, 1, "one");
    net.run();
    net.relays[0].behaviour.silent = false;
    for n in 0..13 {
        net.advance(5 * SECOND);
        net.world.send(0, 1, &format!("and {n}"));
        net.run();
    }
    assert_eq!(net.world.state(0, &first), DeliveryState::Queued);
    net.advance(60 * SECOND);
    assert_eq!(net.world.state(0, &first), DeliveryState::AtRelay);
}

// req: RLC-28
#[test]
fn a_slow_line_is_not_a_silent_relay() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    net.relays[0].behaviour.silent = true;
    let ids = ["one", "two", "three"].map(|text| net.world.send(0, 1, text));
    net.run();
    let stored: Vec<_> = net.relays[0].deposits.iter().map(|(_, id, _)| *id).collect();
    let stored = &stored[stored.len() - 3..];
    for (envelope, id) in stored.iter().zip(&ids) {
        net.advance(50 * SECOND);
        let (relay, time) = (net.relays[0].key(), net.world.now.wall);
        let receipt = net.relays[0].receipt(time, vec![*envelope]);
        net.feed(0, vec![RelayInput::Stored { relay, receipt }]);
        assert_eq!(net.world.state(0, id), DeliveryState::AtRelay);
    }
}

// req: RLC-16, RLC-24
#[test]
fn a_relay_that_has_no_room_is_asked_again_later_and_the_next_one_at_once() {
    for reason in [DepositRefusal::Full, DepositRefusal::Busy] {
        let mut net = RelayNet::pair([&[], &[0, 1]], 2);
        net.relays[0].behaviour.refuses = Some((reason, 300));
        net.relays[1].behaviour.refuses = Some((reason, 0));
        let id = net.world.send(0, 1, "where there is room");
        net.run();
        assert_eq!((net.relays[0].deposits.len(), net.relays[1].deposits.len()), (1, 1), "at once");
        net.advance(59 * SECOND);
        assert_eq!(net.relays[1].deposits.len(), 1);
        net.advance(SECOND);
        assert_eq!(net.relays[1].deposits.len(), 2, "no hint is a minute");
        net.advance(239 * SECOND);
        assert_eq!(net.relays[0].deposits.len(), 1);
        assert_eq!(net.world.state(0, &id), DeliveryState::Queued, "a refusal is no evidence");
        net.relays[0].behaviour.refuses = None;
        net.advance(SECOND);
        assert_eq!(net.relays[0].deposits.len(), 2);
        assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
    }
}

// req: RLC-16
#[test]
fn a_missing_mailbox_is_tried_again_with_a_backoff_up_to_the_hint() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    net.relays[0].behaviour.refuses = Some((DepositRefusal::NoRoom, 20));
    let id = net.world.send(0, 1, "too early");
    net.run();
    for (earlier, wait) in [2, 4, 8, 16, 20, 20].into_iter().enumerate() {
        net.advance((wait - 1) * SECOND);
        assert_eq!(net.relays[0].deposits.len(), earlier + 1);
        net.advance(SECOND);
    }
    net.relays[0].behaviour.refuses = None;
    net.advance(20 * SECOND);
    assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
}

// req: RLC-17, RLC-25
#[test]
fn a_refusal_for_expiry_seals_again_by_the_relays_clock_and_for_it_alone() {
    const DAY_MS: i64 = 24 * 3_600_000;
    for offset in [20 * DAY_MS, -365 * DAY_MS] {
        refused_for_expiry(offset);
    }
}

#[test]
fn a_receipt_that_is_refused_for_its_expiry_is_made_again() {
    let mut net = RelayNet::pair([&[0], &[0]], 1);
    net.relays[0].clock_offset_ms = -2 * 24 * 3_600_000;
    let id = net.world.send(0, 1, "did it arrive?");
    net.run();
    assert_eq!(net.world.state(0, &id), DeliveryState::Delivered);
}

fn refused_for_expiry(offset: i64) {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    net.relays[0].clock_offset_ms = offset;
    let id = net.world.send(0, 1, "another time");
    let before = envelope_of(&net, 0, &id);
    net.run();
    assert_eq!(net.relays[0].deposits.len(), 2);
    assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
    assert_eq!(envelope_of(&net, 0, &id), before, "the other ways are not touched");
    let [Evidence::AtRelay { proof, .. }] = &evidence(&net, 0, &id)[..] else {
        panic!("one piece of evidence");
    };
    let proof = StorageProof::parse(proof).expect("the layout");
    assert_ne!(proof.envelope_id, before);
    assert!(proof.is_signed_by(&net.relays[0].key()));
    let told = |event: &Event| match event {
        Event::RelayClockDiffers { offset_ms, .. } => *offset_ms == offset,
        _ => false,
    };
    assert!(net.world.people[0].events.iter().any(told));
    assert_eq!(net.world.people[1].received(), ["another time"]);
    // A relay that rejects everything gets no third envelope.
    let refuses = Some((DepositRefusal::Expiry, 0));
    net.relays[0].behaviour.refuses = refuses;
    net.relays[0].deposits.clear();
    net.world.send(0, 1, "never");
    net.run();
    net.advance(120 * SECOND);
    assert_eq!(net.relays[0].deposits.len(), 2);
}

// req: RLC-03
#[test]
fn own_relays_stay_in_the_card_over_restarts_until_they_leave_the_settings() {
    let mut net = RelayNet::new(&[("alice", &[1, 0, 2, 3, 4])], 5);
    let card = |net: &RelayNet| {
        let card = net.world.people[0].mesh.own_contact_card().expect("a card");
        card.contact().expect("a contact card").relays.clone()
    };
    let address = |net: &RelayNet, n: usize| net.relays[n].address.clone();
    let first_four = [1, 0, 2, 3].map(|n| address(&net, n));
    assert_eq!(card(&net), first_four, "in the order of the settings, at most four");
    assert_eq!(net.world.people[0].relays_for_invite(), first_four[..2]);
    // None of them answers any more.
    for relay in &mut net.relays {
        relay.behaviour.unreachable = true;
    }
    let seq = net.world.people[0].mesh.own_contact_card().expect("a card").seq();
    net.restart(0);
    assert_eq!(card(&net), first_four);
    assert_eq!(net.world.people[0].mesh.own_contact_card().expect("a card").seq(), seq);
    let fewer = vec![address(&net, 4), address(&net, 0)];
    net.world.people[0].config.relays = fewer;
    net.restart(0);
    assert_eq!(card(&net), [address(&net, 0)], "never registered at the other");
}

// req: RLC-11
#[test]
fn an_invite_code_is_presented_at_once_but_only_once() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    let mailbox = net.world.people[1].keyring.contact_mailbox.public();
    for is_reopened in [true, false] {
        net.end_stream(1, 0, mailbox, PullEnd::CodeWanted);
        assert_eq!(net.has_stream(1, 0, mailbox), is_reopened);
    }
}

// req: RLC-11
#[test]
fn streams_are_reopened_with_backoff() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    let mailbox = net.world.people[1].keyring.contact_mailbox.public();
    net.advance(120 * SECOND);
    net.end_stream(1, 0, mailbox, PullEnd::Again);
    assert!(net.has_stream(1, 0, mailbox), "it had lived: at once");
    net.end_stream(1, 0, mailbox, PullEnd::Again);
    assert!(!net.has_stream(1, 0, mailbox), "it ended young");
    net.advance(5 * SECOND);
    assert!(net.has_stream(1, 0, mailbox));
    net.end_stream(1, 0, mailbox, PullEnd::Superseded);
    net.advance(59 * SECOND);
    assert!(!net.has_stream(1, 0, mailbox), "somebody else fetches it");
    net.advance(SECOND);
    assert!(net.has_stream(1, 0, mailbox));
    net.world.send(0, 1, "still there");
    net.run();
    assert_eq!(net.world.people[1].received(), ["still there"]);
}

// req: RLC-21
#[test]
fn other_relays_are_limited_and_disconnected_when_idle() {
    let people: Vec<(String, Vec<usize>)> =
        (0..20).map(|n| (format!("friend {n}"), vec![n])).collect();
    let mut all: Vec<(&str, &[usize])> = vec![("alice", &[])];
    all.extend(people.iter().map(|(name, own)| (name.as_str(), &own[..])));
    let mut net = RelayNet::new(&all, 20);
    for n in 1..=20 {
        net.introduce(0, n);
    }
    assert_eq!(net.connections_of(0), 0, "nothing is wanted anywhere");
    // No relay answers, so every connection stays in use.
    for relay in &mut net.relays {
        relay.behaviour.unreachable = true;
    }
    let ids: Vec<_> = (1..=20).map(|n| net.world.send(0, n, "hello")).collect();
    net.run();
    assert_eq!(net.connections_of(0), 16);
    // The relays that have no slot yet would answer.
    for n in 0..20 {
        net.relays[n].behaviour.unreachable = net.is_connected(0, n);
    }
    net.advance(70 * SECOND);
    let left = net.relays.iter().filter(|relay| !relay.deposits.is_empty()).count();
    assert_eq!(left, 4, "they get the places of those that do not");
    for relay in &mut net.relays {
        relay.behaviour.unreachable = false;
    }
    for _ in 0..3 {
        net.advance(61 * SECOND);
        net.connect_again();
        net.run();
        assert!(net.connections_of(0) <= 16);
    }
    for id in &ids {
        assert_eq!(net.world.state(0, id), DeliveryState::AtRelay);
    }
    net.advance(62 * SECOND);
    assert_eq!(net.connections_of(0), 0, "let go of");
    let again = net.world.send(0, 1, "once more");
    net.run();
    assert_eq!(net.world.state(0, &again), DeliveryState::AtRelay, "connected with at once");
}

// req: RLC-20
#[test]
fn receipt_by_another_route_purges_the_relay() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    net.relays[0].behaviour.unreachable = true;
    net.restart(1);
    net.relays[0].behaviour.unreachable = false;
    let id = net.world.send(0, 1, "twice on its way");
    net.run();
    assert_eq!((net.world.state(0, &id), net.relays[0].held()), (DeliveryState::AtRelay, 1));
    // They link while Alice is still connected to the relay.
    net.world.connect(0, 1);
    net.run();
    assert_eq!(net.world.state(0, &id), DeliveryState::Delivered);
    assert_eq!((net.relays[0].purged.len(), net.relays[0].held()), (1, 0));
}

// req: RLC-26
#[test]
fn relay_purges_are_batched() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    net.relays[0].behaviour.unreachable = true;
    net.restart(1);
    net.relays[0].behaviour.unreachable = false;
    for _ in 0..5 {
        let id = net.world.send(0, 1, "twice on its way");
        net.run();
        assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
        net.world.connect(0, 1);
        net.run();
        assert_eq!(net.world.state(0, &id), DeliveryState::Delivered);
        net.world.cut_all();
        net.run();
    }
    assert_eq!((net.relays[0].purges, net.relays[0].purged.len()), (1, 1), "one call at first");
    net.advance(2 * SECOND);
    assert_eq!((net.relays[0].purges, net.relays[0].purged.len()), (2, 5), "then the rest");
    assert_eq!(net.relays[0].held(), 0);
}

#[test]
fn relay_up_and_down_are_reported() {
    let mut net = RelayNet::new(&[("alice", &[0])], 1);
    let relay = net.relays[0].key();
    let up = |event: &Event| *event == Event::RelayUp { relay };
    assert!(net.world.people[0].events.iter().any(up));
    net.relays[0].behaviour.other_key = true;
    net.break_connections(0);
    let why = tortalk_mesh::relay_io::RelayDown::OtherKey;
    let down = |event: &Event| *event == Event::RelayDown { relay, why };
    assert!(net.world.people[0].events.iter().any(down));
    // A stream is proved only once, however often the relay challenges.
    net.relays[0].behaviour.other_key = false;
    net.connect_again();
    net.run();
    let mailbox = net.world.people[0].keyring.intro_mailbox.public();
    assert!(net.has_stream(0, 0, mailbox));
    let authority = net.relays[0].address.authority();
    let challenged = |relay, mailbox| {
        let (challenge, authority) = ([1; 32], authority.clone());
        RelayInput::Challenged { relay, mailbox, challenge, authority }
    };
    net.feed(0, vec![challenged(relay, mailbox)]);
    assert!(net.world.people[0].relay_actions.is_empty());
    net.relays[0].behaviour.other_key = true;
    net.break_connections(0);
    // Input from a disconnected or unknown relay is ignored.
    let stranger = tortalk_keys::RelaySecret::from_seed([9; 32]).public();
    for relay in [relay, stranger] {
        let mailbox = net.world.people[0].keyring.intro_mailbox.public();
        net.feed(
            0,
            vec![
                challenged(relay, mailbox),
                RelayInput::Pulled { relay, mailbox, seq: 1, envelope: vec![1, 2, 3] },
            ],
        );
        assert!(net.world.people[0].relay_actions.is_empty());
    }
}

// req: RLC-22
#[test]
fn two_relays_that_agree_correct_a_clock_and_one_does_not() {
    const DAY_MS: i64 = 24 * 3_600_000;
    for (wrong, corrected) in [(vec![0], false), (vec![0, 1], true)] {
        let mut net = RelayNet::pair([&[0, 1, 2], &[3]], 4);
        // By Alice's clock Bob's key expires in three days; the relays are ten days ahead.
        net.world.pace = HOUR;
        net.advance(HOUR * 24 * 25);
        for n in wrong {
            net.relays[n].clock_offset_ms = 10 * DAY_MS;
        }
        net.relays[2].behaviour.unreachable = true;
        net.relays[3].behaviour.unreachable = true;
        net.restart(0);
        let id = net.world.send(0, 1, "whose clock?");
        let waits = net.world.state(0, &id) == DeliveryState::WaitingForKey;
        assert_eq!(waits, corrected);
    }
}

// req: RLC-13
#[test]
fn deposits_go_only_to_the_newest_cards_relays() {
    let mut net = RelayNet::pair([&[], &[0]], 2);
    let moved = vec![net.relays[1].address.clone()];
    net.world.people[1].config.relays = moved;
    net.restart(1);
    let id = net.world.send(0, 1, "to the old relay");
    net.run();
    assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
    assert_eq!((net.relays[0].deposits.len(), net.relays[1].deposits.len()), (1, 0));
    net.introduce(0, 1);
    net.world.send(0, 1, "to the new one");
    net.run();
    net.advance(120 * SECOND);
    // The first message follows Bob to his new relay (REQ-50).
    assert_eq!((net.relays[0].deposits.len(), net.relays[1].deposits.len()), (1, 2));
    assert_eq!(net.world.people[1].received(), ["to the old relay", "to the new one"]);
    net.advance(HOUR);
    assert_eq!(net.relays[0].deposits.len(), 1);
}

// req: RLC-23
#[test]
fn carrier_deposits_at_a_contacts_relays_after_a_minute() {
    let mut net = RelayNet::new(&[("alice", &[]), ("bob", &[0]), ("carol", &[])], 1);
    // Alice's card of Bob predates his relay.
    let mut without = RelayNet::new(&[("alice", &[]), ("bob", &[])], 0);
    let old = without.world.people[1].mesh.own_contact_card().expect("a card").as_bytes().to_vec();
    without.run();
    let import = Command::ImportCard { card: old, name: "bob".into() };
    net.world.command(0, import).expect("a contact");
    let alice = net.world.people[0].mesh.own_contact_card().expect("a card").as_bytes().to_vec();
    let import = Command::ImportCard { card: alice, name: "alice".into() };
    net.world.command(1, import).expect("a contact");
    net.introduce(0, 2);
    net.introduce(1, 2);
    net.world.connect(0, 2);
    net.run();
    let id = net.world.send(0, 1, "by Carol's hand");
    net.run();
    net.advance(2 * SECOND);
    assert_eq!(net.world.state(0, &id), DeliveryState::Handed { peers: 1 });
    net.advance(50 * SECOND);
    assert!(net.relays[0].deposits.is_empty());
    net.advance(10 * SECOND);
    assert_eq!(net.relays[0].deposits.len(), 1);
    assert!(net.relays[0].deposits[0].2, "with its stamp");
    assert_eq!(net.world.people[1].received(), ["by Carol's hand"]);
}

// req: RLC-24
#[test]
fn an_unreachable_relay_is_skipped_at_once() {
    let mut net = RelayNet::pair([&[], &[0, 1]], 2);
    net.relays[0].behaviour.unreachable = true;
    net.break_connections(0);
    net.world.send(0, 1, "no waiting");
    net.run();
    assert_eq!(net.world.people[1].received(), ["no waiting"]);
}
