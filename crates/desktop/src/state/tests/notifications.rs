//! Tests that notifications follow the chat list.

use tortalk_node::control::protocol::{
    ChatStanding, ChatSummary, Notification, ReactionView, Text,
};

use super::*;

/// Describes the effects on notifications.
fn shown(effects: impl IntoIterator<Item = Effect>) -> Vec<String> {
    let described = effects.into_iter().filter_map(|effect| match effect {
        Effect::Notify { name, text, .. } => Some(format!("{name}: {text}")),
        Effect::NotifyReaction { emoji, .. } => Some(emoji),
        Effect::NotifyInvite { name, news, .. } => Some(format!("{name}: {news:?}")),
        Effect::ReviseNotification { text, .. } => Some(text.unwrap_or_else(|| "withdrawn".into())),
        _ => None,
    });
    described.collect()
}

impl Chat {
    /// Returns the changes of notifications since the last call, up to the end of a frame.
    fn notified(&mut self) -> Vec<String> {
        shown(self.node.effects.drain(..).chain(self.state.notify_of_unseen()))
    }
}

/// Returns a chat whose notification is about a message that was stored `at` this time.
fn notifying(who: &str, at: u64, emoji: Option<&str>) -> ChatSummary {
    let item = TimelineItem::from(MessageLine { stored_at: at, ..message(who, at, "in", "hi") });
    let reaction = emoji.map(|emoji| {
        let mut reaction = ReactionView::default();
        reaction.emoji = emoji.into();
        reaction
    });
    let mut chat = summary(contact(who, who, 1), Some(item.clone()));
    chat.notification = Some(Box::new(Notification::new(item, reaction, at)));
    chat
}

#[test]
fn an_unseen_message_notifies_once_and_counts_as_unread() {
    let mut chat = Chat::closed(numbers(1));
    chat.receive("hello");
    chat.changed();
    assert_eq!((chat.notified(), chat.state.unread()), (vec!["Bob: hello".into()], 1));
}

#[test]
fn a_mute_applies_before_the_node_has_stored_it() {
    let mut chat = Chat::closed(numbers(1));
    chat.act(Action::Mute(bob(), true));
    chat.receive("hello");
    assert_eq!((chat.notified(), chat.state.unread()), (Vec::new(), 0));
    assert!(chat.state.notes.changed);
}

#[test]
fn an_edit_revises_a_notification_and_a_deletion_uncovers_none() {
    let mut chat = Chat::closed(FakeNode::default());
    ["one", "two"].into_iter().for_each(|text| chat.receive(text));
    assert_eq!(chat.notified(), ["Bob: one", "Bob: two"]);
    chat.node.messages[1].text = Some("edited".into());
    chat.changed();
    assert_eq!(chat.notified(), ["edited"]);
    chat.node.messages.pop();
    chat.changed();
    assert_eq!(chat.notified(), ["withdrawn"]);
}

#[test]
fn a_message_in_the_open_chat_notifies_only_if_a_frame_leaves_it_unread() {
    for (is_seen, expected) in [(true, &[][..]), (false, &["Bob: new"])] {
        let mut chat = Chat::open(numbers(1));
        chat.receive("new");
        assert_eq!(shown(chat.node.effects.clone()), [""; 0]);
        chat.act(Action::MarkRead(bob(), if is_seen { 2 } else { 1 }));
        assert_eq!(chat.notified(), expected);
    }
}

#[test]
fn a_message_behind_a_dialog_notifies_until_it_is_read() {
    let mut chat = Chat::open(numbers(1));
    chat.act(Action::OpenDialog(Dialog::Add));
    chat.receive("behind");
    assert_eq!(chat.notified(), ["Bob: behind"]);
    chat.act(Action::MarkRead(bob(), 2));
    chat.changed();
    assert_eq!(chat.notified(), ["withdrawn"]);
}

#[test]
fn a_message_during_start_up_notifies_once_unless_it_is_old_or_muted() {
    let mut state = State::new(1000);
    let mut notes = Notes::default();
    notes.muted.insert("muted".to_owned());
    let start = |state: &mut State| {
        let chats = [("new", 1001), ("old", 999), ("muted", 1002)];
        let list = || answer(chat_list(chats.map(|(who, at)| notifying(who, at, None))));
        let kept = Ok(Response::Kept { text: Some(notes.to_text()) });
        let kept = BackendEvent::Response(RequestTag::LoadNotes, kept);
        let events = [BackendEvent::Opened { shared: false }, list(), kept, list()];
        shown(events.into_iter().flat_map(|event| state.handle_event(event)))
    };
    assert_eq!(start(&mut state), ["new: hi"]);
    state.handle_action(Action::Lock);
    assert_eq!(start(&mut state), [""; 0], "nor after unlocking");
}

#[test]
fn a_reaction_notifies_once_until_it_is_removed() {
    let mut state = open();
    for (emoji, expected) in [("👍", &["👍"][..]), ("👍", &[]), ("🎉", &["🎉"])] {
        let effects = state.handle_event(answer(chat_list([notifying("bo", 5, Some(emoji))])));
        assert_eq!(shown(effects), expected);
    }
    assert_eq!(shown(put_contacts(&mut state, [contact("bo", "bo", 0)])), ["withdrawn"]);
}

#[test]
fn a_contact_request_notifies_unless_it_is_old_or_repeated() {
    let (mut state, who) = (State::new(1000), "5742a9e5");
    for (stored_at, text, notifies) in
        [(999, "old", false), (1001, "hi", true), (1002, "hi", false), (1003, "it is me", true)]
    {
        let (identity, own_name, from) = (who.into(), "Dave".into(), "relay".into());
        let request =
            RequestedLine { identity, own_name, text: text.into(), sent_at: 1, stored_at, from };
        let effects = state.handle_event(answer(Response::Requests { requests: vec![request] }));
        let notification = Effect::notify_of_request(PersonId::new(who));
        assert_eq!(effects.contains(&notification), notifies, "{text} at {stored_at}");
    }
    let effects = state.handle_event(answer(Response::Requests { requests: Vec::new() }));
    assert_eq!(effects, [Effect::WithdrawNotification(PersonId::new(who))]);
}

#[test]
fn an_acceptance_notifies_once_and_a_lock_withdraws_it() {
    let mut state = open();
    let mut list = |standing| {
        let mut chat = summary(contact(BOB, "Bob", 0), None);
        chat.standing = standing;
        shown(
            state.handle_event(BackendEvent::Response(RequestTag::ChatList, Ok(chat_list([chat])))),
        )
    };
    assert_eq!(list(ChatStanding::Pending), [""; 0]);
    assert_eq!(list(ChatStanding::Accepted), ["Bob: Accepted"]);
    assert_eq!(list(ChatStanding::Accepted), [""; 0]);
    assert!(state.handle_action(Action::Lock).contains(&Effect::WithdrawNotification(bob())));
}

#[test]
fn a_request_to_join_and_its_acceptance_are_not_called_messages() {
    for (line, news) in [
        ("view-group-requested", "g: JoinRequest"),
        ("view-group-joined-by-link-you", "g: Accepted"),
    ] {
        let (mut state, mut chat) = (open(), notifying("g", 5, None));
        let item = &mut chat.notification.as_mut().expect("it notifies").item;
        let mut view = item.view().into_owned();
        view.placeholder = Some(Text::new(line));
        item.view = Some(Box::new(view));
        let list = BackendEvent::Response(RequestTag::ChatList, Ok(chat_list([chat])));
        assert_eq!(shown(state.handle_event(list)), [news]);
    }
}
