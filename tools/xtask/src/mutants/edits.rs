//! A mutant's code change: a snippet and its replacement.
//!
//! All mutants are compiled into one tree and selected at run time, so their changes must not
//! overlap. Each is therefore reduced to the tokens in which its two texts differ.

use std::collections::BTreeMap;
use std::ops::Range;

use serde::Deserialize;

use super::MUTANT_ENV_VAR;
use crate::drop_checks::sites::Site;
use crate::repo;

/// Placeholder in a mutant's text for the condition that it is selected.
const PLACEHOLDER: &str = "FAULT";

/// The declaration of one mutant's edit.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Edit {
    /// Below `crates/` or `tools/`.
    file: String,
    /// The original code, which must occur exactly once, ignoring whitespace.
    code: String,
    /// The mutated code.
    fault: String,
    /// Commands that must exit with code 1, for behaviour that no conformance case covers.
    #[serde(default)]
    pub(super) noticed: Vec<String>,
    /// Vectors of groups that must fail, each as `object/id`.
    #[serde(default)]
    pub(super) vectors: Vec<String>,
}

/// A replacement in a file's text.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Change {
    at: usize,
    end: usize,
    /// Sorts a guard closest to the code among insertions at the same offset.
    is_guard: bool,
    /// The name of the mutant.
    pub(super) name: String,
    text: String,
}

impl Edit {
    pub(super) fn path(&self) -> String {
        repo::crate_path(&self.file)
    }

    /// Returns the changes that this edit makes to its file's text.
    pub(super) fn changes(&self, name: &str, text: &str) -> Result<Vec<Change>, String> {
        let (there, code, fault) = (tokenize(text), tokenize(&self.code), tokenize(&self.fault));
        if code.is_empty() || !fault.iter().any(|word| &self.fault[word.clone()] == PLACEHOLDER) {
            return Err(format!("{name}: `code` is empty, or `fault` does not use {PLACEHOLDER}"));
        }
        let is_same = |at: usize| {
            let words = there[at..].iter().zip(&code);
            words.into_iter().all(|(a, b)| text[a.clone()] == self.code[b.clone()])
        };
        let last = (there.len() + 1).saturating_sub(code.len());
        let mut found = (0..last).filter(|at| is_same(*at));
        let (first, second) = (found.next(), found.next());
        let first = match (first, second) {
            (Some(first), None) => first,
            (None, _) => return Err(format!("{name}: `code` does not occur in {}", self.path())),
            _ => return Err(format!("{name}: `code` occurs in {} more than once", self.path())),
        };
        let there = &there[first..first + code.len()];
        let differ =
            |a: &Range<usize>, b: &Range<usize>| self.code[a.clone()] != self.fault[b.clone()];
        let differences = differences(&code, &fault, differ);
        let change = |(old, new): (Range<usize>, Range<usize>)| {
            let at = there.get(old.start).map_or_else(|| there[old.start - 1].end, |w| w.start);
            let end = if old.is_empty() { at } else { there[old.end - 1].end };
            let text = match new.is_empty() {
                true => "",
                false => &self.fault[fault[new.start].start..fault[new.end - 1].end],
            };
            // Use separate lines: a comment may precede the text or end it.
            let text = format!("\n{}\n", text.replace(PLACEHOLDER, &selection_expr(name)));
            Change { at, end, is_guard: false, name: name.to_owned(), text }
        };
        Ok(differences.into_iter().map(change).collect())
    }
}

/// Returns the changes that disable the check below a `req:` tag.
pub(super) fn skip(name: &str, site: &Site) -> Vec<Change> {
    let guards = site.guards(&format!("!{}", selection_expr(name))).into_iter();
    let change = |(at, text)| Change { at, end: at, is_guard: true, name: name.to_owned(), text };
    guards.map(change).collect()
}

/// Returns the text with all changes applied.
pub(super) fn apply(text: &str, mut changes: Vec<Change>) -> Result<String, String> {
    changes.sort();
    let (mut result, mut from) = (String::with_capacity(2 * text.len()), 0);
    let mut before = "";
    for change in &changes {
        let Some(between) = text.get(from..change.at) else {
            return Err(format!("{before} and {} change the same tokens", change.name));
        };
        result += between;
        result += &change.text;
        (from, before) = (change.end, &change.name);
    }
    Ok(result + &text[from..])
}

/// Returns a self-contained expression that is true if the mutant is selected.
fn selection_expr(name: &str) -> String {
    format!(
        "({{ static CHOSEN: std::sync::LazyLock<bool> = std::sync::LazyLock::new(|| \
         std::env::var_os({MUTANT_ENV_VAR:?}).is_some_and(|name| name == {name:?})); *CHOSEN }})"
    )
}

/// Splits text into tokens: identifiers, numbers, strings and single punctuation characters. A
/// change inside a string would still compile, and alter the program even without its mutant.
fn tokenize(text: &str) -> Vec<Range<usize>> {
    let mut words: Vec<Range<usize>> = Vec::new();
    let mut in_name = false;
    for (at, sign) in text.char_indices() {
        if words.last().is_some_and(|last| at < last.end) {
            continue;
        }
        let is_name = sign.is_alphanumeric() || sign == '_';
        let string = string_length(&text[at..]);
        let end = at + string.unwrap_or_else(|| sign.len_utf8());
        match words.last_mut() {
            Some(last) if in_name && (is_name || string.is_some()) => last.end = end,
            _ if !sign.is_whitespace() => words.push(at..end),
            _ => {}
        }
        in_name = is_name;
    }
    words
}

