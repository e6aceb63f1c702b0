//! In-memory full-text search.
//!
//! Messages are encrypted on disk, and an on-disk index would reveal their content. Decrypting
//! 100,000 messages takes about half a second, while scanning them in memory takes a few
//! milliseconds (`examples/store_speed.rs`). They are therefore decrypted once, newest first, as
//! background work ([`crate::Store::work`]), and cached in normalised form. Until the cache is
//! complete, a search decrypts the messages that it scans.
//!
//! - A word is a run of letters and digits. It is stored without case and accents
//!   ([`tortalk_textnorm::letters`]) and with a leading space; everything else is dropped.
//! - In scripts without spaces between words, each character counts as a word.
//!
//! A query word is normalised in the same way and matched as a substring. It therefore matches word
//! prefixes, and a query word that punctuation or its script splits must occur contiguously.

use std::collections::BTreeMap;

use tortalk_model::IdentityKey;
use tortalk_textnorm::{composed, is_unspaced, letters};
use zeroize::Zeroizing;

/// Capacity of a block, unless a single text is longer. Blocks never reallocate, so no copies of
/// texts are left in memory.
const BLOCK_BYTES: usize = 256 * 1024;
/// The byte that overwrites a replaced text. No normalised text contains it.
const BLANK: u8 = 0;

/// The normalised texts of all visible messages.
pub(crate) struct SearchIndex {
    /// Messages from this run, oldest first.
    blocks: Vec<Block>,
    /// Messages from earlier runs, newest first.
    older: Vec<Block>,
    /// Rows below this one are not indexed yet; `None` if all are.
    missing_below: Option<i64>,
    /// Entries added since the last commit, discarded on rollback.
    pending: Vec<(IndexEntry, Zeroizing<String>)>,
    /// The texts of edited messages by row. Their places in the blocks are blanked.
    edited: BTreeMap<i64, Zeroizing<String>>,
    /// True if the open transaction has replaced a text.
    has_replaced: bool,
    /// One more than the highest row that was ever indexed or missing.
    next_row: i64,
}

struct Block {
    texts: Zeroizing<String>,
    entries: Vec<(IndexEntry, usize)>,
}

/// The message that an indexed text belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct IndexEntry {
    pub(crate) row: i64,
    pub(crate) person: i64,
}

/// A search query.
pub(crate) struct SearchQuery {
    /// The words as produced by [`normalise`], longest first.
    words: Vec<Zeroizing<String>>,
    /// The normalised names that contain one of the words, by the digits that stand for them.
    names: BTreeMap<String, Zeroizing<String>>,
}

impl SearchQuery {
    pub(crate) fn parse(query: &str) -> Self {
        let mut words: Vec<_> =
            query.split_whitespace().map(normalise).filter(|word| !word.is_empty()).collect();
        // The longest word is usually the rarest.
        words.sort_by_key(|word| std::cmp::Reverse(word.len()));
        Self { words, names: BTreeMap::new() }
    }

    /// Also finds an identity in a text by its name. Names change, so they are not indexed.
    pub(crate) fn with_names(mut self, names: &[(IdentityKey, String)]) -> Self {
        for (person, name) in names {
            let name = normalise(name);
            if self.words.iter().any(|word| name.contains(word.as_str())) {
                self.names.insert(person.to_string(), name);
            }
        }
        self
    }

    /// Returns true if the query had no letter or digit.
    pub(crate) const fn is_empty(&self) -> bool {
        self.words.is_empty()
    }

    /// Returns true if `text` contains all the words.
    pub(crate) fn matches(&self, text: &str) -> bool {
        self.matches_normalised(&normalise(text))
    }

    fn matches_normalised(&self, text: &str) -> bool {
        const DIGITS: usize = 2 * IdentityKey::LEN;
        let is_in_name = |word: &str| {
            let identities = text.split(' ').filter(|one| one.len() == DIGITS);
            identities.filter_map(|one| self.names.get(one)).any(|name| name.contains(word))
        };
        let may_name = !self.names.is_empty() && text.len() > DIGITS;
        self.words.iter().all(|word| text.contains(word.as_str()) || may_name && is_in_name(word))
    }
}

impl SearchIndex {
    /// Creates an index for which all rows below `row` still have to be loaded.
    pub(crate) const fn beginning_at(row: i64) -> Self {
        let missing_below = if row > 1 { Some(row) } else { None };
        Self {
            blocks: Vec::new(),
            older: Vec::new(),
            missing_below,
            pending: Vec::new(),
            edited: BTreeMap::new(),
            has_replaced: false,
            next_row: row,
        }
    }

    /// Returns true if all messages are indexed.
    pub(crate) const fn is_complete(&self) -> bool {
        self.missing_below.is_none()
    }

    /// Returns the row below which messages are not indexed yet, if any.
    pub(crate) const fn missing_below(&self) -> Option<i64> {
        self.missing_below
    }

