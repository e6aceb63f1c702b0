//! Test vectors for replies, actions and timers (spec/vectors/actions.json).

use tortalk_model::bytes::Writer;
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};

use super::body::{self, run_body, trailing};
use super::forge::RawSigned;
use super::sealed::{run_sealed, seal_vector};

const ABOUT: &str = "The bodies of actions.md, for nodes that set feature bit 8. op `body` has the \
    format of body.json: `target` is the message_id in a reply or reaction, and a timed message \
    gives `seconds`, `inner_type` and the fields of its inner body. op `seal` and op `open` have \
    the format of sealed.json.";

const REACTION: u16 = 8;
const REPLY: u16 = 11;
const TIMED: u16 = 0x8007;
const EDIT: u16 = 0x8013;
const DELETION: u16 = 0x8014;
const TIMER_CHANGE: u16 = 0x8015;
const TIMER_STATE: u16 = 0x8016;

/// Its bytes all differ, and it is below 2^53, so that every JSON parser keeps it exact.
const REVISION: u64 = 0x0001_0203_0405_0607;
const FOUR_WEEKS_S: u32 = 2_419_200;

/// The id, requirement and comment of a vector, its body type and its body.
type Row = (&'static str, &'static str, &'static str, u16, Vec<u8>);

/// These are in a file of their own, because only nodes that set the feature bit have to pass them.
#[test]
fn actions() {
    let with = |make: fn(&str, &[&str], &str, u16, &[u8]) -> Vector| {
        move |(id, req, comment, body_type, bytes): Row| {
            make(id, &[req], comment, body_type, &bytes).text("op", "body")
        }
    };
    let mut vectors: Vec<Vector> = valid().into_iter().map(with(body::good)).collect();
    vectors.extend(malformed().into_iter().map(with(body::decode)));
    vectors.extend(forbidden().into_iter().map(with(body::rule)));
    vectors.extend(chain_positions());
    check("actions.json", ABOUT, vectors, run);
}

fn run(vector: &Vector) -> Outcome {
    if vector.str("op") == "body" { run_body(vector) } else { run_sealed(vector) }
}

fn reply(text: &[u8]) -> Vec<u8> {
    Writer::new().raw(&[7; 32]).raw(text).into_vec()
}

fn reaction(revision: u64, emoji: &[u8]) -> Vec<u8> {
    Writer::new().raw(&[7; 32]).u64(revision).raw(emoji).into_vec()
}

fn edit(revision: u64, text: &[u8]) -> Vec<u8> {
    Writer::new().raw(&[9; 16]).u64(revision).raw(text).into_vec()
}

fn deletion(chain: u8, counter: u64) -> Vec<u8> {
    Writer::new().raw(&[9; 16]).raw(&[chain; 8]).u64(counter).into_vec()
}

fn timed(seconds: u32, inner_type: u16, inner: &[u8]) -> Vec<u8> {
    Writer::new().u32(seconds).u16(inner_type).raw(inner).into_vec()
}

fn timer(seconds: u32) -> Vec<u8> {
    Writer::new().u64(REVISION).u32(seconds).into_vec()
}

fn cut(mut bytes: Vec<u8>) -> Vec<u8> {
    bytes.pop();
    bytes
}

#[rustfmt::skip] // a table
fn valid() -> Vec<Row> {
    vec![
        ("reply", "ACT-01", "Text in several scripts.", REPLY, reply("héllo мир 你好".as_bytes())),
        ("reply-empty", "ACT-01", "The text may be empty.", REPLY, reply(b"")),
        ("reaction", "ACT-01", "One emoji.", REACTION, reaction(REVISION, "👍".as_bytes())),
        ("reaction-removed", "ACT-02", "An empty emoji removes the reaction.", REACTION,
            reaction(0, b"")),
        ("reaction-64", "ACT-02", "The longest emoji.", REACTION,
            reaction(1, "👍".repeat(16).as_bytes())),
        ("reaction-letters", "ACT-01", "A recipient accepts any UTF-8 as an emoji.", REACTION,
            reaction(1, b"ok")),
        ("edit", "ACT-01", "A new text.", EDIT, edit(REVISION, "nový".as_bytes())),
        ("edit-empty", "ACT-01", "The text may be empty.", EDIT, edit(0, b"")),
        ("deletion", "ACT-11", "A target in the current chain.", DELETION, deletion(3, 260)),
        ("deletion-no-position", "ACT-11", "A target in another chain.", DELETION, deletion(0, 0)),
        ("timed-shortest", "ACT-03", "A text for 30 s.", TIMED, timed(30, 1, b"soon gone")),
        ("timed-longest", "ACT-03", "An empty text for 4 weeks.", TIMED,
            timed(FOUR_WEEKS_S, 1, b"")),
        ("timed-reply", "ACT-04", "A reply can be timed.", TIMED, timed(60, REPLY, &reply(b"yes"))),
        ("timed-unknown", "SEA-36", "An unknown inner body is kept and confirmed.", TIMED,
            timed(60, 0x0777, b"\xff")),
        ("timed-unknown-critical", "SEA-37", "A critical one is kept and not confirmed.", TIMED,
            timed(60, 0x8777, b"\xff")),
        ("timed-critical-text", "SEA-37", "The inner type 0x8001 is not a text.", TIMED,
            timed(60, 0x8001, b"\xff")),
        ("change-off", "ACT-03", "0 turns the timer off.", TIMER_CHANGE, timer(0)),
        ("change-shortest", "ACT-03", "30 s.", TIMER_CHANGE, timer(30)),
        ("change-longest", "ACT-03", "4 weeks.", TIMER_CHANGE, timer(FOUR_WEEKS_S)),
        ("state-off", "ACT-03", "A timer state is not visible.", TIMER_STATE, timer(0)),
        ("state-shortest", "ACT-03", "30 s.", TIMER_STATE, timer(30)),
        ("state-longest", "ACT-03", "4 weeks.", TIMER_STATE, timer(FOUR_WEEKS_S)),
        ("edit-not-critical", "SEA-36", "Without the critical bit, the type is unknown.", 0x0013,
            b"\xff".to_vec()),
        ("reaction-critical", "SEA-37", "With the critical bit, the type is unknown.", 0x8008,
            b"\xff".to_vec()),
    ]
}

#[rustfmt::skip] // a table
fn malformed() -> Vec<Row> {
    vec![
        ("reply-id-cut", "SEA-28", "A byte of the id is missing.", REPLY, cut(reply(b""))),
        ("reply-latin-1", "ACT-01", "An umlaut in another encoding.", REPLY, reply(b"f\xfcr")),
        ("reply-surrogate", "ACT-01", "Half a surrogate pair.", REPLY, reply(b"\xed\xa0\x80")),
        ("reaction-revision-cut", "SEA-28", "A byte of the revision is missing.", REACTION,
            cut(reaction(1, b""))),
        ("reaction-emoji-cut", "ACT-01", "The last byte of the emoji is missing.", REACTION,
            cut(reaction(1, "👍".as_bytes()))),
        ("reaction-surrogates", "ACT-01", "An emoji as two encoded surrogates.", REACTION,
            reaction(1, b"\xed\xa0\xbd\xed\xb1\x8d")),
        ("reaction-65", "ACT-02", "65 bytes.", REACTION, reaction(1, &[b'x'; 65])),
        ("reaction-17-characters", "ACT-02", "The limit counts bytes, and these are 68.", REACTION,
            reaction(1, "👍".repeat(17).as_bytes())),
        ("edit-revision-cut", "SEA-28", "A byte of the revision is missing.", EDIT,
            cut(edit(1, b""))),
        ("edit-overlong", "ACT-01", "A zero in two bytes.", EDIT, edit(1, b"\xc0\x80")),
        ("edit-text-cut", "ACT-01", "The last character is cut.", EDIT, edit(1, b"ab\xc3")),
        ("deletion-nonce-only", "SEA-28", "The position is not optional.", DELETION, vec![9; 16]),
        ("deletion-cut", "SEA-28", "A byte is missing.", DELETION, cut(deletion(3, 1))),
        ("deletion-trailing", "SEA-28", "A byte too many.", DELETION, trailing(deletion(3, 1))),
        ("timed-empty", "SEA-28", "No bytes.", TIMED, Vec::new()),
        ("timed-type-cut", "SEA-28", "A byte of the inner type is missing.", TIMED,
            cut(timed(60, 1, b""))),
        ("timed-text-not-utf8", "ACT-04", "The inner text is not UTF-8.", TIMED,
            timed(60, 1, b"\xff")),
        ("timed-reply-cut", "ACT-04", "A byte of the inner reply's id is missing.", TIMED,
            timed(60, REPLY, &cut(reply(b"")))),
        ("timed-reply-not-utf8", "ACT-04", "The inner reply's text is not UTF-8.", TIMED,
            timed(60, REPLY, &reply(b"\xff"))),
        ("change-cut", "SEA-28", "A byte is missing.", TIMER_CHANGE, cut(timer(0))),
        ("change-trailing", "SEA-28", "A byte too many.", TIMER_CHANGE, trailing(timer(60))),
        ("state-cut", "SEA-28", "A byte is missing.", TIMER_STATE, cut(timer(0))),
        ("state-trailing", "SEA-28", "A byte too many.", TIMER_STATE, trailing(timer(60))),
    ]
}

#[rustfmt::skip] // a table
fn forbidden() -> Vec<Row> {
    let inner = |id, comment, inner_type, bytes: &[u8]| {
        (id, "ACT-04", comment, TIMED, timed(60, inner_type, bytes))
    };
    let deep = (0..200).fold(timed(60, 1, b"x"), |bytes, _| timed(60, TIMED, &bytes));
    vec![
        ("timed-0", "ACT-03", "Only a timer can have 0 s.", TIMED, timed(0, 1, b"x")),
        ("timed-29", "ACT-03", "One second too short.", TIMED, timed(29, 1, b"x")),
        ("timed-too-long", "ACT-03", "One second too long.", TIMED,
            timed(FOUR_WEEKS_S + 1, 1, b"x")),
        ("timed-largest", "ACT-03", "2^32 - 1 s.", TIMED, timed(u32::MAX, 1, b"x")),
        ("timed-unknown-29", "ACT-03", "The limits also apply to an unknown inner body.", TIMED,
            timed(29, 0x0777, b"x")),
        ("change-1", "ACT-03", "The shortest time that is not off.", TIMER_CHANGE, timer(1)),
        ("change-29", "ACT-03", "One second too short.", TIMER_CHANGE, timer(29)),
        ("change-too-long", "ACT-03", "One second too long.", TIMER_CHANGE,
            timer(FOUR_WEEKS_S + 1)),
        ("state-29", "ACT-03", "One second too short.", TIMER_STATE, timer(29)),
        ("state-too-long", "ACT-03", "One second too long.", TIMER_STATE, timer(FOUR_WEEKS_S + 1)),
        inner("timed-nested", "A timed message in a timed message.", TIMED, &timed(60, 1, b"x")),
        inner("timed-nested-deeply", "202 levels.", TIMED, &deep),
        inner("timed-receipt", "A valid receipt.", 2, &[&[0, 1][..], &[1; 65]].concat()),
        inner("timed-request", "A valid contact request.", 3, b"\0\x02hicard"),
        inner("timed-card", "A valid card body.", 5, b"card"),
        inner("timed-reaction", "A valid reaction.", REACTION, &reaction(1, b"")),
        inner("timed-edit", "A valid edit.", EDIT, &edit(1, b"x")),
        inner("timed-deletion", "A valid deletion.", DELETION, &deletion(3, 1)),
        inner("timed-change", "A timer change is visible, but cannot be timed.", TIMER_CHANGE,
            &timer(60)),
        inner("timed-state", "A valid timer state.", TIMER_STATE, &timer(60)),
    ]
}

/// Returns whole messages, which show which bodies have a position in a chain.
fn chain_positions() -> Vec<Vector> {
    let mut vectors = Vec::new();
    for (name, body_type, body) in [
        ("reply", REPLY, reply(b"yes")),
        ("timed", TIMED, timed(60, 1, b"soon gone")),
        ("change", TIMER_CHANGE, timer(60)),
    ] {
        let forge = RawSigned { body_type, body, ..RawSigned::text() }.sealed();
        let comment = "A visible body has a position in a chain.";
        vectors.push(forge.opens(&format!("open-{name}"), &["SEA-29"], comment));
    }
    for (name, body_type, body) in [
        ("reaction", REACTION, reaction(1, "👍".as_bytes())),
        ("edit", EDIT, edit(1, b"new")),
        ("deletion", DELETION, deletion(3, 1)),
        ("state", TIMER_STATE, timer(60)),
    ] {
        let hidden = || RawSigned::hidden(body_type, body.clone());
        let comment = "A body that is not visible has no position in a chain.";
        vectors.push(seal_vector(&format!("seal-{name}"), &["SEA-14"], comment, &hidden()));
        for (field, signed) in [
            ("counter", RawSigned { counter: 1, ..hidden() }),
            ("chain", RawSigned { chain_id: [1; 8], ..hidden() }),
        ] {
            let id = format!("open-{name}-with-{field}");
            vectors.push(signed.sealed().refused(&id, &["SEA-29"], comment, Verdict::Rule));
        }
    }
    vectors
}
