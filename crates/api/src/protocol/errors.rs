//! The errors of requests.

use serde::{Deserialize, Serialize};

/// The reason a request failed. A failed request changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{message}")]
pub struct RequestError {
    /// The machine-readable error kind.
    pub kind: ErrorKind,
    /// One human-readable line with the cause and the remedy.
    pub message: String,
}

impl RequestError {
    /// Creates an error.
    pub fn new(kind: ErrorKind, message: impl Into<String>) -> Self {
        Self { kind, message: message.into() }
    }
}

/// The kinds of [`RequestError`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ErrorKind {
    /// The line is not a request.
    BadRequest,
    /// The line is longer than [`crate::LINE_BYTES_MAX`].
    TooLong,
    /// `who` matches no identity.
    UnknownWho,
    /// `who` matches more than one identity.
    AmbiguousWho,
    /// The address has a typing error or is of another kind.
    BadAddress,
    /// Not a contact.
    NotAContact,
    /// The target is the local identity.
    Yourself,
    /// The contact is blocked.
    Blocked,
    /// The text is over the limit.
    TextTooLong,
    /// The text is empty.
    TextEmpty,
    /// The name is invalid.
    BadName,
    /// The card is malformed or its signature is invalid.
    BadCard,
    /// The card is older than the stored one.
    CardOutdated,
    /// No such message.
    NoSuchMessage,
    /// There is no contact request from this identity.
    NoSuchRequest,
    /// No peer answered at the address.
    NotReached,
    /// The node runs without a network.
    Offline,
    /// No interface of this name is on a network.
    NoSuchNetwork,
    /// The store write failed, and nothing was committed.
    StoreFailed,
    /// New secrets for contacts could not be written.
    KeysFailed,
    /// The settings could not be written.
    SettingsFailed,
    /// Unknown setting or invalid value.
    BadSetting,
    /// The note could not be written or read.
    NoteFailed,
    /// The node is shutting down.
    Stopping,
    /// The node has reached its limit of control connections.
    Busy,
    /// A short message id matches more than one message.
    AmbiguousMessage,
    /// The action does not apply to this message, or the time for it has passed.
    NotAllowed,
    /// The contact's program does not support the action, or its features are not known yet.
    Unsupported,
    /// The reaction is not an emoji of at most 64 bytes.
    BadEmoji,
    /// The timer is neither 0 nor between 30 seconds and 4 weeks.
    BadTimer,
    /// The file is over the size limit.
    FileTooLarge,
    /// A file or folder cannot be read or written, or the disk is full.
    FileFailed,
    /// The message has no file, or this node does not have its content.
    NoFile,
    /// The files of the web app are not built or not installed.
    NoWebApp,
    /// The file may have location data that cannot be removed.
    LocationRemains,
    /// The user's role, a limit or another person's program rules it out in a group.
    GroupRefused,
    /// The picture is no JPEG of at most 512 pixels per side and 12 KiB.
    BadPicture,
    /// A file was meant to disappear, and the chat's timer has changed since.
    TimerChanged,
    /// Only the user's main device can do this.
    MainDeviceOnly,
    /// This device was unlinked, or is not linked yet.
    Unlinked,
    /// The digits are not those that the new device shows.
    WrongDigits,
    /// The text is no linking code.
    BadCode,
    /// A web page has no Tor, and the user has not agreed to that.
    NeedsConsent,
    /// The contact's program does not take calls.
    NoCallSupport,
    /// The contact is not linked, and cannot be reached through a relay or Tor now.
    NoCallRoute,
    /// Another call is in progress.
    InCall,
    /// The call has ended, or belongs to another connection.
    NoSuchCall,
    /// A kind unknown to this version.
    #[serde(other)]
    Other,
}

impl ErrorKind {
    /// Returns the id of the message in the [catalogue](super::Text::catalogue) that describes this
    /// kind. The message has no arguments.
    pub const fn text_id(self) -> &'static str {
        match self {
            Self::UnknownWho | Self::NotAContact => "error-not-a-contact",
            Self::Yourself => "people-add-found-mine",
            Self::TextEmpty => "error-text-empty",
            Self::CardOutdated => "error-card-outdated",
            Self::NoSuchMessage => "error-no-message",
            Self::NoSuchRequest => "people-request-gone",
            Self::Offline => "error-offline",
            Self::Stopping => "error-stopping",
            Self::NotAllowed => "error-not-allowed",
            Self::Unsupported => "error-unsupported",
            Self::GroupRefused => "view-group-refused",
            Self::Busy => "error-busy",
            Self::BadAddress | Self::BadCard => "people-invite-made-wrongly",
            Self::Blocked => "error-blocked",
            Self::TextTooLong | Self::TooLong => "error-text-too-long",
            Self::BadName => "error-name",
            Self::NotReached => "error-unreachable",
            Self::NoSuchNetwork => "error-no-network",
            Self::StoreFailed => "error-database",
            Self::KeysFailed | Self::NoteFailed => "error-profile-file",
            Self::SettingsFailed => "error-settings-save",
            Self::BadSetting => "error-setting",
            Self::TimerChanged => "files-error-timer",
            Self::LocationRemains => "files-error-location",
            Self::FileTooLarge => "files-error-too-large",
            Self::FileFailed => "files-error-file",
            Self::NoWebApp => "phones-not-built",
            Self::NoFile => "files-error-no-file",
            Self::MainDeviceOnly => "view-device-main-only",
            Self::Unlinked => "view-device-unlinked",
            Self::WrongDigits => "view-device-wrong-digits",
            Self::BadCode => "view-device-bad-code",
            Self::NeedsConsent => "view-device-no-tor",
            Self::NoCallSupport => "view-call-unsupported",
            Self::NoCallRoute => "view-call-no-route",
            Self::InCall => "view-call-in-call",
            Self::NoSuchCall => "view-call-ended",
            _ => "error-unexpected",
        }
    }

    /// True if [`RequestError::message`] may say more than the translated text, such as a path, a
    /// limit or the cause, so that a client shows both.
    pub const fn needs_detail(self) -> bool {
        !matches!(
            self,
            Self::UnknownWho
                | Self::NotAContact
                | Self::Yourself
                | Self::TextEmpty
                | Self::CardOutdated
                | Self::NoSuchMessage
                | Self::NoSuchRequest
                | Self::Offline
                | Self::Stopping
                | Self::NotAllowed
                | Self::Busy
                | Self::TimerChanged
                | Self::LocationRemains
                | Self::NoWebApp
                | Self::NoFile
                | Self::NoCallSupport
                | Self::NoCallRoute
                | Self::InCall
                | Self::NoSuchCall
        )
    }
}