    /// Adds the next older message.
    pub(crate) fn add_older(&mut self, entry: IndexEntry, text: &str) {
        append_to_blocks(&mut self.older, entry, &normalise(text));
        self.missing_below = Some(entry.row);
    }

    /// Marks the index as complete.
    pub(crate) const fn complete(&mut self) {
        self.missing_below = None;
    }

    /// Adds a message inserted by the open transaction.
    pub(crate) fn add(&mut self, entry: IndexEntry, text: &str) {
        self.pending.push((entry, normalise(text)));
    }

    /// Overwrites the text of a message that the open transaction has edited or deleted.
    pub(crate) fn replace(&mut self, row: i64, text: &str) {
        if let Some((_, pending)) = self.pending.iter_mut().find(|(entry, _)| entry.row == row) {
            *pending = normalise(text);
            return;
        }
        self.has_replaced = true;
        let newer = self.blocks.partition_point(|block| block.last_row() < row);
        let older = self.older.partition_point(|block| block.last_row() > row);
        let is_indexed = self.blocks.get_mut(newer).is_some_and(|block| block.blank(row, false))
            || self.older.get_mut(older).is_some_and(|block| block.blank(row, true));
        if is_indexed && !text.is_empty() {
            self.edited.insert(row, normalise(text));
        } else {
            self.edited.remove(&row);
        }
    }

    /// Handles the commit of the open transaction.
    pub(crate) fn commit(&mut self) {
        self.has_replaced = false;
        for (entry, text) in std::mem::take(&mut self.pending) {
            self.next_row = entry.row + 1;
            append_to_blocks(&mut self.blocks, entry, &text);
        }
    }

    /// Handles the rollback of the open transaction.
    pub(crate) fn rollback(&mut self) {
        self.pending.clear();
        // The replaced texts are gone from memory, so all are read again.
        if self.has_replaced {
            *self = Self::beginning_at(self.next_row);
        }
    }

    /// Returns the rows that contain all words and pass the `wanted` filter on row and person,
    /// newest first.
    pub(crate) fn find(
        &self,
        words: &SearchQuery,
        wanted: impl Fn(i64, i64) -> bool,
    ) -> impl Iterator<Item = i64> {
        let pending = self.pending.iter().rev().map(|(entry, text)| (*entry, text.as_str()));
        pending
            .chain(self.blocks.iter().rev().flat_map(|block| block.texts().rev()))
            .chain(self.older.iter().flat_map(Block::texts))
            .map(|(entry, text)| match text.as_bytes() {
                [] | [BLANK, ..] => (entry, self.edited.get(&entry.row).map_or("", |text| text)),
                _ => (entry, text),
            })
            .filter(move |(entry, text)| {
                !words.is_empty()
                    && wanted(entry.row, entry.person)
                    && words.matches_normalised(text)
            })
            .map(|(entry, _)| entry.row)
    }
}

fn append_to_blocks(blocks: &mut Vec<Block>, entry: IndexEntry, text: &str) {
    let fits = |block: &&mut Block| block.texts.capacity() - block.texts.len() >= text.len();
    let block = match blocks.last_mut().filter(fits) {
        Some(block) => block,
        None => {
            let capacity = BLOCK_BYTES.max(text.len());
            let texts = Zeroizing::new(String::with_capacity(capacity));
            blocks.push(Block { texts, entries: Vec::new() });
            blocks.last_mut().expect("pushed just now")
        }
    };
    block.texts.push_str(text);
    block.entries.push((entry, block.texts.len()));
}

impl Block {
    fn last_row(&self) -> i64 {
        self.entries.last().map_or(0, |(entry, _)| entry.row)
    }

    /// Overwrites a row's text in place. Returns false if the row is not in this block.
    fn blank(&mut self, row: i64, is_descending: bool) -> bool {
        let found = self.entries.binary_search_by(|(entry, _)| {
            if is_descending { row.cmp(&entry.row) } else { entry.row.cmp(&row) }
        });
        let Ok(at) = found else { return false };
        let start = at.checked_sub(1).map_or(0, |before| self.entries[before].1);
        let range = start..self.entries[at].1;
        let blanks = String::from(char::from(BLANK)).repeat(range.len());
        self.texts.replace_range(range, &blanks);
        true
    }

    /// Returns the texts in insertion order.
    fn texts(&self) -> impl DoubleEndedIterator<Item = (IndexEntry, &str)> {
        (0..self.entries.len()).map(|i| {
            let start = i.checked_sub(1).map_or(0, |before| self.entries[before].1);
            let (entry, end) = self.entries[i];
            (entry, &self.texts[start..end])
        })
    }
}

