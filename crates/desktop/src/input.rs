//! Ordered delivery of input events.
//!
//! egui hands every widget all events of a frame at once. After a stall, "yes", Enter, "no" would
//! reach the composer as one text, and text typed after Alt+Down would reach the previous
//! conversation. [`InputQueue`] spreads such a backlog over several frames, so that each command
//! takes effect before the next event is delivered.

use std::collections::VecDeque;
use std::time::{Duration, Instant};

use eframe::egui::{
    Context, DroppedFileHandle, Event, FullOutput, InputOptions, Key, OutputCommand, Plugin,
    RawInput,
};

/// Frames without keyboard input after a command: one to show the new view, and one for the
/// keyboard focus to arrive in it.
const SETTLE_FRAMES: u8 = 2;
/// The longest wait of the Up key, so that a node that hangs does not block all input.
const UP_WAIT_MAX: Duration = Duration::from_secs(3);

/// The egui plugin that holds events back until it is their turn.
#[derive(Default)]
pub(crate) struct InputQueue {
    pending: VecDeque<Event>,
    /// Files that were dropped on the window. They follow the pending events.
    dropped: Vec<DroppedFileHandle>,
    settle_frames: u8,
    /// True if the current frame delivers a key, text or a click.
    is_delivering: bool,
    /// True if the window holds such events back, because it has had no frame since they arrived.
    is_arriving: bool,
    /// Since when [`delay_up`] has been in effect.
    storing_since: Option<Instant>,
}

/// Sets whether Up has to wait, because the message that it would edit is still being stored.
pub(crate) fn delay_up(ctx: &Context, is_storing: bool) {
    ctx.with_plugin(|queue: &mut InputQueue| {
        queue.storing_since = is_storing.then(|| queue.storing_since.unwrap_or_else(Instant::now));
    });
}

/// Records the events that wait for the next frame, which a minimised window does not have.
pub(crate) fn announce(ctx: &Context, events: &[Event]) {
    ctx.with_plugin(|queue: &mut InputQueue| queue.is_arriving = has_action(events));
}

/// True while input is being applied that the user may have aimed at an earlier frame.
pub(crate) fn is_applying(ctx: &Context) -> bool {
    ctx.with_plugin(|queue: &mut InputQueue| {
        queue.is_arriving || queue.is_delivering || !queue.pending.is_empty()
    })
    .unwrap_or(false)
}

fn has_action(events: &[Event]) -> bool {
    events.iter().any(|event| class(event) != EventClass::Passive)
}

/// The batching rule for an event.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum EventClass {
    /// Motion, key releases and the like: may share a frame with anything.
    Passive,
    /// Inserts text: may share a frame with other text.
    Text,
    /// Moves the caret or edits at it: needs a frame of its own.
    Edit,
    /// May change the view or the focus: needs a frame of its own, and then time to settle.
    Command,
    /// A pointer button. egui hit-tests only the last pointer position of a frame.
    Button { pressed: bool },
}

impl Plugin for InputQueue {
    fn debug_name(&self) -> &'static str {
        "InputQueue"
    }

    fn input_hook(&mut self, ctx: &Context, input: &mut RawInput) {
        input.events.drain(..).for_each(|event| self.push(event));
        input.events = self.next_batch();
        (self.is_arriving, self.is_delivering) = (false, has_action(&input.events));
        self.dropped.append(&mut input.dropped_files);
        if self.pending.is_empty() && self.settle_frames == 0 {
            input.dropped_files = std::mem::take(&mut self.dropped);
        }
        // No widget has the focus in an unfocused window, so a queued Enter would be ignored.
        input.focused |= self.pending.contains(&Event::WindowFocused(false));
        // egui times a click from the frame of its press to that of its release, so one slow frame
        // would drop the click, and the text after it would go to the previous conversation.
        let is_release = |event: &Event| class(event) == EventClass::Button { pressed: false };
        let click_duration_max = if input.events.iter().any(is_release) {
            f64::INFINITY
        } else {
            InputOptions::default().max_click_duration
        };
        ctx.options_mut(|options| options.input_options.max_click_duration = click_duration_max);
    }

    fn output_hook(&mut self, _: &Context, output: &mut FullOutput) {
        output.platform_output.commands.iter().for_each(|command| self.update_pastes(command));
    }

    fn on_end_pass(&mut self, ui: &mut eframe::egui::Ui) {
        if !self.pending.is_empty() || self.settle_frames > 0 {
            ui.ctx().request_repaint();
        }
    }
}

