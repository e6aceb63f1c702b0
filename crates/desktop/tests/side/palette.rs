use eframe::egui::{Event, Key, Modifiers};
use egui_kittest::kittest::Queryable as _;
use tortalk_desktop::state::{Action, Dialog, Page, PersonId};

use crate::fixtures::{BOB, CAROL, id, populated_state};
use crate::view::{Window, names, open, shows_text};

fn open_palette(window: &mut Window) {
    window.key_press_modifiers(Modifiers::COMMAND, Key::K);
    window.run();
    assert_eq!(window.state().state.dialog, Some(Dialog::Palette));
}

fn write(window: &mut Window, text: &str) {
    window.get_by_label("Search people, commands and settings").type_text(text);
    window.run();
}

fn press(window: &mut Window, key: Key) {
    window.key_press(key);
    window.run();
}

#[test]
fn somebody_is_found_by_a_few_letters() {
    let mut window = open(populated_state());
    open_palette(&mut window);
    // All in one frame, as from a fast typist.
    window.get_by_label("Search people, commands and settings").type_text("caro");
    press(&mut window, Key::Enter);
    assert_eq!(window.state().state.page, Page::Chat(id(CAROL)));
    assert_eq!(window.state().state.dialog, None);
}

#[test]
fn a_nearby_person_who_has_sent_a_request_opens_as_that_request() {
    let mut state = populated_state();
    state.requests.push(crate::fixtures::requested("40de1f6b", "Dana"));
    let mut window = open(state);
    open_palette(&mut window);
    write(&mut window, "dana");
    press(&mut window, Key::Enter);
    assert_eq!(window.state().state.page, Page::Request(id("40de1f6b")));
}

#[test]
fn reopens_empty_and_focused_after_a_shortcut_closed_it() {
    for key in [Key::K, Key::N, Key::Slash] {
        let mut window = open(populated_state());
        open_palette(&mut window);
        write(&mut window, "bob");
        window.key_press_modifiers(Modifiers::COMMAND, key);
        window.run();
        // A shortcut does not replace this dialog, which may have input.
        if window.state().state.dialog == Some(Dialog::New) {
            press(&mut window, Key::Escape);
        }
        open_palette(&mut window);
        // No click on the field: it must have the focus already.
        window.event(Event::Text("caro".into()));
        press(&mut window, Key::Enter);
        assert_eq!(window.state().state.page, Page::Chat(id(CAROL)), "{key:?}");
    }
}

#[test]
fn arrows_select_and_the_most_used_item_comes_first() {
    let mut window = open(populated_state());
    open_palette(&mut window);
    press(&mut window, Key::ArrowDown);
    press(&mut window, Key::Enter);
    assert_eq!(window.state().state.page, Page::Chat(id(CAROL)), "the second of the list");
    open_palette(&mut window);
    press(&mut window, Key::Enter);
    assert_eq!(window.state().state.page, Page::Chat(id(CAROL)), "now she is the first");
    open_palette(&mut window);
    press(&mut window, Key::ArrowUp);
    press(&mut window, Key::ArrowDown);
    press(&mut window, Key::ArrowDown);
    press(&mut window, Key::Enter);
    assert_eq!(window.state().state.page, Page::Chat(id(BOB)));
}

#[test]
fn a_setting_is_found_by_another_word_and_shown() {
    let mut window = open(populated_state());
    open_palette(&mut window);
    write(&mut window, "password");
    assert_eq!(names(&window, "Passphrase"), ["Passphrase"]);
    press(&mut window, Key::Enter);
    assert_eq!(window.state().state.page, Page::Settings);
    assert!(shows_text(&window, "Not set: anyone with this computer"));
}

#[test]
fn the_advanced_section_and_the_bridges_are_found() {
    for (query, page, shown) in
        [("advanced", Page::Settings, "Port"), ("bridges", Page::Safety, "Bridges")]
    {
        let mut window = open(populated_state());
        open_palette(&mut window);
        write(&mut window, query);
        press(&mut window, Key::Enter);
        assert_eq!(window.state().state.page, page);
        assert!(shows_text(&window, shown), "{query}");
    }
}

#[test]
fn escape_closes_it_and_another_dialog_takes_its_place() {
    let mut window = open(populated_state());
    open_palette(&mut window);
    press(&mut window, Key::Escape);
    assert_eq!(window.state().state.dialog, None);
    open_palette(&mut window);
    write(&mut window, "keyb");
    press(&mut window, Key::Enter);
    assert_eq!(window.state().state.dialog, Some(Dialog::Shortcuts));
    assert!(shows_text(&window, "Go to chat 1 to 9"));
    press(&mut window, Key::Escape);
    assert_eq!(window.state().actions.last(), Some(&Action::CloseDialog));
}

#[test]
fn the_label_of_a_button_finds_its_setting_first() {
    for (typed, setting) in [("back up", "backup-title"), ("change pass", "settings-passphrase")] {
        let mut state = populated_state();
        // Its keywords match too.
        state.handle_action(Action::RecordUse("settings-recovery".into()));
        let mut window = open(state);
        open_palette(&mut window);
        write(&mut window, typed);
        press(&mut window, Key::Enter);
        assert!(window.state().state.notes.used.contains_key(setting), "{typed}");
    }
}

#[test]
fn a_contact_named_note_to_self_does_not_take_its_place() {
    for name in ["Note to self", "Note", "Notes", "Note t\u{43e} self"] {
        let mut state = populated_state();
        state.people.get_mut(&id(BOB)).expect("a contact").name = name.into();
        let mut window = open(state);
        open_palette(&mut window);
        write(&mut window, "note");
        press(&mut window, Key::Enter);
        assert!(window.state().state.open_chat().is_some_and(PersonId::is_note_to_self), "{name}");
    }
}

#[test]
fn a_contact_whose_name_begins_like_note_to_self_ranks_above_the_settings() {
    let mut state = populated_state();
    state.people.get_mut(&id(BOB)).expect("a contact").name = "Notburga".into();
    let mut window = open(state);
    open_palette(&mut window);
    write(&mut window, "not");
    press(&mut window, Key::ArrowDown);
    press(&mut window, Key::Enter);
    assert_eq!(window.state().state.open_chat(), Some(&id(BOB)));
}
