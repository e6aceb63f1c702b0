//! spec/relaying.md, card drops: uploading our cards and fetching those of contacts.

use core::time::Duration;

use tortalk_keys::card::{Card, CardKind};
use tortalk_keys::{IdentitySecret, MailboxSecret, relay_proof};
use tortalk_mesh::relay_io::{CardDrop, DepositRefusal, PULLS_MAX};
use tortalk_mesh::{Command, DeliveryState, Keyring, SealingKey};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::{IdentityKey, UnixMillis};
use tortalk_seal::SealingSecret;
use tortalk_seal::card_drop::{self, Expected};
use tortalk_testkit::Seeded;

use crate::puppet::Puppet;
use crate::relay_net::RelayNet;
use crate::test_node::{START_MS, WEEK_MS};

const SECOND: Duration = Duration::from_secs(1);
const DAY: Duration = Duration::from_secs(24 * 3600);

fn held_card(net: &RelayNet, person: usize, of: IdentityKey) -> Card {
    let contact = net.world.people[person].mesh.contact(&of).expect("a contact");
    Card::parse(contact.card.as_deref().expect("a card")).expect("checked before")
}

fn own_seq(net: &RelayNet, person: usize) -> u64 {
    net.world.people[person].mesh.own_contact_card().expect("a card").seq()
}

/// Adds a key that is valid for four weeks from `day`.
fn key_from(day: u64) -> impl Fn(&mut Keyring, &mut Seeded) {
    move |keys, random| {
        let not_before = START_MS + day * DAY.as_millis() as u64;
        keys.sealing.push(SealingKey {
            secret: SealingSecret::from_seed(random.bytes()),
            not_before: UnixMillis(not_before),
            not_after: UnixMillis(not_before + 4 * WEEK_MS),
            published: tortalk_mesh::Published::ToAll,
        });
    }
}

/// Returns the world on day 22. Bob has had a new key since day 20, and Alice does not know it.
fn after_three_weeks() -> RelayNet {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    net.world.pace = Duration::from_secs(3600);
    net.advance(20 * DAY);
    let rotated = net.world.people[1].rotated(key_from(20));
    net.world.feed(1, vec![rotated]);
    net.run();
    net
}

// req: RLC-05
#[test]
fn each_mailbox_has_its_card_in_its_drop_sealed_under_its_read_key() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    let check = |net: &RelayNet| {
        let keys = &net.world.people[1].keyring;
        for (secret, read_key, other_key, kind) in [
            (&keys.intro_mailbox, keys.intro_read_key, keys.contact_read_key, CardKind::Intro),
            (&keys.contact_mailbox, keys.contact_read_key, keys.intro_read_key, CardKind::Contact),
        ] {
            let mailbox = secret.public();
            let drop = net.relays[0].mailboxes[&mailbox].card.clone().expect("a card");
            let seq = drop.seq;
            assert_eq!(kind == CardKind::Contact, seq == own_seq(net, 1));
            let identity = net.world.identity(1);
            let expected = Expected { identity, kind, mailbox, seq, read_key: &read_key };
            let card = card_drop::open(&drop.blob, &expected).expect("a card");
            assert_eq!((card.kind(), card.identity()), (kind, identity));
            let other = Expected { read_key: &other_key, ..expected };
            assert!(card_drop::open(&drop.blob, &other).is_err());
        }
    };
    check(&net);
    net.world.command(1, Command::SetOwnName { name: "Robert".into() }).expect("a name");
    net.run();
    check(&net);
    // A retired mailbox is still pulled, but its drop is not updated.
    let old = net.world.people[1].keyring.contact_mailbox.public();
    let changed = net.world.people[1].rotated(|keys, random| {
        let new = MailboxSecret::from_seed(random.bytes());
        let old = core::mem::replace(&mut keys.contact_mailbox, new);
        let until = UnixMillis(START_MS + WEEK_MS);
        keys.retired_mailboxes.push(tortalk_mesh::RetiredMailbox { secret: old, until });
        keys.contact_read_key = random.bytes();
    });
    let before = net.relays[0].mailboxes[&old].cards_put;
    net.world.feed(1, vec![changed]);
    net.run();
    check(&net);
    assert!(net.has_stream(1, 0, old));
    assert_eq!(net.relays[0].mailboxes[&old].cards_put, before);
    net.world.send(0, 1, "to the old mailbox");
    net.run();
    assert_eq!(net.world.people[1].received(), ["to the old mailbox"]);
    net.world.pace = Duration::from_secs(3600);
    net.advance(8 * DAY);
    assert!(!net.has_stream(1, 0, old), "a week is over");
}

