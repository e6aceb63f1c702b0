//! Whole invitations, conflicts, unusual events, statuses, and member cards with relays.

use tortalk_groups::Event;
use tortalk_model::bytes::Writer;
use tortalk_testkit::vectors::Verdict::{Decode, Ok as Valid, Rule, Signature};
use tortalk_testkit::vectors::{Vector, check};

use super::objects::{self, Card, identities, run};
use super::script::{
    self, ADMIT, CREATE, DEMOTE, HANDOVER, JOIN, LEAVE, OWNER, PROMOTE, RECEIVER, REMOVE, Script,
    TEXT,
};
use crate::node::key;

const ABOUT: &str = "Examples for groups: invitations, conflicts, unusual events that a node \
    accepts, statuses, and member cards with relays.";

fn invitations() -> Vec<Vector> {
    let group = Script::named("Hikers")
        .control(OWNER, &[ADMIT, 2])
        .control(2, &[JOIN])
        .control(OWNER, &[ADMIT, 3])
        .control(OWNER, &[PROMOTE, 2]);
    let script = group.clone().control(2, &[ADMIT, RECEIVER]);
    let (events, by_member) = (script.events(), group.control(3, &[ADMIT, RECEIVER]).events());
    let id = *events[0].hash.as_bytes();
    let as_items = |events: &[Event]| {
        Vec::from_iter(events.iter().map(|event| (80, event.as_bytes().to_vec())))
    };
    let cards = [OWNER, 2].map(|one| (81, Card { ports: vec![443], ..Card::of(one) }.bytes()));
    let whole = [as_items(&events), cards.to_vec()].concat();
    let vector = |name: &str, comment, expect, id: [u8; 32], items: &[(u8, Vec<u8>)]| {
        let item = |writer: Writer, (code, bytes): &(u8, Vec<u8>)| writer.u8(*code).bytes16(bytes);
        Vector::refused(name, &["GRP-85"], comment, expect)
            .text("op", "invitation")
            .hex("bytes", items.iter().fold(Writer::new().raw(&id), item).as_slice())
    };
    let without = |name, comment, at: usize| {
        let mut items = as_items(&events);
        items.remove(at);
        vector(name, comment, Rule, id, &items)
    };
    let (mut forged, people) =
        (as_items(&events), |all: &[u8]| identities(all.iter().map(|n| key(*n))));
    *forged[5].1.iter_mut().nth_back(32).unwrap() ^= 1;
    vec![
        vector("invitation", "an admin invites: six events and two cards", Valid, id, &whole)
            .gives_hex("group", id)
            .gives("name", "Hikers")
            .gives_hex("inviter", key(2).as_bytes())
            .gives_hex("owner", key(OWNER).as_bytes())
            .gives("admins", people(&[2]))
            .gives("admitted", people(&[RECEIVER, OWNER, 2, 3]))
            .gives("members", people(&[OWNER, 2]))
            .gives("cards", people(&[OWNER, 2])),
        without("invitation-without-create", "the first event is missing", 0),
        without("invitation-without-promotion", "a part of the admit's past is missing", 4),
        without("invitation-without-admit", "no event admits the recipient", 5),
        vector("invitation-forged", "the admit has a wrong signature", Rule, id, &forged),
        vector("invitation-without-rank", "an invitee invites", Rule, id, &as_items(&by_member)),
        vector(
            "invitation-other-group",
            "the packet has another id",
            Rule,
            [7; 32],
            &as_items(&events),
        ),
    ]
}

/// Returns the worked conflicts of groups.md, as in membership.json, with each person one higher.
fn conflicts() -> Vec<Vector> {
    let start = Script::with_members(&[2, 3]).control(OWNER, &[PROMOTE, 2]);
    let fork = [start.last()];
    let mut demotion =
        start.clone().control(2, &[REMOVE, 3]).on(&fork).control(OWNER, &[DEMOTE, 2]);
    let mut promotion =
        start.clone().control(2, &[REMOVE, 3]).on(&fork).control(OWNER, &[PROMOTE, 3]);
    let mut handover = (start.clone().control(3, &[LEAVE]))
        .on(&fork)
        .control(OWNER, &[HANDOVER, 3])
        .on(&fork)
        .control(OWNER, &[REMOVE, 2]);
    for script in [&mut demotion, &mut promotion, &mut handover] {
        (script.admitted, script.members) = ([0, 1, 2, 3].into(), [0, 1, 2, 3].into());
    }
    (handover.admins, handover.members) = ([2].into(), [0, 1, 2].into());
    let twice = start.control(OWNER, &[HANDOVER, 2]).on(&fork).control(OWNER, &[HANDOVER, 3]);
    vec![
        demotion.vector("conflict-demotion", "GRP-06", "a demotion voids a removal", Valid),
        promotion.vector("conflict-promotion", "GRP-06", "a promotion voids a removal", Valid),
        handover.vector("conflict-handover", "GRP-06", "a handover voids a removal", Valid),
        twice.vector("second-handover", "GRP-05", "a second handover is refused", Rule),
    ]
}

