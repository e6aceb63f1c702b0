use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ActionSupport, ContactLine, ContactProblem, ConversationLine, ErrorKind, EvidenceLine,
    MessageLine, ProblemKind, Queued, Request, RequestedLine, Response,
};

use super::thread::{PAGE_SIZE, PageDirection};
use super::*;

mod chat_list;
mod drafts;
mod jump;
mod key_changes;
mod outdated;
mod read_marks;
mod reminders;
mod requests;
mod search;
mod timeline;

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

fn timeline(messages: Vec<MessageLine>) -> Response {
    Response::Timeline { items: messages.into_iter().map(Into::into).collect() }
}

/// Returns the conversation that ends with this message.
fn conversation_line(last: MessageLine) -> ConversationLine {
    let mut line = ConversationLine::default();
    (line.identity, line.actions) = (last.identity.clone(), ActionSupport::Available);
    line.last = Some(last.into());
    line
}

fn bob() -> PersonId {
    PersonId::new(BOB)
}

/// Returns an open profile with Bob and Carol as contacts.
fn open() -> State {
    let mut state = open_without_notes();
    let none = Ok(Response::Kept { text: None });
    state.handle_event(BackendEvent::Response(RequestTag::LoadNotes, none));
    state
}

/// Returns an open profile whose stored notes have not arrived yet.
fn open_without_notes() -> State {
    let mut state = State::default();
    state.handle_event(BackendEvent::Opened { shared: false });
    let contacts = vec![contact(BOB, "Bob", 0), contact(CAROL, "Carol", 0)];
    state.handle_event(BackendEvent::Response(
        RequestTag::Contacts,
        Ok(Response::Contacts { contacts }),
    ));
    state
}

fn event(event: NodeEvent) -> BackendEvent {
    BackendEvent::Node(EventLine { at: 5, event })
}

fn received(text: &str) -> BackendEvent {
    event(NodeEvent::Received { message: Box::new(message(BOB, 0, "in", text)) })
}

