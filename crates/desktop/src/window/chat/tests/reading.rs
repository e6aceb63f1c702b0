use super::*;
use crate::state::{BackendEvent, Dialog};

/// Delivers a message from Bob while the window is open.
fn receive(window: &mut Window, text: &str) {
    receive_between_frames(window, text);
    window.run();
}

/// Delivers a message from Bob without painting, as happens while the window is minimised.
pub(super) fn receive_between_frames(window: &mut Window, text: &str) {
    let stage = window.state_mut();
    let mut message = message_line("in", text, 0);
    message.read = Some(false);
    stage.node.put(message);
    stage.node.announce(&mut stage.state);
}

#[test]
fn a_conversation_opens_at_the_first_unread_message() {
    let mut window = open_chat(numbers(300, 40));
    assert!(is_in_view(&window, "New") && is_in_view(&window, "Number 261."));
    assert!(!is_in_view(&window, "Number 300."));
    let seen = |window: &Window| {
        let rows = window.state().done.iter().filter_map(|action| match action {
            Action::MarkRead(_, row) => Some(*row),
            _ => None,
        });
        rows.max().unwrap_or(0)
    };
    let first = seen(&window);
    assert!((262..300).contains(&first), "{first}");
    press(&mut window, Modifiers::NONE, Key::PageDown);
    assert!(seen(&window) > first, "what came into view is seen too");
    let unseen = open_chat_with(numbers(3, 2), |state| {
        drop(state.handle_action(Action::SetAttended(false)))
    });
    assert_eq!(seen(&unseen), 0, "nobody has looked");
}

#[test]
fn pages_come_in_without_moving_what_is_in_view() {
    let mut window = open_chat(numbers(400, 0));
    assert!(is_in_view(&window, "Number 400."));
    let mut lowest = 400_u64;
    for _ in 0..400 {
        // Visible content moves exactly with the wheel, even when a page loads.
        let shown = |number: &u64| is_in_view(&window, &format!("Number {number}."));
        let highest = (lowest.saturating_sub(30).max(1)..=lowest).find(shown);
        let number = highest.unwrap_or_else(|| panic!("nothing above {lowest} is in view"));
        let words = format!("Number {number}.");
        let before = place(&window, &words).expect("it is in view").top();
        if is_in_view(&window, "Number 1.") {
            break;
        }
        turn_wheel(&mut window, 200.0);
        let after = place(&window, &words).expect("it is still laid out").top();
        let by = after - before;
        let whole = is_in_view(&window, "Number 1.") || (by - 200.0).abs() < 1.0;
        assert!(whole, "{words} moved by {by}");
        lowest = number;
    }
    assert!(is_in_view(&window, "Number 1."), "{lowest}");
    let bubbles = window.query_all_by_label_contains("Number").count();
    assert!(bubbles < 30, "{bubbles} of 400 are laid out");
}

#[test]
fn a_scrolled_up_view_stays_put_and_can_jump_back() {
    let mut window = open_chat(numbers(50, 0));
    receive(&mut window, "Follows");
    assert!(is_in_view(&window, "Follows"), "at the end what comes is shown");
    turn_wheel(&mut window, 600.0);
    let before = place(&window, "Number 35.");
    assert!(before.is_some());
    receive(&mut window, "One more");
    assert_eq!(place(&window, "Number 35."), before);
    click(&mut window, "new message below");
    assert!(is_in_view(&window, "One more"));
    assert_eq!(place(&window, "Scroll to the latest"), None);
}

#[test]
fn a_late_message_is_reachable_from_the_end() {
    let mut window = open_chat(numbers(60, 0));
    let stage = window.state_mut();
    let mut message = message_line("in", "Long under way.", 54);
    (message.stored_at, message.late, message.read) = (NOW, true, Some(false));
    stage.node.put_late(5, message);
    stage.node.announce(&mut stage.state);
    window.run();
    assert!(is_in_view(&window, "Number 60.") && !is_in_view(&window, "Long under way."));
    assert_eq!(window.state().state.unread(), 1);
    click(&mut window, "new message above");
    for words in ["Number 5.", "New", "Long under way.", "Number 6.", ", received"] {
        assert!(is_in_view(&window, words), "{words}");
    }
    assert_eq!(window.state().state.unread(), 0);
    assert_eq!(place(&window, "new message above"), None);
}

