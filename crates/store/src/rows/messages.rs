//! Layouts of messages and of their mutable state.

use tortalk_model::{ChainId, EnvelopeId, SignedHash, UnixMillis};
use tortalk_records::{IncomingMessage, OutgoingMessage, Protection};
use tortalk_seal::key_chain::MessageKey;
use tortalk_seal::{Body, BodyType};
use zeroize::Zeroizing;

use super::key_chains::{protection, read_protection};
use super::{
    ANY, MalformedRow, Plaintext, finish, flag, maybe, read, read_optional, start_row, text, vec,
};
use crate::error::StoreError;

/// The immutable part of an outgoing message: `written_at u64 ‖ body_type u16 ‖ counter u64 ‖ text
/// bytes ‖ signed bytes ‖ signature 64 ‖ protection`.
pub(crate) fn outgoing(message: &OutgoingFixed) -> Plaintext {
    let writer = start_row(message.text.len() + message.signed.len())
        .u64(message.written_at.0)
        .u16(message.body_type.0)
        .u64(message.counter)
        .bytes32(message.text.as_bytes())
        .bytes32(&message.signed)
        .raw(&message.signature);
    finish(protection(writer, message.protection, message.key.as_ref()))
}

/// The fields written by [`outgoing`].
pub(crate) struct OutgoingFixed {
    pub(crate) written_at: UnixMillis,
    pub(crate) body_type: BodyType,
    pub(crate) counter: u64,
    pub(crate) text: String,
    pub(crate) signed: Vec<u8>,
    pub(crate) signature: [u8; 64],
    pub(crate) protection: Protection,
    pub(crate) key: Option<MessageKey>,
}

impl OutgoingFixed {
    pub(crate) fn of(message: &OutgoingMessage) -> Self {
        let &OutgoingMessage { written_at, body_type, counter, signature, .. } = message;
        let (text, signed) = (message.text.clone(), message.signed.clone());
        let (protection, key) = (Protection::Seal, None);
        Self { written_at, body_type, counter, text, signed, signature, protection, key }
    }
}

pub(crate) fn read_outgoing(bytes: &[u8]) -> Result<OutgoingFixed, MalformedRow> {
    read(bytes, |reader| {
        let written_at = UnixMillis(reader.u64("written_at")?);
        let (body_type, counter) = (BodyType(reader.u16("body_type")?), reader.u64("counter")?);
        let (text, signed) = (text(reader, "text")?, vec(reader, "signed")?);
        let (signature, (protection, key)) = (reader.array("signature")?, read_protection(reader)?);
        Ok(OutgoingFixed {
            written_at,
            body_type,
            counter,
            text,
            signed,
            signature,
            protection,
            key,
        })
    })
}

/// The mutable state of an outgoing message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct OutgoingState {
    pub(crate) envelope_id: Option<EnvelopeId>,
    pub(crate) attempts: u32,
    pub(crate) next_try: Option<UnixMillis>,
    /// True if there is a receipt, so the message is never due again.
    pub(crate) receipted: bool,
}

/// `envelope_id maybe 32 ‖ attempts u32 ‖ next_try maybe u64 ‖ receipted u8`.
pub(crate) fn outgoing_state(state: &OutgoingState) -> Plaintext {
    let writer = maybe(start_row(0), state.envelope_id, |writer, id| writer.raw(id.as_bytes()));
    let writer = writer.u32(state.attempts);
    let writer = maybe(writer, state.next_try, |writer, at| writer.u64(at.0));
    finish(writer.u8(state.receipted.into()))
}

pub(crate) fn read_outgoing_state(bytes: &[u8]) -> Result<OutgoingState, MalformedRow> {
    read(bytes, |reader| {
        Ok(OutgoingState {
            envelope_id: read_optional(reader, |reader| {
                Ok(EnvelopeId::from_bytes(reader.array("envelope_id")?))
            })?,
            attempts: reader.u32("attempts")?,
            next_try: read_optional(reader, |reader| Ok(UnixMillis(reader.u64("next_try")?)))?,
            receipted: flag(reader, "receipted")?,
        })
    })
}

