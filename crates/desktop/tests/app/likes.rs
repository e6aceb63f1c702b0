//! Tests for user preferences and the system defaults behind them.

use tortalk_desktop::prefs::{Animations, Prefs};
use tortalk_desktop::state::{Action, Machine, News};

use crate::support::{Window, settings};

#[test]
fn things_move_as_the_system_says_unless_somebody_has_chosen() {
    let home = tempfile::tempdir().expect("a folder");
    settings(&home.path().join("alice"), None);
    let mut window = Window::open(home.path(), "alice");
    window.wait_for("Your name");
    window.hear(News::LessMotion(false));
    assert!(window.moves());
    window.hear(News::LessMotion(true));
    assert!(!window.moves());
    for (animations, moves) in
        [(Animations::On, true), (Animations::Off, false), (Animations::System, false)]
    {
        let prefs = Prefs { animations, ..window.app().state().prefs.clone() };
        window.act(Action::Machine(Machine::Prefs(Box::new(prefs))));
        assert_eq!(window.moves(), moves, "{animations:?}");
    }
}