/// Returns the requested pages.
fn pages(orders: &[Effect]) -> Vec<String> {
    let page = |order: &Effect| match order {
        Effect::Request(Request::Timeline { before, below, after, search: None, .. }, _) => {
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
    state.threads[&bob()].messages.iter().map(|item| item.message.row).collect()
}

fn answer_page(
    state: &mut State,
    toward: PageDirection,
    messages: Vec<MessageLine>,
) -> Vec<Effect> {
    let why = RequestTag::Page(bob(), toward, PAGE_SIZE, state.threads[&bob()].generation);
    state.handle_event(BackendEvent::Response(why, Ok(timeline(messages))))
}

#[test]
fn an_unseen_message_notifies_and_counts_as_unread() {
    let mut state = open();
    let orders = state.handle_event(received("hello"));
    let [Effect::Notify { name, text, .. }, Effect::Request(..)] = &orders[..] else {
        panic!("{orders:?}")
    };
    assert_eq!((name.as_str(), text.as_str()), ("Bob", "hello"));
    assert_eq!(state.unread(), 1);
    assert_eq!(state.chats()[0].id, bob(), "the newest conversation stands first");
}

#[test]
fn muted_contacts_do_not_notify_or_count() {
    let mut state = open();
    state.handle_action(Action::Mute(bob(), true));
    assert!(matches!(state.handle_event(received("hello"))[..], [Effect::Request(..)]));
    assert_eq!(state.unread(), 0);
    assert!(state.notes.changed);
}

#[test]
fn an_open_conversation_coalesces_catch_up_requests() {
    let mut state = open();
    state.handle_action(Action::SetAttended(true));
    let orders = state.handle_action(Action::Navigate(Page::Chat(bob())));
    assert_eq!(pages(&orders), ["newest"]);
    assert_eq!(
        pages(&state.handle_event(received("two"))),
        [""; 0],
        "the first page is on its way"
    );
    let orders = answer_page(&mut state, PageDirection::Newer, vec![message(BOB, 7, "in", "one")]);
    assert_eq!(pages(&orders), ["since 7"], "what came meanwhile");
    answer_page(&mut state, PageDirection::Since, vec![under(7, message(BOB, 8, "in", "two"))]);
    let thread = &state.threads[&bob()];
    assert_eq!((thread.first_unread, thread.newer), (Some(7), LoadState::Complete));
    assert_eq!(rows(&state), [7, 8]);
}

#[test]
fn a_seen_message_is_marked_read_once() {
    let mut state = open();
    state.handle_event(received("one"));
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    answer_page(&mut state, PageDirection::Newer, vec![message(BOB, 7, "in", "one")]);
    assert_eq!(state.handle_action(Action::MarkRead(bob(), 7)).len(), 1);
    assert_eq!(state.handle_action(Action::MarkRead(bob(), 7)), []);
    assert_eq!(state.unread(), 0);
}

#[test]
fn a_rejected_message_is_kept_with_the_reason() {
    let mut state = open();
    state.handle_action(Action::Draft(bob(), "long".into()));
    let orders = state.handle_action(Action::Send(bob(), "long".into()));
    let [.., Effect::Request(Request::Send { .. }, why)] = &orders[..] else {
        panic!("{orders:?}")
    };
    assert_eq!(state.notes.draft(&bob()), "");
    let refusal = RequestFailure { kind: ErrorKind::TextTooLong, line: "too long".into() };
    state.handle_event(BackendEvent::Response(why.clone(), Err(refusal)));
    let unsent: Vec<Unsent> = state.notes.unsent_to(&bob()).cloned().collect();
    assert_eq!((unsent[0].text.as_str(), unsent[0].why.as_str()), ("long", "too long"));
    let saved = Notes::parse(&state.notes.to_text());
    assert_eq!(saved.unsent[0].reason(), NoticeText::detailed("error-text-too-long", "too long"));
    let again = state.handle_action(Action::RetryUnsent(unsent[0].clone(), "short".into()));
    let sent = again.last();
    assert!(
        matches!(sent, Some(Effect::Request(_, RequestTag::Sent(_, text, _))) if text == "short")
    );
    assert_eq!(state.notes.unsent_to(&bob()).count(), 0);
}

#[test]
fn a_state_changes_in_the_conversation_and_in_the_list() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    answer_page(&mut state, PageDirection::Newer, vec![message(BOB, 3, "out", "hi")]);
    let (message_id, identity) = (format!("{BOB}-hi"), BOB.to_owned());
    state.handle_event(event(NodeEvent::State {
        message_id,
        identity,
        name: "Bob".into(),
        state: "handed".into(),
        peers: Some(2),
    }));
    assert_eq!(state.threads[&bob()].messages[0].message.state.as_deref(), Some("handed"));
    let last =
        state.people[&bob()].chat.last.as_ref().map(|last| &last.message).expect("it was read");
    assert_eq!((last.state.as_deref(), last.peers), (Some("handed"), Some(2)));
}

#[test]
fn missed_events_trigger_a_full_refresh() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    answer_page(&mut state, PageDirection::Newer, vec![message(BOB, 3, "out", "hi")]);
    let orders = state.handle_event(event(NodeEvent::Missed { count: 9 }));
    assert_eq!(pages(&orders), ["newest"], "a loaded message may have changed");
    let asks = |request: &Request| {
        orders.iter().any(|order| matches!(order, Effect::Request(asked, _) if asked == request))
    };
    assert!(asks(&Request::Contacts) && asks(&Request::Requests));
}

/// Jumps to a search result that is outside the loaded range.
fn jump(state: &mut State) -> Vec<Effect> {
    state.search.hits = Some(vec![message(BOB, 500, "in", "hit").into()]);
    state.handle_action(Action::Jump(bob(), 500))
}

#[test]
fn a_jump_to_a_search_result_loads_its_surroundings() {
    let mut state = open();
    assert_eq!(pages(&jump(&mut state)), ["above 500"]);
    answer_page(&mut state, PageDirection::Older, vec![message(BOB, 499, "in", "before")]);
    assert_eq!(
        pages(&state.handle_action(Action::LoadPage(bob(), PageDirection::Newer))),
        ["below 500"]
    );
    assert_eq!((rows(&state), state.search.jump), (vec![499, 500], Some(500)));
}

#[test]
fn jumping_from_the_middle_reloads_the_newest_page() {
    let mut state = open();
    jump(&mut state);
    answer_page(&mut state, PageDirection::Older, vec![message(BOB, 499, "in", "before")]);
    assert_eq!(pages(&state.handle_action(Action::JumpToLatest(bob()))), ["newest"]);
    jump(&mut state);
    answer_page(&mut state, PageDirection::Older, vec![message(BOB, 499, "in", "before")]);
    state.handle_action(Action::Navigate(Page::Empty));
    assert_eq!(pages(&state.handle_action(Action::Navigate(Page::Chat(bob())))), ["newest"]);
}

