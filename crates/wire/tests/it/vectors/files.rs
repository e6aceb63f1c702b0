//! Test vectors for the frames of attachments (spec/vectors/file-frame.json).

use serde_json::{Value, json};
use tortalk_testkit::hex;
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};
use tortalk_wire::{FileFrame, FileStopReason};

use super::{bytes, framed, number, run_frames};

const ABOUT: &str = "The frames of attachments.md in the format of frame.json, for nodes that set \
    feature bit 0. The stream is `stream` followed by `zeros` zero bytes. `data_start` is the \
    first four bytes of a piece, and `reason` is the one that the receiver acts on. The frames are \
    only parsed; they are not matched to requests.";

const WANT: u16 = 0x8060;
const PIECE: u16 = 0x8061;
const STOP: u16 = 0x8062;

/// These are in a file of their own, because only nodes that set the feature bit have to pass them.
#[test]
fn file_frames() {
    use Verdict::{Decode, Ok, Rule};
    let last = u64::from(u32::MAX);
    let index_as_bytes = framed(PIECE, &bytes(2, &[1]));
    #[rustfmt::skip] // a table
    let rows = [
        ("want", "LNK-13", "one piece", Ok, want(32, 0, 1)),
        ("want-128", "LNK-39", "the most pieces", Ok, want(32, 260, 128)),
        ("want-last", "LNK-39", "first + count is 2^32 - 1", Ok, want(32, last - 2, 2)),
        ("piece", "LNK-13", "a piece", Ok, piece(32, 65_536)),
        ("stop-unavailable", "LNK-13", "UNAVAILABLE", Ok, stop(32, 128)),
        ("stop-paused", "LNK-13", "PAUSED", Ok, stop(32, 129)),
        ("stop-no-reason", "LNK-41", "no reason counts as UNAVAILABLE", Ok, stop(32, 0)),
        ("stop-later-reason", "LNK-41", "so does an unknown one", Ok, stop(32, 159)),
        ("want-empty", "LNK-39", "no field at all", Rule, framed(WANT, &[])),
        ("want-id", "LNK-39", "an id of 31 bytes", Rule, want(31, 0, 1)),
        ("want-0", "LNK-39", "no piece", Rule, want(32, 5, 0)),
        ("want-129", "LNK-39", "129 pieces", Rule, want(32, 0, 129)),
        ("want-overflow", "LNK-39", "first + count is 2^32", Rule, want(32, last - 1, 2)),
        ("want-not-protobuf", "LNK-38", "0xff bytes", Decode, framed(WANT, &[0xff; 11])),
        ("piece-id", "LNK-39", "an id of 33 bytes", Rule, piece(33, 65_536)),
        ("piece-short", "LNK-39", "65,535 bytes", Rule, piece(32, 65_535)),
        ("piece-long", "LNK-39", "65,537 bytes", Rule, piece(32, 65_537)),
        ("piece-no-data", "LNK-39", "no data", Rule, piece(32, 0)),
        ("piece-wire-type", "CNV-18", "an index as bytes", Decode, index_as_bytes),
        ("stop-id", "LNK-39", "no id", Rule, stop(0, 128)),
        ("next-type", "LNK-35", "the type behind FileStop", Rule, framed(STOP + 1, &[])),
    ];
    check_table("file-frame.json", ABOUT, rows);
}

/// Checks a file whose rows are the id, the requirement, a comment, the verdict and the stream.
pub(crate) fn check_table<const N: usize>(
    file: &str,
    about: &str,
    rows: [(&str, &str, &str, Verdict, Vec<u8>); N],
) {
    let vectors = rows.map(|(id, req, comment, expect, stream)| {
        let zeros = stream.iter().rev().take_while(|byte| **byte == 0).count();
        let vector = Vector { expect, ..Vector::ok(id, &[req], comment) }
            .hex("stream", &stream[..stream.len() - zeros])
            .number("zeros", zeros as u64);
        let output = run(&vector).output;
        output.into_iter().fold(vector, |vector, (name, value)| vector.gives(&name, value))
    });
    check(file, about, vectors.into(), run);
}

pub(crate) fn describe(frame: &FileFrame) -> Value {
    match frame {
        FileFrame::Want(want) => {
            let mut fields = json!({
                "file_id": hex::encode(want.file_id().as_bytes()),
                "first": want.pieces().start,
                "count": want.pieces().len(),
                "held": want.held(),
            });
            if want.takes_fragments() {
                fields["takes_fragments"] = true.into();
            }
            fields
        }
        FileFrame::Piece { file_id, index, data } => json!({
            "file_id": hex::encode(file_id.as_bytes()),
            "index": index,
            "data_start": hex::encode(&data[..4]),
        }),
        FileFrame::Stop { file_id, reason } => json!({
            "file_id": hex::encode(file_id.as_bytes()),
            "reason": if *reason == FileStopReason::Paused { "PAUSED" } else { "UNAVAILABLE" },
        }),
    }
}

fn run(vector: &Vector) -> Outcome {
    run_frames(&[vector.bytes("stream"), vec![0; vector.u64("zeros") as usize]].concat())
}

fn file_id(len: usize) -> Vec<u8> {
    bytes(1, &vec![0xf1; len])
}

fn want(id_len: usize, first: u64, count: u64) -> Vec<u8> {
    let held = number(4, first / 2);
    framed(WANT, &[file_id(id_len), number(2, first), number(3, count), held].concat())
}

fn piece(id_len: usize, len: usize) -> Vec<u8> {
    let mut data = vec![1, 2, 3, 4];
    data.resize(len, 0);
    framed(PIECE, &[file_id(id_len), number(2, 260), bytes(3, &data)].concat())
}

fn stop(id_len: usize, reason: u64) -> Vec<u8> {
    framed(STOP, &[file_id(id_len), number(2, reason)].concat())
}
