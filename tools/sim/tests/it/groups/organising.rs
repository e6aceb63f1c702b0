//! The tools of an organiser, as the members see them.
#![allow(clippy::unwrap_used, reason = "helpers of tests")]

mod ending;
mod lines;
mod spam;

use serde_json::{Value, json};
use tortalk_api::protocol::{
    ChatView, ContentKind, GroupAction, GroupLine, GroupRole, MessageAction, Response, TimelineItem,
};
use tortalk_sim::groups::{Network, Stage};

use super::*;

/// The smallest JPEG that a node takes, in base64.
const PICTURE: &str = "/9j/wAAHCAEBAQH/2Q==";

/// The members of one group, of whom person 0 is the owner and everybody's only contact.
struct Club {
    stage: Stage,
    group: String,
}

impl Club {
    fn new(network: Network, people: usize, members: usize) -> Self {
        let stage = Stage::after(&History::star(network, people, members));
        Self { group: stage.group(), stage }
    }

    /// Sends a request whose `group` is the club's, unless it has one.
    fn ask(&mut self, user: usize, kind: &str, mut fields: Value) -> Result<Response, String> {
        fields["do"] = kind.into();
        if kind.starts_with("group")
            && !["group_pin", "group_join", "group_create", "groups"].contains(&kind)
        {
            fields.as_object_mut().unwrap().entry("group").or_insert(self.group.as_str().into());
        }
        let request = serde_json::from_value(fields).unwrap();
        self.stage.call(user, request).map_err(|error| error.to_string())
    }

    #[track_caller]
    fn run(&mut self, user: usize, kind: &str, fields: Value) -> Response {
        self.ask(user, kind, fields).unwrap()
    }

    #[track_caller]
    fn change(&mut self, user: usize, action: &str, other: Option<usize>) {
        let who = other.map(|other| self.stage.identity(other));
        self.run(user, "group_change", json!({ "action": action, "who": who }));
        self.settle();
    }

    fn settle(&mut self) {
        self.wait(3 * MINUTE);
    }

    fn wait(&mut self, ms: u64) {
        self.stage.act(0, Wait(ms), 0);
    }

    fn invite(&mut self, newcomer: usize) {
        self.change(0, "add", Some(newcomer));
        self.change(newcomer, "accept", None);
    }

    #[track_caller]
    fn write(&mut self, user: usize, text: &str) -> String {
        let sent = self.run(user, "send", json!({ "to": self.group, "text": text }));
        let Response::Queued(queued) = sent else { panic!("{sent:?}") };
        self.wait(10 * SECOND);
        queued.message_id
    }

    fn set_timer(&mut self, seconds: u32) {
        self.run(0, "set_timer", json!({ "who": self.group, "seconds": seconds }));
        self.settle();
    }

    fn set_picture(&mut self, data: &str) {
        self.run(0, "set_avatar", json!({ "group": self.group, "data": data }));
        self.settle();
    }

    fn line(&mut self, user: usize) -> GroupLine {
        let Response::Group(line) = self.run(user, "group", json!({})) else { panic!() };
        *line
    }

    fn view(&mut self, user: usize) -> ChatView {
        let view = self.run(user, "chat_view", json!({ "who": self.group }));
        let Response::ChatView(view) = view else { panic!() };
        *view
    }

    /// Returns the conversation, oldest first.
    fn items(&mut self, user: usize) -> Vec<TimelineItem> {
        let page = self.run(user, "timeline", json!({ "with": self.group, "limit": 500 }));
        let Response::Timeline { items } = page else { panic!() };
        items.into_iter().rev().collect()
    }

    fn texts(&mut self, user: usize) -> Vec<String> {
        self.items(user).into_iter().filter_map(|item| item.message.text).collect()
    }

    fn notices(&mut self, user: usize) -> Vec<TimelineItem> {
        self.items(user).into_iter().filter(|item| item.kind == ContentKind::Notice).collect()
    }

    fn pins(&mut self, user: usize) -> Vec<String> {
        self.view(user).pins.into_iter().filter_map(|pin| pin.item.message.text).collect()
    }

    fn pin(&mut self, user: usize, id: &str, pinned: bool) -> Result<(), String> {
        self.ask(user, "group_pin", json!({ "message_id": id, "pinned": pinned }))?;
        self.wait(10 * SECOND);
        Ok(())
    }

    fn role(&mut self, user: usize, of: usize) -> Option<GroupRole> {
        let identity = self.stage.identity(of);
        self.line(user).members.iter().find(|one| one.identity == identity).map(|one| one.role)
    }

