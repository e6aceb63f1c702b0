//! The messages that the backend and the desktop send to the state.

use tortalk_node::control::event::EventLine;
use tortalk_node::control::protocol::{ErrorKind, Response};

use super::{
    BackupEvent, Edit, ExportJob, Finding, GreyFrame, NoticeScope, PersonId, ProfileStage,
    RecoverySheet,
};
use crate::notice_text::NoticeText;
use crate::system::tray;

/// An event from outside the UI thread.
#[derive(Debug)]
pub enum BackendEvent {
    /// Progress in opening a profile.
    Stage(ProfileStage),
    /// The profile in this folder is being opened.
    Opening(std::path::PathBuf),
    /// A profile is open.
    Opened {
        /// True if another process runs the node.
        shared: bool,
    },
    /// The node of the open profile is too old to store drafts, mutes and notices.
    NodeLacksChatState,
    /// True if the profile being opened has a passphrase.
    HasPassphrase(bool),
    /// The result of [`super::Effect::CheckPassphrase`].
    PassphraseChecked(Result<(), NoticeText>),
    /// News about the system's key store, or the offer to protect the profile.
    Protection(super::ProtectionEvent),
    /// An event from the node.
    Node(EventLine),
    /// The response to an [`super::Effect::Request`].
    Response(RequestTag, Result<Response, RequestFailure>),
    /// The findings of `doctor`.
    DoctorFindings(Vec<Finding>),
    /// An error message.
    Failed(NoticeScope, NoticeText),
    /// The percentage of the profile that is re-encrypted under a new key.
    KeyChange(u8),
    /// The percentage of the database that is migrated. Sent only if that is slow.
    Migration(u8),
    /// The earlier profiles that a restore has moved aside.
    ReplacedProfiles {
        /// Their folders.
        all: Vec<std::path::PathBuf>,
        /// The folders of those that open without a passphrase.
        unprotected: Vec<std::path::PathBuf>,
    },
    /// The profile was erased. Holds a warning about what remains, if anything does.
    Erased(Option<NoticeText>),
    /// The user has been away, or the computer is going to sleep.
    LockDue,
    /// [`super::Effect::Lock`] has closed the profile.
    LockFinished,
    /// The first step of erasing the profile has ended.
    KeysErased {
        /// True if the next start will erase the rest.
        is_marked: bool,
        /// True if a key has another hard link.
        is_linked: bool,
    },
    /// The database was repaired.
    Repaired {
        /// True if the damaged database stays next to the new one.
        keeps_copy: bool,
    },
    /// The profile was deleted or moved while the app was locked.
    ProfileGone,
    /// Whether another program has the locked profile open.
    OpenElsewhere(bool),
    /// The user has chosen the file for an export.
    ExportFileChosen(ExportJob),
    /// The user has chosen the file for an avatar.
    AvatarChosen(std::path::PathBuf),
    /// The user has chosen a drive.
    DriveChosen(super::DriveUse, std::path::PathBuf),
    /// A conversation was exported.
    Exported(crate::notice_text::ExportSummary),
    /// The profile was closed during an export or while a file was being saved.
    SaveCancelled,
    /// The progress or result of a backup or restore.
    Backup(BackupEvent),
    /// The result of work on files.
    File(super::files::FileEvent),
    /// News about the sound of calls.
    Call(super::CallEvent),
    /// A success message.
    Succeeded(NoticeScope, String),
    /// A new recovery sheet for the user to store.
    Sheet(RecoverySheet),
    /// An operation outside the node has finished.
    Done(NoticeScope),
    /// The texts of the QR codes in a picture or camera frame; empty if it has none.
    Scanned(Vec<String>),
    /// One of several dropped images was scanned: its file name, and its QR code texts or an error.
    Dropped(String, Result<Vec<String>, String>),
    /// Scanning has finished.
    ScanFinished,
    /// The camera has stopped.
    CameraOff,
    /// True if a camera is available.
    HasCamera(bool),
    /// True if the system requests reduced motion.
    ReducedMotion(bool),
    /// A tray event.
    Tray(tray::Event),
    /// A camera frame.
    CameraFrame(GreyFrame),
    /// A request to raise the window, with an activation token if the desktop provided one.
    Raise(Option<String>),
    /// A request from a notification to show a conversation.
    ShowChat(PersonId),
    /// A signal to quit, including the background process. The user is not asked.
    Quit,
    /// True while a shared node is overdue with the answer to a write.
    NodeStalled(bool),
    /// A `mesh:` address was opened from outside.
    Invite(String),
    /// True if torTalk starts at login.
    Autostart(Option<bool>),
    /// True if the desktop has a notification service.
    CanNotify(bool),
}

