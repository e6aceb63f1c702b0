//! Message bodies (`spec/seal.md` sections 1 and 5, `spec/actions.md` section 1).

use std::ops::RangeInclusive;

use super::bytes::{Reader, bytes16, join};
use super::call::Offer;
use super::file::{Manifest, Report};
use super::nat::Signal;
use super::{StackResult, decode, device, rule};

/// The body types of version 1.
#[allow(missing_docs)] // named as registry.md names them
pub mod kind {
    pub const TEXT: u16 = 1;
    pub const RECEIPT: u16 = 2;
    pub const CONTACT_REQUEST: u16 = 3;
    pub const CONTACT_ACCEPT: u16 = 4;
    pub const CARD: u16 = 5;
    pub const RESEND_REQUEST: u16 = 6;
    pub const CANCELLATION: u16 = 7;
    pub const REACTION: u16 = 8;
    pub const FILE_REPORT: u16 = 9;
    pub const SIGNAL: u16 = 10;
    pub const REPLY: u16 = 11;
    pub const AVATAR: u16 = 12;
    pub const FILE: u16 = 16;
    pub const GROUP: u16 = 18;
    pub const DEVICE: u16 = 22;
    pub const CALL: u16 = 23;
    pub const TIMED: u16 = 0x8007;
    pub const EDIT: u16 = 0x8013;
    pub const DELETION: u16 = 0x8014;
    pub const TIMER_CHANGE: u16 = 0x8015;
    pub const TIMER_STATE: u16 = 0x8016;
}

/// The lifetimes that a message can have, in seconds (ACT-03).
pub const TIMER_SECONDS: RangeInclusive<u32> = 30..=2_419_200;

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
    /// Counters of cancelled messages.
    Cancellation {
        /// The chain.
        chain_id: [u8; 8],
        /// The counters.
        counters: Vec<u64>,
    },
    /// A reaction.
    Reaction {
        /// The target's message id.
        target: [u8; 32],
        /// Its revision.
        revision: u64,
        /// The emoji; empty to remove the reaction.
        emoji: String,
    },
    /// A reply.
    Reply {
        /// The target's message id.
        target: [u8; 32],
        /// The text.
        text: String,
    },
    /// A disappearing message.
    Timed {
        /// Its lifetime.
        seconds: u32,
        /// The type of the inner body.
        inner_type: u16,
        /// The inner body.
        inner: Box<Self>,
    },
    /// An edit.
    Edit {
        /// The target's nonce.
        nonce: [u8; 16],
        /// Its revision.
        revision: u64,
        /// The new text.
        text: String,
    },
    /// A deletion for everyone.
    Deletion {
        /// The target's nonce.
        nonce: [u8; 16],
        /// The target's chain, or zeros.
        chain_id: [u8; 8],
        /// The target's counter, or 0.
        counter: u64,
    },
    /// A timer change or a timer state.
    Timer {
        /// Its revision.
        revision: u64,
        /// The lifetime of new messages; 0 is off.
        seconds: u32,
    },
    /// The manifest of a file.
    File(Box<Manifest>),
    /// A report on a file.
    FileReport(Report),
    /// A step towards a direct link.
    Signal(Signal),
    /// The sender's picture.
    Avatar {
        /// Its revision.
        revision: u64,
        /// Its bytes, which are not examined here.
        picture: Vec<u8>,
    },
    /// A message between devices.
    Device {
        /// Its flags.
        flags: u8,
        /// The cards that introduce the sender, which are not parsed here.
        cards: Vec<Vec<u8>>,
        /// Its items, which are not parsed here.
        items: Vec<u8>,
    },
    /// The offer of a voice call.
    Call(Offer),
    /// The bytes of a type from a later version.
    Unknown(Vec<u8>),
}