impl InputQueue {
    fn push(&mut self, event: Event) {
        // Auto-repeat of a held key is compressed. Otherwise it could outrun the frame rate, and
        // the key would go on acting after its release.
        let is_repeat = matches!(event, Event::Key { pressed: true, .. })
            && class(&event) != EventClass::Text
            && self.pending.back() == Some(&event);
        // Elsewhere Alt takes part in typing characters. On Linux only AltGr does, which is no Alt.
        let has_alt = |key: &Event| {
            matches!(key, Event::Key { pressed: true, modifiers, .. }
            if modifiers.alt)
        };
        let is_shortcut = cfg!(target_os = "linux")
            && matches!(event, Event::Text(_))
            && self.pending.back().is_some_and(has_alt);
        if !is_repeat && !is_shortcut {
            self.pending.push_back(event);
        }
    }

    /// Gives the text that was just copied or highlighted to the pastes that are still queued. They
    /// have read the clipboard when they arrived, before the copy took effect.
    fn update_pastes(&mut self, command: &OutputCommand) {
        // After the user has left the window, another program may have supplied the content.
        let is_here = |event: &&mut Event| **event != Event::WindowFocused(false);
        for event in self.pending.iter_mut().take_while(is_here) {
            match (command, event) {
                (
                    OutputCommand::CopyText(new),
                    paste @ (Event::Paste(_) | Event::PasteImage(_)),
                ) => {
                    *paste = Event::Paste(new.clone());
                }
                (
                    OutputCommand::TextSelectionSettled(new),
                    Event::MiddleClickPaste { text, .. },
                ) => {
                    text.clone_from(new);
                }
                _ => {}
            }
        }
    }

    fn next_batch(&mut self) -> Vec<Event> {
        let is_settling = self.settle_frames > 0;
        self.settle_frames = self.settle_frames.saturating_sub(1);
        let mut batch = Vec::new();
        let mut has_text = false;
        while let Some(class) = self.pending.front().map(class) {
            let must_wait = match class {
                EventClass::Passive => {
                    self.pending[0] == Event::WindowFocused(false) && (is_settling || has_text)
                }
                EventClass::Text => is_settling,
                EventClass::Edit | EventClass::Command => is_settling || has_text,
                // A delay would turn a double click into two clicks.
                EventClass::Button { .. } => has_text,
            };
            let is_up =
                matches!(self.pending[0], Event::Key { key: Key::ArrowUp, pressed: true, .. });
            let is_storing = self.storing_since.is_some_and(|since| since.elapsed() < UP_WAIT_MAX);
            if must_wait || (is_up && is_storing) {
                break;
            }
            batch.extend(self.pending.pop_front());
            match class {
                EventClass::Passive => {}
                EventClass::Text => has_text = true,
                EventClass::Edit | EventClass::Button { pressed: true } => break,
                EventClass::Command | EventClass::Button { pressed: false } => {
                    self.settle_frames = SETTLE_FRAMES;
                    break;
                }
            }
        }
        batch
    }
}

fn class(event: &Event) -> EventClass {
    match event {
        Event::Text(_) | Event::Ime(_) | Event::Paste(_) => EventClass::Text,
        Event::Copy | Event::Cut | Event::MiddleClickPaste { .. } => EventClass::Edit,
        Event::PasteImage(_) | Event::AccessKitActionRequest(_) => EventClass::Command,
        Event::PointerButton { pressed, .. } => EventClass::Button { pressed: *pressed },
        Event::Key { key, pressed: true, modifiers, .. } => match key {
            Key::Enter | Key::Escape | Key::Tab | Key::Menu | Key::F10 => EventClass::Command,
            _ if modifiers.alt || modifiers.command => EventClass::Command,
            // These move the focus in a menu, and Up in an empty composer edits the last message.
            Key::ArrowUp | Key::ArrowDown => EventClass::Command,
            Key::ArrowLeft
            | Key::ArrowRight
            | Key::Home
            | Key::End
            | Key::PageUp
            | Key::PageDown
            | Key::Backspace
            | Key::Delete => EventClass::Edit,
            _ => EventClass::Text,
        },
        _ => EventClass::Passive,
    }
}

