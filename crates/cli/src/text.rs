//! Sanitises and measures untrusted text for the terminal.

pub(crate) use tortalk_client::text::{lines, one_line};
use unicode_width::UnicodeWidthChar as _;

/// Returns a prefix of an identity that is long enough to be unambiguous.
pub(crate) fn digits(identity: &str) -> String {
    one_line(identity.get(..16).unwrap_or(identity))
}

/// Returns a text's width in terminal columns.
///
/// Returns `None` where terminals disagree: for joined or modified characters that form one glyph.
pub(crate) fn columns(text: &str) -> Option<usize> {
    text.chars()
        .map(|c| match c {
            '\u{200d}' | '\u{fe0f}' | '\u{1f1e6}'..='\u{1f1ff}' | '\u{1f3fb}'..='\u{1f3ff}' => None,
            c => c.width().filter(|&width| width > 0 || c == '\0'),
        })
        .sum()
}

/// Truncates a text to a number of columns.
pub(crate) fn cut(text: &str, columns_max: usize) -> String {
    if text.chars().map(|c| c.width().unwrap_or(0)).sum::<usize>() <= columns_max {
        return text.to_owned();
    }
    let mut left = columns_max.saturating_sub(1);
    let fits = |c: &char| {
        let width = c.width().unwrap_or(0);
        let fits = width <= left;
        left = left.saturating_sub(width);
        fits
    };
    let mut cut: String = text.chars().take_while(fits).collect();
    cut.push('…');
    cut
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_are_known_or_said_to_be_unknown() {
        assert_eq!(columns("abc"), Some(3));
        assert_eq!(columns("日本"), Some(4));
        assert_eq!(columns("e\u{301}"), None);
        assert_eq!(columns("👩\u{200d}🚀"), None);
    }

    #[test]
    fn a_cut_text_fits() {
        assert_eq!(cut("abcdef", 6), "abcdef");
        assert_eq!(cut("abcdef", 4), "abc…");
        assert_eq!(cut("日本語", 4), "日…");
        assert_eq!(cut("", 0), "");
    }
}