#[test]
fn new_messages_do_not_move_a_reader_in_the_middle() {
    let mut state = open();
    jump(&mut state);
    answer_page(&mut state, PageDirection::Older, vec![message(BOB, 499, "in", "before")]);
    assert_eq!(pages(&state.handle_event(received("new"))), ["since 500"]);
    let came =
        [under(900, message(BOB, 902, "in", "new")), under(499, message(BOB, 901, "in", "late"))];
    answer_page(&mut state, PageDirection::Since, came.into());
    assert_eq!(rows(&state), [499, 901, 500], "what came late stands where it belongs");
}

#[test]
fn the_list_previews_the_end_of_a_conversation_and_forgets_it_when_deleted() {
    let mut state = open();
    let mut line = conversation_line(message(BOB, 2, "in", "late"));
    let end = message(BOB, 1, "in", "end");
    let message_id = end.message_id.clone();
    line.final_item = Some(end.into());
    state.on_conversation(line);
    let preview = |state: &State| state.people[&bob()].chat.preview()?.message.text.clone();
    assert_eq!(preview(&state).as_deref(), Some("end"));
    state.on_message_deleted(&bob(), &message_id);
    assert_eq!(preview(&state).as_deref(), Some("late"));
}

#[test]
fn the_notification_for_a_message_behind_a_dialog_is_withdrawn_when_it_is_read() {
    let mut state = open();
    state.handle_action(Action::SetAttended(true));
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    answer_page(&mut state, PageDirection::Newer, vec![message(BOB, 1, "out", "hello")]);
    state.handle_action(Action::OpenDialog(Dialog::Add));
    let new = message(BOB, 2, "in", "behind");
    let orders = state.handle_event(event(NodeEvent::Received { message: Box::new(new.clone()) }));
    assert!(orders.iter().any(|order| matches!(order, Effect::Notify { .. })));
    answer_page(&mut state, PageDirection::Since, vec![under(1, new)]);
    assert!(state.notify_of_unseen().is_empty());
    state.handle_action(Action::MarkRead(bob(), 2));
    let orders = state.notify_of_unseen();
    assert!(matches!(orders[..], [Effect::ReviseNotification { text: None, .. }]), "{orders:?}");
}

#[test]
fn a_late_message_stays_unread_at_its_position() {
    let mut state = open();
    state.handle_action(Action::SetAttended(true));
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    let page = [4, 3, 2, 1].map(|row| message(BOB, row, "in", &row.to_string()));
    answer_page(&mut state, PageDirection::Newer, page.into());
    assert_eq!(state.handle_action(Action::MarkAllRead(bob())).len(), 4 + 1, "and a withdrawal");
    state.handle_event(received("late"));
    state.handle_event(received("first"));
    let late = under(2, message(BOB, 5, "in", "late"));
    let orders = answer_page(&mut state, PageDirection::Since, vec![late]);
    assert_eq!(pages(&orders), ["since 5"], "another one came meanwhile");
    answer_page(&mut state, PageDirection::Since, vec![under(0, message(BOB, 6, "in", "first"))]);
    assert_eq!(rows(&state), [6, 1, 2, 5, 3, 4]);
    assert_eq!(state.threads[&bob()].first_unread, Some(6), "above it stands the line");
    // A user reading at the end has not seen them.
    state.handle_event(received("new"));
    answer_page(&mut state, PageDirection::Since, vec![under(4, message(BOB, 7, "in", "new"))]);
    assert_eq!(state.handle_action(Action::MarkRead(bob(), 7)).len(), 1);
    assert_eq!(state.unread(), 2);
    assert_eq!(state.handle_action(Action::MarkRead(bob(), 5)).len(), 1);
    let last = state.people[&bob()].chat.last.as_ref().map(|last| last.message.row);
    assert_eq!((state.unread(), last), (1, Some(7)));
}

#[test]
fn unread_messages_further_up_are_loaded() {
    let mut state = open();
    let contacts = vec![contact(BOB, "Bob", 1)];
    state.handle_event(BackendEvent::Response(
        RequestTag::Contacts,
        Ok(Response::Contacts { contacts }),
    ));
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    let read = |row| MessageLine { read: Some(true), ..message(BOB, row, "in", "read") };
    let page = |from: u64| (from..from + PAGE_SIZE as u64).rev().map(read).collect::<Vec<_>>();
    assert_eq!(pages(&answer_page(&mut state, PageDirection::Newer, page(300))), ["above 300"]);
    let mut older = page(200);
    older[50] = message(BOB, 999, "in", "late");
    assert_eq!(pages(&answer_page(&mut state, PageDirection::Older, older)), [""; 0]);
    assert_eq!(state.threads[&bob()].first_unread, Some(999));
}

