//! A relay's answers, which are the same wrapper however often and by whom they are asked for.

use core::fmt;

use tortalk_keys::relay_proof::receipt::{self, ReceiptClaim};
use tortalk_keys::{RelaySecret, Signature};
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::hash::{self, label};
use tortalk_model::limits::errands::{ANSWER_GRACE, ANSWER_PERIOD};
use tortalk_model::limits::relay::EXPIRY_AHEAD_MAX;
use tortalk_model::wrapper::Wrapper;
use tortalk_model::{Envelope, EnvelopeId, UnixMillis};
use zeroize::Zeroizing;

use crate::SignedDrop;
use crate::cipher::{self, KIND_ANSWER};
use crate::errand::hours;

const ENVELOPE: u8 = 1;
const STORED: u8 = 2;
const DROP: u8 = 3;
const REGISTERED: u8 = 4;
const HOUR_MS: u64 = 3_600_000;

/// The read key of the answers to one subject at one relay. Only the author and the relay have it.
#[derive(Clone, PartialEq, Eq)]
pub struct ReplyKey(Zeroizing<[u8; 32]>);

/// An answer to an errand.
#[derive(Clone)]
#[non_exhaustive]
pub enum Answer {
    /// An envelope from the mailbox of a fetch.
    Envelope(Box<Envelope>),
    /// The storage receipt for a deposit, whose signature has not been verified.
    Stored {
        /// The envelope.
        id: EnvelopeId,
        /// The time in the receipt.
        time: UnixMillis,
        /// The end of the promise.
        store_until: UnixMillis,
        /// The signature of the relay key.
        signature: Signature,
    },
    /// The drop that was asked for.
    Drop(SignedDrop),
    /// The mailbox of a fetch is registered.
    Registered {
        /// The sequence of the card in its drop, or 0 if that is empty.
        drop_seq: u64,
    },
}

impl ReplyKey {
    /// Wraps the bytes.
    pub fn new(bytes: [u8; 32]) -> Self {
        Self(Zeroizing::new(bytes))
    }

    /// The bytes.
    pub fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// Returns the number by which an uplink knows that one fetch replaces another. It is not 0.
    pub fn slot(&self) -> u64 {
        number(hash::keyed(&self.0, label::ERRAND_SLOT, &[])).max(1)
    }

    /// Returns the start of the period that has `now`. Each subject has its own offset, so that
    /// answers are not all replaced at once.
    fn period_start(&self, subject: &[u8], now: UnixMillis) -> UnixMillis {
        let period = ANSWER_PERIOD.as_secs() / 3600;
        let offset = number(hash::keyed(&self.0, label::ERRAND_PERIOD, &[subject])) % period;
        let hour = u64::from(hours(now));
        UnixMillis(hour.saturating_sub((hour + offset) % period) * HOUR_MS)
    }
}

impl Answer {
    /// Signs the storage receipt for an envelope. It is dated at the start of its period.
    // req: ERD-10
    pub fn stored(secret: &RelaySecret, key: &ReplyKey, id: EnvelopeId, now: UnixMillis) -> Self {
        let time = key.period_start(id.as_bytes(), now);
        let store_until = time.saturating_add(EXPIRY_AHEAD_MAX);
        let signature = receipt::sign(secret, &ReceiptClaim { time, store_until, ids: &[id] });
        Self::Stored { id, time, store_until, signature }
    }

    /// Wraps the answer for the period that has `now`, with a trailer of zeros.
    ///
    /// # Panics
    /// If the blob of a drop is longer than a wrapper.
    // req: ERD-05
    pub fn wrap(&self, key: &ReplyKey, now: UnixMillis) -> Wrapper {
        let subject = match self {
            Self::Envelope(envelope) => envelope.id().as_bytes().to_vec(),
            Self::Stored { id, .. } => id.as_bytes().to_vec(),
            Self::Drop(_) | Self::Registered { .. } => Vec::new(),
        };
        let expires_at =
            key.period_start(&subject, now).saturating_add(ANSWER_PERIOD + ANSWER_GRACE);
        let payload = self.to_bytes();
        let parts = [&hours(expires_at).to_be_bytes()[..], &payload];
        let nonce =
            *hash::keyed(&key.0, label::ERRAND_NONCE, &parts).first_chunk().expect("16 of 32");
        let wrapper = cipher::wrap(&key.0, (KIND_ANSWER, &payload), expires_at, nonce);
        wrapper.expect("every envelope and drop fits the largest wrapper")
    }

    /// Encodes the payload of the wrapper.
    pub fn to_bytes(&self) -> Vec<u8> {
        let writer = Writer::new();
        match self {
            Self::Envelope(envelope) => writer.u8(ENVELOPE).raw(envelope.as_bytes()),
            Self::Stored { id, time, store_until, signature } => {
                let writer = writer.u8(STORED).raw(id.as_bytes()).u64(time.0).u64(store_until.0);
                writer.raw(signature.as_bytes())
            }
            Self::Drop(drop) => drop.write(writer.u8(DROP)),
            Self::Registered { drop_seq } => writer.u8(REGISTERED).u64(*drop_seq),
        }
        .into_vec()
    }

    /// Reads that payload. Returns `None` if it is malformed or of an unknown type.
    // req: ERD-03
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        let (kind, rest) = bytes.split_first()?;
        let mut reader = Reader::new(rest);
        let answer = match *kind {
            ENVELOPE => {
                return Envelope::parse(rest.to_vec()).ok().map(Box::new).map(Self::Envelope);
            }
            DROP => return SignedDrop::parse(rest).map(Self::Drop),
            STORED => Self::Stored {
                id: EnvelopeId::from_bytes(reader.array("id").ok()?),
                time: UnixMillis(reader.u64("time").ok()?),
                store_until: UnixMillis(reader.u64("store_until").ok()?),
                signature: Signature::from_bytes(reader.array("signature").ok()?),
            },
            REGISTERED => Self::Registered { drop_seq: reader.u64("drop_seq").ok()? },
            _ => return None,
        };
        reader.finish().ok().map(|()| answer)
    }
}

impl fmt::Debug for ReplyKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ReplyKey")
    }
}

const fn number(hash: [u8; 32]) -> u64 {
    u64::from_be_bytes(*hash.first_chunk().expect("8 of 32"))
}
