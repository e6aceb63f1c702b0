//! The window draws whatever view the engine supplies.

use eframe::egui::{Role, vec2};
use egui_kittest::kittest::{NodeT as _, Queryable as _};
use tortalk_desktop::state::{Action, DeleteScope, Dialog, Effect, Page, PlatformCommand, State};
use tortalk_desktop::system::settings::Panel;
use tortalk_node::control::protocol::{ChatAction, ChatView, Notice, Request, Severity, Text};

use crate::fixtures::{
    BOB, contact, id, near, populated_state, put_chats, put_contacts, put_near, put_view,
};
use crate::view::{Window, click, open, shows_text, sized};

mod messages;

fn every_text() -> ChatView {
    serde_json::from_str(include_str!("../../../api/tests/every-text.json")).expect("a view")
}

fn chat(view: ChatView) -> State {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    put_view(&mut state, BOB, view);
    state
}

fn chat_with(notice: Notice) -> State {
    let mut view = every_text();
    view.notices = vec![notice];
    chat(view)
}

#[test]
fn every_text_is_drawn_and_leaves_room_for_the_composer() {
    let window = sized(chat(every_text()), vec2(288.0, 320.0));
    for notice in every_text().notices {
        let text = tortalk_client::views::english(&notice.text).replace(" KiB", "\u{a0}KiB");
        // The app writes dates in its own way.
        let text = text.split_inclusive(" until ").next().unwrap_or_default();
        assert!(shows_text(&window, text), "{notice:?}");
    }
    let field = window.get_by_role(Role::MultilineTextInput).rect();
    assert!(field.height() >= 20.0 && field.bottom() <= 320.0, "{field:?}");
}

#[test]
fn details_open_on_request_unless_there_is_danger() {
    let notice = |severity| {
        Notice::new(severity, Text::new("view-unreachable")).with_detail("view-keeps-trying")
    };
    assert!(shows_text(&open(chat_with(notice(Severity::Danger))), "keeps trying"));
    let mut window = open(chat_with(notice(Severity::Warning)));
    assert!(!shows_text(&window, "keeps trying"));
    click(&mut window, "Details");
    assert!(shows_text(&window, "keeps trying"));
}

#[test]
fn a_remedy_is_a_button() {
    let offering = |action| {
        open(chat_with(
            Notice::new(Severity::Warning, Text::new("view-unreachable")).with_action(action),
        ))
    };
    let mut window = offering(ChatAction::Verify);
    click(&mut window, "Verify");
    assert_eq!(window.state().state.dialog, Some(Dialog::Verify(id(BOB))));
    // Consent is given beside its explanation, not by this click.
    let mut window = offering(ChatAction::UseTor);
    click(&mut window, &tortalk_client::views::english(&Text::new("view-action-use-tor")));
    assert_eq!(window.state().actions, [Action::Navigate(Page::Settings)]);
}

#[test]
fn the_view_names_each_author_and_the_delivery() {
    let mut fixture: serde_json::Value =
        serde_json::from_str(include_str!("../../../api/tests/every-text.json")).expect("JSON");
    let items: Vec<_> = serde_json::from_value(fixture["items"].take()).expect("items");
    let mut state = chat(ChatView::default());
    state.thread.messages = items.into_iter().rev().collect();
    let window = open(state);
    for text in
        ["Dara: When?", "Erin: At six", "You: From my phone", "2 of 3 delivered", "Dara reacted"]
    {
        assert!(shows_text(&window, text), "{text}");
    }
}

fn notice_with(actions: &[ChatAction]) -> State {
    let notice = Notice::new(Severity::Warning, Text::new("view-unreachable"));
    let notice = notice.with_detail("view-keeps-trying");
    chat_with(actions.iter().fold(notice, |notice, action| notice.with_action(*action)))
}

#[test]
fn a_notice_has_one_button_and_the_others_come_with_its_details() {
    let all = [ChatAction::NetworkSettings, ChatAction::TryAgain, ChatAction::Verify];
    let mut window = open(notice_with(&all));
    assert!(!shows_text(&window, "Network settings") && !shows_text(&window, "Verify"));
    click(&mut window, "Try again");
    let retries = |effect: &Effect| matches!(effect, Effect::Request(Request::TryAgain, _));
    assert!(window.state().effects.iter().any(retries));
    click(&mut window, "Details");
    assert!(shows_text(&window, "Verify") && !shows_text(&window, "Network settings"));
}

