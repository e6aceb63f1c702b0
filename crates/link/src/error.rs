//! Why a link ends.

use tortalk_wire::FrameError;

/// Why a link ended, split by whose doing it was.
///
/// After any of these but [`LinkError::Aged`] the machine is closed: write what
/// [`crate::Link::take_output`] still gives (it is empty unless the peer may
/// know), then close the connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum LinkError {
    /// The handshake failed. There is no detail, on purpose: whoever is there
    /// is not known yet.
    #[error("the handshake failed")]
    Handshake,
    /// The peer speaks no version that this node speaks.
    #[error("no common version; the peer's highest is {highest}")]
    NoCommonVersion {
        /// The peer's highest version.
        highest: u16,
    },
    /// Whoever is there is none of the contacts to whom alone we say who we are, or does not
    /// let them see it. We have said nothing.
    #[error("the peer did not identify itself as a contact")]
    Unrecognised,
    /// The other end is this very node.
    #[error("the other end is this node")]
    SelfDial,
    /// The peer broke a rule of the link.
    #[error("protocol violation by the peer: {0}")]
    Peer(#[from] PeerFault),
    /// The peer broke the framing.
    #[error("framing error from the peer: {0}")]
    Frame(#[from] FrameError),
    /// The two sides were not both authenticated in time.
    #[error("authentication timed out")]
    Timeout,
    /// Nothing was received for too long.
    #[error("the peer timed out")]
    Dead,
    /// The link is as old as it may be. It still works: send a `Bye`, write the
    /// output, then close. Reported once.
    #[error("the link has reached its maximum age")]
    Aged,
    /// The link had ended before this call.
    #[error("the link is closed")]
    Closed,
}

/// How a peer broke a rule of the link.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum PeerFault {
    /// More bytes than an unauthenticated peer may send (LNK-16).
    #[error("too many bytes before authentication")]
    Budget,
    /// A record that is empty or shorter than its tag (LNK-25).
    #[error("invalid record length ({0} bytes)")]
    RecordLength(usize),
    /// A record that was not encrypted by the peer, in this order (LNK-26).
    #[error("cannot decrypt a record")]
    Record,
    /// A first record that is not exactly one `Auth` frame (LNK-27).
    #[error("the first record is not a single Auth frame")]
    NotAuth,
    /// An identity that is no valid key (LNK-28).
    #[error("the identity is not a valid key")]
    Identity,
    /// A signature that does not prove the identity for this link (LNK-29).
    #[error("the signature does not match the identity")]
    Signature,
    /// A version that is not the chosen one (LNK-30).
    #[error("version {0} was not negotiated")]
    Version(u16),
    /// Bytes before both sides were through (LNK-32).
    #[error("data received before authentication completed")]
    Early,
    /// A second `Auth` (LNK-33).
    #[error("unexpected second Auth frame")]
    SecondAuth,
}
