//! Message bodies: the types of version 1 and their layouts.

mod actions;
mod avatar;
mod call;
mod device;
mod kind;
mod signal;

use core::fmt;
use std::sync::Arc;

use tortalk_files::{FormatError, Manifest, Report};
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::limits::{
    CANCELLED_COUNTERS_MAX, CARD_BYTES_MAX, RECEIPT_IDS_MAX, REQUEST_TEXT_BYTES_MAX,
};
use tortalk_model::nat::Signal;
use tortalk_model::{ChainId, MessageId, Nonce, SignedHash};

pub use actions::TimerSetting;
pub use avatar::Avatar;
pub use call::CallOffer;
pub use device::DeviceBody;
pub use kind::{BodyKind, BodyProperties};

/// Error from parsing or encoding a body.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum BodyError {
    /// The bytes do not match the layout (SEA-28).
    #[error("malformed body: {0}")]
    Layout(#[from] LayoutError),
    /// Text that is not UTF-8 (SEA-30).
    #[error("the text is not valid UTF-8")]
    NotUtf8,
    /// A receipt without entries (SEA-31).
    #[error("the receipt has no entries")]
    EmptyReceipt,
    /// A receipt of an unknown kind (SEA-32).
    #[error("unknown receipt kind {0}")]
    ReceiptKind(u8),
    /// An empty card (SEA-34).
    #[error("the card is empty")]
    NoCard,
    /// A range that ends before it starts (SEA-35).
    #[error("the range ends before it starts")]
    Range,
    /// A cancellation notice without counters (SEA-28).
    #[error("the cancellation notice has no counters")]
    EmptyCancellation,
    /// [`Body::Unknown`] with the number of a known type. Only possible in a local draft.
    #[error("body type {0:?} is known and must use its own variant")]
    KnownType(BodyType),
    /// A timer of this many seconds is outside the limits (ACT-03).
    #[error("a timer of {0} seconds is too short or too long")]
    Lifetime(u32),
    /// A timed message contains a body that cannot be timed (ACT-04).
    #[error("body type {0:?} cannot be timed")]
    InnerType(BodyType),
    /// An invalid manifest or report (spec/attachments.md).
    #[error("malformed attachment: {0}")]
    File(#[from] FormatError),
    /// A signal of an unknown kind (NAT-04).
    #[error("unknown signal kind {0}")]
    SignalKind(u8),
    /// A candidate of an unknown address family (NAT-04).
    #[error("unknown address family {0}")]
    AddressFamily(u8),
}

/// The number of a body type.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct BodyType(pub u16);

impl BodyType {
    /// UTF-8 text.
    pub const TEXT: Self = Self(1);
    /// A delivery or read receipt.
    pub const RECEIPT: Self = Self(2);
    /// A contact request from a stranger.
    pub const CONTACT_REQUEST: Self = Self(3);
    /// The acceptance of a contact request.
    pub const CONTACT_ACCEPT: Self = Self(4);
    /// An updated card of the sender.
    pub const CARD: Self = Self(5);
    /// A request for missing messages of a chain.
    pub const RESEND_REQUEST: Self = Self(6);
    /// A notice that messages of a chain were cancelled.
    pub const CANCELLATION: Self = Self(7);
    /// A reaction to a message.
    pub const REACTION: Self = Self(8);
    /// A report on the transfer of a file.
    pub const FILE_REPORT: Self = Self(9);
    /// A step towards a direct link.
    pub const SIGNAL: Self = Self(10);
    /// A text that replies to a message.
    pub const REPLY: Self = Self(11);
    /// The sender's picture.
    pub const AVATAR: Self = Self(12);
    /// The manifest of a file.
    pub const FILE: Self = Self(16);
    /// A packet of a group.
    pub const GROUP: Self = Self(18);
    /// A message between devices.
    pub const DEVICE: Self = Self(22);
    /// The offer of a call.
    pub const CALL: Self = Self(23);
    /// A disappearing message.
    pub const TIMED: Self = Self(0x8007);
    /// A new text for one of the sender's messages.
    pub const EDIT: Self = Self(0x8013);
    /// The deletion of one of the sender's messages for everyone.
    pub const DELETE: Self = Self(0x8014);
    /// A change of the conversation's timer.
    pub const TIMER_CHANGE: Self = Self(0x8015);
    /// A repetition of the conversation's timer.
    pub const TIMER_STATE: Self = Self(0x8016);

    /// Returns true if the high bit is set. A node that does not know such a type must not confirm
    /// it (SEA-37).
    pub const fn is_critical(self) -> bool {
        self.0 & 0x8000 != 0
    }

    /// Returns true if this version can parse the type.
    pub const fn is_known(self) -> bool {
        !matches!(self.kind(), BodyKind::Unknown)
    }
}

/// The content of a message.
///
/// `Debug` prints the type and length, never the content.
#[derive(Clone, PartialEq, Eq)]
pub enum Body {
    /// Text for the conversation; may be empty.
    Text(String),
    /// A delivery or read receipt with 1 to 256 entries.
    Receipt(Vec<ReceiptEntry>),
    /// A contact request from a stranger.
    ContactRequest {
        /// The requester's contact card: 1 to 8,128 bytes, not yet validated.
        card: Vec<u8>,
        /// The requester's message: at most 1,024 bytes, may be empty.
        text: String,
    },
    /// The acceptance of a contact request.
    ContactAccept {
        /// The id of the request being accepted.
        request: MessageId,
        /// The accepter's contact card: 1 to 8,128 bytes, not yet validated.
        card: Vec<u8>,
    },
    /// An updated card of the sender.
    Card {
        /// The card: 1 to 8,128 bytes, not yet validated.
        card: Vec<u8>,
    },
    /// A request for missing messages of a chain.
    ResendRequest(ResendRequest),
    /// A notice that the sender cancelled these messages, so that they do not count as missing.
    Cancellation {
        /// The sender's chain.
        chain_id: ChainId,
        /// The counters of 1 to 256 messages.
        counters: Vec<u64>,
    },
    /// A type that this version does not know.
    Unknown {
        /// The type number.
        body_type: BodyType,
        /// The raw body.
        bytes: Vec<u8>,
    },
    /// A text that replies to a message.
    Reply {
        /// The message.
        target: MessageId,
        /// The text.
        text: String,
    },
    /// A reaction to a message.
    Reaction {
        /// The message.
        target: MessageId,
        /// Orders the sender's reactions to this message.
        revision: u64,
        /// At most 64 bytes; empty removes the reaction.
        emoji: String,
    },
    /// A new text for one of the sender's messages.
    Edit {
        /// The message's nonce.
        nonce: Nonce,
        /// Orders the edits of this message.
        revision: u64,
        /// The new text.
        text: String,
    },
    /// The deletion of one of the sender's messages for everyone.
    Delete {
        /// The message's nonce.
        nonce: Nonce,
        /// The message's chain, or zeros if that is not the sender's current one.
        chain_id: ChainId,
        /// Its counter in that chain, or 0.
        counter: u64,
    },
    /// A disappearing message.
    Timed {
        /// Its lifetime.
        seconds: u32,
        /// A text, a reply, a file, a call or an unknown body.
        inner: Box<Self>,
    },
    /// A change of the conversation's timer.
    TimerChange(TimerSetting),
    /// A repetition of the conversation's timer, which is not displayed.
    TimerState(TimerSetting),
    /// A file, picture or voice message.
    File(Arc<Manifest>),
    /// A report on the transfer of a file.
    FileReport(Report),
    /// A step towards a direct link.
    Signal(Signal),
    /// A packet of a group, not yet parsed.
    Group(Vec<u8>),
    /// The sender's picture.
    Avatar(Avatar),
    /// A message between devices.
    Device(DeviceBody),
    /// The offer of a call.
    Call(CallOffer),
}

/// One message that a receipt confirms.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReceiptEntry {
    /// The message.
    pub message_id: MessageId,
    /// The hash of the signed bytes received under that id (DLV-06).
    pub signed_hash: SignedHash,
    /// Delivered or read.
    pub kind: ReceiptKind,
}

