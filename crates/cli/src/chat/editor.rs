//! A line editor with history.

use std::mem::take;

use tui_input::{Input, InputRequest};

/// Maximum line length in bytes. It exceeds the message limit, so that a text truncated here is
/// never sent.
const LINE_BYTES_MAX: usize = 64 * 1024;
/// Maximum number of bytes kept of an escape sequence.
const SEQUENCE_BYTES_MAX: usize = 16;
/// Maximum number of history lines. History is kept only in memory.
const HISTORY_MAX: usize = 100;

/// The result of a key press.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Action {
    /// The line is complete.
    Enter(String),
    /// Ctrl-C on a non-empty line, which is moved to the history.
    Dropped,
    /// A paste of this many bytes does not fit. The line is unchanged.
    TooLong(usize),
    /// The line is full, and the latest input was discarded.
    Full,
    /// Ctrl-C or Ctrl-D on an empty line.
    Quit,
}

/// The current line and the parser state for an incomplete character, key or paste.
#[derive(Debug, Default)]
pub(super) struct Editor {
    line: Input,
    history: LineHistory,
    character: Vec<u8>,
    escape: Escape,
    paste: Option<Paste>,
}

#[derive(Debug, Default, PartialEq, Eq)]
enum Escape {
    #[default]
    None,
    /// After ESC.
    Begun,
    /// After ESC and `O`: one more byte follows.
    OneMore,
    /// After ESC and `[`.
    Sequence(Vec<u8>),
}

/// A bracketed paste in progress, up to the line limit.
#[derive(Debug, Default)]
struct Paste {
    text: String,
    bytes: usize,
}

impl Editor {
    /// Returns the text before and after the cursor.
    pub(super) fn text(&self) -> (&str, &str) {
        self.line.value().split_at(self.cursor_offset())
    }

    /// Restores an entered line. If the line is no longer empty, the text stays only in the
    /// history.
    pub(super) fn restore(&mut self, text: String) {
        if self.line.value().is_empty() {
            self.line = take(&mut self.line).with_value(text);
        }
    }

    /// Forgets all entered lines.
    pub(super) fn clear_history(&mut self) {
        self.history = LineHistory::default();
    }

    /// Processes bytes from the terminal.
    pub(super) fn feed(&mut self, bytes: &[u8]) -> Vec<Action> {
        let mut actions = Vec::new();
        let mut rest = bytes;
        while let Some((&byte, others)) = rest.split_first() {
            // An unbracketed paste arrives as many characters. Inserting them as one run is much
            // faster.
            let letters = |byte: &&u8| matches!(byte, 0x20..0x7f);
            let together =
                if self.is_typing() { rest.iter().take_while(letters).count() } else { 0 };
            if together > 1 {
                let (letters, behind) = rest.split_at(together);
                actions.extend(self.insert(&String::from_utf8_lossy(letters)));
                rest = behind;
            } else {
                actions.extend(self.byte(byte));
                rest = others;
            }
        }
        actions
    }

    /// True if no escape sequence, multi-byte character or paste is in progress.
    fn is_typing(&self) -> bool {
        self.escape == Escape::None && self.character.is_empty() && self.paste.is_none()
    }

    /// Returns the cursor position in bytes.
    fn cursor_offset(&self) -> usize {
        let text = self.line.value();
        text.char_indices().nth(self.line.cursor()).map_or(text.len(), |(at, _)| at)
    }

    fn byte(&mut self, byte: u8) -> Option<Action> {
        match take(&mut self.escape) {
            Escape::None => return self.key(byte),
            Escape::Begun => match byte {
                b'[' => self.escape = Escape::Sequence(Vec::new()),
                b'O' => self.escape = Escape::OneMore,
                0x1b => self.escape = Escape::Begun,
                // Alt-Enter inserts a line break.
                b'\r' | b'\n' => return self.push('\n'),
                b'b' => self.edit(InputRequest::GoToPrevWord),
                b'f' => self.edit(InputRequest::GoToNextWord),
                b'd' => self.edit(InputRequest::DeleteNextWord),
                0x08 | 0x7f => self.edit(InputRequest::DeletePrevWord),
                _ => {}
            },
            Escape::OneMore => self.on_cursor_key(byte, false),
            Escape::Sequence(mut sequence) => match byte {
                0x40..=0x7e => return self.sequence(&sequence, byte),
                0x20..=0x3f => {
                    if sequence.len() < SEQUENCE_BYTES_MAX {
                        sequence.push(byte);
                    }
                    self.escape = Escape::Sequence(sequence);
                }
                _ => {}
            },
        }
        None
    }

