//! Response types.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{
    ChatLine, ContactProblem, ConversationLine, Diagnosis, DirectLink, FileLimits, MessageLine,
    PhonesLine, Request, Routes, Safety, SettingsLine, StorageLine, TimelineItem, TorInvite,
    Unreached, Visible,
};

/// Declares `Response`, and an externally tagged twin that parses a variant chosen by name. The
/// JSON has no tag, and several variants have the same fields, so the request has to choose.
macro_rules! responses {
    ($(#[$attribute:meta])* pub enum Response $variants:tt) => {
        $(#[$attribute])*
        pub enum Response $variants

        #[derive(Deserialize)]
        #[serde(remote = "Response")]
        enum TaggedResponse $variants
    };
}

responses! {
    /// The response to a successful [`Request`].
    #[derive(Debug, Clone, PartialEq, Eq, Serialize)]
    #[serde(untagged)]
    #[non_exhaustive]
    pub enum Response {
        /// Success without data: an empty object.
        Done {},
        /// Response to `status`.
        Status(Box<Status>),
        /// Response to `diagnose`.
        Diagnosis(Box<Diagnosis>),
        /// Response to `address`.
        Address(Address),
        /// Response to `own_card`.
        OwnCard(OwnCard),
        /// Response to `contacts`.
        Contacts {
            /// In the order in which they were added.
            contacts: Vec<ContactLine>,
        },
        /// Response to `contact` and to requests that change a contact.
        Contact {
            /// The contact's current state.
            contact: ContactLine,
        },
        /// Response to `requests`.
        Requests {
            /// Sorted by identity.
            requests: Vec<RequestedLine>,
        },
        /// Response to `safety_number`.
        SafetyNumber(SafetyNumber),
        /// Response to `nearby`.
        Nearby {
            /// All linked peers.
            people: Vec<NearbyLine>,
        },
        /// Response to `strangers`.
        Strangers {
            /// The `Face` of each, by identity.
            faces: BTreeMap<String, super::Face>,
        },
        /// Response to `send`, `reply` and `forward`.
        Queued(Queued),
        /// Response to `chats`.
        Chats {
            /// Sorted by latest message, newest first.
            chats: Vec<ChatLine>,
        },
        /// Response to `history`.
        History {
            /// Newest first.
            messages: Vec<MessageLine>,
        },
        /// Response to `message`.
        Message {
            /// The message.
            message: Box<MessageLine>,
        },
        /// Response to `login_page`.
        LoginPage {
            /// The URL as the network gave it, without its query; absent if none is known.
            #[serde(skip_serializing_if = "Option::is_none")]
            url: Option<String>,
        },
        /// Response to `unsaved_settings`.
        UnsavedSettings {
            /// True if a changed setting is in effect but could not be written yet.
            unsaved: bool,
        },
        /// Response to `kept`.
        Kept {
            /// The note; absent where there is none.
            #[serde(skip_serializing_if = "Option::is_none")]
            text: Option<String>,
        },
        /// Response to `settings` and to requests that change them.
        Settings(Box<SettingsLine>),
        /// Response to `setting_values`.
        SettingValues {
            /// By key, such as `network.stun`: the value in the form that `set` takes, which is
            /// the default if the file has none, or `null` if the key is unset.
            values: BTreeMap<String, Value>,
        },
        /// Response to `safety` and to requests that change it.
        Safety(Box<Safety>),
        /// Response to `dial`.
        Dialled(Dialled),
        /// Response to `relay_operators`.
        RelayOperators {
            /// The relays that have published details since the node started.
            operators: Vec<RelayOperator>,
        },
        /// Response to `contact_relays`.
        ContactRelays {
            /// In the order of the card.
            relays: Vec<ContactRelay>,
        },
        /// Response to `delays`.
        Delays {
            /// Those of contacts, of groups, and of requests to join, in this order.
            delays: Vec<super::ChatDelay>,
        },
        /// Response to `problems`.
        Problems {
            /// At most one for each contact, sorted by identity.
            problems: Vec<ContactProblem>,
        },
        /// Response to `conversations`.
        Conversations {
            /// Sorted by latest message, newest first; empty conversations come last.
            conversations: Vec<ConversationLine>,
        },
        /// Response to `conversation` and to requests that change its settings.
        Conversation {
            /// The conversation's current state.
            conversation: Box<ConversationLine>,
        },
        /// Response to `timeline`.
        Timeline {
            /// Newest first.
            items: Vec<TimelineItem>,
        },
        /// Response to `item` and to requests that change a message.
        Item {
            /// The message's current state.
            item: Box<TimelineItem>,
        },
        /// Response to `file_limits`.
        FileLimits(FileLimits),
        /// Response to `stage_file`.
        Staged {
            /// The value for the next `stage_file` and for `send_file`.
            stage: u64,
        },
        /// Response to `save_file`.
        Saved {
            /// The new file.
            path: String,
        },
        /// Response to `read_file`.
        FileData {
            /// The bytes in base64; empty at the end of the file.
            data: String,
        },
        /// Response to `storage`.
        Storage {
            /// The conversations whose files take space, largest first.
            conversations: Vec<StorageLine>,
        },
        /// Response to `phones` and `set_phones`.
        Phones(Box<PhonesLine>),
        /// Response to `bundle`.
        Bundle(Box<super::BundleLine>),
        /// Response to `packages`.
        Packages {
            /// This installation first, and then the packages that the user has stored.
            packages: Vec<super::PackageLine>,
        },
        /// Response to `direct_links`.
        DirectLinks {
            /// In the order in which the contacts were added.
            links: Vec<DirectLink>,
        },
        /// Response to `direct_link` and to requests that change one.
        DirectLink {
            /// The current state.
            link: DirectLink,
        },
        /// Response to `routes`.
        Routes(Routes),
        /// Response to `open_invite`.
        TorInvite(TorInvite),
        /// Response to `invite`.
        Invite(Box<super::InviteView>),
        /// Response to `devices` and the requests that link or unlink one.
        Devices(Box<super::DevicesView>),
        /// Response to `call` and `current_call`.
        Call {
            /// The call, unless there is none.
            call: Option<Box<super::CallView>>,
        },
        /// Response to `receive_audio`.
        Audio(super::CallAudio),
        /// The view of a chat.
        ChatView(Box<super::ChatView>),
        /// Response to `chat_list`.
        ChatList {
            /// Pinned ones first, then the most recent.
            chats: Vec<super::ChatSummary>,
        },
        /// Response to `groups`.
        Groups {
            /// By name.
            groups: Vec<super::GroupLine>,
            /// The user's requests to join that have no answer yet.
            requested: Vec<super::JoinLine>,
            /// The contacts and the members of the user's groups, by name.
            invitable: Vec<super::MemberLine>,
        },
        /// The group that a link names.
        Join(super::JoinLine),
        /// Response to `group`, `group_create` and `group_continue`.
        Group(Box<super::GroupLine>),
        /// Response to `identify_file`.
        FileType {
            /// Absent if the file may only be saved.
            #[serde(skip_serializing_if = "Option::is_none")]
            file_type: Option<super::FileType>,
        },
        /// Response to `complete_emoji`.
        Emoji(super::EmojiCompletion),
        /// Response to `complete_mention`.
        Mentions(super::MentionCompletion),
        /// Response to `catch_up`.
        CatchUp {
            /// 0 if the group has caught up, or nothing can bring its news. Otherwise, ask again
            /// after this time, or after `views_changed`.
            wait_ms: u64,
        },
    }
}

/// A node's status.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Status {
    /// The version of the program.
    pub version: String,
    /// The process id.
    pub pid: u32,
    /// The user's name.
    pub name: String,
    /// The local identity.
    pub identity: String,
    /// The id of this run of the node.
    pub instance: String,
    /// The TCP port for links; 0 if the node is not listening.
    pub port: u16,
    /// The node's visibility.
    pub visibility: Visible,
    /// The profile directory.
    pub profile: String,
    /// The node's start time.
    pub started_at: u64,
    /// The node's clock.
    pub now: u64,
    /// Accepted contacts.
    pub contacts: usize,
    /// Contacts who are linked now.
    pub contacts_linked: usize,
    /// Linked peers that are not contacts.
    pub strangers_linked: usize,
    /// Unread messages.
    pub unread: u64,
    /// Envelopes stored for forwarding to others.
    #[serde(default)]
    pub carried: CarriedLine,
    /// Outgoing envelopes (messages and receipts) that no peer or relay has stored yet.
    #[serde(default)]
    pub waiting: u64,
    /// The store error and its remedy; absent if the store works.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub store_failed: Option<String>,
    /// Evidence that this profile is also in use elsewhere, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub elsewhere: Option<Elsewhere>,
    /// True if this profile has a recovery code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recovery: Option<bool>,
    /// The configured relays in order, followed by those adopted from invites.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub relays: Vec<RelayLine>,
}

/// Evidence that a profile is in use in two places.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Elsewhere {
    /// Another node with this profile tried to link with this one.
    Link,
    /// Another node is fetching this profile's messages from a relay.
    Relay,
    /// A relay or contact has a newer card for this profile than this node. The profile was used
    /// elsewhere, or an older backup was restored.
    Card,
    /// A value unknown to this version.
    #[serde(other)]
    Other,
}

