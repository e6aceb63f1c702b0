//! The error of this crate's parsers and encoders.

use tortalk_model::bytes::LayoutError;

/// The reason a manifest or report is invalid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum FormatError {
    /// The bytes do not match the layout, or a field exceeds its limit (ATT-04).
    #[error(transparent)]
    Layout(#[from] LayoutError),
    /// A text is not UTF-8 (ATT-04).
    #[error("the {0} is not valid UTF-8")]
    NotUtf8(&'static str),
    /// The size is over the limit (ATT-05).
    #[error("a file of {0} bytes is over the limit of 64 GiB")]
    TooLarge(u64),
    /// The hashes or the inline content do not fit the size (ATT-06).
    #[error("the content does not match the file's size")]
    Size,
    /// The ranges of a report are none, empty or out of order (ATT-10).
    #[error("the ranges are not ascending and non-empty")]
    Ranges,
    /// [`crate::ReportState::Unknown`] with a known code. Only possible in a local draft.
    #[error("report code {0} is known and must use its own variant")]
    KnownCode(u8),
}

/// Checks the length of a field that is about to be encoded.
pub(crate) const fn check_len(
    field: &'static str,
    found: usize,
    limit: usize,
) -> Result<(), FormatError> {
    if found > limit {
        return Err(FormatError::Layout(LayoutError::TooLong { field, found, limit }));
    }
    Ok(())
}
