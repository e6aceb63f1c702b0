//! The table of requests.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::request_table::requests;
use super::{
    DirectConsent, Draft, FileMedia, GroupAction, MediaSection, RequestClass, Response, Visible,
    settings,
};
#[cfg(doc)]
use super::{FILE_PART_BYTES_MAX, NOTE_TO_SELF};

// Each request is listed under its `[RequestClass]`, as `Name { fields } -> Response`.
requests! {
/// A request to a node.
///
/// `who` and `to` accept a contact's name (case-insensitive, must be unique), a `mesh:` address, or
/// at least eight hexadecimal digits of the identity. Requests about conversations also accept
/// [`NOTE_TO_SELF`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "do", rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum Request {
    [Query]
    /// Get the node's status.
    Status -> Status,
    /// Get network diagnostics.
    Diagnose -> Diagnosis,
    /// Get the login page of the captive portal that blocks a relay.
    LoginPage -> LoginPage,
    /// Get the contact details and terms of the user's relays.
    RelayOperators -> RelayOperators,
    /// Ask if a changed setting still has to be written.
    UnsavedSettings -> UnsavedSettings,
    /// Get the local address to share with others.
    Address -> Address,
    /// Get the local contact card.
    OwnCard -> OwnCard,
    /// List current and former contacts.
    Contacts -> Contacts,
    /// Get one contact.
    Contact {
        /// The contact.
        who: String,
    } -> Contact,
    /// List incoming contact requests.
    Requests -> Requests,
    /// Get the safety number to compare with a contact.
    SafetyNumber {
        /// The contact.
        who: String,
    } -> SafetyNumber,
    /// The relays in a contact's card and their state.
    ContactRelays {
        /// The contact.
        who: String,
    } -> ContactRelays,
    /// Get the contact who has or once had an identity.
    Successor {
        /// The identity, which may have been replaced several times since.
        who: String,
    } -> Contact,
    /// List the contacts whom messages may not reach.
    Problems -> Problems,
    /// List the notices that say why messages wait.
    Delays {
        /// One conversation, or the id of a group that the user asks to join. By default, all.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        who: Option<String>,
    } -> Delays,
    /// List the currently linked peers.
    Nearby -> Nearby,
    /// Get the names to show for the people who ask to be a contact, and for linked strangers.
    Strangers -> Strangers,
    /// List the newest message of each conversation.
    Chats -> Chats,
    /// List messages, newest first. A conversation is returned in conversation order. Without
    /// `with`, or with `after`, messages are in storage order, by row.
    History {
        /// The contact. Defaults to all conversations.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        with: Option<String>,
        /// Only messages positioned above this row.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        before: Option<u64>,
        /// Only the first messages positioned below this row.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        below: Option<u64>,
        /// Only the first messages stored after this row, in any position. Not with `below`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        after: Option<u64>,
        /// The page size: 50 by default, at most 500.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        limit: Option<usize>,
        /// Only messages with all of these words.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        search: Option<String>,
    } -> History,
    /// Get one message with its delivery evidence.
    Message {
        /// The message id. Serialised as `message_id`, because `id` is the request id.
        #[serde(rename = "message_id")]
        id: String,
    } -> Message,
    /// Get a stored note.
    Kept {
        /// The note's key.
        key: String,
    } -> Kept,
    /// Get the contents of `settings.toml`.
    Settings -> Settings,
    /// Returns the value of every setting, including those that `settings` lacks.
    SettingValues -> SettingValues,
    /// Get the state of Safety.
    Safety -> Safety,
    /// List the conversations.
    Conversations -> Conversations,
    /// Get one conversation.
    Conversation {
        /// The conversation.
        who: String,
    } -> Conversation,
    /// Like [`Request::History`], with replies, reactions and timers.
    Timeline {
        /// The conversation. Defaults to all.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        with: Option<String>,
        /// Only messages positioned above this row.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        before: Option<u64>,
        /// Only the first messages positioned below this row.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        below: Option<u64>,
        /// Only the first messages stored after this row. Cannot be combined with `below`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        after: Option<u64>,
        /// The page size: 50 by default, at most 500.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        limit: Option<usize>,
        /// Only messages with all of these words.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        search: Option<String>,
    } -> Timeline,
    /// Like [`Request::Message`], with the reply, reactions and timer.
    Item {
        /// The message id, or at least its first eight digits.
        #[serde(rename = "message_id")]
        id: String,
    } -> Item,
    /// List the messages with a file, newest first.
    Files {
        /// Only this conversation.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        with: Option<String>,
        /// Only messages with a lower row.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        before: Option<u64>,
        /// The page size: 50 by default, at most 500.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        limit: Option<usize>,
    } -> Timeline,
    /// Get the space that files take in the profile.
    Storage -> Storage,
    /// List the state of direct links with each accepted contact.
    DirectLinks -> DirectLinks,
    /// Get the state of direct links with one contact.
    DirectLink {
        /// The contact.
        who: String,
    } -> DirectLink,
    /// Get the routes to and from this node.
    Routes -> Routes,
    /// Returns the status and the notices of a chat, or of a stranger.
    ChatView {
        /// The chat. A contact's former identity selects it too.
        who: String,
    } -> ChatView,
    /// Lists the chats: pinned ones first, then the most recent.
    ChatList -> ChatList,
    /// Lists the groups and the invitations to groups.
    Groups -> Groups,
    /// Describes one group.
    Group {
        /// Its name or id.
        group: String,
    } -> Group,
    /// Says whether a group's news may still be arriving, as after a start.
    CatchUp {
        /// Its name or id.
        group: String,
    } -> CatchUp,
    /// Describes a link to a group without using it.
    GroupLink {
        /// The link, which other text may surround.
        link: String,
    } -> Join,
    /// Like [`Self::Storage`], with groups.
    AllStorage -> Storage,
    /// Lists a chat's pictures and videos, files or links, newest first.
    Media {
        /// The chat.
        with: String,
        /// The messages to list.
        section: MediaSection,
        /// Only messages with a lower row.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        before: Option<u64>,
        /// The page size: 50 by default, at most 500.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        limit: Option<usize>,
    } -> Timeline,
    /// Lists the messages of a message's album, oldest first.
    Album {
        /// The message, which is listed alone if it is in no album.
        #[serde(rename = "message_id")]
        id: String,
    } -> Timeline,
    /// Finds a chat's first message from a time on, or else its last.
    ItemAt {
        /// The chat.
        with: String,
        /// The time.
        at: u64,
    } -> Item,
    /// Decides by its content whether a file may be opened.
    IdentifyFile {
        /// The first response to `read_file`.
        data: String,
    } -> FileType,
    /// Reads the picture of a contact, a group or the user.
    Avatar {
        /// The chat, or [`NOTE_TO_SELF`] for the user.
        who: String,
    } -> FileData,
    /// Completes the name of an emoji, such as `:smi`.
    CompleteEmoji {
        /// The text before the cursor.
        text: String,
    } -> Emoji,
    /// Completes the name in a mention, such as `@Ca`, and finds the mentions in a draft.
    CompleteMention {
        /// The group's name or id.
        group: String,
        /// The whole draft.
        text: String,
        /// The number of Unicode scalar values before the cursor.
        cursor: usize,
    } -> Mentions,
    /// Lists the user's devices, and tells the state of a linking.
    Devices -> Devices,
    /// Get the call in progress.
    CurrentCall -> Call,

    [Command]
    /// Replace the local address, invalidating those already shared.
    RenewAddress -> Address,
    /// Add a contact.
    Add {
        /// A `mesh:` address, or hexadecimal digits of a nearby peer's identity.
        address: String,
        /// The local name. Defaults to the name in their card.
        #[serde(default)]
        name: String,
        /// A message to send with the request, at most 1,024 bytes.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        text: String,
    } -> Contact,
    /// Accept a contact request.
    Accept {
        /// At least eight digits of the requester's identity.
        who: String,
        /// The local name. Defaults to the name in their card.
        #[serde(default)]
        name: String,
    } -> Contact,
    /// Discard a contact request without notifying the requester.
    Decline {
        /// At least eight digits of the requester's identity.
        who: String,
    } -> Done,
    /// Import a contact card from a file.
    Import {
        /// The card's bytes in base64.
        card: String,
        /// The local name. Defaults to the name in the card.
        #[serde(default)]
        name: String,
    } -> Contact,
    /// Rename a contact.
    Rename {
        /// The contact.
        who: String,
        /// The new name.
        name: String,
    } -> Contact,
    /// Block everything from an identity.
    Block {
        /// The identity to block. Need not be a contact.
        who: String,
    } -> Contact,
    /// Unblock an identity. The response is empty if it was not a contact.
    Unblock {
        /// The contact.
        who: String,
    } -> Contact | Done,
    /// Remove a contact.
    Remove {
        /// The contact.
        who: String,
    } -> Done,
    /// Mark a contact's safety number as verified or unverified.
    Verify {
        /// The contact.
        who: String,
        /// True if the number matches on both sides.
        yes: bool,
    } -> Contact,
    /// Send a text message to a contact.
    Send {
        /// The recipient.
        to: String,
        /// The text.
        text: String,
    } -> Queued,
    /// Like `send`, but a first text goes with the pending request, and then cannot be changed.
    Greet {
        /// The recipient.
        to: String,
        /// The text.
        text: String,
    } -> Queued,
    /// Stop trying to deliver a message.
    Cancel {
        /// The message id. Serialised as `message_id`, because `id` is the request id.
        #[serde(rename = "message_id")]
        id: String,
    } -> Done,
    /// Mark a message as read.
    MarkRead {
        /// The message id. Serialised as `message_id`, because `id` is the request id.
        #[serde(rename = "message_id")]
        id: String,
    } -> Done,
    /// Change the user's name in cards.
    SetName {
        /// The new name; may be empty.
        name: String,
    } -> Done,
    /// Change who may see this node.
    Visibility {
        /// The new visibility.
        value: Visible,
    } -> Done,
    /// Store a client-defined note, sealed, in the profile, replacing any previous value.
    Keep {
        /// The note's key: 1 to 64 characters from `a` to `z`, `0` to `9`, `.`, `_` and `-`.
        key: String,
        /// The note, at most 256 KiB. An empty text deletes it.
        text: String,
    } -> Done,
    /// Change one value in `settings.toml`.
    Set {
        /// Section and key, such as `network.tcp_port`.
        key: String,
        /// A value that is valid for the key, or null for the default.
        #[serde(deserialize_with = "settings::deserialize_without_floats")]
        value: Value,
    } -> Settings,
    /// Add a relay to the settings.
    AddRelay {
        /// The relay's URL, such as `https://relay.example:8443`.
        url: String,
        /// True to allow a connection that is open to eavesdropping.
        #[serde(default)]
        insecure: bool,
    } -> Settings,
    /// Remove a relay from the settings.
    RemoveRelay {
        /// The URL as written in the settings.
        url: String,
    } -> Settings,
    /// Make a relay that serves only groups the user's own, so that all contacts use it.
    KeepRelay {
        /// The relay's address, as in `routes`.
        url: String,
    } -> Done,
    /// Switch Safety on or off and persist the choice. The response has the state at that moment.
    /// Connections are closed afterwards, and an event signals completion.
    SetSafety {
        /// True to switch it on.
        on: bool,
    } -> Safety,
    /// Restart every Tor connection on a new circuit.
    NewCircuits -> Safety,
    /// Trust or distrust an interface's current network.
    Trust {
        /// The interface, such as `wlan0`.
        interface: String,
        /// True to trust it.
        yes: bool,
    } -> Safety,
    /// Send a text that replies to a message.
    Reply {
        /// The message id, or at least its first eight digits.
        #[serde(rename = "message_id")]
        id: String,
        /// The text.
        text: String,
    } -> Queued,
    /// Send a message's text as a new message.
    Forward {
        /// The message id, or at least its first eight digits.
        #[serde(rename = "message_id")]
        id: String,
        /// The recipient.
        to: String,
    } -> Queued,
    /// Set or remove our reaction to a message.
    React {
        /// The message id, or at least its first eight digits.
        #[serde(rename = "message_id")]
        id: String,
        /// The emoji; empty to remove the reaction.
        emoji: String,
    } -> Item,
    /// Replace the text of one of our messages.
    Edit {
        /// The message id, or at least its first eight digits.
        #[serde(rename = "message_id")]
        id: String,
        /// The new text.
        text: String,
    } -> Item,
    /// Delete a message from this profile, and stop its delivery.
    Delete {
        /// The message id, or at least its first eight digits.
        #[serde(rename = "message_id")]
        id: String,
    } -> Done,
    /// Replace one of our messages with a marker on both sides.
    DeleteForEveryone {
        /// The message id, or at least its first eight digits.
        #[serde(rename = "message_id")]
        id: String,
    } -> Item,
    /// Set the lifetime of new messages for both sides.
    SetTimer {
        /// The conversation.
        who: String,
        /// From 30 seconds to 4 weeks, or 0 for off.
        seconds: u32,
    } -> Conversation,
    /// Pin or unpin a conversation.
    Pin {
        /// The conversation.
        who: String,
        /// True to pin it, which also unarchives it.
        yes: bool,
    } -> Conversation,
    /// Archive or unarchive a conversation.
    Archive {
        /// The conversation.
        who: String,
        /// True to archive it, which also unpins it.
        yes: bool,
    } -> Conversation,
    /// Delete all messages of a conversation from this profile.
    ClearConversation {
        /// The conversation.
        who: String,
    } -> Done,
    /// Clear a conversation and mark it as deleted.
    DeleteConversation {
        /// The conversation.
        who: String,
    } -> Done,
    /// Download a file, or resume or retry a transfer in either direction.
    StartFile {
        /// The message.
        #[serde(rename = "message_id")]
        id: String,
        /// A folder's absolute path, to download into. Ignored once begun, or with a timer.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        to: Option<String>,
    } -> Item,
    /// Pause a transfer.
    PauseFile {
        /// The message.
        #[serde(rename = "message_id")]
        id: String,
    } -> Item,
    /// Stop offering a file, or decline one and discard its partial download.
    CancelFile {
        /// The message.
        #[serde(rename = "message_id")]
        id: String,
    } -> Item,
    /// Erase a file from the profile and keep its message.
    RemoveFile {
        /// The message.
        #[serde(rename = "message_id")]
        id: String,
    } -> Item,
    /// Set the consent to direct links with a contact.
    SetDirectConsent {
        /// The contact.
        who: String,
        /// The new setting.
        consent: DirectConsent,
    } -> DirectLink,
    /// Start or accept one attempt at a direct link. It reveals the IP address to the contact.
    Connect {
        /// The contact.
        who: String,
    } -> DirectLink,
    /// Decline a direct link, end an attempt or close the link.
    Disconnect {
        /// The contact.
        who: String,
    } -> DirectLink,
    /// Open an invite with an onion service of its own. It needs consent to Tor.
    OpenInvite -> TorInvite,
    /// Returns the best invite. With consent to Tor, it opens a Tor invite if it needs one.
    Invite {
        /// True to include Tor although the user has a relay.
        #[serde(default, skip_serializing_if = "core::ops::Not::not")]
        tor: bool,
    } -> Invite,
    /// Close a Tor invite.
    CloseInvite {
        /// The invite's id.
        invite: String,
    } -> Done,
    /// Add an address to `network.peers` and dial it.
    AddPeer {
        /// A host, with an optional port.
        address: String,
    } -> Settings,
    /// Remove an address from `network.peers`.
    RemovePeer {
        /// A host, with an optional port.
        address: String,
    } -> Settings,
    /// Dismisses a stored notice. One that is gone already is no error.
    DismissNotice {
        /// The chat.
        who: String,
        /// The notice's id.
        notice: u64,
    } -> Done,
    /// Replaces a chat's draft. An empty one removes it, as does sending its text.
    SetDraft {
        /// The chat.
        who: String,
        /// The draft.
        draft: Draft,
    } -> Done,
    /// Mutes or unmutes a chat.
    SetMuted {
        /// The chat.
        who: String,
        /// True to mute it.
        yes: bool,
    } -> Done,
    /// Shows a code with which another device can be linked to this one, in place of an earlier
    /// code. A client asks for the profile's passphrase first.
    OpenDeviceLink -> Devices,
    /// Ends a linking that is not complete, on either device.
    CancelDeviceLink -> Devices,
    /// Links the device that shows these digits. It will read everything.
    ConfirmDeviceLink {
        /// The six digits.
        digits: String,
        /// A linked device that is unlinked in its place.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        replace: Option<String>,
    } -> Devices,
    /// Asks for this empty profile to become a linked device.
    LinkDevice {
        /// The code that the main device shows.
        code: String,
        /// A name for this device.
        #[serde(default)]
        name: String,
        /// The user's consent to link a web page although the main device has Safety on. Without
        /// it, the error is `needs_consent`.
        #[serde(default)]
        without_tor: bool,
    } -> Devices,
    /// Unlinks a device, also while it is offline. A linked device can unlink only itself.
    Unlink {
        /// Its id, at least 8 of its first digits, or its name.
        device: String,
    } -> Devices,
    /// Creates a group. A linked device leaves that to the main one, and answers `Done`.
    GroupCreate {
        /// Its name.
        name: String,
        /// The people to invite.
        #[serde(default)]
        people: Vec<String>,
        /// A group whose members are invited too, and whose timer is kept.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        from: Option<String>,
    } -> Group | Done,
    /// Changes the standing of the user or of another person in a group.
    GroupChange {
        /// Its name or id.
        group: String,
        /// The change.
        action: GroupAction,
        /// The other person.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        who: Option<String>,
    } -> Done,
    /// Changes a group's settings.
    GroupSet {
        /// Its name or id.
        group: String,
        /// The new name.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        name: Option<String>,
        /// True if only the owner and admins may write.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        announcements: Option<bool>,
    } -> Done,
    /// Sets a group's description.
    GroupDescribe {
        /// Its name or id.
        group: String,
        /// The description. Empty removes it.
        description: String,
    } -> Done,
    /// Pins a message of a group for everybody, or unpins it.
    GroupPin {
        /// The message.
        message_id: String,
        /// False unpins it.
        pinned: bool,
    } -> Done,
    /// Carries a group on in a new one that the user owns, with its settings, admins and members.
    GroupContinue {
        /// Its name or id.
        group: String,
    } -> Group,
    /// Asks to join the group of a link.
    GroupJoin {
        /// The link, which other text may surround.
        link: String,
    } -> Done,
    /// Replaces or removes the picture of the user, or of a group.
    SetAvatar {
        /// The group. Absent for the user's own picture.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        group: Option<String>,
        /// A JPEG in base64, from which the node removes all metadata. Empty removes the picture.
        data: String,
    } -> Done,
    /// Calls a contact. The call ends when this connection closes.
    Call {
        /// The contact.
        who: String,
    } -> Call,

    [File]
    /// Get the size limits for a recipient, which may ask their relays.
    FileLimits {
        /// The conversation.
        who: String,
    } -> FileLimits,
    /// Hand content that is in no file to the node, in parts. It is kept in memory until
    /// `send_file` takes it, or for a minute after the last part.
    StageFile {
        /// The content to append to; absent for the first part.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        stage: Option<u64>,
        /// At most [`FILE_PART_BYTES_MAX`] bytes, in base64.
        data: String,
    } -> Staged,
    /// Send a file. The response follows once the whole file has been read, and later requests can
    /// overtake this one.
    SendFile {
        /// The conversation.
        to: String,
        /// The absolute path of a regular file. Exactly one of `path` and `stage` is required.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        path: Option<String>,
        /// Content from `stage_file`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        stage: Option<u64>,
        /// The name that the recipient sees; by default the last component of `path`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        name: Option<String>,
        /// A text to show with the file.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        caption: String,
        /// The id of the message that this one replies to.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        reply_to: Option<String>,
        /// The description of a picture or voice message.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        media: Option<Box<FileMedia>>,
    } -> Queued,
    /// Write a copy of a file into a folder, without overwriting anything.
    SaveFile {
        /// The message.
        #[serde(rename = "message_id")]
        id: String,
        /// The absolute path of the folder.
        to: String,
        /// The name to use instead of the file's own.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        name: Option<String>,
    } -> Saved,
    /// Read up to [`FILE_PART_BYTES_MAX`] bytes of a file.
    ReadFile {
        /// The message.
        #[serde(rename = "message_id")]
        id: String,
        /// The position of the first byte.
        #[serde(default)]
        offset: u64,
        /// Read the preview instead of the content.
        #[serde(default, skip_serializing_if = "core::ops::Not::not")]
        preview: bool,
    } -> FileData,
    /// Take what a drive holds for this profile, and leave what waits.
    Bundle {
        /// The absolute path of a folder on the drive.
        folder: String,
    } -> Bundle,

    [Host]
    /// Connect to the relays that are down, without waiting for the backoff.
    TryAgain -> Done,
    /// Connect to an address now.
    Dial {
        /// An IP address and a port, `192.0.2.7:45454` or `[2001:db8::7]:45454`.
        address: String,
    } -> Dialled,
    /// Subscribe this connection to events.
    Events -> Done,
    /// Stop the node. The connection closes after the response.
    Stop -> Done,
    /// Get the state of the gateway for phones.
    Phones -> Phones,
    /// Switch the gateway for phones on or off, until the node stops.
    SetPhones {
        /// True to switch it on.
        on: bool,
        /// The interface to use. By default a wireless one is preferred.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        interface: Option<String>,
        /// True to replace the secret, which disconnects all phones until they scan the new code.
        #[serde(default, skip_serializing_if = "core::ops::Not::not")]
        renew: bool,
    } -> Phones,
    /// List the programs that this node passes on.
    Packages {
        /// The absolute path of a folder to copy them to.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        copy_to: Option<String>,
    } -> Packages,

    [Call]
    /// Lets calls ring for as long as this connection is open.
    TakeCalls -> Done,
    /// Answers the incoming call, which then ends when this connection closes.
    Answer {
        /// The call's id.
        call: u64,
    } -> Done,
    /// Ends or declines a call. The response follows once the other side knows, or after 2 s.
    HangUp {
        /// The call's id.
        call: u64,
    } -> Done,
    /// Mutes or unmutes the microphone.
    Mute {
        /// The call's id.
        call: u64,
        /// False unmutes it.
        yes: bool,
    } -> Done,
    /// Sends sound, on the connection that has called or answered. It is dropped until both talk.
    SendAudio {
        /// The call's id.
        call: u64,
        /// 1 to 16 frames of 60 bytes, in base64.
        data: String,
    } -> Done,
    /// Waits up to a second for sound, on the connection that has called or answered.
    ReceiveAudio {
        /// The call's id.
        call: u64,
    } -> Audio,
}
}
