//! Contacts who have lost each other regain contact, alone or by exchanging fresh invites.

use core::time::Duration;

use tortalk_keys::MailboxSecret;
use tortalk_mesh::{
    Command, DeliveryState, Event, Input, Keyring, Problem, Published, Read, RequestId, SealingKey,
};
use tortalk_model::UnixMillis;
use tortalk_model::entropy::Entropy as _;
use tortalk_seal::SealingSecret;
use tortalk_testkit::Seeded;

use crate::relay_net::RelayNet;
use crate::relays_first_contact::{invite_of, send_request};
use crate::removal::renew;
use crate::succession::{count_events, own_recovery, texts};
use crate::test_node::{START_MS, WEEK_MS};
use crate::world::World;

const ALICE: usize = 0;
const BOB: usize = 1;
const HOUR: Duration = Duration::from_secs(3600);
pub(crate) const SOON: Duration = Duration::from_secs(10);

/// Returns Alice and Bob, who use relay 0 and have exchanged messages. Relay 1 is unused.
fn friends() -> RelayNet {
    let mut net = RelayNet::pair([&[0], &[0]], 2);
    net.allows_discards = true;
    assert_both_can_write(&mut net);
    net
}

#[track_caller]
pub(crate) fn assert_both_can_write(net: &mut RelayNet) {
    for (from, to) in [(ALICE, BOB), (BOB, ALICE)] {
        let id = net.world.send(from, to, "do you read me?");
        net.advance(SOON);
        assert_eq!(net.world.state(from, &id), DeliveryState::Delivered, "from {from}");
    }
    assert_eq!([ALICE, BOB].map(|person| problem(&net.world, person)), [None, None]);
}

pub(crate) fn problem(world: &World, person: usize) -> Option<Problem> {
    let node = &world.people[person];
    let problems = node.mesh.problems(world.now, &node.store).expect("a readable store");
    problems.first().map(|(_, problem)| *problem)
}

/// Changes the keys as `address --new` does.
pub(crate) fn withdraw_invites(keys: &mut Keyring, random: &mut Seeded) {
    keys.intro_mailbox = MailboxSecret::from_seed(random.bytes());
    keys.intro_read_key = random.bytes();
}

pub(crate) fn change_keys(
    net: &mut RelayNet,
    person: usize,
    change: fn(&mut Keyring, &mut Seeded),
) {
    let changed = net.world.people[person].rotated(change);
    net.world.feed(person, vec![changed]);
    net.advance(SOON);
}

fn move_to_relay(net: &mut RelayNet, person: usize, relay: usize) {
    net.world.people[person].set_relays(vec![net.relays[relay].address.clone()]);
    net.restart(person);
}

fn accept(net: &mut RelayNet, person: usize, whom: usize) {
    let identity = net.world.identity(whom);
    let accept = Command::AcceptRequest { identity, name: "accepted".into() };
    net.world.command(person, accept).expect("a request");
    net.advance(SOON);
}

// req: REQ-47, REQ-55, DLV-38
#[test]
fn fresh_invites_reconnect_contacts_whose_relay_is_gone() {
    for has_other_key in [false, true] {
        let mut net = friends();
        net.go_offline(BOB);
        let stranded = net.world.send(ALICE, BOB, "stranded");
        net.run();
        assert_eq!(net.world.state(ALICE, &stranded), DeliveryState::AtRelay);
        net.relays[0].behaviour.unreachable = !has_other_key;
        net.relays[0].behaviour.other_key = has_other_key;
        net.break_connections(0);
        net.go_online(BOB);
        for person in [ALICE, BOB] {
            move_to_relay(&mut net, person, 1);
        }
        net.world.pace = Duration::from_secs(60);
        net.advance(2 * HOUR);
        net.world.pace = Duration::from_secs(1);
        assert_eq!(net.world.state(ALICE, &stranded), DeliveryState::Queued);
        for person in [ALICE, BOB] {
            assert_eq!(problem(&net.world, person), Some(Problem::RelaysUnreachable));
        }

        send_request(&mut net, ALICE, BOB, "");
        send_request(&mut net, BOB, ALICE, "");
        net.advance(SOON);
        assert_eq!(net.world.state(ALICE, &stranded), DeliveryState::Delivered);
        assert_both_can_write(&mut net);
    }
}

