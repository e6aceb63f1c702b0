//! Tor's argument syntax: words, optionally named or quoted.

/// A word, unquoted and unescaped.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Word {
    /// The part before `=`, if any.
    pub(crate) name: Option<String>,
    /// The value. A path need not be UTF-8.
    pub(crate) value: Vec<u8>,
}

impl Word {
    /// Returns the value as text, with invalid UTF-8 replaced.
    pub(crate) fn text(&self) -> String {
        String::from_utf8_lossy(&self.value).into_owned()
    }
}

/// Splits text such as `METHODS=COOKIE FILE="/a b"` into words. An unterminated quote extends to
/// the end.
pub(crate) fn words(text: &str) -> Vec<Word> {
    let mut words = Vec::new();
    let mut rest = text.trim_start_matches(' ');
    while !rest.is_empty() {
        let end = rest.find([' ', '=', '"']).unwrap_or(rest.len());
        let name = if rest[end..].starts_with('=') {
            let name = rest[..end].to_owned();
            rest = &rest[end + 1..];
            Some(name)
        } else {
            None
        };
        let value;
        if let Some(quoted) = rest.strip_prefix('"') {
            (value, rest) = unquote(quoted);
        } else {
            let end = rest.find(' ').unwrap_or(rest.len());
            value = rest.as_bytes()[..end].to_vec();
            rest = &rest[end..];
        }
        words.push(Word { name, value });
        rest = rest.trim_start_matches(' ');
    }
    words
}

/// The value of the first word with this name.
pub(crate) fn named(text: &str, name: &str) -> Option<String> {
    words(text).into_iter().find(|word| word.name.as_deref() == Some(name)).map(|word| word.text())
}

/// Parses a C-style string up to the closing quote. Also returns the remaining text.
fn unquote(text: &str) -> (Vec<u8>, &str) {
    let bytes = text.as_bytes();
    let mut value = Vec::new();
    let mut at = 0;
    while let Some(&byte) = bytes.get(at) {
        at += 1;
        match byte {
            // A quote is a single byte, so this is a character boundary.
            b'"' => return (value, &text[at..]),
            b'\\' => {
                let Some(&escaped) = bytes.get(at) else { break };
                at += 1;
                value.push(match escaped {
                    b'n' => b'\n',
                    b'r' => b'\r',
                    b't' => b'\t',
                    b'0'..=b'7' => {
                        let mut number = u32::from(escaped - b'0');
                        for _ in 0..2 {
                            match bytes.get(at) {
                                Some(digit @ b'0'..=b'7') => {
                                    number = number * 8 + u32::from(digit - b'0');
                                    at += 1;
                                }
                                _ => break,
                            }
                        }
                        // `\777` overflows a byte. Tor writes nothing above `\377`.
                        u8::try_from(number).unwrap_or(b'?')
                    }
                    other => other,
                });
            }
            other => value.push(other),
        }
    }
    (value, "")
}

/// Quotes bytes, escaping everything that is special to Tor.
pub(crate) fn quote(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len() + 2);
    text.push('"');
    for &byte in bytes {
        match byte {
            b'"' | b'\\' => text.extend(['\\', char::from(byte)]),
            b' '..=b'~' => text.push(char::from(byte)),
            _ => text.push_str(&format!("\\{byte:03o}")),
        }
    }
    text.push('"');
    text
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn word(name: Option<&str>, value: &str) -> Word {
        Word { name: name.map(str::to_owned), value: value.into() }
    }

    #[test]
    fn words_are_read_as_tor_writes_them() {
        let text = r#"AUTH METHODS=COOKIE,SAFECOOKIE COOKIEFILE="/a b#c\"d\\e \303\251/cookie""#;
        let expected = vec![
            word(None, "AUTH"),
            word(Some("METHODS"), "COOKIE,SAFECOOKIE"),
            word(Some("COOKIEFILE"), "/a b#c\"d\\e é/cookie"),
        ];
        assert_eq!(words(text), expected);
        let listeners = r#"net/listeners/socks="127.0.0.1:9050" "unix:/run/tor/socks""#;
        let expected = vec![
            word(Some("net/listeners/socks"), "127.0.0.1:9050"),
            word(None, "unix:/run/tor/socks"),
        ];
        assert_eq!(words(listeners), expected);
        assert_eq!(named("PROGRESS=5 TAG=conn", "TAG").as_deref(), Some("conn"));
        assert_eq!(named("PROGRESS=5 TAG=conn", "SUMMARY"), None);
    }

    #[test]
    fn what_is_damaged_is_read_as_far_as_it_goes() {
        assert_eq!(words(r#"A="b"#), vec![word(Some("A"), "b")]);
        assert_eq!(words(r#"A="b\"#), vec![word(Some("A"), "b")]);
        assert_eq!(words(r#"A="\777""#), vec![word(Some("A"), "?")]);
        assert_eq!(words("  "), vec![]);
        assert_eq!(words("a=b=c"), vec![word(Some("a"), "b=c")]);
    }

    proptest! {
        #[test]
        fn what_is_quoted_is_read_back(bytes: Vec<u8>) {
            let text = format!("a={} b", quote(&bytes));
            let expected = vec![Word { name: Some("a".into()), value: bytes }, word(None, "b")];
            prop_assert_eq!(words(&text), expected);
        }

        #[test]
        fn any_text_is_read(text: String) {
            let _read = words(&text);
        }
    }
}
