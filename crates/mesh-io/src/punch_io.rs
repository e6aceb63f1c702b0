//! The interface between the state machine and the driver for NAT traversal (spec/nat.md).
//!
//! The state machine decides on consent and exchanges the signals. The driver owns the UDP sockets:
//! it gathers candidates, probes, and reports success as a link with [`Transport::Punched`]. It
//! runs at most one attempt per contact.

use std::collections::BTreeSet;

use tortalk_model::nat::{Endpoint, NatKind};
use tortalk_model::{IdentityKey, SessionId};
use tortalk_records::Consent;

#[cfg(doc)]
use crate::input::Transport;

/// An input about NAT traversal.
#[derive(Debug, Clone)]
pub enum PunchInput {
    /// Sets if the driver can punch, which needs a network and Safety off. Initially false.
    Allowed(bool),
    /// Sets the contacts with whom a large transfer is pending.
    Wanted(BTreeSet<IdentityKey>),
    /// The host's path to the internet has changed, for example because a VPN has dropped.
    NetworkChanged,
    /// The driver has bound its sockets and learned its addresses.
    Gathered {
        /// The other side.
        contact: IdentityKey,
        /// The attempt.
        session: SessionId,
        /// Our side.
        endpoint: Box<Endpoint>,
    },
    /// The driver has given up.
    Failed {
        /// The other side.
        contact: IdentityKey,
        /// The attempt.
        session: SessionId,
    },
}

/// An action of the driver. Both users have consented before any is emitted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PunchAction {
    /// Starts an attempt, which reports [`PunchInput::Gathered`] or [`PunchInput::Failed`].
    Start {
        /// The other side.
        contact: IdentityKey,
        /// The attempt.
        session: SessionId,
        /// Their offer if we are the answerer. Its candidates are public.
        offer: Option<Box<Endpoint>>,
    },
    /// Passes on the answer to our offer.
    Answered {
        /// The other side.
        contact: IdentityKey,
        /// Their answer. Its candidates are public.
        answer: Box<Endpoint>,
    },
    /// Ends the attempt, unless it has become a link.
    Stop(IdentityKey),
}

/// The state of direct links with one contact.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct DirectStatus {
    /// The user's setting.
    pub consent: Consent,
    /// The current state.
    pub state: DirectState,
    /// Our NAT in the latest attempt.
    pub own_nat: Option<NatKind>,
    /// Theirs, as they reported it.
    pub their_nat: Option<NatKind>,
    /// True while the withdrawal of our request has yet to reach their relay.
    pub is_withdrawing: bool,
}

/// The stage of a direct link.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum DirectState {
    /// An attempt can be started.
    #[default]
    Idle,
    /// None can.
    Unavailable(DirectObstacle),
    /// A large transfer is pending, and the user has to decide.
    Suggested,
    /// The contact has asked, and the user has to decide.
    Asked,
    /// The user has consented, and the contact has not responded yet.
    Waiting,
    /// Both have consented, and the attempt is running.
    Connecting,
    /// A punched link is up.
    Up,
    /// Another kind of link is up.
    Linked,
    /// The latest attempt has failed.
    Failed(DirectFailure),
}

/// The reason that no attempt can be started.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum DirectObstacle {
    /// The driver does not allow it.
    #[error("direct links need the network and Safety off")]
    Disabled,
    /// The user's setting is [`Consent::Never`].
    #[error("direct links with this contact are set to never")]
    Never,
    /// One side has not accepted the other, or has blocked them.
    #[error("a direct link needs both of you to have accepted each other")]
    NotAccepted,
    /// The contact's card lacks the feature bit.
    #[error("this contact uses an older torTalk or the web app, which have no direct links")]
    OldVersion,
    /// We have no relay at which their signals could arrive.
    #[error("a direct link is arranged through relays, and you have no working one")]
    NoOwnRelay,
    /// They have none for ours.
    #[error("a direct link is arranged through relays, and this contact has none")]
    NoPeerRelay,
}

/// The reason that an attempt failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DirectFailure {
    /// The contact did not respond in time. A refusal looks the same.
    NoAnswer,
    /// No probe got through.
    NoPath,
    /// Too many other attempts were running.
    Busy,
}
