//! Cleans and bounds the text that is about to be typed or pasted into a field.

use eframe::egui::{Event, ImeEvent, Key, Ui};

/// The rules of one field.
pub(super) struct InsertionRules {
    /// The field has several lines.
    pub(super) multiline: bool,
    /// Undo and redo are disabled.
    pub(super) secret: bool,
    /// The field has the keyboard focus.
    pub(super) focused: bool,
    /// The pointer is over the field, so a middle click pastes into it.
    pub(super) hovered: bool,
    /// Bytes that may still be inserted.
    pub(super) room: usize,
}

/// Rewrites this frame's events before `TextEdit` reads them. Returns whether an insertion was
/// dropped because it does not fit. Nothing is truncated: the user would not notice the cut.
pub(super) fn filter(ui: &Ui, rules: &InsertionRules) -> bool {
    let (mut room, mut refused) = (rules.room, false);
    ui.input_mut(|input| {
        input.events.retain_mut(|event| {
            let bytes = match event {
                Event::Paste(text) if rules.focused => normalize(text, rules.multiline),
                Event::MiddleClickPaste { text, .. } if rules.hovered => {
                    normalize(text, rules.multiline)
                }
                Event::Text(text) | Event::Ime(ImeEvent::Commit(text)) if rules.focused => {
                    text.len()
                }
                Event::Key { key: Key::Z | Key::Y, modifiers, .. } if rules.focused => {
                    return !(rules.secret && modifiers.command);
                }
                _ => return true,
            };
            let fits = bytes <= room;
            if fits {
                room -= bytes;
            }
            refused |= !fits;
            fits
        });
    });
    refused
}

/// Converts CRLF and CR to LF and returns the new length. A single-line field also drops the line
/// breaks around the text, which egui would turn into spaces and so change a passphrase.
fn normalize(text: &mut String, multiline: bool) -> usize {
    if text.contains('\r') {
        *text = text.replace("\r\n", "\n").replace('\r', "\n");
    }
    if !multiline {
        text.truncate(text.trim_end_matches('\n').len());
        text.drain(..text.len() - text.trim_start_matches('\n').len());
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::normalize;

    #[test]
    fn line_endings_are_normalized() {
        for (pasted, multiline, expected) in [
            ("a\r\nb\rc\n", true, "a\nb\nc\n"),
            ("\r\n pass word \r\n", false, " pass word "),
            ("\n\n", false, ""),
        ] {
            let mut text = pasted.to_owned();
            assert_eq!(normalize(&mut text, multiline), expected.len());
            assert_eq!(text, expected);
        }
    }
}
