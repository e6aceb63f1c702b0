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

/// Returns the file's text with these conditions forced to false.
pub(super) fn disable_checks(text: &str, sites: &[&Site]) -> String {
    let mut result = text.to_owned();
    let mut sites: Vec<_> = sites.to_vec();
    sites.sort_by_key(|site| std::cmp::Reverse(site.start));
    sites.dedup_by_key(|site| site.start);
    for site in sites {
        let [(start, before), (end, behind)] = site.guards("false");
        result.insert_str(end, &behind);
        result.insert_str(start, &before);
    }
    result
}
