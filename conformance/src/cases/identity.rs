//! Invalid cards that a stranger presents on a link (`spec/identity.md` 4.2, in that order;
//! `spec/README.md` for the rules common to all layouts). The receiver ends the link with
//! `Bye{PROTOCOL}` (GSP-11). The control is the same card without the defect.

pub mod cards;

use crate::cases::link_frames::{ExpectedEnd, FrameCase, FrameContext, FrameInput, InputVariant};
use crate::peer::odd_signatures::{LARGE_OVER_P, NEUTRAL, NEUTRAL_OVER_P, mixed_key, sign_mixed};
use crate::peer::signature_of_neutral;
use crate::people::Person;
use crate::stack::card::{Card, MailboxEntry, OnionEntry};
use crate::stack::crypto::{public, sign};
use crate::stack::frame::Frame;
use crate::stack::proofs::sign_owner;
use crate::stack::relay::{Authority, RelayEntry};
use crate::stack::v1;

/// Returns a card frame of the given kind, with its fields changed before signing.
fn altered_card(desk: &FrameContext<'_>, kind: u8, change: fn(&mut Card, &Person)) -> Vec<u8> {
    let mut card = desk.person.card(kind, desk.now);
    if desk.make == InputVariant::Bad {
        change(&mut card, desk.person);
    }
    card_frame(card.signed(&desk.person.identity_seed))
}

/// The same, with the encoded bytes changed before signing.
fn patched_card(desk: &FrameContext<'_>, change: fn(&mut Vec<u8>)) -> Vec<u8> {
    let mut bytes = desk.person.card(0, desk.now).unsigned();
    if desk.make == InputVariant::Bad {
        change(&mut bytes);
    }
    let signature = sign(&desk.person.identity_seed, "sign/card", &[&bytes]);
    card_frame([bytes.as_slice(), &signature].concat())
}

/// Returns a card whose contact part lists one relay, which is valid in the control.
fn with_relay(desk: &FrameContext<'_>, change: fn(&mut RelayEntry)) -> Vec<u8> {
    let mut card = desk.person.card(1, desk.now);
    let mut relay = RelayEntry {
        authority: Authority::host("relay.example", 443),
        key: public(&desk.person.deposit_key),
    };
    if desk.make == InputVariant::Bad {
        change(&mut relay);
    }
    if let Some(part) = &mut card.contact {
        part.relays.push(relay);
    }
    card_frame(card.signed(&desk.person.identity_seed))
}

fn card_frame(card: Vec<u8>) -> Vec<u8> {
    Frame::Card(v1::Card { card }).bytes()
}

fn mailbox(person: &Person, kind: u8, seed: &[u8; 32]) -> MailboxEntry {
    MailboxEntry {
        kind,
        device_id: person.device_id,
        mailbox: public(seed),
        ownership_signature: sign_owner(seed, &person.identity(), kind),
    }
}

/// Sets the intro mailbox to a key that has no known secret and for which any signature verifies.
fn neutral_mailbox(card: &mut Card, person: &Person, key: [u8; 32]) {
    card.mailboxes[0].mailbox = key;
    card.mailboxes[0].ownership_signature = signature_of_neutral(&person.intro_seed);
}

fn mixed_mailbox(card: &mut Card, person: &Person) {
    let seed = &person.intro_seed;
    card.mailboxes[0].mailbox = mixed_key(seed);
    card.mailboxes[0].ownership_signature =
        sign_mixed(seed, "sign/mailbox-owner", &[&person.identity(), &[0]]);
}

