//! Signed messages and the layout of their signed bytes.
//!
//! ```text
//! layout u8 · audience_kind u8 · audience 32 · sender 32 · device_id 8 · nonce 16
//!   · sent_at u64 · chain_id 8 · counter u64 · body_type u16 · body
//! ```

use core::fmt;

use tortalk_keys::{IdentitySecret, Signature, identity_from_bytes, message};
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::hash::{self, label};
use tortalk_model::limits::{BODY_BYTES_MAX, SIGNED_HEADER_BYTES};
use tortalk_model::message_id::message_id;
use tortalk_model::{ChainId, DeviceId, IdentityKey, MessageId, Nonce, SignedHash, UnixMillis};

use crate::body::{Body, BodyError, BodyType};

/// Layout number of the only layout of signed bytes.
pub(crate) const SIGNED_LAYOUT: u8 = 1;
/// Audience kind for a single user, identified by their identity key.
pub(crate) const AUDIENCE_PERSON: u8 = 0;

/// An unsigned message. The signer becomes its sender.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Draft {
    /// The recipient.
    pub audience: IdentityKey,
    /// The sending device.
    pub device_id: DeviceId,
    /// 16 random bytes, never used for another message (SEA-09).
    pub nonce: Nonce,
    /// Time of writing, by the sender's clock.
    pub sent_at: UnixMillis,
    /// The chain id; all zeros if the body is not user-visible.
    pub chain_id: ChainId,
    /// Position in the chain; 0 if the body is not user-visible.
    pub counter: u64,
    /// The content.
    pub body: Body,
}

/// Error from signing a draft.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum DraftError {
    /// The body does not fit the largest bucket.
    #[error("the message is too long ({len} bytes, limit {limit})")]
    TooLarge {
        /// Length of the body in bytes.
        len: usize,
        /// The maximum body length, 65,320 bytes.
        limit: usize,
    },
    /// A body that is not user-visible has a chain id or counter (SEA-14).
    #[error("a body that is not displayed has a chain id or counter")]
    Chained,
    /// The body is invalid.
    #[error(transparent)]
    Body(#[from] BodyError),
}

/// Error from loading a stored message. Indicates a damaged store.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum StoredError {
    /// The bytes do not match the layout.
    #[error("malformed stored message: {0}")]
    Layout(#[from] LayoutError),
    /// A layout or audience kind that this version does not write.
    #[error("unknown stored message format")]
    Form,
    /// The sender's signature is invalid.
    #[error("the stored message's signature is not valid")]
    Signature,
    /// The body is invalid.
    #[error("the stored message has an invalid body: {0}")]
    Body(#[from] BodyError),
}

/// The fields of a signed message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MessageFields {
    /// The recipient.
    pub audience: IdentityKey,
    /// The sender, who signed the message.
    pub sender: IdentityKey,
    /// The sending device.
    pub device_id: DeviceId,
    /// Nonce that distinguishes messages with the same content.
    pub nonce: Nonce,
    /// Time of writing, as claimed by the sender.
    pub sent_at: UnixMillis,
    /// The chain id.
    pub chain_id: ChainId,
    /// Position in the chain.
    pub counter: u64,
    /// The content.
    pub body: Body,
}

/// A message with its sender's signature. This is the form that is stored and displayed, and it can
/// be sealed any number of times (SEA-13).
#[derive(Clone, PartialEq, Eq)]
pub struct SignedMessage {
    bytes: Vec<u8>,
    signature: Signature,
    fields: MessageFields,
    message_id: MessageId,
    signed_hash: SignedHash,
}

impl SignedMessage {
    /// Encodes and signs a draft.
    ///
    /// # Errors
    ///
    /// If the body is too large or invalid, or has a chain position without being user-visible.
    pub fn sign(secret: &IdentitySecret, draft: Draft) -> Result<Self, DraftError> {
        // req: SEA-10
        Self::encode(secret.public(), draft, |bytes| message::sign(secret, bytes))
    }

