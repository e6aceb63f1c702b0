//! Replies, reactions, edits and deletion between two nodes, and from a contact who misbehaves.

use core::time::Duration;

use tortalk_mesh::{
    ActionSupport, Command, CommandError, DeliveryState, Event, NOTE_TO_SELF, Outcome, Read as _,
};
use tortalk_model::limits::{BODY_BYTES_MAX, CHANGEABLE_FOR, FEATURE_AVATARS, WAITING_ACTIONS_MAX};
use tortalk_model::{MessageId, Nonce};
use tortalk_seal::{Body, Content};
use tortalk_store::Rows;
use tortalk_wire::{AckResult, RefusalReason};

use crate::puppet::{Harness, Puppet, handed, msg};
use crate::relay_net::RelayNet;
use crate::repair::SOON;
use crate::succession::{friends, own_recovery, rotate_identity};
use crate::test_node::TestNode;
use crate::world::World;

pub(crate) const ALICE: usize = 0;
pub(crate) const BOB: usize = 1;
pub(crate) const HOUR: Duration = Duration::from_secs(3600);

/// Returns a node's messages in storage order, with their quotes, markers and reactions.
pub(crate) fn shown(node: &TestNode) -> Vec<String> {
    let entries = node.store.timeline(None, Rows::ALL, 99).expect("readable");
    let entries =
        entries.iter().rev().filter(|entry| !matches!(entry.content, Content::Request(_)));
    let name =
        |content: &Content| content.text().map_or_else(|| format!("{content:?}"), Into::into);
    let lines = entries.map(|entry| {
        let mut line = name(&entry.content);
        if let Some(quote) = &entry.quote {
            line += &format!(" > {}", name(&quote.content));
        }
        if entry.annotations.edit.is_some() {
            line += " (edited)";
        }
        let reactions = [&entry.annotations.own_reaction, &entry.annotations.their_reaction];
        let mut emoji: Vec<_> =
            reactions.into_iter().flatten().map(|it| it.text.as_str()).collect();
        emoji.sort_unstable();
        line + &emoji.concat()
    });
    lines.collect()
}

#[track_caller]
pub(crate) fn assert_both_show(world: &World, expected: &[&str]) {
    assert_eq!(shown(&world.people[ALICE]), expected, "Alice");
    assert_eq!(shown(&world.people[BOB]), expected, "Bob");
}

#[track_caller]
pub(crate) fn run(world: &mut World, person: usize, command: Command) {
    world.command(person, command).expect("it can be done");
    world.run();
}

fn edit(target: MessageId, text: &str) -> Command {
    Command::Edit { target, text: text.into() }
}

fn react(target: MessageId, emoji: &str) -> Command {
    Command::React { target, emoji: emoji.into() }
}

pub(crate) fn has_gap(node: &TestNode) -> bool {
    let chains = node.store.contacts().expect("readable").into_iter();
    chains.filter_map(|contact| contact.their_chain).any(|chain| !chain.missing.is_empty())
}

/// Returns a linked pair and a text that Alice has sent.
fn with_text() -> (World, MessageId) {
    let mut world = World::pair();
    let id = world.send(ALICE, BOB, "noon");
    world.run();
    (world, id)
}

// req: ACT-08, ACT-09, ACT-10
#[test]
fn both_sides_show_the_same_replies_reactions_edits_and_markers() {
    let (mut world, id) = with_text();
    run(&mut world, BOB, Command::Reply { target: id, text: "fine".into() });
    run(&mut world, BOB, react(id, "❤️"));
    run(&mut world, BOB, react(id, "👍🏽"));
    run(&mut world, ALICE, react(id, "🎉"));
    run(&mut world, ALICE, edit(id, "two"));
    run(&mut world, ALICE, edit(id, "one"));
    assert_both_show(&world, &["one (edited)🎉👍🏽", "fine > one"]);
    run(&mut world, ALICE, react(id, ""));
    assert_both_show(&world, &["one (edited)👍🏽", "fine > one"]);
    run(&mut world, ALICE, Command::DeleteForEveryone { message_id: id });
    assert_both_show(&world, &["Deleted", "fine > Deleted"]);
    for node in &world.people {
        assert_eq!(node.store.unfinished(None), Ok(Vec::new()), "every action has its receipt");
    }
}

