//! One vector at each limit of the formats and of the membership rule, and one beyond it.
//!
//! The numbers are copied from the specification, so that a changed constant fails here.

use tortalk_model::bytes::Writer;
use tortalk_model::hash::{label, labelled};
use tortalk_testkit::vectors::Verdict::{Decode, Ok as Valid, Rule};
use tortalk_testkit::vectors::{Vector, Verdict, check};

use super::objects::{self, Card, GROUP, relay, run};
use super::script::{self, ADMIT, JOIN, OWNER, REMOVE, SET, Script, TEXT};
use crate::node::key;

const ABOUT: &str = "The limits of groups, each at its value and beyond it.";

fn group() -> Script {
    Script::with_members(&[])
}

/// Returns the vector at a limit, and one for each value beyond it.
fn around(
    (name, req): (&str, &str),
    limit: u64,
    (beyond, class): (&[u64], Verdict),
    script: impl Fn(u64) -> Script,
) -> Vec<Vector> {
    let values = [(limit, Valid)].into_iter().chain(beyond.iter().map(|value| (*value, class)));
    let vector = |(value, expect)| {
        let word = if expect == Valid { "accepted" } else { "refused" };
        let comment = format!("{} of {value}: {word}", name.replace('-', " "));
        script(value).vector(&format!("{name}-{value}"), req, &comment, expect)
    };
    values.map(vector).collect()
}

fn events() -> Vec<Vector> {
    let filled = |script: Script, bytes: u64| script.with(|step| step.fill = bytes as u16);
    let text = || group().content(OWNER, TEXT, 0, b"");
    let rename = |name: String| group().control(OWNER, &[&[SET, 1], name.as_bytes()].concat());
    let timer = |seconds: u64| {
        group().control(OWNER, &[&[SET, 2], &(seconds as u32).to_be_bytes()[..]].concat())
    };
    let letters = |bytes: u64| "ü".repeat(bytes as usize / 2) + &"a".repeat(bytes as usize % 2);
    let counter = |value| text().with(|step| (step.counter, step.fill) = (value, 1));
    [
        around(("body-bytes", "GRP-03"), 49_152, (&[49_153], Decode), |n| filled(text(), n)),
        around(("argument-bytes", "GRP-03"), 256, (&[257], Decode), |bytes| {
            filled(group().control(OWNER, &[SET, 200]), bytes - 1)
        }),
        around(("name-bytes", "GRP-03"), 64, (&[65], Decode), |bytes| rename(letters(bytes))),
        around(("name-bytes", "GRP-03"), 1, (&[0], Decode), |bytes| rename(letters(bytes))),
        around(("first-name-bytes", "GRP-03"), 64, (&[65, 0], Decode), |bytes| {
            Script::named(&letters(bytes))
        }),
        around(("timer-seconds", "GRP-03"), 30, (&[29, 1], Decode), timer),
        around(("timer-seconds", "GRP-03"), 2_419_200, (&[2_419_201], Decode), timer),
        around(("counter", "GRP-03"), (1 << 32) - 1, (&[1 << 32], Decode), counter),
        around(("counter", "GRP-03"), 1, (&[0], Decode), counter),
    ]
    .concat()
}

fn histories() -> Vec<Vector> {
    // Event 2 is the receiver's join. A count of 256 does not fit into its byte.
    let heads = |count: u64| {
        let numbers = Vec::from_iter((0..=255).filter(|one| *one != 2).take(count as usize));
        let merge = |script: Script, _| script.control(OWNER, &[SET, 0]);
        numbers.iter().skip(2).fold(group(), merge).on(&numbers).control(OWNER, &[SET, 0])
    };
    let people = |count: u64| {
        (2..count as u8).fold(group(), |script, one| script.control(OWNER, &[ADMIT, one]))
    };
    let description = |parts: u8| {
        let part = |script: Script, index: u8| {
            let more = if index + 1 < parts { 128 } else { 0 };
            script.control(OWNER, &[SET, 5, index + more, b'1' + index])
        };
        (0..parts).fold(group(), part)
    };
    let (mut longest, mut too_long) = (description(8), description(9));
    (longest.description, too_long.description) = ("12345678".to_owned(), String::new());
    let replaced = people(200).control(OWNER, &[REMOVE, 2]).control(OWNER, &[ADMIT, 200]);
    let crossing = people(200).on(&[people(199).last()]).control(OWNER, &[ADMIT, 200]);
    let after_crossing = crossing.clone().on(&[crossing.last() - 1, crossing.last()]);
    [
        around(("heads", "GRP-03"), 255, (&[0], Decode), heads),
        around(("people", "GRP-04"), 200, (&[201], Rule), people),
        vec![
            replaced.vector("people-replaced", "GRP-04", "a removal makes room", Valid),
            crossing.vector(
                "people-crossing",
                "GRP-04",
                "two admits on a past of 199 people: both are accepted",
                Valid,
            ),
            after_crossing.control(OWNER, &[ADMIT, 201]).vector(
                "people-202",
                "GRP-04",
                "an admit on a past of 201 people: refused",
                Rule,
            ),
            people(200).control(200, &[JOIN]).vector(
                "people-join-201",
                "GRP-04",
                "person 201 joins without an admit: refused",
                Rule,
            ),
            longest.vector("description-parts-8", "GRP-45", "a description of 8 parts", Valid),
            too_long.vector("description-parts-9", "GRP-44", "9 parts change nothing", Valid),
        ],
    ]
    .concat()
}

