//! Calls: the button, the bar, the card of an incoming call, and the rows in a chat.

use eframe::egui::{Event, Key, Modifiers, vec2};
use egui_kittest::kittest::{NodeT as _, Queryable as _};
use tortalk_desktop::notice_text::NoticeText;
use tortalk_desktop::state::files::{FileAction, RecordingEnd, VoiceAction};
use tortalk_desktop::state::{
    Action, BackendEvent, CallAction, CallEvent, Dialog, Effect, LoadState, Page, ProfileStage,
    RequestFailure, RequestTag, SoundDevices, State,
};
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    CallButton, CallOutcome, CallResult, CallState, CallView, ChatView, ErrorKind, Notification,
    Request, Response,
};

use crate::call_views::{call, event, row, text};
use crate::chats::{chat_list, summary};
use crate::fixtures::{BOB, CAROL, NOW, contact, id, message, populated_state, put_view};
use crate::view::{Window, click, names, open, shows_text, sized};

const SHORTCUT: Modifiers = Modifiers::COMMAND.plus(Modifiers::SHIFT);

fn with_bob(state: CallState, status: &str, detail: &str) -> CallView {
    call(id(BOB).as_str(), state, status, detail)
}

fn incoming() -> CallView {
    with_bob(CallState::Incoming, "incoming", "relay")
}

fn talking() -> CallView {
    let mut call = with_bob(CallState::Talking, "", "relay");
    call.since = Some(NOW - 252_000);
    call
}

fn ended(outcome: CallOutcome, status: &str) -> CallView {
    let mut call = with_bob(CallState::Ended, status, "");
    call.result = Some(CallResult::new(outcome, 0));
    call
}

fn emit(state: &mut State, call: CallView) {
    state.handle_event(BackendEvent::Node(event(call, NOW)));
}

fn report(window: &mut Window, call: CallView) {
    emit(&mut window.state_mut().state, call);
    window.run();
}

/// Returns the usual state without the stranger who is also called Bob.
fn contacts() -> State {
    let mut state = populated_state();
    state.requests.clear();
    state
}

/// Returns a state in which Bob's chat is open.
fn chat(button: Option<CallButton>) -> State {
    let (mut state, mut view) = (contacts(), ChatView::default());
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    view.call = button;
    put_view(&mut state, BOB, view);
    state
}

fn callable() -> State {
    chat(Some(CallButton::new(None)))
}

fn requests(effects: &[Effect]) -> Vec<Request> {
    let request = |effect: &Effect| match effect {
        Effect::Request(request, RequestTag::Call | RequestTag::DirectLinkChanged(_)) => {
            Some(request.clone())
        }
        _ => None,
    };
    effects.iter().filter_map(request).collect()
}

fn press(window: &mut Window, modifiers: Modifiers, key: Key) {
    window.key_press_modifiers(modifiers, key);
    window.run();
}

fn has_microphone(window: &Window) -> bool {
    window.state().state.own_call().is_some()
}

#[test]
fn calls_are_taken_on_each_connection_and_after_missed_events() {
    let (mut state, both) = (State::default(), [Request::TakeCalls, Request::CurrentCall]);
    assert_eq!(requests(&state.handle_event(BackendEvent::Opened { shared: true })), both);
    let missed = EventLine { at: NOW, event: NodeEvent::Missed { count: 1 } };
    assert_eq!(requests(&state.handle_event(BackendEvent::Node(missed))), both);
    for call in [Some(Box::new(talking())), None] {
        let response = Ok(Response::Call { call: call.clone() });
        state.handle_event(BackendEvent::Response(RequestTag::Call, response));
        assert_eq!(state.call(), call.as_deref());
    }
    let older = RequestFailure { kind: ErrorKind::BadRequest, line: "unknown".into() };
    state.handle_event(BackendEvent::Response(RequestTag::Call, Err(older)));
    assert_eq!(state.notice, None);
}

