//! A minimal Rust scanner for inspecting source without a compiler.
//!
//! A [`Source`] splits a file into two texts with the same length and lines: `code`, in which
//! comments and the contents of literals are blanked, and `comments`, in which everything else is.
//! A word in a string or comment is therefore never mistaken for code, and offsets are the same in
//! all three texts.

mod items;
mod lexer;

use std::ops::Range;

pub(crate) use items::{Function, body_start};

/// A Rust file, split into code and comments.
pub(crate) struct Source<'a> {
    /// The original text.
    pub(crate) text: &'a str,
    /// Only code; quotes of literals are kept.
    pub(crate) code: String,
    /// Only comments, with their slashes.
    pub(crate) comments: String,
}

impl<'a> Source<'a> {
    /// Splits a file into code and comments.
    pub(crate) fn new(text: &'a str) -> Self {
        let (code, comments) = lexer::split(text);
        Self { text, code, comments }
    }

    /// Returns the 1-based line of an offset.
    pub(crate) fn line(&self, offset: usize) -> usize {
        self.text.as_bytes()[..offset].iter().filter(|&&byte| byte == b'\n').count() + 1
    }

    /// Returns every identifier and keyword with its offset.
    pub(crate) fn words(&self) -> impl Iterator<Item = (usize, &str)> {
        words(&self.code)
    }

    /// Returns the regions that are compiled only for tests.
    pub(crate) fn test_regions(&self) -> Vec<Range<usize>> {
        items::test_regions(&self.code)
    }

    /// Returns the names of test-only modules that have their own file.
    pub(crate) fn test_modules(&self) -> Vec<String> {
        items::test_modules(&self.code)
    }

    /// Returns all functions with a body, in order, including nested ones.
    pub(crate) fn functions(&self) -> Vec<Function> {
        items::functions(&self.code)
    }

    /// Returns the names of the inline modules around an offset, outermost first.
    pub(crate) fn modules_around(&self, offset: usize) -> Vec<String> {
        items::inline_modules(&self.code)
            .into_iter()
            .filter(|(_, body)| body.contains(&offset))
            .map(|(name, _)| name)
            .collect()
    }

    /// Returns every imported path, with groups expanded: `use std::{fs, io::Read}` gives `std::fs`
    /// and `std::io::Read`.
    pub(crate) fn imports(&self) -> Vec<(usize, String)> {
        items::imports(&self.code)
    }
}

/// Returns every identifier and keyword in blanked code, with its offset.
pub(crate) fn words(code: &str) -> impl Iterator<Item = (usize, &str)> {
    let bytes = code.as_bytes();
    let mut at = 0;
    std::iter::from_fn(move || {
        while at < bytes.len() && !is_word(bytes[at]) {
            at += 1;
        }
        let start = at;
        while at < bytes.len() && is_word(bytes[at]) {
            at += 1;
        }
        (start < at).then(|| (start, &code[start..at]))
    })
}

/// Returns true if a byte can be part of an identifier, which includes all non-ASCII bytes.
pub(crate) fn is_word(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_' || byte >= 0x80
}

/// Returns the offset just past the bracket that matches the one at `open`, or the end of the code.
pub(crate) fn closing(code: &str, open: usize) -> usize {
    let mut depth = 0_usize;
    for (offset, byte) in code.bytes().enumerate().skip(open) {
        match byte {
            b'(' | b'[' | b'{' => depth += 1,
            b')' | b']' | b'}' => {
                depth = depth.saturating_sub(1);
                if depth == 0 {
                    return offset + 1;
                }
            }
            _ => {}
        }
    }
    code.len()
}

/// Returns true if the path belongs to a test-only file.
pub(crate) fn is_test_path(path: &str) -> bool {
    let below_crate = path.splitn(3, '/').nth(2).unwrap_or(path);
    below_crate.ends_with("tests.rs") && below_crate.rsplit('/').next() == Some("tests.rs")
        || below_crate.split('/').any(|part| matches!(part, "tests" | "benches"))
}

#[cfg(test)]
mod tests;
