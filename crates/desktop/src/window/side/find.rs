//! Finding people by what is typed: in parts, in any order, without accents; and
//! where the words of a search stand in a message.

use std::ops::Range;

use tortalk_node::textnorm::{composed, is_unspaced, letters};
use unicode_segmentation::UnicodeSegmentation as _;

/// Letters before the first word that was found; more are left out.
const LEAD: usize = 24;

/// A text as it is compared: small letters without accents, one space between words,
/// nothing that cannot be seen.
pub fn fold(text: &str) -> String {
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

/// How well something fits what was typed; less is better.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fit {
    /// It begins so.
    Begins,
    /// Each part begins a word of it.
    Words,
    /// Each part is somewhere in it.
    Inside,
}

/// Whether `name` fits; both are folded.
pub fn fit(name: &str, typed: &str) -> Option<Fit> {
    if name.starts_with(typed) {
        return Some(Fit::Begins);
    }
    let mut worst = Fit::Words;
    for part in typed.split(' ') {
        let begins = |word: &str| word.starts_with(part);
        if name.split([' ', '-', '.', '_']).any(begins) {
            continue;
        }
        if !name.contains(part) {
            return None;
        }
        worst = Fit::Inside;
    }
    Some(worst)
}

/// A part of a message around what was found in it.
#[derive(Debug, PartialEq, Eq)]
pub struct Excerpt {
    /// The part, in one line.
    pub text: String,
    /// Where in it the words stand, in bytes.
    pub marks: Vec<Range<usize>>,
}

/// The part of a message in which the words stand that were searched for. They are
/// found as the node finds them: at the start of words.
pub fn excerpt(message: &str, searched: &str) -> Excerpt {
    let text = message.split_whitespace().collect::<Vec<_>>().join(" ");
    let marks = marks(&text, searched);
    let first = marks.first().map_or(0, |mark| mark.start);
    let lead = text[..first].char_indices().rev().nth(LEAD).map_or(0, |(at, _)| at);
    // From the next word on.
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

/// Where in `text` words begin as those of `searched` do.
fn marks(text: &str, searched: &str) -> Vec<Range<usize>> {
    let parts: Vec<Vec<char>> = searched
        .split_whitespace()
        .map(|part| composed(letters(part)).filter(|c| c.is_alphanumeric()).collect())
        .filter(|part: &Vec<char>| !part.is_empty())
        .collect();
    // Each letter as it is compared, with the bytes it stands for, and whether a word begins.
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
    fn names_are_compared_without_case_accents_and_what_is_not_seen() {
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
        let fits = |name: &str, typed: &str| fit(&fold(name), &fold(typed));
        assert_eq!(fits("Aleksandra-Wilhelmina", "alek"), Some(Fit::Begins));
        assert_eq!(fits("Aleksandra-Wilhelmina", "wil al"), Some(Fit::Words));
        assert_eq!(fits("Aleksandra-Wilhelmina", "helm al"), Some(Fit::Inside));
        assert_eq!(fits("Aleksandra-Wilhelmina", "al bob"), None);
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
