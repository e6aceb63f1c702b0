//! The chat's output: an interactive terminal, plain lines or JSON.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use serde::Serialize;
use tortalk_client::{strings, time_format};
use tortalk_node::control::protocol::MessageLine;

use super::screen::Screen;
use crate::exit::Failure;
use crate::lines::message_lines;
use crate::output::{Output, Style};
use crate::text;

const DAY_MS: u64 = 86_400_000;
/// Maximum width of a text when it is quoted in a state update.
const QUOTE_COLUMNS: usize = 40;

pub(super) struct ChatSink {
    out: Output,
    /// Set when drawing on a terminal.
    screen: Option<Screen>,
}

impl ChatSink {
    pub(super) const fn new(out: Output) -> Self {
        Self { out, screen: None }
    }

    pub(super) fn is_json(&self) -> bool {
        self.out.is_json()
    }

    /// Switches to drawing on a terminal of this size.
    pub(super) fn enter(&mut self, columns: usize, rows: usize) {
        self.screen = Some(Screen::new(columns, rows));
    }

    /// Switches back to plain line output.
    pub(super) fn leave(&mut self) {
        self.screen = None;
    }

    pub(super) fn draw(&mut self, draw: impl FnOnce(&mut Screen) -> String) -> Result<(), Failure> {
        match &mut self.screen {
            Some(screen) => {
                let drawn = draw(screen);
                self.out.raw(&drawn)
            }
            None => Ok(()),
        }
    }

    /// Writes a JSON object, in JSON mode only.
    pub(super) fn object(&self, value: &impl Serialize) -> Result<(), Failure> {
        self.out.object(value)
    }

    /// Prints a status line. JSON consumers get events instead.
    pub(super) fn notice(&mut self, line: &str) -> Result<(), Failure> {
        if self.out.is_json() {
            return Ok(());
        }
        let line = self.out.paint(Style::Faint, &format!("— {}", text::one_line(line)));
        self.print(None, vec![line])
    }

    pub(super) fn message(&mut self, message: &MessageLine) -> Result<(), Failure> {
        if self.out.is_json() {
            return self.out.object(message);
        }
        let lines = self.lines(message);
        self.print(Some(&message.message_id), lines)
    }

    /// Shows a message's new state: redraws it in place, or appends a line if its position is
    /// unknown.
    pub(super) fn update_state(&mut self, message: &MessageLine) -> Result<(), Failure> {
        let first = message.text.as_deref().and_then(|text| text.lines().next()).unwrap_or("");
        let first = text::cut(&text::one_line(first), QUOTE_COLUMNS);
        let state = strings::state_of(message, &message.name);
        let appended = self.out.paint(Style::Faint, &format!("[{state}] {first}"));
        let lines = self.lines(message);
        match &mut self.screen {
            Some(screen) => {
                let drawn = screen.replace(&message.message_id, lines, appended);
                self.out.raw(&drawn)
            }
            None => self.out.line(&appended),
        }
    }

    fn lines(&self, message: &MessageLine) -> Vec<String> {
        let at = message.sent_at;
        let day = now() / DAY_MS == at / DAY_MS;
        let time = if day { time_format::time(at) } else { time_format::day_and_time(at) };
        message_lines(self.out, &self.out.paint(Style::Faint, &time), time.len(), message)
    }

    fn print(&mut self, id: Option<&str>, lines: Vec<String>) -> Result<(), Failure> {
        match &mut self.screen {
            Some(screen) => {
                let drawn = screen.print(id, lines);
                self.out.raw(&drawn)
            }
            None => lines.iter().try_for_each(|line| self.out.line(line)),
        }
    }
}

pub(super) fn now() -> u64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or(Duration::ZERO);
    u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
}
