//! Output formats and colours.

use std::io::{self, IsTerminal as _, Write as _};

use clap::ColorChoice;
use serde::Serialize;
use serde_json::{Value, json};

use crate::exit::{Exit, Failure};
use crate::text;

pub(crate) use tortalk_client::text::json as to_json;

/// The output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Format {
    /// Sentences and tables.
    Human,
    /// One JSON object per line.
    Json,
}

/// Standard output.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Output {
    pub(crate) format: Format,
    colours: bool,
}

/// The semantic style of a piece of text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Style {
    /// A name or a heading.
    Strong,
    /// Secondary information.
    Faint,
    /// Success.
    Good,
    /// Pending, or a warning.
    Waiting,
    /// An error.
    Bad,
}

impl Output {
    pub(crate) fn new(format: Format, colours: ColorChoice) -> Self {
        let unwanted = |name: &str| std::env::var_os(name).is_some_and(|value| !value.is_empty());
        let dumb = std::env::var_os("TERM").is_none_or(|term| term == "dumb");
        let colours = match colours {
            ColorChoice::Always => true,
            ColorChoice::Never => false,
            ColorChoice::Auto => io::stdout().is_terminal() && !dumb && !unwanted("NO_COLOR"),
        };
        Self { format, colours }
    }

    pub(crate) fn is_json(&self) -> bool {
        self.format == Format::Json
    }

    pub(crate) const fn has_colours(&self) -> bool {
        self.colours
    }

    /// Applies a style to a text, if colours are enabled.
    pub(crate) fn paint(&self, style: Style, text: &str) -> String {
        if !self.colours || text.is_empty() {
            return text.to_owned();
        }
        let code = match style {
            Style::Strong => "1",
            Style::Faint => "2",
            Style::Good => "32",
            Style::Waiting => "33",
            Style::Bad => "31",
        };
        format!("\x1b[{code}m{text}\x1b[0m")
    }

    /// Writes one line of human-readable output. Untrusted text in it must already be sanitised.
    pub(crate) fn line(&self, line: &str) -> Result<(), Failure> {
        self.raw(&format!("{line}\n"))
    }

    /// Writes one JSON object as a line.
    pub(crate) fn object(&self, value: &impl Serialize) -> Result<(), Failure> {
        self.line(&to_json(value))
    }

    /// Writes text unchanged.
    pub(crate) fn raw(&self, text: &str) -> Result<(), Failure> {
        let mut stdout = io::stdout().lock();
        stdout
            .write_all(text.as_bytes())
            .and_then(|()| stdout.flush())
            .map_err(|error| Failure::output(&error))
    }
}

/// A progress line, updated in place on a terminal and printed once per step elsewhere.
#[derive(Debug)]
pub(crate) struct ProgressLine {
    out: Output,
    in_place: bool,
    last: String,
}

impl ProgressLine {
    pub(crate) fn new(out: Output) -> Self {
        let dumb = std::env::var_os("TERM").is_none_or(|term| term == "dumb");
        Self { out, in_place: io::stdout().is_terminal() && !dumb, last: String::new() }
    }

    /// Shows a step if it differs from the last one.
    pub(crate) fn show(&mut self, line: &str, style: Style) -> Result<(), Failure> {
        if self.last == line {
            return Ok(());
        }
        line.clone_into(&mut self.last);
        if !self.in_place {
            return self.out.line(&self.out.paint(style, line));
        }
        // A line that wraps cannot be overwritten.
        let columns = crate::system::columns().unwrap_or(80);
        let line = text::cut(line, columns.saturating_sub(1));
        self.out.raw(&format!("\r\x1b[K{}", self.out.paint(style, &line)))
    }

    /// Finishes, leaving the last step visible.
    pub(crate) fn end(&mut self) -> Result<(), Failure> {
        if self.in_place && !self.last.is_empty() { self.out.raw("\n") } else { Ok(()) }
    }
}

/// Reports a failure on stderr, and in JSON mode also on stdout.
pub(crate) fn report(failure: &Failure, format: Format) {
    if failure.line.is_empty() {
        return;
    }
    if format == Format::Json {
        let error: Value = json!({ "error": { "kind": failure.kind, "message": failure.line } });
        // If stdout is closed, the exit code still reports the failure.
        let _gone = writeln!(io::stdout(), "{}", to_json(&error));
    }
    let _gone = writeln!(io::stderr(), "tortalk: {}", failure.line);
}

/// Prints a warning on stderr.
pub(crate) fn warn(line: &str) {
    let _gone = writeln!(io::stderr(), "tortalk: {}", crate::text::one_line(line));
}

/// Returns the exit code for a result.
pub(crate) fn code_of(result: &Result<(), Failure>) -> Exit {
    match result {
        Ok(()) => Exit::Done,
        Err(failure) => failure.exit,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_means_the_same_and_moves_no_cursor() {
        let text = "a\x1b\u{9b}\u{202e}\u{7f}b\"\\é";
        let safe = to_json(&json!({ "text": text }));
        assert!(!safe.contains(char::is_control), "{safe}");
        let value: Value = serde_json::from_str(&safe).expect("still JSON");
        assert_eq!(value["text"], text);
    }

    #[test]
    fn colours_are_left_out_where_there_are_none() {
        let with = Output { format: Format::Human, colours: true };
        let without = Output { format: Format::Human, colours: false };
        assert_eq!(without.paint(Style::Bad, "x"), "x");
        assert_eq!(with.paint(Style::Bad, "x"), "\x1b[31mx\x1b[0m");
    }
}
