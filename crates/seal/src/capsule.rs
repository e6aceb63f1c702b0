//! Capsules: the layer inside the seal that carries prekeys and chained messages
//! (spec/key-chains.md, section 1).
//!
//! ```text
//! layout u8 · mode u8 · sender 32 · prekey 32 · number u64 · payload
//! ```

use tortalk_keys::{IdentitySecret, Signature, message};
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::entropy::Entropy;
use tortalk_model::envelope::Urgency;
use tortalk_model::hash::{self, label};
use tortalk_model::limits::SIGNED_HEADER_BYTES;
use tortalk_model::limits::key_chains::{CHAINED_BODY_BYTES_MAX, STALE_SLOTS_MAX};
use tortalk_model::{
    Envelope, IdentityKey, MailboxKey, MessageId, PurgeKey, SignedHash, UnixMillis,
};
use zeroize::Zeroizing;

use crate::key_chain::{MessageKey, Prekey, ReceivingChains, TAG_BYTES};
use crate::opening::{Unsealed, check_signed};
use crate::sealing::{build, new_purge_key};
use crate::{BodyKind, Encapsulation, OpenError, OpenedMessage, Sealed, SignedMessage};

/// A released vector requires that layout 2 is refused.
pub(crate) const CAPSULE_LAYOUT: u8 = 3;
const MODE_PLAIN: u8 = 0;
const MODE_CHAINED: u8 = 1;
const MODE_STALE: u8 = 2;

/// A chained message's identifiers, and the position of its key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Slot {
    /// The message's id.
    pub message_id: MessageId,
    /// The hash of its signed bytes.
    pub signed_hash: SignedHash,
    /// The sender's X25519 share, which names the key chain.
    pub share: [u8; 32],
    /// The position in that chain.
    pub index: u32,
}

impl Slot {
    /// Returns the id under which a recipient remembers that it has opened this message of
    /// `sender`. The message id alone would let a contact ask about other people's messages.
    pub fn opened_id(&self, sender: &IdentityKey) -> MessageId {
        let parts: [&[u8]; 3] =
            [sender.as_bytes(), self.message_id.as_bytes(), self.signed_hash.as_bytes()];
        MessageId::from_bytes(hash::labelled(label::CHAIN_OPENED, &parts))
    }

    pub(crate) fn write(&self, writer: Writer) -> Writer {
        let writer = writer.raw(self.message_id.as_bytes()).raw(self.signed_hash.as_bytes());
        writer.raw(&self.share).u32(self.index)
    }

    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<Self, LayoutError> {
        Ok(Self {
            message_id: MessageId::from_bytes(reader.array("message_id")?),
            signed_hash: SignedHash::from_bytes(reader.array("signed_hash")?),
            share: reader.array("share")?,
            index: reader.u32("index")?,
        })
    }
}

/// The contents of an outgoing capsule.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub enum Payload<'a> {
    /// A message that only the seal protects.
    Plain(&'a SignedMessage),
    /// A message, encrypted with the key that was taken for it.
    Chained(&'a SignedMessage, &'a MessageKey),
    /// The slots of messages that did not open.
    Stale(&'a [Slot]),
}

/// Returns true if a message is small enough for a capsule of either mode.
pub fn fits(message: &SignedMessage) -> bool {
    message.bytes().len() <= SIGNED_HEADER_BYTES + CHAINED_BODY_BYTES_MAX
}

/// An outgoing capsule, which is signed when it is sealed.
pub struct Capsule<'a> {
    sender: &'a IdentitySecret,
    recipient: IdentityKey,
    bytes: Zeroizing<Vec<u8>>,
}

impl<'a> Capsule<'a> {
    /// Returns `None` if the payload exceeds its limits, or if the key is another message's.
    pub fn new(
        sender: &'a IdentitySecret,
        recipient: IdentityKey,
        prekey: &Prekey,
        payload: Payload<'_>,
    ) -> Option<Self> {
        let start = |mode| {
            prekey.write(Writer::new().u8(CAPSULE_LAYOUT).u8(mode).raw(sender.public().as_bytes()))
        };
        let whole = |message: &SignedMessage| {
            Zeroizing::new([message.bytes(), message.signature().as_bytes()].concat())
        };
        let writer = match payload {
            Payload::Plain(message) if fits(message) => start(MODE_PLAIN).raw(&whole(message)),
            Payload::Chained(message, key) if fits(message) && key.is_for(message) => {
                key.slot().write(start(MODE_CHAINED)).raw(&key.encrypt(&whole(message)))
            }
            Payload::Stale(slots) if (1..=STALE_SLOTS_MAX).contains(&slots.len()) => {
                slots.iter().fold(start(MODE_STALE), |writer, slot| slot.write(writer))
            }
            _ => return None,
        };
        Some(Self { sender, recipient, bytes: Zeroizing::new(writer.into_vec()) })
    }

