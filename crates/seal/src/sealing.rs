//! From a signed message to an envelope.

use core::fmt;

use tortalk_model::bytes::Writer;
use tortalk_model::entropy::{Entropy, array};
use tortalk_model::envelope::purge_hash;
use tortalk_model::hash::label;
use tortalk_model::limits::{SEALED_OVERHEAD_BYTES, SUITE_1, bucket_for};
use tortalk_model::{Envelope, EnvelopeHeader, MailboxKey, PurgeKey, UnixMillis};
use zeroize::Zeroizing;

use crate::crypto::{self, Shared};
use crate::hpke::ESEED_BYTES;
use crate::key::SealingPublic;
use crate::signed::SignedMessage;

/// Where a message is sealed to.
#[derive(Debug, Clone, Copy)]
pub struct Recipient<'a> {
    /// The recipient's mailbox, contact or intro.
    pub mailbox: MailboxKey,
    /// The recipient's sealing key. Whether it is still valid, the caller knows
    /// (SEA-40).
    pub key: &'a SealingPublic,
}

/// A message sealed once.
#[derive(Debug)]
pub struct Sealed {
    /// What travels.
    pub envelope: Envelope,
    /// What lets holders forget it; for the sender's own store.
    pub purge_key: PurgeKey,
}

/// Why a message cannot be sealed to a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum SealError {
    /// The X25519 part of the recipient's key is of low order (SEA-05).
    #[error("the recipient's sealing key is of low order")]
    LowOrderKey,
}

/// What one message can be sealed with, made before there is one: half of the work of sealing
/// depends on the recipient's key alone. `Debug` shows the key id only.
pub struct Encapsulation {
    to: SealingPublic,
    shared: Shared,
}

impl Encapsulation {
    /// Makes one for the holder of a key. From `entropy` come 64 bytes.
    ///
    /// # Errors
    /// When the key is of low order.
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

/// Seals a message: new purge key, new encapsulation, new envelope (SEA-03).
///
/// `expires_at` is rounded up to a whole hour. From `entropy` come 32 bytes for
/// the purge key and then 64 for the encapsulation, nothing else. The message's
/// audience and `to` are not compared: only the caller knows whose key it is.
///
/// # Errors
/// When the recipient's key is of low order.
pub fn seal(
    message: &SignedMessage,
    to: &Recipient<'_>,
    expires_at: UnixMillis,
    entropy: &mut dyn Entropy,
) -> Result<Sealed, SealError> {
    let purge_key = new_purge_key(entropy);
    let ahead = Encapsulation::new(to.key, entropy)?;
    Ok(build(message, to.mailbox, ahead, expires_at, purge_key))
}

/// As [`seal`], to the key of an encapsulation that was made ahead, and that is used up.
pub fn seal_with(
    message: &SignedMessage,
    mailbox: MailboxKey,
    ahead: Encapsulation,
    expires_at: UnixMillis,
    entropy: &mut dyn Entropy,
) -> Sealed {
    let purge_key = new_purge_key(entropy);
    build(message, mailbox, ahead, expires_at, purge_key)
}

// req: SEA-03
fn new_purge_key(entropy: &mut dyn Entropy) -> PurgeKey {
    PurgeKey::from_bytes(array(entropy))
}

fn build(
    message: &SignedMessage,
    mailbox: MailboxKey,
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
        ext: Vec::new(),
    };
    let info = info(&header.to_bytes());
    let plaintext = plaintext(message, &purge_key);
    let sealed = crypto::seal(shared, &info, &plaintext).expect("a bucket fits");
    let envelope = Envelope::build(&header, &sealed).expect("a whole hour, a bucket, no ext");
    Sealed { envelope, purge_key }
}

/// The `info` of HPKE for an envelope whose header has these bytes.
pub(crate) fn info(header: &[u8]) -> Vec<u8> {
    // req: SEA-02
    Writer::with_capacity(label::SEAL.len() + header.len()).raw(label::SEAL).raw(header).into_vec()
}

fn plaintext(message: &SignedMessage, purge_key: &PurgeKey) -> Zeroizing<Vec<u8>> {
    let signed = message.bytes();
    // req: SEA-06
    let bucket = bucket_for(SEALED_OVERHEAD_BYTES + signed.len())
        .expect("signing keeps messages within the largest bucket");
    let mut plaintext = Writer::with_capacity(bucket)
        .raw(purge_key.as_bytes())
        .bytes32(signed)
        .raw(message.signature().as_bytes())
        .into_vec();
    plaintext.resize(bucket, 0);
    Zeroizing::new(plaintext)
}