/// The status that a receipt confirms.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReceiptKind {
    /// The message is in the recipient's store.
    Delivered = 1,
    /// The recipient has seen it.
    Read = 2,
}

/// An inclusive range of missing messages in one chain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ResendRequest {
    /// The chain.
    pub chain_id: ChainId,
    /// The first missing counter.
    pub from: u64,
    /// The last missing counter, at least `from`.
    pub to: u64,
}

impl Body {
    /// Parses the body part of a message's signed bytes.
    ///
    /// # Errors
    ///
    /// If the type is known and the bytes do not exactly match its layout. An unknown type yields
    /// [`Body::Unknown`].
    pub fn parse(body_type: BodyType, bytes: &[u8]) -> Result<Self, BodyError> {
        match body_type.kind() {
            BodyKind::Text => Ok(Self::Text(utf8(bytes)?)),
            BodyKind::Receipt => parse_receipt(bytes),
            BodyKind::ContactRequest => parse_request(bytes),
            BodyKind::ContactAccept => parse_accept(bytes),
            BodyKind::Card => Ok(Self::Card { card: card(bytes)? }),
            BodyKind::ResendRequest => parse_resend(bytes),
            BodyKind::Cancellation => parse_cancellation(bytes),
            BodyKind::Reaction => actions::parse_reaction(bytes),
            BodyKind::Reply => actions::parse_reply(bytes),
            BodyKind::Timed => actions::parse_timed(bytes),
            BodyKind::Edit => actions::parse_edit(bytes),
            BodyKind::Delete => actions::parse_delete(bytes),
            BodyKind::TimerChange => actions::parse_timer(bytes).map(Self::TimerChange),
            BodyKind::TimerState => actions::parse_timer(bytes).map(Self::TimerState),
            BodyKind::File => Ok(Self::File(Arc::new(Manifest::parse(bytes)?))),
            BodyKind::FileReport => Ok(Self::FileReport(Report::parse(bytes)?)),
            BodyKind::Signal => signal::parse(bytes).map(Self::Signal),
            BodyKind::Group => Ok(Self::Group(bytes.to_vec())),
            BodyKind::Avatar => Avatar::parse(bytes).map(Self::Avatar),
            BodyKind::Device => DeviceBody::parse(bytes).map(Self::Device),
            BodyKind::Call => CallOffer::parse(bytes).map(Self::Call),
            // req: SEA-36
            BodyKind::Unknown => Ok(Self::Unknown { body_type, bytes: bytes.to_vec() }),
        }
    }

