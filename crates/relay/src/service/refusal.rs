//! The gRPC status for each limit.

use tortalk_rpc::admission::RefusalReason;

use crate::rules::limit::Limit;

impl Limit {
    /// Returns the status that tells a client about it.
    // req: RLY-88
    pub(crate) fn status(self) -> tonic::Status {
        let (reason, text) = match self {
            Self::ConnectionsPerSource
            | Self::SyncStreamsPerSource
            | Self::PullStreamsPerSource
            | Self::CallsPerSource
            | Self::NewMailboxesPerSource
            | Self::MailboxesPerSource
            | Self::CallBridgesPerSource
            | Self::BlobStreamsPerSource => (RefusalReason::AddressLimit, "limit for one address"),
            Self::Mailboxes | Self::Disk => (RefusalReason::Full, "the relay is full"),
            Self::InviteRequired => (RefusalReason::InviteRequired, "an invite code is required"),
            Self::InviteInvalid => (RefusalReason::InviteInvalid, "the invite code is not valid"),
            Self::RegistrationClosed => (RefusalReason::Closed, "registration is closed"),
            _ => (RefusalReason::Overloaded, "the relay is at its limit"),
        };
        reason.status(&format!("{text} ({})", self.names().0))
    }
}