// req: REQ-47, REQ-50, REQ-55
#[test]
fn adding_a_contact_who_has_removed_us_sends_a_request() {
    let mut net = friends();
    let remove = Command::RemoveContact { identity: net.world.identity(ALICE) };
    let keyring = net.world.people[BOB].rotated(renew);
    net.world.feed(BOB, vec![Input::Command(RequestId(7), remove), keyring]);
    let ignored = net.world.send(ALICE, BOB, "ignored at first");
    net.world.pace = HOUR;
    net.advance(25 * HOUR);
    net.world.pace = Duration::from_secs(1);
    assert_eq!(problem(&net.world, ALICE), Some(Problem::Unanswered));

    send_request(&mut net, ALICE, BOB, "");
    net.advance(SOON);
    accept(&mut net, BOB, ALICE);
    assert_eq!(net.world.state(ALICE, &ignored), DeliveryState::Delivered);
    assert_both_can_write(&mut net);
}

// req: REQ-47
#[test]
fn adding_a_working_contact_again_does_not_prompt_them() {
    let mut net = friends();
    send_request(&mut net, ALICE, BOB, "");
    net.advance(SOON);
    assert_eq!(count_events(&net.world, BOB, |event| matches!(event, Event::ContactRequest(_))), 0);
    assert_both_can_write(&mut net);
    assert_eq!(net.world.people[ALICE].store.unfinished(None).expect("readable"), []);
}

// req: REQ-48
#[test]
fn a_fresh_invite_moves_a_stored_request_to_the_new_relay() {
    let mut net = RelayNet::new(&[("alice", &[0]), ("bob", &[1])], 2);
    net.advance(SOON);
    net.go_offline(ALICE);
    send_request(&mut net, BOB, ALICE, "hello");
    net.advance(SOON);
    assert_eq!(net.relays[0].held(), 1);
    net.world.people[ALICE].set_relays(vec![net.relays[1].address.clone()]);
    net.go_online(ALICE);
    net.advance(SOON);
    assert_eq!(net.world.people[ALICE].mesh.requests().count(), 0);
    send_request(&mut net, BOB, ALICE, "");
    net.run();
    let intro = net.world.people[ALICE].keyring.intro_mailbox.public();
    assert!(net.relays[1].card_fetches.contains(&intro), "the new drop is read at once");
    net.advance(SOON);
    assert_eq!(net.world.people[ALICE].mesh.requests().count(), 1);
}

// req: REQ-48
#[test]
fn a_fresh_invite_replaces_a_withdrawn_one() {
    let mut net = RelayNet::new(&[("alice", &[0]), ("bob", &[0])], 1);
    let (identity, invite) = (net.world.identity(ALICE), Some(invite_of(&net, ALICE)));
    change_keys(&mut net, ALICE, withdraw_invites);
    let add = Command::AddContact { identity, name: "alice".into(), invite, text: "hello".into() };
    net.world.command(BOB, add).expect("a new contact");
    net.advance(SOON);
    assert_eq!(net.world.people[ALICE].mesh.requests().count(), 0);

    send_request(&mut net, BOB, ALICE, "");
    net.advance(SOON);
    let requests = net.world.people[ALICE].mesh.requests();
    assert_eq!(requests.map(|request| &request.text).collect::<Vec<_>>(), ["hello"]);
    accept(&mut net, ALICE, BOB);
    assert_both_can_write(&mut net);
}

// req: REQ-48
#[test]
fn a_pending_request_follows_its_sender_to_another_relay() {
    let mut net = RelayNet::new(&[("alice", &[0]), ("bob", &[1])], 3);
    net.allows_discards = true;
    send_request(&mut net, BOB, ALICE, "hello");
    net.advance(SOON);
    net.relays[1].behaviour.unreachable = true;
    net.break_connections(1);
    accept(&mut net, ALICE, BOB);
    move_to_relay(&mut net, BOB, 2);
    net.advance(SOON);
    assert_both_can_write(&mut net);
}

