//! The effect of actions is independent of their order and of duplicates.

use std::collections::BTreeSet;

use tortalk_model::UnixMillis;
use tortalk_model::limits::ACTION_WAITS_FOR;
use tortalk_records::{Read as _, Write};
use tortalk_seal::{Body, Content};
use tortalk_store::{Change, Rows, Store};

use crate::damage::{flip, salvaged};
use crate::world::{World, action, delete, edit, incoming, message_id, outgoing, person, react};

const TARGET: u8 = 1;

fn target() -> Write {
    Write::PutIncoming(Box::new(incoming(TARGET, 0, Body::Text("original".into()))))
}

/// Returns everything that a user can observe of the conversation.
fn observed(store: &Store) -> String {
    let entries = store.timeline(Some(&person(0)), Rows::ALL, 9).expect("readable");
    let shown = entries.iter().map(|entry| {
        let reaction = entry.annotations.their_reaction.as_ref().map(|reaction| &reaction.text);
        let text = entry.content.text().unwrap_or("(deleted)");
        format!("{text} edited={} {reaction:?}", entry.annotations.edit.is_some())
    });
    let is_found =
        |word: &&str| !store.search(word, None, Rows::ALL, 9).expect("readable").is_empty();
    let found: Vec<_> =
        ["original", "first", "second", "third"].into_iter().filter(is_found).collect();
    let (unread, waiting) = (store.unread_from(&person(0)), store.waiting_actions(&person(0)));
    let (unread, waiting) = (unread.expect("readable"), waiting.expect("readable").count);
    format!("{} found={found:?} unread={unread} waiting={waiting}", shown.collect::<String>())
}

/// Delivers the remaining writes in every order and collects the final states. After each write,
/// all earlier ones are delivered again. As none of them changes the state, neither can any other
/// pattern of duplicates.
fn explore(world: &mut World, done: &mut Vec<Write>, left: &[Write], ends: &mut BTreeSet<String>) {
    if !left.is_empty() {
        for next in 0..left.len() {
            let mut rest = left.to_vec();
            done.push(rest.remove(next));
            explore(world, done, &rest, ends);
            done.pop();
        }
        return;
    }
    world.store.begin().expect("a transaction");
    for count in 1..=done.len() {
        world.store.apply(&done[count - 1..count]).expect("a write");
        let _ = world.store.take_changes();
        world.store.apply(&done[..count]).expect("duplicates");
        assert_eq!(world.store.take_changes(), [], "a duplicate has an effect");
    }
    ends.insert(observed(&world.store));
    world.store.rollback().expect("a rollback");
}

fn final_states(writes: &[Write]) -> Vec<String> {
    let mut ends = BTreeSet::new();
    explore(&mut World::new(), &mut Vec::new(), writes, &mut ends);
    ends.into_iter().collect()
}

fn on_target(bodies: Vec<Body>) -> Vec<Write> {
    let actions = (10..).zip(bodies).map(|(n, body)| action(n, 0, body, TARGET));
    actions.chain([target()]).collect()
}

