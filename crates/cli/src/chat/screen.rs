//! Terminal rendering: the messages, with the input line below them.
//!
//! When a message's state changes, it is redrawn in place along with everything below it. This
//! requires knowing the row count of each entry. If that is unknown, the change is appended
//! instead.

use unicode_width::UnicodeWidthChar as _;

use crate::text;

/// Maximum number of entries that can still be redrawn.
const ENTRIES_MAX: usize = 200;
const PROMPT: &str = "> ";
/// Escape sequences that save and restore the cursor position.
const SAVE_CURSOR: &str = "\x1b7";
const RESTORE_CURSOR: &str = "\x1b8";

/// A model of the terminal's contents.
#[derive(Debug)]
pub(super) struct Screen {
    columns: usize,
    rows: usize,
    entries: Vec<Entry>,
    /// The input before and after the cursor.
    typed: (String, String),
    /// The prompt prefix, shown while a warning applies.
    mark: &'static str,
}

#[derive(Debug)]
struct Entry {
    id: Option<String>,
    lines: Vec<String>,
}

impl Screen {
    pub(super) const fn new(columns: usize, rows: usize) -> Self {
        Self { columns, rows, entries: Vec::new(), typed: (String::new(), String::new()), mark: "" }
    }

    /// Draws lines above the input line.
    pub(super) fn print(&mut self, id: Option<&str>, lines: Vec<String>) -> String {
        let drawn = format!("\r\x1b[J{}{}", joined(&lines), self.prompt_line());
        self.entries.push(Entry { id: id.map(str::to_owned), lines });
        if self.entries.len() > ENTRIES_MAX {
            self.entries.remove(0);
        }
        drawn
    }

    /// Redraws an entry with new lines. Prints `appended` instead if its position is unknown or has
    /// scrolled off the screen.
    pub(super) fn replace(&mut self, id: &str, lines: Vec<String>, appended: String) -> String {
        self.redraw(id, lines).unwrap_or_else(|| self.print(None, vec![appended]))
    }

    /// Redraws an entry with new lines, unless its position is unknown or has scrolled off the
    /// screen.
    pub(super) fn redraw(&mut self, id: &str, lines: Vec<String>) -> Option<String> {
        // Forget those entries for good, because they would seem visible after this one shrinks.
        self.entries.drain(..self.first_visible());
        let index = self.entries.iter().rposition(|entry| entry.id.as_deref() == Some(id))?;
        let rows = self.rows_from(index)?;
        self.entries[index].lines = lines;
        let below: String =
            self.entries[index..].iter().map(|entry| joined(&entry.lines)).collect();
        Some(format!("\r\x1b[{rows}A\x1b[J{below}{}", self.prompt_line()))
    }

    /// Returns the ids of the entries that can be redrawn.
    pub(super) fn visible_ids(&self) -> Vec<String> {
        self.entries[self.first_visible()..].iter().filter_map(|entry| entry.id.clone()).collect()
    }

    /// Draws the input line, with the cursor between its two parts.
    pub(super) fn prompt(&mut self, (before, after): (&str, &str)) -> String {
        self.typed = (shown(before), shown(after));
        format!("\r\x1b[J{}", self.prompt_line())
    }

    /// Sets or clears the prompt prefix.
    pub(super) fn mark(&mut self, mark: &'static str) -> String {
        self.mark = mark;
        format!("\r\x1b[J{}", self.prompt_line())
    }

    /// Handles a resize. The terminal has reflowed its contents, so all entry positions are lost.
    pub(super) fn resize(&mut self, columns: usize, rows: usize) -> String {
        (self.columns, self.rows) = (columns, rows);
        self.entries.clear();
        format!("\r\x1b[J{}", self.prompt_line())
    }

    /// Erases the input line.
    pub(super) fn leave(&mut self) -> String {
        "\r\x1b[J".to_owned()
    }

    /// Returns the index of the first entry whose position is known and on the screen.
    fn first_visible(&self) -> usize {
        let mut rows = 0;
        let is_hidden = |entry: &Entry| {
            let own: Option<usize> =
                entry.lines.iter().map(|line| rows_of(line, self.columns)).sum();
            rows += own.unwrap_or(self.rows);
            rows >= self.rows
        };
        self.entries.iter().rposition(is_hidden).map_or(0, |index| index + 1)
    }

