//! What requests are answered with.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{ChatLine, Diagnosis, MessageLine, Request, Safety, SettingsLine, Unreached, Visible};

/// The answer to a [`Request`] that was carried out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(untagged)]
#[non_exhaustive]
pub enum Response {
    /// It is done; an empty object.
    Done {},
    /// To `status`.
    Status(Box<Status>),
    /// To `diagnose`.
    Diagnosis(Box<Diagnosis>),
    /// To `address`.
    Address(Address),
    /// To `own_card`.
    OwnCard(OwnCard),
    /// To `contacts`.
    Contacts {
        /// In the order in which they were added.
        contacts: Vec<ContactLine>,
    },
    /// To `contact` and whatever changes one.
    Contact {
        /// As they stand now.
        contact: ContactLine,
    },
    /// To `requests`.
    Requests {
        /// In the order of their identities.
        requests: Vec<RequestedLine>,
    },
    /// To `safety_number`.
    SafetyNumber(SafetyNumber),
    /// To `nearby`.
    Nearby {
        /// Everybody who is linked.
        people: Vec<NearbyLine>,
    },
    /// To `send`.
    Queued(Queued),
    /// To `chats`.
    Chats {
        /// That with the newest message first.
        chats: Vec<ChatLine>,
    },
    /// To `history`.
    History {
        /// Newest first.
        messages: Vec<MessageLine>,
    },
    /// To `message`.
    Message {
        /// The message.
        message: Box<MessageLine>,
    },
    /// To `kept`.
    Kept {
        /// The note; absent where there is none.
        #[serde(skip_serializing_if = "Option::is_none")]
        text: Option<String>,
    },
    /// To `settings` and whatever changes them.
    Settings(Box<SettingsLine>),
    /// To `safety` and whatever changes it.
    Safety(Box<Safety>),
    /// To `dial`.
    Dialled(Dialled),
    /// To `contact_relays`.
    ContactRelays {
        /// In the order of the card.
        relays: Vec<ContactRelay>,
    },
}

/// How a node is.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Status {
    /// The version of the program.
    pub version: String,
    /// The process.
    pub pid: u32,
    /// The own name.
    pub name: String,
    /// The own identity.
    pub identity: String,
    /// This start of the node.
    pub instance: String,
    /// The TCP port of links; 0 when the node listens nowhere.
    pub port: u16,
    /// Who may see this node.
    pub visibility: Visible,
    /// The profile's folder.
    pub profile: String,
    /// When the node started.
    pub started_at: u64,
    /// The node's clock.
    pub now: u64,
    /// Accepted contacts.
    pub contacts: usize,
    /// Contacts who are linked now.
    pub contacts_linked: usize,
    /// Others who are linked now.
    pub strangers_linked: usize,
    /// Messages that the user has not seen.
    pub unread: u64,
    /// What this node holds for others.
    #[serde(default)]
    pub carried: CarriedLine,
    /// Envelopes of ours, messages and receipts, that are nowhere but here yet: no
    /// peer and no relay has stored them.
    #[serde(default)]
    pub waiting: u64,
    /// What is wrong with the store, and what to do; absent while all is well.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub store_failed: Option<String>,
    /// This profile is in use in another place, too, and how that is known; absent
    /// while nothing says so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub elsewhere: Option<Elsewhere>,
    /// Whether there is a recovery code for this profile.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recovery: Option<bool>,
    /// The relays of the settings, in their order, then those taken from invites.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub relays: Vec<RelayLine>,
}

/// How it is known that a profile is in use in two places.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Elsewhere {
    /// Another node of this profile wanted to link with this one.
    Link,
    /// Another one fetches its messages from a relay.
    Relay,
    /// A relay or a contact has a newer card of it than this node: it was in use in
    /// another place, or an older copy was put back.
    Card,
    /// Something that this version has no word for.
    #[serde(other)]
    Other,
}

/// A relay of one's own.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RelayLine {
    /// As it stands in the settings.
    pub url: String,
    /// How it stands with it.
    pub state: RelayState,
    /// Why it is not reached or not used, where that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<Unreached>,
    /// It was taken from an invite, because the settings had none.
    #[serde(default)]
    pub adopted: bool,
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

/// How it stands with a relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum RelayState {
    /// The first connection is on its way.
    Connecting,
    /// Connected, and it has proved its key.
    Up,
    /// Nobody answers there.
    Unreachable,
    /// Whoever answers does not have its key.
    OtherKey,
    /// Whoever answers speaks something else.
    NotARelay,
    /// There is no TLS, or no certificate that is good for its name.
    NotPrivate,
    /// It is reached through Tor alone, and there is no Tor that works.
    NoTor,
    /// It has no TLS that is good for it. `insecure` allows that, but not while Safety is
    /// on: nothing was sent.
    Safety,
    /// Connected, and it has no free mailbox for this node.
    Full,
    /// Something that this version has no word for.
    #[serde(other)]
    Other,
}

/// Envelopes that a node holds for others and cannot open.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CarriedLine {
    /// How many.
    pub envelopes: u64,
    /// Their bytes together.
    pub bytes: u64,
}

/// The own address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Address {
    /// `mesh:…`, what others add.
    pub address: String,
    /// The shorter `mesh:…` for people on the same network.
    pub bare: String,
    /// The own identity.
    pub identity: String,
    /// Where the relays are that `address` names. Without one it leads to this node on the
    /// same network only.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub relays: Vec<String>,
    /// Relays of the settings, as they stand there, that `address` has room for and does not
    /// name: nothing can be left there for this node yet.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lacks: Vec<String>,
}

/// The own contact card.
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
    /// Whose.
    pub identity: String,
    /// Whether the user has compared it.
    pub verified: bool,
}

