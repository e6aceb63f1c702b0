//! Deprecated aliases for names that released versions exported.

use tortalk_model::{MailboxKey, UnixMillis};

use crate::engine::Batch;
use crate::rules::config::Quotas;
use crate::rules::origin::Origin;
use crate::service::Relay;
use crate::store::{Group, StoreError};

/// The former name of [`RateLimiter`](crate::rules::rate::RateLimiter).
#[deprecated(note = "renamed to `RateLimiter`")]
pub type Meter = crate::rules::rate::RateLimiter;

/// The former name of [`Listeners`](crate::server::Listeners).
#[deprecated(note = "renamed to `Listeners`")]
pub type Doors = crate::server::Listeners;

/// The former name of [`print_line`](crate::program::print_line).
#[deprecated(note = "renamed to `print_line`")]
pub use crate::program::print_line as say;

/// The former name of [`onion_share`](crate::rules::origin::onion_share).
#[deprecated(note = "renamed to `onion_share`")]
pub use crate::rules::origin::onion_share as onion_part;

/// The former name of [`serve_listeners`](crate::server::serve_listeners).
#[deprecated(note = "renamed to `serve_listeners`")]
pub use crate::server::serve_listeners as serve_doors;

impl<'g> Batch<'g> {
    /// The former name of [`Self::new`].
    #[deprecated(note = "renamed to `new`")]
    pub fn begin(
        group: Box<dyn Group + 'g>,
        now: UnixMillis,
        quotas: Quotas,
    ) -> Result<Self, StoreError> {
        Self::new(group, now, quotas)
    }

    /// The former name of [`Self::has_slot_for`].
    #[deprecated(note = "renamed to `has_slot_for`")]
    pub fn has_place_for(&self, origin: Origin) -> bool {
        self.has_slot_for(origin)
    }

    /// The former name of [`Self::record_origin`].
    #[deprecated(note = "renamed to `record_origin`")]
    pub fn came_from(&mut self, key: &MailboxKey, origin: Origin) -> Result<(), StoreError> {
        self.record_origin(key, origin)
    }

    /// The former name of [`Self::refuse_new_data`].
    #[deprecated(note = "renamed to `refuse_new_data`")]
    pub const fn take_nothing(&mut self) {
        self.refuse_new_data();
    }
}

impl Relay {
    /// The former name of [`Self::advertise_onion`].
    #[deprecated(note = "renamed to `advertise_onion`")]
    pub fn name_onion(&self, public: [u8; 32], port: u16) {
        self.advertise_onion(public, port);
    }
}