    /// Returns the number of rows from an entry to the input line.
    fn rows_from(&self, index: usize) -> Option<usize> {
        let lines = self.entries[index..].iter().flat_map(|entry| &entry.lines);
        lines.map(|line| rows_of(line, self.columns)).sum()
    }

    /// Renders the input around the cursor, on exactly one row.
    fn prompt_line(&self) -> String {
        let (before, after) = &self.typed;
        // Some terminals draw a character wider than its declared width.
        let room = self.columns.saturating_sub(self.mark.len() + PROMPT.len() + 4);
        let whole: usize = before.chars().map(width).sum();
        // Keep some text after the cursor visible, even if there is a lot before it.
        let after = &after[..fitting(after.chars(), room.saturating_sub(whole).max(room / 3))];
        let left = room - after.chars().map(width).sum::<usize>();
        let before = &before[before.len() - fitting(before.chars().rev(), left)..];
        let typed = format!("{}{PROMPT}{before}", self.mark);
        if after.is_empty() {
            typed
        } else {
            format!("{typed}{SAVE_CURSOR}{after}{RESTORE_CURSOR}")
        }
    }
}

/// Converts a text to a single row.
fn shown(text: &str) -> String {
    text::one_line(&text.replace('\n', "⏎"))
}

fn width(c: char) -> usize {
    c.width().unwrap_or(0).max(1)
}

/// Returns the byte length of the characters that fit in `columns`.
fn fitting(characters: impl Iterator<Item = char>, columns: usize) -> usize {
    let ends = characters.scan(0, |taken, c| {
        *taken += width(c);
        Some((*taken, c.len_utf8()))
    });
    ends.take_while(|(taken, _)| *taken <= columns).map(|(_, bytes)| bytes).sum()
}

fn joined(lines: &[String]) -> String {
    lines.iter().map(|line| format!("{line}\r\n")).collect()
}

