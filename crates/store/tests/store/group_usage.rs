//! The space that groups take.

use tortalk_records::{Annotations, FileStatus, GroupAction, GroupPart, GroupWrite, Write};
use tortalk_seal::Body;

use crate::world::{World, file, incoming, manifest, message_id, person};

const TEXT_BYTES: u64 = 10_000;

fn in_group(write: GroupWrite) -> Write {
    Write::Group(Box::new(write))
}

fn part() -> GroupPart {
    GroupPart::new(person(9), false, Vec::new())
}

fn message(n: u8, group: u8, body: Body) -> Write {
    in_group(GroupWrite::Message(Box::new(incoming(n, group, body)), part(), None))
}

fn text() -> Body {
    Body::Text("a".repeat(TEXT_BYTES as usize))
}

fn record(group: u8, bytes: u64) -> Write {
    let key = [&[5], &person(group).as_bytes()[..]].concat();
    in_group(GroupWrite::Record(key, vec![7; bytes as usize]))
}

fn annotate(n: u8, is_deleted: bool, action_bytes: u64) -> Write {
    let (mut annotations, mut part) = (Annotations::default(), part());
    part.actions.push(GroupAction::new(person(8), None, vec![7; action_bytes as usize]));
    (annotations.deleted, annotations.group) = (is_deleted, Some(Box::new(part)));
    in_group(GroupWrite::Annotate(message_id(n), annotations, Default::default()))
}

#[test]
fn the_running_count_equals_a_count_after_a_restart() {
    let mut world = World::new();
    let usage = |world: &World| world.store.group_message_usage(&person(1)).expect("readable");
    // Each step has the number of long texts that the first group and all groups then hold.
    for (write, texts) in [
        (message(1, 1, text()), (1, 1)),
        (message(2, 1, text()), (2, 2)),
        (message(3, 2, text()), (2, 3)),
        (Write::PutIncoming(Box::new(incoming(4, 3, text()))), (2, 3)),
        (annotate(1, false, TEXT_BYTES), (3, 4)),
        (record(1, 2 * TEXT_BYTES), (5, 6)),
        (record(1, TEXT_BYTES), (4, 5)),
        (record(1, 0), (3, 4)),
        (annotate(1, true, 0), (1, 2)),
        (Write::DeleteMessage(message_id(2)), (0, 1)),
        (Write::ClearConversation(person(2)), (0, 0)),
    ] {
        usage(&world);
        world.write(&[write]);
        let running = usage(&world);
        assert_eq!((running.group / TEXT_BYTES, running.total / TEXT_BYTES), texts);
        assert!(running.total <= world.store.database_bytes().expect("readable"));
        world = world.reopen();
        assert_eq!(usage(&world), running);
    }
    let marker = usage(&world);
    assert!(marker.group > 0);
    world.store.begin().expect("a transaction");
    world.store.apply(&[message(5, 1, text())]).expect("a write");
    world.store.rollback().expect("a rollback");
    assert_eq!(usage(&world), marker);
}

#[test]
fn a_download_counts_from_its_start_until_it_is_deleted() {
    let mut world = World::new();
    let usage = |world: &World| world.store.group_file_usage(&person(1)).expect("readable").group;
    world.write(&[message(1, 1, file(1))]);
    assert_eq!(usage(&world), 0);
    world.store.begin().expect("a transaction");
    let mut file = world.store.claim_file(&message_id(1)).expect("readable").expect("a file");
    file.record.status = FileStatus::Active;
    world.store.put_attachment(&message_id(1), &file.record).expect("a write");
    world.store.commit().expect("a commit");
    let running = usage(&world);
    assert!(running >= manifest(1).contents.layout().size());
    world = world.reopen();
    assert_eq!(usage(&world), running);
    world.write(&[Write::DeleteMessage(message_id(1))]);
    assert_eq!(usage(&world), 0);
}