#[test]
fn a_request_stays_handed_over_while_its_new_card_is_on_the_way() {
    let mut net = RelayNet::new(&[("alice", &[]), ("bob", &[])], 1);
    net.world.connect(ALICE, BOB);
    net.run();
    let (identity, name, text) = (net.world.identity(ALICE), String::new(), "hello".into());
    net.world
        .command(BOB, Command::AddContact { identity, name, invite: None, text })
        .expect("new");
    net.run();
    let request = |net: &RelayNet| net.world.people[ALICE].mesh.requests().next().cloned();
    let first = request(&net).expect("it has arrived");
    move_to_relay(&mut net, BOB, 0);
    net.world.connect(ALICE, BOB);
    net.run();
    assert_eq!(net.world.state(BOB, &first.message_id), DeliveryState::Handed { peers: 1 });
    net.advance(Duration::from_secs(120));
    assert_ne!(request(&net).expect("it is pending").card, first.card);
}

// req: DLV-02, REQ-30
#[test]
fn a_request_stays_handed_over_while_its_sender_awaits_a_new_relay() {
    let mut net = RelayNet::new(&[("alice", &[]), ("bob", &[0])], 2);
    net.world.connect(ALICE, BOB);
    net.run();
    let (identity, name, text) = (net.world.identity(ALICE), String::new(), "hello".into());
    let add = Command::AddContact { identity, name, invite: None, text };
    net.world.command(BOB, add).expect("a new contact");
    net.run();
    let request = |net: &RelayNet| net.world.people[ALICE].mesh.requests().next().cloned();
    let first = request(&net).expect("it has arrived");
    net.relays[1].behaviour.unreachable = true;
    move_to_relay(&mut net, BOB, 1);
    net.advance(SOON);
    assert_eq!(net.world.state(BOB, &first.message_id), DeliveryState::Handed { peers: 1 });

    net.relays[1].behaviour.unreachable = false;
    net.world.connect(ALICE, BOB);
    net.advance(Duration::from_secs(600));
    assert_ne!(request(&net).expect("it is pending").card, first.card);
}

// req: REQ-48
#[test]
fn a_request_with_a_new_card_keeps_its_time_of_writing() {
    let mut net = RelayNet::new(&[("alice", &[0]), ("bob", &[0])], 2);
    net.allows_discards = true;
    send_request(&mut net, BOB, ALICE, "hello");
    net.advance(Duration::from_secs(3600));
    let request = |net: &RelayNet| net.world.people[ALICE].mesh.requests().next().cloned();
    let first = request(&net).expect("it has arrived");
    move_to_relay(&mut net, BOB, 1);
    net.advance(SOON);
    let second = request(&net).expect("it is pending");
    assert_ne!(second.card, first.card);
    assert!((60..1000).contains(&(second.sent_at.0 - first.sent_at.0)), "{first:?} {second:?}");
}

// req: REQ-50
#[test]
fn messages_written_while_blocked_arrive_after_unblocking() {
    let mut net = friends();
    let identity = net.world.identity(BOB);
    net.world.command(ALICE, Command::SetBlocked { identity, blocked: true }).expect("a contact");
    change_keys(&mut net, ALICE, renew);
    let id = net.world.send(BOB, ALICE, "while blocked");
    net.advance(SOON);
    assert_eq!(net.world.state(BOB, &id), DeliveryState::AtRelay);
    net.world.command(ALICE, Command::SetBlocked { identity, blocked: false }).expect("a contact");
    net.advance(SOON);
    assert_eq!(net.world.state(BOB, &id), DeliveryState::Delivered);
    assert_eq!(texts(&net.world, ALICE, &identity).last().expect("a text"), "while blocked");
}