#[test]
fn messages_stay_unread_while_the_user_is_away() {
    let mut window = open_chat(numbers(50, 0));
    window.state_mut().state.handle_action(Action::SetAttended(false));
    for number in 0..40 {
        receive(&mut window, &format!("Missed {number}."));
    }
    assert!(is_in_view(&window, "New") && is_in_view(&window, "Missed 0."));
    assert_eq!(window.state().state.unread(), 40);
    window.state_mut().state.handle_action(Action::SetAttended(true));
    window.run();
    let left = window.state().state.unread();
    assert!((20..40).contains(&left), "{left}");
    assert!(is_in_view(&window, "new messages below"));
}

#[test]
fn a_search_leads_to_its_hits_and_back() {
    let mut node = numbers(900, 0);
    node.messages[99].text = Some("The needle".into());
    node.messages[499].text = Some("Another needle".into());
    let mut window = open_chat(node);
    press(&mut window, Modifiers::COMMAND, Key::F);
    window.event(Event::Text("needle".into()));
    window.run();
    assert!(is_in_view(&window, "Another needle") && is_in_view(&window, "1\u{2069} of"));
    press(&mut window, Modifiers::NONE, Key::Enter);
    assert!(is_in_view(&window, "The needle") && is_in_view(&window, "Number 101."));
    click(&mut window, "Next result");
    assert!(is_in_view(&window, "Another needle"));
    press(&mut window, Modifiers::NONE, Key::Escape);
    assert_eq!(window.state().state.search.query, "");
    click(&mut window, "Scroll to the latest message");
    assert!(is_in_view(&window, "Number 900."));
}

#[test]
fn the_number_of_a_result_follows_the_results() {
    let mut window = open_chat(numbers(150, 0));
    press(&mut window, Modifiers::COMMAND, Key::F);
    window.event(Event::Text("Number".into()));
    window.run();
    let shows = |window: &Window, at: u8, count: &str| {
        place(window, &format!("\u{2068}{at}\u{2069} of \u{2068}{count}\u{2069}")).is_some()
    };
    press(&mut window, Modifiers::NONE, Key::Enter);
    press(&mut window, Modifiers::NONE, Key::Enter);
    assert!(shows(&window, 3, "100+"));
    // The first deletion is of a newer result, and the second of the one that is shown.
    for (left, at, count) in [(1..4, 2, "3+"), (0..1, 1, "1+")] {
        let hits = window.state_mut().state.search.hits.as_mut().expect("results");
        *hits = hits[left].to_vec();
        window.run();
        assert!(shows(&window, at, count), "{at} of {count}");
    }
}

#[test]
fn a_changed_query_leads_to_its_own_hit() {
    let mut window = open_chat(numbers(90, 0));
    press(&mut window, Modifiers::COMMAND, Key::F);
    for (typed, hit) in [("Number 2", "Number 29."), (".", "Number 2.")] {
        window.event(Event::Text(typed.into()));
        window.run();
        assert!(is_in_view(&window, hit), "{hit}");
    }
    // Enter returns to the only hit.
    window.state_mut().done.clear();
    press(&mut window, Modifiers::NONE, Key::Enter);
    assert!(window.state().done.contains(&Action::Jump(bob_id(), 2)));
}

