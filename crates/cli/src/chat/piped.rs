//! Non-interactive chat: reads lines from a pipe or file and reports their outcome.

use serde_json::json;
use tokio::io::BufReader;
use tortalk_node::TEXT_BYTES_MAX;
use tortalk_node::control::lines::{Line, LineReader};

use super::{Chat, DELIVERY_TIMEOUT, InputLine, SendOutcome, UNSENT_ERROR, ignore_disconnect};
use crate::exit::{Exit, Failure};
use crate::lines::retry_hint;
use crate::system::stop_signal;

/// Maximum bytes kept of a line. It exceeds the message limit, so that the node reports the error.
const LINE_BYTES_MAX: usize = 2 * TEXT_BYTES_MAX;
/// Maximum number of unsent lines listed individually at the end.
const NAMED_MAX: usize = 10;

/// The number of lines read, and those that were not sent.
#[derive(Debug, Default)]
pub(super) struct LineReport {
    pub(super) read: u64,
    unsent: Vec<u64>,
    more_unsent: u64,
    /// The error for the first unsent line.
    why: Option<Failure>,
}

/// The reason that reading stopped.
enum InputEnd {
    /// The input has ended.
    Eof,
    /// A stop signal arrived.
    Stopped,
}

impl Chat<'_, '_> {
    /// Runs the chat on piped input. Each line is either sent or reported with its error.
    pub(super) async fn run_piped(&mut self) -> Result<(), Failure> {
        let delivered = match self.read_lines().await? {
            InputEnd::Eof => self.wait_for_delivery().await,
            InputEnd::Stopped => Ok(()),
        };
        for held in std::mem::take(&mut self.held) {
            self.lines.add(held.line, Failure::environment(UNSENT_ERROR));
        }
        match (self.lines.failure(), delivered) {
            (None, delivered) => delivered,
            (Some(failure), Ok(())) => Err(failure),
            (Some(failure), Err(late)) => {
                Err(Failure { line: format!("{}; {}", failure.line, late.line), ..failure })
            }
        }
    }

    async fn read_lines(&mut self) -> Result<InputEnd, Failure> {
        let mut reader = LineReader::new(BufReader::new(tokio::io::stdin()), LINE_BYTES_MAX);
        let stop = stop_signal()?;
        tokio::pin!(stop);
        ignore_disconnect(self.greet().await)?;
        loop {
            let done = tokio::select! {
                line = reader.next() => match line {
                    Ok(Some(line)) => {
                        self.lines.read += 1;
                        match self.handle_piped_line(line).await {
                            Ok(true) => return Ok(InputEnd::Eof),
                            done => done.map_err(|failure| (self.lines.read, failure)),
                        }
                    }
                    Ok(None) => return Ok(InputEnd::Eof),
                    Err(error) => {
                        let line = format!("cannot read standard input ({error}): provide text \
                                            input");
                        Err((self.lines.read + 1, Failure::new(Exit::Data, line)))
                    }
                },
                news = self.link.next() => {
                    let happened = match news {
                        Ok(news) => self.on_link_event(news).await,
                        Err(failure) => Err(failure),
                    };
                    happened.map(|()| false).map_err(|failure| (self.lines.read + 1, failure))
                }
                () = super::view::expiry(self.view.valid_until) => {
                    let refreshed = ignore_disconnect(self.refresh_view().await);
                    refreshed.map(|()| false).map_err(|failure| (self.lines.read + 1, failure))
                }
                () = &mut stop => return Ok(InputEnd::Stopped),
            };
            if let Err((from, failure)) = done {
                // Queued texts were read earlier and are unsent too.
                let from = self.held.first().map_or(from, |held| held.line);
                return Err(unsent_from(from, failure));
            }
        }
    }

    /// Sends a line. Returns `true` if it is the quit command.
    async fn handle_piped_line(&mut self, line: Line) -> Result<bool, Failure> {
        let no_text =
            || Failure::new(Exit::Data, "the input is not valid UTF-8: convert it to UTF-8");
        let text = match line {
            Line::TooLong(bytes) => Err(Failure::new(Exit::Data, too_long(bytes))),
            // A UTF-16 file: its other lines would pass as text, with a NUL after each letter.
            Line::Whole(bytes)
                if self.lines.read == 1
                    && matches!(bytes[..], [0xff, 0xfe, ..] | [0xfe, 0xff, ..]) =>
            {
                return Err(no_text());
            }
            Line::Whole(bytes) => String::from_utf8(bytes).map_err(|_| no_text()),
        };
        let taken =
            match text.map(|text| InputLine::parse(text.strip_suffix('\r').unwrap_or(&text))) {
                Err(refused) => SendOutcome::Rejected(refused),
                Ok(InputLine::Quit) => return Ok(true),
                Ok(InputLine::Help) => {
                    self.help()?;
                    SendOutcome::Accepted
                }
                // There is no user to confirm an unknown command, and files do contain such lines.
                Ok(InputLine::Text(text) | InputLine::Unknown(text)) => {
                    self.send_or_queue(text).await?
                }
            };
        if let SendOutcome::Rejected(refused) = taken {
            self.report_unsent(self.lines.read, refused)?;
        }
        Ok(false)
    }

