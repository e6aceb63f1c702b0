//! Tests that edits and deletions reach every copy of a message.

use tortalk_node::control::protocol::MediaSection;

use super::*;

const SECRET: &str = "the key is under the stone";
const ID: &str = "target";

fn target() -> TimelineItem {
    MessageLine { message_id: ID.into(), ..message(BOB, 2, "in", SECRET) }.into()
}

/// Returns a chat in which the text of message 1 is in every place that can hold it.
fn chat_with_copies() -> Chat {
    let mut node = FakeNode::with([message_line("in", SECRET, 1), message_line("out", "reply", 0)]);
    (node.reply, node.messages[0].read) = (Some((2, 1)), Some(false));
    let mut chat = Chat::open(node);
    chat.act(Action::ShowDeliveryDetails("m1".into()));
    chat.act(Action::Message(bob(), MessageAction::StartReply("m1".into())));
    chat.act(Action::Search("e".into(), None));
    assert_eq!(copies(&chat, SECRET), 8);
    chat
}

fn copies(chat: &Chat, text: &str) -> usize {
    format!("{:?}", chat.state).matches(text).count()
}

#[test]
fn deleted_or_replaced_text_stays_nowhere() {
    type Change = fn(&mut Vec<MessageLine>);
    let changes: [(Change, _); 3] = [
        (|all| drop(all.remove(0)), 0),
        (Vec::clear, 0),
        (|all| all[0].text = Some("rewritten".into()), 8),
    ];
    for (change, replacements) in changes {
        for news in [NodeEvent::ViewsChanged { chats: None }, NodeEvent::Missed { count: 1 }] {
            let mut chat = chat_with_copies();
            change(&mut chat.node.messages);
            chat.handle(event(news));
            assert_eq!([SECRET, "rewritten"].map(|text| copies(&chat, text)), [0, replacements]);
            assert_eq!(chat.state.composing[&bob()].reply.is_some(), replacements > 0);
        }
    }
}

#[test]
fn a_response_that_a_deletion_overtakes_is_followed_by_another() {
    let mut chat = chat_with_copies();
    let items = Vec::from_iter(chat.state.thread.messages.iter().rev().cloned());
    let Some(Effect::Request(_, tag)) = chat.state.refresh_thread() else { panic!("no request") };
    chat.node.messages.remove(0);
    chat.changed();
    chat.handle(BackendEvent::Response(tag, Ok(Response::Timeline { items })));
    assert_eq!(copies(&chat, SECRET), 0);
}

#[test]
fn a_covered_chat_is_refreshed_and_a_closed_one_holds_only_its_preview() {
    for (page, is_deleted) in [(Page::Settings, true), (Page::Empty, false)] {
        let mut chat = chat_with_copies();
        chat.act(Action::MarkAllRead(bob()));
        chat.node.put(message_line("in", "newest", 0));
        chat.act(Action::Search(String::new(), None));
        chat.act(Action::Navigate(page));
        chat.node.messages.retain(|message| !is_deleted || message.row != 1);
        chat.changed();
        assert_eq!(copies(&chat, SECRET), 0);
        chat.act(Action::Navigate(Page::Chat(bob())));
        let quote = chat.state.composing[&bob()].reply.clone().and_then(|quote| quote.text);
        assert_eq!(quote.as_deref(), (!is_deleted).then_some(SECRET));
    }
}

#[test]
fn a_deletion_reaches_the_last_page_of_a_long_gallery() {
    let mut chat = Chat::closed(numbers(600));
    chat.node.messages[0].text = Some(SECRET.into());
    chat.act(Action::Navigate(Page::Media(bob())));
    let links = files::FileAction::ListMedia(MediaSection::Links);
    (0..4).for_each(|_| chat.act(Action::File(bob(), links.clone())));
    assert_eq!(copies(&chat, SECRET), 1);
    chat.node.messages.remove(0);
    chat.changed();
    let listed = chat.state.gallery_of(&bob()).map(|gallery| gallery.items.len());
    assert_eq!((copies(&chat, SECRET), listed), (0, Some(599)));
}

/// Returns a state whose open chat has these messages.
fn open_with(items: impl IntoIterator<Item = TimelineItem>) -> State {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    state.thread.messages.extend(items);
    state
}

#[test]
fn a_reply_ends_an_edit_only_if_nothing_was_changed() {
    for changed in [None, Some("new")] {
        let mut state = open_with([target()]);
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
    let mut state = open_with([target()]);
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
fn a_second_edit_does_not_discard_a_changed_one() {
    let mut state = open_with([target()]);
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
        let mut state = open_with([target()]);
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
    state.thread.messages.extend([large, text]);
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
    state.thread.messages.push_back(large);
    state.handle_action(Action::Restart);
    let forward = MessageAction::Forward(vec![ID.to_owned()], vec![bob()]);
    state.handle_action(Action::Message(bob(), forward));
    state.handle_event(BackendEvent::Opened { shared: false });
    let kept = Ok(Response::Kept { text: None });
    state.handle_event(BackendEvent::Response(RequestTag::LoadNotes, kept));
    assert_eq!((state.notice, state.notes.forwarding), (None, 1));
}