#[test]
fn the_old_range_stays_visible_until_the_new_one_loads() {
    let answer = |window: &mut Window| {
        let ChatFixture { node, state, .. } = window.state_mut();
        let late = node.deferred.take().unwrap_or_default();
        node.execute(state, late);
        window.run();
    };
    let mut window = open_chat(numbers(900, 0));
    let ChatFixture { node, state, .. } = window.state_mut();
    node.deferred = Some(Vec::new());
    state.search.hits = Some(vec![node.messages[99].clone().into()]);
    let orders = state.handle_action(Action::Jump(bob_id(), 100));
    node.execute(state, orders);
    window.run();
    assert!(is_in_view(&window, "Number 900."), "the hit is on its way");
    answer(&mut window);
    assert!(is_in_view(&window, "Number 100.") && !is_in_view(&window, "Number 900."));

    window.state_mut().node.deferred = Some(Vec::new());
    click(&mut window, "Scroll to the latest message");
    assert!(is_in_view(&window, "Number 100."), "the end is on its way");
    answer(&mut window);
    assert!(is_in_view(&window, "Number 900."));
}

#[test]
fn links_ask_for_confirmation_and_invites_open_the_add_dialog() {
    let invite = format!("mesh:{}", "SXG38KFEB3WDR1VN".repeat(4));
    let url = "https://bank.example@evil.example/x";
    let mut window =
        open_chat(FakeNode::with([message_line("in", &format!("{url} or {invite}"), 1)]));
    window.get_by_label(url).click();
    window.run();
    assert_eq!(window.state().state.dialog, Some(Dialog::Link(url.into())));
    assert!(place(&window, "It leads to \u{2068}evil.example\u{2069}").is_some());
    click(&mut window, "Copy link");
    assert_eq!((copied(&window), &window.state().state.dialog), (Some(url), &None));
    window.get_by_label(&invite).click();
    window.run();
    let state = &window.state().state;
    assert_eq!((&state.dialog, &state.scan.invite), (&Some(Dialog::Add), &Some(invite)));
}

#[test]
fn text_is_selected_across_messages() {
    let mut window = open_chat(FakeNode::with([
        message_line("in", "first words", 3),
        message_line("out", "second", 2),
    ]));
    let [first, second] =
        ["first words", "second"].map(|words| place(&window, words).expect(words));
    button(&window, first.left_top() + vec2(2.0, 18.0), true);
    window.run();
    window.hover_at(second.left_top() + vec2(60.0, 40.0));
    button(&window, second.left_top() + vec2(60.0, 40.0), false);
    window.event(Event::Copy);
    window.run();
    let (a, b) = (time(NOW - 180_000), time(NOW - 120_000));
    let both = format!("[{a}] Bob: first words\n[{b}] You: second");
    assert_eq!(copied(&window), Some(both.as_str()));

    let at = first.left_top() + vec2(16.0, 18.0);
    for pressed in [true, false, true, false] {
        button(&window, at, pressed);
    }
    window.event(Event::Copy);
    window.run();
    assert_eq!(copied(&window), Some("first"), "a second click takes a word");
    press(&mut window, Modifiers::COMMAND, Key::A);
    window.event(Event::Copy);
    window.run();
    assert_eq!(copied(&window), Some(both.as_str()));
    press(&mut window, Modifiers::NONE, Key::Escape);
    window.state_mut().done.clear();
    window.event(Event::Copy);
    window.run();
    assert_eq!(copied(&window), None, "Esc lets go of it");
}

#[test]
fn messages_are_reached_by_the_keyboard() {
    let url = "https://example.org";
    let mut window =
        open_chat(FakeNode::with([message_line("in", url, 3), message_line("out", "Mine", 2)]));
    press(&mut window, Modifiers::SHIFT, Key::Tab);
    press(&mut window, Modifiers::NONE, Key::Enter);
    assert!(place(&window, "Delivery details").is_some(), "its state comes first");
    press(&mut window, Modifiers::NONE, Key::Escape);
    let focused =
        |window: &Window, words: &str| find(window, words).is_some_and(|node| node.is_focused());
    press(&mut window, Modifiers::SHIFT, Key::Tab);
    press(&mut window, Modifiers::SHIFT, Key::Tab);
    assert!(focused(&window, "Mine"));
    press(&mut window, Modifiers::NONE, Key::Enter);
    click(&mut window, "Copy");
    assert_eq!(copied(&window), Some("Mine"));
    window.get_by_label(url).focus();
    window.run();
    press(&mut window, Modifiers::NONE, Key::Enter);
    assert_eq!(window.state().state.dialog, Some(Dialog::Link(url.into())));
}