    /// Parses a body from the local store. One that an earlier version accepted as unknown may not
    /// match the layout that its type has now; it stays [`Body::Unknown`].
    pub fn from_stored(body_type: BodyType, bytes: &[u8]) -> Self {
        Self::parse(body_type, bytes)
            .unwrap_or_else(|_| Self::Unknown { body_type, bytes: bytes.to_vec() })
    }

    /// Encodes the body for a message's signed bytes.
    ///
    /// # Errors
    ///
    /// If [`Body::parse`] would reject the result or parse it as a different body.
    pub fn to_bytes(&self) -> Result<Vec<u8>, BodyError> {
        let bytes = match self {
            Self::Text(text) => text.as_bytes().to_vec(),
            Self::Receipt(entries) => receipt_bytes(entries)?,
            Self::ContactRequest { card, text } => {
                if text.len() > REQUEST_TEXT_BYTES_MAX {
                    return Err(too_long("text", text.len(), REQUEST_TEXT_BYTES_MAX));
                }
                Writer::new().bytes16(text.as_bytes()).raw(check_card(card)?).into_vec()
            }
            Self::ContactAccept { request, card } => {
                Writer::new().raw(request.as_bytes()).raw(check_card(card)?).into_vec()
            }
            Self::Card { card } => check_card(card)?.to_vec(),
            Self::ResendRequest(ResendRequest { chain_id, from, to }) => {
                if to < from {
                    return Err(BodyError::Range);
                }
                Writer::new().raw(chain_id.as_bytes()).u64(*from).u64(*to).into_vec()
            }
            Self::Cancellation { chain_id, counters } => {
                check_counter_count(counters.len())?;
                let head = Writer::new().raw(chain_id.as_bytes()).u16(counters.len() as u16);
                counters.iter().fold(head, |writer, counter| writer.u64(*counter)).into_vec()
            }
            Self::Reply { target, text } => {
                Writer::new().raw(target.as_bytes()).raw(text.as_bytes()).into_vec()
            }
            Self::Reaction { target, revision, emoji } => {
                let emoji = actions::check_emoji(emoji.as_bytes())?;
                Writer::new().raw(target.as_bytes()).u64(*revision).raw(emoji).into_vec()
            }
            Self::Edit { nonce, revision, text } => {
                Writer::new().raw(nonce.as_bytes()).u64(*revision).raw(text.as_bytes()).into_vec()
            }
            Self::Delete { nonce, chain_id, counter } => {
                let writer = Writer::new().raw(nonce.as_bytes());
                writer.raw(chain_id.as_bytes()).u64(*counter).into_vec()
            }
            Self::Timed { seconds, inner } => actions::timed_bytes(*seconds, inner)?,
            Self::TimerChange(timer) | Self::TimerState(timer) => actions::timer_bytes(*timer)?,
            Self::File(manifest) => manifest.to_bytes()?,
            Self::FileReport(report) => report.to_bytes()?,
            Self::Signal(signal) => signal::to_bytes(signal)?,
            Self::Group(packet) => packet.clone(),
            Self::Avatar(avatar) => avatar.to_bytes()?,
            Self::Device(body) => body.to_bytes()?,
            Self::Call(offer) => offer.as_bytes().to_vec(),
            Self::Unknown { body_type, bytes } => {
                if body_type.is_known() {
                    return Err(BodyError::KnownType(*body_type));
                }
                bytes.clone()
            }
        };
        Ok(bytes)
    }

