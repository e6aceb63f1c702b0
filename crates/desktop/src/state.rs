//! Application state and its transitions. Plain data: no egui, sockets or clock.
//!
//! ```text
//! node, desktop ── BackendEvent ──► State::handle_event ──┐
//!                                                         ├──► Vec<Effect> ──► App::execute
//! user, views ──── Action ────────► State::handle_action ─┘
//! ```
//!
//! Views read [`State`], render it and return [`Action`]s. They never modify it. The chats
//! and messages in it are the engine's, and are fetched again whenever they change.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_client::doctor::{self, Value};
use tortalk_client::strings::first_name;
use tortalk_client::strings::safety::{SafetySummary, summary};
use tortalk_node::control::protocol::{
    DirectLink, Face, NetworkLine, RelayLine, RelayOperator, Request, RequestedLine, Safety,
    SettingsLine, Status,
};
use tortalk_node::profile::Salvaged;
use zeroize::Zeroizing;

use crate::notice_text::NoticeText;
use crate::options::DEFAULT_PROFILE;
use crate::prefs::Prefs;

mod actions;
mod avatar_choice;
mod avatars;
mod backend_event;
mod backup;
mod calls;
mod chat_list;
mod conversations;
mod deletions;
mod devices;
mod direct_links;
mod drafts;
mod environment;
mod events;
pub mod files;
mod groups;
mod invite;
mod key_changes;
mod locking;
mod mentions;
mod message_actions;
mod notes;
mod notes_storage;
mod notifications;
mod off_grid;
mod paging;
mod person;
mod phones;
mod platform;
mod protection;
mod quitting;
mod reachability;
mod recovery;
mod reminders;
mod responses;
mod retries;
mod routes;
mod search;
mod strangers;
mod thread;
mod views;

#[cfg(test)]
mod tests;

pub use actions::Action;
pub use backend_event::{BackendEvent, RequestFailure, RequestTag};
pub use backup::{
    Backup, BackupAction, BackupEvent, BackupFailure, BackupJob, BackupOrigin, BackupStatus,
    FailureCause, JobKind,
};
pub use calls::{CallAction, CallEvent, Calls, OwnCall, SoundDevices};
pub use conversations::{ConversationAction, ExportFormat, ExportJob};
pub use devices::{DeviceAction, DeviceTag, Devices, LinkStep};
pub use direct_links::DirectLinkAction;
pub use environment::{HostState, NodeState, PassphraseStatus, ProfileState};
pub use groups::{GroupDialog, GroupPicture};
pub use invite::InviteUse;
pub use locking::{AfterLock, EraseTrigger};
pub use mentions::{MentionQuery, Mentions};
pub use message_actions::{Composing, DeleteScope, Edit, MessageAction};
pub(crate) use notes::KEY as NOTES_KEY;
pub use notes::{Notes, Unsent};
pub use notifications::InviteNews;
pub use off_grid::{DriveUse, OffGridAction, OffGridState, UplinkDial};
pub use person::{NearbyPeer, Person, PersonId};
pub use phones::{PhonesAction, PhonesStatus};
pub use platform::{
    CameraState, DroppedImage, Export, GreyFrame, ImageContent, PlatformCommand, Scan,
};
pub use protection::{ProtectionAction, ProtectionChoice, ProtectionEvent};
pub use recovery::{Recovery, RecoveryOp, RecoveryOutcome, RecoverySheet};
pub use reminders::Reminder;
pub use routes::{RoutesAction, RoutesState};
pub use search::Search;
pub use thread::{LoadState, PageDirection, Thread};
pub use views::OpenViews;

/// The whole application state.
#[derive(Debug, Default)]
pub struct State {
    /// Progress in opening a profile.
    pub stage: ProfileStage,
    /// The profile's folder and protection.
    pub profile: ProfileState,
    /// The recovery sheet for a lost or stolen device.
    pub recovery: Recovery,
    /// The backup or restore in progress, or its result.
    pub backup: Backup,
    /// The user's devices.
    pub devices: Devices,
    /// The local user.
    pub me: LocalUser,
    invite: invite::OwnInvite,
    avatar_choice: avatar_choice::AvatarChoice,

