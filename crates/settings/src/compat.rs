//! Deprecated aliases for names that released versions exported.

use crate::RelayUrl;

impl RelayUrl {
    /// The former name of [`Self::is_loopback_or_onion`].
    #[deprecated(note = "renamed to `is_loopback_or_onion`")]
    pub fn is_inside(&self) -> bool {
        self.is_loopback_or_onion()
    }
}