    fn offers(&mut self, user: usize) -> Vec<GroupAction> {
        self.line(user).offers.iter().map(|offer| offer.action).collect()
    }

    fn join_by_link(&mut self, user: usize, link: &str) {
        self.run(user, "group_join", json!({ "link": link }));
        self.settle();
    }

    fn open_link(&mut self, admin: usize) -> String {
        self.change(admin, "open_link", None);
        self.line(admin).link.unwrap().address
    }
}

// req: GRP-45
#[test]
fn a_description_reaches_members_and_invitees_whole() {
    let mut club = Club::new(Relays, 4, 3);
    let long = "မင်္ဂလာပါ\n".repeat(70) + "end";
    club.run(
        0,
        "group_describe",
        json!({ "description": format!(" {} ", long.replace('\n', "\r\n")) }),
    );
    club.change(0, "add", Some(3));
    assert!((0..4).all(|user| club.line(user).description == long));

    let refusal = club.ask(0, "group_describe", json!({ "description": "x".repeat(2001) }));
    assert!(refusal.unwrap_err().contains("2000"));
    let refusal = club.ask(1, "group_describe", json!({ "description": "mine" }));
    assert!(refusal.unwrap_err().contains("admins"));
    club.run(0, "group_describe", json!({ "description": "" }));
    club.settle();
    assert_eq!(club.line(2).description, "");
}

// req: GRP-45, GRP-52
#[test]
fn three_messages_can_be_pinned_and_each_pin_ends_with_its_message() {
    let mut club = Club::new(Relays, 3, 3);
    let [first, second, fourth] = ["first", "second", "fourth"].map(|text| club.write(1, text));
    club.set_timer(3600);
    let timed = club.write(1, "timed");
    assert!(club.pin(1, &first, true).unwrap_err().contains("admins"));
    for id in [&first, &second, &timed] {
        club.pin(0, id, true).unwrap();
    }
    assert_eq!(club.pins(2), ["timed", "second", "first"]);
    assert!(club.pin(0, &fourth, true).unwrap_err().contains("unpin one"));
    let offer = |club: &mut Club, user, id: &str, action| {
        let item = club.items(user).into_iter().find(|item| item.message.message_id == id);
        item.unwrap().view().offer(action, 0).map(|offer| offer.disabled.is_none())
    };
    assert_eq!(offer(&mut club, 0, &fourth, MessageAction::Pin), Some(false));
    assert_eq!(offer(&mut club, 0, &first, MessageAction::Unpin), Some(true));
    assert_eq!(offer(&mut club, 2, &first, MessageAction::Unpin), None);

    for user in [0, 2] {
        club.run(user, "mark_read", json!({ "message_id": timed }));
    }
    club.wait(2 * HOUR);
    assert_eq!(club.pins(2), ["second", "first"]);
    club.pin(0, &fourth, true).unwrap();
    assert_eq!(club.pins(2), ["fourth", "second", "first"]);
    club.run(1, "delete_for_everyone", json!({ "message_id": second }));
    club.pin(0, &first, false).unwrap();
    assert_eq!(club.pins(2), ["fourth"]);
}

// req: GRP-07, GRP-46
#[test]
#[ignore = "slow: a long simulation"]
fn a_newcomer_gets_only_the_recent_untimed_messages_from_while_history_was_on() {
    for network in [Local, Relays] {
        let mut club = Club::new(network, 5, 3);
        club.write(1, "before");
        club.change(0, "share_history", None);
        club.write(1, "too old");
        (0..5).for_each(|user| club.stage.act(user, Crash(CrashPoint::Idle, 29 * DAY), 0));
        club.wait(29 * DAY + HOUR);
        let edited = club.write(2, "draft");
        club.set_timer(28 * 24 * 3600);
        club.write(1, "timed");
        club.set_timer(0);
        club.change(0, "stop_sharing_history", None);
        club.write(1, "while off");
        club.run(2, "edit", json!({ "message_id": edited, "text": "shared" }));
        club.invite(3);
        assert_eq!(club.texts(3), [""; 0]);

        club.change(0, "share_history", None);
        club.write(1, "shared too");
        club.change(2, "leave", None);
        club.wait(2 * DAY);
        club.stage.act(0, Crash(CrashPoint::Idle, SECOND), 0);
        club.settle();
        club.invite(4);
        assert_eq!(club.texts(4), ["shared", "shared too"], "{network:?}");
        // A message does not become undelivered because somebody has joined.
        let own = club.items(1).into_iter().rfind(|item| item.kind == ContentKind::Text).unwrap();
        let delivery = own.view().delivery.clone().unwrap();
        assert_eq!((delivery.confirmed, delivery.recipients), (2, 2));
    }
}