#[test]
fn mailboxes_that_one_connection_cannot_carry_take_turns() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    let changed = net.world.people[1].rotated(|keys, random| {
        for _ in 0..13 {
            let secret = MailboxSecret::from_seed(random.bytes());
            let until = UnixMillis(START_MS + WEEK_MS);
            keys.retired_mailboxes.push(tortalk_mesh::RetiredMailbox { secret, until });
        }
    });
    net.world.feed(1, vec![changed]);
    net.run();
    let keys = &net.world.people[1].keyring;
    let current = keys.contact_mailbox.public();
    let retired: Vec<_> = keys.retired_mailboxes.iter().map(|old| old.secret.public()).collect();
    let mut waiting = retired.clone();
    for _ in 0..4 {
        let is_pulled = |mailbox: &&_| net.has_stream(1, 0, **mailbox);
        assert_eq!(retired.iter().filter(is_pulled).count() + 2, PULLS_MAX);
        assert!(is_pulled(&&current) && is_pulled(&&retired[12]));
        waiting.retain(|mailbox| !is_pulled(&mailbox));
        net.advance(60 * SECOND);
    }
    assert_eq!(waiting, []);
}

// req: RLC-06
#[test]
fn a_relay_that_has_a_newer_card_makes_us_sign_a_newer_one_unless_it_is_absurd() {
    let mut net = RelayNet::new(&[("alice", &[0])], 1);
    let before = own_seq(&net, 0);
    let newer = START_MS + 3_600_000;
    net.relays[0].behaviour.reports_newer_card = Some(newer);
    net.world.command(0, Command::SetOwnName { name: "Alice".into() }).expect("a name");
    net.run();
    assert!(own_seq(&net, 0) > newer && newer > before);
    let card = net.world.people[0].keyring.contact_mailbox.public();
    assert_eq!(net.relays[0].mailboxes[&card].card.as_ref().expect("put").seq, own_seq(&net, 0));
    net.relays[0].behaviour.reports_newer_card = Some(u64::MAX);
    let before = own_seq(&net, 0);
    net.world.command(0, Command::SetOwnName { name: "Alicia".into() }).expect("a name");
    net.run();
    assert!((before + 1..=before + 256).contains(&own_seq(&net, 0)));
}

// req: RLC-07
#[test]
fn cards_are_signed_again_before_drops_forget_them() {
    let mut net = RelayNet::new(&[("alice", &[0]), ("bob", &[])], 1);
    net.world.pace = Duration::from_secs(3600);
    let before = [own_seq(&net, 0), own_seq(&net, 1)];
    net.advance(29 * DAY);
    assert_eq!([own_seq(&net, 0), own_seq(&net, 1)], before);
    net.advance(2 * DAY);
    assert!(own_seq(&net, 0) > before[0]);
    assert_eq!(own_seq(&net, 1), before[1], "who has no relay has no drop");
    let keys = &net.world.people[0].keyring;
    let put = [&keys.intro_mailbox, &keys.contact_mailbox].map(|mailbox| {
        net.relays[0].mailboxes[&mailbox.public()].card.as_ref().expect("a card").seq
    });
    assert!(put[0] > before[0] && put[1] == own_seq(&net, 0));
}

// req: RLC-07, IDN-50
#[test]
fn cards_are_signed_only_every_30_days_under_a_doubted_clock() {
    let mut net = RelayNet::new(&[("alice", &[0])], 1);
    net.world.pace = Duration::from_secs(3600);
    let before = own_seq(&net, 0);
    net.world.people[0].clock_offset_ms = 365 * 24 * 3_600_000;
    net.advance(29 * DAY);
    assert_eq!(own_seq(&net, 0), before);
    net.advance(29 * DAY);
    assert_eq!(own_seq(&net, 0), before + 1, "the drop still has to be renewed");
}

