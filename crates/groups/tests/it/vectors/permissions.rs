//! One vector for each cell of the permission table (groups.md, sections 3 and 5).
//!
//! The cells of a row have one history, and differ only in the author of its last event. The
//! conformance suite replays each vector as a case.

use tortalk_files::{Contents, FileKey, Manifest, Report, ReportState};
use tortalk_seal::Body;
use tortalk_testkit::vectors::{Vector, Verdict, check};

use super::objects::run;
use super::script::{
    self, ADMIN_DELETION, ADMIT, DEMOTE, HANDOVER, JOIN, LEAVE, OWNER, PROMOTE, REACTION, REMOVE,
    SET, Script, TEXT,
};

const ABOUT: &str = "The permission table (groups.md). Person 1 is the owner, 2 and 3 are admins, \
    and 0, 4 and 5 are members. The outsider, 6, is an admin whom the owner has removed, and the \
    stranger, 7, was never admitted. An id names the event, its target and its author.";

const ADMIN: u8 = 2;
const OTHER_ADMIN: u8 = 3;
const MEMBER: u8 = 4;
const OTHER_MEMBER: u8 = 5;
const OUTSIDER: u8 = 6;
const STRANGER: u8 = 7;

/// The columns of the tables.
const AUTHORS: [(&str, u8); 4] =
    [("owner", OWNER), ("admin", ADMIN), ("member", MEMBER), ("outsider", OUTSIDER)];
/// For each author, whether the event is allowed.
type Row = [bool; 4];

const NOBODY: Row = [false, false, false, false];
const OWNER_ONLY: Row = [true, false, false, false];
const STAFF: Row = [true, true, false, false];
const ADMITTED: Row = [true, true, true, false];
const NOT_THE_OWNER: Row = [false, true, true, false];

/// The targets of an op on a person. `None` is the author.
const TARGETS: [(&str, Option<u8>); 5] = [
    ("owner", Some(OWNER)),
    ("admin", Some(OTHER_ADMIN)),
    ("member", Some(OTHER_MEMBER)),
    ("stranger", Some(STRANGER)),
    ("self", None),
];

#[rustfmt::skip]
const ON_PEOPLE: [(&str, u8, [Row; 5]); 5] = [
    //                      owner   admin       member      stranger  self
    ("admit",    ADMIT,    [NOBODY, NOBODY,     NOBODY,     STAFF,    NOBODY]),
    ("remove",   REMOVE,   [NOBODY, OWNER_ONLY, STAFF,      NOBODY,   NOBODY]),
    ("promote",  PROMOTE,  [NOBODY, OWNER_ONLY, OWNER_ONLY, NOBODY,   NOBODY]),
    ("demote",   DEMOTE,   [NOBODY, OWNER_ONLY, NOBODY,     NOBODY,   NOBODY]),
    ("handover", HANDOVER, [NOBODY, OWNER_ONLY, OWNER_ONLY, NOBODY,   NOBODY]),
];

/// Returns the history that all rows begin with. The outsider is still an admin in it.
fn start() -> Script {
    let script = Script::with_members(&[ADMIN, OTHER_ADMIN, MEMBER, OTHER_MEMBER, OUTSIDER]);
    [ADMIN, OTHER_ADMIN, OUTSIDER]
        .into_iter()
        .fold(script, |script, one| script.control(OWNER, &[PROMOTE, one]))
}

fn group() -> Script {
    start().control(OWNER, &[REMOVE, OUTSIDER])
}

fn cell(id: &str, req: &str, is_allowed: bool, script: &Script) -> Vector {
    let (word, expect) =
        if is_allowed { ("accepted", Verdict::Ok) } else { ("refused", Verdict::Rule) };
    script.vector(id, req, &format!("{}: {word}", id.replace('-', " ")), expect)
}

