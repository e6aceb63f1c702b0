//! Drafts and unsent messages when the node or the app stops.

use super::*;

/// Returns the notes that a node holds once it has been asked to send, given those it held before.
fn stored_at_send(before: Option<Effect>, effects: Vec<Effect>) -> Notes {
    let mut stored = String::new();
    for effect in before.into_iter().chain(effects) {
        match effect {
            Effect::Request(Request::Keep { text, .. }, _) => stored = text,
            Effect::Request(Request::Send { .. }, _) => return Notes::parse(&stored),
            _ => {}
        }
    }
    panic!("nothing was sent")
}

fn load(state: &mut State, notes: &Notes) {
    let kept = Response::Kept { text: Some(notes.to_text()) };
    state.handle_event(BackendEvent::Response(RequestTag::LoadNotes, Ok(kept)));
}

fn fail(state: &mut State, effects: Vec<Effect>) {
    for effect in effects {
        let Effect::Request(_, tag) = effect else { continue };
        let failure = RequestFailure { kind: ErrorKind::Stopping, line: "stopping".into() };
        state.handle_event(BackendEvent::Response(tag, Err(failure)));
    }
}

#[test]
fn notes_go_to_the_node_once_and_come_back() {
    let mut state = open();
    state.handle_action(Action::Draft(bob(), "half a".into()));
    let Some(Effect::Request(Request::Keep { text, .. }, RequestTag::SaveNotes)) =
        state.write_notes()
    else {
        panic!("nothing was written")
    };
    assert_eq!(state.write_notes(), None);
    let mut later = open_without_notes();
    later.handle_event(BackendEvent::Response(
        RequestTag::LoadNotes,
        Ok(Response::Kept { text: Some(text) }),
    ));
    assert_eq!(later.notes.draft(&bob()), "half a");
}

#[test]
fn a_saved_draft_is_deleted_before_its_text_is_sent() {
    let mut state = open();
    state.handle_action(Action::Draft(bob(), "See you".into()));
    let saved = state.write_notes();
    let effects = state.handle_action(Action::Send(bob(), "See you at noon".into()));
    assert_eq!(stored_at_send(saved, effects).draft(&bob()), "");
}

#[test]
fn a_saved_unsent_message_is_deleted_before_it_is_retried() {
    let mut state = open();
    let effects = state.handle_action(Action::Send(bob(), "See you".into()));
    fail(&mut state, effects);
    let (saved, unsent) = (state.write_notes(), state.notes.unsent[0].clone());
    let effects = state.handle_action(Action::RetryUnsent(unsent, "See you".into()));
    assert_eq!(stored_at_send(saved, effects).unsent, []);
}

#[test]
fn a_restarted_node_does_not_roll_the_notes_back() {
    let mut stored = Notes::default();
    stored.drafts.insert(BOB.into(), "See you".into());
    let mut state = open_without_notes();
    load(&mut state, &stored);
    let effects = state.handle_action(Action::Send(bob(), "See you at noon".into()));
    fail(&mut state, effects);
    // The backend drops requests while it has no node.
    state.write_notes();
    state.handle_event(BackendEvent::Opened { shared: false });
    load(&mut state, &stored);
    assert_eq!(state.notes.draft(&bob()), "");
    assert_eq!(state.notes.unsent[0].text, "See you at noon");
    assert!(state.write_notes().is_some());
}

#[test]
fn a_key_change_before_the_notes_arrive_does_not_overwrite_them() {
    let mut state = open_without_notes();
    state.profile.chat_before_lock = Some(bob());
    change_key(&mut state);
    assert_eq!(state.write_notes(), None);

    let mut stored = Notes::default();
    stored.drafts.extend([BOB, CAROL].map(|who| (who.to_owned(), "See you".to_owned())));
    load(&mut state, &stored);
    assert_eq!(state.notes.drafts.keys().collect::<Vec<_>>(), [NOW, CAROL]);
    assert_eq!(state.profile.chat_before_lock, Some(PersonId::new(NOW)));
}

