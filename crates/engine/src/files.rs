//! The interface between the engine and the host's transfer service (spec/attachments.md).
//!
//! The engine owns each file's record and sends the reports. The service moves the pieces, which
//! never pass through the engine. It gets a [`FileJob`] for each pending transfer and a [`Route`]
//! for each party, and returns [`FileInput`]s. Every service leaves its decisions to [`scheduler`].

pub mod budget;
pub mod bundle;
mod device_jobs;
mod devices;
mod forwarding;
mod groups;
mod inputs;
mod jobs;
mod outgoing;
mod render;
mod requests;
pub mod scheduler;
mod timers;
pub mod window;
mod withdrawals;

use core::ops::Range;
use std::collections::BTreeMap;
use std::sync::Arc;
use tortalk_keys::member_card::MemberCard;

use tortalk_api::protocol::{FileRoute, FileWait, RequestError};
use tortalk_files::{Contents, Manifest};
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::LinkId;
use tortalk_model::{IdentityKey, MailboxKey, MessageId, MonoMillis, RelayKey, UnixMillis};
use tortalk_records::{Attachment, StorageName};

pub(crate) use forwarding::ForwardedAlbums;
pub(crate) use jobs::JobTable;
pub use outgoing::{
    blob_expiry, complete_manifest, draft_manifest, forwarded_manifest, location_edits,
};
pub(crate) use render::describe;
pub(crate) use requests::permits;

/// A committed change for the transfer service.
#[non_exhaustive]
pub enum TransferUpdate {
    /// A transfer is pending, with this record. Its party's route has been sent before.
    Job(Arc<FileJob>),
    /// The user has asked to try a pending transfer again without further delay.
    Retry(StorageName),
    /// A transfer is no longer pending. Its file stays.
    Finished(StorageName),
    /// No message refers to this file any more.
    Erased(StorageName),
    /// The route to a party with pending transfers is new or has changed.
    Route(IdentityKey, Arc<Route>),
    /// This member offers a group's file.
    Holder(StorageName, IdentityKey),
    /// A linked member waits for a group's file that this node lacks too.
    Wanted(StorageName),
    /// The user's file in a group is no longer pending, and its blob is to be dropped. Otherwise
    /// the blob stays for the members who have not fetched it.
    Withdrawn(StorageName),
    /// The blob of a file that has ended is to be dropped, unless it expires first, at that time.
    Unwanted(Arc<FileJob>, MonoMillis),
    /// True while the user talks. Only files on the local network move then.
    InCall(bool),
}

/// A pending transfer.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct FileJob {
    /// The other side.
    pub party: IdentityKey,
    /// The file's sanitised name.
    pub file_name: String,
    /// Its key and hashes.
    pub contents: Contents,
    /// Its state.
    pub record: Attachment,
    pub(crate) group: Option<GroupFile>,
    pub(crate) is_picture: bool,
    pub(crate) withdrawn: Option<Withdrawn>,
    pub(crate) devices: device_jobs::DeviceFile,
}

/// The blob that a job has to drop after its file is gone.
#[derive(Clone)]
pub(crate) struct Withdrawn(Arc<tortalk_store::WithdrawnBlob>);

impl core::fmt::Debug for Withdrawn {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str("Withdrawn")
    }
}

/// The facts about a group's file that its record lacks.
#[derive(Clone)]
pub(crate) struct GroupFile {
    author: IdentityKey,
    origin: tortalk_groups::Origin,
    is_timed: bool,
    /// True if a limit of storage keeps it from being fetched automatically.
    is_held_back: bool,
}

impl core::fmt::Debug for GroupFile {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "GroupFile({:?})", self.author)
    }
}

