//! Detects names that look alike (Unicode Technical Standard #39, "Confusable Detection").

use unicode_security::skeleton;

use crate::{letters, name};

/// The Braille pattern without dots, which looks like a space.
const BRAILLE_BLANK: char = '\u{2800}';

/// A name reduced to how it looks: without case, accents or spaces, and with one representative
/// for each set of confusable characters.
///
/// Different people can have similar names, so a resemblance justifies a warning and no more.
///
/// ```
/// use tortalk_textnorm::Appearance;
/// assert!(Appearance::of("Bob").resembles(&Appearance::of("B\u{43e}b")));
/// assert!(!Appearance::of("Bob").resembles(&Appearance::of("Rob")));
/// ```
#[derive(Debug, Clone)]
pub struct Appearance([String; 2]);

impl Appearance {
    /// Computes the appearance of a name.
    pub fn of(text: &str) -> Self {
        // Confusable mappings depend on case: `I` looks like `l`, but `i` does not. One key
        // therefore folds case first, and the other maps the characters as they are written.
        Self([key(text), key(&skeleton(text).collect::<String>())])
    }

    /// Returns the keys for an index. Two names resemble each other if they share a key. A name
    /// without a visible character has none.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(String::as_str).filter(|key| !key.is_empty())
    }

    /// Returns true if a reader could take one name for the other.
    pub fn resembles(&self, other: &Self) -> bool {
        self.keys().any(|key| other.keys().any(|other| other == key))
    }
}

fn key(text: &str) -> String {
    let folded: String = letters(&name(text)).collect();
    // A skeleton can contain capitals: that of `0` is `O`.
    let visible = skeleton(&folded).filter(|c| !c.is_whitespace() && *c != BRAILLE_BLANK);
    visible.flat_map(char::to_lowercase).collect()
}

#[cfg(test)]
mod tests {
    use super::Appearance;

    fn resemble([one, other]: [&str; 2]) -> bool {
        Appearance::of(one).resembles(&Appearance::of(other))
    }

    #[test]
    fn confusable_names_resemble_each_other() {
        for names in [
            ["Anna Weber", "\u{410}nna W\u{435}ber"],
            ["Bob", "\u{412}ob"],
            ["Bob", "B\u{3bf}b"],
            ["Bob", "B0b"],
            ["Alice", "AIice"],
            ["Alice", "A1ice"],
            ["Alice", "ALICE"],
            ["Ida", "lda"],
            ["Emma", "Ernma"],
            ["Bob", "Ｂｏｂ"],
            ["Bob", "𝐁𝐨𝐛"],
            ["Jürgen", "Jurgen"],
            ["Anna Weber", "AnnaWeber"],
            ["Bob", "Bob\u{2800}"],
            ["Bob", "Bo\u{3164}b"],
            ["Вера", "ВЕРА"],
            ["Вера", "Bepa"],
            ["علی", "علي"],
        ] {
            assert!(resemble(names), "{names:?}");
        }
    }

    #[test]
    fn distinct_and_blank_names_do_not() {
        for names in [
            ["Bob", "Rob"],
            ["Bob", "Bob (2)"],
            ["Mia", "Mila"],
            ["Anna Weber", "Anna Schmidt"],
            ["Anna", "Анна"],
            ["王伟", "王芳"],
            ["🐈", "🐕"],
            ["", " \u{200d}"],
        ] {
            assert!(!resemble(names), "{names:?}");
        }
    }
}
