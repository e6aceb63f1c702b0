//! spec/tor.md section 7: our own onion service, and those of contacts.

use core::time::Duration;

use tortalk_keys::card::Card;
use tortalk_keys::link_auth::Role;
use tortalk_keys::relay::OnionAddress;
use tortalk_mesh::{Access, Command, Input, LinkId, OnionDial, Read, Visibility};
use tortalk_model::IdentityKey;
use tortalk_seal::Body;
use tortalk_wire::{Bye, ByeReason, Frame};

use crate::puppet::{Harness, Puppet, closed};
use crate::test_node::{START_MS, TestNode};

const MINUTE: Duration = Duration::from_secs(60);
const HOUR: Duration = Duration::from_secs(3600);

/// Returns a service with easily recognisable keys.
fn onion(number: u8) -> OnionAddress {
    OnionAddress { public: [number; 32], port: 45_454, client_auth: [100 + number; 32] }
}

/// Imports a card with an onion service, which makes its owner a contact.
fn import(stage: &mut Harness, puppet: &Puppet, seq: u64, onion: OnionAddress) {
    let card = puppet.card_with_onion(seq, onion).into_bytes();
    let import = Command::ImportCard { card, name: "puppet".into() };
    stage.person.command(import, stage.now).0.expect("a good card");
}

fn set_blocked(stage: &mut Harness, puppet: &Puppet, blocked: bool) {
    let identity = puppet.identity.public();
    stage.person.command(Command::SetBlocked { identity, blocked }, stage.now).0.expect("known");
}

/// Returns the contacts dialled over Tor since the last call.
fn dialled(stage: &mut Harness) -> Vec<IdentityKey> {
    core::mem::take(&mut stage.person.onion_dials).iter().map(|dial| dial.contact).collect()
}

/// Ends the dial to the service in the puppet's newest card. If it succeeded, a link is already up.
fn end_dial(stage: &mut Harness, puppet: &Puppet) {
    let contact = puppet.identity.public();
    let all = stage.person.store.contacts().expect("readable");
    let known = all.into_iter().find(|known| known.identity == contact).expect("a contact");
    let card = Card::parse(&known.card.expect("a card")).expect("it was checked");
    let onion = card.contact().and_then(|part| part.onion.clone()).expect("a service");
    stage.feed(Input::OnionDialled(OnionDial { contact, public: onion.public, port: onion.port }));
}

/// Advances time like a driver, ticking at each requested deadline.
fn pass(stage: &mut Harness, duration: Duration) {
    let until = stage.now.mono + duration;
    while stage.now.mono < until {
        let next = stage.person.mesh.next_deadline(stage.now).clamp(stage.now.mono, until);
        // A deadline that never advances would make a driver busy-loop.
        stage.wait(next.since(stage.now.mono).max(Duration::from_millis(1)));
    }
}

/// Returns an idle node with working Tor and one contact that has an onion service.
fn idle_stage(puppet: &Puppet) -> Harness {
    let mut stage = Harness::new();
    import(&mut stage, puppet, START_MS, onion(1));
    stage.feed(Input::Tor { works: true });
    for _ in 0..4 {
        assert_eq!(dialled(&mut stage), [puppet.identity.public()]);
        end_dial(&mut stage, puppet);
        pass(&mut stage, HOUR);
    }
    assert!(dialled(&mut stage).is_empty());
    stage
}

#[test]
fn on_demand_a_contact_is_dialled_only_for_a_message() {
    let puppet = Puppet::new(1);
    let mut stage = idle_stage(&puppet);
    stage.feed(Input::OnionDialPolicy { on_demand: true });
    stage.feed(Input::Tor { works: true });
    pass(&mut stage, HOUR);
    assert!(dialled(&mut stage).is_empty());
    stage.send_text(&puppet, "are you there?");
    assert_eq!(dialled(&mut stage), [puppet.identity.public()]);
}

