//! Locates checks in code: the `if` directly below a `req:` tag.

use std::fmt;

use crate::repo::{self, Tree};
use crate::rust::{Source, body_start, words};

/// A check that can be disabled.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Site {
    pub(crate) path: String,
    /// The line of the tag.
    line: usize,
    /// Byte range of the condition in the file.
    start: usize,
    end: usize,
    /// True if the condition has a `let` binding and so cannot be parenthesised.
    binds: bool,
}

impl fmt::Display for Site {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let short = repo::crate_relative(&self.path).unwrap_or(&self.path);
        write!(f, "{short}:{}", self.line)
    }
}

impl Site {
    /// Returns the insertions before and after the condition that make it also depend on `only_if`.
    pub(crate) fn guards(&self, only_if: &str) -> [(usize, String); 2] {
        let (open, close) = if self.binds { ("", "") } else { ("(", ")") };
        [(self.start, format!("{only_if} && {open}")), (self.end, close.to_owned())]
    }
}

/// Returns the check below the tag on `line`, if there is one.
pub(crate) fn check_below_tag(tree: &Tree, path: &str, line: usize) -> Option<Site> {
    let text = tree.text(path)?;
    let source = Source::new(text);
    let from: usize = text.split_inclusive('\n').take(line).map(str::len).sum();
    let (at, first) = words(source.code.get(from..)?).next()?;
    let behind = from + at + first.len();
    // If a bracket or an attribute precedes the first word, it is not an `if` statement.
    if first != "if" || !source.code[from..from + at].trim().is_empty() {
        return None;
    }
    let open = body_start(&source.code, behind)?;
    let start = behind + source.code[behind..].find(|sign: char| !sign.is_whitespace())?;
    let end = source.code[..open].trim_end().len();
    let binds = words(&source.code[start..end]).any(|(_, word)| word == "let");
    Some(Site { path: path.to_owned(), line, start, end, binds })
}

/// Returns the file's text in which each check also depends on its run-time condition.
pub(super) fn guard_checks(text: &str, checks: &[(&Site, String)]) -> String {
    let (code, mut result) = (Source::new(text).code, text.to_owned());
    for (site, _) in checks {
        // A `const fn` could not evaluate the condition. Blanks keep the offsets.
        let function = words(&code[..site.start]).filter(|(_, word)| *word == "fn").last();
        if let Some(before) = function.and_then(|(at, _)| code[..at].strip_suffix("const ")) {
            result.replace_range(before.len()..before.len() + "const".len(), "     ");
        }
    }
    let mut guards = Vec::from_iter(checks.iter().flat_map(|(site, only_if)| site.guards(only_if)));
    guards.sort();
    for (at, guard) in guards.iter().rev() {
        result.insert_str(*at, guard);
    }
    result
}
