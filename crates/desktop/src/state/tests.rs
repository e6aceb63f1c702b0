use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ChatLine, ContactLine, ErrorKind, EvidenceLine, MessageLine, Queued, Request, RequestedLine,
    Response,
};

use super::thread::{PAGE, Toward};
use super::*;

mod turn;

const BOB: &str = "b0b0b0b0b0b0b0b0";
const CAROL: &str = "ca401ca401ca401c";

fn contact(identity: &str, name: &str, unread: u64) -> ContactLine {
    ContactLine {
        identity: identity.into(),
        name: name.into(),
        standing: "accepted".into(),
        verified: false,
        has_card: true,
        relays: 0,
        linked: false,
        unread,
        missing: 0,
        identity_before: None,
        added_at: 1,
        wanted_name: None,
    }
}

fn message(identity: &str, row: u64, direction: &str, text: &str) -> MessageLine {
    MessageLine {
        row,
        under: None,
        message_id: format!("{identity}-{text}"),
        direction: direction.into(),
        identity: identity.into(),
        name: "Bob".into(),
        request: false,
        text: Some(text.into()),
        sent_at: 1_000 + row,
        stored_at: 1_000 + row,
        late: false,
        state: (direction == "out").then(|| "queued".to_owned()),
        peers: None,
        read: (direction == "in").then_some(false),
        evidence: Vec::new(),
    }
}

fn bob() -> PersonId {
    PersonId::new(BOB)
}

/// Returns an open profile with Bob and Carol as contacts.
fn open() -> State {
    let mut state = State::default();
    state.hear(News::Opened { shared: false });
    let contacts = vec![contact(BOB, "Bob", 0), contact(CAROL, "Carol", 0)];
    state.hear(News::Answer(Why::Contacts, Ok(Response::Contacts { contacts })));
    state
}

fn event(event: NodeEvent) -> News {
    News::Event(EventLine { at: 5, event })
}

fn received(text: &str) -> News {
    event(NodeEvent::Received { message: Box::new(message(BOB, 0, "in", text)) })
}

/// Returns the requested pages.
fn pages(orders: &[Order]) -> Vec<String> {
    let page = |order: &Order| match order {
        Order::Ask(Request::History { before, below, after, search: None, .. }, _) => {
            let given = [("above", before), ("below", below), ("since", after)];
            let said = given.iter().find_map(|(word, row)| row.map(|row| format!("{word} {row}")));
            Some(said.unwrap_or_else(|| "newest".to_owned()))
        }
        _ => None,
    };
    orders.iter().filter_map(page).collect()
}

/// Positions a message below another one, as in the node's catch-up response.
fn under(row: u64, message: MessageLine) -> MessageLine {
    MessageLine { under: Some(row), ..message }
}

/// Returns the rows of the conversation, from the top.
fn rows(state: &State) -> Vec<u64> {
    state.threads[&bob()].messages.iter().map(|message| message.row).collect()
}

fn answer_page(state: &mut State, toward: Toward, messages: Vec<MessageLine>) -> Vec<Order> {
    let why = Why::Page(bob(), toward, PAGE, state.threads[&bob()].part);
    state.hear(News::Answer(why, Ok(Response::History { messages })))
}

#[test]
fn a_message_for_nobody_who_looks_is_told_and_counted() {
    let mut state = open();
    let orders = state.hear(received("hello"));
    let [Order::Notify { name, text, .. }] = &orders[..] else { panic!("{orders:?}") };
    assert_eq!((name.as_str(), text.as_str()), ("Bob", "hello"));
    assert_eq!(state.unread(), 1);
    assert_eq!(state.chats()[0].id, bob(), "the newest conversation stands first");
}

#[test]
fn who_is_muted_is_not_told_of_and_not_counted() {
    let mut state = open();
    state.act(Action::Mute(bob(), true));
    assert_eq!(state.hear(received("hello")), []);
    assert_eq!(state.unread(), 0);
    assert!(state.notes.changed);
}

