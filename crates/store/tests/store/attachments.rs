//! The records of files: reports in any order, erasure, key changes and repairs.

use rusqlite::Connection;
use tortalk_files::{Report, ReportState};
use tortalk_model::limits::{ACTION_WAITS_FOR, WAITING_ACTIONS_MAX};
use tortalk_model::{RelayKey, UnixMillis};
use tortalk_records::{
    Attachment, FileStatus, IncomingMessage, OutgoingMessage, Read as _, StorageName, Write,
};
use tortalk_seal::{Body, BodyType};
use tortalk_store::vault::ProfileKey;
use tortalk_store::{Change, Rows, Store, StoreError, salvage};
use tortalk_testkit::contains_bytes;

use crate::world::{
    World, action, delete, edit, entropy, file, files_of, incoming, key, manifest, message_id,
    numbered_id, outgoing, person,
};

const ORDERS: [[usize; 3]; 6] = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]];

fn received(n: u8, from: u8, body: Body) -> Write {
    Write::PutIncoming(Box::new(incoming(n, from, body)))
}

/// Returns our message `n` with file `n`.
fn sent(n: u8, to: u8) -> Write {
    let mut signed = vec![0; 114];
    signed[0] = 1;
    signed.extend(BodyType::FILE.0.to_be_bytes());
    signed.extend(manifest(n).to_bytes().expect("valid"));
    let message = OutgoingMessage { signed, body_type: BodyType::FILE, ..outgoing(n, to, "") };
    Write::PutOutgoing(Box::new(message))
}

/// Returns a report on file `n`, which is received at 100 ms.
fn report(from: u8, n: u8, revision: u32, state: ReportState) -> Write {
    let report = Report::new(manifest(n).contents.file_id(), revision.into(), state);
    let message_id = numbered_id(revision << 16 | u32::from(from) << 8 | u32::from(n));
    let message = IncomingMessage { message_id, ..incoming(10, from, Body::FileReport(report)) };
    Write::PutIncoming(Box::new(message))
}

fn at_relay() -> ReportState {
    ReportState::AtRelay { relay: RelayKey::from_bytes([1; 32]), blob_id: [0xb1; 32] }
}

fn record(store: &Store, n: u8) -> Option<Attachment> {
    store.timeline_entry(&message_id(n)).expect("readable")?.attachment
}

fn their_state(world: &World, n: u8) -> Option<ReportState> {
    record(&world.store, n).expect("a file").their_state().cloned()
}

fn waiting(world: &World) -> u64 {
    world.store.waiting_actions(&person(0)).expect("readable").count
}

/// Gives message `n` a record in which every optional field is set.
fn fill_record(world: &mut World, n: u8) -> Attachment {
    let mut record = record(&world.store, n).expect("a file");
    let report = |state| Some(Report::new(manifest(n).contents.file_id(), 7, state));
    (record.status, record.held) = (FileStatus::Paused, 2);
    (record.path, record.upload) = (Some("downloads/a.pdf".into()), Some((3, UnixMillis(4))));
    (record.ours, record.theirs) = (report(ReportState::Paused), report(at_relay()));
    world.store.begin().expect("a transaction");
    world.store.put_attachment(&message_id(n), &record).expect("a write");
    world.store.commit().expect("a commit");
    record
}

#[track_caller]
fn assert_erased(world: &World, changes: &[Change], name: StorageName) {
    assert!(changes.contains(&Change::File(name)), "the pieces would stay: {changes:?}");
    assert_eq!(world.store.file(name), Ok(None));
    assert_eq!(world.store.file_names(), Ok(Vec::new()));
    assert_eq!(world.store.search("timetable", None, Rows::ALL, 9), Ok(Vec::new()));
}

// req: ATT-11, ATT-12
#[test]
fn the_senders_highest_revision_wins_in_every_order_with_the_manifest() {
    let writes =
        [received(1, 0, file(1)), report(0, 1, 5, ReportState::Gone), report(0, 1, 6, at_relay())];
    for order in ORDERS {
        let mut world = World::new();
        for at in order {
            world.write(&writes[at..=at]);
            world = world.reopen();
        }
        assert_eq!((their_state(&world, 1), waiting(&world)), (Some(at_relay()), 0), "{order:?}");
        world.write(&writes);
        assert_eq!(world.store.take_changes(), [], "a duplicate has an effect");
        assert_eq!(world.store.timeline(None, Rows::ALL, 9).map(|all| all.len()), Ok(1));
    }
}

