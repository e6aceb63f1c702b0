//! Tests that edits and deletions reach every copy of a message.

use tortalk_node::control::protocol::{
    ContentKind, FileLine, MessageChange, ReactionLine, TimelineItem,
};

use super::*;

const SECRET: &str = "the key is under the stone";
const ID: &str = "target";

fn target() -> TimelineItem {
    MessageLine { message_id: ID.into(), ..message(BOB, 2, "in", SECRET) }.into()
}

/// Returns a state in which the target's text is in every place that can hold it.
fn state_with_copies() -> State {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    let mut reply = TimelineItem::from(message(BOB, 1, "out", "reply"));
    reply.reply_to = Some(TimelineItem::quote(&target()));
    let why =
        RequestTag::Page(bob(), PageDirection::Newer, PAGE_SIZE, state.threads[&bob()].generation);
    let items = vec![target(), reply.clone()];
    state.handle_event(BackendEvent::Response(why, Ok(Response::Timeline { items })));
    state.evidence = Some(Box::new(target().message));
    state.handle_action(Action::Message(bob(), MessageAction::StartReply(ID.into())));
    // A jump keeps the previous range in view.
    state.search.hits = Some(vec![target(), reply, message(BOB, 500, "in", "far").into()]);
    state.handle_action(Action::Jump(bob(), 500));
    assert_eq!(format!("{state:?}").matches(SECRET).count(), 7);
    state
}

fn changed(change: MessageChange, item: TimelineItem) -> BackendEvent {
    event(NodeEvent::MessageChanged { change, item: Box::new(item) })
}

#[test]
fn deleted_or_replaced_text_stays_nowhere() {
    let (mut marker, mut edited) = (target(), target());
    (marker.kind, marker.message.text) = (ContentKind::Deleted, None);
    (edited.edited, edited.message.text) = (true, Some("new".into()));
    for (news, replacements) in [
        (event(NodeEvent::MessageDeleted { identity: BOB.into(), message_id: ID.into() }), 0),
        (event(NodeEvent::ConversationCleared { identity: BOB.into() }), 0),
        (changed(MessageChange::Deleted, marker), 0),
        (changed(MessageChange::Edited, edited), 7),
    ] {
        let (mut state, name) = (state_with_copies(), format!("{news:?}"));
        let effects = state.handle_event(news);
        let memory = format!("{state:?}");
        assert!(!memory.contains(SECRET), "{name}: {memory}");
        assert_eq!(memory.matches("\"new\"").count(), replacements, "{name}");
        let revises = |effect: &Effect| {
            matches!(effect, Effect::ReviseNotification { .. } | Effect::WithdrawNotification(_))
        };
        assert!(effects.iter().any(revises), "{name}");
    }
}

#[test]
fn a_change_to_a_message_that_is_not_loaded_is_ignored() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    answer_page(&mut state, PageDirection::Newer, vec![message(BOB, 9, "in", "newest")]);
    assert_eq!(pages(&state.handle_event(changed(MessageChange::Edited, target()))), [""; 0]);
    assert!(!format!("{state:?}").contains(SECRET));
    assert_eq!(pages(&state.handle_event(changed(MessageChange::Added, target()))), ["since 9"]);
}

#[test]
fn missed_events_reload_what_may_have_been_deleted() {
    let mut state = state_with_copies();
    let effects = state.handle_event(event(NodeEvent::Missed { count: 1 }));
    assert_eq!(pages(&effects), ["newest"]);
    let recheck = RequestTag::Recheck(bob(), ID.into());
    assert!(effects.contains(&Effect::Request(Request::Item { id: ID.into() }, recheck.clone())));
    let gone = RequestFailure { kind: ErrorKind::NoSuchMessage, line: String::new() };
    state.handle_event(BackendEvent::Response(recheck, Err(gone)));
    assert_eq!(state.composing[&bob()].reply, None);
}

#[test]
fn a_quoted_message_outside_the_loaded_range_is_fetched() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    answer_page(&mut state, PageDirection::Newer, vec![message(BOB, 900, "in", "newest")]);
    let effects = state.handle_action(Action::Message(bob(), MessageAction::ShowQuoted(ID.into())));
    let [Effect::Request(Request::Item { .. }, why)] = &effects[..] else { panic!("{effects:?}") };
    let found = Ok(Response::Item { item: Box::new(target()) });
    assert_eq!(pages(&state.handle_event(BackendEvent::Response(why.clone(), found))), ["above 2"]);
    assert_eq!(state.search.jump, Some(2));
}

#[test]
fn a_reply_ends_an_edit_only_if_nothing_was_changed() {
    for changed in [None, Some("new")] {
        let mut state = open();
        state.threads.entry(bob()).or_default().messages.push_back(target());
        let edit = changed.map(|text| MessageAction::SetEditText(text.into()));
        let start = [MessageAction::StartEdit(ID.into())];
        for action in start.into_iter().chain(edit).chain([MessageAction::StartReply(ID.into())]) {
            state.handle_action(Action::Message(bob(), action));
        }
        let composing = &state.composing[&bob()];
        assert!(composing.reply.is_some());
        assert_eq!(composing.edit.as_ref().map(|edit| &*edit.text), changed);
    }
}

