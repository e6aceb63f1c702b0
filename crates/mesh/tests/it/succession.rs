//! Lost or stolen keys: contacts follow the holder of the recovery code and nobody else.

use core::time::Duration;
use std::sync::Arc;

use tortalk_keys::recovery::{Code, Statement, Successor, hash_of};
use tortalk_keys::relay::OnionAddress;
use tortalk_keys::{IdentitySecret, MailboxSecret};
use tortalk_mesh::{
    Access, Command, CommandError, Contact, ContactStatus, DeliveryState, Event, Input, Keyring,
    OwnRecovery, Published, SealingKey,
};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::limits::{EARLIER_MAX, IDENTITY_CHANGES_BURST};
use tortalk_model::{IdentityKey, UnixMillis};
use tortalk_seal::{Body, SealingSecret};
use tortalk_store::Rows;
use tortalk_testkit::Seeded;

use crate::relay_net::RelayNet;
use crate::relays_first_contact::send_request;
use crate::test_node::{START_MS, TestNode, WEEK_MS};
use crate::world::World;

const HOUR: Duration = Duration::from_secs(3600);
const GREETING: &str = "It is me: my old key was stolen.";

fn recovery_code(seed: u8) -> Code {
    Code::from_bytes([seed; 16])
}

pub(crate) fn own_recovery(seed: u8) -> OwnRecovery {
    OwnRecovery {
        hash: Some(hash_of(&recovery_code(seed).secret().public())),
        ..OwnRecovery::default()
    }
}

/// Signs a statement with a recovery code that `heir` succeeds `from`.
pub(crate) fn succession_statement(paper_of: u8, from: IdentityKey, heir: &Keyring) -> Statement {
    let recovery = heir.recovery.hash.expect("they have a paper, too");
    let heir = Successor { identity: heir.identity.public(), recovery };
    Statement::sign(&recovery_code(paper_of).secret(), from, Some(heir))
}

/// Replaces the identity and all associated keys in an existing profile.
pub(crate) fn replace_identity(keys: &mut Keyring, random: &mut Seeded, paper_of: u8) {
    let from = keys.identity.public();
    keys.identity = Arc::new(IdentitySecret::from_seed(random.bytes()));
    keys.intro_mailbox = MailboxSecret::from_seed(random.bytes());
    keys.contact_mailbox = MailboxSecret::from_seed(random.bytes());
    keys.sealing = vec![SealingKey {
        secret: SealingSecret::from_seed(random.bytes()),
        not_before: UnixMillis(START_MS - 1),
        not_after: UnixMillis(START_MS + 4 * WEEK_MS - 1),
        published: Published::ToAll,
    }];
    (keys.deposit_key, keys.intro_read_key) = (random.bytes(), random.bytes());
    keys.contact_read_key = random.bytes();
    let earlier = core::mem::take(&mut keys.recovery.earlier);
    keys.recovery =
        OwnRecovery { earlier, greeting: GREETING.into(), ..own_recovery(paper_of + 1) };
    let statement = succession_statement(paper_of, from, keys);
    keys.recovery.earlier.push(statement);
    keys.recovery.earlier.drain(..keys.recovery.earlier.len().saturating_sub(EARLIER_MAX));
}

/// Rotates the identity using the recovery code, while the node is stopped.
pub(crate) fn rotate_identity(world: &mut World, person: usize, paper_of: u8) {
    world.cut_all();
    world.people[person].rekey(|keys, random| replace_identity(keys, random, paper_of));
    world.feed(person, vec![Input::Started, Input::AddressUp]);
}

/// Returns a node that has the victim's keys and none of their other data.
pub(crate) fn thief_of(victim: &TestNode) -> TestNode {
    let mut thief = TestNode::new("alice", 66);
    thief.rekey(|keys, _| {
        keys.identity = Arc::clone(&victim.keyring.identity);
        keys.recovery = own_recovery(66);
    });
    thief
}

