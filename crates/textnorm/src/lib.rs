//! Unicode normalisation for comparing and searching text.
//!
//! [`name`] normalises names, to detect users with the same name. [`letters`] normalises text for
//! search and is more lenient: it also ignores accents. [`Appearance`] detects names that differ
//! but look alike.
//!
//! This crate never decides which names are valid and never stores text.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod appearance;

pub use appearance::Appearance;
use icu_casemap::{CaseMapper, CaseMapperBorrowed};
use icu_normalizer::{ComposingNormalizerBorrowed, DecomposingNormalizerBorrowed};

const CASES: CaseMapperBorrowed<'static> = CaseMapper::new();

/// A name in the form in which names are compared: without the white space around it and
/// more than one space inside, without case (full folding of Unicode), in Normalisation
/// Form C, and without what cannot be seen. A joiner makes no other name.
///
/// ```
/// assert_eq!(tortalk_textnorm::name(" JU\u{308}RGEN "), tortalk_textnorm::name("Jürgen"));
/// assert_ne!(tortalk_textnorm::name("Jurgen"), tortalk_textnorm::name("Jürgen"));
/// ```
pub fn name(text: &str) -> String {
    let mut words = String::with_capacity(text.len());
    if text.is_ascii() {
        collapse_whitespace(text, &mut words);
        words.make_ascii_lowercase();
        return words;
    }
    let seen: String = text.chars().filter(|c| !is_invisible(*c)).collect();
    collapse_whitespace(&seen, &mut words);
    // Case folding does not preserve normalisation, so normalise before and after.
    let parts = DecomposingNormalizerBorrowed::new_nfd().normalize(&words);
    // Treat the Turkish dotless and dotted I as plain `i`.
    let folded = CASES.fold_string(&parts).replace('ı', "i").replace("i\u{307}", "i");
    ComposingNormalizerBorrowed::new_nfc().normalize(&folded).into_owned()
}

fn collapse_whitespace(text: &str, words: &mut String) {
    for word in text.split_whitespace() {
        if !words.is_empty() {
            words.push(' ');
        }
        words.push_str(word);
    }
}

/// A text as it is searched: small letters without accents, vowel points and ligatures, taken
/// apart (Normalisation Form KD), and nothing that cannot be seen. [`composed`] puts them
/// together again.
///
/// ```
/// let found = |text| tortalk_textnorm::letters(text).collect::<String>();
/// assert_eq!(found("KÄSE"), found("ka\u{308}se"));
/// assert_eq!(found("Straße"), "strasse");
/// ```
pub fn letters(text: &str) -> impl Iterator<Item = char> {
    let mut before = ' ';
    let parts = DecomposingNormalizerBorrowed::new_nfkd().normalize_iter(text.chars());
    let kept = parts.filter(move |&letter| {
        // In `й` and `ў` the breve is part of the letter, not an accent.
        let is_letter = letter == '\u{306}' && matches!(before, 'И' | 'и' | 'У' | 'у');
        before = letter;
        is_letter || !is_accent(letter) && !is_invisible(letter)
    });
    kept.flat_map(|letter| {
        let (first, second) = match CASES.simple_fold(letter) {
            'ß' => ('s', Some('s')),
            'ø' => ('o', None),
            'ł' => ('l', None),
            'đ' => ('d', None),
            'ı' => ('i', None),
            other => (other, None),
        };
        core::iter::once(first).chain(second)
    })
}

/// Recomposes characters into Normalisation Form C.
pub fn composed(letters: impl Iterator<Item = char>) -> impl Iterator<Item = char> {
    ComposingNormalizerBorrowed::new_nfc().normalize_iter(letters)
}

/// Decomposes characters into Normalisation Form D.
pub fn decomposed(letters: impl Iterator<Item = char>) -> impl Iterator<Item = char> {
    DecomposingNormalizerBorrowed::new_nfd().normalize_iter(letters)
}

/// Returns true if `letter` belongs to a script written without spaces between words. Search treats
/// each such letter as a word.
pub const fn is_unspaced(letter: char) -> bool {
    matches!(letter,
        '\u{0e00}'..='\u{0eff}' // Thai, Lao
        | '\u{1000}'..='\u{109f}' // Burmese
        | '\u{1780}'..='\u{17ff}' // Khmer
        | '\u{3040}'..='\u{30ff}' // Kana
        | '\u{3400}'..='\u{4dbf}' | '\u{4e00}'..='\u{9fff}' // Han
        | '\u{f900}'..='\u{faff}' | '\u{20000}'..='\u{3ffff}')
}

/// Returns true for accents and vowel points, which users often omit.
const fn is_accent(letter: char) -> bool {
    matches!(letter,
        '\u{300}'..='\u{36f}' | '\u{591}'..='\u{5c7}' | '\u{64b}'..='\u{65f}' | '\u{640}')
}

/// Returns true for invisible characters: joiners, direction controls and variation selectors.
const fn is_invisible(letter: char) -> bool {
    matches!(letter,
        '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{180b}'..='\u{180f}' | '\u{200b}'..='\u{200f}'
        | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{fe00}'..='\u{fe0f}'
        | '\u{feff}' | '\u{e0000}'..='\u{e0fff}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_the_same_however_it_is_typed() {
        for [one, other] in [
            ["Bob", " bOB\t"],
            ["Anna Maria", "anna\u{a0}  MARIA"],
            ["Jürgen", "JU\u{308}RGEN"],
            ["Groß", "GROSS"],
            ["Ὀδυσσεύς", "ὈΔΥΣΣΕΎΣ"],
            ["ᾳ", "ΑΙ"],
            ["Işık", "ışık"],
            ["İbrahim", "ibrahim"],
            ["김", "\u{1100}\u{1175}\u{11b7}"],
            ["علی\u{200c}رضا", "علیرضا"],
            ["Bob", "B\u{200d}ob"],
            ["Bob", "\u{200b} Bob"],
            ["❤", "❤\u{fe0f}"],
            ["", " \u{200d} "],
        ] {
            assert_eq!(name(one), name(other), "{one:?} and {other:?}");
        }
        for [one, other] in [["Jürgen", "Jurgen"], ["Bob", "Rob"], ["Annamaria", "Anna Maria"]] {
            assert_ne!(name(one), name(other));
        }
        assert_eq!(name(&name("ǅ Ὀ ŉ")), name("ǅ Ὀ ŉ"));
    }

    #[test]
    fn search_ignores_case_accents_and_forms() {
        let searched = |text| composed(letters(text)).collect::<String>();
        for (text, letters) in [
            ("KÄSE", "kase"),
            ("ka\u{308}se", "kase"),
            ("Søren Łukasz", "soren lukasz"),
            ("STRAẞE", "strasse"),
            ("ΟΔΟΣ οδός", "οδοσ οδοσ"),
            ("İstanbul ıssız", "istanbul issiz"),
            ("Ｂｏｂ ﬁ", "bob fi"),
            ("мой ЁЖ мои", "мой еж мои"),
            ("مُحَمَّد", "محمد"),
            ("が \u{304b}\u{3099} か", "が が か"),
            ("김 \u{1100}\u{1175}\u{11b7}", "김 김"),
            ("မြန်မာ", "မြန်မာ"),
            ("\u{202e}Bo\u{200d}b", "bob"),
        ] {
            assert_eq!(searched(text), letters, "{text:?}");
        }
    }
}
