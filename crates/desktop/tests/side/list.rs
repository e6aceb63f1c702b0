use eframe::egui::{Key, Modifiers, vec2};
use egui_kittest::kittest::{NodeT as _, Queryable as _};
use tortalk_desktop::notice_text::NoticeText;
use tortalk_desktop::state::{
    Action, Dialog, Effect, Notice, NoticeKind, NoticeScope, Page, RequestTag, State,
};
use tortalk_node::control::protocol::{ContactLine, Elsewhere, Request, Status};

use crate::fixtures::{
    self, BOB, CAROL, LONG, LONG_NAME, contact, id, near, populated_state, put_contacts, put_near,
};
use crate::view::{click, names, open, shows_text, sized, type_into};

#[test]
fn conversations_show_their_last_message() {
    let window = open(populated_state());
    let carol = names(&window, "Carol,");
    assert_eq!(
        carol,
        ["Carol, I have your note for Bob with me, 15:31, 2 unread messages, connected, \
          verified"]
    );
    let top = |name: &str| window.get_by_label_contains(name).rect().top();
    assert!(top("I'm at the north entrance") < top("Carol, I have"), "the newest stands first");
    assert!(shows_text(&window, "Tomás aa33, Request pending"));
}

#[test]
fn the_list_shows_the_time_of_arrival_only_for_a_message_from_the_future() {
    for (ahead, time) in [(-3_600_000, "14:31"), (3_600_000, "15:31")] {
        let mut state = populated_state();
        let last = state.people.get_mut(&id(CAROL)).and_then(|carol| carol.chat.last.as_mut());
        let last = &mut last.expect("a message").message;
        (last.sent_at, last.late) = (last.stored_at.saturating_add_signed(ahead), true);
        assert!(names(&open(state), "Carol,")[0].contains(time), "{time}");
    }
}

#[test]
fn an_accepted_request_is_not_previewed_like_a_pending_one() {
    let mut state = populated_state();
    let last = state.people.get_mut(&id(CAROL)).and_then(|carol| carol.chat.last.as_mut());
    let last = &mut last.expect("a message").message;
    (last.request, last.text) = (true, Some(String::new()));
    assert!(shows_text(&open(state), "Carol, Request accepted"));
}

#[test]
fn an_unsent_message_hides_a_draft_but_not_an_unread_message() {
    let mut state = populated_state();
    state.handle_action(Action::Draft(id(BOB), "later".into()));
    state.notes.unsent.extend([BOB, CAROL].map(|who| tortalk_desktop::state::Unsent {
        reply_to: None,
        to: id(who).as_str().into(),
        text: "stuck".into(),
        at: fixtures::NOW - 3 * 3_600_000,
        why: String::new(),
        kind: None,
    }));
    let window = open(state);
    assert!(shows_text(&window, "Bob 0b0b, Not sent: stuck"));
    assert!(names(&window, "Bob 0b0b, Not sent")[0].contains("12:"));
    assert!(shows_text(&window, "Carol, I have your note"));
}

#[test]
fn a_click_opens_a_conversation_and_a_draft_is_shown_as_one() {
    let mut window = open(populated_state());
    window.get_by_label_contains("Carol, I have").click();
    window.run();
    assert_eq!(window.state().state.page, Page::Chat(id(CAROL)));
    window.state_mut().state.handle_action(Action::Draft(id(BOB), "half a\nsentence".into()));
    window.run();
    assert!(shows_text(&window, "Bob 0b0b, Draft: half a sentence"));
}

#[test]
fn a_profile_in_use_elsewhere_shows_a_warning_bar() {
    assert!(!shows_text(&open(populated_state()), "another computer"));
    for (how, line) in [
        (Elsewhere::Link, "This profile is also in use on another computer."),
        (Elsewhere::Card, "restored from an older copy."),
    ] {
        let mut state = populated_state();
        fixtures::put_status(&mut state, Status { elsewhere: Some(how), ..fixtures::status() });
        assert!(shows_text(&open(state), line));
    }
}

