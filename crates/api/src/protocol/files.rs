//! Attachments and their transfers.

use serde::{Deserialize, Serialize};

/// Maximum bytes of content in one `stage_file` request or `read_file` response, before base64.
pub const FILE_PART_BYTES_MAX: usize = 512 * 1024;
/// Maximum bytes of one staged file.
pub const STAGED_BYTES_MAX: usize = 128 * 1024 * 1024;

/// The file of a message, with the state of its transfer.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct FileLine {
    /// The name, made safe for display and for saving.
    pub name: String,
    /// The size in bytes.
    pub size: u64,
    /// The presentation that the sender asks for. The content may be anything.
    pub kind: FileKind,
    /// The group of the type that its name claims, for an icon.
    #[serde(default)]
    pub category: super::FileCategory,
    /// The album of a picture or video. Adjacent messages with one value are shown together, and
    /// notify once.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub album: Option<String>,
    /// The media type that the sender states; may be empty.
    pub media_type: String,
    /// A picture's width in pixels as the sender states it, or 0.
    pub width: u32,
    /// Its height, or 0.
    pub height: u32,
    /// The duration of a voice message or video as the sender states it, or 0.
    pub duration_ms: u32,
    /// True if `read_file` returns a preview: a small picture, a poster or a waveform.
    pub has_preview: bool,
    /// True if that preview is a readable version of a picture, sent because its pieces had no
    /// route.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub large_preview: bool,
    /// True if the content is part of the message, so that it has no transfer of its own.
    #[serde(default)]
    pub inline: bool,
    /// The state of the transfer.
    pub state: FileState,
    /// The reason, in the state `waiting`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waiting_for: Option<FileWait>,
    /// The relay's size limit in bytes, with [`FileWait::RelayLimit`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit: Option<u64>,
    /// The route, in the state `transferring`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub route: Option<FileRoute>,
    /// The bytes transferred so far.
    pub done: u64,
    /// The current speed, in the state `transferring`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bytes_per_s: Option<u64>,
    /// True if this node has the content, so that it can be read, saved and forwarded.
    pub readable: bool,
    /// True if the user has sent it from another device, so that this one has to download it.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub sent_elsewhere: bool,
    /// The space that it takes in the profile, in bytes.
    pub stored_bytes: u64,
    /// The location of content that is kept outside the profile: the source of a large outgoing
    /// file, or a completed download into a folder.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
}

/// The presentation of a file.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum FileKind {
    /// A still picture.
    Picture,
    /// An animated picture.
    Animation,
    /// A voice message.
    Voice,
    /// Any other file.
    #[default]
    #[serde(other)]
    File,
}

/// The state of a file's transfer.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum FileState {
    /// An incoming file that is fetched only after `start_file`.
    Available,
    /// The transfer continues by itself once the obstacle in `waiting_for` is gone.
    Waiting,
    /// Content is being transferred.
    Transferring,
    /// The user has paused the transfer.
    Paused,
    /// An outgoing file is stored at the recipient's relay.
    AtRelay,
    /// The recipient has the whole file.
    Complete,
    /// The recipient has declined the file or cancelled its download.
    Declined,
    /// The sender has cancelled the transfer.
    Cancelled,
    /// The sender's source file is missing or has changed.
    Gone,
    /// The user has removed a received file from this profile.
    Removed,
    /// A member of the group has the whole of an outgoing file, and can pass it on.
    Shared,
    /// A value unknown to this version.
    #[default]
    #[serde(other)]
    Other,
}

/// The obstacle to a transfer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum FileWait {
    /// Other files go first, or the transfer is about to start.
    Turn,
    /// There is no link to the contact, and no relay that stores files.
    Link,
    /// There is no link, and the sender has not uploaded the file to our relay yet.
    Upload,
    /// The recipient has not received the message, or is not asking for the file.
    Recipient,
    /// The contact has paused the transfer.
    PeerPaused,
    /// The recipient's disk is full.
    PeerDiskFull,
    /// The contact's program does not support attachments.
    OldVersion,
    /// The other party is blocked, is not a contact or has not accepted us yet.
    Contact,
    /// The file is larger than the relay accepts, so it needs a link.
    RelayLimit,
    /// The relay has no room for the file now.
    RelayFull,
    /// The relay cannot be reached, may not be used or refuses the transfer.
    Relay,
    /// The sender does not serve the file, for example because they have deleted the message.
    NotOffered,
    /// The received content did not match the message, and was discarded.
    BadData,
    /// This node's disk is full.
    DiskFull,
    /// This node cannot read or write the file, for example because its folder is gone.
    DiskError,
    /// No member of the group offers an incoming file, or has fetched an outgoing one.
    Member,
    /// The file has to come from another of the user's devices, or pass through it.
    Device,
    /// A value unknown to this version.
    #[serde(other)]
    Other,
}

/// The route of a transfer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum FileRoute {
    /// A link to the contact.
    Link,
    /// The recipient's relay.
    Relay,
    /// A bundle on a drive.
    Drive,
    /// A value unknown to this version.
    #[serde(other)]
    Other,
}

/// The description of a picture or voice message to send.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct FileMedia {
    /// The presentation.
    pub kind: FileKind,
    /// The media type, such as `image/jpeg`.
    pub media_type: String,
    /// A picture's width in pixels.
    pub width: u32,
    /// Its height.
    pub height: u32,
    /// The duration of a voice message or video.
    pub duration_ms: u32,
    /// In base64: a JPEG or PNG of at most 12 KiB, or a waveform with one byte per bar.
    pub preview: String,
    /// In base64: a JPEG or PNG of at most 56 KiB, which replaces `preview` if only carriers can
    /// reach the recipient.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub large_preview: String,
    /// True to send the file without its location data, or else not at all.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub remove_location: bool,
    /// True if the path is a folder, which is sent as one zip archive.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub folder: bool,
    /// True if that archive includes hidden files.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub with_hidden: bool,
    /// Sixteen random hexadecimal digits that the pictures and videos of one album share.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub album: String,
    /// The chat's timer as the user saw it, in seconds. Unless it is 0, the file is refused with
    /// `timer_changed` if the chat has another by the time that it is sent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timer_s: Option<u32>,
}

/// The limits that apply to a file for one recipient.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct FileLimits {
    /// The largest file that can be sent.
    pub max_bytes: u64,
    /// The largest file that travels inside its message, on every route.
    pub inline_bytes: u64,
    /// The longest caption.
    pub caption_bytes: u64,
    /// True if the recipient's program is known to lack support for attachments.
    pub old_version: bool,
    /// True if there is a link to the recipient now, or the recipient is the user.
    pub linked: bool,
    /// The largest file that one of the recipient's relays accepts: 0 if none of them stores files,
    /// and absent if they did not answer, or were not asked because there is a link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub relay_bytes: Option<u64>,
    /// The largest file that is copied into the profile. A larger one is read from its path until
    /// it is received. Absent if every file is copied.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub copied_bytes: Option<u64>,
}

/// The space that one conversation's files take in the profile.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct StorageLine {
    /// The conversation.
    pub identity: String,
    /// The other party's local name.
    pub name: String,
    /// The number of files that take space.
    pub files: u64,
    /// The space in bytes.
    pub bytes: u64,
}