fn row(name: &str, req: &str, allowed: Row, script: impl Fn(u8) -> Script) -> Vec<Vector> {
    let cells = AUTHORS.into_iter().zip(allowed).map(|((rank, author), is_allowed)| {
        cell(&format!("{name}-by-{rank}"), req, is_allowed, &script(author))
    });
    cells.collect()
}

fn on_people() -> Vec<Vector> {
    let mut vectors = Vec::new();
    for (name, op, rows) in ON_PEOPLE {
        for ((rank, target), allowed) in TARGETS.into_iter().zip(rows) {
            let script = |author| group().control(author, &[op, target.unwrap_or(author)]);
            let cells = row(&format!("{name}-{rank}"), "GRP-04", allowed, script);
            // The owner as their own target is in the first row already.
            vectors.extend(cells.into_iter().skip(target.is_none().into()));
        }
    }
    vectors
}

fn on_the_group() -> Vec<Vector> {
    let set = |start: &[u8], id_bytes| [&[SET], start, &vec![9; id_bytes]].concat();
    let rows = [
        ("set-nothing", set(&[0], 0), STAFF),
        ("set-name", set(b"\x01Walkers", 0), STAFF),
        ("set-timer", set(&[2, 0, 0, 0, 60], 0), STAFF),
        ("set-writers", set(&[3, 1], 0), STAFF),
        ("set-avatar", set(&[4], 32), STAFF),
        ("set-description", set(b"\x05\x80A first part", 0), STAFF),
        ("set-pin", set(&[6, 1], 32), STAFF),
        ("set-history", set(&[7, 1], 0), STAFF),
        ("set-purge", set(&[8], 32), STAFF),
        // An admin's event is accepted, and changes nothing (GRP-45).
        ("set-closed", set(&[9], 0), STAFF),
        ("set-successor", set(&[10], 32), STAFF),
        ("set-unknown", set(&[200], 0), STAFF),
        ("unknown-op", vec![95], STAFF),
        ("join", vec![JOIN], ADMITTED),
        ("leave", vec![LEAVE], NOT_THE_OWNER),
    ];
    let cells = |(name, rest, allowed): (_, Vec<u8>, _)| {
        row(name, "GRP-04", allowed, |author| group().control(author, &rest))
    };
    rows.into_iter().flat_map(cells).collect()
}

