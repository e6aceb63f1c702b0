//! The code on the paper: how it is written, and what was typed wrongly.

use core::fmt;

use data_encoding::BASE32_NOPAD;
use tortalk_model::hash::{self, label};
use tortalk_model::limits::RECOVERY_CODE_BYTES;
use zeroize::{Zeroize, Zeroizing};

use crate::RecoverySecret;

/// Characters of a code.
const LETTERS: usize = 32;
/// Characters that stand together.
const GROUP: usize = 4;
/// Bytes behind the code that tell a typing error.
const SUM_BYTES: usize = 4;
const ALPHABET: &[u8; 32] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

/// Sixteen random bytes that a recovery key is made of. They are on paper and nowhere else;
/// erased when dropped.
#[derive(Clone, PartialEq, Eq)]
pub struct Code(Zeroizing<[u8; RECOVERY_CODE_BYTES]>);

/// Why a text is no recovery code. Each says what to do, and nothing of the code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CodeError {
    /// A character that no code has.
    #[error(
        "a recovery code contains only letters and the digits 2 to 7: check `{character}` in group \
         {group}"
    )]
    Character {
        /// Which.
        character: char,
        /// In which group of four, from 1.
        group: usize,
    },
    /// Not 32 characters.
    #[error(
        "a recovery code has 32 characters in 8 groups of 4, but this one has {0}: enter the whole \
         code"
    )]
    Length(usize),
    /// One character is another one than on the paper, or two have changed places.
    #[error("there is a typo in group {group} of the recovery code: check it")]
    Typing {
        /// In which group of four, from 1.
        group: usize,
    },
    /// More than one character is wrong.
    #[error("the recovery code has a typo: compare every group with your recovery sheet")]
    Wrong,
}

impl Code {
    /// The code of sixteen random bytes.
    pub fn from_bytes(bytes: [u8; RECOVERY_CODE_BYTES]) -> Self {
        Self(Zeroizing::new(bytes))
    }

    /// The bytes.
    pub fn as_bytes(&self) -> &[u8; RECOVERY_CODE_BYTES] {
        &self.0
    }

    /// Reads what somebody typed.
    ///
    /// # Errors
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
        decode(&typed).ok_or_else(|| typing_error(&mut typed))
    }

    /// As [`Self::parse`]; the text is erased.
    ///
    /// # Errors
    /// See [`CodeError`].
    pub fn typed(text: String) -> Result<Self, CodeError> {
        Self::parse(&Zeroizing::new(text))
    }

    /// As it stands on the paper: eight groups of four, in capitals, with dashes between them.
    pub fn to_text(&self) -> Zeroizing<String> {
        let bytes = Zeroizing::new([&self.0[..], &sum(&self.0)].concat());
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

    /// The key that it stands for.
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

/// What people and programs write between groups.
const fn is_dash(character: char) -> bool {
    matches!(character, '-' | '\u{2010}'..='\u{2015}' | '\u{2212}')
}

fn sum(code: &[u8; RECOVERY_CODE_BYTES]) -> [u8; SUM_BYTES] {
    let hash = hash::labelled(label::RECOVERY_SUM, &[code]);
    *hash.first_chunk().expect("a hash is longer")
}

fn decode(letters: &[u8]) -> Option<Code> {
    let mut bytes = Zeroizing::new([0; RECOVERY_CODE_BYTES + SUM_BYTES]);
    BASE32_NOPAD.decode_mut(letters, &mut bytes[..]).ok()?;
    let (code, found) = bytes.split_first_chunk::<RECOVERY_CODE_BYTES>()?;
    // req: IDN-55
    if sum(code) != *found {
        return None;
    }
    Some(Code::from_bytes(*code))
}

/// Where the one error is, if one character or two neighbours explain all. It is told and not
/// mended: whoever looks sees whether this is their sheet.
fn typing_error(letters: &mut [u8]) -> CodeError {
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
