//! Unlinkability: observers cannot determine who owns a contact mailbox.

use core::time::Duration;

use tortalk_keys::card::Card;
use tortalk_mesh::{Command, Keyring, Published, Read as _, SealingKey};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::envelope::key_id;
use tortalk_model::{KeyId, UnixMillis};
use tortalk_seal::SealingSecret;
use tortalk_testkit::Seeded;

use crate::relay_net::RelayNet;
use crate::test_node::{START_MS, WEEK_MS};

const PEOPLE: usize = 20;
const HOUR: Duration = Duration::from_secs(3600);

/// Installs separate keys for strangers and for contacts, as a real profile has.
fn use_separate_keys(keys: &mut Keyring, random: &mut Seeded) {
    keys.sealing = [Published::ToStrangers, Published::ToContacts]
        .map(|published| SealingKey {
            secret: SealingSecret::from_seed(random.bytes()),
            not_before: UnixMillis(START_MS - 3_600_000),
            not_after: UnixMillis(START_MS - 3_600_000 + 4 * WEEK_MS),
            published,
        })
        .into();
}

/// A neighbour's view of a user's intro card.
struct NeighbourView {
    seq: u64,
    keys: Vec<KeyId>,
}

/// A relay's view of a contact mailbox.
struct RelayView {
    owner: usize,
    seq: u64,
    keys: Vec<KeyId>,
}

// req: SEA-54, IDN-51
#[test]
fn colluding_relay_and_neighbour_cannot_link_a_contact_mailbox() {
    let names: Vec<String> = (0..PEOPLE).map(|n| format!("person {n}")).collect();
    let people: Vec<(&str, &[usize])> = names.iter().map(|name| (&name[..], &[0][..])).collect();
    let mut net = RelayNet::new(&people, 1);
    for person in 0..PEOPLE {
        let keyring = net.world.people[person].rotated(use_separate_keys);
        net.world.feed(person, vec![keyring]);
    }
    net.run();
    // Each user starts at a different hour and then receives a message.
    net.world.pace = HOUR;
    for (person, name) in names.iter().enumerate() {
        net.advance(HOUR);
        let name = format!("{name} now");
        net.world.command(person, Command::SetOwnName { name }).expect("a name");
        net.run();
    }
    for person in (0..PEOPLE).step_by(2) {
        net.introduce(person, person + 1);
        net.go_offline(person + 1);
        net.world.send(person, person + 1, "a text");
        net.run();
        net.go_online(person + 1);
        net.go_offline(person);
        net.world.send(person + 1, person, "another");
        net.run();
    }

    let shown: Vec<NeighbourView> = net
        .world
        .people
        .iter()
        .map(|person| {
            let (intro, _) = person.store.own_cards().expect("readable").expect("cards");
            let card = Card::parse(&intro).expect("a card");
            let keys = card.sealing_keys().iter().map(|key| key_id(&key.public[..])).collect();
            NeighbourView { seq: card.seq(), keys }
        })
        .collect();
    let seen: Vec<RelayView> = (0..PEOPLE)
        .map(|owner| {
            let mailbox = net.world.people[owner].keyring.contact_mailbox.public();
            let relay = &net.relays[0];
            let named =
                relay.deposit_headers.iter().filter(|(of, _)| *of == mailbox).map(|(_, key)| *key);
            let keys: Vec<KeyId> = named.collect();
            assert!(!keys.is_empty(), "somebody has written");
            let card = relay.mailboxes[&mailbox].card.as_ref().expect("a card");
            RelayView { owner, seq: card.seq, keys }
        })
        .collect();

    let by_key = seen.iter().filter(|mailbox| {
        shown.iter().any(|card| card.keys.iter().any(|key| mailbox.keys.contains(key)))
    });
    assert_eq!(by_key.count(), 0, "no envelope names a key that strangers know");
    // Match by the nearest signing time, for every possible fixed offset.
    let most = (0..12).map(|hours| {
        let right = seen.iter().filter(|mailbox| {
            let apart =
                |card: &NeighbourView| (card.seq.abs_diff(mailbox.seq)).abs_diff(hours * 3_600_000);
            let nearest = (0..PEOPLE).min_by_key(|person| apart(&shown[*person]));
            nearest == Some(mailbox.owner)
        });
        right.count()
    });
    let most = most.max().expect("twelve guesses");
    assert!(most <= PEOPLE / 3, "{most} of {PEOPLE} are found");
}
