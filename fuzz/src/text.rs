//! The styles and links of a message, and the completion of emoji.

use tortalk_markup::{Styled, emoji};

/// Checks that only markers are removed, and that runs and links lie in the displayed text.
pub fn markup(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let styled = Styled::parse(&text);
    let letters = |text: &str| text.replace(['*', '_', '~', '`', '\n', '\r'], "");
    assert_eq!(letters(&styled.text), letters(&text));
    assert_eq!(
        String::from_iter(styled.runs.iter().map(|run| &styled.text[run.range.clone()])),
        styled.text
    );
    for (index, link) in styled.links.iter().enumerate() {
        let runs = styled.runs.iter().filter(|run| run.link == Some(index));
        let shown = String::from_iter(runs.map(|run| &styled.text[run.range.clone()]));
        assert_eq!(shown, styled.text[link.range.clone()]);
    }
    if let Some(found) = emoji::complete(&text) {
        assert!(text[text.len() - found.typed..].starts_with(':'));
    }
}
