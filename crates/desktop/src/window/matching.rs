//! Search helpers: matches names by fragments, in any order and ignoring accents, and locates
//! search terms in a message.

use std::ops::Range;

use tortalk_node::textnorm::{composed, is_unspaced, letters};
use unicode_segmentation::UnicodeSegmentation as _;

/// Characters of context kept before the first match.
const CONTEXT_CHARS: usize = 24;

/// Normalises text for comparison: lower case, no accents, single spaces and no invisible
/// characters.
pub(super) fn fold(text: &str) -> String {
    let mut folded = String::with_capacity(text.len());
    for word in text.split_whitespace() {
        let before = folded.len();
        if before > 0 {
            folded.push(' ');
        }
        let start = folded.len();
        if word.is_ascii() {
            folded.push_str(word);
            folded[start..].make_ascii_lowercase();
        } else {
            folded.extend(letters(word));
        }
        if folded.len() == start {
            folded.truncate(before);
        }
    }
    folded
}

/// The quality of a match; lower is better.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum MatchQuality {
    /// The name is the query.
    Exact,
    /// The name starts with the query.
    Prefix,
    /// Each query term starts a word of the name.
    WordPrefixes,
    /// Each query term occurs somewhere in the name.
    Substring,
}

/// Matches `name` against the query. Both must be folded.
pub(super) fn match_quality(name: &str, typed: &str) -> Option<MatchQuality> {
    if name.starts_with(typed) {
        return Some(if name == typed { MatchQuality::Exact } else { MatchQuality::Prefix });
    }
    let mut worst = MatchQuality::WordPrefixes;
    for part in typed.split(' ') {
        let begins = |word: &str| word.starts_with(part);
        if name.split([' ', '-', '.', '_']).any(begins) {
            continue;
        }
        if !name.contains(part) {
            return None;
        }
        worst = MatchQuality::Substring;
    }
    Some(worst)
}

/// An excerpt of a message around a search match.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Excerpt {
    /// The excerpt, on one line.
    pub(super) text: String,
    /// Byte ranges of the matches in it.
    pub(super) marks: Vec<Range<usize>>,
}

/// Returns the excerpt of a message that contains the search terms. Like the node, it matches at
/// the start of words.
pub(super) fn excerpt(message: &str, searched: &str) -> Excerpt {
    let text = message.split_whitespace().collect::<Vec<_>>().join(" ");
    let marks = marks(&text, searched);
    let first = marks.first().map_or(0, |mark| mark.start);
    let lead = text[..first].char_indices().rev().nth(CONTEXT_CHARS).map_or(0, |(at, _)| at);
    // Start at the next word boundary.
    let start = match lead {
        0 => 0,
        lead => text[lead..first].find(' ').map_or(first, |space| lead + space + 1),
    };
    if start == 0 {
        return Excerpt { text, marks };
    }
    const CUT: &str = "… ";
    let shift = |at: usize| at - start + CUT.len();
    let marks = marks.iter().map(|mark| shift(mark.start)..shift(mark.end)).collect();
    Excerpt { text: format!("{CUT}{}", &text[start..]), marks }
}

/// Returns the ranges in `text` where a word starts with a term of `searched`.
fn marks(text: &str, searched: &str) -> Vec<Range<usize>> {
    let parts: Vec<Vec<char>> = searched
        .split_whitespace()
        .map(|part| composed(letters(part)).filter(|c| c.is_alphanumeric()).collect())
        .filter(|part: &Vec<char>| !part.is_empty())
        .collect();
    // Each normalised letter, with its source bytes and a flag for the start of a word.
    let mut all: Vec<(char, Range<usize>, bool)> = Vec::new();
    let mut inside = false;
    for (at, cluster) in text.grapheme_indices(true) {
        for letter in composed(letters(cluster)) {
            let (seen, alone) = (letter.is_alphanumeric(), is_unspaced(letter));
            if seen {
                all.push((letter, at..at + cluster.len(), alone || !inside));
            }
            inside = seen && !alone;
        }
        inside &= !cluster.ends_with('\u{200c}');
    }
    let mut found: Vec<Range<usize>> = Vec::new();
    for start in (0..all.len()).filter(|at| all[*at].2) {
        let fits = |part: &&Vec<char>| {
            let there = all.get(start..start + part.len());
            there.is_some_and(|there| there.iter().map(|(c, ..)| c).eq(part.iter()))
        };
        let Some(longest) = parts.iter().filter(fits).map(Vec::len).max() else { continue };
        let bytes = all[start].1.start..all[start + longest - 1].1.end;
        match found.last_mut() {
            Some(last) if bytes.start <= last.end => last.end = last.end.max(bytes.end),
            _ => found.push(bytes),
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_compared_without_case_accents_or_invisible_characters() {
        for (text, folded) in [
            ("  Tomás\u{200b}  ÅSE ", "tomas ase"),
            ("Søren Łukasz", "soren lukasz"),
            ("\u{202e}Bob", "bob"),
            ("Ｂｏｂ", "bob"),
            ("a \u{200b} b", "a b"),
            ("مُحَمَّد", "محمد"),
            ("မြန်မာ", "မြန်မာ"),
            ("美玲", "美玲"),
        ] {
            assert_eq!(fold(text), folded);
        }
    }

    #[test]
    fn parts_in_any_order_are_enough() {
        let fits = |name: &str, typed: &str| match_quality(&fold(name), &fold(typed));
        assert_eq!(fits("Aleksandra-Wilhelmina", "alek"), Some(MatchQuality::Prefix));
        assert_eq!(fits("Aleksandra-Wilhelmina", "wil al"), Some(MatchQuality::WordPrefixes));
        assert_eq!(fits("Aleksandra-Wilhelmina", "helm al"), Some(MatchQuality::Substring));
        assert_eq!(fits("Aleksandra-Wilhelmina", "al bob"), None);
        assert!(fits("Alice", "alice") < fits("Alice (2)", "alice"));
    }

    fn shown(message: &str, searched: &str) -> String {
        let Excerpt { mut text, marks } = excerpt(message, searched);
        for mark in marks.iter().rev() {
            text.insert(mark.end, ']');
            text.insert(mark.start, '[');
        }
        text
    }

    #[test]
    fn the_words_that_were_found_are_marked() {
        for (message, searched, expected) in [
            ("Meet me at the café", "CAFE me", "[Me]et [me] at the [café]"),
            ("cafe\u{301}s\nand more", "café", "[cafe\u{301}]s and more"),
            ("don't go", "don't", "[don't] go"),
            ("some", "me", "some"),
            ("明天见", "天", "明[天]见"),
            ("die Straße", "STRASSE", "die [Straße]"),
            ("علی\u{200c}رضا", "رضا", "علی\u{200c}[رضا]"),
            ("nothing", "!", "nothing"),
        ] {
            assert_eq!(shown(message, searched), expected);
        }
    }

    #[test]
    fn a_word_far_in_a_message_is_in_view() {
        let message = format!("{} the key lies under the stone", "so much to say ".repeat(40));
        assert_eq!(shown(&message, "stone"), "… the key lies under the [stone]");
        let word = "x".repeat(90);
        assert_eq!(shown(&format!("{word} stone"), "stone"), "… [stone]");
    }
}
