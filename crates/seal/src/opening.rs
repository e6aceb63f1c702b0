//! Decryption and validation of envelopes.

use core::fmt;

use tortalk_keys::Signature;
use tortalk_model::bytes::{LayoutError, Reader};
use tortalk_model::limits::{SEALED_OVERHEAD_BYTES, SUITE_1, bucket_for};
use tortalk_model::{
    ChainId, DeviceId, Envelope, IdentityKey, MessageId, PurgeKey, SignedHash, UnixMillis,
};

use crate::body::{Body, BodyError};
use crate::capsule::{CAPSULE_LAYOUT, ReceivedCapsule, check_capsule};
use crate::crypto;
use crate::key::SealingSecret;
use crate::key_chain::Prekey;
use crate::sealing::info;
use crate::signed::{AUDIENCE_PERSON, SIGNED_LAYOUT, SignedMessage, SignedParts};

/// Error from opening an envelope.
///
/// The variants up to [`OpenError::Sealed`] reveal nothing about the plaintext. The later ones are
/// the sender's errors, and none of them includes any content.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum OpenError {
    /// The suite is from a later version. The envelope may be kept, but cannot be opened (SEA-15).
    #[error("suite {0} cannot be opened by this version")]
    UnknownSuite(u16),
    /// The envelope is sealed to a different key (SEA-16).
    #[error("sealed to another key")]
    OtherKey,
    /// Decapsulation or decryption failed (SEA-18).
    #[error("decryption failed")]
    Sealed,
    /// The enclosed purge key does not match the header's commitment (SEA-19).
    #[error("the purge key does not match its commitment")]
    PurgeHash,
    /// The length of the signed bytes exceeds the plaintext (SEA-20).
    #[error("the length field exceeds the plaintext")]
    Length,
    /// The padding is not all zeros (SEA-21).
    #[error("the padding is not zero")]
    Padding,
    /// The message would have fit a smaller bucket (SEA-22).
    #[error("the bucket is larger than needed")]
    Bucket,
    /// The signed bytes have a layout that this version does not know (SEA-23).
    #[error("unknown signed layout {0}")]
    UnknownLayout(u8),
    /// The signed bytes are too short for their layout (SEA-23).
    #[error("malformed signed data: {0}")]
    Layout(#[from] LayoutError),
    /// The audience is of a kind that this version does not know (SEA-24).
    #[error("unknown audience kind {0}")]
    AudienceKind(u8),
    /// The message is addressed to a different user (SEA-25).
    #[error("addressed to another recipient")]
    Audience,
    /// The sender is not a valid identity key (SEA-26).
    #[error("the sender's key is not valid")]
    Sender,
    /// The sender's signature is invalid (SEA-27).
    #[error("the sender's signature is not valid")]
    Signature,
    /// The body does not match its type (SEA-28).
    #[error("invalid body: {0}")]
    Body(#[from] BodyError),
    /// A body that is not user-visible has a chain id or counter (SEA-29).
    #[error("a body that is not displayed has a chain id or counter")]
    Chained,
    /// A capsule has an unknown mode, or a payload that does not match its mode (KCH-02).
    #[error("malformed capsule")]
    CapsuleLayout,
    /// The message does not match the capsule around it (KCH-03, KCH-04).
    #[error("the message does not match its capsule")]
    Capsule,
}

/// The contents of a valid envelope.
#[derive(Debug, Clone)]
pub enum Unsealed {
    /// A message, alone or in a plain capsule.
    Message(Box<OpenedMessage>),
    /// A capsule that concerns the key chains with its sender.
    Capsule(Box<ReceivedCapsule>),
}

/// Opens an envelope addressed to `me` with one of that user's sealing keys.
///
/// Expiry is not checked (SEA-17). Takes about 0.2 ms if `key` is the right one, and returns almost
/// at once otherwise.
///
/// # Errors
///
/// [`OpenError`], checked in the order of its variants. An [`Unsealed::Capsule`] counts as an
/// unknown layout.
pub fn open(
    envelope: &Envelope,
    key: &SealingSecret,
    me: &IdentityKey,
) -> Result<OpenedMessage, OpenError> {
    match unseal(envelope, key, me)? {
        Unsealed::Message(opened) => Ok(*opened),
        Unsealed::Capsule(_) => Err(OpenError::UnknownLayout(CAPSULE_LAYOUT)),
    }
}

/// Like [`open`], for a node that implements key chains.
///
/// # Errors
///
/// See [`open`].
pub fn unseal(
    envelope: &Envelope,
    key: &SealingSecret,
    me: &IdentityKey,
) -> Result<Unsealed, OpenError> {
    // req: SEA-15
    if envelope.header().suite != SUITE_1 {
        return Err(OpenError::UnknownSuite(envelope.header().suite));
    }
    // req: SEA-16
    if !key.has_key_id(envelope.header().key_id) {
        return Err(OpenError::OtherKey);
    }
    // req: SEA-18
    let plaintext = crypto::open(key, &info(envelope.header_bytes()), envelope.sealed())
        .map_err(|_| OpenError::Sealed)?;

    let (purge_key, signed, signature) = unwrap_plaintext(&plaintext, envelope)?;
    if signed.first() == Some(&CAPSULE_LAYOUT) {
        return check_capsule((purge_key, signed, signature), envelope, me);
    }
    let message = check_signed(signed, signature, me)?;
    Ok(Unsealed::Message(Box::new(OpenedMessage { message, purge_key, prekey: None })))
}

/// A message validated by [`open`]: sealed to our key, addressed to us and signed by its sender.
///
/// This does not imply that the sender is a contact or that the message is new.
#[derive(Clone, PartialEq, Eq)]
pub struct OpenedMessage {
    pub(crate) message: SignedMessage,
    pub(crate) purge_key: PurgeKey,
    pub(crate) prekey: Option<Prekey>,
}

impl OpenedMessage {
    /// Returns the message id (SEA-11).
    pub const fn message_id(&self) -> MessageId {
        self.message.message_id()
    }

    /// Returns the hash of the signed bytes, for the receipt (SEA-12).
    pub const fn signed_hash(&self) -> SignedHash {
        self.message.signed_hash()
    }

    /// Returns the sender, who signed the message.
    pub const fn sender(&self) -> IdentityKey {
        self.message.fields().sender
    }

    /// Returns the sending device.
    pub const fn device_id(&self) -> DeviceId {
        self.message.fields().device_id
    }

    /// Returns the time of writing, as claimed by the sender.
    pub const fn sent_at(&self) -> UnixMillis {
        self.message.fields().sent_at
    }

    /// Returns the chain id; all zeros if the body is not user-visible.
    pub const fn chain_id(&self) -> ChainId {
        self.message.fields().chain_id
    }

    /// Returns the position in the chain; 0 if the body is not user-visible.
    pub const fn counter(&self) -> u64 {
        self.message.fields().counter
    }

    /// Returns the body.
    pub const fn body(&self) -> &Body {
        &self.message.fields().body
    }

    /// Returns the key that lets holders delete the envelope (ENV-06).
    pub const fn purge_key(&self) -> &PurgeKey {
        &self.purge_key
    }

    /// Returns the sender's prekey, if the message was in a capsule.
    pub const fn prekey(&self) -> Option<Prekey> {
        self.prekey
    }

    /// Returns the signed bytes, for storage.
    pub fn bytes(&self) -> &[u8] {
        self.message.bytes()
    }

    /// Returns the sender's signature, for storage.
    pub const fn signature(&self) -> &Signature {
        self.message.signature()
    }

    /// Returns the signed message, without envelope-specific data.
    pub const fn message(&self) -> &SignedMessage {
        &self.message
    }
}

impl fmt::Debug for OpenedMessage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "OpenedMessage({:?}, {:?})", self.message_id(), self.body())
    }
}