/// The ways to reach a party. A group's mailbox and relays are those of the user's member card.
#[derive(Clone, Default)]
#[non_exhaustive]
pub struct Route {
    /// The party's ability to exchange files.
    pub support: Support,
    /// An open link to them.
    pub link: Option<LinkId>,
    /// Their contact mailbox with its deposit key.
    pub mailbox: Option<(MailboxKey, [u8; 32])>,
    /// The relays in their card.
    pub their_relays: Vec<RelayAddress>,
    /// The relays in our card.
    pub own_relays: Vec<RelayAddress>,
    /// True if the user has a relay for a group, but it has yet to register the member mailbox.
    pub(crate) awaits_relay: bool,
    /// The other members of a group with their links, apart from blocked ones and retired keys.
    pub(crate) members: BTreeMap<IdentityKey, Option<LinkId>>,
    /// The people whom a group admits, and the rule for which of them may read a file.
    pub(crate) admitted: Vec<IdentityKey>,
    pub(crate) readers: Arc<tortalk_groups::Readers>,
    /// The member cards of those whom a group names. An author's blob outlasts their membership.
    pub(crate) cards: BTreeMap<IdentityKey, Arc<MemberCard>>,
    /// The links with the devices that can offer the party's files.
    pub(crate) devices: BTreeMap<IdentityKey, LinkId>,
}

impl Route {
    /// Returns the links with the party, its members and linked devices, each with its peer.
    pub fn links(&self, party: IdentityKey) -> impl Iterator<Item = (IdentityKey, LinkId)> {
        let members = self.members.iter().filter_map(|(peer, link)| Some((*peer, (*link)?)));
        let devices = self.devices.iter().map(|(peer, link)| (*peer, *link));
        self.link.map(|link| (party, link)).into_iter().chain(members).chain(devices)
    }
}

/// A party's ability to exchange files.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Support {
    /// Their card has the feature bit.
    Available,
    /// Their card lacks it.
    OldVersion,
    /// They have not accepted us yet, so we have no card.
    NotAccepted,
    /// They are blocked or are not a contact.
    #[default]
    NotAContact,
}

/// Receives the result of a lookup. It is dropped if the node stops first.
pub type Reply<T> = Box<dyn FnOnce(Result<T, RequestError>) + Send>;

/// An input from the transfer service. `R` is the driver's [`crate::Responder`].
#[non_exhaustive]
pub enum FileInput<R> {
    /// Resolves a recipient and a message to reply to, before a file is read for them.
    Recipient {
        /// The conversation, as in a request.
        who: String,
        /// The message id, as in a request.
        reply_to: Option<String>,
        /// Gets the result.
        reply: Reply<Recipient>,
    },
    /// Looks up the file of the message with this id, as in a request.
    Locate(String, Reply<LocatedFile>),
    /// Sends a manifest whose pieces are durable as the record describes. Answered like `send`.
    Send(IdentityKey, Box<(Manifest, Attachment)>, R),
    /// Changes the record of the job with this [`FileJob::key`]. Answered with an empty response
    /// after the commit.
    Event(StorageName, TransferEvent, R),
    /// Updates the displayed state, which is not stored.
    Progress(StorageName, Progress),
    /// Reads something for a bundle.
    Bundle(bundle::BundleQuery),
    /// Processes what a bundle's wrappers hold, and seals all that is then due. Answered with an
    /// empty response after the commit.
    Unwrapped(Vec<tortalk_seal::wrapping::Unwrapped>, R),
    /// Offers the pool the wrappers from a drive's pools. Answered with an empty response after the
    /// commit.
    Pooled(Vec<tortalk_model::wrapper::Wrapper>, R),
    /// Records that a drive now holds these envelopes of this node, and no others. Answered with an
    /// empty response after the commit.
    LeftOnDrive(Vec<tortalk_model::EnvelopeId>, R),
    /// Like [`Self::Send`], but a file that was meant to disappear is refused if the chat's timer
    /// has changed since the recipient was resolved, because reading a file can take minutes.
    SendTo(Box<Recipient>, Box<(Manifest, Attachment)>, R),
    /// Like [`Self::Locate`], and drafts the manifest of a copy that keeps an album together.
    LocateToForward {
        /// The message id, as in a request.
        id: String,
        /// The conversation, as in a request.
        to: String,
        /// Gets the result.
        reply: Reply<(LocatedFile, Manifest)>,
    },
}