// req: GRP-53
#[test]
fn a_new_key_edits_and_deletes_the_texts_of_the_old_one() {
    // The owner has a rank that allows deleting; the member has none.
    for author in [0, 1] {
        let mut club = Club::new(Relays, 3, 3);
        let [edited, deleted] = ["tpyo", "regret"].map(|text| club.write(author, text));
        club.stage.act(author, NewKey, 0);
        club.settle();
        club.run(author, "edit", json!({ "message_id": edited, "text": "typo" }));
        club.run(author, "delete_for_everyone", json!({ "message_id": deleted }));
        club.settle();
        assert!((0..3).all(|user| club.texts(user) == ["typo"]), "{author}");
        let gone = club.items(2).into_iter().find(|item| item.message.message_id == deleted);
        assert_eq!(gone.unwrap().view().placeholder.as_ref().unwrap().id, "view-deleted");
        assert!(club.ask(2, "edit", json!({ "message_id": edited, "text": "mine" })).is_err());
    }
}

// req: GRP-07, GRP-53
#[test]
fn a_key_change_leaves_no_stale_history_and_no_second_reaction() {
    let mut club = Club::new(Relays, 4, 3);
    club.change(0, "share_history", None);
    let [edited, liked] = [(1, "secret"), (2, "kept")].map(|(user, text)| club.write(user, text));
    club.run(1, "react", json!({ "message_id": liked, "emoji": "👍" }));
    club.settle();
    club.stage.act(1, NewKey, 0);
    club.settle();
    club.run(1, "edit", json!({ "message_id": edited, "text": "harmless" }));
    club.run(1, "react", json!({ "message_id": liked, "emoji": "🌍" }));
    club.invite(3);
    assert_eq!(club.texts(3), ["kept"]);
    for user in 0..4 {
        let reactions = club.items(user).into_iter().flat_map(|item| item.reactions);
        assert_eq!(Vec::from_iter(reactions.map(|one| one.emoji)), ["🌍"], "{user}");
    }
}

#[test]
fn a_message_stays_delivered_when_its_only_reader_leaves() {
    let mut club = Club::new(Relays, 2, 2);
    let id = club.write(0, "hello");
    club.change(1, "leave", None);
    let item = club.items(0).into_iter().find(|item| item.message.message_id == id).unwrap();
    assert_eq!(item.message.state.as_deref(), Some("delivered"));
}

#[test]
fn a_new_admin_does_not_displace_pins_that_they_cannot_see() {
    let mut club = Club::new(Relays, 2, 1);
    let ids = ["a", "b", "c"].map(|text| club.write(0, text));
    ids.iter().for_each(|id| club.pin(0, id, true).unwrap());
    club.invite(1);
    club.change(0, "promote", Some(1));
    let own = club.write(1, "d");
    assert!(club.pin(1, &own, true).unwrap_err().contains("ask the admin"));
    let view = club.items(1).pop().unwrap().view.unwrap();
    let reason = view.offer(MessageAction::Pin, 0).unwrap().disabled.clone();
    assert_eq!(reason.unwrap().id, "view-group-pins-missing");
    club.change(0, "hand_over_and_leave", Some(1));
    club.pin(1, &own, true).unwrap();
}

#[test]
fn whatever_cannot_be_undone_asks_first() {
    use GroupAction::{Block, Close, Continue, HandOverAndLeave, Message, Purge};
    let mut club = Club::new(Relays, 3, 3);
    club.change(0, "promote", Some(1));
    let menu = |club: &mut Club, user, of| {
        let (identity, line) = (club.stage.identity(of), club.line(user));
        let offers = line.members.into_iter().find(|one| one.identity == identity).unwrap().offers;
        Vec::from_iter(offers.iter().map(|one| (one.action, one.confirmation.is_some())))
    };
    let owners =
        [(Message, false), (Promote, false), (Handover, true), (Remove, true), (Purge, true)];
    assert_eq!(menu(&mut club, 0, 2), owners);
    assert_eq!(menu(&mut club, 2, 1), [(Message, false), (Block, true)]);
    assert_eq!(menu(&mut club, 2, 2), []);
    assert_eq!(club.offers(0), [HandOverAndLeave, Close]);
    assert_eq!(club.offers(1), [Leave, Continue]);
    assert_eq!(club.offers(2), [Leave]);
    assert!((0..3).all(|user| club.line(user).offers.iter().all(|one| one.confirmation.is_some())));
    assert_eq!(club.line(2).deletion.unwrap().id, "view-group-delete-member");
    assert!(club.line(2).members[0].is_me);
}
