//! Invariants and their violations.

use core::fmt;

use crate::time::Moment;

/// An invariant that the simulation checks the state machines against.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Invariant {
    /// Everything sent to a peer or shown to a user is already in the store (GSP-01).
    PersistBeforeSend,
    /// A displayed state is true: `delivered` means that the recipient's store has the message,
    /// `handed` that the peer committed the envelope, and `at relay` that the relay has it (DLV-01,
    /// DLV-02, DLV-05).
    Evidence,
    /// A message is shown to its recipient once (GSP-27).
    OnceOnly,
    /// A displayed message was written by that sender, to this recipient, with this text (SEA,
    /// DLV-06).
    Authentic,
    /// A message accepted from the user is delivered once failures end, or the user is told
    /// otherwise (GSP-02, GSP-19, GSP-21).
    NothingLost,
    /// A message moves as soon as a route is available ([`crate::stalls`]).
    Progress,
    /// An envelope with TTL 0 goes only to its recipient or a relay (CAR-03), and a forwarded one
    /// has a lower TTL than the stored copy (CAR-04).
    NoSpreadAtZero,
    /// Every table is bounded (LIM, CAR-16, REQ).
    Bounded,
    /// No device holds an envelope of a finished message after it has expired (CAR-18, RLY-55,
    /// GSP-20).
    PurgedInTheEnd,
    /// The store and the state machine neither fail internally nor livelock.
    NoInternalError,
    /// After any life events, users who want each other and share a route talk again within the
    /// limits of [`crate::stalls`], and no text is lost. Otherwise both are told that they are cut
    /// off, and exchanging invites restores this.
    Liveness,
    /// Once a contact has a route to the rightful owner, it seals nothing to a stolen key. A note
    /// to self is never sealed.
    Safety,
    /// A command has done what it promises, and no message stays at a relay from which its
    /// recipient will never fetch it.
    Truth,
    /// Both sides see the latest edit, reactions and timer, and a marker only for a deletion.
    Agreement,
    /// A deleted text is in no response or event, and does not come back.
    Erasure,
    /// A text has the timer that its writer saw, and is deleted when that ends.
    Expiry,
    /// The transfer service has exactly the pending transfers, with their records and links.
    Jobs,
    /// A node takes part in an attempt at a direct link only with its user's consent (NAT-01,
    /// NAT-02).
    Consent,
    /// No private candidate is sent or probed, and no signal or candidate is stored (NAT-10,
    /// NAT-12).
    Addresses,
    /// A copy of a profile opens no chained message that was deleted before it, or sent two round
    /// trips after it (KCH-09, KCH-12).
    Secrecy,
    /// A message reaches everybody who was a contact or invited when it was written.
    Complete,
    /// A hop that is possible is made within 10 s, plus the network's delay.
    Prompt,
    /// "On n of m" counts those readers, and those of them who have the message.
    Truthful,
    /// A chat in which a message waits offers a remedy, and following it delivers the message.
    Advice,
    /// The relay of a link sees neither a private mailbox nor a contact who did not share the group
    /// (GRP-68, GRP-70).
    Exposure,
}

impl Invariant {
    /// Returns its short name, for reports and selection.
    pub const fn name(self) -> &'static str {
        match self {
            Self::PersistBeforeSend => "disk-before-word",
            Self::Evidence => "evidence",
            Self::OnceOnly => "once-only",
            Self::Authentic => "authentic",
            Self::NothingLost => "nothing-lost",
            Self::Progress => "goes-on",
            Self::NoSpreadAtZero => "no-spread-at-zero",
            Self::Bounded => "bounded",
            Self::PurgedInTheEnd => "purged-in-the-end",
            Self::NoInternalError => "works",
            Self::Liveness => "liveness",
            Self::Safety => "safety",
            Self::Truth => "truth",
            Self::Agreement => "agreement",
            Self::Erasure => "erasure",
            Self::Expiry => "expiry",
            Self::Jobs => "jobs",
            Self::Consent => "consent",
            Self::Addresses => "addresses",
            Self::Secrecy => "secrecy",
            Self::Complete => "complete",
            Self::Prompt => "prompt",
            Self::Truthful => "truthful",
            Self::Advice => "advice",
            Self::Exposure => "exposure",
        }
    }
}

impl fmt::Display for Invariant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// A violated invariant.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violation {
    /// Virtual time of the violation.
    pub at: Moment,
    /// The device concerned, if any.
    pub device: Option<usize>,
    /// The invariant that was violated.
    pub invariant: Invariant,
    /// A description of what was observed.
    pub seen: String,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} at {}", self.invariant, self.at)?;
        if let Some(device) = self.device {
            write!(f, " on n{device}")?;
        }
        write!(f, ": {}", self.seen)
    }
}

/// A [`Violation`] without time and device, which the caller adds.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct CheckFailure {
    pub(crate) invariant: Invariant,
    pub(crate) seen: String,
}

impl CheckFailure {
    pub(crate) fn new(invariant: Invariant, seen: impl Into<String>) -> Self {
        Self { invariant, seen: seen.into() }
    }

    pub(crate) fn into_violation(self, at: Moment, device: Option<usize>) -> Violation {
        Violation { at, device, invariant: self.invariant, seen: self.seen }
    }
}

/// The result of a check.
pub(crate) type CheckResult = Result<(), CheckFailure>;
