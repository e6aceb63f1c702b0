//! Encryption of signed messages into envelopes.

use core::fmt;

use tortalk_keys::Signature;
use tortalk_model::bytes::Writer;
use tortalk_model::entropy::{Entropy, array};
use tortalk_model::envelope::{Urgency, purge_hash};
use tortalk_model::hash::label;
use tortalk_model::limits::{SEALED_OVERHEAD_BYTES, SUITE_1, bucket_for};
use tortalk_model::{Envelope, EnvelopeHeader, MailboxKey, PurgeKey, UnixMillis};
use zeroize::Zeroizing;

use crate::crypto::{self, Shared};
use crate::hpke::ESEED_BYTES;
use crate::key::SealingPublic;
use crate::signed::SignedMessage;

/// The mailbox and key that a message is sealed to.
#[derive(Debug, Clone, Copy)]
pub struct Recipient<'a> {
    /// The recipient's mailbox, contact or intro.
    pub mailbox: MailboxKey,
    /// The recipient's sealing key. The caller must check that it is still valid (SEA-40).
    pub key: &'a SealingPublic,
}

/// The result of sealing a message.
#[derive(Debug)]
pub struct Sealed {
    /// The envelope to send.
    pub envelope: Envelope,
    /// The key that lets holders delete the envelope. The sender stores it.
    pub purge_key: PurgeKey,
}

/// Error from sealing a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum SealError {
    /// The X25519 part of the recipient's key is of low order (SEA-05).
    #[error("the recipient's sealing key is of low order")]
    LowOrderKey,
}

/// A precomputed, single-use KEM encapsulation. Half the work of sealing depends only on the
/// recipient's key, so it can be done before the message exists. `Debug` prints only the key id.
pub struct Encapsulation {
    to: SealingPublic,
    shared: Shared,
}

impl Encapsulation {
    /// Encapsulates to the key `to`. Takes 64 bytes from `entropy`.
    ///
    /// # Errors
    ///
    /// If the key has low order.
    pub fn new(to: &SealingPublic, entropy: &mut dyn Entropy) -> Result<Self, SealError> {
        // req: SEA-03
        let eseed = Zeroizing::new(array::<ESEED_BYTES>(entropy));
        let shared = crypto::encapsulate(to, &eseed).map_err(|_| SealError::LowOrderKey)?;
        Ok(Self { to: to.clone(), shared })
    }
}

impl fmt::Debug for Encapsulation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Encapsulation({})", self.to.key_id())
    }
}

/// Seals a message into a new envelope with a fresh purge key and encapsulation (SEA-03).
///
/// `expires_at` is rounded up to a whole hour. Takes exactly 32 bytes from `entropy` for the purge
/// key, then 64 for the encapsulation. The message's audience is not checked against `to`, since
/// only the caller knows who owns the key.
///
/// # Errors
///
/// If the recipient's key has low order.
pub fn seal(
    message: &SignedMessage,
    to: &Recipient<'_>,
    expires_at: UnixMillis,
    entropy: &mut dyn Entropy,
) -> Result<Sealed, SealError> {
    let purge_key = new_purge_key(entropy);
    let ahead = Encapsulation::new(to.key, entropy)?;
    let to = (to.mailbox, Urgency::Normal);
    Ok(build(message.bytes(), |_| *message.signature(), to, ahead, expires_at, purge_key))
}

/// Like [`seal`], but consumes a precomputed encapsulation and seals to its key.
pub fn seal_with(
    message: &SignedMessage,
    mailbox: MailboxKey,
    ahead: Encapsulation,
    expires_at: UnixMillis,
    entropy: &mut dyn Entropy,
) -> Sealed {
    seal_marked(message, (mailbox, Urgency::Normal), ahead, expires_at, entropy)
}

/// Like [`seal_with`], and marks the envelope with its urgency (PSH-11).
pub fn seal_marked(
    message: &SignedMessage,
    to: (MailboxKey, Urgency),
    ahead: Encapsulation,
    expires_at: UnixMillis,
    entropy: &mut dyn Entropy,
) -> Sealed {
    let purge_key = new_purge_key(entropy);
    build(message.bytes(), |_| *message.signature(), to, ahead, expires_at, purge_key)
}

/// Like [`seal_with`] for a bell, whose purge key the recipient's other devices must know.
pub fn seal_bell(
    message: &SignedMessage,
    mailbox: MailboxKey,
    ahead: Encapsulation,
    expires_at: UnixMillis,
    purge_key: PurgeKey,
) -> Sealed {
    let to = (mailbox, Urgency::Normal);
    build(message.bytes(), |_| *message.signature(), to, ahead, expires_at, purge_key)
}

// req: SEA-03
pub(crate) fn new_purge_key(entropy: &mut dyn Entropy) -> PurgeKey {
    PurgeKey::from_bytes(array(entropy))
}

/// Seals `signed`. `sign` returns its signature, given the envelope's header.
pub(crate) fn build(
    signed: &[u8],
    sign: impl FnOnce(&[u8]) -> Signature,
    (mailbox, urgency): (MailboxKey, Urgency),
    Encapsulation { to, shared }: Encapsulation,
    expires_at: UnixMillis,
    purge_key: PurgeKey,
) -> Sealed {
    let header = EnvelopeHeader {
        suite: SUITE_1,
        mailbox,
        key_id: to.key_id(),
        // req: ENV-04
        expires_at: expires_at.ceil_to_hour(),
        purge_hash: purge_hash(&purge_key),
        // req: ENV-10
        ext: urgency.to_ext(),
    };
    let header_bytes = header.to_bytes();
    let info = info(&header_bytes);
    let plaintext = plaintext(signed, &sign(&header_bytes), &purge_key);
    let sealed = crypto::seal(shared, &info, &plaintext).expect("a bucket fits");
    let envelope = Envelope::build(&header, &sealed).expect("a whole hour, a bucket, a short ext");
    Sealed { envelope, purge_key }
}

/// Builds the HPKE `info` from an encoded envelope header.
pub(crate) fn info(header: &[u8]) -> Vec<u8> {
    // req: SEA-02
    Writer::with_capacity(label::SEAL.len() + header.len()).raw(label::SEAL).raw(header).into_vec()
}

fn plaintext(signed: &[u8], signature: &Signature, purge_key: &PurgeKey) -> Zeroizing<Vec<u8>> {
    // req: SEA-06
    let bucket = bucket_for(SEALED_OVERHEAD_BYTES + signed.len())
        .expect("signing keeps messages within the largest bucket");
    let mut plaintext = Writer::with_capacity(bucket)
        .raw(purge_key.as_bytes())
        .bytes32(signed)
        .raw(signature.as_bytes())
        .into_vec();
    plaintext.resize(bucket, 0);
    Zeroizing::new(plaintext)
}