/// Fails an attempt to load the notes, and returns what the timer then asks of the node.
fn fail_to_load(state: &mut State, kind: ErrorKind) -> Option<Request> {
    let failure = Err(RequestFailure { kind, line: String::new() });
    assert_eq!(state.handle_event(BackendEvent::Response(RequestTag::LoadNotes, failure)), []);
    let Effect::Request(request, _) = state.write_notes()? else { panic!("not a request") };
    Some(request)
}

#[test]
fn notes_survive_a_passing_error_along_with_what_was_typed_meanwhile() {
    for kind in [ErrorKind::Busy, ErrorKind::StoreFailed, ErrorKind::NoteFailed] {
        let mut state = open_without_notes();
        state.handle_action(Action::Draft(bob(), "at noon".into()));
        assert!(matches!(fail_to_load(&mut state, kind), Some(Request::Kept { .. })), "{kind:?}");
        assert_eq!((state.write_notes(), state.notes_storage.error), (None, Some(kind)));

        let mut stored = Notes::default();
        stored.drafts.insert(BOB.into(), "See you".into());
        load(&mut state, &stored);
        assert_eq!(
            (state.notes.draft(&bob()), state.notes_storage.error),
            ("See you\nat noon", None)
        );
        assert!(matches!(state.write_notes(), Some(Effect::Request(Request::Keep { .. }, _))));
    }
}

#[test]
fn unreadable_notes_are_replaced_only_when_the_user_says_so() {
    let mut state = open_without_notes();
    state.handle_action(Action::Draft(bob(), "at noon".into()));
    assert_eq!(fail_to_load(&mut state, ErrorKind::Stopping), None);
    for kind in [[ErrorKind::Busy; 4], [ErrorKind::NoteFailed; 4]].concat() {
        assert!(matches!(fail_to_load(&mut state, kind), Some(Request::Kept { .. })));
        state.handle_action(Action::DiscardUnreadableNotes);
    }
    for _ in 0..20 {
        let next = fail_to_load(&mut state, ErrorKind::NoteFailed);
        assert!(matches!(next, Some(Request::Kept { .. })) && state.are_notes_unreadable());
    }
    state.handle_action(Action::DiscardUnreadableNotes);
    let Some(Effect::Request(Request::Keep { text, .. }, _)) = state.write_notes() else {
        panic!("nothing was written")
    };
    assert_eq!(Notes::parse(&text).draft(&bob()), "at noon");
}

#[test]
fn a_chat_that_was_muted_before_the_notes_loaded_stays_muted() {
    let mut state = open_without_notes();
    state.notes.muted.insert(BOB.into());
    load(&mut state, &Notes::default());
    assert!(state.notes.is_muted(&bob()) && state.write_notes().is_some());
}

#[test]
fn a_restore_brings_the_notes_of_the_backup() {
    let mut state = open();
    state.handle_event(BackendEvent::Backup(BackupEvent::Restored("restored".into())));
    state.handle_event(BackendEvent::Opened { shared: false });
    let mut restored = Notes::default();
    restored.drafts.insert(BOB.into(), "See you".into());
    load(&mut state, &restored);
    assert_eq!(state.notes.draft(&bob()), "See you");
}

#[test]
fn a_restore_by_another_program_replaces_only_notes_that_were_saved() {
    for (is_confirmed, expected) in [(true, "from the backup"), (false, "typed here")] {
        let mut state = open();
        state.handle_action(Action::Draft(bob(), "typed here".into()));
        assert!(state.write_notes().is_some());
        if is_confirmed {
            state
                .handle_event(BackendEvent::Response(RequestTag::SaveNotes, Ok(Response::Done {})));
        }
        state.handle_event(BackendEvent::Opened { shared: false });
        let mut restored = Notes::default();
        restored.drafts.insert(BOB.into(), "from the backup".into());
        load(&mut state, &restored);
        assert_eq!(state.notes.draft(&bob()), expected);
        assert_eq!(state.write_notes().is_none(), is_confirmed);
    }
}