#[test]
fn a_rejected_edit_returns_to_the_composer() {
    let mut state = open();
    state.threads.entry(bob()).or_default().messages.push_back(target());
    state.handle_action(Action::Message(bob(), MessageAction::StartEdit(ID.into())));
    let effects =
        state.handle_action(Action::Message(bob(), MessageAction::SaveEdit("new".into())));
    let [Effect::Request(Request::Edit { .. }, why)] = &effects[..] else { panic!("{effects:?}") };
    assert_eq!(state.composing[&bob()].edit, None);
    let late = RequestFailure { kind: ErrorKind::NotAllowed, line: String::new() };
    state.handle_event(BackendEvent::Response(why.clone(), Err(late)));
    assert_eq!(state.composing[&bob()].edit.as_ref().map(|edit| &*edit.text), Some("new"));
}

#[test]
fn a_reaction_notifies_only_for_the_users_own_message() {
    for (direction, notifies) in [("out", true), ("in", false)] {
        let mut item = TimelineItem::from(message(BOB, 1, direction, "hi"));
        item.reactions.push(ReactionLine::new("in".into(), "👍".into()));
        let effects = open().handle_event(changed(MessageChange::Reacted, item));
        assert_eq!(matches!(effects[..], [Effect::NotifyReaction { .. }]), notifies);
    }
}

#[test]
fn a_second_edit_does_not_discard_a_changed_one() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    answer_page(&mut state, PageDirection::Newer, vec![target().message]);
    let start = || MessageAction::StartEdit(ID.into());
    for action in [start(), MessageAction::SetEditText("rewritten".into()), start()] {
        state.handle_action(Action::Message(bob(), action));
    }
    assert_eq!(state.composing[&bob()].edit.as_ref().map(|edit| &*edit.text), Some("rewritten"));
}

#[test]
fn a_chat_that_another_client_clears_keeps_keys_from_the_composer() {
    let edit = || Action::Message(bob(), MessageAction::StartEdit(ID.into()));
    let forward = Action::OpenDialog(Dialog::Forward(vec![ID.into()]));
    let own_clear = Action::Conversation(bob(), ConversationAction::Clear);
    for (actions, interrupts) in
        [(vec![edit()], true), (vec![forward], true), (vec![edit(), own_clear], false)]
    {
        let mut state = open();
        state.handle_action(Action::Navigate(Page::Chat(bob())));
        answer_page(&mut state, PageDirection::Newer, vec![target().message]);
        for action in actions {
            state.handle_action(action);
        }
        state.handle_event(event(NodeEvent::ConversationCleared { identity: BOB.into() }));
        assert_eq!(matches!(state.dialog, Some(Dialog::Interrupted(_))), interrupts);
    }
}

#[test]
fn a_forward_of_a_large_file_keeps_its_order_and_is_reported_if_interrupted() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    let (mut large, mut file) = (target(), FileLine::default());
    file.size = 1 << 30;
    large.file = Some(Box::new(file));
    let text = TimelineItem::from(message(BOB, 3, "in", "comment"));
    let ids = vec![ID.to_owned(), text.message.message_id.clone()];
    state.threads.entry(bob()).or_default().messages.extend([large, text]);
    let forward = MessageAction::Forward(ids.clone(), vec![bob()]);
    let effects = state.handle_action(Action::Message(bob(), forward));
    let [Effect::Request(Request::Keep { text, .. }, _), job] = &effects[..] else {
        panic!("{effects:?}")
    };
    let Effect::File(files::FileJob::Forward(listed, to, is_cancelled)) = job else {
        panic!("{job:?}")
    };
    let is_cancelled = || is_cancelled.load(std::sync::atomic::Ordering::Relaxed);
    assert_eq!((listed, to, is_cancelled()), (&ids, &bob(), false));
    state.handle_action(Action::Conversation(bob(), ConversationAction::Clear));
    assert!(is_cancelled());

    let mut restarted = State::default();
    restarted.handle_event(BackendEvent::Opened { shared: false });
    let kept = Ok(Response::Kept { text: Some(text.clone()) });
    restarted.handle_event(BackendEvent::Response(RequestTag::LoadNotes, kept));
    let line = restarted.notice.map(|notice| notice.line);
    assert_eq!(line, Some(NoticeText::Message("chat-forward-interrupted")));

    state.handle_event(BackendEvent::File(files::FileEvent::ForwardEnded));
    assert_eq!((state.notes.forwarding, restarted.notes.forwarding), (0, 0));
}

#[test]
fn a_forward_that_waits_for_a_restart_is_not_reported_as_interrupted() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    let (mut large, mut file) = (target(), FileLine::default());
    file.size = 1 << 30;
    large.file = Some(Box::new(file));
    state.threads.entry(bob()).or_default().messages.push_back(large);
    state.handle_action(Action::Restart);
    let forward = MessageAction::Forward(vec![ID.to_owned()], vec![bob()]);
    state.handle_action(Action::Message(bob(), forward));
    state.handle_event(BackendEvent::Opened { shared: false });
    let kept = Ok(Response::Kept { text: None });
    state.handle_event(BackendEvent::Response(RequestTag::LoadNotes, kept));
    assert_eq!((state.notice, state.notes.forwarding), (None, 1));
}
