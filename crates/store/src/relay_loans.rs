//! The relays that are in use only for as long as their reason lasts.

use tortalk_keys::relay::RelayAddress;
use tortalk_model::{IdentityKey, UnixMillis};

use crate::store::{meta, meta_aad};
use crate::{Store, StoreError, rows};

/// The name of the row in `meta` that lists [`Store::relay_loans`].
pub(crate) const RELAY_LOANS: &str = "relay loans";

/// A relay from somebody else's link or invite, with the reason for its use.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct RelayLoan {
    /// The relay.
    pub relay: RelayAddress,
    /// The reason.
    pub reason: LoanReason,
}

impl RelayLoan {
    /// Creates a loan.
    pub const fn new(relay: RelayAddress, reason: LoanReason) -> Self {
        Self { relay, reason }
    }
}

/// The reason for a [`RelayLoan`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum LoanReason {
    /// The user is in this group, or asks to join it.
    Group(IdentityKey),
    /// A request to this person, who was added at that time, has no answer yet.
    Request(IdentityKey, UnixMillis),
}

impl Store {
    /// Returns the value of the last [`Self::put_relay_loans`].
    ///
    /// # Errors
    /// If the store cannot be read.
    pub fn relay_loans(&self) -> Result<Vec<RelayLoan>, StoreError> {
        let Some(sealed) = meta(&self.db, RELAY_LOANS)? else { return Ok(Vec::new()) };
        meta_aad(RELAY_LOANS).open(&self.db.key, &sealed, rows::read_relay_loans)
    }

    /// Replaces the loans.
    ///
    /// # Errors
    /// If the store cannot be written.
    pub fn put_relay_loans(&mut self, loans: &[RelayLoan]) -> Result<(), StoreError> {
        self.change(|store| store.put_list(RELAY_LOANS, &rows::relay_loans(loans)))
    }
}