    /// The chats with contacts, including blocked ones, and with groups.
    pub people: BTreeMap<PersonId, Person>,
    /// The rest of the chat list.
    list: chat_list::ChatList,
    groups: groups::Groups,
    /// The mentions in the composer of the open group.
    pub mentions: Option<Mentions>,
    /// Linked peers that are not contacts.
    pub nearby: BTreeMap<PersonId, NearbyPeer>,
    /// The engine's names for those peers and for the senders of requests. An older node has none.
    pub strangers: BTreeMap<String, Face>,
    /// Incoming contact requests.
    pub requests: Vec<RequestedLine>,
    /// The messages of the open conversation; see [`Self::thread_of`].
    pub thread: Thread,
    /// The other views of the open page or dialog.
    pub views: OpenViews,
    /// The search query and its results.
    pub search: Search,
    notifications: notifications::Notifications,
    /// The number of times that each chat has lost messages since the profile was opened.
    deletions: BTreeMap<PersonId, u64>,

    /// The replies and edits in progress.
    pub composing: BTreeMap<PersonId, Composing>,
    /// The ids of the selected messages of the open conversation, in selection mode.
    pub selection: Option<BTreeSet<String>>,
    /// Attachments and their pictures and sound.
    pub files: files::Files,
    /// The voice call.
    pub calls: Calls,
    /// Drafts, muted contacts and unsent messages. The node stores them encrypted.
    pub notes: Notes,
    /// The progress of loading and saving them.
    pub(crate) notes_storage: notes_storage::NotesStorage,
    pending: environment::Pending,

    /// The condition of the node.
    pub node: NodeState,
    /// The node's last reported status.
    pub status: Option<Box<Status>>,
    /// The profile's settings.
    pub settings: Option<Box<SettingsLine>>,
    /// The values of the settings that `settings` lacks, by key. An older node has fewer.
    pub setting_values: BTreeMap<String, serde_json::Value>,
    /// Status of Safety, Tor and the networks, as reported by the node.
    pub safety: Box<Safety>,
    /// Tor invites, the consent to Tor, and the contacts without a route.
    pub routes: RoutesState,
    /// The state of direct links with each contact.
    direct_links: BTreeMap<PersonId, DirectLink>,
    /// The operators of the user's relays.
    pub relay_operators: Vec<RelayOperator>,
    /// The new URLs of relays whose move the user has dismissed.
    dismissed_moves: BTreeSet<String>,
    /// The gateway for phones.
    pub phones: PhonesStatus,
    /// The work with a drive.
    pub off_grid: OffGridState,
    /// The findings of `doctor` about this host and its network.
    pub findings: Findings,

    /// The page shown next to the sidebar.
    pub page: Page,
    /// The back stack for settings and similar pages, most recent last.
    back_stack: Vec<Page>,
    /// The open modal dialog.
    pub dialog: Option<Dialog>,
    /// A one-line notice, shown until it is dismissed, expires or an operation succeeds.
    pub notice: Option<Notice>,
    /// The origin of the error in `notice`, so that a retry removes it.
    attempts: retries::Attempts,
    /// The notices that wait to be dismissed, oldest first.
    pub reminders: Vec<Reminder>,
    /// State of scanning an invite from an image or camera.
    pub scan: Scan,
    /// The UI preferences.
    pub prefs: Prefs,
    /// The condition of the desktop.
    pub host: HostState,
}