// req: RLC-18
#[test]
fn a_contacts_card_is_read_when_its_key_is_about_to_end() {
    let mut net = after_three_weeks();
    let bob = net.world.identity(1);
    assert!(net.relays[0].card_fetches.is_empty(), "eight days are left");
    assert!(held_card(&net, 0, bob).seq() < own_seq(&net, 1));
    net.advance(DAY + DAY);
    assert_eq!(held_card(&net, 0, bob).seq(), own_seq(&net, 1));
    assert_eq!(net.relays[0].card_fetches.len(), 1, "once is enough");
    net.advance(8 * DAY);
    let id = net.world.send(0, 1, "the first key is over");
    net.run();
    assert_eq!(net.world.people[1].received(), ["the first key is over"]);
    assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
}

// req: RLC-18
#[test]
fn a_message_that_waits_for_a_key_has_the_drop_read_at_once_and_then_hourly() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    net.world.pace = Duration::from_secs(3600);
    net.advance(20 * DAY);
    // Bob has no newer key, so the fetches find nothing new.
    net.advance(9 * DAY);
    let reads = net.relays[0].card_fetches.len();
    assert!((24 * 4..24 * 12).contains(&reads), "{reads} reads in eight days");
    net.world.pace = SECOND;
    let id = net.world.send(0, 1, "waiting");
    assert_eq!(net.world.state(0, &id), DeliveryState::WaitingForKey);
    net.run();
    assert_eq!(net.relays[0].card_fetches.len(), reads + 1, "at once");
    let rotated = net.world.people[1].rotated(key_from(29));
    net.world.feed(1, vec![rotated]);
    net.run();
    net.advance(76 * 60 * SECOND);
    assert_eq!(net.world.people[1].received(), ["waiting"]);
    assert_eq!(net.world.state(0, &id), DeliveryState::AtRelay);
}

// req: GSP-55
#[test]
fn a_waiting_message_is_sent_when_the_contacts_key_becomes_valid() {
    const HOUR: Duration = Duration::from_secs(3600);
    for is_written_first in [true, false] {
        let mut net = RelayNet::pair([&[], &[0]], 1);
        net.world.pace = HOUR;
        net.advance(29 * DAY + 12 * HOUR);
        net.world.pace = 60 * SECOND;
        let first = is_written_first.then(|| net.world.send(0, 1, "waiting"));
        // It can be used from day 30 on (RLC-40).
        let rotated = net.world.people[1].rotated(key_from(37));
        net.world.feed(1, vec![rotated]);
        net.advance(2 * HOUR);
        assert_eq!(held_card(&net, 0, net.world.identity(1)).seq(), own_seq(&net, 1));
        let id = first.unwrap_or_else(|| net.world.send(0, 1, "waiting"));
        net.advance(8 * HOUR);
        assert_eq!(net.world.state(0, &id), DeliveryState::WaitingForKey);
        net.advance(2 * HOUR + 60 * SECOND);
        assert_eq!(net.world.people[1].received(), ["waiting"], "{is_written_first}");
    }
}

// req: RLY-52, RLC-19
#[test]
fn a_drop_that_is_not_the_contacts_own_is_refused() {
    let refused = |spoil: fn(&RelayNet, CardDrop) -> CardDrop| {
        let mut net = after_three_weeks();
        let bob = net.world.identity(1);
        let mailbox = net.world.people[1].keyring.contact_mailbox.public();
        let drop = net.relays[0].mailboxes[&mailbox].card.clone().expect("a card");
        let spoilt = spoil(&net, drop);
        net.relays[0].mailboxes.get_mut(&mailbox).expect("known").card = Some(spoilt);
        let before = held_card(&net, 0, bob).seq();
        net.advance(2 * DAY);
        let refused = held_card(&net, 0, bob).seq() == before;
        assert_eq!(net.relays[0].card_fetches.len() > 10, refused, "asked again and again");
        refused
    };
    assert!(!refused(|_, drop| drop));
    assert!(refused(|_, drop| CardDrop { signature: [0; 64], ..drop }));
    assert!(refused(|_, mut drop| {
        drop.blob[100] ^= 1;
        drop
    }));
    // Signed by the mailbox, but with a sequence that differs from the card's.
    assert!(refused(|net, drop| signed(net, drop.seq + 1, drop.blob)));
    // Signed by the mailbox, but with another user's card.
    assert!(refused(|net, drop| {
        let bob = &net.world.people[1].keyring;
        let alice = net.world.people[0].mesh.own_contact_card().expect("a card");
        let mailbox = bob.contact_mailbox.public();
        let blob =
            card_drop::seal(alice, &mailbox, &bob.contact_read_key, &mut Seeded::new(drop.seq));
        signed(net, alice.seq(), blob)
    }));
}