#[test]
fn an_open_conversation_reads_on_and_asks_once_for_what_comes_meanwhile() {
    let mut state = open();
    state.act(Action::Look(true));
    let orders = state.act(Action::Go(Page::Chat(bob())));
    assert_eq!(pages(&orders), ["newest"]);
    assert_eq!(pages(&state.hear(received("two"))), [""; 0], "the first page is on its way");
    let orders = answer_page(&mut state, Toward::Newer, vec![message(BOB, 7, "in", "one")]);
    assert_eq!(pages(&orders), ["since 7"], "what came meanwhile");
    answer_page(&mut state, Toward::Since, vec![under(7, message(BOB, 8, "in", "two"))]);
    let thread = &state.threads[&bob()];
    assert_eq!((thread.first_unread, thread.newer), (Some(7), End::Reached));
    assert_eq!(rows(&state), [7, 8]);
}

#[test]
fn what_was_seen_is_marked_once() {
    let mut state = open();
    state.hear(received("one"));
    state.act(Action::Go(Page::Chat(bob())));
    answer_page(&mut state, Toward::Newer, vec![message(BOB, 7, "in", "one")]);
    assert_eq!(state.act(Action::Seen(bob(), 7)).len(), 1);
    assert_eq!(state.act(Action::Seen(bob(), 7)), []);
    assert_eq!(state.unread(), 0);
}

#[test]
fn what_the_node_does_not_take_is_kept_with_the_reason() {
    let mut state = open();
    state.act(Action::Draft(bob(), "long".into()));
    let orders = state.act(Action::Send(bob(), "long".into()));
    let [Order::Ask(Request::Send { .. }, why)] = &orders[..] else { panic!("{orders:?}") };
    assert_eq!(state.notes.draft(&bob()), "");
    let refusal = Refusal { kind: ErrorKind::TextTooLong, line: "too long".into() };
    state.hear(News::Answer(why.clone(), Err(refusal)));
    let unsent: Vec<Unsent> = state.notes.unsent_to(&bob()).cloned().collect();
    assert_eq!((unsent[0].text.as_str(), unsent[0].why.as_str()), ("long", "too long"));
    let saved = Notes::parse(&state.notes.to_text());
    assert_eq!(saved.unsent[0].reason(), NoticeText::detailed("error-text-too-long", "too long"));
    let again = state.act(Action::Again(unsent[0].clone(), "short".into()));
    assert!(matches!(&again[..], [Order::Ask(Request::Send { text, .. }, _)] if text == "short"));
    assert_eq!(state.notes.unsent_to(&bob()).count(), 0);
}

#[test]
fn a_state_changes_in_the_conversation_and_in_the_list() {
    let mut state = open();
    state.act(Action::Go(Page::Chat(bob())));
    answer_page(&mut state, Toward::Newer, vec![message(BOB, 3, "out", "hi")]);
    let (message_id, identity) = (format!("{BOB}-hi"), BOB.to_owned());
    state.hear(event(NodeEvent::State {
        message_id,
        identity,
        name: "Bob".into(),
        state: "handed".into(),
        peers: Some(2),
    }));
    assert_eq!(state.threads[&bob()].messages[0].state.as_deref(), Some("handed"));
    let last = state.people[&bob()].last.as_ref().expect("it was read");
    assert_eq!((last.state.as_deref(), last.peers), (Some("handed"), Some(2)));
}

#[test]
fn a_stranger_with_the_name_of_a_contact_has_a_namesake() {
    let mut state = open();
    state.hear(event(NodeEvent::ContactRequest {
        request: RequestedLine {
            identity: "5742a9e5".into(),
            own_name: " BOB ".into(),
            text: "hi".into(),
            sent_at: 1,
            stored_at: 1,
            from: "relay".into(),
        },
    }));
    let namesake = state.namesake(&PersonId::new("5742a9e5"));
    assert_eq!(namesake.map(|person| &person.id), Some(&bob()));
    assert_eq!(state.namesake(&bob()), None);
}

