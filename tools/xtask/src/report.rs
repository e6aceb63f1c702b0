//! Findings of a check, in the form `file:line: what is wrong; what to do`.

use std::fmt;
use std::process::ExitCode;

/// A command's result: an exit code, or the reason it could not run.
pub(crate) type Outcome<T = ExitCode> = Result<T, String>;

/// One error found in the tree.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Finding {
    /// Path relative to the root, with forward slashes.
    pub(crate) path: String,
    /// 1-based line, or 0 for the file as a whole.
    pub(crate) line: usize,
    /// The problem and, after a semicolon, the fix.
    pub(crate) text: String,
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", self.path, self.line.max(1), self.text)
    }
}

/// The findings and notes of one run.
#[derive(Debug, Default)]
pub(crate) struct Report {
    findings: Vec<Finding>,
    notes: Vec<String>,
}

impl Report {
    /// Records an error, which makes the run fail.
    pub(crate) fn error(&mut self, path: &str, line: usize, text: impl Into<String>) {
        let finding = Finding { path: path.to_owned(), line, text: text.into() };
        if !self.findings.contains(&finding) {
            self.findings.push(finding);
        }
    }

    /// Records an informational note.
    pub(crate) fn note(&mut self, text: impl Into<String>) {
        self.notes.push(text.into());
    }

    /// Returns true if there are no errors.
    pub(crate) fn is_clean(&self) -> bool {
        self.findings.is_empty()
    }

    /// Prints the notes, then the errors sorted by location.
    pub(crate) fn finish(mut self, name: &str) -> ExitCode {
        self.findings.sort();
        for note in &self.notes {
            println!("note: {note}");
        }
        for finding in &self.findings {
            println!("{finding}");
        }
        if self.findings.is_empty() {
            println!("{name}: no problems");
            ExitCode::SUCCESS
        } else {
            println!("{name}: {} to fix", self.findings.len());
            ExitCode::FAILURE
        }
    }

    /// Returns the errors as sorted lines, for tests.
    #[cfg(test)]
    pub(crate) fn lines(&self) -> Vec<String> {
        let mut lines: Vec<String> = self.findings.iter().map(ToString::to_string).collect();
        lines.sort();
        lines
    }

    /// Returns the notes, for tests.
    #[cfg(test)]
    pub(crate) fn notes(&self) -> &[String] {
        &self.notes
    }
}