#[test]
fn the_button_the_shortcut_and_the_palette_call_only_where_offered() {
    let ways: [fn(&mut Window); 3] = [
        |window| window.query_by_label("Call").iter().for_each(|button| button.click()),
        |window| press(window, SHORTCUT, Key::Y),
        |window| {
            press(window, Modifiers::COMMAND, Key::K);
            window.event(Event::Text("call bob".into()));
            press(window, Modifiers::NONE, Key::Enter);
        },
    ];
    for (index, way) in ways.into_iter().enumerate() {
        for is_offered in [true, false] {
            let mut window = open(chat(is_offered.then(CallButton::default)));
            way(&mut window);
            window.run();
            assert_eq!(has_microphone(&window), is_offered, "{index}");
            assert_eq!(shows_text(&window, "Bob, Calling…"), is_offered, "{index}");
        }
    }
}

#[test]
fn an_obstacle_is_shown_without_opening_the_microphone() {
    let mut window = open(chat(Some(CallButton::new(Some(ErrorKind::NoCallSupport)))));
    click(&mut window, "Call");
    assert!(shows_text(&window, "This person's app cannot take calls"));
    assert!(!has_microphone(&window) && !shows_text(&window, "Calling…"));
}

#[test]
fn a_failure_replaces_the_bar_until_the_next_attempt() {
    let mut window = open(callable());
    let fail = |window: &mut Window, attempt| {
        let error = Err(NoticeText::Message("files-error-no-microphone"));
        let event = BackendEvent::Call(CallEvent::Finished(attempt, error));
        window.state_mut().state.handle_event(event);
        window.run();
    };
    click(&mut window, "Call");
    fail(&mut window, 1);
    assert!(shows_text(&window, "No microphone") && !shows_text(&window, "Calling…"));
    press(&mut window, SHORTCUT, Key::Y);
    // The first attempt cannot end the second.
    fail(&mut window, 1);
    assert!(has_microphone(&window) && !shows_text(&window, "No microphone"));
}

#[test]
fn the_bar_controls_another_clients_call_from_every_page() {
    for (width, page) in
        [(1280.0, Page::Settings), (420.0, Page::Empty), (360.0, Page::Chat(id(CAROL)))]
    {
        let mut state = contacts();
        state.handle_action(Action::Navigate(page));
        let mut window = sized(state, vec2(width, 860.0));
        report(&mut window, talking());
        assert!(!has_microphone(&window) && !shows_text(&window, "Microphone and speaker"));
        let bar = window.get_by_label("Bob, Call in progress, Through a relay");
        assert_eq!(bar.accesskit_node().description().as_deref(), Some("4:12"));
        click(&mut window, "Mute");
        let mut muted = talking();
        muted.muted = true;
        report(&mut window, muted);
        click(&mut window, "Unmute");
        click(&mut window, "Bob, Call in progress, Through a relay");
        assert_eq!(window.state().state.page, Page::Chat(id(BOB)));
        click(&mut window, "End");
        let mute = |yes| Request::Mute { call: 1, yes };
        let expected = [mute(true), mute(false), Request::HangUp { call: 1 }];
        assert_eq!(requests(&window.state().effects), expected, "{width}");
        report(&mut window, ended(CallOutcome::Answered, "ended"));
        assert!(!shows_text(&window, "Call ended"), "the user knows");
    }
}

#[test]
fn the_reason_for_an_ending_stays_for_some_seconds() {
    let mut window = open(callable());
    report(&mut window, with_bob(CallState::Ringing, "ringing", "local"));
    assert!(shows_text(&window, "Bob, Ringing…, On this network"));
    report(&mut window, ended(CallOutcome::Busy, "busy"));
    assert!(shows_text(&window, "Bob, In another call"));
    assert_eq!(window.state().state.ended_call(NOW + 10_000), None);
    click(&mut window, "Call again");
    assert!(has_microphone(&window) && !shows_text(&window, "In another call"));
}

