//! The chat that is open, and so receives what the user types next.

use eframe::egui::{Event, Key, Modifiers};
use tortalk_desktop::state::files::{FileAction, FileEvent, OutboxAction};
use tortalk_desktop::state::{
    Action, BackendEvent, ConversationAction, Dialog, Effect, ExportFormat, MessageAction, Page,
    PersonId, PlatformCommand, RequestFailure, RequestTag, State,
};
use tortalk_node::control::protocol::{ErrorKind, Response};

use crate::fixtures::{BOB, CAROL, contact, empty, id, populated_state, put_contacts};
use crate::view::{Window, open, shows_text, type_into};

fn chat_with_bob() -> State {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    state
}

fn forward(state: &mut State, recipients: Vec<PersonId>) {
    let action = MessageAction::Forward(vec!["1".into()], recipients);
    state.handle_action(Action::Message(id(BOB), action));
}

fn accept_forward(state: &mut State, to: PersonId) {
    state.handle_event(BackendEvent::Response(RequestTag::Forwarded(to), Ok(Response::Done {})));
}

#[test]
fn a_notification_cancels_the_dialog_before_it_switches_the_chat() {
    for dialog in [
        Dialog::Forward(vec!["1".into()]),
        Dialog::Timer(id(BOB)),
        Dialog::Rename(id(BOB)),
        Dialog::DeleteConversation(id(BOB)),
        Dialog::Palette,
    ] {
        let mut state = chat_with_bob();
        state.handle_action(Action::OpenDialog(dialog));
        state.handle_event(BackendEvent::ShowChat(id(CAROL)));
        assert_eq!((state.page, state.dialog), (Page::Chat(id(CAROL)), None));
    }
}

#[test]
fn a_notification_leaves_an_unconfirmed_recovery_sheet_alone() {
    let mut state = chat_with_bob();
    state.dialog = Some(Dialog::Sheet);
    assert_eq!(state.handle_event(BackendEvent::ShowChat(id(CAROL))), []);
    assert_eq!((state.page, state.dialog), (Page::Chat(id(BOB)), Some(Dialog::Sheet)));
}

#[test]
fn chosen_attachments_bring_their_chat_back() {
    let mut state = chat_with_bob();
    state.handle_event(BackendEvent::ShowChat(id(CAROL)));
    let add = FileAction::Outbox(OutboxAction::Add(vec!["map.pdf".into()]));
    state.handle_event(BackendEvent::File(FileEvent::Chosen(id(BOB), add)));
    assert_eq!(state.page, Page::Chat(id(BOB)));
}

#[test]
fn forwarding_stays_in_the_chat_and_names_the_recipients() {
    let mut state = chat_with_bob();
    forward(&mut state, vec![id(CAROL)]);
    assert_eq!((state.open_chat(), &state.notice), (Some(&id(BOB)), &None));
    accept_forward(&mut state, id(CAROL));

    let recipients = vec![PersonId::note_to_self(), id(CAROL)];
    forward(&mut state, recipients.clone());
    recipients.into_iter().for_each(|to| accept_forward(&mut state, to));
    assert!(shows_text(&open(state), "Forwarded to Note to self, Carol"));
}

#[test]
fn the_confirmation_of_a_forward_does_not_hide_a_rejection() {
    let mut state = chat_with_bob();
    forward(&mut state, vec![id(CAROL), PersonId::note_to_self()]);
    let failure = RequestFailure { kind: ErrorKind::Busy, line: String::new() };
    state.handle_event(BackendEvent::Response(RequestTag::Forwarded(id(CAROL)), Err(failure)));
    let error = state.notice.clone();
    accept_forward(&mut state, PersonId::note_to_self());
    assert!(error.is_some() && state.notice == error);
}

#[test]
fn unlocking_reopens_the_chat_if_the_contact_still_exists() {
    let chat = Page::Chat(id(BOB));
    for (locked_at, remaining, expected) in [
        (chat.clone(), BOB, chat.clone()),
        (Page::Settings, BOB, chat.clone()),
        (chat, CAROL, Page::Empty),
    ] {
        let mut state = chat_with_bob();
        state.handle_action(Action::Navigate(locked_at));
        state.handle_action(Action::Lock);
        assert_eq!(state.page, Page::Empty);
        state.handle_event(BackendEvent::Opened { shared: false });
        put_contacts(&mut state, vec![contact(remaining, "Name")]);
        assert_eq!(state.page, expected);
    }
}

