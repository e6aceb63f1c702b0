//! The web links and invites in a text.

use std::ops::Range;

use linkify::{LinkFinder, LinkKind};
use unicode_segmentation::UnicodeSegmentation as _;

/// A link in a text.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Link {
    /// Its byte range.
    pub range: Range<usize>,
    /// True for a `mesh:…` invite, alone or as the fragment of a web link.
    pub invite: bool,
}

/// Minimum length after `mesh:` to count as an invite. No word is that long.
const INVITE_CHARS_MIN: usize = 32;

/// Continues the invite that a linked device shows.
const DEVICE_SUFFIX: &str = ".via:";

/// The start of a web link without a scheme.
const WWW: &str = "www.";

/// One of these begins a word in every web link, so a search for them finds the candidates.
pub const FIRST_WORDS: [&str; 2] = ["http", "www"];

/// Sentence marks, quotation marks and brackets outside ASCII. Browsers percent-encode them in a
/// copied address, so in a message they belong to the sentence.
const PUNCTUATION: &str = "…‘’‚“”„«»‹›¡¿،؛؟۔।॥၊။、。，．：；！？（）［］〈〉《》「」『』【】〔〕";

/// Returns all links in a text, in order.
pub fn find(text: &str) -> Vec<Link> {
    let mut links: Vec<Link> = Vec::new();
    if text.contains("://") || find_ignoring_case(text, WWW).is_some() {
        let mut finder = LinkFinder::new();
        finder.kinds(&[LinkKind::Url]).url_must_have_scheme(false);
        let masked = mask_punctuation(text);
        let web = finder.links(&masked).filter(|link| {
            ["http://", "https://", WWW].iter().any(|start| starts_with(link.as_str(), start))
        });
        links.extend(web.map(|link| {
            let visible = link.as_str().split(is_invisible).next().unwrap_or_default();
            let len = trim_emoji(visible).len();
            let fragment = visible[..len].split_once("/#").unwrap_or_default().1;
            let invite = starts_with(fragment, "mesh:") && fragment.len() >= 5 + INVITE_CHARS_MIN;
            Link { range: link.start()..link.start() + len, invite }
        }));
    }
    let mut from = 0;
    while let Some(at) = find_ignoring_case(&text[from..], "mesh:") {
        let start = from + at;
        let code = &text[start + 5..];
        let letters =
            |text: &str| text.find(|c: char| !c.is_ascii_alphanumeric()).unwrap_or(text.len());
        let mut len = letters(code);
        if starts_with(&code[len..], DEVICE_SUFFIX) {
            len += DEVICE_SUFFIX.len() + letters(&code[len + DEVICE_SUFFIX.len()..]);
        }
        let inside = links.iter().any(|link| link.range.contains(&start));
        let word = text[..start].chars().next_back().is_some_and(char::is_alphanumeric);
        if len >= INVITE_CHARS_MIN && !inside && !word {
            links.push(Link { range: start..start + 5 + len, invite: true });
        }
        from = start + 5 + len;
    }
    links.sort_by_key(|link| link.range.start);
    links
}

/// Returns the URL that a web link opens: `www.` links get a scheme.
pub fn url(link: &str) -> String {
    if starts_with(link, WWW) { format!("https://{link}") } else { link.to_owned() }
}

/// Replaces [`PUNCTUATION`] with spaces, keeping all byte offsets. linkify takes it for letters.
fn mask_punctuation(text: &str) -> String {
    let mut masked = String::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        let is_cased = |next: &char| next.is_lowercase() || next.is_uppercase();
        let is_apostrophe = c == '’' && chars.peek().is_some_and(is_cased);
        if c.is_ascii() || is_apostrophe || !PUNCTUATION.contains(c) {
            masked.push(c);
        } else {
            masked.extend(std::iter::repeat_n(' ', c.len_utf8()));
        }
    }
    masked
}

