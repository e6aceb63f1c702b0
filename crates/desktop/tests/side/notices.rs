//! The lifetime of the notice at the top of the window.

use eframe::egui::{Event, pos2};
use tortalk_desktop::state::{Notice, NoticeKind, NoticeScope};

use crate::fixtures::populated_state;
use crate::view::{open, shows_text};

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
        state.is_attended = is_attended;
        state.notice = Some(Notice { scope: NoticeScope::App, line: "A notice".into(), tone });
        let mut window = open(state);
        assert!(shows_text(&window, "A notice"), "{tone:?}");
        window.run_steps(FRAMES);
        assert_eq!(shows_text(&window, "A notice"), stays, "{tone:?}, attended: {is_attended}");
    }
}

#[test]
fn a_confirmation_does_not_move_the_page_under_a_moving_pointer() {
    let mut state = populated_state();
    state.is_attended = true;
    let (scope, tone) = (NoticeScope::App, NoticeKind::Success);
    state.notice = Some(Notice { scope, line: "A notice".into(), tone });
    let mut window = open(state);
    // Ten seconds of movement, which is longer than the lifetime of the notice.
    for frame in 0..400_u16 {
        window.input_mut().time = Some(2.0 + 0.025 * f64::from(frame));
        window.event(Event::PointerMoved(pos2(400.0 + f32::from(frame), 400.0)));
        window.step();
    }
    assert!(shows_text(&window, "A notice"));
}
