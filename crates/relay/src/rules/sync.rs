//! The `Sync` stream: accepting envelopes and responding to them.

use tortalk_keys::RelaySecret;
use tortalk_keys::relay_proof::receipt::{self, ReceiptClaim};
use tortalk_model::limits::relay::{EXPIRY_AHEAD_MAX, MALFORMED_MAX, WINDOW_BYTES_MAX, WINDOW_MAX};
use tortalk_model::{Envelope, EnvelopeId, UnixMillis};
use tortalk_rpc::{Deposit, DepositRefusal, Receipt, Refusal, SyncAnswer};

use super::quota::{check_expiry, retry_after_s};

/// An envelope that has passed all checks that do not need the store.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Incoming {
    /// The envelope.
    pub envelope: Envelope,
    /// Its stamp; empty if there is none.
    pub stamp: Vec<u8>,
}

/// The outcome of storing one envelope.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// It is now durable.
    Stored,
    /// It was already durable.
    Duplicate,
    /// It was refused.
    Refused(DepositRefusal),
}

/// A stream sent its ninth malformed envelope (RLY-11).
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("too many malformed envelopes")]
pub struct TooManyMalformed;

/// A stream's unanswered envelopes.
#[derive(Debug, Default)]
pub struct Window {
    count: usize,
    bytes: usize,
    malformed: u32,
}

impl Window {
    /// True if another envelope may be read from the stream (RLY-25).
    pub const fn has_room(&self) -> bool {
        // The largest envelope is far below the limit, so one more overshoots it by less than that.
        self.count < WINDOW_MAX && self.bytes < WINDOW_BYTES_MAX
    }

    /// True if every envelope has been answered.
    pub const fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// Validates a deposit. One that is refused immediately needs no [`Window::answered`].
    ///
    /// # Errors
    ///
    /// [`TooManyMalformed`], after which the stream ends.
    pub fn take(
        &mut self,
        deposit: Deposit,
        now: UnixMillis,
    ) -> Result<Result<Incoming, Refusal>, TooManyMalformed> {
        // Copying is cheaper than hashing a valid envelope twice.
        let Ok(envelope) = Envelope::parse(deposit.envelope.to_vec()) else {
            self.malformed += 1;
            // req: RLY-11
            if self.malformed > MALFORMED_MAX {
                return Err(TooManyMalformed);
            }
            // req: RLY-21
            let id = Envelope::id_of(&deposit.envelope);
            return Ok(Err(refusal(id, DepositRefusal::Malformed)));
        };
        if let Err(reason) = check_expiry(&envelope, now) {
            return Ok(Err(refusal(envelope.id(), reason)));
        }
        self.count += 1;
        self.bytes += envelope.as_bytes().len();
        Ok(Ok(Incoming { envelope, stamp: deposit.stamp.into_vec() }))
    }

    /// Records that `count` envelopes totalling `bytes` were answered.
    pub const fn answered(&mut self, count: usize, bytes: usize) {
        self.count = self.count.saturating_sub(count);
        self.bytes = self.bytes.saturating_sub(bytes);
    }
}

/// Builds a refusal with its retry hint.
pub fn refusal(id: EnvelopeId, reason: DepositRefusal) -> Refusal {
    Refusal { id, reason, retry_after_s: retry_after_s(reason) }
}

/// Builds one stream's response to one commit, with a single receipt for everything durable
/// (RLY-23). `now` is the relay's clock at the commit. Takes at most 256 outcomes.
pub fn answer(
    secret: &RelaySecret,
    now: UnixMillis,
    outcomes: &[(EnvelopeId, Outcome)],
) -> SyncAnswer {
    let with = |wanted: Outcome| {
        outcomes.iter().filter(move |(_, outcome)| *outcome == wanted).map(|(id, _)| *id)
    };
    let stored: Vec<EnvelopeId> = with(Outcome::Stored).collect();
    let duplicates: Vec<EnvelopeId> = with(Outcome::Duplicate).collect();
    let refusals = outcomes
        .iter()
        .filter_map(|(id, outcome)| match outcome {
            Outcome::Refused(reason) => Some(refusal(*id, *reason)),
            _ => None,
        })
        .collect();
    // req: RLY-20, RLY-23
    let receipt =
        (stored.len() + duplicates.len() > 0).then(|| receipt_of(secret, now, stored, duplicates));
    SyncAnswer { now, receipt, refusals }
}

fn receipt_of(
    secret: &RelaySecret,
    time: UnixMillis,
    stored: Vec<EnvelopeId>,
    duplicates: Vec<EnvelopeId>,
) -> Receipt {
    // No envelope with a later expiry is accepted, so this promises storage until each one's own
    // expiry.
    let store_until = time.saturating_add(EXPIRY_AHEAD_MAX);
    let mut receipt = Receipt { time, store_until, stored, duplicates, signature: [0; 64] };
    let ids = receipt.ids();
    let claim = ReceiptClaim { time, store_until, ids: &ids };
    receipt.signature = *receipt::sign(secret, &claim).as_bytes();
    receipt
}