#[test]
fn namesakes_are_distinguished_by_differing_digits() {
    let mut state = populated_state();
    // These two share a prefix, as crafted keys can.
    let people = vec![contact("abcd1111", "Bob"), contact("abcd2222", " BÖB")];
    put_contacts(&mut state, people);
    state.requests.clear();
    let mut people = tortalk_desktop::window::names::NameIndex::default();
    people.update(&state);
    assert_eq!(people.digits("Bob", id("abcd1111").as_str()), Some("1111"));
    assert_eq!(people.digits("BÖB", id("abcd2222").as_str()), Some("2222"));
    assert_eq!(people.digits("Dana", id("40de1f6b").as_str()), None);

    put_contacts(&mut state, vec![contact("abcd1111", "Bob"), contact("abcd2222", "Rob")]);
    people.update(&state);
    assert_eq!(people.digits("Bob", id("abcd1111").as_str()), None, "the other was renamed");
}

#[test]
fn a_screen_reader_hears_the_digits_of_namesakes() {
    let mut state = populated_state();
    put_contacts(&mut state, vec![contact("abcd1111", "Bob"), contact("ef012222", "Dana")]);
    let window = open(state);
    for row in ["Bob abcd, ", "Bob 39f1, contact request", "Dana 40de, connected"] {
        assert!(shows_text(&window, row), "{row}");
    }
}

#[test]
fn the_chat_header_shows_digits_if_the_name_looks_like_another_chat() {
    for (name, is_ambiguous) in [("B\u{43e}b", true), ("Note to se1f", true), ("Rob", false)] {
        let mut state = populated_state();
        put_contacts(&mut state, vec![contact("abcd1111", "Bob"), contact("ef012222", name)]);
        state.handle_action(Action::Navigate(Page::Chat(id("ef012222"))));
        assert_eq!(open(state).query_by_label("ef01").is_some(), is_ambiguous, "{name}");
    }
}

#[test]
fn a_long_name_does_not_push_its_digits_out_of_the_chat_header() {
    let (mut state, name) = (populated_state(), "W".repeat(64));
    put_contacts(&mut state, vec![contact("abcd1111", &name), contact("ef012222", &name)]);
    state.handle_action(Action::Navigate(Page::Chat(id("ef012222"))));
    let window = sized(state, vec2(640.0, 480.0));
    let (digits, menu) = (window.get_by_label("ef01").rect(), window.get_by_label("More").rect());
    assert!(digits.width() > 24.0 && digits.right() < menu.left(), "{digits:?}");
}

#[test]
fn requests_and_nearby_peers_open_their_pages() {
    let mut window = open(populated_state());
    click(&mut window, "Bob 39f1, contact request");
    assert_eq!(window.state().state.page, Page::Request(id("39f17105")));
    click(&mut window, "Dana, connected, Add contact");
    assert_eq!(window.state().state.page, Page::Hello(id("40de1f6b")));
    assert!(
        shows_text(&window, "Unknown person, connected, Say hello"),
        "a name may not be known yet"
    );
}

#[test]
fn many_requests_do_not_hide_contacts() {
    let mut state = populated_state();
    for number in 0..30 {
        state.requests.push(fixtures::requested(&format!("e{number:07}"), "Eve"));
    }
    let mut window = open(state);
    assert_eq!(names(&window, ", contact request").len(), 2);
    assert!(shows_text(&window, "Carol, I have"));
    click(&mut window, "29 more requests");
    assert!(names(&window, ", contact request").len() > 10);
}

#[test]
fn a_search_finds_people_without_accents_and_asks_for_messages() {
    let mut window = open(populated_state());
    type_into(&mut window, "Search", "tomas");
    assert_eq!(names(&window, "Tomás ").len(), 2, "a contact and somebody nearby");
    assert!(!shows_text(&window, "Carol,"));
    let asked = window.state().effects.last().cloned();
    let Some(Effect::Request(Request::Timeline { with, search: Some(words), .. }, why)) = asked
    else {
        panic!("{asked:?}")
    };
    assert_eq!(with.as_deref(), Some(tortalk_node::control::protocol::ALL_CHATS));
    assert_eq!((words.as_str(), why), ("tomas", RequestTag::Search("tomas".into())));

    let mut hit = fixtures::message(BOB, 12, "Ask Tomás about the key", 90, None);
    hit.name = "Bob".into();
    window.state_mut().state.search.hits = Some(vec![hit.into()]);
    window.run();
    click(&mut window, "Bob 0b0b, Ask Tomás about the key, 14:29");
    assert!(window.state().actions.contains(&Action::Jump(id(BOB), 12)));
    window.key_press(Key::Escape);
}

