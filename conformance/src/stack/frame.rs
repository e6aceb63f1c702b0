//! Frames (`spec/link.md` section 1 and 4.4).

use prost::Message;

use super::file::{OUTSTANDING_MAX, PIECE_BYTES};
use super::v1::{self, FrameType};
use super::{StackResult, decode, rule};

/// Maximum size of type and body.
pub const FRAME_MAX: usize = 131_072;

/// Maximum total size of frames of unknown type on one link.
pub const UNKNOWN_MAX: usize = 1_048_576;

/// Maximum size of the data of one fragment.
pub const FRAGMENT_MAX: usize = 16_384;

/// A parsed frame.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // named as proto/ names them
pub enum Frame {
    Auth(v1::Auth),
    Bye(v1::Bye),
    Ping(v1::Ping),
    Pong(v1::Pong),
    Mailboxes(v1::Mailboxes),
    Hello(v1::Hello),
    Card(v1::Card),
    Pull(v1::Pull),
    Push(v1::Push),
    Msg(v1::Msg),
    End(v1::End),
    Ack(v1::Ack),
    Have(v1::Have),
    Want(v1::Want),
    Purge(v1::Purge),
    FileWant(v1::FileWant),
    FilePiece(v1::FilePiece),
    FileStop(v1::FileStop),
    Fragment(v1::Fragment),
    FragmentAck(v1::FragmentAck),
    DropPut(v1::DropPut),
    DropWant(v1::DropWant),
    DropFound(v1::DropFound),
    PoolWant(v1::PoolWant),
    PoolGive(v1::PoolGive),
    Call(v1::Call),
}

impl Frame {
    /// Returns the frame's name in `proto/`.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Self::Auth(_) => "Auth",
            Self::Bye(_) => "Bye",
            Self::Ping(_) => "Ping",
            Self::Pong(_) => "Pong",
            Self::Mailboxes(_) => "Mailboxes",
            Self::Hello(_) => "Hello",
            Self::Card(_) => "Card",
            Self::Pull(_) => "Pull",
            Self::Push(_) => "Push",
            Self::Msg(_) => "Msg",
            Self::End(_) => "End",
            Self::Ack(_) => "Ack",
            Self::Have(_) => "Have",
            Self::Want(_) => "Want",
            Self::Purge(_) => "Purge",
            Self::FileWant(_) => "FileWant",
            Self::FilePiece(_) => "FilePiece",
            Self::FileStop(_) => "FileStop",
            Self::Fragment(_) => "Fragment",
            Self::FragmentAck(_) => "FragmentAck",
            Self::DropPut(_) => "DropPut",
            Self::DropWant(_) => "DropWant",
            Self::DropFound(_) => "DropFound",
            Self::PoolWant(_) => "PoolWant",
            Self::PoolGive(_) => "PoolGive",
            Self::Call(_) => "Call",
        }
    }

    /// Encodes length, type and body.
    #[must_use]
    pub fn bytes(&self) -> Vec<u8> {
        let (kind, body) = match self {
            Self::Auth(m) => (FrameType::Auth, m.encode_to_vec()),
            Self::Bye(m) => (FrameType::Bye, m.encode_to_vec()),
            Self::Ping(m) => (FrameType::Ping, m.encode_to_vec()),
            Self::Pong(m) => (FrameType::Pong, m.encode_to_vec()),
            Self::Mailboxes(m) => (FrameType::Mailboxes, m.encode_to_vec()),
            Self::Hello(m) => (FrameType::Hello, m.encode_to_vec()),
            Self::Card(m) => (FrameType::Card, m.encode_to_vec()),
            Self::Pull(m) => (FrameType::Pull, m.encode_to_vec()),
            Self::Push(m) => (FrameType::Push, m.encode_to_vec()),
            Self::Msg(m) => (FrameType::Msg, m.encode_to_vec()),
            Self::End(m) => (FrameType::End, m.encode_to_vec()),
            Self::Ack(m) => (FrameType::Ack, m.encode_to_vec()),
            Self::Have(m) => (FrameType::Have, m.encode_to_vec()),
            Self::Want(m) => (FrameType::Want, m.encode_to_vec()),
            Self::Purge(m) => (FrameType::Purge, m.encode_to_vec()),
            Self::FileWant(m) => (FrameType::FileWant, m.encode_to_vec()),
            Self::FilePiece(m) => (FrameType::FilePiece, m.encode_to_vec()),
            Self::FileStop(m) => (FrameType::FileStop, m.encode_to_vec()),
            Self::Fragment(m) => (FrameType::Fragment, m.encode_to_vec()),
            Self::FragmentAck(m) => (FrameType::FragmentAck, m.encode_to_vec()),
            Self::DropPut(m) => (FrameType::DropPut, m.encode_to_vec()),
            Self::DropWant(m) => (FrameType::DropWant, m.encode_to_vec()),
            Self::DropFound(m) => (FrameType::DropFound, m.encode_to_vec()),
            Self::PoolWant(m) => (FrameType::PoolWant, m.encode_to_vec()),
            Self::PoolGive(m) => (FrameType::PoolGive, m.encode_to_vec()),
            Self::Call(m) => (FrameType::Call, m.encode_to_vec()),
        };
        raw(kind as u16, &body)
    }
}

