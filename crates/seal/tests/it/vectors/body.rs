//! Test vectors for body types (spec/vectors/body.json).

use tortalk_model::bytes::Writer;
use tortalk_seal::{Body, BodyType, ResendRequest};
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};

use super::attachments::{manifest_fields, report_fields};
use super::body_verdict;
use super::signal::{self, signal_fields};

const ABOUT: &str = "`bytes` are the body of a message of type `body_type`. `receipt` says \
    whether the recipient confirms it, `visible` whether it has a place in a chain. Of a receipt \
    `count` is the number of its entries and `last_*` are the fields of the last one; `unknown` \
    is the whole body of a type that version 1 does not know, reserved numbers included. A card \
    is not read here. The vectors `signal-*` apply only to nodes that set feature bit 9; `nat` is \
    the byte as sent, and `candidates` has the bytes of each candidate, public or not.";

// req: NAT-04
#[test]
fn body() {
    let mut vectors = good_bodies();
    vectors.extend(bad_bodies());
    vectors.extend(signal::vectors());
    check("body.json", ABOUT, vectors, run_body);
}

/// These are in a file of their own, because only nodes that set the feature bit have to pass them.
#[test]
fn cancellation() {
    let about = "Bodies of type 7, in the format of body.json, for nodes that set feature bit 5. \
        `count` is the number of counters and `last_counter` is the last one.";
    let notice = |count: u16| {
        let head = Writer::new().raw(&[3; 8]).u16(count);
        (1..=u64::from(count)).fold(head, |writer, counter| writer.u64(2 * counter)).into_vec()
    };
    let vectors = vec![
        good("one", &["DLV-37"], "One cancelled message.", 7, &notice(1)),
        good("256", &["DLV-37"], "The longest notice.", 7, &notice(256)),
        rule("empty", &["SEA-28"], "No counter.", 7, &notice(0)),
        decode("257", &["SEA-28"], "One counter too many.", 7, &notice(257)),
        decode("cut", &["SEA-28"], "A byte is missing.", 7, &notice(2)[..25]),
        decode("trailing", &["SEA-28"], "A byte too many.", 7, &trailing(notice(1))),
    ];
    check("cancellation.json", about, vectors, run_body);
}

#[test]
fn avatars() {
    let about = "Bodies of type 12, in the format of body.json, for nodes that set feature bit 13. \
        `zeros` is a number of zero bytes to append.";
    let revision = 1_767_225_600_000_u64.to_be_bytes();
    let longest = Vector::ok("longest", &["AVT-01"], "A picture is not examined here.");
    let longest = longest.number("body_type", 12).hex("bytes", revision).number("zeros", 12_288);
    let outcome = run_body(&longest).output;
    let vectors = vec![
        good("removal", &["AVT-01"], "No picture.", 12, &revision),
        outcome.into_iter().fold(longest, |vector, (name, value)| vector.gives(&name, value)),
        decode("too-long", &["AVT-01"], "A byte too many.", 12, &revision).number("zeros", 12_289),
        decode("cut", &["SEA-28"], "A byte of the revision is missing.", 12, &revision[1..]),
    ];
    check("avatars.json", about, vectors, run_body);
}

pub(crate) fn run_body(vector: &Vector) -> Outcome {
    let body_type = BodyType(vector.u64("body_type") as u16);
    let zeros = if vector.input.contains_key("zeros") { vector.u64("zeros") } else { 0 };
    match Body::parse(body_type, &[vector.bytes("bytes"), vec![0; zeros as usize]].concat()) {
        Ok(body) => body_outcome(&body),
        Err(error) => body_verdict(error).into(),
    }
}

fn body_outcome(body: &Body) -> Outcome {
    let outcome = Outcome::ok()
        .value("receipt", body.wants_receipt())
        .value("visible", body.is_user_visible());
    with_fields(outcome, body)
}