#[test]
fn the_list_says_when_no_own_relay_works() {
    use tortalk_node::control::protocol::RelayState;
    for (relay, is_shown) in [(RelayState::Connecting, false), (RelayState::Unreachable, true)] {
        let (mut state, mut status) = (populated_state(), fixtures::status());
        status.relays.iter_mut().for_each(|line| line.state = relay);
        fixtures::put_status(&mut state, status);
        let window = sized(state, vec2(1000.0, 1400.0));
        assert_eq!(shows_text(&window, "None of your relays is working"), is_shown);
    }
}

#[test]
fn the_status_is_requested_when_an_adopted_relay_may_have_changed() {
    use tortalk_desktop::state::BackendEvent;
    use tortalk_node::control::event::{EventLine, NodeEvent};
    for is_adopted in [false, true] {
        let (mut state, mut status) = (populated_state(), fixtures::status());
        status.relays.iter_mut().for_each(|line| line.adopted = is_adopted);
        fixtures::put_status(&mut state, status);
        let line = EventLine { at: 0, event: NodeEvent::ContactRelay {} };
        let effects = state.handle_event(BackendEvent::Node(line));
        let request = Effect::Request(Request::Status, RequestTag::Status);
        assert_eq!(effects.contains(&request), is_adopted);
    }
}

#[test]
fn a_search_by_name_finds_the_chat_of_a_blocked_contact() {
    let mut state = populated_state();
    state.people.get_mut(&id(BOB)).expect("a contact").blocked = true;
    let mut window = open(state);
    type_into(&mut window, "Search", "bob");
    window.key_press(Key::Enter);
    window.run();
    assert_eq!(window.state().state.page, Page::Chat(id(BOB)));
}

#[test]
fn a_search_lists_no_message_of_a_removed_contact() {
    let mut window = open(populated_state());
    type_into(&mut window, "Search", "lighthouse");
    let hit = fixtures::message("dddd0001", 12, "The lighthouse", 90, None);
    window.state_mut().state.search.hits = Some(vec![hit.into()]);
    window.run();
    assert!(!shows_text(&window, "The lighthouse"));
    assert!(shows_text(&window, "Matches in chats with removed contacts are hidden."));
    assert!(!shows_text(&window, "No messages found"));
    window.state_mut().state.search.hits = Some(Vec::new());
    window.run();
    assert!(shows_text(&window, "No messages found") && !shows_text(&window, "removed contacts"));
}

#[test]
fn a_search_for_a_symbol_does_not_deny_that_it_occurs() {
    let mut window = open(populated_state());
    type_into(&mut window, "Search", "€");
    window.state_mut().state.search.hits = Some(Vec::new());
    window.run();
    assert!(
        shows_text(&window, "not emoji or symbols") && !shows_text(&window, "No messages found")
    );
}

#[test]
fn a_search_in_a_chat_ends_the_search_of_the_list() {
    let mut window = open(populated_state());
    type_into(&mut window, "Search", "bob");
    window.state_mut().state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    window.key_press_modifiers(eframe::egui::Modifiers::COMMAND, Key::F);
    window.run();
    type_into(&mut window, "Search in chat", "light");
    assert!(!shows_text(&window, "Searching messages") && shows_text(&window, "Carol,"));
}

#[test]
fn a_search_result_opens_its_chat_with_the_same_status_as_the_list() {
    let effects = |action| populated_state().handle_action(action);
    let jumped = effects(Action::Jump(id(BOB), 12));
    let opened = effects(Action::Navigate(Page::Chat(id(BOB))));
    assert!(opened.contains(&Effect::WithdrawNotification(id(BOB))));
    let missing: Vec<_> = opened.iter().filter(|effect| !jumped.contains(effect)).collect();
    assert_eq!(missing, [] as [&Effect; 0]);
}

