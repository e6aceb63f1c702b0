//! Manifests and reports as messages of a conversation.

use core::time::Duration;

use tortalk_files::{Contents, FileKey, Manifest, Report, ReportState};
use tortalk_mesh::{Command, CommandError, Outcome};
use tortalk_model::MessageId;
use tortalk_model::limits::FEATURE_FILES;

use crate::actions::{ALICE, BOB, assert_both_show, has_gap, run};
use crate::puppet::{Harness, Puppet};
use crate::world::World;

fn manifest() -> Manifest {
    let contents = Contents::with_pages(FileKey::from_bytes([4; 32]), 100_000, vec![[5; 32]]);
    let mut manifest = Manifest::new("map.pdf".to_owned(), contents.expect("one page"));
    manifest.caption = "the way".to_owned();
    manifest
}

fn send_file(world: &mut World, manifest: Manifest) -> MessageId {
    let command = Command::SendFile { to: world.identity(BOB), manifest: Box::new(manifest) };
    let Ok(Outcome::Queued { message_id, .. }) = world.command(ALICE, command) else {
        panic!("the file is not sent");
    };
    world.run();
    message_id
}

fn stored_files(world: &World) -> [usize; 2] {
    [ALICE, BOB].map(|person| world.people[person].store.file_names().expect("readable").len())
}

// req: ATT-09, ACT-08
#[test]
fn a_file_can_be_a_reply_and_be_answered_edited_and_deleted() {
    let mut world = World::pair();
    let question = world.send(BOB, ALICE, "where?");
    world.run();
    let mut answer = manifest();
    answer.reply_to = Some(question);
    let target = send_file(&mut world, answer);
    run(&mut world, BOB, Command::React { target, emoji: "👍".into() });
    let edit = world.command(ALICE, Command::Edit { target, text: "x".repeat(4097) });
    assert_eq!(edit, Err(CommandError::TextTooLong { len: 4097, limit: 4096 }));
    assert_both_show(&world, &["where?", "the way > where?👍"]);
    run(&mut world, ALICE, Command::Edit { target, text: "other".into() });
    assert_both_show(&world, &["where?", "other > where? (edited)👍"]);
    assert_eq!(stored_files(&world), [1, 1]);
    run(&mut world, ALICE, Command::DeleteForEveryone { message_id: target });
    assert_both_show(&world, &["where?", "Deleted"]);
    assert_eq!(stored_files(&world), [0, 0]);
}

// req: ACT-17, ATT-09
#[test]
fn a_file_gets_the_timer_of_its_conversation() {
    let mut world = World::pair();
    let contact = world.identity(BOB);
    run(&mut world, ALICE, Command::SetTimer { contact, seconds: 300 });
    let message_id = send_file(&mut world, manifest());
    run(&mut world, BOB, Command::MarkRead { message_id });
    world.advance(Duration::from_secs(299));
    assert_eq!(stored_files(&world), [1, 1]);
    world.advance(Duration::from_secs(1));
    assert_eq!(stored_files(&world), [1, 0], "it was never fetched");
    world.cut_all();
    world.now.wall = world.now.wall.saturating_add(Duration::from_secs(14 * 24 * 3600));
    world.advance(Duration::from_secs(1));
    assert_eq!(stored_files(&world), [0, 0]);
}

// req: ATT-11
#[test]
fn a_report_is_applied_and_is_neither_shown_nor_counted() {
    let mut world = World::pair();
    let id = send_file(&mut world, manifest());
    let report = Report::new(manifest().contents.file_id(), 1, ReportState::Complete);
    let to = world.identity(ALICE);
    run(&mut world, BOB, Command::ReportFile { to, report: report.clone() });
    world.send(BOB, ALICE, "thanks");
    world.run();
    assert_both_show(&world, &["the way", "thanks"]);
    assert!(!has_gap(&world.people[ALICE]));
    let entry = world.people[ALICE].store.timeline_entry(&id).expect("readable").expect("stored");
    assert_eq!(entry.attachment.and_then(|record| record.theirs), Some(report));
}

#[test]
fn a_contact_card_has_the_feature_bit() {
    let world = World::pair();
    let peer = world.people[ALICE].mesh.file_peer(&world.identity(BOB)).expect("a contact");
    assert!(peer.card.is_some_and(|card| card.has_feature(FEATURE_FILES)));
}

// req: ACT-28
#[test]
fn a_caption_is_not_edited_for_a_program_that_would_ignore_it() {
    let mut released = Puppet::new(1);
    released.features = vec![0x21, 0x0f];
    let (node, _) = Harness::with_contact(&released);
    let file = tortalk_seal::Content::File(manifest().into());
    let state = Some(tortalk_mesh::DeliveryState::Delivered);
    let edit = node.person.mesh.check_action(
        tortalk_mesh::MessageAction::Edit,
        &released.identity.public(),
        &file,
        state,
    );
    assert_eq!(edit, Err(CommandError::NotEditable));
}