    /// Returns the body's type number.
    pub const fn body_type(&self) -> BodyType {
        match self {
            Self::Text(_) => BodyType::TEXT,
            Self::Receipt(_) => BodyType::RECEIPT,
            Self::ContactRequest { .. } => BodyType::CONTACT_REQUEST,
            Self::ContactAccept { .. } => BodyType::CONTACT_ACCEPT,
            Self::Card { .. } => BodyType::CARD,
            Self::ResendRequest(_) => BodyType::RESEND_REQUEST,
            Self::Cancellation { .. } => BodyType::CANCELLATION,
            Self::Reply { .. } => BodyType::REPLY,
            Self::Reaction { .. } => BodyType::REACTION,
            Self::Edit { .. } => BodyType::EDIT,
            Self::Delete { .. } => BodyType::DELETE,
            Self::Timed { .. } => BodyType::TIMED,
            Self::TimerChange(_) => BodyType::TIMER_CHANGE,
            Self::TimerState(_) => BodyType::TIMER_STATE,
            Self::File(_) => BodyType::FILE,
            Self::FileReport(_) => BodyType::FILE_REPORT,
            Self::Signal(_) => BodyType::SIGNAL,
            Self::Group(_) => BodyType::GROUP,
            Self::Avatar(_) => BodyType::AVATAR,
            Self::Device(_) => BodyType::DEVICE,
            Self::Call(_) => BodyType::CALL,
            Self::Unknown { body_type, .. } => *body_type,
        }
    }

    /// Returns true if the body is shown in the conversation and therefore has a position in its
    /// chain (SEA-14). That includes unknown types from newer versions.
    ///
    /// A contact request is shown too, but before a conversation exists.
    pub const fn is_user_visible(&self) -> bool {
        self.body_type().properties().sequenced
    }

    /// Returns true if the recipient sends a receipt as soon as it has stored this body.
    ///
    /// The exceptions are receipts, signals, contact requests (confirmed by their acceptance) and
    /// unknown critical bodies (SEA-37).
    pub const fn wants_receipt(&self) -> bool {
        match self {
            Self::Timed { inner, .. } => inner.wants_receipt(),
            Self::Device(body) => !body.has(DeviceBody::ONCE),
            body => body.body_type().properties().acknowledged,
        }
    }
}

impl fmt::Debug for Body {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let len = self.to_bytes().map_or(0, |bytes| bytes.len());
        write!(f, "Body(type {}, {len} bytes)", self.body_type().0)
    }
}

fn utf8(bytes: &[u8]) -> Result<String, BodyError> {
    // req: SEA-30
    String::from_utf8(bytes.to_vec()).map_err(|_| BodyError::NotUtf8)
}

