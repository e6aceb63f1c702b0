//! Albums, cards and voice messages, from views that the test writes.

use eframe::egui::{Key, Modifiers, Role};
use egui_kittest::kittest::{NodeT as _, Queryable as _};
use serde_json::{Value, from_value, json};
use tortalk_desktop::state::files::{FileAction, FileEvent, VoiceAction};
use tortalk_desktop::state::{Action, BackendEvent, DeleteScope, Dialog, Effect, Page, State};
use tortalk_node::control::protocol::{
    ChatView, ContentKind, MessageLine, MessageView, Request, TimelineItem,
};

use super::chat;
use crate::fixtures::{BOB, id};
use crate::view::{Window, click, names, open, shows_text};

const INVITE: &str = "mesh:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa";

/// Returns a message of Bob's, or of the user's if it has a delivery `state`.
fn item(row: u64, text: &str, state: Option<&str>) -> TimelineItem {
    let line = json!({
        "row": row, "message_id": format!("m{row}"), "identity": BOB, "name": "Bob", "text": text,
        "direction": if state.is_some() { "out" } else { "in" }, "request": false, "late": false,
        "sent_at": 1, "stored_at": 1, "state": state, "evidence": [],
    });
    TimelineItem::from(from_value::<MessageLine>(line).expect("a line"))
}

fn with_file(mut item: TimelineItem, kind: &str) -> TimelineItem {
    let file = json!({
        "name": "a", "size": 9, "kind": kind, "media_type": "", "width": 4, "height": 3, "done": 9,
        "duration_ms": 0, "has_preview": false, "state": "complete", "readable": true,
        "stored_bytes": 9, "album": (kind == "picture").then_some("1"),
    });
    (item.kind, item.file) = (ContentKind::File, Some(from_value(file).expect("a file")));
    item
}

fn with_view(mut item: TimelineItem, change: impl FnOnce(&mut MessageView)) -> TimelineItem {
    let mut view = item.view().into_owned();
    change(&mut view);
    item.view = Some(Box::new(view));
    item
}

fn picture(row: u64, caption: &str, state: Option<&str>) -> TimelineItem {
    with_view(with_file(item(row, caption, state), "picture"), |view| view.joins_album = row > 1)
}

fn chat_of(items: impl IntoIterator<Item = TimelineItem>) -> State {
    let mut state = chat(ChatView::default());
    state.thread.messages = items.into_iter().collect();
    state
}

fn ids(rows: &[u64]) -> Vec<String> {
    rows.iter().map(|row| format!("m{row}")).collect()
}

fn rows(window: &Window) -> Vec<String> {
    window
        .query_all_by_role(Role::MenuItem)
        .filter_map(|row| row.accesskit_node().label())
        .collect()
}

fn press(window: &mut Window, key: Key) {
    window.key_press(key);
    window.run();
}

/// Opens the menu of the album with the keyboard.
fn open_album_menu(window: &mut Window) {
    window.get_by_label_contains("Album of").focus();
    window.run();
    press(window, Key::Enter);
}

/// Returns an album with a text and a deleted picture between its three pictures.
fn interrupted_album() -> Window {
    let mut deleted = item(4, "", None);
    (deleted.kind, deleted.message.text) = (ContentKind::Deleted, None);
    let reactions =
        json!([{ "emoji": "👍", "authors": [{ "identity": BOB, "name": "Bob", "is_me": false }] }]);
    let liked = with_view(picture(3, "", None), |view| {
        view.reactions = from_value(reactions).expect("reactions");
    });
    let last = picture(5, "The hut", None);
    open(chat_of([picture(1, "", None), item(2, "In between", None), liked, deleted, last]))
}

#[test]
fn an_album_stays_whole_and_hides_nothing() {
    let window = interrupted_album();
    assert_eq!(names(&window, " of 3").len(), 4, "three pictures and their bubble");
    for text in ["Bob: In between", "was deleted", "Album of 3 · 3. The hut"] {
        assert!(shows_text(&window, text), "{text}");
    }
    let second = window.get_all_by_label_contains("Picture").map(|node| node.rect());
    let pill = window.get_by_label_contains("reacted").rect();
    assert!(second.into_iter().any(|tile| tile.contains_rect(pill)), "it is on its picture");
    assert!(!shows_text(&window, "Save all"));
}

#[test]
fn an_older_node_joins_only_adjacent_tiles() {
    let tile = |row, is_tile| {
        with_view(with_file(item(row, "", None), "picture"), |view| view.tile = is_tile)
    };
    let all = [tile(1, true), tile(2, true), tile(3, false), item(4, "Hi", None), tile(5, true)];
    assert_eq!(
        names(&open(chat_of(all)), "Picture, ").iter().filter(|name| name.contains(" of ")).count(),
        2
    );
}

#[test]
fn the_menu_of_an_album_acts_on_its_bubble_and_no_more() {
    let mut window = interrupted_album();
    open_album_menu(&mut window);
    click(&mut window, "Forward");
    assert_eq!(window.state().state.dialog, Some(Dialog::Forward(ids(&[1, 3, 5]))));

    // A long album continues in a second bubble, which is not part of the first.
    let mut window = open(chat_of((1..=25).map(|row| picture(row, "", None))));
    open_album_menu(&mut window);
    click(&mut window, "Delete for me");
    let shown = ids(&Vec::from_iter(1..=24));
    let dialog = Dialog::DeleteMessages(id(BOB), shown, DeleteScope::Me);
    assert_eq!(window.state().state.dialog, Some(dialog));
}