    /// Handles a CSI sequence, given its parameters and final byte.
    fn sequence(&mut self, numbers: &[u8], last: u8) -> Option<Action> {
        let mut numbers = numbers.split(|&byte| byte == b';');
        let key = numbers.next().unwrap_or_default();
        // Alt and Ctrl are bits of the modifier parameter minus one.
        let held = numbers.next().and_then(|held| core::str::from_utf8(held).ok()?.parse().ok());
        let by_word = held.is_some_and(|held: u8| held.wrapping_sub(1) & 0b110 != 0);
        match (key, last) {
            (b"200", b'~') => self.paste = Some(Paste::default()),
            (b"201", b'~') => return self.finish_paste(),
            (b"1" | b"7", b'~') => self.edit(InputRequest::GoToStart),
            (b"4" | b"8", b'~') => self.edit(InputRequest::GoToEnd),
            (b"3", b'~') if by_word => self.edit(InputRequest::DeleteNextWord),
            (b"3", b'~') => self.edit(InputRequest::DeleteNextChar),
            _ => self.on_cursor_key(last, by_word),
        }
        None
    }

    /// Handles an arrow key, Home or End.
    fn on_cursor_key(&mut self, key: u8, by_word: bool) {
        match key {
            b'A' => self.recall(LineHistory::older),
            b'B' => self.recall(LineHistory::newer),
            b'C' if by_word => self.edit(InputRequest::GoToNextWord),
            b'D' if by_word => self.edit(InputRequest::GoToPrevWord),
            b'C' => self.edit(InputRequest::GoToNextChar),
            b'D' => self.edit(InputRequest::GoToPrevChar),
            b'H' => self.edit(InputRequest::GoToStart),
            b'F' => self.edit(InputRequest::GoToEnd),
            _ => {}
        }
    }

    fn key(&mut self, byte: u8) -> Option<Action> {
        if byte >= 0x80 {
            return self.part_of_character(byte);
        }
        self.character.clear();
        match byte {
            0x1b => self.escape = Escape::Begun,
            b'\r' | b'\n' if self.paste.is_some() => return self.push('\n'),
            b'\t' => return self.push(' '),
            0x20..0x7f => return self.push(char::from(byte)),
            // Other control keys are ignored inside a paste.
            _ if self.paste.is_some() => {}
            b'\r' | b'\n' => return Some(Action::Enter(self.take_line())),
            0x03 if self.line.value().is_empty() => return Some(Action::Quit),
            0x03 => {
                self.take_line();
                return Some(Action::Dropped);
            }
            0x04 if self.line.value().is_empty() => return Some(Action::Quit),
            // Readline key bindings.
            0x01 => self.edit(InputRequest::GoToStart),
            0x02 => self.edit(InputRequest::GoToPrevChar),
            0x04 => self.edit(InputRequest::DeleteNextChar),
            0x05 => self.edit(InputRequest::GoToEnd),
            0x06 => self.edit(InputRequest::GoToNextChar),
            0x08 | 0x7f => self.edit(InputRequest::DeletePrevChar),
            0x0b => self.edit(InputRequest::DeleteTillEnd),
            0x0e => self.recall(LineHistory::newer),
            0x10 => self.recall(LineHistory::older),
            0x15 => self.edit(InputRequest::DeleteFromStart),
            0x17 => self.edit(InputRequest::DeletePrevWord),
            0x19 => self.edit(InputRequest::Yank),
            _ => {}
        }
        None
    }