// req: REQ-50, DLV-38
#[test]
fn a_message_follows_its_recipient_to_another_relay() {
    let mut net = friends();
    net.go_offline(BOB);
    let id = net.world.send(ALICE, BOB, "left behind");
    net.run();
    net.world.people[BOB].set_relays(vec![net.relays[1].address.clone()]);
    net.go_online(BOB);
    net.advance(SOON);
    assert_eq!(net.world.state(ALICE, &id), DeliveryState::Delivered);
}

// req: RLC-36
#[test]
fn a_contact_who_restores_an_earlier_mailbox_is_found_there() {
    let mut net = friends();
    let backup = net.world.people[BOB].copy_store();
    let old = std::sync::Arc::clone(&net.world.people[BOB].keyring);
    change_keys(&mut net, BOB, renew);
    // The backup's card of Alice is useless too, so Bob cannot tell her.
    let changed = net.world.people[ALICE].rotated(|keys, random| {
        renew(keys, random);
        keys.retired_mailboxes.clear();
    });
    net.world.feed(ALICE, vec![changed]);
    net.advance(SOON);
    net.world.people[BOB].keyring = old;
    net.restore(BOB, backup);
    net.advance(SOON);
    assert_both_can_write(&mut net);
}

// req: SEA-56
#[test]
fn a_contact_whose_clock_was_unset_gets_messages_through_their_relay() {
    let mut net = friends();
    net.world.people[BOB].clock_offset_ms = 3_600_000 - START_MS.cast_signed();
    net.world.people[BOB].rekey(|keys, random| {
        keys.sealing.push(SealingKey {
            secret: SealingSecret::from_seed(random.bytes()),
            not_before: UnixMillis(0),
            not_after: UnixMillis(4 * WEEK_MS),
            published: Published::ToAll,
        });
    });
    net.restart(BOB);
    net.world.connect(ALICE, BOB);
    net.advance(SOON);
    net.world.cut_all();
    net.go_offline(BOB);
    let id = net.world.send(ALICE, BOB, "what time is it?");
    net.advance(SOON);
    assert_eq!(net.world.state(ALICE, &id), DeliveryState::AtRelay);
    net.world.people[BOB].clock_offset_ms = 0;
    net.go_online(BOB);
    net.advance(SOON);
    assert_eq!(net.world.state(ALICE, &id), DeliveryState::Delivered);
}

// req: REQ-55
#[test]
fn a_linked_contact_who_has_removed_us_is_reported() {
    let mut world = World::pair();
    let identity = world.identity(ALICE);
    world.command(BOB, Command::RemoveContact { identity }).expect("a contact");
    world.run();
    world.connect(ALICE, BOB);
    world.run();
    assert_eq!(problem(&world, ALICE), Some(Problem::NotAccepted));
}

// req: REQ-50
#[test]
fn a_text_that_the_other_copy_delivered_is_confirmed_after_a_restore() {
    let mut net = friends();
    // With a recovery code, Alice reads his drop before she seals anything.
    net.world.people[BOB].rekey(|keys, _| keys.recovery = own_recovery(1));
    net.restart(BOB);
    net.advance(SOON);
    net.go_offline(ALICE);
    let id = net.world.send(ALICE, BOB, "pending");
    let backup = net.world.people[ALICE].copy_store();
    net.go_online(ALICE);
    net.advance(SOON);
    net.restore(ALICE, backup);
    net.advance(SOON);
    assert_eq!(net.world.state(ALICE, &id), DeliveryState::Delivered);
}

// req: IDN-62
#[test]
fn a_restored_copy_does_not_count_up_to_the_sequence_of_the_original() {
    let mut world = World::pair();
    let backup = world.people[ALICE].copy_store();
    world.cut_all();
    // Without another clock, neither copy trusts its own.
    world.people[ALICE].clock_offset_ms = 10 * WEEK_MS.cast_signed();
    let seq = |world: &World| world.people[ALICE].mesh.own_contact_card().expect("a card").seq();
    world.command(ALICE, Command::SetOwnName { name: "renamed".into() }).expect("a name");
    let original = seq(&world);
    world.restore(ALICE, backup);
    assert!(seq(&world) > original + 1);
}