/// In these scripts, events 1 and 3 are admits, and event 2 is the join of person 2. A target of
/// the suite signs the receiver's join itself, so it would not know that one as a head.
fn unusual_events() -> Vec<Vector> {
    let group = || Script::with_members(&[2]);
    let rename = |heads| group().on(heads).control(OWNER, b"\x46\x01Walkers");
    let text = |script: Script, text| script.content(OWNER, TEXT, 0, text);
    let no_key = |script: Script, op| script.control(OWNER, &[&[op][..], &[0; 32]].concat());
    let chains = text(text(text(group(), b"one"), b"two"), b"three")
        .with(|step| (step.chain, step.counter) = (2, 1));
    let cases = [
        ("control-with-chain", "GRP-81", Valid, rename(&[3]).with(|step| step.chain = 1)),
        ("head-twice", "GRP-81", Valid, rename(&[3, 3])),
        ("head-and-its-ancestor", "GRP-81", Valid, rename(&[0, 3])),
        (
            "target-that-is-no-key",
            "GRP-81",
            Valid,
            [ADMIT, REMOVE].into_iter().fold(group(), no_key),
        ),
        ("unknown-flags", "GRP-81", Valid, rename(&[3]).with(|step| step.flags = 0xfc)),
        (
            "two-texts-with-one-counter",
            "GRP-81",
            Valid,
            text(text(group(), b"one"), b"two").with(|step| step.counter = 1),
        ),
        ("two-chains", "GRP-95", Valid, chains),
        ("control-with-counter", "GRP-03", Decode, rename(&[3]).with(|step| step.counter = 1)),
        ("control-on-a-join", "GRP-04", Rule, rename(&[2])),
        ("control-on-a-join-too", "GRP-04", Rule, rename(&[3, 2])),
        ("text-on-a-join", "GRP-09", Rule, text(group().on(&[2]), b"one")),
        ("text-without-heads", "GRP-03", Decode, text(group().on(&[]), b"one")),
        ("second-create", "GRP-03", Decode, group().control(OWNER, &[CREATE, b'a'])),
    ];
    let vector = |(id, req, expect, script): (&str, _, _, Script)| {
        let word = if expect == Valid { "accepted" } else { "refused" };
        script.vector(id, req, &format!("{}: {word}", id.replace('-', " ")), expect)
    };
    cases.map(vector).into()
}

fn statuses() -> Vec<Vector> {
    let vector = |id, comment, expect, bytes: &[u8]| {
        Vector::refused(id, &["GRP-02"], comment, expect).text("op", "status").hex("bytes", bytes)
    };
    let control = Writer::new().u8(2).u16(2).raw(&[0x11; 16]).raw(&[0x22; 16]);
    let content = control.u16(3).raw(&[0x33; 8]).u32(1).u32(5).raw(&[0x33; 8]).u32(7).u32(7);
    let content = content.raw(&[0x44; 8]).u32(258).u32(u32::MAX);
    let full = content.u16(2).raw(&[0x55; 8]).u64(9).raw(&[0x66; 8]).u64(u64::MAX).into_vec();
    let none = Vec::<String>::new;
    vec![
        vector("status-full", "two events, three ranges, a card and a statement", Valid, &full)
            .gives("kind", 2)
            .gives("control", vec!["11".repeat(16), "22".repeat(16)])
            .gives(
                "content",
                vec![
                    "3333333333333333 1 5",
                    "3333333333333333 7 7",
                    "4444444444444444 258 4294967295",
                ],
            )
            .gives("cards", vec!["5555555555555555 9", "6666666666666666 18446744073709551615"]),
        vector("status-empty", "an ask that lists nothing", Valid, &[3, 0, 0, 0, 0, 0, 0])
            .gives("kind", 3)
            .gives("control", none())
            .gives("content", none())
            .gives("cards", none()),
        vector("status-kind-0", "the kind is 0", Decode, &[0; 7]),
        vector("status-two-lists", "the third list is missing", Decode, &[3, 0, 0, 0, 0]),
        vector("status-truncated", "the last byte is missing", Decode, &full[..full.len() - 1]),
    ]
}

fn cards() -> Vec<Vector> {
    let card = Card { ports: vec![443, 7400], ..Card::of(OWNER) };
    let mut redirected = card.bytes();
    let host = redirected.windows(5).position(|bytes| bytes == b"relay").unwrap();
    redirected[host] = b'd';
    vec![
        card.vector("card-with-relays", Valid),
        Card { ports: vec![443, 0], ..card.clone() }.vector("card-relay-port-0", Rule),
        Card { host: "Relay.example", ..card.clone() }.vector("card-relay-upper-case", Rule),
        card.vector("card-relay-changed", Signature).hex("bytes", redirected),
    ]
}

#[test]
fn group_examples() {
    let vectors = [invitations(), conflicts(), unusual_events(), statuses(), cards()].concat();
    let about = format!("{ABOUT} {} {}", objects::ABOUT, script::ABOUT);
    check("group-examples.json", &about, vectors, run);
}