#[test]
fn a_batch_that_a_key_change_stops_returns_to_the_composer() {
    let outbox = |action| Action::File(bob(), files::FileAction::Outbox(action));
    let mut state = open();
    let pixels = crate::picture::Shared::new(crate::picture::Pixels::example());
    state.handle_action(outbox(files::OutboxAction::Paste(pixels)));
    let sent = state.handle_action(outbox(files::OutboxAction::Send("caption".into()))).pop();
    let Some(Effect::File(files::FileJob::Send(batch))) = sent else { panic!("{sent:?}") };
    change_key(&mut state);
    state.handle_event(BackendEvent::File(files::FileEvent::BatchEnded(batch, None)));
    let now = PersonId::new(NOW);
    let outbox = &state.files.outboxes[&now];
    assert_eq!((state.notes.draft(&now), outbox.items.len(), outbox.sending()), ("caption", 1, 0));
}

#[test]
fn unblocking_checks_the_limits_for_waiting_attachments_again() {
    let mut state = open();
    let pixels = crate::picture::Shared::new(crate::picture::Pixels::example());
    let paste = files::FileAction::Outbox(files::OutboxAction::Paste(pixels));
    state.handle_action(Action::File(bob(), paste));
    let refusal = RequestFailure { kind: ErrorKind::Blocked, line: "blocked".into() };
    let tag = RequestTag::File(files::FileTag::Limits(bob()));
    state.handle_event(BackendEvent::Response(tag, Err(refusal)));
    assert_eq!(state.notice, None);
    let unblocked = Ok(Response::Contact { contact: contact(BOB, "Bob", 0) });
    let effects = state.handle_event(BackendEvent::Response(RequestTag::Changed(bob()), unblocked));
    assert!(matches!(effects[..], [Effect::Request(Request::FileLimits { .. }, _)]), "{effects:?}");
}

fn attach_files(state: &mut State, count: usize) {
    let path = |number: usize| std::path::PathBuf::from(format!("/{number}.jpg"));
    let item =
        |number| files::Attachment::new(String::new(), 1, files::Source::Path(path(number)), true);
    let add = files::OutboxAction::Add(Vec::new());
    state.handle_action(Action::File(bob(), files::FileAction::Outbox(add)));
    let added = files::FileEvent::Added(bob(), (0..count).map(item).collect(), None);
    state.handle_event(BackendEvent::File(added));
}

/// Starts an app from the last notes among `effects`, as after a crash. Returns it with the paths
/// that it attaches.
fn after_crash(effects: impl IntoIterator<Item = Effect>) -> (State, Vec<std::path::PathBuf>) {
    let kept = effects.into_iter().filter_map(|effect| match effect {
        Effect::Request(Request::Keep { text, .. }, _) => Some(text),
        _ => None,
    });
    let (mut state, kept) = (open_without_notes(), Response::Kept { text: kept.last() });
    let effects = state.handle_event(BackendEvent::Response(RequestTag::LoadNotes, Ok(kept)));
    let paths = effects.into_iter().flat_map(|effect| match effect {
        Effect::File(files::FileJob::Add(_, paths)) => paths,
        _ => Vec::new(),
    });
    (state, paths.collect())
}

#[test]
fn a_crash_returns_the_part_of_a_batch_that_was_not_sent() {
    let outbox = |action| Action::File(bob(), files::FileAction::Outbox(action));
    let mut state = open();
    attach_files(&mut state, 2);
    state.handle_action(outbox(files::OutboxAction::SetAsFiles(true)));
    let (mut next, paths) =
        after_crash(state.handle_action(outbox(files::OutboxAction::Send("caption".into()))));
    assert_eq!((next.notes.draft(&bob()), paths.len()), ("caption", 2));
    assert!(next.files.outboxes[&bob()].as_files && next.notice.is_some());
    next.handle_event(BackendEvent::File(files::FileEvent::Added(bob(), Vec::new(), None)));
    assert!(!next.files.outboxes[&bob()].as_files, "the choice ends with its files");

    let (next, paths) =
        after_crash(state.handle_event(BackendEvent::File(files::FileEvent::Sent(bob()))));
    assert_eq!((next.notes.draft(&bob()), paths), ("", vec!["/1.jpg".into()]));
}

