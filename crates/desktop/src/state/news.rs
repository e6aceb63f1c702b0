//! The messages that the backend and the desktop send to the state.

use tortalk_node::control::event::EventLine;
use tortalk_node::control::protocol::{ErrorKind, Response};

use super::{About, Finding, PersonId, Picture, Sheet, Stage, Toward};
use crate::notice_text::NoticeText;
use crate::system::tray;

/// Something that came from outside the window.
#[derive(Debug)]
pub enum News {
    /// How far it is with a profile.
    Stage(Stage),
    /// The profile in this folder is being opened.
    Opens(std::path::PathBuf),
    /// A profile is open.
    Opened {
        /// The node is another program's.
        shared: bool,
    },
    /// Whether the profile that is being opened has a passphrase.
    HasPassphrase(bool),
    /// Something happened at the node.
    Event(EventLine),
    /// The answer to an [`super::Order::Ask`].
    Answer(Why, Result<Response, Refusal>),
    /// The findings of `doctor`.
    Examined(Vec<Finding>),
    /// An error message.
    Told(About, NoticeText),
    /// The percentage of the profile that is re-encrypted under a new key.
    KeyChange(u8),
    /// A success message.
    Succeeded(About, String),
    /// A recovery code is to be written down.
    Sheet(Sheet),
    /// Something outside of the node is done.
    Done(About),
    /// The texts of the QR codes in a picture or camera frame; empty if it has none.
    Scanned(Vec<String>),
    /// One of several pictures was read: its file's name, and the texts of its codes or why
    /// it was not looked at.
    Dropped(String, Result<Vec<String>, String>),
    /// Nothing is read any more.
    ScanOver,
    /// There is no camera any more.
    CameraOff,
    /// Whether there is a camera.
    HasCamera(bool),
    /// Whether the system asks for less motion.
    LessMotion(bool),
    /// Something happened at the tray.
    Tray(tray::Event),
    /// A camera frame.
    Seen(Picture),
    /// Somebody wants to see the window; with an activation token if the desktop gave one.
    Raise(Option<String>),
    /// Somebody wants to see a conversation, from a notification.
    Show(PersonId),
    /// torTalk is to end, also in the background.
    Quit,
    /// A `mesh:` address was opened from outside.
    Invite(String),
    /// Whether torTalk starts with the computer.
    Autostart(Option<bool>),
}

/// Why a question was asked: what its answer is for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Why {
    /// How the node is.
    Status,
    /// All contacts.
    Contacts,
    /// One contact.
    Person(PersonId),
    /// The newest message with each.
    Chats,
    /// The contact requests.
    Requests,
    /// The linked peers.
    Nearby,
    /// The own invite.
    Address,
    /// Settings were read or changed.
    Settings,
    /// How it stands with Safety.
    Safety,
    /// Safety was turned on or off.
    Turned(bool),
    /// The trusted networks or the Tor circuits were changed.
    Ways,
    /// The window's own notes.
    Notes,
    /// They are written.
    Noted,
    /// A page of a conversation, how many messages were asked for, and to which part of it
    /// they belong.
    Page(PersonId, Toward, usize, u32),
    /// A text was sent.
    Sent(PersonId, String),
    /// Where a message is.
    Evidence(String),
    /// The carriers of a message.
    Carriers,
    /// The relays of a contact.
    ContactRelays(PersonId),
    /// The number to compare.
    Number(PersonId),
    /// A search.
    Found(String),
    /// Somebody was added or accepted.
    Added,
    /// Somebody's request was forgotten.
    Ignored(PersonId),
    /// A contact was changed.
    Changed(PersonId),
    /// A message was marked as read.
    Read(PersonId),
}

/// Why the node did not do something.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refusal {
    /// The machine-readable kind.
    pub kind: ErrorKind,
    /// The cause and the remedy, for the user.
    pub line: String,
}

impl From<Refusal> for NoticeText {
    fn from(refusal: Refusal) -> Self {
        Self::rejected(refusal.kind, &refusal.line)
    }
}