#[test]
fn messages_that_arrive_while_the_user_is_away_are_new() {
    let mut state = open();
    state.handle_action(Action::SetAttended(true));
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    answer_page(&mut state, PageDirection::Newer, vec![message(BOB, 1, "in", "seen")]);
    state.handle_action(Action::MarkRead(bob(), 1));
    assert_eq!(state.threads[&bob()].first_unread, Some(1));
    state.handle_action(Action::SetAttended(false));
    for row in [2, 3] {
        state.handle_event(received("new"));
        let new = under(row - 1, message(BOB, row, "in", "new"));
        answer_page(&mut state, PageDirection::Since, vec![new]);
    }
    state.handle_action(Action::SetAttended(true));
    assert_eq!(state.threads[&bob()].first_unread, Some(2));
}

#[test]
fn a_page_of_long_texts_is_not_the_end() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    answer_page(&mut state, PageDirection::Newer, vec![message(BOB, 99, "in", "newest")]);
    assert_eq!(state.threads[&bob()].older, LoadState::Complete);
    state.handle_action(Action::JumpToLatest(bob()));
    let long = "x".repeat(tortalk_node::TEXT_BYTES_MAX);
    let page = (36..100).rev().map(|row| message(BOB, row, "in", &long)).collect();
    answer_page(&mut state, PageDirection::Newer, page);
    assert_eq!(state.threads[&bob()].older, LoadState::MayHaveMore, "the node left some out");
}

#[test]
fn carriers_are_fetched_without_opening_the_details() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    answer_page(&mut state, PageDirection::Newer, vec![message(BOB, 3, "out", "hi")]);
    let orders = state.handle_action(Action::RefreshMessage(format!("{BOB}-hi")));
    assert!(matches!(
        &orders[..],
        [Effect::Request(Request::Item { .. }, RequestTag::MessageView(_))]
    ));
    let mut told = message(BOB, 3, "out", "hi");
    let (kind, name) = ("handed".to_owned(), Some("Carol".to_owned()));
    told.evidence = vec![EvidenceLine { kind, at: 1, peer: Some(CAROL.into()), name }];
    let response = Response::Item { item: Box::new(told.clone().into()) };
    state.handle_event(BackendEvent::Response(
        RequestTag::MessageView(format!("{BOB}-hi")),
        Ok(response),
    ));
    assert_eq!(state.threads[&bob()].messages[0].message.evidence, told.evidence);
    assert_eq!(state.evidence, None);
}

#[test]
fn an_invite_in_a_message_opens_the_add_dialog() {
    let mut state = open();
    state.handle_action(Action::Invite("mesh:AB".into()));
    assert_eq!((state.dialog, state.scan.invite), (Some(Dialog::Add), Some("mesh:AB".into())));
}

#[test]
fn a_passphrase_does_not_print() {
    let order = Effect::Open("x".into(), Some(Secret::new("hunter2".into())));
    assert!(!format!("{order:?}").contains("hunter2"));
}

#[test]
fn numbers_that_differ_leave_the_dialog_open_until_somebody_is_blocked() {
    let mut state = open();
    state.handle_action(Action::OpenDialog(Dialog::Verify(bob())));
    let answer = |standing: &str| {
        let contact = ContactLine { standing: standing.into(), ..contact(BOB, "Bob", 0) };
        BackendEvent::Response(RequestTag::Changed(bob()), Ok(Response::Contact { contact }))
    };
    state.handle_event(answer("accepted"));
    assert_eq!(state.dialog, Some(Dialog::Verify(bob())));
    state.handle_event(answer("blocked"));
    assert_eq!(state.dialog, None);
}

#[test]
fn the_list_knows_the_newest_message() {
    let mut state = open();
    let conversations = vec![conversation_line(message(CAROL, 9, "in", "x"))];
    state.handle_event(BackendEvent::Response(
        RequestTag::Chats,
        Ok(Response::Conversations { conversations }),
    ));
    assert_eq!(state.chats()[0].name, "Carol");
    let queued = Queued { message_id: "1".into(), state: "queued".into() };
    let why = RequestTag::Sent(bob(), "hi".into(), None);
    let orders = state.handle_event(BackendEvent::Response(why, Ok(Response::Queued(queued))));
    assert_eq!(pages(&orders), ["newest"]);
}

