//! Tests for user preferences and the system defaults behind them.

use tortalk_desktop::prefs::{Animations, Prefs};
use tortalk_desktop::state::{Action, BackendEvent, Page, PlatformCommand};
use tortalk_desktop::system::tray;

use crate::failures::friends;
use crate::support::{Window, settings};

#[test]
fn animations_follow_the_system_unless_overridden() {
    let home = tempfile::tempdir().expect("a folder");
    settings(&home.path().join("alice"), None);
    let mut window = Window::open(home.path(), "alice");
    window.wait_for("Your name");
    window.inject_event(BackendEvent::ReducedMotion(false));
    assert!(window.animates());
    window.inject_event(BackendEvent::ReducedMotion(true));
    assert!(!window.animates());
    for (animations, moves) in
        [(Animations::On, true), (Animations::Off, false), (Animations::System, false)]
    {
        let prefs = Prefs { animations, ..window.app().state().prefs.clone() };
        window.act(Action::Platform(PlatformCommand::Prefs(Box::new(prefs))));
        assert_eq!(window.animates(), moves, "{animations:?}");
    }
}

#[test]
fn paused_notifications_are_resumed_in_the_settings() {
    let home = tempfile::tempdir().expect("a folder");
    let (mut alice, _bob) = friends(home.path(), "alice");
    alice.inject_event(BackendEvent::Tray(tray::Event::Pause));
    alice.act(Action::Navigate(Page::Settings));
    alice.wait_for("Notifications are paused");
    alice.activate("Resume notifications");
    alice.until("the end of the pause", |alice| !alice.app().state().host.notifications_paused);
}