#[test]
fn after_missed_events_everything_is_asked_anew() {
    let mut state = open();
    state.act(Action::Go(Page::Chat(bob())));
    answer_page(&mut state, Toward::Newer, vec![message(BOB, 3, "out", "hi")]);
    let orders = state.hear(event(NodeEvent::Missed { count: 9 }));
    assert_eq!(pages(&orders), ["since 3"]);
    let asks = |request: &Request| {
        orders.iter().any(|order| matches!(order, Order::Ask(asked, _) if asked == request))
    };
    assert!(asks(&Request::Contacts) && asks(&Request::Requests) && asks(&Request::Chats));
}

/// Jumps to a search result that is outside the loaded range.
fn jump(state: &mut State) -> Vec<Order> {
    state.search.hits = Some(vec![message(BOB, 500, "in", "hit")]);
    state.act(Action::Jump(bob(), 500))
}

#[test]
fn a_jump_to_a_hit_reads_around_it() {
    let mut state = open();
    assert_eq!(pages(&jump(&mut state)), ["above 500"]);
    answer_page(&mut state, Toward::Older, vec![message(BOB, 499, "in", "before")]);
    assert_eq!(pages(&state.act(Action::More(bob(), Toward::Newer))), ["below 500"]);
    assert_eq!((rows(&state), state.search.jump), (vec![499, 500], Some(500)));
}

#[test]
fn from_the_middle_one_goes_to_the_newest_message_anew() {
    let mut state = open();
    jump(&mut state);
    answer_page(&mut state, Toward::Older, vec![message(BOB, 499, "in", "before")]);
    assert_eq!(pages(&state.act(Action::Latest(bob()))), ["newest"]);
    jump(&mut state);
    answer_page(&mut state, Toward::Older, vec![message(BOB, 499, "in", "before")]);
    state.act(Action::Go(Page::Nobody));
    assert_eq!(pages(&state.act(Action::Go(Page::Chat(bob())))), ["newest"]);
}

#[test]
fn who_reads_in_the_middle_is_not_pushed_on() {
    let mut state = open();
    jump(&mut state);
    answer_page(&mut state, Toward::Older, vec![message(BOB, 499, "in", "before")]);
    assert_eq!(pages(&state.hear(received("new"))), ["since 500"]);
    let came =
        [under(900, message(BOB, 902, "in", "new")), under(499, message(BOB, 901, "in", "late"))];
    answer_page(&mut state, Toward::Since, came.into());
    assert_eq!(rows(&state), [499, 901, 500], "what came late stands where it belongs");
}

#[test]
fn what_came_late_is_unread_where_it_stands() {
    let mut state = open();
    state.act(Action::Look(true));
    state.act(Action::Go(Page::Chat(bob())));
    let page = [4, 3, 2, 1].map(|row| message(BOB, row, "in", &row.to_string()));
    answer_page(&mut state, Toward::Newer, page.into());
    assert_eq!(state.act(Action::Seen(bob(), 4)).len(), 4);
    state.hear(received("late"));
    state.hear(received("first"));
    let late = under(2, message(BOB, 5, "in", "late"));
    let orders = answer_page(&mut state, Toward::Since, vec![late]);
    assert_eq!(pages(&orders), ["since 5"], "another one came meanwhile");
    answer_page(&mut state, Toward::Since, vec![under(0, message(BOB, 6, "in", "first"))]);
    assert_eq!(rows(&state), [6, 1, 2, 5, 3, 4]);
    assert_eq!(state.threads[&bob()].first_unread, Some(6), "above it stands the line");
    // A user reading at the end has not seen them.
    state.hear(received("new"));
    answer_page(&mut state, Toward::Since, vec![under(4, message(BOB, 7, "in", "new"))]);
    assert_eq!(state.act(Action::Seen(bob(), 7)).len(), 1);
    assert_eq!(state.unread(), 2);
    assert_eq!(state.act(Action::Seen(bob(), 5)).len(), 1);
    let last = state.people[&bob()].last.as_ref().map(|last| last.row);
    assert_eq!((state.unread(), last), (1, Some(7)));
}