#[test]
fn back_leads_from_settings_to_what_was_there_before() {
    let mut state = open();
    for page in [Page::Chat(bob()), Page::Settings, Page::Network, Page::Settings, Page::Credits] {
        state.handle_action(Action::Navigate(page));
    }
    let back = |state: &mut State| {
        state.handle_action(Action::Back);
        state.page.clone()
    };
    assert_eq!(back(&mut state), Page::Settings);
    assert_eq!(back(&mut state), Page::Chat(bob()));
    assert_eq!(back(&mut state), Page::Empty);
}

#[test]
fn a_passphrase_is_set_when_the_backend_says_so() {
    let mut state = open();
    let change = |new: Option<&str>| Action::ChangePassphrase {
        old: None,
        new: new.map(|new| Secret::new(new.to_owned())),
    };
    state.handle_action(change(Some("one")));
    assert!(state.passphrase.is_changing && !state.passphrase.is_set);
    state.handle_event(BackendEvent::Failed(NoticeScope::Page, "no room".into()));
    assert!(!state.passphrase.is_changing && !state.passphrase.is_set);
    state.handle_action(change(Some("one")));
    state.handle_event(BackendEvent::HasPassphrase(true));
    state.handle_event(BackendEvent::Done(NoticeScope::Page));
    assert!(!state.passphrase.is_changing && state.passphrase.is_set);
    let shown = |state: &State| state.notice.clone().map(|notice| (notice.tone, notice.line));
    let success = |id| Some((NoticeKind::Success, NoticeText::Message(id)));
    assert_eq!(shown(&state), success("settings-passphrase-saved"));
    state.handle_action(change(None));
    state.handle_event(BackendEvent::HasPassphrase(false));
    state.handle_event(BackendEvent::Done(NoticeScope::Page));
    assert_eq!(shown(&state), success("settings-passphrase-removed"));
}

#[test]
fn the_page_of_somebody_nearby_becomes_their_request() {
    let mut state = open();
    let request = crate::window::accessibility::request_from("Dana");
    let who = PersonId::new(&request.identity);
    state.handle_action(Action::Navigate(Page::Hello(who.clone())));
    state.handle_event(BackendEvent::Node(EventLine {
        at: 0,
        event: NodeEvent::ContactRequest { request },
    }));
    assert_eq!(state.page, Page::Request(who));
}

#[test]
fn sending_an_old_message_again_keeps_the_draft() {
    let mut state = open();
    state.handle_action(Action::Draft(bob(), "half a thought".into()));
    state.handle_action(Action::Resend(bob(), "old".into(), None));
    assert_eq!(state.notes.draft(&bob()), "half a thought");
}

#[test]
fn drafts_are_saved_before_the_profile_is_closed() {
    let change = Action::ChangePassphrase { old: None, new: None };
    for action in [Action::Restart, Action::Lock, Action::ConfirmSheet, change] {
        let mut state = open();
        state.handle_action(Action::Draft(bob(), "half a thought".into()));
        let orders = state.handle_action(action.clone());
        let saves = |order: &Effect| matches!(order, Effect::Request(Request::Keep { .. }, _));
        assert!(orders.iter().any(saves), "{action:?}");
    }
}

#[test]
fn use_counts_are_recorded_and_decay() {
    let mut state = open();
    state.handle_action(Action::RecordUse("once".into()));
    (0..64).for_each(|_| drop(state.handle_action(Action::RecordUse("often".into()))));
    assert_eq!(state.notes.used.get("often"), Some(&32));
    assert_eq!(state.notes.used.get("once"), None);
    state.handle_action(Action::RecordUse(BOB.into()));
    state.handle_event(event(NodeEvent::ContactRemoved { identity: BOB.into() }));
    assert_eq!(state.notes.used.get(BOB), None, "who is removed leaves no trace");
}