/// The immutable part of an incoming message: `signed_hash 32 ‖ sent_at u64 ‖ received_at u64 ‖
/// chain_id 8 ‖ counter u64 ‖ body_type u16 ‖ body bytes`.
///
/// # Errors
///
/// [`StoreError::Unstorable`] if the body exceeds the limits of its type.
pub(crate) fn incoming(message: &IncomingFixed) -> Result<Plaintext, StoreError> {
    let body = match &message.body {
        // Its type may have become known since it was stored.
        Body::Unknown { bytes, .. } => Ok(bytes.clone()),
        body => body.to_bytes(),
    };
    let body = body.map(Zeroizing::new);
    let body = body.map_err(|_| StoreError::Unstorable(body_len(&message.body)))?;
    Ok(finish(
        start_row(body.len())
            .raw(message.signed_hash.as_bytes())
            .u64(message.sent_at.0)
            .u64(message.received_at.0)
            .raw(message.chain_id.as_bytes())
            .u64(message.counter)
            .u16(message.body.body_type().0)
            .bytes32(&body),
    ))
}

/// The fields written by [`incoming`].
pub(crate) struct IncomingFixed {
    pub(crate) signed_hash: SignedHash,
    pub(crate) sent_at: UnixMillis,
    pub(crate) received_at: UnixMillis,
    pub(crate) chain_id: ChainId,
    pub(crate) counter: u64,
    pub(crate) body: Body,
}

impl IncomingFixed {
    pub(crate) fn of(message: &IncomingMessage) -> Self {
        let &IncomingMessage { signed_hash, sent_at, received_at, chain_id, counter, .. } = message;
        Self { signed_hash, sent_at, received_at, chain_id, counter, body: message.body.clone() }
    }
}

/// Reads only the body type of [`incoming`].
pub(crate) fn incoming_type(bytes: &[u8]) -> Option<BodyType> {
    const OFFSET: usize = 1 + SignedHash::LEN + 8 + 8 + ChainId::LEN + 8;
    Some(BodyType(u16::from_be_bytes(*bytes.get(OFFSET..)?.first_chunk()?)))
}

pub(crate) fn read_incoming(bytes: &[u8]) -> Result<IncomingFixed, MalformedRow> {
    read(bytes, |reader| {
        Ok(IncomingFixed {
            signed_hash: SignedHash::from_bytes(reader.array("signed_hash")?),
            sent_at: UnixMillis(reader.u64("sent_at")?),
            received_at: UnixMillis(reader.u64("received_at")?),
            chain_id: ChainId::from_bytes(reader.array("chain_id")?),
            counter: reader.u64("counter")?,
            body: {
                let body_type = BodyType(reader.u16("body_type")?);
                Body::from_stored(body_type, reader.bytes32("body", ANY)?)
            },
        })
    })
}

/// The mutable state of an incoming message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct IncomingState {
    pub(crate) receipt_at: Option<UnixMillis>,
    pub(crate) read: bool,
}

/// `receipt_at maybe u64 ‖ read u8`.
pub(crate) fn incoming_state(state: &IncomingState) -> Plaintext {
    let writer = maybe(start_row(0), state.receipt_at, |writer, at| writer.u64(at.0));
    finish(writer.u8(state.read.into()))
}

pub(crate) fn read_incoming_state(bytes: &[u8]) -> Result<IncomingState, MalformedRow> {
    read(bytes, |reader| {
        Ok(IncomingState {
            receipt_at: read_optional(reader, |reader| Ok(UnixMillis(reader.u64("receipt_at")?)))?,
            read: flag(reader, "read")?,
        })
    })
}

/// Returns the size of a body's variable parts, for error messages.
fn body_len(body: &Body) -> usize {
    match body {
        Body::Receipt(entries) => entries.len(),
        Body::ContactRequest { card, text } => card.len() + text.len(),
        Body::ContactAccept { card, .. } | Body::Card { card } => card.len(),
        Body::Cancellation { counters, .. } => counters.len(),
        Body::Reaction { emoji, .. } => emoji.len(),
        _ => 0,
    }
}