/// Returns the length of the string literal that starts `text`, if it ends on the same line.
fn string_length(text: &str) -> Option<usize> {
    let mut signs = text.strip_prefix('"')?.char_indices().take_while(|(_, sign)| *sign != '\n');
    loop {
        match signs.next()? {
            (at, '"') => return Some(at + 2),
            (_, '\\') => drop(signs.next()),
            _ => {}
        }
    }
}

/// Returns the ranges in which two token sequences differ, by longest common subsequence.
fn differences(
    old: &[Range<usize>],
    new: &[Range<usize>],
    differ: impl Fn(&Range<usize>, &Range<usize>) -> bool,
) -> Vec<(Range<usize>, Range<usize>)> {
    // Strip the common suffix and prefix first, which reduces most mutants to one difference.
    let ends = old.iter().rev().zip(new.iter().rev());
    let end = ends.take_while(|(a, b)| !differ(a, b)).count();
    let (old_end, new_end) = (old.len() - end, new.len() - end);
    let begins = old[..old_end].iter().zip(&new[..new_end]);
    let begin = begins.take_while(|(a, b)| !differ(a, b)).count();
    let (rows, columns) = (old_end - begin, new_end - begin);
    // Length of the longest common subsequence of the suffixes at each pair of positions.
    let mut common = BTreeMap::new();
    let of = |common: &BTreeMap<(usize, usize), usize>, a, b| *common.get(&(a, b)).unwrap_or(&0);
    for a in (0..rows).rev() {
        for b in (0..columns).rev() {
            let most = if differ(&old[begin + a], &new[begin + b]) {
                of(&common, a + 1, b).max(of(&common, a, b + 1))
            } else {
                1 + of(&common, a + 1, b + 1)
            };
            common.insert((a, b), most);
        }
    }
    let mut found: Vec<(Range<usize>, Range<usize>)> = Vec::new();
    let (mut a, mut b) = (0, 0);
    let (mut from_a, mut from_b) = (0, 0);
    while a < rows || b < columns {
        let is_common = a < rows && b < columns && !differ(&old[begin + a], &new[begin + b]);
        if is_common {
            if (from_a, from_b) != (a, b) {
                found.push((begin + from_a..begin + a, begin + from_b..begin + b));
            }
            (a, b) = (a + 1, b + 1);
            (from_a, from_b) = (a, b);
        } else if b < columns && (a == rows || of(&common, a, b + 1) >= of(&common, a + 1, b)) {
            b += 1;
        } else {
            a += 1;
        }
    }
    if (from_a, from_b) != (a, b) {
        found.push((begin + from_a..begin + a, begin + from_b..begin + b));
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    fn edit(code: &str, fault: &str) -> Edit {
        let text = |text: &str| text.to_owned();
        let (noticed, vectors) = (Vec::new(), Vec::new());
        Edit { file: text("a/src/b.rs"), code: text(code), fault: text(fault), noticed, vectors }
    }

    /// Applies the edits and returns the text without whitespace, with each mutant's name as its
    /// condition.
    fn with(text: &str, edits: &[(&str, Edit)]) -> Result<String, String> {
        let mut all = Vec::new();
        for (name, edit) in edits {
            all.extend(edit.changes(name, text)?);
        }
        let mut changed = apply(text, all)?;
        for (name, _) in edits {
            changed = changed.replace(&selection_expr(name), name);
        }
        Ok(changed.split_whitespace().collect())
    }

    #[test]
    fn mutants_on_one_line_coexist() {
        let text = "if a >\n    b {\n    let ttl = x.min(3);\n}";
        let faults = [
            ("one", edit("if a > b {", "if a > b && !FAULT {")),
            ("two", edit("if a > b {", "if a > b && !(FAULT && c) {")),
            ("three", edit("x.min(3)", "if FAULT { x } else { x.min(3) }")),
            ("four", edit("let ttl", "if FAULT { return; } let ttl")),
        ];
        let changed = with(text, &faults).expect("they fit");
        let expected = "if a > b && !one && !(two && c) { if four { return; } \
                        let ttl = if three { x } else { x.min(3) }; }";
        assert_eq!(changed, expected.replace(' ', ""));
    }

    #[test]
    fn strings_are_not_split() {
        let (code, fault) = (r#"f("8\"6")"#, r#"f(if FAULT { "0" } else { "8\"6" })"#);
        let changed = apply(code, edit(code, fault).changes("one", code).unwrap()).unwrap();
        assert!(changed.contains(r#""0""#) && changed.contains(r#""8\"6""#), "{changed}");
    }

    #[test]
    fn inapplicable_edit_is_reported() {
        let said = |code, fault| with("a(b); a(c);", &[("one", edit(code, fault))]).unwrap_err();
        assert!(said("a(d)", "FAULT").contains("does not occur in crates/a/src/b.rs"));
        assert!(said("a(", "FAULT").contains("more than once"));
        assert!(said("a(b)", "a(c)").contains("does not use FAULT"));
        let both = [("one", edit("b", "FAULT")), ("two", edit("a(b)", "c(FAULT)"))];
        assert!(with("a(b);", &both).unwrap_err().contains("change the same tokens"));
    }
}
