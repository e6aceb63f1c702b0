//! The screens of groups draw the engine's views, and send the requests that those offer.

use eframe::egui::{Event, Key, Role};
use egui_kittest::kittest::{NodeT as _, Queryable as _};
use tortalk_desktop::state::{
    Action, BackendEvent, Dialog, Effect, GroupDialog, MessageAction, Page, PersonId,
    RequestFailure, RequestTag, State,
};
use tortalk_node::control::protocol::{
    ChatSummary, ChatView, ContactLine, ErrorKind, GroupAction, GroupLine, GroupRole, Request,
    Response,
};

use crate::chats::summary;
use crate::fixtures::{contact, empty, put_chats};
use crate::group_views::{self as views, BOB, CAROL, DANA, HIKERS, NOOR};
use crate::view::{Window, click, names, open, shows_text, type_into};

mod chat;
mod details;

fn hikers() -> PersonId {
    PersonId::new(HIKERS)
}

fn answer(state: &mut State, tag: RequestTag, response: Response) {
    state.handle_event(BackendEvent::Response(tag, Ok(response)));
}

/// Returns a profile in which Bob and Carol are contacts, with the group's chat open.
fn state_with(chat: ChatSummary, group: GroupLine, view: ChatView) -> State {
    let mut state = empty();
    let person = |identity: &str, name| {
        summary(ContactLine { identity: identity.into(), ..contact("", name) }, None)
    };
    put_chats(&mut state, vec![chat, person(BOB, "Bob"), person(CAROL, "Carol")]);
    state.handle_action(Action::Navigate(Page::Chat(hikers())));
    let invitable = vec![views::member(BOB, "Bob", 0), views::member(CAROL, "Carol", 0)];
    answer(
        &mut state,
        RequestTag::Groups,
        Response::Groups { groups: vec![group], requested: Vec::new(), invitable },
    );
    answer(&mut state, RequestTag::View(hikers()), Response::ChatView(Box::new(view)));
    state.thread.messages = views::timeline().into();
    state
}

fn chat_of(group: GroupLine) -> Window {
    open(state_with(views::summary(), group, views::view()))
}

fn as_plain_member() -> GroupLine {
    let mut group = views::line();
    (group.role, group.actions, group.link) = (GroupRole::Member, vec![GroupAction::Leave], None);
    (group.link_actions, group.requests, group.needs_user) = Default::default();
    group.offers = vec![views::offer(GroupAction::Leave, "", Some("leave"))];
    group
}

/// Returns the requests that change a group, oldest first.
fn changes(window: &Window) -> Vec<(Request, RequestTag)> {
    let is_change = |tag: &RequestTag| {
        matches!(
            tag,
            RequestTag::GroupChanged(_)
                | RequestTag::GroupDialog(_)
                | RequestTag::GroupLeft(_)
                | RequestTag::MemberMessaged { .. }
        )
    };
    let requests = window.state().effects.iter().filter_map(|effect| match effect {
        Effect::Request(request, tag) if is_change(tag) => Some((request.clone(), tag.clone())),
        _ => None,
    });
    requests.collect()
}

fn requests(window: &Window) -> Vec<Request> {
    changes(window).into_iter().map(|(request, _)| request).collect()
}

fn change(action: GroupAction, who: Option<&str>) -> Request {
    Request::GroupChange { group: HIKERS.into(), action, who: who.map(Into::into) }
}

/// Answers the last change, and returns the effects of that.
fn respond(window: &mut Window, outcome: Result<Response, RequestFailure>) -> Vec<Effect> {
    let (_, tag) = changes(window).pop().expect("a change was requested");
    let effects = window.state_mut().state.handle_event(BackendEvent::Response(tag, outcome));
    window.run();
    effects
}

fn refusal() -> RequestFailure {
    RequestFailure { kind: ErrorKind::GroupRefused, line: "not in this group".into() }
}

fn act(window: &mut Window, action: Action) {
    window.state_mut().state.handle_action(action);
    window.run();
}

fn press(window: &mut Window, key: Key) {
    window.key_press(key);
    window.run();
}

fn write(window: &mut Window, text: &str) {
    window.event(Event::Text(text.into()));
    window.run();
}

fn click_checkbox(window: &mut Window, name: &str) {
    window.get_by_role_and_label(Role::CheckBox, name).click();
    window.run();
}

fn has_focus_on_cancel(window: &Window) -> bool {
    window.get_by_label("Cancel").accesskit_node().is_focused()
}

#[test]
fn a_group_of_three_takes_four_clicks_and_enter() {
    let mut window = chat_of(views::line());
    click(&mut window, "New");
    click(&mut window, "New group");
    write(&mut window, "Choir");
    click_checkbox(&mut window, "Bob");
    click_checkbox(&mut window, "Carol");
    press(&mut window, Key::Enter);
    press(&mut window, Key::Enter);
    let people = vec![BOB.into(), CAROL.into()];
    assert_eq!(
        requests(&window),
        [Request::GroupCreate { name: "Choir".into(), people, from: None }]
    );
    respond(&mut window, Ok(Response::Group(Box::new(views::line()))));
    assert_eq!(window.state().state.dialog, None);
}

