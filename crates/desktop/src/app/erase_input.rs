//! Recognises the shortcut and the gesture of "Erase at once" in the raw input, before any view,
//! dialog or backlog of input can take it.

use std::time::{Duration, Instant};

use eframe::egui::{Event, Key, Modifiers, PointerButton, Pos2, Rect};

use crate::state::EraseTrigger;

/// The longest time from the press to the release.
const STROKE_DURATION_MAX: Duration = Duration::from_secs(4);
/// The share of the window's width and height that counts as a corner.
const CORNER_SHARE: f32 = 0.25;
/// The corners of a Z, as (is right, is bottom).
const STROKE: [(bool, bool); 4] = [(false, false), (true, false), (false, true), (true, true)];

#[derive(Default)]
pub(super) struct EraseInput {
    /// Raw input does not mark auto-repeat.
    is_key_down: bool,
    /// The start of the stroke, and the index of the last corner that it has reached.
    stroke: Option<(Instant, usize)>,
}

impl EraseInput {
    pub(super) fn feed(
        &mut self,
        event: &Event,
        window: Rect,
        now: Instant,
    ) -> Option<EraseTrigger> {
        match *event {
            // A function key is the same on every layout, and types nothing with AltGr.
            Event::Key { key: Key::F12, pressed, modifiers, .. } => {
                let is_new = !std::mem::replace(&mut self.is_key_down, pressed) && pressed;
                let is_chord = modifiers.matches_exact(Modifiers::COMMAND | Modifiers::SHIFT);
                return (is_new && is_chord).then_some(EraseTrigger::Shortcut);
            }
            Event::PointerButton { button: PointerButton::Primary, pressed, pos, .. } => {
                let (stroke, at) = (self.stroke.take(), corner(window, pos));
                if pressed {
                    self.stroke = (at == Some(STROKE[0])).then_some((now, 0));
                } else if let Some((began, 3)) = stroke {
                    let is_complete = at == Some(STROKE[3]) && now - began <= STROKE_DURATION_MAX;
                    return is_complete.then_some(EraseTrigger::Gesture);
                }
            }
            Event::PointerMoved(pos) => {
                if let (Some((began, reached)), Some(at)) = (self.stroke, corner(window, pos)) {
                    let is_here = |index: &usize| STROKE.get(*index) == Some(&at);
                    let index = [reached, reached + 1].into_iter().find(is_here);
                    self.stroke = index.map(|index| (began, index));
                }
            }
            Event::WindowFocused(false) => *self = Self::default(),
            _ => {}
        }
        None
    }
}

/// A position beyond the window's edge belongs to the corner there.
fn corner(window: Rect, pos: Pos2) -> Option<(bool, bool)> {
    let share = (pos - window.min) / window.size();
    let side = |share: f32| ((share - 0.5).abs() >= 0.5 - CORNER_SHARE).then_some(share > 0.5);
    side(share.x).zip(side(share.y))
}

#[cfg(test)]
mod tests {
    use eframe::egui::pos2;

    use super::*;

    const WINDOW: Rect = Rect::from_min_max(Pos2::ZERO, pos2(100.0, 100.0));

    fn count_triggers(events: &[Event], step: Duration) -> usize {
        let (mut input, start) = (EraseInput::default(), Instant::now());
        let timed = events.iter().zip(0..);
        timed.filter_map(|(event, n)| input.feed(event, WINDOW, start + step * n)).count()
    }

    #[test]
    fn only_a_new_press_of_the_exact_chord_is_the_shortcut() {
        let chord = Modifiers::COMMAND | Modifiers::SHIFT;
        for (keys, expected) in [
            (&[(Key::F12, chord), (Key::F12, chord)][..], 1),
            (&[(Key::F12, Modifiers::NONE), (Key::F12, chord)], 0),
            (&[(Key::F12, Modifiers::COMMAND)], 0),
            (&[(Key::F12, Modifiers::SHIFT)], 0),
            (&[(Key::F12, chord | Modifiers::ALT)], 0),
            (&[(Key::F11, chord), (Key::Delete, chord)], 0),
        ] {
            let press = |&(key, modifiers): &(Key, Modifiers)| Event::Key {
                key,
                physical_key: Some(key),
                pressed: true,
                repeat: false,
                modifiers,
            };
            let events: Vec<_> = keys.iter().map(press).collect();
            assert_eq!(count_triggers(&events, Duration::ZERO), expected, "{keys:?}");
        }
    }

    #[test]
    fn only_a_quick_z_from_corner_to_corner_is_the_gesture() {
        let (a, b, c, d) = (pos2(9.0, 9.0), pos2(120.0, 9.0), pos2(9.0, 90.0), pos2(90.0, 90.0));
        let middle = WINDOW.center();
        for (path, step_ms, expected) in [
            (&[a, b, middle, c, d][..], 100, 1),
            (&[a, b, middle, c, d], 1000, 0),
            (&[a, d], 100, 0),
            (&[a, b, d, c, d], 100, 0),
            (&[a, b, a, b, c, d], 100, 0),
            (&[middle, a, b, c, d], 100, 0),
            (&[a, b, c, d, middle], 100, 0),
        ] {
            let button = |pos, pressed| Event::PointerButton {
                pos,
                button: PointerButton::Primary,
                pressed,
                modifiers: Modifiers::NONE,
            };
            let mut events: Vec<_> = path.iter().copied().map(Event::PointerMoved).collect();
            assert_eq!(count_triggers(&events, Duration::ZERO), 0);
            events.insert(0, button(path[0], true));
            events.push(button(path[path.len() - 1], false));
            let step = Duration::from_millis(step_ms);
            assert_eq!(count_triggers(&events, step), expected, "{path:?}");
        }
    }
}