#[test]
fn the_chat_of_a_revoked_key_stays_listed() {
    let mut state = open();
    let contact = ContactLine { standing: "blocked".to_owned(), ..contact(BOB, "Bob", 0) };
    state.handle_event(event(NodeEvent::Contact { contact }));
    let is_listed = |state: &State| state.chats().iter().any(|person| person.id == bob());
    assert!(!is_listed(&state));
    let (identity, name) = (BOB.to_owned(), "Bob".to_owned());
    state.handle_event(event(NodeEvent::ContactRevoked { identity, name }));
    assert!(is_listed(&state));
}

#[test]
fn a_contact_with_a_new_key_keeps_page_composer_and_mute() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    state.handle_action(Action::Draft(bob(), "I was about to say".into()));
    state.handle_action(Action::Mute(bob(), true));
    let pixels = crate::picture::Shared::new(crate::picture::Pixels::example());
    let paste = files::FileAction::Outbox(files::OutboxAction::Paste(pixels));
    state.handle_action(Action::File(bob(), paste));
    answer_page(&mut state, PageDirection::Newer, vec![message(BOB, 1, "out", "typo")]);
    let id = state.threads[&bob()].messages[0].message.message_id.clone();
    state.handle_action(Action::Message(bob(), MessageAction::StartEdit(id)));
    state.handle_action(Action::OpenDialog(Dialog::Verify(bob())));
    const NOW: &str = "b1b1b1b1b1b1b1b1";
    let mut happens = |event| state.handle_event(BackendEvent::Node(EventLine { at: 1, event }));
    let line = ContactLine { identity_before: Some(BOB.into()), ..contact(NOW, "Bob", 0) };
    happens(NodeEvent::Contact { contact: line });
    let (identity, name) = (NOW.to_owned(), "Bob".to_owned());
    happens(NodeEvent::ContactMoved { identity, name, before: BOB.into() });
    happens(NodeEvent::ContactRemoved { identity: BOB.into() });
    let now = PersonId::new(NOW);
    assert_eq!(state.page, Page::Chat(now.clone()));
    assert_eq!(state.notes.draft(&now), "I was about to say");
    assert!(state.notes.is_muted(&now) && state.people[&now].moved);
    assert_eq!(state.files.outboxes[&now].items.len(), 1);
    assert!(state.composing[&now].edit.is_some());
    assert!(!state.people.contains_key(&bob()));
    let notice = Some(Dialog::Interrupted("chat-interrupted-key"));
    assert_eq!(state.dialog, notice, "the old safety number is not left on screen");
}

#[test]
fn a_message_counted_twice_leaves_no_badge_once_it_is_read() {
    let mut state = open();
    // The node renders both events after one commit, so the line includes the message already.
    state.handle_event(event(NodeEvent::Contact { contact: contact(BOB, "Bob", 1) }));
    state.handle_event(received("hello"));
    state
        .threads
        .entry(bob())
        .or_default()
        .messages
        .push_back(message(BOB, 7, "in", "hello").into());
    let mut effects = state.handle_action(Action::MarkRead(bob(), 7));
    while let Some(Effect::Request(request, tag)) = effects.pop() {
        let response = match request {
            Request::Contact { .. } => Response::Contact { contact: contact(BOB, "Bob", 0) },
            _ => Response::Done {},
        };
        effects.extend(state.handle_event(BackendEvent::Response(tag, Ok(response))));
    }
    assert_eq!(state.unread(), 0);
}

#[test]
fn locking_during_a_key_operation_takes_effect_when_it_ends() {
    let secret = || Secret::new("secret".to_owned());
    let change = Action::ChangePassphrase { old: Some(secret()), new: Some(secret()) };
    let stolen = Action::Recover(RecoveryOp::Stolen { code: secret(), greeting: String::new() });
    let reopened =
        vec![BackendEvent::Opened { shared: false }, BackendEvent::Done(NoticeScope::Page)];
    let sheet = vec![BackendEvent::Sheet(RecoverySheet { code: secret(), address: String::new() })];
    for (action, events) in [(change, reopened), (stolen, sheet)] {
        let mut state = open();
        state.handle_event(BackendEvent::HasPassphrase(true));
        state.handle_action(action);
        let mut effects = state.handle_action(Action::Lock);
        effects.extend(events.into_iter().flat_map(|event| state.handle_event(event)));
        assert!(effects.contains(&Effect::Lock));
        assert!(matches!(state.stage, ProfileStage::Locked { .. }));
        assert_eq!((state.dialog, state.recovery.sheet), (None, None));
    }
}