// req: ACT-06, ACT-08, ACT-09
#[test]
fn every_order_of_six_edits_and_reactions_gives_one_state() {
    let edits = [edit(1, "third"), edit(2, "first"), edit(2, "second")];
    let reactions = [react(5, "👍"), react(5, "❤"), react(4, "")];
    assert_eq!(
        final_states(&on_target([edits, reactions].concat())),
        [r#"second edited=true Some("👍") found=["second"] unread=1 waiting=0"#]
    );
}

// req: ACT-10
#[test]
fn every_order_of_six_actions_with_a_deletion_gives_a_marker() {
    let bodies = vec![
        edit(1, "first"),
        edit(u64::MAX, "second"),
        react(1, "👍"),
        react(2, "❤"),
        delete(),
        delete(),
    ];
    assert_eq!(
        final_states(&on_target(bodies)),
        ["(deleted) edited=false None found=[] unread=0 waiting=0"]
    );
}

// req: ACT-09
#[test]
fn a_removed_reaction_stays_removed() {
    assert_eq!(
        final_states(&on_target(vec![react(1, "👍"), react(2, "")])),
        [r#"original edited=false Some("") found=["original"] unread=1 waiting=0"#]
    );
}

// req: ACT-05
#[test]
fn an_action_cannot_change_another_authors_or_conversations_message() {
    let mut world = World::new();
    world.write(&[target(), Write::PutOutgoing(Box::new(outgoing(2, 0, "ours")))]);
    let before = world.store.timeline(None, Rows::ALL, 9);
    world.write(&[
        action(10, 0, edit(1, "forged"), 2),
        action(11, 0, delete(), 2),
        action(12, 1, edit(1, "forged"), TARGET),
        action(13, 1, delete(), TARGET),
        action(14, 1, react(1, "👍"), TARGET),
    ]);
    assert_eq!(world.store.take_changes(), []);
    assert_eq!(world.store.timeline(None, Rows::ALL, 9), before);

    // Nor can one that arrives before the message.
    world.write(&[action(15, 1, delete(), 3)]);
    world.write(&[Write::PutIncoming(Box::new(incoming(3, 0, Body::Text("later".into()))))]);
    let later = world.store.timeline_entry(&message_id(3)).expect("readable").expect("stored");
    assert_eq!(later.content.text(), Some("later"));
}

// req: ACT-06
#[test]
fn an_action_waits_across_restarts_until_its_time_is_up() {
    let mut world = World::new();
    world.write(&[action(10, 0, edit(1, "first"), TARGET), action(20, 0, edit(1, "second"), 2)]);
    // The two were received at 100 and 200 ms.
    let before = UnixMillis(150).saturating_add(ACTION_WAITS_FOR);
    let mut world = world.reopen();
    world.write(&[Write::Expire { before }]);
    world
        .write(&[target(), Write::PutIncoming(Box::new(incoming(2, 0, Body::Text("two".into()))))]);
    assert_eq!(world.store.take_changes(), [Change::Added(message_id(2))]);
    let entries = world.store.timeline(None, Rows::ALL, 9).expect("readable");
    let texts: Vec<_> = entries.iter().map(|entry| entry.content.text()).collect();
    assert_eq!(texts, [Some("second"), Some("original")]);
}

#[test]
fn a_quote_follows_its_target() {
    let mut world = World::new();
    let reply = Body::Reply { target: message_id(TARGET), text: "answer".into() };
    world.write(&[Write::PutIncoming(Box::new(incoming(2, 0, reply.clone())))]);
    world.write(&[Write::PutIncoming(Box::new(incoming(3, 1, reply)))]);
    let quote = |world: &World, n| {
        let entry = world.store.timeline_entry(&message_id(n)).expect("readable").expect("stored");
        entry.quote.map(|quote| quote.content)
    };
    let text = |text: &str| Some(Content::Text { text: text.into(), reply_to: None });
    assert_eq!(quote(&world, 2), None);
    world.write(&[target()]);
    assert_eq!(quote(&world, 2), text("original"));
    assert_eq!(quote(&world, 3), None, "another conversation cannot quote it");
    world.write(&[action(10, 0, edit(1, "first"), TARGET)]);
    assert_eq!(quote(&world, 2), text("first"));
    world.write(&[action(11, 0, delete(), TARGET)]);
    assert_eq!(quote(&world, 2), Some(Content::Deleted));
    world.write(&[Write::DeleteMessage(message_id(TARGET))]);
    assert_eq!(quote(&world, 2), None);
}

#[test]
fn search_finds_the_latest_text_before_and_after_indexing_and_after_a_rollback() {
    let mut world = World::new();
    world.write(&[target(), action(10, 0, edit(1, "first"), TARGET)]);
    let expected =
        |text: &str| format!(r#"{text} edited=true None found=["{text}"] unread=1 waiting=0"#);
    let mut world = world.reopen();
    assert_eq!(observed(&world.store), expected("first"));
    world.finish_work();
    world.write(&[action(11, 0, edit(2, "second"), TARGET)]);
    assert_eq!(observed(&world.store), expected("second"));
    world.store.begin().expect("a transaction");
    world.store.apply(&[action(12, 0, delete(), TARGET)]).expect("a write");
    world.store.rollback().expect("a rollback");
    assert_eq!(observed(&world.store), expected("second"));
    world.finish_work();
    assert_eq!(observed(&world.store), expected("second"));
}

#[test]
fn a_message_that_is_resent_after_a_repair_gets_its_edit_and_reaction_back() {
    // The target arrives last, between the actions, or first.
    for shift in [0, 2, 1] {
        let mut writes = on_target(vec![edit(1, "first"), react(1, "👍")]);
        writes.rotate_right(shift);
        let mut world = World::new();
        world.write(&writes);
        let before = observed(&world.store);
        assert!(before.starts_with("first edited=true Some"), "{before}");
        let (_, mut world) = salvaged(world, |connection| flip(connection, "message", "shown = 1"));
        assert!(!observed(&world.store).contains("edited"), "the message is lost");
        world.write(&writes);
        assert_eq!(observed(&world.store), before, "{shift}");
    }
}
