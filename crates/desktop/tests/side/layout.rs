//! Rows and pages stay where the user has seen them, and their text is legible.

use eframe::egui::accesskit::Role;
use eframe::egui::{Event, Key, Rect, Shape, vec2};
use egui_kittest::kittest::Queryable as _;
use tortalk_desktop::i18n::Translator;
use tortalk_desktop::state::{Action, Dialog, Page, ProfileStage, State};
use tortalk_node::control::protocol::{SettingsLine, Visible};

use crate::fixtures::{
    self, BOB, CAROL, id, message, near, populated_state, put_near, put_settings,
};
use crate::view::{Window, click, open, shows_text, sized};

const JONAS: &str = "0d3371ee";

fn with_dialog(dialog: Dialog) -> Window {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    state.handle_action(Action::OpenDialog(dialog));
    open(state)
}

/// Moves the last chat to the top of the chat list.
fn receive_from_jonas(window: &mut Window) {
    let mut last = message(JONAS, 99, "Hello", 0, None);
    last.stored_at += 1;
    let mut chats = fixtures::chats();
    let jonas = chats.iter_mut().find(|chat| chat.identity == last.identity).expect("Jonas");
    jonas.conversation.last = Some(last.into());
    fixtures::put_chats(&mut window.state_mut().state, chats);
    window.run();
}

fn press(window: &mut Window, key: Key) {
    window.key_press(key);
    window.run();
}

fn settings(width: f32, height: f32) -> Window {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Settings));
    sized(state, vec2(width, height))
}

#[test]
fn recipients_of_a_forward_keep_their_rows() {
    let mut window = with_dialog(Dialog::Forward(vec!["1".into()]));
    let row = |window: &Window| window.get_by_role_and_label(Role::CheckBox, "Carol").rect();
    let before = row(&window);
    receive_from_jonas(&mut window);
    assert_eq!(row(&window), before, "after a message");
    window.state_mut().state.people.remove(&id(JONAS));
    window.state_mut().state.people.get_mut(&id(BOB)).expect("a contact").blocked = true;
    window.run();
    assert_eq!(row(&window), before, "after another client has blocked the contact above");
    assert!(window.query_by_role_and_label(Role::CheckBox, "Bob").is_none());
}

#[test]
fn the_palette_keeps_its_selection_when_a_message_arrives() {
    let mut window = with_dialog(Dialog::Palette);
    press(&mut window, Key::ArrowDown);
    receive_from_jonas(&mut window);
    press(&mut window, Key::Enter);
    assert_eq!(window.state().state.page, Page::Chat(id(CAROL)));
}

#[test]
fn the_palette_keeps_its_selection_when_a_stranger_appears() {
    let mut window = with_dialog(Dialog::Palette);
    window.event(Event::Text("dana".into()));
    window.run();
    let both = vec![near("00000001", Some("Dana"), false), near("40de1f6b", Some("Dana"), true)];
    put_near(&mut window.state_mut().state, both);
    press(&mut window, Key::Enter);
    assert_eq!(window.state().state.page, Page::Hello(id("40de1f6b")));
}

#[test]
fn escape_leaves_the_restore_form() {
    let mut state = State::default();
    state.stage = ProfileStage::Welcome { busy: false, trouble: None };
    let mut window = open(state);
    click(&mut window, &Translator::for_language("en").tr("backup-restore"));
    assert!(window.state().state.backup.shows_restore);
    press(&mut window, Key::Escape);
    assert!(!window.state().state.backup.shows_restore);
}

#[test]
fn the_settings_stay_scrolled_when_the_language_changes() {
    let mut window = settings(1280.0, 500.0);
    window.get_by_label("100 %").scroll_to_me();
    window.run();
    let top = |window: &Window| window.get_by_label("100 %").rect().top();
    assert!(top(&window) < 500.0);
    window.state_mut().words = Translator::for_language("de");
    window.run();
    // Longer translations above it move the row a little.
    assert!(top(&window) < 600.0, "{}", top(&window));
}

