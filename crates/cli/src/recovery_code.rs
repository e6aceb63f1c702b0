//! Reads a recovery code from the terminal or standard input, never from an argument.

use std::io::{self, BufRead, IsTerminal as _, Read as _, Write as _};

use tortalk_node::Encoding;
use tortalk_node::recovery::{Code, CodeError};

use crate::exit::{Exit, Failure};

/// Maximum input; longer than a recovery sheet in UTF-16.
const INPUT_BYTES_MAX: u64 = 8192;
/// The number of characters in a code.
const CODE_LETTERS: usize = 32;

/// Reads a code that is typed on one or more lines, or a whole recovery sheet.
pub(crate) fn read() -> Result<Code, Failure> {
    let is_typed = io::stdin().is_terminal();
    let prompt = |text: &str| {
        if is_typed {
            // The code can still be typed if the prompt cannot be shown.
            let _shown = write!(io::stderr(), "{text}");
        }
    };
    prompt("Recovery code: ");
    let found = read_from(io::stdin().lock(), is_typed, || prompt("Rest of the code: "));
    // The rest of a pasted sheet must not reach the shell.
    #[cfg(unix)]
    if is_typed {
        let _kept = rustix::termios::tcflush(io::stdin(), rustix::termios::QueueSelector::IFlush);
    }
    let found = found.map_err(|error| {
        Failure::environment(format!("cannot read the recovery code ({error}): enter it again"))
    })?;
    found.map_err(|error| match error {
        CodeError::Length(0) => Failure::new(
            Exit::Data,
            "no recovery code given: type the code from your recovery sheet, or pipe it to \
             standard input",
        ),
        error => Failure::new(Exit::Data, error.to_string()),
    })
}

/// Reads lines until they hold a code, or a mistake that further lines cannot correct.
fn read_from(
    input: impl BufRead,
    is_typed: bool,
    ask_for_rest: impl Fn(),
) -> io::Result<Result<Code, CodeError>> {
    let mut input = input.take(INPUT_BYTES_MAX);
    let mut bytes = Vec::with_capacity(INPUT_BYTES_MAX as usize);
    if matches!(input.fill_buf()?, [0xff, 0xfe, ..] | [0xfe, 0xff, ..]) {
        // In UTF-16, one byte of a character can look like a newline.
        input.read_to_end(&mut bytes)?;
        let text = Encoding::read(&bytes).map_or_else(|valid_start| valid_start, |(text, _)| text);
        return Ok(Code::find(&text));
    }
    let mut was_blank = false;
    loop {
        let start = bytes.len();
        let has_ended = input.read_until(b'\n', &mut bytes)? == 0;
        let is_blank = bytes[start..].trim_ascii().is_empty();
        // In a legacy encoding, only dashes and the surrounding text are not ASCII.
        let found = Code::find(&String::from_utf8_lossy(&bytes));
        let is_final = match found {
            Ok(_) | Err(CodeError::Typing { .. } | CodeError::Wrong) => true,
            _ if !is_typed => false,
            // A pasted sheet has single blank lines.
            Err(CodeError::NotFound) => is_blank && was_blank,
            Err(CodeError::Length(count)) => is_blank || count >= CODE_LETTERS,
            Err(_) => true,
        };
        if has_ended || is_final {
            return Ok(found);
        }
        if !is_blank {
            ask_for_rest();
        }
        was_blank = is_blank;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_terminal_is_read_until_the_code_is_complete_or_the_user_gives_up() {
        let code = Code::from_bytes([7; 16]);
        let text = code.to_text();
        let (first, second) = text.split_at(20);
        for (typed, found) in [
            (format!("{first}\n{second}\n"), Ok(code.clone())),
            (format!("torTalk recovery sheet\n\nRecovery code:\n{}\n", *text), Ok(code.clone())),
            (format!("{first}\n\n"), Err(CodeError::Length(16))),
            ("where is my sheet\n\n\n".to_owned(), Err(CodeError::NotFound)),
            ("\n".to_owned(), Err(CodeError::Length(0))),
        ] {
            let input = format!("{typed}next");
            let mut input = input.as_bytes();
            assert_eq!(read_from(&mut input, true, || {}).ok(), Some(found), "{typed}");
            assert_eq!(input, b"next", "{typed}");
        }
    }
}
