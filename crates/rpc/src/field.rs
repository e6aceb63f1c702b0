//! Conversion helpers for length-checked fields.

use tortalk_wire::{BodyError, BoundedBytes, FieldError};

/// An encoded authority of 5..=68 bytes. Only the length is validated.
pub type AuthorityBytes = BoundedBytes<5, 68>;

/// Converts a fixed-length field.
pub(crate) fn fixed<'a, T: TryFrom<&'a [u8]>>(
    message: &'static str,
    field: &'static str,
    bytes: &'a [u8],
) -> Result<T, BodyError> {
    T::try_from(bytes).map_err(|_| body_error(message, field, FieldError::Length(bytes.len())))
}

/// Converts a fixed-length field that may be empty.
pub(crate) fn optional<'a, T: TryFrom<&'a [u8]>>(
    message: &'static str,
    field: &'static str,
    bytes: &'a [u8],
) -> Result<Option<T>, BodyError> {
    if bytes.is_empty() { Ok(None) } else { fixed(message, field, bytes).map(Some) }
}

/// Converts a field whose type bounds its length.
pub(crate) fn bounded<T: TryFrom<Vec<u8>>>(
    message: &'static str,
    field: &'static str,
    bytes: Vec<u8>,
) -> Result<T, BodyError> {
    let found = bytes.len();
    T::try_from(bytes).map_err(|_| body_error(message, field, FieldError::Length(found)))
}

/// Converts a number that must fit in 16 bits.
pub(crate) fn u16_of(
    message: &'static str,
    field: &'static str,
    number: u32,
) -> Result<u16, BodyError> {
    u16::try_from(number).map_err(|_| body_error(message, field, FieldError::Range(number.into())))
}

/// Unwraps a required submessage.
pub(crate) fn present<T>(
    message: &'static str,
    field: &'static str,
    value: Option<T>,
) -> Result<T, BodyError> {
    value.ok_or_else(|| body_error(message, field, FieldError::Length(0)))
}

pub(crate) const fn body_error(
    message: &'static str,
    field: &'static str,
    fault: FieldError,
) -> BodyError {
    BodyError { message, field, fault }
}