/// Progress in opening a profile.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum ProfileStage {
    /// Searching for profiles.
    #[default]
    Searching,
    /// Several profiles exist, and none was specified.
    Choosing(Vec<ProfileEntry>),
    /// No profile exists: this is the first start.
    Welcome {
        /// A profile is being created.
        busy: bool,
        /// The error from the last attempt to create one.
        trouble: Option<NoticeText>,
    },
    /// The profile needs a passphrase.
    Locked {
        /// A passphrase is being checked.
        busy: bool,
        /// The last passphrase was wrong.
        wrong: bool,
    },
    /// The profile is being opened.
    Opening,
    /// The profile was closed so that a backup can replace it.
    Closed,
    /// The profile is being erased.
    Erasing,
    /// The profile is open and ready for use.
    Open,
    /// Contacts and messages are damaged or missing. The user can continue with what is salvaged.
    Damaged {
        /// The repair is in progress.
        busy: bool,
        /// Summary of the salvaged and the lost data.
        found: Salvaged,
    },
    /// The profile is unusable. Holds the cause and the remedy.
    Broken(NoticeText),
}

impl ProfileStage {
    /// True if the profile does not open until the user does something.
    pub const fn waits_for_user(&self) -> bool {
        !matches!(self, Self::Searching | Self::Opening | Self::Open)
    }
}

/// A profile that exists on this host.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProfileEntry {
    /// The directory's name.
    pub name: String,
    /// The directory's path.
    pub dir: std::path::PathBuf,
}

/// The local user.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct LocalUser {
    /// The user's display name; may be empty.
    pub name: String,
    /// The user's identity.
    pub id: PersonId,
}

/// The page shown next to the sidebar.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub enum Page {
    /// Nothing is selected yet.
    #[default]
    Empty,
    /// A conversation.
    Chat(PersonId),
    /// The details of a contact.
    Contact(PersonId),
    /// An incoming contact request.
    Request(PersonId),
    /// A nearby user to say hello to.
    Hello(PersonId),
    /// Settings.
    Settings,
    /// Network diagnostics.
    Network,
    /// Safety status and the route of each connection.
    Safety,
    /// Third-party works and their licences.
    Credits,
    /// The space that files take.
    Storage,
    /// The pictures, files and links of a conversation.
    Media(PersonId),
    /// The gateway for phones.
    Phones,
    /// Carrying for everyone, drives, and passing the program on.
    OffGrid,
    /// The user's devices.
    Devices,
    /// The user's requests to join groups.
    JoinRequests,
}

impl Page {
    /// True if Back leads from this page to the previous one.
    pub const fn can_go_back(&self) -> bool {
        matches!(
            self,
            Self::Settings
                | Self::Network
                | Self::Safety
                | Self::Credits
                | Self::Storage
                | Self::Phones
                | Self::OffGrid
                | Self::Devices
                | Self::Contact(_)
                | Self::Media(_)
        )
    }
}

/// A modal dialog.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Dialog {
    /// Leads to a new contact, a new group or a contact's chat.
    New,
    /// Creates, joins or changes a group.
    Group(GroupDialog),
    /// Shows the user's invite and takes another user's, or confirms the one in [`Scan::invite`].
    Add,
    /// Positions the user's new picture.
    OwnPicture,
    /// Compares safety numbers.
    Verify(PersonId),
    /// Renames a contact.
    Rename(PersonId),
    /// Confirms removing a contact.
    Remove(PersonId),
    /// Confirms blocking a contact or a stranger.
    Block(PersonId),
    /// The command palette (Ctrl K).
    Palette,
    /// The list of keyboard shortcuts.
    Shortcuts,
    /// Confirms opening a link from a message in the browser.
    Link(String),
    /// A new recovery sheet that waits for confirmation.
    Sheet,
    /// Chooses the recipients of the messages with these ids.
    Forward(Vec<String>),
    /// Confirms deleting the messages with these ids.
    DeleteMessages(PersonId, Vec<String>, DeleteScope),
    /// Chooses the timer for disappearing messages.
    Timer(PersonId),
    /// Chooses the format of an export.
    Export(PersonId),
    /// Confirms clearing a conversation.
    Clear(PersonId),
    /// Confirms deleting a conversation.
    DeleteConversation(PersonId),
    /// Shows the picture of the message with this id.
    Picture(PersonId, String),
    /// Crops and covers the attachment with this key.
    EditPicture(PersonId, u64),
    /// Confirms opening the file of the message with this id, while Safety is on.
    OpenFile(PersonId, String),
    /// Chooses a day to show.
    JumpToDate(PersonId),
    /// Confirms removing files from the profile.
    RemoveFiles(PersonId, files::Removal),
    /// Chooses what protects the profile.
    Protect,
    /// Confirms replacing the user's invite.
    RenewInvite,
    /// Links another device to this one.
    LinkDevice,
    /// Confirms unlinking the device with this id.
    UnlinkDevice(String),
    /// Explains and arms "Erase at once".
    ArmErase,
    /// Confirms erasing the profile.
    Erase,
    /// Says, with this message id, why an input has ended by itself. It takes the keys that were
    /// meant for that input, which the composer would otherwise send.
    Interrupted(&'static str),
    /// Confirms sharing the internet with neighbours.
    ShareInternet,
    /// Confirms dialling any relay for neighbours without Tor.
    DialAnyRelay,
}

