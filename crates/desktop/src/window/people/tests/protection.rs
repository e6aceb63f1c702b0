//! The first start's choice of protection, and the screens of the system's key store.

use tortalk_client::profiles::KeyStoreFault;

use super::*;
use crate::state::{ProtectionAction, ProtectionChoice, ProtectionEvent};

fn welcome() -> State {
    at(ProfileStage::Welcome { busy: false, trouble: None })
}

fn without_key(fault: KeyStoreFault) -> State {
    let mut state = State::default();
    for event in [ProtectionEvent::NoKey(fault), ProtectionEvent::UsesKeyStore(true)] {
        state.handle_event(BackendEvent::Protection(event));
    }
    state.handle_event(BackendEvent::Stage(ProfileStage::Locked { busy: false, wrong: false }));
    state
}

#[test]
fn the_first_start_takes_a_name_and_a_passphrase_by_keyboard() {
    let mut window = window(welcome(), "en", USUAL);
    window.run();
    press(&mut window, Key::Enter);
    assert!(shows_text(&window, "Enter a name"));
    write(&mut window, " Ada ");
    assert!(!shows_text(&window, "Enter a name"));
    // A repeated Enter does not leave the profile unprotected.
    for _ in 0..4 {
        press(&mut window, Key::Enter);
    }
    assert!(window.state().actions.is_empty());
    tab_to(&mut window, "New passphrase");
    write(&mut window, "tin kettle");
    press(&mut window, Key::Tab);
    write(&mut window, "tin");
    press(&mut window, Key::Enter);
    assert!(window.state().actions.is_empty());
    write(&mut window, " kettle");
    press(&mut window, Key::Enter);
    let choice = ProtectionChoice::Passphrase(Secret::new("tin kettle".into()));
    assert_eq!(window.state().actions, [Action::CreateProfile("Ada".into(), choice)]);
    // A second Enter does not create a second profile.
    press(&mut window, Key::Enter);
    assert_eq!(window.state().actions.len(), 1);
}

#[test]
fn a_key_store_that_does_not_answer_offers_a_retry_and_no_deletion() {
    for fault in [KeyStoreFault::Unavailable, KeyStoreFault::Locked] {
        let mut window = window(without_key(fault), "en", USUAL);
        window.run();
        assert!(shows_text(&window, "Your chats are unchanged"));
        assert!(!shows_text(&window, "I have lost my recovery code"));
        press(&mut window, Key::Enter);
        assert_eq!(window.state().actions, [Action::Protection(ProtectionAction::AskKeyStore)]);
    }
}

#[test]
fn the_screens_of_protection_fit_into_small_windows() {
    for language in ["en", "de", "ru", "my"] {
        for state in [with(Dialog::Protect), without_key(KeyStoreFault::KeyMissing)] {
            let mut window = window(state, language, SMALL);
            window.run_steps(2);
            fits(&window, language);
        }
    }
}
