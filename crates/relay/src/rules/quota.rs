//! Mailbox quotas and sequence numbers.

use std::fmt;

use tortalk_keys::stamp_matches;
use tortalk_model::limits::EXPIRY_TOLERANCE;
use tortalk_model::limits::relay::{
    ENVELOPE_COST_BYTES, EXPIRY_AHEAD_MAX, REGISTRATION_LIFE, STRANGER_ENVELOPES_MAX,
};
use tortalk_model::{Envelope, UnixMillis};
use tortalk_rpc::DepositRefusal;
use zeroize::{Zeroize, ZeroizeOnDrop};

use super::config::Quotas;

/// The class of an envelope's sender, as far as a relay can tell.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Class {
    /// A holder of the deposit key: a contact of the owner.
    Stamped,
    /// Anyone else.
    Stranger,
}

impl Class {
    /// Returns the refusal for an envelope of this class that does not fit.
    pub const fn without_room(self) -> DepositRefusal {
        match self {
            Self::Stamped => DepositRefusal::Full,
            Self::Stranger => DepositRefusal::NoRoom,
        }
    }
}

/// The key for stamps. Its `Debug` output is redacted.
#[derive(Clone, PartialEq, Eq, Zeroize, ZeroizeOnDrop)]
pub struct DepositKey([u8; 32]);

impl DepositKey {
    /// Wraps the bytes.
    pub const fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    /// Returns the bytes.
    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }
}

impl fmt::Debug for DepositKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("DepositKey(…)")
    }
}

/// The envelopes of one class in a mailbox.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Held {
    /// Their number.
    pub count: u64,
    /// Their cost in bytes.
    pub bytes: u64,
}

impl Held {
    /// Adds one envelope.
    pub const fn add(&mut self, bytes: u64) {
        self.count += 1;
        self.bytes += bytes;
    }

    /// Subtracts other envelopes.
    pub const fn remove(&mut self, other: Self) {
        self.count = self.count.saturating_sub(other.count);
        self.bytes = self.bytes.saturating_sub(other.bytes);
    }
}

/// A mailbox's state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mailbox {
    /// The expiry time of the registration.
    pub registered_until: UnixMillis,
    /// The day of first registration, counted from 1970. Mailboxes that predate this field have
    /// none and count as fully aged.
    pub first_day: u64,
    /// The key for stamps, if the owner registered one.
    pub deposit_key: Option<DepositKey>,
    /// The next envelope's sequence number; at least 1.
    pub next_seq: u64,
    /// The owner has acknowledged everything up to this sequence number.
    pub cursor: u64,
    /// Stamped envelopes above the cursor.
    pub stamped: Held,
    /// Unstamped envelopes above the cursor.
    pub strangers: Held,
    /// Number of tombstones for purged envelopes above the cursor.
    pub purged: u64,
}

impl Mailbox {
    /// Creates an empty mailbox. `first_seq` is at least 1.
    pub const fn new(first_seq: u64) -> Self {
        Self {
            registered_until: UnixMillis(0),
            first_day: 0,
            deposit_key: None,
            next_seq: first_seq,
            cursor: first_seq - 1,
            stamped: Held { count: 0, bytes: 0 },
            strangers: Held { count: 0, bytes: 0 },
            purged: 0,
        }
    }

    /// Records that the owner authenticated at `now`.
    pub fn register(&mut self, now: UnixMillis, deposit_key: Option<DepositKey>) {
        let (is_new, today) = (self.registered_until == UnixMillis(0), day_of(now));
        // A clock that was temporarily ahead must not keep a mailbox young until that date.
        if is_new || self.first_day > today {
            self.first_day = today;
        }
        self.registered_until = now.saturating_add(REGISTRATION_LIFE);
        if deposit_key.is_some() {
            self.deposit_key = deposit_key;
        }
    }

    /// True if the owner has authenticated within the last 60 days.
    pub const fn is_registered(&self, now: UnixMillis) -> bool {
        now.0 < self.registered_until.0
    }

    /// Returns the days since the first registration.
    pub const fn days(&self, now: UnixMillis) -> u64 {
        day_of(now).saturating_sub(self.first_day)
    }

    /// Returns the bytes stored for the owner.
    pub const fn bytes(&self) -> u64 {
        self.stamped.bytes + self.strangers.bytes
    }

    /// True if nothing is stored for the owner.
    pub const fn is_empty(&self) -> bool {
        self.stamped.count == 0 && self.strangers.count == 0
    }

    /// Returns the counter for a class.
    pub const fn held_mut(&mut self, class: Class) -> &mut Held {
        match class {
            Class::Stamped => &mut self.stamped,
            Class::Stranger => &mut self.strangers,
        }
    }

    /// Classifies an envelope by its stamp.
    pub fn class_of(&self, envelope: &Envelope, stamp: &[u8]) -> Class {
        let stamped = self
            .deposit_key
            .as_ref()
            .is_some_and(|key| stamp_matches(key.as_bytes(), &envelope.id(), stamp));
        // req: RLY-16
        if stamped {
            return Class::Stamped;
        }
        Class::Stranger
    }

    /// Admits an envelope of this cost and returns its sequence number.
    ///
    /// # Errors
    ///
    /// The refusal, if its class has no room.
    pub fn take(
        &mut self,
        class: Class,
        cost: u64,
        quotas: &Quotas,
    ) -> Result<u64, DepositRefusal> {
        match class {
            Class::Stamped => {
                // req: RLY-17
                if self.stamped.bytes + cost > quotas.stamped_bytes() {
                    return Err(class.without_room());
                }
            }
            Class::Stranger => {
                let count = self.strangers.count;
                let bytes = self.strangers.bytes + cost;
                // req: RLY-18
                if count >= STRANGER_ENVELOPES_MAX || bytes > quotas.stranger_bytes() {
                    return Err(class.without_room());
                }
            }
        }
        self.held_mut(class).add(cost);
        // req: RLY-35
        let seq = self.next_seq;
        self.next_seq += 1;
        Ok(seq)
    }
}

/// Returns the day number of a time, counted from 1970.
const fn day_of(time: UnixMillis) -> u64 {
    time.0 / (24 * 3_600 * 1_000)
}

/// Returns an envelope's cost against a quota.
pub fn cost_of(envelope: &Envelope) -> u64 {
    envelope.as_bytes().len() as u64 + ENVELOPE_COST_BYTES
}

/// Checks that an envelope's expiry is neither in the past nor too far ahead.
///
/// # Errors
///
/// [`DepositRefusal::Expiry`] otherwise.
pub fn check_expiry(envelope: &Envelope, now: UnixMillis) -> Result<(), DepositRefusal> {
    let expires_at = envelope.header().expires_at;
    let past = expires_at.saturating_add(EXPIRY_TOLERANCE) < now;
    let too_far = expires_at > now.saturating_add(EXPIRY_AHEAD_MAX);
    // req: RLY-12
    if past || too_far {
        return Err(DepositRefusal::Expiry);
    }
    Ok(())
}

/// Returns the retry hint in seconds. It depends only on the reason (RLY-19).
pub const fn retry_after_s(reason: DepositRefusal) -> u32 {
    match reason {
        DepositRefusal::Malformed | DepositRefusal::Expiry => 0,
        DepositRefusal::Busy => 60,
        DepositRefusal::Full => 600,
        DepositRefusal::NoRoom => 3_600,
    }
}