#[test]
fn the_menu_of_a_picture_is_short_and_its_submenu_opens_by_key() {
    let mut window = interrupted_album();
    let tiles = window.get_all_by_role(Role::Button);
    let is_last = |node: &egui_kittest::Node<'_>| {
        let name = node.accesskit_node().label().unwrap_or_default();
        name.replace(['\u{2068}', '\u{2069}'], "") == "Picture, 3 of 3"
    };
    tiles.into_iter().find(is_last).expect("a tile").focus();
    window.run();
    window.key_press_modifiers(Modifiers::SHIFT, Key::F10);
    window.run();
    assert!(rows(&window).len() <= 8, "{:?}", rows(&window));
    assert!(!shows_text(&window, "Save to folder"));
    window.get_by_label("More actions").focus();
    window.run();
    press(&mut window, Key::ArrowRight);
    assert!(shows_text(&window, "Save to folder") && window.get_by_label("Back").is_focused());
    press(&mut window, Key::ArrowLeft);
    click(&mut window, "Forward");
    assert_eq!(window.state().state.dialog, Some(Dialog::Forward(ids(&[5]))));
}

#[test]
fn an_album_is_selected_whole_or_by_its_pictures() {
    let mut window = interrupted_album();
    open_album_menu(&mut window);
    click(&mut window, "Select");
    assert!(shows_text(&window, "3 selected"));
    window.get_all_by_role(Role::CheckBox).nth(2).expect("the second picture").click();
    window.run();
    window.get_by_role_and_label(Role::CheckBox, "In between").click();
    window.run();
    click(&mut window, "Forward");
    assert_eq!(window.state().state.dialog, Some(Dialog::Forward(ids(&[1, 5, 2]))));
}

#[test]
fn stopping_an_album_stops_each_picture_that_waits() {
    let states = [(1, "delivered"), (2, "queued"), (3, "queued")];
    let mut window = open(chat_of(states.map(|(row, state)| picture(row, "", Some(state)))));
    open_album_menu(&mut window);
    click(&mut window, "More actions");
    click(&mut window, "Cancel sending");
    assert_eq!(
        window
            .state()
            .actions
            .iter()
            .filter_map(|action| match action {
                Action::Cancel(id) => Some(id.clone()),
                _ => None,
            })
            .collect::<Vec<_>>(),
        ids(&[2, 3])
    );
}

#[test]
fn a_failed_picture_is_marked_in_its_album() {
    let all = [picture(1, "", Some("delivered")), picture(2, "", Some("cancelled"))];
    assert!(shows_text(&open(chat_of(all)), "Picture, 2 of 2: "));
}

fn with_card(action: &str, button: Value) -> TimelineItem {
    let text = |id: &str| json!({ "id": id, "args": { "name": "Dana" } });
    let card = json!({
        "identity": id(BOB).as_str(), "name": "Dana", "hue": 20, "action": action, "button": button,
        "label": text("view-card-invite"), "title": text("view-card-name"),
        "summary": text("view-card-invite-of"),
    });
    let spans = json!([{ "text": "Here: " }, { "text": INVITE, "invite": true, "card": card }]);
    with_view(item(1, &format!("Here: {INVITE}"), None), |view| {
        view.spans = from_value(spans).expect("spans");
    })
}

#[test]
fn a_card_replaces_its_link_and_its_button_works_by_key() {
    for (action, button, expected) in [
        ("add_contact", "view-card-add", Action::Invite(INVITE.into())),
        ("open_chat", "view-card-open", Action::Navigate(Page::Chat(id(BOB)))),
    ] {
        let mut window = open(chat_of([with_card(action, json!({ "id": button, "args": {} }))]));
        assert!(shows_text(&window, "Invite: Dana") && !shows_text(&window, "mesh:"));
        window.get_by_label_contains("Here: ").focus();
        window.run();
        press(&mut window, Key::Tab);
        press(&mut window, Key::Enter);
        assert!(window.state().actions.contains(&expected), "{:?}", window.state().actions);
    }
}

#[test]
fn quotes_and_pins_describe_a_card() {
    let (card, mut reply) = (with_card("other", Value::Null), item(2, "Thanks", None));
    reply.reply_to = Some(card.quote());
    let mut view = ChatView::default();
    let pin = json!([{ "item": card, "label": { "id": "view-group-pin", "args": {} } }]);
    view.pins = from_value(pin).expect("a pin");
    let mut state = chat(view);
    state.thread.messages = [card, reply.clone()].into();
    assert_eq!(names(&open(state), "Here: Invite of Dana").len(), 3, "the bubble, quote and pin");
    assert!(!shows_text(&open(chat_of([reply])), "mesh:"), "its target is not loaded");
}

#[test]
fn the_next_voice_message_follows_until_something_else_does() {
    let voice = |row| with_file(item(row, "", None), "voice");
    let mut state = chat_of([voice(1), voice(2), item(3, "A text", None), voice(4)]);
    state.thread.messages[1].message.read = Some(false);
    state.handle_action(Action::File(id(BOB), FileAction::Voice(VoiceAction::Toggle("m1".into()))));
    let effects = state.handle_event(BackendEvent::File(FileEvent::Played));
    let playing = state.files.playback.as_ref().map(|one| (&*one.id, one.is_playing));
    assert_eq!(playing, Some(("m2", true)));
    let marks = |effect: &Effect| matches!(effect, Effect::Request(Request::MarkRead { .. }, _));
    assert!(effects.iter().any(marks), "its timer starts");
    state.handle_event(BackendEvent::File(FileEvent::Played));
    assert_eq!(state.files.playback, None);
}
