//! Link errors.

use tortalk_wire::FrameError;

/// The reason a link closed, grouped by who caused it.
///
/// Every error except [`LinkError::Aged`] closes the state machine. Write any remaining
/// [`crate::Link::take_output`] (empty unless the peer may learn the reason), then close the
/// connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum LinkError {
    /// The handshake failed. Deliberately has no detail, because the peer is still unauthenticated.
    #[error("the handshake failed")]
    Handshake,
    /// The peer supports none of this node's versions.
    #[error("no common version; the peer's highest is {highest}")]
    NoCommonVersion {
        /// The peer's highest version.
        highest: u16,
    },
    /// We reveal our identity only to contacts, and the peer is not one or did not let us recognise
    /// it. Nothing was revealed.
    #[error("the peer did not identify itself as a contact")]
    Unrecognised,
    /// The node dialled itself.
    #[error("the other end is this node")]
    SelfDial,
    /// The peer violated the link protocol.
    #[error("protocol violation by the peer: {0}")]
    Peer(#[from] PeerViolation),
    /// The peer violated the framing.
    #[error("framing error from the peer: {0}")]
    Frame(#[from] FrameError),
    /// Mutual authentication timed out.
    #[error("authentication timed out")]
    Timeout,
    /// Nothing was received for too long.
    #[error("the peer timed out")]
    Dead,
    /// The link reached its maximum age. It is still usable: send a `Bye`, write the output, then
    /// close. Reported once.
    #[error("the link has reached its maximum age")]
    Aged,
    /// The link was already closed.
    #[error("the link is closed")]
    Closed,
}

/// A protocol violation by the peer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum PeerViolation {
    /// More bytes than an unauthenticated peer may send (LNK-16).
    #[error("too many bytes before authentication")]
    Budget,
    /// A record that is empty or shorter than its tag (LNK-25).
    #[error("invalid record length ({0} bytes)")]
    RecordLength(usize),
    /// A record that is forged or out of order (LNK-26).
    #[error("cannot decrypt a record")]
    Record,
    /// A first record that is not exactly one `Auth` frame (LNK-27).
    #[error("the first record is not a single Auth frame")]
    NotAuth,
    /// An invalid identity key (LNK-28).
    #[error("the identity is not a valid key")]
    Identity,
    /// A signature that is invalid for this identity and link (LNK-29).
    #[error("the signature does not match the identity")]
    Signature,
    /// A version other than the negotiated one (LNK-30).
    #[error("version {0} was not negotiated")]
    Version(u16),
    /// Data sent before mutual authentication completed (LNK-32).
    #[error("data received before authentication completed")]
    Early,
    /// A second `Auth` (LNK-33).
    #[error("unexpected second Auth frame")]
    SecondAuth,
    /// A `FilePiece` or `FileStop` that is not the next answer to our requests (ATT-16).
    #[error("a piece of a file was not requested")]
    Unrequested,
    /// Requests for more pieces than may be outstanding (ATT-17).
    #[error("too many pieces of files are requested")]
    TooManyRequests,
    /// A record that is not the X-Wing key or ciphertext that is due (LNK-54).
    #[error("the hybrid key exchange failed")]
    KeyExchange,
    /// A frame of a pool link on another link, or the reverse (WRP-11).
    #[error("a frame that does not belong on this link")]
    WrongLink,
}
