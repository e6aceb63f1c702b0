//! Direct links: the contact page, the prompt in the chat, and the signs of a request elsewhere.

use eframe::egui::{Event, vec2};
use serde_json::{Value, json};
use tortalk_desktop::state::{
    Action, BackendEvent, Effect, LoadState, Page, RequestFailure, RequestTag, State,
};
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ContentKind, DirectConsent, DirectLink, ErrorKind, FileLine, FileState, FileWait, RelayState,
    Request, Response, TimelineItem,
};

use crate::fixtures::{BOB, NOW, id, message, populated_state, put_status, status};
use crate::view::{Window, click, names, open, shows_text, sized};

const WARNING: &str = "Bob will see your IP address and approximate location.";

fn bob() -> String {
    id(BOB).selector()
}

/// Completes `fields` to a line about Bob.
fn link(mut fields: Value) -> DirectLink {
    (fields["identity"], fields["name"], fields["consent"]) =
        (bob().into(), "Bob".into(), "ask".into());
    serde_json::from_value(fields).expect("a valid line")
}

fn emit(state: &mut State, event: NodeEvent) -> Vec<Effect> {
    state.handle_event(BackendEvent::Node(EventLine { at: NOW, event }))
}

fn enter(state: &mut State, stage: &str) -> Vec<Effect> {
    emit(state, NodeEvent::DirectLink { link: link(json!({ "state": stage })) })
}

fn report(window: &mut Window, fields: Value) {
    emit(&mut window.state_mut().state, NodeEvent::DirectLink { link: link(fields) });
    window.run();
}

fn state_at(page: Page) -> State {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(page));
    state
}

fn requests(effects: Vec<Effect>) -> Vec<Request> {
    let request = |effect| match effect {
        Effect::Request(request, _) => Some(request),
        _ => None,
    };
    effects.into_iter().filter_map(request).collect()
}

/// Clicks a control and returns the requests that it causes.
fn requests_of(window: &mut Window, name: &str) -> Vec<Request> {
    window.state_mut().effects.clear();
    click(window, name);
    requests(std::mem::take(&mut window.state_mut().effects))
}

fn set(consent: DirectConsent) -> Request {
    Request::SetDirectConsent { who: bob(), consent }
}

/// Opens Bob's chat, whose last message is a file of 600 MiB that waits.
fn chat_with_waiting_file(direction: &str, reason: FileWait) -> Window {
    let mut state = state_at(Page::Chat(id(BOB)));
    let mut file = FileLine::default();
    (file.name, file.size, file.limit) = ("film.mkv".into(), 600 << 20, Some(504 << 20));
    (file.state, file.waiting_for) = (FileState::Waiting, Some(reason));
    let mut item = TimelineItem::from(message(BOB, 1, "", 1, Some("delivered")));
    (item.kind, item.file) = (ContentKind::File, Some(Box::new(file)));
    item.message.direction = direction.into();
    let thread = &mut state.thread;
    (thread.older, thread.newer) = (LoadState::Complete, LoadState::Complete);
    thread.messages.push_back(item);
    open(state)
}

#[test]
fn the_contact_page_warns_and_offers_the_action_of_each_state() {
    let mut window = sized(state_at(Page::Contact(id(BOB))), vec2(1280.0, 2000.0));
    assert!(!shows_text(&window, "Direct link"), "an older node reports none");
    let (connect, disconnect) =
        (Request::Connect { who: bob() }, Request::Disconnect { who: bob() });
    for (state, text, button, request) in [
        ("idle", "No direct link", "Connect", &connect),
        ("asked", "Bob asks for a direct link", "Connect", &connect),
        ("waiting", "Waiting for Bob", "Cancel", &disconnect),
        ("connecting", "Connecting", "Cancel", &disconnect),
        ("up", "Connected over a direct link", "Disconnect", &disconnect),
    ] {
        report(&mut window, json!({ "state": state }));
        assert!(shows_text(&window, text) && shows_text(&window, WARNING), "{state}");
        assert_eq!(requests_of(&mut window, button), std::slice::from_ref(request), "{state}");
    }
    assert_eq!(requests_of(&mut window, "Always"), [set(DirectConsent::Always)]);
    assert_eq!(requests_of(&mut window, "Never"), [set(DirectConsent::Never)]);
}

#[test]
fn the_contact_page_gives_the_cause_of_a_failure() {
    let mut window = sized(state_at(Page::Contact(id(BOB))), vec2(1280.0, 2000.0));
    let mut failed = json!({
        "state": "failed", "reason": "no_path", "own_nat": "cone", "their_nat": "symmetric",
    });
    report(&mut window, failed.clone());
    assert!(shows_text(&window, "Your network: cone NAT"));
    assert!(shows_text(&window, "Bob's network: symmetric NAT"));
    failed["reason"] = "no_answer".into();
    report(&mut window, failed);
    assert!(shows_text(&window, "did not respond") && !shows_text(&window, "NAT"));
    report(&mut window, json!({ "state": "unavailable", "reason": "safety" }));
    assert!(shows_text(&window, "Safety is on"));
    assert!(!names(&window, "Connect").contains(&"Connect".to_owned()));
}

