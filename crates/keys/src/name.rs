//! Validation of user names.

use tortalk_model::limits::NAME_BYTES_MAX;

/// Error from validating a name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum NameError {
    /// More than 64 bytes in UTF-8 (IDN-34).
    #[error("the name is too long ({0} bytes, limit {max})", max = NAME_BYTES_MAX)]
    TooLong(usize),
    /// Bytes that are not UTF-8 (IDN-35).
    #[error("the name is not valid UTF-8")]
    NotUtf8,
    /// An invisible or layout-changing character (IDN-36).
    #[error("the name contains U+{:04X}, an invisible or text-reordering \
             character", u32::from(*.0))]
    Forbidden(char),
}

/// Validates a user's own name or a name assigned to a contact. It may be empty, must fit in 64
/// bytes, and must not contain invisible, line-breaking or bidi control characters.
///
/// Invisible characters are allowed only where they shape adjacent characters, such as joiners in
/// Persian, Malayalam or a family emoji.
///
/// # Errors
///
/// The first of [`NameError::TooLong`] and [`NameError::Forbidden`] that applies.
pub fn check(name: &str) -> Result<(), NameError> {
    // req: IDN-34
    if name.len() > NAME_BYTES_MAX {
        return Err(NameError::TooLong(name.len()));
    }
    // The emoji presentation selector counts as part of the emoji.
    let all: Vec<char> = name.chars().filter(|character| *character != '\u{fe0f}').collect();
    for (at, &character) in all.iter().enumerate() {
        let before = at.checked_sub(1).map(|before| all[before]);
        if !is_visible(character) && !shapes_previous(before, character, all.get(at + 1).copied()) {
            return Err(NameError::Forbidden(character));
        }
    }
    Ok(())
}

/// Validates a card's `name` field, which allows no invisible characters at all.
pub(crate) fn check_field(name: &str) -> Result<(), NameError> {
    for character in name.chars() {
        // req: IDN-36
        if !is_visible(character) {
            return Err(NameError::Forbidden(character));
        }
    }
    Ok(())
}

/// Strips invisible shaping characters, giving the value of a card's `name` field.
pub fn strip_invisible(name: &str) -> String {
    name.chars().filter(|character| is_visible(*character)).collect()
}

/// Strips invisible characters, except the joiners that belong to the spelling of a word in a
/// script such as Persian.
pub fn strip_invisible_but_joiners(name: &str) -> String {
    let befores = core::iter::once(None).chain(name.chars().map(Some));
    let is_joiner = |character| matches!(character, '\u{200c}' | '\u{200d}');
    let kept = befores.zip(name.chars()).filter(|&(before, character)| {
        is_visible(character) || is_joiner(character) && before.is_some_and(is_joining_script)
    });
    kept.map(|(_, character)| character).collect()
}

/// Returns true if an invisible character shapes the preceding one, per the table in
/// spec/contacts.md, section 1.
fn shapes_previous(before: Option<char>, character: char, after: Option<char>) -> bool {
    let Some(before) = before else { return false };
    match character {
        '\u{200c}' | '\u{200d}' if is_joining_script(before) => true,
        '\u{200d}' => is_pictographic(before) && after.is_some_and(is_pictographic),
        '\u{fe00}'..='\u{fe02}' | '\u{e0100}'..='\u{e01ef}' => is_ideograph(before),
        '\u{fe0e}' => is_pictographic(before),
        _ => false,
    }
}

/// Returns true for scripts in which a letter's form depends on its neighbours.
const fn is_joining_script(character: char) -> bool {
    matches!(character,
        '\u{600}'..='\u{dff}' | '\u{f00}'..='\u{109f}' | '\u{1700}'..='\u{18af}'
        | '\u{1900}'..='\u{1cff}' | '\u{a800}'..='\u{aaff}' | '\u{abc0}'..='\u{abff}'
        | '\u{10a00}'..='\u{11fff}' | '\u{1e900}'..='\u{1e95f}')
        && is_visible(character)
}

