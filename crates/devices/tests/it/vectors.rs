//! The vectors of `spec/vectors/devices.json`. Their bytes are written field by field, so that
//! they do not depend on the encoders under test.

mod cards;
mod items;
mod messages;
mod texts;

use tortalk_keys::IdentitySecret;
use tortalk_model::bytes::Writer;
use tortalk_testkit::vectors::check;

const ABOUT: &str = "`op` selects the operation. `certificate` verifies one for `device`, and \
    `card` reads the items about devices in a valid card. `body` parses a body of type 22, and \
    `copy` the signed bytes in a copy. `item` parses one item, and gives the part of its value \
    that this version reads; an unknown code is refused as `policy`. `items` gives the code of \
    each item, or 0 if it is skipped. `parts` assembles the parts among `items`, and refuses an \
    incomplete or wrong whole as `rule`. `merge` merges two items of code 99 or 101, in either \
    order. `code`, `request` and `suffix` read a linking code, the text of a link request and \
    the suffix of an invite. `bell` gives the purge key of a bell.";

/// 2026-01-01T00:00:00Z.
const NOW: u64 = 1_767_225_600_000;

#[test]
fn the_vectors_hold() {
    let all = [cards::vectors(), messages::vectors(), items::vectors(), texts::vectors()];
    check("devices.json", ABOUT, all.concat(), |vector| match vector.str("op") {
        "certificate" => cards::run_certificate(vector),
        "card" => cards::run_card(vector),
        "body" => messages::run_body(vector),
        "copy" => messages::run_copy(vector),
        "parts" => messages::run_parts(vector),
        "bell" => messages::run_bell(vector),
        "item" => items::run_item(vector),
        "items" => items::run_items(vector),
        "merge" => items::run_merge(vector),
        "code" => texts::run_code(vector),
        "request" => texts::run_request(vector),
        "suffix" => texts::run_suffix(vector),
        other => panic!("unknown operation {other}"),
    });
}

fn secret(seed: u8) -> IdentitySecret {
    IdentitySecret::from_seed([seed; 32])
}

fn key(seed: u8) -> [u8; 32] {
    *secret(seed).public().as_bytes()
}

fn item(code: u8, value: &[u8]) -> Vec<u8> {
    Writer::new().u8(code).bytes32(value).into_vec()
}

/// Returns the signed bytes of a message from person 1 to person 4, outside any chain.
fn signed(body_type: u16, body: &[u8]) -> Vec<u8> {
    let head = Writer::new().u8(1).u8(0).raw(&key(4)).raw(&key(1)).raw(&[0xd1; 8]).raw(&[6; 16]);
    head.u64(NOW).raw(&[0; 16]).u16(body_type).raw(body).into_vec()
}

fn changed(bytes: &[u8], at: usize, byte: u8) -> Vec<u8> {
    [&bytes[..at], &[byte], &bytes[at + 1..]].concat()
}