/// Returns the cells of content, in a group where everybody has written a message before.
fn on_content(is_restricted: bool) -> Vec<Vector> {
    let contents = Contents::with_pages(FileKey::from_bytes([4; 32]), 99, vec![[5; 32]]).unwrap();
    let report = Report::new(contents.file_id(), 1, ReportState::Cancelled);
    let encode = |body: Body| (body.body_type().0, body.to_bytes().unwrap());
    let file = encode(Body::File(Manifest::new("map.pdf".to_owned(), contents).into()));
    let (report, text) = (encode(Body::FileReport(report)), (TEXT, b"hello".to_vec()));

    let earlier = |(body_type, body): &(u16, Vec<u8>)| {
        let write = |script: Script, author| script.content(author, *body_type, 0, body);
        let script = (OWNER..=OUTSIDER).fold(start(), write).control(OWNER, &[REMOVE, OUTSIDER]);
        script.control(OWNER, &[SET, 3, is_restricted.into()])
    };
    // The number and the nonce of a person's earlier message.
    let number = |author: u8| start().last() + author;
    let nonce = |author| u128::from(number(author)).to_be_bytes();
    let after_text = |author, body_type, after, parts: &[&[u8]]| {
        earlier(&text).content(author, body_type, after, &parts.concat())
    };
    let delete = |by, of| after_text(by, ADMIN_DELETION, 0, &[&[of], &nonce(of)]);
    let one = 1_u64.to_be_bytes();

    let writers = if is_restricted { STAFF } else { ADMITTED };
    type ScriptOf<'a> = &'a dyn Fn(u8) -> Script;
    let rows: [(&str, Row, ScriptOf<'_>); 13] = [
        ("text", writers, &|by| after_text(by, TEXT, 0, &[b"again"])),
        ("reply", writers, &|by| after_text(by, 11, 0, &[&[9; 32], b"again"])),
        ("timed", writers, &|by| after_text(by, 0x8007, 0, &[&[0, 0, 14, 16, 0, 1], b"again"])),
        ("edit", writers, &|by| after_text(by, 0x8013, 0, &[&nonce(by), &one, b"hullo"])),
        ("manifest", writers, &|by| after_text(by, file.0, 0, &[&file.1])),
        ("report", writers, &|by| earlier(&file).content(by, report.0, number(by), &report.1)),
        ("unknown-type", writers, &|by| after_text(by, 0x7f00, 0, &[b"any"])),
        ("reaction", ADMITTED, &|by| {
            after_text(by, REACTION, number(OTHER_MEMBER), &[&one, "👍".as_bytes()])
        }),
        ("deletion", ADMITTED, &|by| after_text(by, 0x8014, 0, &[&nonce(by), &[0; 16]])),
        ("admin-deletion-own", ADMITTED, &|by| delete(by, by)),
        ("admin-deletion-owner", STAFF, &|by| delete(by, OWNER)),
        ("admin-deletion-admin", STAFF, &|by| delete(by, OTHER_ADMIN)),
        ("admin-deletion-member", STAFF, &|by| delete(by, OTHER_MEMBER)),
    ];
    // The targets of an admin's deletion do not depend on the restriction, so one is enough there.
    let rows = rows.into_iter().filter(|(name, ..)| {
        !is_restricted || !name.starts_with("admin-deletion") || name.ends_with("member")
    });
    let prefix = if is_restricted { "restricted-" } else { "" };
    rows.flat_map(|(name, allowed, script)| {
        row(&format!("{prefix}{name}"), "GRP-09", allowed, script)
    })
    .collect()
}

/// Returns the cells of people whose rank or admission is not what it was, or not yet complete.
fn on_other_standings() -> Vec<Vector> {
    let invited = || group().control(OWNER, &[ADMIT, STRANGER]);
    let left = || group().control(ADMIN, &[LEAVE]);
    let demoted = || group().control(OWNER, &[DEMOTE, ADMIN]);
    let handed_over = || group().control(OWNER, &[HANDOVER, MEMBER]);
    let cells = [
        ("join-by-invitee", true, invited().control(STRANGER, &[JOIN])),
        ("join-by-stranger", false, group().control(STRANGER, &[JOIN])),
        ("leave-by-invitee", true, invited().control(STRANGER, &[LEAVE])),
        ("leave-by-stranger", false, group().control(STRANGER, &[LEAVE])),
        ("remove-invitee-by-admin", true, invited().control(ADMIN, &[REMOVE, STRANGER])),
        ("remove-invitee-by-member", false, invited().control(MEMBER, &[REMOVE, STRANGER])),
        ("admit-by-departed-admin", false, left().control(ADMIN, &[ADMIT, STRANGER])),
        ("demote-departed-admin-by-owner", true, left().control(OWNER, &[DEMOTE, ADMIN])),
        ("admit-by-demoted-admin", false, demoted().control(ADMIN, &[ADMIT, STRANGER])),
        ("admit-by-former-owner", false, handed_over().control(OWNER, &[ADMIT, STRANGER])),
        ("demote-by-former-owner", false, handed_over().control(OWNER, &[DEMOTE, ADMIN])),
        ("demote-by-new-owner", true, handed_over().control(MEMBER, &[DEMOTE, ADMIN])),
        ("leave-by-new-owner", false, handed_over().control(MEMBER, &[LEAVE])),
    ];
    cells.map(|(id, is_allowed, script)| cell(id, "GRP-04", is_allowed, &script)).into()
}

#[test]
fn group_permissions() {
    let vectors =
        [on_people(), on_the_group(), on_content(false), on_content(true), on_other_standings()];
    check("group-permissions.json", &format!("{ABOUT} {}", script::ABOUT), vectors.concat(), run);
}
