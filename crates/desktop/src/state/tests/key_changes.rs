//! Tests that what the app holds about a contact follows their key changes.

use super::*;
use crate::state::files::{FileAction, FileEvent, FileJob, OutboxAction};

#[test]
fn a_file_dialog_follows_a_key_change() {
    let (mut state, now) = (open(), PersonId::new(NOW));
    change_key(&mut state);
    let add = FileAction::Outbox(OutboxAction::Add(vec!["/a".into()]));
    let effects = state.handle_event(BackendEvent::File(FileEvent::Chosen(bob(), add)));
    assert!(effects.contains(&Effect::File(FileJob::Add(now.clone(), vec!["/a".into()]))));
    let job = |who| ExportJob { who, format: ExportFormat::Text, file: "/b".into() };
    let effects = state.handle_event(BackendEvent::ExportFileChosen(job(bob())));
    assert_eq!(effects, [Effect::Export(job(now))]);
}

#[test]
fn a_confirmation_a_search_and_a_rejected_text_follow_a_key_change() {
    let (mut state, now) = (open(), PersonId::new(NOW));
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    state.handle_action(Action::Search("key".into(), Some(bob())));
    state.on_search_results("key", Vec::new());
    state.handle_action(Action::OpenDialog(Dialog::Clear(bob())));
    let effects = change_key(&mut state);
    assert_eq!(state.dialog, Some(Dialog::Clear(now.clone())));
    assert!(effects.iter().any(|effect| matches!(effect,
        Effect::Request(Request::Timeline { with: Some(with), search: Some(_), .. }, _)
            if *with == now.selector())));

    let refusal = Err(RequestFailure { kind: ErrorKind::Blocked, line: String::new() });
    state.handle_event(BackendEvent::Response(RequestTag::Sent(bob(), "hi".into(), None), refusal));
    assert_eq!(state.notes.unsent_to(&now).count(), 1);
}

#[test]
fn notes_follow_key_changes_that_the_app_has_missed() {
    const GONE: &str = "0000000000000000";
    let (mut state, mut notes) = (open_without_notes(), Notes::default());
    notes.muted.insert(GONE.into());
    notes.drafts.insert(GONE.into(), "See you".into());
    let kept = Ok(Response::Kept { text: Some(notes.to_text()) });
    let effects = state.handle_event(BackendEvent::Response(RequestTag::LoadNotes, kept));
    let [Effect::Request(Request::Successor { .. }, tag)] = &effects[..] else {
        panic!("{effects:?}")
    };
    assert!(!state.knows_muted());
    let found = Ok(Response::Contact { contact: contact(BOB, "Bob", 0) });
    state.handle_event(BackendEvent::Response(tag.clone(), found));
    assert!(state.knows_muted() && state.notes.is_muted(&bob()));
    assert_eq!(state.notes.draft(&bob()), "See you");
}

#[test]
fn clearing_the_chat_stops_a_forward_that_began_before_a_key_change() {
    let mut state = open();
    let job = state.files.start_forward(&["a".to_owned()], &bob());
    let Effect::File(FileJob::Forward(.., is_cancelled)) = job else { panic!("{job:?}") };
    change_key(&mut state);
    state.handle_action(Action::Conversation(PersonId::new(NOW), ConversationAction::Clear));
    assert!(is_cancelled.load(std::sync::atomic::Ordering::Relaxed));
}

#[test]
fn a_dialog_about_the_old_key_says_why_it_has_closed() {
    for dialog in [Dialog::Verify, Dialog::Remove, Dialog::Block, Dialog::Timer] {
        let mut state = open();
        state.handle_action(Action::OpenDialog(dialog(bob())));
        change_key(&mut state);
        assert_eq!(state.dialog, Some(Dialog::Interrupted("chat-interrupted-key")));
    }
}

#[test]
fn a_selection_that_a_key_change_ends_keeps_keys_from_the_composer() {
    let mut state = open();
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    state.handle_action(Action::Message(bob(), MessageAction::Select(vec!["0a".into()])));
    change_key(&mut state);
    assert_eq!(state.dialog, Some(Dialog::Interrupted("chat-interrupted-key")));
}

#[test]
fn the_limits_for_waiting_attachments_follow_a_new_card() {
    let mut state = open();
    let add = FileAction::Outbox(OutboxAction::Add(vec!["/a".into()]));
    state.handle_action(Action::File(bob(), add));
    change_key(&mut state);
    let contact = ContactLine { relays: 1, ..contact(NOW, "Bob", 0) };
    let effects = state.handle_event(event(NodeEvent::Contact { contact }));
    assert!(effects.iter().any(|effect| matches!(effect,
        Effect::Request(Request::FileLimits { who }, _) if who == NOW)));
}
