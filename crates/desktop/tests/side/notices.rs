//! The lifetime of the notice at the top of the window.

use eframe::egui::Event;
use egui_kittest::kittest::Queryable as _;
use tortalk_desktop::state::{Action, Notice, NoticeKind, NoticeScope};

use crate::fixtures::populated_state;
use crate::view::{click, open, shows_text};

/// Ten seconds, at the harness's four frames per second.
const FRAMES: usize = 40;

#[test]
fn only_a_confirmation_that_the_user_could_see_expires() {
    for (tone, is_attended, stays) in [
        (NoticeKind::Success, true, false),
        (NoticeKind::Success, false, true),
        (NoticeKind::Info, true, true),
        (NoticeKind::Problem, true, true),
    ] {
        let mut state = populated_state();
        state.host.is_attended = is_attended;
        state.notice = Some(Notice { scope: NoticeScope::App, line: "A notice".into(), tone });
        let mut window = open(state);
        assert!(shows_text(&window, "A notice"), "{tone:?}");
        window.run_steps(FRAMES);
        assert_eq!(shows_text(&window, "A notice"), stays, "{tone:?}, attended: {is_attended}");
    }
}

#[test]
fn a_confirmation_does_not_move_the_page_and_stays_under_the_pointer() {
    let mut state = populated_state();
    state.host.is_attended = true;
    let mut window = open(state);
    let before = window.get_by_label("Select a chat").rect();
    let (scope, tone) = (NoticeScope::App, NoticeKind::Success);
    window.state_mut().state.notice = Some(Notice { scope, line: "A notice".into(), tone });
    window.run();
    assert_eq!(window.get_by_label("Select a chat").rect(), before);

    window.event(Event::PointerMoved(window.get_by_label("A notice").rect().center()));
    window.run_steps(FRAMES);
    click(&mut window, "Close");
    assert_eq!(window.state().actions, [Action::DismissNotice]);
}

#[test]
fn a_storage_error_outlasts_a_brief_recovery() {
    let (mut state, tone) = (populated_state(), NoticeKind::Problem);
    state.notice = Some(Notice { scope: NoticeScope::Store, line: "No room".into(), tone });
    let mut window = open(state);
    window.state_mut().state.notice = None;
    for is_shown in [true, false] {
        window.run_steps(FRAMES);
        assert_eq!(shows_text(&window, "No room"), is_shown);
    }
}
