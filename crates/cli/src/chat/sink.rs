//! The chat's output: an interactive terminal, plain lines or JSON.

use std::collections::BTreeMap;

use serde::Serialize;
use tortalk_client::time_format;
use tortalk_node::control::protocol::TimelineItem;

use super::screen::Screen;
use crate::clock::now;
use crate::exit::Failure;
use crate::items::FlatItem;
use crate::lines::{message_lines, message_state_label, preview};
use crate::output::{Output, Style};
use crate::text;

const DAY_MS: u64 = 86_400_000;

pub(super) struct ChatSink {
    out: Output,
    /// Set when drawing on a terminal.
    screen: Option<Screen>,
    /// The target of each reply on the screen, by the id of the reply.
    quoted: BTreeMap<String, String>,
}

impl ChatSink {
    pub(super) const fn new(out: Output) -> Self {
        Self { out, screen: None, quoted: BTreeMap::new() }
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
        self.styled_notice(Style::Faint, line)
    }

    pub(super) fn styled_notice(&mut self, style: Style, line: &str) -> Result<(), Failure> {
        if self.out.is_json() {
            return Ok(());
        }
        let line = self.out.paint(style, &format!("— {}", text::one_line(line)));
        self.print(None, vec![line])
    }

    pub(super) fn message(&mut self, item: &TimelineItem) -> Result<(), Failure> {
        if self.out.is_json() {
            return self.out.object(&FlatItem::new(item));
        }
        let id = &item.message.message_id;
        if let Some(quote) = &item.reply_to {
            let visible = self.visible_ids();
            self.quoted.retain(|reply, _| visible.contains(reply));
            self.quoted.insert(id.clone(), quote.message_id.clone());
        }
        self.print(Some(id), self.lines(item))
    }

    /// Shows a message's new state: redraws it in place, or appends a line if its position is
    /// unknown.
    pub(super) fn update_state(&mut self, item: &TimelineItem) -> Result<(), Failure> {
        let appended = format!("[{}] {}", message_state_label(&item.message), preview(item));
        let appended = self.out.paint(Style::Faint, &appended);
        let lines = self.lines(item);
        match &mut self.screen {
            Some(screen) => {
                let drawn = screen.replace(&item.message.message_id, lines, appended);
                self.out.raw(&drawn)
            }
            None => self.out.line(&appended),
        }
    }

    /// Redraws a message in place. Returns false if it is not on the screen.
    pub(super) fn redraw(&mut self, item: &TimelineItem) -> Result<bool, Failure> {
        self.redraw_lines(&item.message.message_id, self.lines(item))
    }

    /// Replaces a deleted message with a notice. Returns false if it is not on the screen.
    pub(super) fn erase(&mut self, id: &str) -> Result<bool, Failure> {
        self.redraw_lines(id, vec![self.out.paint(Style::Faint, "— (deleted)")])
    }

    /// Returns the ids of the messages that can be redrawn.
    pub(super) fn visible_ids(&self) -> Vec<String> {
        self.screen.as_ref().map(Screen::visible_ids).unwrap_or_default()
    }

    /// Returns the ids of the recent messages that quote this one.
    pub(super) fn replies_to(&self, id: &str) -> Vec<String> {
        let replies = self.quoted.iter().filter(|(_, target)| *target == id);
        replies.map(|(reply, _)| reply.clone()).collect()
    }

    fn redraw_lines(&mut self, id: &str, lines: Vec<String>) -> Result<bool, Failure> {
        match self.screen.as_mut().and_then(|screen| screen.redraw(id, lines)) {
            Some(drawn) => self.out.raw(&drawn).map(|()| true),
            None => Ok(false),
        }
    }

    fn lines(&self, item: &TimelineItem) -> Vec<String> {
        let at = item.time();
        let day = now() / DAY_MS == at / DAY_MS;
        let time = if day { time_format::time(at) } else { time_format::day_and_time(at) };
        message_lines(self.out, &time, item)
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