const fn is_pictographic(character: char) -> bool {
    matches!(character, '\u{2190}'..='\u{2bff}' | '\u{1f000}'..='\u{1fffd}')
}

const fn is_ideograph(character: char) -> bool {
    matches!(character,
        '\u{3400}'..='\u{9fff}' | '\u{f900}'..='\u{faff}' | '\u{20000}'..='\u{3ffff}')
}

/// Returns true if a card's `name` field may contain `character`, that is, if spec/identity.md does
/// not list it.
const fn is_visible(character: char) -> bool {
    !matches!(
        character,
        '\u{0000}'..='\u{001f}' // control
            | '\u{007f}'..='\u{009f}' // control
            | '\u{00ad}' // soft hyphen
            | '\u{034f}' // combining grapheme joiner
            | '\u{061c}' // Arabic letter mark
            | '\u{115f}'..='\u{1160}' // Hangul fillers
            | '\u{17b4}'..='\u{17b5}' // Khmer inherent vowels
            | '\u{180b}'..='\u{180f}' // Mongolian selectors and separator
            | '\u{200b}'..='\u{200f}' // zero width, direction marks
            | '\u{2028}'..='\u{202e}' // line and paragraph ends, embedding, override
            | '\u{2060}'..='\u{206f}' // invisible operators, isolates, shaping
            | '\u{3164}' // Hangul filler
            | '\u{fe00}'..='\u{fe0e}' // variation selectors except emoji
            | '\u{feff}' // byte order mark
            | '\u{ffa0}' // Hangul filler
            | '\u{fff0}'..='\u{fffb}' // annotation
            | '\u{1bca0}'..='\u{1bca3}' // shorthand format
            | '\u{1d173}'..='\u{1d17a}' // musical format
            | '\u{e0000}'..='\u{e0fff}' // tags, more variation selectors
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: IDN-34, IDN-36
    #[test]
    fn a_name_is_short_and_visible() {
        for name in ["", "Ada", "Ağrı Ü.", "名前", "א", "Zoë ❤️", &"x".repeat(64)] {
            assert_eq!(check(name), Ok(()), "{name:?}");
        }
        assert_eq!(check(&"x".repeat(65)), Err(NameError::TooLong(65)));
        assert_eq!(check(&"ß".repeat(33)), Err(NameError::TooLong(66)));
        for forbidden in
            "\0\n\u{7f}\u{85}\u{ad}\u{200b}\u{200e}\u{202e}\u{2066}\u{feff}\u{e0041}".chars()
        {
            let name = format!("A{forbidden}b");
            assert_eq!(check(&name), Err(NameError::Forbidden(forbidden)), "{name:?}");
        }
        // Shaping characters are allowed only where they affect rendering.
        for name in [
            "علی\u{200c}رضا",
            "നിള\u{d4d}\u{200d}",
            "ക്\u{200c}",
            "👨\u{200d}👩\u{200d}👧",
            "❤\u{fe0f}\u{200d}🔥",
            "葛\u{e0100}城",
            "☺\u{fe0e}",
        ] {
            assert_eq!(check(name), Ok(()), "{name:?}");
            assert!(check_field(name).is_err() && check_field(&strip_invisible(name)).is_ok());
        }
        for name in [
            "Bo\u{200d}b",
            "Bob\u{200c}",
            "\u{200d}👩",
            "👩\u{200d}",
            "👩\u{200d}B",
            "👩\u{200d}\u{200d}👧",
            "علی\u{200c}\u{200c}رضا",
            "علی\u{200e}رضا",
            "B\u{fe0e}",
            "B\u{e0100}",
        ] {
            assert!(matches!(check(name), Err(NameError::Forbidden(_))), "{name:?}");
        }
        assert_eq!(
            NameError::Forbidden('\u{202e}').to_string(),
            "the name contains U+202E, an invisible or text-reordering character"
        );
    }
}