/// Splits the plaintext and checks its purge key and padding:
/// `purge_key 32 · length u32 · signed · signature 64 · zeros`.
fn unwrap_plaintext<'a>(
    plaintext: &'a [u8],
    envelope: &Envelope,
) -> Result<(PurgeKey, &'a [u8], [u8; 64]), OpenError> {
    let mut reader = Reader::new(plaintext);
    let purge_key = PurgeKey::from_bytes(reader.array("purge_key")?);
    // req: SEA-19
    if !envelope.is_purged_by(&purge_key) {
        return Err(OpenError::PurgeHash);
    }
    let most = plaintext.len().saturating_sub(SEALED_OVERHEAD_BYTES);
    let length = reader.u32("length")? as usize;
    // req: SEA-20
    if length > most {
        return Err(OpenError::Length);
    }
    let signed = reader.take("signed", length)?;
    let signature = reader.array("signature")?;
    // req: SEA-21
    if reader.rest().iter().any(|&byte| byte != 0) {
        return Err(OpenError::Padding);
    }
    // req: SEA-22
    if bucket_for(SEALED_OVERHEAD_BYTES + length) != Some(plaintext.len()) {
        return Err(OpenError::Bucket);
    }
    Ok((purge_key, signed, signature))
}

pub(crate) fn check_signed(
    signed: &[u8],
    signature: [u8; 64],
    me: &IdentityKey,
) -> Result<SignedMessage, OpenError> {
    let layout = Reader::new(signed).u8("layout")?;
    // req: SEA-23
    if layout != SIGNED_LAYOUT {
        return Err(OpenError::UnknownLayout(layout));
    }
    let parts = SignedParts::parse(signed)?;
    // req: SEA-24
    if parts.audience_kind != AUDIENCE_PERSON {
        return Err(OpenError::AudienceKind(parts.audience_kind));
    }
    // req: SEA-25
    if parts.audience != *me {
        return Err(OpenError::Audience);
    }
    // req: SEA-26
    if !parts.has_valid_sender() {
        return Err(OpenError::Sender);
    }
    let signature = Signature::from_bytes(signature);
    // req: SEA-27
    if !parts.is_signed_by_sender(signed, &signature) {
        return Err(OpenError::Signature);
    }
    // req: SEA-28
    let body = parts.body()?;
    // req: SEA-29
    if parts.breaks_chain_rule(&body) {
        return Err(OpenError::Chained);
    }
    Ok(SignedMessage::assemble(signed.to_vec(), signature, parts.into_fields(body)))
}

#[cfg(test)]
mod tests;
