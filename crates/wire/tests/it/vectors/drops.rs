//! Test vectors for the frames of card drops (spec/vectors/drop-frame.json).

use serde_json::{Value, json};
use tortalk_testkit::hex;
use tortalk_testkit::vectors::Verdict;
use tortalk_wire::{DropFrame, TokenDrop};

use super::files::check_table;
use super::{bytes, framed};

const ABOUT: &str = "The frames of carrying.md, section 8, in the format of file-frame.json, for \
    nodes that set feature bit 10. The output lists the tokens in each frame.";

#[test]
fn drop_frames() {
    use Verdict::{Decode, Ok, Rule};
    let drop = |token, signature, blob| {
        [bytes(1, &vec![7; token]), bytes(4, &vec![9; signature]), bytes(3, &vec![0; blob])]
            .concat()
    };
    let put = |count, token| framed(0x11, &bytes(1, &drop(token, 64, 1)).repeat(count));
    let want = |count, token| framed(0x12, &bytes(1, &vec![7; token]).repeat(count));
    let found = |signature, blob| framed(0x13, &drop(32, signature, blob));
    let rows = [
        ("put", "LNK-13", "two drops", Ok, put(2, 32)),
        ("want", "LNK-13", "the most tokens", Ok, want(64, 32)),
        ("found", "LNK-13", "the largest blob", Ok, found(64, 8192)),
        ("put-0", "LNK-39", "no drop", Rule, put(0, 32)),
        ("put-3", "LNK-39", "three drops", Rule, put(3, 32)),
        ("put-token", "LNK-39", "a token of 31 bytes", Rule, put(1, 31)),
        ("want-0", "LNK-39", "no token", Rule, want(0, 32)),
        ("want-65", "LNK-39", "65 tokens", Rule, want(65, 32)),
        ("want-token", "LNK-39", "a token of 33 bytes", Rule, want(1, 33)),
        ("found-empty", "LNK-39", "no blob", Rule, found(64, 0)),
        ("found-long", "LNK-39", "8,193 bytes", Rule, found(64, 8193)),
        ("found-signature", "LNK-39", "a signature of 63 bytes", Rule, found(63, 1)),
        ("not-protobuf", "LNK-38", "0xff bytes", Decode, framed(0x13, &[0xff; 11])),
    ];
    check_table("drop-frame.json", ABOUT, rows);
}

pub(crate) fn describe(frame: &DropFrame) -> Value {
    let token = |drop: &TokenDrop| hex::encode(drop.token);
    let tokens: Vec<_> = match frame {
        DropFrame::Put(drops) => drops.iter().map(token).collect(),
        DropFrame::Want(tokens) => tokens.iter().map(hex::encode).collect(),
        DropFrame::Found(drop) => vec![token(drop)],
        _ => unreachable!("there are three types"),
    };
    json!({ "tokens": tokens })
}