    fn part_of_character(&mut self, byte: u8) -> Option<Action> {
        self.character.push(byte);
        match core::str::from_utf8(&self.character) {
            Ok(text) => {
                let character = text.chars().next();
                self.character.clear();
                // Ignore C1 control characters.
                return self.push(character.filter(|c| !c.is_control())?);
            }
            Err(error) if error.error_len().is_none() => {}
            Err(_) => self.character.clear(),
        }
        None
    }

    fn push(&mut self, character: char) -> Option<Action> {
        let bytes = character.len_utf8();
        if let Some(paste) = &mut self.paste {
            paste.bytes += bytes;
            if paste.bytes <= LINE_BYTES_MAX {
                paste.text.push(character);
            }
            return None;
        }
        self.insert(character.encode_utf8(&mut [0; 4]))
    }

    /// Inserts as much of a text at the cursor as fits.
    fn insert(&mut self, text: &str) -> Option<Action> {
        let room = LINE_BYTES_MAX.saturating_sub(self.line.value().len());
        let fits = &text[..text.floor_char_boundary(room)];
        let (before, after) = self.text();
        let cursor = self.line.cursor() + fits.chars().count();
        let line = [before, fits, after].concat();
        self.line = take(&mut self.line).with_value(line).with_cursor(cursor);
        (fits.len() < text.len()).then_some(Action::Full)
    }

    /// Inserts the completed paste, entirely or not at all.
    fn finish_paste(&mut self) -> Option<Action> {
        let paste = self.paste.take()?;
        if self.line.value().len() + paste.bytes > LINE_BYTES_MAX {
            return Some(Action::TooLong(paste.bytes));
        }
        self.insert(&paste.text)
    }

    fn edit(&mut self, request: InputRequest) {
        let _changed = self.line.handle(request);
    }

    /// Takes the current line and adds it to the history.
    fn take_line(&mut self) -> String {
        let text = self.line.value().to_owned();
        self.line = take(&mut self.line).with_value(String::new());
        self.history.push(&text);
        text
    }

    /// Replaces the current line with one from the history.
    fn recall(&mut self, which: impl FnOnce(&mut LineHistory, &str) -> Option<String>) {
        if let Some(text) = which(&mut self.history, self.line.value()) {
            self.line = take(&mut self.line).with_value(text);
        }
    }
}

/// The history of entered lines, oldest first.
#[derive(Debug, Default)]
struct LineHistory {
    lines: Vec<String>,
    /// The index of the recalled line, and the text typed before recalling it.
    shown: Option<(usize, String)>,
}

impl LineHistory {
    fn push(&mut self, line: &str) {
        self.shown = None;
        if line.trim().is_empty() || self.lines.last().is_some_and(|last| last == line) {
            return;
        }
        self.lines.push(line.to_owned());
        if self.lines.len() > HISTORY_MAX {
            self.lines.remove(0);
        }
    }

    fn older(&mut self, typed: &str) -> Option<String> {
        let at = self.shown.as_ref().map_or(self.lines.len(), |(at, _)| *at).checked_sub(1)?;
        let typed = self.shown.take().map_or_else(|| typed.to_owned(), |(_, typed)| typed);
        self.shown = Some((at, typed));
        self.lines.get(at).cloned()
    }