/// The results of `doctor`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Findings {
    /// True while the checks run.
    pub busy: bool,
    /// The findings, most important first.
    pub all: Vec<Finding>,
}

/// The result of one check.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Finding {
    /// The severity.
    pub verdict: Verdict,
    /// One-word name of the check.
    pub check: String,
    /// The description in English, with the remedy for a problem.
    pub line: String,
    /// The kind of finding, such as `disk-full`.
    pub id: &'static str,
    /// Named arguments for the localised text.
    pub values: BTreeMap<&'static str, Value>,
}

impl From<doctor::Finding> for Finding {
    fn from(found: doctor::Finding) -> Self {
        Self {
            verdict: match found.verdict {
                doctor::Verdict::Wrong => Verdict::Wrong,
                doctor::Verdict::Note => Verdict::Note,
                doctor::Verdict::Good => Verdict::Good,
            },
            check: found.check.word().to_owned(),
            line: found.line,
            id: found.id,
            values: found.values,
        }
    }
}

/// The severity of a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// A problem that needs fixing.
    Wrong,
    /// Informational.
    Note,
    /// The check passed.
    Good,
}

/// A one-line notice, shown in context.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Notice {
    /// The place where it is shown.
    pub scope: NoticeScope,
    /// The cause and the remedy.
    pub line: NoticeText,
    /// The presentation style.
    pub tone: NoticeKind,
}

/// The kind of a notice.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoticeKind {
    /// An action failed.
    Problem,
    /// An action succeeded. At the top of the window, this notice expires after a few seconds.
    Success,
    /// An action has consequences that the user must know, so this notice does not expire.
    Info,
}

/// The place where a notice is shown.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NoticeScope {
    /// The store cannot accept writes. Shown at the top of the window.
    Store,
    /// The app as a whole. Shown at the top of the window.
    App,
    /// The conversation with a contact.
    Chat(PersonId),
    /// The open dialog.
    Dialog,
    /// The open page.
    Page,
    /// The first-start screen.
    Start,
}

