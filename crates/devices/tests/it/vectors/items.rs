//! The items of a device message, and the rules by which two devices merge them.

use tortalk_devices::{Choices, Item};
use tortalk_model::UnixMillis;
use tortalk_model::bytes::Writer;
use tortalk_records::{Annotations, Revised};
use tortalk_testkit::vectors::{Outcome, Vector, Verdict};

use super::{NOW, changed, item, key, signed};

/// The offset of `progress` in the record of [`ours`], if that has the text "hi".
const PROGRESS_AT: usize = 64 + 1 + 4 + 118 + 8;

pub(super) fn vectors() -> Vec<Vector> {
    [single_items(), lists(), choices(), records()].concat()
}

pub(super) fn run_item(vector: &Vector) -> Outcome {
    let bytes = vector.bytes("item");
    match &Item::parse_all(&bytes)[..] {
        [Some(item)] => Outcome::ok().hex("read", &item.to_bytes()[5..]),
        _ if (96..=115).contains(&bytes[0]) => Verdict::Decode.into(),
        _ => Verdict::Policy.into(),
    }
}

pub(super) fn run_items(vector: &Vector) -> Outcome {
    let items = Item::parse_all(&vector.bytes("items"));
    let codes = items.iter().map(|item| item.as_ref().map_or(0, |item| item.to_bytes()[0]));
    Outcome::ok().value("codes", Vec::from_iter(codes))
}

pub(super) fn run_merge(vector: &Vector) -> Outcome {
    let [one, other] = ["one", "other"].map(|name| Item::parse_all(&vector.bytes(name)).remove(0));
    let merge = |ours: &Option<Item>, theirs: &Option<Item>| match (ours, theirs) {
        (Some(Item::Person(ours)), Some(Item::Person(theirs))) => {
            merge_choices(ours.choices.clone(), &theirs.choices)
        }
        (Some(Item::Record(ours)), Some(Item::Record(theirs))) => {
            merge_annotations(ours.annotations.clone(), &theirs.annotations)
        }
        _ => panic!("{} has no pair of items", vector.id),
    };
    let outcome = merge(&one, &other);
    assert_eq!(outcome, merge(&other, &one), "{} depends on the order", vector.id);
    outcome
}

fn merge_choices(mut ours: Choices, theirs: &Choices) -> Outcome {
    ours.standing.merge(&theirs.standing);
    ours.name.merge(&theirs.name);
    ours.verified.merge(&theirs.verified);
    ours.placement.merge(&theirs.placement);
    Outcome::ok()
        .value("standing", ours.standing.value as u8)
        .value("name", ours.name.value)
        .value("verified", ours.verified.value)
        .value("placement", ours.placement.value as u8)
}

fn merge_annotations(mut ours: Annotations, theirs: &Annotations) -> Outcome {
    ours.merge(theirs);
    let text = |revised: Option<Revised>| revised.map(|it| it.text);
    Outcome::ok()
        .value("deleted", ours.deleted)
        .value("edit", text(ours.edit))
        .value("own_reaction", text(ours.own_reaction))
        .value("their_reaction", text(ours.their_reaction))
}

/// Starts the value of a person item. Each choice has its revision.
fn person(standing: (u64, u8), name: (u64, &str), verified: (u64, u8), place: (u64, u8)) -> Writer {
    let writer = Writer::new().raw(&key(4)).u64(standing.0).u8(standing.1);
    let writer = writer.u64(name.0).bytes32(name.1.as_bytes());
    writer.u64(verified.0).u8(verified.1).u64(place.0).u8(place.1)
}

/// Ends it without a timer, an invite, a request or a card.
fn bare(person: Writer) -> Vec<u8> {
    person.raw(&[0; 5]).into_vec()
}

/// Starts the record of a delivered message of the user.
fn ours(signed: &[u8]) -> Writer {
    Writer::new().raw(&key(4)).raw(&[7; 32]).u8(1).bytes32(signed).u64(NOW).u8(5)
}

/// Starts the record of a contact's message that is read.
fn theirs(body_type: u16, body: &[u8]) -> Writer {
    let writer = Writer::new().raw(&key(4)).raw(&[7; 32]).u8(0).raw(&[8; 32]).u64(NOW).u64(NOW + 1);
    writer.raw(&[9; 8]).u64(3).u16(body_type).bytes32(body).u8(1).u64(NOW + 2).u8(1)
}

/// Ends a record with its edit and the two reactions, outside a group and without a timer.
fn annotated(record: Writer, deleted: u8, revised: [Option<(u64, &str)>; 3]) -> Vec<u8> {
    let writer = revised.iter().fold(record.u8(deleted), |writer, one| match one {
        Some((revision, text)) => writer.u8(1).u64(*revision).bytes32(text.as_bytes()),
        None => writer.u8(0),
    });
    writer.u8(0).u8(0).into_vec()
}

