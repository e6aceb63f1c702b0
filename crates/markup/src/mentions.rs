//! The places in a text at which a mention can start and end. The caller knows the names.

use std::ops::Range;

use unicode_segmentation::UnicodeSegmentation as _;

use crate::links;
use crate::styles::{Kind, find_pairs};

/// Between two letters, these continue a handle or an address: `@bob@mastodon.social`.
const JOINERS: [char; 7] = ['@', '/', '.', '-', ':', '+', '='];

/// A text as it was typed. Positions are byte offsets in it.
pub struct Source<'a> {
    text: &'a str,
    /// The markers that are not displayed, in order.
    markers: Vec<Range<usize>>,
    /// Code and links.
    literal: Vec<Range<usize>>,
}

impl<'a> Source<'a> {
    /// Finds the code, links and markers of a text.
    pub fn parse(text: &'a str) -> Self {
        let mut literal = Vec::from_iter(links::find(text).into_iter().map(|link| link.range));
        let mut markers = Vec::new();
        for pair in find_pairs(text) {
            if matches!(pair.kind, Kind::Code) {
                literal.push(pair.open.start..pair.close.end);
            }
            markers.extend([pair.open, pair.close]);
        }
        markers.sort_by_key(|marker| marker.start);
        Self { text, markers, literal }
    }

    /// Returns true if an `@` is here that starts a word, outside code and links.
    pub fn starts_mention(&self, at: usize) -> bool {
        let Some((before, rest)) = self.text.split_at_checked(at) else { return false };
        // Scripts without spaces have no case, and need a mention inside a sentence.
        let is_word = |c: char| c.is_lowercase() || c.is_uppercase() || c.is_ascii_digit();
        let is_joined = match before.chars().next_back() {
            Some('_') => !self.is_marker(at - 1),
            Some(last) => is_word(last) || matches!(last, '/' | '@'),
            None => false,
        };
        rest.starts_with('@') && !is_joined && !self.literal.iter().any(|one| one.contains(&at))
    }

    /// Returns true if no word, handle or address continues here.
    pub fn ends_mention(&self, at: usize) -> bool {
        let Some(mut rest) = self.text.get(at..).map(str::chars) else { return false };
        match rest.next() {
            Some('_') => self.is_marker(at),
            Some(next) if JOINERS.contains(&next) => {
                !rest.next().is_some_and(char::is_alphanumeric)
            }
            next => !next.is_some_and(char::is_alphanumeric),
        }
    }

    /// Returns the positions in the rest of the line at which a name that starts at `from` can end.
    pub fn name_ends(&self, from: usize) -> impl Iterator<Item = usize> {
        let letters = self.text.get(from..).unwrap_or_default().grapheme_indices(true);
        letters
            .take_while(|(_, letter)| !letter.contains('\n'))
            .map(move |(at, letter)| from + at + letter.len())
    }

    /// Returns the position in [`crate::Styled::text`] that corresponds to this one.
    pub fn displayed_position(&self, at: usize) -> usize {
        let before = self.markers.iter().take_while(|marker| marker.end <= at);
        at - before.map(ExactSizeIterator::len).sum::<usize>()
    }

    fn is_marker(&self, at: usize) -> bool {
        self.markers.iter().any(|marker| marker.contains(&at))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mentions_bob(text: &str) -> bool {
        let (source, at) = (Source::parse(text), text.find("@bob").unwrap());
        source.starts_mention(at) && source.ends_mention(at + "@bob".len())
    }

    #[test]
    fn a_mention_is_a_word_of_its_own() {
        for text in ["@bob", "hi @bob.", "(@bob)", "@bob's", "_@bob_", "**@bob**", "请问@bob 在吗"]
        {
            assert!(mentions_bob(text), "{text}");
        }
    }

    #[test]
    fn handles_addresses_and_code_are_no_mentions() {
        for text in [
            "@bobby",
            "@bob_bikes",
            "@bob_",
            "@bob@mastodon.social",
            "@bob/maps",
            "@bob.example.org",
            "@bob:matrix.org",
            "josé@bob",
            "a_@bob",
            "`npm i @bob`",
            "```\n@bob\n```",
            "https://a.example/?user=@bob",
        ] {
            assert!(!mentions_bob(text), "{text}");
        }
    }

    #[test]
    fn a_displayed_position_skips_the_markers() {
        let text = "**a** `b` _@bob_";
        let at = Source::parse(text).displayed_position(text.find('@').unwrap());
        assert_eq!(&crate::Styled::parse(text).text[at..], "@bob");
    }
}
