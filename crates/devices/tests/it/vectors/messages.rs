//! Bodies, copies, parts and bells.

use tortalk_devices::{Devices, Item, bell_key};
use tortalk_model::bytes::Writer;
use tortalk_model::hash::labelled;
use tortalk_model::message_id::message_id;
use tortalk_model::{IdentityKey, MessageId, Nonce, UnixMillis};
use tortalk_seal::{Body, BodyType, parse_copy};
use tortalk_testkit::hex;
use tortalk_testkit::vectors::{Outcome, Vector, Verdict};

use super::{NOW, changed, item, key, secret, signed};

pub(super) fn vectors() -> Vec<Vector> {
    let hash = labelled(b"tortalk/v1/device-bell\0", &[&[7; 32], &key(7)]);
    let bell = Vector::ok("bell", &["DEV-26"], "The purge key of a bell.").text("op", "bell");
    let bell = bell.hex("message_id", [7; 32]).hex("device", key(7)).gives_hex("purge_key", hash);
    [bodies(), copies(), parts(), vec![bell]].concat()
}

pub(super) fn run_body(vector: &Vector) -> Outcome {
    let bytes = vector.bytes("bytes");
    let Ok(ref parsed @ Body::Device(ref body)) = Body::parse(BodyType(22), &bytes) else {
        return Verdict::Decode.into();
    };
    assert_eq!(parsed.to_bytes(), Ok(bytes));
    Outcome::ok()
        .value("flags", body.flags)
        .value("cards", Vec::from_iter(body.cards.iter().map(hex::encode)))
        .hex("items", &body.items)
        .value("receipt", parsed.wants_receipt())
}

pub(super) fn run_copy(vector: &Vector) -> Outcome {
    parse_copy(&vector.bytes("signed")).map_or_else(
        || Verdict::Rule.into(),
        |copy| Outcome::ok().hex("message_id", copy.message_id().as_bytes()),
    )
}

pub(super) fn run_parts(vector: &Vector) -> Outcome {
    let mut parts = Devices::load(&[]).parts;
    let whole = Item::parse_all(&vector.bytes("items")).into_iter().find_map(|item| match item {
        Some(Item::Part(part)) => parts.add(secret(7).public(), part, UnixMillis(NOW)),
        _ => None,
    });
    whole.map_or_else(|| Verdict::Rule.into(), |whole| Outcome::ok().hex("whole", whole))
}

pub(super) fn run_bell(vector: &Vector) -> Outcome {
    let message = MessageId::from_bytes(vector.array("message_id"));
    let key = bell_key(&message, &IdentityKey::from_bytes(vector.array("device")));
    Outcome::ok().hex("purge_key", key.as_bytes())
}

fn bodies() -> Vec<Vector> {
    let case = |id: &str, comment, expect, bytes: &[u8]| {
        let vector = Vector::refused(&format!("body-{id}"), &["DEV-05"], comment, expect);
        vector.text("op", "body").hex("bytes", bytes)
    };
    let encode = |flags, count: u8, items: &[u8]| {
        [&[flags, count], &*[0, 1, 0xcc].repeat(count.into()), items].concat()
    };
    let valid = |id, comment, (flags, count), items: &[u8], receipt: bool| {
        case(id, comment, Verdict::Ok, &encode(flags, count, items))
            .gives("flags", flags)
            .gives("cards", vec!["cc"; count.into()])
            .gives_hex("items", items)
            .gives("receipt", receipt)
    };
    let refused = |id, comment, bytes: &[u8]| case(id, comment, Verdict::Decode, bytes);
    vec![
        valid("copy", "The example.", (2, 0), &item(105, &blob(&signed(1, b"hi"))), true),
        valid("bell", "A bell gets no receipt.", (9, 0), &[], false),
        valid("four-cards", "Cards and items are checked later.", (0xf0, 4), &[1], true),
        refused("five-cards", "One card too many.", &encode(0, 5, &[])),
        refused("empty", "No flags.", &[]),
        refused("no-count", "Only flags.", &[0]),
        refused("empty-card", "A card without bytes.", &[0, 1, 0, 0]),
        refused("short-card", "The card is cut.", &[0, 1, 0, 2, 0xcc]),
    ]
}

fn blob(bytes: &[u8]) -> Vec<u8> {
    Writer::new().bytes32(bytes).into_vec()
}

fn copies() -> Vec<Vector> {
    let case = |id: &str, comment, expect, bytes: &[u8]| {
        let vector = Vector::refused(&format!("copy-{id}"), &["DEV-17"], comment, expect);
        vector.text("op", "copy").hex("signed", bytes)
    };
    let id = message_id(&secret(1).public(), &secret(4).public(), &Nonce::from_bytes([6; 16]));
    let valid = |name, comment, bytes: &[u8]| {
        case(name, comment, Verdict::Ok, bytes).gives_hex("message_id", id.as_bytes())
    };
    let refused = |id, comment, bytes: &[u8]| case(id, comment, Verdict::Rule, bytes);
    let (text, deletion) = (signed(1, b"hi"), signed(0x8014, &[0; 32]));
    let receipt = [&[0, 1][..], &[7; 64], &[1]].concat();
    vec![
        valid("text", "A text that a linked device has written.", &text),
        valid(
            "numbered",
            "The main device's has a counter, and the same id.",
            &changed(&text, 113, 1),
        ),
        valid("deletion", "An action.", &deletion),
        refused("numbered-action", "An action has no counter.", &changed(&deletion, 113, 1)),
        refused("receipt", "Neither visible nor an action.", &signed(2, &receipt)),
        refused("card", "Neither visible nor an action.", &signed(5, &[0xcc])),
        refused("nested", "A device message.", &signed(22, &[0, 0])),
        refused("layout", "An unknown layout.", &changed(&text, 0, 2)),
        refused("group", "The audience is a group.", &changed(&text, 1, 1)),
        refused("short", "The header is cut.", &text[..115]),
        refused("bad-text", "Not UTF-8.", &signed(1, &[0xff])),
    ]
}

fn parts() -> Vec<Vector> {
    let whole = item(103, &[7; 32]);
    let hash = labelled(b"tortalk/v1/device-item\0", &[&whole]);
    let part = |index, count, bytes: &[u8]| {
        item(112, Writer::new().raw(&hash).u16(index).u16(count).bytes32(bytes).as_slice())
    };
    let case = |id: &str, comment, expect, parts: &[&[u8]]| {
        let vector = Vector::refused(&format!("parts-{id}"), &["DEV-14"], comment, expect);
        vector.text("op", "parts").hex("items", parts.concat())
    };
    // The first part has everything, and the others are empty.
    let many = |count| {
        let bytes = |index| if index == 0 { &whole[..] } else { &[] };
        Vec::from_iter((0..count).flat_map(|index| part(index, count, bytes(index))))
    };
    let (first, second) = (part(0, 2, &whole[..20]), part(1, 2, &whole[20..]));
    vec![
        case(
            "reversed",
            "Order and repetition do not matter.",
            Verdict::Ok,
            &[&second, &second, &first],
        )
        .gives_hex("whole", &whole),
        case("16", "The most parts.", Verdict::Ok, &[&many(16)]).gives_hex("whole", &whole),
        case("17", "One part too many.", Verdict::Rule, &[&many(17)]),
        case("missing", "One part twice.", Verdict::Rule, &[&first, &first]),
        case("changed", "Another hash.", Verdict::Rule, &[&first, &part(1, 2, &[8; 17])]),
        case("none", "A count of 0.", Verdict::Rule, &[&part(0, 0, &whole)]),
    ]
}
