//! Test vectors for fragments (spec/vectors/fragment-frame.json).

use serde_json::{Value, json};
use tortalk_testkit::hex;
use tortalk_testkit::vectors::Verdict;
use tortalk_wire::FragmentFrame;

use super::files::check_table;
use super::{bytes, framed, number};

const ABOUT: &str = "The frames of thin-links.md, section 2, in the format of file-frame.json. The \
    output has the length of a fragment's data and up to four of its first bytes, and \
    `takes_fragments` only if that is true. The data is not read as a stream.";

const FRAGMENT: u16 = 0x8063;
const ACK: u16 = 0x8064;

#[test]
fn fragment_frames() {
    use Verdict::{Decode, Ok, Rule};
    let want =
        |flag: Vec<u8>| framed(0x8060, &[bytes(1, &[0xf1; 32]), number(3, 1), flag].concat());
    let fragment = |len| {
        let mut data = vec![1, 2, 3, 4];
        data.resize(len, 0);
        framed(FRAGMENT, &bytes(1, &data))
    };
    #[rustfmt::skip] // a table
    let rows = [
        ("want", "LNK-13", "a request that takes fragments", Ok, want(number(5, 1))),
        ("want-whole", "LNK-13", "one that does not", Ok, want(number(5, 0))),
        ("fragment-1", "LNK-39", "the shortest fragment", Ok, fragment(1)),
        ("fragment-most", "LNK-39", "16,384 bytes", Ok, fragment(16_384)),
        ("ack", "LNK-13", "more than 32 bits", Ok, framed(ACK, &number(1, (1 << 32) + 5))),
        ("ack-0", "LNK-13", "no field at all", Ok, framed(ACK, &[])),
        ("want-wire-type", "CNV-18", "the flag as bytes", Decode, want(bytes(5, &[1]))),
        ("fragment-empty", "LNK-39", "no data", Rule, fragment(0)),
        ("fragment-long", "LNK-39", "16,385 bytes", Rule, fragment(16_385)),
        ("fragment-cut", "LNK-38", "data that ends early", Decode, framed(FRAGMENT, &[10, 5, 1])),
        ("fragment-wire-type", "CNV-18", "a number", Decode, framed(FRAGMENT, &number(1, 7))),
        ("ack-wire-type", "CNV-18", "bytes", Decode, framed(ACK, &bytes(1, &[7]))),
        ("ack-not-protobuf", "LNK-38", "0xff bytes", Decode, framed(ACK, &[0xff; 11])),
    ];
    check_table("fragment-frame.json", ABOUT, rows);
}

pub(crate) fn describe(frame: &FragmentFrame) -> Value {
    match frame {
        FragmentFrame::Data(data) => {
            json!({ "length": data.len(), "data_start": hex::encode(&data[..data.len().min(4)]) })
        }
        FragmentFrame::Ack(received) => json!({ "received": received.to_string() }),
        _ => unreachable!("there are two types"),
    }
}
