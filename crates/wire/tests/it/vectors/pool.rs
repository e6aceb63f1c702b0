//! Test vectors for the frames of pool links (spec/vectors/pool-frame.json).

use serde_json::{Value, json};
use tortalk_testkit::vectors::Verdict;
use tortalk_wire::PoolFrame;

use super::files::check_table;
use super::{bytes, framed};

const ABOUT: &str = "The frames of wrappers.md, section 3, in the format of file-frame.json. The \
    output has each frame's token, and the number of entries in its two lists.";

#[test]
fn pool_frames() {
    use Verdict::{Decode, Ok, Rule};
    let want = |ids, summary| {
        framed(0x8030, &[vec![8, 5], bytes(2, &vec![7; ids]), bytes(3, &vec![0; summary])].concat())
    };
    let give = |answered, count, len, offers| {
        let wrappers = bytes(3, &vec![0; len]).repeat(count);
        framed(0x8031, &[vec![8, 9, 16, answered], wrappers, bytes(4, &vec![0; offers])].concat())
    };
    let rows = [
        ("want", "LNK-13", "the most ids, and a summary", Ok, want(512, 2048)),
        ("want-nothing", "LNK-13", "neither", Ok, want(0, 0)),
        (
            "give",
            "LNK-13",
            "the largest wrapper, and the most offers",
            Ok,
            give(64, 1, 67_584, 8192),
        ),
        ("want-65", "LNK-39", "65 ids", Rule, want(520, 0)),
        ("want-part", "LNK-39", "a part of an id", Rule, want(9, 0)),
        ("summary-short", "LNK-39", "255 fingerprints", Rule, want(0, 2040)),
        ("summary-long", "LNK-39", "257 fingerprints", Rule, want(0, 2056)),
        ("answered-65", "LNK-39", "65 answered ids", Rule, give(65, 0, 0, 0)),
        ("give-more", "LNK-39", "more wrappers than answered ids", Rule, give(0, 1, 2048, 0)),
        ("give-short", "LNK-39", "a wrapper of 2,047 bytes", Rule, give(1, 1, 2047, 0)),
        ("give-long", "LNK-39", "a wrapper of 67,585 bytes", Rule, give(1, 1, 67_585, 0)),
        ("offers-1025", "LNK-39", "1,025 offers", Rule, give(0, 0, 0, 8200)),
        ("not-protobuf", "LNK-38", "0xff bytes", Decode, framed(0x8031, &[0xff; 11])),
    ];
    check_table("pool-frame.json", ABOUT, rows);
}

pub(crate) fn describe(frame: &PoolFrame) -> Value {
    match frame {
        PoolFrame::Want { token, ids, summary } => {
            json!({ "token": token, "counts": [ids.len(), summary.len()] })
        }
        PoolFrame::Give { token, wrappers, offers, .. } => {
            json!({ "token": token, "counts": [wrappers.len(), offers.len()] })
        }
        _ => unreachable!("there are two types"),
    }
}
