//! Parsing of an invite's text form, with diagnosis of copying errors.

use data_encoding::{BASE32_NOPAD, DecodeKind};
use tortalk_model::limits::INVITE_TEXT_BYTES_MAX;

use super::InviteError;

/// URI scheme of every invite.
pub(super) const SCHEME: &str = "mesh:";

/// An object that has this text form.
pub(super) trait Encoded: Clone + PartialEq {
    fn decode(bytes: &[u8]) -> Result<Self, InviteError>;

    /// Returns true if a text with both means this one.
    fn replaces(&self, _other: &Self) -> bool {
        false
    }
}

// req: IDN-11
pub(super) fn encode(bytes: &[u8]) -> String {
    format!("{SCHEME}{}", BASE32_NOPAD.encode(bytes).to_ascii_lowercase())
}

pub(super) fn parse<T: Encoded>(text: &str) -> Result<T, InviteError> {
    // req: IDN-15
    if text.len() > INVITE_TEXT_BYTES_MAX {
        return Err(InviteError::TextTooLong);
    }
    // req: IDN-13, IDN-14
    let text: String =
        text.chars().filter(|c| !c.is_whitespace()).map(|c| c.to_ascii_lowercase()).collect();
    // req: IDN-16
    if !text.starts_with(SCHEME) {
        return Err(not_an_address(&text));
    }
    let digits = &text[SCHEME.len()..];
    let end = digits.find(|c| !matches!(c, 'a'..='z' | '2'..='7')).unwrap_or(digits.len());
    // req: IDN-17
    if end < digits.len() {
        return Err(classify_invalid_char::<T>(&digits[..end], &digits[end..]));
    }
    decode(digits)
}

/// Classifies a character outside the alphabet as either trailing text after a complete invite or a
/// typo inside one.
fn classify_invalid_char<T: Encoded>(before: &str, rest: &str) -> InviteError {
    match (decode::<T>(before), rest.chars().next()) {
        (Ok(_) | Err(InviteError::Trailing), _) | (_, None) => InviteError::Trailing,
        (Err(_), Some(character)) => InviteError::Character(character),
    }
}

/// Classifies text without the scheme. A prefix of the scheme counts as a truncated invite.
fn not_an_address(text: &str) -> InviteError {
    if !text.is_empty() && SCHEME.starts_with(text) {
        InviteError::Truncated
    } else {
        InviteError::NotAnAddress
    }
}

/// Decodes lower-case base32.
fn decode<T: Encoded>(digits: &str) -> Result<T, InviteError> {
    let digits = digits.to_ascii_uppercase();
    let error = match BASE32_NOPAD.decode(digits.as_bytes()) {
        Ok(bytes) => return T::decode(&bytes),
        Err(error) => error,
    };
    // Invalid base32. Diagnose the error from the part that can be decoded.
    // req: IDN-17
    match (error.kind, T::decode(&decode_loosely(&digits))) {
        (DecodeKind::Length, Ok(_)) => Err(InviteError::Trailing),
        (_, Ok(_)) => Err(InviteError::Checksum),
        (_, Err(error)) => Err(error),
    }
}

/// Decodes all complete bytes and ignores the trailing bits.
fn decode_loosely(digits: &str) -> Vec<u8> {
    let whole_bytes = digits.len() * 5 / 8;
    let mut loose = BASE32_NOPAD.specification();
    loose.check_trailing_bits = false;
    let loose = loose.encoding().expect("base32 that ignores trailing bits is an encoding");
    let needed = (whole_bytes * 8).div_ceil(5);
    loose.decode(&digits.as_bytes()[..needed]).unwrap_or_default()
}