/// Returns the number of rows that a line takes, ignoring colour codes. `None` if terminals
/// disagree.
fn rows_of(line: &str, columns: usize) -> Option<usize> {
    let mut plain = String::with_capacity(line.len());
    let mut in_colour = false;
    for c in line.chars() {
        match c {
            '\x1b' => in_colour = true,
            'm' if in_colour => in_colour = false,
            c if !in_colour => plain.push(c),
            _ => {}
        }
    }
    text::columns(&plain)?;
    let (mut rows, mut at) = (1, 0);
    for width in plain.chars().filter_map(|c| c.width()) {
        // A character that does not fit wraps to the next row.
        if at + width > columns {
            rows += 1;
            at = 0;
        }
        at += width;
    }
    Some(rows)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A minimal terminal emulator, covering what the screen uses.
    struct FakeTerminal {
        columns: usize,
        rows: Vec<String>,
        row: usize,
        column: usize,
        noted: (usize, usize),
    }

    impl FakeTerminal {
        fn new(columns: usize) -> Self {
            Self { columns, rows: vec![String::new()], row: 0, column: 0, noted: (0, 0) }
        }

        fn feed(&mut self, drawn: &str) {
            let mut rest = drawn;
            while let Some(c) = rest.chars().next() {
                if let Some(after) = rest.strip_prefix("\x1b[J") {
                    self.rows.truncate(self.row + 1);
                    let kept: String = self.rows[self.row].chars().take(self.column).collect();
                    self.rows[self.row] = kept;
                    rest = after;
                } else if let Some(after) = rest.strip_prefix(SAVE_CURSOR) {
                    self.noted = (self.row, self.column);
                    rest = after;
                } else if let Some(after) = rest.strip_prefix(RESTORE_CURSOR) {
                    (self.row, self.column) = self.noted;
                    rest = after;
                } else if let Some(after) = rest.strip_prefix("\x1b[") {
                    let end = after.find('A').expect("the only other sequence");
                    self.row -= after[..end].parse::<usize>().expect("rows");
                    rest = &after[end + 1..];
                } else {
                    rest = &rest[c.len_utf8()..];
                    match c {
                        '\r' => self.column = 0,
                        '\n' => self.next_row(),
                        c => {
                            if self.column == self.columns {
                                self.next_row();
                                self.column = 0;
                            }
                            self.rows[self.row].push(c);
                            self.column += 1;
                        }
                    }
                }
            }
        }

        fn next_row(&mut self) {
            self.row += 1;
            if self.rows.len() == self.row {
                self.rows.push(String::new());
            }
        }
    }

    fn lines(text: &str) -> Vec<String> {
        vec![text.to_owned()]
    }

    #[test]
    fn a_changed_state_is_drawn_in_its_place_also_when_rows_change() {
        let (mut screen, mut paper) = (Screen::new(10, 24), FakeTerminal::new(10));
        paper.feed(&screen.print(Some("a"), lines("0123456 [q]")));
        paper.feed(&screen.print(None, lines("other")));
        paper.feed(&screen.prompt(("hel", "")));
        assert_eq!(paper.rows, ["0123456 [q", "]", "other", "> hel"]);
        paper.feed(&screen.replace("a", lines("0123456 []"), "+".into()));
        assert_eq!(paper.rows, ["0123456 []", "other", "> hel"]);
        paper.feed(&screen.replace("a", lines("0123456 [delivered]"), "+".into()));
        assert_eq!(paper.rows, ["0123456 [d", "elivered]", "other", "> hel"]);
        paper.feed(&screen.leave());
        assert_eq!(paper.rows, ["0123456 [d", "elivered]", "other", ""]);
    }

    #[test]
    fn an_entry_with_unknown_position_is_appended() {
        let (mut screen, mut paper) = (Screen::new(20, 3), FakeTerminal::new(20));
        paper.feed(&screen.print(Some("a"), lines("first [q]")));
        paper.feed(&screen.print(None, lines("second")));
        paper.feed(&screen.print(None, lines("third")));
        // Its row has scrolled off the screen.
        paper.feed(&screen.replace("a", lines("first [d]"), "+ first".into()));
        assert_eq!(paper.rows, ["first [q]", "second", "third", "+ first", "> "]);
        assert!(screen.replace("b", lines("x"), "+ b".into()).contains("+ b"));
        screen.print(Some("c"), lines("e\u{301} [q]"));
        assert!(screen.replace("c", lines("x"), "+ c".into()).contains("+ c"));
        screen.print(Some("d"), lines("x"));
        screen.resize(30, 3);
        assert!(screen.replace("d", lines("y"), "+ d".into()).contains("+ d"));
    }

    #[test]
    fn what_is_typed_takes_one_row() {
        let (mut screen, mut paper) = (Screen::new(12, 24), FakeTerminal::new(12));
        paper.feed(&screen.prompt(("0123456789abc\ndef\x1b", "")));
        assert_eq!(paper.rows, ["> c⏎def\u{fffd}"]);
    }

    #[test]
    fn the_cursor_is_where_it_is_typed_whatever_is_around_it() {
        for (before, after, row, column) in [
            ("he", "llo", "> hello", 4),
            ("", "hello", "> hello", 2),
            ("日本", "語", "> 日本語", 4),
            ("0123456789", "", "> 456789", 8),
            ("0123456789", "abcdef", "> 6789ab", 6),
            ("01", "23456789", "> 012345", 4),
            ("", "0123456789", "> 012345", 2),
        ] {
            let (mut screen, mut paper) = (Screen::new(12, 24), FakeTerminal::new(12));
            paper.feed(&screen.prompt((before, after)));
            assert_eq!((&*paper.rows[0], paper.column), (row, column), "{before}|{after}");
            // New output appears above the input line.
            paper.feed(&screen.print(None, lines("other")));
            assert_eq!(
                (&paper.rows[..], paper.column),
                (&["other", row].map(str::to_owned)[..], column)
            );
        }
    }

    #[test]
    fn a_mark_stays_in_front_of_what_is_typed() {
        let (mut screen, mut paper) = (Screen::new(20, 24), FakeTerminal::new(20));
        paper.feed(&screen.prompt(("hello", "")));
        paper.feed(&screen.mark("[alone] "));
        paper.feed(&screen.print(None, lines("other")));
        paper.feed(&screen.prompt(("hello there", "")));
        assert_eq!(paper.rows, ["other", "[alone] >  there"]);
        paper.feed(&screen.mark(""));
        assert_eq!(paper.rows, ["other", "> hello there"]);
    }

    #[test]
    fn colours_take_no_columns() {
        assert_eq!(rows_of("\x1b[31mabc\x1b[0m", 3), Some(1));
        assert_eq!(rows_of("日本", 3), Some(2));
        assert_eq!(rows_of("", 3), Some(1));
    }
}
