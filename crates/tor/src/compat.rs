//! Deprecated aliases for names that released versions exported.

use crate::Tor;
use crate::socks::Credentials;

/// The former name of [`PersistentService`](crate::PersistentService).
#[deprecated(note = "renamed to `PersistentService`")]
pub type Kept = crate::PersistentService;

/// The former name of [`TorInstance`](crate::state::TorInstance).
#[deprecated(note = "renamed to `TorInstance`")]
pub use crate::state::TorInstance as Which;

/// The former name of [`StallReason`](crate::state::StallReason).
#[deprecated(note = "renamed to `StallReason`")]
pub use crate::state::StallReason as HeldUp;

impl Credentials {
    /// The former name of [`Self::generate`].
    #[deprecated(note = "renamed to `generate`")]
    pub fn draw() -> Self {
        Self::generate()
    }
}

impl Tor {
    /// The former name of [`Self::retry_now`].
    #[deprecated(note = "renamed to `retry_now`")]
    pub fn look_again(&self) {
        self.retry_now();
    }
}