// req: IDN-46
#[test]
fn a_card_from_the_future_in_a_drop_does_not_replace_a_usable_one() {
    for (days_ahead, replaces) in [(1, true), (10, false)] {
        let mut net = after_three_weeks();
        net.go_offline(1);
        let (keys, mut bob) = (&net.world.people[1].keyring, Puppet::new(1));
        bob.identity = IdentitySecret::from_seed(*keys.identity.seed());
        bob.contact = MailboxSecret::from_seed(*keys.contact_mailbox.seed());
        (bob.device_id, bob.not_before) = (keys.device_id, net.world.now.wall);
        let seq = net.world.now.wall.saturating_add(days_ahead * DAY).0;
        let card = bob.card_with_relays(seq, vec![net.relays[0].address.clone()]);
        let mailbox = bob.contact.public();
        let blob = card_drop::seal(&card, &mailbox, &keys.contact_read_key, &mut Seeded::new(1));
        let drop = signed(&net, seq, blob);
        net.relays[0].mailboxes.get_mut(&mailbox).expect("known").card = Some(drop);
        net.advance(2 * DAY);
        assert_eq!(held_card(&net, 0, card.identity()).seq() == seq, replaces);
    }
}

// req: RLC-16
#[test]
fn a_card_in_a_drop_that_was_empty_ends_the_wait_after_a_refusal() {
    let mut net = RelayNet::pair([&[], &[0]], 1);
    net.world.pace = 60 * SECOND;
    net.go_offline(1);
    net.reset_relay(0);
    net.relays[0].behaviour.refuses = Some((DepositRefusal::NoRoom, 24 * 3600));
    net.world.send(0, 1, "hello");
    // The backoff is then more than nine hours.
    net.advance(DAY / 24 * 10);
    let refused = net.relays[0].deposits.len();
    net.relays[0].behaviour.refuses = None;
    net.go_online(1);
    net.advance(DAY / 24);
    assert_eq!(net.relays[0].deposits.len(), refused);
    // Bob cannot answer, so this text makes Alice read his drop again.
    net.world.send(0, 1, "again");
    net.advance(DAY / 24);
    assert_eq!(net.world.people[1].received().len(), 2);
}

/// Returns a drop signed by Bob's mailbox key.
fn signed(net: &RelayNet, seq: u64, blob: Vec<u8>) -> CardDrop {
    let secret = &net.world.people[1].keyring.contact_mailbox;
    let signature = *relay_proof::card_drop::sign(secret, seq, &blob).as_bytes();
    CardDrop { seq, blob, signature }
}

// req: RLC-19
#[test]
fn when_one_relay_has_a_wrong_card_the_next_is_asked_at_once() {
    let mut net = RelayNet::pair([&[], &[0, 1]], 2);
    net.world.pace = Duration::from_secs(3600);
    net.advance(20 * DAY);
    let rotated = net.world.people[1].rotated(key_from(20));
    net.world.feed(1, vec![rotated]);
    net.run();
    let bob = &net.world.people[1].keyring;
    let (mailbox, read_key) = (bob.contact_mailbox.public(), bob.contact_read_key);
    // Bob's own card, but the intro card.
    let intro = {
        let intro = bob.intro_mailbox.public();
        let drop = net.relays[0].mailboxes[&intro].card.clone().expect("a card");
        let expected = Expected {
            identity: net.world.identity(1),
            kind: CardKind::Intro,
            mailbox: intro,
            seq: drop.seq,
            read_key: &bob.intro_read_key,
        };
        card_drop::open(&drop.blob, &expected).expect("a card")
    };
    let blob = card_drop::seal(&intro, &mailbox, &read_key, &mut Seeded::new(5));
    let wrong = signed(&net, intro.seq(), blob);
    net.relays[0].mailboxes.get_mut(&mailbox).expect("known").card = Some(wrong);
    let bob = net.world.identity(1);
    while net.relays[0].card_fetches.is_empty() {
        net.advance(Duration::from_secs(3600));
    }
    assert_eq!(held_card(&net, 0, bob).seq(), own_seq(&net, 1));
    assert_eq!((net.relays[0].card_fetches.len(), net.relays[1].card_fetches.len()), (1, 1));
}