#[test]
fn shortcuts_do_not_change_the_page_behind_a_dialog() {
    let (alt, command) = (Modifiers::ALT, Modifiers::COMMAND);
    for (modifiers, key) in [(alt, Key::ArrowDown), (command, Key::Num2), (command, Key::Comma)] {
        for (dialog, stays) in [(Dialog::Timer(id(BOB)), true), (Dialog::Shortcuts, false)] {
            let mut state = populated_state();
            state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
            state.handle_action(Action::OpenDialog(dialog));
            let mut window = open(state);
            window.key_press_modifiers(modifiers, key);
            window.run();
            let state = &window.state().state;
            assert_eq!(state.page == Page::Chat(id(BOB)), stays, "{key:?}");
            assert_eq!(state.dialog.is_some(), stays, "{key:?}");
        }
    }
}

#[test]
fn enter_opens_the_first_that_was_found() {
    let mut window = open(populated_state());
    type_into(&mut window, "Search", "car");
    window.key_press(Key::Enter);
    window.run();
    assert_eq!(window.state().state.page, Page::Chat(id(CAROL)));
    assert!(shows_text(&window, "Jonas,"), "the search is over");
}

#[test]
fn the_menu_of_a_conversation_opens_by_mouse_and_by_key() {
    let mut window = open(populated_state());
    window.get_by_label_contains("Jonas,").click_secondary();
    window.run();
    click(&mut window, "Mute");
    assert!(window.state().state.notes.is_muted(&id("0d3371ee")));
    assert!(shows_text(&window, "Tue, muted"));

    window.get_by_label_contains("Carol, I have").focus();
    window.run();
    window.key_press(Key::Menu);
    window.run();
    assert!(window.get_by_label_contains("Open chat").is_focused());
    window.key_press(Key::Enter);
    window.run();
    assert_eq!(window.state().state.page, Page::Chat(id(CAROL)));
}

#[test]
fn an_empty_list_says_what_to_do() {
    let mut window = open(fixtures::empty());
    assert!(shows_text(&window, "People who open torTalk appear here"));
    window.get_by_label("Network diagnostics").click();
    window.run();
    assert_eq!(window.state().state.page, Page::Network);
}

#[test]
fn a_hidden_user_is_not_promised_people_nearby() {
    use tortalk_node::control::protocol::Visible;
    let mut state = fixtures::empty();
    state.settings.as_mut().expect("loaded").visibility = Visible::Contacts;
    assert!(shows_text(&open(state), "Your visibility is set to Contacts"));
}

#[test]
fn drafts_that_cannot_be_saved_are_announced_until_they_are() {
    use tortalk_desktop::state::{BackendEvent, RequestFailure, RequestTag};
    use tortalk_node::control::protocol::{ErrorKind, Response};
    let mut window = open(populated_state());
    let full = RequestFailure { kind: ErrorKind::NoteFailed, line: "no space left".into() };
    for (answer, warns) in [(Err(full), true), (Ok(Response::Done {}), false)] {
        let answer = BackendEvent::Response(RequestTag::SaveNotes, answer);
        window.state_mut().state.handle_event(answer);
        window.run();
        assert_eq!(shows_text(&window, "cannot be saved right now"), warns);
    }
}

#[test]
fn drafts_that_cannot_be_read_can_be_discarded() {
    use tortalk_desktop::state::{BackendEvent, RequestFailure, RequestTag};
    use tortalk_node::control::protocol::ErrorKind;
    let mut state = populated_state();
    for _ in 0..5 {
        let damaged = RequestFailure { kind: ErrorKind::NoteFailed, line: "damaged".into() };
        state.handle_event(BackendEvent::Response(RequestTag::LoadNotes, Err(damaged)));
    }
    let mut window = open(state);
    assert!(shows_text(&window, "cannot be read"));
    window.get_by_label("Discard saved drafts").click();
    window.run();
    assert!(window.state().actions.contains(&Action::DiscardUnreadableNotes));
    assert!(!shows_text(&window, "cannot be read"));
}

