//! The optional fields, which `conformance/vectors/group_settings.py` evaluates independently.

use tortalk_groups::{Event, Log, Operation, Payload, State};
use tortalk_model::bytes::{Reader, Writer};
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};

use super::{NO_GROUP, person, stamp};

const ABOUT: &str = "The fields 5 to 10 of `set` (group-settings.md). Person 0 owns a group \
    whose admin is person 1, and in which person 2 is admitted. \
    `script` has further events, each the only head of the next, as \
    author u8 and bytes16(the arguments of `set`). `state` is history u8, closed u8, \
    bytes8(the first byte of each pinned id, the latest first), and the description.";

type Script<'a> = &'a [(u8, &'a [u8])];

fn play(script: &[u8]) -> Result<State, Verdict> {
    let (mut log, admin) = (Log::default(), person(1).public());
    let sign = |log: &Log, group, author, operation| {
        let payload = Payload::Control(operation);
        Event::sign(&person(author), &stamp(group, log.heads(), 0), &payload).unwrap()
    };
    let create = sign(&log, NO_GROUP, 0, Operation::Create("0".to_owned()));
    log.insert(&create).unwrap();
    let plain = Operation::Admit(person(2).public());
    for operation in [Operation::Admit(admin), Operation::Promote(admin), plain] {
        log.insert(&sign(&log, create.group(), 0, operation)).unwrap();
    }
    let mut reader = Reader::new(script);
    while let Ok(author) = reader.u8("author") {
        // A merge ends with its field and the signature.
        let merge = sign(&log, create.group(), author, Operation::Merge);
        let start = &merge.as_bytes()[..merge.as_bytes().len() - 65];
        let signed = [start, reader.bytes16("arguments", 257).unwrap()].concat();
        let signature = tortalk_keys::message::sign(&person(author), &signed);
        let event = Event::parse(&[&signed[..], signature.as_bytes()].concat());
        log.insert(&event.map_err(|_| Verdict::Decode)?).map_err(|_| Verdict::Rule)?;
    }
    Ok(log.state())
}

fn encode(state: &State) -> Vec<u8> {
    let pins = Vec::from_iter(state.pins.iter().map(|(id, _)| id.as_bytes()[0]));
    let flags = [state.shares_history.into(), state.is_closed.into()];
    Writer::new().raw(&flags).bytes8(&pins).raw(state.description.as_bytes()).into_vec()
}

// req: GRP-44, GRP-45
#[test]
fn vectors() {
    let pin = |on: u8, id: u8| [&[6, on][..], &[id; 32]].concat();
    let (a, b, c, d) = (pin(1, 1), pin(1, 2), pin(1, 3), pin(1, 4));
    let cases: [(&str, Script<'_>, &[u8]); 18] = [
        ("description", &[(1, b"\x05\x00Walks")], b"\0\0\0Walks"),
        ("three-parts", &[(1, b"\x05\x80a"), (1, b"\x05\x81b"), (1, b"\x05\x02c")], b"\0\0\0abc"),
        ("unfinished", &[(1, b"\x05\x00old"), (1, b"\x05\x80new")], b"\0\0\0old"),
        ("missing-part", &[(1, b"\x05\x80a"), (1, b"\x05\x02c")], b"\0\0\0"),
        ("part-of-another", &[(0, b"\x05\x80a"), (1, b"\x05\x01b")], b"\0\0\0"),
        ("after-a-last-part", &[(1, b"\x05\x00a"), (1, b"\x05\x01b")], b"\0\0\0a"),
        ("not-utf8", &[(1, b"\x05\x00a"), (1, b"\x05\x00\xff")], b"\0\0\0a"),
        ("removed", &[(1, b"\x05\x00a"), (0, b"\x05\x00")], b"\0\0\0"),
        ("fourth-pin", &[(0, &a), (1, &b), (0, &c), (1, &d)], &[0, 0, 3, 4, 3, 2]),
        ("pinned-again", &[(0, &a), (0, &b), (0, &c), (0, &a)], &[0, 0, 3, 1, 3, 2]),
        ("unpinned", &[(0, &a), (0, &b), (1, &pin(0, 1)), (1, &pin(0, 9))], &[0, 0, 1, 2]),
        ("short-pin", &[(0, &a[..33])], &[0, 0, 0]),
        ("pin-2", &[(0, &a), (0, &pin(2, 1))], &[0, 0, 1, 1]),
        ("history-off", &[(1, &[7, 1]), (0, &[7, 0])], &[0, 0, 0]),
        ("history-2", &[(1, &[7, 1]), (1, &[7, 2])], &[1, 0, 0]),
        ("closed", &[(0, &[9]), (1, &[9])], &[0, 1, 0]),
        ("closed-by-an-admin", &[(1, &[9])], &[0, 0, 0]),
        ("closed-with-a-value", &[(0, &[9, 0])], &[0, 0, 0]),
    ];
    let event = |writer: Writer, (by, arguments): &(u8, &[u8])| writer.u8(*by).bytes16(arguments);
    let script_of = |script: Script<'_>| script.iter().fold(Writer::new(), event).into_vec();
    let mut vectors = Vec::from(cases.map(|(id, script, state)| {
        Vector::ok(id, &["GRP-44", "GRP-45"], "a history of settings")
            .hex("script", script_of(script))
            .gives_hex("state", state)
    }));
    for arguments in [&b"\x05\x00Walks"[..], &a, &[7, 1], &[8; 33], &[9], &[10; 33]] {
        let field = arguments[0];
        for (id, req, verdict, author, arguments) in [
            ("without-a-rank", "GRP-04", Verdict::Rule, 2, arguments),
            ("from-outside", "GRP-04", Verdict::Rule, 3, arguments),
            ("of-257-bytes", "GRP-03", Verdict::Decode, 0, &[field; 257][..]),
        ] {
            let id = format!("field-{field}-{id}");
            let vector = Vector::refused(&id, &[req], "the event is refused", verdict);
            vectors.push(vector.hex("script", script_of(&[(author, arguments)])));
        }
    }
    check("group-settings.json", ABOUT, vectors, |vector| match play(&vector.bytes("script")) {
        Ok(state) => Outcome::ok().hex("state", encode(&state)),
        Err(verdict) => verdict.into(),
    });
}