// req: RLC-30
#[test]
fn a_relay_that_always_has_a_newer_card_is_followed_once_an_hour() {
    let mut net = RelayNet::new(&[("alice", &[0])], 1);
    let renamed = |net: &mut RelayNet, name: &str| {
        let says = own_seq(net, 0) + 3_600_000;
        net.relays[0].behaviour.reports_newer_card = Some(says);
        net.world.command(0, Command::SetOwnName { name: name.into() }).expect("a name");
        net.run();
        own_seq(net, 0) > says
    };
    assert!(renamed(&mut net, "Alice"));
    assert!(!renamed(&mut net, "Alicia"));
    net.advance(Duration::from_secs(3600));
    assert!(renamed(&mut net, "Ali"));
}

/// Returns the number of relays in Alice's card, and whether it lists her current mailbox.
fn card_route(net: &RelayNet) -> (usize, bool) {
    let card = net.world.people[0].mesh.own_contact_card().expect("a card");
    let mailbox = net.world.people[0].keyring.contact_mailbox.public();
    (card.contact().expect("for contacts").relays.len(), card.contact_mailbox() == Some(mailbox))
}

// req: RLC-31
#[test]
fn old_card_is_kept_until_a_relay_registers_the_mailbox_or_fails() {
    let mut net = RelayNet::new(&[("alice", &[0])], 1);
    assert_eq!(card_route(&net), (1, true));
    let keyring = net.world.people[0].rotated(crate::removal::renew);
    net.world.feed(0, vec![keyring]);
    assert_eq!(card_route(&net), (1, false), "a new one would lead nowhere");
    net.run();
    assert_eq!(card_route(&net), (1, true));
    net.relays[0].behaviour.unreachable = true;
    net.break_connections(0);
    let keyring = net.world.people[0].rotated(|keys, random| {
        (0..2).for_each(|_| crate::removal::renew(keys, random));
    });
    net.world.feed(0, vec![keyring]);
    net.advance(31 * SECOND);
    assert_eq!(card_route(&net), (0, true), "who was removed knows the old one");
}

// req: RLC-32
#[test]
fn removed_relay_is_reported_while_it_knows_our_mailbox() {
    let mut net = RelayNet::new(&[("alice", &[0, 1])], 2);
    let known = |net: &RelayNet| net.world.people[0].mesh.is_known_to_former_relay();
    assert!(!known(&net));
    let kept = net.relays[1].address.clone();
    net.world.people[0].set_relays(vec![kept]);
    assert!(known(&net));
    let keyring = net.world.people[0].rotated(crate::removal::renew);
    net.world.feed(0, vec![tortalk_mesh::Input::Started, keyring]);
    assert!(!known(&net));
}

// req: RLC-33
#[test]
fn expired_day_key_triggers_a_card_fetch_on_send() {
    let mut net = RelayNet::new(&[("alice", &[]), ("bob", &[0])], 1);
    let for_days = |day: u64| {
        move |keys: &mut Keyring, random: &mut Seeded| {
            let not_before = START_MS + day * DAY.as_millis() as u64;
            keys.sealing.push(SealingKey {
                secret: SealingSecret::from_seed(random.bytes()),
                not_before: UnixMillis(not_before),
                not_after: UnixMillis(not_before + 2 * DAY.as_millis() as u64),
                published: tortalk_mesh::Published::ToContactsForDays,
            });
        }
    };
    let keyring = net.world.people[1].rotated(for_days(0));
    net.world.feed(1, vec![keyring]);
    net.run();
    net.introduce(0, 1);
    net.world.pace = Duration::from_secs(3600);
    net.advance(3 * DAY);
    let keyring = net.world.people[1].rotated(for_days(3));
    net.world.feed(1, vec![keyring]);
    net.run();
    assert!(net.relays[0].card_fetches.is_empty(), "nobody writes");
    let newest = net.world.people[1].keyring.sealing.last().expect("a key").secret.key_id();
    for text in ["one", "two"] {
        net.world.send(0, 1, text);
        net.run();
    }
    assert_eq!(net.relays[0].card_fetches.len(), 1);
    let keys: Vec<_> =
        net.relays[0].deposit_headers.iter().map(|(_, key)| *key == newest).collect();
    assert_eq!(keys, [false, true], "the key that ends sooner is used again");
    assert_eq!(net.world.people[1].received(), ["one", "two"]);
}