#[test]
fn an_export_is_named_after_its_own_chat() {
    let export = ConversationAction::Export(ExportFormat::Text);
    let effects = chat_with_bob().handle_action(Action::Conversation(id(CAROL), export));
    let command = PlatformCommand::ChooseExportFile(id(CAROL), "Carol".into(), ExportFormat::Text);
    assert_eq!(effects, [Effect::Platform(command)]);
}

#[test]
fn enter_in_the_forward_dialog_takes_the_best_match_or_nothing() {
    let mut state = chat_with_bob();
    let contacts = vec![contact(BOB, "Joanna"), contact(CAROL, "Ann")];
    put_contacts(&mut state, contacts);
    state.handle_action(Action::OpenDialog(Dialog::Forward(vec!["1".into()])));
    let mut window = open(state);
    for typed in ["ann", "nobody"] {
        type_into(&mut window, "Search contacts", typed);
        window.key_press(eframe::egui::Key::Enter);
        window.run();
        assert!(shows_text(&window, "To: Ann"), "{typed}");
    }
}

#[test]
fn undo_does_not_cross_between_contacts_with_one_name() {
    let mut state = empty();
    let [first, second] = ["11aa22bb", "33cc44dd"];
    let contacts = [first, second].map(|digits| contact(digits, "Anna"));
    put_contacts(&mut state, contacts.into());
    let mut window = open(state);
    let go_to = |window: &mut Window, who| {
        window.state_mut().state.handle_action(Action::Navigate(Page::Chat(id(who))));
        window.run();
    };
    go_to(&mut window, first);
    for text in ["private", "private too"] {
        // Replacing the selection records an undo step without a pause.
        window.key_press_modifiers(Modifiers::COMMAND, Key::A);
        window.run();
        window.event(Event::Text(text.to_owned()));
        window.run();
    }
    assert_eq!(window.state().state.notes.draft(&id(first)), "private too");
    go_to(&mut window, second);
    for _ in 0..3 {
        window.key_press_modifiers(Modifiers::COMMAND, Key::Z);
        window.run();
        assert_eq!(window.state().state.notes.draft(&id(second)), "");
    }
}

#[test]
fn a_shortcut_does_not_replace_a_dialog_that_has_input() {
    let mut state = chat_with_bob();
    state.handle_action(Action::OpenDialog(Dialog::Add));
    let mut window = open(state);
    for key in [Key::K, Key::N, Key::Slash] {
        window.key_press_modifiers(Modifiers::COMMAND, key);
        window.run();
        assert_eq!(window.state().state.dialog, Some(Dialog::Add));
    }
}

#[test]
fn the_chat_shortcuts_follow_the_archive_while_it_is_shown() {
    let mut state = populated_state();
    state.people.get_mut(&id(CAROL)).expect("a contact").chat.archived = true;
    let mut window = open(state);
    let archive = crate::view::names(&window, "Archived").remove(0);
    crate::view::click(&mut window, &archive);
    window.key_press_modifiers(Modifiers::COMMAND, Key::Num1);
    window.run();
    assert_eq!(window.state().state.page, Page::Chat(id(CAROL)));
}

#[test]
fn a_blocked_contact_without_messages_is_found_and_promised_nothing() {
    let mut state = empty();
    let mut bob = contact(BOB, "Bob");
    (bob.standing, bob.has_card) = ("blocked".into(), false);
    put_contacts(&mut state, vec![bob]);
    let mut window = open(state);
    assert!(!shows_text(&window, "No contacts yet"));
    type_into(&mut window, "Search", "Bob");
    window.key_press(Key::Enter);
    window.run();
    let state = &mut window.state_mut().state;
    let thread = &mut state.thread;
    thread.newer = tortalk_desktop::state::LoadState::Complete;
    window.run();
    assert!(!shows_text(&window, "will be sent"));
}

#[test]
fn a_nickname_is_not_cut_to_its_first_word() {
    for (name, short) in [("My boss", "My boss"), ("Bob Smith", "Bob")] {
        let mut state = chat_with_bob();
        let bob = state.people.get_mut(&id(BOB)).expect("a contact");
        (bob.name, bob.chat.own_name) = (name.into(), Some("Bob".into()));
        assert_eq!(state.short_name(&state.people[&id(BOB)]), short);
    }
}
