//! An owner's `Pull` stream: proof, window and acknowledgements.

use std::collections::VecDeque;

use tortalk_keys::Signature;
use tortalk_keys::relay::Authority;
use tortalk_keys::relay_proof::pull::{self, PullClaim};
use tortalk_model::limits::relay::{NONCE_BYTES, WINDOW_BYTES_MAX, WINDOW_MAX};
use tortalk_model::{Epoch, MailboxKey, RelayKey};
use tortalk_rpc::{PullAck, PullProof};

use super::quota::DepositKey;

/// The reason for rejecting a proof.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ProofError {
    /// The authority is malformed (RLY-05).
    #[error("malformed authority")]
    MalformedAuthority,
    /// The authority belongs to another relay (RLY-30).
    #[error("the authority does not match this relay")]
    OtherAuthority,
    /// The key or the signature is not valid (RLY-31).
    #[error("the proof is not valid")]
    Invalid,
}

/// An invalid acknowledgement, which ends the stream.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum AckError {
    /// It refers to another database epoch (RLY-41).
    #[error("the acknowledgement is for another epoch")]
    OtherEpoch,
    /// It covers more than was sent (RLY-41).
    #[error("the acknowledgement is for an envelope that was not sent")]
    NotSent,
}

/// A mailbox whose owner has authenticated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Proved {
    /// The mailbox.
    pub mailbox: MailboxKey,
    /// The key to register for verifying stamps.
    pub deposit_key: Option<DepositKey>,
}

/// Verifies a proof against its stream's challenge.
///
/// # Errors
///
/// The first variant of [`ProofError`] that applies.
pub fn check_proof(
    proof: &PullProof,
    challenge: &[u8; NONCE_BYTES],
    relay: RelayKey,
    authorities: &[Authority],
) -> Result<Proved, ProofError> {
    let authority =
        Authority::parse(&proof.authority).map_err(|_| ProofError::MalformedAuthority)?;
    // req: RLY-30
    if !authorities.contains(&authority) {
        return Err(ProofError::OtherAuthority);
    }
    let claim = PullClaim {
        relay,
        authority: &authority,
        challenge,
        client_nonce: &proof.client_nonce,
        mailbox: proof.mailbox,
        consumer: proof.consumer,
        deposit_key: proof.deposit_key.as_ref(),
    };
    // This also rejects an invalid mailbox key.
    let verified = pull::verify(&claim, &Signature::from_bytes(proof.signature));
    // req: RLY-31
    if verified.is_err() {
        return Err(ProofError::Invalid);
    }
    Ok(Proved {
        mailbox: proof.mailbox,
        deposit_key: proof.deposit_key.map(DepositKey::from_bytes),
    })
}

/// The envelopes sent on a stream and not yet acknowledged.
#[derive(Debug)]
pub struct SendWindow {
    epoch: Epoch,
    unacked: VecDeque<(u64, usize)>,
    bytes: usize,
    last_sent: u64,
}

impl SendWindow {
    /// Creates an empty window.
    pub const fn new(epoch: Epoch) -> Self {
        Self { epoch, unacked: VecDeque::new(), bytes: 0, last_sent: 0 }
    }

    /// Returns the number of envelopes and bytes that may still be sent.
    pub fn room(&self) -> (usize, usize) {
        // req: RLY-38
        (WINDOW_MAX - self.unacked.len(), WINDOW_BYTES_MAX - self.bytes)
    }

    /// Returns the highest sequence number sent. The next one is greater (RLY-37).
    pub const fn last_sent(&self) -> u64 {
        self.last_sent
    }

    /// Records that an envelope with this sequence number and length was sent.
    pub fn sent(&mut self, seq: u64, len: usize) {
        debug_assert!(seq > self.last_sent, "sequence numbers on a stream must increase");
        self.unacked.push_back((seq, len));
        self.bytes += len;
        self.last_sent = seq;
    }

    /// Processes an acknowledgement. Returns `None` if it acknowledges nothing new.
    ///
    /// # Errors
    ///
    /// [`AckError`] if it is for another epoch or covers more than was sent.
    pub fn ack(&mut self, ack: &PullAck) -> Result<Option<u64>, AckError> {
        // req: RLY-41
        if ack.epoch != self.epoch {
            return Err(AckError::OtherEpoch);
        }
        // req: RLY-41
        if ack.up_to > self.last_sent {
            return Err(AckError::NotSent);
        }
        let mut released = None;
        while let Some(&(seq, len)) = self.unacked.front() {
            if seq > ack.up_to {
                break;
            }
            self.unacked.pop_front();
            self.bytes -= len;
            released = Some(seq);
        }
        Ok(released)
    }
}
