//! Parses control port output into messages.

/// Maximum bytes kept per message. The excess is discarded.
pub(crate) const TEXT_BYTES_MAX: usize = 64 * 1024;

/// The status code of an asynchronous event.
const EVENT: u16 = 650;

/// A reply or an event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Message {
    /// 250 means success, 650 an event.
    pub(crate) code: u16,
    /// The lines without their codes. Data lines are appended to the line that introduced them,
    /// each after a newline.
    pub(crate) lines: Vec<String>,
}

impl Message {
    /// Returns true for an asynchronous event.
    pub(crate) fn is_event(&self) -> bool {
        self.code == EVENT
    }

    /// Returns true for a success reply.
    pub(crate) fn is_success(&self) -> bool {
        (250..260).contains(&self.code)
    }

    /// Returns the value after `key=` in a `GETINFO` reply.
    pub(crate) fn value(&self, key: &str) -> Option<&str> {
        self.lines.iter().find_map(|line| line.strip_prefix(key)?.strip_prefix('='))
    }

    /// Returns the last line, which holds the reason for a rejection.
    pub(crate) fn last(&self) -> &str {
        self.lines.last().map_or("", String::as_str)
    }
}

/// The input is not the control protocol.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the peer does not speak Tor's control protocol")]
pub(crate) struct Garbled;

/// An incremental message parser.
#[derive(Debug, Default)]
pub(crate) struct Reader {
    /// The incomplete current line.
    line: Vec<u8>,
    lines: Vec<String>,
    is_data: bool,
    /// The memory used by `lines`, including per-line overhead.
    held: usize,
}

impl Reader {
    /// Consumes bytes and calls `each` for every complete message.
    ///
    /// # Errors
    ///
    /// [`Garbled`], after which the stream cannot be parsed any further.
    pub(crate) fn read(
        &mut self,
        bytes: &[u8],
        mut each: impl FnMut(Message),
    ) -> Result<(), Garbled> {
        let mut rest = bytes;
        while let Some(end) = rest.iter().position(|byte| *byte == b'\n') {
            self.keep(&rest[..end]);
            rest = &rest[end + 1..];
            let line = std::mem::take(&mut self.line);
            if let Some(message) = self.end_line(line.strip_suffix(b"\r").unwrap_or(&line))? {
                each(message);
            }
        }
        self.keep(rest);
        Ok(())
    }

    fn keep(&mut self, bytes: &[u8]) {
        let room = TEXT_BYTES_MAX.saturating_sub(self.line.len());
        self.line.extend_from_slice(&bytes[..bytes.len().min(room)]);
    }

    fn end_line(&mut self, line: &[u8]) -> Result<Option<Message>, Garbled> {
        if self.is_data {
            if line == b"." {
                self.is_data = false;
            } else {
                let text = String::from_utf8_lossy(line.strip_prefix(b".").unwrap_or(line));
                let fits = self.try_reserve(text.len());
                if let Some(last) = self.lines.last_mut().filter(|_| fits) {
                    last.push('\n');
                    last.push_str(&text);
                }
            }
            return Ok(None);
        }
        let (code, rest) = line.split_at_checked(3).ok_or(Garbled)?;
        let (kind, text) = rest.split_first().ok_or(Garbled)?;
        if !code.iter().all(u8::is_ascii_digit) {
            return Err(Garbled);
        }
        let code = code.iter().fold(0, |code, digit| code * 10 + u16::from(digit - b'0'));
        let text = String::from_utf8_lossy(text);
        if self.try_reserve(text.len()) {
            self.lines.push(text.into_owned());
        }
        match kind {
            b'-' => Ok(None),
            b'+' => {
                self.is_data = true;
                Ok(None)
            }
            b' ' => {
                self.held = 0;
                Ok(Some(Message { code, lines: std::mem::take(&mut self.lines) }))
            }
            _ => Err(Garbled),
        }
    }

    /// Reserves room for a line of this length. Returns false if it does not fit.
    fn try_reserve(&mut self, length: usize) -> bool {
        let held = self.held + length + size_of::<String>();
        let fits = held <= TEXT_BYTES_MAX;
        if fits {
            self.held = held;
        }
        fits
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn read(bytes: &[u8], cut: usize) -> Result<Vec<Message>, Garbled> {
        let mut reader = Reader::default();
        let mut messages = Vec::new();
        for piece in bytes.chunks(cut.max(1)) {
            reader.read(piece, |message| messages.push(message))?;
        }
        Ok(messages)
    }

    fn message(code: u16, lines: &[&str]) -> Message {
        Message { code, lines: lines.iter().map(|line| (*line).to_owned()).collect() }
    }

    #[test]
    fn replies_and_events_are_distinguished() {
        let said = b"250-version=0.4.9.11\r\n250-status/circuit-established=1\r\n250 OK\r\n\
            650 NETWORK_LIVENESS UP\r\n\
            250+orconn-status=\r\n$AB~a CONNECTED\r\n..dot\r\n.\r\n250 OK\r\n\
            552 Unrecognized event \"X\"\r\n";
        let expected = vec![
            message(250, &["version=0.4.9.11", "status/circuit-established=1", "OK"]),
            message(650, &["NETWORK_LIVENESS UP"]),
            message(250, &["orconn-status=\n$AB~a CONNECTED\n.dot", "OK"]),
            message(552, &["Unrecognized event \"X\""]),
        ];
        for cut in 1..=said.len() {
            assert_eq!(read(said, cut).as_ref(), Ok(&expected));
        }
        assert_eq!(expected[0].value("version"), Some("0.4.9.11"));
        assert_eq!(expected[0].value("vers"), None);
        assert!(expected[1].is_event() && !expected[1].is_success() && expected[0].is_success());
    }

    #[test]
    fn other_protocols_are_rejected() {
        for said in ["SSH-2.0-x\r\n", "\r\n", "25\n", "250\n", "250=a\n", "2x0 a\n"] {
            assert_eq!(read(said.as_bytes(), 3), Err(Garbled), "{said:?}");
        }
    }

    #[test]
    fn an_endless_message_uses_bounded_memory() {
        let mut reader = Reader::default();
        let mut found = 0;
        for (begin, piece) in [("250-", "x"), ("\n", "250-a\n"), ("", "250+b\nc\n.\n")] {
            let piece = piece.repeat(9_000);
            reader.read(begin.as_bytes(), |_| found += 1).expect("it is a line");
            for _ in 0..20 {
                reader.read(piece.as_bytes(), |_| found += 1).expect("lines are skipped");
            }
            let held: usize = reader.lines.iter().map(String::len).sum();
            assert!(held + reader.line.len() <= 2 * TEXT_BYTES_MAX);
            assert!(reader.lines.len() <= TEXT_BYTES_MAX / size_of::<String>());
        }
        assert_eq!(found, 0);
    }

    proptest! {
        #[test]
        fn chunking_does_not_affect_the_result(
            bytes in proptest::collection::vec(
                prop_oneof![Just(b'2'), Just(b'5'), Just(b'0'), Just(b' '), Just(b'-'), Just(b'+'),
                    Just(b'.'), Just(b'\r'), Just(b'\n'), any::<u8>()], 0..200),
            cut in 1_usize..9,
        ) {
            let whole = read(&bytes, bytes.len());
            prop_assert_eq!(read(&bytes, cut), whole);
        }
    }
}