/// Returns Alice, who has a recovery code, and Bob as contacts who have exchanged messages.
pub(crate) fn friends() -> World {
    let mut alice = TestNode::new("alice", 1);
    alice.rekey(|keys, _| keys.recovery = own_recovery(1));
    let mut world = World::of(vec![alice, TestNode::new("bob", 2)]);
    world.befriend(0, 1);
    world.connect(0, 1);
    world.run();
    world.send(0, 1, "from alice");
    world.run();
    world.send(1, 0, "from bob");
    world.run();
    world
}

pub(crate) fn contact(world: &World, person: usize, identity: &IdentityKey) -> Contact {
    world.people[person].mesh.contact(identity).cloned().expect("a contact")
}

pub(crate) fn texts(world: &World, person: usize, with: &IdentityKey) -> Vec<String> {
    let entries = world.people[person].store.history(Some(with), Rows::ALL, 99).expect("readable");
    let texts = entries.into_iter().rev().filter_map(|entry| match entry.body {
        Body::Text(text) => Some(text),
        _ => None,
    });
    texts.collect()
}

pub(crate) fn count_events(world: &World, person: usize, wanted: impl Fn(&Event) -> bool) -> usize {
    world.people[person].events.iter().filter(|event| wanted(event)).count()
}

// req: REQ-40, REQ-41, REQ-42, REQ-45
#[test]
fn a_key_is_stolen_and_contacts_follow_its_owner() {
    let mut world = friends();
    let (before, bob) = (world.identity(0), world.identity(1));
    world.command(1, Command::SetVerified { identity: before, verified: true }).expect("a contact");
    world.command(1, Command::Rename { identity: before, name: "Ally".into() }).expect("a contact");
    let thief = thief_of(&world.people[0]);
    world.cut_all();
    world.send(1, 0, "on its way");
    rotate_identity(&mut world, 0, 1);
    let now = world.identity(0);
    assert_ne!(now, before);
    world.connect(0, 1);
    world.run();

    // Bob is not prompted. Name and conversation are kept, and the safety number must be compared
    // again.
    let alice = contact(&world, 1, &now);
    assert_eq!((alice.name.as_str(), alice.standing), ("Ally", ContactStatus::Accepted));
    assert!(!alice.verified);
    let moved = Event::ContactMoved { identity: now, name: "Ally".into(), before };
    assert_eq!(count_events(&world, 1, |event| *event == moved), 1);
    assert_eq!(world.people[1].mesh.requests().count(), 0);
    assert_eq!(texts(&world, 1, &now), ["from alice", "from bob", "on its way"]);
    assert_eq!(texts(&world, 0, &bob), ["from alice", "from bob", "on its way"]);
    for (from, to) in [(0, 1), (1, 0)] {
        let id = world.send(from, to, "and on");
        world.run();
        assert_eq!(world.state(from, &id), DeliveryState::Delivered);
    }

    // The old key is rejected, even after a restart.
    world.people.push(thief);
    world.feed(2, vec![Input::Started, Input::AddressUp]);
    let add = Command::AddContact {
        identity: bob,
        name: "bob".into(),
        invite: None,
        text: "let us talk".into(),
    };
    world.command(2, add).expect("a contact");
    for _ in 0..2 {
        world.connect(2, 1);
        world.connect(1, 2);
        world.run();
        assert!(world.connections_between(1, 2).is_empty());
        world.restart(1);
    }
    assert_eq!(contact(&world, 1, &before).standing, ContactStatus::Unwanted);
    assert_eq!(world.people[1].mesh.requests().count(), 0);
    assert!(!texts(&world, 1, &now).contains(&"let us talk".to_owned()));
    for command in [
        Command::SetBlocked { identity: before, blocked: false },
        Command::SetVerified { identity: before, verified: true },
        Command::AddContact {
            identity: before,
            name: String::new(),
            invite: None,
            text: String::new(),
        },
    ] {
        assert_eq!(world.command(1, command), Err(CommandError::GivenUp));
    }
}

