//! A group's chat.

use tortalk_node::control::protocol::{
    ChatAction, MentionChoice, MentionCompletion, MentionRange, MessageAction as Offered,
    MessageOffer, Notice, PinLine, Severity, Text,
};

use super::*;

fn count_buttons(window: &Window, name: &str) -> usize {
    window.query_all_by_role_and_label(Role::Button, name).count()
}

/// Answers the last question about mentions with Bob and his look-alike.
fn offer_bobs(window: &mut Window, start: usize) {
    let mut found = MentionCompletion::default();
    found.start = start;
    for (member, text) in views::line()
        .members
        .into_iter()
        .filter(|one| one.name.ends_with("Bob"))
        .zip(["@Bob ", "@~Bob "])
    {
        let mut choice = MentionChoice::default();
        (choice.identity, choice.face, choice.text) =
            (member.identity, member.face.expect("a face"), text.into());
        found.choices.push(choice);
    }
    answer_mentions(window, found);
}

fn answer_mentions(window: &mut Window, found: MentionCompletion) {
    let state = &mut window.state_mut().state;
    let asked = state.mentions.as_ref().expect("the engine was asked").asked.clone();
    answer(state, RequestTag::Mentions(asked), Response::Mentions(found));
    window.run();
}

fn draft(window: &Window) -> &str {
    window.state().state.notes.draft(&hikers())
}

#[test]
fn a_request_is_admitted_in_one_click() {
    let mut window = chat_of(views::line());
    assert!(shows_text(&window, "~Noor asks to join"));
    click(&mut window, "Admit ~Noor");
    assert_eq!(requests(&window), [change(GroupAction::Approve, Some(NOOR))]);
}

#[test]
fn several_requests_become_a_count_that_leads_to_the_details() {
    let mut group = views::line();
    group.requests.push(views::request("aa", "~Uma"));
    let mut window = chat_of(group);
    assert!(shows_text(&window, "2 requests to join") && !shows_text(&window, "Admit"));
    click(&mut window, "Review");
    click(&mut window, "Decline ~Uma");
    assert_eq!(requests(&window), [change(GroupAction::Reject, Some("aa"))]);
}

#[test]
fn the_pin_bar_scrolls_to_each_pin_in_turn() {
    let mut view = views::view();
    view.pins.push(PinLine::new(
        Text::new("view-group-pinned-by-you"),
        views::message(9, CAROL, "Open", 0),
    ));
    let mut window = open(state_with(views::summary(), views::line(), view));
    for _ in 0..3 {
        window.get_by_label_contains("Pinned by").click();
        window.run();
    }
    let shown = window.state().actions.iter().filter_map(|action| match action {
        Action::Message(_, MessageAction::ShowQuoted(id)) => Some(&**id),
        _ => None,
    });
    assert_eq!(Vec::from_iter(shown), ["m1", "m9", "m1"]);
}

#[test]
fn a_message_is_pinned_and_unpinned_from_its_menu() {
    for (action, label, pinned) in
        [(Offered::Pin, "Pin for everyone", true), (Offered::Unpin, "Unpin", false)]
    {
        let (mut window, mut offer) = (chat_of(views::line()), MessageOffer::default());
        offer.action = action;
        let last = window.state_mut().state.thread.messages.back_mut().expect("a message");
        last.view.as_mut().expect("a view").actions.push(offer);
        window.run();
        window.get_by_label_contains("Is there room").click_secondary();
        window.run();
        assert!(!shows_text(&window, label), "only where the engine offers it");
        press(&mut window, Key::Escape);
        let mut all = window.query_all_by_label_contains("in the van");
        all.find(|node| node.accesskit_node().role() == Role::Label)
            .expect("a bubble")
            .click_secondary();
        drop(all);
        window.run();
        click(&mut window, label);
        assert_eq!(requests(&window), [Request::GroupPin { message_id: "m13".into(), pinned }]);
    }
}

#[test]
fn a_run_has_one_name_and_one_face_and_ends_after_five_minutes() {
    let mut window = chat_of(views::line());
    assert_eq!(count_buttons(&window, "Carol"), 2);
    window.state_mut().state.thread.messages[7] = views::message(9, CAROL, "Later", 22);
    window.run();
    assert_eq!(count_buttons(&window, "Carol"), 4);
}

#[test]
fn a_look_alike_is_marked_in_the_chat_and_in_the_list() {
    let mut chat = views::summary();
    (chat.conversation.last, chat.mentioned) = (views::timeline().into_iter().rev().nth(1), true);
    let window = open(state_with(chat, views::line(), views::view()));
    let marked = names(&window, "~Bob (Not your contact Bob): Is there room");
    assert_eq!(marked.len(), 2, "{marked:?}");
    assert!(marked.iter().any(|name| name.starts_with("Hikers") && name.contains("mentions you")));
}

#[test]
fn a_name_opens_the_menu_that_leads_to_a_private_chat() {
    let mut window = chat_of(views::line());
    click(&mut window, "~Dana");
    assert!(
        shows_text(&window, "Anyone can choose any name") && !shows_text(&window, "View contact")
    );
    click(&mut window, "Message");
    assert_eq!(requests(&window), [change(GroupAction::Message, Some(DANA))]);
    respond(&mut window, Ok(Response::Done {}));
    let dana = summary(ContactLine { identity: DANA.into(), ..contact("", "Dana") }, None);
    put_chats(&mut window.state_mut().state, vec![views::summary(), dana]);
    assert_eq!(window.state().state.page, Page::Chat(PersonId::new(DANA)));
}

