//! Errands and a relay's answers to them (`spec/errands.md`).

use ed25519_dalek::SigningKey;

use super::bytes::{Reader, bytes8, join};
use super::crypto::{aead_seal, hash, keyed, label, public, sign, valid_key, x25519};
use super::envelope::{HOUR_MS, envelope_id};
use super::relay::{sign_drop, verify_receipt};
use super::{StackResult, decode, rule, wrapper};

/// The kind of a wrapped answer.
const ANSWER: u8 = 5;
/// An answer is the same throughout a period of this length.
const PERIOD_HOURS: u32 = 48;
/// It expires this long after its period began.
pub const ANSWER_LIFE_HOURS: u32 = PERIOD_HOURS + 24;
/// A storage receipt lasts this long from the same time.
const STORED_HOURS: u64 = 361;

/// The fields of an errand besides its request.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Header {
    /// The relay's encoded authority.
    pub authority: Vec<u8>,
    /// The relay key that the errand names.
    pub relay: [u8; 32],
    /// The expiry, in hours since 1970.
    pub expiry_hours: u32,
    /// The read key of the answers.
    pub reply_key: [u8; 32],
}

/// The payload of an answer.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // see spec/errands.md
#[non_exhaustive]
pub enum Answer {
    Envelope(Vec<u8>),
    Stored { id: [u8; 32], time: u64, store_until: u64, signature: [u8; 64] },
    Drop { seq: u64, signature: [u8; 64], blob: Vec<u8> },
    Registered { drop_seq: u64 },
}

impl Header {
    /// Encrypts a request to `recipient`, with the ephemeral key of this seed.
    ///
    /// # Errors
    ///
    /// `rule` if the recipient's key is invalid.
    pub fn seal(
        &self,
        recipient: &[u8; 32],
        seed: &[u8; 32],
        request: &[u8],
    ) -> StackResult<Vec<u8>> {
        let address = bytes8(&join(&[&self.authority, &self.relay]));
        let clear = join(&[&address, &self.expiry_hours.to_be_bytes(), &public(seed)]);
        let theirs = valid_key(recipient)?.to_montgomery().to_bytes();
        let shared = x25519(&SigningKey::from_bytes(seed).to_scalar_bytes(), &theirs);
        let key = hash("errand-key", &[&shared, &clear]);
        Ok(join(&[&clear, &aead_seal(&key, &[0; 12], &[], &join(&[&self.reply_key, request]))]))
    }

    /// Returns a fetch of the mailbox with this seed, which lists these envelope ids.
    #[must_use]
    pub fn fetch(&self, seed: &[u8; 32], deposit_key: &[u8], listed: &[[u8; 32]]) -> Vec<u8> {
        let mut fields = join(&[&public(seed), &bytes8(deposit_key), &[listed.len() as u8]]);
        fields.extend(listed.iter().flat_map(|id| &id[..16]));
        let expiry = self.expiry_hours.to_be_bytes();
        let signed: [&[u8]; 4] = [&self.relay, &expiry, &self.reply_key, &fields];
        join(&[&[4], &fields, &sign(seed, "sign/errand-fetch", &signed)])
    }

    /// Returns the slot of the fetches with this reply key.
    #[must_use]
    pub fn slot(&self) -> u64 {
        self.number("errand-slot", &[]).max(1)
    }

    /// Opens an answer, and checks that it is the one wrapper that its relay may make of it.
    ///
    /// # Errors
    ///
    /// The rule that it violates.
    pub fn open(&self, bytes: &[u8]) -> StackResult<Answer> {
        let (_, payload) = wrapper::open(&self.reply_key, bytes)?;
        let (answer, expiry) = (Answer::read(&payload)?, expiry_hours(bytes)?);
        let nonce = keyed(&self.reply_key, &[&label("errand-nonce"), &bytes[2..6], &payload]);
        let nonce = nonce.first_chunk().expect("half of 32");
        if bytes != wrapper::wrap(&self.reply_key, nonce, expiry, &wrapper::plain(ANSWER, &payload))
        {
            return Err(rule("ERD-05: the kind, class, nonce or trailer of an answer"));
        }
        let subject = match &answer {
            Answer::Envelope(envelope) => envelope_id(envelope).to_vec(),
            Answer::Stored { id, .. } => id.to_vec(),
            Answer::Drop { .. } | Answer::Registered { .. } => Vec::new(),
        };
        let period = u64::from(PERIOD_HOURS);
        let start = u64::from(expiry.saturating_sub(ANSWER_LIFE_HOURS));
        if !(start + self.number("errand-period", &subject) % period).is_multiple_of(period) {
            return Err(rule("ERD-05: the expiry of an answer"));
        }
        if let Answer::Stored { id, time, store_until, signature } = &answer {
            if (*time, *store_until) != (start * HOUR_MS, (start + STORED_HOURS) * HOUR_MS) {
                return Err(rule("ERD-10: the times of a storage receipt"));
            }
            verify_receipt(&self.relay, *time, *store_until, id, signature)?;
        }
        Ok(answer)
    }

    fn number(&self, purpose: &str, subject: &[u8]) -> u64 {
        let hash = keyed(&self.reply_key, &[&label(purpose), subject]);
        u64::from_be_bytes(*hash.first_chunk().expect("8 of 32"))
    }
}

impl Answer {
    fn read(payload: &[u8]) -> StackResult<Self> {
        let mut reader = Reader::new(payload);
        let answer = match reader.u8()? {
            1 => Self::Envelope(reader.rest().to_vec()),
            2 => Self::Stored {
                id: reader.array()?,
                time: reader.u64()?,
                store_until: reader.u64()?,
                signature: reader.array()?,
            },
            3 => Self::Drop {
                seq: reader.u64()?,
                signature: reader.array()?,
                blob: reader.rest().to_vec(),
            },
            4 => Self::Registered { drop_seq: reader.u64()? },
            _ => return Err(decode("ERD-03: an unknown type of answer")),
        };
        reader.end().map(|()| answer)
    }
}

/// Returns the request to store an envelope.
#[must_use]
pub fn deposit(stamp: &[u8], envelope: &[u8]) -> Vec<u8> {
    join(&[&[1], &bytes8(stamp), envelope])
}

/// Returns the request to store a drop for the mailbox with this seed.
#[must_use]
pub fn put(seed: &[u8; 32], seq: u64, blob: &[u8]) -> Vec<u8> {
    let mailbox = public(seed);
    join(&[&[2], &mailbox, &seq.to_be_bytes(), &sign_drop(seed, &mailbox, seq, blob), blob])
}

/// Returns the request to read a drop.
#[must_use]
pub fn get(mailbox: &[u8; 32]) -> Vec<u8> {
    join(&[&[3], mailbox])
}

/// Returns the number by which an uplink names an answer that it has.
#[must_use]
pub fn fingerprint(answer: &[u8]) -> u64 {
    u64::from_be_bytes(*wrapper::digest(answer).first_chunk().expect("8 of 32"))
}

/// Returns the expiry in the head of a wrapper.
///
/// # Errors
///
/// `decode` if it is too short.
pub fn expiry_hours(wrapper: &[u8]) -> StackResult<u32> {
    Reader::new(wrapper.get(2..).unwrap_or_default()).u32()
}