/// One of the user's own relays.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RelayLine {
    /// The URL as written in the settings.
    pub url: String,
    /// The connection state.
    pub state: RelayState,
    /// The reason it is unreachable or unused, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<Unreached>,
    /// True if it was adopted from an invite because no relay was configured.
    #[serde(default)]
    pub adopted: bool,
}

/// The details that the operator of one of the user's relays has published. They are not verified.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RelayOperator {
    /// The relay, as in [`RelayLine::url`].
    pub url: String,
    /// How to reach the operator.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<String>,
    /// The terms of use, or their URL.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub terms: Option<String>,
    /// The relay's new URL, if its operator is giving up this one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub moved_to: Option<String>,
}

/// A relay that a contact's card names.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ContactRelay {
    /// Its host and port.
    pub address: String,
    /// The result of the last attempt to connect; absent if there was none since the node started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub state: Option<RelayState>,
    /// The reason for a failure, where it is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<Unreached>,
}

impl ContactRelay {
    /// Creates the entry for the relay at `address`.
    pub const fn new(
        address: String,
        state: Option<RelayState>,
        reason: Option<Unreached>,
    ) -> Self {
        Self { address, state, reason }
    }
}

/// The state of a relay connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum RelayState {
    /// The first connection attempt is in progress.
    Connecting,
    /// Connected and authenticated.
    Up,
    /// No response at the address.
    Unreachable,
    /// The server does not have the expected key.
    OtherKey,
    /// The server speaks a different protocol.
    NotARelay,
    /// The server has no TLS, or no certificate valid for its name.
    NotPrivate,
    /// The relay is reachable only through Tor, and Tor is unavailable.
    NoTor,
    /// The relay has no valid TLS. `insecure` allows that, but not while Safety is on, so nothing
    /// was sent.
    Safety,
    /// Connected, but the relay has no free mailbox for this node.
    Full,
    /// A value unknown to this version.
    #[serde(other)]
    Other,
}