#[test]
fn a_message_has_a_menu() {
    let mut window = open_chat(FakeNode::with([message_line("in", "Take this", 3)]));
    let bubble = find(&window, "Take this").expect("it is there");
    bubble.click_secondary();
    window.run();
    click(&mut window, "Copy");
    assert_eq!(copied(&window), Some("Take this"));
    assert_eq!(place(&window, "Copy"), None, "it closes");
}

#[test]
fn the_menu_key_opens_the_menu_of_the_focused_message() {
    for (modifiers, key) in [(Modifiers::NONE, Key::Menu), (Modifiers::SHIFT, Key::F10)] {
        let mut window = open_chat(FakeNode::with([message_line("in", "Take this", 3)]));
        find(&window, "Take this").expect("it is there").focus();
        window.run();
        press(&mut window, modifiers, key);
        click(&mut window, "Copy");
        assert_eq!(copied(&window), Some("Take this"));
    }
}

#[test]
fn the_menu_copies_a_link() {
    let text = "The timetable has changed again, so look at https://example.org/ferry.";
    let mut window = open_chat(FakeNode::with([message_line("in", text, 3)]));
    find(&window, text).expect("it is there").click_secondary();
    window.run();
    click(&mut window, "Copy link");
    assert_eq!(copied(&window), Some("https://example.org/ferry"));
}

// req: DLV-29
#[test]
fn special_messages_are_labelled() {
    let mut late = message_line("in", "late", 100);
    (late.stored_at, late.late) = (NOW, true);
    let mut early = message_line("in", "early", 0);
    (early.sent_at, early.late) = (NOW + 3_600_000, true);
    let mut newer = message_line("in", "", 0);
    newer.text = None;
    let mut hello = message_line("out", "", 0);
    hello.request = true;
    let mut window = open_chat_with(FakeNode::with([late, early, newer, hello]), |state| {
        state.people.get_mut(&bob_id()).expect("Bob").missing = 2;
    });
    let both =
        format!("Sent \u{2068}{}\u{2069}, received \u{2068}{}", time(NOW - 6_000_000), time(NOW));
    for words in [
        &*both,
        &format!("Sent \u{2068}{}", time(NOW + 3_600_000)),
        "needs a newer version",
        "earlier messages have not arrived yet",
        "Request to reconnect with",
        "Today",
    ] {
        assert!(place(&window, words).is_some(), "{words}");
    }
    window.state_mut().state.people.get_mut(&bob_id()).expect("Bob").missing = 0;
    window.run();
    assert_eq!(place(&window, "earlier message"), None);
}

#[test]
fn a_request_is_a_contact_request_only_at_the_start_of_a_chat() {
    let request = || {
        let mut line = message_line("in", "", 0);
        line.request = true;
        line
    };
    let window = open_chat(FakeNode::with([request(), message_line("in", "hi", 0), request()]));
    let captions = ["sent you a contact request", "to reconnect"];
    let [first, later] = captions.map(|words| place(&window, words).expect(words).top());
    assert!(first < later);

    let mut own = request();
    own.direction = "out".into();
    let waiting = message_line("out", "hi", 0);
    assert!(place(&open_chat(FakeNode::with([waiting, own])), "Contact request to").is_some());
}

#[test]
fn the_menu_of_the_header_does_what_it_says() {
    let mut window = open_chat(FakeNode::default());
    for (words, dialog) in
        [("Export chat", Dialog::Export(bob_id())), ("Clear chat", Dialog::Clear(bob_id()))]
    {
        click(&mut window, "More");
        click(&mut window, words);
        assert_eq!(window.state().state.dialog, Some(dialog));
        window.state_mut().state.handle_action(Action::CloseDialog);
        window.run();
    }
    click(&mut window, "More");
    click(&mut window, "Mute");
    assert!(window.state().state.notes.is_muted(&bob_id()));
    click(&mut window, "More");
    press(&mut window, Modifiers::NONE, Key::Escape);
    assert_eq!(place(&window, "Unmute"), None);
}