// req: TOR-71, REQ-27
#[test]
fn cards_list_our_onion_service_once_it_is_known() {
    let puppet = Puppet::new(1);
    let mut stage = Harness::new();
    import(&mut stage, &puppet, START_MS, onion(1));
    let named = |stage: &Harness| {
        let card = stage.person.mesh.own_contact_card().expect("a card");
        (card.seq(), card.contact().expect("for contacts").onion.clone())
    };
    let waits = |stage: &Harness| {
        stage.person.store.pending_for(&puppet.identity.public(), None, 99).expect("readable").len()
    };
    assert_eq!(named(&stage).1, None);
    let before = waits(&stage);
    stage.feed(Input::OnionUp(onion(9)));
    let (seq, own) = named(&stage);
    assert_eq!(own, Some(onion(9)));
    assert_eq!(waits(&stage), before + 1, "who is away gets the card sealed");
    let id = *stage
        .person
        .store
        .pending_for(&puppet.identity.public(), None, 99)
        .expect("readable")
        .last()
        .expect("one");
    let held = stage.person.store.envelope(&id).expect("readable").expect("held");
    let opened = tortalk_seal::open(&held.envelope, &puppet.sealing, &puppet.identity.public());
    let Body::Card { card } = opened.expect("for the puppet").body().clone() else {
        panic!("a card")
    };
    assert_eq!(Card::parse(&card).expect("ours").seq(), seq);
    // A later run keeps listing it, regardless of Tor's state.
    stage.person.restart();
    stage.feed(Input::Started);
    stage.feed(Input::Tor { works: false });
    stage.feed(Input::OnionUp(onion(9)));
    assert_eq!(named(&stage), (seq, own));
    assert_eq!(waits(&stage), before + 1);
}

// req: TOR-40, TOR-44
#[test]
fn accepted_contacts_alone_may_open_our_onion_service() {
    let (alice, bob, stranger) = (Puppet::new(1), Puppet::new(2), Puppet::new(3));
    let mut stage = Harness::new();
    let keys = |numbers: &[u8]| {
        Some(Access::Contacts(numbers.iter().map(|number| [100 + number; 32]).collect()))
    };
    assert_eq!(stage.person.access.take(), keys(&[]));
    import(&mut stage, &bob, START_MS, onion(2));
    import(&mut stage, &alice, START_MS, onion(1));
    assert_eq!(stage.person.access.take(), keys(&[1, 2]));
    let (link, _) = stage.link(&stranger, Role::Responder);
    stage.frame(link, crate::puppet::as_frame(&stranger.card_with_onion(START_MS, onion(3))));
    assert_eq!(stage.person.access.take(), None, "a stranger's card changes nothing");
    // A new key replaces the old one.
    import(&mut stage, &alice, START_MS + 1, onion(4));
    assert_eq!(stage.person.access.take(), keys(&[2, 4]));
    let (over_tor, _) = stage.link_over_tor(&alice, Role::Responder);
    let (blocked, actions) = stage.person.command(
        Command::SetBlocked { identity: alice.identity.public(), blocked: true },
        stage.now,
    );
    blocked.expect("a contact");
    assert_eq!(closed(&actions, over_tor), Some(ByeReason::Policy));
    assert_eq!(stage.person.access.take(), keys(&[2]));
    set_blocked(&mut stage, &alice, false);
    assert_eq!(stage.person.access.take(), keys(&[2, 4]));
    let identity = bob.identity.public();
    stage.person.command(Command::RemoveContact { identity }, stage.now).0.expect("a contact");
    assert_eq!(stage.person.access.take(), keys(&[4]));
    stage.person.restart();
    stage.feed(Input::Started);
    assert_eq!(stage.person.access.take(), keys(&[4]), "said anew with each start");
    let hide = Command::SetVisibility(Visibility::Nobody);
    stage.person.command(hide, stage.now).0.expect("always possible");
    assert_eq!(stage.person.access.take(), Some(Access::Nobody));
}

// req: TOR-40
#[test]
fn of_very_many_contacts_those_with_the_newest_cards_have_access() {
    let mut stage = Harness::new();
    for number in 0..302_u16 {
        let mut client_auth = [1; 32];
        client_auth[..2].copy_from_slice(&number.to_be_bytes());
        let onion = OnionAddress { client_auth, ..onion(1) };
        // The first two have the oldest cards.
        import(&mut stage, &Puppet::new(number.into()), START_MS + u64::from(number), onion);
    }
    let Some(Access::Contacts(keys)) = stage.person.access.take() else { panic!("no access") };
    assert_eq!((keys.len(), &keys[0][..2]), (300, &[0, 2][..]));
}

