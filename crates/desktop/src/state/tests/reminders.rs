//! Tests of the notices that stay until they are dismissed.

use super::*;
use crate::i18n::Translator;

fn lock_and_unlock(state: &mut State) {
    state.handle_event(BackendEvent::HasPassphrase(true));
    state.handle_action(Action::Lock);
    state.handle_event(BackendEvent::Opened { shared: false });
}

fn restored(ids: &[&'static str]) -> NoticeText {
    NoticeText::Several(ids.iter().copied().map(NoticeText::Message).collect())
}

// req: REQ-29
#[test]
fn a_restore_notice_outlasts_other_notices_and_a_lock() {
    let mut state = open();
    state.recovery.outcome = Some(RecoveryOutcome::KeyReplaced);
    let line = restored(&["backup-restored"]);
    state.handle_event(BackendEvent::Backup(BackupEvent::Restored(line.clone())));
    state.handle_event(BackendEvent::Opened { shared: false });
    assert_eq!(state.recovery.outcome, None, "it was about the replaced profile");
    state.handle_event(BackendEvent::NodeLacksChatState);
    state.handle_event(event(NodeEvent::RelayAdopted { relay: "relay.example".into() }));
    state.announce(NoticeText::Message("people-code-copied"));
    lock_and_unlock(&mut state);
    assert_eq!(state.reminders, [Reminder::Restored(line.clone()), Reminder::RelayAdopted]);
    state.handle_action(Action::DismissReminder(Reminder::Restored(line)));
    assert_eq!(state.reminders, [Reminder::RelayAdopted]);
}

#[test]
fn a_restore_notice_drops_the_backups_passphrase_when_it_is_changed() {
    let mut state = open();
    let line = restored(&["backup-restored", "backup-restored-passphrase"]);
    state.handle_event(BackendEvent::Backup(BackupEvent::Restored(line)));
    state.handle_event(BackendEvent::Opened { shared: false });
    state.handle_action(Action::ChangePassphrase { old: Some(Secret::new("a".into())), new: None });
    state.handle_event(BackendEvent::Done(NoticeScope::Page));
    assert_eq!(state.reminders, [Reminder::Restored(restored(&["backup-restored"]))]);
}

#[test]
fn a_restore_notice_drops_its_advice_on_sheets_when_the_key_is_replaced() {
    let mut state = open();
    state.remind(Reminder::Restored(restored(&["backup-restored", "backup-restored-sheet"])));
    let stolen = RecoveryOp::Stolen { code: Secret::new("a".into()), greeting: String::new() };
    state.handle_action(Action::Recover(stolen));
    state.handle_event(BackendEvent::Done(NoticeScope::Page));
    assert_eq!(state.reminders, [Reminder::Restored(restored(&["backup-restored"]))]);
}

#[test]
fn a_backup_that_locking_cancels_is_reported_until_one_is_saved() {
    let mut state = open();
    state.backup.status = BackupStatus::Running(None);
    lock_and_unlock(&mut state);
    assert_eq!(state.reminders, [Reminder::BackupCancelled]);
    state.handle_event(BackendEvent::Backup(BackupEvent::Status(BackupStatus::Saved("b".into()))));
    assert_eq!(state.reminders, []);
}

#[test]
fn an_edit_that_locking_discards_is_reported() {
    use crate::state::message_actions::Edit;
    for (text, reminders) in [("at eight", &[][..]), ("at nine", &[Reminder::EditDiscarded])] {
        let (mut state, original) = (open(), "at eight".into());
        let edit = Edit { message_id: "1".into(), original, text: text.into() };
        state.composing.entry(bob()).or_default().edit = Some(edit);
        lock_and_unlock(&mut state);
        assert_eq!(state.reminders, reminders);
    }
}

#[test]
fn a_save_that_locking_cancels_is_reported_after_unlocking() {
    let mut state = open();
    state.handle_action(Action::Lock);
    state.handle_event(BackendEvent::SaveCancelled);
    state.handle_event(BackendEvent::Opened { shared: false });
    assert_eq!(state.reminders, [Reminder::SaveCancelled]);
    state.handle_event(BackendEvent::Stage(ProfileStage::Erasing));
    state.handle_event(BackendEvent::SaveCancelled);
    assert_eq!(state.reminders, []);
}

#[test]
fn a_failed_passphrase_change_is_reported_wherever_the_user_has_gone() {
    let error = NoticeText::Message("backup-wrong-passphrase");
    let change = || Action::ChangePassphrase { old: Some(Secret::new("a".into())), new: None };
    for next in [None, Some(Action::Navigate(Page::Chat(bob()))), Some(Action::Lock)] {
        let mut state = open();
        state.handle_event(BackendEvent::HasPassphrase(true));
        state.handle_action(Action::Navigate(Page::Settings));
        state.handle_action(change());
        let has_left = next.map(|action| state.handle_action(action)).is_some();
        state.handle_event(BackendEvent::Failed(NoticeScope::Page, error.clone()));
        let expected = has_left.then(|| Reminder::ProfileChangeFailed(error.clone()));
        assert_eq!(state.reminders, Vec::from_iter(expected));

        state.handle_event(BackendEvent::Opened { shared: false });
        state.handle_action(change());
        state.handle_event(BackendEvent::Done(NoticeScope::Page));
        assert_eq!(state.reminders, []);
    }
}

#[test]
fn the_process_after_a_lock_finds_the_chat_and_the_reminders_in_the_notes() {
    let mut state = open();
    (state.host.relaunches, state.prefs.language) = (true, "en".into());
    state.handle_action(Action::Navigate(Page::Chat(bob())));
    state.remind(Reminder::SaveCancelled);
    let kept = state.handle_action(Action::Lock).into_iter().find_map(|effect| match effect {
        Effect::Request(Request::Keep { text, .. }, _) => Some(text),
        _ => None,
    });
    let mut next = open_without_notes();
    let notes = Ok(Response::Kept { text: kept });
    next.handle_event(BackendEvent::Response(RequestTag::LoadNotes, notes));
    let text = Reminder::SaveCancelled.text().localize(&Translator::for_language("en"));
    assert_eq!(next.reminders, [Reminder::Kept { text, is_problem: true }]);
    assert_eq!((&next.page, &next.notes.after_lock), (&Page::Chat(bob()), &None));
}
