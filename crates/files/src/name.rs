//! File names that are safe to show and to save on every system (ATT-07).

use tortalk_keys::name::strip_invisible_but_joiners;

/// Leaves room for a number and a temporary suffix within the usual limit of 255 bytes.
const NAME_BYTES_MAX: usize = 220;
/// A longer ending is not treated as an extension.
const EXTENSION_BYTES_MAX: usize = 16;
const FALLBACK: &str = "file";
const ALBUM_PREFIX: &str = "album-";
const ALBUM_DIGITS: usize = 16;

/// Returns a name that has no directory, is valid on Windows too, is not hidden, and ends visibly
/// with its real extension.
// req: ATT-07
pub fn sanitize(name: &str) -> String {
    let last = name.rsplit(['/', '\\']).find(|part| !part.is_empty()).unwrap_or_default();
    let visible = strip_invisible_but_joiners(&last.replace(char::is_whitespace, " "));
    // A long run of blanks could push the extension out of view. U+2800 is an empty Braille cell.
    let words: Vec<_> = visible.split([' ', '\u{2800}']).filter(|word| !word.is_empty()).collect();
    let name = words.join(" ").replace(['<', '>', ':', '"', '|', '?', '*'], "_");
    let name = name.trim_end_matches(['.', ' ']);
    if name.is_empty() {
        return FALLBACK.to_owned();
    }
    let (stem, extension) = split(name);
    // One byte is left for the prefix.
    let stem = &stem[..stem.floor_char_boundary(NAME_BYTES_MAX - 1 - extension.len())];
    let name = format!("{stem}{extension}");
    let name = name.trim_end_matches(['.', ' ']);
    let prefix = if name.is_empty() || name.starts_with('.') || is_device(name) { "_" } else { "" };
    format!("{prefix}{name}")
}

/// Returns the name to try when the ones before it are taken: `map.pdf`, `map (1).pdf`, …
pub fn numbered(name: &str, number: u32) -> String {
    let (stem, extension) = split(name);
    match (number, stem.strip_suffix(".tar")) {
        (0, _) => name.to_owned(),
        (_, Some(stem)) => format!("{stem} ({number}).tar{extension}"),
        (_, None) => format!("{stem} ({number}){extension}"),
    }
}

/// Returns the name of a file in an album, or `None` unless `album` is 16 lower-case hexadecimal
/// digits. The album has the form of a directory, which every program removes.
pub fn in_album(album: &str, name: &str) -> Option<String> {
    is_album(album).then(|| format!("{ALBUM_PREFIX}{album}/{name}"))
}

/// Splits a name as it was sent into its album, if it has one, and the rest.
pub fn split_album(name: &str) -> (Option<&str>, &str) {
    let parts = name.strip_prefix(ALBUM_PREFIX).and_then(|rest| rest.split_once('/'));
    parts.filter(|(album, _)| is_album(album)).map_or((None, name), |(id, rest)| (Some(id), rest))
}

fn is_album(id: &str) -> bool {
    id.len() == ALBUM_DIGITS && id.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
}

/// Splits before the dot of the extension.
fn split(name: &str) -> (&str, &str) {
    let dot = name.rfind('.').filter(|&at| at > 0 && name.len() - at <= EXTENSION_BYTES_MAX);
    name.split_at(dot.unwrap_or(name.len()))
}

/// Windows opens a device for these names, whatever their extension.
fn is_device(name: &str) -> bool {
    let base = name.split('.').next().unwrap_or_default().trim_end().to_ascii_uppercase();
    let number = base.strip_prefix("COM").or_else(|| base.strip_prefix("LPT"));
    let is_port = number.and_then(|number| number.parse::<char>().ok());
    is_port.is_some_and(|digit| matches!(digit, '0'..='9' | '¹' | '²' | '³'))
        || ["CON", "PRN", "AUX", "NUL", "CONIN$", "CONOUT$"].contains(&base.as_str())
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    // req: ATT-07
    #[test]
    fn dangerous_names_become_plain_ones() {
        for (sent, saved) in [
            ("Karte – Köln 2.pdf", "Karte – Köln 2.pdf"),
            ("../../etc/passwd", "passwd"),
            ("C:\\Windows\\a.dll", "a.dll"),
            ("نامه\u{200c}ها.txt", "نامه\u{200c}ها.txt"),
            ("a.e\u{200c}xe", "a.exe"),
            ("..", "file"),
            ("", "file"),
            (".bashrc", "_.bashrc"),
            ("photo\u{202e}gpj.exe", "photogpj.exe"),
            ("a.jpg \t\u{2800}\u{a0}   .exe", "a.jpg .exe"),
            ("run.exe. . ", "run.exe"),
            ("a:b?*.txt", "a_b__.txt"),
            ("nul.tar.gz", "_nul.tar.gz"),
            ("COM¹", "_COM¹"),
            ("com10", "com10"),
            ("a\0b\u{1b}[2J\nc", "ab[2J c"),
        ] {
            assert_eq!(sanitize(sent), saved, "{sent:?}");
        }
    }

    #[test]
    fn an_album_is_a_directory_that_is_never_shown() {
        let sent = in_album("0123456789abcdef", "picture.jpg").expect("a valid id");
        assert_eq!(split_album(&sent), (Some("0123456789abcdef"), "picture.jpg"));
        assert_eq!(sanitize(&sent), "picture.jpg");
        assert_eq!(in_album("../3456789abcdef", "picture.jpg"), None);
        assert_eq!(split_album("album-2026/a.jpg"), (None, "album-2026/a.jpg"));
    }

    #[test]
    fn a_long_name_keeps_its_extension() {
        assert_eq!(
            sanitize(&format!("{}.pdf", "ä".repeat(125))),
            format!("{}.pdf", "ä".repeat(107))
        );
    }

    #[test]
    fn numbers_go_before_the_extension() {
        let names = [("a.pdf", 0), ("a.pdf", 2), ("a.tar.gz", 1), ("a", 1)];
        let expected = ["a.pdf", "a (2).pdf", "a (1).tar.gz", "a (1)"];
        assert_eq!(names.map(|(name, number)| numbered(name, number)), expected);
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            rng_seed: prop::test_runner::RngSeed::Fixed(1),
            ..ProptestConfig::default()
        })]
        #[test]
        fn every_result_is_one_visible_component(name in "([./\\\\ a:]|\\PC|\\pC){0,300}") {
            let safe = sanitize(&name);
            prop_assert!((1..=NAME_BYTES_MAX).contains(&safe.len()));
            prop_assert!(!safe.contains(['/', '\\', ':']) && !safe.contains(char::is_control));
            prop_assert!(!safe.starts_with('.') && !safe.ends_with(['.', ' ']));
        }
    }
}