#[test]
fn invalid_commands_change_nothing() {
    let (mut world, id) = with_text();
    let (long, limit) = ("x".repeat(BODY_BYTES_MAX), BODY_BYTES_MAX);
    let too_long = |less| CommandError::TextTooLong { len: limit, limit: limit - less };
    for (person, command, error) in [
        (BOB, edit(id, "forged"), CommandError::NotOwnMessage),
        (BOB, Command::DeleteForEveryone { message_id: id }, CommandError::NotOwnMessage),
        (BOB, react(id, ":+1:"), CommandError::BadEmoji),
        (BOB, react(id, "1"), CommandError::BadEmoji),
        (BOB, react(id, &"👍".repeat(17)), CommandError::BadEmoji),
        (BOB, react(MessageId::from_bytes([1; 32]), "👍"), CommandError::NoSuchMessage),
        (BOB, Command::Reply { target: id, text: long.clone() }, too_long(32)),
        (ALICE, edit(id, &long), too_long(24)),
        (ALICE, edit(id, ""), CommandError::TextEmpty),
    ] {
        assert_eq!(world.command(person, command), Err(error));
    }
    world.cut_all();
    world.advance(CHANGEABLE_FOR + HOUR);
    assert_eq!(world.command(ALICE, edit(id, "late")), Err(CommandError::TooOld));
    assert_both_show(&world, &["noon"]);
}

// req: ACT-11, ACT-12, ACT-29
#[test]
fn a_text_that_is_deleted_or_cancelled_before_delivery_is_never_sent_and_leaves_no_gap() {
    let for_me = |message_id| Command::Delete { message_id };
    let for_everyone = |message_id| Command::DeleteForEveryone { message_id };
    let cancel = |message_id| Command::Cancel { message_id };
    let deletions: [&dyn Fn(MessageId) -> Command; 3] = [&for_me, &for_everyone, &cancel];
    for delete in deletions {
        let (mut world, _) = with_text();
        world.cut_all();
        let id = world.send(ALICE, BOB, "regretted");
        run(&mut world, ALICE, edit(id, "also regretted, and longer than a deletion is"));
        run(&mut world, ALICE, delete(id));
        world.send(ALICE, BOB, "after");
        world.connect(ALICE, BOB);
        world.run();
        assert_eq!(shown(&world.people[BOB]), ["noon", "after"]);
        assert!(!has_gap(&world.people[BOB]));
        let waiting = world.people[BOB].store.waiting_actions(&world.identity(ALICE));
        assert!(waiting.expect("readable").bytes <= 32, "at most the deletion has arrived");
    }
}

// req: ACT-12
#[test]
fn a_deleted_text_is_purged_from_the_relay() {
    let mut net = RelayNet::pair([&[0], &[0]], 1);
    net.allows_discards = true;
    net.advance(SOON);
    net.go_offline(BOB);
    let id = net.world.send(ALICE, BOB, "regretted");
    net.advance(SOON);
    assert_eq!(net.world.state(ALICE, &id), DeliveryState::AtRelay);
    run(&mut net.world, ALICE, Command::DeleteForEveryone { message_id: id });
    net.advance(SOON);
    net.go_online(BOB);
    net.advance(SOON);
    assert_eq!(shown(&net.world.people[BOB]), [""; 0]);
}

// req: ACT-12
#[test]
fn a_cancelled_text_is_purged_from_the_relay_with_its_edit() {
    let mut net = RelayNet::pair([&[0], &[0]], 1);
    net.allows_discards = true;
    net.advance(SOON);
    net.go_offline(BOB);
    let message_id = net.world.send(ALICE, BOB, "at 8");
    net.advance(SOON);
    run(&mut net.world, ALICE, edit(message_id, "at 9"));
    net.advance(SOON);
    assert_eq!(net.world.state(ALICE, &message_id), DeliveryState::AtRelay);
    run(&mut net.world, ALICE, Command::Cancel { message_id });
    net.advance(SOON);
    net.go_online(BOB);
    net.advance(SOON);
    assert_eq!(shown(&net.world.people[BOB]), [""; 0]);
}