    fn newer(&mut self, _typed: &str) -> Option<String> {
        let (at, typed) = self.shown.take()?;
        let Some(line) = self.lines.get(at + 1) else { return Some(typed) };
        self.shown = Some((at + 1, typed));
        Some(line.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn typed(bytes: &[u8]) -> (String, Vec<Action>) {
        let mut whole = Editor::default();
        let actions = whole.feed(bytes);
        let mut single = Editor::default();
        let one_by_one: Vec<Action> = bytes.iter().flat_map(|byte| single.feed(&[*byte])).collect();
        assert_eq!(actions, one_by_one);
        assert_eq!(whole.text(), single.text());
        let (before, after) = whole.text();
        (format!("{before}{after}"), actions)
    }

    fn enter(text: &str) -> Action {
        Action::Enter(text.to_owned())
    }

    #[test]
    fn characters_and_corrections() {
        assert_eq!(typed("aé日\x7f".as_bytes()).0, "aé");
        assert_eq!(typed("ae\u{301}\x7f".as_bytes()).0, "a");
        assert_eq!(typed(b"one two \x17").0, "one ");
        assert_eq!(typed("日\u{3000}本\x17".as_bytes()).0, "日\u{3000}");
        assert_eq!(typed(b"one\x17\x17").0, "");
        assert_eq!(typed(b"one\x15two").0, "two");
        assert_eq!(typed(b"a\xffb\xc3c").0, "abc");
        assert_eq!(typed("a\u{9b}b".as_bytes()).0, "ab");
    }

    #[test]
    fn keys_go_to_a_place_in_the_line() {
        for (keys, text) in [
            ("ello\x1b[Hh\x1b[F!", "hello!"),
            ("ello\x1bOHh\x1bOF!", "hello!"),
            ("ello\x1b[1~h\x1b[4~!", "hello!"),
            ("ello\x01h\x05!", "hello!"),
            ("wörd\x1b[Dl", "wörld"),
            ("wörd\x1bODl\x1bOC.", "wörld."),
            ("wörd\x02l\x06.", "wörld."),
            ("one two\x1b[1;5Dand \x1b[1;5C.", "one and two."),
            ("one two\x1bband \x1bf.", "one and two."),
            ("hello\x1b[D\x1b[D\x1b[3~", "helo"),
            ("hello\x01\x04", "ello"),
            ("one two\x01\x1bd", "two"),
            ("one two\x01\x0b\x19\x19", "one twoone two"),
        ] {
            assert_eq!(typed(keys.as_bytes()).0, text, "{keys:?}");
        }
    }

    #[test]
    fn keys_without_a_meaning_leave_nothing_behind() {
        assert_eq!(typed(b"a\x1b[A\x1bOP\x1b[15~\x1b[1;5P\x1bxb\x0c").0, "ab");
    }

    #[test]
    fn enter_and_the_ends() {
        assert_eq!(typed(b"a\rb\n").1, [enter("a"), enter("b")]);
        assert_eq!(typed(b"a\x04").1, []);
        assert_eq!(typed(b"\x04").1, [Action::Quit]);
        assert_eq!(typed(b"a\x03\x03").1, [Action::Dropped, Action::Quit]);
    }

    #[test]
    fn earlier_lines_come_back_and_so_does_what_was_typed() {
        let (up, down) = ("\x1b[A", "\x1b[B");
        for (keys, text) in [
            (format!("one\rtwo\rthr{up}"), "two"),
            (format!("one\rtwo\rthr{up}{up}{up}"), "one"),
            (format!("one\rtwo\rthr{up}{up}{down}"), "two"),
            (format!("one\rtwo\rthr{up}{up}{down}{down}ee"), "three"),
            ("one\r\x10 more".to_owned(), "one more"),
            // A line cleared by Ctrl-C can be recalled.
            (format!("one\x03{up}"), "one"),
            (format!("{up}{down}a{down}"), "a"),
        ] {
            assert_eq!(typed(keys.as_bytes()).0, text, "{keys:?}");
        }
    }

    #[test]
    fn a_pasted_text_is_one_message() {
        assert_eq!(typed(b"\x1b[200~a\rb\x1b[201~c\r").1, [enter("a\nbc")]);
        assert_eq!(typed(b"ad\x1b[D\x1b[200~b\x03c\x1b[201~").0, "abcd");
    }

    #[test]
    fn overlong_input_is_not_truncated_silently() {
        let long = "x".repeat(LINE_BYTES_MAX + 1);
        let (text, actions) = typed(format!("a\x1b[200~{long}\x1b[201~b").as_bytes());
        assert_eq!((&*text, actions), ("ab", vec![Action::TooLong(long.len())]));
        let mut full = Editor::default();
        full.restore("x".repeat(LINE_BYTES_MAX));
        assert_eq!(full.feed(b"y"), [Action::Full]);
    }
}