/// Removes the emoji that follow a link without a space, unless they are a part of its path or
/// query on their own.
fn trim_emoji(link: &str) -> &str {
    let last = link.grapheme_indices(true).rfind(|(_, one)| !crate::emoji::is_emoji(one));
    match last {
        Some((at, one)) if at + one.len() < link.len() && !matches!(one, "/" | "=") => {
            link[..at + one.len()].trim_end_matches(['.', ',', '!', '?', ':', ';'])
        }
        _ => link,
    }
}

/// True if a character is invisible or reorders text. A link ends at one, because it would not lead
/// where it appears to.
const fn is_invisible(c: char) -> bool {
    matches!(
        c,
        '\u{00AD}'
            | '\u{061C}'
            | '\u{200B}'
            | '\u{200E}'
            | '\u{200F}'
            | '\u{202A}'..='\u{202E}'
            | '\u{2060}'..='\u{2069}'
            | '\u{FEFF}'
    )
}

fn starts_with(text: &str, prefix: &str) -> bool {
    text.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix))
}

/// Finds an ASCII prefix in any case: QR codes hold invites in capitals.
fn find_ignoring_case(text: &str, prefix: &str) -> Option<usize> {
    let mut windows = text.as_bytes().windows(prefix.len());
    windows.position(|window| window.eq_ignore_ascii_case(prefix.as_bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(text: &str) -> Vec<(&str, bool)> {
        find(text).into_iter().map(|link| (&text[link.range], link.invite)).collect()
    }

    #[test]
    fn links_exclude_trailing_punctuation() {
        let text = "See https://example.org/a_(b). Or (HTTP://example.net), not ftp://example.com!";
        assert_eq!(
            found(text),
            [("https://example.org/a_(b)", false), ("HTTP://example.net", false)]
        );
        assert_eq!(found("file:///etc/passwd javascript://x%0aalert(1) a.b c:d"), []);
    }

    #[test]
    fn links_end_at_the_punctuation_of_other_scripts() {
        let sentences = [
            "看：_。好的",
            "（_），好",
            "„_“",
            "“_.”",
            "‘_’",
            "«_»",
            "_…",
            "¿_?",
            "_، خوب",
            "_؟",
            "_။",
        ];
        for link in ["www.example.org", "https://example.org/中文", "https://example.org/L’été"]
        {
            for text in sentences.map(|sentence| sentence.replace('_', link)) {
                assert_eq!(found(&text), [(link, false)], "{text}");
            }
        }
        assert_eq!(found("https://example.org/a，https://example.org/b").len(), 2);
    }

    #[test]
    fn links_exclude_an_adjoining_emoji() {
        let text = "https://example.org/a1!😀👍🏽 https://example.org/wiki/😀";
        let expected = [("https://example.org/a1", false), ("https://example.org/wiki/😀", false)];
        assert_eq!(found(text), expected);
    }

    #[test]
    fn www_links_are_found_and_open_over_https() {
        let text =
            "Try www.example.org/a?b=c, WWW.example.net. Not awww.nice or me@www.example.com";
        assert_eq!(found(text), [("www.example.org/a?b=c", false), ("WWW.example.net", false)]);
        assert_eq!(url("www.example.org/a"), "https://www.example.org/a");
        assert_eq!(url("http://www.example.org"), "http://www.example.org");
    }

    #[test]
    fn invites_are_found_and_words_are_not() {
        let invite = format!("mesh:{}", "SXG38KFEB3WDR1VN".repeat(4));
        let text = format!("Take {invite}, or MESH:short, or xmesh:{}", "A".repeat(40));
        assert_eq!(found(&text), [(invite.as_str(), true)]);
        let text = format!("é{invite} https://example.org/{invite}");
        assert_eq!(found(&text).len(), 1, "neither behind a letter nor inside of an address");
        let of_device = format!("{invite}.via:ABC234");
        assert_eq!(found(&format!("{of_device}. Hi")), [(of_device.as_str(), true)]);
        let link = format!("https://relay.example/#{invite}");
        assert_eq!(found(&format!("Join: {link}.")), [(link.as_str(), true)]);
    }

    #[test]
    fn a_link_ends_at_an_invisible_character() {
        assert_eq!(found("https://example.org/\u{202E}gpj.exe"), [("https://example.org/", false)]);
    }
}