// req: REQ-40, REQ-45
#[test]
fn remote_contacts_follow_through_the_contact_request() {
    let mut net = RelayNet::new(&[("alice", &[0]), ("bob", &[1])], 2);
    net.world.people[0].rekey(|keys, _| keys.recovery = own_recovery(1));
    net.restart(0);
    send_request(&mut net, 0, 1, "hello");
    net.run();
    let identity = net.world.identity(0);
    let accept = Command::AcceptRequest { identity, name: "Ally".into() };
    net.world.command(1, accept).expect("a request");
    net.run();
    net.world.people[0].rekey(|keys, random| replace_identity(keys, random, 1));
    net.restart(0);
    net.run();
    net.advance(HOUR);
    let (now, bob) = (net.world.identity(0), net.world.identity(1));
    assert_eq!(contact(&net.world, 1, &now).name, "Ally");
    assert_eq!(net.world.people[1].mesh.requests().count(), 0);
    assert!(contact(&net.world, 0, &bob).card.is_some(), "he has answered");
    for (from, to) in [(0, 1), (1, 0)] {
        let id = net.world.send(from, to, "and on");
        net.run();
        assert_eq!(net.world.state(from, &id), DeliveryState::Delivered);
    }
    assert_eq!(net.world.cables(), 0);
}

/// Behaves like the released clients, which have no recovery support.
// req: REQ-45
#[test]
fn contact_without_recovery_hash_gets_an_ordinary_request() {
    let mut world = World::pair();
    rotate_identity(&mut world, 0, 1);
    world.connect(0, 1);
    world.run();
    let request = world.people[1].mesh.requests().next().cloned().expect("a request");
    assert_eq!((request.identity, request.text.as_str()), (world.identity(0), GREETING));
    let text = world.send(0, 1, "do you read me?");
    world.run();
    assert_ne!(world.state(0, &text), DeliveryState::Delivered);
    let accept = Command::AcceptRequest { identity: request.identity, name: "Ally".into() };
    world.command(1, accept).expect("a request");
    world.run();
    assert_eq!(world.state(0, &text), DeliveryState::Delivered);
}

// req: REQ-40
#[test]
fn user_with_only_the_recovery_code_is_recognised() {
    let mut world = friends();
    let before = world.identity(0);
    world.cut_all();
    world.send(1, 0, "where are you?");
    let mut anew = TestNode::new("alice", 3);
    anew.rekey(|keys, _| {
        keys.recovery = own_recovery(3);
        keys.recovery.earlier = vec![succession_statement(1, before, keys)];
    });
    world.people.push(anew);
    world.feed(2, vec![Input::Started, Input::AddressUp]);
    // Bob adds her new identity without knowing yet that it is her.
    let now = world.identity(2);
    let add = Command::AddContact {
        identity: now,
        name: String::new(),
        invite: None,
        text: "new phone?".into(),
    };
    world.command(1, add).expect("a contact");
    world.connect(2, 1);
    world.run();
    assert_eq!(contact(&world, 1, &now).name, "person 0");
    assert_eq!(texts(&world, 1, &now)[..2], ["from alice", "from bob"]);
    let request = world.people[2].mesh.requests().next().cloned().expect("he asks");
    let accept = Command::AcceptRequest { identity: request.identity, name: "bob".into() };
    world.command(2, accept).expect("a request");
    world.run();
    assert_eq!(world.people[2].received(), ["where are you?", "new phone?", "from bob"]);
    assert_eq!(contact(&world, 1, &before).standing, ContactStatus::Unwanted);
}

// req: ACT-19
#[test]
fn a_contact_who_turns_out_to_be_a_successor_learns_the_inherited_timer() {
    let mut world = friends();
    let (before, bob) = (world.identity(0), world.identity(1));
    world.command(1, Command::SetTimer { contact: before, seconds: 300 }).expect("a contact");
    world.run();
    world.cut_all();
    world.people.push(TestNode::new("alice", 3));
    world.feed(2, vec![Input::Started, Input::AddressUp]);
    world.befriend(2, 1);
    world.connect(2, 1);
    world.run();

    world.cut_all();
    world.people[2].rekey(|keys, _| {
        keys.recovery = own_recovery(3);
        keys.recovery.earlier = vec![succession_statement(1, before, keys)];
    });
    world.feed(2, vec![Input::Started, Input::AddressUp]);
    world.connect(2, 1);
    world.run();
    let timers = [(1, world.identity(2)), (2, bob)].map(|(person, with)| {
        let conversation = tortalk_mesh::Read::conversation(&world.people[person].store, &with);
        conversation.expect("readable").lifetime()
    });
    assert_eq!(timers, [Some(300); 2]);
}