/// Encodes a frame with any type and body; the length covers both.
#[must_use]
pub fn raw(kind: u16, body: &[u8]) -> Vec<u8> {
    let length = (body.len() as u32 + 2).to_be_bytes();
    [&length, kind.to_be_bytes().as_slice(), body].concat()
}

/// Frame decoder for the plaintext stream of one direction.
#[derive(Debug, Default)]
pub struct Frames {
    stream: Vec<u8>,
    unknown: usize,
    is_in_fragments: bool,
    /// The last frame that was skipped.
    pub skipped: Option<Vec<u8>>,
}

impl Frames {
    /// Creates the decoder of the stream inside fragments.
    #[must_use]
    pub fn in_fragments() -> Self {
        Self { is_in_fragments: true, ..Self::default() }
    }

    /// Appends stream data.
    pub fn put(&mut self, bytes: &[u8]) {
        self.stream.extend_from_slice(bytes);
    }

    /// Returns the number of bytes skipped in frames of unknown type.
    #[must_use]
    pub fn unknown_bytes(&self) -> usize {
        self.unknown
    }

    /// Returns the next complete frame of a known type.
    ///
    /// # Errors
    ///
    /// `decode` or `rule`, according to LNK-34 to LNK-42.
    #[allow(clippy::should_implement_trait)] // fallible and resumable
    pub fn next(&mut self) -> StackResult<Option<Frame>> {
        loop {
            let Some(head) = self.stream.first_chunk::<4>() else { return Ok(None) };
            let length = u32::from_be_bytes(*head) as usize;
            if !(2..=FRAME_MAX).contains(&length) {
                return Err(decode("LNK-34: invalid frame length"));
            }
            let Some(kind) = self.stream.get(4..6) else { return Ok(None) };
            let kind = u16::from_be_bytes([kind[0], kind[1]]);
            let known = FrameType::try_from(i32::from(kind)).ok().filter(|t| *t as u16 != 0);
            if known.is_none() {
                if kind >= 0x8000 {
                    return Err(rule("LNK-35: an unknown critical type"));
                }
                if self.unknown + length + 4 > UNKNOWN_MAX {
                    return Err(rule("LNK-37: too much data of unknown types"));
                }
            }
            if self.stream.len() < 4 + length {
                return Ok(None);
            }
            let frame: Vec<u8> = self.stream.drain(..4 + length).collect();
            match known {
                Some(kind @ FrameType::FilePiece) if self.is_in_fragments => {
                    return parse(kind, &with_whole_page(&frame[6..])?).map(Some);
                }
                Some(kind) => return parse(kind, &frame[6..]).map(Some),
                None => {
                    self.unknown += length + 4;
                    self.skipped = Some(frame);
                }
            }
        }
    }
}

/// Restores the zeros that the body of a `FilePiece` may lack (THN-12).
fn with_whole_page(body: &[u8]) -> StackResult<Vec<u8>> {
    let mut piece: v1::FilePiece = message(body)?;
    if piece.index == 0 && piece.data.len() <= PIECE_BYTES / 2 {
        piece.data.resize(PIECE_BYTES, 0);
    }
    Ok(piece.encode_to_vec())
}

fn message<M: Message + Default>(body: &[u8]) -> StackResult<M> {
    M::decode(body).map_err(|_| decode("LNK-38: the body does not parse"))
}