/// A side effect to execute outside [`State`].
#[derive(Debug, Clone, PartialEq)]
pub enum Effect {
    /// Send a request to the node. The response comes back tagged with `RequestTag`.
    Request(Request, RequestTag),
    /// Discover the existing profiles.
    FindProfiles,
    /// Open a profile, with its passphrase if it needs one.
    Open(std::path::PathBuf, Option<Secret>),
    /// Create a profile and open it.
    Create {
        /// The user's display name.
        name: String,
        /// Its protection. The key store waits for [`Self::FinishRecovery`].
        protection: ProtectionChoice,
    },
    /// Create the empty profile of a device that is about to be linked, and open it.
    CreateForLinking {
        /// The main device's code.
        code: Secret,
        /// The profile's passphrase.
        passphrase: Option<Secret>,
    },
    /// Check that this is the passphrase of the open profile.
    CheckPassphrase(Secret),
    /// Open a profile that the system's key store protects with its recovery code.
    OpenWithCode(Secret),
    /// Record that the user has answered the offer to protect the profile.
    RecordProtectionOffer,
    /// Continue with what can be salvaged from a damaged profile.
    Repair,
    /// Remove the configured port from the settings, and open the profile again.
    ResetPort,
    /// Restart the node to apply changed settings.
    Restart,
    /// Set, change or remove the passphrase, with the node closed meanwhile.
    ChangePassphrase {
        /// The current passphrase.
        old: Option<Secret>,
        /// The new one; `None` removes it.
        new: Option<Secret>,
    },
    /// Prepare a recovery operation. If it needs a new sheet, it waits for
    /// [`Self::FinishRecovery`].
    Recover(RecoveryOp),
    /// Commit or discard the operation that waits for its sheet.
    FinishRecovery {
        /// The user has confirmed the sheet.
        confirmed: bool,
    },
    /// Start a backup or restore.
    Backup(BackupJob),
    /// Cancel the running backup or restore.
    CancelBackup,
    /// Close the profile and forget its passphrase.
    Lock,
    /// Close the profile but keep its passphrase, with which a restore reads its former keys.
    Close,
    /// Stop the node and erase the profile.
    Erase,
    /// Write a conversation to a file.
    Export(ExportJob),
    /// Set this square as the picture of a group or, for "Note to self", of the user.
    SetAvatar(PersonId, crate::picture::Frames),
    /// Read, send or save files.
    File(files::FileJob),
    /// List the profiles that a restore has moved aside.
    ListReplacedProfiles,
    /// Run the `doctor` checks.
    RunDoctor,
    /// Find the microphones and speakers.
    ListSoundDevices,
    /// Show a desktop notification.
    Notify {
        /// The sender of the message or contact request.
        who: PersonId,
        /// The contact's name; empty for a contact request.
        name: String,
        /// The message text.
        text: String,
        /// The message; empty for a contact request.
        message_id: String,
    },
    /// Show a desktop notification for a reaction to one of the user's messages.
    NotifyReaction {
        /// The contact.
        who: PersonId,
        /// The contact's name.
        name: String,
        /// The reaction.
        emoji: String,
        /// The user's message.
        message_id: String,
    },
    /// Show a desktop notification for a contact's request for a direct link.
    NotifyDirectRequest {
        /// The contact.
        who: PersonId,
        /// The contact's name.
        name: String,
        /// The id by which [`Self::ReviseNotification`] withdraws it.
        id: &'static str,
    },
    /// Show a desktop notification about a request that followed an invite or a link.
    NotifyInvite {
        /// The contact or the group.
        who: PersonId,
        /// Its name.
        name: String,
        /// The event.
        news: InviteNews,
        /// The line in the chat; empty if there is none.
        message_id: String,
    },
    /// Show a desktop notification for a missed call.
    NotifyMissedCall {
        /// The contact.
        who: PersonId,
        /// The contact's name.
        name: String,
        /// The call's row in the chat.
        message_id: String,
    },
    /// Update a contact's notification if it is about this message.
    ReviseNotification {
        /// The contact.
        who: PersonId,
        /// The message.
        message_id: String,
        /// Its new text; `None` withdraws the notification.
        text: Option<String>,
    },
    /// Withdraw the notification about a contact.
    WithdrawNotification(PersonId),
    /// Execute a platform command.
    Platform(PlatformCommand),
}

impl Effect {
    /// Returns the effect that notifies of a contact request, without the stranger's name or text.
    pub const fn notify_of_request(who: PersonId) -> Self {
        Self::Notify { who, name: String::new(), text: String::new(), message_id: String::new() }
    }
}

/// A passphrase or recovery code. Redacted in debug output and zeroised on drop.
#[derive(Clone, PartialEq, Eq)]
pub struct Secret(Zeroizing<String>);

impl Secret {
    /// Wraps the entered text.
    pub fn new(text: String) -> Self {
        Self(Zeroizing::new(text))
    }

    /// Exposes the secret.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl std::fmt::Debug for Secret {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Secret")
    }
}

impl State {
    /// Creates the state of an app that has started at this Unix time in milliseconds.
    pub fn new(started_at: u64) -> Self {
        let mut state = Self::default();
        state.notifications.since = started_at;
        state
    }