// req: ACT-12
#[test]
fn clearing_stops_texts_but_still_delivers_deletions() {
    let (mut world, id) = with_text();
    world.cut_all();
    run(&mut world, ALICE, Command::DeleteForEveryone { message_id: id });
    world.send(ALICE, BOB, "never sent");
    let contact = world.identity(BOB);
    run(&mut world, ALICE, Command::DeleteConversation { contact });
    assert_eq!(shown(&world.people[ALICE]), [""; 0]);
    world.send(ALICE, BOB, "after");
    world.connect(ALICE, BOB);
    world.run();
    assert_eq!(shown(&world.people[BOB]), ["Deleted", "after"]);
    assert!(!has_gap(&world.people[BOB]));
}

// req: ACT-14, ACT-15
#[test]
fn a_restored_backup_learns_of_deletions_and_edits() {
    let (mut world, id) = with_text();
    let other = world.send(ALICE, BOB, "tpyo");
    world.run();
    let backup = world.people[BOB].copy_store();
    let later = world.send(ALICE, BOB, "deleted here only");
    world.send(ALICE, BOB, "last");
    world.run();
    run(&mut world, ALICE, Command::DeleteForEveryone { message_id: id });
    run(&mut world, ALICE, edit(other, "typo"));
    run(&mut world, ALICE, Command::Delete { message_id: later });
    world.restore(BOB, backup);
    world.connect(ALICE, BOB);
    world.run();
    world.advance(SOON);
    assert_both_show(&world, &["Deleted", "typo (edited)", "last"]);
    assert!(!has_gap(&world.people[BOB]));
}

#[test]
fn actions_follow_an_identity_change_of_either_side() {
    for moved in [ALICE, BOB] {
        let mut world = World::new(&["alice", "bob"]);
        world.people[moved].rekey(|keys, _| keys.recovery = own_recovery(1));
        world.feed(moved, vec![tortalk_mesh::Input::Started]);
        world.befriend(ALICE, BOB);
        world.connect(ALICE, BOB);
        let [old, doomed] = ["old", "doomed"].map(|text| world.send(ALICE, BOB, text));
        world.run();
        world.cut_all();
        let pending = world.send(ALICE, BOB, "pending");
        run(&mut world, ALICE, Command::DeleteForEveryone { message_id: doomed });
        rotate_identity(&mut world, moved, 1);
        world.connect(ALICE, BOB);
        world.run();
        world.advance(SOON);
        run(&mut world, ALICE, edit(old, "older"));
        run(&mut world, ALICE, edit(pending, "signed again"));
        // Bob knows it by another id than Alice.
        let found = world.people[BOB].store.search("signed", None, Rows::ALL, 1).expect("readable");
        assert_ne!(found[0].message_id, pending);
        run(&mut world, BOB, react(found[0].message_id, "👍"));
        assert_both_show(&world, &["older (edited)", "Deleted", "signed again (edited)👍"]);
    }
}

/// Lets each side reply and react to "noon" by its own id, and checks that both see the same.
fn assert_noon_can_be_answered(world: &mut World) {
    let ids = [ALICE, BOB].map(|person| {
        let found = world.people[person].store.search("noon", None, Rows::ALL, 1);
        found.expect("readable")[0].message_id
    });
    for (person, text, emoji) in [(ALICE, "a", "👍"), (BOB, "b", "🙏")] {
        run(world, person, Command::Reply { target: ids[person], text: text.into() });
        run(world, person, react(ids[person], emoji));
    }
    for person in [ALICE, BOB] {
        let shown = shown(&world.people[person]);
        assert_eq!(shown[2..], ["noon👍🙏", "a > noon", "b > noon"], "at {person}");
    }
}

// req: ACT-23
#[test]
fn a_text_that_is_resent_to_a_new_key_can_be_answered_by_both_sides() {
    let mut world = friends();
    let backup = world.people[ALICE].copy_store();
    world.send(BOB, ALICE, "noon");
    world.run();
    world.restore(ALICE, backup);
    rotate_identity(&mut world, ALICE, 1);
    world.connect(ALICE, BOB);
    world.run();
    world.advance(SOON);
    assert_noon_can_be_answered(&mut world);
}

// req: ACT-23
#[test]
fn a_text_that_arrives_again_under_a_new_key_can_be_answered_by_both_sides() {
    for (from, to) in [(ALICE, BOB), (BOB, ALICE)] {
        let mut world = friends();
        world.send(from, to, "noon");
        world.run_until(|world| world.people[to].received().contains(&"noon".to_owned()));
        rotate_identity(&mut world, ALICE, 1);
        world.connect(ALICE, BOB);
        world.run();
        world.advance(SOON);
        assert_noon_can_be_answered(&mut world);
    }
}