/// A message that is durable.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Queued {
    /// Its id.
    pub message_id: String,
    /// Its first state.
    pub state: String,
}

/// What came of a dial.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dialled {
    /// Where.
    pub address: String,
    /// Who answered there.
    pub identity: String,
}

/// A contact.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContactLine {
    /// Who.
    pub identity: String,
    /// What the user calls them.
    pub name: String,
    /// `accepted` or `blocked`.
    pub standing: String,
    /// Whether the safety number was compared.
    pub verified: bool,
    /// Whether their contact card is here: they have accepted us too.
    pub has_card: bool,
    /// Relays that their card names.
    #[serde(default)]
    pub relays: usize,
    /// Whether they are linked now.
    pub linked: bool,
    /// Messages of theirs that the user has not seen.
    pub unread: u64,
    /// Messages of theirs that have not come, though later ones have.
    #[serde(default)]
    pub missing: u64,
    /// Their earlier identity, where this one has taken its place with what stands on their
    /// paper; until the safety number was compared anew.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub identity_before: Option<String>,
    /// When they were added.
    pub added_at: u64,
    /// In the answer to what gave them their name: the one that was wanted, where another
    /// contact is called so and `name` has a number behind it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub wanted_name: Option<String>,
}

/// Somebody who asks to be a contact.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestedLine {
    /// Who, proved.
    pub identity: String,
    /// What they call themselves: anybody's name, or none.
    pub own_name: String,
    /// What they say; may be empty.
    pub text: String,
    /// When it was written, by their clock.
    pub sent_at: u64,
    /// When it was stored here.
    pub stored_at: u64,
    /// The address that it came from, or `relay`.
    pub from: String,
}

/// Somebody who is linked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NearbyLine {
    /// Who, proved.
    pub identity: String,
    /// What they call themselves; absent until their card came.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub own_name: Option<String>,
    /// What the user calls them; absent for a stranger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<String>,
    /// Whether they have accepted us as a contact and we not them.
    pub wants_contact: bool,
}

impl Response {
    /// Reads the `ok` part of the answer to `request`.
    ///
    /// # Errors
    /// When it is not what that request is answered with.
    pub fn from_value(request: &Request, ok: Value) -> Result<Self, serde_json::Error> {
        use serde_json::from_value;
        #[derive(Deserialize)]
        struct Contacts {
            contacts: Vec<ContactLine>,
        }
        #[derive(Deserialize)]
        struct Contact {
            contact: ContactLine,
        }
        #[derive(Deserialize)]
        struct Requests {
            requests: Vec<RequestedLine>,
        }
        #[derive(Deserialize)]
        struct ContactRelays {
            relays: Vec<ContactRelay>,
        }
        #[derive(Deserialize)]
        struct Nearby {
            people: Vec<NearbyLine>,
        }
        #[derive(Deserialize)]
        struct Chats {
            chats: Vec<ChatLine>,
        }
        #[derive(Deserialize)]
        struct Kept {
            #[serde(default)]
            text: Option<String>,
        }
        #[derive(Deserialize)]
        struct History {
            messages: Vec<MessageLine>,
        }
        #[derive(Deserialize)]
        struct Message {
            message: Box<MessageLine>,
        }
        Ok(match request {
            Request::Status => Self::Status(from_value(ok)?),
            Request::Diagnose => Self::Diagnosis(from_value(ok)?),
            Request::Address | Request::RenewAddress => Self::Address(from_value(ok)?),
            Request::OwnCard => Self::OwnCard(from_value(ok)?),
            Request::Contacts => Self::Contacts { contacts: from_value::<Contacts>(ok)?.contacts },
            Request::Contact { .. }
            | Request::Add { .. }
            | Request::Import { .. }
            | Request::Rename { .. }
            | Request::Accept { .. }
            | Request::Block { .. }
            | Request::Verify { .. } => {
                Self::Contact { contact: from_value::<Contact>(ok)?.contact }
            }
            // An empty object for somebody who was no contact.
            Request::Unblock { .. } => match from_value::<Contact>(ok) {
                Ok(Contact { contact }) => Self::Contact { contact },
                Err(_) => Self::Done {},
            },
            Request::Requests => Self::Requests { requests: from_value::<Requests>(ok)?.requests },
            Request::SafetyNumber { .. } => Self::SafetyNumber(from_value(ok)?),
            Request::ContactRelays { .. } => {
                Self::ContactRelays { relays: from_value::<ContactRelays>(ok)?.relays }
            }
            Request::Nearby => Self::Nearby { people: from_value::<Nearby>(ok)?.people },
            Request::Send { .. } => Self::Queued(from_value(ok)?),
            Request::Chats => Self::Chats { chats: from_value::<Chats>(ok)?.chats },
            Request::Kept { .. } => Self::Kept { text: from_value::<Kept>(ok)?.text },
            Request::Settings
            | Request::Set { .. }
            | Request::AddRelay { .. }
            | Request::RemoveRelay { .. } => Self::Settings(from_value(ok)?),
            Request::History { .. } => {
                Self::History { messages: from_value::<History>(ok)?.messages }
            }
            Request::Message { .. } => {
                Self::Message { message: from_value::<Message>(ok)?.message }
            }
            Request::Safety
            | Request::SetSafety { .. }
            | Request::NewCircuits
            | Request::Trust { .. } => Self::Safety(from_value(ok)?),
            Request::Dial { .. } => Self::Dialled(from_value(ok)?),
            Request::Cancel { .. }
            | Request::Decline { .. }
            | Request::Remove { .. }
            | Request::MarkRead { .. }
            | Request::SetName { .. }
            | Request::Visibility { .. }
            | Request::Keep { .. }
            | Request::Events
            | Request::Stop => Self::Done {},
        })
    }
}