// req: IDN-60, REQ-43
#[test]
fn later_card_or_second_claim_does_not_change_the_successor() {
    let mut world = friends();
    let before = world.identity(0);
    // The thief presents their own recovery key and statements signed with it.
    let thief = thief_of(&world.people[0]);
    world.cut_all();
    // Make the thief's card newer than hers.
    world.advance(24 * HOUR);
    world.people.push(thief);
    world.feed(2, vec![Input::Started, Input::AddressUp]);
    let identity = world.identity(1);
    let add =
        Command::AddContact { identity, name: "bob".into(), invite: None, text: String::new() };
    world.command(2, add).expect("a contact");
    world.connect(2, 1);
    world.run();
    world.cut_all();
    let known = contact(&world, 1, &before);
    let shown = world.people[2].mesh.own_contact_card().map(|card| card.as_bytes().to_vec());
    assert_eq!(known.card, shown, "the thief is her for everybody");
    assert_eq!(known.recovery.hash, own_recovery(1).hash);
    world.people[2].rekey(|keys, random| replace_identity(keys, random, 66));
    world.feed(2, vec![Input::Started, Input::AddressUp]);
    world.connect(2, 1);
    world.run();
    assert_eq!(contact(&world, 1, &before).standing, ContactStatus::Accepted);
    assert_eq!(world.people[1].mesh.requests().count(), 1, "a stranger like any other");
    // The owner rotates, and then someone who found the recovery sheet does too.
    rotate_identity(&mut world, 0, 1);
    world.connect(0, 1);
    world.run();
    let now = world.identity(0);
    assert_eq!(contact(&world, 1, &now).name, "person 0");
    // Each finder is reported once.
    for (index, seed) in [(3, 4), (4, 5)] {
        let mut finder = TestNode::new("alice", u64::from(seed));
        finder.rekey(|keys, _| {
            keys.recovery = own_recovery(seed);
            keys.recovery.earlier = vec![succession_statement(1, before, keys)];
        });
        let by = finder.identity();
        world.people.push(finder);
        world.feed(index, vec![Input::Started, Input::AddressUp]);
        for _ in 0..2 {
            world.connect(index, 1);
            world.run();
            world.cut_all();
        }
        let claimed = Event::PlaceClaimed { identity: now, by };
        assert_eq!(count_events(&world, 1, |event| *event == claimed), 1);
        assert_eq!(contact(&world, 1, &now).standing, ContactStatus::Accepted);
        assert!(world.people[1].mesh.contact(&by).is_none());
    }
}

// req: REQ-44
#[test]
fn revoked_identity_is_rejected() {
    let mut world = friends();
    let identity = world.identity(0);
    let keyring = world.people[0].rotated(|keys, _| {
        let end = Statement::sign(&recovery_code(1).secret(), keys.identity.public(), None);
        keys.recovery.end = Some(end);
    });
    world.feed(0, vec![keyring]);
    world.run();
    let revoked = Event::ContactRevoked { identity, name: "person 0".into() };
    assert_eq!(count_events(&world, 1, |event| *event == revoked), 1);
    assert_eq!(contact(&world, 1, &identity).standing, ContactStatus::Blocked);
    assert!(world.connections_between(0, 1).is_empty());
    assert_eq!(texts(&world, 1, &identity), ["from alice", "from bob"]);
    let unblock = Command::SetBlocked { identity, blocked: false };
    assert_eq!(world.command(1, unblock), Err(CommandError::GivenUp));
    // Also after the contact is removed.
    world.command(1, Command::RemoveContact { identity }).expect("a contact");
    world.restart(1);
    world.connect(0, 1);
    world.run();
    assert!(world.connections_between(0, 1).is_empty());
}

