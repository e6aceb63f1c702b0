use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ContactLine, ErrorKind, FileLine, FileState, MessageChange, MessageLine, Request,
    RequestedLine, Response, TimelineItem,
};

use super::*;
use crate::tests::chats::{chat_list, summary};
use crate::tests::node::{FakeNode, message_line};

mod chat_list;
mod drafts;
mod invite;
mod key_changes;
mod notifications;
mod outdated;
mod paging;
mod read_marks;
mod reminders;
mod search;
mod timeline;

const BOB: &str = "b0b0b0b0b0b0b0b0";
/// The identity that Bob has after a key change.
const NOW: &str = "b1b1b1b1b1b1b1b1";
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

/// Returns an open profile with Bob and Carol as contacts, whose drafts are in the notes.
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
    state.handle_event(BackendEvent::NodeLacksChatState);
    put_contacts(&mut state, [contact(BOB, "Bob", 0), contact(CAROL, "Carol", 0)]);
    state
}

/// Returns a response whose tag does not matter.
fn answer(response: Response) -> BackendEvent {
    BackendEvent::Response(RequestTag::ChatList, Ok(response))
}

/// Replaces the chat list with the empty chats of these contacts.
fn put_contacts(state: &mut State, contacts: impl IntoIterator<Item = ContactLine>) -> Vec<Effect> {
    state.handle_event(answer(chat_list(contacts.into_iter().map(|one| summary(one, None)))))
}

/// Gives Bob the identity [`NOW`], and returns the effects.
fn change_key(state: &mut State) -> Vec<Effect> {
    let bob = ContactLine { identity_before: Some(BOB.into()), ..contact(NOW, "Bob", 0) };
    put_contacts(state, [bob, contact(CAROL, "Carol", 0)])
}

/// Returns a node with `count` messages from Bob, all of them read.
fn numbers(count: u64) -> FakeNode {
    FakeNode::with((1..=count).map(|number| message_line("in", &format!("Number {number}."), 1)))
}

/// An open profile whose node answers its requests.
struct Chat {
    state: State,
    node: FakeNode,
}

impl Chat {
    fn closed(mut node: FakeNode) -> Self {
        let mut chat = Self { state: node.open(crate::tests::node::bob()), node };
        let none = Ok(Response::Kept { text: None });
        chat.handle(BackendEvent::Response(RequestTag::LoadNotes, none));
        chat.act(Action::SetAttended(true));
        chat
    }

    fn open(node: FakeNode) -> Self {
        let mut chat = Self::closed(node);
        chat.act(Action::Navigate(Page::Chat(bob())));
        chat
    }

    fn act(&mut self, action: Action) {
        let effects = self.state.handle_action(action);
        self.node.execute(&mut self.state, effects);
    }

    fn handle(&mut self, event: BackendEvent) {
        self.node.handle_event(&mut self.state, event);
    }

    fn changed(&mut self) {
        self.node.announce(&mut self.state);
    }

    fn receive(&mut self, text: &str) {
        self.node.put(MessageLine { read: Some(false), ..message_line("in", text, 0) });
        self.changed();
    }

    /// Answers the requests that the node has deferred.
    fn resume(&mut self) {
        let deferred = self.node.deferred.take().unwrap_or_default();
        self.node.execute(&mut self.state, deferred);
    }

    /// Returns the rows of the conversation, from the top.
    fn rows(&self) -> Vec<u64> {
        self.state.thread.messages.iter().map(|item| item.message.row).collect()
    }
}

fn event(event: NodeEvent) -> BackendEvent {
    BackendEvent::Node(EventLine { at: 5, event })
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
fn an_invite_in_a_message_opens_its_confirmation() {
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
    assert!(state.profile.passphrase.is_changing && !state.profile.passphrase.is_set);
    state.handle_event(BackendEvent::Failed(NoticeScope::Page, "no room".into()));
    assert!(!state.profile.passphrase.is_changing && !state.profile.passphrase.is_set);
    state.handle_action(change(Some("one")));
    state.handle_event(BackendEvent::HasPassphrase(true));
    state.handle_event(BackendEvent::Done(NoticeScope::Page));
    assert!(!state.profile.passphrase.is_changing && state.profile.passphrase.is_set);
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
    state.handle_event(answer(Response::Requests { requests: vec![request] }));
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
    put_contacts(&mut state, []);
    assert_eq!(state.notes.used.get(BOB), None, "who is removed leaves no trace");
}

#[test]
fn the_chat_of_a_revoked_key_stays_listed() {
    use tortalk_node::control::protocol::ChatStanding::{Blocked, Revoked};
    for (standing, is_listed) in [(Blocked, false), (Revoked, true)] {
        let (mut state, mut chat) = (open(), summary(contact(BOB, "Bob", 0), None));
        chat.standing = standing;
        state.handle_event(answer(chat_list([chat])));
        assert_eq!(state.chats().iter().any(|person| person.id == bob()), is_listed);
    }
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
    state.thread.messages.push_back(message(BOB, 1, "out", "typo").into());
    let id = state.thread.messages[0].message.message_id.clone();
    state.handle_action(Action::Message(bob(), MessageAction::StartEdit(id)));
    state.handle_action(Action::OpenDialog(Dialog::Verify(bob())));
    change_key(&mut state);
    let now = PersonId::new(NOW);
    assert_eq!(state.page, Page::Chat(now.clone()));
    assert_eq!(state.notes.draft(&now), "I was about to say");
    assert!(state.notes.is_muted(&now));
    assert_eq!(state.files.outboxes[&now].items.len(), 1);
    assert!(state.composing[&now].edit.is_some());
    assert!(!state.people.contains_key(&bob()));
    let notice = Some(Dialog::Interrupted("chat-interrupted-key"));
    assert_eq!(state.dialog, notice, "the old safety number is not left on screen");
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
fn cancelling_says_that_the_message_may_still_arrive() {
    let mut state = open();
    state.handle_action(Action::Cancel("00".repeat(16)));
    let line = state.notice.map(|notice| notice.line);
    assert_eq!(line, Some(NoticeText::Message("talk-stop-late")));
}

#[test]
fn a_title_is_not_taken_for_a_first_name() {
    let mut state = open();
    put_contacts(&mut state, [contact(BOB, "Dr. Jo Smith", 0)]);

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
            (RequestTag::ChatList, chat_list([summary(moved, None)])),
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
fn a_backup_error_goes_with_its_form() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Settings));
    let failure = BackupFailure { cause: FailureCause::NameTaken, line: "it exists".into() };
    state.handle_event(BackendEvent::Backup(BackupEvent::Status(BackupStatus::Failed(failure))));
    state.handle_action(Action::Back);
    assert_eq!(state.backup.status, BackupStatus::Idle);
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