#[test]
fn attachments_that_cannot_be_kept_are_reported() {
    for (count, is_reported) in [(200, false), (201, true)] {
        let mut state = open();
        attach_files(&mut state, count);
        let (next, paths) = after_crash(state.write_notes());
        assert_eq!((paths.len(), next.notice.is_some()), (200, is_reported));
    }
    let mut state = open();
    state.handle_action(Action::File(bob(), files::FileAction::Voice(files::VoiceAction::Record)));
    let (next, _) = after_crash(state.handle_action(Action::Lock));
    assert_eq!(next.notice.map(|one| one.line), Some(NoticeText::Message("files-not-kept")));
}

#[test]
fn a_text_waits_for_at_most_100_files() {
    for (count, waits) in [(100, true), (101, false)] {
        let mut state = open();
        attach_files(&mut state, count);
        let send = files::FileAction::Outbox(files::OutboxAction::Send(String::new()));
        state.handle_action(Action::File(bob(), send));
        let sent = state.handle_action(Action::Send(bob(), "later".into())).pop();
        assert_eq!(matches!(sent, Some(Effect::File(_))), waits, "{count}");
    }
}

#[test]
fn mute_and_reply_follow_a_key_change_whose_event_is_late() {
    let mut stored = Notes::default();
    stored.muted.insert(BOB.into());
    stored.replies.insert(BOB.into(), "id".into());
    for notes_first in [true, false] {
        let mut state = open_without_notes();
        if notes_first {
            load(&mut state, &stored);
        }
        change_key(&mut state);
        if !notes_first {
            load(&mut state, &stored);
        }
        assert!(!state.should_notify(&PersonId::new(NOW)));
        assert_eq!(Vec::from_iter(state.notes.replies.keys()), [NOW]);
    }
}

#[test]
fn stopped_batches_return_in_order_and_as_a_reply() {
    use crate::state::files::{Attachment, FileAction, FileEvent, FileJob, OutboxAction, Source};
    let (mut state, mut batches) = (open(), Vec::new());
    state.composing.entry(bob()).or_default().reply.get_or_insert_default().message_id = "q".into();
    for name in ["first", "second", "third"] {
        let file = Attachment::new(name.into(), 1, Source::Path(name.into()), false);
        state.files.outboxes.entry(bob()).or_default().items.push(file);
        let send = FileAction::Outbox(OutboxAction::Send(name.into()));
        let Some(Effect::File(FileJob::Send(batch))) =
            state.handle_action(Action::File(bob(), send)).pop()
        else {
            panic!("no batch")
        };
        batches.push(batch);
    }
    state.handle_action(Action::Draft(bob(), "typed".into()));
    for batch in batches {
        state.handle_event(BackendEvent::File(FileEvent::BatchEnded(batch, None)));
    }
    let names: Vec<_> = state.files.outboxes[&bob()].items.iter().map(|one| &*one.name).collect();
    assert_eq!(names, ["first", "second", "third"]);
    assert_eq!(state.notes.draft(&bob()), "first\nsecond\nthird\ntyped");
    assert_eq!(state.composing[&bob()].reply.as_ref().map(|reply| &*reply.message_id), Some("q"));
}

#[test]
fn a_rejected_reply_is_retried_as_a_reply_unless_its_target_is_gone() {
    for (kind, is_reply) in [(ErrorKind::StoreFailed, true), (ErrorKind::NoSuchMessage, false)] {
        let mut state = open();
        let tag = RequestTag::Sent(bob(), "yes".into(), Some("7".into()));
        let refusal = RequestFailure { kind, line: String::new() };
        state.handle_event(BackendEvent::Response(tag, Err(refusal)));
        let unsent = Notes::parse(&state.notes.to_text()).unsent.remove(0);
        let effects = state.handle_action(Action::RetryUnsent(unsent, "yes".into()));
        let Some(Effect::Request(request, _)) = effects.last() else { panic!("{effects:?}") };
        assert_eq!(matches!(request, Request::Reply { id, .. } if id == "7"), is_reply);
    }
}