#[test]
fn a_full_disk_shows_a_warning_bar() {
    let mut state = populated_state();
    let line = NoticeText::Message("error-disk-full");
    state.notice = Some(Notice { scope: NoticeScope::Store, line, tone: NoticeKind::Problem });
    let mut window = sized(state, vec2(360.0, 480.0));
    let notice = window.get_by_label("The disk is full. Free up some space and try again.").rect();
    assert!(notice.bottom() < window.get_by_label("Search").rect().top());
    click(&mut window, "Close");
    assert_eq!(window.state().state.notice, None);
}

/// Returns a profile with thousands of contacts.
fn thousands() -> State {
    let mut state = populated_state();
    let many = |number: u32| ContactLine {
        identity_before: None,
        added_at: u64::from(number),
        ..contact(&format!("{number:08x}"), &format!("Person {number}"))
    };
    put_contacts(&mut state, (0..5_000).map(many).collect());
    put_near(&mut state, vec![near("40de1f6b", Some("Dana"), false)]);
    state
}

#[test]
fn only_visible_rows_are_laid_out() {
    let mut window = open(thousands());
    let rows = names(&window, "Person ").len();
    assert!((10..=16).contains(&rows), "{rows}");
    // Nearby peers are at the far end, one click away.
    window.get_by_label("\u{2068}1\u{2069} new person nearby").click();
    window.run_steps(30);
    assert!(shows_text(&window, "Dana, connected"));
}

#[test]
fn the_keyboard_gets_to_what_is_not_in_view_yet() {
    let mut window = open(thousands());
    window.get_by_label_contains("Person 4999,").focus();
    window.run();
    for _ in 0..40 {
        window.key_press(Key::Tab);
        window.run();
    }
    assert!(window.get_by_label_contains("Person 4959,").is_focused());
}

#[test]
fn a_long_name_is_truncated_but_available_in_full() {
    let mut window = open(populated_state());
    let row = window.get_by_label_contains("Aleksandra");
    assert!(row.accesskit_node().label().expect("it has one").starts_with(LONG_NAME));
    row.hover();
    window.run_steps(60);
    assert!(names(&window, LONG_NAME).len() > 1, "the tooltip has the whole name");
    assert_eq!(window.state().state.name_of(&id(LONG)), LONG_NAME);
}

#[test]
fn a_new_message_does_not_move_the_rows_of_an_open_menu() {
    let mut window = open(populated_state());
    window.get_by_label_contains("I'm at the north entrance").click_secondary();
    window.run();
    let mut places = Vec::new();
    for unread in [0, 1] {
        window.state_mut().state.people.get_mut(&id(BOB)).expect("Bob").unread = unread;
        window.run();
        places.push(["Mute", "Clear chat"].map(|row| window.get_by_label_contains(row).rect()));
    }
    assert_eq!(places[0], places[1]);
}

#[test]
fn a_request_shows_the_name_on_the_link() {
    const REQUESTER: &str = "39f17105";
    // The request was sent as "Bob".
    for name in ["Bob", "Mallory"] {
        let mut state = populated_state();
        put_near(&mut state, vec![near(REQUESTER, Some(name), true)]);
        state.handle_action(Action::Navigate(Page::Request(id(REQUESTER))));
        let window = open(state);
        assert!(shows_text(&window, &format!("“{name}” wants to add you")), "{name}");
    }
}

#[test]
fn a_change_of_order_does_not_move_the_results_of_a_search() {
    let mut state = populated_state();
    for (who, name) in [(BOB, "Anna Weber"), (CAROL, "Anna Schmidt")] {
        let person = state.people.get_mut(&id(who)).expect("a contact");
        person.name = name.into();
    }
    let mut window = open(state);
    // The second search follows the order that changed during the first.
    for (top, other) in [(BOB, CAROL), (CAROL, BOB)] {
        type_into(&mut window, "Search", "anna");
        for person in window.state_mut().state.people.values_mut() {
            person.position = usize::from(person.id != id(other));
        }
        window.run();
        window.key_press(Key::Enter);
        window.run();
        assert_eq!(window.state().state.page, Page::Chat(id(top)));
    }
}