#[test]
fn what_is_unread_further_up_is_looked_for() {
    let mut state = open();
    let contacts = vec![contact(BOB, "Bob", 1)];
    state.hear(News::Answer(Why::Contacts, Ok(Response::Contacts { contacts })));
    state.act(Action::Go(Page::Chat(bob())));
    let read = |row| MessageLine { read: Some(true), ..message(BOB, row, "in", "read") };
    let page = |from: u64| (from..from + PAGE as u64).rev().map(read).collect::<Vec<_>>();
    assert_eq!(pages(&answer_page(&mut state, Toward::Newer, page(300))), ["above 300"]);
    let mut older = page(200);
    older[50] = message(BOB, 999, "in", "late");
    assert_eq!(pages(&answer_page(&mut state, Toward::Older, older)), [""; 0]);
    assert_eq!(state.threads[&bob()].first_unread, Some(999));
}

#[test]
fn what_comes_while_nobody_looks_is_new() {
    let mut state = open();
    state.act(Action::Look(true));
    state.act(Action::Go(Page::Chat(bob())));
    answer_page(&mut state, Toward::Newer, vec![message(BOB, 1, "in", "seen")]);
    state.act(Action::Seen(bob(), 1));
    assert_eq!(state.threads[&bob()].first_unread, Some(1));
    state.act(Action::Look(false));
    for row in [2, 3] {
        state.hear(received("new"));
        let new = under(row - 1, message(BOB, row, "in", "new"));
        answer_page(&mut state, Toward::Since, vec![new]);
    }
    state.act(Action::Look(true));
    assert_eq!(state.threads[&bob()].first_unread, Some(2));
}

#[test]
fn a_page_of_long_texts_is_not_the_end() {
    let mut state = open();
    state.act(Action::Go(Page::Chat(bob())));
    answer_page(&mut state, Toward::Newer, vec![message(BOB, 99, "in", "newest")]);
    assert_eq!(state.threads[&bob()].older, End::Reached);
    state.act(Action::Latest(bob()));
    let long = "x".repeat(tortalk_node::TEXT_BYTES_MAX);
    let page = (36..100).rev().map(|row| message(BOB, row, "in", &long)).collect();
    answer_page(&mut state, Toward::Newer, page);
    assert_eq!(state.threads[&bob()].older, End::Open, "the node left some out");
}

#[test]
fn who_has_a_message_is_asked_for_without_opening_anything() {
    let mut state = open();
    state.act(Action::Go(Page::Chat(bob())));
    answer_page(&mut state, Toward::Newer, vec![message(BOB, 3, "out", "hi")]);
    let orders = state.act(Action::Carriers(format!("{BOB}-hi")));
    assert!(matches!(&orders[..], [Order::Ask(Request::Message { .. }, Why::Carriers)]));
    let mut told = message(BOB, 3, "out", "hi");
    let (kind, name) = ("handed".to_owned(), Some("Carol".to_owned()));
    told.evidence = vec![EvidenceLine { kind, at: 1, peer: Some(CAROL.into()), name }];
    let response = Response::Message { message: Box::new(told.clone()) };
    state.hear(News::Answer(Why::Carriers, Ok(response)));
    assert_eq!(state.threads[&bob()].messages[0].evidence, told.evidence);
    assert_eq!(state.evidence, None);
}

#[test]
fn an_invite_of_a_text_is_in_the_dialog_that_adds() {
    let mut state = open();
    state.act(Action::Invite("mesh:AB".into()));
    assert_eq!((state.dialog, state.scan.invite), (Some(Dialog::Add), Some("mesh:AB".into())));
}

