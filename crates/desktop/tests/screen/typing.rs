//! Typed text reaches the right conversation at a bounded cost.

use crate::harness::{Button, Desktop, Selection, wait_eq};

#[test]
#[ignore = "slow: real windows"]
fn undo_does_not_cross_between_contacts_with_one_first_name() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let (weber, schmidt) = (alice.add_contact("Anna Weber"), alice.add_contact("Anna Schmidt"));
    let app = desktop.launch(&alice);
    app.click("Anna Weber");
    app.wait_for_focus("Message Anna Weber");
    app.type_text("private");
    // Replacing the selection records an undo step without a pause.
    app.key("ctrl+a");
    app.type_text("private too");
    app.wait_for_value("Message Anna Weber", "private too");
    app.click("Anna Schmidt");
    app.wait_for_focus("Message Anna Schmidt");
    // A second undo would empty the field again, and typing would replace a restored selection.
    app.key("ctrl+z End");
    app.type_text("hello\n");
    wait_eq(|| schmidt.received(), ["hello"]);
    assert!(weber.received().is_empty());
}

#[test]
#[ignore = "slow: real windows"]
fn a_megabyte_paste_is_refused_and_the_draft_is_kept() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.type_text("keep");
    app.wait_for_value("Message Bob", "keep");
    let before = app.peak_memory_mib();
    desktop.set_selection(Selection::Clipboard, &"lorem ipsum ".repeat(90_000));
    app.key("ctrl+v");
    app.wait_for("Nothing was inserted");
    app.type_text(" this\n");
    wait_eq(|| bob.received(), ["keep this"]);
    let growth = app.peak_memory_mib() - before;
    assert!(growth < 100, "the paste cost {growth} MiB");
}

#[test]
#[ignore = "slow: real windows"]
fn an_emoji_is_found_by_name_and_inserted_at_the_caret() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.type_text("ab");
    app.key("Left ctrl+e");
    app.wait_for_focus("Search emoji");
    app.type_text("thumbs up\n");
    app.wait_for_value("Message Bob", "a👍b");
    app.click("Emoji");
    app.click("Food and drink");
    app.click("grapes");
    app.wait_for_focus("Message Bob");
    app.type_text("!\n");
    wait_eq(|| bob.received(), ["a👍🍇!b"]);
}

#[test]
#[ignore = "slow: real windows"]
fn the_contact_page_renames_with_the_old_name_selected() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.click("Contact details");
    app.wait_for("Safety number. Not verified");
    app.click("Rename");
    app.click("Cancel");
    app.wait_for_absence("Rename ");
    app.click("Rename");
    app.wait_for_focus("Name");
    app.type_text("Robert\n");
    app.wait_for_absence("Rename ");
    app.click("Open chat");
    app.wait_for("Message Robert");
}

#[test]
#[ignore = "slow: real windows"]
fn a_letter_with_alt_types_nothing() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.key("alt+f");
    app.type_text("ok");
    app.wait_for_value("Message Bob", "ok");
}

#[test]
#[ignore = "slow: real windows"]
fn an_enter_that_is_held_from_another_window_sends_nothing() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.type_text("not");
    app.wait_for_value("Message Bob", "not");
    let other = desktop.launch(&desktop.profile("Dave"));
    other.wait_for("Settings");
    other.focus();
    other.xdotool(&["keydown", "Return"]);
    app.focus();
    // The key is held for longer than the delay of the auto-repeat.
    app.xdotool(&["sleep", "1.5", "keyup", "Return"]);
    app.type_text(" yet\n");
    bob.wait_for_message("not yet");
}

#[test]
#[ignore = "slow: real windows"]
fn a_draft_is_corrected_after_a_click_on_the_background() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.type_text("noonx");
    app.wait_for_value("Message Bob", "noonx");
    app.click_at(Button::Left, (app.geometry().width - 100, 120));
    app.key("BackSpace");
    app.wait_for_value("Message Bob", "noon");
    app.click_at(Button::Left, (app.geometry().width - 100, 120));
    app.key("ctrl+a");
    app.type_text("dusk\n");
    bob.wait_for_message("dusk");
}

#[test]
#[ignore = "slow: real windows"]
fn a_click_on_the_icon_or_edge_of_a_search_field_keeps_the_query_out_of_the_chat() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let _bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    app.wait_for_focus("Message Bob");
    app.key("ctrl+f");
    app.wait_for_focus("Search in chat");
    desktop.set_selection(Selection::Primary, "p");
    let (button, sidebar) = (app.bounds("Previous result").center(), app.bounds("Search"));
    let (counter, top_edge) = ((button.0 - 70, button.1), (button.0 - 250, button.1 - 18));
    let (icon, edge) = ((sidebar.x - 18, sidebar.center().1), (sidebar.x + 40, sidebar.y - 6));
    for (name, beside, above) in [("Search in chat", counter, top_edge), ("Search", icon, edge)] {
        let clicks = [(Button::Left, beside), (Button::Left, above), (Button::Middle, above)];
        for ((button, at), query) in clicks.into_iter().zip(["q", "qq", "qqpq"]) {
            app.click("Message Bob");
            app.wait_for_focus("Message Bob");
            app.click_at(button, at);
            app.type_text("q");
            app.wait_for_value(name, query);
        }
        assert_eq!(app.value("Message Bob"), "");
    }
}

#[test]
#[ignore = "slow: real windows"]
fn a_search_that_is_opened_with_the_mouse_takes_the_query() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("Bob");
    bob.send("An earlier text");
    app.wait_for("Bob: An earlier text");
    app.click("Search in chat");
    app.wait_for_focus("Search in chat");
    app.type_text("lawyer\n");
    app.wait_for_value("Search in chat", "lawyer");
    app.click("Close search");
    app.wait_for_focus("Message Bob");
    app.type_text("Hello\n");
    wait_eq(|| bob.received(), ["Hello"]);
}