// req: IDN-59
#[test]
fn offline_contact_follows_two_successions() {
    let mut world = friends();
    rotate_identity(&mut world, 0, 1);
    rotate_identity(&mut world, 0, 2);
    world.connect(0, 1);
    world.run();
    let now = world.identity(0);
    assert_eq!(contact(&world, 1, &now).name, "person 0");
    assert_eq!(contact(&world, 1, &now).recovery.hash, own_recovery(3).hash);
    world.cut_all();
    world.restart(1);
    world.connect(0, 1);
    world.run();
    assert_eq!(count_events(&world, 1, |event| matches!(event, Event::PlaceClaimed { .. })), 0);
}

#[test]
fn a_blocked_contact_stays_blocked_and_unlinked_under_a_new_identity() {
    let mut world = friends();
    let identity = world.identity(0);
    world.command(1, Command::SetBlocked { identity, blocked: true }).expect("a contact");
    rotate_identity(&mut world, 0, 1);
    world.connect(0, 1);
    world.run();
    assert_eq!(contact(&world, 1, &world.identity(0)).standing, ContactStatus::Blocked);
    assert!(world.connections_between(0, 1).is_empty());
}

#[test]
fn two_changes_in_a_row_send_one_greeting() {
    let mut world = friends();
    rotate_identity(&mut world, 0, 1);
    world.send(0, 1, "between");
    rotate_identity(&mut world, 0, 2);
    world.connect(0, 1);
    world.run();
    assert_eq!(texts(&world, 1, &world.identity(0)), ["from alice", "from bob", "between"]);
}

/// Alice changes her identity as often as the rate limit allows, and then once more.
fn friends_past_the_rate_limit() -> World {
    let mut world = friends();
    let burst = u8::try_from(IDENTITY_CHANGES_BURST).expect("a small number");
    for paper_of in 1..=burst + 1 {
        rotate_identity(&mut world, 0, paper_of);
        world.connect(0, 1);
        world.run();
        let followed = world.people[1].mesh.contact(&world.identity(0)).is_some();
        assert_eq!(followed, paper_of <= burst, "change {paper_of}");
    }
    world.cut_all();
    world
}

// req: REQ-40
#[test]
fn identity_changes_are_rate_limited_after_a_burst() {
    let mut world = friends_past_the_rate_limit();
    world.advance(HOUR);
    world.connect(0, 1);
    world.run();
    assert_eq!(contact(&world, 1, &world.identity(0)).name, "person 0");
    assert_eq!(world.people[1].mesh.requests().count(), 0);
}

#[test]
fn following_a_successor_leaves_no_request_under_the_old_identity() {
    let mut world = friends_past_the_rate_limit();
    assert_eq!(world.people[1].mesh.requests().count(), 1);
    // The first start follows the request's card; the second reads what the first stored.
    for _ in 0..2 {
        world.restart(1);
        world.run();
    }
    assert_eq!(contact(&world, 1, &world.identity(0)).name, "person 0");
    assert_eq!(world.people[1].mesh.requests().count(), 0);
}

// req: TOR-73
#[test]
fn the_old_client_key_is_authorised_until_the_successors_card_arrives() {
    let onion = |key| {
        let own = OnionAddress { public: [key; 32], port: 45_454, client_auth: [key; 32] };
        vec![Input::OnionUp(own)]
    };
    let access = |key| Some(Access::Contacts(vec![[key; 32]]));
    let mut world = friends();
    world.feed(0, onion(1));
    world.run();
    rotate_identity(&mut world, 0, 1);
    world.feed(0, onion(2));
    let (identity, earlier) = (world.identity(0), &world.people[0].keyring.recovery.earlier);
    let statements = earlier[0].to_bytes().to_vec();
    // The link breaks after the handshake.
    world.feed(1, vec![Input::Succession { identity, statements }]);
    assert!(contact(&world, 1, &identity).card.is_none());
    world.restart(1);
    assert_eq!(world.people[1].access, access(1));
    world.connect(0, 1);
    world.run();
    assert_eq!(world.people[1].access, access(2));
}
