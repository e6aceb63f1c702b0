//! Messages that consist of emoji, and the completion of `:smile:`.

use unicode_segmentation::UnicodeSegmentation as _;

/// More emoji than these are shown at the size of text.
const LARGE_MAX: usize = 3;
const CHOICES_MAX: usize = 8;
/// Fewer letters would interrupt `:D` and `:p`.
const TYPED_CHARS_MIN: usize = 2;

/// The emoji that can replace a name that is being typed.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Completion {
    /// The number of ASCII characters before the cursor that a choice replaces.
    pub typed: usize,
    /// Emoji with their names, the best first. There is at least one.
    pub choices: Vec<(&'static str, &'static str)>,
    /// True if the closing colon was typed, so that the one choice applies without a question.
    pub is_closed: bool,
}

/// Returns true if a text is one to three emoji and nothing else.
pub fn is_large(text: &str) -> bool {
    let mut all = text.graphemes(true).filter(|one| !one.trim().is_empty());
    let first =
        all.by_ref().take(LARGE_MAX).try_fold(0, |count, one| is_emoji(one).then_some(count + 1));
    first.is_some_and(|count| count > 0) && all.next().is_none()
}

/// Completes the name of an emoji at the end of the text before the cursor.
pub fn complete(before: &str) -> Option<Completion> {
    let (open, is_closed) = before.strip_suffix(':').map_or((before, false), |open| (open, true));
    let (start, name) = open.rsplit_once(':')?;
    let is_name = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_+-".contains(&byte));
    // Times, addresses, paths in source code and open code spans have colons of their own.
    let is_word = !start.ends_with(|c: char| c.is_ascii_graphic() && !"([\"'".contains(c));
    if !is_name || !is_word || name.len() < TYPED_CHARS_MIN || start.matches('`').count() % 2 == 1 {
        return None;
    }
    let name = name.to_ascii_lowercase();
    let rank = |code: &str| match code.strip_prefix(&name) {
        Some("") => Some(0),
        _ if is_closed || name.starts_with('-') => None,
        Some(_) => Some(1),
        None => code.split('_').any(|word| word.starts_with(&name)).then_some(2),
    };
    let mut found = Vec::from_iter(emojis::iter().filter_map(|emoji| {
        let best =
            emoji.shortcodes().filter_map(|code| Some((rank(code)?, code.len(), code))).min();
        Some((best?, emoji.as_str()))
    }));
    found.sort_unstable();
    let choices = found.into_iter().take(CHOICES_MAX).map(|((.., code), emoji)| (emoji, code));
    let (typed, choices) = (before.len() - start.len(), Vec::from_iter(choices));
    (!choices.is_empty()).then_some(Completion { typed, choices, is_closed })
}

/// A bare ©, ® or ™ is text, although the list has it.
pub(crate) fn is_emoji(grapheme: &str) -> bool {
    !matches!(grapheme, "©" | "®" | "™") && emojis::get(grapheme).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn up_to_three_emoji_alone_are_large() {
        for text in ["😀", " 👍🏽\n", "❤️", "👨‍👩‍👧 🇩🇪 1️⃣"] {
            assert!(is_large(text), "{text}");
        }
        for text in ["", " ", "1", "好", "©", "ok 😀", "😀!", "😀😀😀😀"] {
            assert!(!is_large(text), "{text}");
        }
    }

    #[test]
    fn a_name_is_completed_and_a_closed_one_replaced() {
        let open = complete("Hi :Smil").expect("a completion");
        assert_eq!((open.typed, open.choices[0], open.is_closed), (5, ("😄", "smile"), false));
        let closed = complete("好:+1:").expect("a completion");
        assert_eq!((closed.typed, closed.choices, closed.is_closed), (4, vec![("👍", "+1")], true));
    }

    #[test]
    fn times_smileys_and_code_are_left_alone() {
        for text in [
            "at 10:100",
            "ok :D",
            "ok :-1 ",
            "std::smile",
            "http://a:smile:",
            "` :smile:",
            ":smil:",
        ] {
            assert_eq!(complete(text), None, "{text}");
        }
    }
}