#[test]
fn the_unread_count_comes_from_the_node() {
    let mut state = open();
    // On a reconnect, the contact line already counts the message that follows it.
    state.handle_event(event(NodeEvent::Contact { contact: contact(BOB, "Bob", 1) }));
    let request = Request::Contact { who: BOB.into() };
    let effects = state.handle_event(received("hello"));
    assert!(effects.contains(&Effect::Request(request, RequestTag::Unread(bob()))));
    let answer = Response::Contact { contact: contact(BOB, "Bob", 1) };
    state.handle_event(BackendEvent::Response(RequestTag::Unread(bob()), Ok(answer)));
    assert_eq!(state.unread(), 1);
}

#[test]
fn cancelling_says_that_the_message_may_still_arrive() {
    let mut state = open();
    state.handle_action(Action::Cancel("00".repeat(16)));
    let line = state.notice.map(|notice| notice.line);
    assert_eq!(line, Some(NoticeText::Message("talk-stop-late")));
}

#[test]
fn a_title_is_not_taken_for_a_first_name() {
    let mut state = open();
    state.handle_event(event(NodeEvent::Contact { contact: contact(BOB, "Dr. Jo Smith", 0) }));

    assert_eq!(state.short_name(&state.people[&bob()]), "Dr. Jo Smith");
}

#[test]
fn notes_follow_a_key_change_that_happened_while_the_app_was_closed() {
    for notes_first in [true, false] {
        let mut notes = Notes::default();
        notes.drafts.insert(BOB.into(), "a draft".into());
        notes.muted.insert(BOB.into());
        let moved = ContactLine { identity_before: Some(BOB.into()), ..contact(CAROL, "Bob", 0) };
        let mut responses = [
            (RequestTag::Contacts, Response::Contacts { contacts: vec![moved] }),
            (RequestTag::LoadNotes, Response::Kept { text: Some(notes.to_text()) }),
        ];
        responses.rotate_left(usize::from(notes_first));
        let mut state = State::default();
        for (tag, response) in responses {
            state.handle_event(BackendEvent::Response(tag, Ok(response)));
        }
        let now = PersonId::new(CAROL);
        assert_eq!((state.notes.draft(&now), state.notes.is_muted(&now)), ("a draft", true));
    }
}

#[test]
fn previews_are_requested_only_once_the_contacts_are_known() {
    let chats = Effect::Request(Request::Conversations, RequestTag::Chats);
    let mut state = State::default();
    assert!(!state.handle_event(BackendEvent::Opened { shared: false }).contains(&chats));
    let contacts = Response::Contacts { contacts: vec![contact(BOB, "Bob", 0)] };
    let effects = state.handle_event(BackendEvent::Response(RequestTag::Contacts, Ok(contacts)));
    assert!(effects.contains(&chats));
}

#[test]
fn a_backup_error_goes_with_its_form() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Settings));
    let failure = BackupFailure { cause: FailureCause::NameTaken, line: "it exists".into() };
    state.handle_event(BackendEvent::Backup(BackupEvent::Status(BackupStatus::Failed(failure))));
    state.handle_action(Action::Back);
    assert_eq!(state.backup.status, BackupStatus::Idle);
}

#[test]
fn a_message_behind_a_dialog_notifies() {
    let mut state = open();
    state.handle_action(Action::SetAttended(true));
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    state.handle_action(Action::OpenDialog(Dialog::Add));
    let effects = state.handle_event(received("hello"));
    assert!(effects.iter().any(|effect| matches!(effect, Effect::Notify { .. })));
}

#[test]
fn a_saved_backup_ends_the_advice_to_make_one() {
    let mut state = open();
    state.recovery.outcome = Some(RecoveryOutcome::CodeCreated);
    state.handle_event(BackendEvent::Backup(BackupEvent::Status(BackupStatus::Saved("b".into()))));
    assert_eq!(state.recovery.outcome, None);
}

#[test]
fn sending_again_says_that_the_first_copy_may_still_arrive() {
    let mut state = open();
    state.handle_action(Action::Resend(bob(), "noon".into(), None));
    assert_eq!(state.notice.map(|notice| notice.line), Some(NoticeText::Message("talk-stop-late")));
}

#[test]
fn a_profile_that_is_gone_no_longer_starts_with_the_session() {
    let mut state = State::default();
    state.handle_event(BackendEvent::Opening("alice".into()));
    let remove = Effect::Platform(PlatformCommand::RemoveAutostart);
    assert_eq!(state.handle_event(BackendEvent::ProfileGone), [remove]);
}
