//! The drafts and mutes that the window shares with the engine.

use tortalk_node::control::protocol::{ChatId, ChatSummary, Draft};

use super::*;

fn open() -> State {
    Chat::closed(FakeNode::default()).state
}

fn list(state: &mut State, identity: &str, draft: &str) {
    let mut chat = ChatSummary::default();
    (chat.id, chat.identity) = (Some(ChatId::new(1)), identity.into());
    chat.draft = Some(Draft::new(draft.into(), None));
    let (tag, chats) = (RequestTag::ChatList, vec![chat]);
    state.handle_event(BackendEvent::Response(tag, Ok(Response::ChatList { chats })));
}

/// Returns the drafts that the window writes, and answers for the node.
fn save(state: &mut State, outcome: Result<Response, RequestFailure>) -> Vec<(String, String)> {
    let requests = match state.write_notes() {
        Some(Effect::Request(last, RequestTag::SaveNotesAfter(all))) => [all, vec![last]].concat(),
        Some(Effect::Request(only, _)) => vec![only],
        _ => return Vec::new(),
    };
    state.handle_event(BackendEvent::Response(RequestTag::SaveNotes, outcome));
    let drafts = requests.into_iter().filter_map(|request| match request {
        Request::SetDraft { who, draft } => Some((who, draft.text)),
        _ => None,
    });
    drafts.collect()
}

#[test]
fn a_list_never_overwrites_what_was_typed() {
    let mut state = open();
    list(&mut state, BOB, "stored");
    assert_eq!(state.notes.draft(&bob()), "stored");
    state.handle_action(Action::Draft(bob(), "typed".into()));
    let full = Err(RequestFailure { kind: ErrorKind::StoreFailed, line: String::new() });
    for outcome in [full, Ok(Response::Done {})] {
        list(&mut state, BOB, "stored");
        state.handle_event(event(NodeEvent::ViewsChanged { chats: None }));
        assert_eq!(save(&mut state, outcome), [(BOB.into(), "typed".into())]);
    }
    // This one was requested before the write.
    list(&mut state, BOB, "stored");
    assert_eq!(state.notes.draft(&bob()), "typed");
    list(&mut state, BOB, "from another client");
    assert_eq!(state.notes.draft(&bob()), "from another client");
}

#[test]
fn the_open_chat_and_its_draft_follow_the_id() {
    let (mut state, now) = (open(), PersonId::new("b1"));
    list(&mut state, BOB, "half");
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    state.handle_action(Action::Draft(bob(), "half a thought".into()));
    list(&mut state, now.as_str(), "half");
    assert_eq!(state.open_chat(), Some(&now));
    assert_eq!(save(&mut state, Ok(Response::Done {})), [("b1".into(), "half a thought".into())]);
}

#[test]
fn a_view_that_fails_to_load_warns() {
    let mut state = open();
    let failure = Err(RequestFailure { kind: ErrorKind::StoreFailed, line: String::new() });
    state.handle_event(BackendEvent::Response(RequestTag::View(bob()), failure));
    assert_eq!(state.view_of(&bob()).unwrap().notices[0].text.id, "view-failed");
}