#[test]
fn typing_and_enter_never_answer_a_call() {
    let mut window = open(callable());
    window.event(Event::Text("half a ".into()));
    window.run();
    report(&mut window, incoming());
    assert!(shows_text(&window, "Incoming call: Bob") && window.state().state.is_ringing());
    window.event(Event::Text("thought".into()));
    window.run();
    assert_eq!(window.state().state.notes.draft(&id(BOB)), "half a thought");
    for _ in 0..60 {
        press(&mut window, Modifiers::NONE, Key::Tab);
        assert!(["Answer", "Decline"].iter().all(|name| !window.get_by_label(name).is_focused()));
    }
    press(&mut window, Modifiers::COMMAND, Key::K);
    window.event(Event::Text("answer".into()));
    press(&mut window, Modifiers::NONE, Key::Enter);
    assert!(!has_microphone(&window));
    press(&mut window, SHORTCUT, Key::S);
    assert_eq!(window.state().state.own_call().and_then(|own| own.answers), Some(1));
    assert!(shows_text(&window, "Bob, Connecting…") && !window.state().state.is_ringing());
}

#[test]
fn the_card_works_above_a_dialog_but_not_as_it_appears() {
    let mut state = callable();
    state.handle_action(Action::OpenDialog(Dialog::Shortcuts));
    let mut window = open(state);
    emit(&mut window.state_mut().state, incoming());
    window.run_steps(2);
    window.get_by_label("Answer").click_accesskit();
    window.run_steps(6);
    assert!(!has_microphone(&window));
    click(&mut window, "Decline");
    assert_eq!(requests(&window.state().effects), [Request::HangUp { call: 1 }]);
    assert_eq!(window.state().state.dialog, Some(Dialog::Shortcuts));
    report(&mut window, ended(CallOutcome::Declined, "declined"));
    assert!(!shows_text(&window, "Incoming call") && !shows_text(&window, "Declined"));
}

#[test]
fn a_muted_chat_rings_without_sound() {
    let (mut state, mut call) = (callable(), incoming());
    call.silent = true;
    emit(&mut state, call);
    assert!(state.incoming_call().is_some() && !state.is_ringing());
}

#[test]
fn every_way_out_of_the_profile_releases_the_microphone() {
    let ways: [fn(&mut State) -> Vec<Effect>; 5] = [
        |state| state.handle_action(Action::Call(CallAction::HangUp)),
        |state| state.handle_action(Action::Lock),
        |state| state.handle_event(BackendEvent::Stage(ProfileStage::Erasing)),
        |state| state.handle_event(BackendEvent::Opening("another".into())),
        |state| {
            state.handle_event(BackendEvent::Stage(ProfileStage::Locked {
                busy: false,
                wrong: false,
            }))
        },
    ];
    for (index, leave) in ways.into_iter().enumerate() {
        let mut state = callable();
        state.handle_action(Action::Call(CallAction::Place(id(BOB))));
        emit(&mut state, talking());
        assert!(state.own_call().is_some());
        leave(&mut state);
        state.handle_event(BackendEvent::Opened { shared: false });
        assert_eq!(state.own_call(), None, "{index}");
    }
}

#[test]
fn a_locked_app_neither_shows_nor_answers_a_call() {
    // During a restart, the lock screen appears before the profile is closed.
    for is_restarting in [false, true] {
        let mut state = callable();
        if is_restarting {
            state.handle_action(Action::Restart);
        }
        state.handle_action(Action::Lock);
        emit(&mut state, incoming());
        state.handle_action(Action::Call(CallAction::Answer(1)));
        assert!(state.incoming_call().is_none() && state.own_call().is_none());
        assert!(!shows_text(&open(state), "Bob"));
    }
}

#[test]
fn voice_messages_give_way_to_a_call() {
    let voice = |action| Action::File(id(BOB), FileAction::Voice(action));
    let end = |state: &State| state.files.recording.as_ref().map(|recording| recording.end);
    let mut state = callable();
    state.handle_action(voice(VoiceAction::Record));
    emit(&mut state, incoming());
    assert_eq!((end(&state), state.is_ringing()), (Some(None), false));
    state.handle_action(Action::Call(CallAction::Answer(1)));
    assert_eq!(end(&state), Some(Some(RecordingEnd::Attach)));

    let mut state = callable();
    state.handle_action(voice(VoiceAction::Toggle("m1".into())));
    emit(&mut state, talking());
    state.handle_action(voice(VoiceAction::Toggle("m1".into())));
    state.handle_action(voice(VoiceAction::Record));
    assert!(state.files.playback.as_ref().is_some_and(|playback| !playback.is_playing));
    assert_eq!(end(&state), None);
    assert!(shows_text(&open(state), "End the current call first"));
}