/// Returns packets whose status has one long list. Its entries are zeros.
fn statuses() -> Vec<Vector> {
    let mut vectors = Vec::new();
    for (before, list) in ["hashes", "ranges", "cards"].into_iter().enumerate() {
        for (count, expect) in [(1024, Valid), (1025, Decode)] {
            let start = Writer::new().raw(&GROUP).u8(83).u16(7 + 16 * count).u8(2);
            let start = start.raw(&vec![0; 2 * before]).u16(count);
            let comment = format!("a status with {count} {list}");
            let vector =
                Vector::refused(&format!("status-{list}-{count}"), &["GRP-02"], &comment, expect)
                    .text("op", "packet")
                    .hex("bytes", start.as_slice())
                    .number("zeros", 16 * u64::from(count) + 2 * (2 - before as u64));
            vectors.push(match expect {
                Valid => vector.gives_hex("group", GROUP).gives("items", 1),
                _ => vector,
            });
        }
    }
    vectors
}

fn cards() -> Vec<Vector> {
    const DAYS_28: u64 = 28 * 24 * 3_600_000;
    let card = Card::of(OWNER);
    let mut vectors = Vec::new();
    for (more, expect) in [(0, Valid), (1, Decode)] {
        let (name, relays, ext) = (64 + more, 4 + more as u16, 1024 + more);
        let window = DAYS_28 + more as u64;
        let unknown_item = Writer::new().u16(0x7f00).bytes16(&vec![0; ext - 4]).into_vec();
        vectors.extend([
            Card { name: "a".repeat(name), ..card.clone() }
                .vector(&format!("card-name-bytes-{name}"), expect),
            Card { ports: (1..=relays).collect(), ..card.clone() }
                .vector(&format!("card-relays-{relays}"), expect),
            Card { ext: unknown_item, ..card.clone() }
                .vector(&format!("card-ext-bytes-{ext}"), expect),
            Card { window, ..card.clone() }
                .vector(&format!("card-window-ms-{window}"), if more == 0 { Valid } else { Rule }),
        ]);
    }
    vectors
}

fn links() -> Vec<Vector> {
    let link = |id: &str, relays: u16, name: &str, expect| {
        let start = Writer::new().u8(4).raw(key(1).as_bytes()).raw(key(2).as_bytes());
        let start = start.raw(&[3; 32]).u8(relays as u8);
        let start = (1..=relays).fold(start, |start, port| start.raw(&relay("a", port)));
        let body = start.raw(&GROUP).raw(&[5; 12]).u32(500_000).raw(name.as_bytes()).into_vec();
        let bytes = [&body, &labelled(label::INVITE_SUM, &[&body])[..4]].concat();
        let comment = format!("a link of {} bytes with {relays} relays", bytes.len());
        let vector = Vector::refused(id, &["GRP-24"], &comment, expect)
            .text("op", "link")
            .hex("bytes", bytes);
        match expect {
            Valid => (vector.gives_hex("group", GROUP).gives_hex("token", [5; 12]))
                .gives("expires_at", 1_800_000_000_000_u64)
                .gives("name", name),
            _ => vector,
        }
    };
    // Three relays cannot fit, so their count is refused either way.
    vec![
        link("link-bytes-250", 2, &"a".repeat(26), Valid),
        link("link-bytes-251", 2, &"a".repeat(27), Decode),
        link("link-relays-3", 3, "", Decode),
    ]
}

#[test]
fn group_limits() {
    let vectors = [events(), histories(), statuses(), cards(), links()].concat();
    let about = format!("{ABOUT} {} {}", objects::ABOUT, script::ABOUT);
    check("group-limits.json", &about, vectors, run);
}
