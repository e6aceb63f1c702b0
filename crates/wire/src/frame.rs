//! The frames of a link and the registry of their types (spec/link.md).

use core::fmt;

use crate::convert;
use crate::drops::DropFrame;
use crate::files::FileFrame;
use crate::fragments::FragmentFrame;
use crate::frames::{
    Ack, Auth, Bye, CallBytes, Card, EnvelopeIds, Hello, Mailboxes, Msg, Ping, Pong, PurgeKeys,
    Push,
};
use crate::pool::PoolFrame;

/// The type number of a frame.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FrameType(pub u16);

impl FrameType {
    /// Closes the link; the sender's last frame.
    pub const BYE: Self = Self(0x0004);
    /// Keepalive request.
    pub const PING: Self = Self(0x0005);
    /// Answers a ping.
    pub const PONG: Self = Self(0x0006);
    /// The first frame of each side.
    pub const AUTH: Self = Self(0x8001);
    /// Proofs of mailbox keys.
    pub const MAILBOXES: Self = Self(0x8002);
    /// The sender's features, clock and stored state.
    pub const HELLO: Self = Self(0x8003);
    /// An intro or contact card.
    pub const CARD: Self = Self(0x8010);
    /// Requests the envelopes that the receiver would hand over.
    pub const PULL: Self = Self(0x8020);
    /// Starts the response to a pull.
    pub const PUSH: Self = Self(0x8021);
    /// One envelope.
    pub const MSG: Self = Self(0x8022);
    /// Ends the response to a pull.
    pub const END: Self = Self(0x8023);
    /// Acknowledges or rejects one envelope.
    pub const ACK: Self = Self(0x8024);
    /// Offers envelopes to a potential carrier.
    pub const HAVE: Self = Self(0x8025);
    /// Asks for offered envelopes.
    pub const WANT: Self = Self(0x8026);
    /// Keys that let holders delete envelopes.
    pub const PURGE: Self = Self(0x8027);
    /// Requests pieces of an attachment.
    pub const FILE_WANT: Self = Self(0x8060);
    /// One piece of an attachment.
    pub const FILE_PIECE: Self = Self(0x8061);
    /// Ends a request for pieces.
    pub const FILE_STOP: Self = Self(0x8062);
    /// A part of the answers to requests for pieces.
    pub const FRAGMENT: Self = Self(0x8063);
    /// Acknowledges those parts.
    pub const FRAGMENT_ACK: Self = Self(0x8064);
    /// The sender's card drops, for the receiver to hold.
    pub const DROP_PUT: Self = Self(0x0011);
    /// Asks for card drops.
    pub const DROP_WANT: Self = Self(0x0012);
    /// One card drop that was asked for.
    pub const DROP_FOUND: Self = Self(0x0013);
    /// A join or a packet of a voice call.
    pub const CALL: Self = Self(0x0014);

    /// Requests wrappers and offers.
    pub const POOL_WANT: Self = Self(0x8030);
    /// Answers that request.
    pub const POOL_GIVE: Self = Self(0x8031);

