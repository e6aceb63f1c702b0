//! Deprecated aliases for names that released versions exported.

use tokio::sync::watch;

use crate::clock::{Clock, ClockOffset};

impl Clock {
    /// The former name of [`Self::subscribe_jumps`].
    #[deprecated(note = "renamed to `subscribe_jumps`")]
    pub fn moves(&self) -> watch::Receiver<ClockOffset> {
        self.subscribe_jumps()
    }
}