/// Parses a body of the given type, applying the rules of section 1.
///
/// # Errors
///
/// `decode` or `rule`, according to LNK-38, LNK-39 and LNK-42.
pub fn parse(kind: FrameType, body: &[u8]) -> StackResult<Frame> {
    let fits = |fine: bool| if fine { Ok(()) } else { Err(rule("LNK-39: invalid frame field")) };
    let ids = |list: &[Vec<u8>]| {
        fits((1..=256).contains(&list.len()) && list.iter().all(|id| id.len() == 32))
    };
    let is_drop = |m: &v1::DropFound| {
        m.token.len() == 32 && (1..=8192).contains(&m.blob.len()) && m.signature.len() == 64
    };
    Ok(match kind {
        FrameType::Unspecified => return Err(decode("no type")),
        FrameType::Bye => Frame::Bye(message(body)?),
        FrameType::Ping => Frame::Ping(message(body)?),
        FrameType::Pong => Frame::Pong(message(body)?),
        FrameType::Pull => Frame::Pull(message(body)?),
        FrameType::Push => Frame::Push(message(body)?),
        FrameType::End => Frame::End(message(body)?),
        FrameType::Auth => {
            let m: v1::Auth = message(body)?;
            fits(m.identity.len() == 32 && m.device_id.len() == 8 && m.instance_id.len() == 16)?;
            fits(m.signature.len() == 64 && m.version <= 65_535)?;
            Frame::Auth(m)
        }
        FrameType::Mailboxes => {
            let m: v1::Mailboxes = message(body)?;
            fits((1..=16).contains(&m.proofs.len()))?;
            fits(m.proofs.iter().all(|p| p.mailbox.len() == 32 && p.signature.len() == 64))?;
            Frame::Mailboxes(m)
        }
        FrameType::Hello => {
            let m: v1::Hello = message(body)?;
            fits(m.features.len() <= 256 && m.store_id.len() == 16)?;
            fits((1..=65_535).contains(&m.unacked_max))?;
            Frame::Hello(m)
        }
        FrameType::Card => {
            let m: v1::Card = message(body)?;
            fits((1..=8128).contains(&m.card.len()))?;
            Frame::Card(m)
        }
        FrameType::Msg => {
            let m: v1::Msg = message(body)?;
            fits(m.ttl <= 255 && m.stamp.len() <= 64)?;
            fits((1..=67_017).contains(&m.envelope.len()))?;
            Frame::Msg(m)
        }
        FrameType::Ack => {
            let m: v1::Ack = message(body)?;
            fits(m.id.len() == 32)?;
            if !(1..=3).contains(&m.result) {
                return Err(rule("LNK-42: invalid Ack result"));
            }
            if m.reason != 0 && m.result != v1::AckResult::Refused as i32 {
                return Err(rule("LNK-42: a reason without a refusal"));
            }
            Frame::Ack(m)
        }
        FrameType::Have => {
            let m: v1::Have = message(body)?;
            ids(&m.ids)?;
            Frame::Have(m)
        }
        FrameType::Want => {
            let m: v1::Want = message(body)?;
            ids(&m.ids)?;
            Frame::Want(m)
        }
        FrameType::Purge => {
            let m: v1::Purge = message(body)?;
            ids(&m.keys)?;
            Frame::Purge(m)
        }
        FrameType::FileWant => {
            let m: v1::FileWant = message(body)?;
            fits(m.file_id.len() == 32 && (1..=OUTSTANDING_MAX).contains(&m.count))?;
            fits(m.first.checked_add(m.count).is_some())?;
            Frame::FileWant(m)
        }
        FrameType::FilePiece => {
            let m: v1::FilePiece = message(body)?;
            fits(m.file_id.len() == 32 && m.data.len() == PIECE_BYTES)?;
            Frame::FilePiece(m)
        }
        FrameType::FileStop => {
            let m: v1::FileStop = message(body)?;
            fits(m.file_id.len() == 32)?;
            Frame::FileStop(m)
        }
        FrameType::Fragment => {
            let m: v1::Fragment = message(body)?;
            fits((1..=FRAGMENT_MAX).contains(&m.data.len()))?;
            Frame::Fragment(m)
        }
        FrameType::FragmentAck => Frame::FragmentAck(message(body)?),
        FrameType::DropPut => {
            let m: v1::DropPut = message(body)?;
            fits((1..=2).contains(&m.drops.len()) && m.drops.iter().all(is_drop))?;
            Frame::DropPut(m)
        }
        FrameType::DropWant => {
            let m: v1::DropWant = message(body)?;
            fits(m.tokens.len() <= 64 && ids(&m.tokens).is_ok())?;
            Frame::DropWant(m)
        }
        FrameType::PoolWant => {
            let m: v1::PoolWant = message(body)?;
            fits(
                m.ids.len().is_multiple_of(8)
                    && m.ids.len() <= 512
                    && matches!(m.summary.len(), 0 | 2048),
            )?;
            Frame::PoolWant(m)
        }
        FrameType::PoolGive => {
            let m: v1::PoolGive = message(body)?;
            fits(m.answered <= 64 && m.wrappers.len() <= m.answered as usize)?;
            fits(m.wrappers.iter().all(|wrapper| (2048..=67_584).contains(&wrapper.len())))?;
            fits(m.offers.len().is_multiple_of(8) && m.offers.len() <= 8192)?;
            Frame::PoolGive(m)
        }
        FrameType::Call => {
            let m: v1::Call = message(body)?;
            fits((1..=1280).contains(&m.data.len()))?;
            Frame::Call(m)
        }
        FrameType::DropFound => {
            let m: v1::DropFound = message(body)?;
            fits(is_drop(&m))?;
            Frame::DropFound(m)
        }
    })
}