// req: ATT-11
#[test]
fn the_recipients_highest_revision_wins_in_every_order() {
    let writes = [
        report(0, 1, 1, ReportState::Want(vec![0..1, 2..3])),
        report(0, 1, 2, ReportState::DiskFull),
        report(0, 1, 3, ReportState::Complete),
    ];
    for order in ORDERS {
        let mut world = World::new();
        world.write(&[sent(1, 0)]);
        assert_eq!(world.store.pending_files().map(|names| names.len()), Ok(1));
        world.write(&order.map(|at| writes[at].clone()));
        assert_eq!(their_state(&world, 1), Some(ReportState::Complete), "{order:?}");
        assert_eq!(world.store.pending_files(), Ok(Vec::new()));
    }
}

// req: ATT-11
#[test]
fn a_report_of_another_role_party_or_version_has_no_effect_and_blocks_no_later_one() {
    let mut world = World::new();
    world.write(&[report(1, 1, 90, ReportState::Gone), report(0, 1, 91, ReportState::Complete)]);
    world.write(&[received(1, 0, file(1)), sent(2, 0)]);
    let later = || ReportState::Unknown { code: 10, data: vec![1] };
    world.write(&[
        report(0, 1, 92, ReportState::Declined),
        report(0, 2, 93, ReportState::Cancelled),
        report(1, 1, 94, ReportState::Cancelled),
        report(1, 2, 95, ReportState::Complete),
        report(0, 1, 96, later()),
        report(0, 2, 97, later()),
    ]);
    assert_eq!([1, 2].map(|n| their_state(&world, n)), [None, None]);
    world.write(&[report(0, 1, 1, ReportState::Gone), report(0, 2, 1, ReportState::Paused)]);
    let expected = [Some(ReportState::Gone), Some(ReportState::Paused)];
    assert_eq!([1, 2].map(|n| their_state(&world, n)), expected);
}

// req: ATT-12
#[test]
fn a_report_waits_for_104_days() {
    for (now, expected) in [(99, Some(at_relay())), (101, None)] {
        let mut world = World::new();
        world.write(&[report(0, 1, 1, at_relay())]);
        world.write(&[Write::Expire { before: UnixMillis(now).saturating_add(ACTION_WAITS_FOR) }]);
        world.write(&[received(1, 0, file(1))]);
        assert_eq!(their_state(&world, 1), expected);
    }
}

// req: ATT-12
#[test]
fn at_most_1024_reports_and_actions_of_a_contact_wait() {
    let mut world = World::new();
    let revisions = 1..WAITING_ACTIONS_MAX as u32 - 1;
    world.write(&Vec::from_iter(revisions.map(|n| report(0, 9, n, ReportState::Offered))));
    world.write(&[action(11, 0, edit(1, "new"), 99)]);
    world.write(&[(0, 1), (0, 2), (1, 3)].map(|(from, n)| report(from, n, 1, at_relay())));
    assert_eq!(waiting(&world), WAITING_ACTIONS_MAX);
    world.write(&[(0, 1), (0, 2), (1, 3)].map(|(from, n)| received(n, from, file(n))));
    let expected = [Some(at_relay()), None, Some(at_relay())];
    assert_eq!([1, 2, 3].map(|n| their_state(&world, n)), expected);
}

// req: ATT-09
#[test]
fn each_way_of_deleting_a_message_erases_its_file() {
    let clear = || Write::ClearConversation(person(0));
    for (message, deletion) in [
        (received(1, 0, file(1)), Write::DeleteMessage(message_id(1))),
        (received(1, 0, file(1)), action(11, 0, delete(), 1)),
        (received(1, 0, file(1)), clear()),
        (sent(1, 0), Write::DeleteMessage(message_id(1))),
        (sent(1, 0), clear()),
    ] {
        let mut world = World::new();
        world.write(core::slice::from_ref(&message));
        let name = record(&world.store, 1).expect("a file").name;
        assert_eq!(world.store.search("timetable", None, Rows::ALL, 9).map(|all| all.len()), Ok(1));
        let _ = world.store.take_changes();
        world.write(&[deletion]);
        let changes = [world.store.take_changes(), world.finish_work()].concat();
        assert_erased(&world, &changes, name);
        if matches!(message, Write::PutIncoming(_)) {
            world.write(&[message, report(0, 1, 1, at_relay())]);
            assert_eq!(world.store.file_names(), Ok(Vec::new()), "it has come back");
        }
    }
}

