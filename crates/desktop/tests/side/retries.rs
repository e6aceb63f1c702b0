//! An error does not outlive a retry of the action that has caused it.

use tortalk_desktop::state::{
    Action, BackendEvent, ConversationAction, Dialog, Effect, Notice, NoticeKind, NoticeScope,
    Page, PlatformCommand, RequestFailure, RequestTag, State,
};
use tortalk_node::control::protocol::{ErrorKind, Response, Visible};

use crate::fixtures::{BOB, id, populated_state};

fn first_tag(effects: Vec<Effect>) -> RequestTag {
    let tag = effects.into_iter().find_map(|effect| match effect {
        Effect::Request(_, tag) => Some(tag),
        _ => None,
    });
    tag.expect("a request")
}

fn fail(state: &mut State, action: Action) {
    let tag = first_tag(state.handle_action(action));
    let failure = RequestFailure { kind: ErrorKind::Busy, line: String::new() };
    state.handle_event(BackendEvent::Response(tag, Err(failure)));
    assert!(state.notice.is_some());
}

fn pin() -> Action {
    Action::Conversation(id(BOB), ConversationAction::Pin(true))
}

#[test]
fn a_retry_removes_the_error_of_a_request() {
    let mut stale = Vec::new();
    for action in [
        Action::Trust("wlan0".into(), true),
        Action::NewCircuits,
        Action::SetName("Alice".into()),
        Action::SetVisible(Visible::Contacts),
        Action::Set("network.carry", true.into()),
        Action::AddRelay { url: "https://relay.example".into(), insecure: false },
        Action::RemoveRelay("https://relay.example".into()),
        Action::Accept(id("39f17105")),
        Action::Ignore(id("39f17105")),
        Action::Unblock(id(BOB)),
        Action::Verify(id(BOB), false),
        pin(),
    ] {
        let mut state = populated_state();
        fail(&mut state, action.clone());
        state.handle_action(action.clone());
        stale.extend(state.notice.map(|_| action));
    }
    assert_eq!(stale, []);
}

#[test]
fn a_retry_removes_the_error_of_a_platform_command() {
    for (command, scope) in [
        (PlatformCommand::Autostart(true), NoticeScope::Page),
        (PlatformCommand::Prefs(Box::default()), NoticeScope::Page),
        (PlatformCommand::CopyCode("mesh:".into()), NoticeScope::Dialog),
        (PlatformCommand::Camera(true), NoticeScope::Dialog),
        (PlatformCommand::Browse("https://example.org".into()), NoticeScope::App),
    ] {
        let mut state = populated_state();
        state.handle_action(Action::OpenDialog(Dialog::Add));
        state.handle_action(Action::Platform(command.clone()));
        state.handle_event(BackendEvent::Failed(scope, "An error".into()));
        state.handle_action(Action::Platform(command.clone()));
        assert_eq!(state.notice, None, "{command:?}");
    }
}

#[test]
fn a_loaded_page_removes_the_error_of_loading_it() {
    let mut state = populated_state();
    fail(&mut state, Action::Navigate(Page::Chat(id(BOB))));
    let tag = first_tag(state.handle_action(Action::JumpToLatest(id(BOB))));
    state.handle_event(BackendEvent::Response(tag, Ok(Response::Timeline { items: Vec::new() })));
    assert_eq!(state.notice, None);
}

#[test]
fn other_notices_survive_an_action() {
    let mut state = populated_state();
    state.handle_action(Action::Platform(PlatformCommand::Browse("https://example.org".into())));
    state.handle_event(BackendEvent::Failed(NoticeScope::App, "No browser".into()));
    state.handle_action(pin());
    state.handle_action(pin());
    assert!(state.notice.is_some());

    fail(&mut state, pin());
    let (scope, tone) = (NoticeScope::App, NoticeKind::Info);
    state.notice = Some(Notice { scope, line: "A notice".into(), tone });
    state.handle_action(pin());
    assert!(state.notice.is_some());
}