const fn invalid_case(
    id: &'static str,
    req: &'static str,
    about: &'static str,
    make: fn(&FrameContext<'_>) -> Vec<u8>,
) -> FrameCase {
    FrameCase { id, req, about, wrong: FrameInput::Plain(make), end: ExpectedEnd::ByeMust }
}

const fn valid_case(
    id: &'static str,
    req: &'static str,
    about: &'static str,
    make: fn(&FrameContext<'_>) -> Vec<u8>,
) -> FrameCase {
    FrameCase { end: ExpectedEnd::StaysUp, ..invalid_case(id, req, about, make) }
}

/// The cases of this module. "Refused" means `Bye{PROTOCOL}`.
#[rustfmt::skip] // a table
pub const CASES: &[FrameCase] = &[
    invalid_case("card.short", "CNV-04", "A card that is truncated inside its name. Refused.",
        |d| patched_card(d, |b| b.truncate(52))),
    invalid_case("card.last-zero", "CNV-04",
        "A card whose last byte is 0, without that byte. Refused.",
        |d| {
            let card = |seq| d.person.card_bytes(0, seq);
            // One signature in 16 ends in a zero byte.
            let mut card = (d.now..).map(card).find(|c| c.ends_with(&[0])).unwrap_or_default();
            if d.make == InputVariant::Bad { card.pop(); }
            card_frame(card)
        }),
    invalid_case("card.trailing", "CNV-05", "A signed byte after the last field. Refused.",
        |d| patched_card(d, |b| b.push(0))),
    invalid_case("card.more-behind", "CNV-05", "A trailing byte after the signature. Refused.",
        |d| {
            let mut card = d.person.card_bytes(0, d.now);
            if d.make == InputVariant::Bad { card.push(0); }
            card_frame(card)
        }),
    invalid_case("card.name-65", "CNV-05", "A name of 65 bytes. Refused.",
        |d| altered_card(d, 0, |c, _| c.name = vec![b'a'; 65])),
    invalid_case("card.features-257", "CNV-05", "Features of 257 bytes. Refused.",
        |d| altered_card(d, 0, |c, _| c.features = vec![0; 257])),
    invalid_case("card.ext-1025", "CNV-05", "An extension of 1,025 bytes. Refused.",
        |d| altered_card(d, 0, |c, _| c.ext = vec![0; 1025])),
    invalid_case("card.five-keys", "CNV-05", "Five sealing keys. Refused.",
        |d| altered_card(d, 0, |c, _| c.sealing = vec![c.sealing[0].clone(); 5])),
    invalid_case("card.length-narrow", "CNV-02",
        "The length of the extension in one byte instead of two. Refused.",
        |d| patched_card(d, |b| b.truncate(b.len() - 1))),
    invalid_case("card.length-swapped", "CNV-03",
        "A feature byte whose length is little-endian. Refused.",
        |d| patched_card(d, |b| { let at = b.len() - 4; b.splice(at.., [1, 0, 7, 0, 0]); })),
    invalid_case("card.layout-255", "CNV-06", "Layout 255. Refused.",
        |d| altered_card(d, 0, |c, _| c.layout = 255)),
    invalid_case("card.layout-2", "IDN-28", "Layout 2. Refused.",
        |d| altered_card(d, 0, |c, _| c.layout = 2)),
    invalid_case("card.kind-2", "IDN-29", "Kind 2. Refused.",
        |d| altered_card(d, 0, |c, _| c.kind = 2)),
    invalid_case("card.no-key", "IDN-30", "No sealing key. Refused.",
        |d| altered_card(d, 0, |c, _| c.sealing.clear())),
    invalid_case("card.no-mailbox", "IDN-31", "No mailbox. Refused.",
        |d| altered_card(d, 0, |c, _| c.mailboxes.clear())),
    invalid_case("card.mailbox-kind-2", "IDN-32", "A second mailbox, of kind 2. Refused.",
        |d| altered_card(d, 0, |c, p| c.mailboxes.push(mailbox(p, 2, &p.contact_seed)))),
    invalid_case("card.mailbox-kind-3", "IDN-32",
        "A second mailbox, of kind 3, whose key signed for an intro mailbox. Refused.",
        |d| altered_card(d, 0, |c, p| {
            c.mailboxes.push(MailboxEntry { kind: 3, ..mailbox(p, 0, &p.contact_seed) });
        })),
    invalid_case("card.onion-flag-2", "IDN-33", "The onion flag is 2. Refused.",
        |d| {
            let mut bytes = d.person.card(1, d.now).unsigned();
            // The flag, and two empty fields of two bytes each.
            let flag = bytes.len() - 5;
            if d.make == InputVariant::Bad { bytes[flag] = 2; }
            let signature = sign(&d.person.identity_seed, "sign/card", &[&bytes]);
            card_frame([bytes.as_slice(), &signature].concat())
        }),
    invalid_case("card.relay-kind-3", "IDN-21", "A relay of kind 3. Refused.",
        |d| with_relay(d, |r| { r.authority.kind = 3; r.authority.address = vec![7; 32]; })),
    invalid_case("card.relay-upper", "IDN-22", "A relay's name with an upper-case letter. Refused.",
        |d| with_relay(d, |r| r.authority.address[0] = b'R')),
    invalid_case("card.relay-empty", "IDN-22", "A relay without a name. Refused.",
        |d| with_relay(d, |r| r.authority.address.clear())),
    invalid_case("card.relay-onion-name", "IDN-23",
        "A relay's host name that ends in .onion and a dot. Refused.",
        |d| with_relay(d, |r| r.authority.address = b"relay.onion.".to_vec())),
    invalid_case("card.relay-onion-31", "IDN-24", "An onion service's key of 31 bytes. Refused.",
        |d| with_relay(d, |r| { r.authority.kind = 2; r.authority.address = vec![7; 31]; })),
    invalid_case("card.relay-port-0", "IDN-25", "A relay's port 0. Refused.",
        |d| with_relay(d, |r| r.authority.port = 0)),
    invalid_case("card.onion-port-0", "IDN-25", "An onion service's port 0. Refused.",
        |d| altered_card(d, 1, |c, p| if let Some(part) = &mut c.contact {
            part.onion = Some(OnionEntry { onion: public(&p.read_key), port: 0,
                                           client_auth: p.read_key });
        })),
    invalid_case("card.name-not-utf8", "IDN-35", "A name that is not UTF-8. Refused.",
        |d| altered_card(d, 0, |c, _| c.name = vec![b'Z', 0xfc])),
    invalid_case("card.relay-key-small", "IDN-01", "A relay key of small order. Refused.",
        |d| with_relay(d, |r| r.key = NEUTRAL)),
    invalid_case("card.relay-key-over-p", "CNV-10",
        "A relay key whose y is written as p + 3, a point of large order. Refused.",
        |d| with_relay(d, |r| r.key = LARGE_OVER_P)),
    invalid_case("card.mailbox-over-p", "CNV-10",
        "A mailbox that is the neutral point with y = p + 1; its signature verifies. Refused.",
        |d| altered_card(d, 0, |c, p| neutral_mailbox(c, p, NEUTRAL_OVER_P))),
    invalid_case("card.mailbox-neutral", "CNV-11",
        "A mailbox that is the neutral point; its signature verifies. Refused.",
        |d| altered_card(d, 0, |c, p| neutral_mailbox(c, p, NEUTRAL))),
    valid_case("card.mailbox-mixed", "CNV-16",
        "A mailbox and an R that each include a point of order 8. Accepted.",
        |d| altered_card(d, 0, mixed_mailbox)),
    invalid_case("card.name-turned", "IDN-36",
        "U+202E, a right-to-left override, in the name. Refused.",
        |d| altered_card(d, 0, |c, _| c.name = "Zed\u{202e}deZ".into())),
    invalid_case("card.name-tag", "IDN-36", "U+E0041, an invisible tag, in the name. Refused.",
        |d| altered_card(d, 0, |c, _| c.name = "Zed\u{e0041}".into())),
    invalid_case("card.name-two-lines", "IDN-36", "A line feed in the name. Refused.",
        |d| altered_card(d, 0, |c, _| c.name = b"Zed\nAda".to_vec())),
    invalid_case("card.window-empty", "IDN-37",
        "A sealing key with an empty validity window. Refused.",
        |d| altered_card(d, 0, |c, _| c.sealing[0].not_after = c.sealing[0].not_before)),
    invalid_case("card.window-long", "IDN-38", "A sealing key valid for 28 days and 1 ms. Refused.",
        |d| altered_card(d, 0, |c, _| {
            c.sealing[0].not_after = c.sealing[0].not_before + 28 * 86_400_000 + 1;
        })),
    valid_case("card.window-ended", "IDN-38",
        "A sealing key valid for 28 days, which expired in 1970. Accepted.",
        |d| altered_card(d, 0, |c, _| {
            c.sealing[0].not_before = 1;
            c.sealing[0].not_after = 28 * 86_400_000 + 1;
        })),
    invalid_case("card.intro-contact-mailbox", "IDN-39",
        "An intro card with a contact mailbox. Refused.",
        |d| altered_card(d, 0, |c, p| c.mailboxes.push(mailbox(p, 1, &p.contact_seed)))),
    invalid_case("card.no-intro-mailbox", "IDN-40",
        "A contact card without an intro mailbox. Refused.",
        |d| altered_card(d, 1, |c, _| { c.mailboxes.swap_remove(0); })),
    invalid_case("card.no-contact-mailbox", "IDN-40",
        "A contact card without a contact mailbox. Refused.",
        |d| altered_card(d, 1, |c, _| c.mailboxes.truncate(1))),
    invalid_case("card.mailbox-twice", "IDN-41", "One mailbox key for both kinds. Refused.",
        |d| altered_card(d, 1, |c, p| c.mailboxes[1] = mailbox(p, 1, &p.intro_seed))),
    invalid_case("card.owner-other-kind", "IDN-06",
        "A mailbox key that signed for the other kind. Refused.",
        |d| altered_card(d, 0, |c, p| {
            c.mailboxes[0].ownership_signature = sign_owner(&p.intro_seed, &p.identity(), 1);
        })),
    invalid_case("card.owner-other-identity", "IDN-06",
        "A mailbox key that signed for another person. Refused.",
        |d| altered_card(d, 0, |c, p| {
            c.mailboxes[0].ownership_signature = sign_owner(&p.intro_seed, &[7; 32], 0);
        })),
    invalid_case("card.signed-by-another", "IDN-42", "Signed by the mailbox key. Refused.",
        |d| {
            let seed = if d.make == InputVariant::Bad { d.person.intro_seed } else {
                d.person.identity_seed };
            card_frame(d.person.card(0, d.now).signed(&seed))
        }),
    invalid_case("card.no-label", "CNV-07", "Signed under another label. Refused.",
        |d| {
            let bytes = d.person.card(0, d.now).unsigned();
            let purpose = if d.make == InputVariant::Bad { "sign/message" } else { "sign/card" };
            let signature = sign(&d.person.identity_seed, purpose, &[&bytes]);
            card_frame([bytes.as_slice(), &signature].concat())
        }),
    valid_case("card.features-unknown", "VER-01",
        "Unknown feature bits. Accepted.",
        |d| altered_card(d, 0, |c, _| c.features = vec![0xff; 256])),
    valid_case("card.ext-unknown", "IDN-43", "An extension of 1,024 bytes. Accepted.",
        |d| altered_card(d, 0, |c, _| c.ext = vec![7; 1024])),
];