/// The purpose of a request, returned with its response.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RequestTag {
    /// This group is changed.
    GroupChanged(PersonId),
    /// This dialog has sent a request.
    GroupDialog(super::GroupDialog),
    /// The user has left this group, and its chat is deleted next.
    GroupLeft(PersonId),
    /// The user wants to write privately to a member.
    MemberMessaged {
        /// The group.
        group: PersonId,
        /// The member.
        member: PersonId,
    },
    /// The members and settings of the group on screen.
    Group,
    /// The mentions in a draft.
    Mentions(super::MentionQuery),
    /// The user has asked to join a group.
    JoinRequested,
    /// The node's status.
    Status,
    /// The members and settings of the groups.
    Groups,
    /// The contact requests.
    Requests,
    /// The linked peers.
    Nearby,
    /// The user's invite.
    Invite(super::InviteUse),
    /// The same from a node that lacks that request.
    Address(super::InviteUse),
    /// Settings were read or changed.
    Settings,
    /// Settings were read because another client may have changed them.
    SettingsPoll,
    /// The Safety status.
    Safety,
    /// Safety was turned on or off.
    SafetyToggled(bool),
    /// The trusted networks or the Tor circuits were changed.
    RoutesChanged,
    /// A request about the user's devices.
    Devices(super::DeviceTag),
    /// The state of the gateway for phones.
    Phones,
    /// A change of that gateway.
    PhonesChanged,
    /// One request of a [`super::RoutesAction`].
    RouteStep,
    /// An exchange with a drive, or the packages.
    Drive,
    /// The state of direct links with one contact or with all.
    DirectLinks,
    /// A decision about direct links with this contact.
    DirectLinkChanged(PersonId),
    /// A request about calls.
    Call,
    /// The notes were loaded.
    LoadNotes,
    /// The notes were saved.
    SaveNotes,
    /// Saving them with these earlier requests. The result of all has the tag above.
    SaveNotesAfter(Vec<tortalk_node::control::protocol::Request>),
    /// The chat list.
    ChatList,
    /// Messages of the open conversation.
    Page {
        /// The generation of the loaded range.
        generation: u32,
        /// True if they replace loaded ones, instead of extending the range.
        is_refresh: bool,
    },
    /// A text was sent, as a reply if there is the id of a target.
    Sent(PersonId, String, Option<String>),
    /// A message was edited.
    Edited(PersonId, Edit),
    /// A message was forwarded to this recipient.
    Forwarded(PersonId),
    /// A message of this conversation was reacted to or deleted.
    MessageAction(PersonId),
    /// The target of a reply, to scroll to.
    Quoted(PersonId),
    /// The message with this id, which a composer quotes or edits.
    ComposerTarget(PersonId, String),
    /// A setting of a conversation was changed.
    ConversationChanged,
    /// A conversation was cleared.
    ConversationCleared(PersonId),
    /// A conversation was deleted.
    ConversationDeleted(PersonId),
    /// A request about files.
    File(super::files::FileTag),
    /// The delivery details of a message.
    Delivery(String),
    /// The delivery of a message was cancelled.
    Cancelled,
    /// The relays of a contact.
    ContactRelays(PersonId),
    /// The present identity of the contact who had this one.
    Successor(PersonId),
    /// The view of a chat or a stranger.
    View(PersonId),
    /// A contact's safety number.
    SafetyNumber(PersonId),
    /// A search.
    Search(String),
    /// A contact was added or accepted.
    Added,
    /// A nearby user was added, with their draft as the greeting.
    Greeted,
    /// A contact's invite was added again.
    Reconnected,
    /// A contact request was discarded.
    Ignored,
    /// A contact was changed.
    Changed(PersonId),
    /// The message with this id was marked as read.
    Read(String),
    /// Messages to mark as read, with the number of unread ones that are still to be found.
    UnreadPage(PersonId, u64),
    /// The user's invite was replaced.
    InviteRenewed,
}

/// An error response from the node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RequestFailure {
    /// The machine-readable kind.
    pub kind: ErrorKind,
    /// The cause and the remedy, for the user.
    pub line: String,
}

impl From<RequestFailure> for NoticeText {
    fn from(refusal: RequestFailure) -> Self {
        Self::rejected(refusal.kind, &refusal.line)
    }
}