#[test]
fn people_are_chosen_by_search_and_dropped_by_their_chip() {
    let mut window = chat_of(views::line());
    click(&mut window, "New");
    press(&mut window, Key::ArrowDown);
    press(&mut window, Key::Enter);
    for typed in ["car", "bo"] {
        type_into(&mut window, "Add people", typed);
        press(&mut window, Key::Enter);
    }
    click(&mut window, "Deselect Bob");
    press(&mut window, Key::Enter);
    assert_eq!(requests(&window), [], "it has no name yet");
    write(&mut window, "Choir");
    press(&mut window, Key::Enter);
    assert_eq!(
        requests(&window),
        [Request::GroupCreate { name: "Choir".into(), people: vec![CAROL.into()], from: None }]
    );
    respond(&mut window, Err(refusal()));
    assert!(shows_text(&window, "Deselect Carol"), "a refusal keeps the input");
    assert_eq!(window.query_all_by_role(Role::Alert).count(), 1);
}

#[test]
fn new_opens_the_chat_of_a_contact_who_is_searched() {
    let mut window = chat_of(views::line());
    click(&mut window, "New");
    write(&mut window, "car");
    press(&mut window, Key::Enter);
    let state = &window.state().state;
    assert_eq!((&state.page, &state.dialog), (&Page::Chat(PersonId::new(CAROL)), &None));
}

#[test]
fn leaving_takes_two_clicks_from_the_chats_menu() {
    let mut window = chat_of(as_plain_member());
    click(&mut window, "More");
    assert!(!shows_text(&window, "Disappearing messages…"), "only admins set the timer");
    click(&mut window, "Leave group");
    assert!(requests(&window).is_empty() && has_focus_on_cancel(&window));
    click(&mut window, "Leave");
    assert_eq!(requests(&window), [change(GroupAction::Leave, None)]);
}

#[test]
fn deleting_a_groups_chat_says_that_one_stays_and_offers_to_leave() {
    let mut window = chat_of(as_plain_member());
    click(&mut window, "More");
    click(&mut window, "Delete chat…");
    assert!(shows_text(&window, "You stay in the group") && has_focus_on_cancel(&window));
    assert!(!shows_text(&window, "deleted on") && !shows_text(&window, "The contact"));
    click(&mut window, "Leave and delete");
    assert_eq!(requests(&window), [change(GroupAction::Leave, None)]);
    let deletes =
        |effect: &Effect| matches!(effect, Effect::Request(Request::DeleteConversation { .. }, _));
    assert!(!window.state().effects.iter().any(deletes), "not before the user has left");
    assert!(respond(&mut window, Ok(Response::Done {})).iter().any(deletes));
}

#[test]
fn forwarding_offers_no_group_that_one_has_left() {
    let mut chat = views::summary();
    chat.can_write = false;
    let mut window = open(state_with(chat, as_plain_member(), views::view()));
    act(&mut window, Action::OpenDialog(Dialog::Forward(vec!["m9".into()])));
    let is_offered = |name| window.query_by_role_and_label(Role::CheckBox, name).is_some();
    assert!(is_offered("Bob") && is_offered("Note to self") && !is_offered("Hikers"));
}

#[test]
fn a_refusal_is_not_shown_above_other_chats() {
    for tag in [
        RequestTag::Forwarded(hikers()),
        RequestTag::GroupChanged(hikers()),
        RequestTag::ConversationChanged,
    ] {
        let mut window = chat_of(views::line());
        window.state_mut().state.handle_event(BackendEvent::Response(tag, Err(refusal())));
        window.run();
        let state = window.state();
        let line = state.state.notice.as_ref().expect("it is reported").line.localize(&state.words);
        let line = line.replace(['\u{2068}', '\u{2069}'], "");
        assert!(shows_text(&window, &line));
        act(&mut window, Action::Navigate(Page::Chat(PersonId::new(BOB))));
        assert!(!shows_text(&window, &line));
    }
}

#[test]
fn deleting_everything_names_the_owned_groups() {
    for (group, count) in [(views::line(), 1), (as_plain_member(), 0)] {
        let mut window = chat_of(group);
        act(&mut window, Action::OpenDialog(Dialog::Erase));
        assert_eq!(names(&window, "without an owner: Hikers").len(), count);
    }
}

#[test]
fn the_settings_for_groups_are_shown_if_the_node_has_them() {
    let mut state = empty();
    state.handle_action(Action::Navigate(Page::Settings));
    let mut window = crate::view::sized(state, eframe::egui::vec2(1280.0, 4000.0));
    assert!(!shows_text(&window, "group members") && !shows_text(&window, "Storage limit"));
    let values = serde_json::json!({
        "groups.member_requests": true,
        "groups.storage_mib": 1024,
        "groups.total_storage_mib": 4096,
    });
    let values = serde_json::from_value(values).expect("a map");
    answer(
        &mut window.state_mut().state,
        RequestTag::SettingsPoll,
        Response::SettingValues { values },
    );
    window.run();
    click(&mut window, "Contact requests from group members");
    type_into(&mut window, "Storage limit for all groups, in MiB", "0");
    press(&mut window, Key::Enter);
    let expected = [
        Action::Set("groups.member_requests", false.into()),
        Action::Set("groups.total_storage_mib", 40_960.into()),
    ];
    assert_eq!(window.state().actions, expected);
}

#[test]
fn a_linked_device_says_that_its_new_group_comes_later() {
    let mut state = empty();
    state.handle_action(Action::OpenDialog(Dialog::Group(GroupDialog::Create)));
    answer(&mut state, RequestTag::GroupDialog(GroupDialog::Create), Response::Done {});
    assert_eq!(state.dialog, None);
    assert!(shows_text(&open(state), "Your main device will create the group."));
}