    /// Seals the capsule as [`crate::seal_marked`] seals a message.
    pub fn seal(
        &self,
        to: (MailboxKey, Urgency),
        ahead: Encapsulation,
        expires_at: UnixMillis,
        entropy: &mut dyn Entropy,
    ) -> Sealed {
        let sign = |header: &[u8]| {
            message::sign_capsule(self.sender, (&self.recipient, header), &self.bytes)
        };
        build(&self.bytes, sign, to, ahead, expires_at, new_purge_key(entropy))
    }
}

/// A verified capsule that holds a chained message or a stale notice.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct ReceivedCapsule {
    /// The identity that has signed it.
    pub sender: IdentityKey,
    /// The sender's prekey.
    pub prekey: Prekey,
    /// The key that lets holders delete the envelope.
    pub purge_key: PurgeKey,
    recipient: IdentityKey,
    chained: Option<(Slot, Vec<u8>)>,
    stale: Vec<Slot>,
}

impl ReceivedCapsule {
    /// Returns the slot of its chained message, unless it is a stale notice.
    pub fn slot(&self) -> Option<&Slot> {
        self.chained.as_ref().map(|(slot, _)| slot)
    }

    /// Returns the slots of a stale notice.
    pub fn stale_slots(&self) -> &[Slot] {
        &self.stale
    }

    /// Opens its chained message, and erases the key from `chains`. Returns `None` if they have no
    /// key for it, in which case they never will.
    ///
    /// # Errors
    ///
    /// If the sender has encrypted something else than the slot announces.
    pub fn open(&self, chains: &mut ReceivingChains) -> Result<Option<OpenedMessage>, OpenError> {
        let Some((slot, ciphertext)) = &self.chained else { return Ok(None) };
        let plaintext = chains.decrypt((&self.sender, &self.recipient), slot, ciphertext);
        plaintext.map(|plaintext| self.check_chained(slot, &plaintext)).transpose()
    }

    /// Like [`Self::open`], with a key as the sender holds it.
    ///
    /// # Errors
    ///
    /// See [`Self::open`].
    pub fn open_with(&self, key: &MessageKey) -> Result<Option<OpenedMessage>, OpenError> {
        let Some((slot, ciphertext)) = &self.chained else { return Ok(None) };
        key.decrypt(ciphertext).map(|plaintext| self.check_chained(slot, &plaintext)).transpose()
    }

    fn check_chained(&self, slot: &Slot, plaintext: &[u8]) -> Result<OpenedMessage, OpenError> {
        use BodyKind::{Delete, Device, Edit, File, Reaction, Reply, Text, Timed};
        let opened = self.check_message(plaintext)?;
        let kind = opened.body().body_type().kind();
        // req: KCH-04
        if !opened.message().matches_receipt(&slot.message_id, &slot.signed_hash)
            || !matches!(kind, Text | Reply | File | Timed | Reaction | Edit | Delete | Device)
        {
            return Err(OpenError::Capsule);
        }
        Ok(opened)
    }

    fn check_message(&self, bytes: &[u8]) -> Result<OpenedMessage, OpenError> {
        let (signed, signature) = bytes.split_last_chunk().ok_or(OpenError::Length)?;
        let message = check_signed(signed, *signature, &self.recipient)?;
        // req: KCH-03
        if message.fields().sender != self.sender {
            return Err(OpenError::Capsule);
        }
        Ok(OpenedMessage { message, purge_key: self.purge_key.clone(), prekey: Some(self.prekey) })
    }
}

/// Verifies and parses the capsule in an envelope's plaintext.
pub(crate) fn check_capsule(
    (purge_key, bytes, signature): (PurgeKey, &[u8], [u8; 64]),
    envelope: &Envelope,
    me: &IdentityKey,
) -> Result<Unsealed, OpenError> {
    let mut reader = Reader::new(bytes);
    let [_, mode] = reader.array("mode")?;
    let sender = IdentityKey::from_bytes(reader.array("sender")?);
    let prekey = Prekey::read(&mut reader)?;
    let signature = Signature::from_bytes(signature);
    // req: KCH-01
    if message::verify_capsule(&sender, (me, envelope.header_bytes()), bytes, &signature).is_err() {
        return Err(OpenError::Signature);
    }
    let (chained, stale) = (None, Vec::new());
    let mut capsule = ReceivedCapsule { sender, prekey, purge_key, recipient: *me, chained, stale };
    let is_well_formed = match mode {
        MODE_PLAIN => return Ok(Unsealed::Message(capsule.check_message(reader.rest())?.into())),
        MODE_CHAINED => {
            capsule.chained = Some((Slot::read(&mut reader)?, reader.rest().to_vec()));
            reader.rest().len() >= TAG_BYTES
        }
        MODE_STALE => {
            while !reader.rest().is_empty() {
                capsule.stale.push(Slot::read(&mut reader)?);
            }
            (1..=STALE_SLOTS_MAX).contains(&capsule.stale.len())
        }
        _ => false,
    };
    // req: KCH-02
    if !is_well_formed {
        return Err(OpenError::CapsuleLayout);
    }
    Ok(Unsealed::Capsule(Box::new(capsule)))
}