#[test]
fn joins_are_folded_until_they_are_shown() {
    let mut window = chat_of(views::line());
    assert!(
        shows_text(&window, "~Dana and 4 others joined") && !shows_text(&window, "Jonas joined")
    );
    assert!(
        shows_text(&window, "Carol is now an admin") && shows_text(&window, "have not arrived")
    );
    click(&mut window, "Show");
    assert!(shows_text(&window, "Jonas joined") && !shows_text(&window, "others joined"));
}

#[test]
fn a_photo_begins_below_its_authors_name() {
    let mut window = chat_of(views::line());
    let file = serde_json::json!({
        "name": "", "size": 9, "kind": "picture", "media_type": "", "width": 300, "height": 100,
        "duration_ms": 0, "has_preview": false, "state": "complete", "done": 9, "readable": false,
        "stored_bytes": 9,
    });
    let last = window.state_mut().state.thread.messages.back_mut().expect("a message");
    last.file = Some(serde_json::from_value(file).expect("a file"));
    window.run();
    let name =
        window.get_all_by_role_and_label(Role::Button, "~Dana").next().expect("a name").rect();
    assert!(name.bottom() < window.get_by_role(Role::Image).rect().top());
}

#[test]
fn a_mention_is_chosen_by_key_or_by_click_without_sending() {
    let mut window = chat_of(views::line());
    write(&mut window, "Ça va @Bo");
    offer_bobs(&mut window, 6);
    press(&mut window, Key::ArrowDown);
    press(&mut window, Key::Enter);
    assert_eq!(draft(&window), "Ça va @~Bob ");
    write(&mut window, "@B");
    offer_bobs(&mut window, 12);
    window.get_by_role_and_label(Role::ListBoxOption, "Bob").click();
    window.run();
    write(&mut window, "hi");
    assert_eq!(draft(&window), "Ça va @~Bob @Bob hi");

    let (mut found, mut range) = (MentionCompletion::default(), MentionRange::default());
    (range.start, range.end) = (6, 11);
    found.mentions.push(range);
    answer_mentions(&mut window, found);
    let mentions = window.state().state.mentions.as_ref().expect("an answer");
    assert_eq!(mentions.ranges_in("Ça va @~Bob and").first(), Some(&(6..11)));
    assert!(mentions.ranges_in("Ça @~Bob @Bob hi").is_empty(), "the range has moved");
}

#[test]
fn enter_waits_for_the_choices_of_the_present_text() {
    let mut window = chat_of(views::line());
    write(&mut window, "@");
    offer_bobs(&mut window, 0);
    write(&mut window, "Zoe");
    press(&mut window, Key::Enter);
    answer_mentions(&mut window, MentionCompletion::default());
    assert_eq!(draft(&window), "@Zoe");
}

#[test]
fn escape_closes_the_picker_and_keeps_the_text() {
    let mut window = chat_of(views::line());
    write(&mut window, "@Bo");
    offer_bobs(&mut window, 0);
    press(&mut window, Key::Escape);
    press(&mut window, Key::Enter);
    assert!(window.state().actions.contains(&Action::Send(hikers(), "@Bo".into())));
}

#[test]
fn an_invitation_states_the_timer_before_it_is_accepted() {
    let (mut chat, mut group) = (views::summary(), as_plain_member());
    (chat.can_write, group.role) = (false, GroupRole::Invited);
    group.facts = vec![Text::new("view-group-fact-timer").with("time", 604_800_u64)];
    group.offers =
        [GroupAction::Accept, GroupAction::Decline].map(|one| views::offer(one, "", None)).into();
    let mut window = open(state_with(chat, group, views::view()));
    assert!(shows_text(&window, "after they are read"));
    click(&mut window, "Join group");
    assert_eq!(requests(&window), [change(GroupAction::Accept, None)]);
}

#[test]
fn a_notice_leads_to_the_successor_or_to_the_details() {
    for (action, label, page) in [
        (ChatAction::OpenSuccessor, "Open it", Page::Chat(PersonId::new(BOB))),
        (ChatAction::ShowGroup, "Group details", Page::Contact(hikers())),
    ] {
        let (mut group, mut view) = (as_plain_member(), views::view());
        group.continued_in = Some(BOB.into());
        view.notices = vec![
            Notice::new(Severity::Neutral, Text::new("view-group-continued")).with_action(action),
        ];
        let mut window = open(state_with(views::summary(), group, view));
        window.get_all_by_label(label).last().expect("a button").click();
        window.run();
        assert_eq!(window.state().state.page, page);
    }
}

#[test]
fn a_spammer_who_has_left_can_still_be_purged() {
    let mut group = views::line();
    group.former = group.members.extract_if(.., |member| member.identity == DANA).collect();
    let mut window = chat_of(group);
    ["~Dana", "Remove as spammer…", "Remove and delete"]
        .into_iter()
        .for_each(|name| click(&mut window, name));
    assert_eq!(requests(&window), [change(GroupAction::Purge, Some(DANA))]);
}