#[test]
fn a_direct_link_needs_the_consent_that_explains_it() {
    let (mut window, mut call) = (open(contacts()), talking());
    call.offers_direct = true;
    report(&mut window, call);
    click(&mut window, "Direct link");
    assert!(shows_text(&window, "Bob will see your IP address"));
    assert_eq!(requests(&window.state().effects), []);
    window.run_steps(6);
    click(&mut window, "Allow once");
    assert_eq!(requests(&window.state().effects), [Request::Connect { who: id(BOB).selector() }]);
    assert!(!shows_text(&window, "IP address and"));
}

#[test]
fn the_chosen_devices_become_preferences() {
    let mut window = open(callable());
    click(&mut window, "Call");
    let device = |id: &str, name: &str| vec![(id.to_owned(), name.to_owned())];
    let devices =
        SoundDevices { microphones: device("usb", "Headset"), speakers: device("hdmi", "Screen") };
    window.state_mut().state.handle_event(BackendEvent::Call(CallEvent::Devices(devices)));
    for name in ["Headset", "Screen"] {
        click(&mut window, "Microphone and speaker");
        assert_eq!(names(&window, "System default").len(), 2);
        click(&mut window, name);
    }
    let prefs = &window.state().state.prefs;
    assert_eq!((&*prefs.microphone, &*prefs.speaker), ("usb", "hdmi"));
    assert!(window.state().effects.contains(&Effect::ListSoundDevices));
}

#[test]
fn rows_show_the_outcome_and_offer_to_call_back() {
    let mut state = callable();
    let mut rows = [
        row(message(BOB, 1, "", 9, Some("delivered")), "outgoing", text("no-answer")),
        row(message(BOB, 2, "", 8, None), "missed", None),
    ];
    rows[0].timer_s = Some(60);
    (state.thread.older, state.thread.newer) = (LoadState::Complete, LoadState::Complete);
    state.thread.messages.extend(rows);
    let mut window = open(state);
    let [outgoing] = &names(&window, "Outgoing call, ")[..] else { panic!("one row") };
    assert!(outgoing.ends_with(" · No answer") && !shows_text(&window, "dited"), "{outgoing}");
    assert!(shows_text(&window, "1 minute"), "its timer");
    window.get_by_label_contains("Outgoing call, ").click_secondary();
    window.run();
    assert!(shows_text(&window, "Delete for me"));
    press(&mut window, Modifiers::NONE, Key::Escape);
    click(&mut window, "Call back");
    assert!(has_microphone(&window));
    assert!(shows_text(&window, "Bob, Call in progress, "), "the chat list");
}

#[test]
fn a_call_notifies_once_it_is_missed() {
    let mut state = contacts();
    let mut list = |title| {
        let item = row(message(BOB, 91, "", 0, None), title, None);
        let mut chat = summary(contact(BOB, "Bob"), Some(item.clone()));
        chat.notification = (title == "missed").then(|| Notification::new(item, None, NOW).into());
        let mut effects =
            state.handle_event(BackendEvent::Response(RequestTag::ChatList, Ok(chat_list([chat]))));
        let notes = Ok(Response::Kept { text: None });
        effects.extend(state.handle_event(BackendEvent::Response(RequestTag::LoadNotes, notes)));
        effects.iter().filter(|effect| matches!(effect, Effect::NotifyMissedCall { .. })).count()
    };
    assert_eq!(["incoming", "missed", "missed"].map(&mut list), [0, 1, 0]);
    assert!(shows_text(&open(state), "Bob, Missed call"));
}
