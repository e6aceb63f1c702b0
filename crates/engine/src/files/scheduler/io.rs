//! The messages between the scheduler and its driver.

use core::ops::Range;

use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::LinkId;
use tortalk_model::{MailboxKey, UnixMillis};
use tortalk_wire::FileStopReason;

use crate::files::{Progress, TransferEvent};

/// Names a job from its start to its end. A file that becomes pending again gets another id.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct TransferId(pub(super) u64);

/// The network that a link runs on, which decides the limit for automatic downloads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LinkScope {
    /// The peer is on one of this host's networks.
    Local,
    /// The link crosses the internet or Tor.
    Remote,
}

/// An instruction for the driver.
///
/// `Download`, `Upload` and `DropBlob` start an *attempt*. A job has one at a time, which lasts
/// until [`Feedback::Done`], [`Feedback::Uploaded`] or [`Feedback::Failed`].
#[non_exhaustive]
pub enum Action {
    /// Pass this to the engine.
    Show(Progress),
    /// Pass this to the engine, and answer with [`Feedback::Committed`].
    Commit(TransferEvent),
    /// Open the file, check for space and fetch the missing pieces. Without a source, the attempt
    /// is interrupted once the file is open. Before it ends, make its pieces durable.
    Download(Option<Source>),
    /// Upload the wanted pieces that this relay lacks, for this mailbox with its deposit key.
    Upload(RelayAddress, (MailboxKey, [u8; 32])),
    /// Free the file's space at this relay.
    DropBlob(RelayAddress),
    /// Make the written pieces durable while the download goes on.
    Sync,
    /// Give the file the path of [`Feedback::Renaming`].
    Rename,
    /// Interrupt the attempt, unless it has all pieces.
    Stop,
    /// The job has ended: abandon its attempt without feedback.
    End,
}

/// The place from which a download fetches.
#[derive(Clone)]
#[non_exhaustive]
pub enum Source {
    /// The sender, on this link.
    Link(LinkId),
    /// The blob with this id, at one of the user's relays.
    Relay(RelayAddress, [u8; 32]),
    /// The bundle for which [`super::Scheduler::offer_drive`] was called.
    Drive,
}

/// A result of the driver's work for one job.
#[non_exhaustive]
pub enum Feedback {
    /// The engine has answered an event; true if it is stored.
    Committed(bool),
    /// A download's file is open and has room for these missing pieces.
    Opened(Vec<Range<u32>>),
    /// The attempt's destination now has this many of the file's pieces.
    Moved(u32),
    /// An upload has sent a piece.
    Sent,
    /// All pieces below this index are durable.
    Synced(u32),
    /// A download into a folder is durable, and waits for [`Action::Rename`] to this path.
    Renaming(String),
    /// A request on a link was answered for a recipient who has all pieces below this index, or
    /// the file could not be read.
    Served(Result<u32, Failure>),
    /// The download is durable under its final name, or the blob is dropped.
    Done,
    /// The relay has stored the blob with this id until this time.
    Uploaded([u8; 32], UnixMillis),
    /// The attempt has ended early.
    Failed(Failure),
}

/// The reason that an attempt ends early.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Failure {
    /// It was stopped, or its link has closed.
    Interrupted,
    /// The sender has refused a request.
    Stopped(FileStopReason),
    /// A received piece does not match the manifest.
    BadData,
    /// The relay lacks the blob or some of its pieces.
    Incomplete,
    /// The relay stores no blobs.
    NoService,
    /// The relay cannot be reached.
    Unreachable,
    /// The relay has refused the request, or has answered wrongly.
    Refused,
    /// The relay has no room for the blob.
    RelayFull,
    /// The relay takes only blobs of up to this many pieces.
    TooLarge(u32),
    /// The disk has no room for the download.
    DiskFull,
    /// The file cannot be read or written now.
    DiskError,
    /// The stored content is missing or has changed.
    Changed,
}
