//! Deprecated aliases for names that released versions exported.

/// The former name of [`ProfileInfo`](crate::profiles::ProfileInfo).
#[deprecated(note = "renamed to `ProfileInfo`")]
pub type Known = crate::profiles::ProfileInfo;

/// The former name of [`PassphraseAttempt`](crate::profiles::PassphraseAttempt).
#[deprecated(note = "renamed to `PassphraseAttempt`")]
pub use crate::profiles::PassphraseAttempt as Asked;

/// The former name of [`SafetySummary`](crate::strings::safety::SafetySummary).
#[deprecated(note = "renamed to `SafetySummary`")]
pub use crate::strings::safety::SafetySummary as Stand;

/// The former name of [`summary`](crate::strings::safety::summary).
#[deprecated(note = "renamed to `summary`")]
pub use crate::strings::safety::summary as stand;

/// The former path of [`time_format`](crate::time_format).
#[deprecated(note = "renamed to `time_format`")]
pub mod when {
    pub use crate::time_format::*;
}

/// The former path of [`strings`](crate::strings).
#[deprecated(note = "renamed to `strings`")]
pub mod words {
    pub use crate::strings::*;
}