#[test]
fn before_the_first_contact_it_says_what_to_do() {
    let mut state = FakeNode::default().open(node::bob());
    state.people.clear();
    let mut empty = window(state, FakeNode::default());
    assert!(place(&empty, "No contacts yet").is_some());
    click(&mut empty, "Add contact");
    assert_eq!(empty.state().state.dialog, Some(Dialog::Add));
    let some = window(FakeNode::default().open(node::bob()), FakeNode::default());
    assert!(place(&some, "Select a chat").is_some());
}

#[test]
fn typing_ends_the_selection_of_all_messages() {
    let mut window = open_chat(FakeNode::with([message_line("in", "first words", 3)]));
    press(&mut window, Modifiers::COMMAND, Key::A);
    window.event(Event::Text("hello".into()));
    window.run();
    window.event(Event::Copy);
    window.run();
    assert_eq!(copied(&window), None);
}

#[test]
fn the_chat_list_previews_the_newest_message_and_not_a_late_one() {
    let mut node = numbers(3, 0);
    let mut state = node.open(node::bob());
    let mut message = message_line("in", "Sent again.", 54);
    (message.stored_at, message.late) = (NOW, true);
    node.put_late(0, message);
    node.announce(&mut state);
    let window = window(state, node);
    assert!(window.query_by_label_contains("Number 3.").is_some());
}

#[test]
fn a_reply_keeps_its_quote_across_a_restart() {
    let mut window = open_chat(numbers(3, 0));
    let state = &mut window.state_mut().state;
    let loaded = |text| {
        let kept = tortalk_node::control::protocol::Response::Kept { text };
        BackendEvent::Response(crate::state::RequestTag::LoadNotes, Ok(kept))
    };
    state.handle_event(loaded(None));
    let reply = crate::state::MessageAction::StartReply("m2".into());
    state.handle_action(Action::Message(bob_id(), reply));
    assert!(state.notes.changed && state.write_notes().is_some());
    let text = state.notes.to_text();
    assert!(!text.contains("Number"), "a deleted message must not survive in the notes");

    let mut node = numbers(3, 0);
    let mut state = node.open(node::bob());
    node.handle_event(&mut state, loaded(Some(text)));
    let orders = state.handle_action(Action::Navigate(Page::Chat(bob_id())));
    node.execute(&mut state, orders);
    let quote = state.composing[&bob_id()].reply.clone();
    assert_eq!(quote.and_then(|quote| quote.text).as_deref(), Some("Number 2."));
}

#[test]
fn forwarding_a_selection_skips_deleted_messages() {
    use crate::state::{Dialog, MessageAction};

    let mut window = open_chat(numbers(3, 0));
    let state = &mut window.state_mut().state;
    let messages = &mut state.thread.messages;
    messages[1].kind = tortalk_node::control::protocol::ContentKind::Deleted;
    let ids: Vec<_> = messages.iter().map(|item| item.message.message_id.clone()).collect();
    state.handle_action(Action::Message(bob_id(), MessageAction::Select(ids.clone())));
    window.run();
    click(&mut window, "Forward");
    let forwarded = vec![ids[0].clone(), ids[2].clone()];
    assert_eq!(window.state().state.dialog, Some(Dialog::Forward(forwarded)));
}

#[test]
fn only_one_message_shows_its_buttons_between_two_bubbles() {
    let mut window = open_chat(numbers(2, 0));
    let [upper, lower] = ["Number 1.", "Number 2."].map(|text| place(&window, text).expect(text));
    for y in upper.bottom() as i16 - 2..=lower.top() as i16 + 2 {
        window.hover_at(eframe::egui::pos2(upper.center().x, y.into()));
        window.run();
        assert_eq!(window.query_all_by_label("Reply").count(), 1, "at {y} of {upper} and {lower}");
    }
}
