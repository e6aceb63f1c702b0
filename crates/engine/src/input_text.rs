//! Checks of the texts and reactions that the user enters. Received ones are not checked here.

/// Returns a message's text. White space alone becomes the empty text, which is refused.
pub(crate) fn message_text(text: &str) -> String {
    if text.trim().is_empty() { String::new() } else { text.to_owned() }
}

/// Returns true if the text has the shape of one emoji (UTS #51): a flag, a keycap, or symbols with
/// joiners between them. The shape is enough, so that emoji from later versions of Unicode pass.
pub(crate) fn is_one_emoji(text: &str) -> bool {
    let chars: Vec<char> = text.chars().filter(|c| !matches!(c, '\u{fe0e}' | '\u{fe0f}')).collect();
    match chars[..] {
        ['0'..='9' | '#' | '*', '\u{20e3}'] => true,
        [first, second] if is_flag_letter(first) => is_flag_letter(second),
        _ => chars.split(|c| *c == '\u{200d}').all(|element| match element {
            [symbol, tone] if is_skin_tone(*tone) => is_symbol(*symbol),
            [symbol, tags @ ..] => {
                is_symbol(*symbol) && tags.iter().all(|c| matches!(c, '\u{e0020}'..='\u{e007f}'))
            }
            [] => false,
        }),
    }
}

const fn is_flag_letter(c: char) -> bool {
    matches!(c, '\u{1f1e6}'..='\u{1f1ff}')
}

const fn is_skin_tone(c: char) -> bool {
    matches!(c, '\u{1f3fb}'..='\u{1f3ff}')
}

/// Excludes the parts of sequences, and the arrows, operators and box drawings that are no emoji.
/// The state machine refuses characters outside the blocks that emoji use.
const fn is_symbol(c: char) -> bool {
    match c {
        '\u{2194}'..='\u{2199}' | '\u{21a9}' | '\u{21aa}' => true,
        '\u{20e3}' | '\u{2190}'..='\u{22ff}' | '\u{2500}'..='\u{259f}' => false,
        _ => !c.is_ascii() && !is_flag_letter(c) && !is_skin_tone(c),
    }
}