/// Ends a record with a group's part that has one reaction, and with a running timer.
fn in_group(record: Writer) -> Vec<u8> {
    let writer = record.raw(&[0; 4]).u8(1).raw(&key(5)).u8(0).bytes32(&[0xee; 3]).bytes32(&[]);
    let writer = writer.u16(1).raw(&key(6)).u8(1).u64(NOW).bytes32("👍".as_bytes());
    writer.bytes32(&[0xef; 2]).u8(1).u64(NOW + 30_000).into_vec()
}

/// Returns a name, a code and a valid value for each kind of item.
fn values() -> Vec<(&'static str, u8, Vec<u8>)> {
    let new = Writer::new;
    let own = new().u64(2).bytes32(&[0xce; 4]).bytes32(&[0x11; 5]).u64(1).bytes32(b"no").u16(1);
    let own = own.raw(&key(7)).bytes32(b"Phone").u8(1).u64(NOW);
    let asking = person((NOW, 1), (0, ""), (0, 0), (0, 0)).u8(1).u64(NOW).u32(30);
    let asking = asking.u8(1).bytes32(&[0x11; 5]).u8(1).raw(&[7; 32]).raw(&[8; 32]).u64(NOW);
    let asking = asking.bytes32(b"Ben").bytes32(b"hi").bytes32(&[0xcc]).u16(1).bytes32(&[0xcd]);
    let command = new().u16(1).u64(1).bytes32(b"invite").u8(1).raw(&[9; 32]).u16(1).raw(&key(4));
    let actions = [Some((1, "ho")), None, Some((2, "👍"))];
    let ended = new().raw(&key(4)).bytes32(b"").u8(1).raw(&key(5));
    let confirmed = new().raw(&[9; 32]).u16(1).raw(&key(4));
    vec![
        ("own", 96, own.into_vec()),
        ("address", 97, new().raw(&key(7)).raw(&key(2)).raw(&[9; 32]).u64(NOW).into_vec()),
        ("person", 99, asking.into_vec()),
        ("avatar", 100, new().raw(&key(4)).u64(NOW).bytes32(&[0xff, 0xd8]).into_vec()),
        ("record", 101, annotated(ours(&signed(1, b"hi")), 0, actions)),
        ("record-deleted", 101, annotated(ours(&[]), 1, [None; 3])),
        ("record-group", 101, in_group(theirs(1, b"hi"))),
        ("history", 102, annotated(theirs(1, b"hi"), 0, [None; 3])),
        ("erased", 103, vec![7; 32]),
        ("cleared", 104, key(4).to_vec()),
        ("copy", 105, new().bytes32(&signed(1, b"hi")).into_vec()),
        ("progress", 106, new().raw(&[7; 32]).u8(2).raw(&key(9)).into_vec()),
        ("seen", 107, vec![7; 32]),
        ("group", 108, new().bytes32(&[9; 32]).into_vec()),
        ("heads", 109, new().raw(&[9; 32]).u16(2).raw(&[1; 32]).raw(&[2; 32]).into_vec()),
        ("gone", 110, vec![9; 32]),
        ("commands", 111, command.bytes32(b"").into_vec()),
        ("part", 112, new().raw(&[3; 32]).u16(0).u16(2).bytes32(&[1]).into_vec()),
        (
            "file",
            113,
            new().bytes32(new().raw(&[4; 32]).u64(NOW).u8(8).as_slice()).u8(1).into_vec(),
        ),
        ("ended", 114, ended.u8(1).raw(&[6; 32]).u8(0).into_vec()),
        ("confirmed", 115, confirmed.u16(1).raw(&[6; 8]).u32(1).u32(3).into_vec()),
    ]
}

