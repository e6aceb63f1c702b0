//! Input while a restart, a passphrase change or a recovery operation reopens the profile.

use eframe::egui::{Key, Modifiers};
use tortalk_desktop::state::files::{Attachment, FileAction, FileEvent, OutboxAction, Source};
use tortalk_desktop::state::{
    Action, BackendEvent, BackupAction, Effect, NoticeScope, Page, RecoveryOutcome, Secret,
};

use crate::fixtures::{BOB, id, populated_state};
use crate::view::{click, open, shows_text};

fn first_passphrase() -> Action {
    Action::ChangePassphrase { old: None, new: Some(Secret::new("correct horse".into())) }
}

#[test]
fn a_lock_waits_for_the_reopening_and_hides_the_chats_meanwhile() {
    for (action, had_passphrase) in [(Action::Restart, true), (first_passphrase(), false)] {
        let mut state = populated_state();
        state.profile.passphrase.is_set = had_passphrase;
        state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
        state.handle_action(action);
        let mut window = open(state);
        window.key_press_modifiers(Modifiers::COMMAND, Key::L);
        window.run();
        assert!(shows_text(&window, "Locking…") && !shows_text(&window, "Bob"));
        assert!(!window.state().effects.contains(&Effect::Lock));
        let events = [
            BackendEvent::KeyChange(50),
            BackendEvent::HasPassphrase(true),
            BackendEvent::Opened { shared: false },
            BackendEvent::Done(NoticeScope::Page),
        ];
        let state = &mut window.state_mut().state;
        let effects: Vec<_> = events.into_iter().flat_map(|one| state.handle_event(one)).collect();
        assert!(effects.contains(&Effect::Lock));
    }
}

#[test]
fn no_recovery_code_is_made_during_a_passphrase_change() {
    for is_changing in [false, true] {
        let mut state = populated_state();
        state.handle_action(Action::Navigate(Page::Settings));
        if is_changing {
            state.handle_action(first_passphrase());
        }
        let mut window = crate::view::sized(state, [1280.0, 4000.0].into());
        click(&mut window, "Create");
        assert_eq!(window.state().state.recovery.busy, !is_changing);
    }
}

#[test]
fn files_that_are_attached_during_a_restart_arrive() {
    let mut state = populated_state();
    state.handle_action(Action::Restart);
    let add = OutboxAction::Add(vec!["/map.pdf".into()]);
    state.handle_action(Action::File(id(BOB), FileAction::Outbox(add)));
    state.handle_event(BackendEvent::Opened { shared: false });
    let item = Attachment::new("map.pdf".into(), 1, Source::Path("/map.pdf".into()), false);
    state.handle_event(BackendEvent::File(FileEvent::Added(id(BOB), vec![item], None)));
    assert_eq!(state.files.attached(&id(BOB)), 1);
}

#[test]
fn the_restore_form_does_not_dismiss_the_result_of_a_recovery() {
    let mut state = populated_state();
    state.recovery.outcome = Some(RecoveryOutcome::SheetVoid);
    state.handle_action(Action::Backup(BackupAction::OpenRestore));
    assert_eq!(state.recovery.outcome, Some(RecoveryOutcome::SheetVoid));
}