    /// Encodes what a linked device writes for its person. The signature is zero, so the message
    /// cannot be sealed until the main device has signed it.
    ///
    /// # Errors
    /// As [`Self::sign`].
    pub fn unsigned(person: IdentityKey, draft: Draft) -> Result<Self, DraftError> {
        Self::encode(person, draft, |_| Signature::from_bytes([0; 64]))
    }

    fn encode(
        sender: IdentityKey,
        draft: Draft,
        sign: impl FnOnce(&[u8]) -> Signature,
    ) -> Result<Self, DraftError> {
        let Draft { audience, device_id, nonce, sent_at, chain_id, counter, body } = draft;
        let body_bytes = body.to_bytes()?;
        let (len, limit) = (body_bytes.len(), BODY_BYTES_MAX);
        if len > limit {
            return Err(DraftError::TooLarge { len, limit });
        }
        // req: SEA-14
        if breaks_chain_rule(&body, &chain_id, counter) {
            return Err(DraftError::Chained);
        }
        let fields =
            MessageFields { audience, sender, device_id, nonce, sent_at, chain_id, counter, body };
        // req: SEA-07, SEA-08
        let bytes = Writer::with_capacity(SIGNED_HEADER_BYTES + body_bytes.len())
            .u8(SIGNED_LAYOUT)
            .u8(AUDIENCE_PERSON)
            .raw(audience.as_bytes())
            .raw(sender.as_bytes())
            .raw(device_id.as_bytes())
            .raw(nonce.as_bytes())
            .u64(sent_at.0)
            .raw(chain_id.as_bytes())
            .u64(counter)
            .u16(fields.body.body_type().0)
            .raw(&body_bytes)
            .into_vec();
        let signature = sign(&bytes);
        Ok(Self::assemble(bytes, signature, fields))
    }

    /// Loads a message from the local store, for display or resealing.
    ///
    /// The signature is verified again to detect disk corruption. The audience is not checked, so
    /// this is not a substitute for opening an envelope.
    ///
    /// # Errors
    ///
    /// If the bytes are not a signed message or the signature is invalid.
    pub fn from_stored(bytes: Vec<u8>, signature: Signature) -> Result<Self, StoredError> {
        let parts = SignedParts::parse(&bytes)?;
        if parts.layout != SIGNED_LAYOUT || parts.audience_kind != AUDIENCE_PERSON {
            return Err(StoredError::Form);
        }
        if !parts.is_signed_by_sender(&bytes, &signature) {
            return Err(StoredError::Signature);
        }
        let body = parts.body()?;
        let fields = parts.into_fields(body);
        Ok(Self::assemble(bytes, signature, fields))
    }

    /// Returns the signed bytes.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// Returns the sender's signature.
    pub const fn signature(&self) -> &Signature {
        &self.signature
    }

    /// Returns the message id (SEA-11).
    pub const fn message_id(&self) -> MessageId {
        self.message_id
    }

    /// Returns the hash of [`SignedMessage::bytes`], as carried in receipts (SEA-12).
    pub const fn signed_hash(&self) -> SignedHash {
        self.signed_hash
    }

    /// Returns the parsed fields.
    pub const fn fields(&self) -> &MessageFields {
        &self.fields
    }

    /// Returns true if a receipt with this id and hash confirms this message (DLV-06).
    pub fn matches_receipt(&self, message_id: &MessageId, signed_hash: &SignedHash) -> bool {
        self.message_id == *message_id && self.signed_hash == *signed_hash
    }

    pub(crate) fn assemble(bytes: Vec<u8>, signature: Signature, fields: MessageFields) -> Self {
        // req: SEA-11
        let message_id = message_id(&fields.sender, &fields.audience, &fields.nonce);
        // req: SEA-12
        let signed_hash = SignedHash::from_bytes(hash::labelled(label::SIGNED_HASH, &[&bytes]));
        Self { bytes, signature, fields, message_id, signed_hash }
    }
}

impl fmt::Debug for SignedMessage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SignedMessage({:?}, {:?})", self.message_id, self.fields.body)
    }
}

/// Reads `sent_at` from signed bytes that were verified before they were stored. Returns `None` if
/// they are malformed.
pub fn stored_sent_at(signed: &[u8]) -> Option<UnixMillis> {
    SignedParts::parse(signed).ok().map(|parts| parts.sent_at)
}

