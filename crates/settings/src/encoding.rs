//! Text encodings used by editors on different systems.

/// A text file's encoding.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Encoding {
    /// Plain UTF-8.
    Utf8,
    /// UTF-8 with a byte-order mark, as older Windows editors save it.
    Utf8WithMark,
    /// "Unicode" on Windows, and the encoding of its shell's redirected output.
    Utf16Le,
    /// "Unicode big endian".
    Utf16Be,
}

impl Encoding {
    /// Decodes text and detects its encoding. [`Encoding::bytes`] reproduces the input.
    ///
    /// # Errors
    ///
    /// The text before the first invalid bytes.
    pub fn read(bytes: &[u8]) -> Result<(String, Self), String> {
        let (encoding, rest) = Self::of(bytes);
        let big_endian = match encoding {
            Self::Utf8 | Self::Utf8WithMark => {
                return match core::str::from_utf8(rest) {
                    Ok(text) => Ok((text.to_owned(), encoding)),
                    Err(error) => {
                        Err(String::from_utf8_lossy(&rest[..error.valid_up_to()]).into_owned())
                    }
                };
            }
            Self::Utf16Le => false,
            Self::Utf16Be => true,
        };
        let units = rest.as_chunks::<2>().0.iter().map(|unit| {
            let unit = [unit[0], unit[1]];
            if big_endian { u16::from_be_bytes(unit) } else { u16::from_le_bytes(unit) }
        });
        let mut text = String::with_capacity(rest.len() / 2);
        for character in char::decode_utf16(units) {
            let Ok(character) = character else { return Err(text) };
            text.push(character);
        }
        // An incomplete code unit remains.
        if rest.len() % 2 == 1 { Err(text) } else { Ok((text, encoding)) }
    }

    /// Detects the encoding and returns the bytes after the byte-order mark.
    fn of(bytes: &[u8]) -> (Self, &[u8]) {
        match bytes {
            [0xef, 0xbb, 0xbf, rest @ ..] => (Self::Utf8WithMark, rest),
            [0xff, 0xfe, rest @ ..] => (Self::Utf16Le, rest),
            [0xfe, 0xff, rest @ ..] => (Self::Utf16Be, rest),
            _ => (Self::Utf8, bytes),
        }
    }

    /// Encodes text.
    pub fn bytes(self, text: &str) -> Vec<u8> {
        let marked = || core::iter::once(0xfeff).chain(text.encode_utf16());
        match self {
            Self::Utf8 => text.as_bytes().to_vec(),
            Self::Utf8WithMark => [&[0xef, 0xbb, 0xbf], text.as_bytes()].concat(),
            Self::Utf16Le => marked().flat_map(u16::to_le_bytes).collect(),
            Self::Utf16Be => marked().flat_map(u16::to_be_bytes).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_encoding_round_trips() {
        for encoding in
            [Encoding::Utf8, Encoding::Utf8WithMark, Encoding::Utf16Le, Encoding::Utf16Be]
        {
            for text in ["", "a = \"Jürgen 🦊\"\r\n"] {
                let bytes = encoding.bytes(text);
                assert_eq!(Encoding::read(&bytes), Ok((text.to_owned(), encoding)));
            }
        }
        assert_eq!(Encoding::Utf16Le.bytes("a"), [0xff, 0xfe, b'a', 0]);
    }

    #[test]
    fn invalid_text_reports_its_position() {
        let before = |bytes: &[u8]| Encoding::read(bytes).unwrap_err();
        assert_eq!(before(b"a\n\xfcb"), "a\n");
        assert_eq!(before(b"\xff\xfea\0\n\0b"), "a\n");
        assert_eq!(before(b"\xff\xfea\0\x00\xd8b\0"), "a");
    }
}
