//! Certificates, and the items about devices in cards.

use tortalk_keys::MailboxSecret;
use tortalk_keys::card::{
    Card, CardDraft, CardKind, ContactPart, MailboxKind, MailboxSigner, SealingKeyEntry,
};
use tortalk_keys::device::Certificate;
use tortalk_model::bytes::Writer;
use tortalk_model::{DeviceId, IdentityKey, UnixMillis};
use tortalk_seal::SealingSecret;
use tortalk_testkit::hex;
use tortalk_testkit::vectors::{Outcome, Vector, Verdict};

use super::{NOW, changed, key, secret};

const PERSON: u8 = 1;
const DEVICE: u8 = 7;
const UNTIL: u64 = NOW + 28 * 24 * 3_600_000;

pub(super) fn vectors() -> Vec<Vector> {
    [certificates(), cards()].concat()
}

pub(super) fn run_certificate(vector: &Vector) -> Outcome {
    let (bytes, device) = (vector.bytes("certificate"), vector.array("device"));
    match Certificate::parse(&bytes, &IdentityKey::from_bytes(device)) {
        Some(it) => Outcome::ok().hex("person", it.person.as_bytes()).value("until", it.until.0),
        None if bytes.len() != 104 => Verdict::Decode.into(),
        None if bytes.starts_with(&device) => Verdict::Rule.into(),
        None => Verdict::Signature.into(),
    }
}

pub(super) fn run_card(vector: &Vector) -> Outcome {
    let card = Card::parse(&vector.bytes("card")).expect("a valid card");
    let person = card.certificate().map(|it| hex::encode(it.person.as_bytes()));
    if card.is_of_device() && person.is_none() {
        return Verdict::Signature.into();
    }
    let devices = Vec::from_iter(card.devices().iter().map(|one| hex::encode(one.as_bytes())));
    Outcome::ok().value("devices", devices).value("device_of", person)
}

fn certificate(device: u8) -> Vec<u8> {
    Certificate::sign(&secret(PERSON), &secret(device).public(), UnixMillis(UNTIL)).to_bytes()
}

fn certificates() -> Vec<Vector> {
    use Verdict::{Decode, Ok, Rule, Signature};
    let good = certificate(DEVICE);
    let case = |id: &str, comment, expect, bytes: &[u8], device| {
        let vector = Vector::refused(&format!("certificate-{id}"), &["DEV-03"], comment, expect);
        vector.text("op", "certificate").hex("certificate", bytes).hex("device", key(device))
    };
    let other_person = [&key(4), &good[32..]].concat();
    vec![
        case("valid", "For 28 days.", Ok, &good, DEVICE)
            .gives_hex("person", key(PERSON))
            .gives("until", UNTIL),
        case("other-device", "Shown by another device.", Signature, &good, 8),
        case("other-person", "The person is replaced.", Signature, &other_person, DEVICE),
        case("extended", "The end is moved.", Signature, &changed(&good, 34, 2), DEVICE),
        case("unsigned", "Zeros.", Signature, &[&good[..40], &[0; 64]].concat(), DEVICE),
        case("own", "The person is its own device.", Rule, &certificate(PERSON), PERSON),
        case("short", "A byte is missing.", Decode, &good[..103], DEVICE),
        case("long", "A byte follows.", Decode, &[&good[..], &[0]].concat(), DEVICE),
    ]
}

fn cards() -> Vec<Vector> {
    use CardKind::{Contact, Intro};
    let keys = [7, 8, 9, 10].map(key).concat();
    let lists = |id, comment, kind, value: &[u8], count: usize| {
        Vector::ok(id, &["DEV-02"], comment)
            .text("op", "card")
            .hex("card", card(PERSON, kind, 10, value))
            .gives("devices", Vec::from_iter(keys.chunks(32).take(count).map(hex::encode)))
            .gives("device_of", None::<String>)
    };
    let claims = |id, comment, expect, value: &[u8]| {
        let vector = Vector::refused(id, &["DEV-03"], comment, expect);
        vector.text("op", "card").hex("card", card(DEVICE, Intro, 11, value))
    };
    vec![
        lists("card-four", "The fourth key is no device.", Contact, &keys, 3),
        lists("card-rest", "An incomplete key is ignored.", Contact, &keys[..63], 1),
        lists("card-intro", "An intro card lists nobody.", Intro, &keys[..32], 0),
        claims("card-of-device", "A linked device's card.", Verdict::Ok, &certificate(DEVICE))
            .gives("devices", Vec::<String>::new())
            .gives_hex("device_of", key(PERSON)),
        claims(
            "card-borrowed",
            "Another device's certificate.",
            Verdict::Signature,
            &certificate(8),
        ),
    ]
}

/// Returns a card whose `ext` has one item.
fn card(owner: u8, kind: CardKind, item_type: u16, value: &[u8]) -> Vec<u8> {
    let device_id = DeviceId::from_bytes([0xd1; 8]);
    let public = SealingSecret::from_seed([5; 32]).public().as_bytes().to_vec();
    let public = public.into_boxed_slice().try_into().expect("a key of suite 1");
    let (not_before, not_after) = (UnixMillis(NOW), UnixMillis(UNTIL));
    let part = ContactPart { deposit_key: [8; 32], read_key: [9; 32], relays: vec![], onion: None };
    let draft = CardDraft {
        device_id,
        seq: NOW,
        name: "Ada".to_owned(),
        sealing_keys: vec![SealingKeyEntry { device_id, not_before, not_after, public }],
        contact: (kind == CardKind::Contact).then_some(part),
        features: vec![4],
        ext: Writer::new().u16(item_type).bytes16(value).into_vec(),
    };
    let [intro, contact] = [2, 3].map(|seed| MailboxSecret::from_seed([seed; 32]));
    let signers = [(MailboxKind::Intro, &intro), (MailboxKind::Contact, &contact)]
        .map(|(kind, secret)| MailboxSigner { kind, device_id, secret });
    let signers = &signers[..=usize::from(kind == CardKind::Contact)];
    Card::sign(draft, &secret(owner), signers).expect("a good card").into_bytes()
}
