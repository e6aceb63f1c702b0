//! The lines about a group, and the marker of missing messages.

use tortalk_api::protocol::{GroupAction, LineTopic, LineView, MessageView, Text};
use tortalk_groups::{Item, Packet};
use tortalk_model::{ChainId, MessageId, SignedHash};
use tortalk_records::{GroupWrite, IncomingMessage, Write};

use super::hikers::{GROUP, Hikers};
use super::*;

impl Hikers {
    /// Returns the lines in a user's chat, newest first.
    fn lines(&mut self, user: usize) -> Vec<(Text, LineView)> {
        let views = self.items(user, None).into_iter().filter_map(|item| item.view);
        views.filter_map(|view| view.placeholder.zip(view.line)).collect()
    }

    fn last_line(&mut self, user: usize) -> String {
        self.lines(user).remove(0).0.id
    }

    /// Lets the first user send three texts, of which only the last reaches the second user.
    fn skip_one_message(&mut self) -> [String; 2] {
        self.send(0, "first");
        let ids = ["second", "third"].map(|text| {
            match self.users[0].ask(Request::Send { to: GROUP.into(), text: text.into() }) {
                Ok(Response::Queued(queued)) => queued.message_id,
                other => panic!("{other:?}"),
            }
        });
        self.hand_over(&ids[1]);
        ids
    }

    /// Gives the second user one message of the first, apart from their link.
    fn hand_over(&mut self, id: &str) {
        let entry = self.users[0].engine.resolve_entry(id).ok().unwrap();
        let part = entry.annotations.group.unwrap();
        let packet = Packet::new(entry.message.contact, vec![Item::Event(part.event)]).to_bytes();
        self.with_host(1, |groups, host| groups.receive(host, part.author, &packet));
    }

    fn view(&mut self, user: usize, id: &str) -> MessageView {
        *self.item(user, id).view.unwrap()
    }
}

#[test]
fn a_line_says_you_for_its_actor_and_its_subject() {
    let mut hikers = Hikers::new(&["Alice", "Bob", "Carol"]);
    hikers.change(0, GroupAction::Promote, Some(2));
    let expected = ["view-group-you-promoted", "view-group-promoted", "view-group-promoted-you"];
    assert_eq!([0, 1, 2].map(|user| hikers.last_line(user)), expected);
    let (text, line) = hikers.lines(1).remove(0);
    assert_eq!((&text.args["name"], line.topic), (&"~Carol".into(), LineTopic::Role));

    hikers.ask(0, Request::SetTimer { who: GROUP.into(), seconds: 3600 });
    assert_eq!([0, 1].map(|user| hikers.last_line(user)), ["view-timer-you-set", "view-timer-set"]);
    hikers.change(0, GroupAction::Remove, Some(2));
    let expected = ["view-group-you-removed", "view-group-removed", "view-group-removed-you"];
    assert_eq!([0, 1, 2].map(|user| hikers.last_line(user)), expected);
}

#[test]
fn only_the_arrivals_of_ordinary_others_fold() {
    let mut hikers = Hikers::new(&["Alice", "Bob", "Dana", "Alice", "Erin"]);
    hikers.change(0, GroupAction::Promote, Some(2));
    hikers.change(0, GroupAction::Remove, Some(4));
    let lines = hikers.lines(1);
    let folding =
        lines.iter().rev().filter_map(|(_, line)| Some((line.topic, line.folds.as_deref()?)));
    let expected =
        ["~Dana", "~Erin"].map(|name| [(LineTopic::Invited, name), (LineTopic::Joined, name)]);
    assert_eq!(Vec::from_iter(folding), expected.concat());
}

#[test]
fn a_deleted_message_is_no_line_and_names_another_deleter() {
    let mut hikers = Hikers::new(&["Alice", "Bob"]);
    let id = hikers.send(1, "spam");
    hikers.ask(0, Request::DeleteForEveryone { id: id.clone() });
    for (user, expected) in [(0, "view-group-you-deleted"), (1, "view-group-deleted-by")] {
        let view = hikers.view(user, &id);
        assert_eq!((&*view.placeholder.unwrap().id, view.line), (expected, None));
    }
}

#[test]
fn a_line_shows_only_the_time_of_its_change() {
    let mut hikers = Hikers::new(&["Alice"]);
    let created = hikers.items(0, None).remove(0).message.message_id;
    let entry = hikers.users[0].engine.resolve_entry(&created).ok().unwrap();
    let (part, day) = (entry.annotations.group.unwrap(), 86_400_000);
    for (number, sent_at, shown) in [(1, START.0 - day, START.0 - day), (2, START.0 + day, START.0)]
    {
        let message_id = MessageId::from_bytes([number; 32]);
        let message = IncomingMessage {
            message_id,
            contact: entry.message.contact,
            signed_hash: SignedHash::from_bytes([0; 32]),
            sent_at: UnixMillis(sent_at),
            received_at: START,
            chain_id: ChainId::from_bytes([0; 8]),
            counter: 0,
            body: entry.message.body.clone(),
            receipt_at: None,
            read: true,
        };
        let write = GroupWrite::Message(Box::new(message), (*part).clone(), None);
        hikers.with_host(0, |_, host| host.write(Write::Group(Box::new(write))));
        let view = hikers.view(0, &message_id.to_string());
        assert_eq!((view.time, view.arrived), (shown, None));
    }
}

#[test]
fn a_gap_ends_when_its_message_arrives() {
    let mut hikers = Hikers::new(&["Alice", "Bob"]);
    let [missing, below] = hikers.skip_one_message();
    assert_eq!(hikers.view(1, &below).gap, Some(Text::new("view-group-missing")));
    hikers.users[1].drain_events();
    hikers.hand_over(&missing);
    let is_update = |event: &NodeEvent| {
        matches!(event, NodeEvent::GroupItem { item, .. }
            if item.message.message_id == below && item.view().gap.is_none())
    };
    assert!(hikers.users[1].drain_events().iter().any(is_update));
    hikers.ask(1, Request::Delete { id: missing });
    assert_eq!(hikers.view(1, &below).gap, None);
}

#[test]
fn a_gap_ends_after_thirty_days() {
    let mut hikers = Hikers::new(&["Alice", "Bob"]);
    let [_, below] = hikers.skip_one_message();
    for (days, is_marked) in [(29, true), (2, false)] {
        let engine = &mut hikers.users[1].engine;
        engine.driver.advance(Duration::from_secs(days * 86_400));
        let id = engine.resolve_message(&below).ok().unwrap();
        assert_eq!(engine.item(&id).unwrap().unwrap().view().gap.is_some(), is_marked);
    }
}

#[test]
fn the_messages_before_a_newcomer_are_no_gap() {
    let mut hikers = Hikers::new(&["Alice", "Bob"]);
    hikers.change(0, GroupAction::Remove, Some(1));
    hikers.send(0, "before");
    hikers.change(0, GroupAction::Add, Some(1));
    hikers.change(1, GroupAction::Accept, None);
    let id = hikers.send(0, "welcome");
    assert_eq!(hikers.view(1, &id).gap, None);
}
