//! The recovery code: formatting, parsing and typo detection.

use core::fmt;

use data_encoding::BASE32_NOPAD;
use tortalk_model::hash::{self, label};
use tortalk_model::limits::RECOVERY_CODE_BYTES;
use zeroize::{Zeroize, Zeroizing};

use crate::RecoverySecret;

mod pasted;

/// Number of characters in a code.
const LETTERS: usize = 32;
/// Number of characters per group.
const GROUP: usize = 4;
/// Size of the checksum that follows the code.
const CHECKSUM_BYTES: usize = 4;
const ALPHABET: &[u8; 32] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

/// The sixteen random bytes from which a recovery key is derived. Stored only on the recovery
/// sheet, and zeroised on drop.
#[derive(Clone, PartialEq, Eq)]
pub struct Code(Zeroizing<[u8; RECOVERY_CODE_BYTES]>);

/// Error from parsing a recovery code. Each message says what to do without revealing the code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CodeError {
    /// A character outside the alphabet.
    #[error(
        "a recovery code contains only letters and the digits 2 to 7: check `{character}` in group \
         {group}"
    )]
    Character {
        /// The offending character.
        character: char,
        /// The 1-based index of its group of four.
        group: usize,
    },
    /// Not 32 characters.
    #[error(
        "a recovery code has 32 characters in 8 groups of 4, but this one has {0}: enter the whole \
         code"
    )]
    Length(usize),
    /// One character is wrong, or two are transposed.
    #[error("there is a typo in group {group} of the recovery code: check it")]
    Typing {
        /// The 1-based index of its group of four.
        group: usize,
    },
    /// More than one character is wrong.
    #[error("the recovery code has a typo: compare every group with your recovery sheet")]
    Wrong,
    /// A longer text has nothing that looks like a code.
    #[error("this text has no recovery code: enter the 8 groups of 4 characters from your sheet")]
    NotFound,
    /// A text has two different valid codes.
    #[error("this text has more than one recovery code: enter only the one that you mean")]
    Several,
}

impl Code {
    /// Creates a code from sixteen random bytes.
    pub fn from_bytes(bytes: [u8; RECOVERY_CODE_BYTES]) -> Self {
        Self(Zeroizing::new(bytes))
    }

    /// Returns the raw bytes.
    pub fn as_bytes(&self) -> &[u8; RECOVERY_CODE_BYTES] {
        &self.0
    }

    /// Parses a text that is exactly a code. [`Self::find`] is more tolerant.
    ///
    /// # Errors
    ///
    /// See [`CodeError`].
    pub fn parse(text: &str) -> Result<Self, CodeError> {
        let mut typed = Zeroizing::new(Vec::with_capacity(LETTERS));
        let mut count = 0;
        // req: IDN-54
        for character in text.chars().filter(|c| !c.is_whitespace() && !is_dash(*c)) {
            let upper = character.to_ascii_uppercase();
            // req: IDN-55
            let Some(letter) = u8::try_from(upper).ok().filter(|c| ALPHABET.contains(c)) else {
                return Err(CodeError::Character { character, group: count / GROUP + 1 });
            };
            count += 1;
            if count <= LETTERS {
                typed.push(letter);
            }
        }
        // req: IDN-55
        if count != LETTERS {
            return Err(CodeError::Length(count));
        }
        decode(&typed).ok_or_else(|| locate_typo(&mut typed))
    }

    /// Like [`Self::parse`], but also zeroises `text`.
    ///
    /// # Errors
    ///
    /// See [`CodeError`].
    pub fn typed(text: String) -> Result<Self, CodeError> {
        Self::parse(&Zeroizing::new(text))
    }

    /// Formats the code for the recovery sheet: eight dash-separated groups of four upper-case
    /// characters.
    pub fn to_text(&self) -> Zeroizing<String> {
        let bytes = Zeroizing::new([&self.0[..], &checksum(&self.0)].concat());
        let letters = Zeroizing::new(BASE32_NOPAD.encode(&bytes));
        let mut text = Zeroizing::new(String::with_capacity(LETTERS + LETTERS / GROUP));
        for (at, letter) in letters.chars().enumerate() {
            if at > 0 && at % GROUP == 0 {
                text.push('-');
            }
            text.push(letter);
        }
        text
    }

    /// Derives the recovery key.
    pub fn secret(&self) -> RecoverySecret {
        // req: IDN-56
        let mut seed = hash::labelled(label::RECOVERY_SEED, &[&self.0[..]]);
        let secret = RecoverySecret::from_seed(seed);
        seed.zeroize();
        secret
    }
}

impl fmt::Debug for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Code(…)")
    }
}

/// Returns true for the dashes that users and software put between groups.
const fn is_dash(character: char) -> bool {
    matches!(character, '-' | '\u{2010}'..='\u{2015}' | '\u{2212}')
}

fn checksum(code: &[u8; RECOVERY_CODE_BYTES]) -> [u8; CHECKSUM_BYTES] {
    let hash = hash::labelled(label::RECOVERY_SUM, &[code]);
    *hash.first_chunk().expect("a hash is longer")
}

fn decode(letters: &[u8]) -> Option<Code> {
    let mut bytes = Zeroizing::new([0; RECOVERY_CODE_BYTES + CHECKSUM_BYTES]);
    BASE32_NOPAD.decode_mut(letters, &mut bytes[..]).ok()?;
    let (code, found) = bytes.split_first_chunk::<RECOVERY_CODE_BYTES>()?;
    // req: IDN-55
    if checksum(code) != *found {
        return None;
    }
    Some(Code::from_bytes(*code))
}

/// Locates a single substitution or adjacent transposition that explains the checksum mismatch. The
/// error is reported instead of corrected, so that the user checks that they have the right sheet.
fn locate_typo(letters: &mut [u8]) -> CodeError {
    for at in 0..letters.len() {
        let typed = letters[at];
        let group = at / GROUP + 1;
        for letter in ALPHABET {
            letters[at] = *letter;
            if decode(letters).is_some() {
                return CodeError::Typing { group };
            }
        }
        letters[at] = typed;
        if at + 1 < letters.len() {
            letters.swap(at, at + 1);
            if decode(letters).is_some() {
                return CodeError::Typing { group };
            }
            letters.swap(at, at + 1);
        }
    }
    CodeError::Wrong
}