// req: TOR-47, TOR-48
#[test]
fn contacts_are_dialled_by_their_newest_card_while_they_are_not_linked() {
    let (alice, bob) = (Puppet::new(1), Puppet::new(2));
    let mut stage = Harness::new();
    import(&mut stage, &alice, START_MS, onion(1));
    import(&mut stage, &alice, START_MS + 1, onion(3));
    import(&mut stage, &bob, START_MS, onion(2));
    let (link, _) = stage.link(&bob, Role::Responder);
    set_blocked(&mut stage, &bob, true);
    stage.feed(Input::LinkDown { link });
    assert!(dialled(&mut stage).is_empty(), "there is no Tor yet");
    stage.feed(Input::Tor { works: true });
    let contact = alice.identity.public();
    let dial = OnionDial { contact, public: [3; 32], port: 45_454 };
    assert_eq!(core::mem::take(&mut stage.person.onion_dials), [dial], "nobody who is blocked");
    let (link, _) = stage.link_over_tor(&alice, Role::Initiator);
    end_dial(&mut stage, &alice);
    pass(&mut stage, HOUR);
    stage.send_text(&alice, "over the link");
    pass(&mut stage, HOUR);
    assert!(dialled(&mut stage).is_empty(), "linked");
    // The original initiator re-establishes the link.
    stage.feed(Input::LinkDown { link });
    assert_eq!(dialled(&mut stage), [contact]);
}

#[test]
fn a_message_that_waits_has_its_recipient_dialled() {
    let puppet = Puppet::new(1);
    let contact = puppet.identity.public();
    let mut stage = idle_stage(&puppet);
    stage.send_text(&puppet, "are you there?");
    assert_eq!(dialled(&mut stage), [contact], "at once");
    // Dials repeat at most an hour apart for as long as the message is pending.
    for _ in 0..20 {
        end_dial(&mut stage, &puppet);
        pass(&mut stage, HOUR);
        assert_eq!(dialled(&mut stage).len(), 1);
    }
    // While Tor is down, no onion service is reachable.
    end_dial(&mut stage, &puppet);
    stage.feed(Input::Tor { works: false });
    pass(&mut stage, 2 * HOUR);
    assert!(dialled(&mut stage).is_empty());
    stage.feed(Input::Tor { works: true });
    assert_eq!(dialled(&mut stage), [contact]);
    let link = stage.introduce(&puppet);
    end_dial(&mut stage, &puppet);
    let pending = stage.person.store.pending_for(&contact, None, 99).expect("readable");
    for id in pending {
        stage.frame(link, crate::puppet::ack(id, tortalk_wire::AckResult::Stored));
    }
    stage.feed(Input::LinkDown { link });
    pass(&mut stage, MINUTE);
    assert!(dialled(&mut stage).is_empty(), "they have all");
}

#[test]
fn a_contact_with_a_new_service_is_dialled_at_once() {
    let (alice, bob) = (Puppet::new(1), Puppet::new(2));
    let mut stage = idle_stage(&alice);
    import(&mut stage, &bob, START_MS, onion(2));
    assert_eq!(dialled(&mut stage), [bob.identity.public()]);
    import(&mut stage, &alice, START_MS + 1, onion(1));
    assert!(dialled(&mut stage).is_empty(), "nothing new");
    import(&mut stage, &alice, START_MS + 2, onion(3));
    assert_eq!(dialled(&mut stage), [alice.identity.public()]);
    set_blocked(&mut stage, &bob, true);
    end_dial(&mut stage, &bob);
    pass(&mut stage, HOUR);
    assert!(dialled(&mut stage).is_empty());
    set_blocked(&mut stage, &bob, false);
    assert_eq!(dialled(&mut stage), [bob.identity.public()]);
}