    /// Reports an unsent line and its error.
    pub(super) fn report_unsent(&mut self, number: u64, refused: Failure) -> Result<(), Failure> {
        if self.sink.is_json() {
            let error = json!({ "kind": refused.kind, "message": refused.line });
            self.sink.object(&json!({ "line": number, "error": error }))?;
        } else {
            self.sink.notice(&format!("Line {number} was not sent: {}", refused.line))?;
        }
        self.lines.add(number, refused);
        Ok(())
    }

    /// Waits until all sent messages are delivered.
    async fn wait_for_delivery(&mut self) -> Result<(), Failure> {
        if self.is_group
            && let Some(session) = self.link.session()
        {
            let group = crate::groups::wait_until_sent(
                session,
                &self.contact.identity,
                DELIVERY_TIMEOUT.as_secs(),
            )
            .await?;
            let last = group.and_then(|group| group.conversation.last);
            if last.is_some_and(|last| last.message.state.as_deref() == Some("queued")) {
                return Err(Failure::new(
                    Exit::NotDelivered,
                    format!("no member was reached: {}", retry_hint(self.link.is_running())),
                ));
            }
        }
        let all_there = |chat: &Self| chat.pending_outgoing.is_empty() && chat.held.is_empty();
        // Queued texts were never accepted, which is the worse error and is reported instead.
        if self.wait_until(DELIVERY_TIMEOUT, all_there).await? || !self.held.is_empty() {
            return Ok(());
        }
        let line = format!(
            "{} not delivered within {} s: {}",
            self.pending_outgoing.len(),
            DELIVERY_TIMEOUT.as_secs(),
            retry_hint(self.link.is_running())
        );
        Err(Failure::new(Exit::NotDelivered, line))
    }
}

impl LineReport {
    /// Records an unsent line.
    fn add(&mut self, line: u64, why: Failure) {
        if self.unsent.len() < NAMED_MAX {
            self.unsent.push(line);
        } else {
            self.more_unsent += 1;
        }
        self.why.get_or_insert(why);
    }

    /// Returns the summary error, if any line was not sent.
    fn failure(&mut self) -> Option<Failure> {
        let why = self.why.take()?;
        let numbers: Vec<String> = self.unsent.iter().map(u64::to_string).collect();
        let line = match (&numbers[..], self.more_unsent) {
            ([one], 0) => format!("line {one} was not sent: {}", why.line),
            ([first @ .., last], 0) => {
                let first = first.join(", ");
                format!("lines {first} and {last} were not sent: {}", why.line)
            }
            (numbers, more) => {
                format!("lines {} and {more} more were not sent: {}", numbers.join(", "), why.line)
            }
        };
        Some(Failure { line, ..why })
    }
}

/// Extends a fatal error with the first line that it prevented from being sent.
fn unsent_from(line: u64, failure: Failure) -> Failure {
    // The reader has closed stdout.
    if failure.line.is_empty() {
        return failure;
    }
    Failure {
        line: format!("{}; nothing was sent from line {line} onwards", failure.line),
        ..failure
    }
}

/// Returns the node's error text for an overlong message, for a text that never reaches it.
pub(super) fn too_long(bytes: usize) -> String {
    format!("the message is too long ({bytes} bytes, limit {TEXT_BYTES_MAX}): send it in parts")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_that_were_not_sent_are_named() {
        let said = |unsent: &[u64]| {
            let mut lines = LineReport::default();
            unsent.iter().for_each(|line| lines.add(*line, Failure::new(Exit::Data, "why")));
            lines.failure().map(|failure| failure.line)
        };
        assert_eq!(said(&[]), None);
        assert_eq!(said(&[3]).as_deref(), Some("line 3 was not sent: why"));
        assert_eq!(said(&[3, 4, 9]).as_deref(), Some("lines 3, 4 and 9 were not sent: why"));
        let many: Vec<u64> = (1..=12).collect();
        let line = "lines 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 and 2 more were not sent: why";
        assert_eq!(said(&many).as_deref(), Some(line));
    }
}