#[cfg(test)]
mod tests {
    use eframe::egui::{Modifiers, PointerButton, pos2};

    use super::*;

    fn key(key: Key, pressed: bool) -> Event {
        Event::Key { key, physical_key: None, pressed, repeat: false, modifiers: Modifiers::NONE }
    }

    fn frames(events: Vec<Event>) -> Vec<Vec<Event>> {
        let mut queue = InputQueue::default();
        events.into_iter().for_each(|event| queue.push(event));
        std::iter::from_fn(|| (!queue.pending.is_empty()).then(|| queue.next_batch())).collect()
    }

    #[test]
    fn text_is_batched_and_a_command_settles_before_more_text() {
        let text = |text: &str| Event::Text(text.to_owned());
        let enter = key(Key::Enter, true);
        let events = vec![text("y"), text("es"), enter.clone(), text("no")];
        let expected = [vec![text("y"), text("es")], vec![enter], vec![], vec![], vec![text("no")]];
        assert_eq!(frames(events), expected);
    }

    #[test]
    fn text_after_up_waits_for_the_edit_to_open() {
        let (up, text) = (key(Key::ArrowUp, true), Event::Text("a".to_owned()));
        assert_eq!(frames(vec![up.clone(), text.clone()]), [vec![up], vec![], vec![], vec![text]]);
    }

    #[test]
    fn up_and_the_text_after_it_wait_until_the_message_is_stored() {
        let up = key(Key::ArrowUp, true);
        let mut queue = InputQueue { storing_since: Some(Instant::now()), ..InputQueue::default() };
        queue.push(up.clone());
        queue.push(Event::Text("a".to_owned()));
        assert_eq!(queue.next_batch(), []);
        queue.storing_since = None;
        assert_eq!(queue.next_batch(), [up]);
    }

    #[test]
    fn a_click_counts_even_if_frames_are_slow() {
        let ctx = Context::default();
        ctx.add_plugin(InputQueue::default());
        let button = |pressed| Event::PointerButton {
            pos: pos2(5.0, 5.0),
            button: PointerButton::Primary,
            pressed,
            modifiers: Modifiers::NONE,
        };
        let mut is_clicked = false;
        for (time, events) in [(0.0, vec![button(true), button(false)]), (2.0, Vec::new())] {
            let input = RawInput { time: Some(time), events, ..RawInput::default() };
            let mut output = ctx.run_ui(input, |ui| {
                is_clicked |= ui.input(|input| input.pointer.primary_clicked())
            });
            output.textures_delta.clear();
        }
        assert!(is_clicked);
    }

    #[test]
    fn queued_pastes_follow_a_copy_until_the_user_leaves_the_window() {
        let events = |clipboard: &str, primary: &str| {
            let middle = Event::MiddleClickPaste { pos: pos2(0.0, 0.0), text: primary.into() };
            let elsewhere = Event::Paste("elsewhere".into());
            [Event::Paste(clipboard.into()), middle, Event::WindowFocused(false), elsewhere]
        };
        let pending = events("old", "old").into();
        let mut queue = InputQueue { pending, ..InputQueue::default() };
        queue.update_pastes(&OutputCommand::CopyText("copied".into()));
        queue.update_pastes(&OutputCommand::TextSelectionSettled("highlighted".into()));
        assert_eq!(queue.pending, events("copied", "highlighted"));
    }

    #[test]
    fn auto_repeat_is_compressed_and_separate_presses_are_kept() {
        let (down, up) = (key(Key::Backspace, true), key(Key::Backspace, false));
        let presses = |events| frames(events).concat().iter().filter(|e| **e == down).count();
        assert_eq!(presses(vec![down.clone(); 50]), 1);
        assert_eq!(presses(vec![down.clone(), up.clone(), down.clone(), up]), 2);
    }
}