#[test]
fn the_systems_settings_are_offered_only_where_they_open() {
    let all = [ChatAction::SetClock, ChatAction::HowToFix];
    let mut window = open(notice_with(&all));
    assert!(!shows_text(&window, "Set date and time") && !shows_text(&window, "keeps trying"));
    click(&mut window, "How to fix");
    assert!(shows_text(&window, "keeps trying"));

    let mut state = notice_with(&all);
    state.host.has_system_settings = true;
    let mut window = open(state);
    click(&mut window, "Set date and time");
    let opening = Action::Platform(PlatformCommand::OpenSettings(Panel::Clock));
    assert_eq!(window.state().actions, [opening]);
}

#[test]
fn the_header_has_digits_only_beside_a_namesake_among_the_chats() {
    let has_digits = |state| {
        let window = open(state);
        let mut all = window.query_all_by_label(&BOB[..4]);
        all.any(|digits| digits.rect().bottom() < 64.0)
    };
    let (mut state, other) = (chat(ChatView::default()), "0123456789abcdef");
    put_near(&mut state, vec![near(other, Some("Bob"), false)]);
    assert!(!has_digits(state));
    let mut state = chat(ChatView::default());
    put_contacts(&mut state, vec![contact(BOB, "Bob"), contact(other, "Bob")]);
    assert!(has_digits(state));
}

#[test]
fn only_the_contacts_page_says_that_they_use_a_web_page() {
    let (mut state, mut bob) =
        (chat(ChatView::default()), crate::chats::summary(contact(BOB, "Bob"), None));
    bob.conversation.web = true;
    put_chats(&mut state, vec![bob]);
    let mut window = open(state);
    assert!(!shows_text(&window, "Uses a web page"));
    click(&mut window, "Contact details");
    assert!(shows_text(&window, "Uses a web page"));
}

#[test]
fn a_request_that_waits_has_a_panel_above_the_composer() {
    let mut view = ChatView::default();
    let waiting = view.waiting.insert(Default::default());
    (waiting.title, waiting.text) = (Text::new("view-keeps-trying"), Text::new("view-check-clock"));
    for size in [vec2(1280.0, 860.0), vec2(360.0, 480.0)] {
        let window = sized(chat(view.clone()), size);
        let field = window.get_by_role(Role::MultilineTextInput).rect();
        let [title, text] =
            ["keeps trying", "clock first"].map(|one| window.get_by_label_contains(one).rect());
        assert!(64.0 < title.top() && title.bottom() <= text.top() && text.bottom() < field.top());
    }
}

/// Returns the statements of the open dialog, without its title.
fn statements(window: &Window) -> Vec<String> {
    let dialog = window.get_all_by_role(Role::Dialog).next().expect("a dialog");
    let labels = dialog.query_all_by_role(Role::Label).skip(1);
    labels.filter_map(|label| label.accesskit_node().value()).collect()
}

#[test]
fn a_deletion_has_at_most_three_lines_and_keeps_the_rest_as_details() {
    let of_chat = ["backups", "Undelivered", "still sent", "14 days"];
    for (dialog, details) in [
        (Dialog::DeleteConversation(id(BOB)), &of_chat[..]),
        (Dialog::Clear(id(BOB)), &of_chat),
        (Dialog::DeleteMessages(id(BOB), vec!["m1".into()], DeleteScope::Either), &["backups"]),
    ] {
        let mut state = chat(ChatView::default());
        state.handle_action(Action::Draft(id(BOB), "Unsent".into()));
        state.handle_action(Action::OpenDialog(dialog));
        let mut window = open(state);
        let lines = statements(&window);
        assert!((2..=3).contains(&lines.len()), "{lines:#?}");
        assert!(window.get_by_label("Cancel").is_focused());
        click(&mut window, "Details");
        let all = statements(&window).concat();
        assert!(
            details.iter().all(|one| all.contains(one) && !lines.concat().contains(one)),
            "{all}"
        );
    }
}
