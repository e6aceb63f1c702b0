//! Users with many contacts: every contact is served, and work is done incrementally.

use core::time::Duration;
use std::collections::BTreeSet;

use tortalk_keys::RelaySecret;
use tortalk_keys::card::Card;
use tortalk_keys::link_auth::Role;
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_mesh::{Command, Input, Read, RelayAction, RelayInput};
use tortalk_model::{Epoch, MailboxKey};
use tortalk_seal::Body;
use tortalk_wire::Frame;

use crate::puppet::{Harness, Puppet, handed};
use crate::relay_net::RelayNet;
use crate::removal::renew;
use crate::test_node::START_MS;

const SECOND: Duration = Duration::from_secs(1);
const DAY: Duration = Duration::from_secs(24 * 3600);
const CONTACTS: u64 = 40;

fn relay() -> RelayAddress {
    let host = RelayHost::Name("relay.example".into());
    RelayAddress::new(host, 443, RelaySecret::from_seed([9; 32]).public()).expect("an address")
}

/// Returns a node with offline contacts whose mailboxes are all at one relay.
fn with_contacts() -> (Harness, Vec<Puppet>) {
    let mut stage = Harness::new();
    let puppets: Vec<Puppet> = (1..=CONTACTS).map(Puppet::new).collect();
    for puppet in &puppets {
        let card = puppet.card_with_relays(START_MS, vec![relay()]).into_bytes();
        let import = Command::ImportCard { card, name: String::new() };
        stage.person.command(import, stage.now).0.expect("a good card");
    }
    (stage, puppets)
}

/// Returns the number of envelopes held for `puppet`.
fn held_for(stage: &Harness, puppet: &Puppet) -> usize {
    let identity = puppet.identity.public();
    stage.person.store.pending_for(&identity, None, 99).expect("readable").len()
}

// req: RLC-18
#[test]
fn the_drops_of_all_contacts_are_read_in_turn() {
    let (mut stage, puppets) = with_contacts();
    stage.person.relay_actions.clear();
    // Each card expires in a week.
    stage.wait(22 * DAY);
    let (relay, mut read) = (relay().key(), BTreeSet::<MailboxKey>::new());
    for _ in 0..CONTACTS {
        let actions = core::mem::take(&mut stage.person.relay_actions);
        let mut asked = 0;
        for action in actions {
            let input = match action {
                RelayAction::Connect { .. } => {
                    let (now, epoch) = (stage.now.wall, Epoch::from_bytes([1; 16]));
                    RelayInput::Up { relay, now, epoch, through_tor: false }
                }
                RelayAction::GetCard { mailbox, .. } => {
                    asked += 1;
                    assert!(read.insert(mailbox), "once is enough");
                    RelayInput::CardFound { relay, mailbox, drop: None }
                }
                _ => continue,
            };
            stage.feed(Input::Relay(input));
        }
        assert!(asked <= 16, "{asked} at a time");
        stage.feed(Input::Tick);
    }
    assert_eq!(read, puppets.iter().map(|puppet| puppet.contact.public()).collect());
}

// req: REQ-27
#[test]
fn card_broadcast_is_incremental_and_survives_a_restart() {
    let (mut stage, mut puppets) = with_contacts();
    let removed = puppets.pop().expect("one of them").identity.public();
    let keyring = stage.person.rotated(renew);
    stage.person.command(Command::RemoveContact { identity: removed }, stage.now).0.expect("gone");
    stage.feed(keyring);
    let told = |stage: &Harness| puppets.iter().filter(|one| held_for(stage, one) == 1).count();
    let mut before = told(&stage);
    assert!(before <= 1, "{before} at once");
    for turn in 0..2 * puppets.len() {
        if turn == 15 {
            stage.person.restart();
            stage.feed(Input::Started);
        }
        stage.feed(Input::Tick);
        let now = told(&stage);
        assert!(now <= before + 2, "{before}, then {now}");
        before = now;
    }
    assert_eq!(before, puppets.len());
    assert!(stage.person.mesh.next_deadline(stage.now) > stage.now.mono, "there is no more to do");
    // A contact who missed one card update needs only the next.
    let keyring = stage.person.rotated(renew);
    stage.feed(keyring);
    (0..2 * puppets.len()).for_each(|_| drop(stage.feed(Input::Tick)));
    assert_eq!(told(&stage), puppets.len());
    let own = stage.person.mesh.own_contact_card().expect("a card").as_bytes().to_vec();
    let away = &puppets[7];
    let (link, _) = stage.link(away, Role::Responder);
    stage.frame(link, away.proofs(Role::Initiator));
    let sent = handed(&stage.frame(link, Frame::Pull));
    assert_eq!(sent.len(), 1);
    assert_eq!(away.open(&sent[0].0), Body::Card { card: own });
}

// req: REQ-27, RLC-02
#[test]
fn one_card_is_sent_when_the_relays_have_the_new_mailbox() {
    let mut net = RelayNet::pair([&[0], &[0, 1]], 2);
    let bob = net.world.identity(1);
    // The number of Bob's deposits for Alice, and of relays in her copy of his card.
    let told = |net: &RelayNet| {
        let left = net.relays[0].deposits.iter().filter(|(from, ..)| *from == 1).count();
        let contact = net.world.people[0].mesh.contact(&bob).expect("a contact");
        let card = Card::parse(contact.card.as_deref().expect("a card")).expect("a good one");
        (left, card.contact().expect("for contacts").relays.len())
    };
    let (before, _) = told(&net);
    // The RNG is deterministic, so repeat the rotation to get fresh keys.
    let renewed = |net: &mut RelayNet, time: usize| {
        let keyring =
            net.world.people[1].rotated(|keys, random| (0..time).for_each(|_| renew(keys, random)));
        net.world.feed(1, vec![keyring]);
        net.run();
        net.advance(90 * SECOND);
    };
    renewed(&mut net, 1);
    assert_eq!(told(&net), (before + 1, 2));
    // An unreachable relay does not block the broadcast.
    net.relays[1].behaviour.unreachable = true;
    net.break_connections(1);
    renewed(&mut net, 2);
    assert_eq!(told(&net), (before + 2, 1));
}