// req: ACT-13
#[test]
fn a_deleted_message_is_confirmed_but_not_stored_again() {
    let mut puppet = Puppet::new(1);
    let (mut stage, link) = Harness::with_contact(&puppet);
    let text = puppet.text(&stage.person, "once");
    stage.hand_over(link, puppet.seal(&stage.person, &text).as_bytes());
    let delete = Command::Delete { message_id: text.message_id() };
    assert_eq!(stage.person.command(delete, stage.now).0, Ok(Outcome::Done));
    let again = puppet.seal(&stage.person, &text);
    let sent = handed(&stage.frame(link, msg(&again)));
    assert!(matches!(puppet.open(&sent[0].0), Body::Receipt(entries) if entries.len() == 1));
    assert_eq!(stage.person.received(), ["once"]);
    assert_eq!(shown(&stage.person), [""; 0]);
}

// req: ACT-07
#[test]
fn a_flood_of_actions_without_targets_is_refused_at_either_limit() {
    for (size, accepted) in [(1, WAITING_ACTIONS_MAX), (60_000, 69)] {
        let mut puppet = Puppet::new(1);
        let (mut stage, link) = Harness::with_contact(&puppet);
        let text = puppet.text(&stage.person, "known");
        stage.hand_over(link, puppet.seal(&stage.person, &text).as_bytes());
        let mut send = |nonce, text: String| {
            let body = Body::Edit { nonce, revision: 1, text };
            let edit = puppet.message(stage.person.identity(), body);
            stage.hand_over(link, puppet.seal(&stage.person, &edit).as_bytes()).result
        };
        let orphan = Nonce::from_bytes([0; 16]);
        for _ in 0..accepted {
            assert_eq!(send(orphan, "x".repeat(size)), AckResult::Stored);
        }
        assert_eq!(send(orphan, "x".repeat(size)), AckResult::Refused(RefusalReason::Quota));
        assert_eq!(send(text.fields().nonce, "still works".into()), AckResult::Stored);
        assert_eq!(shown(&stage.person), ["still works (edited)"]);
    }
}

// req: ACT-20
#[test]
fn an_older_program_gets_plain_texts_and_no_actions() {
    let puppet = Puppet::new(1);
    let (mut stage, _) = Harness::with_contact(&puppet);
    let contact = puppet.identity.public();
    assert_eq!(stage.person.mesh.action_support(&contact), ActionSupport::OldVersion);
    stage.send_text(&puppet, "hello");
    let id = stage.person.store.history(None, Rows::ALL, 1).expect("readable")[0].message_id;
    for command in [
        react(id, "👍"),
        edit(id, "hi"),
        Command::DeleteForEveryone { message_id: id },
        Command::SetTimer { contact, seconds: 60 },
    ] {
        let (outcome, actions) = stage.person.command(command, stage.now);
        assert_eq!((outcome, handed(&actions).len()), (Err(CommandError::OldVersion), 0));
    }
    let (_, actions) =
        stage.person.command(Command::Reply { target: id, text: "re".into() }, stage.now);
    assert_eq!(puppet.open(&handed(&actions)[0].0), Body::Text("re".into()));
}

// req: ACT-27, AVT-10
#[test]
fn revisions_grow_while_the_clock_stands_still() {
    let mut puppet = Puppet::new(1);
    puppet.features = vec![0, 1 | 1 << (FEATURE_AVATARS - 8)];
    let (mut stage, _) = Harness::with_contact(&puppet);
    stage.send_text(&puppet, "first");
    let target = stage.person.store.newest().expect("readable")[0].message_id;
    let contact = puppet.identity.public();
    let mut revisions = Vec::new();
    for (text, side) in [("👍", 1), ("🎉", 2)] {
        let picture = vec![0xff, 0xd8, 0xff, 0xc0, 0, 7, 8, 0, side, 0, side, 0xff, 0xd9];
        let timer = Command::SetTimer { contact, seconds: 60 * u32::from(side) };
        for command in
            [edit(target, text), react(target, text), timer, Command::SetAvatar { picture }]
        {
            let (_, mut actions) = stage.person.command(command, stage.now);
            actions.extend(stage.wait(Duration::ZERO));
            revisions.extend(handed(&actions).iter().map(|(msg, _)| match puppet.open(msg) {
                Body::Edit { revision, .. } | Body::Reaction { revision, .. } => revision,
                Body::TimerChange(timer) => timer.revision,
                Body::Avatar(avatar) => avatar.revision,
                other => panic!("{other:?}"),
            }));
        }
    }
    assert_eq!(revisions, [[stage.now.wall.0; 4], [stage.now.wall.0 + 1; 4]].concat());
}

