//! The fields of spec/group-settings.md, as members who do not follow the rules use them.

use tortalk_groups::{Event, Item, Operation, Packet, Payload, Setting};
use tortalk_seal::Body;

use crate::node::{Node, item, key, secret};

/// Has member 1, an admin, set a field on the current past.
fn set(node: &mut Node, setting: Setting) {
    node.change(Operation::Promote(key(1)));
    let event = node.sign(1, node.heads(), &Payload::Control(Operation::Set(setting)));
    node.receive(1, vec![item(&event)]);
}

// req: GRP-47
#[test]
fn a_purge_refuses_late_content_but_only_after_a_removal() {
    let mut node = Node::new();
    let [first, second] = ["first", "second"].map(|text| node.text(2, text));
    set(&mut node, Setting::Purge(key(2)));
    assert!(node.takes(1, &first));
    node.change(Operation::Remove(key(2)));
    set(&mut node, Setting::Purge(key(2)));
    assert!(!node.takes(1, &second));
}

// req: GRP-49
#[test]
fn a_closed_group_takes_no_reaction() {
    let mut node = Node::new();
    let text = node.text(1, "hello");
    assert!(node.takes(1, &text));
    node.groups.close(&mut node.host, &node.id).unwrap();
    let reaction = Body::Reaction { target: text.id(), revision: 1, emoji: "👍".to_owned() };
    let reaction = node.sign(2, node.heads(), &Payload::Content(reaction));
    node.receive(2, vec![item(&reaction)]);
    assert!(node.host.messages[&text.id()].1.group.as_ref().unwrap().actions.is_empty());
}

// req: GRP-07
#[test]
fn a_timed_message_is_no_history_even_if_it_is_marked() {
    let mut node = Node::new();
    node.change(Operation::Remove(key(2)));
    node.change(Operation::Set(Setting::History(true)));
    let text = || Body::Text("hello".to_owned());
    let events = [text(), Body::Timed { seconds: 3600, inner: Box::new(text()) }].map(|body| {
        let payload = Payload::Content(body);
        let mut stamp = node.stamp(1, node.heads(), &payload);
        stamp.is_history = true;
        Event::sign(&secret(1), &stamp, &payload).unwrap()
    });
    assert!(events.iter().all(|event| node.takes(1, event)));
    node.wait(1000);
    node.host.held = Some([].into());
    node.add(3);
    node.receive(3, vec![Item::Status(Default::default())]);
    node.wait(60_000);
    let packets = node.host.held.iter().flatten().map(|(_, bytes)| Packet::parse(bytes).unwrap());
    let sent = Vec::from_iter(packets.flat_map(|packet| packet.items));
    assert_eq!(events.map(|event| sent.contains(&item(&event))), [true, false]);
}