fn parse_receipt(bytes: &[u8]) -> Result<Body, BodyError> {
    let mut reader = Reader::new(bytes);
    let count = usize::from(reader.u16("count")?);
    // req: SEA-31
    if count == 0 {
        return Err(BodyError::EmptyReceipt);
    }
    // req: SEA-31
    if count > RECEIPT_IDS_MAX {
        return Err(too_long("count", count, RECEIPT_IDS_MAX));
    }
    let mut entries = Vec::with_capacity(count);
    for _ in 0..count {
        entries.push(ReceiptEntry {
            message_id: MessageId::from_bytes(reader.array("message_id")?),
            signed_hash: SignedHash::from_bytes(reader.array("signed_hash")?),
            kind: receipt_kind(reader.u8("kind")?)?,
        });
    }
    reader.finish()?;
    Ok(Body::Receipt(entries))
}

const fn receipt_kind(kind: u8) -> Result<ReceiptKind, BodyError> {
    match kind {
        1 => Ok(ReceiptKind::Delivered),
        2 => Ok(ReceiptKind::Read),
        // req: SEA-32
        _ => Err(BodyError::ReceiptKind(kind)),
    }
}

fn receipt_bytes(entries: &[ReceiptEntry]) -> Result<Vec<u8>, BodyError> {
    if entries.is_empty() {
        return Err(BodyError::EmptyReceipt);
    }
    if entries.len() > RECEIPT_IDS_MAX {
        return Err(too_long("count", entries.len(), RECEIPT_IDS_MAX));
    }
    // req: DLV-06
    Ok(entries
        .iter()
        .fold(Writer::new().u16(entries.len() as u16), |writer, entry| {
            writer
                .raw(entry.message_id.as_bytes())
                .raw(entry.signed_hash.as_bytes())
                .u8(entry.kind as u8)
        })
        .into_vec())
}

fn parse_request(bytes: &[u8]) -> Result<Body, BodyError> {
    let mut reader = Reader::new(bytes);
    // req: SEA-33
    let text = utf8(reader.bytes16("text", REQUEST_TEXT_BYTES_MAX)?)?;
    let card = card(reader.rest())?;
    Ok(Body::ContactRequest { card, text })
}

fn parse_accept(bytes: &[u8]) -> Result<Body, BodyError> {
    let mut reader = Reader::new(bytes);
    let request = MessageId::from_bytes(reader.array("request")?);
    Ok(Body::ContactAccept { request, card: card(reader.rest())? })
}

fn parse_resend(bytes: &[u8]) -> Result<Body, BodyError> {
    let mut reader = Reader::new(bytes);
    let chain_id = ChainId::from_bytes(reader.array("chain_id")?);
    let (from, to) = (reader.u64("from")?, reader.u64("to")?);
    reader.finish()?;
    // req: SEA-35
    if to < from {
        return Err(BodyError::Range);
    }
    Ok(Body::ResendRequest(ResendRequest { chain_id, from, to }))
}

fn parse_cancellation(bytes: &[u8]) -> Result<Body, BodyError> {
    let mut reader = Reader::new(bytes);
    let chain_id = ChainId::from_bytes(reader.array("chain_id")?);
    let count = usize::from(reader.u16("count")?);
    check_counter_count(count)?;
    let counters = (0..count).map(|_| reader.u64("counter")).collect::<Result<_, _>>()?;
    reader.finish()?;
    Ok(Body::Cancellation { chain_id, counters })
}

const fn check_counter_count(count: usize) -> Result<(), BodyError> {
    match count {
        0 => Err(BodyError::EmptyCancellation),
        1..=CANCELLED_COUNTERS_MAX => Ok(()),
        _ => Err(too_long("count", count, CANCELLED_COUNTERS_MAX)),
    }
}

fn card(bytes: &[u8]) -> Result<Vec<u8>, BodyError> {
    Ok(check_card(bytes)?.to_vec())
}

fn check_card(bytes: &[u8]) -> Result<&[u8], BodyError> {
    // req: SEA-34
    if bytes.is_empty() {
        return Err(BodyError::NoCard);
    }
    // req: SEA-34
    if bytes.len() > CARD_BYTES_MAX {
        return Err(too_long("card", bytes.len(), CARD_BYTES_MAX));
    }
    Ok(bytes)
}

const fn too_long(field: &'static str, found: usize, limit: usize) -> BodyError {
    BodyError::Layout(LayoutError::TooLong { field, found, limit })
}

#[cfg(test)]
mod tests;