// req: AVT-06
#[test]
fn a_picture_goes_only_to_a_card_with_the_feature() {
    for (features, expected) in [(vec![0, 1 << (FEATURE_AVATARS - 8)], 1), (Vec::new(), 0)] {
        let mut puppet = Puppet::new(1);
        puppet.features = features;
        let (mut stage, _) = Harness::with_contact(&puppet);
        let picture = vec![0xff, 0xd8, 0xff, 0xc0, 0, 7, 8, 0, 1, 0, 1, 0xff, 0xd9];
        let (_, mut actions) = stage.person.command(Command::SetAvatar { picture }, stage.now);
        actions.extend(stage.wait(Duration::from_secs(1)));
        let bodies = handed(&actions).into_iter().map(|(msg, _)| puppet.open(&msg));
        assert_eq!(bodies.filter(|body| matches!(body, Body::Avatar(_))).count(), expected);
    }
}

#[test]
fn a_note_to_self_is_never_sealed_or_scheduled() {
    let (mut world, _) = with_text();
    world.people[ALICE].events.clear();
    let note = Command::SendText { to: NOTE_TO_SELF, text: "milk".into() };
    let Ok(Outcome::Queued { message_id, state }) = world.command(ALICE, note) else {
        panic!("a note is saved");
    };
    assert_eq!(state, DeliveryState::Saved);
    world.command(ALICE, edit(message_id, "oat milk")).expect("an edit");
    let alice = &world.people[ALICE];
    assert_eq!((alice.store.waiting(), alice.store.unfinished(None)), (Ok(0), Ok(Vec::new())));
    assert!(alice.events.iter().all(|event| matches!(event, Event::StateChanged { .. })));
    world.restart(ALICE);
    world.connect(ALICE, BOB);
    world.run();
    world.advance(SOON);
    assert_eq!(shown(&world.people[ALICE]), ["noon", "oat milk (edited)"]);
    assert_eq!(shown(&world.people[BOB]), ["noon"]);
}

fn resend_warnings(world: &World) -> Vec<u64> {
    let counts = world.people[ALICE].events.iter().filter_map(|event| match event {
        Event::SentAgain { count, .. } => Some(*count),
        _ => None,
    });
    counts.collect()
}

// req: DLV-40, DLV-41
#[test]
fn a_resend_that_ends_with_a_waiting_deletion_is_not_repeated_for_a_new_key() {
    let mut world = World::pair();
    world.cut_all();
    let message_id = world.send(ALICE, BOB, "never arrives");
    run(&mut world, ALICE, Command::DeleteForEveryone { message_id });
    world.connect(ALICE, BOB);
    world.run();
    let backup = world.people[BOB].copy_store();
    world.send(ALICE, BOB, "lost in the restore");
    world.run();
    world.cut_all();
    world.advance(Duration::from_secs(3_600));
    world.restore(BOB, backup);
    for _ in 0..2 {
        world.connect(ALICE, BOB);
        world.run();
        world.advance(SOON);
        assert_eq!(resend_warnings(&world), [1]);
        world.change_key(BOB);
    }
}

// req: DLV-34
#[test]
fn a_resend_from_two_chains_is_reported_once_with_its_total() {
    let mut world = World::pair();
    let backup = world.people[BOB].copy_store();
    for text in ["in the first chain", "in the second chain"] {
        world.cut_all();
        let own = world.people[ALICE].copy_store();
        world.restore(ALICE, own);
        world.connect(ALICE, BOB);
        world.send(ALICE, BOB, text);
        world.run();
    }
    world.cut_all();
    world.restore(BOB, backup);
    world.connect(ALICE, BOB);
    world.run();
    world.advance(SOON);
    assert_eq!(resend_warnings(&world), [2]);
}