#[test]
fn notes_go_to_the_node_once_and_come_back() {
    let mut state = open();
    state.act(Action::Draft(bob(), "half a".into()));
    let Some(Order::Ask(Request::Keep { text, .. }, Why::Noted)) = state.write_notes() else {
        panic!("nothing was written")
    };
    assert_eq!(state.write_notes(), None);
    let mut later = open();
    later.hear(News::Answer(Why::Notes, Ok(Response::Kept { text: Some(text) })));
    assert_eq!(later.notes.draft(&bob()), "half a");
}

#[test]
fn a_passphrase_does_not_print() {
    let order = Order::Open("x".into(), Some(Secret::new("hunter2".into())));
    assert!(!format!("{order:?}").contains("hunter2"));
}

#[test]
fn numbers_that_differ_leave_the_dialog_open_until_somebody_is_blocked() {
    let mut state = open();
    state.act(Action::Ask(Dialog::Verify(bob())));
    let answer = |standing: &str| {
        let contact = ContactLine { standing: standing.into(), ..contact(BOB, "Bob", 0) };
        News::Answer(Why::Changed(bob()), Ok(Response::Contact { contact }))
    };
    state.hear(answer("accepted"));
    assert_eq!(state.dialog, Some(Dialog::Verify(bob())));
    state.hear(answer("blocked"));
    assert_eq!(state.dialog, None);
}

#[test]
fn the_list_knows_the_newest_message() {
    let mut state = open();
    let chats = vec![ChatLine { identity: CAROL.into(), last: message(CAROL, 9, "in", "x") }];
    state.hear(News::Answer(Why::Chats, Ok(Response::Chats { chats })));
    assert_eq!(state.chats()[0].name, "Carol");
    let queued = Queued { message_id: "1".into(), state: "queued".into() };
    let why = Why::Sent(bob(), "hi".into());
    let orders = state.hear(News::Answer(why, Ok(Response::Queued(queued))));
    assert_eq!(pages(&orders), ["newest"]);
}

#[test]
fn back_leads_from_settings_to_what_was_there_before() {
    let mut state = open();
    for page in [Page::Chat(bob()), Page::Settings, Page::Network, Page::Settings, Page::Credits] {
        state.act(Action::Go(page));
    }
    let back = |state: &mut State| {
        state.act(Action::Back);
        state.page.clone()
    };
    assert_eq!(back(&mut state), Page::Settings);
    assert_eq!(back(&mut state), Page::Chat(bob()));
    assert_eq!(back(&mut state), Page::Nobody);
}

#[test]
fn a_passphrase_is_set_when_the_backend_says_so() {
    let mut state = open();
    let change = |new: Option<&str>| Action::ChangePassphrase {
        old: None,
        new: new.map(|new| Secret::new(new.to_owned())),
    };
    state.act(change(Some("one")));
    assert!(state.passphrase.is_changing && !state.passphrase.is_set);
    state.hear(News::Told(About::Page, "no room".into()));
    assert!(!state.passphrase.is_changing && !state.passphrase.is_set);
    state.act(change(Some("one")));
    state.hear(News::HasPassphrase(true));
    state.hear(News::Done(About::Page));
    assert!(!state.passphrase.is_changing && state.passphrase.is_set);
    assert_eq!(state.notice, None);
}

#[test]
fn the_page_of_somebody_nearby_becomes_their_request() {
    let mut state = open();
    let request = crate::window::access::asking("Dana");
    let who = PersonId::new(&request.identity);
    state.act(Action::Go(Page::Hello(who.clone())));
    state.hear(News::Event(EventLine { at: 0, event: NodeEvent::ContactRequest { request } }));
    assert_eq!(state.page, Page::Request(who));
}

#[test]
fn sending_an_old_message_again_keeps_the_draft() {
    let mut state = open();
    state.act(Action::Draft(bob(), "half a thought".into()));
    state.act(Action::Resend(bob(), "old".into()));
    assert_eq!(state.notes.draft(&bob()), "half a thought");
}