/// Envelopes that a node holds for others and cannot open.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CarriedLine {
    /// The number of envelopes.
    pub envelopes: u64,
    /// Their total size.
    pub bytes: u64,
}

/// The local address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Address {
    /// The `mesh:…` invite that others add.
    pub address: String,
    /// The shorter `mesh:…` for people on the same network.
    pub bare: String,
    /// The local identity.
    pub identity: String,
    /// The addresses of the relays in `address`. Without any, the invite works only on the local
    /// network.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub relays: Vec<String>,
    /// Configured relays, as written in the settings, that would fit in `address` but are omitted
    /// because they cannot accept deposits for this node yet.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lacks: Vec<String>,
}

/// The local contact card.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnCard {
    /// Its bytes in base64.
    pub card: String,
}

/// The number that two people compare.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SafetyNumber {
    /// Groups of digits; the same on both sides.
    pub number: String,
    /// The contact's identity.
    pub identity: String,
    /// True if the user has verified it.
    pub verified: bool,
}

/// A message that is durably queued.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Queued {
    /// Its id.
    pub message_id: String,
    /// Its initial state.
    pub state: String,
}

/// The result of a dial.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dialled {
    /// The dialled address.
    pub address: String,
    /// The identity of the peer that answered.
    pub identity: String,
}

/// A contact.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContactLine {
    /// The contact's identity.
    pub identity: String,
    /// The contact's local name.
    pub name: String,
    /// `accepted` or `blocked`.
    pub standing: String,
    /// True if the safety number was verified.
    pub verified: bool,
    /// True if we have their contact card, which means they have accepted us too.
    pub has_card: bool,
    /// The number of relays in their card.
    #[serde(default)]
    pub relays: usize,
    /// True if they are currently linked.
    pub linked: bool,
    /// Unread messages from them.
    pub unread: u64,
    /// Messages from them that are missing although later ones have arrived.
    #[serde(default)]
    pub missing: u64,
    /// Their previous identity, if this one succeeded it using the recovery sheet. Present until
    /// the safety number is verified again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub identity_before: Option<String>,
    /// The time they were added.
    pub added_at: u64,
    /// The requested name, if it was taken and `name` has a number appended. Present only in the
    /// response to the request that set the name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub wanted_name: Option<String>,
}

/// An incoming contact request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestedLine {
    /// The requester's authenticated identity.
    pub identity: String,
    /// The requester's self-chosen name. Unverified; may be empty.
    pub own_name: String,
    /// The request's message; may be empty.
    pub text: String,
    /// The send time on the requester's clock.
    pub sent_at: u64,
    /// The time it was stored locally.
    pub stored_at: u64,
    /// The address that it came from, or `relay`, `invite` or `carrier`.
    pub from: String,
}

/// A linked peer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NearbyLine {
    /// The requester's authenticated identity.
    pub identity: String,
    /// The peer's self-chosen name; absent until their card arrives.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub own_name: Option<String>,
    /// The contact's local name; absent for a stranger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<String>,
    /// True if they have accepted us as a contact but we have not accepted them.
    pub wants_contact: bool,
}

impl Response {
    /// Parses the `ok` field of the response to `request`.
    ///
    /// # Errors
    ///
    /// If it is not the response type of that request.
    pub fn from_value(request: &Request, ok: Value) -> Result<Self, serde_json::Error> {
        let parse = |variant: &str, ok| {
            TaggedResponse::deserialize(Value::from_iter([(variant.to_owned(), ok)]))
        };
        match request.response_variants() {
            (variant, None) => parse(variant, ok),
            (variant, Some(other)) => parse(variant, ok.clone()).or_else(|_| parse(other, ok)),
        }
    }
}