impl Body {
    /// Parses a body of the given type.
    ///
    /// # Errors
    ///
    /// `decode` or `rule`, according to SEA-28, SEA-30 to SEA-35, ACT-01 to ACT-04 and NAT-04.
    pub fn read(kind: u16, bytes: &[u8]) -> StackResult<Self> {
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
            kind::CANCELLATION => {
                let chain_id = reader.array()?;
                let count = Reader::bounded(usize::from(reader.u16()?), 256)?;
                let counters = (0..count).map(|_| reader.u64()).collect::<StackResult<_>>()?;
                reader.end()?;
                if count == 0 {
                    return Err(rule("SEA-28: no counter"));
                }
                Self::Cancellation { chain_id, counters }
            }
            kind::FILE => Self::File(Box::new(Manifest::read(bytes)?)),
            kind::FILE_REPORT => Self::FileReport(Report::read(bytes)?),
            kind::SIGNAL => Self::Signal(Signal::read(bytes)?),
            kind::DEVICE => device::read_body(bytes)?,
            kind::CALL => Self::Call(Offer::read(bytes)?),
            kind::AVATAR => {
                let (revision, picture) = (reader.u64()?, reader.rest());
                Reader::bounded(picture.len(), 12_288)?;
                Self::Avatar { revision, picture: picture.to_vec() }
            }
            _ => Self::read_action(kind, reader)?,
        })
    }

    /// Returns true if a recipient confirms this body, which has the given type.
    #[must_use]
    pub fn is_confirmed(&self, kind: u16) -> bool {
        match self {
            Self::Receipt(_) | Self::ContactRequest { .. } | Self::Signal(_) => false,
            Self::Timed { inner_type, inner, .. } => inner.is_confirmed(*inner_type),
            Self::Device { flags, .. } => flags & device::ONCE == 0,
            Self::Unknown(_) => kind < 0x8000 && kind != kind::GROUP,
            _ => true,
        }
    }

    /// Parses a body of `spec/actions.md`, or of an unknown type.
    fn read_action(kind: u16, mut reader: Reader<'_>) -> StackResult<Self> {
        let body = match kind {
            kind::REACTION => {
                let (target, revision, emoji) = (reader.array()?, reader.u64()?, reader.rest());
                if emoji.len() > 64 {
                    return Err(decode("ACT-02: the emoji is too long"));
                }
                Self::Reaction { target, revision, emoji: text(emoji)? }
            }
            kind::REPLY => Self::Reply { target: reader.array()?, text: text(reader.rest())? },
            kind::TIMED => {
                let (seconds, inner_type) = (reader.u32()?, reader.u16()?);
                if !TIMER_SECONDS.contains(&seconds) {
                    return Err(rule("ACT-03: invalid lifetime"));
                }
                if !visible(inner_type) || matches!(inner_type, kind::TIMED | kind::TIMER_CHANGE) {
                    return Err(rule("ACT-04: a known inner type that cannot be timed"));
                }
                let inner = Box::new(Self::read(inner_type, reader.rest())?);
                Self::Timed { seconds, inner_type, inner }
            }
            kind::EDIT => {
                let (nonce, revision) = (reader.array()?, reader.u64()?);
                Self::Edit { nonce, revision, text: text(reader.rest())? }
            }
            kind::DELETION => {
                let (nonce, chain_id) = (reader.array()?, reader.array()?);
                Self::Deletion { nonce, chain_id, counter: reader.u64()? }
            }
            kind::TIMER_CHANGE | kind::TIMER_STATE => {
                let (revision, seconds) = (reader.u64()?, reader.u32()?);
                reader.end()?;
                if seconds != 0 && !TIMER_SECONDS.contains(&seconds) {
                    return Err(rule("ACT-03: invalid timer"));
                }
                Self::Timer { revision, seconds }
            }
            _ => Self::Unknown(reader.rest().to_vec()),
        };
        reader.end()?;
        Ok(body)
    }
}

/// Returns true if a body of this type is part of the conversation.
#[must_use]
pub fn visible(kind: u16) -> bool {
    !matches!(
        kind,
        kind::RECEIPT
            ..=kind::SIGNAL
                | kind::AVATAR
                | kind::GROUP
                | kind::DEVICE
                | kind::EDIT
                | kind::DELETION
                | kind::TIMER_STATE
    )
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

/// Encodes a reaction.
#[must_use]
pub fn reaction(target: [u8; 32], revision: u64, emoji: &[u8]) -> Vec<u8> {
    join(&[&target, &revision.to_be_bytes(), emoji])
}

/// Encodes a reply.
#[must_use]
pub fn reply(target: [u8; 32], text: &[u8]) -> Vec<u8> {
    join(&[&target, text])
}

/// Encodes a timed message.
#[must_use]
pub fn timed(seconds: u32, inner_type: u16, inner: &[u8]) -> Vec<u8> {
    join(&[&seconds.to_be_bytes(), &inner_type.to_be_bytes(), inner])
}

/// Encodes an edit.
#[must_use]
pub fn edit(nonce: [u8; 16], revision: u64, text: &[u8]) -> Vec<u8> {
    join(&[&nonce, &revision.to_be_bytes(), text])
}

/// Encodes a deletion.
#[must_use]
pub fn deletion(nonce: [u8; 16], chain_id: [u8; 8], counter: u64) -> Vec<u8> {
    join(&[&nonce, &chain_id, &counter.to_be_bytes()])
}

/// Encodes a timer change or a timer state.
#[must_use]
pub fn timer(revision: u64, seconds: u32) -> Vec<u8> {
    join(&[&revision.to_be_bytes(), &seconds.to_be_bytes()])
}

fn text(bytes: &[u8]) -> StackResult<String> {
    String::from_utf8(bytes.to_vec()).map_err(|_| decode("SEA-30, SEA-33, ACT-01: not UTF-8"))
}