fn with_fields(outcome: Outcome, body: &Body) -> Outcome {
    match body {
        Body::Text(text) => outcome.value("text", text.as_str()),
        Body::Receipt(entries) => {
            let last = entries.last().expect("at least one");
            outcome
                .value("count", entries.len())
                .hex("last_message_id", last.message_id.as_bytes())
                .hex("last_signed_hash", last.signed_hash.as_bytes())
                .value("last_kind", last.kind as u8)
        }
        Body::ContactRequest { card, text } => {
            outcome.hex("card", card).value("text", text.as_str())
        }
        Body::ContactAccept { request, card } => {
            outcome.hex("request", request.as_bytes()).hex("card", card)
        }
        Body::Card { card } => outcome.hex("card", card),
        Body::ResendRequest(ResendRequest { chain_id, from, to }) => {
            outcome.hex("chain_id", chain_id.as_bytes()).value("from", *from).value("to", *to)
        }
        Body::Cancellation { chain_id, counters } => outcome
            .hex("chain_id", chain_id.as_bytes())
            .value("count", counters.len())
            .value("last_counter", *counters.last().expect("at least one")),
        Body::File(manifest) => manifest_fields(outcome, manifest),
        Body::FileReport(report) => report_fields(outcome, report),
        Body::Signal(signal) => signal_fields(outcome, signal),
        Body::Avatar(avatar) => {
            outcome.value("revision", avatar.revision).value("picture_len", avatar.picture.len())
        }
        Body::Call(_) => unreachable!("the vectors of offers are in call.json"),
        Body::Device(_) => outcome.hex("unknown", body.to_bytes().expect("it was parsed")),
        Body::Group(bytes) | Body::Unknown { bytes, .. } => outcome.hex("unknown", bytes),
        Body::Reply { target, text } => {
            outcome.hex("target", target.as_bytes()).value("text", text.as_str())
        }
        Body::Reaction { target, revision, emoji } => outcome
            .hex("target", target.as_bytes())
            .value("revision", *revision)
            .value("emoji", emoji.as_str()),
        Body::Edit { nonce, revision, text } => outcome
            .hex("nonce", nonce.as_bytes())
            .value("revision", *revision)
            .value("text", text.as_str()),
        Body::Delete { nonce, chain_id, counter } => outcome
            .hex("nonce", nonce.as_bytes())
            .hex("chain_id", chain_id.as_bytes())
            .value("counter", *counter),
        Body::Timed { seconds, inner } => with_fields(outcome, inner)
            .value("seconds", *seconds)
            .value("inner_type", inner.body_type().0),
        Body::TimerChange(timer) | Body::TimerState(timer) => {
            outcome.value("revision", timer.revision).value("seconds", timer.seconds)
        }
    }
}

fn vector(id: &str, req: &[&str], comment: &str, body_type: u16, bytes: &[u8]) -> Vector {
    Vector::ok(id, req, comment).number("body_type", body_type.into()).hex("bytes", bytes)
}

pub(crate) fn good(id: &str, req: &[&str], comment: &str, body_type: u16, bytes: &[u8]) -> Vector {
    let vector = vector(id, req, comment, body_type, bytes);
    let outcome = run_body(&vector);
    outcome.output.into_iter().fold(vector, |vector, (name, value)| vector.gives(&name, value))
}

/// Encodes a receipt with `count` distinct entries of alternating kinds.
fn receipt(count: u16) -> Vec<u8> {
    (0..count)
        .fold(Writer::new().u16(count), |writer, i| {
            let byte = i as u8;
            writer.raw(&[byte; 32]).raw(&[!byte; 32]).u8(1 + byte % 2)
        })
        .into_vec()
}

fn request(text: &[u8], card: &[u8]) -> Vec<u8> {
    Writer::new().bytes16(text).raw(card).into_vec()
}

fn accept(card: &[u8]) -> Vec<u8> {
    Writer::new().raw(&[7; 32]).raw(card).into_vec()
}

fn resend(from: u64, to: u64) -> Vec<u8> {
    Writer::new().raw(&[3; 8]).u64(from).u64(to).into_vec()
}

fn good_bodies() -> Vec<Vector> {
    vec![
        good("text", &["SEA-30"], "Text in several scripts.", 1, "héllo мир 你好".as_bytes()),
        good("text-empty", &["SEA-30"], "Text may be empty.", 1, b""),
        good("receipt-one", &["SEA-31", "DLV-06"], "One message.", 2, &receipt(1)),
        good("receipt-256", &["SEA-31", "DLV-06"], "The longest receipt.", 2, &receipt(256)),
        good("request", &["SEA-33"], "A few words and a card.", 3, &request(b"hi", b"card")),
        good(
            "request-longest-text",
            &["SEA-33"],
            "1,024 bytes of text.",
            3,
            &request(&[b'x'; 1024], b"card"),
        ),
        good(
            "accept",
            &["SEA-34"],
            "The id of the request, and the accepter's card.",
            4,
            &accept(b"card"),
        ),
        good("card", &["SEA-34"], "A newer card.", 5, b"card"),
        good("card-8128", &["SEA-34"], "The largest card.", 5, &[1; 8128]),
        good("resend-one", &["SEA-35"], "One missing message.", 6, &resend(9, 9)),
        good("resend-range", &["SEA-35"], "Six missing messages.", 6, &resend(4, 9)),
        good("unknown", &["SEA-36"], "A later version's body is kept.", 0x7f00, b"\xff"),
        good("unknown-critical", &["SEA-37"], "This one is not confirmed.", 0x8010, b"\xff"),
        good(
            "critical-text",
            &["SEA-37"],
            "The critical bit makes another number: this is not text.",
            0x8001,
            b"\xff",
        ),
    ]
}