/// Reads the fields of signed bytes from an authenticated store, without verifying the signature.
/// Returns `None` if they are malformed.
pub fn stored_fields(signed: &[u8]) -> Option<MessageFields> {
    let parts = SignedParts::parse(signed).ok()?;
    let body = Body::from_stored(parts.body_type, parts.body);
    Some(parts.into_fields(body))
}

/// Signed bytes split into fields, not yet validated.
pub(crate) struct SignedParts<'a> {
    pub(crate) layout: u8,
    pub(crate) audience_kind: u8,
    pub(crate) audience: IdentityKey,
    sender: [u8; 32],
    device_id: DeviceId,
    nonce: Nonce,
    sent_at: UnixMillis,
    chain_id: ChainId,
    counter: u64,
    body_type: BodyType,
    body: &'a [u8],
}

impl<'a> SignedParts<'a> {
    /// Splits `bytes` into fields without validating their values.
    pub(crate) fn parse(bytes: &'a [u8]) -> Result<Self, LayoutError> {
        let mut reader = Reader::new(bytes);
        Ok(Self {
            layout: reader.u8("layout")?,
            audience_kind: reader.u8("audience_kind")?,
            audience: IdentityKey::from_bytes(reader.array("audience")?),
            sender: reader.array("sender")?,
            device_id: DeviceId::from_bytes(reader.array("device_id")?),
            nonce: Nonce::from_bytes(reader.array("nonce")?),
            sent_at: UnixMillis(reader.u64("sent_at")?),
            chain_id: ChainId::from_bytes(reader.array("chain_id")?),
            counter: reader.u64("counter")?,
            body_type: BodyType(reader.u16("body_type")?),
            body: reader.rest(),
        })
    }

    /// Returns true if the sender is a valid signing key.
    pub(crate) fn has_valid_sender(&self) -> bool {
        identity_from_bytes(self.sender).is_ok()
    }

    /// Returns true if `signature` is the claimed sender's signature over `bytes`.
    pub(crate) fn is_signed_by_sender(&self, bytes: &[u8], signature: &Signature) -> bool {
        // Verification also rejects an invalid sender key.
        message::verify(&IdentityKey::from_bytes(self.sender), bytes, signature).is_ok()
    }

    /// Parses the body.
    pub(crate) fn body(&self) -> Result<Body, BodyError> {
        Body::parse(self.body_type, self.body)
    }

    /// Returns true if the body is not user-visible but has a chain position.
    pub(crate) fn breaks_chain_rule(&self, body: &Body) -> bool {
        breaks_chain_rule(body, &self.chain_id, self.counter)
    }

    /// Converts into fields. Call only after validation.
    pub(crate) fn into_fields(self, body: Body) -> MessageFields {
        MessageFields {
            audience: self.audience,
            sender: IdentityKey::from_bytes(self.sender),
            device_id: self.device_id,
            nonce: self.nonce,
            sent_at: self.sent_at,
            chain_id: self.chain_id,
            counter: self.counter,
            body,
        }
    }
}

fn breaks_chain_rule(body: &Body, chain_id: &ChainId, counter: u64) -> bool {
    !body.is_user_visible() && (chain_id.as_bytes() != &[0; 8] || counter != 0)
}

/// Parses the signed bytes in a copy, whose author the device that has sent it vouches for.
// req: DEV-17
pub fn parse_copy(bytes: &[u8]) -> Option<SignedMessage> {
    let parts = SignedParts::parse(bytes).ok()?;
    let body = parts.body().ok()?;
    let properties = body.body_type().properties();
    let is_valid = (parts.layout, parts.audience_kind) == (SIGNED_LAYOUT, AUDIENCE_PERSON)
        && bytes.len() <= SIGNED_HEADER_BYTES + BODY_BYTES_MAX
        && (properties.shown || properties.modifies)
        && !parts.breaks_chain_rule(&body);
    let (fields, signature) = (parts.into_fields(body), Signature::from_bytes([0; 64]));
    is_valid.then(|| SignedMessage::assemble(bytes.to_vec(), signature, fields))
}

#[cfg(test)]
mod tests;
