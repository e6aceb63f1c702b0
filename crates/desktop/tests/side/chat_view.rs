//! The window draws whatever view the engine supplies.

use eframe::egui::{Role, vec2};
use egui_kittest::kittest::Queryable as _;
use tortalk_desktop::state::{Action, Dialog, Page, State};
use tortalk_node::control::protocol::{ChatAction, ChatView, Notice, Severity, Text};

use crate::fixtures::{BOB, id, populated_state, put_view};
use crate::view::{click, open, shows_text, sized};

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
        assert!(shows_text(&window, &text), "{notice:?}");
    }
    let field = window.get_by_role(Role::MultilineTextInput).rect();
    assert!(field.height() >= 20.0 && field.bottom() <= 320.0, "{field:?}");
}

#[test]
fn details_open_on_request_unless_there_is_danger() {
    let notice = |severity| {
        Notice::new(severity, Text::new("view-offline")).with_detail("view-keeps-trying")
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
            Notice::new(Severity::Warning, Text::new("view-offline")).with_action(action),
        ))
    };
    let mut window = offering(ChatAction::Verify);
    click(&mut window, "Verify");
    assert_eq!(window.state().state.dialog, Some(Dialog::Verify(id(BOB))));
    // Consent is given beside its explanation, not by this click.
    let mut window = offering(ChatAction::UseTor);
    click(&mut window, "Use Tor");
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
