//! A double click or a held key must not act on what its first part has put on the screen.

use eframe::egui::{Event, Key, Modifiers, PointerButton, Rect};
use egui_kittest::Harness;
use tortalk_desktop::design::theme;
use tortalk_desktop::design::widgets::{ButtonKind, button};
use tortalk_desktop::state::{Action, Page};

use crate::fixtures::{BOB, id, populated_state};
use crate::view::open;

#[test]
fn a_double_click_does_not_pass_through_a_confirmation() {
    for confirmation in [ButtonKind::Danger, ButtonKind::Primary] {
        let builder = Harness::builder().with_step_dt(0.02).with_context_setup(theme::install);
        // The confirmation takes the place of the button that asks for it.
        let mut window = builder.build_ui_state(
            move |ui, (clicks, place): &mut (usize, Rect)| {
                let kind = if *clicks == 0 { ButtonKind::Secondary } else { confirmation };
                let response = button(ui, kind, None, "Delete", None);
                (*clicks, *place) = (*clicks + usize::from(response.clicked()), response.rect);
            },
            (0, Rect::ZERO),
        );
        let (pos, button, modifiers) =
            (window.state().1.center(), PointerButton::Primary, Modifiers::NONE);
        window.event(Event::PointerMoved(pos));
        for (pause, expected) in [(1, 1), (1, 1), (50, 2)] {
            window.run_steps(pause);
            for pressed in [true, false] {
                window.event(Event::PointerButton { pos, button, pressed, modifiers });
            }
            window.step();
            assert_eq!(window.state().0, expected);
        }
    }
}

#[test]
fn a_held_enter_does_not_send_a_draft() {
    let mut state = populated_state();
    state.handle_action(Action::Navigate(Page::Chat(id(BOB))));
    let mut window = open(state);
    let (key, modifiers) = (Key::Enter, Modifiers::NONE);
    let enter =
        |pressed, repeat| Event::Key { key, physical_key: None, pressed, repeat, modifiers };
    for (events, draft) in [
        ([enter(true, false), Event::Text("half".into()), enter(true, true)], "half"),
        ([enter(false, false), enter(true, false), enter(false, false)], ""),
    ] {
        for event in events {
            window.event(event);
            window.run();
        }
        assert_eq!(window.state().state.notes.draft(&id(BOB)), draft);
    }
}
