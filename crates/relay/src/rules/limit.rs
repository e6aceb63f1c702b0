//! The limits that can refuse a client, each with its name in metrics and logs.

/// A limit or an admission rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Limit {
    Connections,
    ConnectionsPerSource,
    SyncStreams,
    SyncStreamsPerSource,
    PullStreams,
    PullStreamsPerSource,
    Calls,
    CallsPerSource,
    NewMailboxes,
    NewMailboxesPerSource,
    Mailboxes,
    MailboxesPerSource,
    MailboxBytes,
    SourceBytes,
    TotalBytes,
    Disk,
    QueueBytes,
    BlobStreams,
    BlobStreamsPerSource,
    BlobBytes,
    BlobQuota,
    BlobDownloads,
    CallBridges,
    CallBridgesPerSource,
    CallBridgesPerMailbox,
    InviteRequired,
    InviteInvalid,
    RegistrationClosed,
}

impl Limit {
    pub(crate) const ALL: [Self; 28] = [
        Self::Connections,
        Self::ConnectionsPerSource,
        Self::SyncStreams,
        Self::SyncStreamsPerSource,
        Self::PullStreams,
        Self::PullStreamsPerSource,
        Self::Calls,
        Self::CallsPerSource,
        Self::NewMailboxes,
        Self::NewMailboxesPerSource,
        Self::Mailboxes,
        Self::MailboxesPerSource,
        Self::MailboxBytes,
        Self::SourceBytes,
        Self::TotalBytes,
        Self::Disk,
        Self::QueueBytes,
        Self::BlobStreams,
        Self::BlobStreamsPerSource,
        Self::BlobBytes,
        Self::BlobQuota,
        Self::BlobDownloads,
        Self::CallBridges,
        Self::CallBridgesPerSource,
        Self::CallBridgesPerMailbox,
        Self::InviteRequired,
        Self::InviteInvalid,
        Self::RegistrationClosed,
    ];

    /// Returns its label in the metrics, and the option that sets it.
    pub(crate) const fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Connections => ("connections", "--connections"),
            Self::ConnectionsPerSource => ("connections_per_source", "--connections-per-source"),
            Self::SyncStreams => ("sync_streams", "--sync-streams"),
            Self::SyncStreamsPerSource => ("sync_streams_per_source", "--sync-streams-per-source"),
            Self::PullStreams => ("pull_streams", "--pull-streams"),
            Self::PullStreamsPerSource => ("pull_streams_per_source", "--pull-streams-per-source"),
            Self::Calls => ("calls", "--calls"),
            Self::CallsPerSource => ("calls_per_source", "--calls-per-source"),
            Self::NewMailboxes => ("new_mailboxes", "--new-mailboxes"),
            Self::NewMailboxesPerSource => {
                ("new_mailboxes_per_source", "--new-mailboxes-per-source")
            }
            Self::Mailboxes => ("mailboxes", "--mailboxes"),
            Self::MailboxesPerSource => ("mailboxes_per_source", "a share of --mailboxes"),
            Self::MailboxBytes => ("mailbox_bytes", "--mailbox-mib"),
            Self::SourceBytes => ("source_bytes", "a share of --total-mib"),
            Self::TotalBytes => ("total_bytes", "--total-mib"),
            Self::Disk => ("disk", "the space on disk"),
            Self::QueueBytes => ("queue_bytes", "--queue-mib"),
            Self::BlobStreams => ("blob_streams", "--blob-uploads"),
            Self::BlobStreamsPerSource => ("blob_streams_per_source", "--blob-uploads-per-source"),
            Self::BlobBytes => ("blob_bytes", "--blob-mib"),
            Self::BlobQuota => ("blob_quota", "--blob-mailbox-mib or --blob-total-mib"),
            Self::BlobDownloads => ("blob_downloads", "--blob-downloads"),
            Self::CallBridges => ("call_bridges", "--call-bridges"),
            Self::CallBridgesPerSource => ("call_bridges_per_source", "--call-bridges-per-source"),
            Self::CallBridgesPerMailbox => ("call_bridges_per_mailbox", "four calls to one user"),
            Self::InviteRequired => ("invite_required", "--registration invite"),
            Self::InviteInvalid => ("invite_invalid", "an unknown, revoked or used-up code"),
            Self::RegistrationClosed => ("registration_closed", "--registration closed"),
        }
    }
}