/// Normalises a text for indexing and matching.
fn normalise(text: &str) -> Zeroizing<String> {
    let mut out = Zeroizing::new(String::with_capacity(text.len() * 2 + 8));
    // Split at zero-width non-joiners, which separate parts of words and which users often omit.
    for part in text.split(|c: char| c.is_whitespace() || c == '\u{200c}') {
        if part.is_ascii() {
            push_words(part.chars().map(|c| c.to_ascii_lowercase()), &mut out);
        } else {
            push_words(composed(letters(part)), &mut out);
        }
    }
    out
}

fn push_words(letters: impl Iterator<Item = char>, out: &mut String) {
    let mut inside = false;
    for letter in letters {
        if !letter.is_alphanumeric() {
            inside = false;
            continue;
        }
        let alone = is_unspaced(letter);
        if alone || !inside {
            out.push(' ');
        }
        inside = !alone;
        out.push(letter);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn index(texts: &[&str]) -> SearchIndex {
        let mut index = SearchIndex::beginning_at(1);
        for (row, text) in (1..).zip(texts) {
            index.add(IndexEntry { row, person: row % 2 }, text);
        }
        index.commit();
        index
    }

    fn found(index: &SearchIndex, query: &str) -> Vec<i64> {
        index.find(&SearchQuery::parse(query), |_, _| true).collect()
    }

    #[test]
    fn all_words_must_begin_somewhere_newest_first() {
        let index = index(&["The quick brown fox", "a quicker FOX trot", "prefix only"]);
        assert_eq!(found(&index, "quick"), [2, 1]);
        assert_eq!(found(&index, "fox qui"), [2, 1]);
        assert_eq!(found(&index, "brown fox"), [1]);
        assert_eq!(found(&index, "fix"), [0i64; 0]);
        assert_eq!(found(&index, "ox"), [0i64; 0]);
        assert_eq!(found(&index, "quick cat"), [0i64; 0]);
        assert_eq!(found(&index, " ?! "), [0i64; 0]);
        let fox = SearchQuery::parse("fox");
        assert_eq!(index.find(&fox, |_, person| person == 1).collect::<Vec<_>>(), [1]);
    }

    #[test]
    fn case_punctuation_and_accents_do_not_hide_words() {
        let index = index(&["ÄRGER beim e-Mail-Lesen", "ΟΔΟΣ", "cafe\u{301} noir", "İstanbul"]);
        assert_eq!(found(&index, "ärger"), [1]);
        assert_eq!(found(&index, "E-MAIL"), [1]);
        assert_eq!(found(&index, "mail"), [1]);
        assert_eq!(found(&index, "οδος"), [2]);
        assert_eq!(found(&index, "cafe"), [3]);
        assert_eq!(found(&index, "istan"), [4]);
    }

    #[test]
    fn a_word_is_found_however_it_was_typed() {
        let index = index(&["Käse", "ka\u{308}se", "KÄSE", "die Straße", "علی\u{200c}رضا", "김치"]);
        for query in ["Käse", "ka\u{308}se", "KÄSE", "KA\u{308}SE", "käs", "kase"] {
            assert_eq!(found(&index, query), [3, 2, 1], "{query}");
        }
        assert_eq!(found(&index, "STRASSE"), [4]);
        assert_eq!(found(&index, "رضا"), [5]);
        assert_eq!(found(&index, "\u{1100}\u{1175}\u{11b7}\u{110e}\u{1175}"), [6]);
    }

    #[test]
    fn scripts_without_spaces_are_found_inside() {
        let index = index(&["我们明天见面吧", "明日また会いましょう"]);
        assert_eq!(found(&index, "明天"), [1]);
        assert_eq!(found(&index, "天明"), [0i64; 0]);
        assert_eq!(found(&index, "会い"), [2]);
    }

    #[test]
    fn no_match_runs_from_one_message_into_the_next() {
        let index = index(&["one", "two"]);
        assert_eq!(found(&index, "one-two"), [0i64; 0]);
    }

    #[test]
    fn what_is_rolled_back_is_not_found() {
        let mut index = index(&["kept"]);
        index.add(IndexEntry { row: 2, person: 0 }, "kept for now");
        assert_eq!(found(&index, "kept"), [2, 1]);
        index.rollback();
        assert_eq!(found(&index, "kept"), [1]);
    }

    #[test]
    fn texts_of_any_size_go_into_blocks() {
        let long = "word ".repeat(BLOCK_BYTES / 4);
        let mut index = SearchIndex::beginning_at(1);
        for (row, text) in [(1, "first"), (2, long.as_str()), (3, "last")] {
            index.add(IndexEntry { row, person: 0 }, text);
            index.commit();
        }
        assert_eq!(found(&index, "word"), [2]);
        assert_eq!(found(&index, "first"), [1]);
        assert_eq!(found(&index, "last"), [3]);
        assert!(index.blocks.iter().all(|block| block.texts.len() <= block.texts.capacity()));
        assert_eq!(index.blocks.len(), 3);
    }
}