    /// Returns the profile's name. Most users have only the default profile, whose name would mean
    /// nothing to them.
    pub(crate) fn profile_name(&self) -> Option<String> {
        let name = self.profile.folder.as_deref()?.file_name()?;
        (name != DEFAULT_PROFILE).then(|| name.to_string_lossy().into_owned())
    }

    /// Returns the number of unread messages from unmuted contacts.
    pub fn unread(&self) -> u64 {
        self.count_unread(|_| true)
    }

    /// Returns the part of [`Self::unread`] that is in archived chats.
    pub fn unread_archived(&self) -> u64 {
        self.count_unread(|person| person.chat.archived)
    }

    fn count_unread(&self, is_wanted: impl Fn(&Person) -> bool) -> u64 {
        if matches!(self.stage, ProfileStage::Locked { .. }) {
            return 0;
        }
        let counted = |person: &&Person| {
            is_wanted(person)
                && !self.is_blocked_by_user(person)
                && !self.notes.is_muted(&person.id)
        };
        self.people.values().filter(counted).map(|person| person.unread).sum()
    }

    /// Returns a contact's local name, or a stranger's self-chosen name.
    pub fn name_of(&self, id: &PersonId) -> &str {
        let contact = self.people.get(id).map(|person| person.name.as_str());
        // A linked peer has no name until its card arrives.
        let near = || self.nearby.get(id).map(|near| near.name.as_str()).filter(|n| !n.is_empty());
        let asks = || {
            let request = self.requests.iter().find(|request| request.identity == id.as_str());
            request.map(|request| request.own_name.as_str())
        };
        contact.or_else(near).or_else(asks).unwrap_or_default()
    }

    /// Returns a contact's name for use in a sentence: the first name, unless another contact
    /// shares it or the user has given the contact another name, such as "My boss".
    pub fn short_name<'a>(&self, person: &'a Person) -> &'a str {
        if self.group(&person.id).is_some() {
            return &person.name;
        }
        let first = first_name(&person.name);
        let folded: String = first.chars().flat_map(char::to_lowercase).collect();
        let shares = |other: &Person| {
            let other_first = first_name(&other.name).chars().flat_map(char::to_lowercase);
            other.id != person.id && other_first.eq(folded.chars())
        };
        let is_nickname = person.chat.own_name.as_ref().is_some_and(|own| first_name(own) != first);
        if is_nickname || self.people.values().any(shares) { &person.name } else { first }
    }

    /// Returns the users nearby who have sent no request, and so can be greeted.
    pub fn nearby_without_request(&self) -> impl Iterator<Item = &NearbyPeer> {
        let asks =
            |near: &NearbyPeer| self.requests.iter().any(|one| one.identity == near.id.as_str());
        self.nearby.values().filter(move |near| !asks(near))
    }

    /// True if the host has no interface other than loopback, not even a tunnel.
    pub fn is_offline(&self) -> bool {
        let interfaces = self.settings.as_ref().map(|settings| &settings.interfaces_here[..]);
        matches!(interfaces, Some([only]) if reachability::is_loopback(only))
    }

    /// True if locking would protect the profile. It would not if another process has it open.
    pub const fn can_lock(&self) -> bool {
        self.profile.passphrase.is_protected() && !self.node.is_shared
    }

    /// Returns the configured relays and their status.
    pub fn relays(&self) -> &[RelayLine] {
        self.status.as_ref().map_or(&[], |status| &status.relays)
    }

    /// Returns the Safety status, never overstating it.
    pub fn safety_status(&self) -> SafetySummary {
        summary(&self.safety)
    }

    /// Returns the untrusted networks, on which discovery is disabled.
    pub fn untrusted(&self) -> Vec<&NetworkLine> {
        let all = self.safety.networks.iter();
        all.filter(|network| self.safety.on && !network.trusted).collect()
    }

    /// Returns the contact whose conversation is open.
    pub const fn open_chat(&self) -> Option<&PersonId> {
        match &self.page {
            Page::Chat(id) => Some(id),
            _ => None,
        }
    }
}