pub(crate) fn decode(
    id: &str,
    req: &[&str],
    comment: &str,
    body_type: u16,
    bytes: &[u8],
) -> Vector {
    Vector { expect: Verdict::Decode, ..vector(id, req, comment, body_type, bytes) }
}

pub(crate) fn rule(id: &str, req: &[&str], comment: &str, body_type: u16, bytes: &[u8]) -> Vector {
    Vector { expect: Verdict::Rule, ..vector(id, req, comment, body_type, bytes) }
}

pub(crate) fn trailing(mut bytes: Vec<u8>) -> Vec<u8> {
    bytes.push(0);
    bytes
}

fn bad_bodies() -> Vec<Vector> {
    let of_kind = |kind: u8| [&receipt(1)[..66], &[kind]].concat();
    vec![
        decode("text-latin-1", &["SEA-30"], "An umlaut in another encoding.", 1, b"f\xfcr"),
        decode("text-cut", &["SEA-30"], "The last character is cut.", 1, b"ab\xc3"),
        decode("text-surrogate", &["SEA-30"], "Half a surrogate pair.", 1, b"\xed\xa0\x80"),
        decode("text-overlong", &["SEA-30"], "A zero in two bytes.", 1, b"\xc0\x80"),
        decode("receipt-empty", &["SEA-28"], "No count.", 2, b""),
        rule("receipt-of-nothing", &["SEA-31"], "A count of 0.", 2, &[0, 0]),
        decode("receipt-257", &["SEA-31"], "A count of 257.", 2, &receipt(257)),
        decode(
            "receipt-65535",
            &["SEA-31"],
            "The largest count and one entry.",
            2,
            &[&[0xff, 0xff], &receipt(1)[2..]].concat(),
        ),
        decode("receipt-cut", &["SEA-28"], "The kind is missing.", 2, &receipt(1)[..66]),
        decode("receipt-trailing", &["SEA-28"], "A byte too many.", 2, &trailing(receipt(1))),
        rule("receipt-kind-0", &["SEA-32"], "There is no kind 0.", 2, &of_kind(0)),
        rule("receipt-kind-3", &["SEA-32"], "There is no kind 3.", 2, &of_kind(3)),
        decode(
            "request-text-too-long",
            &["SEA-33"],
            "1,025 bytes of text.",
            3,
            &request(&[b'x'; 1025], b"card"),
        ),
        decode("request-text-cut", &["SEA-33"], "The text is cut.", 3, b"\x00\x09hi"),
        decode("request-not-utf8", &["SEA-33"], "No text.", 3, &request(b"\xff", b"card")),
        decode("request-no-card", &["SEA-34"], "No card follows.", 3, &request(b"hi", b"")),
        decode(
            "request-card-too-long",
            &["SEA-34"],
            "A card of 8,129 bytes.",
            3,
            &request(b"", &[1; 8129]),
        ),
        decode("accept-id-cut", &["SEA-28"], "A byte of the id is missing.", 4, &[7; 31]),
        decode("accept-no-card", &["SEA-34"], "An id and no card.", 4, &accept(b"")),
        decode(
            "accept-card-too-long",
            &["SEA-34"],
            "A card of 8,129 bytes.",
            4,
            &accept(&[1; 8129]),
        ),
        decode("card-empty", &["SEA-34"], "No card.", 5, b""),
        decode("card-too-long", &["SEA-34"], "A card of 8,129 bytes.", 5, &[1; 8129]),
        rule("resend-backwards", &["SEA-35"], "It ends before it starts.", 6, &resend(9, 8)),
        decode("resend-cut", &["SEA-28"], "A byte is missing.", 6, &resend(4, 9)[..23]),
        decode("resend-trailing", &["SEA-28"], "A byte too many.", 6, &trailing(resend(4, 9))),
    ]
}