// req: ATT-09
#[test]
fn a_file_that_was_deleted_before_it_arrived_is_never_fetched() {
    let mut world = World::new();
    world.write(&[action(11, 0, delete(), 1), report(0, 1, 1, at_relay())]);
    world.write(&[received(1, 0, file(1))]);
    assert_eq!((world.store.file_names(), waiting(&world)), (Ok(Vec::new()), 0));
}

// req: ATT-09
#[test]
fn a_timed_file_is_erased_at_its_end_and_is_not_in_a_backup() {
    for is_backup in [false, true] {
        let mut world = World::new();
        world.write(&[received(1, 0, Body::Timed { seconds: 30, inner: Box::new(file(1)) })]);
        world.write(&[Write::StartTimer { message_id: message_id(1), at: UnixMillis(0) }]);
        let name = record(&world.store, 1).expect("a file").name;
        assert!(world.store.file(name).expect("readable").expect("stored").is_timed);
        let _ = world.store.take_changes();
        if is_backup {
            world.store.delete_timed_messages().expect("a write");
        } else {
            let expired = world.store.expired(UnixMillis(30_000), 9).expect("readable");
            world.write(&Vec::from_iter(expired.into_iter().map(Write::DeleteMessage)));
        }
        let changes = world.store.take_changes();
        assert_erased(&world, &changes, name);
    }
}

#[test]
fn a_manifest_that_is_sent_again_takes_over_the_pieces_only_in_its_conversation() {
    let mut world = World::new();
    world.write(&[received(1, 0, file(1))]);
    let filled = fill_record(&mut world, 1);
    world.write(&[received(2, 1, file(1))]);
    assert_ne!(record(&world.store, 2).expect("a file").name, filled.name);
    world.write(&[received(3, 0, file(1)), Write::DeleteMessage(message_id(1))]);
    assert_eq!(record(&world.store, 3), Some(filled));
}

#[test]
fn a_record_is_sealed_and_still_gets_reports_after_a_key_change() {
    let mut world = World::new();
    world.write(&[received(1, 0, file(1)), report(0, 2, 1, at_relay())]);
    let filled = fill_record(&mut world, 1);
    let (disk, id) = (files_of(world.dir.path()), manifest(1).contents.file_id());
    let secrets: [&[u8]; 5] =
        [b"timetable", b"downloads", id.as_bytes(), &filled.salt, &[0xb1; 32]];
    assert!(secrets.iter().all(|secret| !contains_bytes(&disk, secret)));

    let (copy, other) = (world.dir.path().join("copy"), || ProfileKey::from_bytes([9; 32]));
    world.store.copy_with_key(&copy, other(), &mut |_, _| {}).expect("a copy");
    world.store = Store::open(&copy, other(), entropy()).expect("it opens");
    assert_eq!(record(&world.store, 1), Some(filled));
    world.write(&[report(0, 1, 8, ReportState::Gone), received(2, 0, file(2))]);
    assert_eq!([1, 2].map(|n| their_state(&world, n)), [Some(ReportState::Gone), Some(at_relay())]);
}

#[test]
fn a_repair_keeps_sound_records_and_drops_damaged_and_orphaned_ones() {
    let mut world = World::new();
    world.write(&[1, 2, 3].map(|n| received(n, 0, file(n))));
    let (filled, path) = (fill_record(&mut world, 1), world.path());
    drop(world.store);
    let damage = "UPDATE attachment SET sealed = (SELECT sealed FROM attachment WHERE message = 1)
        WHERE message = 2; UPDATE message SET sealed = zeroblob(80) WHERE id = 3";
    Connection::open(&path).and_then(|db| db.execute_batch(damage)).expect("damaged rows");
    let moved = Store::open(&path, key(), entropy()).and_then(|store| store.file_usage());
    assert_eq!(moved, Err(StoreError::Damaged { table: "attachment", row: 2 }));

    let (fresh, scratch) = (world.dir.path().join("fresh"), world.dir.path().join("scratch"));
    salvage(&path, &fresh, &scratch, key(), entropy()).expect("a repair");
    let mut store = Store::open(&fresh, key(), entropy()).expect("it opens");
    assert_eq!(store.file_names(), Ok(vec![filled.name]));
    assert_eq!([1, 2].map(|n| record(&store, n)), [Some(filled), None]);
    store.begin().expect("a transaction");
    let again = store.claim_file(&message_id(2)).expect("a write").expect("its manifest is sound");
    assert_eq!(again.record.status, FileStatus::Undecided);
}