fn single_items() -> Vec<Vector> {
    let case = |id: &str, comment, expect, code, value: &[u8]| {
        let vector = Vector::refused(&format!("item-{id}"), &["DEV-05"], comment, expect);
        vector.text("op", "item").hex("item", item(code, value))
    };
    let malformed =
        |id: &str, comment, code, value: &[u8]| case(id, comment, Verdict::Decode, code, value);
    let mut all = Vec::new();
    for (name, code, value) in values() {
        all.push(case(name, "Valid.", Verdict::Ok, code, &value).gives_hex("read", &value));
        let cut = &value[..value.len() - 1];
        all.push(malformed(&format!("{name}-short"), "A byte is missing.", code, cut));
    }
    let with = |standing, verified, place| {
        bare(person((1, standing), (1, "Ben"), (1, verified), (1, place)))
    };
    let (text, plain) = (signed(1, b"hi"), |record| annotated(record, 0, [None; 3]));
    let progress = changed(&plain(ours(&text)), PROGRESS_AT, 7);
    all.extend([
        case("unlink", "No value.", Verdict::Ok, 98, &[]).gives_hex("read", []),
        case("later-fields", "They are ignored.", Verdict::Ok, 103, &[7; 40])
            .gives_hex("read", [7; 32]),
        case("unknown", "An unassigned code.", Verdict::Policy, 127, &[7; 32]),
        malformed("standing", "An unknown standing.", 99, &with(5, 0, 0)),
        malformed("flag", "A flag of 2.", 99, &with(2, 2, 0)),
        malformed("placement", "An unknown placement.", 99, &with(2, 0, 4)),
        malformed("name", "Not UTF-8.", 99, &changed(&with(2, 0, 0), 53, 0xff)),
        malformed("progress-unknown", "An unknown progress.", 101, &progress),
        malformed("record-invisible", "Our card.", 101, &plain(ours(&signed(5, &[0xcc])))),
        malformed("history-invisible", "Their card.", 102, &plain(theirs(5, &[0xcc]))),
        malformed(
            "record-kept",
            "Deleted, with a text.",
            101,
            &annotated(ours(&text), 1, [None; 3]),
        ),
        malformed("record-lost", "Neither deleted nor with a text.", 101, &plain(ours(&[]))),
        malformed("record-ours-in-group", "The wrong form.", 101, &in_group(ours(&text))),
    ]);
    all
}

fn lists() -> Vec<Vector> {
    let case = |id, comment, items: &[&[u8]], codes: &[u8]| {
        let vector = Vector::ok(id, &["DEV-05"], comment).text("op", "items");
        vector.hex("items", items.concat()).gives("codes", codes)
    };
    let (good, unknown, malformed) = (item(103, &[7; 32]), item(127, &[1]), item(107, &[7]));
    vec![
        case("items-skipped", "The last one counts.", &[&unknown, &malformed, &good], &[0, 0, 103]),
        case("items-cut", "The first one counts.", &[&good, &good[..20]], &[103, 0]),
    ]
}

fn choices() -> Vec<Vector> {
    let case = |id, comment, [one, other]: [Writer; 2], merged: (u8, &str, bool, u8)| {
        let vector = Vector::ok(id, &["DEV-21"], comment).text("op", "merge");
        let vector = vector.hex("one", item(99, &bare(one))).hex("other", item(99, &bare(other)));
        let vector = vector.gives("standing", merged.0).gives("name", merged.1);
        vector.gives("verified", merged.2).gives("placement", merged.3)
    };
    let apart = [
        person((9, 3), (1, "Benjamin"), (7, 0), (2, 3)),
        person((1, 2), (300, "Ben"), (6, 1), (3, 1)),
    ];
    let tied =
        [person((5, 3), (5, "Zo"), (5, 0), (5, 1)), person((5, 2), (5, "Ben"), (5, 1), (5, 2))];
    vec![
        case("merge-choices", "A later rename does not undo a block.", apart, (3, "Ben", false, 1)),
        case("merge-choices-tied", "The greater encoding wins.", tied, (3, "Ben", true, 2)),
    ]
}

// req: DEV-21
#[test]
fn a_choice_that_nothing_could_outrank_is_ignored() {
    let (mut ours, mut theirs) = (Choices::default().verified, Choices::default().verified);
    (theirs.revision, theirs.value) = (1 << 63, true);
    assert!(!ours.merge(&theirs) && !ours.value);
    theirs.revision = NOW + 5;
    assert!(ours.merge(&theirs) && ours.choose(false, UnixMillis(NOW)));
    assert!(theirs.merge(&ours) && !theirs.value, "a later choice wins against a fast clock");
}

fn records() -> Vec<Vector> {
    let case =
        |id, comment, [one, other]: [Vec<u8>; 2], deleted: bool, texts: [Option<&str>; 3]| {
            let vector = Vector::ok(id, &["DEV-22"], comment).text("op", "merge");
            let vector = vector.hex("one", item(101, &one)).hex("other", item(101, &other));
            let vector = vector.gives("deleted", deleted).gives("edit", texts[0]);
            vector.gives("own_reaction", texts[1]).gives("their_reaction", texts[2])
        };
    let record = |revised| annotated(ours(&signed(1, b"hi")), 0, revised);
    let one = || record([Some((2, "a")), Some((1, "👍")), Some((4, "❤"))]);
    let other = record([Some((1, "b")), Some((2, "")), None]);
    let tied = record([Some((2, "ab")), None, Some((4, "👍"))]);
    let deleted = annotated(ours(&[]), 1, [None; 3]);
    vec![
        case(
            "merge-record",
            "Each field by itself.",
            [one(), other],
            false,
            ["a", "", "❤"].map(Some),
        ),
        case(
            "merge-record-tied",
            "The greater text.",
            [one(), tied],
            false,
            ["ab", "👍", "👍"].map(Some),
        ),
        case(
            "merge-record-deleted",
            "A deletion absorbs the rest.",
            [one(), deleted],
            true,
            [None; 3],
        ),
    ]
}