#[test]
fn change_visibility_scrolls_to_its_row() {
    let mut state = fixtures::empty();
    put_settings(&mut state, SettingsLine { visibility: Visible::Nobody, ..fixtures::settings() });
    state.handle_action(Action::Navigate(Page::Settings));
    let mut window = sized(state, vec2(1280.0, 600.0));
    window.get_by_label("Licences").scroll_to_me();
    window.run();
    let choice = window.state().words.tr("settings-visible-everyone").into_owned();
    let is_in_view = |window: &Window| {
        let page = Rect::from_x_y_ranges(0.0..=1280.0, 64.0..=600.0);
        page.contains_rect(window.get_by_label(&choice).rect())
    };
    assert!(!is_in_view(&window));
    click(&mut window, "Change visibility");
    assert!(is_in_view(&window));
}

#[test]
fn the_hint_below_the_name_is_not_cut_off() {
    let window = settings(800.0, 600.0);
    let hint = window.output().shapes.iter().find_map(|clipped| match &clipped.shape {
        Shape::Text(text) if text.galley.text().starts_with("Shown to new") => Some(&text.galley),
        _ => None,
    });
    assert!(!hint.expect("the hint is painted").elided);
}

/// The test window has only the bundled fonts.
#[test]
fn a_language_without_a_font_is_listed_in_english() {
    let mut state = populated_state();
    state.prefs.language = "en".into();
    state.handle_action(Action::Navigate(Page::Settings));
    let mut window = sized(state, vec2(1280.0, 3000.0));
    click(&mut window, "English");
    assert!(shows_text(&window, "Chinese") && !shows_text(&window, "中文"));
    assert!(shows_text(&window, "Русский"));
}

#[test]
fn the_title_of_a_dialog_stays_clear_of_its_close_button() {
    for letters in 1..12 {
        let (mut state, name) = (populated_state(), format!("Sam {}", "o".repeat(letters)));
        state.people.get_mut(&id(BOB)).expect("a contact").name.clone_from(&name);
        state.handle_action(Action::OpenDialog(Dialog::Verify(id(BOB))));
        let window = sized(state, vec2(720.0, 430.0));
        let titles = window.get_all_by_label_contains("Verify safety number with");
        let title = titles.map(|node| node.rect()).find(|rect| rect.height() < 100.0);
        let (title, close) = (title.expect("a title"), window.get_by_label("Close").rect());
        assert!(title.right() <= close.left() + 0.5, "{name}: {title:?} and {close:?}");
    }
}

#[test]
fn the_safety_page_reopens_at_its_status() {
    let mut window = settings(1280.0, 300.0);
    let visit = |window: &mut Window, page| {
        window.state_mut().state.handle_action(Action::Navigate(page));
        window.run_steps(3);
    };
    let top =
        |window: &Window| window.get_by_role_and_label(Role::TextInput, "Bridges").rect().top();
    visit(&mut window, Page::Safety);
    let unscrolled = top(&window);
    window.get_by_role_and_label(Role::TextInput, "Bridges").scroll_to_me();
    window.run();
    assert!(top(&window) < unscrolled - 1.0);
    visit(&mut window, Page::Empty);
    visit(&mut window, Page::Safety);
    assert!((top(&window) - unscrolled).abs() < 1.0);
}

#[test]
fn the_shield_of_a_narrow_chat_opens_the_safety_page() {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    let mut window = sized(state, vec2(480.0, 700.0));
    window.get_by_label_contains("Safety is off").click();
    window.run();
    assert_eq!(window.state().state.page, Page::Safety);
}

#[test]
fn the_avatar_scrolls_the_settings_to_the_profile() {
    let mut window = settings(1280.0, 500.0);
    window.get_by_label("100 %").scroll_to_me();
    window.run();
    window.get_by_role_and_label(Role::Button, "Your profile").click();
    window.run();
    assert!(window.get_by_label("100 %").rect().top() > 500.0);
}
