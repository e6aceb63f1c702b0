//! Linking codes, link requests and the suffix of an invite.

use data_encoding::BASE32_NOPAD;
use tortalk_devices::{LinkCode, LinkRequest, device_in_invite, invite_suffix};
use tortalk_keys::invite::Invite;
use tortalk_model::hash::labelled;
use tortalk_testkit::vectors::{Outcome, Vector, Verdict};

use super::key;

const SECRET: [u8; 16] = [0x5e; 16];

pub(super) fn vectors() -> Vec<Vector> {
    [codes(), requests(), suffixes()].concat()
}

pub(super) fn run_code(vector: &Vector) -> Outcome {
    LinkCode::find(vector.str("text")).map_or_else(
        |_| Verdict::Decode.into(),
        |code| {
            let outcome = Outcome::ok().hex("secret", code.secret).value("safety", code.has_safety);
            outcome.hex("invite", code.invite.to_bytes()).value("text", code.to_text())
        },
    )
}

pub(super) fn run_request(vector: &Vector) -> Outcome {
    LinkRequest::parse(vector.str("text")).map_or_else(
        || Verdict::Decode.into(),
        |request| {
            assert_eq!(request.to_text(), vector.str("text"));
            let outcome = Outcome::ok().hex("secret", request.secret);
            outcome.value("digits", request.digits).value("name", request.name)
        },
    )
}

pub(super) fn run_suffix(vector: &Vector) -> Outcome {
    device_in_invite(vector.str("text")).map_or_else(
        || Verdict::Decode.into(),
        |address| {
            let outcome = Outcome::ok().hex("device", address.device.as_bytes());
            let outcome = outcome.hex("mailbox", address.mailbox.as_bytes());
            outcome.hex("read_key", address.read_key).value("suffix", invite_suffix(&address))
        },
    )
}

fn letters(bytes: &[u8]) -> String {
    BASE32_NOPAD.encode(bytes).to_ascii_lowercase()
}

fn with_checksum(label: &[u8], bytes: &[u8]) -> Vec<u8> {
    [bytes, &labelled(label, &[bytes])[..4]].concat()
}

/// Returns a full invite without a relay.
fn invite() -> Vec<u8> {
    let fields = [&[1][..], &key(1), &key(2), &[9; 32], &[0]].concat();
    with_checksum(b"tortalk/v1/invite-sum\0", &fields)
}

fn invite_text() -> String {
    Invite::parse(&invite()).expect("a good invite").to_text()
}

fn codes() -> Vec<Vector> {
    let code = |layout, flags, invite: &[u8]| {
        let fields = [&[layout, flags][..], &SECRET, invite].concat();
        format!("mesh-link:{}", letters(&with_checksum(b"tortalk/v1/device-code\0", &fields)))
    };
    let case = |id: &str, comment, expect, text: &str| {
        let vector = Vector::refused(&format!("code-{id}"), &["DEV-10"], comment, expect);
        vector.text("op", "code").text("text", text)
    };
    let valid = |id, comment, text: &str, flags: u8| {
        let vector = case(id, comment, Verdict::Ok, text).gives_hex("secret", SECRET);
        let vector = vector.gives("safety", flags & 1 == 1).gives_hex("invite", invite());
        vector.gives("text", code(1, flags, &invite()))
    };
    let refused = |id, comment, text: &str| case(id, comment, Verdict::Decode, text);
    let good = code(1, 0, &invite());
    let wrapped = format!("Use {}\r\n  {} today", &good[..70], &good[70..]);
    vec![
        valid("plain", "As it is shown.", &good, 0),
        valid("safety", "Other flags are ignored.", &code(1, 0x81, &invite()), 1),
        valid("hidden", "The main device is visible to nobody.", &code(1, 6, &invite()), 6),
        valid("qr", "In capitals.", &good.to_ascii_uppercase(), 0),
        valid("web", "In a web link.", &format!("https://relay.example/#{good}"), 0),
        valid("wrapped", "Across lines, among other words.", &wrapped, 0),
        refused("invite", "An invite.", &invite_text()),
        refused("empty", "Only the scheme.", "mesh-link:"),
        refused("cut", "Eight letters are missing.", &good[..good.len() - 8]),
        refused("mistyped", "A letter differs.", &format!("{}a{}", &good[..20], &good[21..])),
        refused("layout", "An unknown layout.", &code(2, 0, &invite())),
        refused("no-invite", "The invite is cut.", &code(1, 0, &invite()[..50])),
    ]
}

fn requests() -> Vec<Vector> {
    let case = |id: &str, comment, expect, text: String| {
        let vector = Vector::refused(&format!("request-{id}"), &["DEV-11"], comment, expect);
        vector.text("op", "request").text("text", &text)
    };
    let secret = letters(&SECRET);
    let valid = |id, comment, name: &str| {
        let vector = case(id, comment, Verdict::Ok, format!("\0{secret} 042517 {name}"));
        vector.gives_hex("secret", SECRET).gives("digits", "042517").gives("name", name)
    };
    let refused = |id, comment, text| case(id, comment, Verdict::Decode, text);
    vec![
        valid("named", "The name is the rest.", "Ada's phone"),
        valid("unnamed", "An empty name.", ""),
        refused("unmarked", "An ordinary text.", format!("{secret} 042517 Phone")),
        refused("short-secret", "15 bytes.", format!("\0{} 042517 Phone", letters(&[1; 15]))),
        refused("five-digits", "A digit is missing.", format!("\0{secret} 04251 Phone")),
        refused("letters", "No digits.", format!("\0{secret} 04251x Phone")),
        refused("no-name", "The second space is missing.", format!("\0{secret} 042517")),
        refused("bad-name", "It has U+202E.", format!("\0{secret} 042517 a\u{202e}b")),
        refused("long-name", "65 bytes.", format!("\0{secret} 042517 {}", "n".repeat(65))),
    ]
}

fn suffixes() -> Vec<Vector> {
    let address = [key(7), key(8), [9; 32]].concat();
    let suffix = format!(".via:{}", letters(&address));
    let case = |id: &str, comment, expect, rest: &str| {
        let vector = Vector::refused(&format!("suffix-{id}"), &["DEV-34"], comment, expect);
        vector.text("op", "suffix").text("text", &format!("{}{rest}", invite_text()))
    };
    let valid = |id, comment, rest: &str| {
        let vector = case(id, comment, Verdict::Ok, rest).gives_hex("device", key(7));
        vector.gives_hex("mailbox", key(8)).gives_hex("read_key", [9; 32]).gives("suffix", &*suffix)
    };
    let wrapped = format!("{}\n{}", &suffix[..40], &suffix[40..]).to_ascii_uppercase();
    let long = format!(".via:{}", letters(&[&address[..], &[0]].concat()));
    vec![
        valid("plain", "As it is shown.", &suffix),
        valid("wrapped", "In capitals, across lines.", &wrapped),
        case("none", "The main device's invite.", Verdict::Decode, ""),
        case("cut", "Eight letters are missing.", Verdict::Decode, &suffix[..suffix.len() - 8]),
        case("long", "A byte follows.", Verdict::Decode, &long),
    ]
}

// req: DEV-34
#[test]
fn the_invite_is_found_in_front_of_its_suffix() {
    let text = format!("{}.via:{}", invite_text(), letters(&[7; 96]));
    assert_eq!(Invite::find(&text).map(|found| found.to_bytes()), Ok(invite()));
}