#[test]
fn the_chat_asks_with_a_warning_and_four_choices() {
    for (state, text) in [("asked", "Bob asks for a direct link"), ("suggested", "large file")] {
        let mut window = sized(state_at(Page::Chat(id(BOB))), vec2(360.0, 480.0));
        report(&mut window, json!({ "state": state }));
        assert!(shows_text(&window, text) && shows_text(&window, WARNING), "{state}");
        window.run_steps(8);
        for (button, request) in [
            ("Allow once", Request::Connect { who: bob() }),
            ("Always", set(DirectConsent::Always)),
            ("Not now", Request::Disconnect { who: bob() }),
            ("Never", set(DirectConsent::Never)),
        ] {
            assert_eq!(requests_of(&mut window, button), [request], "{state}");
        }
        report(&mut window, json!({ "state": "waiting" }));
        assert!(!shows_text(&window, WARNING));
    }
}

#[test]
fn a_click_that_was_aimed_at_the_messages_gives_no_consent() {
    let mut window = open(state_at(Page::Chat(id(BOB))));
    let link = link(json!({ "state": "asked" }));
    emit(&mut window.state_mut().state, NodeEvent::DirectLink { link });
    window.step();
    assert_eq!(requests_of(&mut window, "Always"), []);
    window.run_steps(8);
    assert_eq!(requests_of(&mut window, "Always"), [set(DirectConsent::Always)]);
}

#[test]
fn a_request_does_not_take_the_keyboard_from_the_composer() {
    let mut window = open(state_at(Page::Chat(id(BOB))));
    window.event(Event::Text("half".into()));
    window.run();
    report(&mut window, json!({ "state": "asked" }));
    window.event(Event::Text(" a thought".into()));
    window.run();
    assert_eq!(window.state().state.notes.draft(&id(BOB)), "half a thought");
}

#[test]
fn a_contact_on_a_direct_link_is_not_nearby() {
    let mut state = state_at(Page::Chat(id(BOB)));
    emit(&mut state, NodeEvent::PeerUp { identity: bob(), contact: Some("Bob".into()) });
    let mut window = open(state);
    report(&mut window, json!({ "state": "up" }));

    assert!(!window.state().state.nearby.contains_key(&id(BOB)));
}

#[test]
fn a_request_is_listed_even_if_its_chat_is_archived() {
    let mut state = populated_state();
    state.people.get_mut(&id(BOB)).expect("a contact").chat.archived = true;
    let mut window = open(state);
    report(&mut window, json!({ "state": "asked" }));
    assert!(shows_text(&window, "Bob 0b0b, Request: direct link"));
    report(&mut window, json!({ "state": "idle" }));
    assert!(window.state().state.chats().iter().all(|person| person.id != id(BOB)));
}

#[test]
fn a_request_notifies_once_and_only_while_it_is_open() {
    let mut state = populated_state();
    // Notifications wait for the notes, which name the muted chats.
    let notes = Ok(Response::Kept { text: None });
    state.handle_event(BackendEvent::Response(RequestTag::LoadNotes, notes));
    let [Effect::NotifyDirectRequest { id: subject, .. }] = enter(&mut state, "asked")[..] else {
        panic!("no notification");
    };
    assert_eq!(enter(&mut state, "asked"), []);
    let withdrawal =
        Effect::ReviseNotification { who: id(BOB), message_id: subject.into(), text: None };
    assert_eq!(enter(&mut state, "idle"), [withdrawal]);
    state.handle_action(Action::Mute(id(BOB), true));
    assert_eq!(enter(&mut state, "asked"), []);
}

#[test]
fn the_state_is_reloaded_when_no_event_would_report_it() {
    let mut state = populated_state();
    enter(&mut state, "asked");
    let missed = requests(emit(&mut state, NodeEvent::Missed { count: 1 }));
    assert!(missed.contains(&Request::DirectLinks));
    let none = Response::DirectLinks { links: Vec::new() };
    state.handle_event(BackendEvent::Response(RequestTag::DirectLinks, Ok(none)));
    assert!(!state.asks_for_direct_link(&id(BOB)));

    let query = Request::DirectLink { who: bob() };
    let opened = state.handle_action(Action::Navigate(Page::Contact(id(BOB))));
    assert!(requests(opened).contains(&query));
    assert!(requests(emit(&mut state, NodeEvent::Safety(Box::default()))).contains(&query));
}

