//! The limits of errands (spec/errands.md).

use core::time::Duration;

/// An answer is the same wrapper throughout a period of this length.
pub const ANSWER_PERIOD: Duration = Duration::from_secs(48 * 3600);
/// An answer expires this long after the end of its period.
pub const ANSWER_GRACE: Duration = Duration::from_secs(24 * 3600);
/// Maximum size of the answers to one call.
pub const ANSWERS_BYTES_MAX: usize = 128 * 1024;
/// Maximum answers that a caller lists as known.
pub const KNOWN_ANSWERS_MAX: usize = 256;
/// The length of an envelope's id in a fetch.
pub const LISTED_ID_BYTES: usize = 16;
/// Maximum ids in a fetch.
pub const LISTED_IDS_MAX: usize = 255;
/// A fetch concerns at most this many of a mailbox's oldest envelopes.
pub const FETCHED_MAX: usize = 256;
/// The same limit in bytes.
pub const FETCHED_BYTES_MAX: usize = 4 * 1024 * 1024;