#[test]
fn a_message_without_a_key_has_its_recipient_dialled_for_one() {
    let puppet = Puppet::new(1);
    let contact = puppet.identity.public();
    let mut stage = idle_stage(&puppet);
    // Their sealing key has expired.
    for _ in 0..29 {
        pass(&mut stage, 24 * HOUR);
    }
    assert!(dialled(&mut stage).is_empty());
    stage.send_text(&puppet, "show me another key");
    assert!(stage.person.store.pending_for(&contact, None, 9).expect("readable").is_empty());
    for _ in 0..5 {
        assert_eq!(dialled(&mut stage), [contact]);
        end_dial(&mut stage, &puppet);
        pass(&mut stage, HOUR);
    }
}

// req: TOR-49
#[test]
fn protocol_violator_over_tor_is_dialled_with_backoff() {
    let puppet = Puppet::new(1);
    let mut stage = Harness::new();
    import(&mut stage, &puppet, START_MS, onion(1));
    stage.feed(Input::Tor { works: true });
    stage.send_text(&puppet, "never taken");
    let bye = |link: LinkId| Input::Frame {
        link,
        frame: Frame::Bye(Bye { reason: ByeReason::Protocol }),
    };
    let mut waited = Vec::new();
    for _ in 0..4 {
        assert_eq!(dialled(&mut stage).len(), 1);
        let (link, _) = stage.link_over_tor(&puppet, Role::Initiator);
        end_dial(&mut stage, &puppet);
        stage.feed(bye(link));
        stage.feed(Input::LinkDown { link });
        let from = stage.now.mono;
        while stage.person.onion_dials.is_empty() {
            pass(&mut stage, Duration::from_secs(10));
        }
        waited.push(stage.now.mono.since(from));
    }
    assert!(waited.is_sorted() && waited[3] > 4 * waited[0], "{waited:?}");
}

#[test]
fn visibility_nobody_makes_no_onion_dials() {
    let puppet = Puppet::new(1);
    let mut stage = Harness::of(TestNode::with_visibility("alice", 1, Visibility::Nobody));
    import(&mut stage, &puppet, START_MS, onion(1));
    stage.feed(Input::Tor { works: true });
    stage.send_text(&puppet, "later");
    pass(&mut stage, HOUR);
    assert!(dialled(&mut stage).is_empty());
    let show = Command::SetVisibility(Visibility::Contacts);
    stage.person.command(show, stage.now).0.expect("always possible");
    assert_eq!(dialled(&mut stage), [puppet.identity.public()]);
}

// req: DSC-27
#[test]
fn a_link_over_tor_keeps_nobody_from_linking_on_the_network() {
    let puppet = Puppet::new(1);
    let mut stage = Harness::new();
    import(&mut stage, &puppet, START_MS, onion(1));
    let (far, _) = stage.link_over_tor(&puppet, Role::Initiator);
    let address = core::net::SocketAddr::from(([192, 0, 2, 9], 3000));
    let heard = Input::Heard { address, instance_id: puppet.instance_id };
    stage.feed(heard.clone());
    assert_eq!(stage.person.dials.len(), 1);
    let (_, actions) = stage.link(&puppet, Role::Initiator);
    assert_eq!(closed(&actions, far), Some(ByeReason::Duplicate));
    stage.feed(Input::Dialled { address, reached: true });
    stage.feed(Input::LinkDown { link: far });
    stage.wait(MINUTE);
    stage.feed(heard);
    assert_eq!(stage.person.dials.len(), 1, "linked where it is faster");
}

// req: TOR-60
#[test]
fn new_cards_during_dials_leave_dial_slots_free() {
    let puppets: Vec<Puppet> = (1..=20).map(Puppet::new).collect();
    let mut stage = Harness::new();
    stage.feed(Input::Tor { works: true });
    for (seq, service) in (START_MS..).zip(1..=8) {
        import(&mut stage, &puppets[0], seq, onion(service));
    }
    let dials = core::mem::take(&mut stage.person.onion_dials);
    assert_eq!(dials.len(), 8, "one for each card");
    for dial in dials {
        stage.feed(Input::OnionDialled(dial));
    }
    for (puppet, service) in puppets.iter().zip(20..).skip(1) {
        import(&mut stage, puppet, START_MS, onion(service));
    }
    assert_eq!(dialled(&mut stage).len(), 8);
}