#[test]
fn drafts_are_saved_before_the_profile_is_closed() {
    let change = Action::ChangePassphrase { old: None, new: None };
    for action in [Action::Restart, Action::Lock, Action::ConfirmSheet, change] {
        let mut state = open();
        state.act(Action::Draft(bob(), "half a thought".into()));
        let orders = state.act(action.clone());
        let saves = |order: &Order| matches!(order, Order::Ask(Request::Keep { .. }, _));
        assert!(orders.iter().any(saves), "{action:?}");
    }
}

#[test]
fn what_is_used_often_is_remembered_and_fades() {
    let mut state = open();
    state.act(Action::Used("once".into()));
    (0..64).for_each(|_| drop(state.act(Action::Used("often".into()))));
    assert_eq!(state.notes.used.get("often"), Some(&32));
    assert_eq!(state.notes.used.get("once"), None);
    state.act(Action::Used(BOB.into()));
    state.hear(event(NodeEvent::ContactRemoved { identity: BOB.into() }));
    assert_eq!(state.notes.used.get(BOB), None, "who is removed leaves no trace");
}

#[test]
fn another_name_than_was_wanted_is_said_until_the_conversation_is_left() {
    let mut state = open();
    let taken =
        NodeEvent::NameTaken { identity: BOB.into(), name: "Bob (2)".into(), wanted: "Bob".into() };
    state.hear(event(taken));
    // It may have arrived while another page was open.
    state.act(Action::Go(Page::Settings));
    state.act(Action::Go(Page::Chat(bob())));
    assert_eq!(state.remarks.get(&bob()), Some(&Remark::OtherName("Bob".into())));
    state.act(Action::Go(Page::Nobody));
    assert!(state.remarks.is_empty());
}

#[test]
fn who_asks_again_or_writes_too_much_is_named_above_their_conversation() {
    let mut state = open();
    state.act(Action::Go(Page::Chat(bob())));
    let (other, name) = ("c0c0c0c0c0c0c0c0".to_owned(), "Carol".to_owned());
    state.hear(event(NodeEvent::ContactRevoked { identity: other.clone(), name }));
    let (identity, name) = (BOB.to_owned(), "Bob".to_owned());
    state.hear(event(NodeEvent::SentAgain {
        identity: identity.clone(),
        name: name.clone(),
        count: 3,
    }));
    assert_eq!(state.remarks.get(&bob()), Some(&Remark::AskedAgain(3)));
    state.hear(event(NodeEvent::TooMuch { identity, name }));
    assert_eq!(state.remarks.get(&bob()), Some(&Remark::TooMuch));
    state.act(Action::Understood);
    // Notices about other contacts wait until their conversation is opened.
    assert_eq!(state.remarks, [(PersonId::new(&other), Remark::GivenUp)].into());
}

#[test]
fn a_contact_with_another_key_keeps_page_draft_and_silence() {
    let mut state = open();
    state.act(Action::Go(Page::Chat(bob())));
    state.act(Action::Draft(bob(), "I was about to say".into()));
    state.act(Action::Mute(bob(), true));
    const NOW: &str = "b1b1b1b1b1b1b1b1";
    let mut happens = |event| state.hear(News::Event(EventLine { at: 1, event }));
    let line = ContactLine { identity_before: Some(BOB.into()), ..contact(NOW, "Bob", 0) };
    happens(NodeEvent::Contact { contact: line });
    let (identity, name) = (NOW.to_owned(), "Bob".to_owned());
    happens(NodeEvent::ContactMoved { identity, name, before: BOB.into() });
    happens(NodeEvent::ContactRemoved { identity: BOB.into() });
    let now = PersonId::new(NOW);
    assert_eq!(state.page, Page::Chat(now.clone()));
    assert_eq!(state.notes.draft(&now), "I was about to say");
    assert!(state.notes.is_muted(&now) && state.people[&now].moved);
    assert!(!state.people.contains_key(&bob()));
}
