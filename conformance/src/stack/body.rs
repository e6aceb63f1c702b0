//! Message bodies (`spec/seal.md` sections 1 and 5).

use super::bytes::{Reader, bytes16, join};
use super::{StackResult, decode, rule};

/// The body types of version 1.
#[allow(missing_docs)] // named as registry.md names them
pub mod kind {
    pub const TEXT: u16 = 1;
    pub const RECEIPT: u16 = 2;
    pub const CONTACT_REQUEST: u16 = 3;
    pub const CONTACT_ACCEPT: u16 = 4;
    pub const CARD: u16 = 5;
    pub const RESEND_REQUEST: u16 = 6;
}

/// One entry of a receipt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReceiptEntry {
    /// The confirmed message.
    pub message_id: [u8; 32],
    /// The hash of its signed bytes.
    pub signed_hash: [u8; 32],
    /// 1 delivered, 2 read.
    pub kind: u8,
}

/// A parsed message body.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Body {
    /// A text.
    Text(String),
    /// A receipt for one or more messages.
    Receipt(Vec<ReceiptEntry>),
    /// A contact request. The card is not parsed here.
    ContactRequest {
        /// The accompanying text.
        text: String,
        /// The card's bytes.
        card: Vec<u8>,
    },
    /// Accepts a request.
    ContactAccept {
        /// The message id of the request.
        request: [u8; 32],
        /// The card's bytes.
        card: Vec<u8>,
    },
    /// A newer card's bytes.
    Card(Vec<u8>),
    /// Requests missing messages.
    ResendRequest {
        /// The chain.
        chain_id: [u8; 8],
        /// The first counter.
        from: u64,
        /// The last counter.
        to: u64,
    },
    /// A type from a later version.
    Unknown,
}

impl Body {
    /// Parses a body of the given type.
    ///
    /// # Errors
    ///
    /// `decode` or `rule`, according to SEA-28 and SEA-30 to SEA-35.
    pub fn read(kind: u16, bytes: &[u8]) -> StackResult<Self> {
        let text = |bytes: &[u8]| {
            String::from_utf8(bytes.to_vec()).map_err(|_| decode("SEA-30, SEA-33: not UTF-8"))
        };
        let card = |bytes: &[u8]| {
            if (1..=8128).contains(&bytes.len()) {
                Ok(bytes.to_vec())
            } else {
                Err(decode("SEA-34: invalid card length"))
            }
        };
        let mut reader = Reader::new(bytes);
        Ok(match kind {
            kind::TEXT => Self::Text(text(bytes)?),
            kind::RECEIPT => {
                let count = Reader::bounded(usize::from(reader.u16()?), 256)?;
                let mut entries = Vec::new();
                for _ in 0..count {
                    let message_id = reader.array()?;
                    let signed_hash = reader.array()?;
                    entries.push(ReceiptEntry { message_id, signed_hash, kind: reader.u8()? });
                }
                reader.end()?;
                if entries.is_empty() {
                    return Err(rule("SEA-31: no entry"));
                }
                if entries.iter().any(|entry| !(1..=2).contains(&entry.kind)) {
                    return Err(rule("SEA-32: invalid entry kind"));
                }
                Self::Receipt(entries)
            }
            kind::CONTACT_REQUEST => {
                let length = Reader::bounded(usize::from(reader.u16()?), 1024)?;
                let text = text(reader.take(length)?)?;
                Self::ContactRequest { text, card: card(reader.rest())? }
            }
            kind::CONTACT_ACCEPT => {
                let request = reader.array()?;
                Self::ContactAccept { request, card: card(reader.rest())? }
            }
            kind::CARD => Self::Card(card(bytes)?),
            kind::RESEND_REQUEST => {
                let chain_id = reader.array()?;
                let from = reader.u64()?;
                let to = reader.u64()?;
                reader.end()?;
                if from > to {
                    return Err(rule("SEA-35: the range ends before it starts"));
                }
                Self::ResendRequest { chain_id, from, to }
            }
            _ => Self::Unknown,
        })
    }
}

/// Returns true if a body of this type is part of the conversation.
#[must_use]
pub fn visible(kind: u16) -> bool {
    !(kind::RECEIPT..=kind::RESEND_REQUEST).contains(&kind)
}

/// Returns true if a recipient confirms this type, according to the table in section 1.
#[must_use]
pub fn confirmed(kind: u16) -> bool {
    match kind {
        kind::RECEIPT | kind::CONTACT_REQUEST => false,
        kind::TEXT..=kind::RESEND_REQUEST => true,
        _ => kind < 0x8000,
    }
}

/// Encodes a receipt.
#[must_use]
pub fn receipt(entries: &[ReceiptEntry]) -> Vec<u8> {
    let mut bytes = (entries.len() as u16).to_be_bytes().to_vec();
    for entry in entries {
        bytes.extend_from_slice(&entry.message_id);
        bytes.extend_from_slice(&entry.signed_hash);
        bytes.push(entry.kind);
    }
    bytes
}

/// Encodes a contact request.
#[must_use]
pub fn contact_request(text: &[u8], card: &[u8]) -> Vec<u8> {
    join(&[&bytes16(text), card])
}

/// Encodes a contact accept.
#[must_use]
pub fn contact_accept(request: [u8; 32], card: &[u8]) -> Vec<u8> {
    join(&[&request, card])
}

/// Encodes a resend request.
#[must_use]
pub fn resend_request(chain_id: [u8; 8], from: u64, to: u64) -> Vec<u8> {
    join(&[&chain_id, &from.to_be_bytes(), &to.to_be_bytes()])
}