    /// The types of a pool link, with their names.
    pub const POOL: [(Self, &'static str); 2] =
        [(Self::POOL_WANT, "PoolWant"), (Self::POOL_GIVE, "PoolGive")];

    /// The types that a `FileWant` can ask for, with their names.
    pub const FRAGMENTS: [(Self, &'static str); 2] =
        [(Self::FRAGMENT, "Fragment"), (Self::FRAGMENT_ACK, "FragmentAck")];

    /// The types that need the feature bit for card drops, with their names.
    pub const DROPS: [(Self, &'static str); 3] = [
        (Self::DROP_PUT, "DropPut"),
        (Self::DROP_WANT, "DropWant"),
        (Self::DROP_FOUND, "DropFound"),
    ];

    /// The types that need the feature bit for attachments, with their names.
    pub const FILES: [(Self, &'static str); 3] = [
        (Self::FILE_WANT, "FileWant"),
        (Self::FILE_PIECE, "FilePiece"),
        (Self::FILE_STOP, "FileStop"),
    ];

    /// Every type that needs no feature bit, with its name.
    pub const ALL: [(Self, &'static str); 15] = [
        (Self::BYE, "Bye"),
        (Self::PING, "Ping"),
        (Self::PONG, "Pong"),
        (Self::AUTH, "Auth"),
        (Self::MAILBOXES, "Mailboxes"),
        (Self::HELLO, "Hello"),
        (Self::CARD, "Card"),
        (Self::PULL, "Pull"),
        (Self::PUSH, "Push"),
        (Self::MSG, "Msg"),
        (Self::END, "End"),
        (Self::ACK, "Ack"),
        (Self::HAVE, "Have"),
        (Self::WANT, "Want"),
        (Self::PURGE, "Purge"),
    ];

    /// Returns true if a receiver that does not know this type must close the link.
    pub const fn is_critical(self) -> bool {
        self.0 >= 0x8000
    }

    /// Returns the type's name, or `None` if it is unknown to this version.
    pub fn name(self) -> Option<&'static str> {
        Self::ALL
            .into_iter()
            .chain(Self::FILES)
            .chain(Self::DROPS)
            .chain(Self::POOL)
            .chain(Self::FRAGMENTS)
            .chain([(Self::CALL, "Call")])
            .find(|&(kind, _)| kind == self)
            .map(|(_, name)| name)
    }
}

impl fmt::Display for FrameType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.name() {
            Some(name) => f.write_str(name),
            None => write!(f, "{:#06x}", self.0),
        }
    }
}

impl fmt::Debug for FrameType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// One frame of a link.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Frame {
    /// Authenticates the sender.
    Auth(Auth),
    /// Proves ownership of the sender's mailboxes.
    Mailboxes(Mailboxes),
    /// The sender's features and stored state.
    Hello(Hello),
    /// Closes the link.
    Bye(Bye),
    /// Keepalive request.
    Ping(Ping),
    /// Keepalive response.
    Pong(Pong),
    /// A card of the sender.
    Card(Card),
    /// Requests the envelopes that the receiver would hand over.
    Pull,
    /// Starts the response to a pull.
    Push(Push),
    /// One envelope.
    Msg(Msg),
    /// Ends the response to a pull.
    End,
    /// Acknowledges or rejects one envelope.
    Ack(Ack),
    /// Offers envelopes to a potential carrier.
    Have(EnvelopeIds),
    /// Asks for offered envelopes.
    Want(EnvelopeIds),
    /// Lets the receiver delete envelopes.
    Purge(PurgeKeys),
    /// Part of a file transfer.
    File(FileFrame),
    /// About the card drops that contacts hold for each other.
    Drop(DropFrame),
    /// About the wrappers that strangers carry.
    Pool(PoolFrame),
    /// Part of a file transfer on a slow link.
    Fragment(FragmentFrame),
    /// A join or a packet of a voice call, not yet parsed.
    Call(CallBytes),
}

impl Frame {
    /// Returns the frame's type number.
    pub const fn frame_type(&self) -> FrameType {
        match self {
            Self::Auth(_) => FrameType::AUTH,
            Self::Mailboxes(_) => FrameType::MAILBOXES,
            Self::Hello(_) => FrameType::HELLO,
            Self::Bye(_) => FrameType::BYE,
            Self::Ping(_) => FrameType::PING,
            Self::Pong(_) => FrameType::PONG,
            Self::Card(_) => FrameType::CARD,
            Self::Pull => FrameType::PULL,
            Self::Push(_) => FrameType::PUSH,
            Self::Msg(_) => FrameType::MSG,
            Self::End => FrameType::END,
            Self::Ack(_) => FrameType::ACK,
            Self::Have(_) => FrameType::HAVE,
            Self::Want(_) => FrameType::WANT,
            Self::Purge(_) => FrameType::PURGE,
            Self::File(frame) => frame.frame_type(),
            Self::Drop(frame) => frame.frame_type(),
            Self::Pool(frame) => frame.frame_type(),
            Self::Fragment(frame) => frame.frame_type(),
            Self::Call(_) => FrameType::CALL,
        }
    }

    /// Separates the frames of file transfers from those for the protocol state machine.
    ///
    /// # Errors
    /// Returns any other frame unchanged.
    pub fn into_file(self) -> Result<FileFrame, Self> {
        if let Self::File(frame) = self { Ok(frame) } else { Err(self) }
    }

    /// Encodes the frame for a link's byte stream: `length u32 ‖ type u16 ‖ body`.
    pub fn encode(&self) -> Vec<u8> {
        let mut out = Vec::new();
        self.encode_to(&mut out);
        out
    }

    /// Like [`Frame::encode`], but appends to `out`.
    pub fn encode_to(&self, out: &mut Vec<u8>) {
        self.encode_with(out, |out| convert::encode_body(self, out));
    }

    /// Like [`Frame::encode`], for the stream inside fragments. There, the first page of a small
    /// file travels without the zeros that fill it.
    pub fn encode_for_fragments(&self) -> Vec<u8> {
        let mut out = Vec::new();
        match self {
            Self::File(frame) if let Some(body) = frame.encode_short_page() => {
                self.encode_with(&mut out, |out| out.extend(body));
            }
            _ => self.encode_to(&mut out),
        }
        out
    }

    // req: LNK-13
    fn encode_with(&self, out: &mut Vec<u8>, encode_body: impl FnOnce(&mut Vec<u8>)) {
        let start = out.len();
        out.extend_from_slice(&[0; 4]);
        out.extend_from_slice(&self.frame_type().0.to_be_bytes());
        encode_body(out);
        let length = u32::try_from(out.len() - start - 4).expect("every field has a limit");
        out[start..start + 4].copy_from_slice(&length.to_be_bytes());
    }
}

impl From<FileFrame> for Frame {
    fn from(frame: FileFrame) -> Self {
        Self::File(frame)
    }
}