#[test]
fn a_refusal_is_explained_where_the_user_asked() {
    for page in [Page::Chat(id(BOB)), Page::Contact(id(BOB))] {
        let mut state = state_at(page);
        let refusal = RequestFailure { kind: ErrorKind::NotAllowed, line: "wait a minute".into() };
        let tag = RequestTag::DirectLinkChanged(id(BOB));
        state.handle_event(BackendEvent::Response(tag, Err(refusal)));
        let window = open(state);
        assert!(shows_text(&window, "A direct link cannot be started now"));
        assert!(shows_text(&window, "wait a minute"));
    }
}

#[test]
fn the_contact_page_declines_one_request() {
    let mut window = sized(state_at(Page::Contact(id(BOB))), vec2(1280.0, 2000.0));
    report(&mut window, json!({ "state": "asked" }));
    assert!(shows_text(&window, "Decline this request"));
    assert_eq!(requests_of(&mut window, "Not now"), [Request::Disconnect { who: bob() }]);
    report(&mut window, json!({ "state": "idle" }));
    assert!(!shows_text(&window, "Decline this request"));
}

#[test]
fn always_is_explained_wherever_it_can_be_chosen() {
    for page in [Page::Contact(id(BOB)), Page::Chat(id(BOB))] {
        let mut window = sized(state_at(page), vec2(1280.0, 2000.0));
        report(&mut window, json!({ "state": "asked" }));
        assert!(shows_text(&window, "starts a link by itself for a file over 16 MiB"));
    }
}

#[test]
fn the_suggestion_says_whether_the_file_needs_the_link() {
    for (direction, reason, text) in [
        ("out", FileWait::RelayLimit, "A file cannot go through the relay and needs a direct link"),
        ("out", FileWait::Link, "A file cannot go through the relay and needs a direct link"),
        ("out", FileWait::Turn, "A large file may need a direct link"),
        ("in", FileWait::Upload, "A large file may need a direct link"),
    ] {
        let mut window = chat_with_waiting_file(direction, reason);
        report(&mut window, json!({ "state": "suggested" }));
        assert!(shows_text(&window, text), "{reason:?}");
    }
}

#[test]
fn a_carried_photo_names_the_stick_instead_of_a_direct_link() {
    let mut window = chat_with_waiting_file("in", FileWait::Link);
    let item = window.state_mut().state.thread.messages.back_mut().expect("the message");
    item.file.as_mut().expect("its file").large_preview = true;
    report(&mut window, json!({ "state": "idle" }));
    assert!(shows_text(&window, "A USB stick can carry"));
    assert!(!shows_text(&window, "Open a direct link"));
}

#[test]
fn a_file_that_waits_for_a_connection_says_what_would_help() {
    let unavailable = |reason| json!({ "state": "unavailable", "reason": reason });
    for (direction, reason) in
        [("out", FileWait::RelayLimit), ("out", FileWait::Link), ("in", FileWait::Upload)]
    {
        let mut window = chat_with_waiting_file(direction, reason);
        for (link, text) in [
            (unavailable("never"), "Direct links with Bob are set to “Never”"),
            (
                unavailable("no_own_relay"),
                "you have no working one. Add or check a relay in the settings.",
            ),
            (json!({ "state": "failed", "reason": "no_path" }), "No path was found"),
            (json!({ "state": "idle" }), "Open a direct link on the contact's page"),
        ] {
            report(&mut window, link);
            assert!(shows_text(&window, text), "{reason:?}: {text}");
        }
        assert_eq!(shows_text(&window, "only if your relay accepts"), direction == "in");
        window.state_mut().state.safety.on = true;
        window.run();
        assert!(shows_text(&window, "Safety is on, so there are no direct links"), "{reason:?}");
    }
    let mut window = chat_with_waiting_file("out", FileWait::Recipient);
    report(&mut window, unavailable("never"));
    assert!(shows_text(&window, "film.mkv") && !shows_text(&window, "Never"));
}

#[test]
fn an_open_chat_keeps_the_obstacle_to_a_link_up_to_date() {
    let mut state = populated_state();
    enter(&mut state, "unavailable");
    let query = Request::DirectLink { who: bob() };
    assert!(requests(state.handle_action(Action::Navigate(Page::Chat(id(BOB))))).contains(&query));
    assert!(requests(emit(&mut state, NodeEvent::Safety(Box::default()))).contains(&query));
}

#[test]
fn no_link_is_offered_while_no_own_relay_works() {
    for (page, offer) in [(Page::Chat(id(BOB)), "Allow once"), (Page::Contact(id(BOB)), "Connect")]
    {
        for (relay, is_offered) in [(RelayState::Up, true), (RelayState::Unreachable, false)] {
            let (mut state, mut status) = (state_at(page.clone()), status());
            status.relays.iter_mut().for_each(|line| line.state = relay);
            put_status(&mut state, status);
            enter(&mut state, "suggested");
            let window = sized(state, vec2(1000.0, 1400.0));
            assert_eq!(
                names(&window, offer).iter().any(|name| name == offer),
                is_offered,
                "{page:?}"
            );
        }
    }
}
