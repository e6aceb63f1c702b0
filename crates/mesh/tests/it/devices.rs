//! Validation of messages and requests from linked devices (spec/devices.md).

use tortalk_keys::card::Items;
use tortalk_keys::device::Certificate;
use tortalk_keys::invite::Invite;
use tortalk_keys::link_auth::Role;
use tortalk_mesh::{DeviceCommand, DeviceNews, Input, LinkId};
use tortalk_model::UnixMillis;
use tortalk_model::limits::CONTACT_BYTES_PER_DAY;
use tortalk_seal::{Body, DeviceBody};
use tortalk_wire::{AckResult, RefusalReason};

use crate::puppet::{Harness, Puppet, msg, refused};
use crate::test_node::{START_MS, TestNode, WEEK_MS};

const NOT_FOR_ME: AckResult = refused(RefusalReason::NotForMe);

fn certified_device(seed: u64, person: &Puppet) -> Puppet {
    let (mut device, until) = (Puppet::new(seed), UnixMillis(START_MS + WEEK_MS));
    let certificate = Certificate::sign(&person.identity, &device.identity.public(), until);
    device.ext = Items::of(&[]).device_of(&certificate).to_ext();
    device
}

/// Returns a person, and a device that their card lists.
fn person_with_device() -> (Puppet, Puppet) {
    let mut person = Puppet::new(1);
    let device = certified_device(2, &person);
    person.ext = Items::of(&[]).devices(&[device.identity.public()]).to_ext();
    (person, device)
}

fn send(stage: &mut Harness, link: LinkId, from: &mut Puppet, body: Body) -> AckResult {
    let message = from.message(stage.person.identity(), body);
    let envelope = from.seal(&stage.person, &message);
    stage.hand_over(link, envelope.as_bytes()).result
}

fn introduce(stage: &mut Harness, link: LinkId, device: &mut Puppet) -> AckResult {
    let cards = vec![device.card(START_MS, true).into_bytes()];
    send(stage, link, device, Body::Device(DeviceBody::new(0, cards, Vec::new())))
}

// req: DEV-06
#[test]
fn the_card_in_its_first_message_introduces_only_a_listed_device() {
    let (person, mut listed) = person_with_device();
    let (mut stage, link) = Harness::with_contact(&person);
    assert_eq!(introduce(&mut stage, link, &mut certified_device(3, &person)), NOT_FOR_ME);
    assert_eq!(introduce(&mut stage, link, &mut listed), AckResult::Stored);
    let devices = stage.person.mesh.devices_of(&person.identity.public());
    assert_eq!(devices, [listed.identity.public()]);
}

// req: DEV-07
#[test]
fn a_device_that_an_invite_names_needs_a_certificate() {
    let person = Puppet::new(1);
    let devices = [(certified_device(2, &person), AckResult::Stored), (Puppet::new(3), NOT_FOR_ME)];
    for (mut device, expected) in devices {
        let mut stage = Harness::new();
        stage.add(&person);
        let (identity, intro_mailbox) = (device.identity.public(), device.intro.public());
        let invite = Invite::Full { identity, intro_mailbox, read_key: [2; 32], relays: vec![] };
        let ask = DeviceCommand::Ask {
            device: identity,
            person: person.identity.public(),
            invite: invite.to_bytes(),
            text: String::new(),
        };
        let now = stage.now;
        stage.person.call(now, |mesh, store| mesh.run_for_devices(ask, now, store).unwrap().1);
        let (link, _) = stage.link(&device, Role::Responder);
        let card = device.card(START_MS, true).into_bytes();
        assert_eq!(send(&mut stage, link, &mut device, Body::Card { card }), expected);
    }
}

// req: DEV-08
#[test]
fn a_text_that_a_device_has_signed_is_refused() {
    let (person, mut device) = person_with_device();
    let (mut stage, link) = Harness::with_contact(&person);
    assert_eq!(introduce(&mut stage, link, &mut device), AckResult::Stored);
    assert_eq!(send(&mut stage, link, &mut device, Body::Text("mine".into())), NOT_FOR_ME);
}

// req: DEV-15
#[test]
fn device_messages_count_towards_a_contacts_quota() {
    const SIZE: u64 = 30_000;
    let mut person = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&person);
    let body = DeviceBody::new(DeviceBody::ONCE, Vec::new(), vec![7; SIZE as usize]);
    let most = CONTACT_BYTES_PER_DAY / SIZE;
    let first_refused = (0..=most).find(|_| {
        stage.person.mesh.take_device_news();
        let result = send(&mut stage, link, &mut person, Body::Device(body.clone()));
        result == refused(RefusalReason::Quota)
    });
    assert!(first_refused.is_some_and(|at| at > most * 9 / 10), "{first_refused:?} of {most}");
}

// req: DEV-33
#[test]
fn the_request_of_a_further_device_is_kept_and_not_shown() {
    let ((mut person, mut device), mut stage) = (person_with_device(), Harness::new());
    let links = [&person, &device].map(|puppet| stage.link(puppet, Role::Responder).0);
    let first = person.request(&stage.person, "hello", START_MS);
    stage.frame(links[0], msg(&person.seal_for_intro(&stage.person, &first)));

    let second = device.request(&stage.person, "me too", START_MS + 1);
    let frame = msg(&device.seal_for_intro(&stage.person, &second));
    // The driver stores this card, so the harness would report it as lost.
    let TestNode { mesh, store, .. } = &mut stage.person;
    mesh.handle(Input::Frame { link: links[1], frame }, stage.now, &*store).unwrap();
    let is_its_card = |news: &DeviceNews| {
        matches!(news, DeviceNews::RequestCard(of, card)
            if (*of, card.identity()) == (person.identity.public(), device.identity.public()))
    };
    assert!(mesh.take_device_news().iter().any(is_its_card));
    assert!(mesh.requests().map(|request| &request.text).eq(["hello"]));
}