impl<R> FileInput<R> {
    /// Converts the responder, if there is one.
    pub fn map_responder<T>(self, convert: impl FnOnce(R) -> T) -> FileInput<T> {
        match self {
            Self::Recipient { who, reply_to, reply } => {
                FileInput::Recipient { who, reply_to, reply }
            }
            Self::Locate(id, reply) => FileInput::Locate(id, reply),
            Self::LocateToForward { id, to, reply } => FileInput::LocateToForward { id, to, reply },
            Self::Send(to, file, responder) => FileInput::Send(to, file, convert(responder)),
            Self::SendTo(to, file, responder) => FileInput::SendTo(to, file, convert(responder)),
            Self::Event(name, event, responder) => {
                FileInput::Event(name, event, convert(responder))
            }
            Self::Progress(name, progress) => FileInput::Progress(name, progress),
            Self::Bundle(query) => FileInput::Bundle(query),
            Self::Unwrapped(all, responder) => FileInput::Unwrapped(all, convert(responder)),
            Self::Pooled(all, responder) => FileInput::Pooled(all, convert(responder)),
            Self::LeftOnDrive(ids, responder) => FileInput::LeftOnDrive(ids, convert(responder)),
        }
    }
}

/// The result of [`FileInput::Recipient`].
#[non_exhaustive]
pub struct Recipient {
    /// The party.
    pub party: IdentityKey,
    /// The current route to them.
    pub route: Route,
    /// The message to reply to.
    pub reply_to: Option<MessageId>,
    /// The conversation's timer for disappearing messages, in seconds.
    pub lifetime: Option<u32>,
    /// The largest file that can travel inside its message.
    pub inline_bytes: u64,
    pub(crate) is_group: bool,
    /// True if the client has said which timer it expects.
    pub(crate) is_timer_stated: bool,
}

/// The result of [`FileInput::Locate`].
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct LocatedFile {
    /// The manifest.
    pub manifest: Arc<Manifest>,
    /// The record; absent if the file has never been fetched.
    pub record: Option<Attachment>,
}

/// A step of a transfer that has to be stored.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum TransferEvent {
    /// An incoming file is within the limits for automatic downloads.
    Started,
    /// The recipient has all pieces below this index. On its own node they are durable.
    Checkpoint(u32),
    /// All pieces of a download into a folder are durable, and it is about to get this path.
    Renaming(String),
    /// An incoming file is durable.
    Completed,
    /// The download needs these pieces from the sender.
    Missing(Vec<Range<u32>>),
    /// The download waits for disk space.
    DiskFull,
    /// The sender has cancelled, so the partial download is given up.
    Discarded,
    /// The pieces are at a relay.
    Uploaded {
        /// The relay.
        relay: RelayKey,
        /// The blob.
        blob_id: [u8; 32],
        /// The revision of the WANT that the upload answers, or 0.
        answered: u64,
        /// When the relay deletes the blob.
        expires: UnixMillis,
    },
    /// The source of an outgoing file is missing or has changed.
    Unavailable,
    /// The job's status is final, and the other side has to be told again.
    Repeat,
    /// The recipient's relay has no room for the upload.
    NoRoom,
    /// A group's file needs no upload for the WANT with this revision, or 0.
    NotUploaded(u64),
    /// The blob of a withdrawn file has left this relay.
    Dropped(RelayKey),
}

/// The momentary state of a pending transfer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    /// Nothing moves, for this reason.
    Waiting(FileWait),
    /// The file is larger than this limit of the relay, in bytes.
    OverLimit(u64),
    /// Pieces move.
    Moving {
        /// The route.
        route: FileRoute,
        /// The number of pieces that have arrived.
        pieces: u32,
        /// The current speed.
        bytes_per_s: u64,
    },
}
